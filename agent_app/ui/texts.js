// The page's texts. The agent generates catalogue.js from fleet/locales/*/page.ftl.

import ALL from "./catalogue.js";
import { $ } from "./dom.js";

const LANGUAGES = Object.keys(ALL);
const KEPT = "muster.language";
const listeners = [];

export let language = chosen();

function chosen() {
  const kept = localStorage.getItem(KEPT);
  if (kept in ALL) return kept;
  const wanted = navigator.languages.map(each => each.slice(0, 2)).find(each => each in ALL);
  return wanted ?? "en";
}

const nextLanguage = () => LANGUAGES[(LANGUAGES.indexOf(language) + 1) % LANGUAGES.length];

export const has = key => key in ALL.en;

/** The text for `key`, with `{name}` replaced by values. */
export function t(key, values = {}) {
  return (ALL[language][key] ?? ALL.en[key] ?? key).replace(/\{(\w+)\}/g, (all, name) => values[name] ?? all);
}

/** Call `redraw` whenever the language changes. */
export const onLanguage = redraw => listeners.push(redraw);

/** Write the page's fixed texts in the language in use. */
export function translate(root = document) {
  document.documentElement.lang = language;
  for (const node of root.querySelectorAll("[data-text]")) node.textContent = t(node.dataset.text);
  for (const node of root.querySelectorAll("[data-label]")) {
    node.ariaLabel = t(node.dataset.label);
    if (node.tagName === "BUTTON") node.title = t(node.dataset.label);
  }
  for (const node of root.querySelectorAll("[data-placeholder]")) node.placeholder = t(node.dataset.placeholder);
  const other = $("language");
  other.textContent = ALL[nextLanguage()].language;
  other.lang = nextLanguage();
}

export function switchLanguage() {
  language = nextLanguage();
  localStorage.setItem(KEPT, language);
  translate();
  for (const redraw of listeners) redraw();
}

// "en" alone would be American.
const locale = () => navigator.languages.find(each => each.startsWith(language)) ?? language;

export const clock = at =>
  new Date(at).toLocaleTimeString(locale(), { hour: "2-digit", minute: "2-digit" });

/** A time of today by its clock, another by its day too. */
export const moment = at =>
  new Date(at).toDateString() === new Date().toDateString()
    ? clock(at)
    : new Date(at).toLocaleString(locale(), { day: "numeric", month: "short", hour: "2-digit", minute: "2-digit" });
