"""Every condition's remedy is a button on the page, and no command stands beside it."""

import re
import shlex

import pytest

from agent_app.web.remedies import RemedyCall, RemedyLink, remedies_of, without_ssh_output
from cli.dev.page_checks import tool_names
from fleet.conditions.model import Condition
from fleet.messages import LANGUAGES, LOCALES

TEXTS = "".join(each.read_text("utf-8") for each in (LOCALES / "en").glob("conditions*.ftl"))
KINDS = {each.replace("-", "_") for each in re.findall(r"condition-(\S+)-remedy =", TEXTS)}
# Their rules always name a fix. An approval has its card.
FIXED = "approval boot_files_missing clock_wrong dpkg_interrupted wrong_vote"
# Muster itself is broken or locked out, or the command needs root on its computer.
NEED_A_TERMINAL = """
    backup_restore_unfinished backup_timer_failed certificate_expiring home_disk_full page_down
    pool_paused prefect_down registry_failing ssh_login_failing thread_stopped unknown
    volume_backup_same_machine worker_stopped
"""


def condition(kind: str, subject: str = "updates") -> Condition:
    about = {"kind": kind, "machine": "pc-1", "subject": subject, "remedy": "Run: muster x"}
    return Condition.model_validate(
        about | {"id": kind, "severity": "warning", "since": None, "text": ""}
    )


@pytest.mark.parametrize("language", LANGUAGES)
def test_only_the_listed_kinds_lack_buttons_and_no_advice_names_a_command(language: str) -> None:
    found = {kind: remedies_of(condition(kind), language) for kind in KINDS}
    lacking = {kind for kind, each in found.items() if each.instructions}
    assert {*FIXED.split(), *NEED_A_TERMINAL.split()} == lacking
    assert [] == [each.advice for each in found.values() if "muster " in each.advice]


def test_every_button_calls_a_tool_that_exists() -> None:
    buttons = [each for kind in KINDS for each in remedies_of(condition(kind), "en").buttons]
    assert set() == {each.tool for each in buttons if isinstance(each, RemedyCall)} - {
        *tool_names()
    }


def test_a_mount_point_stays_one_argument() -> None:
    [link] = remedies_of(condition("inodes_full", "/srv/anna's files"), "en").buttons
    assert isinstance(link, RemedyLink)
    assert "/srv/anna's files" == shlex.split(link.query["line"])[-1]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (
            "a did not answer over SSH at fd00::1: kex: closed\nport 65535",
            "a did not answer over SSH at fd00::1.",
        ),
        ("Failed to connect via ssh: ssh: connect to host", "Failed to connect via ssh."),
        ("ssh.service has failed: no key", "ssh.service has failed: no key"),
    ],
)
def test_the_output_of_ssh_is_left_out(text: str, expected: str) -> None:
    assert expected == without_ssh_output(text)
