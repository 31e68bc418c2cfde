// The common subset of Markdown, as elements. Raw HTML stays text, and only the manual's images are fetched.

import { h, span } from "../lib/dom.js";
import { visible } from "../lib/format.js";
import { href } from "../lib/router.js";
import { t } from "../lib/texts.js";
import { externalLink, link } from "./controls.js";

const QUOTE = /^ {0,3}> ?/;
const FENCE = /^ {0,3}(```+|~~~+)\s*([\w+-]*)[^`]*$/;
const ITEM = /^( *)([-*+]|\d{1,9}[.)]) +(.*)$/;
const RULE = /^ {0,3}([-*_])( *\1){2,} *$/;
const HEADING = /^ {0,3}(#{1,6}) +(.*?)( +#+)? *$/;
const MANUAL_IMAGE = /^ *!\[([^\]]*)\]\((api\/manual-images\/[\w-]+\.(?:png|svg))\)$/;
const MAX_DEPTH = 8;
const INLINE = new RegExp(
  [
    /(?<code>(?<ticks>`+)(?<inner>.{1,1000}?)\k<ticks>(?!`))/,
    /(?<strong>\*\*(?=\S)(?<bold>.{1,500}?)(?<=\S)\*\*|(?<!\w)__(?=\S)(?<bold2>.{1,500}?)(?<=\S)__(?!\w))/,
    /(?<em>(?<![\w*])\*(?=[^\s*])(?<slanted>[^*]{1,500}?)(?<=\S)\*(?![\w*])|(?<!\w)_(?=[^\s_])(?<slanted2>[^_]{1,500}?)(?<=\S)_(?!\w))/,
    /(?<strike>~~(?=\S)(?<struck>.{1,500}?)(?<=\S)~~)/,
    /(?<anchor>!?\[(?<label>[^\]]{0,500})\]\((?<href>(?:[^\s()]|\([^\s()]{0,100}\)){1,2000})(?: "[^"]{0,200}")?\))/,
    /(?<bare>https?:\/\/[^\s<>"'`]*[^\s<>"'`.,;:!?)\]*_])/,
    /\\(?<escaped>[\\`*_{}[\]()#+\-.!~|>])/,
  ]
    .map(part => part.source)
    .join("|"),
  "gsu",
);
const MANUAL_URL = /#\/manual\/([\w-]+)(?:\?section=([\w-]*))?$/;
const FORM_URL = /#\/(deploy(?=\?(?:name|store)=)|backups(?=\?restore=))\?(\S*)$/;
export const RUN_URL = /\/(?:runs\/flow-run|#\/runs)\/([0-9a-f-]{36})$/;

/** A parsed block, and the index of the line after it. @typedef {[Children, number]} Block */

/** @param {string} text @returns {Children[]} */
export function markdown(text, depth = 0) {
  if (depth > MAX_DEPTH) return [h("p", null, visible(text))];
  const lines = text.replaceAll("\r\n", "\n").split("\n");
  const blocks = [];
  for (let at = 0; at < lines.length;) {
    const [node, next] = block(lines, at, depth + 1);
    blocks.push(node);
    at = next;
  }
  return blocks;
}

/** The index of the first line from `at` on that fails the test.
 * @param {string[]} lines @param {number} at @param {(line: string) => unknown} test */
function skip(lines, at, test) {
  let end = at;
  while (end < lines.length && test(lines[end])) end++;
  return end;
}

/** @param {string[]} lines @param {number} at @param {number} depth @returns {Block} */
function block(lines, at, depth) {
  const [line, next = ""] = lines.slice(at, at + 2);
  if (!line.trim()) return [null, at + 1];
  const fence = FENCE.exec(line);
  if (fence) {
    const end = skip(lines, at + 1, each => each.trim() !== fence[1]);
    const indent = new RegExp(`^ {0,${line.search(/\S/)}}`);
    const code = lines.slice(at + 1, end).map(each => each.replace(indent, ""));
    const text = code.join("\n");
    return [fence[2] === "diff" ? diff(text) : h("pre", { tabIndex: 0 }, visible(text)), end + 1];
  }
  const heading = HEADING.exec(line);
  if (heading) return [h(`h${Math.min(6, heading[1].length + 2)}`, null, inline(heading[2])), at + 1];
  const image = MANUAL_IMAGE.exec(line);
  if (image) return [h("img", { alt: image[1], src: image[2] }), at + 1];
  if (RULE.test(line)) return [h("hr", null), at + 1];
  if (ITEM.test(line)) return list(lines, at, depth);
  if (QUOTE.test(line)) {
    const end = skip(lines, at, each => QUOTE.test(each));
    const quoted = lines.slice(at, end).map(each => each.replace(QUOTE, ""));
    return [h("blockquote", null, markdown(quoted.join("\n"), depth)), end];
  }
  if (line.includes("|") && next.includes("|") && next.includes("-") && /^[\s|:-]+$/.test(next))
    return table(lines, at);
  const end = skip(
    lines,
    at + 1,
    each => each.trim() && ![FENCE, HEADING, ITEM, QUOTE].some(start => start.test(each)),
  );
  return [h("p", null, inline(lines.slice(at, end).join("\n"))), end];
}

/** @param {string[]} lines @param {number} start @param {number} depth @returns {Block} */
function list(lines, start, depth) {
  const [, indent, mark] = ITEM.exec(lines[start]) ?? [];
  const ordered = /\d/.test(mark);
  const items = [];
  let at = start;
  while (at < lines.length) {
    const item = ITEM.exec(lines[at]);
    if (!item || item[1].length < indent.length || /\d/.test(item[2]) !== ordered) break;
    const end = skip(lines, at + 1, line => line.trim() && (ITEM.exec(line)?.[1].length ?? Infinity) > indent.length);
    const rest = lines.slice(at + 1, end).map(line => line.replace(/^ {1,4}/, ""));
    items.push(h("li", null, markdown([item[3], ...rest].join("\n"), depth)));
    at = !lines[end]?.trim() && ITEM.test(lines[end + 1] ?? "") ? end + 1 : end;
  }
  return [ordered ? h("ol", { start: parseInt(mark, 10) }, items) : h("ul", null, items), at];
}

/** @param {string[]} lines @param {number} at @returns {Block} */
function table(lines, at) {
  /** @param {string} line @param {string} tag */
  const row = (line, tag) =>
    h(
      "tr",
      null,
      line
        .trim()
        .replace(/^\||\|$/g, "")
        .split(/(?<!\\)\|/)
        .map(cell => h(tag, null, inline(cell.trim()))),
    );
  const end = skip(lines, at + 2, line => line.includes("|"));
  const body = lines.slice(at + 2, end).map(line => row(line, "td"));
  return [
    h(
      "div",
      { class: "scroll", tabIndex: 0 },
      h("table", null, h("thead", null, row(lines[at], "th")), h("tbody", null, body)),
    ),
    end,
  ];
}

/** @param {string} text @returns {Children[]} */
function inline(text, depth = 0) {
  const parts = [];
  let from = 0;
  for (const match of depth > MAX_DEPTH ? [] : text.matchAll(INLINE)) {
    parts.push(visible(text.slice(from, match.index)), styled(match.groups ?? {}, depth + 1));
    from = match.index + match[0].length;
  }
  return [...parts, visible(text.slice(from))];
}

/** @param {Record<string, string>} found @param {number} depth */
function styled(found, depth) {
  if (found.code) return h("code", null, visible(found.inner.trim()));
  if (found.strong) return h("strong", null, inline(found.bold ?? found.bold2, depth));
  if (found.em) return h("em", null, inline(found.slanted ?? found.slanted2, depth));
  if (found.strike) return h("s", null, inline(found.struck, depth));
  if (found.bare) return viewLink(found.bare) ?? anchor(visible(found.bare), found.bare);
  if (found.anchor)
    return viewLink(found.href, visible(found.label)) ?? anchor(visible(found.label || found.href), found.href);
  return found.escaped;
}

/** A link with its host, which the label could misrepresent. @param {string} text @param {string} address */
function anchor(text, address) {
  const element = externalLink(address, text);
  if (!element) return text;
  const { host } = new URL(address);
  return text.includes(host) ? element : [element, ` (${host})`];
}

/** For the URL of a run, a manual page or a form, a link to its view here; otherwise null.
 * @param {string} address @param {string} [text] */
export function viewLink(address, text) {
  const [, page, section] = MANUAL_URL.exec(address) ?? [];
  if (page) return h("a", { href: href(["manual", page], { section }) }, text || t("open-manual"));
  const [, form, search] = FORM_URL.exec(address) ?? [];
  const filled = Object.fromEntries(new URLSearchParams(search));
  if (form) return h("a", { href: href([form], filled) }, text || t("compose-open-form"));
  const id = RUN_URL.exec(address)?.[1];
  return id ? link(["runs", id], text || t("open")) : null;
}

/** @param {string} text */
export function diff(text) {
  const kind = (/** @type {string} */ line) =>
    /^(\+\+\+|---|@@)/.test(line) ? "hunk" : ({ "+": "add", "-": "del" }[line[0]] ?? "");
  return h(
    "pre",
    { class: "diff", tabIndex: 0 },
    visible(text)
      .split("\n")
      .map(line => span(kind(line), `${line}\n`)),
  );
}
