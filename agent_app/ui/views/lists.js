// The household's lists, timers and reminders.

import { messageOf, path } from "../api/http.js";
import { useLists } from "../api/queries.js";
import { isHousehold, isOperator } from "../api/session.js";
import { button, checkbox, field, iconButton } from "../components/controls.js";
import { DayCard } from "../components/day.js";
import { card, heading, loaded } from "../components/layout.js";
import { dialog, toast } from "../components/overlays.js";
import { Reminders, Timers } from "../components/reminders.js";
import { change, RecentChanges } from "../components/undo.js";
import { div, h, span, submitted, useLayoutEffect, useState } from "../lib/dom.js";
import { useSteady } from "../lib/taps.js";
import { local, t } from "../lib/texts.js";

/** @typedef {Get<"/api/lists">[number]} List */

/** @param {unknown} error */
const report = error => toast(messageOf(error), "bad");

/** @param {Record<string, string>} fields */
const addItems = fields => change(t("done.add"), "POST", "api/lists/items", fields);

/** The tick shows at once, because a shop's network is slow.
 * @param {{item: List["items"][number], isGone: boolean}} props */
function Row({ item: { id, text, is_done }, isGone }) {
  const [isGoing, setGoing] = useState(false);
  const [isTicked, setTicked] = useState(is_done);
  useLayoutEffect(() => setTicked(is_done), [is_done]);
  /** @param {boolean} wanted */
  function tick(wanted) {
    setTicked(wanted);
    const done = t(wanted ? "done.tick" : "done.untick", { text });
    change(done, "PATCH", path`api/lists/items/${id}`, { is_done: wanted }).catch(error => {
      setTicked(!wanted);
      report(error);
    });
  }
  async function remove() {
    setGoing(true);
    await change(t("done.remove", { text }), "DELETE", path`api/lists/items/${id}`).catch(report);
    setGoing(false);
  }
  return h(
    "li",
    { inert: isGone || isGoing },
    checkbox(span("grow", text), isTicked, tick),
    iconButton("close", t("list-remove", { text }), remove),
  );
}

/** Ticked items keep their place, so that nothing moves under a finger. @param {{list: List}} props */
function ListCard({ list: { name, title, items } }) {
  const rows = useSteady(items, ({ id }) => id);
  const shown = (local(title) ?? name).replace(/^./, first => first.toUpperCase());
  const add = submitted((fields, form) => {
    const input = form.querySelector("input");
    if (!input || !fields.items) return;
    input.value = "";
    addItems({ ...fields, list: name }).catch(error => {
      input.value ||= fields.items;
      report(error);
    });
  });
  /** @param {boolean} ticked */
  const clear = ticked =>
    change(t("done.clear"), "DELETE", path`api/lists/items?list=${name}&only_ticked=${String(ticked)}`);
  const prompt = t("list-add-to", { list: local(title) });
  return card(
    shown,
    [
      h(
        "ul",
        { class: "items checklist" },
        rows.map(({ row, key, isGone }) => h(Row, { key, item: row, isGone })),
      ),
      h(
        "form",
        { class: "adding", onSubmit: add },
        h("input", { name: "items", autocomplete: "off", "aria-label": prompt, placeholder: t("list-example") }),
        h("button", null, t("list-add")),
      ),
      rows.some(({ row }) => row.is_done) &&
        div(
          "card-foot",
          button(t("list-clear-ticked"), () => clear(true), "quiet"),
        ),
    ],
    rows.length > 0 && button(t("list-clear"), () => clear(false), "quiet"),
  );
}

const newList = () =>
  dialog.set({
    title: t("list-new"),
    submit: t("list-add"),
    body: [
      field(t("name"), "list", { maxLength: 60, placeholder: t("list-name-example") }),
      field(t("list-first-items"), "items"),
    ],
    onSubmit: addItems,
  });

function Lists() {
  const lists = useLists();
  const shown = useSteady(lists.data ?? [], ({ name }) => name);
  return loaded(lists, () =>
    shown.map(({ row, key, isGone }) => h("div", { key, inert: isGone }, h(ListCard, { list: row }))),
  );
}

const hasLists = () => isOperator() || isHousehold();

export const Household = () => [
  heading(t("lists-title"), null, hasLists() && button(t("list-new"), newList)),
  div(
    "columns",
    hasLists() && div("stack", h(Lists, null)),
    div("stack times", h(DayCard, null), h(Timers, null), h(Reminders, null), hasLists() && h(RecentChanges, null)),
  ),
];
