"""Remove stop tokens that a server leaves in the text. Pure."""

import re

_MARKS = (
    "<|im_end|>",
    "<|eot_id|>",
    "<|eom_id|>",
    "<|end|>",
    "<|return|>",
    "<|endoftext|>",
    "<|end_of_text|>",
    "<|END_OF_TURN_TOKEN|>",
    "<end_of_turn>",
    "<｜end▁of▁sentence｜>",
    "</s>",
)
_BEGINNINGS = sorted({mark[:size] for mark in _MARKS for size in range(1, len(mark))}, key=len)
_WHOLE = "|".join(map(re.escape, _MARKS))
_HALF = "|".join(map(re.escape, reversed(_BEGINNINGS)))
_TAIL = re.compile(rf"\s*(?:(?:{_WHOLE})\s*)*(?:{_HALF})?\Z")
_END = re.compile(rf"\s*(?:(?:{_WHOLE})\s*)+\Z")


class StopTokens:
    """Strips stop tokens from the end of a streamed answer, but not from its middle.

    A possible partial token is buffered until the next piece.
    """

    def __init__(self) -> None:
        self._held = ""
        self._before = ""
        self._strikes = False

    def take(self, piece: str, *, last: bool = False) -> str:
        """Add a piece and return the text that can be emitted; `last` flushes the buffer."""
        text = self._held + piece
        # HTML, whose closing tag is the same.
        self._strikes = self._strikes or "<s>" in self._before + piece
        self._before = (self._before + piece)[-2:]
        if last:
            self._held = ""
            return text if self._strikes else _END.sub("", text)
        tail = _TAIL.search(text)
        start = tail.start() if tail and "<" in tail[0] else len(text)
        self._held = text[start:]
        return text[:start]
