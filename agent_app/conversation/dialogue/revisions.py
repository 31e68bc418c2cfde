"""Reads a freely worded follow-up by its meaning, and says it in the words that `Mover` knows.

The classifier finds the act, and the tagger the new values. A change is proposed only if the act is
clear and the turn has no reservation; otherwise it is offered as a choice.
"""

import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace

from agent_app.conversation.dialogue.clauses import pieces
from agent_app.conversation.dialogue.moves import Move, Mover, is_go_ahead
from agent_app.conversation.dialogue.steps import terms
from agent_app.conversation.dialogue.thread import Question
from agent_app.conversation.dialogue.words import form, has, without
from agent_app.conversation.meaning_model import Act
from agent_app.intents.meaning.interpreter import SMALL_TALK
from agent_app.intents.results import Match
from agent_app.intents.tokens import Kind, Token, Tokens, values
from agent_app.tools.query.question import parse_question
from fleet.machines.selection import ALL

# Chosen on tests/data/meaning/development-follow-ups.yaml.
_LIKELY, _SURE = 0.35, 0.45
_MOST_PARTS = 5
_NAMED = frozenset({"user", "group", "name", "zone", "package", "service"})
_UNSURE = "<restrictions>|<doubts>|<hearsay>"


@dataclass(frozen=True)
class _Part:
    """A clause, or the whole turn, with its score for each act."""

    text: str
    tokens: Tokens
    scores: Mapping[str, float]

    def score(self, *acts: Act) -> float:
        """The acts' joint score; 0 if another act is likelier."""
        own = sum(max(self.scores[act], 0) for act in acts)
        return own if all(own > v for act, v in self.scores.items() if act not in acts) else 0

    @property
    def is_question(self) -> bool:
        body = without("^(?:(?:<interjections>|<repeats>)\\b\\W*)+", self.text)
        return has("^<question_words>", body) and not has("<requests>", self.text)


