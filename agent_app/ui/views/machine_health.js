import { useHistory, useReadings } from "../api/queries.js";
import { Chart, meter } from "../components/charts.js";
import { select } from "../components/controls.js";
import { loadPercent } from "../components/fleet.js";
import { Age, badge, card, facts, loaded } from "../components/layout.js";
import { table } from "../components/table.js";
import { div, h } from "../lib/dom.js";
import { ago, bytes, celsius, dotted, MISSING, number, percent } from "../lib/format.js";
import { setQuery } from "../lib/router.js";
import { label, language, t } from "../lib/texts.js";

const RANGE_HOURS = ["1", "24", "168", "720"];

/** @typedef {Get<"/api/readings">} Kinds */

/** A stored value as text, by its unit. @type {Record<string, (value: never) => string>} */
const FORMATS = {
  percent,
  celsius,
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

/** One chart for each reading with a history. @param {Kinds} kinds @param {Api["Sample"][]} samples @param {Api["Health"]} health */
function charts(kinds, samples, { readings, limits }) {
  const times = samples.map(({ at }) => Date.parse(at));
  /** @param {[string, Api["ReadingKind"]]} entry */
  function chart([field, kind]) {
    // The load is shown per core, as in the list of machines.
    const isLoad = field === "load";
    const points = samples.map((sample, index) => ({
      at: times[index],
      value: isLoad ? loadPercent(sample.load, readings.cores) : /** @type {Maybe<number>} */ (read(sample, field)),
    }));
    return (
      (kind.threshold != null || isLoad || points.some(({ value }) => value != null)) &&
      h(Chart, {
        title: title(kind),
        field,
        limits,
        points,
        format: isLoad ? percent : value => format(kind, value),
        from: times[0],
        to: times[times.length - 1],
      })
    );
  }
  return div(
    "columns",
    Object.entries(kinds)
      .filter(([, kind]) => kind.history)
      .map(chart),
  );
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
  const hours = RANGE_HOURS.includes(query.hours) ? query.hours : "24";
  const history = useHistory(machine, hours);
  const kinds = useReadings();
  const { readings } = health;
  return [
    health.detail && h("p", { class: "note warn" }, health.detail),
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
    loaded(history, ({ samples }) => charts(kinds.data ?? {}, samples, health)),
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
