"""The long entry `e2e/buttons` has a case for every operation that the page offers."""

from unittest.mock import MagicMock

import pytest
import yaml

from agent_app.web.api.operations import form_of
from catalogue.entries import operations
from standalone.base.product import PRODUCT
from tests.support.buttons import offered
from tests.support.buttons.cases import ALONE, Case, all_cases
from tests.support.buttons.lanes import next_case, side_by_side


def test_every_offered_operation_has_a_case_or_a_reason() -> None:
    with_case = {tool for each in all_cases() for tool in each.tools}
    assert set() == offered.offered() - with_case - offered.ELSEWHERE.keys()
    assert set() == (with_case | offered.ELSEWHERE.keys()) - offered.offered()
    assert set() == with_case & offered.ELSEWHERE.keys()
    assert len(all_cases()) == len({each.name for each in all_cases()})


def test_the_page_offers_no_other_operation() -> None:
    matcher = MagicMock(**{"wording_of.return_value.help": ""})
    forms = [form_of(each, matcher, "en") for each in operations().values()]
    in_menus = {each.tool for each in forms if each.group == "jobs" or not each.on_cluster}
    found = in_menus | offered.named_by_the_page()
    assert set() == found - offered.offered() - {*offered.SENT_AS.values()}
    assert set() == offered.NOT_ON_THE_PAGE - offered.every_tool()


def test_the_other_entries_exist() -> None:
    entries = yaml.safe_load((PRODUCT / "tests/entries.yaml").read_text())["entries"]
    assert set() == {each.entry for each in offered.ELSEWHERE.values()} - entries.keys()


def made(name: str, *uses: str, stage: int = 1) -> Case:
    return Case(name, print, (), frozenset(uses), stage)


@pytest.mark.parametrize(
    ("running", "waiting", "expected"),
    [
        ([made("a", "x")], [made("b", "x"), made("c", "y")], "c"),
        ([made("a", "x")], [made("b", "x", "y"), made("c", "y")], None),
        ([made("a")], [made("b", stage=2)], None),
        ([made("a")], [made("b", *ALONE), made("c")], None),
        ([made("a", *ALONE)], [made("b")], None),
        ([], [made("b", *ALONE), made("c")], "b"),
    ],
)
def test_only_unrelated_cases_overlap(
    running: list[Case], waiting: list[Case], expected: str | None
) -> None:
    assert expected == getattr(next_case(waiting, running), "name", None)


def test_a_failed_case_stops_no_other() -> None:
    def play(case: Case) -> None:
        assert "a" != case.name

    with side_by_side([made("a", "x"), made("b", "x")], play, 2) as results:
        assert isinstance(results["a"].exception(60), AssertionError)
        assert results["b"].exception(60) is None
