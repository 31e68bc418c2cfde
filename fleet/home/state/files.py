"""Every file in Muster's home, declared once.

Backups, restores, rollbacks, `doctor`, `backup check` and docs/reference/stored-files.md follow
from this. `tables.py` declares the tables of the databases.
"""

from dataclasses import dataclass
from enum import StrEnum
from fnmatch import fnmatchcase
from pathlib import Path, PurePath
from typing import Any, Literal

from fleet.home.state.formats import (
    ANY,
    API_KEY,
    LINE,
    MARKER,
    OBJECT,
    OBJECTS,
    PEM,
    TEXT,
    UUID,
    UUIDS,
    VERSION,
    Format,
    json_of,
    model,
    read_by,
    text,
    yaml_of,
)

Remedy = Literal[
    "restore",
    "database",
    "choose",
    "delete",
    "take-over",
    "kit",
    "outcomes",
    "repeat",
    "stick",
    "reboot",
]
SNAPSHOTS = Path("agent/snapshots")


class Kind(StrEnum):
    """A file's class. It is ACCESS if it lets anybody in, or names where data may be sent.

    The newest version of such a file wins in a restore too.
    """

    ACCESS = "access"
    FACT = "fact"
    CHOICE = "choice"
    JOURNAL = "journal"
    HISTORY = "history"
    CACHE = "cache"
    LOG = "log"
    WORK = "work"

    @property
    def is_saved(self) -> bool:
        """Whether backups and moves include it. A restore leaves the rest in place."""
        return self not in {Kind.JOURNAL, Kind.WORK}

    @property
    def is_kept(self) -> bool:
        """Whether a rollback keeps its changes since the update."""
        return self in {Kind.ACCESS, Kind.FACT, Kind.CHOICE}


@dataclass(frozen=True)
class StoredFile:
    """`paths` are glob patterns, separated by spaces. A folder's pattern covers its contents.

    `is_deletable`: its absence has a meaning, so a rollback does not bring it back.
    `may_be_empty`: the owner or a release may have left it empty, so that only causes a warning.
    `database`: a rollback keeps the file if it keeps that database.
    `remedy` names a message `stored-remedy-…`.
    `goes_when_empty`: Muster deletes it with its last entry, so a restore takes that for a version.
    `withdraw`, as `module:function`, removes all access from an older copy, when a rollback finds
    the present file damaged. Without it, that copy is deleted.
    """

    paths: str
    kind: Kind
    format: Format
    holds: str
    is_deletable: bool = False
    may_be_empty: bool = False
    remedy: Remedy = "restore"
    database: Literal["registry", "prefect", "agent"] | None = None
    goes_when_empty: bool = False
    withdraw: str | None = None

    @property
    def patterns(self) -> list[str]:
        return self.paths.split()


def _choice(paths: str, form: Format, holds: str, *, may_be_empty: bool = False) -> StoredFile:
    return StoredFile(
        paths,
        Kind.CHOICE,
        form,
        holds,
        is_deletable=True,
        may_be_empty=may_be_empty,
        remedy="choose",
    )


def _access(paths: str, form: Format, holds: str, **more: Any) -> StoredFile:
    """The owner's choice of who gets in, or of where data may go."""
    return StoredFile(paths, Kind.ACCESS, form, holds, is_deletable=True, remedy="choose", **more)


def _database(path: str, holds: str) -> StoredFile:
    pages = read_by("SQLite", "fleet.home.state.checks:whole_pages")
    return StoredFile(path, Kind.HISTORY, pages, holds, remedy="database")


def _marker(paths: str, holds: str) -> StoredFile:
    return StoredFile(paths, Kind.FACT, MARKER, holds, is_deletable=True)


