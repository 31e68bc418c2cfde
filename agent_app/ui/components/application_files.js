// Browse an application's mounted folders, and upload and download files.

import { ApiError, api, messageOf } from "../api/http.js";
import { control, div, h, span, useLayoutEffect, useState } from "../lib/dom.js";
import { bytes, moment, visible } from "../lib/format.js";
import { href, route } from "../lib/router.js";
import { Store, useStore } from "../lib/store.js";
import { t } from "../lib/texts.js";
import { button, checkbox, field, pickFile } from "./controls.js";
import { card, errorNote, loaded } from "./layout.js";
import { toast } from "./overlays.js";
import { table } from "./table.js";
import { FileBackButton } from "./volume_backups.js";

/** The running upload. It goes on while another view is open. */
const sending = new Store(/** @type {{file: File, sent: number, request: XMLHttpRequest} | null} */ (null));
addEventListener("beforeunload", event => sending.value && event.preventDefault());

/** @param {Record<string, string>} query */
const fileAddress = query => `api/application-file?${new URLSearchParams(query)}`;

/** Unlike fetch, this reports its progress. @param {string} address @param {File} file */
const send = (address, file) =>
  new Promise((resolve, reject) => {
    const request = new XMLHttpRequest();
    request.open("PUT", address);
    request.responseType = "json";
    request.upload.onprogress = event => sending.set({ file, sent: event.loaded, request });
    request.onload = () =>
      request.status < 300 ? resolve(null) : reject(new ApiError(request.status, request.response));
    request.onerror = request.onabort = () => reject(new Error(t("files.cut-off", { file: file.name })));
    sending.set({ file, sent: 0, request });
    request.send(file);
  });

/** @param {{name: string, service: string, path: string, entries: Api["FileEntry"][]}} props */
function Upload({ name, service, path, entries }) {
  const [replace, setReplace] = useState(false);
  const [folder, setFolder] = useState("");
  const [error, setError] = useState("");
  const now = useStore(sending);
  /** @param {Event} event */
  async function onChange(event) {
    const files = [...(control(event).files ?? [])];
    control(event).value = "";
    setError("");
    try {
      for (const file of files) {
        const target = [path, folder.trim(), file.name].filter(Boolean).join("/");
        // The agent refuses this too, but a browser reads the answer only after it has sent everything.
        if (!replace && entries.some(each => each.path === target))
          throw new Error(t("files.exists", { file: file.name }));
        await send(fileAddress({ name, service, path: target, replace: String(replace) }), file);
      }
      toast(t("files.uploaded"));
    } catch (failure) {
      setError(messageOf(failure));
      toast(t("files.not-uploaded"), "bad");
    }
    sending.set(null);
  }
  if (now)
    return div(
      "stack padded",
      div(
        "row",
        span("grow", `${now.file.name}: ${bytes(now.sent)} / ${bytes(now.file.size)}`),
        button(t("cancel"), () => now.request.abort()),
      ),
      h("progress", { value: now.sent, max: now.file.size, "aria-label": now.file.name }),
    );
  return div(
    "stack padded",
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
    errorNote(error),
  );
}

/** Each listing is an SSH login, so it is read again only around an upload.
 * @param {{name: string, service: string, mount: string, path: string}} props */
function Folder({ name, service, mount, path }) {
  const [listing, setListing] = useState(/** @type {Loaded<Get<"/api/application-files">>} */ ({}));
  const isIdle = !useStore(sending);
  useLayoutEffect(() => {
    if (isIdle || !listing.data)
      api("GET", `api/application-files?${new URLSearchParams({ name, service, path })}`).then(
        data => setListing({ data }),
        error => setListing({ error: messageOf(error) }),
      );
  }, [isIdle]);
  /** @param {Api["FileEntry"]} entry */
  function nameOf(entry) {
    const text = visible(path ? entry.path.slice(entry.path.lastIndexOf("/") + 1) : entry.path);
    const place = { service: entry.service, path: entry.path };
    if (entry.kind === "folder")
      return h("a", { href: href(route.value.path, { ...place, mount: mount || entry.path }) }, `${text}/`);
    return entry.kind === "file" ? h("a", { href: fileAddress({ name, ...place }), download: "" }, text) : text;
  }
  const parent = path === mount ? undefined : { service, mount, path: path.slice(0, path.lastIndexOf("/")) };
  return card(
    path ? visible(path) : t("files.mounts"),
    loaded(listing, ({ entries, cut }) => [
      table({
        rows: entries.toSorted((a, b) => Number(b.kind === "folder") - Number(a.kind === "folder")),
        rowKey: row => `${row.service} ${row.path}`,
        empty: t("files.empty"),
        columns: [
          { title: t("name"), cell: nameOf },
          path
            ? { title: t("size"), cell: row => (row.kind === "file" ? bytes(row.size) : t(`files.${row.kind}`)) }
            : { title: t("files.service"), cell: row => row.service },
          { title: t("files.changed"), class: "optional", cell: row => moment(row.changed * 1000) },
        ],
      }),
      cut && h("p", { class: "note warn" }, t("files.too-many", { count: entries.length })),
      path && h(Upload, { name, service, path, entries }),
    ]),
    h(FileBackButton, { name }),
    path && h("a", { href: href(route.value.path, parent) }, t("files.up")),
  );
}

/** @param {{name: string}} props */
export function ApplicationFiles({ name }) {
  const { service = "", path = "", mount = path } = useStore(route).query;
  return h(Folder, { key: `${name} ${service} ${path}`, name, service, mount, path });
}
