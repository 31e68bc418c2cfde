// Run a command on one machine, and see its output. It is the chat's tool `ssh`, with its policy and approval.

import { requestTool } from "../api/actions.js";
import { messageOf } from "../api/http.js";
import { div, h, submitted, useState } from "../lib/dom.js";
import { visible } from "../lib/format.js";
import { Store, useStore } from "../lib/store.js";
import { t } from "../lib/texts.js";
import { field } from "./controls.js";
import { errorNote } from "./layout.js";
import { splitCommand } from "./operations.js";
import { outcome } from "./outcome.js";

// Each entry with a run watches that run, and a socket may watch only so many paths.
const KEPT = 8;

/** The commands since the page was loaded, newest first. */
const transcript = new Store(
  /** @type {{id: number, place: string, line: string, result: Api["ToolResult"]}[]} */ ([]),
);

/** The typed words follow `prefix`.
 * @param {{machine: string, help: string, prefix?: string[], preset?: string, children?: Children}} props */
export function CommandBox({ machine, help, prefix = [], preset, children }) {
  const place = [machine, ...prefix].join(" ");
  const [{ busy, error }, setState] = useState({ busy: false, error: "" });
  const entries = useStore(transcript).filter(each => each.place === place);
  const onSubmit = submitted(async ({ line, seconds }, form) => {
    if (busy) return;
    setState({ busy: true, error: "" });
    try {
      const timeout = seconds ? { seconds: Number(seconds) } : {};
      const command = [...prefix, ...(splitCommand(line) ?? [])];
      const result = await requestTool("ssh", { machine, command, ...timeout });
      transcript.set([{ id: Date.now(), place, line, result }, ...transcript.value].slice(0, KEPT));
      form.reset();
      setState({ busy: false, error: "" });
    } catch (failure) {
      setState({ busy: false, error: messageOf(failure) });
    }
  });
  return [
    children && div("padded", children),
    h(
      "form",
      { class: "stack padded", onSubmit },
      div(
        "row bottom",
        div(
          "command",
          field(t("parameter.command"), "line", { key: preset, placeholder: "df -h", defaultValue: preset }),
        ),
        field(t("parameter.seconds"), "seconds", {
          required: false,
          type: "number",
          min: 1,
          max: 3600,
          placeholder: "30",
        }),
        h("button", { class: "primary", "aria-busy": busy }, t("command.run")),
      ),
      h("small", null, help),
      errorNote(error),
    ),
    h(
      "div",
      { class: "transcript", "aria-live": "polite" },
      entries.map(({ id, line, result }) =>
        h("div", { key: id, class: "record stack" }, h("strong", null, `$ ${visible(line)}`), outcome(result)),
      ),
    ),
  ];
}
