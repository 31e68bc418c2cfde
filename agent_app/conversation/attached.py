"""Decides whether a turn is about a file that is attached to the conversation."""

import asyncio
import re
from collections.abc import Awaitable, Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from itertools import dropwhile, pairwise

from agent_app.conversation.decision import Topic
from agent_app.conversation.dialogue.thread import Thread
from agent_app.conversation.turns import Turn
from agent_app.documents.reading import is_document, read_document
from agent_app.errors import ToolRefused
from agent_app.intents.results import Ambiguity, Match
from agent_app.sandbox.workspaces import Workspace
from agent_app.tools.attachments.passages import keywords, share_found, words_of
from agent_app.tools.attachments.values import has_kind
from agent_app.tools.drawer.words import read_question, searchable
from fleet.base.messages import fold

READ = "read_attachment"
_LONGEST_QUESTION = 2_000
# For so long after a file was attached or read, a question need not mention it.
_RECENT_SECONDS = 30 * 60
_LEAST_SHARE = 0.5
# "Who", "where" and "how many" may ask what a picture shows.
_ALSO_SEEN = frozenset({"person", "place", "count"})


@dataclass(frozen=True)
class Attached:
    """A conversation's files. `written` has their times, newest first."""

    workspace: Workspace
    written: Mapping[str, float]
    thread: Thread

    @classmethod
    async def of(cls, workspace: Workspace, thread: Thread) -> Attached:
        return cls(workspace, await asyncio.to_thread(workspace.written), thread)

    async def asked_about(
        self, turn: Turn, found: Match | Ambiguity | None, topic_of: Callable[[], Awaitable[Topic]]
    ) -> str | None:
        """The document that a turn is about. `found` is the command that a template reads in it."""
        if not (self.written and turn.by_operator) or len(turn.text) > _LONGEST_QUESTION:
            return None
        tool = found.tool if found else "recall"
        if tool == "recall" and (name := await self._photographed(turn, topic_of)):
            return name
        if name := self._named_in(turn.text):
            is_free = tool in {READ, "recall", "read_file", "search_manual"}
            return name if is_free and not (await topic_of()).names_fleet else None
        is_open = tool == "recall" or (tool == READ and not (found and found.arguments))
        return await self._implied_by(turn, topic_of) if is_open else None

    async def _photographed(
        self, turn: Turn, topic_of: Callable[[], Awaitable[Topic]]
    ) -> str | None:
        """The picture, named or just attached, whose text has what a question asks for."""
        said, (newest, since) = fold(turn.text), next(iter(self.written.items()))
        name = next((each for each in self.written if fold(each) in said), None)
        is_recent = turn.said_at.timestamp() - since <= _RECENT_SECONDS
        name = name or (newest if is_recent else None)
        if name is None or is_document(name) or not _asks(rest := said.replace(fold(name), " ")):
            return None
        asked = read_question(rest)
        kinds = [each for each in asked.kinds if each not in _ALSO_SEEN]
        if not (kinds or asked.has("letter")) or (await topic_of()).names_fleet:
            return None
        with suppress(ToolRefused):  # it is no picture of a text
            text = "\n".join((await read_document(self.workspace, name)).pages)
            words = searchable(text)
            known = [bool(each.found_in(words)) for each in asked.subjects]
            has_value = not kinds or any(has_kind(each, text) for each in kinds)
            return name if has_value and sum(known) >= _LEAST_SHARE * len(known) else None
        return None

    def _named_in(self, text: str) -> str | None:
        """The document that a question, or a request to read, calls by its name."""
        said = fold(text)
        for name in sorted(filter(is_document, self.written), key=len, reverse=True):
            rest, count = re.subn(rf"(?<![\w/.-]){re.escape(fold(name))}(?![\w/-])", " ", said)
            if count and "." in name and (_asks(rest) or not keywords(rest, name)):
                return name
        return None

    async def _implied_by(self, turn: Turn, topic_of: Callable[[], Awaitable[Topic]]) -> str | None:
        """The document that a question means without its name: "the letter", "by when?"."""
        name, since = self._in_focus()
        if name is None or not _asks(turn.text) or (topic := await topic_of()).names_fleet:
            return None
        words = _words(turn.text)
        definite = [b for a, b in pairwise(words) if a in words_of("definite")]
        stems = {fold(n.rpartition(".")[0]): n for n in reversed([*self.written]) if is_document(n)}
        is_recent = turn.said_at.timestamp() - since <= _RECENT_SECONDS
        if is_recent or not topic.has_fleet_words:
            if called := next((stems[word] for word in definite if word in stems), None):
                return called
            if words_of("files").intersection(definite):
                return name
        if not is_recent or max(self.written.values()) > since:  # or a picture has followed
            return None
        asked, is_next = keywords(turn.text, name), self._is_next(since)
        is_unread = since == self.written[name]
        leans = is_unread or len(asked) <= 1 or not words_of("pointing").isdisjoint(words)
        if is_next and leans and not (topic.stands_alone or topic.has_fleet_words):
            return name
        try:
            document = await read_document(self.workspace, name)
        except ToolRefused:  # the tool says why, in place of a model's guess
            is_meant = is_next and is_unread and not topic.has_fleet_words
        else:
            sought = [word for word in asked if not word.isdigit()]
            share = await asyncio.to_thread(share_found, sought, document)
            is_meant = (is_next and share == 1) if topic.has_fleet_words else share > _LEAST_SHARE
        return name if is_meant else None

    def _in_focus(self) -> tuple[str | None, float]:
        """The document that was attached or read last, and when."""
        events = [(at, name) for name, at in self.written.items() if is_document(name)]
        for each in self.thread.exchanges:
            names = (step.arguments.get("name") for step in each.steps if step.tool == READ)
            newest = max(events, default=(0, None))[1]
            events += [
                (each.at.timestamp(), n or newest) for n in names if (n or newest) in self.written
            ]
        at, name = max(events, default=(0.0, None))
        return name, at

    def _is_next(self, since: float) -> bool:
        """Whether no other request has come in between."""
        return not self.thread.exchanges or self.thread.last.at.timestamp() <= since


def _asks(text: str) -> bool:
    """Whether a text is a question or a request to read. Speech may lack the question mark."""
    first = next(dropwhile(words_of("openings").__contains__, _words(text)), "")
    return "?" in text or first in words_of("asking", "orders")


def _words(text: str) -> list[str]:
    return re.findall(r"\w+", fold(text))
