// The progress and the outcome of what buttons have started, below the view.

import { isOperator } from "../api/session.js";
import { on } from "../api/socket.js";
import { div, h } from "../lib/dom.js";
import { visible } from "../lib/format.js";
import { Store, useStore } from "../lib/store.js";
import { label, t } from "../lib/texts.js";
import { iconButton, link } from "./controls.js";
import { badge } from "./layout.js";
import { markdown, RUN_URL } from "./markdown.js";

/** `id` is a run's or an approval's. `text` is the outcome, once there is one.
 * @typedef {{id: string, run?: string, title?: string, state?: string, progress?: number, text?: string, isFailure?: boolean}} Entry */
/** @typedef {{button?: string, run?: string, approval?: string, link?: string, title?: string}} Meta */

const entries = new Store(/** @type {Entry[]} */ ([]));
/** Runs whose progress the user has hidden. Their outcome shows again. */
const hidden = new Set();

/** A new entry takes the place of earlier successes. Failures stay until they are hidden. @param {Entry} changes */
function update(changes) {
  const all = entries.value;
  if (all.some(({ id }) => id === changes.id))
    entries.set(all.map(each => (each.id === changes.id ? { ...each, ...changes } : each)));
  else entries.set([changes, ...all.filter(each => !each.text || each.isFailure)]);
}

/** @param {string} id */
function hide(id) {
  hidden.add(id);
  entries.set(entries.value.filter(each => each.id !== id));
}

on("run", ({ data: { id, origin, deployment, name, state, progress } }) => {
  if (origin !== "page" || !isOperator() || hidden.has(id)) return;
  const title = entries.value.find(each => each.id === id)?.title ?? label("action", deployment || name);
  update({ id, run: id, title, state, progress, text: undefined, isFailure: false });
});

on("message", ({ data: { text, meta } }) => {
  const { button, run, approval = "", link: address = "", title } = /** @type {Meta} */ (meta ?? {});
  if (!button || button === "denied") return;
  const started = RUN_URL.exec(address)?.[1];
  const isFailure = button === "failed";
  if (run) {
    hidden.delete(run);
    const state = isFailure ? "failed" : entries.value.find(each => each.id === run)?.state;
    update({ id: run, run, text, isFailure, state });
  } else if (isFailure || !entries.value.some(each => each.id === started))
    update({ id: approval, run: started, text, isFailure, state: isFailure ? "not-run" : "done" });
  else if (started) update({ id: started, title });
});

// The end of a run may have been missed.
on("resync", () => entries.set(entries.value.filter(each => each.text)));

/** @param {Entry} entry */
const item = ({ id, run, title, state, progress, text, isFailure }) =>
  h(
    "li",
    { key: id, class: isFailure ? "failure" : "" },
    state && badge(state, isFailure ? "bad" : undefined),
    div(
      "grow prose",
      text ? markdown(text) : [visible(title ?? ""), h("progress", { max: 100, value: progress, "aria-label": title })],
    ),
    run && link(["runs", run], t("open")),
    iconButton("close", t("hide"), () => hide(id)),
  );

export function Progress() {
  const all = useStore(entries);
  return h(
    "section",
    { id: "actions", "aria-label": t("started-here"), "aria-live": "polite" },
    all.length > 0 && h("ul", null, all.toSorted((a, b) => Number(b.isFailure) - Number(a.isFailure)).map(item)),
  );
}
