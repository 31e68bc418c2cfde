"""The time within a sentence. The sentences are model-written and model-labelled."""

import random

import pytest

from fleet.base.times.finding import find, time_words
from fleet.base.times.reading import read

# The sentence, its time and the rest.
FOUND = """
    at 8pm to take my pill every day | at 8pm every day | to take my pill
    at 9 to call the bank tomorrow. | at 9 tomorrow | to call the bank.
    to feed the cat every day at 7am and at 6pm | every day at 7am and at 6pm | to feed the cat
    every day at 7am to feed the cat and at 6pm | every day at 7am and at 6pm | to feed the cat
    30 minutes before the concert at 8pm | 30 minutes before at 8pm | the concert
    to give drops every 8 hours for 5 days | every 8 hours for 5 days | to give drops
    every day at 7 to run for 30 minutes | every day at 7 | to run for 30 minutes
    to ring Sam at 3pm Chicago time | at 3pm Chicago time | to ring Sam
    every day but Sunday at 6:30 to get up | every day but Sunday at 6:30 | to get up
    at ten to two to leave | at ten to two | to leave
    to take bus 42 at 7 | at 7 | to take bus 42
    to restart lab-1 tonight at 8 | tonight at 8 | to restart lab-1
    tomorrow at 9 to book for Friday at 7 | tomorrow at 9 | to book for Friday at 7
    set a reminder for tomorrow at 9 to call Jo | for tomorrow at 9 | set a reminder to call Jo
    set an alarm for 7 | for 7 | set an alarm
    about movie night on Friday at 8 pm | on Friday at 8 pm | about movie night
    at 7 to fetch the morning paper | at 7 | to fetch the morning paper
    tomorrow at 9 to send the weekly report | tomorrow at 9 | to send the weekly report
    at 9 about Monday's meeting | at 9 | about Monday's meeting
    at 9 to watch "Friday the 13th" | at 9 | to watch "Friday the 13th"
    at 5 to buy Christmas presents | at 5 | to buy Christmas presents
    at 5 to refill the first aid kit | at 5 | to refill the first aid kit
    at 5 to sit in the sun | at 5 | to sit in the sun
    at 5 not to eat | at 5 | not to eat
    to cook on Christmas Eve at 9 | on Christmas Eve at 9 | to cook
    to check room 12 | | to check room 12
    eggs 6 min | 6 min | eggs
    set a second timer for 10 minutes | for 10 minutes | set a second timer
    every other week to mow on Tuesday at 7 | every other week on Tuesday at 7 | to mow
    übernächsten Montag um 9 an den TÜV | übernächsten Montag um 9 | an den TÜV
    am vierten achten um dreizehn Uhr an Jo | am vierten achten um dreizehn Uhr | an Jo
    um 17 Uhr am Spielplatz zu sein | um 17 Uhr | am Spielplatz zu sein
    um 5 am Bahnhof zu sein | um 5 | am Bahnhof zu sein
    in einer Stunde einen Kuchen zu backen | in einer Stunde | einen Kuchen zu backen
    morgen an den Müll um 8 | morgen um 8 | an den Müll
    morgen 2 Brote zu kaufen | morgen | 2 Brote zu kaufen
    Guten Morgen, um 17 Uhr einmal lüften | um 17 Uhr | Guten Morgen einmal lüften
    at 8 to prepare the week | at 8 | to prepare the week
    um 8 alle Fenster zu schließen | um 8 | alle Fenster zu schließen"""
# The sentence, and a word that must be reported.
DOUBTED = """
    to eat at 5 or 6 | or 6
    at 7 that the match is at 9 | at 9
    at 9 that the party is on Saturday | on Saturday
    tomorrow at 9 to call Jo on Friday | on Friday
    every day at 7 to feed the cat and at 8 to walk the dog | at 8
    every Monday at 8 to plan next week | next week
    at 7 to stretch 10 minutes before the run | 10 minutes before
    at 8 to take the drops for 5 days | for 5 days
    every day at 8 except on holidays | except
    every day at 8 but not in the holidays | but
    every day except Sunday and holidays at 8 | holidays
    to ring Sam at 3pm Narnia time | Narnia time
    to ring Sam at 3pm AEST | AEST
    at 9 to call the bank tomorow | tomorow
    at 9 every few days to water the fern | every few days
    to book a table for Friday at 7 | for Friday at 7
    tonight to set the alarm for 6 | for 6
    to call Jo before Friday at 9 | before
    on the Friday before the wedding at 9 | before
    on the last working day at 9 | last
    in 5 to 10 minutes | 5 to
    at 9 on 3/4 to pay | 3/4
    um 8 Uhr 2 Brote zu kaufen | 2 Brote
    um 8 Uhr daran, die Tonne today zu holen | today"""


def rows(table: str) -> list[list[str]]:
    return [[*map(str.strip, line.split("|"))] for line in table.strip().splitlines()]


@pytest.mark.parametrize(("sentence", "when", "rest"), rows(FOUND))
def test_a_time_is_found_wherever_its_parts_stand(sentence: str, when: str, rest: str) -> None:
    found = find(sentence)
    assert (when, rest, ()) == (found.when, found.rest, found.unused)
    assert (read(when) if when else None) == found.said


@pytest.mark.parametrize(("sentence", "word"), rows(DOUBTED))
def test_a_word_that_could_change_the_time_is_reported(sentence: str, word: str) -> None:
    found = find(sentence)
    assert word in " | ".join(found.unused), found


def test_the_time_words_of_a_text_are_listed() -> None:
    assert ("every day", "for 5 days") == time_words("take a pill every day with tea for 5 days")
    assert () == time_words("run for 30 minutes in room 12")


@pytest.mark.parametrize(
    ("texts", "times", "qualifiers"),
    [
        (
            "to call Jo | about the bins | to water 3 plants",
            "at 8pm | tomorrow at 9 | every day at 7 | in 20 minutes | on Mondays at half past six",
            """every other week | except Sundays | but not on Friday | until March | for 3 weeks
            and at 6pm | next Friday | on the 20th | starting tomorrow | at 11 | in the evening""",
        ),
        (
            "an den Müll | Oma anzurufen",
            "um 20 Uhr | morgen um 9 | täglich um 7 | in 20 Minuten | montags um halb sieben",
            """jede zweite Woche | außer sonntags | bis Ende März | drei Wochen lang | ab morgen
            und um 18 Uhr | übernächsten Freitag | am 20. Mai | um 11 | abends""",
        ),
    ],
)
def test_an_added_qualifier_is_used_or_reported(texts: str, times: str, qualifiers: str) -> None:
    chance = random.Random(3)
    choices = [[each for row in rows(t) for each in row] for t in (texts, times, qualifiers)]
    for _ in range(400):
        pieces = [chance.choice(each) for each in choices]
        sentence = " ".join(chance.sample(pieces, len(pieces)))
        found = find(sentence)
        needed = {*" ".join(pieces[1:]).split()} - {"and", "und"}
        assert found.unused or needed <= {*found.when.split()}, sentence


def test_a_long_text_is_searched_to_its_end() -> None:
    assert "at 9 tomorrow" == find(f"at 9 {'to buy 2 eggs and ' * 300}to call Jo tomorrow").when
