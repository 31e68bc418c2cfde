"""Reads a turn with templates, the dialogue rules and the classifier, and changes nothing."""

import asyncio
import re
from collections import defaultdict
from collections.abc import AsyncIterator
from dataclasses import dataclass, field, replace

from agent_app.conversation.attached import READ, Attached
from agent_app.conversation.calls import Calls
from agent_app.conversation.code_requests import code_in
from agent_app.conversation.commands import Understood
from agent_app.conversation.decision import Candidate, Source, Topic
from agent_app.conversation.dialogue.choices import call_of, command_of, label_of
from agent_app.conversation.dialogue.gist import Gist
from agent_app.conversation.dialogue.moves import Move
from agent_app.conversation.dialogue.nicknames import is_note
from agent_app.conversation.dialogue.planner import Dialogue
from agent_app.conversation.dialogue.references import HERE
from agent_app.conversation.dialogue.steps import selection_of
from agent_app.conversation.dialogue.thread import Thread
from agent_app.conversation.dialogue.words import has
from agent_app.conversation.misreadings import Misreadings
from agent_app.conversation.turns import Turn
from agent_app.intents.matcher import LONGEST_TEXT
from agent_app.intents.meaning.catalogue import NONE, TALK
from agent_app.intents.meaning.interpreter import SMALL_TALK, Interpretation
from agent_app.intents.normalize import phrase
from agent_app.intents.results import Ambiguity, Match
from agent_app.intents.selections import Site
from agent_app.intents.subjects import has_text_templates
from agent_app.intents.tokens import Kind, values
from agent_app.memory.facts import Memory
from agent_app.sandbox.workspaces import Workspace
from agent_app.tools.arithmetic import expression_in
from agent_app.tools.manual.search import manual
from agent_app.tools.query.question import parse_question
from fleet.base.messages import word_pattern
from fleet.cluster.jobs.deployments import is_musters
from fleet.machines.selection import ALL

_ERROR = re.compile(rf"\b{word_pattern('meaning-error-words')}\b", re.IGNORECASE)
_DICTATION = r"^(?!<interjections>)<noting>( \w+)?(?=: [^?]+$)"
# These intents take a turn literally, so a shortened text does not stand for it.
_LITERAL = frozenset({"named", "remember", "forget"})


