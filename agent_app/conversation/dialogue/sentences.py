"""Reads a sentence as a sequence of clauses, each of which must be understood in full."""

from collections.abc import Sequence
from dataclasses import replace

from agent_app.conversation.dialogue.clauses import MOST_CLAUSES, Clauses, in_order, split_at
from agent_app.conversation.dialogue.gist import is_statement
from agent_app.conversation.dialogue.reader import Draft, Reader
from agent_app.conversation.dialogue.references import HERE, THOSE, condition_on
from agent_app.conversation.dialogue.resolver import remedy
from agent_app.conversation.dialogue.steps import QUERY, on, selection_of
from agent_app.conversation.dialogue.words import has, is_only, without
from agent_app.intents.results import Match
from agent_app.intents.tokens import Kind

_SHORT = 6
_PROGRAMS = frozenset({"package", "service"})


class SentenceReader(Reader):
    """Splits at the joints that leave every part a request, or an amendment of the one before."""

    async def sentence(self, text: str, before: Sequence[Match]) -> list[Draft] | None:
        """A draft for each request; None unless every clause is understood in full."""
        drafts = await self._repaired(text, before) or await self._clauses(text, before)
        if drafts is None and (ordered := in_order(text)) != text:
            drafts = await self._clauses(ordered, before)
            drafts = drafts if drafts and drafts[1:] and self._are_changes(drafts) else None
        return drafts or await self._conditional(text, before)

    async def _repaired(self, text: str, before: Sequence[Match]) -> list[Draft] | None:
        """Read a sentence that corrects itself: "reboot lab-1, no wait, lab-2"."""
        first, second = split_at("repairs", text) or ("", "")
        drafts = first and second and await self._clauses(first, before)
        if not drafts or drafts[-1].reference:
            return None
        if amended := self.amendment(second, drafts[-1].steps):
            return [*drafts[:-1], amended] if amended.steps else None
        other = await self._clauses(without("<corrections>", second), drafts[-1].steps)
        selection = selection_of(drafts[-1].steps[-1])
        return other and [*drafts[:-1], *(_about(each, *selection) for each in other)]

    async def _conditional(self, text: str, before: Sequence[Match]) -> list[Draft] | None:
        """Read a request for one machine that depends on its state: "if lab-1 is off, wake it"."""
        request, condition = split_at("conditionals", text) or ("", "")
        if not without("<padding>", request):
            condition, comma, request = condition.partition(",")
            if not comma:
                condition, request = split_at("then", condition) or (condition, "")
        machine = self.matcher.machine_in(text, self.site.machines)
        reference = machine and request and condition_on(machine, condition, self.site)
        if not (machine and reference and self._names_a_program(reference)):
            return None
        tested = self._step("", reference.tool or None, dict(reference.arguments))
        if is_only("<doing>", request, beside="<then>") and (tool := remedy(tested)):
            return [Draft((self._step(tool, tool, {"machine": THOSE}),), text, reference)]
        is_named = all(reference.arguments.values())
        drafts = await self._clauses(request, [tested] if is_named else before)
        if not drafts or not self._are_changes(drafts):
            return None
        steps = [step for each in drafts for step in each.steps]
        if any(selection_of(step) not in ([machine], [HERE]) for step in steps):
            return None
        return [Draft(tuple(on(step, [THOSE]) for step in steps), text, reference)]

    def _are_changes(self, drafts: Sequence[Draft]) -> bool:
        return all(self.is_change(step) for each in drafts for step in each.steps)

    async def _clauses(self, text: str, before: Sequence[Match]) -> list[Draft] | None:
        clauses = Clauses.of(text, self.with_placeholders)
        if not 0 < len(clauses) <= MOST_CLAUSES:
            return None
        drafts = await self._rest(clauses, 0, [], before)
        if drafts is None and (ending := clauses.shared_ending()):
            drafts = await self._rest(replace(clauses, ending=ending), 0, [], before)
        return drafts

    async def _rest(
        self, clauses: Clauses, at: int, done: list[Draft], before: Sequence[Match]
    ) -> list[Draft] | None:
        if at == len(clauses):
            return done
        before = done[-1].steps if done else before
        ends = range(at + 1, len(clauses) + 1)
        # A template accounts for each word, so its longest match is best. The classifier does not.
        for end, by_meaning in [*((e, False) for e in reversed(ends)), *((e, True) for e in ends)]:
            draft = await self._part(clauses, (at, end), done, before, by_meaning=by_meaning)
            if draft is None or not self._may_follow(draft, done, clauses, at):
                continue
            order = [draft, *done] if clauses.comes_first(at, end) else [*done, draft]
            if order[0] is draft and done and HERE in selection_of(draft.steps[0]):
                order[0] = replace(
                    _about(draft, *selection_of(before[0])), reference=done[-1].reference
                )
            if found := await self._rest(clauses, end, order, before):
                return found
        return None

    def _may_follow(self, draft: Draft, done: Sequence[Draft], clauses: Clauses, at: int) -> bool:
        """A change does not follow a question: "did you update lab-1 and reboot it?"."""
        if done and self._are_changes(done[-1:]) and any(s.tool == QUERY for s in draft.steps):
            # A description restricts the change: "reboot all machines, the ones with updates".
            return has("<imperatives>|^<question_words>", draft.text)
        if not done or not any(map(self.is_change, draft.steps)):
            return True
        is_request = self._are_changes(done[-1:]) or has("^<imperatives>", done[-1].text)
        return is_request or clauses.starts_sentence(at)

    async def _part(
        self,
        clauses: Clauses,
        span: tuple[int, int],
        done: Sequence[Draft],
        before: Sequence[Match],
        *,
        by_meaning: bool,
    ) -> Draft | None:
        text = clauses.part(*span)
        later = clauses.part(max(span[0], 1), span[1]) if span[1] > 1 else ""
        if has("<repairs>|^<corrections>", later):
            return None  # it takes back what came before
        if clauses.ending and not has("<final_verbs>$", text):
            text = f"{text} {clauses.ending}"
        is_elliptic = done and not by_meaning and not has("<rejections>|<narrowing>", text)
        # After "all except …", a name may continue the exceptions.
        is_elliptic = is_elliptic and "exclude" not in before[-1].arguments
        if is_elliptic and (draft := self.amendment(text, before, is_clause=True)):
            return draft
        if draft := await self.clause(text, before, by_meaning=by_meaning):
            # The classifier finds a question in a statement too: "that one is off limits".
            is_stated = by_meaning and clauses.spans[1:] and is_statement(text)
            return None if is_stated and not self._are_changes([draft]) else draft
        # "Turn lab-1 off and lab-2 on" leaves the verb out.
        is_gapped = (
            done and has(r"\S+ (?:<particles>)$", text) and has("<particles>$", done[-1].text)
        )
        if is_gapped:
            verb = without("<padding>", done[-1].text).split()[0]
            return await self.clause(f"{verb} {text}", before, by_meaning=False)
        if by_meaning or not (before or clauses.spans[1:]) or len(text.split()) > _SHORT:
            return None
        # "…, then shut down" and "… and restart cups" leave the machine out.
        steps = (self.exactly(said) for said in self._placed(text, "on", "bare"))
        step = next(
            (s for s in steps if s and selection_of(s) == [HERE] and self._is_plain(s)), None
        )
        return Draft((step,), text) if step else None

    def _is_plain(self, step: Match) -> bool:
        """Whether a step is a change whose package or service is a well-known one."""
        names = [each.value for each in self.abilities.subjects(step) if each.kind in _PROGRAMS]
        tokens = self.words.tokens(" ".join(names), self.site)
        return self.is_change(step) and all(token.kind is not Kind.WORD for token in tokens)


def _about(draft: Draft, *selection: str) -> Draft:
    steps = [on(step, selection) if HERE in selection_of(step) else step for step in draft.steps]
    return replace(draft, steps=tuple(steps))
