// The checklist of a new fleet, on the overview.

import { useFirstSteps } from "../api/queries.js";
import { isOperator } from "../api/session.js";
import { h, useEffect } from "../lib/dom.js";
import { preference, Store, useStore } from "../lib/store.js";
import { t } from "../lib/texts.js";
import { button, link } from "./controls.js";
import { badge, card, Item } from "./layout.js";

const choice = preference("first-steps", "shown");
// Until the page is loaded again, so that a finished fleet does not keep asking.
const finished = new Store(false);

/** @type {Record<Api["Step"]["name"], [import("./icon.js").IconName, ...string[]]>} */
const STEPS = {
  pc: ["machines", "add-pc"],
  cluster: ["cluster", "cluster"],
  model: ["models", "models"],
  notifications: ["send", "settings", "notifications"],
  backup: ["approvals", "backups"],
};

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
    return h(
      Item,
      {
        name: isDone ? "check" : icon,
        tone: isDone ? "good" : "",
        title: t(`first.${name}`),
        detail: !isDone && t(`first.${name}-detail`),
      },
      state === "open" ? link(path, t("set-up"), name === next.name ? "button primary" : "button") : badge(state),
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