@dataclass(frozen=True)
class Readers:
    """The readers of one turn. Only a condition, as in "those with updates", looks at machines."""

    calls: Calls
    memory: Memory
    dialogue: Dialogue
    site: Site
    thread: Thread
    _meanings: dict[str, Interpretation | None] = field(default_factory=dict)

    async def is_exact(self, turn: Turn, understood: Understood) -> bool:
        """Whether a turn answers our question, or a template or a parser has every word."""
        if understood.typed or self.thread.pending or expression_in(turn.text, turn.language):
            return True
        if understood.found and not await self._misreadings(turn).is_loose(understood.found):
            return True
        if code_in(turn.text) or _parsed(turn, self.site):
            return True
        # A model that is told a file's name can choose its own tool for it.
        name = await self._attachment(turn, understood)
        return name is not None and name not in turn.text

    async def read(self, turn: Turn, understood: Understood) -> list[Candidate]:
        """The candidates in the order of trust, up to the first without a doubt."""
        found = []
        async for candidate in self._candidates(turn, understood):
            found.append(self._about_the_subject(turn, candidate))
            if await self._misreadings(turn).is_about_a_memory(candidate):
                found[-1] = replace(candidate, doubt="a memory has the word that it respelt")
            if not found[-1].doubt:
                break
        return found

    async def topic(self, turn: Turn, understood: Understood) -> Topic:
        """How far a turn is talk, or about the fleet."""
        words = await self.calls.model.interpreter()
        tokens = words.tokens(turn.text[:LONGEST_TEXT], self.site)
        if {*values(tokens, Kind.SELECTION, Kind.JOB)} - {ALL}:
            return Topic(names_fleet=True)
        topic = Topic(has_fleet_words=words.is_on_topic(tokens))
        if not (meaning := await self.meaning(turn, understood)):
            return topic
        # Any word fits the package's place in "where is Timbuktu".
        best, second, *_ = (each for each in meaning.ranking if not each.is_guess)
        if best.topic == TALK:
            return replace(topic, talk=best.score - second.score)
        # A model must not pretend to carry out an order that no tool serves.
        is_task = best.intent.name != NONE or words.is_imperative(tokens)
        return replace(topic, task=best.score if is_task else 0.0)

    async def meaning(self, turn: Turn, understood: Understood) -> Interpretation | None:
        """The classifier's reading; None without an embedding model."""
        text = turn.text[:LONGEST_TEXT]
        if text not in self._meanings:
            read = await self.calls.model.interpret(text, self.site, self.thread.machine)
            self._meanings[text] = read and await self._misreadings(turn).reviewed(read, understood)
        return self._meanings[text]

    async def _candidates(self, turn: Turn, understood: Understood) -> AsyncIterator[Candidate]:
        is_short = len(turn.text) <= LONGEST_TEXT
        is_answer = self.thread.pending or self.thread.asked
        is_worded = understood.found and has_text_templates(understood.found.tool)
        if not understood.typed and (code := code_in(turn.text)):
            yield _exactly(turn, "run_code", "code_runner", **code)
        if not understood.typed and (name := await self._attachment(turn, understood)):
            yield _exactly(turn, READ, READ, question=turn.text, name=name)
        if understood.typed or is_worded or (understood.found and not is_short):
            yield Candidate(Source.TEMPLATE, understood.found)
        if not is_answer and (expression := expression_in(turn.text, turn.language)):
            yield _exactly(turn, "calculate", "calculate", expression=expression)
        if is_short:
            async for candidate in self._of_the_sentence(turn, understood):
                yield candidate
        if await _quotes_an_error(turn, await self.meaning(turn, understood) if is_short else None):
            yield _exactly(turn, "manual", "search_manual", question=turn.text)

    async def _attachment(self, turn: Turn, understood: Understood) -> str | None:
        """The attached document that the turn asks about."""
        workspace = Workspace(self.calls.gate.settings, turn.conversation)
        if not (attached := await Attached.of(workspace, self.thread)).written:
            return None
        is_loose = await self._misreadings(turn).is_loose(understood.found)
        found = _parsed(turn, self.site) if is_loose or not understood.found else understood.found
        return await attached.asked_about(turn, found, lambda: self.topic(turn, understood))

    async def _of_the_sentence(
        self, turn: Turn, understood: Understood
    ) -> AsyncIterator[Candidate]:
        """A note, the gist, the whole turn, and last a template that fits only loosely."""
        text, matched, misreadings = turn.text, understood.found, self._misreadings(turn)
        found = _application_form(turn, matched) if await misreadings.is_loose(matched) else matched
        is_approving = understood.waiting and has("^<agreeing>", text)
        # The templates take "when you can" for a time.
        if (found is None or has("<when_free>", text)) and not is_approving:
            if turn.by_operator and (has(_DICTATION, text) or is_note(text, self.site.machines)):
                yield _exactly(turn, "remember", "remember", text=text)
            for gist in await self._gists(turn):
                # Matching notes the language and the machine, so it gets a copy of the thread.
                own = replace(self, thread=replace(self.thread))
                if candidate := await own._of_the_gist(replace(turn, text=gist)):
                    yield replace(candidate, gist=gist)
        if candidate := await self._of_the_whole(turn, understood, found):
            yield candidate
        if matched:
            is_thing = matched.intent == "where" and await misreadings.is_remembered(text)
            is_word = is_thing or await misreadings.is_no_name(matched)
            yield Candidate(Source.TEMPLATE, matched, "a common word as a name" if is_word else "")

    async def _gists(self, turn: Turn) -> list[str]:
        """The turn without its chatter, its nicknames or its typing errors."""
        gist = Gist(await self.calls.model.interpreter(), self.site, turn.language)
        named, _ = await self.dialogue.with_names(turn, self.site)
        texts = dict.fromkeys([*gist.readings(named), gist.respelt(named)])
        return [text for text in texts if phrase(text) != phrase(turn.text)]

    async def _of_the_gist(self, turn: Turn) -> Candidate | None:
        """The most trusted reading of a shortened text, which never approves anything."""
        threads = defaultdict(Thread, {turn.conversation: self.thread})
        understood = await replace(self.calls.commands, threads=threads).understand(replace(turn))
        matched = understood.found
        found = None if await self._misreadings(turn).is_loose(matched) else matched
        if candidate := await self._by_dialogue(turn, understood, found, by_meaning=False):
            return candidate
        if not matched:
            return await self._by_wording(turn, understood, is_whole=False)
        if not (isinstance(found, Match) and found.tool) or found.intent in _LITERAL:
            return None
        if has_text_templates(found.tool):
            return None  # the gist lacks some of the owner's words, or their spelling
        replaced = self.calls.last_approval(turn, understood) if understood.instead else None
        return Candidate(Source.TEMPLATE, found, move=Move(withdraws=replaced))

    async def _of_the_whole(
        self, turn: Turn, understood: Understood, found: Match | Ambiguity | None
    ) -> Candidate | None:
        """The most trusted reading of the turn as it was said."""
        if candidate := await self._by_dialogue(turn, understood, found, by_meaning=not found):
            return candidate
        if found or (await self.calls.commands.asked_again(turn, None, understood.waiting))[0]:
            return Candidate(Source.TEMPLATE, found)
        return await self._by_wording(turn, understood, is_whole=True)

    async def _by_dialogue(
        self,
        turn: Turn,
        understood: Understood,
        found: Match | Ambiguity | None,
        *,
        by_meaning: bool,
    ) -> Candidate | None:
        move = await self.dialogue.move(
            turn, self.thread, found, self.site, understood.waiting, by_meaning=by_meaning
        )
        call = move.plan.as_call() if move and move.plan else None
        if call and not found and self.thread.last.is_change:
            meaning = await self.meaning(turn, understood)
            if meaning and meaning.sure and meaning.sure.intent.name == "outcome":
                return None  # in "did that work?", "that" is the request, and not its service
        return Candidate(Source.DIALOGUE, call, move=move) if move else None

    async def _by_wording(
        self, turn: Turn, understood: Understood, *, is_whole: bool
    ) -> Candidate | None:
        """The reading of the question parser, or else of the classifier."""
        if query := _parsed(turn, self.site):
            return Candidate(Source.PARSER, query)
        if not (meaning := await self.meaning(turn, understood)):
            return None
        best, doubt = meaning.sure or meaning.ranking[0], ""
        call, intent = command_of(turn, best, self.site), best.intent
        needs_every_word = intent.name in {*SMALL_TALK, "troubleshoot", "manual"}
        if not meaning.sure:
            doubt = " ".join([meaning.verdict, *meaning.ignored])
        elif best.missing and understood.is_command:
            doubt = "a value is missing"
        elif not is_whole and (needs_every_word or (intent.is_change and meaning.ignored)):
            doubt = "it needs the whole turn"
        if "machine" in best.missing:
            implied = self.thread.completed(call, self.site.machines, is_change=intent.is_change)
            call = implied or call
        is_asking = best.missing == {"machine"} and HERE in call.arguments.values()
        label = label_of(best, call) if intent.is_change and is_asking else ""
        return Candidate(Source.CLASSIFIER, call, doubt, best.score, label=label)

    def _about_the_subject(self, turn: Turn, candidate: Candidate) -> Candidate:
        """While an application is the subject, a look at "it" is none at all machines."""
        call = candidate.call
        is_it = call and selection_of(call) == [ALL] and has("<things>", turn.text)
        look = self.thread.of_the_job(call) if call and is_it else None
        return replace(candidate, found=look) if look else candidate

    def _misreadings(self, turn: Turn) -> Misreadings:
        return Misreadings(self.calls, self.memory, self.site, turn)


