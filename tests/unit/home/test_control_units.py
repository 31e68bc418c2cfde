"""The systemd units of a control node, as the role's templates make them."""

import os
import re
import socket
import subprocess
import sys
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from typing import Any

import pytest
import yaml
from jinja2 import StrictUndefined, Template

from cli.unit import wait_for_prefect
from fleet.home import control_node
from fleet.home.settings import Settings
from lab.pxe import render
from standalone.base.product import PRODUCT

ROLE = PRODUCT / "roles" / "provisioning_api"
VARIABLES: dict[str, Any] = yaml.safe_load((ROLE / "vars" / "main.yml").read_text())
UNITS = {unit["name"]: unit for unit in VARIABLES["__provisioning_api_units"]}


def unit(name: str) -> dict[str, list[str]]:
    """A unit's directives, each with its values in their order."""
    found: dict[str, list[str]] = {}
    for line in render("unit.service.j2", VARIABLES | {"item": UNITS[name]}, ROLE).splitlines():
        key, equals, value = line.partition("=")
        if equals and not line.startswith("#"):
            found.setdefault(key, []).append(value)
    return found


@pytest.mark.parametrize("name", ["engine", "worker"])
def test_flow_runs_outlive_what_started_them(name: str) -> None:
    """A restart or crash of engine or worker ends that process alone, not the runs it started."""
    assert ["process"] == unit(name)["KillMode"]


def test_the_agent_waits_while_the_cluster_runs_one() -> None:
    """Both take the same lock. The first word must be the program that keeps it."""
    (command,) = unit("agent")["ExecStart"]
    assert command.startswith("/usr/bin/flock --no-fork ")


def test_the_agents_job_sees_the_sandboxs_socket() -> None:
    """The job mounts only some folders, and a socket elsewhere would be missing in it."""
    folder = Path(VARIABLES["__provisioning_api_sandbox_socket"]).parent
    assert str(folder) in control_node.folders(Settings()).values()


def test_a_control_node_gets_every_part_of_the_product() -> None:
    """All that is no test, document or tool for developers."""
    listed = subprocess.run(
        ["git", "ls-files"], cwd=PRODUCT, capture_output=True, text=True, check=True
    ).stdout
    parts = {path.partition("/")[0] for path in listed.splitlines()}
    left_out = {"CONTRIBUTING.md", "bench", "muster_product", "tests"}
    hidden = {part for part in parts if part.startswith(".")}
    assert parts - left_out - hidden == set(VARIABLES["__provisioning_api_parts"])


def test_the_worker_is_not_asked_to_end() -> None:
    """Prefect's worker kills its runs when it is asked to, and cannot when it is killed itself."""
    assert ["SIGKILL"] == unit("worker")["KillSignal"] == unit("worker")["SuccessExitStatus"]


@pytest.mark.parametrize("name", sorted(UNITS.keys() - {"engine", "worker"}))
def test_other_units_leave_no_process_behind(name: str) -> None:
    """systemd ends every process of any other unit."""
    assert "KillMode" not in unit(name)


@pytest.mark.parametrize("name", sorted(UNITS))
def test_units_see_what_psutil_reads(name: str) -> None:
    """/proc/stat and its neighbours, by which Muster tells whether a process makes progress."""
    assert ["invisible"] == unit(name)["ProtectProc"]
    assert "ProcSubset" not in unit(name)


@pytest.mark.parametrize("name", ["prepare", "deploy"])
def test_slow_hosts_may_take_their_time(name: str) -> None:
    """systemd ends no preparation that is still at work."""
    assert ["infinity"] == unit(name)["TimeoutStartSec"]


