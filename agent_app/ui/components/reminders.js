// The cards of timers and of reminders.

import { conversation } from "../api/chat.js";
import { messageOf } from "../api/http.js";
import { reminders } from "../api/reminders.js";
import { div, h, span } from "../lib/dom.js";
import { now, useStore } from "../lib/store.js";
import { useSteady } from "../lib/taps.js";
import { language, local, t } from "../lib/texts.js";
import { button, field, iconButton } from "./controls.js";
import { icon } from "./icon.js";
import { card, empty, loaded } from "./layout.js";
import { dialog, toast } from "./overlays.js";
import { addReminder, cancelReminder, changeReminder, tell } from "./reminder_changes.js";

/** @typedef {import("../api/reminders.js").Reminder} Reminder */

const WORDS = { required: false, autocapitalize: "sentences", spellcheck: true };

/** A paused timer has `seconds` instead of an end. @param {{until: Maybe<string>, seconds: Maybe<number>}} props */
function Countdown({ until, seconds: paused }) {
  useStore(now);
  const left = until ? Math.max(0, Math.ceil((Date.parse(until) - Date.now()) / 1000)) : (paused ?? 0);
  const [hours, minutes, seconds] = [Math.floor(left / 3600), Math.floor(left / 60) % 60, left % 60];
  const parts = hours ? [hours, minutes, seconds] : [minutes, seconds];
  const text = parts.map((part, at) => String(part).padStart(at ? 2 : 1, "0")).join(":");
  return h("span", { class: "countdown", role: "timer" }, text);
}

/** The chat may have been left on a room's conversation, where a reminder would be read aloud. */
const ownConversation = () => (conversation.value.startsWith("room-") ? "main" : conversation.value);

/** @param {Reminder["kind"]} kind */
function add(kind) {
  const when = field(t(`when.${kind}`), "when", { placeholder: t(`when-example.${kind}`) });
  const text = field(t(`about.${kind}`), "text", { ...WORDS, required: kind === "reminder" });
  dialog.set({
    title: t(`new.${kind}`),
    submit: t(`set.${kind}`),
    body: kind === "timer" ? [when, text] : [text, when],
    onSubmit: fields => addReminder({ ...fields, kind, language: language.value, conversation: ownConversation() }),
  });
}

/** @param {Reminder} reminder */
const change = ({ id, kind, text, when }) =>
  dialog.set({
    title: t(`change.${kind}`),
    submit: t("save"),
    body: [
      field(t(`about.${kind}`), "text", { ...WORDS, defaultValue: text }),
      field(t(`when.${kind}`), "when", { required: false, placeholder: t(`when-example.${kind}`) }),
      local(when) && h("small", null, t("when-kept", { when: local(when) })),
    ],
    onSubmit: fields => changeReminder(id, fields),
  });

/** @param {() => Promise<unknown>} work */
const reporting = work => () => work().catch(error => toast(messageOf(error), "bad"));

/** One line, so that several timers leave a phone's screen to the lists. @param {Reminder} timer */
function timerRow(timer) {
  const { id, text, due_at, seconds_left, is_paused, ring } = timer;
  const verb = is_paused ? "resume" : "pause";
  const name = text || local(timer.title);
  return [
    ring ? span("countdown", t("rings")) : h(Countdown, { until: due_at, seconds: seconds_left }),
    h("span", { class: "grow", title: local(timer.when) }, name, is_paused && h("small", null, ` · ${t("paused")}`)),
    !ring &&
      iconButton(
        verb,
        t(`timer.${verb}`, { name }),
        reporting(() => tell(id, verb)),
      ),
    iconButton("rename", t("timer.change", { name }), () => change(timer)),
    iconButton(
      "close",
      t("timer.cancel", { name }),
      reporting(() => cancelReminder(id)),
    ),
  ];
}

/** @param {Reminder} reminder */
function reminderRow(reminder) {
  const { id, text, rule, due_at, ring, recipient } = reminder;
  return [
    span(`tile ${ring ? "warn" : "info"}`, icon("bell")),
    div(
      "grow",
      h("strong", null, (!recipient && text) || local(reminder.title)),
      div("dim", ring ? t("rings") : local(reminder.when)),
    ),
    div(
      "row",
      rule && due_at && button(t("reminder-skip"), () => tell(id, "skip")),
      button(t("reminder-change"), () => change(reminder)),
      button(t("reminder-cancel"), () => cancelReminder(id)),
    ),
  ];
}

/** The rows of one kind. Timers keep the order in which they were set, also when one is paused.
 * @param {Reminder["kind"]} kind */
function useRows(kind) {
  const own = (useStore(reminders).data ?? []).filter(each => each.kind === kind);
  if (kind === "timer") own.sort((one, other) => one.id - other.id);
  return useSteady(own, ({ id }) => id).map(({ row, key, isGone }) =>
    h("li", { key, class: "item", inert: isGone }, kind === "timer" ? timerRow(row) : reminderRow(row)),
  );
}

export function Timers() {
  const rows = useRows("timer");
  return rows.length
    ? h("section", { id: "timers", class: "card", "aria-label": t("timers") }, h("ul", { class: "items" }, rows))
    : null;
}

export function Reminders() {
  const rows = useRows("reminder");
  return card(t("reminders"), [
    loaded(useStore(reminders), all =>
      all.length || rows.length
        ? h("ul", { class: "items" }, rows)
        : empty("bell", t("no-reminders"), t("reminders-help")),
    ),
    div(
      "adding",
      button(t("new.timer"), () => add("timer")),
      button(t("new.reminder"), () => add("reminder")),
    ),
  ]);
}
