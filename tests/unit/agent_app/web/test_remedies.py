"""Every condition's remedy is a button on the page, and no command stands beside it."""

import re
import shlex

import pytest

from agent_app.web.remedies import RemedyCall, RemedyLink, remedies_of, without_ssh_output
from fleet.base.messages import LANGUAGES, LOCALES, translate
from fleet.health.conditions import Condition
from tests.runner.page_checks import tool_names

TEXTS = "".join(each.read_text("utf-8") for each in (LOCALES / "en").glob("conditions*.ftl"))
KINDS = {each.replace("-", "_") for each in re.findall(r"condition-(\S+)-remedy =", TEXTS)}
# Their rules always name a fix. An approval has its card.
FIXED = """
    approval boot_files_missing clock_wrong cluster_unfinished dpkg_interrupted
    pooled_model_stopped pooled_model_waits stray_voter wrong_vote
"""
# Muster is locked out, the page is down, or the remedy needs a shell on Muster's own computer.
NEED_A_TERMINAL = """
    backup_restore_unfinished certificate_expiring home_disk_full page_down ssh_login_failing
    cut_off stepped_down term_damaged trial_copy
"""


def condition(kind: str, subject: str = "updates") -> Condition:
    about = {"kind": kind, "machine": "pc-1", "subject": subject, "remedy": "Run: muster x"}
    return Condition.model_validate(
        about | {"id": kind, "severity": "warning", "since": None, "text": ""}
    )


@pytest.mark.parametrize("language", LANGUAGES)
def test_only_the_listed_kinds_lack_buttons_and_no_advice_names_a_command(language: str) -> None:
    found = {kind: remedies_of(condition(kind), language, "control-1") for kind in KINDS}
    lacking = {kind for kind, each in found.items() if not each.buttons}
    assert all(found[kind].instructions for kind in lacking)
    assert {*FIXED.split(), *NEED_A_TERMINAL.split()} == lacking
    assert [] == [each.advice for each in found.values() if "muster " in each.advice]


def test_every_button_calls_a_tool_that_exists() -> None:
    buttons = [
        each for kind in KINDS for each in remedies_of(condition(kind), "en", "control-1").buttons
    ]
    assert set() == {each.tool for each in buttons if isinstance(each, RemedyCall)} - {
        *tool_names()
    }


def test_musters_own_services_have_buttons_only_on_a_control_node() -> None:
    stopped = condition("thread_stopped").model_copy(update={"machine": None})
    assert not remedies_of(stopped, "en").buttons
    found = remedies_of(stopped, "en", "control-1")
    journal, restart = (each.model_dump() for each in found.buttons)
    assert ("machines", "control-1", "journal") == journal["path"]
    assert {"machine": "control-1", "service": "muster-api"} == restart["arguments"]
    assert found.instructions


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


@pytest.mark.parametrize("language", ["en", "de"])
def test_another_host_key_may_mean_a_new_address_or_a_reinstallation(language: str) -> None:
    for reason, count in ("host_key", 1), ("key", 0):
        key = "condition-ssh-login-failing-remedy"
        remedy = translate(key, language, reason=reason, machine="pc-1")
        failing = condition("ssh_login_failing").model_copy(update={"remedy": remedy})
        found = remedies_of(failing, language)
        assert (count, remedy) == (len(found.buttons), found.instructions)
