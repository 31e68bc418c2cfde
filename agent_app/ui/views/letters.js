// The drawer: kept letters, their search, and one letter's text.

import { download, messageOf, path } from "../api/http.js";
import { useLetter, useLetters } from "../api/queries.js";
import { mutate } from "../api/resource.js";
import { Button, button, link, pickFile, search } from "../components/controls.js";
import { keep } from "../components/drawer.js";
import { card, empty, errorNote, heading, loaded, twoLines } from "../components/layout.js";
import { toast } from "../components/overlays.js";
import { table } from "../components/table.js";
import { control, div, h, useState } from "../lib/dom.js";
import { bytes, dotted, moment } from "../lib/format.js";
import { href, setQuery } from "../lib/router.js";
import { t } from "../lib/texts.js";

/** @param {Api["Letter"]} letter */
const summary = ({ pages, bytes: size, kept_at }) =>
  dotted(t("letter-pages", { count: pages }), bytes(size), t("letter-since", { when: moment(kept_at) }));

/** @param {{words: string}} props */
const Found = ({ words }) =>
  loaded(useLetters(words), rows =>
    rows.length || words
      ? div(
          "card",
          table({
            rows,
            rowKey: row => row.id,
            empty: t("no-matches"),
            columns: [
              {
                title: t("name"),
                cell: row =>
                  twoLines(
                    link(["letters", String(row.id)], row.name),
                    row.passage ? `${t("letter-page", { page: row.page })}: ${row.passage}` : summary(row),
                  ),
              },
            ],
          }),
        )
      : div("card", empty("letters", t("no-letters"), t("letters-help"))),
  );

/** @param {ViewProps} props */
export function Letters({ query: { q = "" } }) {
  const [reading, setReading] = useState("");
  const [failures, setFailures] = useState(/** @type {string[]} */ ([]));
  /** @param {Event} event */
  async function add(event) {
    const files = [...(control(event).files ?? [])];
    control(event).value = "";
    setFailures([]);
    for (const file of files) {
      setReading(file.name);
      await keep(file).then(toast, error => setFailures(known => [...known, messageOf(error)]));
    }
    setReading("");
  }
  return [
    heading(
      t("nav.letters"),
      null,
      search(t("letters-search"), q, words => setQuery({ q: words })),
      h("input", { id: "letters", type: "file", hidden: true, multiple: true, onChange: add }),
      button(t("letters-add"), () => pickFile("letters"), "primary"),
    ),
    reading && h("div", { class: "note", role: "status" }, t("letter-reading", { name: reading })),
    failures.map(errorNote),
    h(Found, { words: q.trim() }),
  ];
}

/** @param {Api["Letter"]} letter */
async function remove({ id, name }) {
  await mutate("DELETE", path`api/drawer/${id}`);
  location.hash = href(["letters"]);
  toast(t("letter-removed", { name }));
}

/** @param {ViewProps} props */
export const Letter = ({ path: [id = ""] }) =>
  loaded(useLetter(id), letter => [
    heading(
      letter.name,
      summary(letter),
      button(t("letter-download"), () => download(path`api/drawer/${id}/file`, letter.name)),
      h(Button, { confirm: t("letter-remove-sure"), onClick: () => remove(letter) }, t("delete")),
    ),
    letter.text.map(({ page, is_recognised, passages }) =>
      card(
        t("letter-page", { page }),
        div(
          "padded prose",
          is_recognised && h("p", { class: "dim" }, t("letter-recognised")),
          h("p", null, passages.join("\n")),
        ),
      ),
    ),
  ]);
