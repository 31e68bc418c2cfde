"""Decides whether a tool call is allowed, needs approval, or is denied. Pure.

Without rules reads run, writes and destructive calls ask. A policy file (TOML or YAML) narrows or
widens that, by lists of rules:

    deny:
      - {tool: "ssh", machine: "db-*", why: "the databases are kept by hand"}
    ask:
      - {tool: "explain_run"}
    allow:
      - {tool: "ansible", machine: "lab-*"}

A rule fits when one of its globs for `tool`, one for `machine`, and its `risk` do, in whatever
case; what is left out fits all. Deny wins over ask, ask over allow. `allow` lets a write run
unasked, never a destructive call, and nothing once a turn is tainted.
"""

import re
from collections.abc import Mapping, Sequence
from enum import StrEnum
from itertools import product
from typing import Any
from uuid import UUID

from pydantic import BaseModel, ConfigDict, Field, field_validator

from agent_app.approvals.patterns import FLOW, fits, machine_patterns, tool_patterns
from agent_app.records import Origin
from catalogue.confirmation import loses_data
from catalogue.entries import is_like_ssh
from catalogue.operation import Risk
from fleet.base.frozen import Frozen

EVERY_MACHINE = "machines"
# The arguments by which tools name machines; one name, several with commas, or a list.
MACHINE_ARGUMENTS = ("machine", "machines", "limit", "host", "hosts", "node", "nodes")
# No allow rule covers a schedule, a loss that the guard names, or a reboot as part of an update.
_ALWAYS_ASK = ("when", "force", "reboot")
_TAGGED_AS_WRITE = ("flow_recover_cluster", "flow_upgrade_cluster")

CHANGES, DESTROYS = "It may change or reveal something.", "It destroys something."
TAINTED = "It may change or reveal something, and this turn has read text that others wrote."
PLAIN_REASONS = frozenset({CHANGES, DESTROYS})
"""Reasons for an approval that are obvious from the call's title."""
# Signs that a title cannot be read out in full: it was shortened, or it has a URL or shell syntax.
_UNREADABLE = re.compile(r"…|://|[|&;<>`$*]")


class Verdict(StrEnum):
    DENY = "deny"
    ASK = "ask"
    ALLOW = "allow"


class Decision(Frozen):
    """The policy's verdict on a call, with a human-readable reason."""

    verdict: Verdict
    why: str


class Rule(BaseModel):
    """A policy rule. `tool` and `machine` are comma-separated, lower-case globs."""

    model_config = ConfigDict(frozen=True, extra="forbid")

    tool: str = Field(default="*", min_length=1, max_length=2_000)
    machine: str = Field(default="*", min_length=1, max_length=10_000)
    risk: Risk | None = None
    why: str = Field(default="", max_length=300)

    @field_validator("tool", mode="before")
    @classmethod
    def _tools(cls, value: str | list[str]) -> str:
        return tool_patterns(value)

    @field_validator("machine", mode="before")
    @classmethod
    def _machines(cls, value: str | list[str]) -> str:
        return machine_patterns(value)

    def __str__(self) -> str:
        parts = [f"tool {self.tool!r}", f"machine {self.machine!r}"]
        parts += [f"risk {self.risk.value}"] if self.risk else []
        return ", ".join(parts) + (f": {self.why}" if self.why else "")


class Policy(BaseModel):
    """The policy file's rules. Without rules, a tool call's risk level decides the verdict."""

    model_config = ConfigDict(frozen=True, extra="forbid")

    deny: tuple[Rule, ...] = ()
    ask: tuple[Rule, ...] = ()
    allow: tuple[Rule, ...] = ()

    @field_validator("allow")
    @classmethod
    def _nothing_destructive(cls, rules: tuple[Rule, ...]) -> tuple[Rule, ...]:
        if any(rule.risk is Risk.DESTRUCTIVE for rule in rules):
            raise ValueError("a destructive call always asks: no rule can allow it")
        return rules


def stricter(one: Policy, other: Policy) -> Policy:
    """Merge the deny and ask rules of two policies and drop their allow rules. Used when it is
    unclear which policy applies.
    """
    return Policy(deny=one.deny + other.deny, ask=one.ask + other.ask)


class Scope(Frozen):
    """The machines that a call affects: a list of names, all machines, or unknown."""

    names: tuple[str, ...] = ()
    every: bool = False
    unclear: bool = False


