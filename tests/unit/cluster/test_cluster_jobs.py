"""What deploying a job would change and why it fits nowhere, read from Nomad's own answers."""

from pathlib import Path
from typing import Any

import pytest

from clients.cluster.nomad_responses import (
    changes,
    deployment_of,
    memory_of,
    task_troubles,
    troubles_of,
)
from fleet.cluster.jobs import templates
from fleet.cluster.jobs.deployments import JobState
from fleet.cluster.jobs.placement_failures import Host, Needs, causes_of, out_of_scope, sentences
from standalone.base.errors import InvalidRequest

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


NEEDS = Needs(group="web", drivers={"docker", "exec"}, volumes=("data",))
HOSTS = [Host(datacenter="muster", drivers={"exec"})] * 3


@pytest.mark.parametrize(
    ("reason", "cause", "remedy"),
    [
        ("memory", "too little free memory", "Request less"),
        ("network: reserved port collision http=80", "the port is in use", "dynamic"),
        ("missing drivers", 'no driver "docker"', "cluster_docker: true"),
        ("missing compatible host volumes", '"data"', "nomad_host_volumes: {data: /srv/data}"),
        ("missing network", "no CNI plugins", "muster cluster create"),
        ("${attr.plugins.cni.version.bridge} semver >= 0.4.0", "no CNI plugins", "bridge"),
        ('missing host network "vpn" for port "http"', "host_network", "loopback"),
        ("${attr.vault.version} semver >= 0.6.1", "no Vault", "nomadVar"),
        ("${meta.ingress} = yes", "no proxy", "nomad_ingress: true"),
        ("distinct_hosts", "already runs there", "count"),
        ("${meta.gpu} = yes", "a constraint is not met", "Change the constraint"),
    ],
)
def test_a_placement_failure_has_a_cause_a_remedy_and_nomads_message(reason, cause, remedy):
    [text] = sentences(causes_of(NEEDS, HOSTS, {reason: 3}))
    assert cause in text
    assert f"on 3 machines (Nomad: {reason})" in text
    assert remedy in text


def test_a_job_for_another_datacenter_or_pool_says_what_to_change():
    assert out_of_scope(Needs(group="web", datacenters=("dc1", "mu*")), HOSTS) is None
    assert out_of_scope(Needs(group="web", pool="all"), HOSTS) is None
    cause = out_of_scope(Needs(group="web", datacenters=("dc1",)), HOSTS)
    assert 'datacenter "dc1", but yours is "muster"' in cause.cause
    assert "nomad_datacenter: dc1" in cause.remedy
    assert '"big"' in out_of_scope(Needs(group="web", pool="big"), HOSTS).cause
    assert "no machine accepts jobs now" == out_of_scope(NEEDS, []).cause


@pytest.mark.parametrize(
    "line",
    [
        'if [[ "$A" == "yes" ]]; then',
        'if [[ "$A" != "" ]]; then',
        'if [[ "${A}" ]]; then',
        'if [[ "$A" == size ]]; then',
        "if [[ -d /tmp ]]; then",
        "while [[ 1 < 2 ]]; do",
        "[[inputs.cpu]]",
        'hosts = [["a"]]',
        "grid = [[1, 2]]",
        "grep '^[#;]' a | sed 's/[^#]//'",
        "format = [%s]",
    ],
)
def test_brackets_of_other_languages_arrive_as_written_or_are_refused(tmp_path, line):
    template = tmp_path / "web.nomad.j2"
    template.write_text(f"a = 1\n{line}\n")
    with pytest.raises(InvalidRequest, match=r"line 2: .*\[% raw %\]"):
        templates.render_file(template, {"size": 3})
    template.write_text(f"[% raw %]{line}[% endraw %]")
    assert line == templates.render_file(template, {})


def test_constants_and_comments_of_a_template_still_work(tmp_path):
    template = tmp_path / "web.nomad.j2"
    template.write_text(
        "[[ 2 * 512 ]] [[ '[[' ]] [[size]] [[ 'a' ]] [# see [1] #][[ x | default('${A}') ]]"
    )
    assert "1024 [[ 3 a ${A}" == templates.render_file(template, {"size": 3})


def test_a_killed_task_and_a_missing_key_are_explained():
    def troubles(*events):
        state = {"State": "pending", "Failed": False, "Events": events}
        resources = {"Tasks": {"main": {"Memory": {"MemoryMB": 64}}}}
        found = task_troubles({"TaskStates": {"main": state}, "AllocatedResources": resources})
        return " ".join(message for _, message, _ in found)

    killed = {"Type": "Terminated", "Details": {"exit_code": "137"}}
    missing = {"Type": "Template", "DisplayMessage": "Missing: kv.block(app/colour)"}
    assert "probably used more than its 64 MB" in troubles({"Type": "Started"}, killed)
    assert "64 MB" not in troubles({"Type": "Killing"}, killed)
    assert "Missing: kv.block(app/colour)" in troubles(missing)
    assert "" == troubles(missing, {"Type": "Started"})


def test_a_template_is_filled_in(tmp_path: Path) -> None:
    """Nomad's own brackets stay."""
    (tmp_path / "nomad").mkdir()
    template = tmp_path / "nomad" / "web.nomad.j2"
    template.write_text('a = "[[ size ]]"\nb = "{{ key }}" # ${NOMAD_PORT_http}\n')
    expected = 'a = "3"\nb = "{{ key }}" # ${NOMAD_PORT_http}\n'
    assert expected == templates.render(tmp_path, "web", {"size": 3})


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
        templates.render(tmp_path, name, {})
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
        ({"running": 2, "wanted": 3}, "web: 2 of 3 instances run."),
        ({"health": "complete"}, "web has finished successfully."),
        ({}, "web does not run."),
    ],
)
def test_a_job_in_a_sentence(job: dict[str, Any], expected: str) -> None:
    """Also one that only runs at times."""
    given = {"name": "web", "status": "running", "running": 0, "waiting": 0} | job
    assert expected == JobState(**given).sentence
