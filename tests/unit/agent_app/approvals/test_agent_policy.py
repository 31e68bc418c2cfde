"""The policy: what runs, what asks, what is denied."""

import uuid
from pathlib import Path
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from agent_app.approvals.policy import (
    Policy,
    Rule,
    Verdict,
    judge,
    may_decide,
    scope_of,
)
from agent_app.approvals.policy_parser import read
from agent_app.records import Origin
from catalogue.operation import Risk
from standalone.base.errors import SetupFailed

DENY_DB = Policy(deny=(Rule(tool="*", machine="db-*", risk=Risk.WRITE),))
ALLOW_LAB = Policy(allow=(Rule(tool="ansible", machine="lab-*"),))
BOTH = Policy(deny=DENY_DB.deny, allow=(Rule(tool="*"),))
ASK_ALL = Policy(ask=(Rule(tool="*"),), allow=(Rule(tool="*"),))
LAB = {"machine": "lab-1"}
DB = {"machine": "db-1"}


@pytest.mark.parametrize(
    ("policy", "tool", "risk", "arguments", "tainted", "verdict"),
    [
        # without rules only the risk decides
        (Policy(), "x", Risk.READ, {}, False, "allow"),
        (Policy(), "x", Risk.READ, {}, True, "allow"),
        (Policy(), "x", Risk.WRITE, {}, False, "ask"),
        (Policy(), "x", Risk.DESTRUCTIVE, LAB, False, "ask"),
        # a write stays denied where it counts as destructive
        (DENY_DB, "ssh", Risk.DESTRUCTIVE, DB | {"accept": "data:db-1/backups"}, False, "deny"),
        (
            Policy(deny=(Rule(risk=Risk.WRITE),)),
            "flow_upgrade_cluster",
            Risk.DESTRUCTIVE,
            {},
            False,
            "deny",
        ),
        # allow lets a write run, of the machines and the tool it names alone
        (ALLOW_LAB, "ansible", Risk.WRITE, LAB, False, "allow"),
        (ALLOW_LAB, "ansible", Risk.WRITE, {"machine": "LAB-1"}, False, "allow"),
        (ALLOW_LAB, "ansible", Risk.WRITE, DB, False, "ask"),
        (ALLOW_LAB, "ssh", Risk.WRITE, LAB, False, "ask"),
        (ALLOW_LAB, "ansible", Risk.WRITE, {"machine": "lab-1,db-1"}, False, "ask"),
        (ALLOW_LAB, "ansible", Risk.WRITE, {"machines": ["lab-1", "lab-2"]}, False, "allow"),
        (ALLOW_LAB, "ansible", Risk.WRITE, {"machines": ["lab-1", "db-1"]}, False, "ask"),
        (ALLOW_LAB, "ansible", Risk.WRITE, {"limit": "machines"}, False, "ask"),
        (ALLOW_LAB, "ansible", Risk.WRITE, {"limit": "machines,lab-1"}, False, "ask"),
        (ALLOW_LAB, "ansible", Risk.WRITE, {}, False, "ask"),
        (ALLOW_LAB, "ansible", Risk.WRITE, {"machine": str(uuid.UUID(int=7))}, False, "ask"),
        # never after taint, never what destroys
        (ALLOW_LAB, "ansible", Risk.WRITE, LAB, True, "ask"),
        (ALLOW_LAB, "ansible", Risk.DESTRUCTIVE, LAB, False, "ask"),
        # deny wins
        (DENY_DB, "ansible", Risk.WRITE, DB, False, "deny"),
        (DENY_DB, "ansible", Risk.READ, DB, False, "allow"),
        (BOTH, "ansible", Risk.WRITE, DB, False, "deny"),
        (BOTH, "ansible", Risk.WRITE, LAB, False, "allow"),
        (BOTH, "ansible", Risk.WRITE, {"machine": "lab-1, db-1"}, False, "deny"),
        (BOTH, "ansible", Risk.WRITE, {"limit": "machines"}, False, "deny"),
        # where nobody can tell the machine, a rule about some makes it ask
        (BOTH, "retry_run", Risk.WRITE, {"run": "x"}, False, "ask"),
        (BOTH, "ansible", Risk.WRITE, {"machine": str(uuid.UUID(int=7))}, False, "ask"),
        (BOTH, "ansible", Risk.WRITE, {"machine": f"lab-1,{uuid.UUID(int=7)}"}, False, "ask"),
        (
            Policy(deny=(Rule(tool="ssh", machine="db-*"),)),
            "ssh",
            Risk.READ,
            {"machine": str(uuid.UUID(int=7))},
            False,
            "ask",
        ),
        (Policy(deny=(Rule(tool="*", machine="db-*"),)), "machines", Risk.READ, {}, False, "allow"),
        # ask wins over allow, for reads as well
        (ASK_ALL, "ansible", Risk.WRITE, LAB, False, "ask"),
        (ASK_ALL, "machines", Risk.READ, {}, False, "ask"),
        (Policy(deny=(Rule(tool="ssh"),)), "ssh", Risk.READ, LAB, False, "deny"),
        (Policy(deny=(Rule(tool="ssh"),)), "ssh", Risk.DESTRUCTIVE, LAB, True, "deny"),
    ],
)
def test_what_becomes_of_a_call(policy, tool, risk, arguments, tainted, verdict):
    """Deny wins over ask, ask over allow; allow never covers destruction or a tainted turn."""
    decision = judge(policy, tool=tool, risk=risk, arguments=arguments, tainted=tainted)
    assert Verdict(verdict) is decision.verdict
    assert decision.why