def test_only_what_is_older_than_its_files_restarts(tmp_path: Path) -> None:
    """A unit's own file concerns that unit; settings and code concern all that have started."""
    began, later = datetime(2026, 1, 1, tzinfo=UTC), datetime(2026, 1, 2, tzinfo=UTC).timestamp()
    names = ("api", "worker", "agent")
    settings, files = tmp_path / "muster.toml", {n: tmp_path / f"muster-{n}.service" for n in names}
    (tmp_path / ".checkout.tar").touch()
    for file in (settings, tmp_path / ".checkout.tar", *files.values()):
        file.touch()
        os.utime(file, (0, 0))
    systemctl = tmp_path / "systemctl"
    # The agent has never been started.
    systemctl.write_text(
        f'#!/bin/sh\ncase "$*" in *agent*) ;; *) echo "{began:%F %T} UTC" ;; esac\n'
    )
    systemctl.chmod(0o755)

    def restarted() -> list[str]:
        (look,) = [
            each["ansible.builtin.shell"]["cmd"]
            for each in yaml.safe_load((ROLE / "tasks" / "restart.yml").read_text())
            if "ansible.builtin.shell" in each
        ]
        script = Template(look, undefined=StrictUndefined).render(
            __provisioning_api_own_site=tmp_path / "site",
            __provisioning_api_wanted_units=[{"name": name} for name in names],
            __provisioning_api_config=settings,
            provisioning_api_checkout=tmp_path,
        )
        return subprocess.run(
            ["sh", "-c", script.replace("/etc/systemd/system", str(tmp_path))],
            capture_output=True,
            text=True,
            check=True,
            env={"PATH": f"{tmp_path}:{os.environ['PATH']}"},
        ).stdout.split()

    assert [] == restarted()
    os.utime(files["worker"], (later, later))
    os.utime(files["agent"], (later, later))
    assert ["muster-worker.service"] == restarted()
    os.utime(settings, (later, later))
    assert ["muster-api.service", "muster-worker.service"] == restarted()


def run_task(file: str, name: str, folder: Path, **values: object) -> list[str]:
    """Run the shell of one of the role's tasks with `folder` for /etc/muster. Returns what was
    on the disk when a power cut could first have harmed it: the files that `sync` was given.
    """
    tasks = yaml.safe_load((ROLE / "tasks" / file).read_text())
    tasks += [inner for task in tasks for inner in task.get("block", ())]
    (task,) = [each for each in tasks if each["name"] == name]
    command = Template(task["ansible.builtin.shell"]["cmd"], undefined=StrictUndefined)
    programs = folder.parent / "programs"
    programs.mkdir(exist_ok=True)
    (programs / "sync").write_text(
        f'#!/bin/sh\nfor last; do :; done\nfind "$last" >> {programs}/log'
    )
    (programs / "sync").chmod(0o755)
    (programs / "log").write_text("")
    subprocess.run(
        ["sh", "-c", command.render(values).replace("/etc/muster", str(folder))],
        check=True,
        cwd=folder,
        env={"PATH": f"{programs}:{os.environ['PATH']}"},
    )
    return (programs / "log").read_text().split()


def test_a_power_cut_costs_no_password(tmp_path: Path) -> None:
    """Prefect's password is on the disk before it counts, and an empty one is made again."""
    folder = tmp_path / "muster"
    folder.mkdir()
    (folder / "prefect-auth").touch()
    make = partial(run_task, "settings.yml", "Make the password of Prefect's server", folder)
    assert ["prefect-auth.new"] == make()
    made = (folder / "prefect-auth").read_text()
    assert re.fullmatch(r"muster:[\w-]{43}\n", made)
    assert [] == make()
    assert made == (folder / "prefect-auth").read_text()


def test_code_is_on_the_disk_before_it_is_recorded(tmp_path: Path) -> None:
    """Otherwise a power cut could leave empty modules in a checkout that is taken for whole."""
    folder = tmp_path / "muster"
    folder.mkdir()
    (folder / "old.py").touch()
    (tmp_path / "new.py").write_text("new")
    subprocess.run(["tar", "-C", tmp_path, "-cf", tmp_path / "new.tar", "new.py"], check=True)
    unpack = "Unpack the new checkout and move it in place"
    synced = run_task("source.yml", unpack, folder, __provisioning_api_archive=tmp_path / "new.tar")
    assert [".new", ".new/new.py"] == synced
    assert ["new.py"] == [path.name for path in folder.iterdir()]


def test_a_slow_server_is_waited_for_while_it_works(tmp_path: Path) -> None:
    """On an old PC Prefect needs longer than the timeout for its start, and works all the while."""
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    serve = (
        "import http.server as h, sys, time\n"
        "while time.process_time() < 2: pass\n"
        "class Well(h.BaseHTTPRequestHandler):\n"
        "    def do_GET(self): self.send_response(200); self.end_headers()\n"
        f"h.HTTPServer(('127.0.0.1', {port}), Well).serve_forever()\n"
    )
    server = subprocess.Popen([sys.executable, "-c", serve, "prefect", "server", "start"])
    try:
        wait_for_prefect(Settings(home=tmp_path, prefect_port=port, start_timeout=1))
    finally:
        server.kill()
        server.wait()
