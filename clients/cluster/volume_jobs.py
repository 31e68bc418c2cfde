"""The Nomad jobs that mount host volumes. Blocking, like python-nomad."""

import json
import time
from base64 import b64decode
from collections.abc import Collection
from urllib.parse import urlencode

from clients.cluster import new_volumes
from clients.cluster.job_queries import JobQueries
from clients.cluster.job_status import Raw
from clients.cluster.nomad import Nomad
from clients.cluster.nomad_responses import ALIVE, name_of, printable, volumes_of
from fleet.base.frozen import Frozen
from fleet.cluster.volumes import Folder
from standalone.base.errors import BackupFailed
from standalone.base.polling import attempts
from standalone.base.remote_text import sanitize

_MODE, _COMMAND = "muster_backup", "muster_backup_command"
_MAX_PAUSE = "muster_backup_max_pause"
_OUTPUT_BYTES = 8192
# A restarted server answers this until the client's next heartbeat. It has not passed the command
# on, so a retry cannot run it twice.
_NOT_CONNECTED = "No path to node"
_RECONNECT_SECONDS = 60.0


class Mount(Frozen):
    """An allocation that uses a volume, and what its job's `meta` asks for before a backup.

    `commands` has the command of each running task that mounts the volume, by task name.
    """

    allocation: str
    job: str
    status: str
    wants_stop: bool
    commands: dict[str, str]
    wants_no_pause: bool = False
    is_read_only: bool = False
    max_pause: str | None = None


def mounts(nomad: Nomad, machine: str, volume: str) -> list[Mount]:
    """The allocations on a machine that use the volume and have not ended."""
    found = list[Raw]()
    for node in nomad.nodes():
        if node.name == machine:
            with nomad.errors():
                found += nomad.api.node.get_allocations(node.id)
    alive = (each for each in found if each["ClientStatus"] in ALIVE)
    return [mount for each in alive if (mount := mount_of(each, volume))]


def mount_of(allocation: Raw, volume: str) -> Mount | None:
    """Parse an allocation; None if it does not use the volume. Pure."""
    job = allocation["Job"]
    group = next(each for each in job["TaskGroups"] if each["Name"] == allocation["TaskGroup"])
    if not (labels := _labels(group, volume)):
        return None
    shared = (job.get("Meta") or {}) | (group.get("Meta") or {})
    mounting = [
        task
        for task in group["Tasks"]
        if labels & {each["Volume"] for each in task.get("VolumeMounts") or ()}
    ]
    # A raw_exec task cannot mount a volume, and uses its folder.
    meta = {task["Name"]: shared | (task.get("Meta") or {}) for task in mounting or group["Tasks"]}
    users = meta.values()
    states = allocation.get("TaskStates") or {}
    return Mount(
        allocation=allocation["ID"],
        job=name_of(job),
        status=allocation["ClientStatus"],
        wants_stop=any(each.get(_MODE) == "stop" for each in users),
        wants_no_pause=any(each.get(_MODE, "").strip().lower() == "live" for each in users),
        is_read_only=all(group["Volumes"][label].get("ReadOnly") for label in labels),
        max_pause=next((each[_MAX_PAUSE] for each in users if _MAX_PAUSE in each), None),
        commands={
            task: each[_COMMAND]
            for task, each in meta.items()
            if each.get(_COMMAND) and states.get(task, {}).get("State") == "running"
        },
    )


def services(nomad: Nomad, volume: str) -> list[str]:
    """The service and system jobs that ask for a volume of this name, unless they are stopped."""
    return [
        name_of(job.spec)
        for job in JobQueries(nomad).observe_all()
        if job.spec["Type"] in {"service", "system"} and not job.spec["Stop"]
        if any(_labels(group, volume) for group in job.spec["TaskGroups"])
    ]


def offers(jobs: JobQueries) -> dict[str, dict[str, Folder]]:
    """The host volumes in the settings of each ready node. Names and paths are not validated."""
    return {
        node["Name"]: {
            name: Folder(path=path, read_only=each["ReadOnly"], backup=not each["ReadOnly"])
            for name, each in (node.get("HostVolumes") or {}).items()
            # Nomad itself manages other dynamic host volumes.
            if (path := new_volumes.folder_of(each["Path"]) if each.get("ID") else each["Path"])
        }
        for node in jobs.nodes()
        if node["Status"] == "ready"
    }


def requested(jobs: JobQueries) -> set[str]:
    """The host volumes that any job asks for, also a stopped one."""
    return {name for job in jobs.observe_all() for name in volumes_of(job.spec)}


def _labels(group: Raw, volume: str) -> set[str]:
    asked = (group.get("Volumes") or {}).items()
    return {label for label, each in asked if each["Type"] != "csi" and each["Source"] == volume}


def make_ineligible(nomad: Nomad, machines: Collection[str]) -> None:
    """Place no new allocations on these machines, also after they register again."""
    for node in nomad.nodes():
        if node.name in machines:
            with nomad.errors():
                nomad.api.node.eligible_node(node.id, ineligible=True)


def stop(nomad: Nomad, mount: Mount) -> None:
    """Stop an allocation. Its job is unchanged, so Nomad replaces it as soon as it can."""
    with nomad.errors():
        nomad.api.allocation.request(mount.allocation, "stop", method="post")


def execute(nomad: Nomad, mount: Mount, task: str, seconds: float) -> tuple[int, str]:
    """Run a task's backup command inside it; return the exit code and the end of its output.

    Raises BackupFailed if it cannot start, or does not end in time.
    """
    for _ in attempts(_RECONNECT_SECONDS, pause=2):
        try:
            return _execute_once(nomad, mount, task, seconds)
        except BackupFailed as error:
            if _NOT_CONNECTED not in error.detail:
                raise
    raise BackupFailed(
        f"The {_COMMAND} of the job {mount.job} could not start, because Nomad on its machine is "
        "not connected to a server.",
        remedy="See: muster cluster status",
    )


def _execute_once(nomad: Nomad, mount: Mount, task: str, seconds: float) -> tuple[int, str]:
    from websockets.exceptions import WebSocketException  # noqa: PLC0415
    from websockets.sync.client import connect  # noqa: PLC0415

    command = json.dumps(["/bin/sh", "-c", mount.commands[task]])
    base = str(nomad.api.address).replace("http", "ws", 1).rstrip("/")
    url = f"{base}/v1/client/allocation/{mount.allocation}/exec"
    url += "?" + urlencode({"task": task, "tty": "false", "command": command})
    headers = {"X-Nomad-Token": nomad.api.token or ""}
    deadline, output = time.monotonic() + seconds, b""
    try:
        with connect(url, additional_headers=headers, proxy=None) as connection:
            connection.send(json.dumps({"stdin": {"close": True}}))
            while time.monotonic() < deadline:
                frame = json.loads(connection.recv(deadline - time.monotonic()))
                if frame.get("exited"):
                    return (frame.get("result") or {}).get("exit_code", 0), printable(output)
                stream = frame.get("stdout") or frame.get("stderr") or {}
                output = (output + b64decode(stream.get("data", "")))[-_OUTPUT_BYTES:]
            raise TimeoutError(f"timed out after {seconds:.0f} s")
    except (OSError, ValueError, WebSocketException) as error:
        raise BackupFailed(
            f"The {_COMMAND} of the job {mount.job} did not finish: {sanitize(str(error))}"
        ) from error
