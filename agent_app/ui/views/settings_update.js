import { mutate, useResource } from "../api/resource.js";
import { action } from "../components/actions.js";
import { button, Copyable } from "../components/controls.js";
import { card, empty, facts, Item, loaded } from "../components/layout.js";
import { h, useLayoutEffect } from "../lib/dom.js";
import { moment } from "../lib/format.js";
import { t } from "../lib/texts.js";

/** @type {() => Loaded<Get<"/api/update">>} */
const useUpdates = () => useResource("api/update", 5);

/** @param {Api["Updates"]} updates */
function news({ can_update, status: { offer } }) {
  if (!can_update) return empty("settings", t("update.in-terminal"), h(Copyable, { text: "./muster self update" }));
  if (!offer) return empty("settings", t("update.unchecked"));
  if (!offer.count) return empty("check", t("update.none"), h("p", null, moment(offer.at)));
  const title = t("update.news", { count: offer.count, version: offer.commit?.slice(0, 7) });
  const detail = offer.news?.map(line => h("div", null, line));
  const item = h(Item, { name: "settings", tone: "info", title, detail }, action("update_muster", {}, "primary"));
  return h("ul", { class: "items" }, item);
}

/** @param {Api["Attempt"]} latest */
function outcome(latest) {
  const versions = { old: latest.old, new: latest.new };
  if (latest.outcome === "updated")
    return h(Item, { name: "check", tone: "good", title: t("update.updated", versions), detail: t("update.way-back") });
  if (latest.outcome === "rolled-back")
    return h(Item, { name: "check", tone: "info", title: t("update.rolled-back", versions), detail: null });
  if (latest.outcome === "failed")
    return h(Item, { name: "warning", tone: "bad", title: t("update.failed", versions), detail: latest.error });
  const detail = latest.obstacle || latest.error || t(latest.step === "wait" ? "update.waits" : "update.away");
  return h(Item, { name: "settings", tone: "info", title: t("update.running", versions), detail });
}

/** @param {Api["UpdateStatus"]} status */
const machines = ({ machines_error }) =>
  h(Item, {
    name: "warning",
    tone: "warn",
    title: t("update.machines-behind"),
    detail: machines_error ? `${machines_error} ${t("update.machines-again")}` : t("update.machines-running"),
  });

/** @type {string | undefined} */
let loadedVersion;

export function Update() {
  const updates = useUpdates();
  const latest = updates.data?.status.latest;
  const isRunning = latest?.outcome === "unfinished";
  const version = updates.data?.version;
  useLayoutEffect(() => {
    loadedVersion ??= version;
    if (version && version !== loadedVersion) location.reload(); // the page's own code has changed
  }, [version]);
  // While Muster restarts, failed requests are expected.
  return loaded(isRunning ? { data: updates.data } : updates, data => [
    card(
      t("update.title"),
      [
        facts([
          [t("update.version"), data.version],
          [t("update.source"), data.source],
        ]),
        !isRunning && news(data),
      ],
      data.can_update && !isRunning && button(t("update.check"), () => mutate("POST", "api/update/check")),
    ),
    latest &&
      card(
        t("update.latest"),
        h(
          "ul",
          { class: "items" },
          outcome(latest),
          !isRunning && data.status.machines_behind && machines(data.status),
        ),
        h("small", null, moment(latest.at)),
      ),
  ]);
}
