"""The declaration of a fact: a read-only look at a machine. See docs/design/recipes.md."""

import inspect
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import Annotated, Any

from catalogue.operation import Risk, Values
from catalogue.panel import Panel
from catalogue.parameters import Parameter, parameters_of
from clients.ssh.shell import Shell
from fleet.base.messages import Text
from standalone.base.errors import ConfigurationFailed

Bytes = Annotated[int, "bytes"]
"""A row's field that tables show with a unit."""
Content = Annotated[str, "content"]
"""A row's field that keeps its lines, and is shown below the table."""
State = Annotated[str, "state"]
"""A row's field that the page shows as a badge, in the colour of `Panel.tone`."""
Code = Annotated[str, "code"]
"""A row's field that the page shows in a fixed-width font, such as a fingerprint."""
Call = tuple[str, dict[str, str]]
"""An operation's tool, and its arguments."""
_NAMED = 6


@dataclass(frozen=True)
class Rows:
    """What a fact has found: instances of its row class, or dictionaries with their fields.

    `summary` gets the machine's name and the rows, after they were redacted and validated.
    """

    rows: Sequence[Any]
    summary: Callable[[str, Sequence[Any]], Text]
    cut: bool = False


@dataclass(frozen=True)
class Fact:
    """A command and its parser."""

    name: str
    """The word after `muster look`. The message `fact-NAME` is the title of a call."""
    tool: str
    help: str
    parameters: tuple[Parameter, ...]
    read: Callable[..., Rows]
    row: type
    """A dataclass. Its fields are the table's columns."""
    risk: Risk = Risk.READ
    """WRITE makes the agent ask first, where it would for the same command through `ssh`."""
    asks: Callable[[Values], bool] = lambda _: False
    """Whether it asks for these values only."""
    uses_ssh: bool = True
    is_like_ssh: bool = True
    """The policy's deny and ask rules for `ssh` apply to it too."""
    is_single: bool = False
    """It has exactly one row, which is a tool's data."""
    panel: Panel = field(default_factory=Panel)
    subject: Callable[[Sequence[Any]], Sequence[tuple[str, str]]] = lambda _: ()
    """The services or users that the rows single out, as (kind, name). A single one is "it"."""
    next_steps: Callable[[Sequence[Any], Values], Sequence[Call]] = lambda _rows, _values: ()
    """What "do that" proposes in the chat after these rows, on their machine."""

    @property
    def command(self) -> str:
        return f"look {self.name}"

    @property
    def summary(self) -> str:
        return self.help.partition("\n")[0]


def fact(row: type, *, tool: str, **more: Any) -> Callable[[Callable[..., Rows]], Fact]:
    """Declare a function as the fact of its name; `more` are fields of `Fact`.

    Its first parameter is a machine's `Shell`. Its docstring is the help.
    """

    def declare(read: Callable[..., Rows]) -> Fact:
        text = inspect.cleandoc(read.__doc__ or "")
        return Fact(read.__name__, tool, text, parameters_of(read), read, row, **more)

    return declare


def output(shell: Shell, *argv: str, good: Sequence[int] = (0,), as_root: bool = False) -> str:
    """A command's whole output, in English. Raises ConfigurationFailed, or an SSH error."""
    done = shell.run(["env", "LC_ALL=C.UTF-8", *argv], as_root=as_root)
    if done.exit_code not in good or done.cut:
        cause = "Its output is too large." if done.cut else done.failure
        raise ConfigurationFailed(f"{argv[0]} failed on {shell.machine.name}. {cause}")
    return done.stdout


def some(names: Sequence[str], most: int = _NAMED) -> str:
    """The first few different names, for a summary."""
    different = [*dict.fromkeys(name[:60] for name in names)]
    return ", ".join(different[:most]) + (", …" if different[most:] else "")
