"""Adds the word that a sentence omits because it is clear from the context. Pure.

While a timer "eggs" runs, "never mind the eggs" is read as "never mind the eggs timer". The added
word has no text of its own, so the call still has the owner's words.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace

from agent_app.household.reading import Before, Situation, call_of
from agent_app.household.sentence import Mark, Piece, Pieces, Sentence, plain_words
from agent_app.household.vocabulary import has, is_a, pattern
from agent_app.reminders.names import has_words
from agent_app.reminders.reminder import Reminder
from fleet.base.messages import fold, translate, word_list

_LONGEST, _LONGEST_ELLIPSIS, _LONGEST_ANSWER = 12, 6, 1000
_SHORTEST_PART = 4


def with_its_noun(sentence: Sentence, situation: Situation) -> Sentence | None:
    """The sentence with "timer" or "reminder" after the name of one, or after a remark on one."""
    pieces = sentence.pieces
    if has(sentence.masked, "nouns") or Mark.LIST in sentence.masked or pieces[_LONGEST:]:
        return None
    for at in reversed(range(len(pieces))):
        word = pieces[at].word
        if word in Mark or is_a(word, "harmless", "determiners", "orders"):
            continue
        if kinds := [each.kind for each in situation.reminders if _is_called(each, word)]:
            return _with(sentence, at + 1, kinds[0])
    is_running = any(each.kind == "timer" for each in situation.reminders)
    if is_running and situation.before.is_about_reminders and not pieces[_LONGEST_ELLIPSIS:]:
        return _with(sentence, len(pieces), "the", "timer")
    return None


def timer_named_in(sentence: Sentence, situation: Situation) -> range:
    """The positions of a timer's whole name; empty unless the sentence has exactly one."""
    words = [piece.word for piece in sentence.pieces]
    names = (plain_words(each.text) for each in situation.reminders if each.kind == "timer")
    found = [
        range(at, at + len(name))
        for name in names
        for at in range(len(words))
        if _telling(name) and words[at : at + len(name)] == name
    ]
    return found[0] if len(found) == 1 else range(0)


def named_in(pieces: Pieces, situation: Situation) -> Reminder | None:
    """The one timer or reminder whose text has the most of these words."""
    words = _telling([piece.word for piece in pieces])
    shared = {
        each: sum(has_words(each.text, [word], each.language) for word in words)
        for each in situation.reminders
    }
    return _best(shared)


def called(name: Pieces, situation: Situation) -> Reminder | None:
    """The one timer or reminder whose text has all of these words, perhaps within a compound."""
    words = [piece.word for piece in name]
    found = [each for each in situation.reminders if all(_mentions(each, w) for w in words)]
    return found[0] if len(found) == 1 and _telling(words) else None


def strangers(pieces: Pieces, reminder: Reminder) -> list[str]:
    """The significant words that are not in a reminder's text."""
    words = _telling([piece.word for piece in pieces])
    return [w for w in words if not (_mentions(reminder, w) or is_a(w, "states", "progress"))]


def last_reminder(situation: Situation) -> Reminder | None:
    """The reminder that the last turn was about; None unless there is exactly one."""
    before = situation.before
    if not (before.is_done and before.calls):
        return None
    shown = [before.data.get("reminder", {}), *before.data.get("reminders", ())]
    numbers = {f"#{each['id']}" for each in shown if "id" in each}
    numbers |= {before.calls[-1].arguments.get(key) for key in ("which", "about")}
    found = [each for each in situation.reminders if f"#{each.id}" in numbers]
    found = found or [e for e in situation.reminders if e.rule and e.text in _quoted(before.answer)]
    return found[0] if len(found) == 1 else None


def _quoted(answer: str) -> list[str]:
    return re.findall(r"[“„]([^“”„]+)[”“]", answer)


def last_days(before: Before, language: str) -> list[str]:
    """The days that the last answer names, also within what it quotes."""
    answer = Sentence.of(re.sub(r'["“”„\\]', "", before.answer[:_LONGEST_ANSWER]), language)
    days = (answer.said([piece]) for piece in answer.pieces if piece.word == Mark.DAY)
    return [*dict.fromkeys(days)]


