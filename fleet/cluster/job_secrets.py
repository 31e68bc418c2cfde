"""Keep the values of jobs' secret variables, and hide them wherever a job is shown."""

import hashlib
import json
import re
import string
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping
from functools import lru_cache
from itertools import takewhile
from pathlib import Path
from typing import Any

from fleet.errors import InvalidRequest
from fleet.host.atomic_files import atomic_write
from fleet.messages import localized
from fleet.models import Frozen
from fleet.redaction import MASK, Redactor

Hide = Callable[[str], str]

_KEPT_TEXTS = 2000
# A shorter text is hidden only as a whole word.
_DISTINCT = 4
_ALPHABETS = (string.ascii_lowercase, string.ascii_uppercase, "123456789")
_ROTATED = str.maketrans("".join(_ALPHABETS) + "0", "".join(a[1:] + a[0] for a in _ALPHABETS) + "1")
_KEY_BODY = re.compile(r"PRIVATE KEY-----\n(.*?)-----END", re.DOTALL)
# These only name a secret.
_REFERENCE = re.compile(r'[^=]*=\s*("?\$\{(var|local)\.[\w-]+\}"?|(var|local)\.[\w-]+)[\s}]*')


class Secrets(Frozen):
    """A job's secret variables as HCL expressions by name, and the texts that would reveal the
    secrets of any of its versions.
    """

    values: Mapping[str, str] = {}
    texts: tuple[str, ...] = ()

    def then(self, newer: "Secrets") -> "Secrets":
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


def read(home: Path, job: str) -> Secrets:
    return Secrets.from_file(_path(home, job)) or Secrets()


def keep(home: Path, job: str, secrets: Secrets) -> None:
    """Record the secrets of the deployed version. Earlier texts stay hidden."""
    if texts := read(home, job).then(secrets).texts:
        path = _path(home, job)
        path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        atomic_write(path, Secrets(values=secrets.values, texts=texts).model_dump_json(), 0o600)


def hide(home: Path, job: str, secrets: Secrets) -> None:
    """Hide the secrets of a version that may yet be rolled back; the kept values stay."""
    keep(home, job, Secrets(values=read(home, job).values, texts=secrets.texts))


def hide_in_output(home: Path, text: str) -> str:
    """Mask all jobs' secrets in what a job has printed."""
    folder = home / "jobs" / "secrets"
    try:
        return _hider_of_all(folder, folder.stat().st_mtime_ns)(text)
    except FileNotFoundError:
        return text


@lru_cache(maxsize=1)
def _hider_of_all(folder: Path, _changed: int) -> Hide:
    found = filter(None, map(Secrets.from_file, folder.glob("*.json")))
    texts = (text for each in found for text in each.texts if len(text) >= _DISTINCT)
    return Secrets(texts=tuple(texts)).hider()


def _path(home: Path, job: str) -> Path:
    name = hashlib.sha256(job.encode(errors="replace")).hexdigest()[:32]
    return home / "jobs" / "secrets" / f"{name}.json"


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
    return sum(1 for _ in takewhile(bool, map(str.__eq__, one, other)))


def masked(source: str, hide: Hide, redact: Hide) -> str:
    """A job file without its secrets, line for line, so that `unmasked` can restore it. Pure."""
    hide_keys = Redactor(line.strip() for key in _KEY_BODY.findall(source) for line in key.split())
    return "\n".join(
        line if _REFERENCE.fullmatch(line) else redact(hide_keys(hide(line)))
        for line in source.split("\n")
    )


def unmasked(edited: str, shown: str, source: str) -> str:
    """Restore the lines of `source` that are in `edited` as they were `shown`. Pure.

    Raises InvalidRequest for any other line with a mask.
    """
    originals = defaultdict[str, list[str]](list)
    for seen, original in zip(shown.split("\n"), source.split("\n"), strict=True):
        if MASK in seen:
            originals[seen].append(original)
    lines = edited.split("\n")
    for seen, found in originals.items():
        # Lines that look alike can be told apart only by their order.
        places = [at for at, line in enumerate(lines) if line == seen]
        if len(set(found)) == 1:
            found[:] = found[:1] * len(places)
        if len(found) != len(places):
            _refuse(places)
        for at, original in zip(places, found, strict=False):
            lines[at] = original
    edits = enumerate(edited.split("\n"))
    _refuse(at for at, line in edits if MASK in line and line not in originals)
    return "\n".join(lines)


def _refuse(places: Iterable[int]) -> None:
    for at in places:
        raise localized(InvalidRequest, "job-file-masked", line=str(at + 1), mask=MASK)
