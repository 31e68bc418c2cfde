// The microphone button and the panel of a voice call.

import { conversation, showError } from "../../api/chat.js";
import { socketAddress } from "../../api/http.js";
import { Call } from "../../audio/call.js";
import { div, h } from "../../lib/dom.js";
import { preference, Store, useStore } from "../../lib/store.js";
import { language, t } from "../../lib/texts.js";
import { checkbox, iconButton } from "../controls.js";

const pushToTalk = preference("push-to-talk", "false");
const voice = new Store(
  /** @type {{call?: Call, state?: string, model?: string, percent?: number, user?: string, bot?: string}} */ ({}),
);

/** @type {import("../../audio/call.js").CallView} */
const view = {
  state: (state, { model, percent } = {}) => voice.patch({ state, model, percent }),
  caption: (who, text) => voice.patch({ bot: "", [who]: text }),
  nothingHeard: () => voice.patch({ bot: t("voice.nothing-heard") }),
  error: text => showError(text.replaceAll("`", "")),
  ended(reason) {
    voice.set({});
    if (reason) showError(t(`voice.${reason}`));
  },
};

function start() {
  if (!isSecureContext) return showError(t("voice.needs-https"));
  const mode = pushToTalk.value === "true" ? "push-to-talk" : "hands-free";
  const call = new Call(
    socketAddress("ws/voice", { conversation: conversation.value, language: language.value, mode }),
    view,
  );
  voice.set({ call });
  call.start();
}

const stop = () => voice.value.call?.stop();

function restart() {
  if (!voice.value.call) return;
  stop();
  start();
}

for (const setting of [pushToTalk, language, conversation]) setting.subscribe(restart);
addEventListener("keydown", ({ key }) => key === "Escape" && voice.value.call?.interrupt());
addEventListener("pagehide", stop);

export function Microphone() {
  const { call } = useStore(voice);
  return iconButton("microphone", t("microphone"), call ? stop : start, {
    id: "microphone",
    "aria-pressed": Boolean(call),
  });
}

/** @param {Call} call */
function holdButton(call) {
  const step = (/** @type {string} */ name) => (/** @type {Event} */ event) => {
    if (!(event instanceof KeyboardEvent) || ([" ", "Enter"].includes(event.key) && !event.repeat)) call.talk(name);
  };
  return h(
    "button",
    {
      id: "hold",
      onPointerDown: step("start"),
      onKeyDown: step("start"),
      onPointerUp: step("end"),
      onKeyUp: step("end"),
      onPointerLeave: step("cancel"),
      onBlur: step("cancel"),
      onContextMenu: (/** @type {Event} */ event) => event.preventDefault(),
    },
    t("voice.hold"),
  );
}

export function VoicePanel() {
  const { call, state, model, percent, user, bot } = useStore(voice);
  const push = useStore(pushToTalk) === "true";
  if (!call) return null;
  const shown = state === "listening" && push ? "ready" : state;
  return h(
    "section",
    { id: "voice", class: "card", "data-state": shown, "aria-label": t("voice") },
    div(
      "row",
      h("strong", { id: "voice-state", class: "grow", "aria-live": "polite" }, t(`voice.${shown}`, { model })),
      checkbox(t("voice.push"), push, checked => pushToTalk.set(String(checked))),
    ),
    percent != null &&
      h("progress", { id: "voice-progress", max: 100, value: percent, "aria-labelledby": "voice-state" }),
    h("p", { id: "caption-user", class: "dim" }, user),
    h("p", { id: "caption-bot" }, bot),
    push && holdButton(call),
  );
}
