// The progress and the outcome of what buttons have started: one line below the view, which unfolds to all.

import { isOperator } from "../api/session.js";
import { on } from "../api/socket.js";
import { div, h, span, useState } from "../lib/dom.js";
import { visible } from "../lib/format.js";
import { Store, useStore } from "../lib/store.js";
import { label, t } from "../lib/texts.js";
import { iconButton, link } from "./controls.js";
import { icon } from "./icon.js";
import { badge } from "./layout.js";
import { markdown, RUN_URL } from "./markdown.js";

/** `id` is a run's or an approval's. `text` is the outcome, once there is one.
 * @typedef {{id: string, run?: string, title?: string, state?: string, progress?: number, text?: string, isFailure?: boolean}} Entry */
/** @typedef {{button?: string, run?: string, approval?: string, link?: string, title?: string}} Meta */

const entries = new Store(/** @type {Entry[]} */ ([]));
/** Runs whose progress the user has hidden. Their outcome shows again. */
const hidden = new Set();

/** The entry that started or ended last comes first. A new one takes the place of earlier successes, but
 * failures stay until they are hidden. @param {Entry} changes */
function update(changes) {
  const all = entries.value;
  const known = all.find(({ id }) => id === changes.id);
  const entry = { ...known, ...changes };
  if (!known) entries.set([entry, ...all.filter(each => !each.text || each.isFailure)]);
  else if (entry.text !== known.text) entries.set([entry, ...all.filter(each => each !== known)]);
  else entries.set(all.map(each => (each === known ? entry : each)));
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
    const last = entries.value.find(each => each.id === run)?.state;
    const state = isFailure ? "failed" : last?.match(/^(completed|cancelled)$/i)?.[0];
    update({ id: run, run, text, isFailure, state });
  } else if (isFailure || !entries.value.some(each => each.id === started))
    update({ id: approval, run: started, text, isFailure, state: isFailure ? "not-run" : "done" });
  else if (started) update({ id: started, title });
});

// The end of a run may have been missed.
on("resync", () => entries.set(entries.value.filter(each => each.text)));

/** @param {Entry} entry @param {Children} toggle */
const item = ({ id, run, title, state, progress, text, isFailure }, toggle) =>
  h(
    "li",
    { key: id, class: isFailure ? "failure" : "" },
    state && badge(state, isFailure ? "bad" : undefined),
    div(
      "grow prose",
      text ? markdown(text) : [visible(title ?? ""), h("progress", { max: 100, value: progress, "aria-label": title })],
    ),
    run && link(["runs", run], t("open")),
    toggle,
    iconButton("close", t("hide"), () => hide(id)),
  );

export function Progress() {
  const all = useStore(entries);
  const [isOpen, setOpen] = useState(false);
  if (isOpen && !all.length) setOpen(false);
  const failed = all.slice(1).filter(each => each.isFailure).length;
  const toggle = h(
    "button",
    { class: "quiet", "aria-expanded": isOpen, onClick: () => setOpen(!isOpen) },
    !isOpen &&
      all.length > 1 &&
      (failed
        ? span("badge bad", t("progress.failed", { count: failed }))
        : t("progress.more", { count: all.length - 1 })),
    icon(isOpen ? "down" : "up"),
    span("offscreen", t(isOpen ? "show-less" : "show-all")),
  );
  return h(
    "section",
    { id: "actions", "aria-label": t("started-here"), "aria-live": "polite", "data-open": isOpen },
    all.length > 0 &&
      h(
        "ul",
        null,
        (isOpen ? all : [all[0]]).map((each, index) => item(each, !index && toggle)),
      ),
  );
}
