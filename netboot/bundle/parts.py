"""The parts of a bundle that come from this host. Each names the fields that it takes."""

import os
import platform
import re
from collections.abc import Iterator
from datetime import UTC, datetime
from importlib import metadata
from typing import Literal, get_origin

from sqlalchemy.orm import Session

from fleet.cluster import credentials
from fleet.health import current
from fleet.home import privileges
from fleet.home.settings import Settings
from fleet.home.state.survey import damaged_files, empty_files
from fleet.machines.installation import assets
from fleet.machines.records import Machine
from fleet.machines.registry import events, grants, installs, machines
from fleet.machines.registry.database import Registry
from netboot.boot import log_files
from netboot.doctor.observe import observe, observe_host
from netboot.doctor.rules import diagnose, diagnose_host
from standalone.base.errors import SetupFailed
from standalone.base.product import COMMAND, IS_INSTALLED, version
from standalone.base.programs import captured

Lines = Iterator[str]

_LOG_BYTES = 2**18
_FRAME = r'File "[^"]+", line \d+, in \S+|^[\w.]+(?:Error|Exception)\b'
_PROBLEM = r"^[\w.]+(?:Error|Exception)\b.*|^.{0,60}\b(?:WARNING|ERROR|CRITICAL)\b.*"


def versions() -> Lines:
    yield f"Muster {version()}, from a {'package' if IS_INSTALLED else 'clone'}"
    yield f"Control node: {'yes' if COMMAND.exists() else 'no'}"
    yield f"Python {platform.python_version()}, Linux {platform.release()}, {platform.machine()}"
    yield platform.freedesktop_os_release()["PRETTY_NAME"]
    yield from (f"{name} {metadata.version(name)}" for name in ("prefect", "ansible-core"))


def fleet_versions(settings: Settings) -> Lines:
    yield from map(" ".join, credentials.versions(settings).items())
    if manifest := assets.live_manifest(settings):
        yield _fields(manifest, "debian_version kernel_version created_at")


def changed_settings(settings: Settings) -> Lines:
    for name, field in Settings.model_fields.items():
        if (value := getattr(settings, name)) != field.default:
            is_plain = isinstance(value, int | float) or get_origin(field.annotation) is Literal
            yield f"{name} = {value if is_plain else '(set)'}"


def damage(settings: Settings) -> Lines:
    yield from (f"damaged: {name}" for name in damaged_files(settings.home))
    yield from (f"empty: {name}" for name in empty_files(settings.home))


def findings(settings: Settings, registry: Registry, pc: str | None) -> Lines:
    host = observe_host(settings, registry)
    for each in diagnose(observe(settings, registry, pc, host=host)) if pc else diagnose_host(host):
        yield f"{each.severity} {each.code}: {each.what} {each.evidence}"


def conditions(session: Session, settings: Settings, started_at: datetime | None) -> Lines:
    found = current.snapshot(session, settings, datetime.now(UTC), started_at=started_at)
    yield from (f"{x.severity} {x.kind}: {x.line} {x.evidence}" for x in found.conditions())


def fleet(session: Session) -> Lines:
    for each in machines.listing(session):
        yield f"{each.name}: {each.health.status}, {_fields(each, 'state address mac reason')}"


def hardware(session: Session, machine: Machine) -> Lines:
    yield _fields(machine, "vendor product firmware architecture secure_boot careful")
    if not (found := machine.hardware or installs.inspection_of(session, machine.id)):
        raise SetupFailed("The PC has not reported its hardware.")
    yield _fields(found, "vendor product serial firmware bios_version bios_date")
    yield _fields(found, "cpu_model cores x86_64_level avx memory_bytes")
    for title, devices, names in (
        ("disk", found.disks, "name model serial size_bytes transport rotational table health"),
        ("SMART", machine.health.readings.smart, "device model health pending reallocated errors"),
        ("network", found.nics, "mac driver speed_mbit link"),
        ("graphics", found.gpus, "pci_id driver memory_bytes"),
    ):
        yield from (f"{title}: {_fields(each, names)}" for each in devices or ())


def timeline(session: Session, machine: Machine) -> Lines:
    for each in events.timeline(session, machine.id, limit=200):
        yield f"{each.at:%F %T} {each.kind}: {each.message}"


def installer_log(session: Session, settings: Settings, machine: Machine) -> Lines:
    if not (grant := grants.newest(session, machine.id)):
        raise SetupFailed("Muster has not installed this PC.")
    lines = (
        log_files.log_path(settings, grant).read_text("utf-8", "replace").strip("\0").split("\n")
    )
    if skipped := len(lines[1500:-1000]):
        lines[1500:-1000] = [f"({skipped} lines left out)"]
    yield from lines


def errors(settings: Settings, process: str, *, with_messages: bool) -> Lines:
    """The latest tracebacks of one of Muster's processes, and its warnings."""
    file = settings.logs_dir / f"{process}.log"
    if file.exists() or not COMMAND.exists():
        with file.open("rb") as log:
            log.seek(max(0, log.seek(0, os.SEEK_END) - _LOG_BYTES))
            content = log.read()
    else:
        command = ["journalctl", "-q", "-o", "cat", "-n", "2000", "-u", f"muster-{process}"]
        with privileges.as_root():
            content = captured(command, timeout=10, text=False).stdout
        if not content:
            raise SetupFailed("The journal is empty, or needs root: sudo muster doctor --bundle")
    pattern = f"{_PROBLEM}|{_FRAME}" if with_messages else _FRAME
    yield from re.findall(pattern, content.decode(errors="replace"), re.MULTILINE)[-100:]


def _fields(model: object, names: str) -> str:
    values = ((name, getattr(model, name)) for name in names.split())
    return ", ".join(f"{name}={value}" for name, value in values if value is not None)
