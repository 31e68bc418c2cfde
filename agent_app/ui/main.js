// The page: signing in, the connection, and what goes where.

import * as activity from "./activity.js";
import { api, page } from "./api.js";
import * as cards from "./cards.js";
import { $ } from "./dom.js";
import * as messages from "./messages.js";
import "./snapshots.js";
import { onLanguage, switchLanguage, t, translate } from "./texts.js";
import * as voice from "./voice.js";

const STATUS_SECONDS = 30;
const PREPARING_SECONDS = 3;
const named = /^#([A-Za-z0-9][A-Za-z0-9._-]{0,63})$/.exec(location.hash);
const conversation = named && named[1] !== "text" ? named[1] : "main";
const held = []; // said while the page connects
const sent = new Map(); // said, and not heard yet, by the message's id
let socket = null, seq = null, epoch = null, wait = 1, retry = 0, busy = null, state = ["connecting", {}];

// -- signing in

async function enter() {
  const token = /^#sign-in=(.+)$/.exec(location.hash)?.[1];
  if (token) {
    history.replaceState(null, "", location.pathname + location.search);
    try {
      await api("POST", "session", { token });
    } catch (error) {
      if (!await isSignedIn()) return signIn(error.message);
    }
  }
  if (await isSignedIn()) begin();
  else signIn();
}

/** Whether the agent knows this browser. One that does not answer is asked again by `connect`. */
async function isSignedIn() {
  try {
    activity.take(await api("GET", "api/status"));
    return true;
  } catch (error) {
    return ![401, 403].includes(error.status);
  }
}

function signIn(why = "") {
  voice.stop();
  $("app").hidden = $("out").hidden = $("more").hidden = true;
  $("sign").hidden = false;
  $("wrong").textContent = why;
  $("wrong").hidden = !why;
  say("signed-out", "");
}

function begin() {
  $("sign").hidden = true;
  $("app").hidden = $("out").hidden = $("more").hidden = false;
  if (matchMedia("(pointer: fine)").matches) $("text").focus();
  connect();
}

$("sign-key").addEventListener("submit", async event => {
  event.preventDefault();
  const key = $("key").value.trim();
  $("key").value = "";
  try {
    await api("POST", "session", undefined, { Authorization: `Bearer ${key}` });
    begin();
  } catch (error) {
    signIn(error.message);
  }
});
$("out").addEventListener("click", async () => {
  await api("DELETE", "session").catch(() => {});
  location.reload();
});

// -- the connection

function say(key, name, values = {}) {
  state = [key, values];
  $("state").textContent = t(`state.${key}`, values) + (key === "connected" && conversation !== "main" ? ` · ${conversation}` : "");
  $("state").className = name;
}

async function connect() {
  clearTimeout(retry);
  retry = 0;
  say("connecting", "");
  try {
    await api("GET", "api/conversations");
  } catch (error) {
    return [401, 403].includes(error.status) ? signIn() : later();
  }
  const address = new URL("ws", document.baseURI);
  address.protocol = address.protocol.replace("http", "ws");
  if (seq !== null) address.searchParams.set("since", seq);
  socket = new WebSocket(address);
  socket.onmessage = event => take(JSON.parse(event.data));
  socket.onclose = later;
}

function later() {
  socket = null;
  if ($("app").hidden) return;
  for (const text of held.splice(0)) giveBack(t("not-sent"), text);
  for (const [id, text] of sent) {
    sent.delete(id);
    giveBack(t("not-heard"), text);
  }
  say("away", "down", { seconds: wait });
  retry = setTimeout(connect, wait * 1000);
  wait = Math.min(15, wait * 2);
}

async function refresh() {
  const before = cards.openCards(); // what comes by signal meanwhile is newer than the answers
  const [[said, earlier], open] = await Promise.all([
    page(`api/conversations/${conversation}/messages`), api("GET", "api/approvals"), look(),
  ]);
  messages.showPage(said, earlier);
  messages.liveLast();
  messages.greet();
  for (const id of before) if (!open.some(approval => approval.id === id)) cards.take({ id, state: "gone" });
  open.forEach(cards.take);
}

let looking = 0;
/** Look how Muster is, and again after a while: soon where something is being prepared. */
async function look() {
  clearTimeout(looking);
  let seconds = STATUS_SECONDS;
  const switches = activity.debugSwitches();
  try {
    const [status] = await Promise.all([api("GET", "api/status"), activity.loadRuns().catch(() => {})]);
    activity.take(status);
    if (switches === activity.debugSwitches()) $("debug").checked = status.debug;
    if (status.preparing.length) seconds = PREPARING_SECONDS;
  } finally {
    clearTimeout(looking);
    looking = setTimeout(() => { if (socket) look().catch(() => {}); }, seconds * 1000);
  }
}

