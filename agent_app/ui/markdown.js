// Markdown as elements: what models, flows and people write most. Raw HTML stays text, and no
// picture is ever fetched.

import { el, link, plain } from "./dom.js";

const FENCE = /^ {0,3}(```+|~~~+)\s*([\w+-]*)[^`]*$/;
const ITEM = /^( *)([-*+]|\d{1,9}[.)]) +(.*)$/;
const RULE = /^ {0,3}([-*_])( *\1){2,} *$/;
const HEADING = /^ {0,3}(#{1,6}) +(.*?)( +#+)? *$/;
const DEEPEST = 8;
const INLINE = new RegExp([
  /(?<code>(?<ticks>`+)(?<inner>.{1,1000}?)\k<ticks>(?!`))/,
  /(?<strong>\*\*(?=\S)(?<bold>.{1,500}?)(?<=\S)\*\*|(?<!\w)__(?=\S)(?<bold2>.{1,500}?)(?<=\S)__(?!\w))/,
  /(?<em>(?<![\w*])\*(?=[^\s*])(?<slanted>[^*]{1,500}?)(?<=\S)\*(?![\w*])|(?<!\w)_(?=[^\s_])(?<slanted2>[^_]{1,500}?)(?<=\S)_(?!\w))/,
  /(?<strike>~~(?=\S)(?<struck>.{1,500}?)(?<=\S)~~)/,
  /(?<anchor>!?\[(?<label>[^\]]{0,500})\]\((?<href>(?:[^\s()]|\([^\s()]{0,100}\)){1,2000})(?: "[^"]{0,200}")?\))/,
  /(?<bare>https?:\/\/[^\s<>"'`]*[^\s<>"'`.,;:!?)\]*_])/,
  /\\(?<escaped>[\\`*_{}\[\]()#+\-.!~|>])/,
].map(part => part.source).join("|"), "gu");

/** The text as a fragment of paragraphs, lists, tables and code. */
export function markdown(text, depth = 0) {
  const lines = text.replaceAll("\r\n", "\n").split("\n");
  const made = document.createDocumentFragment();
  for (let at = 0; at < lines.length;) at = block(lines, at, made, depth);
  return made;
}

/** Put the block that begins at line `at` into `parent`; returns the line after it. */
function block(lines, at, parent, depth) {
  const line = lines[at];
  if (!line.trim()) return at + 1;
  if (depth > DEEPEST) return parent.append(el("p", { textContent: plain(lines.slice(at).join("\n")) })), lines.length;
  const fence = FENCE.exec(line);
  if (fence) return fenced(lines, at, fence, parent);
  const heading = HEADING.exec(line);
  if (heading) {
    parent.append(el(`h${Math.min(6, heading[1].length + 2)}`, {}, ...inline(heading[2])));
    return at + 1;
  }
  if (RULE.test(line)) return parent.append(el("hr")), at + 1;
  if (ITEM.test(line)) return list(lines, at, parent, depth + 1);
  if (/^ {0,3}>/.test(line)) return quote(lines, at, parent, depth + 1);
  if (line.includes("|") && /^[\s|:-]*-[\s|:-]*$/.test(lines[at + 1] ?? "") && lines[at + 1].includes("|"))
    return table(lines, at, parent);
  let end = at + 1;
  while (end < lines.length && lines[end].trim() && !begins(lines[end])) end += 1;
  parent.append(el("p", {}, ...inline(lines.slice(at, end).join("\n"))));
  return end;
}

const begins = line =>
  FENCE.test(line) || HEADING.test(line) || ITEM.test(line) || /^ {0,3}>/.test(line);

function fenced(lines, at, [, marks, language], parent) {
  let end = at + 1;
  const closes = line => line.trim().startsWith(marks) && !line.trim().slice(marks.length).trim();
  while (end < lines.length && !closes(lines[end])) end += 1;
  const text = lines.slice(at + 1, end).join("\n");
  parent.append(language === "diff" ? diff(text) : el("pre", { tabIndex: 0, textContent: plain(text) }));
  return end + 1;
}

function list(lines, at, parent, depth) {
  const [, indent, mark] = ITEM.exec(lines[at]);
  const isOrdered = /\d/.test(mark);
  const made = el(isOrdered ? "ol" : "ul");
  if (isOrdered) made.start = parseInt(mark, 10);
  while (at < lines.length) {
    const item = ITEM.exec(lines[at]);
    if (!item || item[1].length < indent.length || /\d/.test(item[2]) !== isOrdered) break;
    const inner = [item[3]];
    at += 1;
    while (at < lines.length && lines[at].trim() && (!ITEM.test(lines[at]) || ITEM.exec(lines[at])[1].length > indent.length))
      inner.push(lines[at++].replace(/^ {1,4}/, ""));
    const li = el("li");
    for (let line = 0; line < inner.length;) line = block(inner, line, li, depth);
    if (li.children.length && li.firstChild.tagName === "P") li.firstChild.replaceWith(...li.firstChild.childNodes);
    made.append(li);
    if (!lines[at]?.trim() && ITEM.test(lines[at + 1] ?? "")) at += 1;
  }
  parent.append(made);
  return at;
}

function quote(lines, at, parent, depth) {
  const inner = [];
  while (at < lines.length && /^ {0,3}>/.test(lines[at])) inner.push(lines[at++].replace(/^ {0,3}> ?/, ""));
  parent.append(el("blockquote", {}, markdown(inner.join("\n"), depth)));
  return at;
}

function table(lines, at, parent) {
  const cells = line => line.trim().replace(/^\||\|$/g, "").split("|").map(cell => cell.trim());
  const row = (line, tag) => el("tr", {}, ...cells(line).map(cell => el(tag, {}, ...inline(cell))));
  const body = el("tbody");
  const made = el("table", {}, el("thead", {}, row(lines[at], "th")), body);
  for (at += 2; at < lines.length && lines[at].includes("|"); at += 1) body.append(row(lines[at], "td"));
  parent.append(el("div", { className: "wide", tabIndex: 0 }, made));
  return at;
}

/** The text between blocks: emphasis, code and links as elements, all else as it is. */
function inline(text, depth = 0) {
  const made = [];
  let from = 0;
  for (const match of depth > 5 ? [] : text.matchAll(INLINE)) {
    made.push(text.slice(from, match.index));
    from = match.index + match[0].length;
    made.push(marked(match[0], match.groups, depth + 1));
  }
  made.push(text.slice(from));
  return made.filter(part => part !== "").map(part => typeof part === "string" ? plain(part) : part);
}

function marked(raw, found, depth) {
  if (found.code) return el("code", { textContent: plain(found.inner.trim()) });
  if (found.strong) return el("strong", {}, ...inline(found.bold ?? found.bold2, depth));
  if (found.em) return el("em", {}, ...inline(found.slanted ?? found.slanted2, depth));
  if (found.strike) return el("s", {}, ...inline(found.struck, depth));
  if (found.bare) return link(found.bare, found.bare) ?? raw;
  if (found.anchor) return anchor(found);
  return found.escaped;
}

/** A link with the host it leads to, which its words may lie about. */
function anchor({ label, href }) {
  const made = link(href, label || href);
  if (!made) return label;
  const host = new URL(made.href).host;
  return label.includes(host) ? made : el("span", {}, made, ` (${host})`);
}

/** A diff by lines, with every letter seen. */
export function diff(text, label = "") {
  const kind = line =>
    /^(\+\+\+|---|@@)/.test(line) ? "hunk" : line.startsWith("+") ? "add" : line.startsWith("-") ? "del" : "";
  const lines = plain(text).split("\n");
  return el("pre", { tabIndex: 0, ariaLabel: label || null, className: "diff" },
    ...lines.map(line => el("span", { className: kind(line), textContent: `${line}\n` })));
}
