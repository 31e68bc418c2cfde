import { useHistory, useReadings } from "../api/queries.js";
import { Chart } from "../components/chart.js";
import { meter } from "../components/charts.js";
import { select } from "../components/controls.js";
import { Age, badge, card, facts, folded, loaded } from "../components/layout.js";
import { table } from "../components/table.js";
import { div, h } from "../lib/dom.js";
import { ago, bytes, celsius, dotted, loadAverage, MISSING, number, percent } from "../lib/format.js";
import { setQuery } from "../lib/router.js";
import { label, language, t } from "../lib/texts.js";

const RANGE_HOURS = ["1", "24", "168", "720"];
const HOUR_MS = 3_600_000;
// Readings can be rarer than the points of the last hour.
const BRIDGED_MS = 300_000;
// So that an idle machine's few packets do not look like a storm.
const LEAST_RATE_SCALE = 10_000;

/** @typedef {Get<"/api/readings">} Kinds */

/** A stored value as text, by its unit. @type {Record<string, (value: never) => string>} */
const FORMATS = {
  percent,
  celsius,
  number: loadAverage,
  mb_s: value => `${bytes(value)}/s`,
  gb: value => bytes(value, 1024),
  hours: value => (value < 2 * 86400 ? number(value / 3600, "h") : number(value / 86400, "d")),
  flag: value => t(value ? "yes" : "no"),
  text: value => [value].flat().join(", ") || t("none"),
};

/** @param {Api["ReadingKind"]} kind @param {unknown} value */
const format = (kind, value) =>
  value == null ? MISSING : (FORMATS[kind.unit] ?? number)(/** @type {never} */ (value));

/** @param {Api["ReadingKind"]} kind */
const title = kind => kind.label[language.value] ?? kind.label.en;

/** @param {object} source @param {string} field */
const read = (source, field) => /** @type {Record<string, unknown>} */ (source)[field];

/** The last hour for a new machine, else the shortest range from a day on that shows it running.
 * @param {Api["Health"]} health */
function rangeWithData({ first_seen: first, last_seen: last }) {
  const hoursSince = (/** @type {string} */ at) => (Date.now() - Date.parse(at)) / HOUR_MS;
  if (!last || (first && hoursSince(first) < 1)) return "1";
  return RANGE_HOURS.slice(1).find(hours => hoursSince(last) < 0.75 * Number(hours)) ?? "720";
}

/** @param {Api["Sample"][]} samples */
const fromFirstReading = samples =>
  samples.slice(
    Math.max(
      0,
      samples.findIndex(({ online }) => online),
    ),
  );

/** A short gap is left out, so that the line goes on, unless the machine was down in it.
 * @param {Api["Sample"][]} samples @param {string} field @param {number} step */
function pointsOf(samples, field, step) {
  const values = samples.map(sample => /** @type {Maybe<number>} */ (read(sample, field)));
  const reach = BRIDGED_MS / step - 1;
  /** @param {number} index */
  function isBridged(index) {
    const before = values.findLastIndex((value, at) => at < index && value != null);
    const after = values.findIndex((value, at) => at > index && value != null);
    return before >= 0 && after > 0 && after - before - 1 <= reach && samples[index].online !== 0;
  }
  return samples
    .map(({ at }, index) => ({ at: Date.parse(at), value: values[index] }))
    .filter(({ value }, index) => value != null || reach <= 0 || !isBridged(index));
}

/** One chart for each reading with a history, or for each pair of them.
 * @param {Kinds} kinds @param {Api["Sample"][]} samples @param {number} step @param {Api["Health"]} health */
function charts(kinds, samples, step, { readings, limits }) {
  const drawn = Object.entries(kinds).filter(([, kind]) => kind.history);
  /** @type {Record<string, number>} */
  const tops = { number: readings.cores || 1, mb_s: LEAST_RATE_SCALE };
  /** @param {string} name */
  function chart(name) {
    const members = drawn.filter(([field, kind]) => (kind.chart ?? field) === name);
    const [[, first]] = members;
    const lines = members.map(([field, kind]) => ({
      name: title(kind),
      field,
      points: pointsOf(samples, field, step),
    }));
    return (
      lines.some(({ points }) => points.some(({ value }) => value != null)) &&
      h(Chart, {
        key: name,
        title: first.chart ? label("chart", name) : title(first),
        lines,
        step,
        limits,
        top: tops[first.unit] ?? 100,
        format: value => format(first, value),
      })
    );
  }
  const shown = [...new Set(drawn.map(([field, kind]) => kind.chart ?? field))].map(chart).filter(Boolean);
  return shown.length ? div("columns", shown) : drawn.length > 0 && div("card", div("empty", t("chart-empty")));
}

/** The readings without a chart or a table. @param {Kinds} kinds @param {Api["Readings"]} readings @returns {[string, Children][]} */
const rows = (kinds, readings) =>
  Object.entries(kinds)
    .filter(([field, kind]) => !kind.history && field !== "filesystems")
    .map(([field, kind]) => [
      title(kind),
      field === "smart"
        ? readings.smart?.map(disk => div("row", disk.device, badge(disk.health)))
        : format(kind, read(readings, field)),
    ]);

/** @param {Kinds} kinds @param {Api["Health"]} health @param {Maybe<Api["Energy"]>} energy */
const system = (kinds, { readings, wake }, energy) =>
  facts([
    ...rows(kinds, readings),
    [t("last-wake"), wake && dotted(label("status", wake.succeeded ? "completed" : "failed"), ago(wake.at))],
    [
      t("energy"),
      energy && t("energy-estimate", { kwh: number(energy.estimated_kwh), watts: number(energy.assumed_watts) }),
    ],
  ]);

/** @param {import("./machine.js").TabProps} props */
export function Health({ machine, record: { health }, query }) {
  const isChosen = RANGE_HOURS.includes(query.hours);
  const hours = isChosen ? query.hours : rangeWithData(health);
  const history = useHistory(machine, hours);
  const kinds = useReadings();
  const { readings } = health;
  return [
    health.detail && folded(t("check-failed"), h("pre", { tabIndex: 0 }, health.detail)),
    div(
      "row",
      h("small", { class: "grow" }, readings.at ? h(Age, { at: readings.at, text: "measured" }) : t("no-samples")),
      select(
        t("range"),
        hours,
        RANGE_HOURS.map(each => [each, t(`range.${each}`)]),
        value => setQuery({ hours: value }),
      ),
    ),
    loaded(history, ({ samples, step_seconds: step }) =>
      charts(kinds.data ?? {}, isChosen ? samples : fromFirstReading(samples), step * 1000, health),
    ),
    health.status === "online" &&
      readings.load != null &&
      readings.counters &&
      !readings.counters.cpu &&
      h("p", { class: "dim" }, t("chart-needs-playbook")),
    card(
      t("system"),
      loaded(kinds, data => system(data, health, history.data?.energy)),
    ),
    card(
      t("filesystems"),
      table({
        rows: readings.filesystems ?? [],
        rowKey: row => row.mount,
        empty: t("no-samples"),
        columns: [
          { title: t("mount"), cell: row => h("code", null, row.mount) },
          { title: t("used"), cell: row => meter(row.used_percent, "disk_percent", health.limits) },
          { title: t("free"), class: "fit", cell: row => bytes(row.free_bytes) },
          { title: t("size"), class: "fit optional", cell: row => bytes(row.size_bytes) },
        ],
      }),
    ),
  ];
}
