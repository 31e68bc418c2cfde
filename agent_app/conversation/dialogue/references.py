"""Finds phrases that select machines without naming them: "those", "the ones with updates". Pure.

Such a phrase is replaced by a placeholder name, so that the clause parses like any other.
"""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from typing import Any

from agent_app.conversation.dialogue.words import (
    PUNCTUATION,
    form,
    has,
    is_only,
    languages,
    pattern,
    without,
)
from agent_app.intents.selections import Site, tag
from agent_app.intents.tokens import Kind, split, unquoted
from agent_app.tools.query.question import parse_question

THOSE = "zqa-9901"
"""Stands for the machines of a clause's reference."""
HERE = "zqb-9902"
"""Stands for the machine that a clause implies, or calls "it"."""

# Longer phrases come first: "the other one" before "one".
_ANAPHORS = ("others", "other", "every", "both", "first", "second", "third", "last", "several")
REFERRING = (
    "<one>|<there>|<several>|<things>|<plural_things>|<both>|<other>|<others>|<first>|<last>"
    "|<personal>"
)
_NOUN_PHRASE = (
    r"(?P<opening><quantifiers>|<articles>) (?P<adjectives>(?:[\w-]+ ){0,3}?)"
    r"(?P<noun><plurals>|<nouns>)"
)
_LINK = (
    r"(?P<group> (?:in|im) (?:<articles> )?[\w-]+)?(?P<among> <among>)?"
    r"(?P<between> <between>)?,? (?:<relatives>|<attributive>)"
)
DESCRIPTION = (
    r"(?:<articles>|<heads>) (?:[\w-]+ ){1,3}(?:<plurals>|<nouns>)|<articles> (?!<plurals>)\w+s"
    rf"|(?:(?:{_NOUN_PHRASE}|<heads>|<plurals>) )(?:<relatives>|<attributive>) .+"
    r"|(?:<open_heads>|(?=<question_words>)<relatives>) .+|\w+ <plurals>"
)
_PACKAGE = re.compile(r"[a-z0-9][a-z0-9.+_@-]+")


@dataclass(frozen=True)
class Reference:
    """A phrase that selects machines, as it was `said`.

    `kind` is a word class such as "both", or one of: `named` (the machines `names`), `condition`
    (those for which `tool` with `arguments` holds, or does not if `negate`), `needing` (those
    that need the step) and `unclear`. A condition on logins has the user in `names`.
    `is_one` asks for a single machine, `among` for a choice among the last answer's machines.
    """

    kind: str
    said: str
    names: tuple[str, ...] = ()
    tool: str = ""
    arguments: Mapping[str, Any] = field(default_factory=dict)
    negate: bool = False
    is_one: bool = False
    among: bool = False


Rewritten = tuple[str, Reference]
"""A clause with a placeholder, and what the placeholder stands for."""


def rewritings(text: str, site: Site, language: str) -> Iterator[Rewritten]:
    """Each way to read one phrase of a clause as a reference, the likeliest first."""
    for code in languages(language):
        yield from _conditions(text, site, code)
    for code in languages(language):
        yield from _anaphors(text, code)


def has_reference(text: str, site: Site) -> bool:
    """Whether a clause has a pronoun or a condition."""
    return has(REFERRING, text) or any(rewritings(text, site, "en"))


def condition_on(machine: str, text: str, site: Site) -> Reference | None:
    """Read "lab-1 needs a reboot" or "it is idle" as a condition that selects this machine."""
    predicate = without(f"(?:<prepositions> )?(?:<articles> )?{re.escape(machine)}|<there>", text)
    for code in languages():
        for said in (without("^<one>", predicate, code), predicate):
            if found := _condition(text, {}, said, site, code):
                return replace(found, arguments={**found.arguments, "machine": machine})
    return None


def unclear_condition(text: str) -> Rewritten | None:
    """Read a relative clause that is not understood as a selection, so that it is asked for."""
    opening = rf"(?:{_NOUN_PHRASE}|<heads>)(?: <between>)?,? <relatives>|<open_heads>"
    hit = pattern(opening).search(unquoted(text))
    if hit is None:
        return None
    return text[: hit.start()] + THOSE, Reference("unclear", text[hit.start() :])


def _anaphors(text: str, code: str) -> Iterator[Rewritten]:
    plain = unquoted(text)
    for kind in (*_ANAPHORS, "there", "one"):
        for hit in reversed([*pattern(f"<{kind}>", code).finditer(plain)]):
            name = form("on", code, THOSE) if has(r"<there>|\w*<places>", hit[0]) else THOSE
            yield text[: hit.start()] + name + text[hit.end() :], Reference(kind, hit[0])


