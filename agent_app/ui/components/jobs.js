import { path } from "../api/http.js";
import { useJobs } from "../api/queries.js";
import { isOperator } from "../api/session.js";
import { div, h } from "../lib/dom.js";
import { dotted } from "../lib/format.js";
import { t } from "../lib/texts.js";
import { externalLink, link } from "./controls.js";
import { badge, card, loaded, twoLines, updated } from "./layout.js";
import { machineNames } from "./runs.js";
import { table } from "./table.js";

/** @param {ClusterJob} job */
const active = job => (job.allocations ?? []).filter(({ status }) => ["running", "pending"].includes(status));

/** @type {Partial<Record<ClusterJob["health"], string>>} */
const TONES = {
  running: "good",
  setting_up: "info",
  restoring: "info",
  moving: "info",
  removing: "info",
  removed: "",
  machine_off: "warn",
  machine_drained: "warn",
  machine_busy: "info",
};

/** @param {ClusterJob} job */
export const jobBadge = ({ health, waiting }) =>
  badge(health, TONES[health] ?? (waiting && health !== "failed" ? "warn" : undefined));

/** @param {ClusterJob} job */
export const jobPath = job => [job.is_application ? "applications" : "cluster", job.name];

/** An application has only its state. @param {ClusterJob} job */
export const jobCounts = job =>
  !job.is_application &&
  dotted(t("running-count", { count: job.running }), job.waiting && t("waiting-count", { count: job.waiting }));

const NOT_HTTP = /^(db|database|postgres.*|mysql|mariadb|redis|mongo.*|ssh|dns|smtp|imap|mqtt|g?rpc|tcp|udp)$/i;

/** Links, unless a port's label names another protocol. @param {ClusterJob["allocations"][number]} allocation */
export const addresses = allocation =>
  Object.entries(allocation.addresses ?? {}).map(([port, address]) => {
    const text = h("code", { title: port }, address);
    const url = NOT_HTTP.test(port) ? null : `${/https/i.test(port) ? "https" : "http"}://${address}/`;
    return div("", externalLink(url, text) ?? text);
  });

/** Muster gives the browser the key to a closed application. @param {string} name @param {string} url */
export const entranceLink = (name, url) =>
  isOperator()
    ? externalLink(new URL(path`api/application-entrance?name=${name}`, document.baseURI).href, h("code", null, url))
    : h("code", null, url);

/** @param {ClusterJob} job */
export const applicationLink = ({ name, url, application: known }) =>
  known?.is_closed && known.url ? entranceLink(name, known.url) : urlLink(known?.url ?? url);

/** @param {Maybe<string>} url */
export const urlLink = url => url && (externalLink(url, h("code", null, url)) ?? h("code", null, url));

/** @param {ClusterJob[]} rows @param {string} empty */
const jobTable = (rows, empty) =>
  table({
    rows,
    rowKey: job => job.name,
    empty,
    columns: [
      { title: t("name"), cell: job => twoLines(link(jobPath(job), job.name), jobCounts(job)) },
      { title: t("status"), class: "gauge", cell: jobBadge },
      {
        title: t("machine"),
        class: "optional gauge",
        cell: job =>
          machineNames(
            job.application ? [job.application.machine] : [...new Set(active(job).map(each => each.machine))],
          ),
      },
      {
        title: t("address"),
        class: "optional address",
        cell: job => applicationLink(job) || active(job).flatMap(addresses).slice(0, 3),
      },
      { title: "", class: "fit", cell: job => link(jobPath(job), t("log"), "button") },
    ],
  });

/** The owner's jobs, and below them Muster's own. @param {{machine: string}} props an empty name lists all */
export function Jobs({ machine }) {
  const jobs = useJobs();
  const rows = jobs.data?.filter(job => !machine || active(job).some(each => each.machine === machine)) ?? [];
  const [owners, musters] = [false, true].map(wanted => rows.filter(job => job.is_musters === wanted));
  return [
    card(
      t("tab.jobs"),
      loaded(jobs, () => jobTable(owners, t(musters.length ? "no-own-jobs" : "no-jobs"))),
      updated(jobs),
    ),
    musters.length > 0 && card(t("musters-jobs"), jobTable(musters, "")),
  ];
}
