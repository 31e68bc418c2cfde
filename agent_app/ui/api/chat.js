// The open conversation: its messages, the answers being streamed, and the draft.

import { route } from "../lib/router.js";
import { Store } from "../lib/store.js";
import { t } from "../lib/texts.js";
import { api, messageOf, request } from "./http.js";
import { describeCall } from "./log.js";
import { on, saysOffline, send } from "./socket.js";

/** @typedef {{turn: string, text: string, note?: string, stopped?: boolean, meanwhile?: Signals["choices"]}} Answer */
/** @typedef {{messages: Api["Message"][], answers: Answer[], runs: RunProgress[], errors: string[], earlier?: string | null}} Chat */

/** @type {Chat} */
const EMPTY = { messages: [], answers: [], runs: [], errors: [] };

const DRAFT_MS = 150;
const LONGEST_DRAFT = 20_000;

export const conversation = new Store(route.value.query.chat ?? "main");
export const chat = new Store(EMPTY);
export const draft = new Store("");

/** @param {unknown} error */
export const showError = error => chat.patch({ errors: [...new Set([...chat.value.errors, messageOf(error)])] });

/** @param {string} text @param {string} separator */
const addToDraft = (text, separator) => draft.set([draft.value, text].filter(Boolean).join(separator));

/** @param {Api["Message"][]} added */
function merge(added) {
  const byId = new Map([...added, ...chat.value.messages].map(message => [message.id, message]));
  const answered = added.filter(({ role }) => role === "assistant").map(({ turn }) => turn);
  chat.patch({
    messages: [...byId.values()].sort((a, b) => a.id - b.id),
    answers: chat.value.answers.filter(({ turn }) => !answered.includes(turn)),
  });
}

/** Load the newest messages, or the page of earlier ones at `address`. @param {Maybe<string>} [address] */
export async function loadMessages(address) {
  const name = conversation.value;
  // Loading a snapshot removes messages, so the newest page replaces what was shown before the request.
  const replaced = new Set(address ? [] : chat.value.messages);
  try {
    const { data, next } = await request("GET", address ?? `api/conversations/${name}/messages`);
    if (name !== conversation.value) return;
    chat.patch({ earlier: next, messages: chat.value.messages.filter(message => !replaced.has(message)) });
    merge(data);
  } catch (error) {
    showError(error);
  }
}

/** Send a message. If the agent does not accept it, it returns to the draft. @param {string} text */
export function say(text) {
  chat.patch({ errors: [] });
  send({ type: "chat", text, conversation: conversation.value }).catch(error => {
    showError(error);
    addToDraft(text, "\n");
  });
}

let draftTimer = 0;

/** Let the model read the draft while it is typed. A lost draft only makes the answer slower. */
function shareDraft() {
  if (draftTimer) return;
  draftTimer = setTimeout(() => {
    draftTimer = 0;
    const text = draft.value.slice(0, LONGEST_DRAFT);
    if (text) send({ type: "draft", text, conversation: conversation.value }).catch(() => {});
  }, DRAFT_MS);
}

export function interrupt() {
  const { answers } = chat.value;
  if (answers.every(({ stopped }) => stopped)) return;
  chat.patch({ answers: answers.map(answer => ({ ...answer, stopped: true, note: t("stopping") })) });
  api("POST", `api/conversations/${conversation.value}/interrupt`).catch(showError);
}

/** Upload a file and add its name to the draft; a picture alone gets a question. @param {File} file */
export async function attach(file) {
  const form = new FormData();
  form.append("conversation", conversation.value);
  form.append("file", file);
  await api("POST", "api/upload", form);
  const isAlone = /^image\/(jpeg|png|webp|gif|bmp)$/.test(file.type) && !draft.value.trim();
  addToDraft(isAlone ? t("photo-question") : file.name, " ");
}

/** @param {string} turn @param {string} text */
function stream(turn, text) {
  const { answers } = chat.value;
  if (!answers.some(answer => answer.turn === turn)) return chat.patch({ answers: [...answers, { turn, text }] });
  update(turn, answer => ({ ...answer, text: answer.text + text }));
}

/** @param {string} turn @param {(answer: Answer) => Answer} change */
function update(turn, change) {
  chat.patch({
    answers: chat.value.answers.map(answer => (answer.turn === turn && !answer.stopped ? change(answer) : answer)),
  });
}

/** @param {{conversation: string}} event */
const isOpen = event => event.conversation === conversation.value;

on("message", event => isOpen(event) && merge([event.data]));
on("turn-start", event => isOpen(event) && stream(event.data.turn, ""));
on("delta", event => isOpen(event) && stream(event.data.turn, event.data.text));
on("choices", ({ data }) => update(data.turn, answer => ({ ...answer, meanwhile: data })));
on("tool", ({ data }) => update(data.turn, answer => ({ ...answer, note: describeCall(data) })));
on("turn-end", ({ data }) => chat.patch({ answers: chat.value.answers.filter(({ turn }) => turn !== data.turn) }));
on("run", event => {
  if (!isOpen(event) || event.data.origin === "page") return;
  const byId = new Map([...chat.value.runs, event.data].map(run => [run.id, run]));
  chat.patch({
    runs: [...byId.values()].filter(run => !/^(completed|failed|crashed|cancelled|gone)$/i.test(run.state)),
  });
});
on("epoch", () => chat.patch({ answers: [], runs: [] }));
on("gap", () => chat.patch({ runs: [] }));
on("hello", () => chat.patch({ errors: chat.value.errors.filter(text => !saysOffline(text)) }));
on("resync", () => loadMessages());
on("turn-end", shareDraft);
draft.subscribe(shareDraft);
route.subscribe(({ query }) => conversation.set(query.chat ?? "main"));
conversation.subscribe(() => {
  chat.set(EMPTY);
  loadMessages();
});
