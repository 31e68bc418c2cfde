"""The output of commands stays hidden from viewers after redaction has changed its record."""

import json

import pytest

from fleet.home.keys import KeyRole
from fleet.machines.operations.output import json_visible_to
from standalone.base.redaction import Redactor


@pytest.mark.parametrize(
    ("stored", "visible"),
    [
        ("On a: Exit code 2. No file\nNext line", "On a: Exit code 2. […]\nNext line"),
        ("On a: Exit code 2.", "On a: Exit code 2."),
        ("On vault-token: Exit code 2. No file", "On vault-token: [redacted] code 2. […]"),
        ('[{"machine": "a", "stdout": "hello"}]', '[{"machine":"a","stdout":""}]'),
        ('[{"stdout": "hello token=1", "stderr": "hello"}]', "[]"),
    ],
)
def test_a_redacted_record_shows_no_output(stored: str, visible: str) -> None:
    assert visible == json.loads(json_visible_to(KeyRole.VIEWER, json.dumps(Redactor()(stored))))
