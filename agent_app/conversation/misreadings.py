"""Tells where a template or the classifier seems to fit a text, but misses what it means."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace

from agent_app.conversation.calls import Calls
from agent_app.conversation.checks import has_rival
from agent_app.conversation.commands import Understood
from agent_app.conversation.decision import Candidate
from agent_app.conversation.dialogue.choices import subjects_of
from agent_app.conversation.dialogue.gist import Gist
from agent_app.conversation.dialogue.words import has, pattern
from agent_app.conversation.meaning_model import MeaningModel
from agent_app.conversation.turns import Turn
from agent_app.intents.meaning.binding import Binding
from agent_app.intents.meaning.catalogue import NONE
from agent_app.intents.meaning.interpreter import SMALL_TALK, Interpretation, Interpreter, Verdict
from agent_app.intents.normalize import phrase
from agent_app.intents.results import Ambiguity, Match
from agent_app.intents.selections import Site
from agent_app.intents.tokens import Kind, values
from agent_app.memory.amendments import asks_for_memory
from agent_app.memory.facts import Memory
from agent_app.memory.glossary import glossary
from agent_app.tools.query.question import read_question
from catalogue.entries import is_like_ssh
from fleet.base.messages import fold, word_pattern
from fleet.machines.selection import ALL

# The score from which a reading needs no support from the parsers.
_CLEAR = 0.5
# Below the first score, a reading is a guess. From the second, an example says the same.
_LIKELY, _TYPICAL = 0.3, 0.75
_COMPLAINT = re.compile(rf"\b{word_pattern('meaning-complaint-words')}\b", re.IGNORECASE)


@dataclass(frozen=True)
class Misreadings:
    """Judges the readings of one text, and changes nothing."""

    calls: Calls
    memory: Memory
    site: Site
    turn: Turn

    async def is_loose(self, found: Match | Ambiguity | None) -> bool:
        """Whether a template matched, but another reader may give a more useful answer."""
        turn = self.turn
        if found is None:
            return False
        if isinstance(found, Ambiguity):
            stem = re.fullmatch(r"(\w+)-\d+", found.said)  # "the wiki one" is no machine wiki-1
            is_unknown = found.unknown or bool(found.said and not self.site.machines)
            return is_unknown and (not stem or stem[1] in self.site.jobs)
        if found.intent == "recall":
            is_known = asks_for_memory(turn.text) or await self.memory.about(
                found.arguments["text"]
            )
            return not (turn.by_operator and is_known)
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
        return is_forbidden or is_complaint or await self.is_no_name(found)

    async def is_no_name(self, found: Match | Ambiguity) -> bool:
        """Whether a template took a common word for a program: "install failed on lab-3"."""
        turn, given, model = self.turn, found.arguments, self.calls.model
        name = given.get("package") or given.get("service")
        last = self.calls.commands.thread(turn.conversation).last.steps
        if name in [s.arguments.get("package", "") for s in last] or not (name or "group" in given):
            return False
        words, site = await model.interpreter(), self.site
        is_rivalled = has_rival(
            self.calls.matcher, turn.text, found, Gist(words, site, turn.language)
        )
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

    async def is_remembered(self, text: str) -> bool:
        return self.turn.by_operator and bool(await self.memory.recall(text, limit=1))

    async def is_about_a_memory(self, candidate: Candidate) -> bool:
        """Whether a guess took "where is the ladder" for a question about the leader."""
        if candidate.is_exact or not candidate.call or candidate.call.arguments:
            return False
        words = await self.calls.model.interpreter()
        respelt = [word for word in phrase(self.turn.text) if words.respelt(word) != word]
        is_a_thing = any(word in glossary().words.get(self.turn.language, ()) for word in respelt)
        return is_a_thing or (bool(respelt) and await self.is_remembered(" ".join(respelt)))

    async def reviewed(self, meaning: Interpretation, understood: Understood) -> Interpretation:
        """The classifier's reading, which is not sure if it is vague or leaves out a word."""
        if not (best := meaning.sure):
            return meaning
        ignored = tuple(await _left_out(best, meaning.ignored, self.calls.model, self.site))
        if ignored or await self._is_vague(best, understood):
            return replace(meaning, verdict=Verdict.UNSURE, sure=None, ignored=ignored)
        return meaning

    async def _is_vague(self, best: Binding, understood: Understood) -> bool:
        text, site, name = self.turn.text, self.site, best.intent.name
        is_named = bool(values(best.tokens, Kind.SELECTION, Kind.JOB))
        objects = not best.intent.is_change and has("^(?:<objections>|<rejections>)", text)
        if self.calls.last_approval(self.turn, understood) and (objects or name in SMALL_TALK):
            return name != "thanks"  # "Sorry, not so" objects to the request that waits.
        match name:
            case "forget" | "recall":
                return True
            case "troubleshoot" | "manual":
                is_weak = best.score < _LIKELY and bool(best.unknown)
                return is_weak or (name == "troubleshoot" and not is_named)
            case "query" if read_question(text, site.machines, site.groups).arguments is None:
                # A topic's attributes answer "how hot is …", but not "which is …".
                is_one = not {*values(best.tokens, Kind.SELECTION)}.isdisjoint(site.machines)
                is_open = is_one != bool(best.topic) or best.score < _CLEAR
                return is_open or await self.is_remembered(text)
        # Any word fits the package's place in "where do we get toner".
        is_guess = best.is_guess and not (is_named or best.intent.is_change)
        is_clear = best.score >= _CLEAR and has("<installed>|<running>", text)
        return is_guess and (not is_clear or await self.is_remembered(text))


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
