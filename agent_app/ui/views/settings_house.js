// The connected Home Assistant, the form that connects one, and the devices that the household may switch.

import { mutate, useResource } from "../api/resource.js";
import { Button, button, field } from "../components/controls.js";
import { card, empty, Item, loaded } from "../components/layout.js";
import { dialog } from "../components/overlays.js";
import { said } from "../components/settings_form.js";
import { div, h } from "../lib/dom.js";
import { dotted } from "../lib/format.js";
import { t } from "../lib/texts.js";

/** @param {Maybe<string>} url */
const connect = url =>
  dialog.set({
    title: t("house.connect"),
    submit: t("house.submit"),
    body: [
      field(t("house.url"), "url", { inputMode: "url", defaultValue: url ?? "homeassistant.local" }),
      field(t("house.token"), "token", { type: "password", autocomplete: "new-password", maxLength: 2000 }),
      h("small", null, t("house.token-help")),
      h("small", null, t("house.privacy")),
    ],
    onSubmit: fields => mutate("POST", "api/house", fields),
  });

/** @param {Api["HouseChoice"][]} choices */
const tick = choices =>
  dialog.set({
    title: t("house.tick"),
    submit: t("house.save"),
    body: [
      h("p", null, t("house.tick-help")),
      ...choices.map(({ id, name, allowed }, index) =>
        h(
          "label",
          { class: "check" },
          h("input", { type: "checkbox", name: `choice-${index}`, defaultChecked: allowed }),
          div("", div("", name), id !== name && h("small", null, id)),
        ),
      ),
    ],
    onSubmit: fields => {
      const changed = choices.filter(({ allowed }, index) => allowed !== `choice-${index}` in fields);
      return mutate("PATCH", "api/house", {
        allow: changed.filter(each => !each.allowed).map(each => each.id),
        deny: changed.filter(each => each.allowed).map(each => each.id),
      });
    },
  });

/** @param {Api["HouseStatus"]} status */
function row({ url, version, devices, choices = [], rooms_without_area: rooms = [], problem }) {
  const ticked = choices.filter(each => each.allowed).map(each => each.name);
  const detail = problem
    ? said(problem)
    : [
        div("", dotted(version, t("house.devices", { count: devices }))),
        div("", t("house.open")),
        ticked.length > 0 && div("", t("house.ticked", { names: ticked.join(", ") })),
        rooms.length > 0 && div("", t("house.no-area", { names: rooms.join(", ") })),
      ];
  return h(
    Item,
    { name: "rooms", tone: problem ? "bad" : "info", title: url ?? "", detail },
    choices.length > 0 && button(t("house.tick"), () => tick(choices)),
    button(t("settings.change"), () => connect(url)),
    h(Button, { confirm: t("house.confirm"), onClick: () => mutate("DELETE", "api/house") }, t("house.disconnect")),
  );
}

export function House() {
  /** @type {Loaded<Get<"/api/house">>} */
  const house = useResource("api/house", 60);
  return card(
    "Home Assistant",
    loaded(house, status =>
      status.url
        ? h("ul", { class: "items" }, row(status))
        : empty("rooms", t("house.none"), h("p", null, t("house.help"))),
    ),
    house.data && !house.data.url && button(t("house.connect"), () => connect(null), "primary"),
  );
}
