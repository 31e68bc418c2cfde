// What the page can do to a timer or reminder.

import { path } from "../api/http.js";
import { load } from "../api/reminders.js";
import { t } from "../lib/texts.js";
import { change } from "./undo.js";

/** @param {object} reminder */
export const addReminder = reminder => change(t("done.set"), "POST", "api/reminders", reminder).then(load);

/** @param {number} id @param {{when?: string, text?: string}} changes */
export const changeReminder = (id, changes) =>
  change(t("done.change"), "PATCH", path`api/reminders/${id}`, changes).then(load);

/** @param {number} id */
export const cancelReminder = id => change(t("done.cancel"), "DELETE", path`api/reminders/${id}`).then(load);

/** @param {number} id @param {"dismiss" | "pause" | "resume" | "skip"} verb */
export const tell = (id, verb) => change(t(`done.${verb}`), "POST", path`api/reminders/${id}/${verb}`).then(load);
