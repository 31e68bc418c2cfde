// Buttons and forms for the catalogue's operations on machines. Viewers see none of them.

import { useOperations } from "../api/queries.js";
import { isOperator } from "../api/session.js";
import { div, h } from "../lib/dom.js";
import { t } from "../lib/texts.js";
import { act } from "./actions.js";
import { button, field } from "./controls.js";
import { dialog } from "./overlays.js";

/** @typedef {Api["OperationForm"]} Operation */
/** @typedef {{name: string, status: string}[]} Targets */

/** How a field's text becomes the tool's argument. @type {Record<Api["FormField"]["kind"], (text: string) => unknown>} */
const PARSERS = {
  text: text => text,
  number: Number,
  flag: Boolean,
  names: text => text.match(/[^\s,]+/g)?.join(","),
  list: text => text.split(/\s*\n\s*/),
  command: text => text.match(/(?:"[^"]*"|'[^']*'|\S)+/g)?.map(word => word.replace(/"([^"]*)"|'([^']*)'/g, "$1$2")),
};

/** @param {Api["FormField"]} parameter */
function input({ name, label, kind, required, default: preset, example, choices, least, most }) {
  if (kind === "flag")
    return h("label", { class: "check" }, h("input", { type: "checkbox", name, defaultChecked: !!preset }), label);
  const text = required ? label : t("optional", { label });
  if (choices.length) {
    const values = preset || required ? choices : ["", ...choices];
    const options = values.map(value => h("option", { value, defaultSelected: value === preset }, value));
    return h("label", { class: "field" }, text, h("select", { name }, options));
  }
  const attributes = { required, placeholder: String(preset || example) };
  if (kind === "list")
    return h(
      "label",
      { class: "field" },
      t("one-per-line", { label: text }),
      h("textarea", { name, rows: 3, spellcheck: false, ...attributes }),
    );
  return field(text, name, kind === "number" ? { type: "number", min: least, max: most, ...attributes } : attributes);
}

/** The arguments that differ from the defaults. @param {Operation} operation @param {Record<string, string>} fields */
function argumentsOf({ parameters }, fields) {
  const given = parameters
    .filter(({ name, kind }) => fields[name] || kind === "flag")
    .map(each => ({ ...each, value: PARSERS[each.kind](fields[each.name]) }))
    .filter(each => each.value !== each.default);
  return { ...Object.fromEntries(given.map(({ name, value }) => [name, value])), when: fields.when || undefined };
}

/** @param {Operation} operation @param {string} machine */
function openForm(operation, machine, isLater = false) {
  const when = isLater ? t("when") : t("optional", { label: t("when") });
  dialog.set({
    title: operation.title,
    body: [operation.parameters.map(input), field(when, "when", { required: isLater, placeholder: t("when-example") })],
    onSubmit: fields => act(operation.tool, { machine, ...argumentsOf(operation, fields) }),
  });
}

/** A button that lists operations. @param {string} text @param {Operation[]} operations @param {string} machine */
function menu(text, operations, machine, isLater = false) {
  const choices = operations.map(each => button(each.title, () => openForm(each, machine, isLater)));
  return button(text, () => dialog.set({ title: isLater ? text : t("actions"), body: div("menu", choices) }));
}

/** @param {{machines: Targets}} props */
function MachineActions({ machines }) {
  const machine = machines.map(({ name }) => name).join(",");
  const operations = useOperations().data?.filter(each => !each.on_cluster);
  if (!operations) return null;
  const applies = {
    off: machines.some(({ status }) => status !== "online"),
    on: machines.some(({ status }) => !["offline", "off"].includes(status)),
  };
  const shown = /** @type {const} */ (["off", "on"]).flatMap(state =>
    operations.filter(each => applies[state] && each.button === state),
  );
  // Only the menu offers an everyday operation's options.
  const others = operations.filter(each => !shown.includes(each) || each.parameters.some(one => !one.required));
  /** @param {Operation} each */
  const start = each =>
    each.parameters.some(one => one.required) ? openForm(each, machine) : act(each.tool, { machine });
  return [
    shown.map(each => button(each.title, () => start(each), each.button === "off" ? "primary" : undefined)),
    menu(t("schedule"), operations, machine, true),
    menu(t("more-actions"), others, machine),
  ];
}

/** The operations that make sense for these machines. @param {Targets} machines */
export const machineActions = machines => isOperator() && h(MachineActions, { machines });
