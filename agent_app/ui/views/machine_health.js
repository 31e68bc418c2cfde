import { useHistory } from "../api/queries.js";
import { Chart, meter } from "../components/charts.js";
import { select } from "../components/controls.js";
import { loadPercent } from "../components/fleet.js";
import { Age, badge, card, errorNote, facts, loaded } from "../components/layout.js";
import { table } from "../components/table.js";
import { div, h } from "../lib/dom.js";
import { ago, bytes, celsius, dotted, number, percent } from "../lib/format.js";
import { setQuery } from "../lib/router.js";
import { label, t } from "../lib/texts.js";

const RANGE_HOURS = ["1", "24", "168", "720"];

/** @param {Api["Sample"][]} samples @param {Api["Readings"]} readings */
function charts(samples, readings) {
  const times = samples.map(({ at }) => Date.parse(at));
  /** @param {string} title @param {(sample: Api["Sample"]) => Maybe<number>} read */
  const chart = (title, read, format = percent) =>
    h(Chart, {
      title,
      format,
      from: times[0],
      to: times[times.length - 1],
      points: samples.map((sample, index) => ({ at: times[index], value: read(sample) })),
    });
  return div(
    "columns",
    chart(t("cpu-load"), sample => loadPercent(sample.load, readings.cores)),
    chart(t("memory"), sample => sample.memory_percent),
    chart(t("disk"), sample => sample.disk_percent),
    chart(t("temperature"), sample => sample.temperature_celsius, celsius),
    readings.battery_percent != null && chart(t("battery"), sample => sample.battery_percent),
  );
}

/** @param {Api["Health"]} health @param {Maybe<Api["Energy"]>} energy */
const system = ({ readings, wake }, energy) =>
  facts([
    [t("os"), readings.os],
    [t("kernel"), readings.kernel],
    [
      t("booted"),
      readings.at && readings.uptime_seconds != null && ago(Date.parse(readings.at) - readings.uptime_seconds * 1000),
    ],
    [t("pending-updates"), dotted(number(readings.pending_updates), readings.reboot_required && t("reboot-required"))],
    [t("failed-units"), readings.failed_units && (readings.failed_units.join(", ") || t("none"))],
    ["SMART", readings.smart?.length && readings.smart.map(disk => div("row", disk.device, badge(disk.health)))],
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
  const { readings } = health;
  return [
    health.problems.map(
      ({ kind, subject }) => kind !== "offline" && errorNote(`${label("problem", kind)}: ${subject}`),
    ),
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
    loaded(history, ({ samples }) => charts(samples, readings)),
    card(t("system"), system(health, history.data?.energy)),
    card(
      t("filesystems"),
      table({
        rows: readings.filesystems ?? [],
        rowKey: row => row.mount,
        empty: t("no-samples"),
        columns: [
          { title: t("mount"), cell: row => h("code", null, row.mount) },
          { title: t("used"), cell: row => meter(row.used_percent) },
          { title: t("free"), class: "fit", cell: row => bytes(row.free_bytes) },
          { title: t("size"), class: "fit optional", cell: row => bytes(row.size_bytes) },
        ],
      }),
    ),
  ];
}
