import { div, h, useLayoutEffect, useRef, useState } from "../lib/dom.js";
import { clock, matches, visible } from "../lib/format.js";
import { t } from "../lib/texts.js";
import { button, search } from "./controls.js";

/** @typedef {{id: number, text: string, level: string, at?: Maybe<string | number>}} Line */

const MAX_LINES = 2000;
const FOLLOW_PIXELS = 60;

/** Attributes for a scrolling element that stays at its end, unless the user has scrolled up. */
export function useFollow() {
  const ref = useRef(/** @type {HTMLDivElement | null} */ (null));
  const following = useRef(true);
  const scroll = () => {
    if (following.current) ref.current?.scrollTo(0, ref.current.scrollHeight);
  };
  useLayoutEffect(scroll);
  useLayoutEffect(() => {
    const observer = new ResizeObserver(scroll);
    if (ref.current) observer.observe(ref.current);
    return () => observer.disconnect();
  }, []);
  const onScroll = () => {
    const box = ref.current;
    if (box) following.current = box.scrollHeight - box.scrollTop - box.clientHeight < FOLLOW_PIXELS;
  };
  return { ref, onScroll, tabIndex: 0 };
}

/** A program's output as lines, without terminal colours. @param {string} output @returns {Line[]} */
export const linesOf = output =>
  output
    ? output
        .replace(/\p{Cc}\[[\d;]*m|\r/gu, "")
        .trimEnd()
        .split("\n")
        .map((text, id) => ({ id, text, level: /\b(fatal|error|failed)\b(?!=)/i.test(text) ? "error" : "info" }))
    : [];

/** @param {{lines: Line[], children?: Children}} props */
export function LogViewer({ lines, children }) {
  const [filter, setFilter] = useState("");
  const [paused, setPaused] = useState(/** @type {Line[] | null} */ (null));
  const found = (paused ?? lines).filter(({ text }) => matches(filter, text));
  return div(
    "card",
    div(
      "card-head",
      search(t("filter-log"), filter, setFilter),
      children,
      div("grow"),
      button(t(paused ? "follow" : "pause"), () => setPaused(paused ? null : lines)),
    ),
    h(
      "div",
      { id: "log", role: "region", "aria-label": t("log"), ...useFollow() },
      found.length > MAX_LINES && div("dim", t("lost", { count: found.length - MAX_LINES })),
      found
        .slice(-MAX_LINES)
        .map(({ id, at, level, text }) =>
          h("div", { key: id, "data-level": level }, at && h("time", null, clock(at), " "), visible(text)),
        ),
      !found.length && div("dim", t(lines.length ? "no-matches" : "no-lines")),
    ),
  );
}
