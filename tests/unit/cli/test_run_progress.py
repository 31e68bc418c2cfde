"""What a command prints of a run's log."""

from datetime import UTC, datetime, timedelta

from cli.flow_run import Progress
from clients.prefect.models import LogLine
from tasks.ansible.events import Event, log_line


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


def test_failures_and_warnings_are_always_printed() -> None:
    problems = [
        result("runner_on_failed", text="No space left"),
        result("runner_on_unreachable"),
        Event(kind="warning", text="Careful"),
    ]
    assert [*map(log_line, problems)] == printed(result("runner_on_ok"), *problems)[1:]
