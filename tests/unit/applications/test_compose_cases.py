"""The differential test's cases agree with the manual, and its comparison can fail."""

import re

import pytest

from standalone.base.product import PRODUCT
from tests.support.compose_cases import Case, read_cases


def test_the_manual_lists_exactly_the_expected_differences():
    page = (PRODUCT / "docs/reference/compose.md").read_text()
    page = page.partition("## Differences from plain Compose")[2]
    expected = {heading for case in read_cases() for heading in case.differences}
    assert expected == set(re.findall(r"^### (.*)", page, re.MULTILINE))


@pytest.mark.parametrize(
    ("event", "plain", "muster", "wrong"),
    [
        ("deploy", {}, {}, []),
        ("deploy", {"app:/a": "1"}, {}, ["app:/a"]),
        ("deploy", {}, {"app:/a": "1"}, ["app:/a"]),
        ("deploy", {"answer": "none"}, {"answer": "none"}, ["answer"]),
        ("deploy", {"command": "fails"}, {"command": "fails"}, ["command"]),
        ("edit", {}, {"app:/a": "1"}, []),
        ("edit", {}, {"app:/a": "2"}, ["app:/a"]),
        ("edit", {}, {}, ["app:/a"]),
        ("edit", {"app:/a": "1"}, {"app:/a": "1"}, ["app:/a"]),
        ("crash", {}, {"app:/a": "1"}, ["app:/a"]),
    ],
)
def test_differences_must_be_listed_and_listed_ones_must_occur(event, plain, muster, wrong):
    listed = {"A reason": {"app:/a": {"restart": "1", "crash": None}}}
    case = Case(name="a", compose="", page="80/", answers={"deploy": "ok"}, differences=listed)
    usual = {"answer": "ok", "command": "succeeds"}
    problems = case.problems(event, usual | plain, usual | muster)
    assert wrong == [each.partition(": ")[0] for each in problems]
