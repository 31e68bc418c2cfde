"""Interprets a sentence from its classifier scores, slots and grammatical mood. Pure."""

from collections.abc import Awaitable, Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from enum import StrEnum

from agent_app.intents.language import Language
from agent_app.intents.meaning.binding import Binder, Binding
from agent_app.intents.meaning.catalogue import NONE, Catalogue, Intent
from agent_app.intents.meaning.sentence import Kind, Site, Token, Tokenizer, Tokens, mask, values
from catalogue.operation import Risk
from fleet.selection import ALL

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
_MOST_CLAUSES = 4
# Chosen on tests/data/meaning/development.yaml.
# The scores from which a reading is run, and from which it is offered.
_ON_TOPIC, _OFF_TOPIC = (0.26, 0.07), (0.42, 0.22)
_MARGIN, _SURE_CHANGE, _CLEAR = 0.1, 0.33, 0.4
_SURE_CLAUSE = 0.55
_NEAR_QUERY = 0.8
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
    """`options` are the best readings, `ignored` the words that the first one leaves out, and
    `related` the tools of the nearest intents."""

    verdict: Verdict
    options: tuple[Binding, ...] = ()
    ignored: tuple[str, ...] = ()
    related: tuple[str, ...] = ()
    ranking: tuple[Binding, ...] = ()


_Ranking = list[tuple[float, Binding]]