# The first match counts.
FILES = (
    StoredFile("ca/ca.crt ca/ca.key", Kind.FACT, PEM, "Muster's CA"),
    StoredFile(
        "ca/*.crt ca/*.key ca/domain.pem ca/applications/*.crt ca/applications/*.key",
        Kind.FACT,
        PEM,
        "the certificates of the page and the applications",
        is_deletable=True,
        remedy="delete",
    ),
    StoredFile("ca/acme", Kind.FACT, ANY, "lego's account and certificates", is_deletable=True),
    StoredFile("keys/operator_ed25519 keys/backup_ed25519", Kind.FACT, PEM, "Muster's SSH keys"),
    StoredFile(
        "keys/*.pub",
        Kind.FACT,
        read_by("OpenSSH", "fleet.home.state.checks:public_key"),
        "their public halves",
        remedy="delete",
    ),
    StoredFile(
        "keys/agent_chat_key keys/agent_operator_key",
        Kind.ACCESS,
        API_KEY,
        "the home's own API keys",
        remedy="delete",
    ),
    StoredFile(
        "keys/prefect_password", Kind.ACCESS, API_KEY, "Prefect's password", remedy="delete"
    ),
    StoredFile("keys/cluster_experts", Kind.FACT, API_KEY, "the key of the cluster's models"),
    StoredFile(
        "keys/backup_key", Kind.FACT, text("hex", "[0-9a-fA-F]{64}"), "seals cluster snapshots"
    ),
    StoredFile("keys/frozen_mirror.asc", Kind.FACT, PEM, "signs the frozen mirror"),
    StoredFile(
        "cluster/ca.crt cluster/ca.key",
        Kind.ACCESS,
        PEM,
        "the cluster's CA, with the revoked members",
    ),
    StoredFile("cluster/*.gossip", Kind.FACT, text("Base64", r"[\w+/]{43}="), "gossip keys"),
    StoredFile("cluster/*.token", Kind.FACT, UUID, "management tokens"),
    StoredFile("cluster/*/node.token", Kind.FACT, UUID, "a member's token"),
    StoredFile(
        "cluster/*/node.crt cluster/*/node.key",
        Kind.FACT,
        PEM,
        "a member's certificate",
        remedy="delete",
    ),
    StoredFile("cluster/*.version", Kind.FACT, VERSION, "what new members install"),
    StoredFile(
        "cluster/*.pending",
        Kind.FACT,
        UUIDS,
        "an unfinished restore of the cluster",
        is_deletable=True,
        may_be_empty=True,
        remedy="repeat",
    ),
    StoredFile(
        "cluster/*.upgrade",
        Kind.FACT,
        VERSION,
        "the version that an upgrade installs",
        is_deletable=True,
        remedy="delete",
    ),
    StoredFile(
        "cluster/*.volumes",
        Kind.FACT,
        model("fleet.cluster.volumes:Folder", dict),
        "the volumes that a machine has",
    ),
    StoredFile(
        "cluster/*.added",
        Kind.FACT,
        json_of("JSON object", dict[str, dict[str, str]]),
        "the volumes from `volume add`",
    ),
    StoredFile(
        "cluster/volume-moves.json",
        Kind.FACT,
        model("fleet.cluster.volumes:Volume", list),
        "moved volumes",
    ),
    StoredFile("cluster/experts.json", Kind.FACT, OBJECT, "placed models", is_deletable=True),
    StoredFile(
        "cluster/model-trials.json",
        Kind.FACT,
        model("fleet.models.trials:Trial", list),
        "the models' measured speeds, and which of them the agent may use",
        is_deletable=True,
        remedy="delete",
    ),
    StoredFile(
        "cluster/model-offers.json",
        Kind.FACT,
        model("fleet.models.offer:Told"),
        "better models that were announced",
        is_deletable=True,
    ),
    StoredFile(
        "cluster/bootstrap-model",
        Kind.FACT,
        text("text", "(started|done)( .*)?"),
        "whether a control node's model was placed",
        is_deletable=True,
        remedy="delete",
    ),
    StoredFile("backups cluster/*.backup", Kind.FACT, ANY, "cluster snapshots", is_deletable=True),
    StoredFile(
        "cluster/rebuilds",
        Kind.FACT,
        text("number", "[0-9]+"),
        "how often the only server was replaced",
    ),
    StoredFile(
        "cluster/*/replacement.json",
        Kind.FACT,
        model("fleet.backups.replacement:Record"),
        "a replaced member's volumes, and an unfinished rebuild",
        is_deletable=True,
    ),
    _marker("cluster/formed", "there is a cluster"),
    _marker("cluster/*/given-up", "a server that `recover` gave up"),
    _marker("drained", "drained machines"),
    _marker("stale-addresses", "machines that still have old addresses"),
    _marker("watchers", "the member that reports a dead control node, and former ones"),
    _marker("former-standbys", "former standbys that still have their copy"),
    _marker("jobs/names", "the names of deployed jobs"),
    StoredFile(
        "jobs/applications/*.json",
        Kind.FACT,
        model("fleet.applications.records:Record"),
        "deployed applications",
        is_deletable=True,
    ),
    StoredFile(
        "jobs/secrets/*.json",
        Kind.FACT,
        model("fleet.cluster.jobs.secrets:Secrets"),
        "jobs' secret variables",
    ),
    StoredFile("jobs/stopped/*.json", Kind.FACT, OBJECT, "stopped jobs", is_deletable=True),
    StoredFile(
        "recovery_kit.json",
        Kind.FACT,
        read_by("`fleet.backups.repository:Repository`", "fleet.backups.repository:read_kit"),
        "the recovery kit",
        is_deletable=True,
        remedy="kit",
    ),
    StoredFile(
        "home-id.json",
        Kind.FACT,
        model("fleet.backups.status:_HomeId"),
        "the home's id in backups",
        remedy="delete",
    ),
    StoredFile(
        "backup.json",
        Kind.FACT,
        model("fleet.backups.status:Status"),
        "the latest backup and check",
        remedy="delete",
    ),
    StoredFile(
        "volume-backups.json",
        Kind.FACT,
        model("fleet.backups.volume_status:Latest", dict),
        "the volumes' latest backups",
        remedy="outcomes",
    ),
    StoredFile(
        "kit-download.json",
        Kind.FACT,
        model("fleet.backups.kit_copy:KitDownload"),
        "the last recovery kit that has left this computer",
        remedy="delete",
    ),
    StoredFile(
        "takeover.json",
        Kind.FACT,
        model("fleet.cluster.standby:Takeover"),
        "the standby's last takeover",
        is_deletable=True,
        remedy="delete",
    ),
    StoredFile(
        "stick.version", Kind.FACT, LINE, "the boot assets of the newest stick", remedy="stick"
    ),
    StoredFile(
        "owed-handlers/*.json",
        Kind.FACT,
        OBJECT,
        "Ansible handlers still to run",
        is_deletable=True,
        remedy="reboot",
    ),
    StoredFile("owed-handlers/*.[0-9]*", Kind.CACHE, ANY, "such a file while it is written"),
    StoredFile("agent/audit-outbox.jsonl", Kind.FACT, TEXT, "audit reports that wait"),
    StoredFile("agent/audit-outbox.used", Kind.HISTORY, MARKER, "an empty outbox means damage"),
    _access(
        "settings.json",
        read_by("JSON object", "fleet.home.state.checks:settings"),
        "settings, with the addresses for notifications and backups",
        withdraw="fleet.home.editable.addresses:remove_all",
    ),
    _access(
        "owner_keys.pub",
        read_by("OpenSSH", "fleet.home.state.checks:public_keys"),
        "your SSH keys",
        may_be_empty=True,
        goes_when_empty=True,
    ),
    _access(
        "agent/keys.json",
        model("fleet.home.keys:_KeyFile"),
        "named keys and their roles",
        withdraw="fleet.home.keys:revoke_all",
    ),
    _access("agent/servers.json", OBJECTS, "connected model servers"),
    _access(
        "agent/connections.json",
        model("fleet.home.connections:Connection", list),
        "connected calendars, Home Assistant and people's phones",
    ),
    _access(
        "rooms.json",
        model("fleet.rooms.records:Room", list),
        "the rooms with a voice",
        withdraw="fleet.rooms.records:mute_all",
    ),
    _access(
        "cluster/signing-keys",
        text("fingerprints", r"([0-9A-F]{40}([0-9A-F]{24})?\s*)+"),
        "the signing keys of HashiCorp that you approved",
    ),
    _access(
        "standby.json",
        model("fleet.cluster.standby:Choice"),
        "the standby control node, which gets a copy of the home",
        goes_when_empty=True,
    ),
    _choice(
        "secrets.y*ml secrets.y*ml.txt",
        yaml_of(dict | None),
        "secret Ansible variables",
        may_be_empty=True,
    ),
    _choice(
        "models.y*ml models.y*ml.txt",
        yaml_of(dict | list | None),
        "your own models",
        may_be_empty=True,
    ),
    _choice("agent/examples.json", OBJECT, "sentences learnt from your choices"),
    _choice("assets/pins.json", OBJECTS, "accepted unsigned installer packages"),
    _choice("expert-model vision-model", LINE, "this host's chosen models"),
    _choice("cluster/model-pool", text("text", "yes|no"), "whether machines may pool a model"),
    _choice("cluster/servers", text("number", "[0-9]+"), "how many servers you want"),
    _choice(
        "cluster/model-choices.json",
        model("fleet.models.choices:ModelChoice", dict),
        "each machine's chosen model",
    ),
    StoredFile(
        "term.json",
        Kind.JOURNAL,
        model("fleet.home.active:Standing"),
        "whether this copy of the home is the active Muster",
        remedy="take-over",
    ),
    StoredFile(
        "backup-work/move.json",
        Kind.JOURNAL,
        model("fleet.backups.control_node_move:Move"),
        "a move to a control node",
        remedy="take-over",
    ),
    _database("registry.db", "machines, tokens, readings and the audit log"),
    _database("prefect/prefect.db", "runs and schedules"),
    _database("agent/agent.db", "conversations, approvals, lists, reminders and sign-ins"),
    StoredFile("*.db-* agent/*.db-* prefect/*.db-*", Kind.HISTORY, ANY, "SQLite's journals"),
    StoredFile(
        "registry.db.[0-9]* prefect/prefect.db.*",
        Kind.HISTORY,
        ANY,
        "copies and notes of migrations",
    ),
    StoredFile("prefect/storage", Kind.HISTORY, ANY, "the results of tasks", database="prefect"),
    StoredFile("agent/drawer", Kind.HISTORY, ANY, "the files of kept letters", database="agent"),
    StoredFile("agent/workspaces", Kind.HISTORY, ANY, "conversations' files", database="agent"),
    StoredFile(
        "agent/set-aside",
        Kind.HISTORY,
        ANY,
        "what a rollback's older version cannot hold, until the next update",
        database="agent",
    ),
    StoredFile(
        "agent/snapshots agent/debug",
        Kind.HISTORY,
        ANY,
        "copies of everybody's conversations",
        database="agent",
    ),
    StoredFile(
        "jobs/approved/*.json jobs/drafts/*.json",
        Kind.HISTORY,
        model("fleet.applications.job_files:JobFile"),
        "approved job files, and the page's drafts",
        database="prefect",
        remedy="choose",
    ),
    StoredFile(
        "jobs/versions/*.json",
        Kind.HISTORY,
        model("fleet.applications.versions:Journal"),
        "what each deployment of an application changed",
        remedy="delete",
        database="registry",
    ),
    StoredFile(
        "jobs/history/*.json",
        Kind.HISTORY,
        model("fleet.applications.job_history:Record"),
        "the ends of jobs' logs",
        remedy="delete",
        database="registry",
    ),
    StoredFile(
        "installs",
        Kind.HISTORY,
        ANY,
        "the logs of installations",
        database="registry",
    ),
    StoredFile(
        "TODO.md",
        Kind.HISTORY,
        TEXT,
        "failures that need you",
        may_be_empty=True,
        database="prefect",
    ),
    StoredFile(
        "hub-downloads legacy-downloads",
        Kind.HISTORY,
        MARKER,
        "whether the home predates the setting `offline`",
    ),
    StoredFile(
        "inventory known_hosts",
        Kind.CACHE,
        ANY,
        "the registry's view for Ansible and SSH",
        database="registry",
    ),
    StoredFile(
        "cluster/*/pinned cluster/*/etc-copied cluster/*/volumes-recorded cluster/*/dns-* "
        "cluster/*/catalog-pruned cluster/*/role-*",
        Kind.CACHE,
        MARKER,
        "the changes of roles that a member has",
    ),
    StoredFile("cluster/*/runner", Kind.CACHE, TEXT, "the digest of a member's runner"),
    StoredFile(
        "cluster/*/*.offer",
        Kind.CACHE,
        OBJECT,
        "the versions that a member can install",
        remedy="repeat",
    ),
    StoredFile("jobs/checks.json", Kind.CACHE, OBJECT, "applications' sizes and newer images"),
    StoredFile("cluster/failed-repairs.json", Kind.CACHE, OBJECTS, "repairs that failed"),
    StoredFile(
        "prefect/paused.json",
        Kind.CACHE,
        OBJECT,
        "the schedules that Muster has paused",
        database="prefect",
        remedy="delete",
    ),
    StoredFile("prefect/*.toml prefect/.*", Kind.CACHE, ANY, "Prefect's own notes"),
    StoredFile(".ansible", Kind.CACHE, ANY, "Ansible's sockets and temporary files"),
    StoredFile("agent/memory", Kind.CACHE, ANY, "which search libraries work here"),
    StoredFile(
        "expert.json vision.json",
        Kind.CACHE,
        ANY,
        "the local model server's status",
        remedy="delete",
    ),
    StoredFile("version", Kind.CACHE, TEXT, "the version that last ran"),
    StoredFile("todo-told-until", Kind.CACHE, TEXT, "how far `TODO.md` goes", database="prefect"),
    StoredFile("agent/*.lock ca/.lock cluster/.lock keys/*.lock", Kind.CACHE, MARKER, "locks"),
    StoredFile("logs", Kind.LOG, TEXT, "the logs of Muster's processes"),
    StoredFile("assets", Kind.WORK, ANY, "boot files and the frozen mirror"),
    StoredFile("store", Kind.WORK, ANY, "the last copy of the application store, and its icons"),
    StoredFile("agent/calendars", Kind.WORK, ANY, "the local copies of calendars"),
    StoredFile("lab", Kind.WORK, ANY, "the laboratory's disks", remedy="repeat"),
    StoredFile("pxe", Kind.WORK, ANY, "the boot servers' working files"),
    StoredFile("prefect/ui", Kind.WORK, ANY, "Prefect's page, copied for each version"),
    StoredFile(
        "run runs tmp",
        Kind.WORK,
        ANY,
        "the files of running processes and playbooks",
        remedy="delete",
    ),
    StoredFile("lost+found", Kind.WORK, ANY, "the file system's own, if the home is a whole disk"),
    StoredFile("locks *.lock", Kind.WORK, MARKER, "locks"),
    StoredFile("backup-work", Kind.WORK, ANY, "a backup or restore in progress"),
    StoredFile("backup-wanted", Kind.WORK, ANY, "its time is that of the last wish for a backup"),
    StoredFile("console.json", Kind.WORK, ANY, "when the control node's screen may give a link"),
    StoredFile("before-update", Kind.WORK, ANY, "what a rollback restores"),
    StoredFile("before-restore-*", Kind.WORK, ANY, "what a restore replaced"),
)
ACCESS = tuple(each for each in FILES if each.kind is Kind.ACCESS)
# The rest of the site folder goes back in a restore. A rollback leaves all of it alone.
SITE_ACCESS = (
    _access(
        "muster.toml",
        read_by("TOML", "fleet.home.state.checks:settings_file"),
        "settings, with keys and servers",
    ),
    _access("policy.y*ml policy.y*ml.txt", yaml_of(dict | None), "what the agent may do"),
)
_PATTERNS = [(pattern.split("/"), each) for each in FILES for pattern in each.patterns]


def declaration_of(name: PurePath) -> StoredFile | None:
    """The declaration of a path that is relative to the home. Pure."""
    parts = name.parts
    for pattern, each in _PATTERNS:
        if len(parts) >= len(pattern) and all(map(fnmatchcase, parts, pattern, strict=False)):
            return each
    return None
