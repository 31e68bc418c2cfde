// The first steps that have no view of their own.

import { api } from "../api/http.js";
import { useFirstSteps, useFleet } from "../api/queries.js";
import { div, h } from "../lib/dom.js";
import { href } from "../lib/router.js";
import { t } from "../lib/texts.js";
import { ownZone } from "../lib/zones.js";
import { act } from "./actions.js";
import { button, field } from "./controls.js";
import { folded, Item } from "./layout.js";
import { dialog } from "./overlays.js";
import { askSecret, saveOne, zoneList } from "./settings_form.js";

const SYSTEMS = /** @type {const} */ (["android", "ios", "computer"]);

/** @param {Api["Step"]} step @param {() => void} onInstalled */
export const trust = ({ fingerprint }, onInstalled) =>
  dialog.set({
    title: t("first.certificate"),
    body: [
      h("p", { class: "dim" }, t("trust.why")),
      h(
        "ol",
        { class: "how-to" },
        h("li", null, h("a", { class: "button", href: "browser-ca.crt" }, t("trust.download"))),
        h(
          "li",
          null,
          t("trust.install"),
          SYSTEMS.map(system => folded(t(`trust.${system}`), h("p", null, t(`trust.${system}-steps`)))),
        ),
        h("li", null, t("first.compare"), div("", h("code", null, fingerprint?.replace(/(.{23}):/g, "$1 ")))),
      ),
    ],
    submit: t("first.installed"),
    onSubmit: onInstalled,
  });

export const chooseTimeZone = () =>
  dialog.set({
    title: t("first.time-zone"),
    body: [
      h("p", null, t("first.zone-help")),
      field(t("first.zone"), "zone", { defaultValue: ownZone(), list: "zones" }),
      zoneList(),
    ],
    async onSubmit({ zone }) {
      await saveOne({ name: "time_zone", value: zone });
      /** @type {Get<"/api/fleet">} */
      const fleet = await api("GET", "api/fleet");
      const names = fleet
        .filter(({ state, status }) => state === "ready" && !status.startsWith("off"))
        .map(({ name }) => name);
      if (names.length) await act("set_timezone", { machine: names.join(","), zone });
    },
  });

/** @param {string} machine */
async function backUpOn(machine) {
  await act("flow_setup_backup", { machine });
  dialog.set(null);
}

/** @param {string[]} path @param {string} text */
const leave = (path, text) => h("a", { class: "button", href: href(path), onClick: () => dialog.set(null) }, text);

function askForServer() {
  const example = h("p", null, h("code", null, "rest:https://USER:PASSWORD@example.org/muster"));
  askSecret(t("first.on-server"), t("first.server-address"), { name: "backup_repository" }, example);
}

/** It follows the checklist, since the disk may become ready while it is open. */
function Places() {
  const { machine: own, has_data_disk: hasDisk } = useFirstSteps().data?.find(({ name }) => name === "backup") ?? {};
  const others = (useFleet().data ?? []).filter(({ name, state }) => state === "ready" && name !== own);
  return h(
    "ul",
    { class: "items" },
    h(
      Item,
      { name: "machines", tone: "", title: t("first.on-pc"), detail: t("first.on-pc-detail") },
      others.length ? leave(["settings", "backup"], t("first.choose-pc")) : leave(["add-pc"], t("first.pc")),
    ),
    own &&
      h(
        Item,
        {
          name: "backups",
          tone: "",
          title: t("first.on-disk"),
          detail: t(hasDisk ? "first.on-disk-ready" : "first.on-disk-detail"),
        },
        hasDisk
          ? button(t("first.use-disk"), () => backUpOn(own), "primary")
          : leave(["machines", own, "disks"], t("first.choose-disk")),
      ),
    h(
      Item,
      { name: "external", tone: "", title: t("first.on-server"), detail: t("first.on-server-detail") },
      button(t("first.enter-address"), askForServer),
    ),
  );
}

export const chooseBackupPlace = () => dialog.set({ title: t("first.where"), body: h(Places, null) });
