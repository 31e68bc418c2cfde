"""Rewrites Markdown for speech: short, without code, tables, URLs or reasoning. Pure."""

import re
import textwrap
import unicodedata

from markdown_it import MarkdownIt

from agent_app.llm.thoughts import ThoughtTags
from agent_app.speech.language import SpeechLanguage, speech_language

SPOKEN_CHARACTERS = 300

_MARKDOWN = MarkdownIt("commonmark", {"html": False}).enable("strikethrough")
# A full stop after a single letter or a list's number ends no sentence.
_SENTENCE_END = re.compile(r"\n|(?<!\b[^\W\d])(?<!^\d)(?<!^\d\d)[.!?] ")
_CLAUSE_END = re.compile(r"(?<=[.!?:;,]) ")
# Piper's memory grows with the length of its input.
_MAX_CLAUSE = 160
_FENCE = re.compile(r"\s*(```|~~~)")
_TABLE_ROW = re.compile(r"\s*\||.* \| .* \| ")
_LINE_MARKER = re.compile(r"^\s*(?:(?:[-*+•>]|#+)\s+)+")
_NUMBER = re.compile(r"^\s*(\d{1,2})[.)]\s+")
# A choice is picked by its number, so it is spoken even at the end of a long answer.
_CHOICE = re.compile(r"[1-5]\. ")
_URL = re.compile(r"\b(?:\w+://|www\.)\S*[^\s.,;:!?)]")
_IDENTIFIER = re.compile(r"\b[0-9a-f]{8}(?:-?[0-9a-f]{4}){6,}\b")
_ADDRESS = r"(?:\d{1,3}(?:\.\d{1,3}){3}(?:[:/]\d+)?|(?:[0-9a-f]{0,4}:){3,7}[0-9a-f]{1,4})"
_ADDRESSED = re.compile(
    rf"(?i)(?:,? at|,? unter|,| ·|; [\w -]+:) {_ADDRESS}(?!\.?\w)| ?\({_ADDRESS}\)"
)
_SILENT = re.compile(r"[*_`#|~<>\[\]{}\\→]|(?<=[^\W\d])-(?=\d)")


class SpokenAnswer:
    """Turns a streamed answer into sentences to speak, up to about `limit` characters.

    `by_ear` is for a listener without a screen: a third shorter, and without item numbers and
    incidental addresses.
    """

    def __init__(
        self, language: str, limit: int = SPOKEN_CHARACTERS, *, by_ear: bool = False
    ) -> None:
        self._by_ear = by_ear
        self._language = speech_language(language)
        self._limit = limit * 2 // 3 if by_ear else limit
        self._thoughts = ThoughtTags()
        self._pending = ""
        self._line = ""
        self._spoken = 0
        self._in_code = False
        self._omitted = False

    def feed(self, text: str) -> list[str]:
        """Add streamed text and return the completed sentences."""
        self._pending += self._thoughts.split(text)[0]
        return self._drain()

    def finish(self) -> list[str]:
        """Flush the last sentence, and say so if anything was omitted."""
        self._pending += self._thoughts.split("", last=True)[0] + "\n"
        sentences, language = self._drain(), self._language
        by_ear = language.rest_by_ear if self._spoken else language.unspeakable
        rest = by_ear if self._by_ear else language.rest
        return [*sentences, rest] if self._omitted else sentences

    def _drain(self) -> list[str]:
        sentences = []
        while end := _SENTENCE_END.search(self._pending):
            piece, self._pending = self._pending[: end.end()], self._pending[end.end() :]
            if sentence := self._sentence(piece):
                sentences.append(sentence)
        return sentences

    def _sentence(self, piece: str) -> str:
        line = self._line or piece
        self._line = "" if piece.endswith("\n") else line
        if fence := _FENCE.match(piece):
            self._in_code = not self._in_code
        if self._by_ear:
            piece = _ADDRESSED.sub("", _NUMBER.sub("", piece))
        is_long = self._spoken >= self._limit * (3 if _CHOICE.match(piece) else 1)
        if fence or self._in_code or _TABLE_ROW.match(line) or is_long:
            self._omitted |= bool(piece.strip())
            return ""
        sentence = _plain(piece, self._language)
        if len(sentence) > self._limit:
            sentence, self._omitted = sentence[: self._limit].rsplit(" ", 1)[0] + ".", True
            self._spoken = self._limit
        self._spoken += len(sentence)
        return sentence


def for_speech(
    markdown: str, language: str, limit: int | None = SPOKEN_CHARACTERS, *, by_ear: bool = False
) -> str:
    """Rewrite a complete text for speech. Without a `limit`, no line is omitted."""
    if limit is None:
        lines = (_plain(line, speech_language(language)) for line in markdown.splitlines())
        return " ".join(filter(None, lines))
    answer = SpokenAnswer(language, limit, by_ear=by_ear)
    return " ".join(answer.feed(markdown) + answer.finish())


def clauses(text: str) -> list[str]:
    """Split plain text into clauses for synthesis."""
    return [part for each in _CLAUSE_END.split(text) for part in textwrap.wrap(each, _MAX_CLAUSE)]


def _plain(markdown: str, language: SpeechLanguage) -> str:
    (inline,) = _MARKDOWN.parseInline(_NUMBER.sub(r"\1: ", _LINE_MARKER.sub("", markdown)))
    text = "".join(token.content for token in inline.children or ())
    text = _IDENTIFIER.sub("", _URL.sub(language.link, text))
    for written, spoken in language.pronunciations.items():
        text = re.sub(rf"(?<!\w){re.escape(written)}(?!\w)", spoken, text)
    text = "".join(" " if _is_silent(sign) else sign for sign in _SILENT.sub(" ", text))
    text = re.sub(r" (?=[.,!?](?: |$))", "", " ".join(text.replace(" · ", ", ").split()))
    if not any(sign.isalnum() for sign in text):
        return ""
    return text if text[-1] in ".!?:,;" else f"{text}."


def _is_silent(sign: str) -> bool:
    """Whether this is an emoji or control character, which would be read out by name."""
    return sign != "°" and unicodedata.category(sign) in {"So", "Cc", "Cf", "Cs"}
