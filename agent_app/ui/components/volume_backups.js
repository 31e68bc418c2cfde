// Browse a volume's backups, and restore all or a part of one.

import { api, messageOf, path } from "../api/http.js";
import { useBackups, useCluster } from "../api/queries.js";
import { isOperator } from "../api/session.js";
import { control, div, h, useEffect, useState } from "../lib/dom.js";
import { ago, bytes, dotted, moment, visible } from "../lib/format.js";
import { route, setQuery } from "../lib/router.js";
import { useStore } from "../lib/store.js";
import { label, t } from "../lib/texts.js";
import { act, choice } from "./actions.js";
import { button, field } from "./controls.js";
import { errorNote, loaded, twoLines } from "./layout.js";
import { dialog } from "./overlays.js";
import { table } from "./table.js";

/** @typedef {Get<"/api/backups">} State */
/** @typedef {State["volumes"][number]} VolumeRow */
/** @typedef {{volume: VolumeRow["volume"], backups: Api["StoredBackup"][]}} Props */
/** @typedef {{backup?: string, only?: string}} Filled */

const TYPING_MS = 400;
// As in fleet/backup/choice.py.
const CLOCK_SKEW_MS = 600_000;

/** @param {string} at */
export const isFuture = at => new Date(at).getTime() > Date.now() + CLOCK_SKEW_MS;

/** @param {Api["StoredBackup"]} backup */
export function flawOf({ time, is_inconsistent: isInconsistent }) {
  if (isInconsistent) return t("backups.inconsistent");
  return isFuture(time) ? label("status", "future") : "";
}

/** @param {State} state @param {string | null} volume an id, or null for the home */
export const backupsOf = (state, volume) => state.listing.backups.filter(each => each.volume === volume);

/** @param {Props["backups"]} backups @param {string} [first] */
const backupChoice = (backups, first) =>
  choice(
    t("backups.backup"),
    "backup",
    backups.map(each => [
      each.id,
      dotted(moment(each.time), flawOf(each) || ago(each.time), bytes(each.size), visible(each.machine)),
    ]),
    first,
  );

/** @param {Props & Filled} props */
function RestoreForm({ volume, backups, backup, only }) {
  const members = useCluster().data?.members ?? [];
  const others = members.filter(each => each.is_alive && each.name !== volume.machine).map(({ name }) => [name, name]);
  const own = [volume.machine, t("backups.own-machine", { machine: volume.machine })];
  const isDead = members.some(each => each.name === volume.machine && !each.is_alive);
  return [
    h("p", null, t("backups.restore-help", { volume: visible(volume.name), machine: volume.machine })),
    backupChoice(backups, backup),
    field(t("backups.only"), "only", { required: false, defaultValue: only }),
    div("row", button(t("backups.files"), () => openFiles({ volume, backups }))),
    choice(t("backups.restore-on"), "machine", isDead ? [...others, own] : [own, ...others]),
    others.length > 0 && field(t("backups.other-folder"), "path", { required: false, placeholder: volume.path }),
  ];
}

/** @param {Props & Filled} props */
function openRestore(props) {
  const which = { volume: props.volume.name, source: props.volume.machine };
  dialog.set({
    title: label("action", "restore_volume"),
    body: h(RestoreForm, props),
    onSubmit: ({ backup, machine, path: folder, only }) =>
      act("restore_volume", { ...which, backup, machine, ...(folder && { path: folder }), ...(only && { only }) }),
  });
}

/** @param {State} state @param {VolumeRow} row */
export function restoreButton(state, { id, volume }, text = label("action", "restore_volume")) {
  const backups = backupsOf(state, id);
  return isOperator() && backups.length > 0 && button(text, () => openRestore({ volume, backups }));
}

/** Opens the form that a link of the tool `prepare_restore` describes. @param {{state: State}} props */
export function LinkedRestore({ state }) {
  const { restore, backup, only } = useStore(route).query;
  const volume = state.volumes.find(each => each.id === restore)?.volume;
  const backups = backupsOf(state, restore);
  const exists = !!volume && backups.some(each => each.id === backup);
  useEffect(() => {
    if (!exists || !isOperator()) return;
    openRestore({ volume, backups, backup, only });
    setQuery({ restore: "", backup: "", only: "" });
  }, [exists, restore, backup, only]);
  return restore && !exists && state.listing.read_at && errorNote(t("backups.link-outdated"));
}

