// A machine's disks with their SMART data, and how it has changed.

import { useDisks } from "../api/queries.js";
import { Chart } from "../components/chart.js";
import { badge, card, empty, facts, loaded } from "../components/layout.js";
import { table } from "../components/table.js";
import { div, h, span } from "../lib/dom.js";
import { bytes, celsius, day, dotted, number, percent, visible } from "../lib/format.js";
import { label, t } from "../lib/texts.js";

const DAY_MS = 86_400_000;
const SECTOR_BYTES = 512;
const COUNTS = /** @type {const} */ ([
  "reallocated",
  "pending",
  "uncorrectable",
  "errors",
  "wear_percent",
  "spare_percent",
]);

/** @param {string} attribute */
const formatOf = attribute => (attribute.endsWith("_percent") ? percent : number);

/** @param {string} attribute @param {string | number} value */
const shown = (attribute, value) => (typeof value === "string" ? label("status", value) : formatOf(attribute)(value));

/** @param {Api["SmartDisk"]} disk @returns {[string, Children][]} */
function current(disk) {
  /** @type {[string, Children][]} */
  const counts = COUNTS.filter(name => disk[name] != null).map(name => {
    const isDamage = (name === "pending" || name === "uncorrectable") && disk[name];
    return [label("smart", name), span(isDamage ? "badge bad" : "", formatOf(name)(disk[name]))];
  });
  return [
    [t("smart.serial"), visible(disk.serial)],
    [t("size"), disk.sectors && bytes(disk.sectors * SECTOR_BYTES)],
    [t("smart.temperature"), celsius(disk.celsius)],
    ...counts,
  ];
}

/** The temperature, and each count that has changed. @param {Api["DiskHistory"]} history */
function charts({ samples, changes }) {
  const changed = COUNTS.filter(name => changes.some(({ attribute }) => attribute === name));
  const hasTemperature = samples.some(sample => sample.celsius != null);
  /** @param {typeof COUNTS[number] | "celsius"} name */
  const chart = name =>
    h(Chart, {
      title: label("smart", name),
      lines: [{ points: samples.map(sample => ({ at: Date.parse(sample.at), value: sample[name] })) }],
      step: DAY_MS,
      format: name === "celsius" ? celsius : formatOf(name),
      top: name === "celsius" || name.endsWith("_percent") ? 100 : 2,
      time: day,
    });
  return div("columns", changed.map(chart), hasTemperature && chart("celsius"));
}

/** @param {Api["DiskHistory"]} history */
const changeList = ({ samples, changes }) =>
  changes.length
    ? table({
        rows: changes,
        rowKey: ({ at, attribute }) => `${at} ${attribute}`,
        empty: null,
        pageSize: 10,
        columns: [
          { title: t("smart.day"), class: "fit", cell: ({ at }) => day(at) },
          { title: t("smart.change"), cell: ({ attribute }) => label("smart", attribute) },
          { title: t("smart.before"), class: "fit", cell: change => shown(change.attribute, change.old) },
          { title: t("smart.after"), class: "fit", cell: change => shown(change.attribute, change.new) },
        ],
      })
    : div("card-foot", samples.length ? t("smart.unchanged", { day: day(samples[0].at) }) : t("smart.no-history"));

/** A disk can pass its self-assessment with bad sectors, so the rules have the last word.
 * @param {Api["SmartDisk"]} disk @param {Api["Health"]} health */
function verdict(disk, { problems }) {
  if (disk.health !== "failing" && problems.some(({ subject }) => subject === (disk.id || disk.device)))
    return span("badge warn", t("smart.problem"));
  return disk.health !== "unknown" && badge(disk.health);
}

/** @param {Api["DiskHistory"]} history @param {Api["Health"]} health */
function diskCard(history, health) {
  const { disk, samples } = history;
  return h(
    "div",
    { key: disk.id || disk.device, class: "stack" },
    card(
      visible(dotted(disk.device, disk.model)),
      [facts(current(disk)), changeList(history)],
      disk.state !== "read" && span(`badge ${/gone|hung/.test(disk.state) ? "bad" : ""}`, label("smart", disk.state)),
      verdict(disk, health),
    ),
    samples.length > 0 && charts(history),
  );
}

/** @param {import("./machine.js").TabProps} props */
export const Disks = ({ machine, record }) =>
  loaded(useDisks(machine), disks =>
    disks.length
      ? disks.map(each => diskCard(each, record.health))
      : div("card", empty("info", t("smart.none"), h("p", null, t("smart.none-help")))),
  );
