// What a Compose file needs besides its variables: the files beside it, and the owner's choices.

import { useCapacity } from "../api/queries.js";
import { control, div, h } from "../lib/dom.js";
import { t } from "../lib/texts.js";
import { button, checkbox, field, fileInput, pickFile } from "./controls.js";
import { card } from "./layout.js";

/** @typedef {{path: string, data?: string}} Attachment in base64; without data, it is the deployed file */
/** @typedef {{name?: string, machine?: string, memory?: number, ports?: Record<string, number>, overwrite?: string[]}} Choices */

// The server refuses a longer file by its name, so more need not be sent.
const READ_BYTES = 1 << 20;

/** As `is_compose` in job_files.py. @param {string} text */
export const isCompose = text =>
  /^[ \t\xa0{]*["']?(services|include)["']?\s*:/m.test(text) && !/^[ \t]*job\s+"|"(job|taskgroups)"\s*:/im.test(text);

/** @param {Attachment[]} files @param {(files: Attachment[]) => void} onChange */
export function attachments(files, onChange) {
  /** @param {File} file */
  async function add(file) {
    const bytes = new Uint8Array(await file.slice(0, READ_BYTES).arrayBuffer());
    const data = btoa(Array.from(bytes, each => String.fromCharCode(each)).join(""));
    // Projects publish .env as an example, and browsers drop the leading dot of a download.
    const path = /^((example|sample)\.env|\.?env(\.(example|sample|txt))?)$/i.test(file.name) ? ".env" : file.name;
    onChange([...files.filter(each => each.path !== path), { path, data }]);
  }
  /** @param {Attachment} file */
  const row = file =>
    div(
      "row",
      h("input", {
        class: "grow",
        "aria-label": t("compose-path"),
        value: file.path,
        readOnly: file.data === undefined,
        onInput: event => onChange(files.map(each => (each === file ? { ...file, path: control(event).value } : each))),
      }),
      button(t("compose-remove-file"), () => onChange(files.filter(each => each !== file))),
    );
  return card(
    t("compose-files"),
    div("padded stack", h("p", { class: "dim" }, t("compose-files-help")), files.map(row)),
    button(t("compose-add-file"), () => pickFile("compose-file")),
    fileInput("compose-file", add),
  );
}

/** The last `plan` has the file's own ports, and the conflicts.
 * @param {{choices: Choices, plan?: Api["Planned"], onChange: (choices: Choices) => void}} props */
export function ComposeChoices({ choices, plan, onChange }) {
  const { ports = [], conflicts = [] } = plan ?? {};
  const { overwrite = [] } = choices;
  const machines = useCapacity().data?.map(each => each.machine) ?? [];
  /** @param {string | number | undefined} value @param {(text: string) => Choices} changes */
  const bound = (value, changes) => ({
    value: value || "",
    required: false,
    onInput: (/** @type {Event} */ event) => onChange({ ...choices, ...changes(control(event).value) }),
  });
  const automatic = { placeholder: t("compose-automatic") };
  /** @param {string} port */
  function portField(port) {
    const { [port]: moved, ...others } = choices.ports ?? {};
    const own = bound(moved, text => ({ ports: text ? { ...others, [port]: Number(text) } : others }));
    return field(t("compose-port", { port }), port, { type: "number", min: 1, max: 65535, placeholder: port, ...own });
  }
  /** @param {string} path */
  const conflictField = path =>
    checkbox(t("compose-overwrite", { path }), overwrite.includes(path), isOn =>
      onChange({ ...choices, overwrite: isOn ? [...overwrite, path] : overwrite.filter(each => each !== path) }),
    );
  const memory = bound(choices.memory, text => ({ memory: Number(text) }));
  const machine = /** @type {object} */ (bound(choices.machine, text => ({ machine: text })));
  const options = ["", ...machines].map(value => h("option", { value }, value || t("compose-automatic")));
  return card(
    t("compose-choices"),
    div(
      "padded columns",
      field(t("name"), "name", { ...automatic, ...bound(choices.name, name => ({ name })) }),
      h("label", { class: "field" }, t("machine"), h("select", machine, options)),
      field(t("compose-memory"), "memory", { type: "number", min: 1, ...automatic, ...memory }),
      [...new Set([...ports.map(String), ...Object.keys(choices.ports ?? {})])].map(portField),
      [...new Set([...conflicts, ...overwrite])].map(conflictField),
    ),
  );
}
