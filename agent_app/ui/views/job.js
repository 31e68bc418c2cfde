// One Nomad job: where it runs and its log, and the tabs with its details.

import { useJob, useJobLogs } from "../api/queries.js";
import { isOperator } from "../api/session.js";
import { link, select } from "../components/controls.js";
import { addresses, jobBadge, jobCounts } from "../components/jobs.js";
import { badge, card, errorNote, heading, loaded, tabs, twoLines, updated } from "../components/layout.js";
import { LogViewer, linesOf } from "../components/log_viewer.js";
import { jobActions } from "../components/operations.js";
import { table } from "../components/table.js";
import { h } from "../lib/dom.js";
import { dotted } from "../lib/format.js";
import { setQuery } from "../lib/router.js";
import { t } from "../lib/texts.js";
import { Definition, Events, Usage, Versions } from "./job_details.js";

/** @param {Get<"/api/cluster/logs">[number]} log */
const sourceOf = log => dotted(log.machine, log.task, log.stream, log.allocation.slice(0, 8));

/** @param {{name: string, source?: string}} props */
function JobLog({ name, source }) {
  const resource = useJobLogs(name);
  return loaded(resource, logs => {
    const log = logs.find(each => sourceOf(each) === source) ?? logs.find(each => each.text) ?? logs.at(0);
    return [
      errorNote(log?.error),
      h(
        LogViewer,
        { lines: linesOf(log?.text ?? "") },
        log &&
          select(
            t("source"),
            sourceOf(log),
            logs.map(sourceOf).map(each => [each, each]),
            value => setQuery({ source: value }),
          ),
        updated(resource),
      ),
    ];
  });
}

/** @param {{name: string, source?: string}} props */
function Instances({ name, source }) {
  const report = useJob(name);
  return [
    card(
      t("instances"),
      table({
        rows: report.data?.state.allocations ?? [],
        rowKey: row => row.id,
        empty: t("none"),
        pageSize: 5,
        columns: [
          {
            title: t("machine"),
            cell: row => twoLines(link(["machines", row.machine], row.machine), dotted(row.group, row.id.slice(0, 8))),
          },
          { title: t("status"), cell: row => badge(row.status, row.status === "running" ? "good" : undefined) },
          { title: t("address"), cell: addresses },
        ],
      }),
      updated(report),
    ),
    h(JobLog, { name, source }),
  ];
}

/** @param {ViewProps} props */
export function Job({ path: [name, tab], query }) {
  const report = useJob(name);
  const job = report.data?.state;
  // A definition and its diffs can hold what only operators may read.
  const sources = isOperator() ? { definition: Definition, versions: Versions } : null;
  const views = { instances: Instances, ...sources, events: Events, usage: Usage };
  return [
    heading([name, job && jobBadge(job)], job && jobCounts(job), job && jobActions(job)),
    loaded(report, ({ obstacles, failed, troubles }) => [
      [...obstacles, failed?.note, ...troubles].map(errorNote),
      tabs(["cluster", name], tab, views, { name, source: query.source }),
    ]),
  ];
}
