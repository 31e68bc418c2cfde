"""A fake ssh client: it answers the catalogue's commands from a simulated machine's state.

Every package name exists, so a word that is mistaken for a package does become a proposal.
"""

import json
import shlex
from collections.abc import Sequence
from contextlib import AbstractContextManager, ExitStack
from datetime import UTC, datetime
from typing import Any
from unittest.mock import patch

from bench.conversation.simulated_fleet import GB, SimulatedFleet, SimulatedPc
from fleet.base.processes.children import Ended
from fleet.machines.operations import apt, units

_PORTS = {"ssh": 22, "cups": 631, "nginx": 80, "smbd": 445}
_SSH_FAILED = 255


def fake_ssh(fleet: SimulatedFleet) -> AbstractContextManager[Any]:
    """Replace the ssh process, and the probe of the SSH port."""

    async def run_child(ssh: Sequence[str], **_: Any) -> Ended:
        pc = fleet.at(ssh[-2].rpartition("@")[2])
        if not pc.is_online:
            return Ended(_SSH_FAILED, b"", b"Connection timed out", False, None, 0)
        words = shlex.split(ssh[-1])
        argv = words[6:] if words[0] == "exec" else words  # see `make_command`
        while argv[0] in {"sudo", "--non-interactive", "env", "LC_ALL=C.UTF-8"}:
            argv = argv[1:]
        is_no = argv == [*apt.IS_REBOOT_REQUIRED] and not pc.needs_reboot
        return Ended(int(is_no), output(pc, argv).encode(), b"", False, None, 0)

    async def answers(_: object, address: str) -> bool:
        return fleet.at(address).is_online

    stack = ExitStack()
    stack.enter_context(patch("clients.ssh.client.run_child", run_child))
    stack.enter_context(patch("agent_app.tools.machines.reachability._answers", answers))
    return stack


def output(pc: SimulatedPc, argv: list[str]) -> str:
    """What a command prints. An unknown command succeeds silently."""
    lines: list[str] = []
    match argv:
        case ["sh", "-c", *_, "-I", "-", folders, _] if folders.startswith("["):  # a deletion
            lines = [json.dumps({"mounts": [], "paths": []})]
        case ["sh", "-c", *rest] if "python3" in rest and "-I" in rest:
            lines = [json.dumps(_probe(pc, rest[rest.index("-I") + 2 :]))]
        case ["sh", "-c", script, *rest]:
            lines = _script(pc, script, rest[1:])
        case ["systemctl", "show", *_, name]:
            lines = [_unit(pc, each) for each in (pc.units if "*" in name else [name])]
        case ["dpkg-query", "--listfiles", "--", "samba"] if "samba" in pc.packages:
            lines = ["/usr/lib/systemd/system/smbd.service"]
        case ["ss", *_]:
            lines = [
                f'tcp LISTEN 0 128 0.0.0.0:{port} 0.0.0.0:* users:(("{name}",pid=1,fd=3))'
                for name, port in _PORTS.items()
                if pc.units.get(name) == "active"
            ]
        case ["journalctl", *_]:
            at = int(datetime.now(UTC).timestamp() * 1e6)
            lines = [json.dumps({"__REALTIME_TIMESTAMP": at, "_COMM": "cron", "MESSAGE": "Done."})]
        case ["readlink", "/etc/localtime"]:
            lines = [f"/usr/share/zoneinfo/{pc.zone}"]
    return "\n".join(lines)


def _script(pc: SimulatedPc, script: str, names: list[str]) -> list[str]:
    there = [name for name in names if name in pc.packages]
    states = [f"state {name} install ok installed 1.0" for name in there]
    known = {
        apt.states()[2]: states,
        apt.planned_install()[2]: [*states, *(f"Inst {n}" for n in names if n not in there)],
        apt.planned_removal()[2]: [f"Remv {name}" for name in there],
        apt.planned_upgrade()[2]: [f"Inst {name}" for name in pc.updates],
        units.show("")[2]: [_unit(pc, name) for name in names],
    }
    if script in known:
        return known[script]
    if "apt list --upgradable" in script:
        pending = [f"{name}/stable 1.1 amd64 [upgradable from: 1.0]" for name in pc.updates]
        return [*pending, "now 1", "fetched 1"]
    if "getent passwd" in script:
        return ["uid 1000", f"home /home/{names[0]}", "disk ext4"] if names[0] in pc.users else []
    return [f"cache {GB}", f"journal {GB}"] if "sum cache" in script else []


def _unit(pc: SimulatedPc, name: str) -> str:
    name = name.removesuffix(".service")
    name = "ssh" if name == "sshd" else name
    state, boot = pc.units.get(name), "disabled" if name in pc.disabled else "enabled"
    if state is None:
        return f"Id={name}.service\nLoadState=not-found\nActiveState=inactive\n"
    return (
        f"Id={name}.service\nLoadState=loaded\nActiveState={state}\nUnitFileState={boot}\n"
        f"SubState={'running' if state == 'active' else 'dead'}\nEnabled={boot}\n"
    )


def _probe(pc: SimulatedPc, arguments: list[str]) -> object:  # noqa: PLR0911
    """The result of a script in standalone/member/probes/."""
    used = pc.disk * GB - pc.free_bytes
    process = {"pid": 900, "name": pc.busiest, "user": "root", "unit": None}
    process |= {"cpu": 50 * pc.load, "memory": int(pc.memory * pc.memory_used * GB / 200)}
    disk = {"free": pc.free_bytes, "percent": pc.disk_used}
    match arguments:
        case ["processes"]:
            return [process]
        case []:  # accounts
            plain = {"uid": 1000, "sudo": False, "is_admin": False, "lines": []}
            return [
                {"name": name, "home": f"/home/{name}", **plain} for name in ("root", *pc.users)
            ]
        case ["logins"]:
            since = datetime.now(UTC).isoformat()
            return [{"user": user, "terminal": "tty1", "since": since} for user in pc.logins]
        case ["space", _]:
            root = {"path": "/", "kind": "filesystem", "used": used, **disk}
            largest = {"path": pc.largest, "kind": "folder", "used": used // 2}
            return {"rows": [root, largest], "cut": False}
        case ["evidence", limit, _, service]:
            full = {"mount": "/", "largest": [(pc.largest, used // 2)], **disk}
            return {
                "filesystems": [full] if pc.disk_used >= float(limit) else [],
                "processes": [process],
                "memory_percent": pc.memory_used,
                "units": [
                    {"name": f"{n}.service", "asked": n == service, "state": s, "result": s}
                    for n, s in pc.units.items()
                    if s == "failed" or n == service
                ],
            }
        case [path, "head" | "tail", _]:
            return {"path": path, "kind": "file", "data": b"A line.\n".hex()}
    return [{"address": arguments[0], "result": "reached", "milliseconds": 1}]
