"""Diffs of a check: what is shown of a task's result, and what of a whole run."""

from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from standalone.base.redaction import Redactor
from tasks.machines.ansible.diffs import (
    CHANGES_LENGTH,
    DIFF_LENGTH,
    Change,
    changes_markdown,
    changes_summary,
    diff_of,
)
from tasks.machines.ansible.events import EventReader

FILE = {"before": "a\nold\n", "after": "a\nnew\n", "before_header": "/etc/x", "after_header": "t"}
FILE_DIFF = "--- before: /etc/x\n+++ after: t\n@@ -1,2 +1,2 @@\n a\n-old\n+new"


@pytest.mark.parametrize(
    ("result", "expected"),
    [
        ({"diff": FILE}, FILE_DIFF),
        ({"diff": [FILE]}, FILE_DIFF),
        ({"diff": [{"prepared": "+ one package\n"}]}, "+ one package"),
        (
            {"diff": {"before": {"state": "absent"}, "after": {"state": "file"}}},
            '--- before: \n+++ after: \n@@ -1,3 +1,3 @@\n {\n-  "state": "absent"\n'
            '+  "state": "file"\n }',
        ),
        ({"diff": {"before": "", "after": "x"}}, "--- before: \n+++ after: \n@@ -0,0 +1 @@\n+x"),
        ({"diff": {"before": "x", "after": "x"}}, ""),
        ({"diff": {"dst_binary": 1}}, "(the present file is binary)"),
        (
            {"results": [{"changed": True, "diff": FILE}, {"changed": False, "diff": FILE}]},
            FILE_DIFF,
        ),
        ({"results": [{"changed": True, "censored": "hidden"}]}, ""),
        ({"censored": "hidden", "changed": True}, ""),
        ({"diff": None}, ""),
        ({"diff": "odd"}, ""),
        ({}, ""),
    ],
)
def test_a_result_shows_its_diff(result: dict[str, Any], expected: str) -> None:
    """Before and after, prepared, of a loop's changed items; or nothing at all."""
    assert expected == diff_of(result, str)


def test_secrets_are_out_before_texts_are_compared() -> None:
    """Neither the old nor the new secret is shown, only that there is a difference."""
    clean = Redactor(["hush-old", "hush-new"])
    shown = diff_of({"diff": {"before": "key hush-old\n", "after": "key hush-new\n"}}, clean)
    assert "hush" not in shown
    assert "the difference is not shown" in shown
    masked_by_ansible = {"before": "key $REDACTED$\n", "after": "key $REDACTED$\n"}
    assert shown == diff_of({"diff": masked_by_ansible}, clean)
    key = "-----BEGIN OPENSSH PRIVATE KEY-----\nabc\n-----END OPENSSH PRIVATE KEY-----\n"
    assert "abc" not in diff_of({"diff": {"before": "", "after": key}}, Redactor())


def test_a_long_line_is_left_out_whole() -> None:
    """No half of a secret stays at its edge."""
    shown = diff_of({"diff": {"before": "", "after": "hush" * 1000}}, str)
    assert "hush" not in shown
    assert "+(a line of 4000 characters)" in shown


def test_a_long_diff_is_cut_between_lines() -> None:
    """It says how much is missing."""
    after = "".join(f"line {n}\n" for n in range(5000))
    shown = diff_of({"diff": {"before": "", "after": after}}, str)
    assert len(shown) < DIFF_LENGTH + 50
    assert shown.endswith(" more lines")


json_values = st.recursive(
    st.none() | st.booleans() | st.integers() | st.text(max_size=50),
    lambda inner: (
        st.lists(inner, max_size=4)
        | st.dictionaries(
            st.sampled_from(["diff", "before", "after", "results", "changed", "prepared"]), inner
        )
    ),
    max_leaves=12,
)


@given(st.dictionaries(st.sampled_from(["diff", "results", "changed"]), json_values))
def test_whatever_a_module_returns_is_bounded(result: dict[str, Any]) -> None:
    """A result of any shape has a diff, perhaps an empty one."""
    assert len(diff_of(result, str)) <= DIFF_LENGTH + 50


def test_an_event_carries_the_diff_of_a_change_alone() -> None:
    """A task that changed nothing has none, whatever its module returns."""
    data = {"host": "node-1", "task": "Do it"}
    for changed, expected in ((True, FILE_DIFF), (False, "")):
        result = {"changed": changed, "diff": FILE}
        event = {"event": "runner_on_ok", "event_data": {**data, "res": result}}
        told = EventReader(str).read(event)
        assert told is not None
        assert expected == told.diff


def test_changes_are_shown_by_host() -> None:
    """Each with its step, and its diff in a block that its own text cannot end."""
    changes = [
        Change(host="b", step="common : Write *it*", diff="+```\n+x"),
        Change(host="a", step="Start it"),
    ]
    text = changes_markdown(changes, ["a", "b"])
    assert text == (
        "**a**: Start it\n\n**b**: common : Write \\*it\\*\n\n````diff\n+```\n+x\n````\n"
    )
    assert "2 changes on 2 machines" == changes_summary(2, ["a", "b"])


def test_that_nothing_would_change_is_said() -> None:
    """An empty check has its words, and one that broke off says so."""
    assert "Nothing would change on a, b.\n" == changes_markdown([], ["a", "b"])
    assert "no changes on 1 machine" == changes_summary(0, ["a"])
    assert "did not finish" in changes_markdown([], ["a"], is_whole=False)


def test_hidden_changes_are_counted() -> None:
    """What a task hides is no reason to say that nothing would change."""
    text = changes_markdown([], ["a"], hidden=1)
    assert "Changes by tasks that hide their details (`no_log`): 1.\n" == text
    assert "1 change on 1 machine" == changes_summary(1, ["a"])


def test_many_changes_are_bounded() -> None:
    """It says how many are not shown."""
    changes = [Change(host="a", step=f"step {n}", diff="+x" * 1000) for n in range(100)]
    text = changes_markdown(changes, ["a"])
    assert len(text) < CHANGES_LENGTH + 200
    assert "more changes, see the run's log." in text
