// Run a command on one machine, and see its output. It is the chat's tool `ssh`, with its policy and approval.

import { requestTool } from "../api/actions.js";
import { messageOf } from "../api/http.js";
import { field } from "../components/controls.js";
import { card, errorNote } from "../components/layout.js";
import { splitCommand } from "../components/operations.js";
import { outcome } from "../components/outcome.js";
import { div, h, submitted, useState } from "../lib/dom.js";
import { visible } from "../lib/format.js";
import { Store, useStore } from "../lib/store.js";
import { t } from "../lib/texts.js";

// Each entry with a run watches that run, and a socket may watch only so many paths.
const KEPT = 8;

/** The commands since the page was loaded, newest first. */
const transcript = new Store(
  /** @type {{id: number, machine: string, line: string, result: Api["ToolResult"]}[]} */ ([]),
);

/** A remedy's link fills in the command; it never runs it. @param {import("./machine.js").TabProps} props */
export function Command({ machine, record: { health }, query }) {
  const [{ busy, error }, setState] = useState({ busy: false, error: "" });
  const entries = useStore(transcript).filter(each => each.machine === machine);
  const onSubmit = submitted(async ({ line, seconds }, form) => {
    if (busy) return;
    setState({ busy: true, error: "" });
    try {
      const timeout = seconds ? { seconds: Number(seconds) } : {};
      const result = await requestTool("ssh", { machine, command: splitCommand(line), ...timeout });
      transcript.set([{ id: Date.now(), machine, line, result }, ...transcript.value].slice(0, KEPT));
      form.reset();
      setState({ busy: false, error: "" });
    } catch (failure) {
      setState({ busy: false, error: messageOf(failure) });
    }
  });
  const isDown = health.status === "off" || health.status === "offline";
  return card(t("action.run-command"), [
    isDown && h("p", { class: "note warn" }, t("command.down", { machine })),
    h(
      "form",
      { class: "stack padded", onSubmit },
      div(
        "row bottom",
        div(
          "command",
          field(t("parameter.command"), "line", { key: query.line, placeholder: "df -h", defaultValue: query.line }),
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
      h("small", null, t("command.help")),
      errorNote(error),
    ),
    h(
      "div",
      { class: "transcript", "aria-live": "polite" },
      entries.map(({ id, line, result }) =>
        h("div", { key: id, class: "record stack" }, h("strong", null, `$ ${visible(line)}`), outcome(result)),
      ),
    ),
  ]);
}
