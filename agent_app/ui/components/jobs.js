import { useJobs } from "../api/queries.js";
import { div, h } from "../lib/dom.js";
import { dotted } from "../lib/format.js";
import { t } from "../lib/texts.js";
import { link } from "./controls.js";
import { badge, card, loaded, twoLines, updated } from "./layout.js";
import { machineNames } from "./runs.js";
import { table } from "./table.js";

/** @param {ClusterJob} job */
const active = job => (job.allocations ?? []).filter(({ status }) => ["running", "pending"].includes(status));

/** @param {ClusterJob} job */
export const jobBadge = ({ health, waiting }) =>
  badge(health, health === "running" ? "good" : waiting && health !== "failed" ? "warn" : undefined);

/** @param {ClusterJob} job */
export const jobCounts = job =>
  dotted(t("running-count", { count: job.running }), job.waiting && t("waiting-count", { count: job.waiting }));

/** @param {ClusterJob["allocations"][number]} allocation */
export const addresses = allocation =>
  Object.entries(allocation.addresses ?? {}).map(([port, address]) => div("", h("code", { title: port }, address)));

/** @param {{machine: string}} props an empty name lists all */
export function Jobs({ machine }) {
  const jobs = useJobs();
  return card(
    t("tab.jobs"),
    loaded(jobs, all =>
      table({
        rows: all.filter(job => !machine || active(job).some(each => each.machine === machine)),
        rowKey: job => job.name,
        empty: t("no-jobs"),
        columns: [
          { title: t("name"), cell: job => twoLines(link(["cluster", job.name], job.name), jobCounts(job)) },
          { title: t("status"), cell: jobBadge },
          {
            title: t("machine"),
            class: "optional",
            cell: job => machineNames([...new Set(active(job).map(each => each.machine))]),
          },
          { title: t("address"), class: "optional", cell: job => active(job).flatMap(addresses).slice(0, 3) },
          { title: "", class: "fit", cell: job => link(["cluster", job.name], t("log"), "button") },
        ],
      }),
    ),
    updated(jobs),
  );
}
