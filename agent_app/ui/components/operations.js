// Buttons and forms for the catalogue's operations on machines and jobs. Viewers see none of them.

import { useOperations } from "../api/queries.js";
import { isOperator } from "../api/session.js";
import { div, h } from "../lib/dom.js";
import { has, t } from "../lib/texts.js";
import { act } from "./actions.js";
import { button, field } from "./controls.js";
import { errorNote } from "./layout.js";
import { dialog } from "./overlays.js";

/** @typedef {Api["OperationForm"]} Operation */
/** @typedef {{machine: string} | {name: string}} Target the arguments that name the machines, or the job */

/** @type {Operation["group"][]} */
const GROUPS = ["software", "power", "services", "users", "storage", "jobs", "system", "own"];

/** @template {Operation} T @param {T[]} operations */
const grouped = operations =>
  GROUPS.map(name => ({ title: t(`menu.${name}`), own: operations.filter(({ group }) => group === name) })).filter(
    ({ own }) => own.length,
  );

/** A line's words. Quotes hold a word together, as in a shell. @param {string} text */
export const splitCommand = text =>
  text.match(/(?:"[^"]*"|'[^']*'|\S)+/g)?.map(word => word.replace(/"([^"]*)"|'([^']*)'/g, "$1$2"));

/** How a field's text becomes the tool's argument. @type {Record<Api["FormField"]["kind"], (text: string) => unknown>} */
const PARSERS = {
  text: text => text,
  number: Number,
  flag: Boolean,
  names: text => text.match(/[^\s,]+/g)?.join(","),
  list: text => text.split(/\s*\n\s*/),
  pairs: text => Object.fromEntries(text.split(/\s*\n\s*/).map(line => line.split(/=(.*)/, 2))),
  command: splitCommand,
  file: text => text,
  files: text => [text],
};

/** @param {Api["FormField"]} parameter */
export function input({ name, label, kind, required, default: preset, example, choices, least, most }) {
  if (kind === "flag")
    return h("label", { class: "check" }, h("input", { type: "checkbox", name, defaultChecked: !!preset }), label);
  const text = required ? label : t("optional", { label });
  if (choices.length) {
    const values = preset || required ? choices : ["", ...choices];
    const options = values.map(value => h("option", { value, defaultSelected: value === preset }, value));
    return h("label", { class: "field" }, text, h("select", { name }, options));
  }
  const attributes = { required, placeholder: String(preset || example), defaultValue: required ? (preset ?? "") : "" };
  if (["list", "pairs", "file", "files"].includes(kind))
    return h(
      "label",
      { class: "field" },
      kind.startsWith("file") ? text : t("one-per-line", { label: text }),
      h("textarea", { name, rows: 3, spellcheck: false, ...attributes }),
    );
  return field(text, name, kind === "number" ? { type: "number", min: least, max: most, ...attributes } : attributes);
}

/** The arguments that differ from the defaults. @param {{parameters: Api["FormField"][]}} entry @param {Record<string, string>} fields */
export function argumentsOf({ parameters }, fields) {
  const given = parameters
    .filter(({ name, kind }) => fields[name] || kind === "flag")
    .map(each => ({ ...each, value: PARSERS[each.kind](fields[each.name]) }))
    .filter(each => each.required || each.value !== each.default);
  return { ...Object.fromEntries(given.map(({ name, value }) => [name, value])), when: fields.when || undefined };
}

/** @param {Operation} operation @param {Target} target */
function openForm(operation, target, isLater = false) {
  const when = isLater ? t("when") : t("optional", { label: t("when") });
  dialog.set({
    title: operation.title,
    body: [
      operation.parameters.map(input),
      operation.can_wait && field(when, "when", { required: isLater, placeholder: t("when-example") }),
    ],
    onSubmit: fields => act(operation.tool, { ...target, ...argumentsOf(operation, fields) }),
  });
}

/** Start an operation, with a form if `target` leaves parameters open.
 * @param {Operation} operation @param {Target & Record<string, unknown>} target */
export function startOperation(operation, target) {
  const parameters = operation.parameters.filter(({ name }) => !(name in target));
  return parameters.length ? openForm({ ...operation, parameters }, target) : act(operation.tool, target);
}

/** A button that lists operations. @param {string} text @param {Operation[]} operations @param {Target} target */
function menu(text, operations, target, isLater = false) {
  /** @param {Operation} each */
  const item = each =>
    each.is_broken ? errorNote(each.title) : button(each.title, () => openForm(each, target, isLater), "quiet");
  const groups = grouped(operations).map(({ title, own }) => h("section", null, h("h3", null, title), own.map(item)));
  return button(text, () => dialog.set({ title: isLater ? text : t("actions"), body: div("menu", groups) }));
}

/** @param {Operation} operation */
function plainTitle({ name, title }) {
  const key = `plain.${name}`;
  return has(key) ? t(key) : title;
}

/** `known` has what the target says about a field, such as its choices; null leaves the field out.
 * `tools` gives these operations a button, in its order, or with false leaves them out. `isPlain` titles them for a Nomad job.
 * @param {{target: Target, applies: Record<"on" | "off", boolean>, known?: Record<string, Partial<Api["FormField"]> | null>, tools?: Record<string, boolean>, isPlain?: boolean, children?: Children}} props */
function Actions({ target, applies, known = {}, tools = {}, isPlain, children }) {
  const order = Object.keys(tools);
  const operations = useOperations()
    .data?.filter(each => ("name" in target ? each.group === "jobs" : !each.on_cluster))
    .filter(each => tools[each.tool] !== false)
    .sort((one, other) => order.indexOf(one.tool) - order.indexOf(other.tool))
    .map(each => ({
      ...each,
      title: isPlain ? plainTitle(each) : each.title,
      button: each.button ?? (tools[each.tool] ? "on" : null),
      // A button that the catalogue lacks shows its options first.
      showsOptions: !each.button,
      parameters: each.parameters
        .filter(({ name }) => !(name in target) && known[name] !== null)
        .map(one => ({ ...one, ...known[one.name] })),
    }));
  if (!operations) return null;
  const shown = /** @type {const} */ (["off", "on"]).flatMap(state =>
    operations.filter(each => applies[state] && each.button === state),
  );
  const later = operations.filter(each => each.can_wait);
  /** @param {(typeof operations)[number]} each */
  const start = each =>
    each.parameters.some(one => one.required || each.showsOptions) ? openForm(each, target) : act(each.tool, target);
  return [
    grouped(shown).map(({ title, own }) =>
      h(
        "div",
        { class: `joined ${own[0].group}`, role: "group", "aria-label": title },
        own.map(each => button(each.title, () => start(each), each.button === "off" ? "primary" : undefined)),
      ),
    ),
    children,
    operations.length > 1 && later.length > 0 && menu(t("schedule"), later, target, true),
    operations.length > 1 && menu(t("more-actions"), operations, target),
  ];
}

/** The operations that make sense for these machines. @param {{name: string, status: string}[]} machines */
export function machineActions(machines) {
  const applies = {
    off: machines.some(({ status }) => status !== "online"),
    on: machines.some(({ status }) => !["offline", "off"].includes(status)),
  };
  return isOperator() && h(Actions, { target: { machine: machines.map(({ name }) => name).join(",") }, applies });
}

/** The operations that make sense for this plain job. @param {ClusterJob} job */
export function jobActions({ name, is_stopped, groups = {} }) {
  const choices = Object.keys(groups);
  const known = {
    group: choices.length > 1 ? { choices, required: true } : null,
    count: { default: groups[choices[0]] },
  };
  const tools = { update_job: false, remove_job: false, publish_job: false };
  const applies = { on: !is_stopped, off: !!is_stopped };
  return isOperator() && h(Actions, { target: { name }, applies, known, tools, isPlain: true });
}

/** An application's operations: those of the `offered` tools, and no others.
 * @param {{name: string, offered: string[], children?: Children}} props */
export function ApplicationOperations({ name, offered, children }) {
  const all = [...offered, ...(useOperations().data ?? []).map(({ tool }) => tool)];
  const tools = Object.fromEntries(all.map(tool => [tool, offered.includes(tool)]));
  return h(Actions, { target: { name }, applies: { on: true, off: true }, tools }, children);
}
