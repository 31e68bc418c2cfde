// Upload files to an application. One that fails does not stop the others, and the report names each.

import { ApiError, api, messageOf } from "../api/http.js";
import { control, div, h, span, useState } from "../lib/dom.js";
import { bytes, dotted, visible } from "../lib/format.js";
import { Store, useStore } from "../lib/store.js";
import { t } from "../lib/texts.js";
import { button, checkbox, field, pickFile } from "./controls.js";
import { errorNote } from "./layout.js";
import { toast } from "./overlays.js";

/** @typedef {{name: string, service: string, path: string}} Place */
/** @typedef {{stored: number, skipped: string[], failed: string[], left: string[]}} Report */

const NAMED = 20;

/** The running upload. It goes on while another view is open. */
export const sending = new Store(/** @type {{file: File, sent: number, request: XMLHttpRequest} | null} */ (null));
/** The last upload's report, with the folder that it belongs to. */
const reported = new Store(/** @type {(Report & {place: string}) | null} */ (null));
addEventListener("beforeunload", event => sending.value && event.preventDefault());

/** @param {Record<string, string>} query */
export const fileAddress = query => `api/application-file?${new URLSearchParams(query)}`;

/** @param {Record<string, string>} query @returns {Promise<Get<"/api/application-files">>} */
export const listFiles = query => api("GET", `api/application-files?${new URLSearchParams(query)}`);

/** Unlike fetch, this reports its progress. It is false if it was cancelled.
 * @param {string} address @param {File} file @returns {Promise<boolean>} */
const send = (address, file) =>
  new Promise((resolve, reject) => {
    const request = new XMLHttpRequest();
    request.open("PUT", address);
    request.responseType = "json";
    request.upload.onprogress = event => sending.set({ file, sent: event.loaded, request });
    request.onload = () =>
      request.status < 300 ? resolve(true) : reject(new ApiError(request.status, request.response));
    request.onerror = () => reject(new Error(t("files.cut-off", { file: file.name })));
    request.onabort = () => resolve(false);
    sending.set({ file, sent: 0, request });
    request.send(file);
  });

/** The agent refuses to replace these too, but a browser reads its answer only after it has sent everything.
 * @param {Place} place */
async function namesIn(place) {
  const names = new Set();
  for (let offset = 0, cut = true; cut;) {
    // A new folder has no listing. Any other error shows when a file is sent.
    const page = await listFiles({ ...place, offset: String(offset) }).catch(() => null);
    for (const { path } of page?.entries ?? []) names.add(path.slice(path.lastIndexOf("/") + 1));
    offset += page?.entries.length ?? 0;
    cut = Boolean(page?.cut && page.entries.length);
  }
  return names;
}

/** @param {File[]} files @param {Place} place @param {boolean} replace */
async function sendAll(files, place, replace) {
  const present = replace ? new Set() : await namesIn(place);
  /** @type {Report} */
  const report = { stored: 0, skipped: [], failed: [], left: [] };
  for (const file of files) {
    const address = fileAddress({ ...place, path: `${place.path}/${file.name}`, replace: String(replace) });
    try {
      if (present.has(file.name)) report.skipped.push(file.name);
      else if (!report.left.length && (await send(address, file))) report.stored++;
      else report.left.push(file.name);
    } catch (failure) {
      report.failed.push(`${visible(file.name)}: ${messageOf(failure)}`);
    }
  }
  return report;
}

/** @param {string[]} names */
const listed = names => ({
  count: names.length,
  files: visible(names.slice(0, NAMED).join(", ")) + (names.length > NAMED ? " …" : ""),
});

/** @param {Report} report */
const summary = ({ stored, skipped, failed, left }) =>
  dotted(
    t("files.stored", { count: stored }),
    skipped.length && t("files.skipped", { count: skipped.length }),
    failed.length + left.length && t("files.not-stored", { count: failed.length + left.length }),
  );

/** @param {Report} report */
const details = report => [
  h("p", { role: "status" }, summary(report)),
  report.skipped.length > 0 && h("p", { class: "note warn" }, t("files.exist", listed(report.skipped))),
  report.left.length > 0 && h("p", { class: "note warn" }, t("files.cancelled", listed(report.left))),
  report.failed.slice(0, NAMED).map(errorNote),
];

/** @param {Place} props */
export function Upload({ name, service, path }) {
  const [replace, setReplace] = useState(false);
  const [folder, setFolder] = useState("");
  const [isBusy, setBusy] = useState(false);
  const now = useStore(sending);
  const report = useStore(reported);
  const place = `${name} ${service} ${path}`;
  /** @param {Event} event */
  async function onChange(event) {
    const files = [...(control(event).files ?? [])];
    control(event).value = "";
    reported.set(null);
    setBusy(true);
    const made = await sendAll(
      files,
      { name, service, path: [path, folder.trim()].filter(Boolean).join("/") },
      replace,
    );
    reported.set({ ...made, place });
    toast(summary(made), made.failed.length ? "bad" : made.stored === files.length ? "good" : "info");
    sending.set(null);
    setBusy(false);
  }
  if (now)
    return div(
      "stack padded",
      div(
        "row",
        span("grow wraps", `${now.file.name}: ${bytes(now.sent)} / ${bytes(now.file.size)}`),
        button(t("cancel"), () => now.request.abort()),
      ),
      h("progress", { value: now.sent, max: now.file.size, "aria-label": now.file.name }),
    );
  if (isBusy) return div("padded dim", t("loading"));
  return div(
    "stack padded",
    report?.place === place && details(report),
    div(
      "row bottom",
      field(t("files.subfolder"), "folder", {
        required: false,
        value: folder,
        onInput: (/** @type {Event} */ event) => setFolder(control(event).value),
      }),
      button(t("files.upload"), () => pickFile("application-upload"), "primary"),
    ),
    checkbox(t("files.replace"), replace, setReplace),
    h("input", { id: "application-upload", type: "file", multiple: true, hidden: true, onChange }),
    h("small", null, t("files.help", { target: `${name}:${path}` })),
  );
}