const refreshed = () => refresh().catch(error => activity.log("error", error.message));
cards.begin(conversation, refreshed);
voice.begin(conversation);

// -- what comes

const TAKE = {
  hello(signal) {
    if (epoch !== signal.epoch) {
      const isFirst = epoch === null;
      epoch = signal.epoch;
      seq = signal.seq;
      messages.endAllLive();
      setBusy(null);
      if (isFirst) api("GET", "api/log").then(past => past.filter(each => each.seq <= signal.seq).forEach(logged)).catch(() => {});
    }
    wait = 1;
    say("connected", "live");
    refreshed();
    held.splice(0).forEach(send);
  },
  gap({ lost }) {
    activity.log("warning", t("lost", { count: lost }));
    refreshed();
  },
  reply({ id, ok, problem }) {
    const text = sent.get(id) ?? "";
    sent.delete(id);
    if (!ok) giveBack([problem.detail, problem.remedy].filter(Boolean).join(" ").replaceAll("`", ""), text);
  },
  message({ data }) { if (data.conversation === conversation) messages.show(data); },
  delta({ data }, ours) {
    if (!ours) return;
    if (!busy) setBusy(data.turn); // begun before this page was loaded
    messages.piece(data.turn, data.text);
  },
  "turn-start"({ data }, ours) {
    if (!ours) return;
    setBusy(data.turn);
    messages.piece(data.turn, "");
  },
  "turn-end"({ data }, ours) {
    if (!ours) return;
    if (busy === data.turn) setBusy(null);
    messages.endLive(data.turn);
  },
  tool(signal, ours) {
    logged(signal);
    if (ours) messages.note(signal.data.turn, toolWords(signal.data));
  },
  approval({ data }) { cards.take(data); },
  run(signal) {
    activity.takeRun(signal.data);
  },
  log(signal) { logged(signal); },
};

function take(signal) {
  if (signal.at) seq = signal.seq;
  TAKE[signal.kind]?.(signal, signal.conversation === conversation);
}

function toolWords({ tool, state: how, ok, seconds }) {
  return t(`tool.${how === "finished" && ok === false ? "failed" : how}`, { tool, seconds });
}

function logged({ kind, data, at }) {
  if (kind === "log") activity.log(data.level, data.text, at);
  if (kind === "tool") activity.log(data.ok === false ? "warning" : "info", toolWords(data), at);
}

// -- what goes

function setBusy(turn) {
  busy = turn;
  $("stop").hidden = !turn;
}

function send(text) {
  if (socket?.readyState !== WebSocket.OPEN) {
    if (retry) giveBack(t("not-sent"), text);
    else held.push(text);
    return;
  }
  const id = crypto.getRandomValues(new Uint32Array(2)).join("-");
  sent.set(id, text);
  socket.send(JSON.stringify({ type: "chat", id, text, conversation }));
}
messages.onSuggestion(send);

/** Say why something was not taken, and put it back into the field, below what stands there. */
function giveBack(why, text) {
  messages.tell(why);
  $("text").value = [$("text").value, text].filter(Boolean).join("\n");
}

$("say").addEventListener("submit", event => {
  event.preventDefault();
  const text = $("text").value.trim();
  if (!text) return;
  $("text").value = "";
  send(text);
});
$("text").addEventListener("keydown", event => {
  if (event.key !== "Enter" || event.shiftKey || event.isComposing) return;
  event.preventDefault();
  $("say").requestSubmit();
});
$("stop").addEventListener("click", () => {
  if (!busy) return;
  messages.stop(busy);
  setBusy(null);
  api("POST", `api/conversations/${conversation}/interrupt`).catch(error => messages.tell(error.message));
});
document.addEventListener("keydown", event => { if (event.key === "Escape" && busy) $("stop").click(); });
$("attach").addEventListener("click", () => $("file").click());
$("file").addEventListener("change", async () => {
  const form = new FormData();
  form.append("conversation", conversation);
  form.append("file", $("file").files[0]);
  $("file").value = "";
  try {
    const { name } = await api("POST", "api/upload", form);
    $("text").value += `${$("text").value ? " " : ""}${name}`;
    $("text").focus();
  } catch (error) {
    messages.tell(error.message);
  }
});
$("more").addEventListener("click", () => {
  const on = document.body.classList.toggle("side");
  $("more").ariaExpanded = String(on);
  $("more").firstChild.dataset.text = on ? "chat" : "activity";
  $("more").firstChild.textContent = t($("more").firstChild.dataset.text);
});
$("language").addEventListener("click", switchLanguage);
onLanguage(() => say(state[0], $("state").className, state[1]));

translate();
enter();
