"""What deploying a job would change and why it fits nowhere, read from Nomad's own answers."""

from pathlib import Path
from typing import Any

import pytest

from clients.cluster.nomad_responses import changes, deployment_of, memory_of, troubles_of
from fleet.cluster.deployments import JobState, Placement
from fleet.configuration import job_templates
from fleet.errors import InvalidRequest

# A part of what Nomad 1.6.3 answers to a plan, as it is.
DIFF = {
    "Fields": None,
    "ID": "web",
    "Objects": None,
    "TaskGroups": [
        {
            "Fields": [
                {"Annotations": None, "Name": "Count", "New": "3", "Old": "2", "Type": "Edited"}
            ],
            "Name": "web",
            "Objects": [
                {
                    "Fields": [
                        {
                            "Annotations": None,
                            "Name": "HealthyDeadline",
                            "New": "20000000000",
                            "Old": "60000000000",
                            "Type": "Edited",
                        },
                        {"Name": "Canary", "New": "0", "Old": "0", "Type": "None"},
                    ],
                    "Name": "Update",
                    "Objects": None,
                    "Type": "Edited",
                }
            ],
            "Tasks": [
                {"Fields": None, "Name": "serve", "Objects": None, "Type": "None"},
                {"Fields": None, "Name": "log", "Objects": None, "Type": "Added"},
            ],
            "Type": "Edited",
            "Updates": {"in-place update": 2},
        }
    ],
    "Type": "Edited",
}


def test_a_difference_is_a_line() -> None:
    """Only what changes is told, with times in seconds."""
    assert [
        "~ web › web › Count: 2 → 3",
        "~ web › web › Update › HealthyDeadline: 60 s → 20 s",
        "+ web › web › log",
    ] == list(changes(DIFF))


@pytest.mark.parametrize(
    ("placement", "expected"),
    [
        (Placement(), "web fits nowhere: no machine runs jobs now."),
        (
            Placement(evaluated=3, full={"memory": 2}, unfit={"${meta.gpu} = yes": 1}),
            "web fits on none of 3 machines: 2 with too little free memory, 1 not with meta.gpu = "
            "yes.",
        ),
        (
            Placement(evaluated=2, unfit={"missing compatible host volumes": 2}),
            "web fits on none of 2 machines: 2 without a folder that it needs (muster cluster "
            "create).",
        ),
        (Placement(evaluated=1), "web fits on none of 1 machine: all are in use."),
    ],
)
def test_why_a_job_fits_nowhere(placement: Placement, expected: str) -> None:
    """The sentence counts the machines by what they lack."""
    assert expected == placement.sentence("web")


def test_a_template_is_filled_in(tmp_path: Path) -> None:
    """Nomad's own brackets stay."""
    (tmp_path / "nomad").mkdir()
    template = tmp_path / "nomad" / "web.nomad.j2"
    template.write_text('a = "[[ size ]]"\nb = "{{ key }}" # ${NOMAD_PORT_http}\n')
    expected = 'a = "3"\nb = "{{ key }}" # ${NOMAD_PORT_http}\n'
    assert expected == job_templates.render(tmp_path, "web", {"size": 3})


@pytest.mark.parametrize(
    ("name", "message"),
    [
        ("web", "'size' is undefined"),
        ("open", "unexpected"),
        ("latin", "line 1 has a character in another encoding"),
        ("none", "There is no job 'none'"),
        ("../web", "There is no job"),
    ],
)
def test_a_fault_in_a_template_is_named(tmp_path: Path, name: str, message: str) -> None:
    """The error says what is wrong and which file it is."""
    folder = tmp_path / "nomad"
    folder.mkdir()
    (folder / "web.nomad.j2").write_text("[[ size ]]")
    (folder / "open.nomad.j2").write_text("[[ size")
    (folder / "latin.nomad.j2").write_bytes("größe".encode("latin-1"))
    with pytest.raises(InvalidRequest, match=message) as caught:
        job_templates.render(tmp_path, name, {})
    assert "nomad" in str(caught.value)


# What Nomad 1.6.3 answers about a deployment that tries a new version on one of two machines.
TRIAL = {
    "ID": "e7c1",
    "JobVersion": 2,
    "Status": "running",
    "StatusDescription": "Deployment is running but requires manual promotion",
    "TaskGroups": {"web": {"HealthyAllocs": 1, "DesiredCanaries": 1, "DesiredTotal": 2}},
}


def test_a_mistake_in_a_job_is_told() -> None:
    """Nomad kills tasks for many reasons; one of them is a template that cannot be filled in."""
    mistake = "Template failed: (dynamic): no variable"
    events = [
        {"Type": "Received", "DisplayMessage": "Task received by client"},
        {"Type": "Killing", "DisplayMessage": "Sent interrupt. Waiting 5s before force killing"},
        {"Type": "Killing", "DisplayMessage": mistake},
        {"Type": "Terminated", "DisplayMessage": "Exit Code: 1"},
    ]
    assert [(mistake, False), ("Exit Code: 1", True)] == list(troubles_of(events))


def test_memory_that_jobs_have_is_counted() -> None:
    """As long as they have not ended; Nomad lists those that have for a while."""

    def part(job: str, status: str, *sizes: int) -> dict[str, Any]:
        tasks = {str(size): {"Memory": {"MemoryMB": size, "MemoryMaxMB": 0}} for size in sizes}
        known = {"JobID": job, "NodeName": "a", "ClientStatus": status}
        return known | {"AllocatedResources": {"Tasks": tasks}}

    running = [part("web", "running", 64, 32), part("db", "pending", 100)]
    other = [part("web", "complete", 500), part("expert-small", "running", 900)]
    assert {"a": 196 << 20} == memory_of([*running, *other], {"expert-small"})


def test_a_trial_waits_for_a_person() -> None:
    """It is over for us once the trial works, and the sentence says how to go on."""
    found = deployment_of(TRIAL)
    assert found.is_over
    assert found.sentence.endswith("nomad deployment promote e7c1")
    begun = {"web": {"HealthyAllocs": 0, "DesiredCanaries": 1, "DesiredTotal": 2}}
    assert not deployment_of({**TRIAL, "TaskGroups": begun}).is_over


@pytest.mark.parametrize(
    ("job", "expected"),
    [
        ({"running": 1}, "web runs."),
        ({"running": 2}, "web runs, 2 times."),
        ({"running": 1, "waiting": 1}, "web: 1 runs, and 1 waits for a machine."),
        ({"status": "scheduled"}, "web runs at its times."),
        ({}, "web does not run."),
    ],
)
def test_a_job_in_a_sentence(job: dict[str, Any], expected: str) -> None:
    """Also one that only runs at times."""
    given = {"name": "web", "status": "running", "running": 0, "waiting": 0} | job
    assert expected == JobState(**given).sentence
