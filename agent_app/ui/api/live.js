// Documents that the agent pushes over the socket while a component shows them and the tab is visible.

import { useLayoutEffect } from "../lib/dom.js";
import { Store, useStore } from "../lib/store.js";
import { t } from "../lib/texts.js";
import { ApiError, messageOf } from "./http.js";
import { connection, on, send } from "./socket.js";

const MAX_CACHED = 40;

/** @type {Map<string, {state: Store<Loaded<unknown>>, users: number}>} */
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

/** @template T
 * @param {string} address
 * @returns {Loaded<T>} */
export function useLive(address) {
  const entry = documents.get(address) ?? { state: new Store({}), users: 0 };
  documents.set(address, entry);
  useLayoutEffect(() => {
    entry.users++;
    subscribe();
    return () => {
      entry.users--;
      subscribe();
    };
  }, [entry]);
  return /** @type {Loaded<T>} */ (useStore(entry.state));
}

on("data", ({ path, age, data, problem }) => {
  const state = documents.get(path.slice(1))?.state;
  if (problem) state?.patch({ error: new ApiError(problem.status ?? 500, problem).message });
  else state?.set({ data: data === undefined ? state.value.data : data, at: Date.now() - age * 1000 });
});
connection.subscribe(subscribe);
document.addEventListener("visibilitychange", subscribe);
