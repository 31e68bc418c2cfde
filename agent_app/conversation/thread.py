"""Tracks a conversation's topic to resolve "it", "what about lab-2" and "the other one"."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass

from agent_app.intents.results import Ambiguity, Match

INSTEAD = frozenset({"instead", "other"})
"""Intents that redirect the last command to a different machine, replacing its target."""
SAME = INSTEAD | {"meant"}
"""Intents that apply the last command to another machine."""

Which = Callable[[Match, Sequence[str]], Ambiguity]
"""Builds the clarifying question that asks which machine a command is for."""


@dataclass
class Thread:
    """A conversation's language, last machine and command, and open question with its choices."""

    language: str | None = None
    machine: str | None = None
    command: Match | None = None
    asked: Ambiguity | None = None
    choices: tuple[str, ...] = ()

    def ask(self, question: Ambiguity) -> str:
        """Record a question about a machine, so that the next turn can answer it."""
        self.asked = question if question.choices else None
        self.choices = question.choices
        if question.tool and question.slot == "machine":
            self.command = Match.model_validate(question.model_dump(include={*Match.model_fields}))
        return question.question

    def again(self, said: Match, names: Sequence[str], which: Which) -> Match | Ambiguity | None:
        """Repeat the last command (by default a status query) for another machine. Returns None if
        "the other one" cannot be resolved.
        """
        command = self.command or Match(
            intent="machine", tool="machine", arguments={}, language=said.language
        )
        command = command.model_copy(update={"language": said.language})
        meant = said.arguments.get("machine")
        if meant is None:
            pool = self.choices if self.machine in self.choices else names
            others = [name for name in pool if name != self.machine]
            if self.command is None or self.machine is None or not others:
                return None
            if len(others) > 1:
                return which(command, others)
            [meant] = others
        return command.model_copy(update={"arguments": {**command.arguments, "machine": meant}})
