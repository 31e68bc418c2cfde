// Keeps a file in the drawer.

import { messageOf, path } from "../api/http.js";
import { mutate } from "../api/resource.js";
import { language, t } from "../lib/texts.js";
import { toast } from "./overlays.js";

/** Resolves to what happened, in words. @param {File} file */
export async function keep(file) {
  const form = new FormData();
  form.append("file", file);
  /** @type {Api["KeptLetter"]} */
  const { name, is_new } = await mutate("POST", path`api/drawer?language=${language.value}`, form);
  return t(is_new ? "letter-kept" : "letter-known", { name });
}

/** Offer to keep a file that was just attached to the chat. @param {File} file */
export function offerToKeep(file) {
  const { name } = file;
  function onClick() {
    toast(t("letter-reading", { name }));
    keep(file).then(toast, error => toast(messageOf(error), "bad"));
  }
  toast(t("letter-attached", { name }), "good", { text: t("letter-keep"), onClick });
}
