"""Reads a turn with templates, the dialogue rules and the classifier, and changes nothing."""

import asyncio
import re
from collections import defaultdict
from collections.abc import AsyncIterator, Sequence
from dataclasses import dataclass, field, replace

from agent_app.conversation.calls import Calls
from agent_app.conversation.checks import has_rival
from agent_app.conversation.choices import call_of, command_of, label_of, subjects_of
from agent_app.conversation.commands import Understood
from agent_app.conversation.decision import (
    Candidate,
    Source,
    Topic,
)
from agent_app.conversation.dialogue.gist import Gist, is_statement
from agent_app.conversation.dialogue.moves import Move
from agent_app.conversation.dialogue.nicknames import is_note
from agent_app.conversation.dialogue.planner import Dialogue
from agent_app.conversation.dialogue.references import HERE
from agent_app.conversation.dialogue.steps import selection_of
from agent_app.conversation.dialogue.words import has, pattern
from agent_app.conversation.meaning_model import MeaningModel
from agent_app.conversation.thread import Thread
from agent_app.conversation.turns import Turn
from agent_app.intents.matcher import LONGEST_TEXT
from agent_app.intents.meaning.binding import Binding
from agent_app.intents.meaning.catalogue import NONE, TALK
from agent_app.intents.meaning.interpreter import SMALL_TALK, Interpretation, Interpreter, Verdict
from agent_app.intents.meaning.sentence import Kind, Site, values
from agent_app.intents.normalize import phrase
from agent_app.intents.results import Ambiguity, Match
from agent_app.memory.facts import Memory
from agent_app.tools.arithmetic import expression_in
from agent_app.tools.manual.search import manual
from agent_app.tools.query.question import parse_question, read_question
from catalogue.entries import is_like_ssh
from fleet.cluster.deployments import is_musters
from fleet.messages import fold, word_pattern
from fleet.selection import ALL

