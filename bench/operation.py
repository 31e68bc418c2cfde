"""Compare one operation on 1 and on 20 laboratory machines with `ansible -m`.

Both are whole commands, as an owner types them. The machines have Debian's base system and SSH; no
role has run on them. Both keep their SSH connections for a minute, so the counted runs reuse them.
"""

import os
import resource
import subprocess
import tempfile
import time
import uuid
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from datetime import UTC, datetime
from pathlib import Path

from bench.figures import Figure
from bench.plane import Plane, running_plane, settings_in
from fleet.cluster import inventory
from fleet.machines.registry import enrolment, machines, provisionings, tokens
from fleet.machines.registry.database import open_registry
from fleet.machines.registry.reports import CallHome
from lab import machine as laboratory
from lab.addresses import ssh_proxy_entry
from lab.provision import InjectedFile
from lab.teardown import cleanup_leftovers
from standalone.base.product import PRODUCT
from tasks.machines.ssh import ensure_operator_key, pin_host_keys

NAMES = [f"pc-{number}" for number in range(1, 21)]
UNIT = "apt-daily.timer"
RUNS = 5


def measure(*, with_many: bool = True) -> list[Figure]:
    with tempfile.TemporaryDirectory(prefix="muster-bench-") as folder:
        settings = settings_in(Path(folder))
        settings = settings.model_copy(update={"ssh_proxies": (ssh_proxy_entry(settings),)})
        try:
            with (
                running_plane(settings, settings.home / "up.out") as up,
                closing(open_registry(settings.registry_url)) as registry,
            ):
                plane = Plane(settings, registry, up.pid)
                _enrol(plane, NAMES[:1])
                figures = _compare(plane, NAMES[:1], "1 machine")
                if with_many:
                    _enrol(plane, NAMES[1:])
                    figures += _compare(plane, NAMES, f"{len(NAMES)} machines")
                return figures + [_short_command(plane, x) for x in ("--help", "machine list")]
        finally:
            cleanup_leftovers(settings)


def _compare(plane: Plane, names: list[str], size: str) -> list[Figure]:
    """Stop a unit in pairs. The first pair fills the caches and is not counted."""
    selection, ansible = ",".join(names), str(PRODUCT / ".venv/bin/ansible")
    ours = [str(PRODUCT / "muster"), "service", "stop", UNIT, "--on", selection, "--yes"]
    theirs = [ansible, selection, "-m", "systemd_service", "-a", f"name={UNIT} state=stopped"]
    pairs = [[_timed(plane, names, each) for each in (ours, theirs)] for _ in range(RUNS + 1)][1:]
    muster, peer = zip(*pairs, strict=True)
    goal = "≤ 0.8 ×" if names[1:] else "≤ 1.0 ×"
    return [
        Figure(f"`muster service stop` on {size}", muster, "s", "–", note="with its preview"),
        Figure(
            f"`ansible -m systemd_service` on {size}", peer, "s", "–", note="10 forks, pipelining"
        ),
        Figure(f"Muster / Ansible on {size}", tuple(a / b for a, b in pairs), "×", goal),
    ]


def _short_command(plane: Plane, words: str) -> Figure:
    """Its CPU time, which depends less on other work than its duration does."""
    environment, samples = os.environ | plane.settings.to_environment(), []
    for _ in range(RUNS):
        before = resource.getrusage(resource.RUSAGE_CHILDREN)
        subprocess.check_output([PRODUCT / "muster", *words.split()], env=environment)
        after = resource.getrusage(resource.RUSAGE_CHILDREN)
        samples.append(after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime)
    return Figure(f"`muster {words}`", tuple(samples), "s", "–", note="CPU time")


def _enrol(plane: Plane, names: list[str]) -> None:
    """Boot the machines, and enter them as ready in one transaction, so that no flow starts."""
    settings, now = plane.settings, datetime.now(UTC)
    key = ensure_operator_key(settings).with_suffix(".pub").read_bytes()
    for name in names:
        files = [InjectedFile("/root/.ssh/authorized_keys", key, 0o600)]
        address = laboratory.boot(settings, name, files).address
        host_key = _inside(plane, name, "cat", "/etc/ssh/ssh_host_ed25519_key.pub")
        report = CallHome(hostname=name, boot_id=str(uuid.uuid4()), ssh_host_keys=(host_key,))
        with plane.registry.write() as session:
            token = tokens.mint(session, machines.add(session, name, now=now), now=now, life=3600)
            accepted = enrolment.call_home(session, token, report, peer=address, now=now)
            assert isinstance(accepted, enrolment.Accepted)
            provisionings.started(session, accepted.provisioning.id, str(uuid.uuid4()), now=now)
            provisionings.succeeded(session, accepted.provisioning.id, now=now)
            pin_host_keys(settings, machines.get(session, name))
    with plane.registry.read() as session:
        inventory.refresh(settings, lambda: machines.listing(session))


def _inside(plane: Plane, name: str, *command: str) -> str:
    argv = laboratory.console_command(plane.settings, name, list(command))
    return subprocess.check_output(argv, text=True).strip()


def _timed(plane: Plane, names: list[str], command: list[str]) -> float:
    # A fast host would reach systemd's limit of five starts in ten seconds.
    start = f"systemctl reset-failed {UNIT}; systemctl start {UNIT}"
    with ThreadPoolExecutor(4) as pool:
        list(pool.map(lambda name: _inside(plane, name, "sh", "-c", start), names))
    environment = os.environ | plane.settings.to_environment()
    environment["ANSIBLE_CONFIG"] = str(PRODUCT / "ansible.cfg")
    began = time.perf_counter()
    subprocess.run(command, check=True, env=environment, capture_output=True, input=b"")
    seconds = time.perf_counter() - began
    state = _inside(plane, names[-1], "systemctl", "show", "--value", "-p", "ActiveState", UNIT)
    assert state == "inactive", f"{command[0]} left the unit {state}"
    return seconds
