"""Interprets a sentence from its classifier scores, slots and grammatical mood. Pure."""

import re
from collections.abc import Awaitable, Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from enum import StrEnum
from itertools import pairwise

from agent_app.intents.language import Language
from agent_app.intents.meaning.binding import Binder, Binding
from agent_app.intents.meaning.catalogue import NONE, TALK, Catalogue, Intent
from agent_app.intents.meaning.sentence import Tokenizer, mask
from agent_app.intents.meaning.typed_values import retagged
from agent_app.intents.normalize import phrase
from agent_app.intents.selections import Site, is_class_word
from agent_app.intents.tokens import Kind, Token, Tokens, values
from catalogue.operation import Risk
from fleet.base.messages import fold
from fleet.machines.selection import ALL

Scorer = Callable[[Sequence[str]], Awaitable[Sequence[Mapping[str, float]]]]
"""Returns each text's scores by intent."""

MOST_CHOICES = 3
CONFIRMED = float("inf")
"""The score for a wording whose intent the owner confirmed; no intent keyword is needed."""
_EXAMPLE_SITE = Site(machines=("lab-1", "lab-2"), jobs=("web",))
# The tools of these intents parse the sentence themselves.
_FREE_TEXT = frozenset({"query", "troubleshoot", "manual", NONE})
SMALL_TALK = frozenset({"hello", "thanks", "goodbye", "chat"})
_ANCHORS = (Kind.SELECTION, Kind.JOB, Kind.SOFTWARE, Kind.MODEL)
_CONSIDERED = 12
# Chosen on tests/data/meaning/development.yaml.
# The scores from which a reading is run, and from which it is plausible.
_ON_TOPIC, _OFF_TOPIC = (0.26, 0.07), (0.42, 0.22)
_MARGIN, _SURE_CHANGE, _CLEAR = 0.1, 0.33, 0.4
_SURE_CLAUSE = 0.55
_NEAR_QUERY, _TIMES_LIKELIER = 0.8, 2.4
_SURE_TALK, _NEAR_TALK = 0.15, 0.7
_CUE_BONUS, _MISFIT, _GUESS = 0.15, 0.5, 0.85


class Verdict(StrEnum):
    SURE = "sure"
    UNSURE = "unsure"
    SEVERAL = "several"
    """The sentence has more than one request."""
    NO_REQUEST = "no-request"
    """The sentence negates, reports or asks about a change instead of requesting one."""
    PARTIAL = "partial"
    """The sentence requests a change with an unsupported condition or restriction."""
    UNKNOWN = "unknown"


@dataclass(frozen=True)
class Interpretation:
    """`ranking` has all readings, likeliest first. `ignored` are the words left out."""

    verdict: Verdict
    sure: Binding | None = None
    ignored: tuple[str, ...] = ()
    ranking: tuple[Binding, ...] = ()


