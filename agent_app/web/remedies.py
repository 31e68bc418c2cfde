"""A condition's remedy as the page shows it: advice without commands, and buttons. Pure."""

import re
import shlex
from collections.abc import Sequence
from typing import Any

from fleet.base.frozen import Frozen
from fleet.base.messages import has_message, translate
from fleet.health.conditions import Condition

_SSH_OUTPUT = re.compile(r"(over SSH(?: at \S+)?|via ssh): .*", re.DOTALL)
# Their buttons only begin the remedy, or depend on the part of Muster that is broken.
_MAY_NEED_A_TERMINAL = frozenset(
    {
        "ssh_login_failing",
        "pool_paused",
        "prefect_down",
        "registry_failing",
        "thread_stopped",
        "unknown",
        "worker_stopped",
    }
)


class RemedyCall(Frozen):
    """A button that calls a tool. `asks` has the labels of the arguments to ask for first."""

    label: str
    tool: str
    arguments: dict[str, Any]
    asks: dict[str, str]


class RemedyLink(Frozen):
    """A button that opens a view."""

    label: str
    path: tuple[str, ...]
    query: dict[str, str]


class Remedies(Frozen):
    """What the page offers beside a condition's `fix`.

    `instructions` is a remedy that needs a terminal. `restores` adds a button for each volume.
    """

    advice: str
    buttons: Sequence[RemedyCall | RemedyLink]
    instructions: str
    restores: bool


def remedies_of(condition: Condition, language: str, control_node: str = "") -> Remedies:
    """A kind with neither a fix nor buttons keeps its remedy, as instructions.

    `control_node` is the machine on which systemd runs Muster, if there is one.
    """
    if condition.kind == "offline" and "muster machine show" in condition.remedy:
        condition = condition.model_copy(update={"kind": "offline_busy"})
    buttons = _buttons(condition, language, control_node)
    is_enough = (buttons or condition.fix) and condition.kind not in _MAY_NEED_A_TERMINAL
    key = f"condition-{condition.kind.replace('_', '-')}-advice"
    return Remedies(
        advice=translate(key, language) if has_message(key) else "",
        buttons=buttons,
        instructions="" if is_enough else condition.remedy,
        restores=condition.kind in {"volume_shrunk", "volume_incomplete"}
        or "muster volume restore" in condition.remedy,
    )


def without_ssh_output(text: str) -> str:
    """An error's text up to where it quotes ssh."""
    return _SSH_OUTPUT.sub(r"\1.", text)


