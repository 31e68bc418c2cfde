"""Six faults, injected into a laboratory machine and a Nomad agent, are named with evidence.

Run with `-s` to read the answers.
"""

import asyncio
import re
import shlex
import subprocess
from collections.abc import Iterator
from datetime import UTC, datetime
from pathlib import Path

import pytest

from agent_app.errors import ToolRefused
from agent_app.records import Caller, ToolResult
from agent_app.tools.troubleshooting.question import parse_complaint
from agent_app.tools.troubleshooting.tool import troubleshooting_tool
from clients.muster_api import MusterApi
from fleet.home.settings import Settings
from fleet.machines.registry import enrolment, machines
from fleet.machines.registry.reports import CallHome
from lab import machine
from lab.provision import InjectedFile
from lab.proxy_process import ensure_proxy
from runtime.up.laboratory.machines import laboratory_settings
from standalone.base.redaction import Redactor
from tasks.machines.ssh import ensure_operator_key, pin_host_keys
from tests.integration.conftest import OPERATOR_KEY, Api
from tests.support.laboratory import inside, laboratory
from tests.support.nomad import dev_nomad
from tests.support.waiting import wait_for

pytestmark = pytest.mark.root
NAME = "lab-1"


def ask(settings: Settings, question: str, language: str = "en") -> ToolResult:
    settings.operator_key_file.write_text(OPERATOR_KEY)

    async def run() -> ToolResult:
        api = MusterApi(settings)
        caller = Caller(conversation="main", turn="1", requester="local", language=language)
        try:
            tool = troubleshooting_tool(api, settings, Redactor())
            return await tool.run(parse_complaint(question, [NAME]), caller)
        finally:
            await api.close()

    result = asyncio.run(run())
    print(f"\n> {question}\n{result.text}")  # noqa: T201
    return result


@pytest.fixture
def lab(sqlite_api: Api, tmp_path: Path) -> Iterator[Settings]:
    """One running machine that has called home."""
    with laboratory(tmp_path / "lab") as base:
        settings = laboratory_settings(
            Settings(home=base.home, api_port=sqlite_api.settings.api_port)
        )
        public = Path(f"{ensure_operator_key(settings)}.pub").read_bytes()
        ensure_proxy(settings)
        node = machine.boot(
            settings, NAME, [InjectedFile("/root/.ssh/authorized_keys", public, 0o600)]
        )
        key = inside(settings, NAME, "cut", "-d ", "-f1,2", "/etc/ssh/ssh_host_ed25519_key.pub")
        report = CallHome.model_validate(sqlite_api.report(NAME, ssh_host_keys=[key]))
        token = sqlite_api.add(NAME)["token"]
        with sqlite_api.registry.write() as session:
            enrolment.call_home(session, token, report, peer=node.address, now=datetime.now(UTC))
            pin_host_keys(settings, machines.get(session, NAME))
        # The machine shares the host's disk, which may be nearly full.
        yield settings.model_copy(update={"disk_full_percent": 99.9})


