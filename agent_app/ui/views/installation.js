// One PC's way to ready: what happens now, what the owner must do, and the disk to erase.

import { useDiagnosis, useInspection, useInstallation, useNewPcs } from "../api/queries.js";
import { action } from "../components/actions.js";
import { hardwareFacts } from "../components/hardware.js";
import { icon } from "../components/icon.js";
import { KeepOpen } from "../components/laptop.js";
import { Age, card, Item, loaded } from "../components/layout.js";
import { LogViewer, linesOf } from "../components/log_viewer.js";
import { ApprovalForm, iconOf, steps, toneOf, warningsOf, wordsOf } from "../components/new_pcs.js";
import { div, h, span } from "../lib/dom.js";
import { t } from "../lib/texts.js";

/** @type {Record<string, Tone>} */
const SEVERITY_TONES = { blocks: "bad", warns: "warn", says: "info" };

/** @param {string} machine @param {Get<"/api/machines/{name}/installation">} installation */
function progress(machine, { status, grant }) {
  const { title, detail } = wordsOf(status);
  const heard = status.stage === "installing" && grant?.last_report_at;
  return h(
    "section",
    { id: "stage", class: "card stack padded" },
    div(
      "stage",
      span(`tile ${toneOf(status)}`, icon(iconOf(status))),
      div(
        "grow",
        h("div", { "aria-live": "polite" }, h("h2", null, title), h("p", null, detail)),
        heard && h("small", null, h(Age, { at: heard, text: "last-heard" })),
      ),
      status.stage === "unseen" && action("inspect_machine", { machine }),
      status.stage === "setup-failed" && action("provision", { machine }, "primary"),
    ),
    status.stage !== "none" && steps(status),
    warningsOf(status),
  );
}

/** @param {{id: string}} props */
function Findings({ id }) {
  return loaded(useDiagnosis(id), ({ findings }) =>
    findings.length
      ? h(
          "ul",
          { class: "items" },
          findings.map(({ severity, what, evidence, remedy }) =>
            h(Item, {
              name: severity === "says" ? "info" : "warning",
              tone: SEVERITY_TONES[severity],
              title: what,
              detail: [div("", evidence), div("", remedy)],
            }),
          ),
        )
      : div("empty", t("no-findings")),
  );
}

/** @param {string} title @param {Children} body @param {boolean} [open] */
const disclosure = (title, body, open) =>
  h("details", { key: title, class: "card disclosure", open }, h("summary", null, title), body);

/** @param {import("./machine.js").TabProps} props */
export function Installation({ machine, record }) {
  const installation = useInstallation(record.id);
  const { status, log } = installation.data ?? {};
  return [
    loaded(installation, data => progress(machine, data)),
    h(KeepOpen, null),
    loaded(useNewPcs(), all => {
      const pcs = all.filter(pc => pc.machine.id === record.id && pc.status.can_approve && pc.disks_seen);
      if (!pcs.length) return null;
      const form = h(ApprovalForm, { pcs, alone: true });
      return pcs[0].status.stage === "setup-failed" ? disclosure(t("install-again"), form) : form;
    }),
    loaded(
      useInspection(record.id),
      ({ at, facts }) =>
        facts &&
        card(
          t("tab.hardware"),
          hardwareFacts(facts),
          h("small", null, h(Age, { at, text: "measured" })),
          status?.can_approve && !status.is_waiting && action("inspect_machine", { machine }),
        ),
    ),
    log && disclosure(t("installer-log"), h(LogViewer, { lines: linesOf(log) })),
    disclosure(t("findings"), h(Findings, { id: record.id }), status && toneOf(status) === "bad"),
    // A machine that has been ready has this button beside its hardware.
    !record.ready_at && record.state !== "retired" && div("row end", action("remove_machine", { machine })),
  ];
}
