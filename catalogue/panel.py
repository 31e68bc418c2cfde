"""How a fact appears on a machine's page in Mission Control."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Literal

Tone = Literal["", "good", "warn", "bad"]
_FIRST_TABS = ("services", "journal", "updates", "processes", "ports", "users")


@dataclass(frozen=True)
class Button:
    """Calls a tool for a row. `columns` names the column that holds each argument.

    An operation's tool is a button. A fact's tool links the first of these columns to that fact.
    """

    tool: str
    columns: Mapping[str, str]
    when: Callable[[Any], bool] = lambda _: True


@dataclass(frozen=True)
class Panel:
    """Without a `tab`, the fact is a form under "Look up", and is read only on request."""

    tab: str = ""
    """The section in which it stays current. Its title is the message `page-tab_TAB`. A new one
    is under "System", unless `TABS` in views/machine.js has it elsewhere."""
    every: float = 10
    """Seconds between two reads."""
    filters: Mapping[str, Sequence[str]] = field(default_factory=dict)
    """The parameters that the tab offers, each with values to suggest."""
    presets: Mapping[str, Any] = field(default_factory=dict)
    """Values that the page uses in place of the parameters' defaults."""
    tools: Sequence[str] = ()
    """The operations above the table."""
    buttons: Sequence[Button] = ()
    tone: Callable[[Any], Tone] = lambda _: ""
    """The colour of a row's `State`, or of a log's line."""
    main: Sequence[str] = ()
    """The columns that a narrow screen shows; by default all."""
    is_log: bool = False
    """Its rows are lines, with the newest last."""

    @property
    def place(self) -> int:
        """Its section's place among the facts. New sections come last."""
        return [*_FIRST_TABS, self.tab].index(self.tab)
