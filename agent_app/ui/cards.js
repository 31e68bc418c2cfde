// Approvals as cards that keep their place.
//
// The dock is anchored at its lower end and new cards come on top, so none that is open moves. A
// card's size is settled when it appears: its preview has its room from the start. Where a button
// has moved or changed all the same, it takes no tap for half a second. Keys stay with their card.

import { api } from "./api.js";
import { $, el } from "./dom.js";
import { diff, markdown } from "./markdown.js";
import { language, onLanguage, t } from "./texts.js";

const SETTLED_MS = 500;
const LOOK_MS = 50;
const SHOWN_ENDED_MS = 1500;
const cards = new Map();
const ended = new Set();
const list = el("div", { id: "cards" });
$("dock").append(list);

let conversation = "main";
let outdated = () => {};
export function begin(name, refresh) {
  conversation = name;
  outdated = refresh;
}

export const openCards = () => [...cards.keys()];

/** An approval as it is now. */
export function take(approval) {
  const card = cards.get(approval.id);
  if (approval.state !== "open") {
    ended.add(approval.id);
    if (card) end(card, approval.state);
    return;
  }
  if (ended.has(approval.id)) return;
  if (card) update(card, approval);
  else add(approval);
}

function add(approval) {
  const card = { id: approval.id, places: new Map(), busy: false };
  card.title = el("h3", { id: `title-${approval.id}` });
  card.about = el("span", { className: "dim" });
  card.risk = el("span", { className: "risk" });
  card.left = el("span", { className: "left dim" });
  card.preview = el("div", { className: "preview" });
  card.wrong = el("p", { className: "wrong", role: "alert" });
  card.all = el("button", { type: "button", className: "quiet all", hidden: true, onclick: () => toggle(card) });
  card.yes = el("button", { className: "main", onclick: event => isMeant(card, event) || event.preventDefault() });
  card.no = el("button", { type: "button", onclick: event => isMeant(card, event) && decide(card, "deny") });
  if (approval.challenge) {
    card.name = el("input", { autocomplete: "off", autocapitalize: "off", spellcheck: false });
    card.ask = el("label", {});
  }
  const submit = event => {
    event.preventDefault();
    if (card.approval.prepared) decide(card, "approve", { typed: card.name?.value.trim() ?? null, digest: card.approval.digest });
  };
  card.node = el("form", { className: `ask ${approval.risk}${approval.prepared ? "" : " waits"}`, onsubmit: submit },
    card.title, el("div", { className: "row about" }, card.risk, card.about, card.left),
    el("div", { className: "what" }, card.preview, card.all),
    card.ask ?? null, card.name ?? null, el("div", { className: "row" }, card.yes, card.no), card.wrong);
  card.node.setAttribute("aria-labelledby", card.title.id);
  cards.set(approval.id, card);
  update(card, approval);
  list.prepend(card.node);
  watch();
}

function update(card, approval) {
  const shown = card.approval;
  card.approval = approval;
  card.ends = Date.parse(approval.expires_at);
  draw(card);
  // What would run, or what is known of it, has changed under the finger.
  if (shown && (shown.prepared !== approval.prepared || shown.preview !== approval.preview)) card.places.clear();
  settle(card);
}

function draw(card) {
  const { approval } = card;
  card.title.textContent = approval.titles?.[language] || approval.title || approval.tool;
  card.risk.textContent = t(`risk.${approval.risk}`);
  const elsewhere = approval.conversation === conversation ? "" : t("in-conversation", { name: approval.conversation });
  card.about.textContent = [approval.asked?.[language], elsewhere].filter(Boolean).join(", ");
  card.yes.textContent = t("approve");
  card.node.classList.toggle("looking", !approval.prepared);
  card.no.textContent = t("deny");
  if (card.name) {
    const [before, after] = t("challenge").split("{name}");
    card.ask.replaceChildren(before, el("strong", { textContent: approval.challenge }), after);
    card.name.ariaLabel = t("challenge-label", { name: approval.challenge });
  }
  const drawn = [language, approval.prepared, approval.preview_format, textOf(approval)].join("\n");
  if (card.drawn !== drawn) {
    card.drawn = drawn;
    card.preview.replaceChildren(approval.prepared ? previewOf(approval) : el("p", { className: "dim", textContent: t("looking") }));
    requestAnimationFrame(() => { card.all.hidden = card.preview.scrollHeight <= card.preview.clientHeight + 4; });
  }
  card.all.textContent = t(card.node.classList.contains("whole") ? "show-less" : "show-all");
  tick(card);
}

const textOf = ({ preview, previews }) => previews?.[language] || preview;

function previewOf(approval) {
  const text = textOf(approval) || JSON.stringify(approval.arguments, null, 2);
  return approval.preview_format === "markdown" ? markdown(text) : diff(text, t("would-change"));
}

function toggle(card) {
  card.node.classList.toggle("whole");
  draw(card);
}

/** Whether a click came by a key, or by a tap on a button that had been there before. */
const isMeant = (card, event) => event.detail === 0 || isSettled(card, event.currentTarget);

async function decide(card, verb, body) {
  if (card.busy) return;
  card.busy = true;
  settle(card);
  card.wrong.textContent = "";
  try {
    take(await api("POST", `api/approvals/${card.id}/${verb}`, body));
    $("text").focus({ preventScroll: true });
  } catch (error) {
    card.wrong.textContent = error.message;
    card.busy = false;
    settle(card);
    if (error.status === 409) outdated();
  }
}

/** Leave the card where it is for a moment, with what became of it. */
function end(card, state) {
  cards.delete(card.id);
  const known = { approved: "approved", running: "approved", done: "approved" }[state] ?? state;
  card.node.inert = true;
  card.node.classList.add("ended");
  card.no.hidden = true;
  card.yes.textContent = t(["approved", "denied", "expired", "void"].includes(known) ? `ended.${known}` : "ended.gone");
  setTimeout(() => card.node.remove(), SHOWN_ENDED_MS);
}

// -- places

const placeOf = button => {
  const { x, y, width, height } = button.getBoundingClientRect();
  return [x, y, width, height].map(Math.round).join(" ");
};

/** Whether a button has been where and what it is for long enough to be meant by a tap. */
function isSettled(card, button) {
  const known = card.places.get(button);
  const can = button === card.no || card.approval.prepared;
  return can && known?.place === placeOf(button) && performance.now() - known.since >= SETTLED_MS;
}

function settle(card) {
  for (const button of [card.yes, card.no]) {
    const place = placeOf(button);
    if (card.places.get(button)?.place !== place) card.places.set(button, { place, since: performance.now() });
    const off = String(card.busy || !isSettled(card, button));
    if (button.ariaDisabled !== off) button.ariaDisabled = off;
  }
}

let watching = 0;
function watch() {
  watching ||= setInterval(() => {
    for (const card of cards.values()) settle(card);
    if (!cards.size) watching = clearInterval(watching) ?? 0;
  }, LOOK_MS);
}

// -- time

function tick(card) {
  // The agent says when one is over: this clock may be wrong.
  const seconds = Math.max(0, Math.round((card.ends - Date.now()) / 1000));
  const time = `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
  card.left.textContent = card.approval.prepared ? time : "";
  card.left.title = t("left", { time });
}

setInterval(() => { for (const card of cards.values()) tick(card); }, 1000);
onLanguage(() => { for (const card of cards.values()) draw(card); });
