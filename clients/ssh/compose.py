"""Talk to `muster-compose`, the program that the role `compose` installs on a member."""

import asyncio
import json
import re
import shlex
import tempfile
from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from ipaddress import IPv4Address
from typing import Annotated, Any

from pydantic import Field, TypeAdapter

from clients.ssh.client import error_output, run
from clients.ssh.shell import Shell
from fleet.applications import bundle
from fleet.applications.changes import Comparison
from fleet.applications.compose.application import Application
from fleet.applications.compose.checks import Database
from fleet.applications.compose.needs import PROBE, Need
from fleet.applications.compose.privileges import places
from fleet.applications.compose.release import pinned, release_of
from fleet.applications.description import Description
from fleet.applications.fit import Host, Listener, Route
from fleet.applications.job import RUNNER
from fleet.base.frozen import Frozen
from fleet.base.messages import localized
from fleet.base.processes.dialogue import dialogue
from fleet.machines import data_disk
from fleet.machines.ssh_options import SSH_FAILED, connection_error, ssh_command, write_known_hosts
from standalone.base import progress
from standalone.base.errors import ConfigurationFailed, InvalidRequest
from standalone.base.failure_output import cause_in
from standalone.base.remote_text import sanitize

# Debian 12 and older have only Compose 1.
_SURVEY = f"""export LC_ALL=C; . /etc/os-release
command -v dockerd >/dev/null && cat {RUNNER[-1]}/*.py | sha256sum
case $ID$VERSION_ID in *bian1[012]) docker compose version >/dev/null || echo no-compose;; esac
[ ! -e "$1" ] || echo folder-used
ls /etc/nginx/sites-enabled/* >/dev/null 2>&1 && echo own-sites
stat --file-system --format="free %n %a %S" /srv {data_disk.MOUNT} 2>/dev/null
ip -oneline route show table all
ss --no-header --listening --numeric --tcp --udp --processes"""
_SOCKET = re.compile(
    r'^(tcp|udp)(?: +\S+){3} +\[?([^\s%\]]+)\S*:(\d{1,5}) (?:.*?"(.*?)")?', re.MULTILINE
)
_ROUTE = re.compile(r"^(?:local )?([0-9a-f]*[.:][0-9a-f.:/]+) .*?\bdev (\S+)", re.MULTILINE)
_FREE = re.compile(r"^free (\S+) (\d{1,20}) (\d{1,9})$", re.MULTILINE)
_ALSO_RUNS = {"amd64": "386", "arm64": "arm"}
_RUN_FIRST_LINE = "import json, sys; exec(json.loads(sys.stdin.readline()))"
_SENT_RUNNER = ("python3", "-IBu", "-Xutf8", "-c", _RUN_FIRST_LINE)
_LONGEST_ERROR = 1 << 20
_LARGEST_RELEASE = 16 << 20
RELEASE = "release.json"
RECORD = "record.json"
"""A copy of the home's record, from which an older home adopts the application."""
_LARGEST_RECORD = 4 * _LARGEST_RELEASE
_READ_OWN_FILE = f'if [ -f "$1" ] && [ -O "$1" ]; then head -c {_LARGEST_RECORD} -- "$1"; fi'
# Docker passes on a registry's error only as text. The first match counts.
_REGISTRY_ERRORS = {
    "application-rate-limit": r"(?i)too ?many ?requests|rate limit",
    "application-no-login": r"(?i)unauthorized|\bdenied:|access denied|no basic auth",
}
_NO_MANIFEST = re.compile(r"manifest unknown|@sha\d+:\w+:? not found")

_Entrance = Annotated[str, Field(pattern=r"^(/[\w.-]+)*$")]


class ImageGone(ConfigurationFailed):
    """The registry no longer has a pinned digest."""


class _Published(Frozen):
    digest: str = Field(pattern=r"^sha\d+:[0-9a-f]{64,128}$")
    cpus: tuple[str, ...]
    own_cpu: str


