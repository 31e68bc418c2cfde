// The overview: what needs a person, then the fleet.

import { approvals, approvalsError, isOpen } from "../api/approvals.js";
import { useConditions, useFleet, useJobs, useNewPcs } from "../api/queries.js";
import { action } from "../components/actions.js";
import { approvalTitle } from "../components/approval.js";
import { conditionItem, muteItem } from "../components/conditions.js";
import { button, link } from "../components/controls.js";
import { useFaults } from "../components/faults.js";
import { FirstSteps } from "../components/first_steps.js";
import { emptyFleet, fleetColumns, loadStat } from "../components/fleet.js";
import { KeepOpen, WhileClosed } from "../components/laptop.js";
import { Age, card, errorNote, folded, heading, Item, loaded, stat, updated } from "../components/layout.js";
import { awaitsApproval, iconOf, toneOf, wordsOf } from "../components/new_pcs.js";
import { table } from "../components/table.js";
import { div, h, useState } from "../lib/dom.js";
import { dotted, MISSING, percent } from "../lib/format.js";
import { href, setQuery } from "../lib/router.js";
import { now, useStore } from "../lib/store.js";
import { language, t } from "../lib/texts.js";

// Per list, so that a room of new PCs cannot hide an outage.
const ITEMS_PER_LIST = 6;
// The agent sends the conditions every few seconds.
const STALE_MS = 30_000;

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

/** @param {Api["NewPc"]} pc */
const pcItem = ({ machine: { id, name }, status }) =>
  h(
    Item,
    { key: id, name: iconOf(status), tone: toneOf(status), ...wordsOf(status) },
    link(["machines", name], t(status.step ? "details" : "set-up"), status.step ? "button" : "button primary"),
  );

/** New PCs that need their owner. Failures are conditions already. @param {Api["NewPc"][]} all */
function pcItems(all) {
  const pcs = all.filter(({ status }) => status.needs_owner && toneOf(status) !== "bad");
  const waiting = pcs.filter(awaitsApproval);
  if (waiting.length < 2) return pcs.map(pcItem);
  const title = t("pcs-waiting", { count: waiting.length });
  const names = waiting.slice(0, ITEMS_PER_LIST).map(({ machine }) => machine.name);
  const detail = dotted(...names, waiting.length > names.length && "…");
  return [
    h(
      Item,
      { key: "waiting", name: "approvals", tone: "warn", title, detail },
      link(["new-pcs"], t("set-up"), "button primary"),
    ),
    ...pcs.filter(pc => !waiting.includes(pc)).map(pcItem),
  ];
}

/** @param {Api["Fault"]} fault */
const faultItem = ({ kind, detail }) =>
  h(
    Item,
    {
      key: kind,
      name: "warning",
      tone: "warn",
      title: t(`fault.${kind}`),
      detail: folded(t("evidence"), detail.replaceAll("`", "")),
    },
    kind === "model" ? link(["models"], t("nav.models"), "button") : link(["activity", "log"], t("tab.log"), "button"),
  );

/** @param {Api["NeedsYou"]} conditions */
function muted({ muted: hidden, idle_mutes: idle }) {
  const items = [...hidden.map(conditionItem), ...idle.map(muteItem)];
  return (
    items.length > 0 &&
    h(
      "details",
      { id: "muted", class: "card" },
      h("summary", null, t("muted-count", { count: items.length })),
      h("ul", { class: "items" }, items),
    )
  );
}

function NeedsYou() {
  const [limit, setLimit] = useState(ITEMS_PER_LIST);
  const fleet = useFleet();
  const pcs = useNewPcs();
  const { data, at, error: unknown } = useConditions();
  const error = [useStore(approvalsError), unknown].find(Boolean);
  const isStale = useStore(now) - (at ?? Infinity) > STALE_MS;
  const conditions = data?.attention ?? [];
  // "prefect_down" and "model_down" say more than the agent's faults of these names.
  const kinds = [...conditions, ...(data?.muted ?? [])].map(({ kind }) => kind);
  const faults = useFaults().broken.filter(({ kind }) => !kinds.includes(`${kind}_down`));
  const lists = [
    useStore(approvals).filter(isOpen).map(approvalItem),
    pcItems(pcs.data ?? []),
    conditions.map(conditionItem),
    faults.map(faultItem),
  ];
  const count = lists.flat().length;
  const isClear = !count && !error && !isStale;
  const isLoading = !data && !unknown;
  const title = t(data?.muted.length ? "all-clear-but-muted" : "all-clear");
  return [
    isClear
      ? data &&
        !!fleet.data?.length &&
        !fleet.error &&
        pcs.data &&
        h("ul", { class: "card items" }, h(Item, { name: "check", tone: "good", title, detail: t("all-clear-detail") }))
      : h(
          "div",
          { id: "todo" },
          card(
            [t("todo"), " ", count > 0 && h("b", { class: "count" }, count)],
            [
              errorNote(error),
              at && (unknown || isStale) && h("p", { class: "note warn" }, h(Age, { at, text: "stale" })),
              h(
                "ul",
                { class: "items" },
                lists.map(items => items.slice(0, limit)),
              ),
              isLoading && div("loading", t("loading")),
            ],
            conditions.filter(each => each.entry).length > 1 &&
              action("dismiss", { all: true }, "quiet", t("dismiss-all")),
            lists.some(items => items.length > limit) && button(t("show-more"), () => setLimit(limit + 20), "quiet"),
          ),
        ),
    data && muted(data),
  ];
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
  return div(
    "stats",
    stat(
      t("status.online"),
      `${online.length} / ${machines.length}`,
      t("core-count", { count: online.reduce((sum, row) => sum + (row.cores ?? 0), 0) }),
      href(["machines"]),
    ),
    loadStat(machines),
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
    h(KeepOpen, null),
    h(NeedsYou, null),
    h(FirstSteps, { isAsked: "steps" in query }),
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
    h(WhileClosed, null),
  ];
}
