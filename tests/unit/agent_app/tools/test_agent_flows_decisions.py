"""What the tools about flows decide, without Prefect."""

from datetime import UTC, datetime
from typing import Any

import pytest

from agent_app.errors import ToolFailed
from agent_app.runs.run_endings import Ending, ending_text
from agent_app.tools.runs.ansible import playbook_parameters, settled_playbook, tags_of
from agent_app.tools.runs.flows import machine_in, parameters_of, risk_of, tool_names
from agent_app.tools.runs.playbooks import preview_text, still_reached
from agent_app.tools.runs.run_tools import chosen_run, explanation, machines_of, run_line
from agent_app.tools.schemas import ANYTHING
from catalogue.confirmation import harm_of
from catalogue.entries import all_operations
from catalogue.operation import Risk
from clients.errors import NotFound
from clients.muster_api import chosen_machine
from clients.prefect.responses import Artifact, Deployment, FlowRun, LogLine, RunState
from fleet.machines.records import Machine
from fleet.machines.states import MachineState
from standalone.base.errors import InvalidRequest

NOW = datetime(2026, 11, 24, 10, tzinfo=UTC)


def run(run_id: str = "a" * 32, state: str = "COMPLETED", **more: Any) -> FlowRun:
    values: dict[str, Any] = {
        "id": run_id,
        "name": "lab-1",
        "deployment": "run-playbook",
        "created": NOW,
        "state": {
            "type": state,
            "name": state.capitalize(),
            "timestamp": NOW,
            "message": more.pop("message", None),
        },
        "parameters": {"limit": "lab-1"},
    }
    return FlowRun.model_validate(values | more)


def machine(name: str) -> Machine:
    return Machine.model_validate(
        {
            "id": f"id-of-{name}",
            "name": name,
            "state": MachineState.READY,
            "reason": None,
            "address": "10.0.0.3",
            "mac": None,
            "boot_id": None,
            "ssh_host_keys": ("key",),
            "hardware": None,
            "created_at": NOW,
            "updated_at": NOW,
            "ready_at": None,
        }
    )


FLEET = [machine(name) for name in ("lab-1", "lab-2", "node-13")]
SILENT = machine("new-1").model_copy(update={"address": None})


@pytest.mark.parametrize(
    ("tags", "risk"),
    [
        ((), None),
        (("internal",), None),
        (("agent:read",), Risk.READ),
        (("x", "agent:write"), Risk.WRITE),
        (("agent:read", "agent:destructive", "agent:write"), Risk.DESTRUCTIVE),
        (("agent:all", "agent", "AGENT:READ"), None),
    ],
)
def test_tags_say_the_risk(tags, risk):
    """The severest tag counts; without one of ours a deployment is no tool."""
    assert risk is risk_of(tags)


@pytest.mark.parametrize(
    ("name", "given", "expected"),
    [
        ("run-playbook", {"check": True}, Risk.READ),
        ("run-playbook", {"check": False}, Risk.WRITE),
        ("run-playbook", {"check": "true"}, Risk.WRITE),
        ("run-playbook", {}, Risk.WRITE),
        ("build-cluster", {"check": True}, Risk.WRITE),
        ("place-experts", {"check": True}, Risk.READ),
        ("place-experts", {}, Risk.WRITE),
        ("upgrade-cluster", {"check": True}, Risk.READ),
        ("upgrade-cluster", {}, Risk.DESTRUCTIVE),
    ],
)
def test_only_a_known_check_run_is_a_read(name, given, expected):
    """A parameter of that name of another flow says nothing."""
    assert expected is harm_of(all_operations()[name], given).risk


def test_namesakes_are_told_apart_by_their_flow():
    """A deployment's name alone, or with its flow's where two are called so."""
    deployments = [
        Deployment(id="1", name="run-playbook", flow="run-playbook"),
        Deployment(id="2", name="weekly", flow="a"),
        Deployment(id="3", name="weekly", flow="b-c"),
    ]
    expected = {"1": "flow_run_playbook", "2": "flow_a_weekly", "3": "flow_b_c_weekly"}
    assert expected == tool_names(deployments)


