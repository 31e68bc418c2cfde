"""What an owner should set in a PC's firmware, and the signs that something is amiss. Pure."""

from datetime import datetime, timedelta

from fleet.base.messages import Text, translate
from fleet.machines.hardware import Hardware
from fleet.machines.installation.disk_choice import choices

BOOT_MENU_FAILED = "the firmware's boot menu could not be changed"
"""The message of an installer's last report in that case."""
# An empty battery costs years. Less may be local time, or a report that waited for Muster.
_CLOCK_TOLERANCE = timedelta(days=30)
_CHECKLIST = ("power", "keyboard", "disks", "wake", "test")


def checklist() -> str:
    """The page's checklist, for a terminal."""
    items = (f"- {translate(f'page-checklist_{name}', 'en')}" for name in _CHECKLIST)
    return "\n".join((translate("page-checklist_title", "en"), *items))


def warnings(facts: Hardware | None, reported_at: datetime | None) -> list[Text]:
    """What a PC's report says about hidden disks and its CMOS battery."""
    if facts is None or reported_at is None:
        return []
    found = []
    if facts.remapped_nvme:
        found.append(Text("firmware-hides-nvme"))
    elif facts.raid_controller and not choices(facts):
        found.append(Text("firmware-raid", id=facts.raid_controller[:9]))
    if facts.clock is not None:
        error = timedelta(seconds=abs(reported_at.timestamp() - facts.clock))
        if error > _CLOCK_TOLERANCE:
            found.append(Text("firmware-clock", days=error.days))
    return found
