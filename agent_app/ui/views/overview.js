// The overview: what needs a person, then the fleet.

import { approvals, approvalsError, isOpen } from "../api/approvals.js";
import { useFleet, useJobs, useTodo } from "../api/queries.js";
import { action } from "../components/actions.js";
import { approvalTitle } from "../components/approval.js";
import { sparkline } from "../components/charts.js";
import { button, link } from "../components/controls.js";
import { emptyFleet, fleetColumns, loadOf, loadPercent } from "../components/fleet.js";
import { Age, card, errorNote, heading, Item, loaded, stat, updated } from "../components/layout.js";
import { todoItem } from "../components/runs.js";
import { table } from "../components/table.js";
import { div, h, useState } from "../lib/dom.js";
import { dotted, MISSING, percent } from "../lib/format.js";
import { href, setQuery } from "../lib/router.js";
import { useStore } from "../lib/store.js";
import { label, language, t } from "../lib/texts.js";

// Per kind, so that a room of offline PCs cannot hide a failure.
const ITEMS_PER_KIND = 3;

/** @param {Api["Approval"]} approval */
const approvalItem = approval =>
  h(
    Item,
    {
      key: approval.id,
      name: "approvals",
      tone: "warn",
      title: approvalTitle(approval),
      detail: dotted(t("awaits-approval"), approval.asked?.[language.value]),
    },
    link(["approvals"], t("review"), "button primary"),
  );

/** @param {FleetRow} machine */
const waitingItem = ({ name }) =>
  h(
    Item,
    { key: name, name: "machines", tone: "info", title: t("new-pc", { name }), detail: t("new-pc-detail") },
    link(["machines", name], t("set-up"), "button"),
  );

/** @param {FleetRow} machine */
const offlineItem = ({ name, last_seen: at }) =>
  h(
    Item,
    {
      key: name,
      name: "power",
      tone: "bad",
      title: link(["machines", name], t("is-offline", { name })),
      detail: at && h(Age, { at, text: "last-seen" }),
    },
    action("wake_machine", { machine: name }),
  );

/** @param {FleetRow} machine */
const diskItems = ({ name, problems }) =>
  problems
    .filter(({ kind }) => kind !== "offline")
    .map(({ kind, subject }) =>
      h(
        Item,
        {
          key: `${name} ${kind} ${subject}`,
          name: "warning",
          tone: "warn",
          title: dotted(label("problem", kind), name),
          detail: subject,
        },
        link(["machines", name], t("details"), "button"),
      ),
    );

function NeedsYou() {
  const [limit, setLimit] = useState(ITEMS_PER_KIND);
  const fleet = useFleet();
  const todo = useTodo("open");
  const error = useStore(approvalsError);
  const machines = fleet.data ?? [];
  const kinds = [
    useStore(approvals).filter(isOpen).map(approvalItem),
    machines.filter(({ state }) => state === "discovered").map(waitingItem),
    machines.filter(({ status }) => status === "offline").map(offlineItem),
    // The health monitor's entries repeat the other kinds.
    (todo.data ?? []).filter(({ flow }) => !flow.startsWith("health+")).map(todoItem),
    machines.flatMap(diskItems),
  ];
  const count = kinds.flat().length;
  if (!count && !error && !todo.error) {
    const isKnown = machines.length > 0 && todo.data && !fleet.error;
    return (
      isKnown &&
      h(
        "ul",
        { class: "card items" },
        h(Item, { name: "check", tone: "good", title: t("all-clear"), detail: t("all-clear-detail") }),
      )
    );
  }
  return h(
    "div",
    { id: "todo" },
    card(
      [t("todo"), " ", count > 0 && h("b", { class: "count" }, count)],
      [
        errorNote(error || todo.error),
        h(
          "ul",
          { class: "items" },
          kinds.map(items => items.slice(0, limit)),
        ),
      ],
      kinds.some(items => items.length > limit) && button(t("show-more"), () => setLimit(limit + 20), "quiet"),
    ),
  );
}

/** @param {Maybe<number>[]} values */
function mean(values) {
  const known = values.filter(value => value != null);
  return known.length ? known.reduce((sum, value) => sum + value) / known.length : null;
}

function JobsStat() {
  const { data, error } = useJobs();
  const detail = error
    ? t("status.unreachable")
    : data && t("waiting-count", { count: data.filter(job => job.waiting).length });
  return stat(
    t("running-jobs"),
    data && !error ? data.filter(job => job.running).length : MISSING,
    detail,
    href(["cluster"]),
  );
}

/** @param {FleetRow[]} machines */
function totals(machines) {
  const online = machines.filter(({ status }) => status === "online");
  const fullest = machines.reduce((a, b) => ((b.disk_percent ?? -1) > (a.disk_percent ?? -1) ? b : a));
  const steps = machines.find(row => row.sparklines)?.sparklines?.load ?? [];
  const history = steps.map((_, index) =>
    mean(machines.map(row => loadPercent(row.sparklines?.load[index], row.cores))),
  );
  const load = mean(online.map(loadOf));
  return div(
    "stats",
    stat(
      t("status.online"),
      `${online.length} / ${machines.length}`,
      t("core-count", { count: online.reduce((sum, row) => sum + (row.cores ?? 0), 0) }),
      href(["machines"]),
    ),
    stat(t("cpu-load"), percent(load), sparkline([...history, load]), href(["machines"], { sort: "-load" })),
    stat(
      t("fullest-disk"),
      percent(fullest.disk_percent),
      fullest.disk_percent != null && fullest.name,
      href(["machines"], { sort: "-disk" }),
    ),
    h(JobsStat, null),
  );
}

/** @param {ViewProps} props */
export function Overview({ query }) {
  const fleet = useFleet();
  return [
    heading(t("nav.overview"), null, updated(fleet)),
    h(NeedsYou, null),
    loaded(fleet, all => {
      const rows = all.filter(({ state }) => state !== "retired");
      if (!rows.length) return emptyFleet();
      return [
        totals(rows),
        div(
          "card",
          table({
            rows,
            columns: fleetColumns(),
            rowKey: row => row.id,
            empty: null,
            pageSize: 30,
            sort: query.sort ?? "name",
            onSort: sort => setQuery({ sort }),
          }),
        ),
      ];
    }),
  ];
}
