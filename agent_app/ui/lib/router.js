// Routes live in the fragment (#/machines/lab-1?range=7d), so a proxy may serve the page under any path.

import { Store } from "./store.js";

/** @typedef {Record<string, string>} Query */

const CONVERSATION = /^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$/;

/** @param {string} part */
function decode(part) {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

/** @returns {{path: string[], query: Query}} */
function read() {
  const [path, search] = location.hash.slice(1).split("?");
  // A bare #name opens that conversation.
  if (!path.startsWith("/")) return { path: [], query: CONVERSATION.test(path) ? { chat: path } : {} };
  const query = Object.fromEntries(new URLSearchParams(search));
  if (!CONVERSATION.test(query.chat ?? "")) delete query.chat;
  return { path: path.split("/").filter(Boolean).map(decode), query };
}

export const route = new Store(read());
addEventListener("hashchange", () => route.set(read()));

/** The address of a view. It keeps the open conversation. @param {string[]} path @param {Query} [query] */
export function href(path, query) {
  const search = new URLSearchParams(
    Object.entries({ chat: route.value.query.chat, ...query }).filter(([, value]) => value),
  );
  return `#/${path.map(encodeURIComponent).join("/")}${search.size ? `?${search}` : ""}`;
}

/** Change filters without adding to the browser's history. @param {Query} changes */
export function setQuery(changes) {
  history.replaceState(null, "", href(route.value.path, { ...route.value.query, ...changes }));
  route.set(read());
}
