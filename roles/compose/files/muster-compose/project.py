"""An application's Compose project, through Docker's command line.

Containers are stopped rather than removed, so Compose decides which of them to recreate.
"""

import io
import json
import os
import subprocess
import tarfile
from collections.abc import Collection
from contextlib import suppress
from functools import cache
from pathlib import Path
from typing import Any

import engine
import ports
import proxy
from engine import Failed
from front import RUN
from layout import User, load, store

STATE = Path("/var/lib/muster-compose")


class Project:
    """Methods raise Failed. `state` describes this machine's containers, so no backup has it."""

    def __init__(self, name: str) -> None:
        self.name, self._file = name, STATE / f"{name}.json"
        self.state = load(self._file)
        self._up: subprocess.Popen[str] | None = None

    def containers(self) -> list[Any]:
        return engine.containers(f"muster-{self.name}")

    def remember(self, **values: object) -> None:
        if self.state != (state := self.state | values):
            store(self._file, json.dumps(state).encode())
            self.state = state

    def remove_if_stale(self, folder: Path, compose: Any) -> None:
        """Compose would reuse a changed volume, network or config, and containers of other data."""
        kinds = ("volumes", "networks", "configs")
        parts = {f"{k}/{name}": x for k in kinds for name, x in compose.get(k, {}).items()}
        parts["folder"] = [str(folder), (folder / "files").stat().st_ino]  # a restore replaces it
        parts["closed"] = "muster-closed" in compose.get("networks", {})  # or it would stay behind
        known = self.state.get("parts", {"folder": None})
        if any(known.get(key, each) != each for key, each in parts.items()):
            self.remove()
        self.remember(parts=self.state.get("parts", {}) | parts)

    def up(self, folder: Path, compose: Any, finished: Collection[str]) -> None:
        """Start all services but the `finished` ones. This waits for their dependencies."""
        if not (services := sorted(compose["services"].keys() - set(finished))):
            return
        compose = self._make_room(compose)
        command = self._compose(f"--project-directory={folder}/files", "--file=-", "up", "--detach")
        command += (
            ["--no-deps", "--no-recreate", "--", *services] if finished else ["--remove-orphans"]
        )
        # The label `muster.allocation` must not change, or Compose recreates every container.
        variables = {"MUSTER_FOLDER": str(folder), "NOMAD_ALLOC_ID": self.name}
        variables["PATH"] = os.environ["PATH"]
        pipe = subprocess.PIPE
        self._up = subprocess.Popen(command, stdin=pipe, stderr=pipe, text=True, env=variables)
        errors = self._up.communicate(json.dumps(compose, ensure_ascii=False))[1]
        if self._up.returncode:
            raise Failed(errors.strip() or f"Compose exited with {self._up.returncode}")

    def _make_room(self, compose: Any) -> Any:
        claims = set[str]()
        for service in compose["services"].values():
            is_on_host = service.get("network_mode") == "host"
            image = _config_of(service["image"]) if is_on_host else {}
            claims |= ports.claims_of(service, image.get("ExposedPorts") or ())
        proxy.claim(self.name, claims)
        has_resolver = ports.DNS in claims and ports.listeners(53) - {"docker-proxy", "dockerd"}
        return ports.on_cards(compose, ports.card_addresses()) if has_resolver else compose

    def stop(self) -> None:
        if self._up:
            self._up.kill()
        found = self.containers()
        running = [each for each in found if each["State"]["Running"]]
        if any(each["Config"].get("StopTimeout") for each in running):
            # Nomad kills a task after 30 seconds. The stop must outlive it, and the next one must
            # wait, because a second signal makes many programs quit without saving.
            unit = ("systemd-run", "--quiet", "--collect", "--service-type=oneshot")
            _output(*unit, "flock", f"{RUN}/{self.name}.stop", *self._compose("stop"))
        elif running:
            _output(*self._compose("stop"))
        if any('"HostPort": "80"' in json.dumps(each.get("HostConfig")) for each in found):
            proxy.HTTP_IS_FOREIGN.unlink(missing_ok=True)  # an earlier runner recorded no claim
        if ports.claimed(self.name):
            proxy.claim(self.name, set())

    def remove(self) -> None:
        """Remove containers and networks, and the volumes that only point to their data."""
        _output(*self._compose("down", "--remove-orphans"))
        own = {"label": [f"com.docker.compose.project=muster-{self.name}"], "driver": ["local"]}
        for volume in engine.call("GET /volumes", filters=json.dumps(own))["Volumes"] or ():
            if (volume["Options"] or {}).get("device"):
                engine.call(f"DELETE /volumes/{volume['Name']}")
        self._file.unlink(missing_ok=True)
        self.state = {}

    def _compose(self, *arguments: str) -> list[str]:
        # A container could write a .env into the project's folder.
        options = [f"--project-name=muster-{self.name}", "--env-file=/dev/null", "--progress=quiet"]
        return ["docker", "compose", *options, *arguments]


def user_of(release: Any, name: str) -> User:
    """The ids that a service runs with. Many images start as root, and switch to PUID and PGID."""
    if known := release.get("users", {}).get(name):
        return known[0], known[1]
    service = release["compose"]["services"][name]
    image, variables = service["image"], service.get("environment", {})
    named = service.get("user") or _config_of(image).get("User")
    user, _, group = (
        named or "{PUID}:{PGID}".format_map({"PUID": 0, "PGID": 0} | variables)
    ).partition(":")
    if user.isdecimal() and group.isdecimal():
        return int(user), int(group)
    return ids_of(user, group, *_accounts(image))


def _config_of(image: str) -> Any:
    return engine.call(f"GET /images/{image}/json")["Config"] or {}


def ids_of(user: str, group: str, passwd: str, groups: str) -> User:
    """Resolve names as Docker does. An unknown one gives 0, and Docker then reports it. Pure."""

    def ids(name: str, table: str) -> list[int]:
        rows = (f"{line}:::".split(":") for line in table.splitlines())
        found = next((row[2:4] for row in rows if name in (row[0], row[2])), (name, ""))
        return [int(each) if each.isdecimal() else 0 for each in found]

    uid, gid = ids(user, passwd)
    return uid, ids(group, groups)[0] if group else gid


@cache
def _accounts(image: str) -> tuple[str, str]:
    """An image's /etc/passwd and /etc/group, read without running it."""
    container = _output("docker", "create", "--pull=never", "--", image, "-").decode().strip()

    def read(path: str) -> str:
        with suppress(Failed):
            packed = _output("docker", "cp", "--follow-link", f"{container}:{path}", "-")
            with tarfile.open(fileobj=io.BytesIO(packed)) as archive:
                if file := archive.extractfile(archive.getmembers()[0]):
                    return file.read().decode(errors="replace")
        return ""

    try:
        return read("/etc/passwd"), read("/etc/group")
    finally:
        engine.call(f"DELETE /containers/{container}", v=1)


def _output(*command: str) -> bytes:
    done = subprocess.run(command, capture_output=True, check=False, cwd="/")
    if done.returncode:
        raise Failed(done.stderr.decode(errors="replace").strip())
    return done.stdout
