"""Computes a conversation's next thread from a turn's effects. No other code changes a thread."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from agent_app.conversation.dialogue.steps import job_of, joined, machine_key
from agent_app.conversation.dialogue.thread import Exchange, Question, Thread, found_in
from agent_app.conversation.turns import Turn
from agent_app.intents.results import Match, Plan, edited

_ABOUT_ALL = frozenset({"awake", "machines", "query_fleet"})
OF_FACTS = frozenset({"remember", "amend_memory", "forget"})
_EXCHANGES_KEPT = 12
# What a later turn may need of a result's data.
_KEPT = ("run", "approval", "change", "reminder", "which", "list", "changed")


@dataclass
class Made:
    """A call that a turn made. `text` asked for it, and `machine` is the one that the text names.

    `data` is the call's result. A failed or refused call has none, and can still be corrected.
    """

    call: Match
    text: str
    is_change: bool = False
    machine: str | None = None
    data: Mapping[str, Any] | None = None
    is_ok: bool = False


@dataclass
class Effects:
    """What a turn has done so far.

    `withdrawn` and `shown` are ids of approvals. `is_vague` means that a read-only call may have
    covered more machines than were meant. A follow-up cannot repeat a request from before a turn
    that `changes_topic`, or that stays `unclear`.
    """

    made: list[Made] = field(default_factory=list)
    withdrawn: set[str] = field(default_factory=set)
    shown: list[str] | None = None
    question: Question = field(default_factory=Question)
    is_vague: bool = False
    is_talking: bool = False
    changes_topic: bool = False
    unclear: Exchange | None = None


class Threads:
    """The conversations' threads; used on the agent's event loop."""

    def __init__(self) -> None:
        self._threads: dict[str, Thread] = {}

    def __getitem__(self, conversation: str) -> Thread:
        return self._threads.get(conversation, Thread())

    def restore(self, stored: Mapping[str, Thread]) -> None:
        self._threads = dict(stored)

    def commit(self, turn: Turn, effects: Effects, before: Thread | None = None) -> None:
        """Add a turn's effects to the thread.

        With the thread from `before` the turn, they replace its earlier effects, unless another
        turn has come in between.
        """
        thread = self[turn.conversation]
        if before and thread.turn in {before.turn, turn.id}:
            thread = before
        self._threads[turn.conversation] = committed(thread, turn, effects)


def committed(thread: Thread, turn: Turn, effects: Effects) -> Thread:
    """The thread after a turn. Pure."""
    for made in effects.made:
        thread = replace(thread, machine=made.machine or thread.machine)
        if made.call.tool:
            thread = _begun(thread, turn, made)
        if made.data is not None:
            thread = _ended(thread, made.data)
        if made.data and made.data.get("forgotten"):
            thread = replace(thread, exchanges=tuple(map(_without_facts, thread.exchanges)))
    if effects.is_vague and thread.last.turn == turn.id:
        thread = _with_last(thread, replace(thread.last, is_vague=True))
    thread = _on_its_topic(thread, effects)
    exchanges = [
        replace(each, is_withdrawn=True) if each.data.get("approval") in effects.withdrawn else each
        for each in thread.exchanges
    ]
    return Thread(
        language=turn.language,
        machine=thread.machine,
        exchanges=tuple(exchanges[-_EXCHANGES_KEPT:]),
        question=effects.question,
        is_talking=effects.is_talking,
        shown=thread.shown if effects.shown is None else tuple(effects.shown),
        turn=turn.id,
    )


def _begun(thread: Thread, turn: Turn, made: Made) -> Thread:
    steps, last = [*Plan.of(made.call).steps], thread.last
    if last.turn == turn.id and last.is_change == made.is_change:
        thread = _with_last(thread, replace(last, steps=[*last.steps, *steps]))
    else:
        thread = _followed_by(thread, Exchange(turn.id, steps, made.is_change, made.text))
    before = None if made.call.tool in _ABOUT_ALL else thread.machine
    return replace(thread, machine=steps[-1].arguments.get(machine_key(steps[-1])) or before)


def _ended(thread: Thread, data: Mapping[str, Any]) -> Thread:
    """The thread with the result of its last step."""
    last, machine = thread.last, thread.machine
    *earlier, step = last.steps
    found = found_in(step, data, last.text)
    subject = ("job", job) if (job := job_of(step)) else None
    if named := data.get("subject"):
        subject = kind, name = named[0], named[1]
        if kind in step.arguments:  # the result knows the real name: "samba" is smbd
            step = edited(step, **{kind: name})
    next_steps = _grouped([data["fix"]] if data.get("fix") else data.get("next", ()), step.language)
    needing = [each.arguments.get("machine", "") for each in next_steps]
    if subject and subject[0] == "job":
        machine = None
    elif found is not None:
        machine = found[0] if len(found) == 1 else None
    elif (named or data.get("fix")) and len(needing) == 1 and needing[0]:
        found = tuple(needing[0].split(","))
        machine = None if found[1:] else found[0]
    ended = replace(
        last,
        steps=[*earlier, step],
        data={key: data[key] for key in _KEPT if key in data},
        found=found,
        subject=subject,
        next_steps=next_steps,
        has_result=True,
    )
    return replace(_with_last(thread, ended), machine=machine)


def _without_facts(exchange: Exchange) -> Exchange:
    """Blank the text of an exchange about facts, so that stored threads keep no forgotten words."""
    if any(step.tool not in OF_FACTS for step in exchange.steps):
        return exchange
    steps = [edited(step, text="…") for step in exchange.steps]
    return replace(exchange, text="", steps=steps)


def _on_its_topic(thread: Thread, effects: Effects) -> Thread:
    """Update the thread for a change of topic or an unclear turn.

    An exchange without steps marks the end of a topic. Earlier changes stay, so they can be undone.
    """
    if (effects.changes_topic or effects.unclear) and thread.last.steps:
        thread = _followed_by(thread, Exchange("", []))
    if effects.unclear:
        thread = _with_last(thread, effects.unclear)
    is_about_a_job = effects.unclear and effects.unclear.subject
    is_talk = effects.changes_topic and effects.is_talking
    return replace(thread, machine=None) if is_about_a_job or is_talk else thread


def _followed_by(thread: Thread, exchange: Exchange) -> Thread:
    return replace(thread, exchanges=(*thread.exchanges, exchange))


def _with_last(thread: Thread, exchange: Exchange) -> Thread:
    return replace(thread, exchanges=(*thread.exchanges[:-1], exchange))


def _grouped(calls: Sequence[Mapping[str, Any]], language: str) -> tuple[Match, ...]:
    """One step for all calls that differ only in their machine."""
    steps: dict[str, Match] = {}
    for call in calls:
        step = Match(intent="fix", language=language, **call)
        key = repr(edited(step, machine=None))
        names = [each.arguments.get("machine", "") for each in (steps.get(key, step), step)]
        steps[key] = edited(step, machine=joined(names))
    return tuple(steps.values())
