// The inbox of open approvals, and who decided the earlier ones.

import { approvals, approvalsError, isOpen } from "../api/approvals.js";
import { useApprovalHistory } from "../api/queries.js";
import { isOperator } from "../api/session.js";
import { approvalCards, approvalTitle } from "../components/approval.js";
import { badge, card, empty, errorNote, heading, loaded, twoLines, updated } from "../components/layout.js";
import { requester } from "../components/runs.js";
import { table } from "../components/table.js";
import { div, h } from "../lib/dom.js";
import { dotted, moment } from "../lib/format.js";
import { useStore } from "../lib/store.js";
import { t } from "../lib/texts.js";

export function Decisions() {
  const history = useApprovalHistory();
  return card(
    t("tab.decisions"),
    loaded(history, all =>
      table({
        rows: all.filter(each => !isOpen(each)),
        rowKey: row => row.id,
        empty: t("no-decisions"),
        more: history.more,
        columns: [
          {
            title: t("what"),
            cell: row => twoLines(approvalTitle(row), t("asked-by", { name: requester(row.requester) })),
          },
          {
            title: t("decision"),
            class: "fit",
            cell: row =>
              twoLines(
                ["running", "done"].includes(row.state) ? badge("approved", "good") : badge(row.state),
                dotted(requester(row.decided_by), moment(row.decided_at ?? row.expires_at)),
              ),
          },
        ],
      }),
    ),
    updated(history),
  );
}

export function Approvals() {
  const open = useStore(approvals);
  const error = useStore(approvalsError);
  if (!isOperator()) return empty("approvals", t("operators-only"));
  return [
    heading(t("nav.approvals"), t("approvals-help")),
    errorNote(error),
    // Oldest first, so that a new card moves no other.
    open.length ? approvalCards(open.toReversed()) : !error && div("card", empty("check", t("no-approvals"))),
    h(Decisions, null),
  ];
}
