"""Answers what templates, dialogue rules and the classifier are sure of."""

import asyncio
import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from difflib import get_close_matches

from agent_app.conversation.approval_answers import asked_in
from agent_app.conversation.calls import Calls
from agent_app.conversation.choices import call_of, command_of, label_of, subjects_of
from agent_app.conversation.commands import Understood
from agent_app.conversation.dialogue.gist import Gist, is_statement
from agent_app.conversation.dialogue.nicknames import is_note
from agent_app.conversation.dialogue.planner import Dialogue, is_change
from agent_app.conversation.dialogue.steps import terms
from agent_app.conversation.dialogue.words import form, has, pattern
from agent_app.conversation.guesses import ALIKE
from agent_app.conversation.meaning_model import MeaningModel
from agent_app.conversation.turns import Turn
from agent_app.conversation.vetting import Vetter
from agent_app.intents.matcher import LONGEST_TEXT
from agent_app.intents.meaning.binding import Binding
from agent_app.intents.meaning.catalogue import NONE
from agent_app.intents.meaning.interpreter import SMALL_TALK, Interpretation, Interpreter, Verdict
from agent_app.intents.meaning.sentence import Kind, Site, values
from agent_app.intents.normalize import phrase
from agent_app.intents.results import Ambiguity, Match, Plan
from agent_app.memory.facts import Memory
from agent_app.tools.manual.search import manual
from agent_app.tools.query.question import parse_question, read_question
from catalogue.entries import is_like_ssh
from fleet.cluster.deployments import is_musters
from fleet.errors import MusterError
from fleet.messages import fold, word_pattern
from fleet.selection import ALL

# The score from which a reading needs no support from the parsers.
_CLEAR = 0.5
# Below the first score, a reading is a guess. From the second, an example says the same.
_LIKELY, _TYPICAL = 0.3, 0.75
_ALL_OF_IT = r"(?<!\bat )(?<!after )(?:<both>|(?!<articles>)<heads>)(?: <glue>)*\W*$"
_ERROR = re.compile(rf"\b{word_pattern('meaning-error-words')}\b", re.IGNORECASE)
_COMPLAINT = re.compile(rf"\b{word_pattern('meaning-complaint-words')}\b", re.IGNORECASE)


class Unasked(Exception):
    """An inferred change failed its check. The argument is its call."""


