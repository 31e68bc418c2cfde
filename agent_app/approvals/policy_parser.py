"""Parse a policy file. Rules that can never match are rejected with their line and a suggestion."""

from collections.abc import Collection
from dataclasses import dataclass, field
from pathlib import Path

from agent_app.approvals.patterns import (
    EVERYTHING,
    FLOW,
    machine_patterns,
    nearest,
    plain_words,
    tool_patterns,
    unknown_machine,
    unknown_tool,
)
from agent_app.approvals.policy import Policy, Rule
from agent_app.approvals.policy_text import Entry, Unreadable, decoded, entries
from catalogue.operation import Risk
from standalone.base.errors import SetupFailed

_SECTIONS = ("deny", "ask", "allow")
_FIELDS = {
    "tool": "tool",
    "tools": "tool",
    "machine": "machine",
    "machines": "machine",
    "risk": "risk",
    "risks": "risk",
    "why": "why",
}
_REMEDY = "It holds lists `deny`, `ask`, `allow` of {tool, machine, risk, why}."
_SHOWN = 5
# Tools that are there only with a Consul.
_SOMETIMES = frozenset({"consul_health", "experts"})


class PolicyBroken(SetupFailed):
    """The policy file is invalid. `understood` holds its valid rules."""

    def __init__(self, path: Path, problems: list[str], understood: Policy) -> None:
        told = "; ".join(problems[:_SHOWN])
        super().__init__(f"The policy {path} is invalid: {told}.", remedy=_REMEDY)
        self.understood = understood


@dataclass(frozen=True)
class ParsedPolicy:
    """A policy with the line number of each rule."""

    policy: Policy = field(default_factory=Policy)
    places: tuple[tuple[Rule, int], ...] = ()


def read(path: Path | None) -> ParsedPolicy:
    """Parse a policy file (`.toml`, otherwise YAML). Without a path there are no rules.

    Raises PolicyBroken if the file is missing or invalid, listing each invalid entry.
    """
    if path is None:
        return ParsedPolicy()
    try:
        text = decoded(path.read_bytes())
        written = entries(text, is_toml=path.suffix.lower() == ".toml")
    except OSError as error:
        raise PolicyBroken(path, [f"it cannot be read ({error.strerror})"], Policy()) from None
    except Unreadable as error:
        told = f"it cannot be read: {error}"
        raise PolicyBroken(path, [_at(error.line, told)], Policy()) from None
    rules: dict[str, list[Rule]] = {name: [] for name in _SECTIONS}
    places: list[tuple[Rule, int]] = []
    problems: list[str] = []
    for entry in written:
        try:
            section = _known(entry.section, _SECTIONS, "list")
            made = _rules(section, entry) if entry.fields else []
        except ValueError as error:
            problems.append(_at(entry.line, str(error)))
            continue
        rules[section] += made
        places += [(rule, entry.line) for rule in made]
    policy = Policy.model_validate({name: tuple(found) for name, found in rules.items()})
    if problems:
        raise PolicyBroken(path, problems, policy)
    return ParsedPolicy(policy=policy, places=tuple(places))


def unmatched_rules(reading: ParsedPolicy, tools: Collection[str]) -> list[str]:
    """Error messages for rules that name unknown tools. Pure."""
    known = _SOMETIMES.union(tools)
    found = [(line, unknown_tool(rule.tool, known)) for rule, line in reading.places]
    return [_at(line, _no("tool", *strange)) for line, strange in found if strange]


def _rules(section: str, entry: Entry) -> list[Rule]:
    """Expand an entry into one rule per risk. Raises ValueError if it can never match."""
    fields: dict[str, tuple[str, ...]] = {}
    for name, texts in entry.fields:
        key = _FIELDS[_known(name, _FIELDS, "field")]
        if key in fields:
            raise ValueError(f"“{key}” appears twice")
        if key != "why" and not any(plain_words(text) for text in texts):
            raise ValueError(f"“{key}” is empty; leave it out to match everything")
        fields[key] = texts
    tool = tool_patterns(fields.get("tool", (EVERYTHING,)))
    machine = machine_patterns(fields.get("machine", (EVERYTHING,)))
    # What flows of your own call a machine is theirs to say.
    is_about_flows = all(glob.startswith(FLOW) for glob in tool.split(","))
    if not is_about_flows and (strange := unknown_machine(machine)):
        raise ValueError(_no("machine", *strange))
    risks = _risks(fields.get("risk", (EVERYTHING,)))
    if section == "allow" and Risk.DESTRUCTIVE in risks:
        raise ValueError("a destructive call always asks: no rule can allow it")
    why = " ".join(fields.get("why", ()))[:300]
    return [Rule(tool=tool, machine=machine, risk=risk, why=why) for risk in risks]


def _risks(texts: tuple[str, ...]) -> list[Risk | None]:
    words = [word for text in texts for word in plain_words(text)]
    if {EVERYTHING, "all", "any"} & set(words):
        return [None]
    return [Risk(_known(word, [risk.value for risk in Risk], "risk")) for word in words]


def _known(word: str, names: Collection[str], kind: str) -> str:
    """Validate a word against the known names. Raises ValueError with the closest one."""
    plain = "".join(plain_words(word))
    if plain in names:
        return plain
    raise ValueError(_no(kind, word.strip(), nearest(plain, names)))


def _no(kind: str, word: str, near: str) -> str:
    if kind == "machine":
        told = f"no machine can be called “{word[:80]}”"
    else:
        told = f"there is no {kind} “{word[:80]}”"
    return f"{told}. Did you mean “{near}”?" if near else told


def _at(line: int, problem: str) -> str:
    return f"line {line}: {problem}" if line else problem
