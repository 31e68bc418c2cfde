"""Tags a sentence for the classifier: selections, jobs, packages, paths, times and commands. Pure.

The classifier sees placeholders for these values, so its training examples fit any fleet.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace

from agent_app.intents.language import Language
from agent_app.intents.meaning.catalogue import Catalogue
from agent_app.intents.selections import Site, is_class_word, tag
from agent_app.intents.tokens import QUOTED, Kind, Token, Tokens, clean, split, with_spans
from fleet.machines.selection import ALL

_SPELT = re.compile(r"(?<![\w'’-])[a-z](?: [a-z])+(?![\w-])", re.IGNORECASE)
PLACEHOLDERS = {
    Kind.COMMA: ",",
    Kind.NUMBER: "3",
    Kind.SELECTION: "host",
    Kind.EXCLUSION: "",
    Kind.SOFTWARE: "app",
    Kind.JOB: "job",
    Kind.MODEL: "llm",
    Kind.NAME: "xyz",
    Kind.PATH: "path",
    Kind.COMMAND: "shell command",
    Kind.TIME: "",
}


def mask(token: Token) -> str:
    """The token as the classifier sees it."""
    if token.kind is Kind.SELECTION and token.value == ALL:
        return "all hosts"
    return PLACEHOLDERS.get(token.kind, token.value)


class Tokenizer:
    """Tags all languages at once, because people mix them."""

    def __init__(self, catalogue: Catalogue, languages: Sequence[Language]) -> None:
        self._catalogue = catalogue
        self._languages = languages
        self._commands = [re.compile(each, re.IGNORECASE) for each in catalogue.lists["commands"]]

    def __call__(self, text: str, site: Site) -> Tokens:
        source = rest = clean(text)
        commands = self._command(source)
        # Replacements keep their length, so that the spans hold.
        for start, end in commands:
            rest = rest[:start] + "_" * (end - start) + rest[end:]
        rest = _SPELT.sub(self._joined, rest)
        for name, word in (("manners", ""), ("ones", "1")):
            rest = self._catalogue.patterns[name].sub(lambda m, w=word: w.ljust(len(m[0])), rest)
        tokens = with_spans(split(rest), Kind.COMMAND, source, *commands)
        words = [part for each in self._times(tokens, rest) for part in self._parts(each, site)]
        return tuple(self._classified(token, site) for token in tag(words, site))

    def masked(self, tokens: Tokens) -> str:
        """The sentence with placeholders, and without polite phrases."""
        text = " ".join(filter(None, map(mask, tokens)))
        text = " ".join(self._catalogue.patterns["polite"].sub("", text).split())
        text = re.sub(r"\bjob job\b", "job", text)
        conjunction = self._catalogue.patterns["conjunctions"].pattern
        return re.sub(rf"\bapp(?:(?: ,)?(?: {conjunction})? app\b)+", "app", text).strip(" ,")

    def _joined(self, letters: re.Match[str]) -> str:
        """Speech recognition writes "vlc" as "v l c"."""
        word = letters[0].replace(" ", "").lower()
        return word.ljust(len(letters[0])) if word in self._catalogue.software else letters[0]

    def _command(self, text: str) -> list[tuple[int, int]]:
        """The span of a shell command or an SSH key. A lone quoted word is usually neither."""
        known = self._catalogue.commands
        if key := self._catalogue.patterns["ssh_keys"].search(text):
            return [key.span()]
        if quoted := QUOTED.search(text):
            line = quoted[0][1:-1]
            if " " in line or line in known or "/" in line:
                return [(quoted.start() + 1, quoted.end() - 1)]
        for pattern in self._commands:
            hit = pattern.search(text)
            if hit and (hit[1].partition(" ")[0] in known or re.match(r"/|\S+ --?\w", hit[1])):
                return [hit.span(1)]
        return []

    def _times(self, tokens: Tokens, text: str) -> Iterator[Token]:
        patterns = self._catalogue.patterns
        times = [
            hit
            for language in self._languages
            for hit in language.times.finditer(text)
            if not patterns["conditions"].match(hit[0]) and not patterns["separators"].match(hit[0])
        ]
        if all(patterns["vague_times"].fullmatch(hit[0]) for hit in times):
            times = []
        for token in tokens:
            is_time = any(time.start() <= token.start and token.end <= time.end() for time in times)
            if token.kind is not Kind.SIGN:
                yield replace(token, kind=Kind.TIME) if is_time else token

    def _parts(self, token: Token, site: Site) -> Sequence[Token]:
        """Separate a name from the noun that it is joined to, as in "web-job"."""
        name, _, noun = token.value.rpartition("-")
        is_whole = token.value in {*site.machines, *site.groups, *site.jobs}
        is_noun = (
            is_class_word(noun)
            if name in site.groups
            else noun in self._catalogue.words["suffixes"]
        )
        if token.kind is not Kind.WORD or is_whole or not (name and is_noun) or name[0] == "/":
            return [token]
        cut = token.start + token.raw.rfind("-")
        return [
            Token(Kind.WORD, name, name, token.start, cut),
            Token(Kind.WORD, noun, noun, cut + 1, token.end),
        ]

    def _classified(self, token: Token, site: Site) -> Token:
        word = token.value
        if token.kind is not Kind.WORD or is_class_word(word):
            return token
        kinds = {
            Kind.PATH: word.startswith("/"),
            Kind.JOB: word in site.jobs,
            Kind.SOFTWARE: word in self._catalogue.software,
            Kind.MODEL: word.startswith(self._catalogue.model_families),
        }
        return replace(token, kind=next((kind for kind in kinds if kinds[kind]), Kind.WORD))
