import { useBackups, useFirstSteps, useFleet, useSettings } from "../api/queries.js";
import { act, choice } from "../components/actions.js";
import { button } from "../components/controls.js";
import { card, empty, Item, loaded } from "../components/layout.js";
import { dialog } from "../components/overlays.js";
import { askSecret, overrideNote, SettingsForm, said } from "../components/settings_form.js";
import { h } from "../lib/dom.js";
import { t } from "../lib/texts.js";

const NAME = "backup_repository";
// No machine has this name.
const ADDRESS = "/";
const AS_COPY = { as_copy: true };

/** @param {string[]} names @param {Children} warning */
const chooseMachine = (names, warning) =>
  dialog.set({
    title: t("settings.use-machine"),
    body: [
      warning,
      choice(
        t("settings.machine"),
        "machine",
        names.map(name => [name, name]),
      ),
    ],
    onSubmit: ({ machine }) => act("flow_setup_backup", { machine }),
  });

/** @param {Children} warning @param {object} [more] */
function chooseAddress(warning, more) {
  const examples = ["/mnt/usb/muster", "rest:https://USER:PASSWORD@example.org/muster"];
  const help = examples.map(each => h("p", null, h("code", null, each)));
  askSecret(t("settings.use-address"), t("settings.address"), { name: NAME }, [warning, help], more);
}

/** @param {string} title @param {[string, string][]} places */
const chooseCopy = (title, places) =>
  dialog.set({
    title,
    body: [h("p", null, t("settings.second-help")), choice(t("settings.place"), "machine", places)],
    onSubmit: ({ machine }) =>
      machine === ADDRESS ? chooseAddress(null, AS_COPY) : act("flow_setup_backup", { machine, ...AS_COPY }),
  });

/** @param {Get<"/api/backups">} state @param {string[]} ready @param {boolean} takesAddress */
function secondCopy({ repository: first, second }, ready, takesAddress) {
  const [title, detail] = [t(second ? "settings.move-second" : "settings.add-second"), t("settings.second-help")];
  const isFree = (/** @type {string} */ name) =>
    ![first, second?.repository].some(address => address?.startsWith(`sftp:${name}:`));
  /** @type {[string, string][]} */
  const places = ready.filter(isFree).map(name => [name, name]);
  if (takesAddress) places.push([ADDRESS, t("settings.other-place")]);
  return card(
    t("settings.second"),
    second
      ? h("ul", { class: "items" }, h(Item, { name: "check", tone: "info", title: second.repository, detail }))
      : empty("warning", t("settings.no-second"), h("p", null, detail)),
    places.length > 0 && button(title, () => chooseCopy(title, places)),
  );
}

/** @param {Api["Setting"]} setting */
function repository(setting) {
  const [title, detail] = [said(setting.words), said(setting.help)];
  if (!setting.entries?.length) return empty("warning", t("settings.no-repository"), h("p", null, detail));
  const item = h(Item, { name: "check", tone: "info", title, detail });
  return [overrideNote(setting), h("ul", { class: "items" }, item)];
}

/** As can_keep in fleet/backups/defaults.py: the control node only with a data disk, and after the other PCs.
 * @param {string[]} ready */
function useKeepers(ready) {
  const { data, error } = useFirstSteps();
  const { machine: own, has_data_disk: hasDisk } = data?.find(({ name }) => name === "backup") ?? {};
  if (!data && !error) return [];
  return [...ready.filter(name => name !== own), ...ready.filter(name => name === own && hasDisk)];
}

export function Backup() {
  const settings = useSettings();
  const ready = (useFleet().data ?? []).filter(({ state }) => state === "ready").map(({ name }) => name);
  const keepers = useKeepers(ready);
  const setting = settings.data?.find(({ name }) => name === NAME);
  const isOpen = Boolean(setting && !setting.override);
  const state = useBackups().data;
  const hides = state?.repository && !state.second?.succeeded_at;
  const warning = hides && h("p", { class: "note warn" }, t("settings.replaces"));
  return [
    card(
      said(setting?.label) || t("tab.backup"),
      loaded(settings, () => setting && repository(setting)),
      isOpen && keepers.length > 0 && button(t("settings.use-machine"), () => chooseMachine(keepers, warning)),
      isOpen && button(t("settings.use-address"), () => chooseAddress(warning)),
    ),
    state?.repository && secondCopy(state, ready, isOpen),
    setting && h(SettingsForm, { section: "backup", title: t("settings.schedule") }),
  ];
}
