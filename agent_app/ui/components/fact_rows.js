// The rows of a fact, as a table or as a log. Columns and buttons come from the catalogue.

import { useFacts, useOperations } from "../api/queries.js";
import { div, h, span, useState } from "../lib/dom.js";
import { bytes, MISSING, moment, number, visible } from "../lib/format.js";
import { href } from "../lib/router.js";
import { language, t } from "../lib/texts.js";
import { Button, button } from "./controls.js";
import { facts } from "./layout.js";
import { useFollow } from "./log_viewer.js";
import { startOperation } from "./operations.js";
import { verbatim } from "./outcome.js";
import { dialog } from "./overlays.js";
import { table } from "./table.js";

/** @typedef {Api["FactRow"]} Row */
/** @typedef {{panel: Api["FactPanel"], machine: string, rows: Row[], empty: string}} Props */

/** @param {Api["FactColumn"]} column @param {Row} row @returns {string} */
function textOf({ name, values }, { cells }) {
  const value = String(cells[name]);
  return Object.hasOwn(values, value) ? values[value] : visible(value);
}

/** @param {Api["FactColumn"]} column @param {Row} row @returns {Children} */
function shown(column, row) {
  const [{ kind }, value, text] = [column, row.cells[column.name], textOf(column, row)];
  if (value == null || value === "" || value === false) return MISSING;
  if (kind === "state") return span(`badge ${row.tone}`, text);
  if (kind === "code") return h("code", null, text);
  if (kind === "flag") return t("yes");
  if (kind === "time") return moment(text);
  if (kind === "bytes") return bytes(Number(value));
  // Whole numbers are often identifiers, such as ports, and get no separators.
  return kind === "number" && !Number.isInteger(value) ? number(Number(value)) : text;
}

/** Keys that stay the same while rows come and go, also for equal rows. @param {Row[]} rows @param {(row: Row) => string} name */
function keysOf(rows, name) {
  const seen = new Map();
  return new Map(
    rows.map(row => {
      const key = name(row);
      seen.set(key, (seen.get(key) ?? 0) + 1);
      return [row, `${seen.get(key)} ${key}`];
    }),
  );
}

/** @param {Props} props */
export function FactTable({ panel, machine, rows, empty }) {
  const [sort, onSort] = useState("");
  const [operations, panels] = [useOperations().data, useFacts().data];
  const columns = panel.columns.filter(({ kind }) => kind !== "content");
  const main = columns.find(({ is_main }) => is_main) ?? columns[0];
  const keys = keysOf(rows, ({ cells }) => String(cells[columns[0].name]));

  /** @param {Api["FactColumn"]} column @param {Row} row */
  function cell(column, row) {
    const call = row.calls.find(each => each.column === column.name);
    const tab = call && panels?.find(({ tool }) => tool === call.tool)?.tab;
    if (!tab) return shown(column, row);
    const address = href(["machines", machine, tab], /** @type {Record<string, string>} */ (call.arguments));
    return h("a", { href: address, title: panel.buttons[call.tool] }, shown(column, row));
  }

  /** @param {Row} row @param {string} [kind] */
  const buttons = (row, kind) =>
    row.calls.map(({ tool, arguments: values }) => {
      const operation = operations?.find(each => each.tool === tool);
      if (!operation) return null;
      const title = `${panel.buttons[tool]}: ${textOf(main, row)}`;
      const start = async () => {
        const from = dialog.value;
        await startOperation({ ...operation, title }, { ...values, machine });
        if (dialog.value === from) dialog.set(null);
      };
      return h(Button, { key: tool, onClick: start, kind }, panel.buttons[tool]);
    });

  /** On a narrow screen, a dialog has the other columns and the buttons. @param {Row} row */
  function more(row) {
    const name = textOf(main, row);
    const body = [facts(columns.map(each => [each.label, shown(each, row)])), div("row", buttons(row))];
    const text = [h("span", { "aria-hidden": true }, "…"), span("offscreen", t("fact.row", { name }))];
    return button(text, () => dialog.set({ title: name, body }), "quiet narrow");
  }

  const hasButtons = rows.some(({ calls }) => calls.some(({ column }) => !column));
  const last = {
    title: "",
    class: hasButtons ? "fit" : "fit narrow",
    cell: (/** @type {Row} */ row) => [div("row optional", buttons(row, "quiet")), more(row)],
  };
  return div(
    "fact-rows",
    table({
      rows,
      rowKey: row => keys.get(row) ?? "",
      empty,
      sort,
      onSort,
      pageSize: 200,
      columns: [
        ...columns.map(column => ({
          id: column.name,
          title: column.label,
          class: `${column === main ? "strong" : ""} ${column.is_main ? "" : "optional"} is-${column.kind}`,
          descending: ["number", "bytes", "flag"].includes(column.kind),
          value: (/** @type {Row} */ { cells: { [column.name]: value } }) =>
            value == null || typeof value === "string" ? value : Number(value),
          cell: (/** @type {Row} */ row) => cell(column, row),
        })),
        ...(hasButtons || columns.some(({ is_main }) => !is_main) ? [last] : []),
      ],
    }),
    panel.columns
      .filter(({ kind }) => kind === "content")
      .flatMap(({ name }) => rows.map(({ cells }) => cells[name] && div("padded", verbatim(String(cells[name]))))),
  );
}

/** The main columns of each row are one line. @param {Props} props */
export function FactLog({ panel, rows, empty }) {
  const stamps = new Intl.DateTimeFormat(language.value, {
    ...{ month: "short", day: "numeric" },
    ...{ hour: "2-digit", minute: "2-digit", second: "2-digit", hourCycle: "h23" },
  });
  const columns = panel.columns.filter(({ is_main }) => is_main);
  const keys = keysOf(rows, ({ cells }) => JSON.stringify(cells));
  /** @param {Row} row */
  const line = ({ cells }) =>
    columns.map(({ name, kind }, index) => {
      const text = visible(String(cells[name] ?? ""));
      if (kind === "time") return h("time", null, stamps.format(new Date(text)), " ");
      return index < columns.length - 1 ? h("strong", null, text, " ") : text;
    });
  const levels = { "": "info", good: "info", warn: "warning", bad: "error" };
  return h(
    "div",
    { id: "log", role: "region", "aria-label": panel.title, ...useFollow() },
    rows.map(row => h("div", { key: keys.get(row), "data-level": levels[row.tone] }, line(row))),
    !rows.length && div("dim", empty),
  );
}
