"""Continue an interrupted answer on another model server without repeating text. Pure."""

import re

_WORD_END = re.compile(r"\s\S*\Z")
# So much alike is a repetition, not two sentences that begin the same way.
_ALIKE = 24


class Continuation:
    """Removes repeated text from the start of a continuation.

    Some servers restart the assistant's message instead of continuing it. A possible repeat is
    buffered, up to the length of the earlier text, until it is confirmed or ruled out.
    """

    def __init__(self, said: str, *, before: str = "") -> None:
        """`before` is the client's own prefill of the answer, if any."""
        self._said = said
        self._told = (said, before + said) if before else (said,)
        self._held: str | None = ""
        self._joined = False

    def take(self, piece: str) -> str:
        """Add `piece`, and return the text that is known to be new."""
        if self._held is None:
            return self._join(piece)
        self._held += piece
        if any(told != self._held and told.startswith(self._held) for told in self._told):
            return ""
        return self.end()

    def end(self) -> str:
        """Flush the buffered text that is not a repeat."""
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
        """Avoid a double space where the texts join."""
        if self._joined or not text:
            return text
        self._joined = True
        return text.lstrip(" ") if self._said.endswith((" ", "\n")) else text


def _common(one: str, other: str) -> int:
    for place, (a, b) in enumerate(zip(one, other, strict=False)):
        if a != b:
            return place
    return min(len(one), len(other))
