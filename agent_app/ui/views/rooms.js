// The rooms in which Muster listens and speaks.

import { useFleet, useRooms } from "../api/queries.js";
import { isOperator } from "../api/session.js";
import { act, action, choice, formAction } from "../components/actions.js";
import { button, field } from "../components/controls.js";
import { card, empty, folded, heading, Item, loaded } from "../components/layout.js";
import { div, h } from "../lib/dom.js";
import { dotted } from "../lib/format.js";
import { label, language, local, t } from "../lib/texts.js";

/** @typedef {Api["WordedRoom"]} Room */

const SWITCHES = /** @type {const} */ (["may_approve", "camera", "announce_urgent", "outside"]);

/** @param {Room} room */
const quietHours = room => room.quiet_hours?.map(end => String(end).slice(0, 5)).join("-") ?? "";

/** @param {Room} room */
const switches = room => [
  SWITCHES.map(name =>
    h(
      "label",
      { class: "check" },
      h("input", { type: "checkbox", name, defaultChecked: room[name] }),
      label("parameter", name),
    ),
  ),
  field(t("parameter.quiet-hours"), "quiet", {
    required: false,
    defaultValue: quietHours(room),
    placeholder: "22:00-07:00",
  }),
];

/** Only what was changed, so that the approval names just that. @param {Room} room @param {Record<string, string>} fields */
function changes(room, fields) {
  const changed = SWITCHES.filter(name => !!fields[name] !== room[name]);
  const quiet = fields.quiet.replaceAll(" ", "");
  if (!changed.length && quiet === quietHours(room)) return null;
  return {
    room: room.name,
    ...Object.fromEntries(changed.map(name => [name, fields[name] ? "on" : "off"])),
    ...(quiet !== quietHours(room) && { quiet_hours: quiet || "off" }),
  };
}

/** @param {Room} room */
function roomCard(room) {
  const { name, state, muted } = room;
  const tone = state === "listening" ? "good" : ["muted", "starting"].includes(state) ? "info" : "warn";
  const detail = dotted(room.on, ...SWITCHES.map(each => room[each] && label("parameter", each)));
  const toggle = () => act(muted ? "unmute_room" : "mute_room", { room: name });
  return card(name, [
    h(
      "ul",
      { class: "items" },
      h(
        Item,
        {
          name: "microphone",
          tone,
          title: local(room.state_text),
          detail: [detail, room.reason && folded(t("evidence"), room.reason)],
        },
        isOperator() && button(t(muted ? "room-unmute" : "room-mute"), toggle, "primary"),
      ),
    ),
    isOperator() &&
      div(
        "adding",
        action("test_room", { room: name }),
        formAction(
          "set_room",
          () => switches(room),
          fields => changes(room, fields),
        ),
        action("remove_room", { room: name }),
      ),
  ]);
}

export function Rooms() {
  const machines = (useFleet().data ?? []).filter(({ state }) => state !== "retired");
  const form = () => [
    field(t("name"), "room", { maxLength: 32, placeholder: t("room-name-example") }),
    choice(t("room-machine"), "machine", [...machines.map(({ name }) => [name, name]), ["/", t("room-own-machine")]]),
  ];
  /** @param {Record<string, string>} fields */
  const values = ({ room, machine }) => ({ room, language: language.value, ...(machine !== "/" && { machine }) });
  return [
    heading(t("nav.rooms"), t("rooms-help"), formAction("add_room", form, values, "primary")),
    loaded(useRooms(), all =>
      all.length
        ? div("stack", all.map(roomCard))
        : div("card", empty("microphone", t("no-rooms"), t("no-rooms-help"))),
    ),
  ];
}