@dataclass(frozen=True)
class Runner:
    """Every method raises ConfigurationFailed, or an SSH error such as Unreachable."""

    shell: Shell
    log: Callable[[str], None] = lambda _: None

    def survey(self, new_folder: str = "") -> Host:
        """What the machine itself can report. This works before the role has run."""
        text = self.shell.output(["sh", "-c", _SURVEY, "sh", new_folder])
        sockets = _SOCKET.findall(text)
        free = {at: int(blocks) * int(size) for at, blocks, size in _FREE.findall(text)}
        return Host(
            self.shell.machine.name,
            listeners=tuple(Listener(p, a, int(n), sanitize(o) or "?") for p, a, n, o in sockets),
            is_prepared=bundle.digest() in text,
            routes=tuple(Route(to, sanitize(device)) for to, device in _ROUTE.findall(text)),
            free_bytes=free.get("/srv"),
            free_data_bytes=free.get(data_disk.MOUNT),
            has_own_sites="own-sites" in text.split(),
            can_compose="no-compose" not in text.split(),
            used_folder=new_folder if "folder-used" in text.split() else "",
        )

    def unmet(self, needs: Sequence[Need]) -> list[Need]:
        """The needs that the machine lacks. This works before the role has run."""
        words = [word for need in needs for word in need]
        found = self.shell.output(["sh", "-c", PROBE, "sh", *words]).split() if needs else ()
        return [need for number, need in enumerate(needs) if f"lacks-{number}" in found]

    def resolve(self, application: Application, kept: Mapping[str, str]) -> dict[str, str]:
        """Pin each image that `kept` lacks. Raises InvalidRequest for an image for another CPU."""
        return self._resolve(_platforms(application), kept)

    def current_pin(self, application: Application, image: str) -> str:
        """Pin a tag anew. It may be that of an earlier version of the application."""
        return self._resolve({image: _platforms(application).get(image, "")}, {})[image]

    def _resolve(self, platforms: Mapping[str, str], kept: Mapping[str, str]) -> dict[str, str]:
        pins = {image: kept[image] for image in platforms if image in kept}
        if not (wanted := sorted(platforms.keys() - pins.keys())):
            return pins
        for image, found in self._ask("resolve", dict[str, _Published], images=wanted).items():
            fits = {found.own_cpu, _ALSO_RUNS.get(found.own_cpu)} & set(found.cpus)
            if found.cpus and not fits and not platforms[image]:
                words = {"cpus": sanitize(", ".join(found.cpus)), "own": sanitize(found.own_cpu)}
                words |= {"image": image, "machine": self.shell.machine.name}
                raise localized(InvalidRequest, "application-other-cpu", **words)
            pins[image] = pinned(image, found.digest)
        return pins

    def pull(self, application: Application, pins: Mapping[str, str]) -> dict[str, list[str]]:
        """Download the pinned images, and return the VOLUME paths of each."""
        platforms = {pin: _platforms(application).get(image, "") for image, pin in pins.items()}
        return self._ask("pull", dict[str, list[str]], platforms=platforms)

    def discard(self, images: Collection[str]) -> None:
        """Delete these images, unless a container uses them."""
        if images:
            self._ask("discard", None, images=list(images))

    def release(self, folder: str) -> str:
        """The text of a volume's release; empty without one. This works before the role has run."""
        return self.shell.run(["cat", "--", f"{folder}/{RELEASE}"], limit=_LARGEST_RELEASE).stdout

    def record(self, folder: str) -> bytes:
        """The volume's copy of its record; empty unless root wrote it. Also raises SetupFailed."""
        settings, machine = self.shell.settings, self.shell.machine
        write_known_hosts(settings, machine)
        command = shlex.join(["sh", "-c", _READ_OWN_FILE, "sh", f"{folder}/{RECORD}"])
        return asyncio.run(run(settings, machine, command))

    def describe(self, folder: str) -> Description:
        """What a volume really holds. The runner is sent along, so an older one or none will do."""
        return self._ask("describe", Description, program=bundle.program(), folder=folder)

    def databases(self, name: str) -> tuple[Database, ...]:
        """Those in the layers of an application's containers. The runner is sent along."""
        return self._ask("databases", tuple[Database, ...], program=bundle.program(), name=name)

    def join(self, folder: str, application: Application) -> None:
        """Add the application's joined paths to a volume's release. The runner is sent along."""
        joined = places(application.config)
        self._ask("join", None, program=bundle.program(), folder=folder, places=joined)

    def pins(self, folder: str) -> dict[str, str]:
        """The pinned name of each image in a volume's release."""
        return self._ask("pins", dict[str, str], folder=folder)

    def entrance(self, folder: str) -> str:
        """The secret path that lets a browser into a closed application; empty for an open one."""
        return self._ask("entrance", _Entrance, program=bundle.program(), folder=folder)

    def address(self, name: str, service: str) -> str:
        """Where the machine reaches a service's container. The runner is sent along."""
        asked = {"name": name, "service": service}
        return str(self._ask("address", IPv4Address, program=bundle.program(), **asked))

    def compare(self, folder: str, application: Application, release: str = "") -> Comparison:
        """What deploying would do to a volume. Only the `release` knows its images' volumes."""
        images = {each: each for each in application.images.values()}
        release = release or release_of(application, images, dict.fromkeys(images, ()))
        return self._ask("compare", Comparison, folder=folder, release=release)

    def remove(self, name: str) -> None:
        """Remove an application's containers, unless it runs here. Its data stays."""
        self._ask("remove", None, name=name)

    def add_volume(self, name: str, folder: str) -> bool:
        """Make a new application's volume without a restart of Nomad; False if that needs one."""
        return self._ask("add_volume", bool, name=name, folder=folder)

    def write(self, folder: str, name: str, text: str) -> int:
        """Store a file for root alone. The result changes whenever the content does."""
        return self._ask("write", int, folder=folder, name=name, text=text)

    def certify(
        self, folder: str, name: str, local: str, public: dict[str, str], agent: dict[str, str]
    ) -> bool:
        """Store certificates and the way to the agent. Returns whether nginx accepts them."""
        given = {"local": local, "public": public, "agent": agent}
        return self._ask("certify", bool, folder=folder, name=name, **given)

    def _ask(self, request: str, kind: Any, *, program: str = "", **arguments: object) -> Any:
        settings, machine, message = self.shell.settings, self.shell.machine, dict[str, Any]()
        write_known_hosts(settings, machine)
        sudo = [] if self.shell.user == "root" else ["sudo", "--non-interactive"]
        runner, lines = (_SENT_RUNNER, [program, arguments]) if program else (RUNNER, [arguments])
        command = [*ssh_command(settings, machine), shlex.join([*sudo, *runner, request])]
        with tempfile.TemporaryFile() as errors:
            talk = dialogue(command, settings.run_timeout, errors)
            with talk as (ssh, stream), suppress(OSError, ValueError, KeyError, TypeError):
                stream.writelines(f"{json.dumps(each)}\n".encode() for each in lines)
                stream.flush()
                read = partial(stream.readline, 2 * _LARGEST_RELEASE)
                while "progress" in (message := dict(json.loads(read()))):
                    self.log(line := sanitize(message["progress"]))
                    progress.report(line, is_logged=True)
                return TypeAdapter(kind).validate_python(message["result"])
            errors.seek(0)
            stderr = error_output(errors.read(_LONGEST_ERROR))
        if ssh.returncode == SSH_FAILED and "error" not in message:
            raise connection_error(machine, stderr or "the connection was lost")
        reason = sanitize(str(message.get("error") or cause_in(stderr) or "no answer"), 600)
        error, key = _failure(request, reason)
        raise localized(error, key, machine=machine.name, reason=reason.rstrip("."))


def _failure(request: str, reason: str) -> tuple[type[ConfigurationFailed], str]:
    """The error's class and message."""
    if request not in {"resolve", "pull"}:
        return ConfigurationFailed, "application-failed"
    if request == "pull" and _NO_MANIFEST.search(reason):
        return ImageGone, "application-image-gone"
    known = (key for key, pattern in _REGISTRY_ERRORS.items() if re.search(pattern, reason))
    return ConfigurationFailed, next(known, "application-no-image")


def _platforms(application: Application) -> dict[str, str]:
    return {each["image"]: each.get("platform", "") for each in application.services.values()}
