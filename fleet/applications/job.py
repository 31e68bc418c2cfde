"""The Nomad job of an application. It holds neither the Compose file nor its variables. Pure."""

import json
import shlex
from typing import Any

from fleet.applications.compose.application import Application
from fleet.applications.compose.release import BACKUP_COMMAND, labelled, url_of
from fleet.applications.job_files import JobFile
from fleet.cluster.jobs.deployments import (
    APPLICATION_META,
    CLOSED_META,
    CONTAINERS_CHECK,
    HEALTH_PORT,
)

RUNNER = ("/usr/bin/python3", "-IBu", "-Xutf8", "/usr/local/lib/muster-compose")
RUNNER_MB = 64
START_SECONDS = 1200
"""How long a run waits for the containers."""
_LONGEST_START_SECONDS = 30 * 24 * 3600
_SECOND = 10**9
_RESERVED_PORTS = 100


def job_of(application: Application, revision: int, running: Any = None) -> JobFile:
    """A new `revision` restarts the containers. `running` is the job that Nomad has, if any."""
    name = application.name
    ports = sorted({each.published for each in application.ports} - {0})[:_RESERVED_PORTS]
    check = {"Name": CONTAINERS_CHECK, "Type": "http", "Path": "/", "PortLabel": HEALTH_PORT}
    run = _task("muster", "run", name, application.memory_mb + RUNNER_MB)
    run["Env"] = {"MUSTER_REVISION": str(revision)}
    # The runner writes its log itself. That change alone must not restart an earlier release's job.
    if not (running and _has_log_collector(running, revision)):
        run["LogConfig"]["Disabled"], run["Env"]["MUSTER_WRITES_LOG"] = True, "yes"
    # The task's service has its machine's present address. The group's would have 127.0.0.1.
    timing = {"Interval": _SECOND, "Timeout": 10 * _SECOND}
    run["Services"] = [{"Name": name, "Checks": [check | timing]}]
    clean = _task("muster-cleanup", "clean", name, RUNNER_MB)
    health = {"MinHealthyTime": 0, "HealthyDeadline": START_SECONDS * _SECOND}
    group = {
        "Name": name,
        "Meta": _backup_meta(application),
        "Constraints": [{"Operand": "distinct_hosts"}],
        # raw_exec cannot mount it, but this binds the job to the volume's machine.
        "Volumes": {name: {"Name": name, "Type": "host", "Source": name}},
        "Networks": [
            {
                "ReservedPorts": [{"Label": f"port_{each}", "Value": each} for each in ports],
                "DynamicPorts": [{"Label": HEALTH_PORT, "HostNetwork": "loopback"}],
            }
        ],
        # Nomad's verdict on an instance is final, and a drain or a move waits for it.
        "Migrate": health | {"HealthyDeadline": _LONGEST_START_SECONDS * _SECOND},
        "RestartPolicy": {"Attempts": 0, "Mode": "fail"},
        "ReschedulePolicy": {"Delay": 5 * _SECOND, "MaxDelay": 300 * _SECOND},
        "Tasks": [
            run | {"KillTimeout": 30 * _SECOND},
            # It keeps trying while Docker is down, because containers outlive their engine.
            clean | {"Lifecycle": {"Hook": "poststop"}, "RestartPolicy": {"Attempts": 100}},
        ],
    }
    closed = {CLOSED_META: application.closed} if application.closed else {}
    job = {
        "ID": name,
        "Meta": {APPLICATION_META: url_of(application)} | closed,
        # This turns Nomad's deployments off. After a failed one, Nomad would not start a partly
        # working application again, and a revert could start an old image on migrated data.
        "Update": health | {"MaxParallel": 0, "AutoRevert": False, "ProgressDeadline": 0},
        "TaskGroups": [group],
    }
    return JobFile(text=json.dumps({"Job": job}, indent=2), application=application)


def _has_log_collector(job: Any, revision: int) -> bool:
    return any(
        (task.get("Env") or {}).get("MUSTER_REVISION") == str(revision)
        and not task["LogConfig"].get("Disabled")
        for group in job["TaskGroups"]
        for task in group["Tasks"]
    )


def _task(task: str, action: str, name: str, memory_mb: int) -> dict[str, Any]:
    return {
        "Name": task,
        "Driver": "raw_exec",
        "Config": {"command": RUNNER[0], "args": [*RUNNER[1:], action, name]},
        "Resources": {"CPU": 100, "MemoryMB": memory_mb},
        "LogConfig": {"MaxFiles": 2, "MaxFileSizeMB": 5},
    }


def _backup_meta(application: Application) -> dict[str, str]:
    keys = ("backup", "backup_max_pause")
    meta = {f"muster_{key}": value for key in keys for _, value in labelled(application, key)}
    enter = ["docker", "compose", f"--project-name=muster-{application.name}", "exec", "-T", "--"]
    script = ["sh", "-uc", f'exec sh -c "${BACKUP_COMMAND}"']
    services = dict(labelled(application, "backup_command"))
    commands = " && ".join(shlex.join([*enter, each, *script]) for each in services)
    return meta | ({"muster_backup_command": commands} if commands else {})
