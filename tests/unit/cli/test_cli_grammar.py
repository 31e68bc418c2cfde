"""Nouns and verbs, shared options, help and completion."""

import re
import shlex
import subprocess
import sys

import pytest
import typer
from typer.testing import CliRunner

from cli.main import app
from cli.output.help_text import EXAMPLES, OVERVIEW
from tests.support.command_line import run_muster
from tests.unit.catalogue.test_entries import MOTD, site_with

MUSTER = typer.main.get_command(app)


def parsed(line):
    """The context of the command that a line would run."""
    words = shlex.split(line)
    context = typer.Context(MUSTER)
    while hasattr(context.command, "commands"):
        name = words.pop(0)
        parent, command = context, context.command.commands[name]
        context = typer.Context(command, parent, name)
    return command.make_context(name, words, parent)


def walk(group=MUSTER, path=""):
    for name, command in getattr(group, "commands", {}).items():
        yield path + name, command
        yield from walk(command, f"{path}{name} ")


COMMANDS = dict(walk())


def test_every_command_has_plain_help_and_the_shared_options():
    for path, command in COMMANDS.items():
        if path != "ansible":  # it passes -h on
            shown = CliRunner().invoke(app, f"{path} -h")
            assert shown.stdout.startswith(f"Usage: muster {path} ")
            assert not re.search("<(bool|str|int|path)", shown.stdout)
        names = {name for each in command.params for name in each.opts}
        assert ("--yes" in names) == ("-y" in names), path
        assert "--on" in names or not names & {"machine", "machines", "--machine"}, path


def test_the_overview_fits_a_screen_and_matches_the_commands():
    assert OVERVIEW == run_muster("-h").stdout
    assert len(OVERVIEW.splitlines()) <= 42
    assert max(map(len, OVERVIEW.splitlines())) <= 80
    assert {"test", "bench"} == {*MUSTER.commands} - set(OVERVIEW.replace("| test |", "").split())
    for noun, rest in re.findall(r"^  ([a-z-]+)  +(.*(?:\n {12}.*)*)", OVERVIEW, re.M):
        for verb in re.findall(r"(?:^ *|[|,] )([a-z][a-z-]+)", rest, re.M):
            assert f"{noun} {verb}" in COMMANDS


def test_every_example_parses():
    for line in [*EXAMPLES, *re.findall(r"^  muster ([^(\n]*)", OVERVIEW, re.M)]:
        assert parsed(line).command.callback


@pytest.mark.parametrize(
    ("with_on", "without"),
    [
        ("machine update --on a --on=b -y", "machine update a b --yes"),
        ("machine update --on all", "machine update all"),
        ("model start tiny --on a", "model start a tiny"),
        ("volume add --on a photos", "volume add photos a"),
        ("machine label x=1 y --on a", "machine label a x=1 y"),
        ("job logs web --on a", "job logs web --machine a"),
    ],
)
def test_on_selects_the_same_machines(with_on, without):
    assert parsed(without).params == parsed(with_on).params


@pytest.mark.parametrize("line", ["reboot", "reboot a --on b", "retire --on a --on b", "show --on"])
def test_an_unclear_selection_is_a_usage_error(line):
    assert 2 == run_muster("machine", *line.split()).returncode


def test_a_word_after_the_dashes_is_no_option():
    assert ["df", "-h", "--on"] == [*parsed("exec --on a -- df -h --on").params["command"]]


def test_an_owners_operation_is_a_command_unless_muster_has_its_name(tmp_path):
    site_with(tmp_path, MOTD, "motd.yaml")
    assert "--width" in run_muster("motd", "-h", MUSTER_SITE=str(tmp_path)).stdout
    (tmp_path / "operations/motd.yaml").rename(tmp_path / "operations/alert.yaml")
    assert "unmute" in run_muster("alert", "-h", MUSTER_SITE=str(tmp_path)).stdout


def test_volume_list_keeps_its_first_columns(tmp_path, monkeypatch):
    row = dict.fromkeys(["name", "machine", "path", "state", "size", "saved_at", "verified_at"])
    monkeypatch.setattr("cli.commands.volume._overview", lambda _: [row])
    done = CliRunner().invoke(app, "volume list", env={"MUSTER_HOME": str(tmp_path)})
    assert " ".join(done.stdout.lower().split()).startswith("name machine path state last backup")


def test_completion_offers_commands_options_and_machines(tmp_path):
    home = {"MUSTER_HOME": str(tmp_path / "home")}

    def offered(line):
        typed = {"_TYPER_COMPLETE_ARGS": f"muster {line}"}
        done = run_muster(_MUSTER_COMPLETE="complete_lines", **typed, **home)
        assert "" == done.stderr
        return [each.partition("\t")[0] for each in done.stdout.splitlines() if each]

    assert [] == offered("machine show ")
    assert not (tmp_path / "home").exists()
    assert 0 == run_muster("machine", "add", "attic", **home).returncode
    assert ["exec"] == offered("ex")
    assert ["--plan"] == offered("job stop web --p")
    assert ["attic"] == offered("machine show ") == offered("machine reboot --on a")
    assert ["nas,attic"] == offered("package install htop --on nas,a")


def test_bash_runs_the_completion_script(tmp_path):
    (program := tmp_path / "muster").write_text(f"#!/bin/sh\nexec '{sys.executable}' -m cli")
    program.chmod(0o755)
    script = run_muster("completion", "bash").stdout
    script += 'COMP_LINE="muster job dep" COMP_POINT=14; _muster_completion "$0"; echo $COMPREPLY'
    assert b"deploy\n" == subprocess.check_output(["bash", "-c", script, program])
