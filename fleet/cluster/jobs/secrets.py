"""Hide the values of jobs' secret variables wherever a job is shown. Pure."""

import json
import re
import string
from collections.abc import Callable, Iterator, Mapping
from itertools import count, takewhile
from typing import Any

from fleet.base.frozen import Frozen
from fleet.base.messages import localized
from fleet.cluster.jobs.variables import is_secret_name
from standalone.base.errors import InvalidRequest
from standalone.base.redaction import MASK, VARIABLE, Redactor

Hide = Callable[[str], str]
_KEPT_TEXTS = 2000
# A shorter text is hidden only as a whole word.
_DISTINCT = 4
_ALPHABETS = (string.ascii_lowercase, string.ascii_uppercase, "123456789")
_ROTATED = str.maketrans("".join(_ALPHABETS) + "0", "".join(a[1:] + a[0] for a in _ALPHABETS) + "1")
_KEY_BODY = re.compile(r"PRIVATE KEY-----\n(.*?)-----END", re.DOTALL)
# These only name a secret.
_REFERENCE = re.compile(r'[^=]*=\s*("?\$\{(var|local)\.[\w-]+\}"?|(var|local)\.[\w-]+)[\s}]*')
# NAME = "text" in HCL or JSON, or NAME=text in a template.
_ASSIGNMENT = re.compile(
    r'(?<![\w-])([\w-]+)(?:"?\s*[=:]\s*"((?:[^"\\]|\\.)+)|=(?![{$=])([^\s"\\]+))'
)
_ANY_MASK = re.compile(r"\[redacted(?::[\d.]+)?\]")


class Secrets(Frozen):
    """A job's secret variables as HCL expressions by name, and the texts that would reveal the
    secrets of any of its versions.
    """

    values: Mapping[str, str] = {}
    texts: tuple[str, ...] = ()

    def then(self, newer: Secrets) -> Secrets:
        texts = tuple(dict.fromkeys((*newer.texts, *self.texts)))
        return Secrets(values={**self.values, **newer.values}, texts=texts[:_KEPT_TEXTS])

    def hider(self) -> Hide:
        """A function that masks the texts, also inside a JSON string."""
        parts = {part.strip() for text in self.texts for part in text.splitlines()} - {""}
        forms = parts | {json.dumps(part, ensure_ascii=False)[1:-1] for part in parts}
        pattern = "|".join(
            re.escape(form) if len(form) >= _DISTINCT else rf"(?<!\w){re.escape(form)}(?!\w)"
            for form in sorted(forms, key=len, reverse=True)
        )
        return lambda text: re.sub(pattern, MASK, text) if pattern else text


def disguised(value: str) -> str:
    """Another value of the same shape, in which each letter and digit differs. Pure."""
    return value.translate(_ROTATED)


def differences(real: Any, other: Any) -> Iterator[str]:
    """The parts of a parsed job's texts that change when its secrets do. Pure.

    This finds what a job computes from a secret, such as `base64encode(var.password)`.
    """
    if isinstance(real, dict) and isinstance(other, dict):
        for key, value in real.items():
            yield from differences(value, other.get(key))
    elif isinstance(real, list) and isinstance(other, list):
        for at, value in enumerate(real):
            yield from differences(value, other[at] if at < len(other) else None)
    elif isinstance(real, str) and real != other:
        lines, others = real.splitlines(), str(other).splitlines()
        for line, twin in zip(lines, others + [""] * len(lines), strict=False):
            if line not in others:
                rest = line[_shared(line, twin) :]
                yield rest[: len(rest) - _shared(rest[::-1], twin[::-1])] or line


def _shared(one: str, other: str) -> int:
    """How many characters both texts begin with."""
    return sum(1 for _ in takewhile(bool, map(str.__eq__, one, other, strict=False)))


def masked(source: str, hide: Hide, redact: Hide) -> str:
    """A job file without its secrets, so that `unmasked` can restore it. Pure.

    A mask names the line that it came from: `[redacted:12]`, and then `[redacted:12.2]`.
    """
    hide_keys = Redactor(line.strip() for key in _KEY_BODY.findall(source) for line in key.split())

    def mask(number: int, line: str) -> str:
        if _REFERENCE.fullmatch(line):
            return line
        names = (f"[redacted:{number}.{n}]" if n > 1 else f"[redacted:{number}]" for n in count(1))
        hidden = _ASSIGNMENT.sub(_hide_by_name, redact(hide_keys(hide(line))))
        return _ANY_MASK.sub(lambda _: next(names), hidden)

    return "\n".join(mask(*each) for each in enumerate(source.split("\n"), 1))


def _hide_by_name(match: re.Match[str]) -> str:
    value = match[2] or match[3]
    is_secret = is_secret_name(match[1]) and not VARIABLE.fullmatch(value)
    return match[0].removesuffix(value) + MASK if is_secret else match[0]


def unmasked(edited: str, shown: str, source: str, mask: Hide = str) -> str:
    """Put the secrets of `source` back where `edited` has their masks from `shown`. Pure.

    Raises InvalidRequest for an unknown mask, and for an edited line in which `mask`, which made
    `shown`, would no longer hide the secret.
    """
    unchanged = dict(zip(shown.split("\n"), source.split("\n"), strict=True))
    secrets = {name: text for pair in unchanged.items() for name, text in _hidden(*pair).items()}
    lines = edited.split("\n")
    restored = "\n".join(
        unchanged.get(line) or _ANY_MASK.sub(lambda found: secrets.get(found[0], found[0]), line)
        for line in lines
    )
    for number, (line, again) in enumerate(zip(lines, mask(restored).split("\n"), strict=True), 1):
        written, visible = _ANY_MASK.sub("\n", line), _ANY_MASK.sub("\n", again)
        for name in () if line in unchanged else _ANY_MASK.findall(line):
            # Masking it again may hide more, but must show nothing that the editor did not.
            if name not in secrets or any(part not in written for part in visible.split("\n")):
                raise localized(InvalidRequest, "job-file-masked", line=str(number), mask=name)
    return restored


def _hidden(shown: str, line: str) -> dict[str, str]:
    """The text behind each mask of a line; nothing if the line can be divided in several ways."""
    around = _ANY_MASK.split(shown)
    texts = _between(around, line)
    backwards = _between([part[::-1] for part in reversed(around)], line[::-1])
    is_clear = texts == [text[::-1] for text in reversed(backwards)]
    return dict(zip(_ANY_MASK.findall(shown), texts, strict=False)) if is_clear else {}


def _between(parts: list[str], line: str) -> list[str]:
    """The texts between these parts of a line, each as short as possible; none if they differ."""
    if not (parts[1:] and line.startswith(parts[0]) and line.endswith(parts[-1])):
        return []
    rest, texts = line.removeprefix(parts[0]).removesuffix(parts[-1]), list[str]()
    for part in parts[1:-1]:
        if (at := rest.find(part)) < 0:
            return []
        texts.append(rest[:at])
        rest = rest[at + len(part) :]
    return [*texts, rest]
