// The checklist of a new fleet, on the overview.

import { useFirstSteps, useFleet } from "../api/queries.js";
import { isOperator } from "../api/session.js";
import { h, useEffect } from "../lib/dom.js";
import { preference, Store, useStore } from "../lib/store.js";
import { t } from "../lib/texts.js";
import { formAction, choice as select } from "./actions.js";
import { button, link } from "./controls.js";
import { badge, card, Item } from "./layout.js";

const choice = preference("first-steps", "shown");
// Until the page is loaded again, so that a finished fleet does not keep asking.
const finished = new Store(false);

/** @type {Record<Api["Step"]["name"], [import("./icon.js").IconName, ...string[]]>} */
const STEPS = {
  pc: ["machines", "add-pc"],
  cluster: ["cluster", "cluster"],
  application: ["applications", "deploy"],
  model: ["models", "models"],
  notifications: ["send", "settings", "notifications"],
  "control-node": ["machines"],
  backup: ["approvals", "backups"],
};

/** @param {{kind: string}} props */
function MoveButton({ kind }) {
  const ready = (useFleet().data ?? []).filter(({ state }) => state === "ready").map(({ name }) => [name, name]);
  const form = () => select(t("machine"), "machine", ready);
  return ready.length > 0 && formAction("move_control_node", form, ({ machine }) => ({ machine }), kind);
}

function Checklist() {
  const { data: steps = [], error } = useFirstSteps();
  const done = steps.filter(step => step.state === "done").length;
  useEffect(() => finished.set(done > 0 && done === steps.length), [done]);
  const next = steps.find(step => step.state === "open");
  // An outage alone does not bring the checklist back.
  if (!next || error) return null;
  const items = steps.map(({ name, state }) => {
    const [icon, ...path] = STEPS[name];
    const isDone = state === "done";
    const kind = name === next.name ? "primary" : "";
    const start = name === "control-node" ? h(MoveButton, { kind }) : link(path, t("set-up"), `button ${kind}`);
    return h(
      Item,
      {
        name: isDone ? "check" : icon,
        tone: isDone ? "good" : "",
        title: t(`first.${name}`),
        detail: !isDone && t(`first.${name}-detail`),
      },
      state === "open" ? start : badge(state),
    );
  });
  return h(
    "div",
    { id: "first-steps" },
    card(
      t("first.title"),
      h("ol", { class: "items" }, items),
      h("small", null, t("first.count", { done, all: steps.length })),
      button(t("first.hide"), () => choice.set("hidden"), "quiet"),
    ),
  );
}

/** With `isAsked`, a hidden checklist returns. @param {{isAsked: boolean}} props */
export function FirstSteps({ isAsked }) {
  useEffect(() => void (isAsked && choice.set("shown")), [isAsked]);
  const isGone = [useStore(choice) === "hidden", useStore(finished)].some(Boolean);
  return isOperator() && !isGone && h(Checklist, null);
}