/** A button for each volume of a machine, or for the one with this name.
 * @param {{machine: Maybe<string>, name: string}} props */
export function RestoreButtons({ machine, name }) {
  const state = useBackups().data;
  return state?.volumes
    .filter(({ volume }) => volume.machine === machine && (!name || volume.name === name))
    .map(row => restoreButton(state, row, t("backups.restore-named", { volume: visible(row.volume.name) })));
}

/** A backup never changes and is slow to read, so it is fetched once.
 * @param {string} backup @param {string} folder @param {string} search */
function useFolder(backup, folder, search) {
  const address = path`api/backups/${backup}/files?path=${folder}&search=${search}`;
  const [found, setFound] = useState(/** @type {Record<string, Loaded<Get<"/api/backups/{backup}/files">>>} */ ({}));
  useEffect(() => {
    if (found[address]?.data) return;
    const fetchIt = async () => {
      const result = await api("GET", address).then(
        data => ({ data }),
        error => ({ error: messageOf(error) }),
      );
      setFound(others => ({ ...others, [address]: result }));
    };
    const timer = setTimeout(fetchIt, search ? TYPING_MS : 0);
    return () => clearTimeout(timer);
  }, [address]);
  return found[address] ?? {};
}

/** @param {Props} props */
function Files({ volume, backups }) {
  const [backup, setBackup] = useState(backups[0].id);
  const [{ folder, search }, setPlace] = useState({ folder: "", search: "" });
  const [error, setError] = useState("");
  /** @param {string} text @param {string} target */
  const opens = (text, target) => button(`${visible(text)}/`, () => setPlace({ folder: target, search: "" }), "quiet");
  /** @param {string} only */
  const restore = only =>
    act("restore_volume", { volume: volume.name, source: volume.machine, backup, only }).then(
      () => dialog.set(null),
      failure => setError(messageOf(failure)),
    );
  /** @param {Api["BackupEntry"]} entry */
  const describe = ({ path: whole, kind, size, changed_at: at }) => {
    const name = whole.slice(whole.lastIndexOf("/") + 1);
    return kind === "folder" ? opens(name, whole) : twoLines(visible(name), dotted(bytes(size), moment(at)));
  };
  const parts = folder.split("/").filter(Boolean);
  return [
    h(
      "div",
      { onChange: event => setBackup(/** @type {HTMLSelectElement} */ (event.target).value) },
      backupChoice(backups),
    ),
    field(t("backups.find"), "search", {
      required: false,
      value: search,
      onInput: (/** @type {Event} */ event) => setPlace({ folder, search: control(event).value }),
      // Enter would close the dialog.
      onKeyDown: (/** @type {KeyboardEvent} */ event) => event.key === "Enter" && event.preventDefault(),
    }),
    div(
      "row",
      [volume.name, ...parts].map((name, depth) => opens(name, parts.slice(0, depth).join("/"))),
    ),
    errorNote(error),
    loaded(useFolder(backup, folder, search), ({ entries, count }) => [
      table({
        rows: entries,
        rowKey: row => row.path,
        empty: t("backups.no-files"),
        columns: [
          { title: t("name"), cell: describe },
          { title: "", class: "fit", cell: row => button(t("backups.restore"), () => restore(row.path)) },
        ],
      }),
      count > entries.length && h("small", null, t("backups.more-files", { count })),
    ]),
  ];
}

/** @param {Props} props */
function openFiles(props) {
  dialog.set({ title: t("backups.files-of", { volume: visible(props.volume.name) }), body: h(Files, props) });
}

/** @param {State} state @param {VolumeRow} row */
export function filesButton(state, { id, volume }) {
  const backups = backupsOf(state, id);
  return isOperator() && backups.length > 0 && button(t("backups.files"), () => openFiles({ volume, backups }));
}
