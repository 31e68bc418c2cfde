// Numbers and times in the user's locale. A missing value is a dash, never 0.

import { language, t } from "./texts.js";

export const MISSING = "–";

const DETAILS = / ?\[Details: ((?:[^[\]\n]|\[[^[\]\n]*\]?)*)\]?\.?/g;

/** An error's text without raw output, and that output. See fleet/base/error_details.py. @param {string} text */
export const splitDetails = text => [
  text.replace(DETAILS, ""),
  [...new Set([...text.matchAll(DETAILS)].map(found => found[1]))].join("\n"),
];

/** @param {string} cause @param {string} output which the page folds away */
export const withDetails = (cause, output) =>
  [cause, ...output.split("\n").map(line => line && `[Details: ${line.replace(/[[\]]/g, "")}]`)].join(" ").trim();

// Muster's command, a request to its API, or the name of an exception.
const FOR_A_TERMINAL = /(?:^|[\s/])muster [a-z]|\b(?:GET|POST) \/|\/openapi\.json|\b[A-Z]\w+(?:Error|Exception)\b/;

/** An error with its sentences for a terminal folded away. `gist` stands in if no other is left.
 * @param {string} text @param {string} gist */
export function plainly(text, gist) {
  const [cause, output] = splitDetails(text);
  const sentences = cause.split(/(?<=[.!?])(?= )/);
  const folded = sentences.filter(each => FOR_A_TERMINAL.test(each));
  const kept = sentences.filter(each => !folded.includes(each));
  return folded.length ? withDetails(kept.join("").trim() || gist, `${folded.join("").trim()}\n${output}`) : text;
}

/** An error that exists only in English. In another language, all of it is folded away below `gist`.
 * @param {string} text @param {string} gist */
export const inEnglish = (text, gist) =>
  language.value === "en" ? plainly(text, gist) : withDetails(gist, splitDetails(text).join("\n"));

/** Caches a formatter per language, because creating one is slow.
 * @template T
 * @param {(locale: string) => T} create */
function localized(create) {
  /** @type {Record<string, T>} */
  const cache = {};
  return () => {
    const code = language.value;
    cache[code] ??= create(navigator.languages.find(tag => tag.startsWith(code) && /^[a-z\d-]+$/i.test(tag)) ?? code);
    return cache[code];
  };
}

const numbers = localized(locale => new Intl.NumberFormat(locale, { maximumFractionDigits: 1 }));
const times = localized(locale => new Intl.DateTimeFormat(locale, { timeStyle: "short" }));
const dates = localized(
  locale => new Intl.DateTimeFormat(locale, { day: "numeric", month: "short", hour: "numeric", minute: "2-digit" }),
);
const days = localized(locale => new Intl.DateTimeFormat(locale, { dateStyle: "medium" }));
const loads = localized(
  locale => new Intl.NumberFormat(locale, { minimumFractionDigits: 2, maximumFractionDigits: 2 }),
);
const relative = localized(locale => new Intl.RelativeTimeFormat(locale, { style: "short" }));

/** @param {Maybe<number>} value */
export const number = (value, unit = "") =>
  value == null ? MISSING : `${numbers().format(value < 10 ? value : Math.round(value))}${unit && `\u00a0${unit}`}`;

/** @param {Maybe<number>} value */
export const percent = value => number(value && Math.round(value), "%");

/** @param {Maybe<number>} value */
export const celsius = value => number(value, "°C");

/** As `uptime` and `muster status` print it. @param {Maybe<number>} value */
export const loadAverage = value => (value == null ? MISSING : loads().format(value));

/** Disks are sold in powers of 1000, memory in powers of 1024. @param {Maybe<number>} value */
export function bytes(value, base = 1000) {
  if (!value) return number(value, "B");
  const power = Math.max(0, Math.min(5, Math.floor(Math.log(value) / Math.log(base))));
  return number(value / base ** power, power ? `${"KMGTP"[power - 1]}${base === 1024 ? "i" : ""}B` : "B");
}

/** @param {string | number} at */
export const clock = at => times().format(new Date(at));

/** @param {string | number} at */
export const day = at => days().format(new Date(at));

/** The time, with the date unless it is today. @param {Maybe<string | number>} at */
export function moment(at) {
  if (!at || Number.isNaN(new Date(at).getTime())) return MISSING;
  return new Date(at).toDateString() === new Date().toDateString() ? clock(at) : dates().format(new Date(at));
}

/** @type {[Intl.RelativeTimeFormatUnit, number][]} */
const UNITS = [
  ["day", 86400],
  ["hour", 3600],
  ["minute", 60],
  ["second", 1],
];

/** @param {Maybe<string | number>} at */
export function ago(at) {
  if (!at) return MISSING;
  const seconds = (new Date(at).getTime() - Date.now()) / 1000;
  const unit = UNITS.find(([, size]) => Math.abs(seconds) >= Math.max(size, 10));
  return unit ? relative().format(Math.trunc(seconds / unit[1]), unit[0]) : t("just-now");
}

/** Escapes invisible and bidirectional characters, which could disguise a command. @param {string} text */
export const visible = text =>
  text.replace(/[^\P{C}\n\t]/gu, character => `\\u{${character.codePointAt(0)?.toString(16)}}`);

/** @param {unknown[]} parts */
export const dotted = (...parts) => parts.filter(part => part && part !== MISSING).join(" · ");

/** Whether the fields contain every word of the search. @param {string} search @param {unknown[]} fields */
export function matches(search, ...fields) {
  const text = fields.join(" ").toLowerCase();
  return search
    .toLowerCase()
    .split(/\s+/)
    .every(word => text.includes(word));
}
