// Preact, and shorthands for the two most common elements. Strings always render as text.

import { h } from "../vendor/preact.js";

export * from "../vendor/hooks.js";
export { Fragment, h, render } from "../vendor/preact.js";

/** @type {(classes: string, ...children: Children[]) => VNode} */
export const div = (classes, ...children) => h("div", { class: classes || undefined }, ...children);

/** @type {(classes: string, ...children: Children[]) => VNode} */
export const span = (classes, ...children) => h("span", { class: classes || undefined }, ...children);

/** A submit handler that receives the form's fields.
 * @param {(fields: Record<string, string>, form: HTMLFormElement) => unknown} handle */
export const submitted = handle => (/** @type {Event} */ event) => {
  event.preventDefault();
  const form = /** @type {HTMLFormElement} */ (event.currentTarget);
  // The browser takes spaces for a value.
  const blank = [...form.querySelectorAll("input, textarea")]
    .map(each => /** @type {HTMLInputElement} */ (each))
    .find(({ required, value }) => required && value && !value.trim());
  if (blank) {
    blank.value = "";
    blank.reportValidity();
    return;
  }
  handle(Object.fromEntries([...new FormData(form)].map(([name, value]) => [name, String(value).trim()])), form);
};

/** The form control that an event handler is attached to. @param {Event} event */
export const control = event => /** @type {HTMLInputElement} */ (event.currentTarget);
