"""Names as a household is shown them: of files, flows and commands."""

import os
from datetime import UTC, datetime

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from agent_app.web.page_texts import read_texts
from catalogue import guard
from catalogue.disturbance import Disturbance
from catalogue.entries import all_operations
from catalogue.requests import title
from fleet.base.file_names import escaped, readable, unescaped
from fleet.base.messages import LANGUAGES
from fleet.home import todo

EXEC = "docker compose -p muster-wiki exec -T"


@settings(derandomize=True, deadline=None)
@given(
    st.lists(st.binary(max_size=3) | st.sampled_from("ü\uef80\ueffc").map(str.encode)).map(b"".join)
)
@example("Müller".encode("latin-1"))
def test_any_file_name_travels_as_utf_8_and_comes_back(name: bytes) -> None:
    sent = escaped(os.fsdecode(name)).encode().decode()
    assert os.fsdecode(name) == unescaped(sent)


def test_stray_bytes_are_shown_as_latin_1() -> None:
    name = os.fsdecode(b"M\xfcller " + "Müller".encode())
    assert {"Müller Müller"} == {readable(name), readable(escaped(name))}


@pytest.mark.parametrize("flow", [x for x in all_operations() if x.endswith("-expert")])
def test_no_flow_for_applications_is_shown_as_an_expert(flow: str) -> None:
    entry = todo.Entry(datetime.now(UTC), flow, "ledger", flow, "It broke.", "run", 1, "", "")
    (new,) = todo.parse(todo.render(entry))
    stored = todo.Listed(True, f"then · ledger · {flow}: It broke.", flow, "ledger", "run", 1)
    assert flow == new.flow
    shown = [new.title, stored.summary]
    for language, texts in read_texts().items():
        shown += [title(all_operations()[flow], {"name": "a"}, language), texts[f"action.{flow}"]]
    assert [] == [each for each in shown if "expert" in each.lower()]


@pytest.mark.parametrize(
    ("line", "shown"),
    [
        (f"{EXEC} web ls /data", "Run “ls /data” in wiki on a"),
        (f"sudo --non-interactive {EXEC} --user=www web ls", "Run “ls” in wiki on a"),
        (f"{EXEC} --privileged web ls", ""),
        (f"{EXEC} web", ""),
        ("docker compose -p wiki exec -T web ls", ""),
        ("uptime", ""),
    ],
)
def test_a_title_leaves_out_only_the_plain_way_into_a_container(line: str, shown: str) -> None:
    said = title(all_operations()["run-command"], {"machine": "a", "command": line.split()})
    assert (shown or f"Run “{line}” on a") == said


def test_the_guard_calls_an_application_no_job() -> None:
    situation = guard.Situation(applications=["wiki"])
    (loss,) = guard.losses({"": Disturbance(interrupts=("wiki",))}, situation)
    assert {"wiki is interrupted.", "wiki wird unterbrochen."} == set(map(loss.text.to, LANGUAGES))
    assert ("job:wiki",) == loss.consents
