// Forms that keep their contents when the user leaves the view. They may hold passwords, so they are only in memory.

import { useState } from "./dom.js";

/** @type {Map<string, Record<string, unknown>>} */
const drafts = new Map();

/** @param {string} form */
export const hasDraft = form => drafts.has(form);

/** @param {string} form */
export const discardDraft = form => void drafts.delete(form);

/** Like `useState`, for one part of a form.
 * @template T @param {string} form @param {string} part @param {T} first @returns {[T, (next: T) => void]} */
export function useDraft(form, part, first) {
  const [value, setValue] = useState(/** @type {T} */ (drafts.get(form)?.[part] ?? first));
  /** @param {T} next */
  function keep(next) {
    drafts.set(form, { ...drafts.get(form), [part]: next });
    setValue(next);
  }
  return [value, keep];
}
