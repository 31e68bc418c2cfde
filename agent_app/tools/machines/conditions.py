"""Describes the conditions in Muster's status for the chat. Pure."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from typing import Any

from agent_app.records import Caller, ToolResult
from fleet.base.durations import ago
from fleet.base.finding import Finding
from fleet.base.messages import translate
from fleet.base.plain_text import one_line
from fleet.health.conditions import Condition, Mute, Status
from fleet.home.keys import KeyRole

_SHOWN = 8
_WITH_REMEDY = 3
# Far longer than a condition's text: the gate could not redact a secret that is cut in half.
_LONGEST = 2_000


def is_approval(condition: Condition) -> bool:
    """Whether it is one of the agent's own approvals, which only operators may see."""
    return condition.kind == "approval"


def concerned(condition: Condition) -> set[str]:
    """The machines and subjects that a condition or its consequences name."""
    return {
        part for each in (condition.id, *condition.consequences) for part in each.split(":")[1:]
    }


def covers(mute: Mute, condition: Condition) -> bool:
    machine = condition.machine or ""
    return mute.covers(Finding(kind=condition.kind, machine=machine, subject=condition.subject))


def listed_once(result: ToolResult) -> ToolResult:
    """For a reader who gets text and details together: the conditions only in the details."""
    if not (result.data.get("conditions") and result.details):
        return result
    items = tuple(line for line in result.details.split("\n") if line.startswith("- "))
    kept = (line for line in result.text.split("\n") if not line.startswith(items))
    return result.model_copy(update={"text": "\n".join(kept)})


@dataclass(frozen=True)
class Conditions:
    """The part of a status that a caller asked about, and may see."""

    status: Status
    attention: Sequence[Condition]
    muted: Sequence[Condition]
    language: str
    is_whole: bool

    @classmethod
    def of(cls, status: Status, caller: Caller, names: Collection[str] = ()) -> Conditions:
        """With `names`, only the conditions of these machines."""

        def wanted(condition: Condition) -> bool:
            if is_approval(condition) and caller.role is not KeyRole.OPERATOR:
                return False
            return not names or not concerned(condition).isdisjoint(names)

        attention, muted = ([*filter(wanted, each)] for each in (status.attention, status.muted))
        return cls(status, attention, muted, caller.language, is_whole=not names)

    @property
    def everything(self) -> list[Condition]:
        return [*self.attention, *self.muted]

    @property
    def said(self) -> set[tuple[str | None, str]]:
        """The machines and kinds of the conditions that `text` lists."""
        return {(each.machine, each.kind) for each in self.attention[:_SHOWN]}

    def text(self) -> str:
        """What needs the owner, most severe first. A short list has the remedies too."""
        count, language = len(self.attention), self.language
        key = "needs-you" if count or self.is_whole else "needs-you-only-muted"
        lines = [translate(key, language, count=count, muted=len(self.muted))]
        for each in self.attention[:_SHOWN]:
            remedy = each.remedy if count <= _WITH_REMEDY else ""
            lines.append(f"- {self._line(each)} {one_line(remedy, _LONGEST)}".rstrip())
        if count > _SHOWN:
            lines.append(translate("list-more", language, count=count - _SHOWN))
        return "\n".join(lines)

    def details(self) -> str:
        """All conditions with id, evidence and remedy, the muted ones included."""
        blocks = []
        for each in self.everything:
            until = each.muted_until and f"{each.muted_until:%F %H:%M %Z}"
            muted = translate("needs-you-muted", self.language, until=until) if until else ""
            notes = filter(None, (f"id: {each.id}", muted, each.evidence, each.remedy))
            blocks += [f"- {self._line(each)}", *(f"  {one_line(n, _LONGEST)}" for n in notes)]
        return "\n".join(blocks)

    def data(self) -> dict[str, Any]:
        fixes = [each.fix.model_dump() for each in self.attention[:_SHOWN] if each.fix]
        listed = [each.model_dump(mode="json") for each in self.everything]
        return {"conditions": listed} | ({"next": fixes} if fixes else {})

    def added_to(self, result: ToolResult, *, first: bool = False) -> ToolResult:
        """A result with the conditions. Only as the `first` part do they say that there is none."""
        parts = [self.text(), result.text] if first else [result.text, self.text()]
        changes = {
            "text": "\n\n".join(filter(None, parts)) if first or self.everything else result.text,
            "details": "\n\n".join(filter(None, (self.details(), result.details))) or None,
            "data": result.data | self.data(),
            # Machines name their own disks, mount points and units.
            "untrusted": result.untrusted or bool(self.everything),
        }
        return result.model_copy(update=changes)

    def _line(self, condition: Condition) -> str:
        text = one_line(condition.line, _LONGEST).rstrip(".")
        if condition.since is None:
            return f"{text}."
        since = ago((self.status.at - condition.since).total_seconds(), self.language)
        return translate("needs-you-since", self.language, text=text, ago=since)
