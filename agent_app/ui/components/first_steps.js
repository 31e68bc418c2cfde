// The checklist of a new fleet, on the overview.

import { useFirstSteps, useFleet } from "../api/queries.js";
import { isOperator } from "../api/session.js";
import { div, h, span, useEffect, useState } from "../lib/dom.js";
import { preference, Store, useStore } from "../lib/store.js";
import { local, t } from "../lib/texts.js";
import { formAction, choice as select } from "./actions.js";
import { button, link } from "./controls.js";
import { badge, card, Item } from "./layout.js";
import { askForKit } from "./recovery_kit.js";
import { RestoreNews } from "./restore_progress.js";
import { standbyButton } from "./standby.js";

/** @typedef {Api["Step"]} Step */

const choice = preference("first-steps", "shown");
/** The names of the steps that this browser has skipped, separated by spaces. */
const skipped = preference("skipped-steps", "");
/** The fingerprint of the CA that the user has installed on this device. */
const installed = preference("browser-ca", "");
// Until the page is loaded again, so that a finished fleet does not keep asking.
const finished = new Store(false);

const dialogs = () => import("./first_step_dialogs.js");

/** Each step's icon, and the view that it leads to or what its button does.
 * @type {Record<Step["name"], [import("./icon.js").IconName, string[] | ((step: Step) => Promise<unknown>)]>} */
const STEPS = {
  certificate: ["approvals", async step => (await dialogs()).trust(step, () => installed.set(step.fingerprint ?? ""))],
  "time-zone": ["timer", async () => (await dialogs()).chooseTimeZone()],
  pc: ["machines", ["add-pc"]],
  cluster: ["cluster", ["cluster"]],
  "control-node": ["machines", []],
  backup: ["backups", async () => (await dialogs()).chooseBackupPlace()],
  kit: ["attach", askForKit],
  standby: ["machines", []],
  model: ["models", ["models"]],
  room: ["rooms", ["rooms"]],
  application: ["applications", ["deploy"]],
  notifications: ["send", ["settings", "notifications"]],
};

/** @param {{kind: string}} props */
function MoveButton({ kind }) {
  const ready = (useFleet().data ?? []).filter(({ state }) => state === "ready").map(({ name }) => [name, name]);
  const form = () => select(t("machine"), "machine", ready);
  return ready.length > 0 && formAction("move_control_node", form, ({ machine }) => ({ machine }), kind);
}

/** Whether this connection is known to be trusted: Chromium caches nothing from behind a certificate warning.
 * Other browsers give no sign. */
function useTrusted() {
  const [isTrusted, setTrusted] = useState(false);
  useEffect(() => {
    if (location.protocol !== "https:" || !("userAgentData" in navigator)) return;
    fetch(import.meta.url, { cache: "only-if-cached", mode: "same-origin" }).then(
      ({ ok }) => setTrusted(ok),
      () => setTrusted(false),
    );
  }, []);
  return isTrusted;
}

/** @param {Step} step @param {string} kind */
function startButton(step, kind) {
  const [, how] = STEPS[step.name];
  if (step.name === "control-node") return h(MoveButton, { kind });
  if (step.name === "standby") return standbyButton(step.candidates ?? [], kind);
  const text = t(local(step.left) ? "continue" : "set-up");
  if (Array.isArray(how)) return link(how, text, `button ${kind}`);
  return button(step.name === "kit" ? t("first.download") : text, () => how(step), kind);
}

function Checklist() {
  const { data = [], error } = useFirstSteps();
  const [passed, ca, isTrusted] = [useStore(skipped).split(" "), useStore(installed), useTrusted()];
  const hasBackup = data.some(({ name, state }) => name === "backup" && state === "done");
  const steps = data.map(step => {
    const isDone = step.state === "done" || (step.name === "certificate" && (isTrusted || ca === step.fingerprint));
    // The kit belongs to the backup: it is skipped only with it, and never once there is one.
    const isSkipped = step.name === "kit" ? !hasBackup && passed.includes("backup") : passed.includes(step.name);
    return { step, state: isDone ? "done" : isSkipped ? "skipped" : step.state };
  });
  const done = steps.filter(({ state }) => state === "done").length;
  useEffect(() => finished.set(done > 0 && done === steps.length), [done]);
  const next = steps.find(({ state }) => state === "open");
  // An outage alone does not bring the checklist back.
  if (!next || error) return null;
  const items = steps.map(({ step, state }) => {
    const { name } = step;
    const isDone = state === "done";
    return h(
      Item,
      {
        key: name,
        name: isDone ? "check" : STEPS[name][0],
        tone: isDone ? "good" : "",
        title: t(`first.${name}`),
        detail: !isDone && state !== "skipped" && (local(step.left) ?? t(`first.${name}-detail`)),
      },
      state === "open"
        ? [
            name !== "kit" && button(t("first.skip"), () => skipped.set(`${skipped.value} ${name}`), "quiet"),
            (name !== "kit" || hasBackup) && startButton(step, step === next.step ? "primary" : ""),
          ]
        : badge(state),
    );
  });
  return h(
    "div",
    { id: "first-steps" },
    card(
      t("first.title"),
      [
        data.some(step => step.can_restore) &&
          h(
            "div",
            { class: "padded" },
            div("note info row", span("", t("first.had-muster")), link(["restore"], t("restore.title"), "button")),
          ),
        h("ol", { class: "items" }, items),
      ],
      h("small", null, t("first.count", { done, all: steps.length })),
      steps.some(({ state }) => state === "skipped") && button(t("first.unskip"), () => skipped.set(""), "quiet"),
      button(t("first.hide"), () => choice.set("hidden"), "quiet"),
    ),
  );
}

function showAll() {
  choice.set("shown");
  skipped.set("");
}

/** With `isAsked`, a hidden checklist returns, with its skipped steps. @param {{isAsked: boolean}} props */
export function FirstSteps({ isAsked }) {
  useEffect(() => void (isAsked && showAll()), [isAsked]);
  const isGone = [useStore(choice) === "hidden", useStore(finished)].some(Boolean);
  return isOperator() && [h(RestoreNews, null), !isGone && h(Checklist, null)];
}
