import { useCapacity, useCluster } from "../api/queries.js";
import { isOperator } from "../api/session.js";
import { action } from "../components/actions.js";
import { meter } from "../components/charts.js";
import { link } from "../components/controls.js";
import { Jobs } from "../components/jobs.js";
import { badge, card, empty, errorNote, heading, loaded, stat, twoLines, updated } from "../components/layout.js";
import { table } from "../components/table.js";
import { div, h } from "../lib/dom.js";
import { bytes, MISSING, number, percent } from "../lib/format.js";
import { local, t } from "../lib/texts.js";

/** @typedef {Get<"/api/cluster/capacity">} Capacity */

/** @param {Capacity} machines */
function usage(machines) {
  const sum = (/** @type {keyof Capacity[number]} */ key) =>
    machines.reduce((total, each) => total + Number(each[key]), 0);
  const [mhz, memoryBytes] = [sum("cpu_mhz") || null, sum("memory_bytes") || null];
  return {
    mhz,
    memoryBytes,
    cpu: mhz && (100 * sum("cpu_used_mhz")) / mhz,
    memory: memoryBytes && (100 * sum("memory_used_bytes")) / memoryBytes,
  };
}

/** @param {Get<"/api/cluster">} cluster @param {Capacity} capacity */
function totals({ members, leader, may_fail: count }, capacity) {
  const servers = members.filter(member => member.is_server);
  const { mhz, memoryBytes, cpu, memory } = usage(capacity);
  return div(
    "stats",
    stat(
      t("servers"),
      `${servers.filter(server => server.is_alive).length} / ${servers.length}`,
      count > 0 ? t("may-fail", { count }) : t("none-may-fail"),
    ),
    stat(t("leader"), leader ?? MISSING, t(leader ? "has-quorum" : "no-quorum")),
    stat(t("cpu-reserved"), percent(cpu), mhz && t("of", { total: number(mhz / 1000, "GHz") })),
    stat(t("memory-reserved"), percent(memory), memoryBytes && t("of", { total: bytes(memoryBytes, 1024) })),
  );
}

/** @param {Get<"/api/cluster">["members"]} rows @param {Capacity} capacity */
function members(rows, capacity) {
  const used = (/** @type {string} */ name) => usage(capacity.filter(({ machine }) => machine === name));
  return table({
    rows,
    rowKey: row => row.name,
    empty: null,
    columns: [
      {
        title: t("machine"),
        cell: row =>
          twoLines(
            link(["machines", row.name], row.name),
            t(row.leads ? "leader" : row.is_server ? "server" : "client"),
          ),
      },
      {
        title: t("status"),
        cell: row =>
          row.is_alive && row.runs_jobs === false
            ? badge("runs-no-jobs", "warn")
            : badge(!row.is_alive ? "offline" : row.is_draining ? "draining" : row.is_drained ? "drained" : "online"),
      },
      { title: t("cpu-reserved"), class: "optional", cell: row => meter(used(row.name).cpu) },
      { title: t("memory-reserved"), class: "optional", cell: row => meter(used(row.name).memory) },
      {
        title: "",
        class: "fit",
        cell: row => {
          const back = row.is_drained || row.is_draining;
          return (
            row.is_alive &&
            action("flow_drain_machine", { machine: row.name, back }, "", t(back ? "undrain" : "action.drain-machine"))
          );
        },
      },
    ],
  });
}

export function Cluster() {
  const cluster = useCluster();
  const { data: capacity = [], error } = useCapacity();
  const rows = cluster.data?.members ?? [];
  const left = local(cluster.data?.left);
  return [
    heading(
      [t("nav.cluster"), rows.length > 0 && !cluster.error && badge(cluster.data?.is_healthy ? "healthy" : "degraded")],
      null,
      updated(cluster),
      capacity.length > 0 && isOperator() && link(["deploy", "job"], t("plain.deploy-expert"), "button primary"),
    ),
    loaded(cluster, data =>
      rows.length
        ? totals(data, capacity)
        : div(
            "card",
            empty(
              "cluster",
              t(left ? "cluster-unfinished" : "no-cluster"),
              h("p", null, left ?? t("no-cluster-help")),
              action("flow_build_cluster", {}, "primary", left && t("fix.flow-build-cluster")),
            ),
          ),
    ),
    !left && h(Jobs, { machine: "" }),
    rows.length > 0 && card(t("members"), [errorNote(error), members(rows, capacity)]),
  ];
}
