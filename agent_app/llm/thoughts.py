"""Extract reasoning that a server leaves between tags in the answer. Pure."""

from enum import Enum

_TAGS = {
    "<think>": "</think>",
    "<thinking>": "</thinking>",
    "<thought>": "</thought>",
    "[THINK]": "[/THINK]",
    "<seed:think>": "</seed:think>",
    "◁think▷": "◁/think▷",
}
_ALL_TAGS = _TAGS | {
    "<|begin_of_thought|>": "<|end_of_thought|>",
    "<|START_THINKING|>": "<|END_THINKING|>",  # Command A
    "<|channel>thought": "<channel|>",  # Gemma 4
    "<|channel|>analysis<|message|>": "<|end|>",  # gpt-oss
}
# What some models then put around the answer itself.
_WRAPS = {
    "<response>": "</response>",
    "<|begin_of_solution|>": "<|end_of_solution|>",
    "<|START_RESPONSE|>": "<|END_RESPONSE|>",
    "<|start|>assistant": "",
    "<|channel|>final<|message|>": "<|return|>",
}
_OPENINGS = (*_ALL_TAGS, *_WRAPS)
# Somebody may have asked for XML that begins so.
_ONLY_AFTER_THOUGHTS = "<response>"


class _At(Enum):
    SEAM = "seam"
    THOUGHTS = "thoughts"
    TEXT = "text"


class ThoughtTags:
    """Separates leading reasoning from the text of a streamed answer.

    A possible partial tag is buffered until the next piece.
    """

    def __init__(self) -> None:
        self._at = _At.SEAM
        self._end = ""
        self._held = ""
        self._has_tags = False

    def split(self, piece: str, *, last: bool = False) -> tuple[str, str]:
        """Add a piece and return its (text, reasoning); `last` flushes the buffer."""
        held, self._held = self._held + piece, ""
        thoughts = ""
        while self._at is not _At.TEXT:
            if self._at is _At.THOUGHTS:
                thought, held, is_over = self._until_end(held, last)
                thoughts += thought
                if not is_over:
                    return "", thoughts
                self._at, self._end = _At.SEAM, ""
            begun = held.lstrip()
            tags = [tag for tag in _OPENINGS if self._has_tags or tag != _ONLY_AFTER_THOUGHTS]
            tag = next((tag for tag in tags if begun.startswith(tag)), None)
            if tag is None:
                if not last and any(tag.startswith(begun) for tag in tags):
                    self._held = held
                    return "", thoughts
                self._at, held = _At.TEXT, begun if self._has_tags else held
                break
            self._has_tags, held = True, begun[len(tag) :]
            if tag in _ALL_TAGS:
                self._at = _At.THOUGHTS
            self._end = _ALL_TAGS.get(tag) or _WRAPS[tag]
        if not self._end:
            return held, thoughts
        text, rest, is_over = self._until_end(held, last)
        if is_over:
            self._end = ""
        return text + rest, thoughts

    def _until_end(self, held: str, last: bool) -> tuple[str, str, bool]:
        """Split at the closing tag: (before, after, found)."""
        before, tag, after = held.partition(self._end)
        kept = 0 if tag or last else _overlap(before, self._end)
        self._held = before[len(before) - kept :]
        return before[: len(before) - kept], after, bool(tag)


def split_thoughts(text: str) -> tuple[str, str]:
    """Split a complete answer into its text and its reasoning.

    Some chat templates emit the opening reasoning tag, so the answer has only the closing tag.
    """
    for opening, closing in _TAGS.items():
        thoughts, tag, rest = text.partition(closing)
        if tag and opening not in thoughts:
            return rest.lstrip(), thoughts
    return text, ""


def _overlap(text: str, tag: str) -> int:
    """How many characters at the end of a text may be the beginning of a tag."""
    sizes = range(min(len(text), len(tag) - 1), 0, -1)
    return next((size for size in sizes if text.endswith(tag[:size])), 0)
