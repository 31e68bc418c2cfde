// The audit log: who asked for each change, at which entrance, and how it ended.

import { useAudit } from "../api/queries.js";
import { link } from "../components/controls.js";
import { badge, card, loaded, twoLines, updated } from "../components/layout.js";
import { requester } from "../components/runs.js";
import { table } from "../components/table.js";
import { div, h } from "../lib/dom.js";
import { dotted, moment, visible } from "../lib/format.js";
import { local, t } from "../lib/texts.js";

/** @param {Get<"/api/audit">[number]} entry */
function described({ titles, what, run, who, entrance, approved_by: approver, detail }) {
  const title = visible(local(titles) ?? what);
  const people = dotted(
    t(`via.${entrance}`, { name: requester(who) }),
    approver && t("audit.approved-by", { name: requester(approver) }),
  );
  return [
    twoLines(run ? link(["runs", run], title) : title, visible(people)),
    detail && div("", h("small", null, visible(detail))),
  ];
}

export function Audit() {
  const entries = useAudit();
  return card(
    t("tab.audit"),
    loaded(entries, rows =>
      table({
        rows,
        rowKey: row => row.id,
        empty: t("audit.empty"),
        more: entries.more,
        columns: [
          { title: t("what"), class: "wraps", cell: described },
          {
            title: t("audit.outcome"),
            class: "fit",
            cell: ({ outcome, at }) => twoLines(badge(outcome === "ok" ? "done" : outcome), moment(at)),
          },
        ],
      }),
    ),
    updated(entries),
  );
}
