// The building blocks of a view.

import { div, Fragment, h, span } from "../lib/dom.js";
import { ago, MISSING, moment, splitDetails, visible } from "../lib/format.js";
import { href } from "../lib/router.js";
import { now, useStore } from "../lib/store.js";
import { label, t } from "../lib/texts.js";
import { icon } from "./icon.js";

/** @type {Record<string, RegExp>} */
const TONES = {
  good: /^(online|ready|completed|done|healthy|passed|serving|delivered)$/,
  bad: /^(offline|failed|crashed|failing|down|lost|unreachable)$/,
  warn: /^(discovered|open|degraded|draining|paused|late|refused)$/,
  info: /^(approved|installing|installed|called-home|configuring|running|pending|started|starting|fetching|building)$/,
};

/** @param {string} state @param {string} [tone] */
export const badge = (state, tone = Object.keys(TONES).find(name => TONES[name].test(state.toLowerCase()))) =>
  span(`badge ${tone ?? ""}`, label("status", state));

/** @type {(title: Children, subtitle: Children, ...actions: Children[]) => VNode} */
export const heading = (title, subtitle, ...actions) =>
  div(
    "heading",
    div("grow", h("h1", null, title), subtitle && h("p", { class: "dim" }, subtitle)),
    div("row", ...actions),
  );

/** @type {(title: Children, body: Children, ...actions: Children[]) => VNode} */
export const card = (title, body, ...actions) =>
  h("section", { class: "card" }, div("card-head", h("h2", { class: "grow" }, title), ...actions), body);

/** @param {string} title @param {Children} value @param {Children} [detail] @param {string} [address] */
export const stat = (title, value, detail, address) =>
  h(
    address ? "a" : "div",
    { class: "card stat", href: address },
    span("dim", title),
    h("strong", null, value),
    div("dim", detail),
  );

/** @type {(name: import("./icon.js").IconName, title: string, ...help: Children[]) => VNode} */
export const empty = (name, title, ...help) =>
  div("empty", span("tile", icon(name)), h("strong", null, title), ...help);

/** A row of a list: icon, title with detail, and buttons.
 * @param {{name: import("./icon.js").IconName, tone: Tone, title: Children, detail: Children, children?: Children}} props */
export const Item = ({ name, tone, title, detail, children }) =>
  h(
    "li",
    { class: "item" },
    span(`tile ${tone}`, icon(name)),
    div("grow", h("strong", null, title), div("dim", detail)),
    div("row", children),
  );

/** @param {Children} main @param {Children} detail */
export const twoLines = (main, detail) => [div("strong", main), h("small", null, detail)];

/** @param {[string, Children][]} entries */
export const facts = entries =>
  h(
    "dl",
    { class: "facts" },
    entries.map(([name, value]) => div("", h("dt", null, name), h("dd", null, value || MISSING))),
  );

/** @type {(summary: Children, ...content: Children[]) => VNode} */
export const folded = (summary, ...content) =>
  h("details", { class: "folded" }, h("summary", null, summary), ...content);

/** An error: its cause, and its raw output folded away. @param {string} text */
export function explained(text) {
  const [cause, output] = splitDetails(text);
  return [cause, output && folded(t("details"), h("pre", { tabIndex: 0 }, visible(output)))];
}

/** @param {Maybe<string>} text */
export const errorNote = text => (text ? h("div", { class: "note bad", role: "alert" }, explained(text)) : null);

// In a narrow view the tabs scroll sideways, and the current one is brought into sight.
const CURRENT_TAB = {
  "aria-current": "page",
  /** @param {HTMLElement | null} tab */
  ref(tab) {
    if (tab) requestAnimationFrame(() => tab.parentElement?.scrollTo({ left: tab.offsetLeft - 100 }));
  },
};

/** Links to the tabs of a view, and the current tab; the first is the default.
 * `groups` joins several views under one tab. Each keeps its own address.
 * @template {object} P
 * @param {string[]} base @param {string | undefined} wanted
 * @param {Record<string, import("preact").FunctionComponent<P>>} views @param {P} props
 * @param {Record<string, string[]>} [groups] */
export function tabs(base, wanted, views, props, groups) {
  const names = Object.keys(views);
  const current = names.find(name => name === wanted) ?? names[0];
  const shown = Object.entries(groups ?? Object.fromEntries(names.map(name => [name, [name]])))
    .map(([title, all]) => ({ title, own: all.filter(name => names.includes(name)) }))
    .filter(({ own }) => own.length);
  const open = shown.find(({ own }) => own.includes(current));
  /** @param {string} title @param {string[]} own */
  const tab = (title, own) =>
    h(
      "a",
      { href: href([...base, own[0]]), ...(own.includes(current) && CURRENT_TAB) },
      t(`tab.${own.length > 1 ? title : own[0]}`),
    );
  return [
    h(
      "nav",
      { class: "tabs", "aria-label": t("sections") },
      shown.map(({ title, own }) => tab(title, own)),
    ),
    open &&
      open.own.length > 1 &&
      h(
        "nav",
        { class: "segments", "aria-label": t(`tab.${open.title}`) },
        open.own.map(name => tab(name, [name])),
      ),
    h(views[current], props),
  ];
}

/** A relative time that stays current, optionally inside the sentence `text`.
 * @param {{at: Maybe<string | number>, text?: MessageKey}} props */
export function Age({ at, text }) {
  useStore(now);
  return h("time", { title: moment(at) }, text ? t(text, { ago: ago(at) }) : ago(at));
}

/** @param {Loaded<unknown>} resource */
export const updated = ({ at }) => (at ? h("small", null, h(Age, { at, text: "updated" })) : null);

/** A resource's content, a placeholder while it loads, or its error above the last known content.
 * @template T
 * @param {Loaded<T>} resource @param {(data: T) => Children} content */
export function loaded({ data, error, at }, content) {
  return h(
    Fragment,
    null,
    error && div("note bad", h("span", { role: "alert" }, explained(error)), " ", at && h(Age, { at, text: "stale" })),
    data === undefined ? !error && div("loading", t("loading")) : content(data),
  );
}
