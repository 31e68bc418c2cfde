"""The calls that a small model may write: its fixed prompt, and each turn's grammar. Pure."""

import json
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from agent_app.intents.formats import Strict, read_file
from agent_app.intents.meaning.catalogue import Intent

_CALL = re.compile(r"(\w+)\(([^()]*)\)")
WORD = "word"
Values = Mapping[str, Sequence[str]]
"""What each parameter may be in a turn. Those that are not listed take the values of WORD."""


class _PromptFile(Strict):
    instruction: str
    functions: dict[str, str]
    omitted: frozenset[str]
    attributes: tuple[str, ...]
    examples: dict[str, str]


@dataclass(frozen=True)
class Call:
    intent: str
    arguments: dict[str, str]


class Grammar:
    """One function for each intent. `prefix` are the messages that start every request."""

    def __init__(self, intents: Mapping[str, Intent]) -> None:
        file = read_file(Path(__file__).with_name("planner.yaml"), _PromptFile)
        lines = dict(file.functions)
        for name, intent in intents.items():
            slots = sorted(intent.action.slots - intent.action.optional)
            if name not in file.omitted:
                lines.setdefault(name, f"{name}({', '.join(sorted(slots, key='machine'.__eq__))})")
        self.functions = {intent: _split(line) for intent, line in lines.items()}
        self._attributes = file.attributes
        system = [file.instruction, *lines.values(), f"Attributes: {' '.join(file.attributes)}"]
        self.prefix = [{"role": "system", "content": "\n".join(system)}]
        for said, call in file.examples.items():
            self.prefix += [
                {"role": "user", "content": said},
                {"role": "assistant", "content": call},
            ]

    def gbnf(self, values: Values) -> str:
        """The grammar in llama.cpp's notation, without functions that lack a possible value."""
        calls, rules = [], {}
        for name, parameters in self.functions.values():
            options = {each.replace("_", "-"): self._options(each, values) for each in parameters}
            if all(options.values()):
                calls.append(f'"{name}(" ' + ' ", " '.join(options) + ' ")"')
                rules |= {rule: [*map(_literal, some)] for rule, some in options.items()}
        return "\n".join(f"{k} ::= {' | '.join(v)}" for k, v in {"root": calls, **rules}.items())

    def parse(self, text: str, values: Values) -> Call | None:
        """The call, if the grammar admits it. Servers other than llama.cpp ignore the grammar."""
        said, given = _split(text.strip())
        for intent, (name, parameters) in self.functions.items():
            if (name, len(parameters)) == (said, len(given)):
                arguments = dict(zip(parameters, given, strict=True))
                if all(value in self._options(key, values) for key, value in arguments.items()):
                    return Call(intent, arguments)
        return None

    def _options(self, parameter: str, values: Values) -> Sequence[str]:
        return self._attributes if parameter == "attribute" else values.get(parameter, values[WORD])


def _split(text: str) -> tuple[str, list[str]]:
    call = _CALL.match(text)
    return (call[1], [*filter(None, call[2].split(", "))]) if call else ("", [])


def _literal(text: str) -> str:
    return json.dumps(text, ensure_ascii=False)
