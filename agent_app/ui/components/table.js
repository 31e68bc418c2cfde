import { div, h, span, useState } from "../lib/dom.js";
import { t } from "../lib/texts.js";
import { button } from "./controls.js";

/** A column with `value` is sortable. The class "optional" hides it on narrow screens.
 * @template T
 * @typedef {{title: Children, cell: (row: T) => Children, class?: string, id?: string, value?: (row: T) => Maybe<string | number>, descending?: boolean}} Column */

/** `sort` is a column's id, with a leading "-" for descending order.
 * @template T
 * @typedef {{rows: T[], columns: Column<T>[], rowKey: (row: T) => string | number, empty: Children, sort?: string, onSort?: (sort: string) => void, pageSize?: number, more?: () => void}} Props */

const { compare } = new Intl.Collator(undefined, { numeric: true });

/** Missing values come last in both directions.
 * @template T
 * @param {Props<T>} props */
function sorted({ rows, columns, sort = "" }) {
  const value = columns.find(({ id }) => id === sort.replace(/^-/, ""))?.value;
  if (!value) return rows;
  const direction = sort.startsWith("-") ? -1 : 1;
  return rows.toSorted((first, second) => {
    const [a, b] = [value(first), value(second)];
    if (a == null || b == null) return Number(a == null) - Number(b == null);
    return direction * (typeof a === "number" ? a - Number(b) : compare(a, String(b)));
  });
}

/** @template T
 * @param {Column<T>} column @param {Props<T>} props */
function header({ id, title, class: classes, descending }, { sort, onSort }) {
  if (!id || !onSort) return h("th", { class: classes }, title || span("offscreen", t("actions")));
  const [first, second] = descending ? [`-${id}`, id] : [id, `-${id}`];
  const order = /** @type {const} */ ({ [id]: "ascending", [`-${id}`]: "descending" })[sort ?? ""];
  return h(
    "th",
    { class: classes, "aria-sort": order },
    h("button", { onClick: () => onSort(sort === first ? second : first) }, title),
  );
}

/** @template T
 * @param {Props<T>} props */
function Table(props) {
  const { rows, columns, rowKey, empty, more, pageSize = 50 } = props;
  const [limit, setLimit] = useState(pageSize);
  if (!rows.length) return div("empty", empty);
  const showMore = () => {
    setLimit(limit + pageSize);
    more?.();
  };
  return [
    h(
      "div",
      { class: "scroll", tabIndex: 0 },
      h(
        "table",
        null,
        h(
          "thead",
          null,
          h(
            "tr",
            null,
            columns.map(column => header(column, props)),
          ),
        ),
        h(
          "tbody",
          null,
          sorted(props)
            .slice(0, limit)
            .map(row =>
              h(
                "tr",
                { key: rowKey(row) },
                columns.map(column => h("td", { class: column.class }, column.cell(row))),
              ),
            ),
        ),
      ),
    ),
    (more || rows.length > limit) &&
      div(
        "card-foot",
        !more && t("shown", { shown: limit, total: rows.length }),
        button(t("show-more"), showMore, "quiet"),
      ),
  ];
}

/** A table that renders one page of rows at a time.
 * @template T
 * @param {Props<T>} props */
export const table = props => h(/** @type {(props: Props<T>) => Children} */ (Table), props);
