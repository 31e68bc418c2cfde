// Toasts and the modal dialog.

import { messageOf } from "../api/http.js";
import { div, h, submitted, useLayoutEffect, useRef, useState } from "../lib/dom.js";
import { Store, useStore } from "../lib/store.js";
import { t } from "../lib/texts.js";
import { errorNote, explained } from "./layout.js";

/** @typedef {{title: string, body: Children, submit?: string, onSubmit?: (fields: Record<string, string>) => unknown}} DialogContent */

const TOAST_MS = 6000;
const message = new Store(/** @type {{text: string, tone: Tone} | null} */ (null));
export const dialog = new Store(/** @type {DialogContent | null} */ (null));

/** Show a short message. An error stays until it is closed. @param {string} text @param {Tone} tone */
export function toast(text, tone = "good") {
  const shown = { text, tone };
  message.set(shown);
  if (tone !== "bad") setTimeout(() => message.value === shown && message.set(null), TOAST_MS);
}

export function Overlays() {
  const shown = useStore(message);
  const content = useStore(dialog);
  return [
    h(
      "div",
      { id: "toast", "aria-live": "polite" },
      shown &&
        div(
          shown.tone,
          div("", explained(shown.text)),
          h("button", { class: "quiet", onClick: () => message.set(null) }, t("close")),
        ),
    ),
    content && h(Dialog, { key: content.title, content }),
  ];
}

/** @param {{content: DialogContent}} props */
function Dialog({ content: { title, body, submit, onSubmit } }) {
  const element = useRef(/** @type {HTMLDialogElement | null} */ (null));
  const [{ busy, error }, setState] = useState({ busy: false, error: "" });
  useLayoutEffect(() => element.current?.showModal(), []);
  const close = () => element.current?.close();
  const send = submitted(async fields => {
    if (busy) return;
    setState({ busy: true, error: "" });
    try {
      await onSubmit?.(fields);
      close();
    } catch (failure) {
      setState({ busy: false, error: messageOf(failure) });
    }
  });
  return h(
    "dialog",
    {
      ref: element,
      "aria-labelledby": "dialog-title",
      onClose: () => dialog.value?.title === title && dialog.set(null),
    },
    h(
      "form",
      { class: "stack", onSubmit: send, onInput: () => error && setState({ busy, error: "" }) },
      h("h2", { id: "dialog-title" }, title),
      body,
      errorNote(error),
      div(
        "row end",
        h("button", { type: "button", onClick: close }, t(onSubmit ? "cancel" : "close")),
        onSubmit && h("button", { class: "primary", "aria-busy": busy }, submit ?? t("continue")),
      ),
    ),
  );
}
