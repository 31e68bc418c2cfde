"""What a command prints of a run's log."""

from datetime import UTC, datetime, timedelta

from clients.prefect.responses import LogLine
from runtime.terminal.flow_run import Progress
from tasks.machines.ansible.events import Event, log_line


def printed(*events: Event) -> list[str]:
    """The text for events that are half a second apart, without the times."""
    progress, start = Progress(), datetime.now(UTC)
    lines = (
        LogLine(timestamp=start + timedelta(seconds=at / 2), level=20, message=log_line(each) or "")
        for at, each in enumerate(events)
    )
    return [text.partition(" ")[2] for line in lines if (text := progress(line))]


def result(kind: str, **fields: object) -> Event:
    known = {"kind": kind, "host": "lab-1", "role": "nomad", "task": "Start it"}
    return Event.model_validate(known | fields)


def test_routine_results_become_a_line_every_ten_seconds() -> None:
    routine = [
        result("runner_on_ok", duration=2.0),
        result("runner_on_skipped", text="Conditional result was False"),
        result("runner_on_ok", changed=True),
        Event(kind="playbook_on_play_start", play="Configure the servers"),
        Event(kind="playbook_on_no_hosts_matched"),
    ]
    lines = printed(*routine * 56)
    assert 14 == len(lines)
    assert "lab-1: Start it (tasks done: 9, changed: 4)" == lines[1]


def test_a_task_that_polls_says_once_a_minute_how_long_it_has_waited() -> None:
    polls = [result("runner_retry", task="Wait for it")] * 250
    done = result("runner_on_ok", task="Wait for it")
    assert printed(*polls, done, polls[0]) == [
        "lab-1: Wait for it (waiting)",
        "lab-1: Wait for it (waiting for 1 min)",
        "lab-1: Wait for it (waiting for 2 min)",
        "lab-1: Wait for it (tasks done: 1, changed: 0)",
        "lab-1: Wait for it (waiting)",
    ]


def test_only_warnings_about_the_owners_files_are_printed_and_only_once() -> None:
    texts = ["[WARNING]: Found duplicate mapping key 'a'.", "Origin: playbook.yaml:3"]
    internal = ["[WARNING]: Module remote_tmp /root/.ansible/tmp did not exist", "Origin: x"]
    events = [Event(kind="verbose", text=text) for text in [*internal, *texts, *texts]]
    assert [f"ansible: {text}" for text in texts] == printed(*events)


def test_a_failure_is_printed_unless_the_outcome_repeats_it() -> None:
    progress = Progress()
    full = log_line(result("runner_on_failed", text="No space left"))
    away = log_line(result("runner_on_unreachable", host="lab-2", text="No route"))
    for message in (full, away, away):
        assert None is progress(LogLine(timestamp=datetime.now(UTC), level=40, message=message))
    left = progress.failures_missing_from("Start it failed on lab-1: No space left.")
    assert [away] == [text.partition(" ")[2] for text in left]
