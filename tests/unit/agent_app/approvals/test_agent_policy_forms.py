"""A rule means the same however people write it, and a misspelt one is refused, never ignored."""

import json
from pathlib import Path

import pytest
from hypothesis import HealthCheck, given, seed, settings
from hypothesis import strategies as st

from agent_app.approvals.policy import Verdict, judge
from agent_app.approvals.policy_parser import PolicyBroken, read, unmatched_rules
from catalogue.operation import Risk

TOOLS = ("ansible", "approve_install", "provision", "retry_run", "ssh")
ENCODINGS = ("utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be")
QUOTES = ("“%s”", "„%s“", "‚%s‘", "«%s»", "'%s'", '"%s"', " %s ", "%s\u200b", "%s")

quick = settings(
    max_examples=150, deadline=None, suppress_health_check=[HealthCheck.function_scoped_fixture]
)


@st.composite
def written(draw: st.DrawFn, names: tuple[str, ...]) -> str:
    """Names as somebody may type them after `tool:`: a YAML value."""
    quote = draw(st.sampled_from(QUOTES))
    cased = [draw(st.sampled_from([str.lower, str.upper, str.title]))(name) for name in names]
    form = draw(st.sampled_from(["list", "block", ", ", ",", "; ", " "]))
    if form == "list":
        return "[" + ", ".join(json.dumps(quote % name, ensure_ascii=False) for name in cased) + "]"
    if form == "block":
        return "".join(
            f"\n      - {json.dumps(quote % name, ensure_ascii=False)}" for name in cased
        )
    return json.dumps(quote % form.join(cased), ensure_ascii=False)


@seed(11)
@quick
@given(st.data())
def test_a_deny_holds_in_whatever_form_it_is_written(tmp_path: Path, data: st.DataObject) -> None:
    """Case, quotes, lists, line ends and encodings of all editors: the call is denied."""
    tools = tuple(data.draw(st.lists(st.sampled_from(TOOLS), min_size=1, max_size=3, unique=True)))
    machines = tuple(data.draw(st.sampled_from([("db-*",), ("db-1", "web-?"), ("DB\u20131",)])))
    key = data.draw(st.sampled_from(["tool", "Tool", "tools", "TOOLS"]))
    text = (
        f"# Größe\nDeny:\n  - {key}: {data.draw(written(tools))}\n"
        f"    machine: {data.draw(written(machines))}\n"
    )
    encoding = data.draw(st.sampled_from(ENCODINGS))
    ends = data.draw(st.sampled_from(["\n", "\r\n", "\r"]))
    path = tmp_path / "policy.yaml"
    path.write_bytes(text.replace("\n", ends).encode(encoding))
    found = read(path)
    assert [] == unmatched_rules(found, TOOLS)
    for tool in TOOLS:
        call = {"tool": tool, "risk": Risk.WRITE, "arguments": {"machine": "db-1"}}
        verdict = judge(found.policy, tainted=False, **call).verdict
        assert (Verdict.DENY if tool in tools else Verdict.ASK) is verdict


@seed(12)
@quick
@given(st.sampled_from(TOOLS), st.integers(0, 20), st.sampled_from("xqzj"))
def test_a_misspelt_tool_is_refused_with_the_right_name(
    tmp_path: Path, tool: str, at: int, letter: str
) -> None:
    """No rule is ever there that can match nothing."""
    at %= len(tool)
    wrong = tool[:at] + letter + tool[at + 1 :]
    path = tmp_path / "policy.yaml"
    path.write_text(f"deny:\n\n  - tool: {wrong}\n")
    (told,) = unmatched_rules(read(path), TOOLS)
    assert f"line 3: there is no tool “{wrong}”. Did you mean “{tool}”?" == told


@pytest.mark.parametrize(
    "text",
    [
        "deny: ssh",
        "deny: [ssh, ansible]",
        "deny: {tool: ssh}",
        "deny:\n  tool: ssh\n  risk: [Write, READ]",
        "deny:\n- tool: ssh\n  machine: all",
        "base: &it {tool: ssh}\n".replace("base", "ask") + "deny: [{<<: *it, machine: DB-1}]",
    ],
)
def test_short_forms_are_rules_too(tmp_path: Path, text: str) -> None:
    """What is plainly meant is taken."""
    path = tmp_path / "policy.yaml"
    path.write_text(text)
    call = {"tool": "ssh", "risk": Risk.WRITE, "arguments": {"machine": "db-1"}}
    assert Verdict.DENY is judge(read(path).policy, tainted=False, **call).verdict


def test_a_damaged_encoding_is_refused(tmp_path: Path) -> None:
    """Half a letter at the end of a file says that the rest is missing."""
    path = tmp_path / "policy.yaml"
    path.write_bytes("deny: [ssh]".encode("utf-16")[:-1])
    with pytest.raises(PolicyBroken, match="its encoding is broken"):
        read(path)
