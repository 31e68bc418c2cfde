"""The calls that a small model may write once it has handed a turn over, and their grammar. Pure.

They are those that no rule can make: the sum in a word problem, or the code in a question.
"""

import json
import re
from dataclasses import dataclass
from pathlib import Path

from agent_app.conversation.code_requests import printing
from agent_app.conversation.dialogue.words import has
from agent_app.conversation.guesses import NOTE
from agent_app.conversation.prompts import FixedPrompt
from agent_app.conversation.sentence import Sentence
from agent_app.intents.formats import read_file
from agent_app.intents.normalize import phrase, with_digits
from agent_app.intents.results import Match

PREFIX = tuple(read_file(Path(__file__).with_name("planner.yaml"), FixedPrompt).prefix)
# The call that each keyword of a hand-over admits, besides "chat()".
_CALLS = {
    "NUMBER": '"math(" sum ")"',
    "RUN": '"python(" span ")"',
    "FILE": '"file()"',
    "MEMORY": '"note()"',
}
_ARITHMETIC = (
    'sum ::= term (" "? [-+*/^] " "? term)*',
    'term ::= "-"? ([0-9]+ ("." [0-9]+)? | "(" sum ")")',
)
_WORD = re.compile(r"(\S+?)([.,!?:;]*(?:\s+|$))")


@dataclass(frozen=True)
class SmallCall:
    """The request for a tool call that follows when a model has answered with the `keyword`."""

    sentence: Sentence
    keyword: str

    @property
    def is_possible(self) -> bool:
        """Whether any call could be valid.

        Checked first, since a request takes seconds on a CPU.
        """
        needs = {"NUMBER": self._has_operand, "MEMORY": self._asks_to_remember}
        return self.sentence.is_short and needs.get(self.keyword, True)

    @property
    def message(self) -> str:
        before = f"[before: math({self._last_sum})]\n" if self._last_sum else ""
        return before + self.sentence.text

    @property
    def grammar(self) -> str:
        """A llama.cpp grammar."""
        rules = {"NUMBER": _ARITHMETIC, "RUN": _spans(self.sentence.text)}.get(self.keyword, ())
        return "\n".join([f'root ::= "chat()" | {_CALLS[self.keyword]}', *rules])

    def meant_by(self, reply: str) -> Match | None:
        """The call in a reply. Only llama.cpp applies the grammar, so this checks it again."""
        sentence, text = self.sentence, self.sentence.text
        name, _, inner = reply.removesuffix(")").partition("(")
        match self.keyword, name:
            case "NUMBER", "math" if self._is_sum(inner):
                return sentence.call("calculate", "calculate", expression=inner)
            case "RUN", "python" if inner and inner in text:
                return sentence.call("code_runner", "code_runner", code=printing(inner))
            case "FILE", "file":
                return sentence.call("read_attachment", "read_attachment", question=text)
            case "MEMORY", "note":
                return sentence.call("remember", "remember", text=text)
        return None

    @property
    def _last_sum(self) -> str:
        steps = self.sentence.thread.last.steps[-1:]
        return next(
            (each.arguments["expression"] for each in steps if each.tool == "calculate"), ""
        )

    @property
    def _has_operand(self) -> bool:
        """Whether the turn or the last sum has a number. Otherwise the model would invent one."""
        words = with_digits(phrase(self.sentence.text), self.sentence.language)
        return bool(self._last_sum) or any(re.search(r"\d", word) for word in words)

    def _is_sum(self, expression: str) -> bool:
        is_arithmetic = re.fullmatch(r"[0-9.+*/^() -]+", expression)
        return bool(is_arithmetic and re.search(r"\d\W*[-+*/^]", expression))

    @property
    def _asks_to_remember(self) -> bool:
        """Whether the owner asks to store a fact. Facts mentioned in passing are not stored."""
        text = self.sentence.text
        return self.sentence.turn.by_operator and has(NOTE, text) and "?" not in text


def _spans(text: str) -> list[str]:
    """Grammar rules that match any run of the text's words, so a model can only quote it."""
    words = _WORD.findall(text)
    rules = [f"span ::= {' | '.join(f'w{at}' for at in range(len(words)))}"]
    for at, (word, gap) in enumerate(words):
        rest = f" ({_literal(gap)} w{at + 1})?" if words[at + 1 :] else ""
        rules.append(f"w{at} ::= {_literal(word)}{rest}")
    return rules


def _literal(text: str) -> str:
    return json.dumps(text, ensure_ascii=False)
