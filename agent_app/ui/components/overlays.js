// Toasts and the modal dialog.

import { messageOf } from "../api/http.js";
import { on, saysOffline } from "../api/socket.js";
import { div, h, submitted, useLayoutEffect, useRef, useState } from "../lib/dom.js";
import { Store, useStore } from "../lib/store.js";
import { TapCover } from "../lib/taps.js";
import { t } from "../lib/texts.js";
import { errorNote, explained } from "./layout.js";

/** @typedef {{title: string, body: Children, submit?: string, onSubmit?: (fields: Record<string, string>) => unknown}} DialogContent */
/** @typedef {{text: string, onClick: () => unknown}} ToastAction */

const TOAST_MS = 6000;
const ACTION_MS = 12_000;
const message = new Store(/** @type {{text: string, tone: Tone, action?: ToastAction} | null} */ (null));
export const dialog = new Store(/** @type {DialogContent | null} */ (null));

/** Show a short message. An error stays until it is closed.
 * @param {string} text @param {Tone} tone @param {ToastAction} [action] */
export function toast(text, tone = "good", action) {
  const shown = { text, tone, action };
  message.set(shown);
  if (tone !== "bad") setTimeout(() => message.value === shown && message.set(null), action ? ACTION_MS : TOAST_MS);
}

on("hello", () => message.value && saysOffline(message.value.text) && message.set(null));

/** @param {ToastAction} action */
function take(action) {
  message.set(null);
  action.onClick();
}

export function Overlays() {
  const shown = useStore(message);
  const content = useStore(dialog);
  const action = shown?.action;
  return [
    h(
      "div",
      { id: "toast", "aria-live": "polite" },
      shown &&
        div(
          shown.tone,
          div("", explained(shown.text)),
          action && h("button", { onClick: () => take(action) }, action.text),
          h("button", { class: "quiet", onClick: () => message.set(null) }, t("close")),
        ),
    ),
    content && h(Dialog, { key: content.title, content }),
    h(TapCover, null),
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
    // A modal dialog lies above the page's own cover.
    h(TapCover, null),
  );
}
