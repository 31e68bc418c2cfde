// Changes to lists, timers, reminders and memories: each offers Undo, and deleting several asks first.

import { ApiError, messageOf } from "../api/http.js";
import { useChanges } from "../api/queries.js";
import { mutate } from "../api/resource.js";
import { div, h, useState } from "../lib/dom.js";
import { moment } from "../lib/format.js";
import { ignoreSecondTap, useSteady } from "../lib/taps.js";
import { language, local, t } from "../lib/texts.js";
import { button } from "./controls.js";
import { card, twoLines } from "./layout.js";
import { dialog, toast } from "./overlays.js";

const FEW = 5;
const ALL = 1000;

/** @param {string} step */
async function undo(step) {
  ignoreSecondTap();
  try {
    /** @type {Api["UndoResult"]} */
    const { text, is_complete } = await mutate("POST", "api/undo", { step, language: language.value });
    toast(text, is_complete ? "good" : "bad");
  } catch (error) {
    toast(messageOf(error), "bad");
  }
}

/** Send a change. Afterwards, show the words `done` with Undo.
 * @param {string} done @param {string} method @param {string} address @param {object} [content] */
export async function change(done, method, address, content) {
  // A tick is quickly followed by the next one, and harms nothing.
  if (!(content && "is_done" in content)) ignoreSecondTap();
  const step = crypto.getRandomValues(new Uint32Array(3)).join("-");
  /** @param {boolean} isConfirmed */
  async function send(isConfirmed) {
    const headers = { "Muster-Step": step, "Muster-Confirmed": `${isConfirmed}`, "Muster-Language": language.value };
    await mutate(method, address, content, headers);
    toast(done, "good", { text: t("undo"), onClick: () => undo(step) });
  }
  try {
    await send(false);
  } catch (error) {
    if (!(error instanceof ApiError && error.kind === "needs-confirmation")) throw error;
    const body = h("p", null, error.message);
    dialog.set({ title: t("delete-several"), submit: t("delete"), body, onSubmit: () => send(true) });
  }
}

/** @param {Api["RecentStep"]} step */
const described = ({ summary, by, at }) => twoLines(local(summary), by ? `${local(by)}, ${moment(at)}` : moment(at));

/** An undo cannot be undone, so only the change that was just made goes without a question.
 * @param {Api["RecentStep"]} row */
const askToUndo = row =>
  dialog.set({ title: t("undo-question"), submit: t("undo"), body: described(row), onSubmit: () => undo(row.step) });

/** The last day's changes that this key may undo. */
export function RecentChanges() {
  const [showsAll, setShowsAll] = useState(false);
  const steps = useChanges(showsAll ? ALL : FEW + 1).data ?? [];
  const shown = useSteady(showsAll ? steps : steps.slice(0, FEW), ({ step }) => step);
  if (!shown.length) return null;
  return card(
    t("changes"),
    h(
      "ul",
      { class: "items changes" },
      shown.map(({ row, key, isGone }) =>
        h(
          "li",
          { key, class: "item", inert: isGone },
          div("grow", described(row)),
          button(t("undo"), () => askToUndo(row)),
        ),
      ),
    ),
    steps.length > FEW && button(t(showsAll ? "show-less" : "show-all"), () => setShowsAll(!showsAll), "quiet"),
  );
}
