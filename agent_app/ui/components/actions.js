// Buttons that call tools. Viewers see none of them.

import { requestTool } from "../api/actions.js";
import { isOperator } from "../api/session.js";
import { h } from "../lib/dom.js";
import { label } from "../lib/texts.js";
import { button } from "./controls.js";
import { dialog, toast } from "./overlays.js";

/** Call a tool and show its answer. A harmless change is done by then; an approval has its card, and a run its progress.
 * @param {ToolName} tool @param {object} values */
export async function act(tool, values) {
  const { ok, text, data = {} } = await requestTool(tool, values);
  if (!ok) throw new Error(text);
  const hasStarted = data.run && data.deployment;
  if (text && !data.approval && !hasStarted) toast(text);
}

/** @param {ToolName} tool @param {object} values @param {string} [kind] */
export const action = (tool, values, kind, text = label("action", tool)) =>
  isOperator() && button(text, () => act(tool, values), kind);

/** A button that first asks for the tool's arguments. If `values` gives null, there is nothing to do.
 * @param {ToolName} tool @param {() => Children} form @param {(fields: Record<string, string>) => object | null} values @param {string} [kind] */
export function formAction(tool, form, values, kind) {
  const title = label("action", tool);
  /** @param {Record<string, string>} fields */
  function onSubmit(fields) {
    const given = values(fields);
    return given && act(tool, given);
  }
  const open = () => dialog.set({ title, body: form(), onSubmit });
  return isOperator() && button(title, open, kind);
}

/** @param {string} text @param {string} name @param {string[][]} options pairs of value and text */
export const choice = (text, name, options, first = "") =>
  h(
    "label",
    { class: "field" },
    text,
    h(
      "select",
      { name, required: true },
      options.map(([value, title]) => h("option", { value, defaultSelected: value === first }, title)),
    ),
  );
