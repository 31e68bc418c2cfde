import { attach, chat, conversation, draft, interrupt, say, showError } from "../../api/chat.js";
import { useConversations, useStatus } from "../../api/queries.js";
import { isHousehold, isOperator, session } from "../../api/session.js";
import { control, div, h } from "../../lib/dom.js";
import { dotted, moment, percent } from "../../lib/format.js";
import { setQuery } from "../../lib/router.js";
import { useStore } from "../../lib/store.js";
import { has, t } from "../../lib/texts.js";
import { fileInput, iconButton, pickFile, select } from "../controls.js";
import { offerToKeep } from "../drawer.js";
import { useFaults } from "../faults.js";
import { folded } from "../layout.js";
import { Camera } from "./camera.js";
import { Messages } from "./messages.js";
import { Microphone, VoicePanel } from "./voice.js";

addEventListener("keydown", ({ key }) => key === "Escape" && !document.querySelector("dialog") && interrupt());

function sendDraft() {
  const text = draft.value.trim();
  draft.set("");
  if (text) say(text);
}

/** @param {KeyboardEvent} event */
function sendOnEnter(event) {
  if (event.key !== "Enter" || event.shiftKey || event.isComposing) return;
  event.preventDefault();
  sendDraft();
}

function Composer() {
  const busy = useStore(chat).answers.some(({ stopped }) => !stopped);
  return div(
    "composer",
    h("textarea", {
      id: "text",
      rows: 1,
      enterkeyhint: "send",
      "aria-label": t("message"),
      placeholder: t("placeholder"),
      value: useStore(draft),
      onInput: (/** @type {Event} */ event) => draft.set(control(event).value),
      onKeyDown: sendOnEnter,
    }),
    div(
      "row",
      isOperator() && [
        iconButton("attach", t("attach"), () => pickFile("file")),
        fileInput("file", file => attach(file).then(() => offerToKeep(file), showError)),
        h(Camera, null),
      ],
      div("grow"),
      busy && iconButton("stop", t("stop"), interrupt),
      session.value.me?.voice && h(Microphone, null),
      iconButton("send", t("send"), sendDraft, { class: "icon primary" }),
    ),
  );
}

function Conversations() {
  const current = useStore(conversation);
  const titles = new Map([
    ["main", ""],
    [current, t("new-conversation")],
  ]);
  for (const { name, title, at } of useConversations().data ?? [])
    titles.set(name, dotted(title.slice(0, 40) || name, moment(at)));
  titles.set("main", t("main-conversation"));
  const start = () =>
    setQuery({ chat: `chat-${new Date().toLocaleString("sv").replace(" ", "-").replaceAll(":", "")}` });
  return div(
    "chat-head",
    select(t("conversation"), current, [...titles], name => setQuery({ chat: name })),
    iconButton("plus", t("new-conversation"), start),
  );
}

/** Something that is still starting or downloading. @param {Api["Preparing"]} step */
export function preparing({ kind, what, percent: value, seconds_left: seconds }) {
  const text = has(kind) ? t(kind) : what;
  const left =
    seconds != null && (seconds < 45 ? t("under-minute") : t("minutes", { count: Math.round(seconds / 60) }));
  return div(
    "note info",
    text,
    " ",
    h("strong", null, dotted(percent(value), left)),
    value != null && h("progress", { value, max: 100, "aria-label": text }),
  );
}

function AgentStatus() {
  const status = useStatus().data;
  const { broken, limits } = useFaults();
  if (!status) return null;
  const small = status.small_model;
  const awaitsModel =
    status.preparing.some(({ kind }) => kind.startsWith("model-")) && !status.experts.some(({ usable }) => usable);
  return div(
    "agent-status",
    status.preparing.map(preparing),
    awaitsModel && h("small", null, t("meanwhile")),
    small && h("small", { title: small }, t("small-model")),
    limits.map(({ kind, detail }) => folded(t(`limit.${kind}`), detail.replaceAll("`", ""))),
    broken.map(({ kind, detail }) => div("note warn", folded(t(`fault.${kind}`), detail.replaceAll("`", "")))),
  );
}

export const ChatPanel = () =>
  h(
    "aside",
    { id: "chat", "aria-label": t("chat") },
    h(Conversations, null),
    !isHousehold() && h(AgentStatus, null),
    h(Messages, { key: useStore(conversation) }),
    h(VoicePanel, null),
    h(Composer, null),
  );
