// The buttons at the top of an application's page. application_states.js says which it has.

import { useBackups, useCluster } from "../api/queries.js";
import { div, h } from "../lib/dom.js";
import { label, t } from "../lib/texts.js";
import { act, action, choice } from "./actions.js";
import { offers } from "./application_states.js";
import { button, link } from "./controls.js";
import { ApplicationOperations } from "./operations.js";
import { dialog } from "./overlays.js";
import { storeUpdateLink } from "./store.js";
import { RestoreButtons } from "./volume_backups.js";

/** @type {[import("./application_states.js").Offer, ToolName][]} */
const TOOLS = [
  ["start", "start_job"],
  ["stop", "flow_stop_expert"],
  ["restart", "flow_restart_job"],
  ["update", "update_job"],
  ["roll_back", "flow_roll_back_expert"],
  ["remove", "remove_job"],
];

/** @param {{name: string, machine: string}} props */
function BackUp({ name, machine }) {
  const backups = useBackups().data;
  const text = label("action", "backup-volume");
  return backups && !backups.repository
    ? link(["settings", "backup"], text, "button")
    : action("backup_volume_as_is", { volume: name, source: machine, as_is: false }, "", text);
}

/** @param {{name: string, machine: string}} props */
function Move({ name, machine }) {
  const others = useCluster().data?.members.filter(each => each.is_alive && each.name !== machine);
  const volume = { volume: name, source: machine };
  /** @param {string[][]} machines */
  const openMove = machines =>
    dialog.set({
      title: t("app.move-title", { name }),
      body: machines.length
        ? [h("p", null, t("app.move-help")), choice(t("app.move-to"), "machine", machines)]
        : h("p", null, t("app.move-nowhere")),
      onSubmit: machines.length ? fields => act("move_volume", { ...volume, machine: fields.machine }) : undefined,
    });
  return others && button(label("action", "move-volume"), () => openMove(others.map(each => [each.name, each.name])));
}

/** @param {ClusterJob} job */
export function applicationActions(job) {
  const { name, application: known } = job;
  // The store's newer version is the update that matters. It also gets the newest images.
  const review = offers(job, "update") && storeUpdateLink(known?.store, t("apps.update"));
  const offered = TOOLS.filter(([offer]) => offers(job, offer) && !(review && offer === "update"));
  const place = known && { name, machine: known.machine };
  const data = place && [
    offers(job, "back_up") && h(BackUp, place),
    offers(job, "move") && h(Move, place),
    offers(job, "restore") && h(RestoreButtons, place),
  ];
  return [
    review,
    h(
      ApplicationOperations,
      { name, offered: offered.map(([, tool]) => tool) },
      data?.some(Boolean) && div("joined", data),
    ),
  ];
}
