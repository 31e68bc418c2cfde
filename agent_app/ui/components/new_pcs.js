// New PCs: their progress, and the form that approves one or several installations.

import { isOperator } from "../api/session.js";
import { control, div, h, span, useState } from "../lib/dom.js";
import { dotted } from "../lib/format.js";
import { language, t } from "../lib/texts.js";
import { action } from "./actions.js";
import { button, checkbox, field, link } from "./controls.js";
import { diskPicture, diskTitle } from "./hardware.js";
import { card } from "./layout.js";

/** @typedef {Api["NewPc"]} Pc */
/** What the owner has entered for a PC; `disk` is a selector's value.
 * @typedef {{included?: boolean, disk?: string, name?: string}} Entry */

const STEPS = ["approval", "installer", "system", "packages", "first-start", "configuration", "ready"];

/** @param {Api["InstallStatus"]} status */
export const wordsOf = ({ words, text, remedy }) => words[language.value] ?? { title: text, detail: remedy };

/** @param {Api["InstallStatus"]} status */
export const warningsOf = ({ warnings }) =>
  (warnings[language.value] ?? []).map(text => h("p", { class: "note warn" }, text));

/** @param {Api["InstallStatus"]} status @returns {Tone} */
export function toneOf({ stage, needs_owner: needsOwner }) {
  if (["silent", "not-back", "install-failed", "setup-failed"].includes(stage)) return "bad";
  if (stage === "ready") return "good";
  return needsOwner ? "warn" : "info";
}

/** @param {Api["InstallStatus"]} status @returns {import("./icon.js").IconName} */
export function iconOf(status) {
  if (status.stage.endsWith("restart")) return "power";
  const tone = toneOf(status);
  return tone === "good" ? "check" : tone === "bad" ? "warning" : tone === "warn" ? "approvals" : "activity";
}

/** Only finished steps are green, so the bar is not full before the PC is ready. @param {Api["InstallStatus"]} status */
export const steps = status =>
  h(
    "ol",
    { class: "steps", "aria-label": t("progress") },
    STEPS.map((step, index) =>
      h(
        "li",
        {
          class: index < status.step ? "good" : index === status.step ? toneOf(status) : "",
          "aria-current": index === status.step && "step",
        },
        t(`step.${step}`),
      ),
    ),
  );

/** Whether the PC's next step is an approval. One whose configuration failed needs no new installation. @param {Pc} pc */
export const awaitsApproval = ({ status }) => status.can_approve && status.stage !== "setup-failed";

/** @param {Pc} pc @param {string | undefined} chosen @param {(disk: string) => void} choose */
function disks({ machine, choices, kept }, chosen, choose) {
  return [
    choices.map(({ disk, selector: { value } }) =>
      h(
        "label",
        { class: `disk ${value === chosen ? "bad" : ""}` },
        div(
          "row",
          h("input", {
            type: "radio",
            name: `disk-${machine.id}`,
            value,
            checked: value === chosen,
            disabled: !isOperator(),
            onChange: () => choose(value),
          }),
          diskTitle(disk),
          chosen && span("badge", t(value === chosen ? "will-be-erased" : "will-be-kept")),
        ),
        diskPicture(disk),
        disk.health === "failing" && span("note bad", t("disk-failing")),
      ),
    ),
    kept.map(disk => div("disk boxed", div("row", diskTitle(disk), span("badge", t("cannot-be-chosen"))))),
    !choices.length && h("p", { class: "note warn" }, t("no-usable-disk", { name: machine.name })),
  ];
}

/** With `alone`, the form is on the PC's own view. Otherwise the owner ticks each PC to install.
 * @param {{pcs: Pc[], alone?: boolean}} props */
export function ApprovalForm({ pcs, alone }) {
  const [entries, setEntries] = useState(/** @type {Record<string, Entry>} */ ({}));
  // A choice is forgotten when the PC's disks change.
  const keyOf = (/** @type {Pc} */ pc) => `${pc.machine.id} ${pc.disks_seen}`;
  /** @param {Pc[]} targets @param {Entry} change */
  const update = (targets, change) =>
    setEntries(old => ({
      ...old,
      ...Object.fromEntries(targets.map(pc => [keyOf(pc), { ...old[keyOf(pc)], ...change }])),
    }));
  const rows = pcs.map(pc => {
    const { included = alone, disk, name } = entries[keyOf(pc)] ?? {};
    const only = pc.choices.length === 1 ? pc.choices[0].selector.value : undefined;
    return { pc, included: !!included && pc.choices.length > 0, disk: included ? (disk ?? only) : undefined, name };
  });
  const chosen = rows.filter(({ included }) => included);
  const undecided = chosen.filter(({ disk }) => !disk).map(({ pc }) => pc.machine.name);
  const requests = chosen.map(({ pc: { machine, disks_seen }, disk, name }) => ({
    machine: machine.name,
    machine_id: machine.id,
    disk,
    disks_seen,
    name: name || undefined,
  }));

  /** @param {(typeof rows)[number]} row */
  function section({ pc, included, disk, name }) {
    const { machine, status } = pc;
    const title = h("strong", null, machine.name);
    const canChoose = isOperator() && pc.choices.length > 0;
    return h(
      "div",
      { key: keyOf(pc), class: "stack padded pc", role: "group", "aria-label": machine.name },
      !alone &&
        div(
          "row",
          canChoose ? checkbox(title, included, checked => update([pc], { included: checked })) : title,
          h("small", { class: "grow" }, dotted(machine.vendor, machine.product, machine.mac)),
          span(`badge ${status.is_waiting ? "good" : "warn"}`, t(status.is_waiting ? "pc-waits" : "pc-needs-start")),
          link(["machines", machine.name], t("details")),
        ),
      !alone && !["waiting", "away"].includes(status.stage) && h("p", { class: "note warn" }, wordsOf(status).title),
      !alone && warningsOf(status),
      disks(pc, disk, value => update([pc], { included: true, disk: value })),
      canChoose &&
        included &&
        div(
          "row",
          field(t("new-name"), `name-${machine.id}`, {
            required: false,
            maxLength: 63,
            placeholder: machine.name,
            value: name ?? "",
            onInput: (/** @type {Event} */ event) => update([pc], { name: control(event).value.trim() }),
          }),
        ),
    );
  }

  const hint = undecided.length
    ? t("choose-disk-of", { names: undecided.join(", ") })
    : !chosen.length && t("tick-pcs");
  return card(
    t(alone ? "choose-disk" : "pcs-to-approve"),
    [
      rows.map(section),
      isOperator() &&
        pcs.some(pc => pc.choices.length) &&
        div(
          "card-head selection",
          h("p", { class: "grow", "aria-live": "polite" }, hint || t("disks-to-erase", { count: chosen.length })),
          !hint && action("approve_installs", { pcs: requests }, "danger", t("install-pcs", { count: chosen.length })),
        ),
    ],
    isOperator() && pcs.length > 1 && button(t("select-all"), () => update(pcs, { included: true })),
  );
}
