"""The forms that the page gets for the catalogue's operations."""

import re
from dataclasses import replace
from pathlib import Path
from typing import get_args

import pytest

from agent_app.web.api.operations import Group, form_of
from catalogue.entries import operations
from catalogue.site import own_operations
from tests.support.agent_matcher import MATCHER

PLAYBOOK = """\
# muster:
#   help: Set the message of the day.
#   parameters:
#     command: {help: The text.}
#     side: {help: Where it goes., choices: [left, right], default: left}
"""


def test_a_title_falls_back_to_the_translated_help() -> None:
    reboot = operations()["reboot-machines"]
    variants = reboot, replace(reboot, name="other")
    titles = [form_of(each, MATCHER, "de").title for each in variants]
    help_text = MATCHER.language("de").wordings["restart"].help.partition(" (")[0]
    assert ["Neu starten", help_text] == titles


def test_an_owners_operation_has_its_own_labels(tmp_path: Path) -> None:
    (tmp_path / "operations").mkdir()
    (tmp_path / "operations/health.yaml").write_text(PLAYBOOK)

    form = form_of(operations(tmp_path)["health"], MATCHER, "xx")

    assert ("Set the message of the day", None) == (form.title, form.button)
    assert [
        ("The text", "text", True, ()),
        ("Where it goes", "text", False, ("left", "right")),
    ] == [(each.label, each.kind, each.required, each.choices) for each in form.parameters]


def test_every_field_has_a_german_label() -> None:
    for operation in operations().values():
        labels = [each.label for each in form_of(operation, MATCHER, "de").parameters]
        assert len(labels) == len(operation.public)
        assert set() == {*labels} & {each.arg.help.rstrip(".") for each in operation.public}


@pytest.mark.parametrize("name", ["set-motd.yaml", "reboot.yaml", "Größe 2.yml"])
def test_a_broken_file_is_listed_with_its_error(tmp_path: Path, name: str) -> None:
    (tmp_path / "operations").mkdir()
    (tmp_path / "operations" / name).write_text("- hosts: all")

    [broken] = own_operations(tmp_path, operations().values())

    form = form_of(broken, MATCHER, "en")
    assert (True, True) == (form.is_broken, f"{name} is no operation" in form.title)
    assert broken.name not in operations()
    assert re.fullmatch("[a-z][a-z0-9_]*", broken.tool)


def test_operations_are_grouped_by_their_subject() -> None:
    forms = [form_of(each, MATCHER, "en") for each in operations().values()]
    assert {*get_args(Group)} - {"own"} == {each.group for each in forms}
    # A job's page offers this group, and fills in the name.
    assert {"name"} == {each.parameters[0].name for each in forms if each.group == "jobs"}
