"""What stays in the terminal after a turn."""

import io
import re
from queue import Queue
from typing import Any
from unittest.mock import Mock

import pytest
from rich.console import Console

from cli.chat.screen import Screen
from cli.chat.session import ChatSession

MENU = "Did you mean this?\n1. Wake nas"
CODE = "**Two** ways:\n\n- `2**3**2`\n```sh\n  ls **a**\n```\nDone."


def left_by(streamed: str, stored: str, *, is_terminal: bool, **meta: str) -> str:
    """Play a turn that shows choices first; return the output without what was erased."""
    signals, output = Queue[Any](), io.StringIO()

    def say(_: str, message_id: str) -> None:
        for kind, data in (
            ("reply", {}),
            ("choices", {"text": MENU, "choices": [{"say": "1"}]}),
            *(("delta", {"text": sign}) for sign in streamed),
            ("message", {"role": "assistant", "text": stored, "meta": meta}),
            ("turn-end", {"ok": True}),
        ):
            signals.put({"kind": kind, "id": message_id, "ok": True, "data": {"turn": "t", **data}})
        signals.put(None)

    console = Console(file=output, force_terminal=is_terminal, color_system=None, _environ={})
    ChatSession(Mock(signals=signals, say=say), patience=1, screen=Screen(console)).once("hello")
    transient = r"\n\n\n\n\x1b\[4A|\n\n\x1b\[2A|\x1b7[^\x1b]*\x1b8\x1b\[J"
    return re.sub(transient, "", output.getvalue())


@pytest.mark.parametrize("is_terminal", [True, False])
@pytest.mark.parametrize(
    ("streamed", "stored"),
    [(MENU, MENU), ("Oslo.", "Oslo."), ("", "Oslo."), ("I did.", "I did.\nNothing ran.")],
)
def test_only_the_answer_and_a_label_stay(streamed: str, stored: str, is_terminal: bool) -> None:
    meta = {"model": "smollm3-3b", "expert": "local", "why": "the only expert"}
    assert f"{stored}\n· smollm3-3b\n" == left_by(streamed, stored, is_terminal=is_terminal, **meta)


def test_markdown_is_styled_only_in_a_terminal() -> None:
    assert "Two ways:\n\n- `2**3**2`\n  ls **a**\nDone.\n" == left_by(CODE, CODE, is_terminal=True)
    assert f"{CODE}\n" == left_by(CODE, CODE, is_terminal=False)
