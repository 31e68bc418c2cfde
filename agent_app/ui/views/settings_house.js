// The connected Home Assistant, and the form that connects one.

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

/** @param {Api["HouseStatus"]} status */
function row({ url, version, devices, guarded = [], rooms_without_area: rooms = [], problem }) {
  const detail = problem
    ? said(problem)
    : [
        div("", dotted(version, t("house.devices", { count: devices }))),
        guarded.length > 0 && div("", t("house.guarded", { names: guarded.join(", ") })),
        rooms.length > 0 && div("", t("house.no-area", { names: rooms.join(", ") })),
      ];
  return h(
    Item,
    { name: "rooms", tone: problem ? "bad" : "info", title: url ?? "", detail },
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