def test_a_schema_takes_nothing_else_and_refers_to_nothing():
    """Model servers see nothing beside the parameters, and some refuse what has no type."""
    schema = {
        "title": "Parameters",
        "type": "object",
        "required": ["a"],
        "properties": {
            "a": {"$ref": "#/definitions/A", "position": 0, "default": "x"},
            "b": {"anyOf": [{"$ref": "http://example.org/x"}, {"type": "null"}]},
            "title": {"allOf": [{"$ref": "#/definitions/A"}], "title": "Title"},
            "tree": {"$ref": "#/definitions/Tree"},
            "untyped": {"title": "Untyped", "default": {"$ref": "#/no/schema"}},
        },
        "definitions": {
            "A": {"type": "string", "enum": ["x", "y"], "title": "A"},
            "Tree": {
                "type": "object",
                "properties": {"left": {"$ref": "#/definitions/Tree"}, "leaf": True},
            },
        },
    }
    letter = {"type": "string", "enum": ["x", "y"]}
    anything = {"type": ANYTHING}
    assert {
        "type": "object",
        "additionalProperties": False,
        "required": ["a"],
        "properties": {
            "a": letter | {"default": "x"},
            "b": {"anyOf": [anything, {"type": "null"}]},
            "title": letter,
            "tree": {"type": "object", "properties": {"left": anything, "leaf": anything}},
            "untyped": anything | {"default": {"$ref": "#/no/schema"}},
        },
    } == parameters_of(schema)


@pytest.mark.parametrize(
    ("given", "named"),
    [
        ({}, None),
        ({"machine": " lab-1 "}, "lab-1"),
        ({"limit": "a,b"}, "a,b"),
        ({"machines": ["a", "b"]}, "a,b"),
        ({"machine": ""}, None),
        ({"machine": 3, "limit": "x"}, "x"),
    ],
)
def test_which_machine_is_named(given, named):
    """By any of the arguments that name machines."""
    assert named == machine_in(given)


@pytest.mark.parametrize(
    ("given", "settled"),
    [
        ({"machine": "lab-1"}, {"machine": "lab-1"}),
        ({"machine": "LAB-2, id-of-lab-1"}, {"machine": "lab-1,lab-2"}),
        ({"limit": "lab-1,lab-1"}, {"machine": "lab-1"}),
        ({"limit": "Machines"}, {"machine": "lab-1,lab-2,node-13"}),
        ({"machine": "all"}, {"machine": "lab-1,lab-2,node-13"}),
        (
            {"machine": "lab-1", "tags": "a, b", "playbook": "x.yaml", "check": True},
            {"machine": "lab-1", "tags": ["a", "b"], "playbook": "x.yaml", "check": True},
        ),
    ],
)
def test_a_playbooks_arguments_are_made_exact(given, settled):
    """Names of the registry, sorted; all are those that are there now, not who joins later."""
    assert settled == settled_playbook(given, [*FLEET, SILENT])
    assert settled == settled_playbook(settled, [*FLEET, machine("late-1")])


@pytest.mark.parametrize("given", [{}, {"machine": "lab-1", "limit": "lab-2"}, {"machine": ","}])
def test_a_playbook_needs_exactly_one_target(given):
    """None, two and an empty one are refused."""
    with pytest.raises(InvalidRequest):
        settled_playbook(given, FLEET)


def test_what_was_approved_for_many_runs_on_those_that_are_left():
    """One that was retired meanwhile keeps no other from its playbook; a name alone stays."""
    assert "lab-1,node-13" == still_reached("gone-1,lab-1,new-1,node-13", [*FLEET, SILENT])
    assert "gone-1" == still_reached("gone-1", FLEET)
    assert "gone-1,gone-2" == still_reached("gone-1,gone-2", FLEET)


def test_a_group_means_its_machines_of_now():
    """An approval covers these, and none that joins the group later."""
    media = FLEET[0].model_copy(update={"labels": {"media": ""}})
    silent = SILENT.model_copy(update={"labels": {"media": ""}})
    assert {"machine": media.name} == settled_playbook({"limit": "media"}, [media, silent])


def test_a_playbook_for_all_needs_a_machine():
    """One that never called home is none."""
    with pytest.raises(InvalidRequest, match="No machine has called home"):
        settled_playbook({"limit": "machines"}, [SILENT])