class Interpreter:
    """Interprets sentences. `examples` are the training data: (masked text, label) pairs."""

    def __init__(self, catalogue: Catalogue, languages: Sequence[Language]) -> None:
        self.catalogue = catalogue
        self._patterns = catalogue.patterns
        self.tokens = Tokenizer(catalogue, languages)
        self.masked = self.tokens.masked
        examples = [
            (name, self.tokens(text, _EXAMPLE_SITE))
            for name, intent in catalogue.intents.items()
            for text in intent.examples
        ]
        topics = [topic for each in catalogue.intents.values() for topic in each.examples.values()]
        pairs = zip(examples, topics, strict=True)
        self.examples = sorted({(self.masked(t), f"{name}:{topic}") for (name, t), topic in pairs})
        self._binder = Binder(catalogue, examples)
        self.knows, self.respelt = self._binder.knows, self._binder.respelt
        self._pairs = {
            (catalogue.intents[name].action.tool, *pair)
            for name, tokens in examples
            for pair in pairwise(["", *map(mask, tokens)])
        }
        negations = self._patterns["negations"]
        self._negatable = {name for name, t in examples if negations.search(self.masked(t))}
        of_changes, of_looks, of_others = set[str](), set[str](), set[str]()
        for name, tokens in examples:
            own = of_changes if catalogue.intents[name].is_change else of_looks
            (of_others if name == NONE else own).add(self._first_word(tokens))
        self._verbs = of_changes - catalogue.words["subjects"]
        self._orders = (of_changes | of_others) - of_looks - catalogue.words["subjects"]

    async def interpret(
        self, text: str, site: Site, score: Scorer, about: str | None = None
    ) -> Interpretation:
        """Determine what the text requests. `about` is the last mentioned machine."""
        tokens = self._binder.corrected(self.tokens(text, site))
        ranking = await self._rank(tokens, text, about, score)
        talk = [each for each in ranking if each.intent.name in SMALL_TALK]
        least = max(_SURE_TALK, _NEAR_TALK * ranking[0].score)
        if text.rstrip().endswith("?") or self._patterns["remarks"].match(self.masked(tokens)):
            least = max(_CLEAR, ranking[0].score)  # a question gets no pleasantry for an answer
        ranking = [each for each in ranking if each.intent.name not in SMALL_TALK]
        every = tuple(ranking)
        if talk and talk[0].score >= least and self._is_idle(tokens, talk[0]):
            return Interpretation(Verdict.SURE, talk[0], ranking=every)
        best, commands = ranking[0], [*filter(self.is_command, self.clauses(tokens))]
        is_covered = all(self.names(best.intent.action.tool, each) for each in commands)
        is_one = (is_covered or best.intent.action.includes) and not best.unused
        if commands[1:] and not (is_one or self._is_remark(tokens)):
            return Interpretation(Verdict.SEVERAL, ranking=every)
        if commands and commands[0][0] is not tokens[0] and not self._is_remark(tokens):
            # The complaint is only the reason: "lab-1 hangs, bounce it".
            ranking = [each for each in ranking if each.intent.name != "troubleshoot"]
        found = self._decide(tokens, ranking)
        if found.verdict in {Verdict.UNSURE, Verdict.UNKNOWN} and self.is_on_topic(tokens):
            # A clear order may only lack a value, which can be asked for.
            whole = [replace(e, score=e.score / _MISFIT ** len(e.missing)) for e in ranking]
            best = max(whole, key=lambda each: each.score)
            is_likely = best.intent.is_change and best.score >= _SURE_CHANGE and not best.is_guess
            if is_likely and best.missing and self.is_order(best):
                found = Interpretation(Verdict.SURE, best)
            elif best.topic == TALK and ranking[1].intent.is_change:  # an order beside talk
                found = replace(found, ignored=ranking[1].unknown)
        return replace(found, ranking=every)

    def is_order(self, change: Binding) -> bool:
        """Whether the sentence requests this change word for word, whatever its score."""
        is_doubtful = self.has_reservation(change.tokens) or self.dropped(change)
        return self._is_explicit(change, 1.0) and not (is_doubtful or self._ignored(change))

    async def by_keywords(self, text: str, site: Site) -> Interpretation:
        """Rank a text's readings without a classifier. None of them is sure."""

        async def score(texts: Sequence[str]) -> list[dict[str, float]]:
            cues = {name: each.cue for name, each in self.catalogue.intents.items()}
            return [
                {n: _CUE_BONUS if c and c.search(t) else 0.0 for n, c in cues.items()}
                for t in texts
            ]

        return Interpretation(
            Verdict.UNKNOWN, ranking=(await self.interpret(text, site, score)).ranking
        )

    def is_phrasing(self, word: str, intent: str) -> bool:
        """Whether a word is a filler, or one that the intent's own examples have."""
        word, classes = fold(word).replace("'", ""), self.catalogue.words
        return self._binder.knows(word, intent) or word in classes["ordinary"] | classes["everyday"]

    def has_reservation(self, tokens: Tokens) -> bool:
        """Whether a clause negates, reports or supposes something, or sets a condition."""
        is_conditional = self._patterns["conditions"].search(self._essential(tokens))
        return self._is_remark(tokens) or bool(is_conditional)

    def names(self, tool: str | None, tokens: Tokens) -> bool:
        """Whether a clause has a keyword of this tool."""
        return any(e.cue.search(self.masked(tokens)) for e in self._intents(tool) if e.cue)

    def unfamiliar(self, tool: str | None, clause: Tokens) -> list[str]:
        """The words that are no keyword of a tool, and have other neighbours in its examples."""
        tokens, classes = clause, self.catalogue.words
        for intent in self._intents(tool):
            tokens = retagged(intent, tokens, self.catalogue, ())
        pairs = pairwise(["", *map(mask, tokens)])
        familiar = {word for pair in pairs if (tool, *pair) in self._pairs for word in pair}
        familiar |= {w for e in self._intents(tool) if e.cue for w in phrase(e.cue.pattern)}
        familiar |= {f"{word}s" for word in familiar} | classes["ordinary"] | classes["everyday"]
        familiar |= set() if self.is_command(tokens) else {self._first_word(tokens)} & self._verbs
        if not values(tokens, *_ANCHORS):  # its words describe the object: "the running flow"
            familiar |= {word for own, _, word in self._pairs if own == tool}
        others = (t for t in tokens if t.kind is Kind.WORD and t.value not in familiar)
        return [t.raw for t in others if not (is_class_word(t.value) or self.names(tool, (t,)))]

    def _intents(self, tool: str | None) -> list[Intent]:
        return [each for each in self.catalogue.intents.values() if each.action.tool == tool]

    def names_a_change(self, tokens: Tokens) -> bool:
        """Whether any word is the keyword of a change."""
        return any(map(self.changes_named, tokens))

    def changes_named(self, token: Token) -> set[str | None]:
        """The tools of the changes that have this word as a keyword."""
        is_verb = token.kind is Kind.WORD and token.value in self._verbs
        return {
            each.action.tool
            for each in (self.catalogue.intents.values() if is_verb else ())
            if each.is_change and each.cue and each.cue.fullmatch(token.value)
        }

    def is_command(self, tokens: Tokens) -> bool:
        """Whether a clause begins with the verb of a change."""
        return self.names_a_change(tokens[:1])

    def has_verb(self, tokens: Tokens) -> bool:
        return self._first_word(tokens) in self._verbs

    def is_imperative(self, tokens: Tokens) -> bool:
        """Whether a sentence begins as some example does, but no question about the fleet."""
        return self._first_word(tokens) in self._orders

    def is_on_topic(self, tokens: Tokens) -> bool:
        is_named = bool(values(tokens, *_ANCHORS))
        return is_named or bool(self._patterns["topics"].search(self.masked(tokens)))

    def _is_idle(self, tokens: Tokens, talk: Binding) -> bool:
        """Whether a sentence names nothing of the fleet, commands nothing, and denies no praise."""
        is_named = set(values(tokens, *_ANCHORS)) - {ALL}
        clauses = self.clauses(tokens)
        is_denied = talk.intent.name == "thanks" and all(
            self._patterns["negations"].search(self.masked(each)) for each in clauses
        )
        is_order = talk.score < _CLEAR and self.is_imperative(tokens)
        return not (is_named or is_denied or is_order or any(map(self.is_command, clauses)))

    async def _rank(
        self, tokens: Tokens, text: str, about: str | None, score: Scorer
    ) -> list[Binding]:
        """Rank the likeliest intents, scoring each with that intent's slot values masked."""
        plain = self.masked(tokens)
        [first] = await score([plain])
        likely = sorted(self.catalogue.intents, key=lambda name: -first[name])[:_CONSIDERED]
        bindings = [
            self._binder.bind(intent, tokens, text, about)
            for name, intent in self.catalogue.intents.items()
            if name in likely or name in _FREE_TEXT or (intent.cue and intent.cue.search(plain))
        ]
        texts = [self.masked(binding.tokens) for binding in bindings]
        others = sorted(set(texts) - {plain})
        scores = {plain: first, **dict(zip(others, await score(others), strict=True))}
        ranking = [
            replace(
                binding,
                score=self._adjusted(scores[masked][binding.intent.name], binding),
                topics=(topics := _topics(binding.intent, first)),
                topic_score=first.get(f"{binding.intent.name}:{topics[0]}", 0),
            )
            for masked, binding in zip(texts, bindings, strict=True)
        ]
        return sorted(ranking, key=lambda each: -each.score)

    def _adjusted(self, score: float, binding: Binding) -> float:
        """Adjust a score by how well the sentence's slots and keywords fit the intent."""
        intent = binding.intent
        if intent.name in _FREE_TEXT or score == CONFIRMED:
            return score
        if binding.is_guess:
            # Any noun fits the slot in "stop the music", so the sentence must name something else.
            is_named = "job" in values(binding.tokens, Kind.WORD) or "machine" in binding.slots
            score *= _GUESS if is_named else 0
        misfits = len(binding.missing) + any(t.kind is not Kind.TIME for t in binding.unused)
        if intent.cue and not self._has_cue(binding):
            misfits += 1
        elif intent.cue and not (misfits or binding.is_guess or self._is_remark(binding.tokens)):
            score += min(_CUE_BONUS, score)
        return score * _MISFIT**misfits

    def _decide(self, tokens: Tokens, ranking: list[Binding]) -> Interpretation:
        is_follow_up = "machine" in ranking[0].slots and not ranking[0].intent.is_change
        on_topic = self.is_on_topic(tokens) or (is_follow_up and not ranking[0].unknown)
        sure, plausible = _ON_TOPIC if on_topic else _OFF_TOPIC
        ranking = _preferring_facts(ranking, sure)
        best = ranking[0]
        is_other = best.intent.name == NONE
        if best.score < plausible or (is_other and (best.score >= _CLEAR or not on_topic)):
            return Interpretation(Verdict.UNKNOWN)
        is_remark = self._is_remark(best.tokens, best.intent.name)
        if is_remark or self._is_remark(tokens):
            own = None if is_remark else best
            ranking = [each for each in ranking if not each.intent.is_change or each is own]
        if is_remark and best.intent.is_change:
            if not ranking or ranking[0].score < _CLEAR:
                return Interpretation(Verdict.NO_REQUEST)
            best = ranking[0]
        if best.score >= sure and (dropped := self.dropped(best)):
            return Interpretation(Verdict.PARTIAL, ignored=dropped)
        lead = best.score - max((each.score for each in ranking[1:]), default=0)
        is_clear = best.score >= sure and lead >= _MARGIN and best.intent.name != NONE
        if best.intent.is_change and not (self.clauses(tokens)[1:] or mask(tokens[0]) == "host"):
            other = next(each.score for each in ranking if each.intent.name == NONE)
            is_clear &= best.score >= _TIMES_LIKELIER * other  # "rename the folder on nas"
        if best.score == CONFIRMED or (is_clear and self._is_explicit(best, best.score)):
            return Interpretation(Verdict.SURE, best, self._ignored(best))
        return Interpretation(Verdict.UNSURE, ignored=best.unknown if best.intent.is_change else ())

    def _is_explicit(self, binding: Binding, score: float) -> bool:
        """Whether a command may run without clarification. Changes must be phrased as requests."""
        if not binding.intent.is_change:
            # Showing something is no answer to "clear the logs", nor perhaps to "vlc on lab-1".
            is_asked = "?" in binding.slots["text"] or self._is_remark(binding.tokens)
            is_order = "package" in binding.slots and not is_asked and score < _SURE_CLAUSE
            is_order |= self.is_imperative(binding.tokens)
            is_aimed = values(binding.tokens[1:2], Kind.SELECTION)
            return not is_order or (binding.intent.name == "troubleshoot" and not is_aimed)
        if score < _SURE_CHANGE or not self._has_cue(binding):
            return False
        if binding.is_guess and not self._patterns["explicit"].search(self.masked(binding.tokens)):
            return False
        clauses = self.clauses(binding.tokens)
        cued = [each for each in clauses if self._has_cue(replace(binding, tokens=each))]
        return any(self._is_request(binding.intent, clause) for clause in cued or clauses)

    def _is_request(self, intent: Intent, clause: Tokens) -> bool:
        """Whether a clause states a wish or begins with an imperative."""
        if wish := self._patterns["wishes"].search(" ".join(filter(None, map(mask, clause)))):
            # "We don't need it running" may ask to remove something, but never to start it.
            is_denied = self._patterns["negations"].search(wish.string[: wish.end()])
            return not is_denied or intent.name in self._negatable
        first = self._first_word(clause)
        is_verb = first in self._verbs or bool(intent.cue and intent.cue.fullmatch(first))
        if values(clause, Kind.SOFTWARE, Kind.JOB) and len(words := values(clause, Kind.WORD)) == 1:
            first, is_verb = words[0], words[0] in self._verbs  # "lab-2 cups restart"
        return is_verb and not self._patterns["inflected"].fullmatch(first)

    def _first_word(self, tokens: Tokens) -> str:
        """The word after a clause's fillers and leading location phrase, such as "so on lab-1"."""
        text = self._patterns["openers"].sub("", self.masked(tokens))
        return text.replace("-", "").strip().partition(" ")[0]

    def clauses(self, tokens: Tokens) -> list[Tokens]:
        clauses: list[Tokens] = [()]
        for at, token in enumerate(tokens):
            in_list = values(tokens[at + 1 : at + 2], Kind.SOFTWARE)
            is_joint = token.kind is Kind.COMMA or token.value in self.catalogue.words["separators"]
            around = tokens[max(at - 1, 0) : at + 3]
            if is_joint and not (in_list or self._patterns["idioms"].match(self.masked(around))):
                clauses.append(())
            else:
                clauses[-1] += (token,)
        return [clause for clause in clauses if self.masked(clause)]

    def _has_cue(self, binding: Binding) -> bool:
        cue = binding.intent.cue
        return cue is None or bool(cue.search(self.masked(binding.tokens).replace("-", " ")))

    def _essential(self, tokens: Tokens, intent: str = "") -> str:
        # A hyphenated name such as no-frills is one word.
        text = self.masked(tokens).replace("-", "_")
        if own := self._patterns.get(f"harmless_{intent}"):
            text = own.sub("_", text)
        return self._patterns["harmless"].sub("_", text)

    def _is_remark(self, tokens: Tokens, intent: str = "") -> bool:
        text = self._essential(tokens, intent)
        return any(self._patterns[name].search(text) for name in ("negations", "remarks"))

    def may_offer(self, binding: Binding) -> bool:
        """Whether a reading is worth offering. A risky change needs its keyword."""
        if not binding.intent.is_change:
            shown = {*re.findall(r"{(\w+)}", binding.intent.labels["en"])} - {"machine"}
            is_weak = (
                binding.is_guess or not self._has_cue(binding)
            ) and binding.score < _ON_TOPIC[0]
            return shown <= {*binding.slots, *binding.missing} and not is_weak
        # "Nginx must not start" may ask to disable it. Most changes take no negation.
        is_negated = self._patterns["negations"].search(self._essential(binding.tokens))
        takes_negation = f"harmless_{binding.intent.name}" in self._patterns
        if is_negated and not (takes_negation or self.clauses(binding.tokens)[1:]):
            return False
        is_doubtful = binding.is_guess or binding.missing or values(binding.tokens, Kind.NAME)
        is_risky = is_doubtful or (binding.intent.is_destructive and binding.score < _SURE_CHANGE)
        return not is_risky or self._has_cue(binding)

    def dropped(self, binding: Binding) -> tuple[str, ...]:
        """Return ignored words that restrict the scope or time of the requested change."""
        if not binding.intent.is_change:
            return ()
        names_a_time = binding.intent.name == "cancel_schedule"
        dropped = [t.raw for t in binding.unused if not (names_a_time and t.kind is Kind.TIME)]
        text = self._essential(binding.tokens, binding.intent.name)
        dropped += [hit[0] for hit in self._patterns["conditions"].finditer(text)]
        if binding.intent.action.selects:
            used = {str(value) for value in binding.slots.values()}
            dropped += [
                t.raw for t in binding.tokens if t.kind is Kind.NUMBER and t.value not in used
            ]
            dropped += [hit[0] for hit in self._patterns["qualifiers"].finditer(text)]
            # "Restart everything, I need lab-1" names lab-1 as an exception, not as the target.
            selections = values(binding.tokens, Kind.SELECTION)
            if ALL in selections and len(selections) > 1 and "," in text:
                dropped.append(binding.slots["machine"])
        return tuple(dropped)

    def _ignored(self, binding: Binding) -> tuple[str, ...]:
        if binding.intent.name in _FREE_TEXT | SMALL_TALK:
            return ()
        lists_times = binding.intent.name in {"schedules", "browse_backups", "prepare_restore"}
        unused = (t.raw for t in binding.unused if not (lists_times and t.kind is Kind.TIME))
        return (*unused, *binding.unknown)


def _topics(intent: Intent, scores: Mapping[str, float]) -> tuple[str, ...]:
    topics = dict.fromkeys(intent.examples.values())
    return tuple(sorted(topics, key=lambda topic: -scores.get(f"{intent.name}:{topic}", 0)))


def _preferring_facts(ranking: list[Binding], sure: float) -> list[Binding]:
    """Drop the general query if a fact fits the whole sentence about as well."""
    others = [each for each in ranking if each.intent.name != "query"]
    best = (others or ranking)[0]
    is_fact = best.intent.action.risk is Risk.READ and not (best.missing or best.unused)
    return (
        others if is_fact and best.score >= max(sure, _NEAR_QUERY * ranking[0].score) else ranking
    )
