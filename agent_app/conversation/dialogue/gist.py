"""Finds the request inside chatter: "the kids need it, so install gimp on lab-1, thanks". Pure.

Only interjections and statements are left out, and none that may restrict a change.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from agent_app.conversation.dialogue.clauses import pieces
from agent_app.conversation.dialogue.words import (
    PUNCTUATION,
    form,
    has,
    is_only,
    languages,
    pattern,
    vocabulary,
    without,
)
from agent_app.intents.meaning.interpreter import Interpreter
from agent_app.intents.selections import Site
from agent_app.intents.tokens import Kind, Tokens, unquoted, values
from agent_app.tools.query.question import read_question

_LEAD = r"^(?:(?:<interjections>|<padding>|<corrections>)(?![\w'’-])[\s,.!:]*)+"
_CHATTER = r"^(?:<interjections>(?![\w'’-])[\s,.!:]*)+|(?:[\s,]*\b<tails>)+(?=\W*$)|<fillers>"
_NARROWING = "<plurals>|<several>|<plural_things>|<restrictions>|<undo>|<cancellations>|<doubts>"
_PROGRAMS = (Kind.SOFTWARE, Kind.JOB)
_VALUES = (*_PROGRAMS, Kind.SELECTION, Kind.EXCLUSION, Kind.PATH, Kind.COMMAND, Kind.MODEL)
_SHORTEST_ASIDE, _LONGEST_GRUNT = 3, 3


def is_statement(text: str) -> bool:
    """Whether a clause states something, and is neither a question nor a request."""
    body = without(_LEAD, text)
    is_request = has("^(?:<question_words>|<imperatives>)", body) or has("<requests>", text)
    is_long = len(re.split(r"[\s'’]+", body)) >= _SHORTEST_ASIDE
    return is_long and not is_request and has("^<declaratives>", body)


@dataclass(frozen=True)
class Clause:
    """A clause without interjections. Its `body` also lacks a leading "sorry" or "could you"."""

    text: str
    body: str
    tokens: Tokens
    joint: str

    @property
    def is_question(self) -> bool:
        return has("^<question_words>", self.body) and not has("<requests>", self.text)

    @property
    def is_statement(self) -> bool:
        return is_statement(self.text)


@dataclass(frozen=True)
class Gist:
    """Shortens turns."""

    words: Interpreter
    site: Site
    language: str

    @property
    def _code(self) -> str:
        """Only the turn's language tells chatter: "also" and "um" are words of the other one."""
        return languages(self.language)[0]

    def readings(self, text: str) -> Iterator[str]:
        """Shorter ways to say the same, the most complete first."""
        parts = self.clauses(text)
        if not any(values(p.tokens, *_VALUES) for p in parts):  # "forget it, I'll do it tomorrow"
            rest = [p.body for p in parts if p.body and not self.is_aside(p)]
            if rest and all(is_only("<cancellations>", each) for each in rest):
                yield rest[0]
        if core := self._core(parts):
            yield core
        if parts:
            yield _joined(parts)
        if question := self._embedded(text):
            yield question

    def respelt(self, text: str) -> str:
        for token in reversed(self.words.tokens(text, self.site)):
            is_new = token.kind is Kind.WORD and token.value not in vocabulary()
            if is_new and (word := self.words.respelt(token.value)) != token.value:
                text = text[: token.start] + word + text[token.end :]
        return text

    def _embedded(self, text: str) -> str | None:
        """The question after a preface that names nothing: "do you happen to know who is on …"."""
        starts = pattern("(?:(?<=, )|(?!<identities>\\b|<having>\\b))<question_words>", self._code)
        at = hit.start() if (hit := starts.search(unquoted(text), 1)) else 0
        preface, tokens = text[:at], self.words.tokens(text[:at], self.site)
        is_about = values(tokens, *_VALUES) or self.words.names_a_change(tokens)
        is_about = is_about or read_question(preface, ()).arguments or has(_NARROWING, preface)
        return None if is_about or len(preface.split()) < _SHORTEST_ASIDE else text[at:]

    def clauses(self, text: str) -> list[Clause]:
        parts = []
        for piece in pieces(text, before="<clause_starts>"):
            said = without(_CHATTER, piece, self._code)
            body = without(_LEAD, said)
            if said:
                joint = piece[len(piece.rstrip(PUNCTUATION)) :]
                parts.append(Clause(said, body, self.words.tokens(body, self.site), joint))
        return parts

    def _core(self, parts: Sequence[Clause]) -> str | None:
        """The clauses that ask for something, with what the others say they are about."""
        asking = [p for p in parts if p.body and not self.is_aside(p)]
        # A clause without any value or request is chatter, beside a question or before an order.
        if any(p.is_question for p in asking):
            asking = [p for p in asking if p.is_question or not self._is_idle(p)]
        elif asking[1:] and self._is_idle(asking[0]) and self.words.has_verb(asking[1].tokens):
            is_named = values(asking[1].tokens, Kind.SELECTION, Kind.JOB)
            is_named = is_named or len(asking[0].body) <= _LONGEST_GRUNT
            if is_named and not self.words.has_reservation(asking[0].tokens):
                del asking[0]
        # The complaint before "what is going on?" is the question.
        if not asking or has("<puzzled>", asking[-1].body):
            return None
        is_question = asking[0].is_question and not asking[1:]
        asides = [p for p in parts if p.body and p not in asking]
        if not asides or any(has("<hearsay>", p.body) and not is_question for p in asides):
            return None
        first, said = parts.index(asking[0]), [t for p in asking for t in p.tokens]
        named = values(tuple(said), Kind.SELECTION, Kind.EXCLUSION)
        is_broad = any(name not in self.site.machines for name in named) or any(
            has("(?!<nouns>\\b)<plurals>|<several>|<quantifiers>", p.body) for p in asking
        )
        if not is_question and any(
            self._may_restrict(p, is_after=parts.index(p) > first, is_broad=is_broad)
            or (values(p.tokens, Kind.TIME) and has("<order>", _joined(asking)))
            for p in asides
        ):
            return None
        kept = [p for p in parts if p not in asides]
        core = _joined(asking if is_question else kept)
        if not is_question and any(has("^<objections>", p.text) for p in asides):
            core = f"{form('instead', self.language)}, {core}"
        return self._about(core, tuple(said), asides)

    def is_aside(self, part: Clause) -> bool:
        is_value = has("<named>|<additions>", part.body) or self._is_wish(part)
        return part.is_statement and not is_value and not self.words.is_command(part.tokens)

    def _is_idle(self, part: Clause) -> bool:
        is_request = has(
            "^<imperatives>|<requests>|<wishes>|<restrictions>|<rejections>", part.text
        )
        is_plain = all(token.kind is Kind.WORD for token in part.tokens)
        is_topic = self.words.names_a_change(part.tokens) or read_question(part.body, ()).arguments
        return is_plain and not (is_request or is_topic or has("^<repeats>", part.text))

    def _is_wish(self, part: Clause) -> bool:
        """Whether a statement is a request too: "it needs a reboot", "I'd like to know …"."""
        is_about = values(part.tokens, *_VALUES) or self.words.names_a_change(part.tokens)
        return has("<inquiries>", part.body) or bool(is_about and has("<wishes>", part.body))

    def _may_restrict(self, aside: Clause, *, is_after: bool, is_broad: bool) -> bool:
        """After a request for several machines, any remark may be an exception."""
        if has("<restrictions>|<doubts>|<cancellations>$", without("<not_working>", aside.body)):
            return True
        if is_broad and (is_after or has("<nouns>|<logins>|<using>", aside.body)):
            return True
        is_timed = values(aside.tokens, Kind.TIME, Kind.NUMBER) and (
            is_after or has("<things>", aside.body)
        )
        return bool(is_timed) and not (has("<needs>", aside.body) and not has("^<we>", aside.body))

    def _about(self, core: str, said: Tokens, asides: Sequence[Clause]) -> str | None:
        """Put in the machine and program that only the asides name; None if that is unclear."""
        own = values(said, *_VALUES)
        new = {t.value: t for p in asides for t in p.tokens if t.kind in _VALUES}
        new = tuple(token for value, token in new.items() if value not in own)
        machines, programs = values(new, Kind.SELECTION), values(new, *_PROGRAMS)
        if len(new) != len(machines + programs) or machines[1:] or programs[1:]:
            return None
        person = asides[0].body.split()[0].lower()
        if person.isalpha() and not (new or self.words.knows(person)):  # "Ben left: his account"
            user = form("user", self.language, person)
            core = pattern("<personal> <blanks>").sub(user, core)
        it = pattern("<things>|<personal>").search(unquoted(core))
        if machines and (values(said, Kind.SELECTION) or machines[0] not in self.site.machines):
            return None
        if programs:
            if not it or values(said, *_PROGRAMS):
                return None
            core, it = core[: it.start()] + programs[0] + core[it.end() :], None
        if not machines:
            return core
        if it and not values(said, *_PROGRAMS):
            is_subject = any(machines[0] in values(p.tokens[:2], Kind.SELECTION) for p in asides)
            return core[: it.start()] + machines[0] + core[it.end() :] if is_subject else None
        place = form("on", self.language, machines[0])
        return f"{without('<there>', core)} {place}"


def _joined(parts: Sequence[Clause]) -> str:
    text = "".join(part.text + (part.joint or " ") for part in parts)
    return without("^<consequences>", text) + ("?" if "?" in parts[-1].joint else "")