def test_parameters_of_the_flow():
    """The limit is the machines' names; check is said either way."""
    given = {"machine": "lab-1", "tags": ["a"]}
    assert {"limit": "lab-1", "check": False, "tags": ["a"]} == playbook_parameters(given)
    assert {"limit": "a,b", "check": True} == playbook_parameters({"machine": "a,b", "check": True})
    assert ([], ["a", "b"], ["c"]) == (tags_of(None), tags_of("a b,"), tags_of(["c"]))


@pytest.mark.parametrize(
    ("name", "told"),
    [
        ("lba-1", "Is it lab-1"),
        ("13", "Is it node-13"),
        ("zzzzzz", "There are: lab-1, lab-2, node-13"),
        ("../etc", "There are"),
    ],
)
def test_an_unknown_machine_is_told_with_near_ones(name, told):
    """By likeness, else by part, else all."""
    with pytest.raises(NotFound, match=told):
        chosen_machine(name, FLEET)


RUNS = [
    run("b" * 32, "RUNNING", parameters={"limit": "lab-2"}, name="lab-2"),
    run("a1" + "0" * 30, "FAILED", name="twin"),
    run("a2" + "0" * 30, "COMPLETED", name="twin"),
    run("c" * 32, "FAILED", parameters={}, tags=("machine:lab-2", "machine:lab-3")),
]


@pytest.mark.parametrize(
    ("wanted", "about", "expected"),
    [
        ("last", None, 0),
        ("LAST", "lab-1", 1),
        ("last", "lab-3", 3),
        ("bbbb", None, 0),
        ("a100", None, 1),
        ("lab-2", None, 0),
        ("twin", None, "2 runs are called"),
        ("aaa", None, "There is no run"),
        ("last", "lab-9", "There is no run about lab-9"),
        ("bbbb", "lab-1", "There is no run"),
    ],
)
def test_which_run_is_meant(wanted, about, expected):
    """By id, its beginning, name, or `last`; several are asked about."""
    if isinstance(expected, str):
        with pytest.raises(ToolFailed, match=expected):
            chosen_run(wanted, about, RUNS)
    else:
        assert RUNS[expected] == chosen_run(wanted, about, RUNS)


def test_the_last_run_is_the_last_that_the_wish_makes_sense_for():
    """Cancelled is what runs, also when something else ended since; retried is what has ended."""
    runs = [RUNS[1], RUNS[0], RUNS[3]]
    assert RUNS[0] == chosen_run("last", None, runs, ended=False)
    assert RUNS[3] == chosen_run("last", "lab-2", runs, ended=True)
    with pytest.raises(ToolFailed, match="no run about lab-1 under way"):
        chosen_run("last", "lab-1", runs, ended=False)


def test_a_failure_is_not_hidden_by_what_succeeded_since():
    """Every preview runs a check, and other machines call home."""
    failed = run("f" * 32, "FAILED", parameters={"limit": "lab-3"})
    looked = run("d" * 32, "FAILED", parameters={"limit": "lab-3", "check": True})
    runs = [RUNS[2], looked, failed, run("e" * 32, "CRASHED")]
    assert looked == chosen_run("failed", None, runs)
    assert failed == chosen_run("failed", None, runs, ended=True)
    assert runs[3] == chosen_run("failed", "lab-1", runs)
    with pytest.raises(ToolFailed, match="no run about lab-2 that failed"):
        chosen_run("failed", "lab-2", runs)


def test_a_runs_machines_are_in_parameters_or_tags():
    """Parameters first: they were there from the beginning."""
    assert ["lab-2", "lab-1", "lab-1", "lab-2,lab-3"] == [machines_of(each) for each in RUNS]
    assert run_line(RUNS[0]).endswith("run-playbook lab-2: running [bbbbbbbb]")


