// Documents that the agent has itself, fetched while a component shows them. Each tab asks on its own, so a
// document that comes from Muster's API, Prefect or Nomad belongs in live.js.
// A failed refresh keeps the last data beside the error.

import { useLayoutEffect } from "../lib/dom.js";
import { Store, useStore } from "../lib/store.js";
import { messageOf, request } from "./http.js";

const MAX_CACHED = 40;
const MIN_INTERVAL_MS = 500;
const RETRY_SECONDS = 5;

/** @type {Map<string, Resource>} */
const cache = new Map();

class Resource {
  state = new Store(/** @type {Loaded<unknown>} */ ({}));
  users = 0;
  #pages = 1;
  #timer = 0;
  #loading = false;
  #outdated = false;

  /** @param {string} address @param {number} seconds */
  constructor(address, seconds) {
    this.address = address;
    this.seconds = seconds;
  }

  async refresh() {
    this.#outdated = this.#loading;
    if (this.#loading || !this.users || (document.hidden && this.state.value.at)) return;
    clearTimeout(this.#timer);
    this.#loading = true;
    await this.#load().catch(error => this.state.patch({ error: messageOf(error) }));
    this.#loading = false;
    const seconds = this.state.value.error ? RETRY_SECONDS : this.seconds;
    this.#timer = setTimeout(() => this.refresh(), this.#outdated ? MIN_INTERVAL_MS : seconds * 1000);
  }

  async #load() {
    let { data, next } = await request("GET", this.address);
    for (let page = 1; next && page < this.#pages; page++) {
      const older = await request("GET", next);
      data = data.concat(older.data);
      next = older.next;
    }
    const more = () => {
      this.#pages++;
      this.refresh();
    };
    this.state.set({ data, at: Date.now(), more: next ? more : undefined });
  }
}

/** The document at `address`, fetched again every few seconds and whenever `refresh` names it.
 * @template T
 * @param {string} address
 * @returns {Loaded<T>} */
export function useResource(address, seconds = 10) {
  const resource = cache.get(address) ?? new Resource(address, seconds);
  cache.set(address, resource);
  useLayoutEffect(() => {
    if (++resource.users === 1) resource.refresh();
    return () => {
      if (--resource.users === 0 && cache.size > MAX_CACHED) cache.delete(address);
    };
  }, [resource]);
  return /** @type {Loaded<T>} */ (useStore(resource.state));
}

/** Fetch the documents on screen whose address begins with `prefix`. */
export function refresh(prefix = "") {
  for (const [address, resource] of cache) if (address.startsWith(prefix)) resource.refresh();
}

/** Send a change, then refresh what is on screen. @param {Parameters<typeof request>} parameters */
export async function mutate(...parameters) {
  const { data } = await request(...parameters);
  refresh();
  return data;
}

document.addEventListener("visibilitychange", () => refresh());
