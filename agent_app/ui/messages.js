// The conversation: what was said, and the answer as it comes.

import { page } from "./api.js";
import { $, el, link, plain } from "./dom.js";
import { markdown } from "./markdown.js";
import { clock, onLanguage, t } from "./texts.js";

const shown = new Map(); // by the message's id, in the order of the page: {message, node}
const live = new Map(); // by turn: {node, body, text, drawing}
const stopped = new Set();
let follow = true;

const box = $("messages");
const toEnd = () => { if (follow) box.scrollTop = box.scrollHeight; };
box.addEventListener("scroll", () => {
  follow = box.scrollHeight - box.scrollTop - box.clientHeight < 80;
}, { passive: true });
new ResizeObserver(toEnd).observe(box);
onLanguage(() => {
  for (const [id, { message, node }] of shown) {
    const again = drawn(message);
    node.replaceWith(again);
    shown.set(id, { message, node: again });
  }
  if ($("hello")) $("hello").replaceWith(hello());
});

let send = () => {};
export const onSuggestion = handler => { send = handler; };

function hello() {
  const tries = ["hello.1", "hello.2", "hello.3"].map(key => t(key));
  return el("div", { id: "hello" }, el("p", { textContent: t("hello") }),
    ...tries.map(text => el("button", { type: "button", textContent: text, onclick: () => send(text) })));
}

export function greet() {
  if (!shown.size && !live.size && !$("hello")) box.append(hello());
}

function append(node) {
  $("hello")?.remove();
  box.append(node);
  toEnd();
}

function about(message) {
  const meta = message.meta ?? {};
  const parts = [clock(message.at)];
  if (meta.expert) parts.push(meta.expert);
  if (meta.interrupted) parts.push(t("stopped"));
  const small = el("small", {}, parts.join(" · "));
  const more = link(meta.link, t("open"));
  if (more) small.append(" · ", more);
  return small;
}

/** What is behind an answer, one click away: raw output, why this model, what it recalled and thought. */
function details(meta) {
  const recalled = (meta.recalled ?? []).map(memory => memory.text).join(" · ").slice(0, 300);
  const lines = [
    meta.why ? el("p", { textContent: t("why", { why: meta.why }) }) : null,
    recalled ? el("p", { textContent: t("recalled", { texts: recalled }) }) : null,
    meta.thoughts ? el("p", { textContent: t("thoughts", { thoughts: meta.thoughts }) }) : null,
    meta.details ? el("pre", { tabIndex: 0, textContent: plain(meta.details) }) : null,
  ];
  if (!lines.some(Boolean)) return null;
  return el("details", {}, el("summary", { textContent: t("details") }), ...lines);
}

function drawn(message) {
  const meta = message.meta ?? {};
  // The link stands below the text already.
  const text = meta.link ? message.text.replace(` (${meta.link})`, "") : message.text;
  const body = el("div", { className: "t" });
  if (message.role === "user") body.textContent = text;
  else body.append(markdown(text));
  return el("div", { className: `m ${message.role}${meta.error ? " bad" : ""}` }, body, details(meta), about(message));
}

/** A message that is now part of the conversation; older ones may come after newer ones. */
export function show(message) {
  if (shown.has(message.id)) return;
  const node = drawn(message);
  const later = Math.min(...[...shown.keys()].filter(id => id > message.id));
  if (message.role === "assistant") endLive(message.turn);
  if (shown.has(later)) shown.get(later).node.before(node);
  else append(node);
  shown.set(message.id, { message, node });
}

let earliest = Infinity, earlier = null;
/** A page of what was said; `next` leads to what was said before it. */
export function showPage(found, next) {
  found.forEach(show);
  if (!found.length || found[0].id >= earliest) return; // a newer page, seen again
  earliest = found[0].id;
  earlier = next;
  $("earlier").hidden = !next;
}

$("earlier").addEventListener("click", async () => {
  const below = box.scrollHeight - box.scrollTop;
  try {
    showPage(...await page(earlier));
    box.scrollTop = box.scrollHeight - below;
  } catch (error) {
    tell(error.message);
  }
});

/** A piece of the answer under way; an empty one shows that there will be an answer. */
export function piece(turn, text) {
  if (stopped.has(turn)) return;
  let answer = live.get(turn);
  if (!answer) {
    const body = el("div", { className: "t" });
    const node = el("div", { className: "m assistant live", ariaBusy: "true" }, body, el("small", {}, t("working")));
    live.set(turn, answer = { node, body, text: "", drawing: 0 });
    append(node);
  }
  answer.text += text;
  answer.drawing ||= requestAnimationFrame(() => {
    answer.drawing = 0;
    answer.body.replaceChildren(markdown(answer.text));
    toEnd();
  });
}

/** Say below the answer under way what a tool is doing. */
export function note(turn, text) {
  if (live.has(turn)) live.get(turn).node.lastChild.textContent = text;
}

/** Show at once that an answer was stopped; what still comes of it is left out. */
export function stop(turn) {
  stopped.add(turn);
  const answer = live.get(turn);
  if (!answer) return;
  answer.node.classList.remove("live");
  answer.node.ariaBusy = "false";
  note(turn, t("stopping"));
}

export function endLive(turn) {
  const answer = live.get(turn);
  if (!answer) return;
  cancelAnimationFrame(answer.drawing);
  answer.node.remove();
  live.delete(turn);
}

export function endAllLive() {
  for (const turn of [...live.keys()]) endLive(turn);
}

/** Keep the answers under way below what was said before them. */
export function liveLast() {
  for (const { node } of live.values()) box.append(node);
}

/** Something that only this page says. */
export function tell(text) {
  append(el("div", { className: "m notice bad", role: "alert" }, el("div", { className: "t", textContent: text })));
}
