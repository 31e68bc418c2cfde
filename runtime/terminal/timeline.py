"""Print a machine's timeline."""

from typing import TYPE_CHECKING

from runtime.terminal.render import print_table

if TYPE_CHECKING:
    from fleet.machines.records import Event, Machine


def print_timeline(machine: Machine, timeline: list[Event]) -> None:
    """Print a machine's events, each with the seconds elapsed since the first."""
    if not timeline:
        return
    first = timeline[0].at
    rows = [
        (event.at, f"{(event.at - first).total_seconds():.1f} s", event.kind, event.message)
        for event in timeline
    ]
    print_table(("time", "after", "event", "what"), rows, title=f"Timeline of {machine.name}")
