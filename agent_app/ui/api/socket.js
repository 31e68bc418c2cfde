// The page's one WebSocket. After a reconnect, the agent replays the events since the last sequence number.

import { Store } from "../lib/store.js";
import { t } from "../lib/texts.js";
import { ApiError, socketAddress } from "./http.js";
import { checkSession, session } from "./session.js";

const MAX_RETRY_SECONDS = 15;
// Three missed heartbeats: a laptop that slept gets no close event.
const SILENCE_MS = 65_000;

export const connection = new Store({ state: "connecting", seconds: 0 });

const events = new EventTarget();
/** Commands without a reply, by id.
 * @type {Map<string, {json: string, resolve: (value: void) => void, reject: (error: Error) => void}>} */
const pending = new Map();
/** @type {WebSocket} */
let socket;
let epoch = "";
let seq = 0;
let lastId = 0;
let watchdog = 0;

/** @template {keyof SocketEvents} K
 * @param {K} kind @param {(event: SocketEvents[K]) => unknown} handle */
export function on(kind, handle) {
  events.addEventListener(kind, event => handle(/** @type {CustomEvent} */ (event).detail));
}

/** @param {string} kind @param {object} [detail] */
const emit = (kind, detail) => events.dispatchEvent(new CustomEvent(kind, { detail }));

export function connect() {
  connection.patch({ state: "connecting" });
  socket = new WebSocket(socketAddress("ws", epoch ? { since: String(seq) } : {}));
  socket.onclose = disconnected;
  socket.onmessage = ({ data }) => {
    clearTimeout(watchdog);
    watchdog = setTimeout(disconnected, SILENCE_MS);
    const event = JSON.parse(data);
    if (event.at) seq = event.seq;
    emit(event.kind, event);
  };
}

function disconnected() {
  clearTimeout(watchdog);
  socket.onclose = socket.onmessage = null;
  socket.close();
  const error = new Error(t(connection.value.state === "connected" ? "not-heard" : "not-sent"));
  for (const { reject } of pending.values()) reject(error);
  pending.clear();
  const seconds = Math.min(MAX_RETRY_SECONDS, connection.value.seconds * 2 || 1);
  connection.set({ state: "away", seconds });
  setTimeout(async () => {
    // Browsers hide why a socket was refused, so ask whether the session has ended.
    await checkSession();
    if (session.value.me) connect();
  }, seconds * 1000);
}

/** Whether an error's text only says that there is no connection, which a new one disproves. @param {string} text */
export const saysOffline = text => [t("not-sent"), t("error.away")].includes(text);

/** Resolves when the agent accepts the command. While connecting, the command is queued.
 * @param {object} command @returns {Promise<void>} */
export function send(command) {
  return new Promise((resolve, reject) => {
    if (connection.value.state === "away") return reject(new Error(t("not-sent")));
    const id = String(++lastId);
    const json = JSON.stringify({ id, ...command });
    pending.set(id, { json, resolve, reject });
    if (connection.value.state === "connected") socket.send(json);
  });
}

on("hello", hello => {
  if (epoch !== hello.epoch) {
    ({ epoch, seq } = hello);
    emit("epoch", hello);
  }
  connection.set({ state: "connected", seconds: 0 });
  emit("resync");
  for (const { json } of pending.values()) socket.send(json);
});
on("log", ({ data }) => data.snapshot && emit("resync"));
on("gap", () => emit("resync"));
on("reply", ({ id, problem }) => {
  if (problem) pending.get(id)?.reject(new ApiError(400, problem));
  else pending.get(id)?.resolve();
  pending.delete(id);
});
