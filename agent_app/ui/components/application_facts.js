import { isOperator } from "../api/session.js";
import { div, h, span } from "../lib/dom.js";
import { bytes } from "../lib/format.js";
import { t } from "../lib/texts.js";
import { action } from "./actions.js";
import { link } from "./controls.js";
import { applicationLink, urlLink } from "./jobs.js";
import { Age, facts } from "./layout.js";
import { storeFact } from "./store.js";

/** @param {Api["ApplicationFacts"]} known */
const backup = ({ backup: state, backed_up_at: at, left_out = [] }) => [
  at && div("", link(["backups"], h(Age, { at }))),
  state !== "saved" && link(["backups"], t(`apps.backup-${state}`), `badge ${state === "failed" ? "bad" : "warn"}`),
  left_out.length > 0 && div("dim", t("compose-left-out", { paths: left_out.join(", ") })),
];

/** @param {Api["ApplicationFacts"]} known */
const images = ({ images: state, newer_images, images_error, images_checked_at: at }) => [
  span(state === "newer" ? "badge info" : state === "failed" ? "badge warn" : "", t(`apps.images-${state}`)),
  div("dim", newer_images.join(", ") || images_error),
  at && h("small", null, h(Age, { at, text: "apps.checked" })),
];

/** @param {Api["ApplicationFacts"]} known */
const wakeOffer = ({ machine, must_stay_off }) =>
  div(
    "note warn row",
    span("grow", t("apps.machine-off", { machine })),
    !must_stay_off && action("wake_machine", { machine }, "primary"),
  );

/** @param {Api["ApplicationFacts"]} known */
const undrainOffer = ({ machine }) =>
  div(
    "note warn row",
    span("grow", t("apps.machine-drained", { machine })),
    action("flow_drain_machine", { machine, back: true }, "primary", t("undrain")),
  );

/** @param {string} name */
const closedNote = name =>
  div(
    "note info row",
    span("grow", h("strong", null, t("gate.closed")), isOperator() && div("", t("gate.help"))),
    action("publish_job", { name }, "primary", t("gate.open")),
  );

/** Without a record in Muster's home, only the address is known. @param {ClusterJob} job */
export function applicationFacts(job) {
  const known = job.application;
  const reachable = known?.is_closed ? [] : (job.allocations ?? []);
  const ports = reachable.flatMap(each => Object.values(each.addresses ?? {}));
  const others = [...new Set(ports)].filter(each => !known?.plain_url.endsWith(each));
  const shown = `${others.slice(0, 6).join(", ")}${others.length > 6 ? " …" : ""}`;
  return div(
    "application",
    known && job.health === "machine_off" && wakeOffer(known),
    known && job.health === "machine_drained" && undrainOffer(known),
    known && job.health === "machine_busy" && div("note info", t("apps.machine-busy", { machine: known.machine })),
    known?.is_closed && closedNote(job.name),
    facts([
      [t("address"), applicationLink(job)],
      [t("apps.for-tvs"), urlLink(known?.plain_url)],
      [t("machine"), [known && link(["machines", known.machine], known.machine), div("dim", shown)]],
      [t("size"), bytes(known?.size_bytes)],
      [t("apps.backup"), known && backup(known)],
      [t("apps.images"), known && images(known)],
      ...(known?.store ? [storeFact(known.store, !!known.is_closed)] : []),
    ]),
    known?.is_in_laboratory &&
      known.url &&
      h("p", { class: "note info" }, t("app.in-laboratory"), " ", h("code", null, `muster job open ${job.name}`)),
  );
}