# The score from which a reading needs no support from the parsers.
_CLEAR = 0.5
# Below the first score, a reading is a guess. From the second, an example says the same.
_LIKELY, _TYPICAL = 0.3, 0.75
_ERROR = re.compile(rf"\b{word_pattern('meaning-error-words')}\b", re.IGNORECASE)
_COMPLAINT = re.compile(rf"\b{word_pattern('meaning-complaint-words')}\b", re.IGNORECASE)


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
        if understood.found and not await self._is_loose(turn, understood.found):
            return True
        return _parsed(turn, self.site) is not None

    async def read(self, turn: Turn, understood: Understood) -> list[Candidate]:
        """The candidates in the order of trust, up to the first without a doubt."""
        found = []
        async for candidate in self._candidates(turn, understood):
            found.append(self._about_the_subject(turn, candidate))
            if await self._is_about_a_memory(turn, candidate):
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
        topic = Topic(
            has_fleet_words=words.is_on_topic(tokens), is_statement=is_statement(turn.text)
        )
        if not (meaning := await self.meaning(turn, understood)):
            return topic
        # Any word fits the package's place in "where is Timbuktu".
        best, second, *_ = (each for each in meaning.ranking if not each.is_guess)
        if best.topic == TALK:
            return replace(topic, talk=best.score - second.score)
        # A model must not pretend to carry out an order that no tool serves.
        is_task = best.intent.name != NONE or words.is_imperative(tokens)
        return replace(topic, task=best.score * is_task)

    async def meaning(self, turn: Turn, understood: Understood) -> Interpretation | None:
        """The classifier's reading, which is not sure if it leaves out a word of the request."""
        text, model = turn.text[:LONGEST_TEXT], self.calls.model
        if text not in self._meanings:
            meaning = await model.interpret(text, self.site, self.thread.machine)
            if meaning and (best := meaning.sure):
                ignored = tuple(await _left_out(best, meaning.ignored, model, self.site))
                if ignored or await self._is_vague(turn, understood, best, self.site):
                    meaning = replace(meaning, verdict=Verdict.UNSURE, sure=None, ignored=ignored)
            self._meanings[text] = meaning
        return self._meanings[text]

    async def _candidates(self, turn: Turn, understood: Understood) -> AsyncIterator[Candidate]:
        text, matched, meaning = turn.text, understood.found, None
        if understood.typed or (matched and len(text) > LONGEST_TEXT):
            yield Candidate(Source.TEMPLATE, matched)
        if not (self.thread.pending or self.thread.asked) and (
            expression := expression_in(text, turn.language)
        ):
            call = call_of(turn, "calculate", "calculate", {"expression": expression})
            yield Candidate(Source.TEMPLATE, call)
        if len(text) <= LONGEST_TEXT:
            is_loose = await self._is_loose(turn, matched)
            found = _application_form(turn, matched) if is_loose else matched
            is_approving = understood.waiting and has("^<agreeing>", text)
            # The templates take "when you can" for a time.
            if (found is None or has("<when_free>", text)) and not is_approving:
                async for candidate in self._of_the_gist(turn):
                    yield candidate
            if candidate := await self._first(turn, understood, found, is_whole=True):
                yield candidate
            if matched:
                is_note = matched.intent == "where" and await self._is_remembered(turn)
                is_misread = is_note or await self._is_misread(turn, matched)
                yield Candidate(Source.TEMPLATE, matched, "a common word as a name" * is_misread)
            meaning = await self.meaning(turn, understood)
        may_quote = meaning is None or "manual" in {e.intent.name for e in meaning.ranking[:2]}
        may_quote = may_quote and _ERROR.search(text)
        if may_quote and await asyncio.to_thread(lambda: manual().is_quoted(text)):
            yield Candidate(
                Source.TEMPLATE, call_of(turn, "manual", "search_manual", {"question": text})
            )

    async def _of_the_gist(self, turn: Turn) -> AsyncIterator[Candidate]:
        """A note, or the requests that are clear without the chatter around them."""
        is_dictated = has(r"^(?!<interjections>)<noting>( \w+)?(?=: [^?]+$)", turn.text)
        if turn.by_operator and (is_dictated or is_note(turn.text, self.site.machines)):
            yield Candidate(
                Source.TEMPLATE, call_of(turn, "remember", "remember", {"text": turn.text})
            )
        gist = Gist(await self.calls.model.interpreter(), self.site, turn.language)
        named, _ = await self.dialogue.with_names(turn, self.site)
        for text in dict.fromkeys([*gist.readings(named), gist.respelt(named)]):
            if phrase(text) == phrase(turn.text):
                continue
            # Matching notes the language and the machine, so it gets copies.
            short, own = replace(turn, text=text), replace(self, thread=replace(self.thread))
            commands = replace(
                self.calls.commands, threads=defaultdict(Thread, {turn.conversation: own.thread})
            )
            understood = await commands.understand(replace(short))
            found = None if await self._is_loose(short, understood.found) else understood.found
            if candidate := await own._first(short, understood, found, is_whole=False):
                yield replace(candidate, gist=text)

    async def _first(
        self, turn: Turn, understood: Understood, found: Match | Ambiguity | None, *, is_whole: bool
    ) -> Candidate | None:
        """The most trusted reading of one text. A shortened text never approves anything."""
        waiting, by_meaning = understood.waiting, is_whole and found is None
        if move := await self.dialogue.move(
            turn, self.thread, found, self.site, waiting, by_meaning=by_meaning
        ):
            call = move.plan.as_call() if move.plan else None
            # In "did that work?", "that" is the request, and not its service.
            is_after_change = call and not found and self.thread.last.is_change
            own = await self.meaning(turn, understood) if is_after_change else None
            if not (own and own.sure and own.sure.intent.name == "outcome"):
                return Candidate(Source.DIALOGUE, call, move=move)
        if not is_whole and understood.found:
            is_literal = understood.found.intent in {"named", "remember", "forget"}
            is_call = isinstance(found, Match) and found.tool and not is_literal
            move = Move(
                withdraws=self.calls.last_approval(turn, understood) if understood.instead else None
            )
            return Candidate(Source.TEMPLATE, found, move=move) if is_call else None
        if found or (is_whole and (await self.calls.commands.asked_again(turn, None, waiting))[0]):
            return Candidate(Source.TEMPLATE, found)
        if query := _parsed(turn, self.site):
            return Candidate(Source.PARSER, query)
        meaning = await self.meaning(turn, understood)
        return self._classified(turn, understood, meaning, is_whole=is_whole) if meaning else None

    def _classified(
        self, turn: Turn, understood: Understood, meaning: Interpretation, *, is_whole: bool
    ) -> Candidate:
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
            call = (
                self.thread.completed(call, self.site.machines, is_change=intent.is_change) or call
            )
        is_asking = best.missing == {"machine"} and HERE in call.arguments.values()
        label = label_of(best, call) if intent.is_change and is_asking else ""
        return Candidate(Source.CLASSIFIER, call, doubt, best.score, label=label)

    async def _is_about_a_memory(self, turn: Turn, candidate: Candidate) -> bool:
        """Whether a guess took "where is the ladder" for a question about the leader."""
        if candidate.is_exact or not candidate.call or candidate.call.arguments:
            return False
        words = await self.calls.model.interpreter()
        respelt = " ".join(word for word in phrase(turn.text) if words.respelt(word) != word)
        return bool(respelt) and await self._is_remembered(replace(turn, text=respelt))

    def _about_the_subject(self, turn: Turn, candidate: Candidate) -> Candidate:
        """While an application is the subject, a look at "it" is none at all machines."""
        call = candidate.call
        is_it = call and selection_of(call) == [ALL] and has("<things>", turn.text)
        look = self.thread.of_the_job(call) if call and is_it else None
        return replace(candidate, found=look) if look else candidate

    async def _is_loose(self, turn: Turn, found: Match | Ambiguity | None) -> bool:
        """Whether a template matched, but would give no useful answer."""
        if found is None:
            return False
        if isinstance(found, Ambiguity):
            stem = re.fullmatch(r"(\w+)-\d+", found.said)  # "the wiki one" is no machine wiki-1
            is_unknown = found.unknown or bool(found.said and not self.site.machines)
            return is_unknown and (not stem or stem[1] in self.site.jobs)
        if found.intent == "recall":
            return not await self._is_remembered(replace(turn, text=found.arguments["text"]))
        if found.intent.endswith(("_job", "_logs")):
            job = found.arguments.get("job") or found.arguments.get("name")
            if job not in self.site.jobs:
                return True
        if found.intent in {"restart", "update"} and turn.text.rstrip().endswith("?"):
            # "lab-1 needs a reboot?" asks for a fact.
            return turn.text.lower().startswith(str(found.arguments.get("machine")))
        is_status = found.intent in {"machine", "processes", "uptime", "cluster_job"}
        is_forbidden = is_like_ssh(found.tool or "") and not turn.by_operator
        is_complaint = is_status and bool(_COMPLAINT.search(turn.text))
        return is_forbidden or is_complaint or await self._is_misread(turn, found)

    async def _is_misread(self, turn: Turn, found: Match | Ambiguity) -> bool:
        """Whether a template took a common word for a program: "install failed on lab-3"."""
        given, model = found.arguments, self.calls.model
        name = given.get("package") or given.get("service")
        last = self.thread.last.steps
        if name in [s.arguments.get("package", "") for s in last] or not (name or "group" in given):
            return False
        words, site = await model.interpreter(), self.site
        is_rivalled = has_rival(self.calls, turn, found, Gist(words, site, turn.language))
        if is_rivalled or not name or name in words.catalogue.software:
            return is_rivalled
        is_noun = has(f"(?:<articles>|<indefinite>) {re.escape(name)}(?! <blanks>)", turn.text)
        if words.respelt(name) != name or ("package" in given and is_noun):
            return True
        if not (meaning := words.knows(name) and await model.interpret(turn.text, site)):
            return name in site.jobs and found.tool in {"restart_service", "stop_service"}
        best, verbs = meaning.ranking[0], map(words.changes_named, words.tokens(turn.text, site))
        # "Install" takes nothing but programs, so "screen" is one. "Put" takes anything.
        if best.intent.name == NONE and {found.tool} in verbs and "package" in given:
            least = _LIKELY if words.knows(name, "query") else _TYPICAL
            return best.topic_score >= least
        is_stated = found.tool == "package_installed" and has("<installed>", turn.text)
        return best.intent.name in {NONE, "troubleshoot", "query"} and not is_stated

    async def _is_remembered(self, turn: Turn) -> bool:
        return turn.by_operator and bool(await self.memory.recall(turn.text, limit=1))

    async def _is_vague(
        self, turn: Turn, understood: Understood, best: Binding, site: Site
    ) -> bool:
        name, is_named = best.intent.name, bool(values(best.tokens, Kind.SELECTION, Kind.JOB))
        objects = not best.intent.is_change and has("^(?:<objections>|<rejections>)", turn.text)
        if self.calls.last_approval(turn, understood) and (objects or name in SMALL_TALK):
            return name != "thanks"  # "Sorry, not so" objects to the request that waits.
        if name in {"troubleshoot", "manual"} and best.score < _LIKELY and best.unknown:
            return True
        if name in {"forget", "recall", "manual"}:
            return name != "manual" or (is_named and await self._is_remembered(turn))
        if name == "troubleshoot":
            return not (is_named or "target" in command_of(turn, best, site).arguments)
        if (
            name == "query"
            and read_question(turn.text, site.machines, site.groups).arguments is None
        ):
            # A topic's attributes answer "how hot is …", but not "which is …".
            is_one = not {*values(best.tokens, Kind.SELECTION)}.isdisjoint(site.machines)
            is_open = is_one != bool(best.topic) or best.topic == "events" or best.score < _CLEAR
            return is_open or is_statement(turn.text) or await self._is_remembered(turn)
        # Any word fits the package's place in "where do we get toner".
        is_guess = best.is_guess and not (is_named or best.intent.is_change)
        is_clear = best.score >= _CLEAR and has("<installed>|<running>", turn.text)
        return is_guess and (not is_clear or await self._is_remembered(turn))


