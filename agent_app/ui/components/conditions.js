// Conditions as items of a list. The server words them, so a new kind needs nothing here.

import { useConditions, useOperations } from "../api/queries.js";
import { isOperator } from "../api/session.js";
import { h } from "../lib/dom.js";
import { dotted, moment, splitDetails, visible } from "../lib/format.js";
import { href } from "../lib/router.js";
import { has, label, t } from "../lib/texts.js";
import { act, action, choice } from "./actions.js";
import { button, field, link } from "./controls.js";
import { Age, card, errorNote, folded, Item } from "./layout.js";
import { dialog } from "./overlays.js";
import { causeOf, entryButtons, entryTitle } from "./runs.js";
import { RestoreButtons } from "./volume_backups.js";

/** @typedef {Api["ShownCondition"]} Condition */

const DURATIONS = ["1h", "8h", "1d", "1w", "30d"];
const LOOKS = /** @type {const} */ ({
  critical: { name: "failure", tone: "bad" },
  warning: { name: "warning", tone: "warn" },
  request: { name: "activity", tone: "warn" },
});

/** A button for a remedy that needs a terminal. @param {string} instructions */
function howToFix(instructions) {
  const title = t("how-to-fix");
  const body = [h("p", { class: "dim" }, t("needs-terminal")), h("p", null, visible(instructions.replaceAll("`", "")))];
  return isOperator() && button(title, () => dialog.set({ title, body }));
}

/** @param {Api["RemedyCall"]} remedy */
function start({ tool, arguments: given, asks, label: title }) {
  const body = Object.entries(asks).map(([name, text]) => field(text, name));
  return body.length
    ? dialog.set({ title, body, onSubmit: fields => act(tool, { ...given, ...fields }) })
    : act(tool, given);
}

/** The remedy's buttons. The last is the one to try first.
 * @param {Condition} condition @param {Api["OperationForm"][]} operations */
function remedyButtons({ machine, subject, fix, remedies: { buttons, restores, instructions } }, operations = []) {
  const operation = operations.find(({ tool }) => tool === fix?.tool);
  const key = `fix.${fix?.tool.replaceAll("_", "-")}`;
  return [
    buttons.map(each =>
      "tool" in each
        ? button(each.label, () => start(each))
        : h("a", { href: href(each.path, each.query), class: "button" }, each.label),
    ),
    restores && h(RestoreButtons, { machine, name: subject }),
    instructions && howToFix(instructions),
    fix && action(fix.tool, fix.arguments ?? {}, "primary", has(key) ? t(key, fix.arguments) : operation?.title),
  ];
}

/** @param {Condition} condition */
function askToMute({ id, machine, summary }) {
  const scopes = [
    ["condition", t("mute-condition")],
    ...(machine ? [["machine", t("mute-machine", { machine })]] : []),
  ];
  dialog.set({
    title: label("action", "mute"),
    body: [
      h("p", null, visible(dotted(machine, summary))),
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
  const { id, machine, text, summary, since, evidence, remedies, entry, muted_until: until } = condition;
  const operations = useOperations().data;
  const [advice] = entry ? splitDetails(causeOf({ cause: summary.replace(`${entry.step}: `, "") })) : [remedies.advice];
  const canMute = !entry && !["cut_off", "stepped_down", "term_damaged", "trial_copy"].includes(condition.kind);
  const raw = [(summary !== text || (entry && !summary.endsWith(advice))) && text, evidence].filter(Boolean).join("\n");
  return h(
    Item,
    {
      ...LOOKS[condition.severity],
      ...(until ? { tone: "" } : {}),
      title: [
        entry
          ? entryTitle(entry, operations)
          : [machine && [link(["machines", machine], machine), ": "], visible(summary)],
        " ",
        h("small", null, until ? t("muted-until", { until: moment(until) }) : since && h(Age, { at: since })),
      ],
      detail: [visible(advice), raw && folded(t("evidence"), h("pre", { tabIndex: 0 }, visible(raw)))],
    },
    until
      ? action("unmute", { condition: id }, "quiet")
      : canMute && isOperator() && button(label("action", "mute"), () => askToMute(condition), "quiet"),
    entry ? entryButtons(entry) : isOperator() && remedyButtons(condition, operations),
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
