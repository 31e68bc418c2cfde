// The banner of the timers and reminders that ring, above every view.

import { reminders } from "../api/reminders.js";
import { isMuted, startAlarm, stopAlarm } from "../audio/alarm.js";
import { div, h } from "../lib/dom.js";
import { Store, useStore } from "../lib/store.js";
import { useSteady } from "../lib/taps.js";
import { local, t } from "../lib/texts.js";
import { button } from "./controls.js";
import { icon } from "./icon.js";
import { changeReminder, tell } from "./reminder_changes.js";

const SNOOZE_MINUTES = 5;

export const ringing = new Store(/** @type {import("../api/reminders.js").Reminder[]} */ ([]));

// Each ring sounds once, however often the list is loaded.
reminders.subscribe(({ data = [] }) => {
  const now = data.filter(each => each.ring);
  const isNew = now.some(({ id, ring }) => !ringing.value.some(old => old.id === id && old.ring?.at === ring?.at));
  if (isNew) startAlarm();
  else if (!now.length) stopAlarm();
  if (now.length || ringing.value.length) ringing.set(now);
});

export function Ringing() {
  const all = useSteady(useStore(ringing), ({ id }) => id);
  const muted = useStore(isMuted);
  if (!all.length) return null;
  return h(
    "div",
    { id: "ringing" },
    all.map(({ row: { id, announcement }, isGone }) =>
      h(
        "div",
        { key: id, class: "ring", role: "alert", inert: isGone },
        icon("bell"),
        h("strong", { class: "grow" }, local(announcement)),
        div(
          "row",
          button(t("snooze", { minutes: SNOOZE_MINUTES }), () =>
            changeReminder(id, { when: `in ${SNOOZE_MINUTES} minutes` }),
          ),
          button(t("stop"), () => tell(id, "dismiss"), "primary"),
        ),
      ),
    ),
    muted && h("small", null, t("ring-muted")),
  );
}
