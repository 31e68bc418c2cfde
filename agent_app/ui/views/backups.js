// Backups of Muster, of the volumes and of the cluster, with their restores and the recovery kit.

import { api, path } from "../api/http.js";
import { useBackupRuns, useBackups, useCluster, useJobs } from "../api/queries.js";
import { isOperator } from "../api/session.js";
import { action } from "../components/actions.js";
import { flawOf, isFuture } from "../components/backup_files.js";
import { button, Copyable, link } from "../components/controls.js";
import { Age, badge, card, empty, errorNote, heading, loaded, stat, twoLines, updated } from "../components/layout.js";
import { dialog } from "../components/overlays.js";
import { askForKit } from "../components/recovery_kit.js";
import { runTitle } from "../components/runs.js";
import { standbyCard } from "../components/standby.js";
import { table } from "../components/table.js";
import { backupsOf, deletedCard, filesButton, LinkedRestore, restoreButton } from "../components/volume_backups.js";
import { div, h, span } from "../lib/dom.js";
import { bytes, dotted, MISSING, moment, number, percent, visible } from "../lib/format.js";
import { label, t } from "../lib/texts.js";

/** @typedef {Get<"/api/backups">} State */
/** @typedef {State["volumes"][number]} VolumeRow */

const SETTINGS = ["settings", "backup"];
// As MAX_AGE in fleet/backups/problems.py.
const OLD_MS = 2 * 86_400_000;
const ROWS = 7;
// As MOUNT in fleet/machines/data_disk.py.
const DATA_DISK = "/srv/muster-disk";

/** @param {Maybe<string>} at */
const age = at => (at ? h(Age, { at }) : t("backups.never"));

