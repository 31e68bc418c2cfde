// Browse and search an application's mounted folders; download, rename and delete their files.

import { messageOf } from "../api/http.js";
import { on } from "../api/socket.js";
import { div, h, useEffect, useState } from "../lib/dom.js";
import { bytes, moment, number, visible } from "../lib/format.js";
import { href, route } from "../lib/router.js";
import { Store, useStore } from "../lib/store.js";
import { label, t } from "../lib/texts.js";
import { act } from "./actions.js";
import { button, field, iconButton, search, select } from "./controls.js";
import { fileAddress, listFiles, sending, Upload } from "./file_upload.js";
import { card, loaded } from "./layout.js";
import { dialog, toast } from "./overlays.js";
import { table } from "./table.js";
import { FileBackButton } from "./volume_backups.js";

const PAGE = 100;
const TYPING_MS = 400;

/** The run that has deleted, renamed or restored a file last. */
const changedBy = new Store("");
on("run", ({ data: { id, deployment, state } }) => {
  if (
    /^((delete|rename)-file|restore-volume)$/.test(deployment ?? "") &&
    /^(completed|failed|crashed)$/i.test(state ?? "")
  )
    changedBy.set(`${id} ${state}`);
});

/** A name's bytes that are not UTF-8, read as Latin-1. See fleet/base/file_names.py. @param {string} path */
const readable = path => path.replace(/[\uef80-\uefff]/g, byte => String.fromCharCode(byte.charCodeAt(0) - 0xef00));

/** @param {string} name @param {Api["FileEntry"]} entry */
function changes(name, { service, path }) {
  const place = { name, path, ...(service && { service }) };
  const file = readable(path.slice(path.lastIndexOf("/") + 1));
  const rename = () =>
    dialog.set({
      title: t("files.rename", { file: visible(file) }),
      body: field(t("files.new-name"), "new_name", { defaultValue: file, pattern: "[^\\/]+", maxLength: 255 }),
      submit: label("action", "rename_file"),
      onSubmit: ({ new_name }) => act("rename_file", { ...place, new_name }),
    });
  const remove = () => act("delete_file", place).catch(error => toast(messageOf(error), "bad"));
  return div(
    "row",
    iconButton("rename", t("files.rename", { file: visible(file) }), rename),
    iconButton("delete", t("files.delete", { file: visible(file) }), remove),
  );
}

/** @param {number} offset @param {number} total @param {(offset: number) => void} turn */
function pages(offset, total, turn) {
  const starts = Array.from({ length: Math.ceil(total / PAGE) }, (_, page) => page * PAGE);
  const range = (/** @type {number} */ start) => `${number(start + 1)}–${number(Math.min(start + PAGE, total))}`;
  const options = starts.map(start => [String(start), range(start)]);
  return div(
    "card-foot",
    div(
      "row",
      select(t("files.page"), String(offset), options, value => turn(Number(value))),
      t("of", { total: number(total) }),
    ),
    offset + PAGE < total && button(t("files.next"), () => turn(offset + PAGE), "quiet"),
  );
}

/** Each listing is an SSH login, so it is read again only after a change.
 * @param {{name: string, service: string, mount: string, path: string}} props */
function Folder({ name, service, mount, path }) {
  const [listing, setListing] = useState(/** @type {Loaded<Get<"/api/application-files">>} */ ({}));
  const [{ typed, offset }, setView] = useState({ typed: "", offset: 0 });
  const [isIdle, change, wanted] = [!useStore(sending), useStore(changedBy), typed.trim()];
  useEffect(() => {
    if (!isIdle && listing.data) return;
    let isWanted = true;
    const read = () =>
      listFiles({ name, service, path, search: wanted, offset: String(offset), limit: String(PAGE) }).then(
        data => isWanted && (offset && offset >= data.total ? setView({ typed, offset: 0 }) : setListing({ data })),
        error => isWanted && setListing({ error: messageOf(error) }),
      );
    const timer = setTimeout(read, wanted ? TYPING_MS : 0);
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [isIdle, change, wanted, offset]);
  /** @param {Api["FileEntry"]} entry */
  function nameOf(entry) {
    const text = visible(readable(path ? entry.path.slice(path.replace(/\/+$/, "").length + 1) : entry.path));
    const place = { service: entry.service, path: entry.path };
    if (entry.kind === "folder")
      return h("a", { href: href(route.value.path, { ...place, mount: mount || entry.path }) }, `${text}/`);
    return entry.kind === "file" ? h("a", { href: fileAddress({ name, ...place }), download: "" }, text) : text;
  }
  const parent = path === mount ? undefined : { service, mount, path: path.slice(0, path.lastIndexOf("/")) };
  /** @typedef {import("./table.js").Column<Api["FileEntry"]>} Column */
  /** @type {Column} */
  const changed = { title: t("files.changed"), class: "fit optional", cell: row => moment(row.changed * 1000) };
  /** @type {Column[]} */
  const columns = path
    ? [
        {
          title: t("size"),
          class: "fit",
          cell: row => (row.kind === "file" ? bytes(row.size) : t(`files.${row.kind}`)),
        },
        changed,
        { title: "", class: "fit", cell: row => changes(name, row) },
      ]
    : [{ title: t("files.service"), cell: row => row.service }, changed];
  return card(
    path ? visible(readable(path)) : t("files.mounts"),
    [
      path &&
        div(
          "padded stack",
          search(t("files.search"), typed, text => setView({ typed: text, offset: 0 })),
        ),
      loaded(listing, ({ entries, total, is_partial }) => [
        is_partial && h("p", { class: "note warn" }, t("files.partly-searched")),
        table({
          rows: entries,
          rowKey: row => `${row.service} ${row.path}`,
          pageSize: PAGE,
          empty: t(wanted ? "no-matches" : "files.empty"),
          columns: [{ title: t("name"), class: "wraps", cell: nameOf }, ...columns],
        }),
        total > PAGE && pages(offset, total, next => setView({ typed, offset: next })),
        path && h(Upload, { name, service, path }),
      ]),
    ],
    h(FileBackButton, { name }),
    path && h("a", { href: href(route.value.path, parent) }, t("files.up")),
  );
}

/** @param {{name: string}} props */
export function ApplicationFiles({ name }) {
  const { service = "", path = "", mount = path } = useStore(route).query;
  return h(Folder, { key: `${name} ${service} ${path}`, name, service, mount, path });
}
