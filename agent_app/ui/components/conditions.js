// Conditions as items of a list. The server words them, so a new kind needs nothing here.

import { useConditions, useOperations } from "../api/queries.js";
import { isOperator } from "../api/session.js";
import { div, h } from "../lib/dom.js";
import { dotted, moment, visible } from "../lib/format.js";
import { href } from "../lib/router.js";
import { label, t } from "../lib/texts.js";
import { act, action, choice } from "./actions.js";
import { button, link } from "./controls.js";
import { Age, card, errorNote, Item } from "./layout.js";
import { dialog } from "./overlays.js";
import { entryButtons, entryTitle } from "./runs.js";
import { RestoreButtons } from "./volume_backups.js";

/** @typedef {Api["ShownCondition"]} Condition */

const DURATIONS = ["1h", "8h", "1d", "1w", "30d"];
const LOOKS = /** @type {const} */ ({
  critical: { name: "failure", tone: "bad" },
  warning: { name: "warning", tone: "warn" },
  request: { name: "activity", tone: "warn" },
});

/** A link to the view that does what the remedy's command does. @param {Condition} condition */
function remedyLink({ remedy = "", machine, subject }) {
  /** @param {string} name */
  const option = name => new RegExp(`--${name} (\\S+)`).exec(remedy)?.[1] ?? "";
  /** @param {string} name */
  const tab = (name, query = {}) => [href(["machines", machine ?? "", name], query), label("tab", name)];
  const views = {
    "look journal": tab("journal", { unit: option("unit"), priority: option("priority") }),
    "look processes": tab("processes"),
    "look space": tab("look-up"),
    "run --on": tab("command"),
    "cluster jobs": [href(["cluster", subject]), t("details")],
    "cluster status": [href(["cluster"]), t("nav.cluster")],
    "backup setup": [href(["settings", "backup"]), t("set-up")],
    backup: [href(["backups"]), t("nav.backups")],
    "volume list": [href(["backups"]), t("nav.backups")],
    limit: [href(["settings", "limits"]), t("tab.limits")],
    notify: [href(["settings", "notifications"]), t("tab.notifications")],
  };
  const view = Object.entries(views).find(([command]) => remedy.includes(`muster ${command}`))?.[1];
  return view && isOperator() && h("a", { href: view[0], class: "button quiet" }, view[1]);
}

/** @param {Condition} condition */
function askToMute({ id, machine, text }) {
  const scopes = [
    ["condition", t("mute-condition")],
    ...(machine ? [["machine", t("mute-machine", { machine })]] : []),
  ];
  dialog.set({
    title: label("action", "mute"),
    body: [
      h("p", null, visible(dotted(machine, text))),
      choice(t("what"), "scope", scopes),
      choice(
        t("mute-for"),
        "until",
        DURATIONS.map(each => [each, t(`duration.${each}`)]),
      ),
    ],
    onSubmit: ({ scope, until }) => act("mute", scope === "machine" ? { machine, until } : { condition: id, until }),
  });
}

/** @param {{condition: Condition}} props */
function ConditionItem({ condition }) {
  const { id, machine, text, since, evidence, remedy, fix, entry, muted_until: until } = condition;
  const operations = useOperations().data;
  const fixTitle = operations?.find(each => each.tool === fix?.tool)?.title;
  return h(
    Item,
    {
      ...LOOKS[condition.severity],
      ...(until ? { tone: "" } : {}),
      title: [
        entry
          ? entryTitle(entry, operations)
          : [machine && [link(["machines", machine], machine), ": "], visible(text)],
        " ",
        h("small", null, until ? t("muted-until", { until: moment(until) }) : since && h(Age, { at: since })),
      ],
      detail: (entry ? [text.replace(`${entry.step}: `, "")] : [evidence, remedy]).map(
        line => line && div("", visible(line)),
      ),
    },
    entry ? entryButtons(entry) : remedyLink(condition),
    // Not the condition's fix: that would be to connect or replace the disk.
    condition.kind === "disk_gone" && action("forget_disk", { machine, disk: condition.subject }, "quiet"),
    remedy?.includes("muster volume restore") && h(RestoreButtons, { machine, name: condition.subject }),
    ["volume_shrunk", "volume_unmounted", "volume_incomplete"].includes(condition.kind) &&
      action("backup_volume_as_is", { volume: condition.subject, source: machine }, "quiet"),
    until
      ? action("unmute", { condition: id }, "quiet")
      : !entry && isOperator() && button(label("action", "mute"), () => askToMute(condition), "quiet"),
    fix && action(fix.tool, fix.arguments ?? {}, undefined, fixTitle),
  );
}

/** @param {Condition} condition */
export const conditionItem = condition => h(ConditionItem, { key: condition.id, condition });

/** A mute that hides nothing at present. @param {Api["Mute"]} mute */
export const muteItem = ({ target, until }) =>
  h(
    Item,
    { key: target, name: "info", tone: "", title: visible(target), detail: t("muted-until", { until: moment(until) }) },
    action("unmute", { condition: target }, "quiet"),
  );

/** @param {{machine: string}} props */
export function MachineConditions({ machine }) {
  const { data, error } = useConditions();
  const items = data && [
    ...[...data.attention, ...data.muted].filter(each => each.concerns.includes(machine)).map(conditionItem),
    ...data.idle_mutes.filter(each => each.target.split(":").includes(machine)).map(muteItem),
  ];
  return items?.length ? card(t("conditions"), [errorNote(error), h("ul", { class: "items" }, items)]) : null;
}
