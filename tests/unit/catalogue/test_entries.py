"""The catalogue's declarations, the owner's operations, and what machines print."""

import json
import subprocess
import sys

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from typer.testing import CliRunner

from catalogue.entries import all_operations, operations
from catalogue.machines.packages import install_packages, plan_text
from catalogue.parameters import values_in
from catalogue.requests import title
from catalogue.site import read_operations
from cli.main import app
from fleet.base.messages import has_message
from fleet.machines.operations import apt, units
from standalone.base.errors import InvalidRequest
from tasks.machines.systemd import inhibitors_in

MOTD = """\
---
# muster:
#   help: Write the message of the day.
#   parameters:
#     text: {help: The message.}
#     width: {help: Its width., type: number, default: 72}
#   disturbs: {restarts: [cron]}
# Any other comment.
- hosts: all
"""


def site_with(folder, text, name="set-motd.yaml", encoding="utf-8"):
    (folder / "operations").mkdir(exist_ok=True)
    (folder / "operations" / name).write_bytes(text.encode(encoding))
    return read_operations(folder, operations().values())


def test_the_command_line_imports_nothing_slow():
    script = "import sys, cli.main, cli.tree; [*cli.tree.Commands().values()]; print(*sys.modules)"
    loaded = subprocess.check_output([sys.executable, "-c", script], text=True).split()
    assert set() == {"asyncio", "fluent", "httpx", "prefect", "pydantic", "yaml"} & set(loaded)


def test_every_operation_has_a_title_and_names_of_its_own():
    known = all_operations().values()
    assert [] == [each.name for each in known if not has_message(f"operation-{each.name}")]
    assert len(known) == len({each.tool for each in known}) == len({each.command for each in known})


@pytest.mark.parametrize(
    ("text", "name", "encoding"),
    [
        (MOTD, "set-motd.yaml", "utf-8"),
        (MOTD.replace("\n", "\r\n"), "Set_Motd.YML", "utf-8-sig"),
        (MOTD.replace("# ", "#"), "set-motd.yml", "utf-8"),
    ],
)
def test_a_playbook_with_a_header_is_an_operation(tmp_path, text, name, encoding):
    found, errors = site_with(tmp_path, text, name, encoding)
    assert {} == errors
    operation = found["set-motd"]
    assert {"text": "hi", "width": 72} == values_in(operation.parameters, {"text": "hi"})
    assert ("cron",) == operation.disturbs({}).restarts
    said = title(operation, {"machine": "a,b", "text": "hi"})
    assert "Write the message of the day, on a and b (text: hi, width: 72)" == said


@pytest.mark.parametrize(
    ("text", "name", "cause"),
    [
        ("- hosts: all", "a.yaml", "does not begin with"),
        (MOTD, "reboot.yaml", "name is taken"),
        (MOTD, "run-playbook.yaml", "name is taken"),
        (MOTD.replace("text:", "force:"), "a.yaml", "'force' needs another name"),
        (MOTD.replace("72", "wide"), "a.yaml", "default of width is no number"),
        (MOTD.replace("restarts", "restart"), "a.yaml", "disturbs.restart"),
        (MOTD.replace("]}", "}"), "a.yaml", "in its header"),
    ],
)
def test_a_wrong_header_is_an_error_that_names_its_cause(tmp_path, text, name, cause):
    found, errors = site_with(tmp_path, text, name)
    assert {} == found
    assert cause in next(iter(errors.values())).detail


@settings(derandomize=True, deadline=None, max_examples=60)
@given(st.integers(0, len(MOTD)), st.text(max_size=4))
def test_a_damaged_header_is_read_or_refused(tmp_path_factory, place, noise):
    found, errors = site_with(tmp_path_factory.getbasetemp(), MOTD[:place] + noise + MOTD[place:])
    assert 1 == len(found) + len(errors)


def test_the_help_lists_the_owners_operations_and_a_broken_one_says_why(tmp_path):
    site_with(tmp_path, MOTD)
    site_with(tmp_path, "- hosts: all", "broken.yaml")
    environment = {"MUSTER_SITE": str(tmp_path)}
    assert "Write the message" in CliRunner().invoke(app, "--help", env=environment).stdout
    assert "--width" in CliRunner().invoke(app, "set-motd --help", env=environment).stdout
    assert "# muster:" in str(CliRunner().invoke(app, "broken", env=environment).exception)


def test_programs_get_their_debian_names():
    found = values_in(install_packages.parameters, {"package": "VLC, g++,docker,7zip,vlc"})
    assert ["vlc", "g++", "docker.io", "7zip"] == found["packages"]


@pytest.mark.parametrize("name", ["vlc-", "-y", "a;b", "vlc gimp", "$(id)", "v*", "", "vlc=1*"])
def test_options_and_patterns_are_no_packages(name):
    with pytest.raises(InvalidRequest, match="is not valid for package"):
        values_in(install_packages.parameters, {"package": name})


@pytest.mark.parametrize(
    ("status", "works", "is_present"),
    [
        ("unknown ok not-installed", False, False),
        ("deinstall ok config-files", False, False),
        ("install reinstreq half-installed", False, True),
        ("install ok unpacked", False, True),
        ("install ok half-configured", False, True),
        ("install ok triggers-awaited", False, True),
        ("install ok triggers-pending", True, True),
        ("install ok installed", True, True),
        ("hold ok installed", True, True),
        ("purge ok installed", True, True),
        ("install reinstreq installed", False, True),
    ],
)
def test_every_state_of_dpkg(status, works, is_present):
    output = f"state sl:amd64 {status} 5.02\nstate sl:i386 deinstall ok config-files 5.01"
    state = apt.report_in(output).state("sl")
    assert (works, is_present) == (state.works, state.is_present)


@pytest.mark.parametrize(
    ("output", "told"),
    [
        ("Inst vlc (3.0)\nInst libvlc5 (3.0)\nConf vlc (3.0)\n", "2 packages: vlc, libvlc5."),
        ("0 upgraded, 0 newly installed\n", "Nothing to do"),
        ("Remv a [1]\nRemv b [1]\n", "2 packages would be removed: a, b."),
        ("Remv exim4 [1]\nInst postfix (3)\n", "1 package: postfix. 1 package would be removed"),
    ],
)
def test_a_preview_says_what_apt_would_do(output, told):
    assert plan_text(apt.report_in(output)).to("en").startswith(told)


def test_only_a_blocking_lock_on_the_shutdown_counts():
    locks = [
        ["shutdown:sleep", "APT", "installing", "block", 0, 7],
        ["shutdown", "Unattended Upgrades", "", "delay", 0, 8],
        ["idle", "player", "a film", "block", 1000, 9],
    ]
    assert ["APT (installing)"] == inhibitors_in(json.dumps({"data": [locks]}))


@settings(derandomize=True, deadline=None)
@given(st.text())
def test_no_output_breaks_a_parser(noise):
    assert [] == inhibitors_in(noise)
    assert units.unit_in(f"{noise}\nActiveState=failed").is_stopped
    assert "held" in apt.kept_back_in(f"{noise}\nheld sl")
