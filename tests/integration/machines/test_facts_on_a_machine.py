"""Every fact on a laboratory machine, through the command line and the agent's tools.

Run with `-s` to read the answers.
"""

import asyncio
import json
import shlex
from collections.abc import Iterator
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pytest
from typer.testing import CliRunner, Result

from agent_app.records import Caller, ToolResult
from agent_app.storage.secrets import AgentRedactor
from agent_app.tools.machines.facts import FactTools
from catalogue.entries import facts
from catalogue.machines import probes
from cli.main import app
from clients.muster_api import MusterApi
from fleet.home.settings import Settings
from fleet.machines.registry import enrolment, machines
from fleet.machines.registry.reports import CallHome
from lab import machine
from lab.provision import InjectedFile
from lab.proxy_process import ensure_proxy
from runtime.up.laboratory.machines import laboratory_settings
from tasks.machines.ssh import ensure_operator_key, pin_host_keys
from tests.integration.conftest import OPERATOR_KEY, Api
from tests.support.laboratory import inside, laboratory

pytestmark = [pytest.mark.root, pytest.mark.timeout(600)]

ON, OFF, SECRET = "lab-1", "lab-2", "correct horse battery"
_PREPARE = rf"""
systemctl is-system-running --wait || systemctl reset-failed
systemd-run -q -u shop --description Shop -p SyslogIdentifier=shop --wait sh -c \
    'echo {SECRET}; printf "\033[31mcaf\351\n<3>no database\n"; journalctl --sync; exit 3' || true
useradd anna; echo 'anna ALL=(ALL) NOPASSWD: ALL' > /etc/sudoers.d/anna
systemd-run -q -u desk -p User=anna python3 -c 'import pty; pty.spawn(["sleep", "600"])'
until pgrep -u anna -x sleep; do sleep 0.1; done

mount -t tmpfs -o size=8m,mode=755 data /srv; cd /srv; mkdir old
head -c 7500K /dev/zero > old/dump.bin
echo 'key = {SECRET}' > shop.conf; printf 'caf\351\n' > latin; seq 5000 > long
mkfifo pipe; ln -s /etc/shadow link; ln -s loop loop

# A repository with a newer sed and a newer dash, of which one is held.
for name in sed dash; do
    printf 'Package: %s\nVersion: 9:9\nArchitecture: %s\nFilename: x.deb\nSize: 1\n\n' \
        $name $(dpkg --print-architecture)
done > Packages
printf 'Suite: stable-security\nSHA256:\n %s %s Packages\n' \
    $(sha256sum < Packages | cut -c-64) $(stat -c %s Packages) > Release
rm -f /etc/apt/sources.list.d/*; echo 'deb [trusted=yes] copy:/srv ./' > /etc/apt/sources.list
apt-get -q update; apt-mark hold dash
"""
_STATE = "cat /var/lib/dpkg/status; find /etc /srv /var/lib/apt -printf '%p %C@\n'"


