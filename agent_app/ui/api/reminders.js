// Timers and reminders. Unlike a resource, they are also loaded in a hidden tab, which must ring too.

import { Store } from "../lib/store.js";
import { api, messageOf } from "./http.js";
import { on } from "./socket.js";

/** @typedef {Get<"/api/reminders">[number]} Reminder */

const RETRY_MS = 5000;

export const reminders = new Store(/** @type {Loaded<Reminder[]>} */ ({}));
let newest = 0;

/** Of overlapping requests, only the last one counts. */
export async function load() {
  const own = ++newest;
  try {
    const data = await api("GET", "api/reminders");
    if (own === newest) reminders.set({ data, at: Date.now() });
  } catch (error) {
    if (own === newest) reminders.patch({ error: messageOf(error) });
    setTimeout(() => own === newest && load(), RETRY_MS);
  }
}

on("reminder", load);
on("resync", load);
// "Tomorrow at 8" is out of date after midnight.
document.addEventListener("visibilitychange", () => document.hidden || load());