def _exactly(turn: Turn, intent: str, tool: str, **arguments: str) -> Candidate:
    return Candidate(Source.TEMPLATE, call_of(turn, intent, tool, arguments))


async def _quotes_an_error(turn: Turn, meaning: Interpretation | None) -> bool:
    """Whether a turn has an error message that the manual explains."""
    is_likely = meaning is None or "manual" in {each.intent.name for each in meaning.ranking[:2]}
    if not (is_likely and _ERROR.search(turn.text)):
        return False
    return await asyncio.to_thread(lambda: manual().is_quoted(turn.text))


def _application_form(turn: Turn, loose: Match | Ambiguity | None) -> Match | None:
    """Running an unknown job means a new application, unless the sentence is about a job file:
    an agent on the cluster cannot see those.
    """
    if not isinstance(loose, Match) or loose.intent != "deploy_job":
        return None
    if is_musters(loose.arguments["name"]) or re.search(r"(?i)\b(deploy|job\b)", turn.text):
        return None
    return call_of(turn, "run_application", "application_form", {**loose.arguments})


def _parsed(turn: Turn, site: Site) -> Match | None:
    """The query for a question whose every word the parser knows. If no machine is known, the
    query says whether there is none or the API is away; a model would make one up.
    """
    is_readable = len(turn.text) <= LONGEST_TEXT
    query = parse_question(turn.text, site.machines, site.groups) if is_readable else None
    return None if query is None else call_of(turn, "query", "query_fleet", query)
