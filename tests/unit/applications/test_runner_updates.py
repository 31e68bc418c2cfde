"""The runner as one file, its installation by a real shell, and who waits for it."""

import json
import subprocess
from pathlib import Path

import pytest

from clients.cluster.runner_updates import announcer_script, install_script
from fleet.applications import bundle, runners
from fleet.applications.job import RUNNER
from fleet.home.settings import Settings
from fleet.machines.cluster_label import CLIENT, LABEL
from tests.support.cluster import ready_machine


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    """As release 0.5.0 leaves it."""
    (made := tmp_path / "installed").mkdir()
    for name in ("__main__.py", "task.py"):
        (made / name).write_text("old")
    return made


def install(folder: Path, program: str) -> None:
    subprocess.run(["sh"], input=install_script(str(folder), program), check=True)


def files(folder: Path) -> dict[str, str]:
    return {each.name: each.read_text() for each in folder.iterdir()}


def test_the_runner_replaces_all_old_files_and_answers(folder: Path) -> None:
    install(folder, bundle.program())
    request = json.dumps({"folder": str(folder)})
    answer = subprocess.check_output([*RUNNER[:-1], folder, "pins"], input=request, text=True)
    assert {"result": {}} == json.loads(answer)
    assert {"__main__.py": bundle.program()} == files(folder)


def test_a_process_that_has_started_imports_only_its_own_version(folder: Path) -> None:
    def version(name: str) -> str:
        (sources := folder.with_name(name)).mkdir()
        (sources / "__main__.py").write_text(f"print({name!r}); input(); import late")
        (sources / "late.py").write_text(f"print({name!r})")
        return bundle.program(sources)

    install(folder, version("first"))
    command, pipe = [*RUNNER[:-1], folder], subprocess.PIPE
    with subprocess.Popen(command, stdin=pipe, stdout=pipe) as running:
        assert b"first\n" == running.stdout.readline()
        install(folder, version("second"))
        assert b"first\n" == running.communicate(b"\n")[0]
    assert b"second\nsecond\n" == subprocess.check_output(command, input=b"\n")


@pytest.mark.parametrize("lost_bytes", [1, 30, 5000])
def test_a_lost_connection_changes_nothing(folder: Path, lost_bytes: int) -> None:
    before, script = files(folder), install_script(str(folder), bundle.program())
    assert subprocess.run(["sh"], input=script[:-lost_bytes], check=False).returncode
    assert before == files(folder)


def test_the_first_installation_is_left_to_the_role(tmp_path: Path) -> None:
    (empty := tmp_path / "empty").mkdir()
    install(empty, bundle.program())
    assert {} == files(empty)


def test_an_installed_announcer_is_replaced_and_restarted_once(tmp_path: Path) -> None:
    def restarts(status: int = 0) -> int:
        fake_systemctl = f'systemctl() {{ echo "$1"; return {status}; }}\n'.encode()
        script = fake_systemctl + announcer_script(str(tmp_path))
        done = subprocess.run(["sh"], input=script, capture_output=True, check=not status)
        return done.stdout.split().count(b"restart")

    assert (0, {}) == (restarts(), files(tmp_path))
    (tmp_path / "run").mkdir()
    for name in runners.announcer():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text("old")
    assert [0, 1, 0] == [restarts(status=1), restarts(), restarts()]
    assert runners.announcer() == {x: (tmp_path / x).read_text() for x in runners.announcer()}


@pytest.mark.parametrize("moved", ["", "cellar photos\n"])
def test_a_member_is_blocked_only_while_it_has_missed_the_update(
    tmp_path: Path, moved: str
) -> None:
    settings, labels = Settings(home=tmp_path), {"labels": {LABEL: CLIENT}}
    attic = ready_machine("attic", "192.0.2.1", ("key",)).model_copy(update=labels)
    volumes = json.dumps({name: {"path": f"/srv/{name}"} for name in ("notes", "plain")})
    for name, text in {
        "cluster/attic.volumes": volumes,
        "jobs/applications/notes.json": "",
    }.items():
        (tmp_path / name).parent.mkdir(parents=True)
        (tmp_path / name).write_text(text)
    assert [[attic], []] == [runners.holders(settings, [attic], x) for x in ("notes", "plain")]
    assert moved == runners.blocked_volumes(settings, [attic], moved)

    runners.record(settings, attic, is_installed=False)
    text = runners.blocked_volumes(settings, [attic], moved)
    assert [*moved.splitlines(), "attic notes"] == [x for x in text.splitlines() if x[0] != "#"]

    runners.record(settings, attic, is_installed=True)
    assert moved == runners.blocked_volumes(settings, [attic], text)