RULES = st.builds(
    Rule,
    tool=st.sampled_from(["*", "ansible", "flow_*", "s?h"]),
    machine=st.sampled_from(["*", "lab-*", "db-1", "?b-*"]),
    risk=st.sampled_from([None, Risk.READ, Risk.WRITE]),
)
POLICIES = st.builds(
    Policy,
    deny=st.lists(RULES, max_size=2).map(tuple),
    ask=st.lists(RULES, max_size=2).map(tuple),
    allow=st.lists(RULES, max_size=3).map(tuple),
)
ARGUMENTS = st.one_of(
    st.just({}),
    st.builds(lambda m: {"machine": m}, st.sampled_from(["lab-1", "db-1", "machines", "a,b"])),
    st.builds(lambda m: {"machines": m}, st.lists(st.sampled_from(["lab-1", "db-1"]))),
    st.dictionaries(st.sampled_from(["machine", "x"]), st.one_of(st.none(), st.integers())),
)
TOOLS = st.sampled_from(["ansible", "flow_x", "ssh", "other"])


@settings(deadline=None)
@given(POLICIES, TOOLS, ARGUMENTS, st.booleans())
def test_nothing_destructive_ever_runs_unasked(policy, tool, arguments, tainted):
    """No policy lets a destructive call run."""
    decision = judge(policy, tool=tool, risk=Risk.DESTRUCTIVE, arguments=arguments, tainted=tainted)
    assert decision.verdict is not Verdict.ALLOW


@settings(deadline=None)
@given(POLICIES, TOOLS, ARGUMENTS)
def test_no_write_of_a_tainted_turn_runs_unasked(policy, tool, arguments):
    """Whatever the policy says, a write asks once foreign text was read."""
    decision = judge(policy, tool=tool, risk=Risk.WRITE, arguments=arguments, tainted=True)
    assert decision.verdict is not Verdict.ALLOW


@settings(deadline=None)
@given(POLICIES, TOOLS, ARGUMENTS, st.sampled_from(Risk), st.booleans(), RULES)
def test_a_further_deny_never_frees_a_call(policy, tool, arguments, risk, tainted, rule):
    """Adding a deny rule leaves a decision as it was, or makes it stricter."""
    order = [Verdict.ALLOW, Verdict.ASK, Verdict.DENY]
    more = policy.model_copy(update={"deny": (*policy.deny, rule)})
    call: dict[str, Any] = {
        "tool": tool,
        "risk": risk,
        "arguments": arguments,
        "tainted": tainted,
    }
    before, after = judge(policy, **call).verdict, judge(more, **call).verdict
    assert order.index(after) >= order.index(before)


