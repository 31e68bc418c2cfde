"""Stops repetition loops in the answers of any server.

Muster sends no repetition penalty: llama.cpp's penalties count the prompt too, so a model could not
copy an address or an id from a question or a tool's result.
"""

from openai.types.chat import ChatCompletionChunk

from agent_app.llm.chunks import content_of, thoughts_of
from agent_app.llm.repetition import before_repetition

# A look costs a millisecond or two, so it is taken once in so many characters.
_EVERY = 80


class _Listener:
    def __init__(self) -> None:
        self.text = ""
        self._looked = 0

    def feed(self, more: str) -> int | None:
        self.text += more
        if len(self.text) - self._looked < _EVERY:
            return None
        self._looked = len(self.text)
        return before_repetition(self.text)


class LoopGuard:
    """Detects a repetition loop in a streamed answer.

    `overrun` is the number of repeated characters at the end of the answer.
    """

    def __init__(self) -> None:
        self.overrun = 0
        self._said, self._thought = _Listener(), _Listener()

    def feed(self, chunk: ChatCompletionChunk) -> bool:
        """Add the next chunk; return whether the answer should be stopped."""
        kept = self._said.feed(content_of(chunk))
        if kept is not None:
            self.overrun = len(self._said.text) - kept
            return True
        return self._thought.feed(thoughts_of(chunk)) is not None