@dataclass(frozen=True)
class Rules:
    """Reads turns without a language model."""

    calls: Calls
    memory: Memory
    dialogue: Dialogue

    async def is_exact(self, turn: Turn, understood: Understood) -> bool:
        """Whether a turn answers our question, or a template or the query parser has every word."""
        if understood.typed or self.calls.commands.thread(turn.conversation).pending:
            return True
        if understood.found and not await self.is_loose(turn, understood.found):
            return True
        return _parsed(turn, await self.calls.site()) is not None

    async def answer(self, turn: Turn, understood: Understood) -> str | Interpretation | None:
        """Return the reply, or else the classifier's doubtful readings, if it has any."""
        try:
            return await self._answer(turn, understood)
        except Unasked as doubt:
            [turn.guess] = doubt.args
            return await self.calls.model.interpret(turn.text, await self.calls.site())

    async def is_asked(
        self, turn: Turn, understood: Understood, call: Match, *asked: Match
    ) -> bool:
        """Whether an inferred call may be proposed. `asked` are the steps that we asked about."""
        calls, last = self.calls, self.calls.commands.thread(turn.conversation).last
        gist = Gist(await calls.model.interpreter(), await calls.site(), turn.language)
        if calls.last_approval(turn, understood) or last.is_withdrawn:
            asked += tuple(last.steps)
        vetter = Vetter(gist, turn.unabridged or turn.text, last, asked)
        changes = [step for step in Plan.of(call).steps if is_change(calls.gate, step)]
        return all(vetter.is_asked(s) and not self._has_rival(turn, s, gist) for s in changes)

    def _has_rival(self, turn: Turn, step: Match | Ambiguity, gist: Gist) -> bool:
        """Whether a new name may be a known one misspelt, or a user: "add mia to lab-2"."""
        given, site = step.arguments, gist.site
        known = site.groups if "group" in given else gist.words.catalogue.software
        names = {*terms(given.get("package") or given.get("group"))}.difference(known)
        new = [name for name in names if name.isalpha() and has(name, turn.text)]
        people = () if step.tool == "remove_package" else new  # removing a non-package is harmless
        texts = (pattern(n).sub(form("user", turn.language, n), turn.text) for n in people)
        typos = (get_close_matches(n, known, cutoff=ALIKE) for n in new if not gist.words.knows(n))
        return any(typos) or any(
            self.calls.matcher.match(t, machines=site.machines, groups=site.groups) for t in texts
        )

    async def _infer(self, turn: Turn, understood: Understood, call: Match) -> str | None:
        """Make a call that no template found in the whole turn. Raises Unasked."""
        if not await self.is_asked(turn, understood, call):
            raise Unasked(call)
        return await self.calls.carry_out(turn, understood, Plan.of(call))

    async def _answer(self, turn: Turn, understood: Understood) -> str | Interpretation | None:
        if understood.typed or len(turn.text) > LONGEST_TEXT:
            reply = await self.calls.run(turn, understood, understood.found)
            return reply or await self._explain_error(turn, understood)
        found = None if await self.is_loose(turn, understood.found) else understood.found
        found = found or _application_form(turn, understood.found)
        # The templates take "when you can" for a time.
        is_chatty = found is None or has("<when_free>", turn.text)
        reply = await self._by_gist(turn, understood) if is_chatty else None
        reply = reply or await self._in_dialogue(turn, understood, found, by_meaning=found is None)
        reply = reply or await self.calls.run(turn, understood, found)
        if reply or found:
            return reply
        site = await self.calls.site()
        if query := _parsed(turn, site):
            return await self.calls.run(turn, understood, query)
        meaning = await self._interpret(turn, understood, site)
        if meaning and meaning.sure:
            reply = await self._act(turn, understood, meaning.sure, site)
        if not reply and understood.found and not await self._is_misread(turn, understood.found):
            reply = await self.calls.run(turn, understood, understood.found)
        if meaning is None or "manual" in {each.intent.name for each in meaning.ranking[:2]}:
            reply = reply or await self._explain_error(turn, understood)
        return reply or meaning

    async def _in_dialogue(
        self,
        turn: Turn,
        understood: Understood,
        found: Match | Ambiguity | None,
        *,
        by_meaning: bool = False,
    ) -> str | None:
        """Answer several requests, or a turn that refers to earlier ones."""
        thread = self.calls.commands.thread(turn.conversation)
        pending = thread.pending.steps if thread.pending else ()
        asked = [thread.asked.step] if thread.asked else pending
        move = await self.dialogue.move(
            turn, thread, found, self.calls.site, understood.waiting, by_meaning=by_meaning
        )
        if move is None:
            return None
        call = move.plan and move.plan.as_call()
        is_sure = call and not move.is_guess and await self.is_asked(turn, understood, call, *asked)
        if call and not (is_sure or move.is_guess or move.withdraws):
            raise Unasked(call)
        thread.asked, turn.meta["intent"] = None, "dialogue"
        # Withdraw first: the old request must not wait on if the new one is refused.
        taken = [move.withdraws] if move.withdraws else []
        if taken and not call and has(_ALL_OF_IT, turn.text):
            taken = asked_in(turn.conversation, understood.waiting)
        replies: list[str | None] = [await self.calls.commands.withdraw(turn, e) for e in taken]
        waiting = [each for each in understood.waiting if each not in taken]
        try:
            if move.plan and is_sure:
                replies.append(await self.calls.carry_out(turn, Understood(waiting), move.plan))
            elif call:
                replies.append(self.calls.offer_call(turn, call))
        except MusterError as error:
            replies.append(str(error))
        return "\n".join(filter(None, (*replies, move.text)))

    async def _by_gist(self, turn: Turn, understood: Understood) -> str | None:
        """Answer a note, or a request that is clear without the chatter around it."""
        # "Yes, restart it" answers an approval.
        if understood.waiting and has("^<agreeing>", turn.text):
            return None
        site, thread = await self.calls.site(), self.calls.commands.thread(turn.conversation)
        is_dictated = has(r"^(?!<interjections>)<noting>( \w+)?(?=: [^?]+$)", turn.text)
        if turn.by_operator and (is_dictated or is_note(turn.text, site.machines)):
            note = call_of(turn, "remember", "remember", {"text": turn.text})
            return await self.calls.run(turn, understood, note)
        gist = Gist(await self.calls.model.interpreter(), site, turn.language)
        named, turn.unabridged = await self.dialogue.with_names(turn, site)
        for text in dict.fromkeys([*gist.readings(named), gist.respelt(named)]):
            if phrase(text) == phrase(turn.text):
                continue
            short, before = replace(turn, text=text), (thread.pending, thread.machine)
            try:
                if reply := await self._if_clear(short, site):
                    return reply
            finally:
                turn.tainted, thread.language = short.tainted, turn.language
            thread.pending, thread.machine = before
        return None

    async def _if_clear(self, turn: Turn, site: Site) -> str | None:
        """Answer a shortened turn if all of it is understood. It never approves anything."""
        language = turn.language
        understood = replace(await self.calls.commands.understand(turn), typed=None)
        turn.language = language
        found = None if await self.is_loose(turn, understood.found) else understood.found
        if reply := await self._in_dialogue(turn, understood, found):
            return reply
        literal = {"named", "remember", "forget"}
        if isinstance(found, Match) and found.tool and found.intent not in literal:
            return await self._infer(turn, understood, found)
        if understood.found is not None:
            return None
        if query := _parsed(turn, site):
            return await self.calls.run(turn, understood, query)
        meaning = await self._interpret(turn, understood, site)
        best = meaning and meaning.sure
        if not (meaning and best) or (best.intent.is_change and meaning.ignored):
            return None
        needs_every_word = best.intent.name in {*SMALL_TALK, "troubleshoot", "manual"}
        return None if needs_every_word else await self._act(turn, understood, best, site)

    async def is_loose(self, turn: Turn, found: Match | Ambiguity | None) -> bool:
        """Whether a template matched, but would give no useful answer."""
        if found is None:
            return False
        if isinstance(found, Ambiguity):
            stem = re.fullmatch(r"(\w+)-\d+", found.said)  # "the wiki one" is no machine wiki-1
            return found.unknown and (not stem or stem[1] in (await self.calls.site()).jobs)
        if found.intent == "recall":
            return not await self._is_remembered(replace(turn, text=found.arguments["text"]))
        if found.intent.endswith(("_job", "_logs")):
            job = found.arguments.get("job") or found.arguments.get("name")
            if job not in (await self.calls.site()).jobs:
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
        last = self.calls.commands.thread(turn.conversation).last.steps
        if name in [s.arguments.get("package", "") for s in last] or not (name or "group" in given):
            return False
        words, site = await model.interpreter(), await self.calls.site()
        has_rival = self._has_rival(turn, found, Gist(words, site, turn.language))
        if has_rival or not name or name in words.catalogue.software:
            return has_rival
        is_noun = has(f"(?:<articles>|<indefinite>) {re.escape(name)}(?! <blanks>)", turn.text)
        if words.respelt(name) != name or ("package" in given and is_noun):
            return True
        if not (meaning := words.knows(name) and await model.interpret(turn.text, site)):
            return name in site.jobs and found.tool in {"restart_service", "stop_service"}
        best, verbs = meaning.ranking[0], map(words.changes_named, words.tokens(turn.text, site))
        # "Install" takes nothing but programs, so "screen" is one. "Put" takes anything.
        if best.intent.name == NONE and {found.tool} in verbs and "package" in given:
            return best.score >= (_LIKELY if words.knows(name, "query") else _TYPICAL)
        is_stated = found.tool == "package_installed" and has("<installed>", turn.text)
        return best.intent.name in {NONE, "troubleshoot", "query"} and not is_stated

    async def _is_remembered(self, turn: Turn) -> bool:
        return turn.by_operator and bool(await self.memory.recall(turn.text, limit=1))

    async def _interpret(
        self, turn: Turn, understood: Understood, site: Site
    ) -> Interpretation | None:
        """The classifier's reading, which is not sure if it leaves out a word of the request."""
        about = self.calls.commands.thread(turn.conversation).machine
        meaning = await self.calls.model.interpret(turn.text, site, about)
        if meaning is None or not (best := meaning.sure):
            return meaning
        ignored = await _left_out(best, meaning.ignored, self.calls.model, site)
        if ignored or await self._is_vague(turn, understood, best, site):
            return replace(meaning, verdict=Verdict.UNSURE, sure=None, ignored=tuple(ignored))
        return meaning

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
        return is_guess and (best.score < _CLEAR or await self._is_remembered(turn))

    async def _act(
        self, turn: Turn, understood: Understood, best: Binding, site: Site
    ) -> str | None:
        if best.missing and understood.is_command:
            return None
        call, thread = command_of(turn, best, site), self.calls.commands.thread(turn.conversation)
        whole = thread.completed(call, site.machines, is_change=best.intent.is_change)
        if "machine" in best.missing and whole:
            call, best = whole, replace(best, slots={**best.slots, "machine": thread.machine})
        if not best.missing:
            return await self._infer(turn, understood, call)
        reply = await self.calls.run(turn, understood, call)  # it asks for the rest
        is_asking = best.intent.is_change and best.missing == {"machine"}
        return f"{label_of(best, call)}\n{reply}" if reply and is_asking else reply

    async def _explain_error(self, turn: Turn, understood: Understood) -> str | None:
        """The passage of the manual that quotes a pasted error message, if any."""
        text = turn.text
        if _ERROR.search(text) and await asyncio.to_thread(lambda: manual().is_quoted(text)):
            call = call_of(turn, "manual", "search_manual", {"question": text})
            return await self.calls.run(turn, understood, call)
        return None

    async def take_back(self, turn: Turn, understood: Understood) -> str | None:
        """Withdraw the last request after a correction that is not understood."""
        approval = self.calls.last_approval(turn, understood)
        objects = has("^(?:<interjections>\\W+)*<objections>|<replacing>", turn.text)
        if approval is None or not objects or has("^<question_words>", turn.text):
            return None
        return await self.calls.commands.withdraw(turn, approval)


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
