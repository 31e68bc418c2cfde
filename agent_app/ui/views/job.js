// One Nomad job: where it runs, and its log.

import { useJob, useJobLogs } from "../api/queries.js";
import { link, select } from "../components/controls.js";
import { addresses, jobBadge, jobCounts } from "../components/jobs.js";
import { badge, card, errorNote, heading, loaded, twoLines, updated } from "../components/layout.js";
import { LogViewer, linesOf } from "../components/log_viewer.js";
import { jobActions } from "../components/operations.js";
import { table } from "../components/table.js";
import { h } from "../lib/dom.js";
import { dotted } from "../lib/format.js";
import { setQuery } from "../lib/router.js";
import { t } from "../lib/texts.js";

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

/** @param {ViewProps} props */
export function Job({ path: [name], query }) {
  const report = useJob(name);
  const job = report.data?.state;
  return [
    heading([name, job && jobBadge(job)], job && jobCounts(job), job && jobActions(job)),
    loaded(report, ({ state, obstacles, failed, troubles }) => [
      [...obstacles, failed?.note, ...troubles].map(errorNote),
      card(
        t("instances"),
        table({
          rows: state.allocations,
          rowKey: row => row.id,
          empty: t("none"),
          pageSize: 5,
          columns: [
            {
              title: t("machine"),
              cell: row =>
                twoLines(link(["machines", row.machine], row.machine), dotted(row.group, row.id.slice(0, 8))),
            },
            { title: t("status"), cell: row => badge(row.status, row.status === "running" ? "good" : undefined) },
            { title: t("address"), cell: addresses },
          ],
        }),
        updated(report),
      ),
      h(JobLog, { name, source: query.source }),
    ]),
  ];
}
