// Buttons, links and form fields.

import { messageOf } from "../api/http.js";
import { control, div, h, useRef, useState } from "../lib/dom.js";
import { href } from "../lib/router.js";
import { ignoreSecondTap } from "../lib/taps.js";
import { t } from "../lib/texts.js";
import { icon } from "./icon.js";
import { toast } from "./overlays.js";

/** A button that is busy until `onClick` settles, and reports its failure. With `confirm` it needs a second press.
 * @param {{onClick: () => unknown, kind?: string, confirm?: string, children?: Children}} props */
export function Button({ onClick, kind, confirm, children }) {
  const [state, setState] = useState("idle");
  async function press() {
    if (state === "busy") return;
    if (confirm) ignoreSecondTap();
    if (confirm && state === "idle") return setState("confirm");
    setState("busy");
    try {
      await onClick();
    } catch (error) {
      toast(messageOf(error), "bad");
    }
    setState("idle");
  }
  const asks = state === "confirm";
  return h(
    "button",
    {
      type: "button",
      class: asks ? "danger" : kind,
      "aria-busy": state === "busy",
      onClick: press,
      onBlur: () => asks && setState("idle"),
    },
    asks ? confirm : children,
  );
}

/** @param {Children} text @param {() => unknown} onClick @param {string} [kind] */
export const button = (text, onClick, kind) => h(Button, { onClick, kind }, text);

/** @param {import("./icon.js").IconName} name @param {string} title @param {() => unknown} onClick @param {object} [attributes] */
export const iconButton = (name, title, onClick, attributes) =>
  h("button", { type: "button", class: "icon quiet", title, "aria-label": title, onClick, ...attributes }, icon(name));

/** A link to a view. @param {string[]} path @param {Children} text @param {string} [classes] */
export const link = (path, text, classes) => h("a", { href: href(path), class: classes }, text);

/** @param {string} host */
const isLoopback = host => /^(localhost|127\..*|\[::1\]|0\.0\.0\.0)$/.test(host);

/** A link to another site, or null if it is not HTTP or this browser could not reach it.
 * @param {Maybe<string>} address @param {Children} text @param {string} [classes] */
export function externalLink(address, text, classes) {
  if (!address || !URL.canParse(address)) return null;
  const { protocol, hostname } = new URL(address);
  if (!/^https?:$/.test(protocol) || (isLoopback(hostname) && !isLoopback(location.hostname))) return null;
  return h(
    "a",
    { href: address, class: classes, target: "_blank", rel: "noreferrer" },
    text,
    classes && icon("external"),
  );
}

/** @param {string} title @param {string} value @param {(value: string) => void} onChange */
export const search = (title, value, onChange) =>
  h("input", {
    type: "search",
    "aria-label": title,
    placeholder: title,
    value,
    onInput: event => onChange(control(event).value),
  });

/** @param {string} title @param {string} value @param {string[][]} options pairs of value and text
 * @param {(value: string) => void} onChange */
export const select = (title, value, options, onChange) =>
  h(
    "select",
    { "aria-label": title, value, onChange: (/** @type {Event} */ event) => onChange(control(event).value) },
    options.map(([key, text]) => h("option", { key, value: key }, text)),
  );

/** @param {Children} text @param {boolean} checked @param {(checked: boolean) => unknown} onChange */
export const checkbox = (text, checked, onChange) =>
  h(
    "label",
    { class: "check" },
    h("input", { type: "checkbox", checked, onChange: event => onChange(control(event).checked) }),
    text,
  );

/** @param {Children} text @param {string} name @param {object} [attributes] */
export const field = (text, name, attributes) =>
  h(
    "label",
    { class: "field" },
    text,
    h("input", { name, required: true, autocomplete: "off", autocapitalize: "off", spellcheck: false, ...attributes }),
  );

/** A hidden file input; a button opens it with `pickFile`.
 * @param {string} id @param {(file: File) => unknown} onFile @param {object} [attributes] */
export const fileInput = (id, onFile, attributes) =>
  h("input", {
    id,
    type: "file",
    hidden: true,
    ...attributes,
    onChange: event => {
      const file = control(event).files?.[0];
      if (file) onFile(file);
      control(event).value = "";
    },
  });

/** @param {string} id */
export const pickFile = id => document.getElementById(id)?.click();

/** @param {{text: string, isLink?: boolean}} props */
export function Copyable({ text, isLink }) {
  const code = useRef(/** @type {HTMLElement | null} */ (null));
  async function copy() {
    if (code.current) getSelection()?.selectAllChildren(code.current);
    // The clipboard API needs HTTPS, which a home network often lacks.
    if (navigator.clipboard) await navigator.clipboard.writeText(text);
    else document.execCommand("copy");
    toast(t("copied"));
  }
  return div(
    "copyable",
    h(isLink ? "samp" : "code", { ref: code }, text),
    button(t(isLink ? "invite.copy" : "copy"), copy),
  );
}
