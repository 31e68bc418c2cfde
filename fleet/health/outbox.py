"""One target's outbox: the lines that wait for it, and how they become messages. Pure."""

from bisect import bisect_left
from collections.abc import Callable, Collection, Mapping, Sequence

from fleet.base.frozen import Frozen
from fleet.base.messages import join_and, translate

MAX_WAITING = 200
"""A longer queue takes no new conditions. Those still open follow when there is room."""
_MAX_BUNDLE = 25
_KEPT_KEYS = 100
_FIRST_RETRY_SECONDS = 10.0
_LAST_RETRY_SECONDS = 300.0
_SHORTEST_PART = 20


class Line(Frozen):
    """Text about `opened` new conditions, or about `resolved` ones."""

    text: str
    opened: int = 0
    resolved: int = 0


class Notice(Frozen):
    """An open condition in the owner's language. `summary` omits its consequences.

    `critical` has the texts of its critical consequences by id; the `lasting` ones are due.
    """

    kind: str
    text: str
    summary: str
    remedy: str
    details: str = ""
    machine: str = ""
    critical: Mapping[str, str] = {}
    lasting: frozenset[str] = frozenset()


class Outbox(Frozen):
    """`told` has the summary of each open alert that is waiting or delivered, by the alert's id.

    `consequences` has the ids of the critical ones that were told with it or since.
    `failures` counts the attempts since the last delivery. `keys` are those of the latest texts
    that `with_text` queued.
    """

    waiting: tuple[Line, ...] = ()
    told: Mapping[str, str] = {}
    consequences: Mapping[str, tuple[str, ...]] = {}
    failures: int = 0
    keys: tuple[str, ...] = ()


class Message(Frozen):
    title: str
    body: str
    is_warning: bool = False


class News(Frozen):
    """What every target should know, by the alerts' ids. `open` has the most urgent first.

    `resolved` has each alert's number of episodes. `announced` includes those that are muted.
    """

    open: Mapping[str, Notice]
    resolved: Mapping[str, int]
    announced: frozenset[str]


def updated(outbox: Outbox, news: News, language: str, *, omit: Collection[str] = ()) -> Outbox:
    """Queue what this target does not know yet. It gets a recovery only after its alert."""
    new = {key: e for key, e in news.open.items() if key not in outbox.told and key not in omit}
    lines, consequences = list[Line](), outbox.consequences
    if len(outbox.waiting) < MAX_WAITING:
        lines += _bundled(_opened(list(new.values())), language)
        worse, consequences = _worsened(outbox, news, language)
        lines += _bundled(worse, language)
    else:
        overflow = Line(text=translate("notify-overflow", language))
        lines += [overflow] if new and overflow not in outbox.waiting else []
        new = {}
    resolved = [
        Line(text=translate("notify-resolved", language, text=text, episodes=episodes), resolved=1)
        for key, episodes in news.resolved.items()
        if (text := outbox.told.get(key))
    ]
    told = {key: text for key, text in outbox.told.items() if key in news.announced}
    return outbox.model_copy(
        update={
            "waiting": (*outbox.waiting, *lines, *_bundled(resolved, language)),
            "told": told | {key: each.summary for key, each in new.items()},
            "consequences": {key: ids for key, ids in consequences.items() if key in told}
            | {key: tuple(each.critical) for key, each in new.items()},
        }
    )


def with_text(outbox: Outbox, key: str, text: str, language: str) -> Outbox:
    """Queue a text that is no alert, such as a reminder, unless its key was queued before."""
    if key in outbox.keys:
        return outbox
    lines = [Line(text=text)]
    if len(outbox.waiting) >= MAX_WAITING:
        overflow = Line(text=translate("notify-overflow", language))
        lines = [] if overflow in outbox.waiting else [overflow]
    keys = (*outbox.keys, key)[-_KEPT_KEYS:]
    return outbox.model_copy(update={"waiting": (*outbox.waiting, *lines), "keys": keys})


def next_message(
    waiting: Sequence[Line], fits: Callable[[Message], bool], language: str
) -> tuple[Message, tuple[Line, ...]]:
    """The longest message that `fits` from the start of the queue, and the lines that remain."""

    def most(limit: int, build: Callable[[int], Sequence[Line]]) -> int:
        sizes = range(1, limit + 1)
        return bisect_left(sizes, True, key=lambda n: not fits(_message(build(n), language)))

    if count := most(len(waiting), lambda n: waiting[:n]):
        return _message(waiting[:count], language), tuple(waiting[count:])
    first, text = waiting[0], waiting[0].text

    def part(start: int, end: int | None) -> Line:
        return first.model_copy(update={"text": text[start:end].strip()})

    end = max(most(len(text), lambda n: [part(0, n)]), _SHORTEST_PART)
    if end < len(text) and (blank := max(text.rfind(c, 0, end + 1) for c in " \n")) > end // 2:
        end = blank
    rest = [part(end, None)] if text[end:].strip() else []
    return _message([part(0, end)], language), (*rest, *waiting[1:])


def backoff(failures: int) -> float:
    """The seconds until the next attempt."""
    return min(_FIRST_RETRY_SECONDS * 2 ** min(failures - 1, 10), _LAST_RETRY_SECONDS)


def _opened(notices: Sequence[Notice]) -> list[Line]:
    """The remedy is given once for each kind, and each raw output once."""
    of_kind = {each.kind: each for each in reversed(notices)}
    of_output = {each.details: each for each in reversed(notices)}

    def line(notice: Notice) -> Line:
        remedy = notice.remedy if of_kind[notice.kind] is notice else ""
        details = notice.details if of_output[notice.details] is notice else ""
        parts = notice.text, remedy, details and f"Details: {details}"
        return Line(text="\n".join(filter(None, parts)), opened=1)

    return [*map(line, notices)]


def _worsened(
    outbox: Outbox, news: News, language: str
) -> tuple[list[Line], Mapping[str, tuple[str, ...]]]:
    """Lines about the new critical consequences of known alerts, and all that are told then."""
    lines, told = list[Line](), dict(outbox.consequences)
    for key, notice in news.open.items():
        critical = notice.critical
        known = told.get(key, critical)  # the alert is new, or an earlier release sent it
        told[key] = tuple(each for each in critical if each in known or each in notice.lasting)
        if texts := {critical[each] for each in told[key]} - set(map(critical.get, known)):
            cause, listed = notice.machine or notice.summary, join_and(sorted(texts), language)
            text = translate("notify-worse", language, cause=cause, consequences=listed)
            lines.append(Line(text=text, opened=1))
    return lines, told


def _bundled(lines: list[Line], language: str) -> list[Line]:
    if not (rest := lines[_MAX_BUNDLE:]):
        return lines
    more = Line(
        text=translate("notify-more", language, count=len(rest)),
        opened=sum(each.opened for each in rest),
        resolved=sum(each.resolved for each in rest),
    )
    return [*lines[:_MAX_BUNDLE], more]


def _message(lines: Sequence[Line], language: str) -> Message:
    counts = {
        "notify-count-open": sum(each.opened for each in lines),
        "notify-count-resolved": sum(each.resolved for each in lines),
    }
    summary = ", ".join(translate(key, language, count=n) for key, n in counts.items() if n)
    return Message(
        title=f"Muster: {summary}" if summary else "Muster",
        body="\n".join(each.text for each in lines),
        is_warning=any(each.opened for each in lines),
    )
