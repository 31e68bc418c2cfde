"""What the standby itself tells its owner, in the shell and on its screen. Pure."""

from datetime import UTC, datetime

from fleet.base.messages import Text
from fleet.cluster.standby_report import local_time
from fleet.home.settings import Settings
from standalone.standby.status import Status


def has_copy(found: Status) -> bool:
    return found.recent_at is not None and found.rest_at is not None


def state(found: Status) -> list[Text]:
    host = found.control
    if found.is_taking_over:
        return [Text("standby-here-taking-over", host=host)]
    lines = [Text(f"standby-here-{found.verdict.replace('_', '-')}", host=host)] if host else []
    if not has_copy(found):
        lines.append(Text("standby-here-no-copy"))
    if found.error and found.verdict != "following":
        lines.append(Text("standby-here-failed", error=found.error))
    return lines


def plan(settings: Settings, found: Status) -> list[Text]:
    """What a takeover does and loses, for a standby that has a copy."""
    recent, rest = (
        local_time(settings, datetime.fromtimestamp(each or 0, UTC))
        for each in (found.recent_at, found.rest_at)
    )
    words = {"host": found.control, "recent": recent, "rest": rest}
    return [Text(f"standby-plan-{part}", **words) for part in ("becomes", "loses", "after")]
