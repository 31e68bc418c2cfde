"""Says in plain text what a step did, what an undo did, and what would be deleted. Pure."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import datetime

from agent_app.records import Caller
from agent_app.undo.changes import Change, Row, Subject
from agent_app.undo.entries import Recorded
from agent_app.undo.reverting import Undone
from fleet.base.durations import ago
from fleet.base.messages import Text, Worded, translate
from fleet.home.keys import room_in

_MOST_NAMED = 10
Subjects = Mapping[str, Subject]
Naming = Callable[[Sequence[Row], str], str]


def summary(subjects: Subjects, changes: Sequence[Change], language: str) -> str:
    """A step's line in the list of recent changes."""
    sentences = []
    for (table, effect), rows in _by_effect(subjects, changes).items():
        subject = subjects[table]
        if subject.is_private:
            what = translate(f"undo-some-{table}", language, count=len(rows))
        else:
            what = _first_few(subject.describe, rows, language)
        sentences.append(translate(f"undo-step-{effect}", language, what=what))
    return " ".join(sentences)


def offer(subjects: Subjects, found: Recorded, caller: Caller, now: datetime) -> str:
    """The question whether to undo a step, with who did what and when."""
    language, is_own = caller.language, found.step.asker == caller.requester
    who = {"who": name_of(found.step.asker, language), "is_own": is_own}
    sentences = []
    for (table, effect), rows in _by_effect(subjects, found.changes).items():
        what = _first_few(subjects[table].hint, rows, language)
        sentences.append(translate(f"undo-by-{effect}", language, what=what, **who))
    when = ago((now - found.at).total_seconds(), language)
    return translate("undo-offer", language, what=" ".join(sentences), when=when)


def name_of(requester: str, language: str) -> str:
    """A key or a room at the start of a sentence."""
    if room := room_in(requester):
        return translate("undo-room", language, room=room)
    _, is_named, name = requester.partition(":")
    return name.title() if is_named else translate("undo-owner", language)


def report(subjects: Subjects, undone: Undone, language: str) -> str:
    """All that an undo changed, and all that it left."""
    sentences = [
        translate(f"undo-{effect}", language, what=subjects[table].describe(rows, language))
        for (table, effect), rows in _by_effect(subjects, undone.made).items()
    ]
    left = defaultdict[tuple[str, str], list[Change]](list)
    for change, reason in undone.left:
        left[change.table, reason.to(language)].append(change)
    for (table, why), changes in left.items():
        subject = subjects[table]
        rows = [each.row for each in changes if subject.is_visible(each.row)]
        what = subject.describe(rows or [changes[0].row], language)
        sentences.append(translate("undo-left", language, what=what, why=why))
    return " ".join(sentences) or translate("undo-done", language)


def question(subjects: Subjects, doomed: Sequence[Change]) -> Text:
    rows = defaultdict[str, list[Row]](list)
    for change in doomed:
        rows[change.table].append(change.row)

    def what(language: str) -> str:
        return "; ".join(_first_few(subjects[name].describe, rows[name], language) for name in rows)

    return Text("undo-question", count=len(doomed), what=Worded(what))


def _first_few(name: Naming, rows: Sequence[Row], language: str) -> str:
    what, more = name(rows[:_MOST_NAMED], language), len(rows) - _MOST_NAMED
    return translate("undo-and-more", language, what=what, count=more) if more > 0 else what


def _by_effect(subjects: Subjects, changes: Iterable[Change]) -> dict[tuple[str, str], list[Row]]:
    """The rows that were added, changed or deleted in the owner's eyes, by table."""
    found = defaultdict[tuple[str, str], list[Row]](list)
    for change in changes:
        is_visible = subjects[change.table].is_visible
        old, new = (
            row if row and is_visible(row) else None for row in (change.before, change.after)
        )
        if new:
            found[change.table, "changed" if old else "added"].append(new)
        elif old:
            found[change.table, "deleted"].append(old)
    return found