async def _left_out(
    best: Binding, ignored: Sequence[str], model: MeaningModel, site: Site
) -> Sequence[str]:
    """The words of the request that a reading does not account for."""
    intent, text = best.intent, best.slots["text"]
    words = await model.interpreter()
    foreign = {w for w in best.unknown if words.knows(fold(w), NONE) and not intent.is_change}
    readable = [w for w in best.unknown if w == best.tokens[0].raw or not intent.is_change]
    if intent.name == "query":
        arguments, ignored = read_question(text, site.machines, site.groups)
        parsed, readable = {*subjects_of(arguments or {})}, []
        # The classifier accounts for words that the parser skips, unless their topics differ.
        if not parsed or parsed & {*best.topic.split("+")}:
            free = [w for w in ignored if not _decides(w, text, words, is_parsed=bool(parsed))]
            readable = [w for w in free if not words.is_phrasing(w, "query")]
            ignored = [w for w in ignored if w in readable or w not in free]
    used = await model.supporting(best, [each for each in readable if each not in foreign])
    # A statement beside the request gives its reason. After one for many, it may be an exception.
    clauses = Gist(words, site, "en").clauses(text)
    many = {ALL, *(site.groups if has("<restrictions>|(?!<plurals>)<nouns>", text) else ())}
    free = clauses[:-1] if intent.is_change and best.slots.get("machine") in many else clauses
    asides = [c.text for c in free if clauses[1:] and (c.is_statement or has(r"^\S+\d", c.body))]
    asides += [hit[0] for hit in pattern("^[^,]+? <needs>").finditer(text)]
    reason = phrase(" ".join([*used, *asides]))
    return [w for w in ignored if not ({*phrase(w)} <= {*reason} or has("<harmless>", w))]


def _decides(word: str, text: str, words: Interpreter, *, is_parsed: bool) -> bool:
    """Whether a word alters a query: "the OLD PCs", "WHEN did I buy the RAM", "it SHOULD be on"."""
    patterns, is_first = words.catalogue.patterns, fold(text).startswith(word)
    is_mood = patterns["remarks"].match(word) if is_first else has("<obligations>", word)
    is_mood = is_mood or has("<question_words> .*<using>", word)
    is_kind = re.search(rf"(?i)\b{re.escape(word)} {pattern('<plurals>').pattern}", text)
    return bool(patterns["qualifiers"].match(word) or is_kind or (is_parsed and is_mood))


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
    """The query for a question whose every word the parser knows."""
    is_readable = site.machines and len(turn.text) <= LONGEST_TEXT
    query = parse_question(turn.text, site.machines, site.groups) if is_readable else None
    return None if query is None else call_of(turn, "query", "query_fleet", query)
