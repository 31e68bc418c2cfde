"""Every command explains itself."""

import re
import subprocess
import sys

import pytest
from typer.testing import CliRunner

from cli.groups import MEANT
from cli.main import app
from fleet.home.settings import Settings
from runtime.up.session import LabRequest
from standalone.base.product import PRODUCT


@pytest.mark.parametrize(
    ("options", "machines"),
    [("", 0), ("--lab 0 --lab-kind pc", 0), ("--lab-kind pc", 1), ("--firmware uefi --lab 2", 2)],
)
def test_who_describes_a_laboratory_gets_one(
    options: str, machines: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    """`--lab-kind` and `--firmware` alone are not passed over."""
    seen: list[LabRequest] = []

    def run(settings: Settings, *, lab: LabRequest, **_: bool) -> int:
        seen.append(lab)
        return 0

    monkeypatch.setattr("runtime.up.session.run", run)
    assert 0 == CliRunner().invoke(app, ["up", *options.split()]).exit_code
    assert [machines] == [wish.machines for wish in seen]


@pytest.mark.parametrize(
    ("typed", "hint"),
    [
        ("machine remove lab-1", "`muster machine retire`"),
        ("job kill 12", "`muster job stop`"),
        ("reboot lab-1", "`muster machine reboot`"),
        ("health", "`muster status`"),
        ("help", "`muster --help`"),
        ("stop", "Ctrl-C"),
        ("restart lab-1", "`muster chat restart lab-1`"),
        ("machines", "'machine'"),
    ],
)
def test_an_unknown_command_leads_to_the_right_one(typed: str, hint: str) -> None:
    """Above all no word for removing leads to `approve`, which installs."""
    result = CliRunner().invoke(app, typed.split(), prog_name="muster", env={"COLUMNS": "200"})
    assert 2 == result.exit_code
    assert hint in result.output
    assert "approve" not in result.output


def test_what_is_meant_exists() -> None:
    """Each command that is named in place of an unknown one can be typed."""
    for group, meant in MEANT.items():
        for command in set(meant.values()):
            above = [] if group == "muster" else [group]
            asked = [*above, *command.split(), "--help"]
            assert 0 == CliRunner().invoke(app, asked).exit_code


def test_the_version_is_told() -> None:
    """By the launcher too, which sets nothing up for it."""
    launched = subprocess.run([PRODUCT / "muster", "--version"], capture_output=True, text=True)  # noqa: PLW1510
    told = CliRunner().invoke(app, ["--version"])
    assert 0 == told.exit_code
    assert re.fullmatch(r"Muster \d+\.\d+\.\d+\n", told.output)
    assert told.output == launched.stdout


@pytest.mark.parametrize("has_operations", [False, True])
def test_help_loads_the_settings_only_for_a_site_with_operations(tmp_path, has_operations) -> None:
    (config := tmp_path / "other.toml").write_text(f'site = "{tmp_path}"')
    if has_operations:
        (tmp_path / "operations").mkdir()
    command = [sys.executable, "-X", "importtime", "-m", "cli", "--help"]
    environment = {"MUSTER_CONFIG": str(config)}
    done = subprocess.run(command, env=environment, capture_output=True, text=True, check=True)
    assert has_operations == ("fleet.home.settings" in done.stderr)


def test_a_listing_loads_no_other_command() -> None:
    run = "cli.main.app(['machine', 'list', '-h'], standalone_mode=False)"
    code = f"import sys, cli.main; {run}; print(*sys.modules)"
    loaded = subprocess.check_output([sys.executable, "-c", code], cwd=PRODUCT, text=True).split()
    assert {"cli.commands.machine"} == {
        "catalogue",
        "cli.commands.up",
        "cli.commands.machine",
    } & set(loaded)


def test_a_short_command_loads_little() -> None:
    """What only the laboratory, templates or another database need would double its time."""
    slow = {"jinja2", "lab.machine", "prefect", "psutil", "sqlalchemy.dialects.postgresql", "yaml"}
    modules = "cli.main, runtime.opening, fleet.machines.registry.installs"
    load = "[*cli.tree.Commands().values()]"
    code = f"import sys, {modules}; {load}; print({slow} & {{*sys.modules}})"
    loaded = subprocess.check_output([sys.executable, "-c", code], cwd=PRODUCT, text=True)
    assert "set()" == loaded.strip()
