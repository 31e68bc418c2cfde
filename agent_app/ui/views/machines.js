// All machines: search, sort, filter, and act on a selection.

import { useConditions, useFleet } from "../api/queries.js";
import { isOperator } from "../api/session.js";
import { checkbox, link, search, select } from "../components/controls.js";
import { addPcLink, emptyFleet, fleetColumns, statusOf } from "../components/fleet.js";
import { heading, loaded, updated } from "../components/layout.js";
import { machineActions } from "../components/operations.js";
import { table } from "../components/table.js";
import { div, h, span, useState } from "../lib/dom.js";
import { MISSING, matches, number, visible } from "../lib/format.js";
import { href, setQuery } from "../lib/router.js";
import { label, t } from "../lib/texts.js";

/** @param {string[]} values */
const distinct = values => [...new Set(values)].filter(Boolean).sort();

/** The conditions that need the owner, by the machines that they concern. @param {Api["ShownCondition"][]} conditions */
function byMachine(conditions) {
  /** @type {Map<string, Api["ShownCondition"][]>} */
  const found = new Map();
  for (const each of conditions) for (const name of each.concerns) found.set(name, [...(found.get(name) ?? []), each]);
  return found;
}

/** @param {Loaded<Api["NeedsYou"]>} conditions @returns {import("../components/table.js").Column<FleetRow>[]} */
function countColumns({ data, error }) {
  const problems = data && !error ? byMachine(data.attention) : undefined;
  const of = (/** @type {FleetRow} */ row) => problems && (problems.get(row.name) ?? []);
  const isCritical = (/** @type {FleetRow} */ row) => of(row)?.some(({ severity }) => severity === "critical");
  /** @param {FleetRow} row */
  function problemCell(row) {
    const own = of(row);
    if (!own?.length) return span("dim", own ? "0" : MISSING);
    const properties = {
      class: `badge ${isCritical(row) ? "bad" : "warn"}`,
      href: href(["machines", row.name]),
      title: visible(own.map(({ text }) => text).join("\n")),
      "aria-label": t("problems-of", { name: row.name, count: own.length }),
    };
    return h("a", properties, own.length);
  }
  return [
    {
      id: "updates",
      title: t("column.updates"),
      class: "fit optional",
      descending: true,
      value: row => row.pending_updates,
      cell: row => span(row.pending_updates ? "" : "dim", number(row.pending_updates)),
    },
    {
      id: "problems",
      title: t("column.problems"),
      class: "fit",
      descending: true,
      // One critical problem outranks any number of warnings.
      value: row => (isCritical(row) ? 1e6 + Number(of(row)?.length) : of(row)?.length),
      cell: problemCell,
    },
  ];
}

/** @param {{machines: FleetRow[], query: ViewProps["query"]}} props */
function MachineList({ machines, query: { q = "", group = "", status = "", sort = "name" } }) {
  const [ids, setIds] = useState(new Set());
  const rows = machines.filter(
    row =>
      matches(q, row.name, row.address, ...row.groups) &&
      (!group || row.groups.includes(group)) &&
      (status ? statusOf(row) === status : row.state !== "retired"),
  );
  const selectable = rows.filter(({ state }) => ["ready", "failed", "configuring"].includes(state));
  // Actions never reach a machine that the filters hide.
  const selected = selectable.filter(({ id }) => ids.has(id));
  /** @param {string} text @param {FleetRow[]} targets */
  const toggle = (text, targets) =>
    checkbox(span("offscreen", text), targets.length > 0 && targets.every(({ id }) => ids.has(id)), checked => {
      const next = new Set(ids);
      for (const { id } of targets) next[checked ? "add" : "delete"](id);
      setIds(next);
    });
  const columns = [...fleetColumns(), ...countColumns(useConditions())];
  if (isOperator())
    columns.unshift({
      title: toggle(t("select-all"), selectable),
      class: "fit",
      cell: row => selectable.includes(row) && toggle(t("select", { name: row.name }), [row]),
    });
  return div(
    "card",
    div(
      "card-head",
      search(t("search-machines"), q, value => setQuery({ q: value })),
      select(
        t("group"),
        group,
        [["", t("all-groups")], ...distinct([group, ...machines.flatMap(row => row.groups)]).map(name => [name, name])],
        value => setQuery({ group: value }),
      ),
      select(
        t("status"),
        status,
        [
          ["", t("any-status")],
          ...distinct([status, ...machines.map(statusOf)]).map(name => [name, label("status", name)]),
        ],
        value => setQuery({ status: value }),
      ),
      div("grow"),
      h("small", { "aria-live": "polite" }, t("machine-count", { count: rows.length })),
    ),
    table({
      rows,
      columns,
      rowKey: row => row.id,
      empty: t("no-matches"),
      sort,
      onSort: value => setQuery({ sort: value }),
    }),
    selected.length > 0 &&
      div(
        "card-head selection",
        h("strong", null, t("selected", { count: selected.length })),
        machineActions(selected),
      ),
  );
}

/** @param {ViewProps} props */
export function Machines({ query }) {
  const fleet = useFleet();
  const hasNewPcs = fleet.data?.some(({ state }) => ["discovered", "approved", "installing"].includes(state));
  return [
    heading(
      t("nav.machines"),
      null,
      updated(fleet),
      hasNewPcs && link(["new-pcs"], t("new-pcs"), "button"),
      addPcLink(),
    ),
    loaded(fleet, machines => (machines.length ? h(MachineList, { machines, query }) : emptyFleet())),
  ];
}
