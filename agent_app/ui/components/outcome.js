// What became of a tool call, shown where it was asked for: its answer, its approval, or its run.

import { useApproval, useRun } from "../api/queries.js";
import { div, h } from "../lib/dom.js";
import { visible } from "../lib/format.js";
import { t } from "../lib/texts.js";
import { link } from "./controls.js";
import { badge, errorNote, loaded } from "./layout.js";
import { causeOf } from "./runs.js";

/** @typedef {{stdout?: string, stderr?: string, exit_code?: Maybe<number>, cut?: boolean}} Output */

const RUN_ID = /\/([\da-f-]{36})$/;

/** @param {Maybe<string>} text */
export const verbatim = text => text && h("pre", { tabIndex: 0 }, visible(text));

/** @param {Output} output @param {Children} [more] */
const streams = ({ stdout, stderr, exit_code, cut }, more) => [
  verbatim(stdout),
  verbatim(stderr),
  div(
    "row",
    badge(exit_code ? "failed" : "completed"),
    h(
      "small",
      null,
      t("command.exit", { code: exit_code }),
      cut && ` · ${t("fact.cut")}`,
      !stdout && !stderr && ` · ${t("command.silent")}`,
    ),
    more,
  ),
];

/** @param {{id: string}} props */
function RunOutcome({ id }) {
  return loaded(useRun(id), ({ state, cause, artifacts }) => {
    const data = artifacts
      .filter(({ key }) => key === "results")
      .toSorted((a, b) => b.updated.localeCompare(a.updated))[0]?.data;
    /** @type {Output | undefined} */
    const result = (typeof data === "string" ? JSON.parse(data) : data)?.[0];
    const open = link(["runs", id], t("open"));
    return result?.exit_code == null
      ? [errorNote(causeOf({ cause })), div("row", badge(state), open)]
      : streams(result, open);
  });
}

/** @param {{id: string}} props */
function ApprovalOutcome({ id }) {
  return loaded(useApproval(id), ({ state, result, details }) => {
    if (state === "open") return div("row", link(["approvals"], t("awaits-approval")));
    if (state !== "done") return div("row", badge(state), h("small", null, result));
    // The result of a call that started a run ends with the run's address.
    const run = details ? null : RUN_ID.exec(result ?? "")?.[1];
    return run ? h(RunOutcome, { id: run }) : verbatim(details ?? result);
  });
}

/** @param {Api["ToolResult"]} result */
export function outcome({ text, details, data = {} }) {
  if (data.approval) return h(ApprovalOutcome, { id: String(data.approval) });
  if (data.run) return h(RunOutcome, { id: String(data.run) });
  return "exit_code" in data ? streams(data) : verbatim(details ?? text);
}
