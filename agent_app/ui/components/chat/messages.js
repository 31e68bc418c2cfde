import { chat, loadMessages, say } from "../../api/chat.js";
import { isHousehold } from "../../api/session.js";
import { div, h, useLayoutEffect, useMemo, useRef } from "../../lib/dom.js";
import { clock, dotted, visible } from "../../lib/format.js";
import { useStore } from "../../lib/store.js";
import { label, language, t } from "../../lib/texts.js";
import { button, externalLink, link } from "../controls.js";
import { badge, empty, errorNote } from "../layout.js";
import { useFollow } from "../log_viewer.js";
import { markdown, viewLink } from "../markdown.js";

/** @typedef {{model?: string, effect?: string, expert?: string, why?: string, thoughts?: string, details?: string, link?: string, error?: unknown, button?: string, interrupted?: boolean, recalled?: {text: string}[]}} Meta */

/** @param {Meta} meta */
function details({ recalled = [], thoughts, details: output }) {
  const texts = dotted(...recalled.map(({ text }) => text)).slice(0, 300);
  const lines = [texts && t("recalled", { texts }), thoughts && t("thoughts", { thoughts })].filter(Boolean);
  if (!lines.length && !output) return null;
  return h(
    "details",
    null,
    h("summary", null, t("details")),
    lines.map(line => h("p", null, line)),
    output && h("pre", { tabIndex: 0 }, visible(output)),
  );
}

/** The name of the model that answered, with the reason for its choice as a tooltip. @param {Meta} meta */
function modelLabel({ model, effect, expert, why }) {
  const name = model || expert;
  return name && [" · ", h("span", { title: dotted(expert, why && t("why", { why })) }, dotted(name, effect))];
}

/** The text without its numbered choices, for where buttons show them. @param {string} text */
const withoutMenu = text => text.replace(/(\n\d\. .*)+$/, "");

/** @param {{message: Api["Message"], isLast: boolean}} props */
function Message({ message, isLast }) {
  const hasButtons = isLast && !!message.meta?.choices;
  return useMemo(() => {
    const meta = /** @type {Meta} */ (message.meta ?? {});
    const text = meta.link ? message.text.replace(` (${meta.link})`, "").replace(`\n${meta.link}`, "") : message.text;
    const more = meta.link && (viewLink(meta.link) ?? externalLink(meta.link, t("details")));
    return div(
      `m ${message.role} ${meta.error || meta.button === "failed" ? "bad" : ""}`,
      div("t prose", message.role === "user" ? text : markdown(hasButtons ? withoutMenu(text) : text)),
      details(meta),
      h(
        "small",
        null,
        dotted(clock(message.at), meta.interrupted && t("stopped")),
        modelLabel(meta),
        more && [" · ", more],
      ),
    );
  }, [message, hasButtons, language.value]);
}

/** @param {import("../../api/chat.js").Answer} answer */
const streamed = ({ turn, text, note, stopped, meanwhile }) =>
  h(
    "div",
    { key: turn, class: `m assistant ${stopped ? "" : "live"}`, "aria-busy": !stopped },
    div("t prose", markdown(text || withoutMenu(meanwhile?.text ?? ""))),
    meanwhile && !text && choices(meanwhile),
    h("small", null, note ?? t("working")),
  );

/** @param {RunProgress} run */
export function runProgress({ id, name, deployment, state, progress: value }) {
  const title = label("action", deployment || name);
  return h(
    "div",
    { key: id, class: "card run" },
    div("row", link(["runs", id], title, "grow strong"), badge(state)),
    h("progress", { max: 100, value, "aria-label": title }),
  );
}

/** Buttons for the answers that a message offers. @param {Maybe<{choices?: unknown}>} meta */
function choices(meta) {
  const offered = /** @type {Maybe<Signals["choices"]["choices"]>} */ (meta?.choices);
  return div(
    "row",
    offered?.map(choice => button(choice.label, () => say(choice.say))),
  );
}

/** The messages to show. The page shows what its buttons achieve; failures stay here too, for whoever was away.
 * @param {Api["Message"][]} messages */
function current(messages) {
  const keys = new Set(messages.map(({ meta }) => meta?.key));
  // The notice "run-waits:ID" holds until the outcome "run:ID", and likewise for an approval.
  const isOver = (/** @type {string} */ key) => key.includes("-waits:") && keys.has(key.replace("-waits:", ":"));
  // A run that failed here also reports its successful retry here.
  const failed = new Set(messages.map(({ meta }) => meta?.button === "failed" && meta.run).filter(Boolean));
  const isQuiet = (/** @type {Api["Message"]} */ { meta }) =>
    meta?.button === "denied" || (meta?.button === "ok" && !failed.has(meta.run));
  return messages.filter(message => !isQuiet(message) && !isOver(String(message.meta?.key)));
}

const examples = () =>
  isHousehold() ? [t("household-hello.1"), t("household-hello.2")] : [t("hello.1"), t("hello.2")];

export function Messages() {
  const { messages, answers, runs, errors, earlier } = useStore(chat);
  const follow = useFollow();
  const fromEnd = useRef(0);
  useLayoutEffect(() => {
    const box = follow.ref.current;
    if (box && fromEnd.current) box.scrollTop = box.scrollHeight - fromEnd.current;
    fromEnd.current = 0;
  }, [earlier]);
  function loadEarlier() {
    const box = follow.ref.current;
    if (box) fromEnd.current = box.scrollHeight - box.scrollTop;
    return loadMessages(earlier);
  }
  const shown = current(messages);
  const isNew = earlier === null && !shown.length && !answers.length;
  return h(
    "div",
    { id: "messages", role: "log", "aria-label": t("messages"), ...follow },
    earlier && button(t("earlier"), loadEarlier, "quiet"),
    isNew &&
      empty(
        "chat",
        isHousehold() ? t("household-hello") : t("hello"),
        [...examples(), t("hello.3")].map(text => button(text, () => say(text))),
      ),
    shown.map(message => h(Message, { key: message.id, message, isLast: message === shown.at(-1) })),
    choices(shown.at(-1)?.meta),
    answers.map(streamed),
    runs.map(runProgress),
    errors.map(errorNote),
  );
}