def _conditions(text: str, site: Site, code: str) -> Iterator[Rewritten]:
    plain = unquoted(text)
    openings = (
        rf"(?:{_NOUN_PHRASE}|(?P<head><heads>|<plurals>)){_LINK}",
        "(?P<open><open_heads>)(?P<among> <among>)?",
        "(?P<place><places>)",
    )
    for hit in (hit for each in openings for hit in pattern(each, code).finditer(plain)):
        found = hit.groupdict("")
        link = pattern("<attributive>$", code).search(hit[0])
        start = hit.end() - (len(link[0]) if link else 0)
        name = form("on", code, THOSE) if found.get("place") else THOSE
        head = without("<narrowing>$", text[: hit.start()].strip())
        before = f"{head} {name}{found.get('between', '')}"
        # The condition's end is not marked: "reboot the ones with updates tonight at 3".
        for word in reversed([*re.finditer(r"[^\s,;?!]+", plain[start:])]):
            end = start + word.end()
            said = text[hit.start() : end].strip(PUNCTUATION)
            if reference := _condition(said, found, text[start:end], site, code):
                rest = text[end:].strip(PUNCTUATION)
                yield f"{before} {rest}".strip(), reference
    # "The hottest one", "the offline machines".
    for hit in pattern(_NOUN_PHRASE, code).finditer(plain):
        if hit["adjectives"] and (
            reference := _condition(hit[0], hit.groupdict(""), "", site, code)
        ):
            yield text[: hit.start()] + THOSE + text[hit.end() :], reference


def _query(scope: str, predicate: str, site: Site, code: str) -> dict[str, Any] | None:
    """The fleet's query for a condition on the present state, if there is one."""
    plain = pattern("<nobody>", code).sub(form("none", code), without("<perfect>", predicate, code))
    if is_only("<nobody>", re.sub(r"['’]s\b", "", predicate), beside="<logins>|<using>|<having>"):
        plain = form("unused", code)
    for said in (
        predicate,
        plain,
        f"{form('disk', code)} {plain}" if has("<full>", f"{scope} {plain}") else plain,
        without(r"<narrowing>(?= \d)", plain),
    ):
        query = parse_question(form("which", code, scope, said), site.machines, site.groups) or {}
        selects = query.get("where") or query.get("aggregate") in {"most", "least"}
        if selects and not query.keys() & {"since", "events"}:
            return query
    return None


def _condition(
    said: str, found: Mapping[str, str], predicate: str, site: Site, code: str
) -> Reference | None:
    """Read a condition as a query of the fleet, or else as a package or service to look for."""
    scope = f"{found.get('adjectives', '')} {found.get('group', '')}".strip()
    among = bool(found.get("among"))
    if query := _query(scope, predicate, site, code):
        is_ranking = query.get("aggregate") in {"most", "least"}
        is_one = is_ranking and "limit" not in query
        is_one |= has("<nouns>", found.get("noun", ""), code) and not (
            has("<plurals>", found["noun"], code) or has("<quantifiers>", found["opening"], code)
        )
        query = query if is_ranking else query | {"aggregate": "list"}
        return Reference(
            "condition", said, tool="query_fleet", arguments=query, is_one=is_one, among=among
        )
    groups = [word for word in scope.lower().split() if word in site.groups]
    if without("<locatives>|<articles>", scope, code).lower().split() != groups:
        return None
    selected = {"machine": ",".join(groups) or "all"}
    for last in tag(split(predicate), site)[-1:]:
        if last.kind is Kind.EXCLUSION:
            predicate, selected["exclude"] = predicate[: last.start], last.value
    found_fact = _fact(said, predicate, selected, site, code)
    return found_fact and replace(found_fact, among=among)


def _fact(
    said: str, predicate: str, selected: dict[str, str], site: Site, code: str
) -> Reference | None:
    """Read a condition that only the machines themselves can answer."""
    if is_only("<needing>", predicate, beside="<having>|<things>"):
        return Reference("needing", said, arguments=selected)
    if has("<logins>", predicate, code):
        user = without("<logins>|<having>", predicate, code).lower()
        login = Reference("condition", said, (user,), "list_logins", selected)
        return login if _PACKAGE.fullmatch(user) and not has("<negations>", user) else None
    rest = without("<negations>|<running>|<having>|<installed>", predicate, code).lower()
    is_pronoun = bool(pattern("<things>|<plural_things>|<personal>", code).fullmatch(rest))
    negations = len(pattern("<negations>", code).findall(predicate))
    if rest == predicate.strip().lower() or rest in site.machines:
        return None
    if not (is_pronoun or _PACKAGE.fullmatch(rest) or (not rest and has("it's", predicate))):
        return None
    is_service = has("<running>", predicate, code)
    tool, key = ("list_services", "service") if is_service else ("package_installed", "package")
    arguments = selected | {key: "" if is_pronoun else rest}
    return Reference("condition", said, tool=tool, arguments=arguments, negate=negations % 2 == 1)
