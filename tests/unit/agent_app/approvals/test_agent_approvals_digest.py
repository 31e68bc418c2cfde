"""The digest that an approval is bound to."""

import hashlib
import json

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from agent_app.approvals.canonical import LARGEST, canonical, digest_of
from agent_app.errors import ToolRefused

TEXT = st.text(st.characters(exclude_categories=["Cs"]), max_size=8)
JSON = st.recursive(
    st.none() | st.booleans() | st.integers() | TEXT,
    lambda inner: st.lists(inner, max_size=3) | st.dictionaries(TEXT, inner, max_size=3),
    max_leaves=8,
)
ARGUMENTS = st.dictionaries(TEXT, JSON, max_size=4)


def test_the_form_is_sorted_tight_and_utf8():
    """SHA-256 over JSON with sorted keys, without blanks, in UTF-8."""
    arguments = {"b": [1, {"z": None, "a": "ü"}], "a": True}
    text = '{"arguments":{"a":true,"b":[1,{"a":"ü","z":null}]},"tool":"t"}'
    assert '{"a":true,"b":[1,{"a":"ü","z":null}]}' == canonical(arguments)
    assert hashlib.sha256(text.encode()).hexdigest() == digest_of("t", arguments)


@settings(deadline=None)
@given(ARGUMENTS)
def test_the_order_of_keys_does_not_matter(arguments):
    """The same arguments in another order, and after a way through JSON, have the same digest."""
    turned = dict(reversed(list(arguments.items())))
    again = json.loads(json.dumps(arguments))
    assert digest_of("t", arguments) == digest_of("t", turned) == digest_of("t", again)


@settings(deadline=None)
@given(ARGUMENTS, ARGUMENTS, st.sampled_from(["t", "u"]))
def test_another_call_has_another_digest(one, other, tool):
    """Calls have the same digest exactly when tool and arguments are the same JSON."""
    is_same = tool == "t" and json.dumps(one, sort_keys=True) == json.dumps(other, sort_keys=True)
    assert is_same == (digest_of("t", one) == digest_of(tool, other))


@pytest.mark.parametrize(
    "arguments",
    [{"a": float("nan")}, {"a": "\ud800"}, {"a": object()}, {"a": "x" * LARGEST}],
)
def test_what_has_no_form_is_refused(arguments):
    """NaN, broken characters, things that are no JSON and too much of it are no arguments."""
    with pytest.raises(ToolRefused):
        canonical(arguments)
