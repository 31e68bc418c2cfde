// What an approval would change: its cost and a summary, with the diff or a long rest folded below.

import { h } from "../lib/dom.js";
import { visible } from "../lib/format.js";
import { language, local, t } from "../lib/texts.js";
import { folded } from "./layout.js";
import { diff, markdown } from "./markdown.js";

const SUMMARY_LINES = 6;
// The start of a unified diff, or of a job's.
const DIFF = /^(--- |@@ |[-+ ] job \S)/;

/** The index of the first line to fold. A request that cannot be undone folds only its diff.
 * @param {string[]} lines @param {Api["Approval"]} approval */
function foldAt(lines, { preview_format: format, risk }) {
  const isLong = risk !== "destructive" && lines.length > SUMMARY_LINES + 2;
  const at =
    format === "markdown"
      ? lines.findIndex((line, index) => line.startsWith("```") || (isLong && !line && index >= SUMMARY_LINES))
      : lines.findIndex(line => DIFF.test(line));
  if (at < 0) return isLong && format !== "markdown" ? SUMMARY_LINES : lines.length;
  // A heading stays with its section.
  return lines.slice(0, at).findLastIndex(line => line && !(format === "markdown" && line.startsWith("#"))) + 1;
}

/** The title's two parts: what was asked, and what the preview found. @param {Api["Approval"]} approval */
export function titleParts({ titles, actions }) {
  const [title = "", action = ""] = [local(titles), local(actions)];
  if (!action || !title.startsWith(action)) return { action: title, effects: "" };
  return { action, effects: title.slice(action.length).replace(/^[\s:.]+/, "") };
}

/** @param {string} text */
const plain = text =>
  text
    .split("\n")
    .map(
      line =>
        line && h("p", { class: line.startsWith(" ") ? "plain indented" : "plain" }, `${visible(line.trimStart())}\n`),
    );

/** @param {Api["Approval"]} approval */
export function preview(approval) {
  const text = approval.previews?.[language.value] || approval.preview || JSON.stringify(approval.arguments, null, 2);
  const { effects } = titleParts(approval);
  const said = `${effects}.`.toLowerCase();
  const isSaid = (/** @type {string} */ line) => /.\.$/.test(line) && said.includes(line.toLowerCase());
  const lines = text.trimEnd().split("\n");
  const at = foldAt(lines, approval);
  const summary = lines.slice(0, at).filter(line => !isSaid(line));
  const rest = lines.slice(at);
  const hasDiff = rest.some(line => DIFF.test(line) || /^`+diff/.test(line));
  const isMarkdown = approval.preview_format === "markdown";
  return [
    effects && h("p", { class: "note warn" }, visible(/[.…]$/.test(effects) ? effects : `${effects}.`)),
    (isMarkdown ? markdown : plain)(summary.join("\n").trim()),
    rest.length > 0 &&
      folded(
        t(hasDiff ? "preview.diff" : "preview.rest", { count: rest.length }),
        (isMarkdown ? markdown : hasDiff ? diff : plain)(rest.join("\n")),
      ),
  ];
}
