// Muster's manual: its pages, a search, and one page.

import { useManualPage, useManualSearch } from "../api/queries.js";
import { link, search } from "../components/controls.js";
import { heading, Item, loaded } from "../components/layout.js";
import { markdown } from "../components/markdown.js";
import { div, h, useEffect } from "../lib/dom.js";
import { href, setQuery } from "../lib/router.js";
import { t } from "../lib/texts.js";

/** @param {string} address @param {string} title @param {Children} [detail] */
const entry = (address, title, detail) =>
  h(Item, { name: "manual", tone: "", title: h("a", { href: address }, title), detail });

/** @param {Children[]} entries */
const list = entries =>
  entries.length ? h("ul", { class: "card items", lang: "en" }, entries) : div("card empty", t("no-matches"));

/** @param {{anchor: string, title: string, level: number, markdown: string}[]} sections */
const article = (sections, kind = "stack") =>
  h(
    "article",
    { class: `card padded ${kind}`, lang: "en" },
    sections.map(each =>
      h(
        "section",
        { id: `section-${each.anchor}`, class: "prose" },
        each.level > 1 && h(`h${each.level}`, null, each.title),
        markdown(each.markdown),
      ),
    ),
  );

const Contents = () => loaded(useManualPage("index"), ({ sections }) => article(sections, "contents"));

/** @param {{words: string}} props */
const Results = ({ words }) =>
  loaded(useManualSearch(words), hits =>
    list(
      hits.map(hit =>
        entry(href(["manual", hit.page], { section: hit.anchor }), hit.title, div("prose", markdown(hit.text))),
      ),
    ),
  );

/** @param {ViewProps} props */
export const Manual = ({ query: { q = "" } }) => [
  heading(
    t("nav.manual"),
    null,
    search(t("search-manual"), q, value => setQuery({ q: value })),
  ),
  q.trim() ? h(Results, { words: q.trim() }) : h(Contents, null),
];

/** @param {ViewProps} props */
export function ManualPage({ path: [name], query: { section } }) {
  const page = useManualPage(name);
  useEffect(() => {
    const target = document.getElementById(`section-${section}`);
    const show = () => target?.scrollIntoView();
    show();
    // An image has no height until it is loaded, and then pushes the section down.
    const shown = target?.parentElement;
    shown?.addEventListener("load", show, true);
    return () => shown?.removeEventListener("load", show, true);
  }, [section, page.data?.name]);
  return loaded(page, ({ title, sections }) => [
    heading(title, null, link(["manual"], t("all-pages"), "button")),
    article(sections),
  ]);
}