def test_five_faults_of_a_machine(lab: Settings) -> None:
    def shell(script: str) -> str:
        return inside(lab, NAME, "sh", "-ec", script)

    shell("systemctl is-system-running --wait || systemctl reset-failed")
    assert ask(lab, "why is lab-1 down").text.startswith(
        "I found no evidence of a cause. lab-1 is up"
    )
    assert "has no unit nginx.service" in ask(lab, "why is nginx down on lab-1").text

    shell("mount -t tmpfs -o size=8m data /srv; head -c 8M /dev/zero > /srv/dump.bin")
    full = ask(lab, "why is lab-1 failing")
    assert "unrelated: /srv on lab-1 is 100 % full" in full.text
    assert "8 MB /srv/dump.bin" in full.text
    assert "could not check" not in full.text
    shell("umount /srv")

    shell("systemd-run -u spin -p Type=exec -p RuntimeMaxSec=120 sha256sum /dev/zero")
    busy = ask(lab, "why is lab-1 so slow")
    assert (
        f"PID {shell('systemctl show -P MainPID spin; systemctl stop spin')} sha256sum" in busy.text
    )
    assert {"machine": NAME, "service": "spin"} == busy.data["fix"]["arguments"]

    shell(
        "systemd-run -u shop --wait sh -c 'cat /etc/shop.conf; journalctl --sync; exit 3' || true"
    )
    failed = ask(lab, "what is wrong with lab-1")
    assert "unrelated: shop.service on lab-1 has failed" in failed.text
    assert "status=3" in failed.text
    assert "restart_service" == failed.data["fix"]["tool"]
    shell("systemctl reset-failed")

    source = "/etc/apt/sources.list.d/gone.list"
    shell(f"echo 'deb file:/srv/gone trixie main' > {source}")
    lists = shell("ls -lR --full-time /var/lib/apt")
    apt = ask(lab, "why do updates fail on lab-1")
    assert apt.text.startswith(f"Likeliest cause: lab-1 has a broken apt source in {source}")
    assert "does not have a Release file" in apt.text
    assert lists == shell("ls -lR --full-time /var/lib/apt")
    shell(shlex.join(apt.data["fix"]["arguments"]["command"]))
    assert ask(lab, "why do updates fail on lab-1").data["cause"] is None

    machine.crash(lab, NAME)
    off = ask(lab, "Warum ist lab-1 nicht erreichbar?", "de")
    assert off.text.startswith("Wahrscheinlichste Ursache: lab-1 ist ungeplant aus")
    assert {"tool": "wake_machine", "arguments": {"machine": NAME}} == off.data["fix"]


def test_a_machine_that_waits_for_its_first_run_is_not_probed(sqlite_api: Api) -> None:
    sqlite_api.call_home(sqlite_api.add(NAME)["token"], sqlite_api.report(NAME))
    assert "cannot be checked over SSH yet" in ask(sqlite_api.settings, "why is lab-1 slow").text


def test_a_job_killed_for_memory(sqlite_api: Api, tmp_path: Path) -> None:
    libraries = re.findall(r"/\S+", subprocess.check_output(["ldd", "/bin/dd"], text=True))
    chroot = {str(Path(path).resolve()): path for path in ("/bin/dd", *libraries)}
    task = {
        "Name": "main",
        "Driver": "exec",
        "Config": {
            "command": "/bin/dd",
            "args": ["if=/dev/zero", "of=/dev/null", "bs=128M", "count=1"],
        },
        "Resources": {"CPU": 500, "MemoryMB": 32},
    }
    group = {
        "Name": "main",
        "Tasks": [task],
        "RestartPolicy": {"Attempts": 0, "Mode": "fail"},
        "ReschedulePolicy": {"Attempts": 0, "Unlimited": False},
    }
    with dev_nomad(tmp_path / "nomad", chroot=chroot) as nomad:
        settings = sqlite_api.settings.model_copy(update={"nomad_url": nomad.url})
        nomad.api("POST", "jobs", {"Job": {"ID": "hog", "Type": "batch", "TaskGroups": [group]}})
        nomad.run_job("calm", "exec sleep 300")
        wait_for("hog to die", lambda: "dead" == nomad.api("GET", "job/hog")["Status"])

        killed = ask(settings, "why does hog keep crashing")
        assert "exceeded its memory limit of 32 MB" in killed.text.splitlines()[0]
        assert "137" in killed.text
        assert "muster job deploy hog" in killed.text
        assert "job-memory" == ask(settings, "what is wrong").data["lead"]["kind"]
        assert ask(settings, "why is calm failing").text.startswith("I found no evidence")
        with pytest.raises(ToolRefused, match="no machine, group or job") as refused:
            ask(settings, "why is calmm down")
        assert "Did you mean calm?" == refused.value.remedy
