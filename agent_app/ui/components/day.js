// The card with today's and tomorrow's events and reminders.

import { path } from "../api/http.js";
import { refresh, useResource } from "../api/resource.js";
import { isOperator } from "../api/session.js";
import { on } from "../api/socket.js";
import { div, h } from "../lib/dom.js";
import { dotted } from "../lib/format.js";
import { language, t } from "../lib/texts.js";
import { link } from "./controls.js";
import { card, Item, loaded } from "./layout.js";

on("reminder", () => refresh("api/agenda"));

/** @param {Api["PlanEntry"]} entry */
const row = ({ hours, title, place, is_reminder, is_over }) =>
  h(Item, {
    name: is_reminder ? "bell" : "calendar",
    tone: is_over ? "" : "info",
    title,
    detail: dotted(hours, is_reminder ? t("day.reminder") : place),
  });

/** @param {Api["PlanDay"]} day @param {number} offset */
const section = ({ entries }, offset) => [
  h("h3", null, offset ? t("day.tomorrow") : t("day.today")),
  entries.length ? h("ul", { class: "items" }, entries.map(row)) : h("p", { class: "dim" }, t("day.free")),
];

export function DayCard() {
  /** @type {Loaded<Get<"/api/agenda">>} */
  const plan = useResource(path`api/agenda?language=${language.value}`, 60);
  return card(
    t("day.title"),
    loaded(plan, ({ days, notes }) =>
      div(
        "day",
        days.map(section),
        notes.map(note => h("p", { class: "note warn" }, note)),
      ),
    ),
    plan.data && !plan.data.has_calendar && isOperator() && link(["settings", "connections"], t("day.connect")),
  );
}
