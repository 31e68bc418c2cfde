// Browse a volume's backups, search them for a file, and bring it back.

import { api, messageOf, path } from "../api/http.js";
import { control, div, h, useEffect, useState } from "../lib/dom.js";
import { ago, bytes, dotted, moment, visible } from "../lib/format.js";
import { label, t } from "../lib/texts.js";
import { act, choice } from "./actions.js";
import { button, field } from "./controls.js";
import { errorNote, loaded, twoLines } from "./layout.js";
import { dialog } from "./overlays.js";
import { table } from "./table.js";

/** A deleted volume has no `machine`, unless a new one has its name.
 * @typedef {{volume: {name: string, machine: string, path: string}, backups: Api["StoredBackup"][]}} Props */
/** @typedef {Get<"/api/backups/{backup}/files">} Found */
/** A folder on the way to the open one. @typedef {{text: string, folder: string}} Step */

const TYPING_MS = 400;
// As in fleet/backups/choice.py.
const CLOCK_SKEW_MS = 600_000;

/** @param {string} at */
export const isFuture = at => new Date(at).getTime() > Date.now() + CLOCK_SKEW_MS;

/** @param {Api["StoredBackup"]} backup */
export function flawOf({ time, is_inconsistent: isInconsistent }) {
  if (isInconsistent) return t("backups.inconsistent");
  return isFuture(time) ? label("status", "future") : "";
}

/** @param {Props["backups"]} backups @param {string} [first] */
export const backupChoice = (backups, first) =>
  choice(
    t("backups.backup"),
    "backup",
    backups.map(each => [
      each.id,
      dotted(moment(each.time), flawOf(each) || ago(each.time), bytes(each.size), visible(each.machine)),
    ]),
    first,
  );

/** A search covers the subfolders and the older backups.
 * @param {string} backup @param {string} folder @param {string} search */
export const filesAddress = (backup, folder, search) =>
  path`api/backups/${backup}/files?path=${folder}&search=${search}&older=true`;

/** A backup never changes and is slow to read, so it is fetched once.
 * @param {string} backup @param {string} folder @param {string} search */
function useFolder(backup, folder, search) {
  const address = filesAddress(backup, folder, search);
  const [found, setFound] = useState(/** @type {Record<string, Loaded<Found>>} */ ({}));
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

/** @param {Props & {backup?: string, text?: string}} props */
function Files({ volume, backups, backup: first = backups[0].id, text = "" }) {
  const [backup, setBackup] = useState(first);
  const [trail, setTrail] = useState(/** @type {Step[]} */ ([{ text: volume.name, folder: "" }]));
  const [typed, setTyped] = useState(text);
  const [error, setError] = useState("");
  const search = typed.trim();
  /** @param {Step[]} steps */
  const open = steps => {
    setTrail(steps);
    setTyped("");
  };
  /** @param {Api["BackupEntry"]} entry */
  const restore = entry =>
    act("restore_volume", { volume: volume.name, source: volume.machine, backup: entry.backup, only: entry.path }).then(
      () => dialog.set(null),
      failure => setError(messageOf(failure)),
    );
  /** @param {Api["BackupEntry"]} entry @param {boolean} isWhole whether to show its whole path */
  function describe(entry, isWhole) {
    const name = visible(isWhole ? (entry.container_path ?? entry.path) : entry.path.replace(/.*\//s, ""));
    const time = backups.find(each => each.id === entry.backup)?.time;
    const from = search && t("backups.found-in", { time: moment(time) });
    if (entry.kind !== "folder") return twoLines(name, dotted(bytes(entry.size), from || moment(entry.changed_at)));
    const enter = () => {
      setBackup(entry.backup ?? backup);
      open([...trail, { text: name, folder: entry.path }]);
    };
    return [button(`${name}/`, enter, "quiet"), from && div("", h("small", null, from))];
  }
  /** @param {Found} found */
  function listing({ entries, count, mounted = [], elsewhere = {}, unsearched }) {
    const isTop = trail.length === 1 && mounted.length > 0;
    const own = { text: t("backups.own-folder"), folder: "" };
    return [
      table({
        rows: isTop ? mounted : entries,
        rowKey: row => row.path,
        empty: t(search ? "backups.no-match" : "backups.no-files"),
        columns: [
          { title: t("name"), class: "wraps", cell: row => describe(row, isTop || !!search) },
          { title: "", class: "fit", cell: row => volume.machine && button(t("backups.restore"), () => restore(row)) },
        ],
      }),
      isTop &&
        div(
          "row",
          button(own.text, () => open([...trail, own]), "quiet"),
        ),
      Object.entries(elsewhere).map(([folder, keeper]) =>
        h("small", null, t("backups.elsewhere", { path: visible(folder), keeper })),
      ),
      count > entries.length && h("small", null, t("backups.more-files", { count })),
      !!unsearched && h("small", null, t("backups.unsearched", { count: unsearched })),
    ];
  }
  return [
    field(t("backups.find"), "search", {
      required: false,
      value: typed,
      onInput: (/** @type {Event} */ event) => setTyped(control(event).value),
      // Enter would close the dialog.
      onKeyDown: (/** @type {KeyboardEvent} */ event) => event.key === "Enter" && event.preventDefault(),
    }),
    h(
      "div",
      { key: backup, onChange: event => setBackup(/** @type {HTMLSelectElement} */ (event.target).value) },
      backupChoice(backups, backup),
    ),
    div(
      "row",
      trail.map((step, at) => button(`${visible(step.text)}/`, () => open(trail.slice(0, at + 1)), "quiet")),
    ),
    errorNote(error),
    loaded(useFolder(backup, trail[trail.length - 1].folder, search), listing),
  ];
}

/** @param {Props & {backup?: string, text?: string}} props */
export function openFiles(props) {
  dialog.set({ title: t("backups.files-of", { volume: visible(props.volume.name) }), body: h(Files, props) });
}
