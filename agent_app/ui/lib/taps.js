// Keeps a second tap from doing what only the first one was meant for.

import { h, useLayoutEffect, useRef, useState } from "./dom.js";
import { Store, useStore } from "./store.js";

const DOUBLE_TAP_MS = 500;
const STEADY_MS = 1500;

let lastTap = { left: 0, top: 0, at: Number.NEGATIVE_INFINITY };
const covered = new Store(/** @type {{left: string, top: string} | null} */ (null));

for (const kind of /** @type {const} */ (["pointerdown", "pointerup"]))
  addEventListener(
    kind,
    event => {
      lastTap = { left: event.clientX, top: event.clientY, at: performance.now() };
    },
    true,
  );

const sinceLastTap = () => performance.now() - lastTap.at;

/** Cover the spot that was just tapped for a moment, whatever comes to lie there. */
export function ignoreSecondTap() {
  if (sinceLastTap() > DOUBLE_TAP_MS) return;
  const spot = { left: `${lastTap.left}px`, top: `${lastTap.top}px` };
  covered.set(spot);
  setTimeout(() => covered.value === spot && covered.set(null), DOUBLE_TAP_MS);
}

/** The invisible cover. It does not take the focus from a button that asks for a confirmation. */
export function TapCover() {
  const style = useStore(covered);
  const onMouseDown = (/** @type {Event} */ event) => event.preventDefault();
  return style && h("div", { class: "tap-cover", style, onMouseDown });
}

/** The rows, and in their old places those that went while a finger was at work, so that no row slides under it.
 * @template T
 * @param {T[]} rows @param {(row: T) => string | number} keyOf
 * @returns {{row: T, key: string | number, isGone: boolean}[]} */
export function useSteady(rows, keyOf) {
  const shown = useRef(/** @type {{row: T, key: string | number, isGone: boolean}[]} */ ([]));
  const [, update] = useState({});
  const steady = rows.map(row => ({ row, key: keyOf(row), isGone: false }));
  const wait = STEADY_MS - sinceLastTap();
  if (wait > 0)
    for (const [at, old] of shown.current.entries())
      if (!steady.some(({ key }) => key === old.key)) steady.splice(at, 0, { ...old, isGone: true });
  shown.current = steady;
  useLayoutEffect(() => {
    const timer = steady.length > rows.length ? setTimeout(() => update({}), wait) : 0;
    return () => clearTimeout(timer);
  });
  return steady;
}
