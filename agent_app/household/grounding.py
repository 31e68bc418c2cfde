"""Says the word that a sentence leaves out because the household knows it. Pure.

While a timer "eggs" runs, "never mind the eggs" is read as "never mind the eggs timer". The added
word has no text of its own, so the call still has the owner's words.
"""

from dataclasses import replace

from agent_app.household.reading import Situation
from agent_app.household.sentence import Mark, Piece, Sentence
from agent_app.household.vocabulary import has, is_a
from agent_app.reminders.names import has_words

_LONGEST, _LONGEST_ELLIPSIS = 12, 6


def with_its_noun(sentence: Sentence, situation: Situation) -> Sentence | None:
    """The sentence with "timer" or "reminder" after the name of one, or after a remark on one."""
    pieces = sentence.pieces
    if has(sentence.masked, "nouns") or Mark.LIST in sentence.masked or pieces[_LONGEST:]:
        return None
    for at in reversed(range(len(pieces))):
        word = pieces[at].word
        if word in Mark or is_a(word, "harmless", "determiners", "orders"):
            continue
        if kinds := [e.kind for e in situation.reminders if has_words(e.text, [word], e.language)]:
            return _with(sentence, at + 1, kinds[0])
    is_running = any(each.kind == "timer" for each in situation.reminders)
    if is_running and situation.before.is_about_reminders and not pieces[_LONGEST_ELLIPSIS:]:
        return _with(sentence, len(pieces), "the", "timer")
    return None


def _with(sentence: Sentence, at: int, *words: str) -> Sentence:
    end = sentence.pieces[at - 1].end
    added = (Piece(word, end, end) for word in words)
    return replace(sentence, pieces=[*sentence.pieces[:at], *added, *sentence.pieces[at:]])
