"""The entry's table: which operations the page offers, and which were run and verified."""

from collections.abc import Mapping
from dataclasses import dataclass

from tests.support.buttons.offered import ELSEWHERE, every_tool, offered


@dataclass
class Tally:
    is_run: bool = False
    is_verified: bool = False
    seconds: float = 0.0

    def add(self, other: Tally) -> None:
        self.is_run |= other.is_run
        self.is_verified |= other.is_verified
        self.seconds += other.seconds


def table(tallies: Mapping[str, Tally]) -> str:
    lines = [f"{'operation':<28}offered  run  verified  seconds"]
    for tool in sorted(every_tool(), key=lambda tool: (tool not in offered(), tool)):
        tally = tallies.get(tool, Tally())
        flags = (tool in offered(), tally.is_run, tally.is_verified)
        words = ["yes" if each else "-" for each in flags]
        last = f"{tally.seconds:7.0f}" if tally.is_run else ""
        if other := ELSEWHERE.get(tool):
            how = "Pressed" if other.is_pressed else "Run without the page"
            last += f"{other.reason} {how} in {other.entry}."
        lines.append(f"{tool:<28}{words[0]:<9}{words[1]:<5}{words[2]:<10}{last}".rstrip())
    own = [tallies.get(tool, Tally()) for tool in offered()]
    lines.append(
        f"The page offers {len(own)} operations: {sum(each.is_run for each in own)} were run, "
        f"{sum(each.is_verified for each in own)} verified, and {len(ELSEWHERE)} are left to "
        "other entries."
    )
    return "\n".join(lines)
