"""A request that works on the simulated fleet, for each operation whose examples are not one."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import UTC, datetime
from pathlib import Path
from types import SimpleNamespace
from typing import Any
from unittest.mock import AsyncMock

from clients.prefect.responses import FlowRun, RunState, Schedule
from clients.ssh.application_files import FileFacts
from clients.ssh.data_disk import BlockDisk, Disks
from fleet.machines.installation.disk_choice import fingerprint
from tests.support.sample_fleet import HARDWARE


@dataclass(frozen=True)
class Case:
    """`arguments` are the tool's; the examples of the required parameters complete them.

    `line` follows the operation's command, if that is written by hand. A command that works on
    this host has `given` instead: what it looks up and passes to `submit`.
    `fakes` has what these functions return, because they would ask a machine or a service.
    """

    arguments: Mapping[str, Any] = field(default_factory=dict)
    line: str = ""
    given: Mapping[str, Any] | None = None
    fakes: Mapping[str, Any] = field(default_factory=dict)


NEW_PC, RUN = "new-pc", "00000000-0000-4000-8000-000000000001"
_NOW = datetime.now(UTC)
_KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAABAgMEBQYHCAkKCwwNDg8QERITFBUWFxgZGhscHR4f me@desk"
_WIKI, _VOLUME, _PC = {"name": "wiki"}, {"volume": "wiki"}, {"machine": NEW_PC}
_WORK = {"name": "it", "work": print}
_FOLDER = FileFacts(kind="folder", size=9, changed=0, inside=2)
_EXAMINE = "clients.ssh.application_files.RemotePath.examine"
_DISKS = Disks(disks=(BlockDisk(path="/dev/sdb", serial="WD-1", size=10**12, contents="empty"),))
_ABSENT = SimpleNamespace(key="sdb", device="sdb", serial="WD-1", model="", state="gone")
_BACKUP = SimpleNamespace(time=_NOW, host="a", own_host="a", repository="/r", backup="0a1b")
_OFFER = SimpleNamespace(count=1, url="/source", news=["New"], commit="0123456789")
_UPDATES = SimpleNamespace(offer=_OFFER, machines_behind=False)
_SOCKET = SimpleNamespace(exists=lambda: True)
_DISK = {"by": "serial", "value": "SSD-0001"}
_SCHEDULE = Schedule(
    id=RUN,
    deployment="reboot-machines",
    deployment_id="1",
    parameters={"machines": ["lab-2"]},
    cron="0 3 * * *",
    timezone="UTC",
    next_run=None,
)
_PREFECT = "clients.prefect.client"
_MOVING = "catalogue.home.previews.moving"
_STANDBY = "catalogue.home.previews.standby"
_REPLACING = "catalogue.cluster.previews.replacing"


def _planned(**more: Any) -> Mapping[str, Any]:
    """What `volume restore` and `volume move` find out over SSH."""
    plan = SimpleNamespace(**{"backup": None, "is_there": False, "choices": ()} | more)
    return {"tasks.backups.restore_volumes.plan": plan}


def _of_run(state: Any) -> Case:
    run = FlowRun(
        id=RUN,
        name="lab-2",
        flow="restart-service",
        deployment="restart-service",
        parameters={"machines": ["lab-2"], "service": "cron"},
        tags=("operation",),
        created=_NOW,
        state=RunState(type=state, name=state.title(), timestamp=_NOW),
    )
    fakes = {
        f"{_PREFECT}.Prefect.run": run,
        f"{_PREFECT}.Prefect.finishing": (),
        f"{_PREFECT}.AsyncPrefect.finishing": AsyncMock(return_value=()),
        f"{_PREFECT}.AsyncPrefect.run": AsyncMock(return_value=run),
        f"{_PREFECT}.AsyncPrefect.recent_runs": AsyncMock(return_value=[run]),
        f"{_PREFECT}.AsyncPrefect.artifacts": AsyncMock(return_value=()),
        "agent_app.tools.runs.run_tools.may_retry": True,
    }
    return Case({"run": RUN}, given={"run": RUN}, fakes=fakes)


CASES = {
    # Applications
    "flow_deploy_expert": Case(_WIKI | {"draft": "{draft}"}, "{folder}/compose.yaml --name wiki"),
    "delete_file": Case(_WIKI, fakes={_EXAMINE: _FOLDER}),
    "rename_file": Case(_WIKI, fakes={_EXAMINE: lambda at: "old" in at.path and _FOLDER}),
    "update_job": Case(
        _WIKI,
        fakes={
            "clients.ssh.compose.Runner.pins": {},
            "clients.ssh.compose.Runner.resolve": {"postgres:16": "postgres@sha256:0a1b"},
        },
    ),
    "publish_job": Case(
        _WIKI,
        fakes={
            "clients.cluster.nomad_jobs.Jobs.observe": SimpleNamespace(revision="old"),
            "clients.ssh.compose.Runner.databases": (),
        },
    ),
    "remove_job": Case(_WIKI | {"delete_data": True}),
    # Backups
    "restore_muster": Case(
        given={"found": _BACKUP, "work": print},
        fakes={"fleet.backups.page_restore.read": SimpleNamespace(state="offered", found=_BACKUP)},
    ),
    "flow_setup_backup": Case({"machine": "node-4"}, given={"machine": "node-4", "chosen": {}}),
    "backup_volume_as_is": Case(_VOLUME, "wiki --as-is"),
    "restore_volume": Case(
        _VOLUME | {"machine": "node-4"},
        "wiki --to node-4",
        fakes=_planned(
            backup=SimpleNamespace(
                id="0a1b", time=_NOW, volume="nas/wiki", size=1, left_out=(), is_frequent=False
            )
        ),
    ),
    "move_volume": Case(_VOLUME | {"machine": "node-4"}, "wiki --to node-4", fakes=_planned()),
    # The cluster
    "replace_machine": Case(
        {"machine": "nas"},
        "nas",
        fakes={
            f"{_REPLACING}._answers": False,
            f"{_REPLACING}.control_node": None,
            "clients.cluster.voters.is_heard": False,
            "clients.cluster.recovery.answering": {"lab-1", "lab-2", "node-4"},
        },
    ),
    "remove_volume": Case(
        {"volume": "photos", "machine": "lab-2"},
        fakes={"clients.cluster.nomad_jobs.Jobs.using": []},
    ),
    "flow_build_cluster": Case(given={}),
    "flow_backup_cluster": Case(line="{folder}/cluster.backup"),
    "restore_cluster": Case(
        {"backup": "old.backup"},
        "{home}/backups/old.backup",
        fakes={"clients.cluster.backups.verify": None, "catalogue.restores.of_cluster": {}},
    ),
    "flow_recover_cluster": Case(fakes={"clients.cluster.recovery.answering": {"node-4"}}),
    # Health
    "mute": Case({"machine": "lab-1"}, "lab-1"),
    "unmute": Case({"machine": "lab-2"}, "lab-2"),
    "dismiss": Case({"all": True}, "--all"),
    "set_limit": Case({"reading": "disk", "value": 80}, "disk 80"),
    "remove_limit": Case({"reading": "temperature"}, "temperature"),
    # The home
    "move_control_node": Case(
        {"machine": "node-4"},
        given={"machine": "node-4"},
        fakes={f"{_MOVING}.check_move": None, f"{_MOVING}.preview": ["It moves."]},
    ),
    "keep_standby": Case(
        {"machine": "node-4"},
        "node-4",
        fakes={f"{_STANDBY}.check_standby": None, f"{_STANDBY}.preview": ["It stands by."]},
    ),
    "remove_standby": Case(
        given={}, fakes={"fleet.cluster.standby.chosen": SimpleNamespace(name="node-4")}
    ),
    "create_key": Case(line="tablet --role viewer"),
    "revoke_key": Case({"name": "viewer"}, "viewer"),
    "allow_outside": Case(line="viewer"),
    "deny_outside": Case(line="viewer"),
    "change_phone": Case(given=_WORK),
    "use_language_model": Case(
        {"model": "auto"},
        given={"model": "auto"},
        fakes={"agent_app.tools.cluster.local_model._status": SimpleNamespace(offers=[])},
    ),
    "cancel_schedule": Case(
        {"schedule": RUN},
        given={"schedule": _SCHEDULE},
        fakes={f"{_PREFECT}.AsyncPrefect.schedules": AsyncMock(return_value=[_SCHEDULE])},
    ),
    "retry_run": _of_run("FAILED"),
    "cancel_run": _of_run("RUNNING"),
    **dict.fromkeys(("issue_certificate", "add_language_model"), Case(given=_WORK)),
    **dict.fromkeys(("retry_provisioning", "cancel_provisioning"), Case(given=_WORK)),
    **dict.fromkeys(("roll_back_assets", "import_assets", "pin_assets"), Case(given=_WORK)),
    "update_muster": Case(
        given={"status": _UPDATES, "work": print},
        fakes={
            "standalone.updater.service.SOCKET": _SOCKET,
            "standalone.updater.state.Workplace.read": _UPDATES,
        },
    ),
    "roll_back_muster": Case(
        given={
            "update": SimpleNamespace(
                at=_NOW.isoformat(), outcome="updated", id="1", old="0123456"
            ),
            "home": Path("{home}"),
            "kept": (),
            "aside": {"letters": 2},
            "work": print,
        }
    ),
    "change_settings": Case({"changes": {"backup_keep_weekly": "1"}}, "backup_keep_weekly 1"),
    # Machines
    "ssh": Case({"command": ["touch", "a b"]}),
    "use_disk": Case(
        {"serial": "WD-1", "wipe": True}, fakes={"clients.ssh.data_disk.look": _DISKS}
    ),
    "release_disk": Case(fakes={"clients.ssh.data_disk.look": _DISKS}),
    "forget_disk": Case(fakes={"fleet.machines.readings.smart.absent_disk": _ABSENT}),
    "forget_removed_disk": Case(
        line="lab-2 sdb", fakes={"fleet.machines.registry.health.forget_disk": None}
    ),
    "approve_install": Case(_PC | {"disk": "SSD-0001"}, f"{NEW_PC} --disk SSD-0001 --wipe"),
    "approve_installs": Case(
        {"pcs": [_PC | {"disk": "SSD-0001"}]},
        given={"pcs": [_PC | {"disk": _DISK, "disks_seen": fingerprint(HARDWARE)}]},
    ),
    "approve_enrolment": Case(given=_PC),
    **dict.fromkeys(("inspect_machine", "revoke_grants", "remove_machine"), Case(_PC, NEW_PC)),
    "set_kernel_options": Case(line=f"{NEW_PC} nomodeset"),
    "flow_provision_machine": Case(given={"machine": "lab-2"}),
    "flow_run_playbook": Case({"limit": "classroom"}, given={"limit": "classroom"}),
    "add_machine": Case({"name": "lab-9"}, "lab-9"),
    "renew_token": Case(line="lab-2"),
    "label_machine": Case(line="lab-2 rack=attic"),
    "rename_machine": Case(_PC | {"name": "lab-9"}, f"{NEW_PC} lab-9"),
    "set_address": Case({"address": "192.0.2.99"}, "lab-2 192.0.2.99"),
    "plan_downtime": Case(line="lab-2"),
    **dict.fromkeys(("add_ssh_key", "remove_ssh_key"), Case({"key": _KEY})),
    # Models
    "flow_serve_model": Case({"model": "auto"}, "lab-2 auto"),
    "flow_stop_model": Case(line="lab-2"),
    "flow_add_model": Case(
        {"source": "a/b"}, given={"source": "a/b"}, fakes={"clients.hub_gguf.resolve": []}
    ),
    # Rooms
    "add_room": Case({"machine": "lab-2"}, fakes={"clients.voice.probe.require_wake_word": None}),
    "set_room": Case({"language": "de"}),
}
