import { useFleet, useSettings } from "../api/queries.js";
import { act, choice } from "../components/actions.js";
import { button } from "../components/controls.js";
import { card, empty, Item, loaded } from "../components/layout.js";
import { dialog } from "../components/overlays.js";
import { askSecret, overrideNote, SettingsForm, said } from "../components/settings_form.js";
import { h } from "../lib/dom.js";
import { t } from "../lib/texts.js";

const NAME = "backup_repository";

/** @param {string[]} names */
const chooseMachine = names =>
  dialog.set({
    title: t("settings.use-machine"),
    body: choice(
      t("settings.machine"),
      "machine",
      names.map(name => [name, name]),
    ),
    onSubmit: ({ machine }) => act("flow_setup_backup", { machine }),
  });

function chooseAddress() {
  const examples = ["/mnt/usb/muster", "rest:https://USER:PASSWORD@example.org/muster"];
  const help = examples.map(each => h("p", null, h("code", null, each)));
  askSecret(t("settings.use-address"), t("settings.address"), { name: NAME }, help);
}

/** @param {Api["Setting"]} setting */
function repository(setting) {
  const [title, detail] = [said(setting.words), said(setting.help)];
  if (!setting.entries?.length) return empty("warning", t("settings.no-repository"), h("p", null, detail));
  const item = h(Item, { name: "check", tone: "info", title, detail });
  return [overrideNote(setting), h("ul", { class: "items" }, item)];
}

export function Backup() {
  const settings = useSettings();
  const ready = (useFleet().data ?? []).filter(({ state }) => state === "ready").map(({ name }) => name);
  const setting = settings.data?.find(({ name }) => name === NAME);
  const isOpen = setting && !setting.override;
  return [
    card(
      said(setting?.label) || t("tab.backup"),
      loaded(settings, () => setting && repository(setting)),
      isOpen && ready.length > 0 && button(t("settings.use-machine"), () => chooseMachine(ready)),
      isOpen && button(t("settings.use-address"), chooseAddress),
    ),
    setting && h(SettingsForm, { section: "backup", title: t("settings.schedule") }),
  ];
}
