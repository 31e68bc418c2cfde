"""A turn's text, and all that the readers and checks know about it. Each part is found once."""

from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property, wraps
from typing import Any, NamedTuple

from agent_app.approvals.gate import Gate
from agent_app.approvals.queue import ApprovalQueue
from agent_app.conversation.dialogue.choices import call_of
from agent_app.conversation.dialogue.gist import Clause, Gist
from agent_app.conversation.dialogue.nicknames import with_names
from agent_app.conversation.dialogue.planner import Dialogue, Nicknames
from agent_app.conversation.dialogue.thread import Question, Thread
from agent_app.conversation.meaning_model import MeaningModel
from agent_app.conversation.turns import Turn
from agent_app.household.reader import Household
from agent_app.intents.matcher import LONGEST_TEXT, Matcher
from agent_app.intents.meaning.interpreter import Interpretation, Interpreter
from agent_app.intents.results import Ambiguity, Match
from agent_app.intents.selections import Site
from agent_app.intents.tokens import Tokens, clean
from agent_app.memory.facts import Memory
from agent_app.records import Approval, Message
from agent_app.tools.drawer.store import Drawer
from agent_app.tools.query.question import parse_question
from agent_app.tools.recollection import Recollection
from fleet.health.conditions import Status


@dataclass(frozen=True)
class Sources:
    """What the pipeline consults.

    `told` returns the agent's last answer in a conversation and its notices since, newest first.
    `status` returns the fleet's conditions in a language.
    """

    matcher: Matcher
    model: MeaningModel
    household: Household
    memory: Memory
    recollection: Recollection
    drawer: Drawer
    gate: Gate
    approval_queue: ApprovalQueue
    dialogue: Dialogue
    site: Callable[[], Awaitable[Site]]
    told: Callable[[str], Awaitable[Sequence[Message]]]
    status: Callable[[str], Awaitable[Status]]
    model_answers: Callable[[], bool]


class Named(NamedTuple):
    """A text with nicknames replaced by machine names, in two versions.

    `single` replaces only nicknames of single machines, and `every` replaces all of them.
    """

    single: str
    every: str


def once[T](find: Callable[[Sentence], Awaitable[T]]) -> Callable[..., Awaitable[T]]:
    """Keep a function's result with the sentence."""

    @wraps(find)
    async def known(sentence: Sentence) -> T:
        if find not in sentence.parts:
            sentence.parts[find] = await find(sentence)
        return sentence.parts[find]

    return known


@dataclass(frozen=True)
class Sentence:
    """A parsed turn, or a variant of it. An exact command never waits for the awaitable parts.

    `thread` is the conversation before the turn, and `waiting` are the approvals that the speaker
    may decide on, oldest first. `command` is what the templates have matched, and `instead` says
    whether it replaces the last request. `typed` is the approval whose challenge is the text.
    """

    turn: Turn
    thread: Thread
    site: Site
    waiting: Sequence[Approval]
    sources: Sources
    command: Match | Ambiguity | None = None
    instead: bool = False
    typed: Approval | None = None
    is_variant: bool = False
    parts: dict[object, Any] = field(default_factory=dict, repr=False)

    @property
    def text(self) -> str:
        return self.turn.text

    @property
    def language(self) -> str:
        return self.turn.language

    @property
    def is_short(self) -> bool:
        """Whether it is short enough for the readers of free wording."""
        return len(self.text) <= LONGEST_TEXT

    @property
    def is_command(self) -> bool:
        return self.typed is not None or self.command is not None

    @property
    def intent(self) -> str | None:
        return self.command.intent if self.command else None

    @property
    def last_approval(self) -> Approval | None:
        """The approval of the conversation's last request, if it still waits."""
        asked = self.thread.last.data.get("approval")
        return next((each for each in self.waiting if each.id == asked), None)

    @cached_property
    def query(self) -> Match | None:
        """The fleet query for a question, if the parser knows all of its words.

        If no machine is known, the query reports whether there are none or the API is unreachable.
        A model would invent a machine.
        """
        site = self.site
        query = parse_question(self.text, site.machines, site.groups) if self.is_short else None
        return None if query is None else self.call("query", "query_fleet", **query)

    async def words(self) -> Interpreter:
        return await self.sources.model.interpreter()

    @once
    async def tokens(self) -> Tokens:
        return (await self.words()).tokens(self.text[:LONGEST_TEXT], self.site)

    async def gist(self) -> Gist:
        return Gist(await self.words(), self.site, self.language)

    @once
    async def nicknames(self) -> Nicknames:
        return await self.sources.dialogue.nicknames_in(self.turn, self.site)

    @once
    async def named(self) -> Named:
        said, found = clean(self.text), await self.nicknames()
        single = [each for each in found if not each[1].names[1:]]
        return Named(with_names(said, single)[0], with_names(said, found)[0])

    @once
    async def clauses(self) -> Sequence[Clause]:
        """The clauses that say something, with machines' names and without typing errors."""
        gist = await self.gist()
        return [c for c in gist.clauses(gist.respelt((await self.named()).every)) if c.body]

    @once
    async def classified(self) -> Interpretation | None:
        """The classifier's reading, before any check; None without an embedding model."""
        model = self.sources.model
        return await model.interpret(self.text[:LONGEST_TEXT], self.site, self.thread.machine)

    def call(self, intent: str, tool: str | None, /, **arguments: Any) -> Match:
        return call_of(self.turn, intent, tool, arguments)

    def answering(self, question: Question) -> Sentence:
        """A copy of the sentence in which `question` is the open question."""
        return replace(self, thread=replace(self.thread, question=question))
