// The connected calendars, and the form that adds one.

import { path } from "../api/http.js";
import { mutate, useResource } from "../api/resource.js";
import { Button, button, field } from "../components/controls.js";
import { Age, card, empty, Item, loaded } from "../components/layout.js";
import { dialog } from "../components/overlays.js";
import { control, div, h, useState } from "../lib/dom.js";
import { dotted } from "../lib/format.js";
import { language, t } from "../lib/texts.js";

/** The field for the name, and a question if that name is taken. @param {{taken: string[]}} props */
function Name({ taken }) {
  const [typed, setTyped] = useState("");
  const name = taken.find(each => each.toLowerCase() === typed.trim().toLowerCase());
  /** @param {Event} event */
  const onInput = event => setTyped(control(event).value);
  return [
    field(t("name"), "name", { maxLength: 60, placeholder: t("calendars.name-example"), onInput }),
    name &&
      h(
        "label",
        { class: "check" },
        h("input", { type: "checkbox", name: "replace", required: true }),
        t("calendars.replace", { name }),
      ),
  ];
}

/** @param {Api["CalendarState"][]} known */
const add = known =>
  dialog.set({
    title: t("calendars.add"),
    submit: t("calendars.connect"),
    body: [
      h(Name, { taken: known.map(({ name }) => name) }),
      field(t("calendars.url"), "url", { inputMode: "url" }),
      h("small", null, t("calendars.url-help")),
      field(t("calendars.user"), "user", { required: false }),
      field(t("calendars.password"), "password", { type: "password", autocomplete: "new-password", required: false }),
      h("label", { class: "check" }, h("input", { type: "checkbox", name: "shared" }), t("calendars.share-field")),
    ],
    onSubmit: fields =>
      mutate("POST", "api/calendars", { ...fields, shared: "shared" in fields, replace: "replace" in fields }),
  });

/** @param {Api["CalendarState"]} calendar */
function row({ name, server, shared, events, skipped, read_at, problem }) {
  const address = path`api/calendars/${name}`;
  const readers = shared ? t("calendars.shared") : t("calendars.private");
  const age = read_at && [" · ", h(Age, { at: read_at, text: "calendars.read" })];
  const detail = [
    div("", readers),
    div("", dotted(server, t("calendars.events", { count: events })), age),
    problem && div("", problem),
    skipped.length > 0 && div("", t("calendars.skipped", { titles: skipped.slice(0, 10).join(", ") })),
  ];
  return h(
    Item,
    { key: name, name: "calendar", tone: problem ? "bad" : skipped.length ? "warn" : "info", title: name, detail },
    button(shared ? t("calendars.unshare") : t("calendars.share"), () => mutate("PATCH", address, { shared: !shared })),
    h(Button, { confirm: t("calendars.confirm"), onClick: () => mutate("DELETE", address) }, t("calendars.remove")),
  );
}

export function Calendars() {
  /** @type {Loaded<Get<"/api/calendars">>} */
  const calendars = useResource(path`api/calendars?language=${language.value}`, 30);
  return card(
    t("calendars.title"),
    loaded(calendars, all =>
      all.length
        ? h("ul", { class: "items" }, all.map(row))
        : empty("calendar", t("calendars.none"), h("p", null, t("calendars.help"))),
    ),
    Boolean(calendars.data?.length) && button(t("calendars.refresh"), () => mutate("POST", "api/calendars/refresh")),
    button(t("calendars.add"), () => add(calendars.data ?? []), "primary"),
  );
}