def judge(
    policy: Policy, *, tool: str, risk: Risk, arguments: Mapping[str, Any], tainted: bool
) -> Decision:
    """Decide whether a schema-valid call is allowed, needs approval, or is denied.

    Deny and ask rules apply if any target machine matches their glob; allow rules only if all do.
    If the targets are unknown (an id instead of a name, or a write that names none), any
    machine-specific deny or ask rule makes the call need approval.
    """
    scope = Scope(every=True) if tool == "read_history" else scope_of(arguments)
    tools = _with_included(tool, arguments)
    # A write that has become destructive must not escape the rules that deny the write.
    is_raised = risk is Risk.DESTRUCTIVE and (tool in _TAGGED_AS_WRITE or loses_data(arguments))
    for name, level in product(tools, (risk, Risk.WRITE) if is_raised else (risk,)):
        if denied := _first(policy.deny, name, level, scope):
            return Decision(verdict=Verdict.DENY, why=f"The policy denies it ({denied}).")
    for name in tools:
        if why := _must_ask(policy, name, risk, scope, tainted=tainted):
            return Decision(verdict=Verdict.ASK, why=why)
    if risk is Risk.READ:
        return Decision(verdict=Verdict.ALLOW, why="It only reads.")
    always_asks = "accept" in arguments or (
        not tool.startswith(FLOW) and any(map(arguments.get, _ALWAYS_ASK))
    )
    for rule in () if always_asks else policy.allow:
        if _fits_kind(rule, tool, risk) and _covers(rule.machine, scope):
            return Decision(verdict=Verdict.ALLOW, why=f"The policy allows it ({rule}).")
    return Decision(verdict=Verdict.ASK, why=CHANGES)


def strictest(decisions: Sequence[Decision]) -> Decision:
    """Deny wins over ask, and ask over allow. A rule's reason wins over a plain one."""
    return min(decisions, key=lambda d: ([*Verdict].index(d.verdict), d.why in PLAIN_REASONS))


def _with_included(tool: str, arguments: Mapping[str, Any]) -> list[str]:
    """List the tool and the tools that the call implies, whose deny and ask rules apply too."""
    match tool:
        case "retry_run" if arguments.get("action", tool) != tool:
            return [tool, *_with_included(arguments["action"], arguments)]
        case "update_machine" if arguments.get("reboot"):
            return [tool, "restart_machine"]
        case "approve_installs":
            return [tool, "approve_install"]
        case "read_history":
            return [tool, "timeline", "list_runs"]
        case "restart_service" | "delete_file" | "rename_file":
            return [tool, "ssh"]
        case _:
            return [tool, "ssh"] if is_like_ssh(tool) else [tool]


def _must_ask(policy: Policy, tool: str, risk: Risk, scope: Scope, *, tainted: bool) -> str | None:
    """The reason to ask the owner even if a rule allows the call; None if there is none."""
    if risk is Risk.DESTRUCTIVE:
        return DESTROYS
    if asked := _first(policy.ask, tool, risk, scope):
        return f"The policy wants to be asked ({asked})."
    is_write = risk is Risk.WRITE
    is_hidden = scope.unclear or (is_write and not scope.names)
    if is_hidden and not scope.every and (rule := _narrower(policy, tool, risk)):
        return f"It does not say which machine it is about, and there is a rule ({rule})."
    if is_write and tainted:
        return TAINTED
    return None


def _narrower(policy: Policy, tool: str, risk: Risk) -> Rule | None:
    """Find a machine-specific deny or ask rule that might apply to this call."""
    rules = (rule for rule in (*policy.deny, *policy.ask) if rule.machine != "*")
    return next((rule for rule in rules if _fits_kind(rule, tool, risk)), None)


def scope_of(arguments: Mapping[str, Any]) -> Scope:
    """Return a call's target machines. The scope is unknown if one is given by id."""
    names = [
        name
        for key, value in arguments.items()
        if key in MACHINE_ARGUMENTS
        for name in _names(value)
    ]
    plain = tuple(name for name in names if not _is_id(name))
    every = EVERY_MACHINE in names or "all" in names
    return Scope(names=plain, every=every, unclear=len(plain) != len(names))


def may_decide(risk: Risk, origin: Origin, action: str) -> bool:
    """Whether this origin may approve a call. Programs never may. Voice alone cannot approve a
    destructive call, nor an action that loses something when read aloud.
    """
    if origin is Origin.VOICE:
        return risk is not Risk.DESTRUCTIVE and not _UNREADABLE.search(action)
    return origin is not Origin.MCP


def _first(rules: Sequence[Rule], tool: str, risk: Risk, scope: Scope) -> Rule | None:
    fitting = (rule for rule in rules if _fits_kind(rule, tool, risk))
    return next((rule for rule in fitting if _touches(rule.machine, scope)), None)


def _fits_kind(rule: Rule, tool: str, risk: Risk) -> bool:
    return fits(tool, rule.tool) and rule.risk in {None, risk}


def _touches(glob: str, scope: Scope) -> bool:
    """Whether a rule's machines include any of the call's machines."""
    return glob == "*" or scope.every or any(fits(name, glob) for name in scope.names)


def _covers(glob: str, scope: Scope) -> bool:
    """Whether a rule's machines include all of the call's machines."""
    if glob == "*":
        return True
    if scope.every or scope.unclear or not scope.names:
        return False
    return all(fits(name, glob) for name in scope.names)


def _names(value: Any) -> list[str]:
    items = value if isinstance(value, list | tuple) else [value]
    texts = [item for item in items if isinstance(item, str)]
    return [name.strip().lower() for text in texts for name in text.split(",") if name.strip()]


def _is_id(name: str) -> bool:
    try:
        UUID(name)
    except ValueError:
        return False
    return True
