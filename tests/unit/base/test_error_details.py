"""An error begins with its cause, and a program's raw output stands under Details, once."""

import asyncio
from datetime import UTC, datetime

import pytest

from agent_app.conversation.turns import fold_details
from clients.cluster import connection
from clients.errors import ServiceUnreachable
from fleet.base.error_details import split_details, with_details
from fleet.health import alerts, outbox
from fleet.health.conditions import conditions
from fleet.health.rules.requests import failed_requests
from fleet.home import todo
from fleet.machines.readings.records import Downtime, Health
from fleet.machines.records import Machine
from fleet.machines.ssh_options import connection_error
from runtime.terminal.failure import print_failure

NOW = datetime(2027, 1, 4, tzinfo=UTC)
RAW = "kex_exchange_identification: Connection closed by UNKNOWN port 65535"
CAUSE = "lab-1 is off or not on the network: it did not answer over SSH at 10.0.0.2."
LAB_1 = Machine.model_construct(name="lab-1", address="10.0.0.2", health=Health())
ERROR = connection_error(LAB_1, RAW)


def todo_text() -> str:
    log = f"{ERROR} Automatic retry 1 of 2.\n{ERROR} Automatic retry 2 of 2."
    entry = todo.Entry(NOW, "install", "lab-1", "look", str(ERROR), "r1", 1, "http://r", log)
    return todo.with_entries("", entry)


@pytest.mark.parametrize(
    ("output", "shown"),
    [
        ("a\nb", "a b"),
        ("dial tcp [::1]:22: token=[redacted]", "dial tcp [::1]:22: token=[redacted]"),
        ("a] b [c", "a b c"),
    ],
)
def test_output_survives_inside_other_errors_and_is_listed_once(output, shown):
    inner = with_details("It is off.", output)
    outer = f"Failed: {inner} Wake it. Also: {inner}."
    assert ("Failed: It is off. Wake it. Also: It is off.", shown) == split_details(outer)


def test_output_is_found_in_a_text_that_was_cut():
    assert ("It is off.", "no [ro") == split_details(with_details("It is off.", "no [route]")[:-5])


def test_a_machine_that_was_switched_off_is_called_off():
    health = Health(downtime=Downtime.model_construct(kind="off"))
    error = connection_error(LAB_1.model_copy(update={"health": health}), RAW)
    assert ("lab-1 is off. Wake it, then retry.", RAW) == split_details(str(error))
    assert ("lab-1 ist aus.", RAW) == split_details(error.translations["de"][0])


def test_the_shell_prints_cause_remedy_and_details(capsys):
    print_failure(ERROR.detail, ERROR.remedy)
    expected = [f"✗ {CAUSE}", f"  {ERROR.remedy}", f"  Details: {RAW}"]
    assert expected == capsys.readouterr().err.splitlines()


def test_the_chat_folds_the_output_away():
    assert (f"{CAUSE} {ERROR.remedy}", {"details": RAW}) == fold_details(str(ERROR), {})


def test_todo_has_the_output_once_below_the_title():
    text = todo_text()
    assert f"look: {CAUSE} {ERROR.remedy}" == todo.parse(text)[0].summary
    assert [f"  - Details: {RAW}"] == [line for line in text.splitlines() if "kex_" in line]


def test_a_condition_and_its_notification_have_the_output_last():
    [finding] = failed_requests(todo.parse(todo_text()))
    [condition] = conditions([finding], [], NOW)
    assert (f"look: {CAUSE} {ERROR.remedy}", RAW) == (condition.text, condition.evidence)

    alert = alerts.Alert(*alerts.key_of(finding), condition.text, NOW, notified=True)
    news = alerts.news([alert], [alert], [condition], {finding.id: finding}, "en")
    [line] = outbox.updated(outbox.Outbox(), news, "en").waiting
    assert [condition.line, "See: muster todo list", f"Details: {RAW}"] == line.text.splitlines()


def test_a_cluster_without_a_server_names_the_server_first():
    answers = asyncio.Queue()
    answers.put_nowait(ERROR)
    with pytest.raises(ServiceUnreachable) as raised:
        asyncio.run(connection._best(answers, 1))
    assert (f"{CAUSE} It is the cluster's only server.", RAW) == split_details(raised.value.detail)
