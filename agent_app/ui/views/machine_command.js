// Run a command on one machine.

import { CommandBox } from "../components/command_box.js";
import { card } from "../components/layout.js";
import { h } from "../lib/dom.js";
import { t } from "../lib/texts.js";

/** A remedy's link fills in the command; it never runs it. @param {import("./machine.js").TabProps} props */
export function Command({ machine, record: { health }, query }) {
  const isDown = health.status === "off" || health.status === "offline";
  return card(t("action.run-command"), [
    isDown && h("p", { class: "note warn" }, t("command.down", { machine })),
    h(CommandBox, { machine, preset: query.line, help: t("command.help") }),
  ]);
}
