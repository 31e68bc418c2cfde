"""One expert continues what another began, and nothing is said twice. Pure."""

import re

_WORD_END = re.compile(r"\s\S*\Z")
# So much alike is a repetition, not two sentences that begin the same way.
_ALIKE = 24


class Continuation:
    """Passes on the text of a continuation, without what merely repeats the text so far.

    Some servers do not go on from an assistant's message but tell it again from its beginning.
    What could be that is held back (never more than the text so far), until it is clear.
    """

    def __init__(self, said: str, *, before: str = "") -> None:
        """`before` is what the client itself had put before the text so far, if anything."""
        self._said = said
        self._told = (said, before + said) if before else (said,)
        self._held: str | None = ""
        self._joined = False

    def take(self, piece: str) -> str:
        """The part of `piece`, and of what was held back, that is new."""
        if self._held is None:
            return self._join(piece)
        self._held += piece
        if any(told != self._held and told.startswith(self._held) for told in self._told):
            return ""
        return self.end()

    def end(self) -> str:
        """What is still held back and new, when the continuation is over."""
        held, self._held = self._held, None
        if held is None:
            return ""
        return self._join(held[self._repeated(held) :])

    def _repeated(self, held: str) -> int:
        whole = [len(told) for told in self._told if held.startswith(told)]
        if whole:
            return max(whole)
        alike = _common(held, self._said)
        if alike < _ALIKE:
            return 0
        end = _WORD_END.search(held[:alike])
        return end.start() if end else alike

    def _join(self, text: str) -> str:
        """Two blanks do not meet where the texts join."""
        if self._joined or not text:
            return text
        self._joined = True
        return text.lstrip(" ") if self._said.endswith((" ", "\n")) else text


def _common(one: str, other: str) -> int:
    for place, (a, b) in enumerate(zip(one, other, strict=False)):
        if a != b:
            return place
    return min(len(one), len(other))
