import { isOperator } from "../api/session.js";
import { div, h, span } from "../lib/dom.js";
import { bytes } from "../lib/format.js";
import { has, t } from "../lib/texts.js";
import { action } from "./actions.js";
import { offers } from "./application_states.js";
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

/** @param {string} tone @param {Children} text @param {Children} [way] */
const note = (tone, text, way) => div(`note ${tone} row`, div("grow", text), way);

/** Why it does not run, with the way out. @param {ClusterJob} job */
function stateNotes(job) {
  const machine = job.application?.machine;
  const key = `apps.${job.health.replace("_", "-")}`;
  if (!has(key)) return null;
  const erase = { name: job.name, delete_data: true };
  return [
    note(offers(job, "replace") || offers(job, "undrain") ? "warn" : "info", t(key, { machine }), [
      offers(job, "wake") && action("wake_machine", { machine }, "primary"),
      offers(job, "undrain") && action("flow_drain_machine", { machine, back: true }, "primary", t("undrain")),
      offers(job, "delete_data") && action("remove_job", erase, "", t("apps.delete-data")),
    ]),
    isOperator() &&
      offers(job, "replace") &&
      note("", t("apps.if-dead", { machine }), action("replace_machine", { machine })),
  ];
}

/** @param {ClusterJob} job */
const closedNote = job =>
  note(
    "info",
    [h("strong", null, t("gate.closed")), isOperator() && div("", t("gate.help"))],
    action("publish_job", { name: job.name }, "primary", t("gate.open")),
  );

/** Without a record in Muster's home, only the address is known. @param {ClusterJob} job */
export function applicationFacts(job) {
  const known = job.application;
  const reachable = known?.is_closed ? [] : (job.allocations ?? []);
  const ports = reachable.flatMap(each => Object.values(each.addresses ?? {}));
  const others = [...new Set(ports)].filter(each => !known?.plain_url.endsWith(each));
  const shown = `${others.slice(0, 6).join(", ")}${others.length > 6 ? " …" : ""}`;
  const hasAddress = offers(job, "address");
  /** @type {([string, Children] | false)[]} */
  const rows = [
    hasAddress && [t("address"), applicationLink(job)],
    hasAddress && [t("apps.for-tvs"), urlLink(known?.plain_url)],
    [t("machine"), [known && link(["machines", known.machine], known.machine), div("dim", shown)]],
    [t("size"), bytes(known?.size_bytes)],
    [t("apps.backup"), known && backup(known)],
    hasAddress && [t("apps.images"), known && images(known)],
    hasAddress && !!known?.store && storeFact(known.store, !!known.is_closed, offers(job, "update")),
  ];
  return div(
    "application",
    stateNotes(job),
    known?.is_closed && offers(job, "publish") && closedNote(job),
    (known || hasAddress) && facts(rows.filter(each => !!each)),
    known?.is_in_laboratory &&
      known.url &&
      hasAddress &&
      h("p", { class: "note info" }, t("app.in-laboratory"), " ", h("code", null, `muster job open ${job.name}`)),
  );
}