class Interpreter:
    """Interprets sentences. `examples` are the training data: (masked text, intent) pairs."""

    def __init__(self, catalogue: Catalogue, languages: Sequence[Language]) -> None:
        self.catalogue = catalogue
        self._patterns = catalogue.patterns
        self._tokenize = Tokenizer(catalogue, languages)
        self.masked = self._tokenize.masked
        examples = [
            (name, self._tokenize(text, _EXAMPLE_SITE))
            for name, intent in catalogue.intents.items()
            for text in intent.examples
        ]
        self.examples = sorted({(self.masked(tokens), name) for name, tokens in examples})
        self._binder = Binder(catalogue, examples)
        changes = [tokens for name, tokens in examples if catalogue.intents[name].is_change]
        first_words = {self._opening(tokens).partition(" ")[0] for tokens in changes}
        self._verbs = first_words - catalogue.words["subjects"]

    async def interpret(
        self, text: str, site: Site, score: Scorer, about: str | None = None
    ) -> Interpretation:
        """Determine what the text requests. `about` is the last mentioned machine."""
        tokens = self._binder.corrected(self._tokenize(text, site))
        ranking = await self._rank(tokens, text, about, score)
        value, talk = next((p for p in ranking if p[1].intent.name in SMALL_TALK), (0, None))
        if talk and value >= max(_SURE_TALK, _NEAR_TALK * ranking[0][0]) and self._is_idle(tokens):
            return Interpretation(Verdict.SURE, (talk,))
        ranking = [pair for pair in ranking if pair[1].intent.name not in SMALL_TALK]
        every = tuple(each for _, each in ranking)
        requests = await self._requests(tokens, about, score)
        changes = [each for each in requests if each.intent.is_change]
        if self._are_several(requests, ranking[0][1]) and not (changes and self._is_remark(tokens)):
            complete = [each for each in requests if self._may_offer(each)]
            return Interpretation(Verdict.SEVERAL, tuple(complete[:MOST_CHOICES]), ranking=every)
        if len(changes) == 1 and not ranking[0][1].intent.is_change:
            # The other clauses give a reason: "lab-1 hangs, restart it".
            whole = self._binder.bind(changes[0].intent, tokens, text, about)
            ranking = ranking if whole.unused or self._is_remark(tokens) else [(1.0, whole)]
        found = self._decide(tokens, ranking)
        if found.verdict in {Verdict.UNSURE, Verdict.UNKNOWN}:
            found = self._incomplete(tokens, ranking) or found
        # "lab-1 needs a reboot?" has the words of a request, but may be a question.
        is_question = text.rstrip().endswith("?") and values(tokens[:1], *_ANCHORS)
        if is_question and found.verdict is Verdict.SURE and found.options[0].intent.is_change:
            offers = [each for _, each in ranking if self._may_offer(each)]
            reads = [each for each in offers if not each.intent.is_change]
            found = Interpretation(Verdict.UNSURE, (*reads[:1], *found.options))
        related = dict.fromkeys(filter(None, (each.intent.action.tool for _, each in ranking)))
        return replace(found, related=tuple(related), ranking=every)

    def bind(self, intent: str, text: str, site: Site) -> Binding:
        """Read the text as this intent, however unlikely that is."""
        tokens = self._binder.corrected(self._tokenize(text, site))
        return self._binder.bind(self.catalogue.intents[intent], tokens, text, None)

    def is_order(self, change: Binding) -> bool:
        """Whether the sentence requests this change word for word, whatever its score."""
        is_question = change.slots["text"].endswith("?") and values(change.tokens[:1], *_ANCHORS)
        is_doubtful = is_question or self.has_reservation(change.tokens) or self.dropped(change)
        return self._is_explicit(change, 1.0) and not (is_doubtful or self._ignored(change))

    def tokens(self, text: str, site: Site) -> Tokens:
        """The text's tokens, with machines, packages, jobs and times tagged."""
        return self._tokenize(text, site)

    def knows(self, word: str) -> bool:
        """Whether a normalised word is ordinary vocabulary, and so probably not a name."""
        return self._binder.knows(word)

    def has_reservation(self, tokens: Tokens) -> bool:
        """Whether a clause negates, reports or supposes something, or sets a condition."""
        is_conditional = self._patterns["conditions"].search(self._essential(tokens))
        return self._is_remark(tokens) or bool(is_conditional)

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

    def _is_on_topic(self, tokens: Tokens) -> bool:
        is_named = bool(values(tokens, *_ANCHORS))
        return is_named or bool(self._patterns["topics"].search(self.masked(tokens)))

    def _is_idle(self, tokens: Tokens) -> bool:
        """Whether a sentence names nothing of the fleet, and no clause is a command."""
        is_named = set(values(tokens, *_ANCHORS)) - {ALL}
        return not is_named and not any(map(self.is_command, self._clauses(tokens)))

    def _incomplete(self, tokens: Tokens, ranking: _Ranking) -> Interpretation | None:
        """A clear request for a change that only lacks a value, which can be asked for."""
        whole = [(value / _MISFIT ** len(each.missing), each) for value, each in ranking]
        score, best = max(whole, key=lambda pair: pair[0])
        is_plain = not (best.is_guess or self._is_remark(tokens) or self.dropped(best))
        if best.intent.is_change and best.missing and is_plain and self._is_on_topic(tokens):
            is_clear = self._is_explicit(best, score) and not self._ignored(best)
            return Interpretation(Verdict.SURE, (best,)) if is_clear else None
        return None

    async def _rank(self, tokens: Tokens, text: str, about: str | None, score: Scorer) -> _Ranking:
        """Rank the likeliest intents, scoring each with that intent's slot values masked."""
        plain = self.masked(tokens)
        [first] = await score([plain])
        likely = sorted(first, key=lambda name: -first[name])[:_CONSIDERED]
        bindings = [
            self._binder.bind(intent, tokens, text, about)
            for name, intent in self.catalogue.intents.items()
            if name in likely or (intent.cue and intent.cue.search(plain))
        ]
        texts = [self.masked(binding.tokens) for binding in bindings]
        others = sorted(set(texts) - {plain})
        scores = {plain: first, **dict(zip(others, await score(others), strict=True))}
        ranking = [
            (self._adjusted(scores[masked][binding.intent.name], binding), binding)
            for masked, binding in zip(texts, bindings, strict=True)
        ]
        return sorted(ranking, key=lambda pair: -pair[0])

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

    def _decide(self, tokens: Tokens, ranking: _Ranking) -> Interpretation:
        on_topic = self._is_on_topic(tokens)
        sure, plausible = _ON_TOPIC if on_topic else _OFF_TOPIC
        ranking = _preferring_facts(ranking, sure)
        score, best = ranking[0]
        if score < plausible or (best.intent.name == NONE and (score >= _CLEAR or not on_topic)):
            return Interpretation(Verdict.UNKNOWN)
        is_remark = self._is_remark(best.tokens, best.intent.name)
        if is_remark or self._is_remark(tokens):
            own = None if is_remark else best
            ranking = [(v, each) for v, each in ranking if not each.intent.is_change or each is own]
        offers = [each for value, each in ranking if value >= plausible and self._may_offer(each)]
        if best.intent.name == NONE:
            offers = [each for each in offers if not each.intent.is_change or self._has_cue(each)]
        options = tuple(offers[:MOST_CHOICES])
        if is_remark and best.intent.is_change:
            if not ranking or ranking[0][0] < _CLEAR:
                return Interpretation(Verdict.NO_REQUEST, options)
            score, best = ranking[0]
        if score >= sure and (dropped := self.dropped(best)):
            return Interpretation(Verdict.PARTIAL, ignored=dropped)
        runner_up = max((value for value, _ in ranking[1:]), default=0)
        is_clear = score >= sure and score - runner_up >= _MARGIN and best.intent.name != NONE
        if score == CONFIRMED or (is_clear and self._is_explicit(best, score)):
            return Interpretation(Verdict.SURE, (best,), self._ignored(best))
        return Interpretation(Verdict.UNSURE if options else Verdict.UNKNOWN, options)

    def _is_explicit(self, binding: Binding, score: float) -> bool:
        """Whether a command may run without clarification. Changes must be phrased as requests."""
        if not binding.intent.is_change:
            return True
        if score < _SURE_CHANGE or not self._has_cue(binding):
            return False
        if binding.is_guess and not self._patterns["explicit"].search(self.masked(binding.tokens)):
            return False
        clauses = self._clauses(binding.tokens)
        for clause in clauses if binding.slots.get("machine") == ALL else ():
            # An unknown word may narrow "all": "switch off all machines upstairs".
            if values(clause, Kind.SELECTION) and any(t.raw in binding.unknown for t in clause):
                return False
        cued = [each for each in clauses if self._has_cue(replace(binding, tokens=each))]
        return any(self._is_request(binding.intent, clause) for clause in cued or clauses)

    def _is_request(self, intent: Intent, clause: Tokens) -> bool:
        """Whether a clause states a wish or begins with an imperative."""
        if self._patterns["wishes"].search(" ".join(filter(None, map(mask, clause)))):
            return True
        first, _, rest = self._opening(clause).partition(" ")
        is_verb = first in self._verbs or bool(intent.cue and intent.cue.fullmatch(first))
        if first not in self.catalogue.words["subjects"] and self._patterns["objects"].match(rest):
            is_verb = True
        return is_verb and not self._patterns["inflected"].fullmatch(first)

    def _opening(self, tokens: Tokens) -> str:
        """Strip a clause's fillers and leading location phrase, such as "so on lab-1"."""
        text = self._patterns["openers"].sub("", self.masked(tokens))
        return text.replace("-", "").strip()

    async def _requests(self, tokens: Tokens, about: str | None, score: Scorer) -> list[Binding]:
        """The clauses that are clear requests by themselves; none for a single clause."""
        clauses = self._clauses(tokens)
        about = next(iter(values(tokens, Kind.SELECTION)), about)
        requests = []
        for clause in clauses[:_MOST_CLAUSES] if len(clauses) > 1 else ():
            text = " ".join(token.raw for token in clause)
            value, best = (await self._rank(clause, text, about, score))[0]
            if best.intent.is_change:
                is_request = self._is_explicit(best, value) and not self._is_remark(clause)
            else:
                is_request = best.intent.name not in {NONE, "troubleshoot"} and bool(
                    self._patterns["questions"].match(self.masked(clause))
                )
            if is_request and value >= _SURE_CLAUSE:
                requests.append(best)
        return requests

    def _clauses(self, tokens: Tokens) -> list[Tokens]:
        clauses: list[Tokens] = [()]
        for at, token in enumerate(tokens):
            in_list = values(tokens[at + 1 : at + 2], Kind.SOFTWARE)
            is_joint = token.kind is Kind.COMMA or token.value in self.catalogue.words["separators"]
            if is_joint and not in_list and not self._is_idiom(tokens[max(at - 1, 0) : at + 3]):
                clauses.append(())
            else:
                clauses[-1] += (token,)
        return [clause for clause in clauses if self.masked(clause)]

    def _is_idiom(self, tokens: Tokens) -> bool:
        return bool(self._patterns["idioms"].match(self.masked(tokens)))

    def _are_several(self, requests: Sequence[Binding], whole: Binding) -> bool:
        if not whole.unused:
            requests = [
                each for each in requests if each.intent.name not in whole.intent.action.includes
            ]
        return len({(each.intent.name, each.slots.get("machine")) for each in requests}) > 1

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

    def _may_offer(self, binding: Binding) -> bool:
        if binding.intent.name in {NONE, *SMALL_TALK} or binding.missing or self.dropped(binding):
            return False
        is_doubtful = binding.is_guess or values(binding.tokens, Kind.NAME)
        return not (binding.intent.is_destructive or is_doubtful) or self._has_cue(binding)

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
        if binding.intent.name in _FREE_TEXT:
            return ()
        asides = [each for each in self._clauses(binding.tokens) if self._is_aside(binding, each)]
        covered = {token.raw for clause in asides for token in clause}
        return (
            *(token.raw for token in binding.unused),
            *(word for word in binding.unknown if word not in covered),
            *(" ".join(token.raw for token in clause) for clause in asides),
        )

    def _is_aside(self, binding: Binding, clause: Tokens) -> bool:
        """Whether a clause has neither a slot nor the intent's keyword: "and tell me a joke"."""
        if not self._has_cue(binding) or self._has_cue(replace(binding, tokens=clause)):
            return False
        opening = self._opening(clause)
        return (" " in opening or opening in self._verbs) and all(
            token.kind is Kind.WORD for token in clause
        )


def _preferring_facts(ranking: _Ranking, sure: float) -> _Ranking:
    """Drop the general query if a fact fits the whole sentence about as well."""
    others = [pair for pair in ranking if pair[1].intent.name != "query"]
    score, best = (others or ranking)[0]
    is_fact = best.intent.action.risk is Risk.READ and not (best.missing or best.unused)
    return others if is_fact and score >= max(sure, _NEAR_QUERY * ranking[0][0]) else ranking
