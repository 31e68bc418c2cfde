// The last step of setting up backups: the recovery kit leaves Muster's computer.

import { callTool } from "../api/actions.js";
import { requested } from "../api/approvals.js";
import { api, download, messageOf, path } from "../api/http.js";
import { useConditions } from "../api/queries.js";
import { on } from "../api/socket.js";
import { h, span } from "../lib/dom.js";
import { t } from "../lib/texts.js";
import { button } from "./controls.js";
import { dialog, toast } from "./overlays.js";

const TOOL = "download_recovery_kit";

const STORED = "muster.requested";

/** The undecided approvals that this tab asked for, also before a reload. Other tabs download nothing. */
const ownRequests = new Set(sessionStorage.getItem(STORED)?.match(/\S+/g));
const store = () => sessionStorage.setItem(STORED, [...ownRequests].join(" "));
requested.subscribe(id => {
  ownRequests.add(id);
  store();
});

export const askForKit = () => callTool(TOOL, {});

/** A download onto Muster's own computer does not count. */
const askToMove = () =>
  dialog.set({
    title: t("kit.move"),
    body: h("p", null, t("kit.move-help")),
    submit: t("kit.moved"),
    onSubmit: () => api("POST", "api/backups/kit-kept"),
  });

/** @param {Api["Approval"]} approval */
async function follow({ id, state, tool }) {
  if (["open", "approved", "running"].includes(state) || !ownRequests.delete(id)) return;
  store();
  if (state !== "done" || tool !== TOOL) return;
  try {
    await download(path`api/recovery-kit/${id}`, "recovery_kit.json", "POST");
    /** @type {Get<"/api/backups">} */
    const { lacks_kit: isStillMissing } = await api("GET", "api/backups");
    if (isStillMissing) askToMove();
    else toast(t("backups.kit-saved"));
  } catch (error) {
    toast(messageOf(error), "bad");
  }
}

on("approval", ({ data }) => follow(data));
// An approval may have been given elsewhere while this tab was loading.
on("resync", () => {
  for (const id of ownRequests) api("GET", path`api/approvals/${id}`).then(follow, () => {});
});

/** Above every view, wherever the set-up began. Neither a mute nor a hidden checklist removes it. */
export function KitReminder() {
  const { attention = [], muted = [] } = useConditions().data ?? {};
  const missing = [...attention, ...muted].find(({ kind }) => kind === "kit_missing");
  if (!missing) return null;
  return h(
    "div",
    { id: "kit-reminder", class: "note warn row" },
    span("grow", t(missing.severity === "critical" ? "kit.reminder" : "standby.kit-reminder")),
    button(t("kit.take"), askForKit, "primary"),
  );
}
