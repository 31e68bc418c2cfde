"""The intents of the catalogue's operations and facts.

Their sentences are in `fleet/locales/<language>/<subject>.sentences.yaml`. Actions and slots follow
from the entries' parameters. An entry without sentences is understood by its command words.
A file with `texts` holds intents of the agent's own tools, for `free_text.py`.
"""

import re
from collections import defaultdict
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

from agent_app.intents.formats import (
    Action,
    CommandForms,
    SubjectFile,
    SubjectWording,
    TextIntent,
    TextSlot,
    TypedSlot,
    Wording,
    file_error,
    listed,
    read_file,
)
from agent_app.intents.normalize import phrase
from catalogue.entries import facts, operations
from catalogue.fact import Fact
from catalogue.operation import Operation
from catalogue.parameters import Parameter
from fleet.base.messages import LOCALES

Entry = Operation | Fact
_TAKING_THE_REST = frozenset({"remember", "recall", "forget", "search_manual"})
_SLOT = re.compile(r"\{(\w+)\}")


@dataclass(frozen=True)
class Subjects:
    """`wordings` are by language and intent, and `sources` are the files that they come from."""

    actions: dict[str, Action]
    wordings: dict[str, dict[str, SubjectWording]]
    sources: dict[tuple[str, str], Path]
    text_intents: dict[str, list[TextIntent]]


def has_text_templates(tool: str | None) -> bool:
    return any(each.tool == tool for each in read_subjects().text_intents.get("en", ()))


def takes_text(tool: str | None) -> bool:
    """Whether a tool takes the owner's own words, which no other reader may split or reword."""
    return tool in _TAKING_THE_REST or has_text_templates(tool)


def command_of(entry: Entry) -> str:
    """Its words on the command line."""
    return entry.command if isinstance(entry, Operation) else f"look {entry.name}"


def built_in() -> list[Entry]:
    return [*operations().values(), *facts().values()]


@cache
def read_subjects(locales: Path = LOCALES) -> Subjects:
    """Read all subjects' sentences. Raises SetupFailed, naming file and intent."""
    wordings: defaultdict[str, dict[str, SubjectWording]] = defaultdict(dict)
    sources: dict[tuple[str, str], Path] = {}
    texts: dict[tuple[str, str], Mapping[str, TextSlot]] = {}
    for path in sorted(locales.glob("*/*.sentences.yaml")):
        file, code = read_file(path, SubjectFile), path.parent.name
        for name, wording in file.intents.items():
            if (first := sources.setdefault((code, name), path)) != path:
                raise file_error(path, name, f"{first.name} has this intent too")
            if wording.paraphrases and not wording.label:
                raise file_error(path, name, "paraphrases need a label")
            sentences = tuple(_expanded(each, file.rules) for each in wording.sentences)
            wordings[code][name] = wording.model_copy(update={"sentences": sentences})
            texts |= {} if file.texts is None else {(code, name): file.texts}
    actions, text_intents = {}, defaultdict[str, list[TextIntent]](list)
    for (code, name), path in sources.items():
        if name not in wordings["en"]:
            raise file_error(path, name, "no English file has this intent")
        english, wording = wordings["en"][name], wordings[code][name]
        if (code, name) in texts or ("en", name) in texts:
            _check_pair(path, name, english, has_both={(code, name), ("en", name)} <= {*texts})
            intent = TextIntent(
                name, english.tool, english.arguments, wording, texts[code, name], english.is_change
            )
            text_intents[code].append(intent)
        elif code == "en":
            translations = {code: each[name] for code, each in wordings.items() if name in each}
            actions[name] = _written_action(path, name, translations)
    for code, name in texts:
        del wordings[code][name]
    return Subjects(actions, dict(wordings), sources, dict(text_intents))


def _check_pair(path: Path, name: str, english: SubjectWording, *, has_both: bool) -> None:
    if not has_both:
        raise file_error(path, name, "only one of this file and the English one has `texts`")
    if not english.tool:
        raise file_error(path, name, "the English file names no tool")


def _expanded(template: str, rules: Mapping[str, str]) -> str:
    """Insert a file's own rules. A rule may use those above it."""
    for name, body in reversed([*rules.items()]):
        template = template.replace(f"<{name}>", f"({body})")
    return template