def _buttons(
    condition: Condition, language: str, control_node: str
) -> Sequence[RemedyCall | RemedyLink]:
    machine, subject = condition.machine or control_node, condition.subject

    def call(name: str, tool: str, *asked: str, **arguments: object) -> RemedyCall:
        label = translate(f"remedy-{name}", language)
        asks = {each: translate(f"remedy-field-{each}", language) for each in asked}
        return RemedyCall(label=label, tool=tool, arguments=arguments, asks=asks)

    def view(name: str, *path: str, **query: str) -> RemedyLink:
        return RemedyLink(label=translate(f"remedy-{name}", language), path=path, query=query)

    def tab(name: str, **query: str) -> RemedyLink:
        return view(name, "machines", machine, name, **query)

    def command(name: str, *words: str) -> RemedyLink:
        return view(name, "machines", machine, "command", line=shlex.join(words))

    backups, cluster = view("backups", "backups"), view("cluster", "cluster")
    limits = view("limits", "settings", "limits")
    back_up, check = call("back-up", "flow_backup_home"), call("check-backup", "flow_check_backup")
    check_cluster = call("check-cluster", "flow_check_cluster")
    as_is = call("as-is", "backup_volume_as_is", volume=subject, source=machine)
    configure = call("configure", "provision", machine=machine)
    new_address = call("new-address", "set_address", "address", machine=machine)
    replace = call("replace", "replace_machine", machine=machine)
    retire = call("retire", "flow_retire_machine", machine=machine)
    is_replaceable = "muster machine replace" in condition.remedy
    # A server without volumes can be replaced too; any other such machine is only retired.
    if_dead = [replace] if is_replaceable else [retire, replace]
    counter = "prometheus-node-exporter-apt"
    # A key lists kinds, or a kind with its subject.
    table: dict[str, Sequence[RemedyCall | RemedyLink]] = {
        "offline": [call("downtime", "plan_downtime", machine=machine), new_address, *if_dead],
        "machine_lost": [replace if is_replaceable else retire],
        "ssh_login_failing": [new_address] if "muster machine address" in condition.remedy else [],
        "todo": [view("todo", "activity", "todo")],
        "failed": [tab("timeline"), configure],
        "maintenance_overdue offline_busy": [tab("runs")],
        "run_stalled": [view("run", "runs", condition.run or "")],
        "disk_full disk_filling": [view("space", "machines", machine, "look-up")],
        "inodes_full": [command("space", "du", "--inodes", "-x", "-d", "2", subject)],
        "tmpfs_full": [command("space", "du", "-xh", "-d", "2", subject)],
        "filesystem_missing": [tab("disks"), command("mount", "mount", "--all")],
        "filesystem_unusable filesystem_read_only": [tab("journal", priority="err")],
        "raid_degraded": [command("raid", "mdadm", "--detail", f"/dev/{subject}")],
        "disk_gone": [call("forget-disk", "forget_disk", machine=machine, disk=subject)],
        "disk_failing disk_bad_sectors disk_degrading disk_worn": [tab("disks"), backups],
        "disk_unreadable disk_hot": [tab("disks")],
        "disks_unwatched": [configure],
        "readings_missing": [tab("journal", unit="muster-health")],
        "readings_stale:updates": [
            call("count-updates", "start_service", machine=machine, service=f"{counter}.timer")
        ],
        "readings_stale:package_lists": [command("refresh-lists", "apt-get", "update")],
        "updates_unknown": [tab("journal", unit=counter)],
        "memory_full kernel_table_full": [tab("processes")],
        "overheating over_limit": [limits],
        "name_conflict": [tab("journal", unit="muster-job-names")],
        "unplanned_restart": [command("journal", "journalctl", "-b", "-1", "-n", "50")],
        "filesystem_repaired": [tab("disks"), backups],
        "kernel_fallback cmos_battery_dead network_card_changed network_card_hung": [
            view("manual", "manual", "power", section="when-a-pc-hangs-or-does-not-boot")
        ],
        "network_errors on_battery": [tab("health")],
        "unit_failed": [
            tab("journal", unit=subject),
            command("reset-unit", "systemctl", "reset-failed", "--", subject),
        ],
        "no_leader": [call("recover-cluster", "flow_recover_cluster")],
        "cluster_unreachable member_away member_drained": [cluster],
        "agent_down": [tab("journal", unit=subject), check_cluster],
        "certificate_expiring:member": [check_cluster],
        "job_down job_failed model_down database_in_container": [view("job", "cluster", subject)],
        "mount_not_backed_up": [view("job", "cluster", subject)],
        "backup_failed backup_copy_failed backup_old backup_future": [backups, back_up],
        "volume_backup_failed volume_backup_old volume_backup_future": [backups, back_up],
        "volume_backup_inconsistent volume_pause_long": [backups, back_up],
        "backup_unreadable backup_copy_unreadable": [backups, check],
        "backup_missing backup_repository_missing": [view("set-up-backup", "settings", "backup")],
        "kit_missing": [call("download-kit", "download_recovery_kit")],
        "volume_unmounted": [as_is, back_up],
        "volume_shrunk volume_incomplete": [as_is],
        "volume_backup_damaged": [
            view("manual", "manual", "backup", section="damage-in-a-volumes-backup"),
            check,
        ],
        "notification_failing heartbeat_failing watcher_failing": [
            view("notifications", "settings", "notifications")
        ],
        "volume_backup_same_machine": [view("move-backups", "settings", "backup")],
        "room_deaf room_silent room_without_machine": [view("rooms", "rooms")],
        "pool_paused": [view("activity", "activity")],
        "standby_stale": [backups, call("refresh-standby", "keep_standby", machine=machine)],
        "took_over": [call("make-standby", "keep_standby", machine=subject)]
        if f"standby {subject}" in condition.remedy
        else [view("choose-standby", "backups")],
    }
    if control_node:
        api_log = tab("journal", unit="muster-api")
        table |= {
            "certificate_expiring:https public_certificate_failed": [
                command("renew", "systemctl", "start", "muster-certificate")
            ],
            "thread_stopped unknown": [
                api_log,
                call("restart-api", "restart_service", machine=machine, service="muster-api"),
            ],
            "registry_failing": [api_log, view("space", "machines", machine, "look-up")],
            # A restart is a run, which needs both.
            "prefect_down": [tab("journal", unit="muster-prefect")],
            "worker_stopped": [tab("journal", unit="muster-worker")],
        }
    names = {condition.kind, f"{condition.kind}:{subject}"}
    return next((found for kinds, found in table.items() if names.intersection(kinds.split())), ())
