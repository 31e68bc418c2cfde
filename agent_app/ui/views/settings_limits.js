import { useFleet, useLimits } from "../api/queries.js";
import { act, choice } from "../components/actions.js";
import { button, field } from "../components/controls.js";
import { card, loaded, twoLines } from "../components/layout.js";
import { dialog } from "../components/overlays.js";
import { SettingsForm, said } from "../components/settings_form.js";
import { table } from "../components/table.js";
import { div, h } from "../lib/dom.js";
import { t } from "../lib/texts.js";

/** @typedef {Api["LimitedReading"]} Reading */
/** @typedef {{reading: Reading, scope: string, target: string, value: number, isOwn: boolean}} Row */

const ALL = "all";
/** @type {Partial<Record<Reading["unit"], string>>} */
const UNITS = { percent: "%", celsius: "°C", hours: "h" };

/** @param {Reading} reading */
const nameOf = ({ label }) => said(label).replace(/^./, first => first.toUpperCase());

/** @param {string} text @param {Reading} reading */
const withUnit = (text, { unit }) => (UNITS[unit] ? `${text} (${UNITS[unit]})` : text);

/** @param {string} scope @param {string} name */
const targetOf = (scope, name) =>
  scope === ALL ? t("settings.fleet") : scope === "group" ? t("settings.group", { name }) : name;

/** @param {Row} row */
function limitOf({ reading, value }) {
  const amount = `${value} ${UNITS[reading.unit] ?? ""}`.trim();
  return t(reading.is_low_bad ? "settings.at-most" : "settings.at-least", { value: amount });
}

/** The owner's limits, and the defaults that none of them replaces. @param {Api["Limits"]} document @returns {Row[]} */
const rowsOf = ({ readings, limits }) =>
  readings.flatMap(reading => {
    const own = limits.filter(each => each.reading === reading.name).map(each => ({ ...each, reading, isOwn: true }));
    if (!reading.default || own.some(({ scope }) => scope === ALL)) return own;
    return [{ reading, scope: ALL, target: ALL, value: reading.default, isOwn: false }, ...own];
  });

/** @param {string} text @param {number} [defaultValue] */
const valueField = (text, defaultValue) => field(text, "value", { type: "number", min: 0, step: "any", defaultValue });

/** @param {Record<string, string>} fields */
const setLimit = ({ reading, machine, value }) => act("set_limit", { reading, machine, value: Number(value) });

/** @param {Reading[]} readings @param {Api["FleetRow"][]} fleet */
function add(readings, fleet) {
  const groups = [...new Set(fleet.flatMap(each => each.groups))].sort();
  const targets = [
    [ALL, targetOf(ALL, ALL)],
    ...groups.map(name => [name, targetOf("group", name)]),
    ...fleet.map(({ name }) => [name, name]),
  ];
  const names = readings.map(each => [each.name, withUnit(nameOf(each), each)]);
  dialog.set({
    title: t("settings.add-limit"),
    body: [
      choice(t("settings.reading"), "reading", names),
      choice(t("settings.applies-to"), "machine", targets),
      valueField(t("settings.limit")),
    ],
    onSubmit: setLimit,
  });
}

/** @param {Row} row */
const change = ({ reading, scope, target, value }) =>
  dialog.set({
    title: `${nameOf(reading)}: ${targetOf(scope, target)}`,
    body: valueField(withUnit(t("settings.limit"), reading), value),
    onSubmit: fields => setLimit({ ...fields, reading: reading.name, machine: target }),
  });

/** @param {Row} row */
const buttons = row =>
  div(
    "row end",
    button(t("settings.change"), () => change(row)),
    row.isOwn &&
      button(t("settings.remove"), () => act("remove_limit", { reading: row.reading.name, machine: row.target })),
  );

export function Limits() {
  const limits = useLimits();
  const fleet = useFleet().data ?? [];
  const readings = limits.data?.readings;
  return [
    card(
      t("settings.limits"),
      loaded(limits, found => [
        table({
          rows: rowsOf(found),
          rowKey: row => `${row.reading.name}/${row.target}`,
          empty: t("none"),
          columns: [
            {
              title: t("settings.reading"),
              cell: row => twoLines(nameOf(row.reading), targetOf(row.scope, row.target)),
            },
            { title: t("settings.limit"), cell: row => twoLines(limitOf(row), !row.isOwn && t("settings.is-default")) },
            { title: "", cell: buttons },
          ],
        }),
        div("card-foot", t("settings.limits-help")),
      ]),
      readings && button(t("settings.add-limit"), () => add(readings, fleet), "primary"),
    ),
    readings && h(SettingsForm, { section: "limits", title: t("settings.timing") }),
  ];
}
