"""Measure how long it takes to find out whether a sentence is a command."""

import time
from collections.abc import Iterable

from agent_app.intents.matcher import LONGEST_TEXT, Matcher
from bench.figures import Figure

GOAL = "≤ 10 ms"
ROUNDS = 20
MACHINES = tuple(
    f"{family}-{number}"
    for family in ("node", "lab", "db-node", "web-node")
    for number in range(1, 51)
)
NO_COMMANDS = (
    "what is the best way to provision node 3 with two disks and why?",
    "please don't provision node 3",
    "write a poem about lab-1 and its loud fan",
    "richte node 3 ein, aber erst wenn ich es sage",
    "run the playbook on all machines except node 3",
)
HOSTILE = (
    "node-1 " * 42,
    "tag a, " * 42,
    "please " * 42,
    "yes " * 75,
    "of of of 1 " * 27,
    "run the playbook on " * 15,
    "1" * LONGEST_TEXT,
    "lab-x " * 50,
)


def measure() -> list[Figure]:
    """Time each sentence, with 200 machines in the registry."""
    matcher = Matcher.load()
    commands = [
        example
        for language in matcher.languages
        for wording in matcher.language(language).wordings.values()
        for example in wording.examples
    ]
    for language in matcher.languages:  # once for each registry, not for each sentence
        matcher.match("status", machines=MACHINES, first=language)
    return [
        _figure(matcher, "a command heard", commands),
        _figure(matcher, "a sentence that is none", NO_COMMANDS),
        _figure(matcher, f"{LONGEST_TEXT} hostile characters", HOSTILE),
    ]


def _figure(matcher: Matcher, what: str, sentences: Iterable[str]) -> Figure:
    samples = [
        _milliseconds(matcher, sentence[:LONGEST_TEXT])
        for _ in range(ROUNDS)
        for sentence in sentences
    ]
    note = f"{len(MACHINES)} machines, {len(matcher.languages)} languages"
    return Figure(what, tuple(samples), "ms", GOAL, 2, note)


def _milliseconds(matcher: Matcher, sentence: str) -> float:
    began = time.perf_counter()
    matcher.match(sentence, machines=MACHINES)
    return (time.perf_counter() - began) * 1000
