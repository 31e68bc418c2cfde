"""Check and summarise a Nomad job with the `nomad` program, without a cluster."""

import json
import re
import tempfile
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

from clients.cluster.nomad_responses import volumes_of
from fleet.applications.compose.application import Application
from fleet.applications.job_files import JobFile
from fleet.applications.summary import Summary, summary_of
from standalone.base.errors import InvalidRequest
from standalone.base.programs import captured

_DEFAULT_MEMORY_MB = 300
# Options of Nomad's drivers, by their names in Compose.
_OPTIONS = {"pid": "pid_mode", "ipc": "ipc_mode", "uts": "uts_mode"} | {
    name: name for name in ("privileged", "cap_add", "network_mode", "security_opt", "userns_mode")
}

Raw = Mapping[str, Any]


def validate(nomad: Path, file: JobFile) -> Summary:
    """Raises InvalidRequest for a job that Nomad would reject."""
    hide, given = file.secrets().hider(), file.api_job()
    with tempfile.TemporaryDirectory() as scratch:
        Path(scratch, "values.hcl").write_text(file.variables, encoding="utf-8")
        # Nomad validates by itself if no agent answers, and nothing listens at this address.
        options = [f"-address=unix://{scratch}/none", "-no-color"]
        options += ["-json" if given else f"-var-file={scratch}/values.hcl", "-"]

        def run(folder: Path, *words: str) -> tuple[str, str]:
            text = json.dumps({"Job": given}) if given else file.text
            done = captured([nomad, "job", *words, *options], input=text, env={}, cwd=folder)
            return done.stdout, done.stderr if done.returncode else ""

        error = ""
        # Its file functions may look in any of them. A new site has no folder for jobs yet.
        for folder in filter(Path.is_dir, file.folders):
            if not (error := run(folder, "validate")[1]):
                summary = _summary(json.loads(run(folder, "run", "-output")[0])["Job"])
                images = {task: hide(image) for task, image in summary.images.items()}
                return summary.model_copy(update={"images": images})
    error = re.sub(r"Error getting job struct: |Error parsing job file from -:\s*", "", error)
    error = hide(error.strip().replace("stdin:", f"{file.source}:"))[:2000]
    raise InvalidRequest(f"Nomad rejects {file.source}: {error}", remedy="Correct the job file.")


def _summary(job: Raw) -> Summary:
    """Describe the tasks as Compose's services, so that the same rules judge both."""
    groups = job["TaskGroups"]
    services = {
        f"{group['Name']}/{task['Name']}" if groups[1:] else task["Name"]: _service(group, task)
        for group in groups
        for task in group["Tasks"]
    }
    found = summary_of(Application(name=job["ID"], config={"services": services}))
    own = {
        "is_application": False,
        "web": None,
        "images": {name: image for name, image in found.images.items() if image},
        "backed_up": list(volumes_of(job)),
        # A relative path lies in the allocation's folder.
        "outside_backup": [*found.outside_backup, *found.backed_up],
    }
    return found.model_copy(update=own)


def _service(group: Raw, task: Raw) -> Raw:
    config, resources = task.get("Config") or {}, task.get("Resources") or {}
    binds = [str(each).split(":") for each in config.get("volumes", ())]
    mounts = (*config.get("mount", ()), *config.get("mounts", ()))
    binds += [[x["source"], "ro" if x.get("readonly") else ""] for x in mounts if "source" in x]
    return {ours: config.get(theirs) for ours, theirs in _OPTIONS.items()} | {
        "image": str(config.get("image", "")),
        "driver": "raw_exec" if task["Driver"] == "raw_exec" else None,
        "scale": 1 if group.get("Count") is None else group["Count"],
        "mem_limit": (resources.get("MemoryMB") or _DEFAULT_MEMORY_MB) << 20,
        "devices": [{"source": each.get("host_path", "")} for each in config.get("devices", ())],
        "volumes": [{"type": "bind", "source": b[0], "read_only": b[-1] == "ro"} for b in binds],
        "ports": list(_ports(group, task)),
    }


def _ports(group: Raw, task: Raw) -> Iterator[Raw]:
    """The group's ports that a task names. Those that none names go to its first main task."""
    tasks = sorted(group["Tasks"], key=lambda each: bool(each.get("Lifecycle")))
    for network in group.get("Networks") or ():
        for port in (*(network["ReservedPorts"] or ()), *(network["DynamicPorts"] or ())):
            users = (t for t in tasks if port["Label"] in (t.get("Config") or {}).get("ports", ()))
            if next(users, tasks[0]) is task:
                yield {"published": str(port["Value"]), "target": max(port["To"], 0)}