def after_remark(remark: Pieces, situation: Situation) -> Situation:
    """The situation in which "it" is the reminder or the item that a remark names, if any."""
    if reminder := named_in(remark, situation):
        call, data = call_of("list_reminders", reminder.language), {"id": reminder.id}
        return replace(situation, before=Before((call,), is_done=True, data={"reminder": data}))
    said = {*_telling([piece.word for piece in remark])}
    texts = {item.text for items in situation.lists.values() for item in items}
    own = {text: {*_telling(plain_words(text))} for text in texts}
    shared = {
        text: len(words & said)
        for text, words in own.items()
        if 2 * len(words & said) >= len(words)
    }
    if item := _best(shared):
        call = call_of("find_on_list", "en", items=item)
        return replace(situation, before=Before((call,), is_done=True))
    # The items of an earlier turn are not what "it" means after a remark.
    is_kept = situation.before.is_about_reminders
    return situation if is_kept else replace(situation, before=Before())


def with_its_day(sentence: Sentence, before: Before) -> Sentence:
    """The sentence with the day of the last request in place of the "that" of "that morning"."""
    day = before.calls[-1].arguments.get("day") if before.calls else None
    said = re.compile(pattern("that_day").pattern, re.IGNORECASE).search(sentence.source)
    if not (day and said):
        return sentence
    part = "" if is_a(fold(said[0]).split()[-1], "no_times") else said[0].split()[-1]
    return Sentence.of(sentence.source.replace(said[0], f"{day} {part}", 1), sentence.language)


def with_its_verb(sentence: Sentence, before: Before) -> Sentence | None:
    """After a reminder, "and at 3 to ring Jo" is read as "remind me at 3 to ring Jo"."""
    pieces = sentence.pieces
    if not (before.is_done and before.tool == "set_reminder" and is_a(pieces[0].word, "joints")):
        return None
    first = next((p for p in pieces if not is_a(p.word, "joints", "time_leads", "fillers")), None)
    if first is None or first.word not in {Mark.TIME, Mark.DAY} or sentence.is_question:
        return None
    key = (
        "household-wake-me" if before.calls[-1].arguments.get("is_alarm") else "household-remind-me"
    )
    text = f"{translate(key, sentence.language)} {sentence.source[pieces[0].end :]}"
    return Sentence.of(text, sentence.language)


def _mentions(reminder: Reminder, word: str) -> bool:
    """Whether a reminder's text contains the word.

    A German compound is also named by a part, and a word by a compound that it begins.
    """
    if has_words(reminder.text, [word], reminder.language):
        return True
    pairs = (sorted((word, own), key=len) for own in plain_words(reminder.text))
    return bool(word_list("reminder-compounding", reminder.language)) and any(
        part[_SHORTEST_PART:]
        and whole[len(part) + _SHORTEST_PART - 1 :]
        and (whole.startswith(part) or (part == word and whole.endswith(part)))
        for part, whole in pairs
    )


def _is_called(reminder: Reminder, word: str) -> bool:
    """Whether a word names the reminder. A timer "Pizzateig" is also called "der Teig"."""
    is_tail = reminder.kind == "timer" and word[3:] and fold(reminder.text).endswith(word)
    return bool(is_tail) or has_words(reminder.text, [word], reminder.language)


def _telling(words: Sequence[str]) -> list[str]:
    common = ("harmless", "determiners", "speakers", "stating_verbs", "negations", "nouns")
    return [word for word in words if word not in Mark and word[2:] and not is_a(word, *common)]


def _best[T](counts: Mapping[T, int]) -> T | None:
    most = max(counts.values(), default=0)
    best = [each for each, count in counts.items() if count == most]
    return best[0] if most and len(best) == 1 else None


def _with(sentence: Sentence, at: int, *words: str) -> Sentence:
    end = sentence.pieces[at - 1].end
    added = (Piece(word, end, end) for word in words)
    return replace(sentence, pieces=[*sentence.pieces[:at], *added, *sentence.pieces[at:]])
