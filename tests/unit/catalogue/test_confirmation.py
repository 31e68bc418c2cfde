"""The rule for confirmation, as a table."""

from types import SimpleNamespace

import pytest

from catalogue.confirmation import Harm, Source, harm_of, needed
from catalogue.machines.groups import add_to_group
from catalogue.operation import Risk

JOB, QUORUM, DATA = (
    [SimpleNamespace(kind=kind, needs_force=kind != "job")] for kind in ("job", "quorum", "data")
)


@pytest.mark.parametrize(
    ("harm", "expected"),
    [
        # click, agent, terminal, script, API, --yes
        (Harm(Risk.WRITE, is_harmless=True), "- YES - - - -"),
        (Harm(Risk.WRITE), "YES YES YES YES - -"),
        (Harm(Risk.WRITE, asks=False), "YES YES - - - -"),
        (Harm(Risk.WRITE, asks=False, losses=JOB), "YES YES YES - FORCE -"),
        (Harm(Risk.WRITE, asks=False, losses=QUORUM), "YES YES YES YES FORCE FORCE"),
        (Harm(Risk.DESTRUCTIVE), "NAME NAME NAME YES - -"),
        (Harm(Risk.DESTRUCTIVE, asks=False), "NAME NAME NAME - - -"),
        (Harm(Risk.DESTRUCTIVE, asks=False, losses=DATA), "NAME NAME NAME FORCE FORCE FORCE"),
    ],
)
def test_confirmation_follows_harm(harm, expected):
    needs = [*(needed(harm, each) for each in Source), needed(harm, Source.TERMINAL, yes=True)]
    assert expected == " ".join(each.name for each in needs).replace("NOTHING", "-")
    assert "NOTHING" == needed(harm, Source.SCRIPT, yes=True, force=True).name


def test_a_loss_or_a_schedule_is_never_harmless():
    requests = ({}, {"accept": "job:data"}, {"when": "0 3 * * *"}, {"accept": "data:nas/backups"})
    harms = [harm_of(add_to_group, each) for each in requests]
    assert [True, False, False, False] == [each.is_harmless for each in harms]
    assert ["write", "write", "write", "destructive"] == [each.risk for each in harms]