@dataclass(frozen=True)
class Reviser:
    """Reads one turn for which the word classes found no move."""

    mover: Mover
    text: str
    pending: Question | None

    @property
    def _steps(self) -> Sequence[Match]:
        source = self.pending or self.mover.last
        return source.steps if source else ()

    async def move(self) -> Move | None:
        reader, texts = self.mover.reader, pieces(self.text)
        if not self._steps or len(texts) > _MOST_PARTS or is_go_ahead(self.text):
            return None
        if parse_question(self.text, reader.site.machines, reader.site.groups) is not None:
            return None
        texts = [*dict.fromkeys(without("<after_all>", each) for each in (self.text, *texts))]
        tokens = [self._tokens(text) for text in texts]
        scores = await reader.model.acts([*map(self._masked, tokens)])
        if scores is None:
            return None
        parts = [*map(_Part, texts, tokens, scores, strict=True)]
        old = _terms(self._steps) | {ALL}
        new = tuple(t for t in parts[0].tokens if _is_value(t) and not {*terms(t.value)} <= old)
        if self.pending:
            return await self._answer(parts, new)
        if not reader.is_change(self._steps[-1]):
            return await self._compared(parts, new) or await self._undone(parts)
        return (
            await self._narrowed(parts)
            or await self._changed(parts, new)
            or await self._withdrawn(parts, new)
            or await self._undone(parts)
        )

    def _tokens(self, text: str) -> Tokens:
        """The tokens, with an unknown word as a name if it is introduced as one."""
        reader = self.mover.reader
        subjects = [each for step in self._steps for each in reader.abilities.subjects(step)]
        names = [each.value for each in subjects if each.kind in _NAMED]

        def is_name(token: Token) -> bool:
            if token.kind is not Kind.WORD or reader.words.knows(token.value):
                return False
            ends_clause = has(r"^\W*(?:<tails>|<corrections>|<padding>|$)", text[token.end :])
            ends_clause |= not text[token.end :].strip(" .!?") or text[token.end] == ","
            is_introduced = has("<introducers>$", text[: token.start].rstrip(" :\"'“„"))
            return bool(names) and ends_clause and (is_introduced or "/" in token.value)

        tokens = reader.words.tokens(text, reader.site)
        return tuple(replace(t, kind=Kind.NAME) if is_name(t) else t for t in tokens)

    def _masked(self, tokens: Tokens) -> str:
        shown = {Kind.TIME: "tonight", Kind.EXCLUSION: "except host"}
        words = [Token(Kind.WORD, t.raw, shown[t.kind]) if t.kind in shown else t for t in tokens]
        text = self.mover.reader.words.masked(tuple(words))
        text = re.sub(r" s\b", "s", text)  # the examples have no apostrophes
        return re.sub(r"\btonight( tonight)+", "tonight", text) or "ok"

    async def _answer(self, parts: Sequence[_Part], new: Tokens) -> Move | None:
        """Take the value that was asked for out of a longer answer."""
        if not new:
            is_dropped = _best(parts, Act.WITHDRAW) >= _SURE
            return Move(text=self.mover.turn.translate("command-dropped")) if is_dropped else None
        about = _holding(parts, new)
        if any(part.is_question for part in parts) or self._has_other_verb(parts[0]):
            return None
        if has("<restrictions>|<negators>|<rejections>|<hearsay>", self.text):
            return None
        is_sure = _best(about, Act.INSTEAD) >= _LIKELY and not about[2:]
        if not is_sure and await self._is_own_request():
            return None
        return await self._said("{}", new, is_sure=is_sure)

    async def _compared(self, parts: Sequence[_Part], new: Tokens) -> Move | None:
        """Ask the last question about another machine, package or job."""
        new = tuple(token for token in new if token.kind not in {Kind.NUMBER, Kind.TIME})
        score = _best(_holding(parts, new), Act.COMPARE, Act.INSTEAD, Act.ALSO)
        if not new or score < _SURE or self._has_other_verb(parts[0]):
            return None
        return None if await self._is_own_request() else await self._said(self._form("too"), new)

    async def _narrowed(self, parts: Sequence[_Part]) -> Move | None:
        """Take machines out of the request that waits."""
        mover = self.mover
        kinds = {Kind.SELECTION, Kind.EXCLUSION}
        named = tuple(replace(t, raw=t.value) for t in parts[0].tokens if t.kind in kinds)
        if not (mover.approval and mover.last and len(named) == 1):
            return None
        is_among = {*terms(named[0].value)} < {*mover.context.scope(mover.last)}
        score = _best(parts, Act.WITHOUT, Act.WITHDRAW)
        score += named[0].kind is Kind.EXCLUSION
        if not is_among or score < _LIKELY or _best(_holding(parts, named), Act.INSTEAD) > score:
            return None
        return await self._said(self._form("not"), named, is_sure=score >= _SURE)

    async def _changed(self, parts: Sequence[_Part], new: Tokens) -> Move | None:
        """Replace values of the last change, or repeat it with others."""
        about = _holding(parts, new)
        if not new or self._has_other_verb(parts[0]) or any(part.is_question for part in parts):
            return None
        if has("<negators>|<negations> \\w|<hearsay>", without("<reminders>", about[-1].text)):
            return None
        instead, also = _best(about, Act.INSTEAD), _best(about, Act.ALSO)
        if max(instead, also) < _LIKELY or await self._is_own_request():
            return None
        is_wish = has("<wishes>|<requests>|<replacing>|<reminders>", self.text)
        is_sure = max(instead, also) >= _SURE and not has("<doubts>|<conditionals>", self.text)
        is_sure &= not about[2:]  # a value in a second clause may belong to the reason
        if also > instead or has("<additions>", about[-1].text):
            is_sure &= is_wish and not self.mover.reader.words.has_reservation(about[-1].tokens)
            return await self._said(self._form("too"), new, is_sure=is_sure)
        is_sure &= has("<replacing>", self.text) or bool(self.mover.approval)
        return await self._said(f"{{}} {self._form('instead')}", new, is_sure=is_sure)

    async def _withdrawn(self, parts: Sequence[_Part], new: Tokens) -> Move | None:
        """Withdraw the request that waits, if the turn takes it back or objects to it."""
        approval, is_elsewhere = self.mover.approval, values(new, Kind.SELECTION, Kind.SOFTWARE)
        if approval is None or _best(parts, Act.KEEP) >= _SURE or parts[-1].is_question:
            return None
        is_dropped = parts[0].score(Act.WITHDRAW) >= _LIKELY
        is_dropped |= _best(parts, Act.WITHDRAW, Act.UNDO, Act.WITHOUT) >= _SURE
        if is_dropped and not is_elsewhere:
            return Move(withdraws=approval)
        is_objection = _best(parts, Act.INSTEAD) >= _SURE and not has("<additions>", self.text)
        if not is_objection or await self._is_own_request():
            return None
        return Move(text=self.mover.turn.translate("dialogue-instead"), withdraws=approval)

    async def _undone(self, parts: Sequence[_Part]) -> Move | None:
        """Undo the last change, if the turn names nothing else."""
        mover = self.mover
        change = next((each for each in mover.context.exchanges if each.is_change), None)
        if change is None or (change is not mover.last and not has("<undo>", self.text)):
            return None
        named = {term for t in parts[0].tokens if _is_value(t) for term in terms(t.value)}
        machines = named & {*mover.reader.site.machines}
        is_partial = machines and machines != {*mover.context.scope(change)}
        if is_partial or named - machines - _terms(change.steps) - {ALL}:
            return None
        asking = max(parts[1:] or parts, key=lambda part: part.score(Act.UNDO))
        if asking.score(Act.UNDO) < _LIKELY or _best(parts, Act.KEEP) >= _SURE:
            return None
        if asking.is_question or has("<negations> \\w", without("<needs>", asking.text)):
            return None
        is_sure = asking.score(Act.UNDO) >= _SURE
        is_sure &= not has(_UNSURE, without("(?:<earlier>|<before>)$", asking.text))
        is_sure &= not has("<conditionals>|<hearsay>", self.text)
        is_sure &= not mover.reader.words.has_reservation(asking.tokens[:2])
        return await self._said(self._form("undo"), (), is_sure=is_sure)

    async def _said(self, wording: str, new: Tokens, *, is_sure: bool = True) -> Move | None:
        """The move for the short wording with these values."""
        said = " ".join(token.raw for token in new)
        move = await self.mover.move(wording.format(said), self.pending)
        is_change = move and move.plan and any(map(self.mover.reader.is_change, move.plan.steps))
        return replace(move, is_guess=True) if move and is_change and not is_sure else move

    async def _is_own_request(self) -> bool:
        """Whether the turn is clear by itself. Any remark on a machine resembles a complaint."""
        reader = self.mover.reader
        meaning = await reader.model.interpret(self.text, reader.site)
        if meaning is None or not (best := meaning.sure) or meaning.ignored:
            return False
        if best.intent.name == "troubleshoot":
            return has("<why>|<puzzled>", self.text)
        return not best.missing and best.intent.name not in {*SMALL_TALK, "query"}

    def _has_other_verb(self, part: _Part) -> bool:
        """Whether a word asks for another change than the last request's."""
        words, tools = self.mover.reader.words, {step.tool for step in self._steps}
        verbs = [t for t in part.tokens if not has("<light_verbs>", t.value)]
        found = [words.changes_named(token) for token in verbs]
        return any(named and named.isdisjoint(tools) for named in found)

    def _form(self, name: str) -> str:
        return form(name, self.mover.turn.language, "{}")


def _best(parts: Collection[_Part], *acts: Act) -> float:
    return max((part.score(*acts) for part in parts), default=0)


def _holding(parts: Sequence[_Part], tokens: Tokens) -> list[_Part]:
    """The whole turn, and then its clauses that have one of these tokens."""
    wanted = {token.value for token in tokens}
    return [parts[0], *(p for p in parts[1:] if wanted & {token.value for token in p.tokens})]


def _is_value(token: Token) -> bool:
    return token.kind not in {Kind.WORD, Kind.COMMA}


def _terms(steps: Sequence[Match]) -> set[str]:
    return {term.lower() for step in steps for v in step.arguments.values() for term in terms(v)}
