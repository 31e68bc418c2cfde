// The microphone button and the voice panel.

import { Call } from "./audio/call.js";
import { $ } from "./dom.js";
import { tell } from "./messages.js";
import { language, onLanguage, t } from "./texts.js";

const MODE_KEY = "muster.push-to-talk";
let call = null, conversation;

const view = {
  state(name, { model, percent } = {}) {
    if (name === "listening" && $("push").checked) name = "ready";
    $("voice").dataset.state = name;
    $("voice-state").textContent = t(`voice.${name}`, { model });
    $("voice-progress").hidden = typeof percent !== "number";
    $("voice-progress").value = percent ?? 0;
  },
  caption(who, text) {
    $("caption-bot").textContent = "";
    $(`caption-${who}`).textContent = text;
  },
  nothingHeard: () => view.caption("bot", t("voice.nothing-heard")),
  error: text => tell(text.replaceAll("`", "")),
  ended(reason) {
    call = null;
    $("voice").hidden = true;
    $("microphone").ariaPressed = "false";
    if (reason) tell(t(`voice.${reason}`));
  },
};

export function begin(name) { conversation = name; }
export const stop = () => call?.stop();

function start() {
  if (!isSecureContext) return tell(t("voice.needs-https"));
  const url = new URL("ws/voice", document.baseURI);
  url.protocol = url.protocol.replace("http", "ws");
  url.search = new URLSearchParams({ conversation, language, mode: $("push").checked ? "push-to-talk" : "hands-free" });
  $("voice").hidden = false;
  $("hold").hidden = !$("push").checked;
  $("microphone").ariaPressed = "true";
  view.caption("user", "");
  call = new Call(url, view);
  call.start();
}

function restart() {
  if (!call) return;
  stop();
  start();
}

$("microphone").addEventListener("click", () => call ? stop() : start());
$("push").checked = localStorage.getItem(MODE_KEY) === "true";
$("push").addEventListener("change", () => {
  localStorage.setItem(MODE_KEY, $("push").checked);
  restart();
});
onLanguage(restart);

const STEPS = { pointerdown: "start", keydown: "start", pointerup: "end", keyup: "end", pointerleave: "cancel", blur: "cancel" };
for (const [type, step] of Object.entries(STEPS)) {
  $("hold").addEventListener(type, ({ key = " ", repeat }) => { if ([" ", "Enter"].includes(key) && !repeat) call?.talk(step); });
}
$("hold").addEventListener("contextmenu", event => event.preventDefault());
document.addEventListener("keydown", ({ key }) => { if (key === "Escape") call?.interrupt(); });
addEventListener("pagehide", stop);
