// What the owner must know while Muster runs on a computer that may be closed or switched off.

import { useStatus } from "../api/queries.js";
import { h } from "../lib/dom.js";
import { t } from "../lib/texts.js";
import { link } from "./controls.js";
import { facts } from "./layout.js";

/** Shown while a PC is being installed. */
export function KeepOpen() {
  const laptop = useStatus().data?.laptop;
  if (!laptop?.is_installing) return null;
  const { host, is_refused: isRefused } = laptop;
  return h(
    "p",
    { id: "keep-open", class: `note ${isRefused ? "warn" : "info"}` },
    t(isRefused ? "laptop.refused" : "laptop.installing", { host }),
  );
}

export function WhileClosed() {
  const host = useStatus().data?.laptop?.host;
  if (!host) return null;
  return h(
    "details",
    { id: "while-closed", class: "card disclosure" },
    h("summary", null, t("laptop.title", { host })),
    facts([
      [t("laptop.stops"), t("laptop.stops-detail")],
      [t("laptop.goes-on"), t("laptop.goes-on-detail")],
      [t("laptop.afterwards"), t("laptop.afterwards-detail")],
      [t("laptop.always"), link(["manual", "control-node"], t("laptop.always-detail"))],
    ]),
  );
}
