import { useLayoutEffect, useState } from "./dom.js";

/** A value shared between components. @template T */
export class Store {
  /** @type {Set<(value: T) => void>} */
  #listeners = new Set();

  /** @param {T} value */
  constructor(value) {
    this.value = value;
  }

  /** @param {T} value */
  set(value) {
    if (value === this.value) return;
    this.value = value;
    for (const listener of [...this.#listeners]) listener(value);
  }

  /** @param {Partial<T>} changes */
  patch(changes) {
    this.set({ ...this.value, ...changes });
  }

  /** Returns a function that unsubscribes. @param {(value: T) => void} listener */
  subscribe(listener) {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }
}

/** The store's value; the component renders again when it changes.
 * @template T
 * @param {Store<T>} store */
export function useStore(store) {
  const [, update] = useState(store.value);
  useLayoutEffect(() => {
    update(store.value);
    return store.subscribe(update);
  }, [store]);
  return store.value;
}

/** A store that this browser remembers. @param {string} name @param {string} fallback */
export function preference(name, fallback) {
  const store = new Store(localStorage.getItem(`muster.${name}`) ?? fallback);
  store.subscribe(value => localStorage.setItem(`muster.${name}`, value));
  return store;
}

/** The time, updated every second while the tab is visible. */
export const now = new Store(Date.now());
setInterval(() => document.hidden || now.set(Date.now()), 1000);
