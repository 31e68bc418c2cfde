// Meters and sparklines in SVG. A missing sample is a gap in the line.

import { useReadings } from "../api/queries.js";
import { h, span } from "../lib/dom.js";
import { percent } from "../lib/format.js";

/** @param {number} value in percent @param {Tone} tone */
export const bar = (value, tone) => span(`bar ${tone}`, h("i", { style: { width: `${Math.min(100, value)}%` } }));

/** @typedef {Record<string, number>} Limits the owner's limits for a machine, by the reading's name */

/** Whether a value has reached the machine's limit, or else the threshold of its reading.
 * @param {Maybe<number>} value @param {Maybe<Api["ReadingKind"]>} kind @param {Limits} [limits] */
const isHigh = (value, kind, limits) =>
  value != null && kind?.threshold != null && value >= (limits?.[kind.name] ?? kind.threshold);

/** @param {{value: Maybe<number>, field: string, limits?: Limits}} props */
function Meter({ value, field, limits }) {
  const tone = isHigh(value, useReadings().data?.[field], limits) ? "bad" : "good";
  return span("meter", span("", percent(value)), value != null && bar(value, tone));
}

/** @param {Maybe<number>} value in percent @param {string} field the reading whose threshold means "full"
 * @param {Limits} [limits] */
export const meter = (value, field = "memory_percent", limits) => h(Meter, { value, field, limits });

/** A formatted value, marked from its threshold on.
 * @param {{value: Maybe<number>, field: string, text: string, limits?: Limits}} props */
export const Marked = ({ value, field, text, limits }) =>
  span(isHigh(value, useReadings().data?.[field], limits) ? "badge bad" : "", text);

/** @param {[number, Maybe<number>][]} points x from 0 to 100, and the value @param {number} top */
export function plot(points, top) {
  /** @type {number[][][]} */
  const segments = [[]];
  for (const [x, value] of points) {
    if (value == null) segments.push([]);
    else segments.at(-1)?.push([x, 100 - (100 * value) / top].map(each => Math.round(each * 10) / 10));
  }
  const lines = segments.filter(line => line.length);
  return h(
    "svg",
    { class: "plot", viewBox: "0 0 100 100", preserveAspectRatio: "none", "aria-hidden": true },
    h("path", { class: "area", d: lines.map(line => `M${line.join(" ")}V100H${line[0][0]}z`).join("") }),
    h("path", { class: "line", d: lines.map(line => `M${line.join(" ")}h0`).join("") }),
  );
}

/** @param {Maybe<number>[]} values oldest first @param {number} top the least height of the scale */
export const sparkline = (values, top = 100) =>
  span(
    "sparkline",
    plot(
      values.map((value, index) => [(100 * index) / (values.length - 1 || 1), value]),
      Math.max(top, ...values.map(Number)),
    ),
  );
