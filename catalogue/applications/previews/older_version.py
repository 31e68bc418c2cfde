"""For a preview: a backup also holds the application's version, which a restore brings back."""

from datetime import UTC, datetime

from catalogue.restores import shown_time
from fleet.applications import changes, records
from fleet.base.messages import Text, Worded
from fleet.home.settings import Settings


def notes(settings: Settings, name: str, saved_at: datetime | None) -> list[Text]:
    """Nothing, unless the backup is older than the application's last change."""
    record = records.read(settings.home, name)
    if not (record and saved_at and saved_at < (changed := _deployed_at(record.present))):
        return []
    lines = [Text("restore-older-version", job=name, time=shown_time(settings, changed))]
    present, older = record.present, record.way_back and record.way_back.version
    if not older or saved_at < (deployed := _deployed_at(older)):
        return lines
    lines.append(Text("restore-version-of", time=shown_time(settings, deployed)))
    lines += changes.differences(present.application, older.application)
    if images := sorted(each.partition("@")[0] for each in {*older.images} - {*present.images}):
        lines.append(Text("restore-older-images", images=", ".join(images)))
    hide = older.file.secrets().then(present.file.secrets()).hider()
    return [Worded(lambda language, line=line: hide(line.to(language))) for line in lines]


def _deployed_at(version: records.Version) -> datetime:
    """A revision is the time at which its release was written."""
    return datetime.fromtimestamp(version.revision // 10**9, UTC)
