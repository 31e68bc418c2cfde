// The application store: its grid, and an application's notes. All its words are untrusted, and stay text.

import { api, messageOf, path } from "../api/http.js";
import { useSettings } from "../api/queries.js";
import { isOperator } from "../api/session.js";
import { div, h, span, useEffect, useState } from "../lib/dom.js";
import { dotted } from "../lib/format.js";
import { href } from "../lib/router.js";
import { language, t } from "../lib/texts.js";
import { button, Copyable, externalLink, field, link, search } from "./controls.js";
import { entranceLink } from "./jobs.js";
import { card, folded, loaded } from "./layout.js";
import { dialog } from "./overlays.js";
import { saveOne } from "./settings_form.js";

const FIRST_SHOWN = 12;
const TYPING_MS = 200;

/** The last results stay while the next ones load. @param {string} words */
function useResults(words) {
  const [found, setFound] = useState(/** @type {Loaded<Api["StoreResults"]>} */ ({}));
  useEffect(() => {
    let isWanted = true;
    const ask = () =>
      api("GET", path`api/store?q=${words}&language=${language.value}`).then(
        data => isWanted && setFound({ data }),
        error => isWanted && setFound({ error: messageOf(error) }),
      );
    const timer = setTimeout(ask, found.data ? TYPING_MS : 0);
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [words, language.value]);
  return found;
}

/** Its initial stands in for a missing icon. @param {{entry: Api["Card"]}} props */
function Icon({ entry }) {
  const [isMissing, setMissing] = useState(false);
  const src = path`api/store/icon?name=${entry.name}`;
  return isMissing
    ? h("span", { class: "store-icon tile", "aria-hidden": true }, [...entry.title][0])
    : h("img", { class: "store-icon", src, alt: "", loading: "lazy", onError: () => setMissing(true) });
}

/** @param {Api["Card"]} entry */
const tile = entry =>
  h(
    "a",
    { key: entry.name, href: href(["deploy"], { store: entry.name }) },
    h(Icon, { entry }),
    div("", h("strong", null, entry.title), h("small", null, entry.tagline)),
  );

/** @param {{first: string}} props */
function Grid({ first }) {
  const [words, setWords] = useState(first);
  const [showsAll, setShowsAll] = useState(false);
  return div(
    "padded stack",
    search(t("store.search"), words, setWords),
    loaded(useResults(words), ({ applications: all, problem }) => [
      problem && h("p", { class: "note warn" }, problem),
      all.length
        ? div("store-grid", (showsAll ? all : all.slice(0, FIRST_SHOWN)).map(tile))
        : h("p", { class: "dim" }, t("store.none")),
      !showsAll &&
        all.length > FIRST_SHOWN &&
        div(
          "row",
          button(t("store.all", { count: all.length }), () => setShowsAll(true)),
        ),
    ]),
  );
}

/** @param {string} value */
const switchTo = value => saveOne({ name: "app_store", value });

const askAddress = () =>
  dialog.set({
    title: t("store.other"),
    body: [h("p", null, t("store.other-help")), field(t("store.address"), "value")],
    onSubmit: ({ value }) => switchTo(value),
  });

/** @param {{words?: string}} props */
export function StoreChoice({ words = "" }) {
  const source = useSettings().data?.find(each => each.name === "app_store")?.value;
  if (source === undefined) return null;
  const offer = div(
    "padded row",
    span("grow dim", t("store.off")),
    button(t("store.on"), () => switchTo("casaos"), "primary"),
  );
  return card(
    t("store.title"),
    source ? h(Grid, { key: source, first: words }) : offer,
    div("row", button(t("store.other"), askAddress), source && button(t("store.switch-off"), () => switchTo(""))),
  );
}

/** @param {{name: string}} props */
export function StoreEntry({ name }) {
  const entry = useResults(name).data?.applications.find(each => each.name === name);
  return div(
    "card padded stack",
    div(
      "row store-entry",
      entry && h(Icon, { entry }),
      div("grow", h("h2", null, entry?.title ?? name), entry && h("small", null, dotted(entry.tagline, entry.version))),
      link(["deploy"], t("store.back"), "button"),
    ),
    entry?.description && folded(t("store.about"), h("p", null, entry.description)),
  );
}

/** @param {string} text */
const storesWords = text => text && div("", h("small", null, t("store.notes")), h("p", { class: "store-notes" }, text));

/** @param {Api["Notes"]} notes @param {string[]} kept the passwords that stay as they are */
export function plannedNotes({ text, passwords, secrets }, kept) {
  const fresh = Object.keys({ ...passwords, ...secrets }).filter(name => !kept.includes(name));
  return [
    kept.length > 0 && h("p", { class: "note info" }, t("store.kept", { names: kept.join(", ") })),
    fresh.length > 0 && h("p", { class: "note info" }, t("store.generated", { names: fresh.join(", ") })),
    storesWords(text ?? ""),
  ];
}

/** @param {Record<string, string>} values */
const copyables = values => Object.entries(values).map(([name, text]) => div("field", name, h(Copyable, { text })));

/** @param {string} name @param {boolean} isClosed */
async function showNotes(name, isClosed) {
  /** @type {Required<Api["Notes"]>} */
  const notes = await api("POST", path`api/store/notes?name=${name}&language=${language.value}`);
  const [passwords, secrets] = [copyables(notes.passwords), copyables(notes.secrets)];
  dialog.set({
    title: t("store.first"),
    body: [
      notes.url && (isClosed ? entranceLink(name, notes.url) : externalLink(notes.url, notes.url)),
      storesWords(notes.text),
      passwords,
      !(notes.text || passwords.length) && h("p", null, t("store.no-notes")),
      secrets.length > 0 && folded(t("store.secrets"), div("stack", secrets)),
    ],
  });
}

/** "1.0 → 2.0", or the one version if the store offers no other. @param {Api["StoreFacts"]} facts */
export const editions = ({ version, update }) =>
  update && update !== version ? `${version || "?"} → ${update}` : version;

/** Leads to the plan of the store's update, if it has one. @param {Maybe<Api["StoreFacts"]>} facts @param {string} text */
export const storeUpdateLink = (facts, text) =>
  typeof facts?.update === "string" &&
  h("a", { class: "button primary", href: href(["deploy"], { store: facts.entry, name: facts.name }) }, text);

/**
 * The row of an application's facts.
 * @param {Api["StoreFacts"]} facts @param {boolean} isClosed @param {boolean} canUpdate @returns {[string, Children]}
 */
export function storeFact(facts, isClosed, canUpdate) {
  const { entry, name, version, update } = facts;
  const text = update && update !== version ? t("store.update-to", { version: update }) : t("store.update");
  const buttons = div(
    "row",
    button(t("store.first"), () => showNotes(name, isClosed)),
    canUpdate && storeUpdateLink(facts, text),
  );
  return [t("store.origin"), [div("", dotted(entry, editions(facts))), isOperator() && buttons]];
}