def _written_action(path: Path, name: str, translations: Mapping[str, SubjectWording]) -> Action:
    english = translations["en"]
    entry = next((each for each in built_in() if each.tool == english.tool), None)
    if entry is None:
        raise file_error(path, name, f"no operation or fact has the tool {english.tool!r}")
    known = {"machine", *(each.tool_name for each in _public(entry))}
    texts = [text for each in translations.values() for text in (*each.sentences, each.label)]
    used = {slot for text in texts for slot in _SLOT.findall(text)} | english.slots
    words: defaultdict[str, dict[str, Any]] = defaultdict(dict)
    for each in translations.values():
        for slot, meanings in each.words.items():
            words[slot] |= meanings
    if stray := {*used, *english.arguments, *english.defaults, *words} - known:
        what = f"{entry.tool} has no {listed(stray)}; its parameters are {listed(known)}"
        raise file_error(path, name, what)
    action = action_of(entry, used, english.arguments, words, optional=english.defaults)
    return action.model_copy(update={"includes": english.includes, "defaults": english.defaults})


def action_of(
    entry: Entry,
    used: Collection[str],
    fixed: Mapping[str, Any],
    words: Mapping[str, Mapping[str, Any]],
    optional: Collection[str],
) -> Action:
    """The action that calls an entry. Its slots are the `used` and the required parameters."""
    slots = {
        each.tool_name: each
        for each in _public(entry)
        if each.tool_name not in fixed and (each.is_required or each.tool_name in used)
    }
    selects = not _is_on_cluster(entry)
    machine = ["machine"] if selects and "machine" not in fixed else []
    return Action(
        tool=entry.tool,
        arguments={name: f"{{{name}}}" for name in (*machine, *slots)} | dict(fixed),
        optional=frozenset(optional) | {name for name in slots if not slots[name].is_required},
        implied=frozenset(machine).difference(optional),
        typed={
            name: TypedSlot(each, words.get(name, {}))
            for name, each in slots.items()
            if name != "machine"
        },
        selects=selects,
        schedules=isinstance(entry, Operation) and entry.can_wait,
        risk=entry.risk,
    )


def command_action(entry: Entry) -> Action:
    """The action for an entry's command words. The tool reports a value that is missing."""
    flags = {each.tool_name: {each.tool_name: True} for each in _public(entry) if each.kind is bool}
    names = {each.tool_name for each in _public(entry) if each.kind is not dict or each.is_required}
    return action_of(entry, names, {}, flags, optional=names - {"machine"})


def command_wording(entry: Entry, forms: CommandForms, fillers: Collection[str]) -> Wording:
    """Templates such as "run set motd 'hello' on lab-1", from an entry's command words."""
    command = command_of(entry)
    words = " ".join(word for word in phrase(command) if word not in fillers)
    parameters = [each for each in _public(entry) if each.kind is not dict]
    values = []
    for each in parameters:
        name = " ".join(word for word in phrase(each.tool_name) if word not in fillers)
        # As on the command line, only optional values need their names.
        name = f"[{name}]" if each.is_required or each is parameters[0] else name
        named = f"{forms.before_value} {'' if each.kind is bool else name} {{{each.tool_name}}}"
        values.append(f"[{' '.join(named.split())}]")
    is_on_cluster = _is_on_cluster(entry)
    shown = " ".join(_example(each) for each in parameters if each.is_required)
    example = "{words} {values}" if is_on_cluster else forms.example
    templates = (
        form.format(words=words or command, values=" ".join(values), machine="{machine}")
        for form in (forms.cluster if is_on_cluster else forms.machines)
    )
    example = example.format(words=command, values=shown, machine="lab-1")
    return Wording(
        help=entry.summary.rstrip(".") or command,
        examples=(" ".join(example.split()),),
        sentences=tuple(dict.fromkeys(" ".join(each.split()) for each in templates)),
    )


def _example(parameter: Parameter) -> str:
    if parameter.tool_name == "machine":
        return "lab-1"
    if parameter.kind is int:
        return parameter.arg.example or str(max(parameter.arg.least, 1))
    return next(iter(parameter.choices), f'"{parameter.arg.example or parameter.name}"')


def _public(entry: Entry) -> list[Parameter]:
    return [each for each in entry.parameters if not each.arg.internal]


def _is_on_cluster(entry: Entry) -> bool:
    return isinstance(entry, Operation) and entry.on_cluster
