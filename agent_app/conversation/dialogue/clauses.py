"""Finds where a sentence may be split into clauses. Pure."""

import re
from dataclasses import dataclass
from itertools import pairwise

from agent_app.conversation.dialogue.words import PUNCTUATION, has, pattern, without
from agent_app.intents.selections import Site, tag
from agent_app.intents.tokens import Kind, split, unquoted

ORDERING = "<before>|<after>|<conditionals>|<repairs>"
"""Words that join two clauses in another way than one after the other."""
MOST_CLAUSES = 8
_MARK = re.compile(r"[,;:.?!]+\s+|[,;](?=[^\W\d])|\s[-–—]\s|\s\(")
_AMPERSAND = re.compile(r"&(?=\s)")


def pieces(text: str, *, before: str = "") -> list[str]:
    """A text cut after its punctuation, and `before` these words. Together they are the text."""
    plain = unquoted(text)
    cuts = {hit.end() for hit in _MARK.finditer(plain)}
    cuts |= {hit.start() for hit in pattern(before).finditer(plain)} if before else set()
    return [text[start:end] for start, end in pairwise(sorted({0, *cuts, len(text)}))]


def in_order(text: str) -> str:
    """Rewrite "before you A, B" and "B before A" as "B, A", and "after" likewise."""
    for name in ("before", "after"):
        hit = pattern(f"<{name}>(?! that| this)").search(unquoted(text))
        if hit is None:
            continue
        main, minor = text[: hit.start()].strip(PUNCTUATION), text[hit.end() :]
        if not without("<padding>", main):
            minor, _, main = minor.partition(",")
        minor = re.sub(r"^\s*(\w+?)(t?t|p?p)?ing\b", _stem, minor).strip(PUNCTUATION)
        if main.strip() and minor:
            return f"{main}; {minor}" if name == "before" else f"{minor}; {main}"
    return text


def _stem(hit: re.Match[str]) -> str:
    """ "Rebooting" as "reboot". The templates' spelling correction adds a missing e."""
    return hit[1] + (hit[2] or "")[:1]


def split_at(name: str, text: str) -> tuple[str, str] | None:
    """The text before and after the first word of a class; None without one."""
    hit = pattern(f"<{name}>").search(unquoted(text))
    return hit and (text[: hit.start()].strip(PUNCTUATION), text[hit.end() :].strip(PUNCTUATION))


@dataclass(frozen=True)
class Clauses:
    """A sentence and the spans between its joints. A list ("htop and jq") has joints too."""

    text: str
    spans: tuple[tuple[int, int], ...]
    ending: str = ""
    """A verb or particle that each clause is taken to end with."""

    @classmethod
    def of(cls, text: str, site: Site | None = None) -> Clauses:
        """With a `site`, a list of its machines stays whole."""
        tokens = tag(split(text), site) if site else ()
        lists = [t for t in tokens if t.kind in {Kind.SELECTION, Kind.EXCLUSION}]
        plain = unquoted(text)
        joints = [
            hit for each in (_MARK, _AMPERSAND, pattern("<joints>")) for hit in each.finditer(plain)
        ]
        joints = [hit for hit in joints if not any(t.start <= hit.start() < t.end for t in lists)]
        spans, start = [], 0
        for begin, end in [*sorted(hit.span() for hit in joints), (len(text), len(text))]:
            if without("<order>|<padding>", text[start:begin]):
                spans.append((start, begin))
            start = max(start, end)
        return cls(text, tuple(spans))

    def __len__(self) -> int:
        return len(self.spans)

    def part(self, first: int, end: int) -> str:
        """The clauses from `first` up to `end` as one, without words that only order them."""
        return without("<order>", self.text[self.spans[first][0] : self.spans[end - 1][1]])

    def starts_sentence(self, at: int) -> bool:
        return bool(re.search(r"[.?!;]", self.text[self.spans[at - 1][1] : self.spans[at][0]]))

    def comes_first(self, first: int, end: int) -> bool:
        """Whether a later clause is to be done earlier: "…, but update it first"."""
        return first > 0 and has(
            "<earlier>", self.text[self.spans[first - 1][1] : self.spans[end - 1][1]]
        )

    def shared_ending(self) -> str:
        """The last clause's verb or particle, if the first clause lacks one.

        In "starte lab-1 und dann lab-2 neu", the first clause alone would mean "switch on".
        """
        final = pattern("<final_verbs>$")
        ending = final.search(self.text.rstrip(PUNCTUATION))
        return ending[0] if ending and not final.search(self.part(0, 1)) else ""