def test_an_explanation_has_all_that_is_known():
    """States in order, the failure's words, the step, the entry, the log."""
    states = [
        RunState(type=kind, name=kind.capitalize(), message=message, timestamp=NOW)
        for kind, message in [("RUNNING", None), ("FAILED", "it broke"), ("SCHEDULED", None)]
    ]
    log = [LogLine(timestamp=NOW, level=40, message="fatal: x")]
    told = explanation(run(state="FAILED"), states, log, "Install", ["[ ] an entry"])
    expected = [
        "States: Running 10:00:00 → Failed 10:00:00 → Scheduled 10:00:00",
        "Why: it broke",
        "Unfinished step: Install",
        "TODO.md: [ ] an entry",
        "End of the log:",
        "  fatal: x",
    ]
    assert expected == told.splitlines()[1:]


def test_of_a_run_that_went_well_little_is_told():
    """The last things it did, without what the states say already."""
    words = [f"ok: task {number}" for number in range(20)]
    words += ["Running hook 'tick_entries' in response", "lab-1 is ready", "Finished in state X()"]
    log = [LogLine(timestamp=NOW, level=20, message=each) for each in words]
    told = explanation(run(state="COMPLETED"), [], log, None, [])
    last = [f"  ok: task {number}" for number in range(13, 20)]
    assert ["End of the log:", *last, "  lab-1 is ready"] == told.splitlines()[2:]


LINK = "http://p/runs/flow-run/x"
PROVISIONED = run(deployment="provision-machine", tags=("machine:lab-1",))


@pytest.mark.parametrize(
    ("ending", "told"),
    [
        (
            Ending(run=PROVISIONED, recap="ok 31, changed 0"),
            "lab-1 is ready. Nothing had to change.",
        ),
        (Ending(run=run()), "The playbook run on lab-1 is done."),
        (
            Ending(run=run(parameters={"check": True, "limit": "lab-1"}), changes="+ x"),
            "The check of lab-1 is done, and nothing was changed.\n+ x",
        ),
        (
            Ending(run=run(state="FAILED"), reason="Install: no space"),
            "The playbook run on lab-1 failed: Install: no space. I have noted it in TODO.md.",
        ),
        (
            Ending(run=run(state="CANCELLED")),
            "The playbook run on lab-1 was cancelled.",
        ),
    ],
)
def test_how_an_end_is_told(ending, told):
    """One or two sentences; a check brings its diff."""
    assert told == ending_text(ending)
    german = ending_text(ending, "de")
    assert german != told


def test_a_preview_is_the_diff_else_the_recap():
    """The newest of each; a check that failed says why first."""

    def shown(key: str, text: str) -> Artifact:
        return Artifact(
            flow_run_id="x",
            key=key,
            type="markdown",
            data=text,
            description="1 change",
            updated=NOW,
        )

    both = [shown("recap", "| r |"), shown("changes", "old"), shown("changes", "+ new")]
    whole = f"[Open the whole check]({LINK})"
    assert "1 change.\n\n+ new" == preview_text(run(), both, LINK)
    failed = preview_text(run(state="FAILED", message="PlaybookFailed: no"), both[:1], LINK)
    assert "The check-mode run did not succeed: no\n\n| r |" == failed
    assert preview_text(run(), [shown("changes", "+ x\n" * 2000)], LINK).endswith(whole)


def test_a_previewed_placement_ends_with_its_plan_and_no_run_name():
    placing = run(deployment="place-experts", name="place-experts-1", parameters={"check": True})
    text = ending_text(Ending(run=placing, changes="- lab-1 serves tiny"))
    assert "This is the plan; nothing was changed.\n- lab-1 serves tiny" == text


@pytest.mark.parametrize(
    ("deployment", "parameters", "language", "expected"),
    [
        ("stop-expert", {"name": "shop"}, "en", "Stop “shop”"),
        ("drain-machine", {"machine": "lab-3"}, "en", "Drain lab-3"),
        ("drain-machine", {"machine": "lab-3", "back": True}, "en", "End the drain of lab-3"),
        ("drain-machine", {"machine": "lab-3", "back": True}, "de", "Räumen von lab-3 beenden"),
    ],
)
def test_a_failed_cluster_run_is_named_by_its_title(deployment, parameters, language, expected):
    failed = run(state="FAILED", deployment=deployment, parameters=parameters)
    text = ending_text(Ending(run=failed, reason="no leader"), language)
    assert (True, False) == (expected in text, deployment in text)