/** @param {Maybe<string>} text @param {string} [before] */
const failure = (text, before) => errorNote(text && visible(`${before ?? ""} ${text.replaceAll("`", "")}`.trim()));

/** @param {Api["Outcome"]} outcome */
function result({ succeeded_at: at, failure: reason }, oldMs = OLD_MS) {
  if (reason) return badge("failed");
  if (!at) return null;
  if (isFuture(at)) return badge("future", "warn");
  return Date.now() - new Date(at).getTime() > oldMs ? badge("overdue", "warn") : badge("succeeded", "good");
}

/** @param {State} state */
function summary(state) {
  const { backup, check, second, listing, kit_downloaded_at: kit } = state;
  const stored = listing.read_at ? backupsOf(state, null).length : MISSING;
  return [
    div(
      "stats",
      stat(t("backups.newest"), age(backup.succeeded_at), result(backup)),
      second && stat(t("backups.copied"), age(second.succeeded_at), result(second)),
      stat(t("backups.checked"), age(check.succeeded_at), result(check, 4 * OLD_MS)),
      stat(
        t("backups.stored"),
        stored,
        listing.error
          ? badge("unreachable")
          : listing.free_bytes != null && t("backups.free", { size: bytes(listing.free_bytes) }),
      ),
      stat(t("backups.kit-downloaded"), age(kit), state.lacks_kit && t("backups.kit-needed")),
    ),
    failure(backup.failure, t("backups.failed")),
    failure(second?.failure, t("backups.second-failed")),
    state.absent?.map(name => h("p", { class: "note warn" }, t("backups.absent", { repository: visible(name) }))),
    listing.is_of_second && h("p", { class: "note warn" }, t("backups.of-second")),
    failure(check.failure, t("backups.check-failed")),
    backup.succeeded_at && !state.is_on_second_disk && h("p", { class: "note warn" }, t("backups.same-disk")),
  ];
}

/** @param {Children[]} items */
const bullets = items =>
  h(
    "ul",
    { class: "how-to" },
    items.map(item => item && h("li", null, item)),
  );

/** A volume's backup follows the home's, so it belongs to the newest one before it.
 * @param {State} state @param {Api["StoredBackup"]} backup */
function volumesWith(state, backup) {
  const homes = backupsOf(state, null);
  const isAfter = (/** @type {Api["StoredBackup"]} */ each) =>
    homes.find(home => new Date(home.time) <= new Date(each.time))?.id === backup.id;
  return state.listing.backups.filter(each => each.volume && isAfter(each)).map(each => each.volume?.split("/")[1]);
}

/** @param {State} state @param {Api["StoredBackup"]} backup */
async function showContents(state, backup) {
  /** @type {Get<"/api/backups/{backup}">} */
  const found = await api("GET", path`api/backups/${backup.id}`);
  const volumes = [...new Set(volumesWith(state, backup))].join(", ");
  dialog.set({
    title: t("backups.contents-of", { id: backup.id }),
    body: [
      h("p", { class: "dim" }, dotted(moment(backup.time), visible(backup.machine), `Muster ${visible(found.muster)}`)),
      h("h3", null, t("backups.included")),
      bullets([
        t("backups.has-files", { count: found.files }),
        t("backups.has-databases", { names: found.databases.map(name => label("backup-database", name)).join(", ") }),
        found.has_cluster && t("backups.has-cluster"),
        found.has_host_keys && t("backups.has-host-keys"),
        found.other_files.length > 0 && t("backups.has-other", { names: visible(found.other_files.join(", ")) }),
        volumes && t("backups.has-volumes", { names: visible(volumes) }),
      ]),
      h("h3", null, t("backups.left-out")),
      bullets([
        !found.has_cluster && t("backups.lacks-cluster"),
        [t("backups.lacks-home"), " ", h("small", null, found.left_out.join(", "))],
        t("backups.lacks-models"),
        t("backups.lacks-machines"),
      ]),
      h("p", null, t("backups.restore-this")),
      h(Copyable, { text: `${state.is_control_node ? "sudo " : ""}muster backup restore --backup ${backup.id}` }),
    ],
  });
}

/** @param {State} state */
function stored(state) {
  const { error, read_at: at } = state.listing;
  return card(
    t("backups.of-muster"),
    [
      error && div("padded", failure(error)),
      (at || !error) &&
        table({
          rows: backupsOf(state, null),
          rowKey: row => row.id,
          pageSize: ROWS,
          empty: t(at ? "backups.none-yet" : "backups.reading"),
          columns: [
            {
              title: t("backups.time"),
              cell: row => twoLines(moment(row.time), flawOf(row) || h(Age, { at: row.time })),
            },
            { title: t("backups.id"), class: "optional", cell: row => h("code", null, row.id) },
            { title: "", class: "fit", cell: row => button(t("backups.contents"), () => showContents(state, row)) },
          ],
        }),
    ],
    at && h("small", null, h(Age, { at, text: "backups.read" })),
    isOperator() && button(t("backups.read-again"), () => api("POST", "api/backups/refresh"), "quiet"),
  );
}

/** @param {State} state @param {VolumeRow} row */
function newest(state, row) {
  if (!row.is_wanted) return t("backups.excluded");
  const [backup] = backupsOf(state, row.id);
  const { pause_seconds: pause, changed_meanwhile: changed } = row.latest;
  const facts = dotted(
    bytes(backup?.size),
    backup?.files == null ? "" : t("backups.file-count", { count: backup.files }),
    pause == null ? "" : t("backups.paused", { time: number(pause, "s") }),
    changed && t("backups.no-instant", { path: changed }),
  );
  return [div("row", age(row.succeeded_at), result(row)), h("small", null, visible(row.failure ?? facts))];
}

/** @param {VolumeRow} row */
const verified = ({ latest: { verified_at: at, verified_share: share, damage } }) => [
  div("row", age(at), damage && badge("failed")),
  share != null && h("small", null, t("backups.share-read", { share: percent(100 * share) })),
];

/** @param {{state: State}} props */
function Volumes({ state }) {
  const applications = useJobs()
    .data?.filter(job => job.is_application)
    .map(job => job.name);
  /** @param {VolumeRow} row */
  const restore = row =>
    restoreButton(state, row, applications?.includes(row.volume.name) ? undefined : t("plain.restore-volume"));
  return card(
    t("backups.volumes"),
    table({
      rows: state.volumes,
      rowKey: row => row.id,
      empty: [t("backups.no-volumes"), " ", link(["manual", "jobs"], t("nav.manual"))],
      columns: [
        {
          title: t("name"),
          class: "wraps",
          cell: ({ volume }) =>
            twoLines(visible(volume.name), [
              link(["machines", volume.machine], volume.machine),
              span("optional", ` · ${visible(volume.path)}`),
            ]),
        },
        { title: t("backups.newest"), cell: row => newest(state, row) },
        { title: t("backups.verified"), class: "optional", cell: verified },
        {
          title: t("backups.stored"),
          class: "optional",
          cell: row => (state.listing.read_at ? backupsOf(state, row.id).length : MISSING),
        },
        { title: "", class: "fit stacks", cell: row => div("row", filesButton(state, row), restore(row)) },
      ],
    }),
  );
}

/** @param {Api["MachineLoss"] | Api["DiskLoss"]} loss */
function lost(loss) {
  const { data, has_only_backups: hasOnlyBackups, lacks_kit: lacksKit, unsaved = [] } = loss;
  if (lacksKit) {
    const names = [...data.map(({ volume }) => volume), ...unsaved.map(({ source }) => source)];
    const what = names.map(name => (name ? visible(name) : t("backups.loss-home"))).join(", ");
    return div("", h("strong", null, t("backups.loss-kit", { what })));
  }
  const all = "disk" in loss ? "backups.loss-all-disk" : "backups.loss-all";
  const lines = data.map(({ volume, extent, since, standby }) => {
    const what = volume ? visible(volume) : t("backups.loss-home");
    if (since && standby) return div("", t("standby.loss", { machine: standby, time: moment(since) }));
    if (since) return div("", t("backups.loss-changes", { what, time: moment(since) }));
    return div("", h("strong", null, t(extent === "all" ? all : "backups.loss-unknown", { what })));
  });
  for (const { source, applications } of unsaved) {
    const words = { what: visible(source), names: applications.map(visible).join(", ") };
    lines.push(div("", h("strong", null, t("backups.loss-unsaved", words))));
  }
  if (hasOnlyBackups) lines.push(div("", t("backups.loss-backups")));
  return lines.length ? lines : t("backups.loss-none");
}

/** @param {string} disk */
const diskTitle = disk =>
  disk === "/"
    ? t("backups.loss-system-disk")
    : t(disk === DATA_DISK ? "backups.loss-data-disk" : "backups.loss-other-disk", { mount: visible(disk) });

/** @param {Api["MachineLoss"]} loss */
const lostWithDisks = loss => [lost(loss), loss.disks?.map(each => [h("h3", null, diskTitle(each.disk)), lost(each)])];

/** @param {State} state */
const losses = ({ losses: rows = [] }) =>
  rows.length > 0 &&
  card(t("backups.losses"), [
    table({
      rows: [...rows].sort((a, b) => b.data.length - a.data.length),
      rowKey: row => row.machine ?? "",
      pageSize: ROWS,
      empty: "",
      columns: [
        {
          title: t("settings.machine"),
          class: "wraps",
          cell: ({ machine }) => (machine ? link(["machines", machine], machine) : t("backups.loss-computer")),
        },
        { title: t("backups.loss"), class: "wraps", cell: lostWithDisks },
      ],
    }),
    div("card-foot", t("backups.loss-help")),
  ]);

/** @param {{state: State}} props */
function ClusterBackups({ state }) {
  const hasCluster = Boolean(useCluster().data?.members.length);
  if (!hasCluster && !state.cluster.length) return null;
  return card(
    t("backups.of-cluster"),
    [
      table({
        rows: state.cluster,
        rowKey: row => row.name,
        pageSize: ROWS,
        empty: t("backups.none-yet"),
        columns: [
          {
            title: t("backups.time"),
            cell: row => twoLines(moment(row.time), dotted(visible(row.name), bytes(row.size))),
          },
          {
            title: "",
            class: "fit",
            cell: row => hasCluster && action("restore_cluster", { backup: row.name }, "", t("backups.restore")),
          },
        ],
      }),
      div("card-foot", t("backups.cluster-help")),
    ],
    hasCluster && action("flow_backup_cluster", {}),
  );
}

/** @param {State} state */
const recovery = state =>
  card(
    t("backups.recovery"),
    div(
      "stack padded",
      state.repository && [
        h("p", null, t("backups.kit-help")),
        isOperator() && div("row", button(t("backups.kit-download"), askForKit, state.lacks_kit ? "primary" : "")),
      ],
      state.is_control_node && h("p", null, t(state.standby ? "standby.restore" : "backups.restore-stick")),
      h("p", null, t(state.is_control_node ? "backups.restore-node" : "backups.restore-muster")),
      h(Copyable, { text: `${state.is_control_node ? "sudo " : ""}muster backup restore recovery_kit.json` }),
      h("p", null, link(["manual", "backup"], t("nav.manual"))),
    ),
  );

function RecentRuns() {
  const runs = useBackupRuns();
  if (!runs.data?.length && !runs.error) return null;
  return card(
    t("backups.runs"),
    loaded(runs, rows =>
      table({
        rows,
        rowKey: run => run.id,
        empty: t("no-runs"),
        columns: [
          { title: t("what"), cell: run => twoLines(link(["runs", run.id], runTitle(run)), moment(run.started)) },
          { title: t("status"), class: "fit", cell: run => badge(run.state) },
        ],
      }),
    ),
  );
}

/** @param {State} state */
const notSetUp = state =>
  div(
    "card",
    empty(
      "backups",
      t(state.is_only_local ? "backups.only-local" : "backups.unset"),
      h("p", null, t("backups.unset-help")),
      isOperator() && link(SETTINGS, t("backups.set-up"), "button primary"),
    ),
  );

export function Backups() {
  const backups = useBackups();
  const { repository, is_busy: isBusy, backup } = backups.data ?? {};
  return [
    heading(
      [t("nav.backups"), isBusy && badge("running")],
      repository && [
        t("backups.where", { repository: visible(repository) }),
        " ",
        isOperator() && link(SETTINGS, t("backups.change")),
      ],
      updated(backups),
      repository && backup?.succeeded_at && action("flow_check_backup", {}),
      repository && action("flow_backup_home", {}, "primary", t("backups.now")),
    ),
    loaded(backups, state => [
      failure(state.problem),
      failure(state.setup_failure, t("backups.setup-failed")),
      h(LinkedRestore, { state }),
      (!state.repository || state.is_only_local) && notSetUp(state),
      state.repository && summary(state),
      (state.repository || state.volumes.length > 0) && h(Volumes, { state }),
      deletedCard(state),
      losses(state),
      div(
        "columns",
        (state.repository || state.cluster.length > 0) &&
          div("stack", state.repository && stored(state), h(RecentRuns, null)),
        div("stack", standbyCard(state), recovery(state), h(ClusterBackups, { state })),
      ),
    ]),
  ];
}
