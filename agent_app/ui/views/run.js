// One flow run: why it failed, its reports, and its log with Ansible's output.

import { useRun } from "../api/queries.js";
import { isOperator } from "../api/session.js";
import { action } from "../components/actions.js";
import { badge, card, errorNote, explained, heading, loaded, twoLines, updated } from "../components/layout.js";
import { LogViewer } from "../components/log_viewer.js";
import { markdown } from "../components/markdown.js";
import { causeOf, prefectLink, requester, runTitle } from "../components/runs.js";
import { table } from "../components/table.js";
import { div, h } from "../lib/dom.js";
import { dotted, moment, splitDetails, visible } from "../lib/format.js";
import { href } from "../lib/router.js";
import { label, local, t } from "../lib/texts.js";

/** @param {number} level of Python's logging */
const levelName = level => (level >= 40 ? "error" : level >= 30 ? "warning" : "info");

/** @param {string} title @param {Children} content */
const folded = (title, content) =>
  h("details", { class: "card padded" }, h("summary", { class: "strong" }, title), div("prose", content));

/** @param {unknown} value */
const json = value => h("pre", { tabIndex: 0 }, visible(JSON.stringify(value, null, 2)));

/** A run that was stopped has not seen its machine fail. @param {Api["WordedResult"]} result */
const statusOf = ({ status, outcome }) =>
  outcome === "interrupted" ? "unknown" : status === "ok" ? "completed" : status;

/** @param {Api["WordedResult"][]} rows */
const results = rows =>
  card(
    rows[0].step ? t("results-of-step", { number: rows[0].step }) : t("results"),
    table({
      rows,
      rowKey: row => row.machine,
      empty: null,
      columns: [
        {
          title: t("machine"),
          cell: row => [
            twoLines(row.machine, explained(local(row.texts) ?? dotted(label("status", row.outcome), row.detail))),
            [row.stdout, row.stderr].map(text => text && h("pre", { tabIndex: 0 }, visible(text))),
          ],
        },
        { title: t("status"), class: "fit", cell: row => badge(statusOf(row)) },
      ],
    }),
  );

/** @param {Api["Artifact"]} artifact */
function report({ type, key, description, data }) {
  const title = description || label("status", key ?? t("details"));
  if (type === "markdown") return folded(title, markdown(String(data)));
  return type === "table" && folded(title, json(typeof data === "string" ? JSON.parse(data) : data));
}

/** @param {ViewProps} props */
export function Run({ path: [id] }) {
  const resource = useRun(id);
  return loaded(resource, run => {
    const isActive = ["RUNNING", "PENDING", "SCHEDULED", "PAUSED"].includes(run.state);
    const finishing = run.finishing?.join(", ");
    // A retry writes its artifacts again under the same keys.
    const artifacts = new Map(
      run.artifacts
        .filter(each => each.key !== "results" || !run.results.length)
        .toSorted((a, b) => a.updated.localeCompare(b.updated))
        .map(each => [each.key ?? each.updated, each]),
    );
    const lines = run.log.map((line, index) => ({
      id: index,
      at: line.timestamp,
      level: levelName(line.level),
      text: line.message,
    }));
    const log = h(LogViewer, { lines }, updated(resource));
    const hasFailed = Boolean(run.cause);
    return [
      heading(
        [runTitle(run), badge(run.state)],
        dotted(local(run.requests), moment(run.started), requester(run.requested_by), run.step),
        prefectLink(run.id),
        run.approved &&
          isOperator() &&
          h(
            "a",
            { href: href(["deploy"], { job: run.job ?? "", approved: run.approved }), class: "button" },
            t("job-edit"),
          ),
        run.retryable && action("retry_run", { run: id }, "primary"),
        isActive && action("cancel_run", { run: id }),
        finishing && action("cancel_run", { run: id }, "quiet", t("stop-waiting")),
      ),
      finishing && h("p", { class: "note info", role: "status" }, t("run-finishing", { machines: finishing })),
      // A machine's result has its own Details.
      errorNote(run.results.length ? splitDetails(causeOf(run))[0] : causeOf(run)),
      (isActive || run.state === "CANCELLING") &&
        h("progress", { max: 100, value: run.progress, "aria-label": t("progress") }),
      [...new Set(run.results.map(each => each.step))].map(step =>
        results(run.results.filter(each => each.step === step)),
      ),
      [...artifacts.values()].map(report),
      hasFailed ? h("details", null, h("summary", { class: "card padded strong" }, t("log")), log) : log,
      folded(t("parameters"), json(run.parameters)),
    ];
  });
}
