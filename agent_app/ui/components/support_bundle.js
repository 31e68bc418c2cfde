import { download, path } from "../api/http.js";
import { isOperator } from "../api/session.js";
import { t } from "../lib/texts.js";
import { button } from "./controls.js";
import { toast } from "./overlays.js";

/** The button for `muster doctor --bundle`. @param {string} [machine] */
export function supportBundle(machine) {
  async function save() {
    await download(machine ? path`api/support-bundle?machine=${machine}` : "api/support-bundle", "muster-bundle.txt");
    toast(t("bundle-saved"));
  }
  return isOperator() && button(t("bundle"), save);
}