def test_programs_approve_nothing_and_voice_never_destroys():
    """Every other way, and every other risk, may be decided."""
    refused = {(r, o) for r in Risk for o in Origin if not may_decide(r, o, "Do it")}
    assert {(Risk.DESTRUCTIVE, Origin.VOICE), *((r, Origin.MCP) for r in Risk)} == refused


@pytest.mark.parametrize("action", ["Run “ls -l …”", "Run “ls > a”", "Fetch http://localhost"])
def test_voice_cannot_approve_an_action_that_cannot_be_read_in_full(action: str):
    refused = {origin for origin in Origin if not may_decide(Risk.WRITE, origin, action)}
    assert {Origin.VOICE, Origin.MCP} == refused


def test_names_are_read_from_lists_and_commas():
    """All arguments that name machines count, whatever their form."""
    scope = scope_of({"machines": ["A ", "b,c"], "host": "d", "run": "e", "limit": "all"})
    assert ({"a", "b", "c", "d", "all"}, True) == (set(scope.names), scope.every)


TOML = """
[[deny]]
tool = "ssh"
machine = "db-*"
why = "by hand"
[[allow]]
tool = "ansible"
risk = "write"
"""
YAML = """
deny:
  - {tool: ssh, machine: "db-*", why: by hand}
allow:
  - {tool: ansible, risk: write}
"""


@pytest.mark.parametrize(("name", "text"), [("p.toml", TOML), ("p.yaml", YAML), ("p.yml", YAML)])
def test_a_policy_is_toml_or_yaml(tmp_path: Path, name: str, text: str):
    """Both forms say the same."""
    path = tmp_path / name
    path.write_text(text)
    expected = Policy(
        deny=(Rule(tool="ssh", machine="db-*", why="by hand"),),
        allow=(Rule(tool="ansible", risk=Risk.WRITE),),
    )
    assert expected == read(path).policy


def test_no_file_and_an_empty_one_have_no_rules(tmp_path: Path):
    """Without rules only the risk decides."""
    empty = tmp_path / "p.yaml"
    empty.write_text("")
    assert Policy() == read(None).policy == read(empty).policy


@pytest.mark.parametrize(
    ("name", "text", "told"),
    [
        ("p.yaml", "deny:\n- {tol: ssh}", "line 2: there is no field “tol”. Did you mean “tool”"),
        ("p.yaml", "denny: []", "line 1: there is no list “denny”. Did you mean “deny”"),
        ("p.yaml", "allow: [{risk: destructive}]", "always asks"),
        ("p.yaml", "deny: [{risk: wrte}]", "there is no risk “wrte”. Did you mean “write”"),
        ("p.yaml", "deny: [{tool: }]", "“tool” is empty"),
        ("p.yaml", "deny: [ssh]\nask: []\ndeny: [ansible]", "line 3: .*“deny” appears twice"),
        ("p.yaml", "deny: [{tool: ssh, tool: ansible}]", "“tool” appears twice"),
        ("p.yaml", "deny: [{machine: db_1}]", "called “db_1”. Did you mean “db-1”"),
        ("p.yaml", "deny: [{machine: 'db-.*'}]", "called “db-..”. Did you mean “db-."),
        ("p.yaml", "deny: [{machine: 10.0.0.5}]", "no machine can be called “10.0.0.5”"),
        ("p.yaml", "- just\n- a list", "it must hold the lists"),
        ("p.yaml", "a: [", "cannot be read"),
        ("p.toml", "a = ", "it cannot be read: Invalid value"),
        ("p.toml", '[[deny]]\ntool = "ssh"\n[[deny]]\nmachine = "db_1"', "line 4: no machine"),
        ("missing.toml", None, "cannot be read"),
    ],
)
def test_a_policy_that_does_not_fit_stops_the_agent(tmp_path: Path, name, text, told):
    """It is never half a policy: what is wrong is named."""
    path = tmp_path / name
    if text is not None:
        path.write_text(text)
    with pytest.raises(SetupFailed, match=told):
        read(path)
