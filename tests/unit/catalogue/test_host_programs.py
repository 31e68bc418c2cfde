"""What a preview says, and a flow installs, on a host that lacks an operation's programs."""

from contextlib import nullcontext
from pathlib import Path
from unittest.mock import Mock

import pytest

from catalogue.backups.runs import setup_backup
from catalogue.entries import all_operations
from catalogue.models.serving import build_llama_cpp
from catalogue.requests import examine
from clients import host_programs, restic_program
from clients.conda_forge import cache_path
from fleet.home.settings import Settings
from flows.runtime import hooks
from tests.support.cluster import ready_machine


@pytest.fixture
def bare(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Settings:
    """A host whose only program is a fake apt-get."""
    (tmp_path / "apt-get").touch(0o755)
    (tmp_path / "registry.db").touch()
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.setattr("platform.machine", lambda: "x86_64")
    monkeypatch.setattr(host_programs, "missing_packages", tuple)
    return Settings(home=tmp_path, cache_dir=tmp_path / "cache")


def test_every_program_is_known_and_needed() -> None:
    needed = {name for each in all_operations().values() for name in each.needs}
    assert host_programs.PROGRAMS.keys() == needed


def test_restic_is_announced_until_it_is_downloaded(bare: Settings) -> None:
    def preview() -> str:
        fleet = [ready_machine("nas", "127.0.0.1", ())]
        return examine(bare, fleet, setup_backup, {"machine": "nas"}).preview()

    assert "does not have restic yet. Muster downloads it" in preview()
    (restic := cache_path(bare, "restic", restic_program.VERSION)).parent.mkdir(parents=True)
    restic.touch()
    assert "restic yet" not in preview()


@pytest.mark.parametrize(
    ("user", "said", "installed"),
    [
        (0, "Muster first installs cmake, g++, ninja-build", [("cmake", "g++", "ninja-build")]),
        (1000, "as root: apt-get install cmake g++ ninja-build", []),
    ],
)
def test_a_flow_installs_what_its_preview_has_promised(
    bare: Settings, monkeypatch: pytest.MonkeyPatch, user: int, said: str, installed: list[object]
) -> None:
    monkeypatch.setattr("os.geteuid", lambda: user)
    monkeypatch.setattr(host_programs, "install_packages", fake_apt := Mock())
    assert said in examine(bare, [], build_llama_cpp, {}).preview()
    fake_apt.assert_not_called()
    monkeypatch.setattr(hooks, "flow_run_id", lambda: "1")
    monkeypatch.setattr(hooks, "entered", lambda *_, **__: nullcontext(Mock(settings=bare)))

    def fake_body() -> str:
        return ""

    for entry in build_llama_cpp, setup_backup:  # restic is downloaded instead
        hooks.lifecycle_flow(name=entry.name)(fake_body).fn()
    assert installed == [each.args[0] for each in fake_apt.call_args_list]


def test_an_agent_on_another_computer_does_not_judge_by_its_own(bare: Settings) -> None:
    (bare.home / "registry.db").unlink()
    assert "cmake" not in examine(bare, [], build_llama_cpp, {}).preview()
