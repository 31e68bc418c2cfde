// The standby control node: its card among the backups, and the button that chooses it.

import { div, h } from "../lib/dom.js";
import { moment } from "../lib/format.js";
import { t } from "../lib/texts.js";
import { action, choice, formAction } from "./actions.js";
import { link } from "./controls.js";
import { card, facts } from "./layout.js";

/** @param {readonly string[]} names the machines that can be chosen @param {string} [kind] */
export function standbyButton(names, kind) {
  const options = names.map(name => [name, name]);
  const form = () => [h("p", null, t("standby.help")), choice(t("machine"), "machine", options)];
  return names.length > 0 && formAction("keep_standby", form, ({ machine }) => ({ machine }), kind);
}

/** @param {Api["StandbyReport"]} standby */
function wayOf({ lag, is_watching: isWatching, is_automatic: isAutomatic, is_armed: isArmed }) {
  if (!lag && !isWatching) return "unwatched";
  return isArmed ? "automatic" : isAutomatic ? "not-armed" : "by-hand";
}

/** @param {Api["StandbyReport"]} standby */
function state(standby) {
  const { machine, lag, is_off: isOff, rest_at: restAt } = standby;
  const copy = isOff ? "off" : (lag || "fresh").replaceAll("_", "-");
  return facts([
    [t("machine"), link(["machines", machine], machine)],
    [t("standby.recent"), t(`standby.copy-${copy}`)],
    [t("standby.rest"), restAt && moment(restAt)],
    [t("standby.takeover"), t(`standby.way-${wayOf(standby)}`, { machine })],
  ]);
}

/** @param {Get<"/api/backups">} backups */
export const standbyCard = ({ is_control_node: isControlNode, standby, standby_candidates: names = [] }) =>
  isControlNode &&
  h(
    "div",
    { id: "standby" },
    card(t("standby.title"), [
      standby ? state(standby) : div("padded", t(names.length ? "standby.none" : "standby.needs-pc")),
      div("row padded", standbyButton(names, standby ? "" : "primary"), standby && action("remove_standby", {})),
    ]),
  );
