"""The household's tools, and how a small model writes their calls: with the owner's own words.

They change no machine. Their result is the whole answer, so that no model can misreport it.
"""

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from agent_app.approvals.tool import Tool
from agent_app.intents.normalize import phrase, with_digits
from agent_app.reminders.sentences import kind_of, whole_time
from agent_app.tools.toolbox import Call
from fleet.base.messages import fold, word_pattern


class Notation(NamedTuple):
    """A tool, the arguments that a model copies from the turn, and one that takes all of it."""

    tool: str
    spans: tuple[str, ...] = ()
    whole: str = ""


# Each name starts with a token of its own, whose probability is that of the call.
NOTATIONS = {
    "timer": Notation("set_timer", ("duration", "name")),
    "remind": Notation("set_reminder", ("when", "text")),
    "agenda": Notation("list_reminders"),
    "move": Notation("change_reminder", ("when", "which")),
    "cancel": Notation("cancel_reminder", ("which",)),
    "put": Notation("add_to_list", ("items", "list")),
    "show": Notation("read_list", ("list",)),
    "tick": Notation("tick_off", ("items", "list")),
    "drop": Notation("remove_from_list", ("items", "list")),
    "correct": Notation("amend_memory", whole="text"),
    "forget": Notation("forget", ("text",)),
    "file": Notation("read_attachment", whole="question"),
    "python": Notation("code_runner", ("code",)),
    "convert": Notation("convert_units", ("quantity", "to")),
    "days": Notation("count_days", ("end", "start")),
    "date": Notation("add_to_date", ("amount", "start")),
}
# The keyword with which the talking model hands over a request for these tools.
_SUBJECTS = {
    "TIMER": "set_timer pause_timer resume_timer set_reminder change_reminder skip_reminder "
    "cancel_reminder list_reminders agenda",
    "LIST": "add_to_list replace_on_list tick_off untick remove_from_list clear_list read_list "
    "find_on_list show_lists undo_household confirm_deletion",
    "MEMORY": "remember amend_memory forget",
    "FILE": "read_attachment",
    "RUN": "code_runner",
    "NUMBER": "calculate convert_units count_days add_to_date",
}
KEYWORDS = {tool: keyword for keyword, tools in _SUBJECTS.items() for tool in tools.split()}
CONFIRMING = frozenset(
    {tool for tool, keyword in KEYWORDS.items() if keyword in {"TIMER", "LIST", "MEMORY"}}
    - {"list_reminders", "agenda", "read_list", "find_on_list", "show_lists"}
)
"""The tools that store something, so that their answer only repeats the request."""
DISCARDING = CONFIRMING - {"set_timer", "set_reminder", "add_to_list", "remember", "amend_memory"}
"""Those that take away or change what was stored, and so need more evidence."""
CLASSIFIED = frozenset(
    {tool for tool, keyword in KEYWORDS.items() if keyword in {"TIMER", "LIST"}}
    | {"convert_units", "count_days", "add_to_date", "current_time"}
)
"""Those that `agent_app.household` finds in free wording."""
_BETWEEN = "; "
_LONGEST_FRAGMENT = 3
_WORD = re.compile(r"(\S+?)([.,!?:;]*(?:\s+|$))")


def is_household(tool: object) -> bool:
    return tool in KEYWORDS


def is_named(keyword: str, text: str) -> bool:
    """Whether a text has a word of the keyword's subject. A small model that is offered a tool
    takes it for any order: "order it online" would put "online" on the list.
    """
    if keyword == "NUMBER":
        return True
    is_code = keyword == "RUN" and re.search(r"\w\(|`|\n", text)
    return bool(is_code) or _has(f"talk-words-{keyword.lower()}", text)


def is_fragment(text: str) -> bool:
    """Whether a text leans on the last request: "and soap too", "no, make it Tuesday"."""
    return not phrase(text)[_LONGEST_FRAGMENT:] or _has("talk-words-continuing", text)


def has_number(text: str, language: str) -> bool:
    return any(re.search(r"\d", word) for word in with_digits(phrase(text), language))


def _has(key: str, text: str) -> bool:
    """A listed word may have an ending, and an asterisk before it marks the end of a compound."""
    words = fold(word_pattern(key)).replace(r"\*", r"\w*")
    return bool(re.search(rf"\b{words}(?:s|e|n|en|t|st|ed|er|ers|ing)?\b", fold(text)))


def grammar_of(tools: Mapping[str, Tool], text: str) -> tuple[list[str], list[str]]:
    """The alternatives that admit the calls of these tools, and the rules that they refer to.

    An argument is a span of the text, so a model can neither invent nor misspell one.
    """
    words = _WORD.findall(text)
    if not words:
        return [], []
    rules = [f"span ::= {' | '.join(f'w{at}' for at in range(len(words)))}"]
    for at, (word, gap) in enumerate(words):
        rest = f" ({quoted(gap)} w{at + 1})?" if words[at + 1 :] else ""
        rules.append(f"w{at} ::= {quoted(word)}{rest}")
    return [*_alternatives(tools)], rules


def read_call(reply: str, tools: Mapping[str, Tool], text: str) -> Call | None:
    """The tool and arguments of a reply; None unless it keeps to the grammar."""
    name, _, inner = reply.removesuffix(")").partition("(")
    if (notation := NOTATIONS.get(name)) is None or notation.tool not in tools:
        return None
    parts = inner.split(_BETWEEN, max(0, len(notation.spans) - 1)) if inner else []
    if parts[len(notation.spans) :] or not all(part in text for part in parts):
        return None
    given = {key: part for key, part in zip(notation.spans, parts, strict=False) if part}
    if "which" in notation.spans and (noun := next(filter(kind_of, phrase(text)), None)):
        given.setdefault("which", noun)
    for key in given.keys() & {"when", "duration"}:
        given[key] = whole_time(text, given[key], given.get("text", given.get("which", "")))
    given |= {notation.whole: text} if notation.whole else {}
    return (notation.tool, given) if {*_required(tools[notation.tool])} <= given.keys() else None


def written(tool: str | None, arguments: Mapping[str, Any]) -> str | None:
    """A call in the model's notation; None for other tools."""
    for name, notation in NOTATIONS.items():
        if notation.tool == tool:
            given = (str(arguments.get(key, "")) for key in notation.spans)
            return f"{name}({_BETWEEN.join(given).removesuffix(_BETWEEN)})"
    return None


def names_for(keyword: str) -> list[str]:
    """The calls that a hand-over with this keyword may mean."""
    names = [name for name, each in NOTATIONS.items() if KEYWORDS[each.tool] == keyword]
    return [*{"MEMORY": ["note"], "NUMBER": ["math"]}.get(keyword, ()), *names]


def quoted(text: str) -> str:
    """A literal of a llama.cpp grammar."""
    return json.dumps(text, ensure_ascii=False)


def _alternatives(tools: Mapping[str, Tool]) -> Iterator[str]:
    for name, notation in NOTATIONS.items():
        if tool := tools.get(notation.tool):
            parts = [quoted(f"{name}(")]
            for at, key in enumerate(notation.spans):
                part = f"{quoted(_BETWEEN)} span" if at else "span"
                parts.append(part if key in _required(tool) else f"({part})?")
            yield " ".join([*parts, '")"'])


def _required(tool: Tool) -> Sequence[str]:
    return tool.parameters.get("required", ())
