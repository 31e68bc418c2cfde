// One Nomad job: where it runs and its log, and the tabs with its details.

import { useJob } from "../api/queries.js";
import { isOperator, session } from "../api/session.js";
import { applicationActions } from "../components/application_actions.js";
import { ApplicationCommand } from "../components/application_command.js";
import { applicationFacts } from "../components/application_facts.js";
import { ApplicationFiles } from "../components/application_files.js";
import { offers } from "../components/application_states.js";
import { button, link } from "../components/controls.js";
import { JobLog } from "../components/job_log.js";
import { addresses, jobBadge, jobCounts, jobPath } from "../components/jobs.js";
import { badge, card, empty, errorNote, heading, loaded, tabs, twoLines, updated } from "../components/layout.js";
import { jobActions } from "../components/operations.js";
import { table } from "../components/table.js";
import { div, h, span } from "../lib/dom.js";
import { bytes, dotted } from "../lib/format.js";
import { setQuery } from "../lib/router.js";
import { label, t } from "../lib/texts.js";
import { Definition, Events, Usage, Versions } from "./job_details.js";

const TONES = { "": "", healthy: "good", done: "", starting: "warn", unhealthy: "bad", dead: "bad" };

/** @param {Get<"/api/cluster/job">["containers"]} rows */
const containers = rows =>
  card(
    t("compose-containers"),
    table({
      rows,
      rowKey: row => `${row.allocation} ${row.task}`,
      empty: null,
      columns: [
        { title: t("name"), cell: row => row.task },
        { title: t("status"), cell: row => span(`badge ${TONES[row.health]}`, label("container", row.health)) },
        { title: t("memory"), cell: row => bytes(row.memory_bytes, 1024) },
        { title: "", class: "fit", cell: row => button(t("log"), () => setQuery({ source: row.task })) },
      ],
    }),
  );

/** @param {{name: string, source?: string}} props */
function Instances({ name, source }) {
  const report = useJob(name);
  const job = report.data?.state;
  return [
    job?.is_application
      ? div("card", applicationFacts(job))
      : card(
          t("instances"),
          table({
            rows: job?.allocations ?? [],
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
    !!report.data?.containers.length && containers(report.data.containers),
    (!job?.is_application || offers(job, "log")) &&
      (session.value.me?.logs
        ? h(JobLog, { key: name, name, source, containers: job?.is_application ? report.data?.containers : undefined })
        : h("p", { class: "dim" }, t("logs.denied"))),
  ];
}

/**
 * What an application's owner should know, although nothing has failed.
 * @param {Get<"/api/cluster/job">["containers"]} rows
 */
function notes(rows) {
  const minutes = Math.max(0, ...rows.map(row => row.starting_minutes));
  const detours = rows.flatMap(row => row.detour ?? []);
  return [
    ...detours.map(({ service, port, guess }) => t("compose-detour", { service, port: `${port}`, guess: `${guess}` })),
    ...(minutes ? [t("compose-slow", { minutes })] : []),
  ];
}

/** @param {string} name */
const missing = name =>
  div(
    "card",
    empty("applications", t("apps.missing", { name }), link(["applications"], t("nav.applications"), "button")),
  );

/** @param {ClusterJob} job */
function tabsOf(job) {
  // A definition and its diffs can hold what only operators may read.
  const sources = isOperator() ? { definition: Definition, versions: Versions } : null;
  const access = isOperator() && job.is_application ? { files: ApplicationFiles, command: ApplicationCommand } : null;
  const further = Object.entries({ ...access, ...sources, events: Events, usage: Usage }).filter(
    ([tab]) =>
      !job.is_application || offers(job, /** @type {import("../components/application_states.js").Part} */ (tab)),
  );
  return { instances: Instances, ...Object.fromEntries(further) };
}

/** `isApplication` is what the address says. @param {ViewProps & {isApplication?: boolean}} props */
export function Job({ path: [name, tab], query, isApplication }) {
  const report = useJob(name);
  const job = report.data?.state;
  // Muster keeps a deleted job's last logs, and reports them like a plain job's.
  if (isApplication && (report.isGone || job?.is_application === false)) return missing(name);
  const actions = isOperator() && job && (job.is_application ? applicationActions(job) : jobActions(job));
  return [
    heading([name, job && jobBadge(job)], job && jobCounts(job), actions),
    loaded(report, ({ state, obstacles, failed, troubles, containers: rows }) => [
      [...obstacles, failed?.note, ...troubles].map(errorNote),
      notes(rows).map(text => h("p", { class: "note warn", role: "status" }, text)),
      tabs(jobPath(state), tab, tabsOf(state), { name, source: query.source }),
    ]),
  ];
}

/** @param {ViewProps} props */
export const Application = props => h(Job, { ...props, isApplication: true });
