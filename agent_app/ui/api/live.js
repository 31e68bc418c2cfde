// Documents that the agent pushes over the socket while a component shows them and the tab is visible.

import { useLayoutEffect, useState } from "../lib/dom.js";
import { Store, useStore } from "../lib/store.js";
import { t } from "../lib/texts.js";
import { ApiError, messageOf } from "./http.js";
import { connection, on, send } from "./socket.js";

const MAX_CACHED = 40;
// A socket may watch 32 documents.
const MAX_PAGES = 24;

/** @typedef {{state: Store<Loaded<unknown> & {next?: string}>, users: number}} Entry */

/** @type {Map<string, Entry>} */
const documents = new Map();
let scheduled = false;

/** @param {string} error */
function fail(error) {
  for (const { state, users } of documents.values()) if (users) state.patch({ error });
}

async function subscribe() {
  if (scheduled) return;
  // One command for all components of a render.
  scheduled = true;
  await Promise.resolve();
  scheduled = false;
  for (const [address, { users }] of documents) if (!users && documents.size > MAX_CACHED) documents.delete(address);
  if (connection.value.state === "away") fail(t("error.away"));
  if (connection.value.state !== "connected") return;
  const paths = [...documents].filter(([, { users }]) => users && !document.hidden).map(([address]) => `/${address}`);
  send({ type: "watch", paths }).catch(error => fail(messageOf(error)));
}

/** @param {string} address @returns {Entry} */
function documentAt(address) {
  const entry = documents.get(address) ?? { state: new Store({}), users: 0 };
  documents.set(address, entry);
  return entry;
}

/** Returns a function that ends the watch. @param {Entry} entry */
function watch(entry) {
  entry.users++;
  subscribe();
  return () => {
    entry.users--;
    subscribe();
  };
}

/** Drop the documents that nothing shows, so that they are read anew. */
export function forgetUnwatched() {
  for (const [address, { users }] of documents) if (!users) documents.delete(address);
}

/** @template T
 * @param {string} address
 * @returns {Loaded<T>} */
export function useLive(address) {
  const entry = documentAt(address);
  useLayoutEffect(() => watch(entry), [entry]);
  return /** @type {Loaded<T>} */ (useStore(entry.state));
}

/** A list that comes in pages, each of which is a live document.
 * @template {{id: string | number}} T
 * @param {string} address
 * @returns {Loaded<T[]>} */
export function useLivePages(address) {
  const [count, setCount] = useState(1);
  const [, update] = useState({});
  const pages = [documentAt(address)];
  for (const { state } of pages) if (state.value.next && pages.length < count) pages.push(documentAt(state.value.next));
  useLayoutEffect(() => {
    const ends = pages.flatMap(page => [watch(page), page.state.subscribe(update)]);
    return () => {
      for (const end of ends) end();
    };
  }, [address, pages.length]);
  const states = pages.map(({ state }) => state.value);
  const rows = states.flatMap(({ data }) => /** @type {T[]} */ (data ?? []));
  const last = states[states.length - 1];
  return {
    // Pages are read at different times, so a row can be on two of them.
    data: states[0].data ? [...new Map(rows.map(row => [row.id, row])).values()] : undefined,
    at: states[0].at,
    error: states.find(({ error }) => error)?.error,
    more: (last.next || !last.data) && pages.length < MAX_PAGES ? () => setCount(pages.length + 1) : undefined,
  };
}

on("data", ({ path, age, data, next, problem }) => {
  const state = documents.get(path.slice(1))?.state;
  const at = Date.now() - age * 1000;
  if (problem)
    state?.patch({ error: new ApiError(problem.status ?? 500, problem).message, isGone: problem.status === 404 });
  else if (data === undefined) state?.patch({ at, error: undefined, isGone: false });
  else state?.set({ data, at, next: next?.slice(1) });
});
connection.subscribe(subscribe);
document.addEventListener("visibilitychange", subscribe);