@pytest.fixture
def lab(
    sqlite_api: Api, sqlite_url: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> Iterator[Settings]:
    """One machine that runs, and one whose SSH port is closed."""
    with laboratory(tmp_path / "lab") as base:
        port = sqlite_api.settings.api_port
        settings = laboratory_settings(Settings(home=base.home, api_port=port, site=tmp_path))
        public = Path(f"{ensure_operator_key(settings)}.pub").read_bytes()
        ensure_proxy(settings)
        node = machine.boot(
            settings, ON, [InjectedFile("/root/.ssh/authorized_keys", public, 0o600)]
        )
        key = inside(settings, ON, "cut", "-d ", "-f1,2", "/etc/ssh/ssh_host_ed25519_key.pub")
        gateway = inside(settings, ON, "ip", "route", "show", "default").split()[2]
        for name, address, keys in (
            (ON, node.address, {"ssh_host_keys": [key]}),
            (OFF, gateway, {}),
        ):
            report = CallHome.model_validate(sqlite_api.report(name, **keys))
            token = sqlite_api.add(name)["token"]
            with sqlite_api.registry.write() as session:
                enrolment.call_home(session, token, report, peer=address, now=datetime.now(UTC))
                pin_host_keys(settings, machines.get(session, name))
        settings.operator_key_file.write_text(OPERATOR_KEY)
        settings.secrets_file.write_text(f"shop: {SECRET}\n")
        for name, value in {
            "HOME": base.home,
            "DATABASE_URL": sqlite_url,
            "SITE": tmp_path,
        }.items():
            monkeypatch.setenv(f"MUSTER_{name}", str(value))
        monkeypatch.setenv("COLUMNS", "200")
        inside(settings, ON, "sh", "-ec", _PREPARE)
        yield settings


def muster_look(words: str) -> Result:
    result = CliRunner().invoke(app, ["look", *shlex.split(words)], catch_exceptions=False)
    print(f"\n$ muster look {words}\n{result.output}" * ("--json" not in words), end="")  # noqa: T201
    assert SECRET not in result.output
    return result


def rows(words: str, *columns: str) -> list[Any]:
    [answer] = json.loads(muster_look(f"{words} --on {ON} --json").stdout)
    assert answer["error"] is None, answer
    return [tuple(row[each] for each in columns) for row in answer["rows"]]


def call(settings: Settings, tool: str, **given: Any) -> ToolResult:
    async def run() -> ToolResult:
        api = MusterApi(settings)
        [found] = [
            t for t in FactTools(api, settings, AgentRedactor(settings)).tools() if t.name == tool
        ]
        caller = Caller(conversation="main", turn="1", requester="local", language="de")
        try:
            return await found.run(await found.settle({"machine": ON} | given), caller)
        finally:
            await api.close()

    result = asyncio.run(run())
    print(f"\n> {tool} {given}\n{result.whole}")  # noqa: T201
    assert result.untrusted
    assert SECRET not in repr(result)
    return result


def test_each_fact_twice_changes_nothing(lab: Settings) -> None:
    before = inside(lab, ON, "sh", "-c", _STATE)

    assert {("shop", "failed"), ("ssh", "running")} <= set(rows("services", "name", "state"))
    assert [("",)] == rows("services --service desk", "description")
    assert [("missing",)] == rows("services --service nginx", "state")
    assert ("ssh", "running") in rows("services --service openssh-server", "name", "state")
    assert [("anna",)] == rows("accounts --user anna", "user")
    assert ("sleep", "anna", "desk.service") in rows(
        "processes --by memory", "name", "user", "unit"
    )
    assert [("anna",)] == rows("logins", "user")
    assert {("root", True, 1), ("anna", True, 0)} <= set(rows("accounts", "user", "sudo", "keys"))
    assert [("root", "other")] == rows("keys", "user", "origin")
    assert ("sshd", False) in rows("ports --port 22", "process", "local_only")
    said = rows("journal --unit shop --since today", "message")
    assert {("[redacted]",), ("caf\ufffd",), ("no database",)} <= set(said)
    assert [("no database",)] == rows("journal --unit shop --priority err --since 1h", "message")
    assert [("no database",)] == rows("journal --unit shop --text 'NO data'", "message")
    assert [] == rows("journal --text '(.*'")
    assert [] == rows("journal --until yesterday")
    assert [("installed", True)] == rows("package dash", "state", "held")
    assert [("dash", True, True), ("sed", True, False)] == rows(
        "updates", "package", "security", "held"
    )
    assert ("/srv/old/dump.bin", 7_680_000) in rows("space", "path", "used")
    assert [("/srv",), ("/srv/old",)] == rows("space --folder /srv", "path")[:2]
    assert [("home", None)] == rows("backup", "kind", "newest")

    assert [("reached",)] == rows(f"reach {ON}", "result")
    assert [("reached",)] == rows("reach ::1", "result")
    assert ("reached",) in rows("reach localhost --port 22", "result")
    assert [("refused",)] == rows(f"reach {ON} --port 1", "result")

    assert [("key = [redacted]",)] == rows("file /srv/shop.conf", "content")
    assert [("caf\ufffd",)] == rows("file /srv/latin", "content")  # no code page is guessed
    assert rows("file /srv/long --tail", "content")[0][0].endswith("\n4999\n5000")
    assert [("dump.bin",)] == rows("file /srv/old", "content")
    closed = {
        "/srv/link": "private",
        "/proc/1/environ": "private",
        "/srv/pipe": "fifo",
        "/dev/zero": "device",
        "/srv/old/dump.bin": "binary",
        "/srv/loop": "unreadable",
        "'/srv/$(touch made)'": "missing",
    }
    for path, kind in closed.items():
        assert [(kind, "")] == rows(f"file {path}", "kind", "content")

    with_sudo = probes.command("file", "/root/.ssh", "head", "99", user="anna")
    assert '"owner": "root"' in inside(lab, ON, "runuser", "-u", "anna", "--", *with_sudo)

    again = {
        "list_services": ({}, "1 Dienst von lab-1 ist gescheitert: shop."),
        "list_processes": ({}, "lab-1 arbeitet vor allem an: "),
        "list_drives": ({}, "lab-1 hat keine ungenutzte Platte."),
        "list_logins": ({}, "Angemeldet auf lab-1: anna."),
        "list_accounts": ({}, "Konten auf lab-1: root, anna."),
        "list_ssh_keys": ({}, "Ein SSH-Schlüssel darf sich auf lab-1 anmelden, als root."),
        "list_ports": ({}, "22 (sshd)"),
        "read_journal": ({"unit": "shop"}, "shop: no database"),
        "package_installed": ({"package": "vlc"}, "vlc ist auf lab-1 nicht installiert."),
        "list_updates": ({}, "2 sind Sicherheitsupdates; eines wird zurückgehalten."),
        "disk_space": ({"folder": "/srv"}, "7.7 MB /srv/old"),
        "newest_backup": ({}, "keine Sicherung bekannt"),
        "check_reach": ({"host": "127.0.0.1", "port": 22}, "erreicht Port 22 von 127.0.0.1 in"),
        "read_file": (
            {"path": "/etc/os-release"},
            "(→ /usr/lib/os-release) auf lab-1 ist ein Text",
        ),
    }
    assert {each.tool for each in facts().values()} == again.keys()
    for tool, (given, text) in again.items():
        assert text in call(lab, tool, **given).text

    both = muster_look("package sed --on all")
    assert 1 == both.exit_code
    assert ["machine", ON] == [line.split()[0] for line in both.stdout.splitlines()[:2]]
    assert f"{OFF} does not answer: probably switched off, or not on the network.\n" == both.stderr
    assert 0 == muster_look(f"file /proc/loadavg --on all --except {OFF}").exit_code
    answers = call(lab, "package_installed", package="sed", machine="all")
    assert (False, 2) == (answers.ok, len(answers.text.splitlines()))
    assert answers.data["machines"][ON]["version"] in both.stdout

    assert before == inside(lab, ON, "sh", "-c", _STATE)
