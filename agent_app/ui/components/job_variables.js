// The form that is generated from a job file's variables.

import { control, div, h } from "../lib/dom.js";
import { dotted, visible } from "../lib/format.js";
import { t } from "../lib/texts.js";
import { button, Copyable, checkbox, field } from "./controls.js";
import { dialog } from "./overlays.js";

/** @typedef {Api["Variable"]} Variable */
/** @typedef {Record<string, {value?: string, secret?: boolean, removed?: boolean}>} Entered what the user has changed, by variable */

/** @param {Variable} variable @param {Entered} entered */
function stateOf(variable, entered) {
  const own = Object.hasOwn(entered, variable.name) ? entered[variable.name] : {};
  const value = own.value ?? variable.value ?? variable.default;
  return { value, secret: variable.is_secret || !!own.secret, removed: !!own.removed && !value };
}

/** The values that differ from their defaults, the names of the secrets, and those of the deployed values to remove.
 * @param {Variable[]} variables @param {Entered} entered */
export function valuesOf(variables, entered) {
  const all = variables.map(each => ({ ...each, ...stateOf(each, entered) }));
  const changed = all.filter(each => each.value !== each.default && (each.value || each.kind === "string"));
  const values = Object.fromEntries(changed.map(({ name, value }) => [name, value]));
  // A deployed value stays, so a field that is back at its default must be named.
  const isReset = (/** @type {Variable} */ { name, value, default: usual }) =>
    typeof value === "string" && value !== usual && !Object.hasOwn(values, name);
  return {
    values,
    unset: variables.filter(each => isReset(each) || stateOf(each, entered).removed).map(each => each.name),
    secrets: all.filter(each => each.secret).map(each => each.name),
  };
}

/** @param {Variable} variable @param {{value: string, secret: boolean, removed: boolean}} state @param {(value: string) => void} onChange */
function input({ kind, is_required, is_kept }, { value, secret, removed }, onChange) {
  const shared = {
    value,
    required: is_required && !is_kept,
    spellcheck: false,
    autocapitalize: "off",
    onInput: (/** @type {Event} */ event) => onChange(control(event).value),
  };
  if (kind === "bool")
    return h(
      "select",
      /** @type {object} */ (shared),
      [...(is_required ? [""] : []), "true", "false"].map(each => h("option", { value: each }, each)),
    );
  if (!secret && (kind === "expression" || value.includes("\n")))
    return h("textarea", /** @type {object} */ ({ ...shared, class: "source", rows: 2 }));
  /** A field of one line would drop the line ends of a pasted key. @param {ClipboardEvent} event */
  function onPaste(event) {
    const text = event.clipboardData?.getData("text") ?? "";
    if (!text.trim().includes("\n")) return;
    event.preventDefault();
    onChange(text.replaceAll("\r\n", "\n"));
  }
  const placeholder = is_kept && !removed ? t("deploy-secret-kept") : "";
  const own = secret
    ? { type: "password", autocomplete: "new-password", placeholder }
    : { type: kind === "number" ? "number" : "text", step: "any", autocomplete: "off" };
  return h("input", /** @type {object} */ ({ ...shared, ...own, onPaste }));
}

/** The button that asks for the name of a variable that the file lacks. @param {(name: string) => void} onAdd */
export const addVariable = onAdd =>
  button(t("variable-add"), () =>
    dialog.set({
      title: t("variable-add"),
      body: [
        h("p", { class: "dim" }, t("variable-add-help")),
        field(t("variable-name"), "name", { pattern: String.raw`\w[\w.\-]*`, maxLength: 200 }),
      ],
      onSubmit: ({ name }) => onAdd(name),
    }),
  );

/** Hex digits need no quoting in a URL or a shell. */
const randomSecret = () =>
  Array.from(crypto.getRandomValues(new Uint8Array(24)), each => each.toString(16).padStart(2, "0")).join("");

/** @param {Variable[]} variables @param {Entered} entered @param {boolean} isDeployed
 * @param {(entered: Entered) => void} onChange */
export const variableFields = (variables, entered, isDeployed, onChange) =>
  div(
    "padded columns",
    variables.map(variable => {
      const { name, kind, description, is_secret } = variable;
      const state = stateOf(variable, entered);
      const set = (/** @type {Entered[string]} */ changes) =>
        onChange({ ...entered, [name]: { ...entered[name], ...changes } });
      const help = dotted(
        visible(description),
        kind === "expression" && t("deploy-expression"),
        is_secret && t("deploy-secret-help"),
      );
      return h(
        "div",
        { key: name, class: "field" },
        h(
          "label",
          { class: "field" },
          name,
          input(variable, state, value => set({ value })),
        ),
        div(
          "row",
          h("small", { class: "grow" }, help),
          state.secret &&
            state.value &&
            button(t("deploy-reveal"), () => dialog.set({ title: name, body: h(Copyable, { text: state.value }) })),
          state.secret && button(t("deploy-generate"), () => set({ value: randomSecret() })),
          isDeployed &&
            variable.is_kept &&
            !state.value &&
            checkbox(t("deploy-secret-remove"), state.removed, removed => set({ removed })),
          !is_secret && kind === "string" && checkbox(t("deploy-secret"), state.secret, secret => set({ secret })),
        ),
      );
    }),
  );
