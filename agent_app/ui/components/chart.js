// A time series with axes. It is apart from charts.js because the first view needs none.

import { div, h, span, useState } from "../lib/dom.js";
import { moment } from "../lib/format.js";
import { t } from "../lib/texts.js";
import { Marked, plot } from "./charts.js";

/** @typedef {{at: number, value: Maybe<number>}} Point */
/** `field` is the reading whose threshold marks a value.
 * @typedef {{name?: string, field?: string, points: Point[]}} Line */

/** The next number from which half is a round number too. @param {number} value */
function roundUp(value) {
  const power = 10 ** Math.floor(Math.log10(value));
  return power * ([1, 2, 4, 6, 8].find(factor => factor * power >= value) ?? 10);
}

/** A point without neighbours would be a dot, so it is drawn across its interval.
 * @param {Point[]} points @param {number} step */
const widened = (points, step) =>
  points.flatMap((point, index) =>
    points[index - 1]?.value == null && points[index + 1]?.value == null
      ? [-step / 2, step / 2].map(offset => ({ ...point, at: point.at + offset }))
      : [point],
  );

/** Lines over the same times. Each point stands for `step` milliseconds. The scale reaches at least `top`.
 * @param {{title: string, lines: Line[], step: number, top: number, format: (value: Maybe<number>) => string,
 *   time?: (at: number) => string, limits?: import("./charts.js").Limits}} props */
export function Chart({ title, lines, step, top, format, time = moment, limits }) {
  const [hovered, setHovered] = useState(/** @type {number | undefined} */ (undefined));
  const all = lines.flatMap(line => line.points);
  const [from, to] = [all[0].at, all[all.length - 1].at];
  const known = all.filter(({ value }) => value != null);
  const peak = Math.max(...known.map(({ value }) => Number(value)));
  const scale = peak > top ? roundUp(peak) : top;
  const x = (/** @type {number} */ at) => Math.max(0, Math.min(100, (100 * (at - from)) / (to - from || 1)));
  /** @param {PointerEvent} event */
  function hover(event) {
    const position = (100 * event.offsetX) / /** @type {Element} */ (event.currentTarget).clientWidth;
    setHovered(known.toSorted((a, b) => Math.abs(x(a.at) - position) - Math.abs(x(b.at) - position))[0]?.at);
  }
  /** @param {Line} line */
  function shown({ field = "", points }) {
    const value = points.findLast(({ at, value }) => (hovered ? at === hovered : value != null))?.value;
    return h("strong", null, h(Marked, { value, field, text: format(value), limits }));
  }
  /** @param {Line} line */
  function draw({ points }) {
    // Without a time span, the one value fills the chart.
    const drawn = to > from ? widened(points, step) : [from, from + 1].map(at => ({ ...points[0], at }));
    return plot(
      drawn.map(({ at, value }) => [x(at), value]),
      scale,
    );
  }
  const summary = known.length ? t("peak", { value: format(peak) }) : t("no-samples");
  return h(
    "figure",
    { class: `card chart ${lines[1] ? "pair" : ""}` },
    h(
      "figcaption",
      { class: "row" },
      span("strong grow", title),
      h("small", null, hovered ? time(hovered) : summary),
      !lines[1] && shown(lines[0]),
    ),
    div(
      "y-axis",
      [scale, scale / 2, 0].map(value => h("small", null, format(value))),
    ),
    h(
      "div",
      { class: "canvas", onPointerMove: hover, onPointerLeave: () => setHovered(undefined) },
      lines.map(draw),
      hovered && h("i", { style: { left: `${x(hovered)}%` } }),
    ),
    div(
      "x-axis",
      [from, to].map(at => h("small", null, time(at))),
    ),
    lines[1] &&
      div(
        "legend row",
        lines.map(line => h("small", null, line.name, " ", shown(line))),
      ),
  );
}
