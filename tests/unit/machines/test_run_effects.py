"""What a check found, counted and said in a few words."""

from typing import Any

import pytest

from agent_app.approvals.titles import with_effects
from agent_app.tools.runs.playbooks import effects_among
from clients.prefect.responses import Artifact
from fleet.machines.ansible.run_effects import Effects, in_words, total
from tasks.machines.ansible.events import EventReader

FILE = {"changed": True, "invocation": {"module_args": {"dest": "/etc/motd"}}}
APT = {
    "changed": True,
    "invocation": {"module_args": {"name": ["vlc"]}},
    "stdout": "1 upgraded, 2 newly installed, 0 to remove and 151 not upgraded.",
}


def service(state: str) -> dict[str, Any]:
    return {"changed": True, "invocation": {"module_args": {"name": "ssh", "state": state}}}


@pytest.mark.parametrize(
    ("kind", "action", "result", "expected"),
    [
        ("ok", "ansible.builtin.copy", FILE, Effects(files=1)),
        (
            "ok",
            "copy",
            {"changed": True, "results": [FILE, FILE, {"changed": False}]},
            Effects(files=2),
        ),
        ("ok", "ansible.builtin.copy", FILE | {"changed": False}, None),
        ("ok", "ansible.builtin.apt", APT, Effects(packages=3)),
        ("ok", "ansible.builtin.user", {"changed": True}, Effects(others=1)),
        ("ok", "ansible.builtin.systemd_service", service("restarted"), Effects(restarts=("ssh",))),
        ("ok", "ansible.builtin.service", service("started"), Effects(others=1)),
        ("ok", "ansible.builtin.reboot", {"changed": True}, Effects(reboots=True)),
        ("skipped", "ansible.builtin.command", {}, Effects(restarts=("Restart it",))),
        ("skipped", "ansible.builtin.copy", {}, Effects()),
    ],
)
def test_each_result_says_what_it_changes(
    kind: str, action: str, result: dict[str, Any], expected: Effects | None
) -> None:
    """Read from Ansible's own events, as ansible-runner gives them."""
    data = {"host": "lab-1", "task": "Restart it", "task_action": action, "res": result}
    event = EventReader(lambda text: text).read({"event": f"runner_on_{kind}", "event_data": data})
    assert event is not None
    assert expected == event.effects


@pytest.mark.parametrize(
    ("effects", "english", "german"),
    [
        (Effects(), "nothing changes", "nichts ändert sich"),
        (
            Effects(files=3),
            "3 files change, nothing restarts",
            "3 Dateien ändern sich, nichts startet neu",
        ),
        (
            Effects(files=1, restarts=("ssh",)),
            "1 file changes, ssh restarts",
            "1 Datei ändert sich, ssh startet neu",
        ),
        (
            Effects(packages=2, others=1, reboots=True),
            "2 packages change, 1 other change, the machine restarts",
            "2 Pakete, 1 andere Sache ändern sich, der Rechner startet neu",
        ),
        (Effects(restarts=("a", "b")), "a, b restart", "a, b starten neu"),
        (Effects(restarts=tuple("abcd")), "4 services restart", "4 Dienste starten neu"),
    ],
)
def test_effects_are_a_few_words(effects: Effects, english: str, german: str) -> None:
    """In both languages, for the title of an approval."""
    assert {"en": english, "de": german} == in_words(effects)
    told = with_effects({"en": "Configure lab-1"}, in_words(effects))
    assert f"Configure lab-1: {english}" == told["en"]


def test_effects_add_up() -> None:
    """Over tasks and machines; a service that restarts on all of them is named once."""
    one = Effects(files=1, restarts=("ssh",))
    assert Effects(files=2, restarts=("ssh",)) == total([one, one])


@pytest.mark.parametrize(
    ("data", "expected"),
    [(Effects(files=1).model_dump_json(), True), ("{", False), ('{"files": "x"}', False)],
)
def test_an_artifact_that_is_no_count_is_left_out(data: str, expected: bool) -> None:
    """A run of an older flow, or a damaged one, leaves the title as it is."""
    made = Artifact.model_validate(
        {"flow_run_id": "1", "key": "effects", "data": data, "updated": "2026-12-01T00:00:00Z"}
    )
    assert expected is bool(effects_among([made]))
