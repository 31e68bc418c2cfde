// The table of machines, shared by the overview and the machine list.

import { isOperator } from "../api/session.js";
import { div, h, span } from "../lib/dom.js";
import { ago, celsius, dotted, loadAverage } from "../lib/format.js";
import { href } from "../lib/router.js";
import { t } from "../lib/texts.js";
import { Marked, meter, sparkline } from "./charts.js";
import { Copyable, link } from "./controls.js";
import { badge, empty, stat, twoLines } from "./layout.js";

/** Reachability for a machine in service, otherwise its place in the lifecycle. @param {{state: string, status: string}} machine */
export const statusOf = ({ state, status }) => (state === "ready" ? status : state);

/** A reading that only means something while the machine is up. @param {FleetRow} row @param {Maybe<number>} value */
const current = (row, value) => (row.status === "online" ? value : null);

/** @param {FleetRow} row */
const loadOf = row => current(row, row.load);

/** A sparkline is full when the load equals the number of cores. @param {FleetRow} row */
function loadCell(row) {
  const history = row.sparklines && sparkline([...row.sparklines.load, loadOf(row)], row.cores || 1);
  const value = loadOf(row);
  return span("meter", h(Marked, { value, field: "load", text: loadAverage(value), limits: row.limits }), history);
}

/** @param {Maybe<number>[]} values */
function mean(values) {
  const known = values.filter(value => value != null);
  return known.length ? known.reduce((sum, value) => sum + value) / known.length : null;
}

/** The mean load of the machines, now and in the last hour. @param {FleetRow[]} machines */
export function loadStat(machines) {
  const steps = machines.find(row => row.sparklines)?.sparklines?.load ?? [];
  const history = steps.map((_, index) => mean(machines.map(row => row.sparklines?.load[index])));
  const load = mean(machines.map(loadOf));
  const line = sparkline([...history, load], mean(machines.map(row => row.cores)) || 1);
  return stat(t("mean-load"), loadAverage(load), line, href(["machines"], { sort: "-load" }));
}

/** @param {FleetRow} row */
function detail(row) {
  if (row.status !== "online" && row.last_seen) return t("last-seen", { ago: ago(row.last_seen) });
  return dotted(row.address ?? row.groups.join(", "), row.reboot_required && t("reboot-required"));
}

/** @returns {import("./table.js").Column<FleetRow>[]} */
export const fleetColumns = () => [
  {
    id: "name",
    title: t("machine"),
    value: row => row.name,
    cell: row => twoLines(link(["machines", row.name], row.name), detail(row)),
  },
  { id: "status", title: t("status"), value: statusOf, cell: row => badge(statusOf(row)) },
  { id: "load", title: t("cpu-load"), class: "gauge optional", descending: true, value: loadOf, cell: loadCell },
  {
    id: "memory",
    title: t("memory"),
    class: "gauge optional",
    descending: true,
    value: row => current(row, row.memory_percent),
    cell: row => meter(current(row, row.memory_percent), "memory_percent", row.limits),
  },
  {
    id: "disk",
    title: t("disk"),
    class: "gauge",
    descending: true,
    value: row => row.disk_percent,
    cell: row => meter(row.disk_percent, "disk_percent", row.limits),
  },
  {
    id: "temperature",
    title: t("temperature-short"),
    class: "fit optional",
    descending: true,
    value: row => current(row, row.temperature_celsius),
    cell: row => {
      const value = current(row, row.temperature_celsius);
      return h(Marked, { value, field: "temperature_celsius", text: celsius(value), limits: row.limits });
    },
  },
];

export const addPcLink = () => isOperator() && link(["add-pc"], t("add.title"), "button primary");

export const emptyFleet = () =>
  div(
    "card",
    empty(
      "machines",
      t("add.first"),
      addPcLink(),
      h("p", null, t("add.lab")),
      h(Copyable, { text: "./muster up --lab 1" }),
    ),
  );
