"""HCL's file functions, such as `file()`, for a job that Nomad's API parses.

The API has these functions disabled, so Muster writes their results into the job. An argument that
is not a literal is computed by Nomad: the call becomes a lookup in a table, and a missing entry
causes an error that names the argument. The next attempt has the entry.
"""

import base64
import json
import os
import re
from collections import defaultdict
from collections.abc import Callable, Sequence
from pathlib import Path

from fleet.cluster.jobs import hcl
from standalone.base.errors import InvalidRequest

_OF_NAMES: dict[str, Callable[[str], str]] = {
    "basename": lambda name: os.path.basename(name.rstrip("/")) or name[:1] or ".",
    "dirname": lambda name: os.path.normpath(os.path.dirname(name)),
    "pathexpand": os.path.expanduser,
}
_FUNCTIONS = (*_OF_NAMES, "abspath", "file", "filebase64", "fileexists", "fileset")
_LITERALS = re.compile(r'\s*"[^"\\$%\n]*"\s*(,\s*"[^"\\$%\n]*"\s*)?,?\s*')
_QUESTION = re.compile(r"muster-call-(\d+):([A-Za-z0-9+/=]+)")
_ALTERNATIVES = re.compile(r"\{([^{}]*)\}")
_MAX_BYTES = 4 << 20


def first_file_function(text: str) -> tuple[str, int] | None:
    """The name and the line of a job's first call of a file function. Pure."""
    found = re.search(rf"(?<![\w.-])({'|'.join(_FUNCTIONS)})[ \t]*\(", hcl.mask(text))
    return (found[1], text.count("\n", 0, found.start()) + 1) if found else None


class Includes:
    """Evaluates one job's file functions. A relative path is looked up in `folders`, in order.

    With `root`, files outside of that folder are refused.
    """

    def __init__(self, text: str, folders: Sequence[Path], root: Path | None = None) -> None:
        self._text, self._folders, self._root = text, folders, root
        self._calls = hcl.calls(text, _FUNCTIONS)
        self._answers = defaultdict[int, dict[str, str]](dict)

    def __bool__(self) -> bool:
        return bool(self._calls)

    def text(self) -> str:
        """The job with the results that are known so far, and the same line numbers."""
        edits = list[tuple[int, int, str]]()
        guards = hcl.calls(self._text, ("try", "can"))
        for number, call in enumerate(self._calls):
            if not any(guard.opening < call.start < guard.closing for guard in guards):
                edits += self._lookup(number, call)
            # `try` would swallow the error that carries the argument.
            elif result := self._guarded(call):
                edits.append((call.start, call.closing + 1, result))
        text = self._text
        for start, end, replacement in sorted(edits, reverse=True):
            text = text[:start] + replacement + text[end:]
        return text

    def answer(self, error: str) -> bool:
        """Evaluate the calls that Nomad's error asks for; return whether any was new.

        Raises InvalidRequest for a file that cannot be read.
        """
        asked = {(int(number), key) for number, key in _QUESTION.findall(error)}
        new = [(n, key) for n, key in asked if n < len(self._calls) and key not in self._answers[n]]
        for number, key in sorted(new):
            arguments = json.loads(base64.b64decode(key))
            self._answers[number][key] = self._evaluate(self._calls[number], arguments)
        return bool(new)

    def _lookup(self, number: int, call: hcl.Call) -> list[tuple[int, int, str]]:
        answers = self._answers[number]
        table = hcl.literal({key: str(place) for place, key in enumerate(answers)})
        place = f'parseint(lookup({table}, asked, "muster-call-{number}:${{asked}}"), 10)'
        results = ", ".join(answers.values())
        return [
            (call.start, call.opening + 1, "[for asked in [base64encode(jsonencode(["),
            (call.closing, call.closing + 1, f"]))] : [{results}][{place}]][0]"),
        ]

    def _guarded(self, call: hcl.Call) -> str | None:
        """The result of a call inside `try` or `can`; None leaves it to fail there."""
        arguments = self._text[call.opening + 1 : call.closing]
        if not _LITERALS.fullmatch(arguments):
            raise InvalidRequest(
                f"{self._where(call)} has a computed argument inside try() or can().",
                remedy='Use a condition instead: fileexists(path) ? file(path) : ""',
            )
        given = re.findall(r'"([^"]*)"', arguments)
        if call.function in {"file", "filebase64"} and not self._path(given[0]).is_file():
            return None
        newlines = "\n" * arguments.count("\n")
        return f"({self._evaluate(call, given)}{newlines})"

    def _evaluate(self, call: hcl.Call, arguments: Sequence[object]) -> str:
        try:
            match call.function, *arguments:
                case "fileset", str(folder), str(pattern):
                    return f"convert({hcl.literal(self._matching(folder, pattern))}, set(string))"
                case function, str(name) if function != "fileset":
                    return hcl.literal(self._value(function, name))
                case _:
                    raise ValueError("its arguments are wrong")
        except (OSError, ValueError) as error:
            cause = f"{error.filename}: {error.strerror}" if isinstance(error, OSError) else error
            raise InvalidRequest(
                f"{self._where(call)} fails: {cause}.",
                remedy=f"Relative paths start at {' or '.join(map(str, self._folders))}.",
            ) from None

    def _value(self, function: str, name: str) -> str | bool:
        if function in _OF_NAMES:
            return _OF_NAMES[function](name)
        if function == "abspath":
            return os.path.abspath(self._path(name))
        if function == "fileexists":
            return self._path(name).is_file()
        data = self._read(name)
        try:
            return (base64.b64encode(data) if function == "filebase64" else data).decode()
        except UnicodeDecodeError:
            raise ValueError(f"{name} is not UTF-8; filebase64() reads any file") from None

    def _read(self, name: str) -> bytes:
        path = self._path(name)
        if path.exists() and (not path.is_file() or path.stat().st_size > _MAX_BYTES):
            raise ValueError(f"{path} is not a file of at most {_MAX_BYTES >> 20} MiB")
        return path.read_bytes()

    def _matching(self, folder: str, pattern: str) -> list[str]:
        if found := _ALTERNATIVES.search(pattern):
            each = (pattern.replace(found[0], word, 1) for word in found[1].split(","))
            return sorted({name for one in each for name in self._matching(folder, one)})
        base = self._path(folder)
        files = base.glob(f"{pattern}/*" if pattern.endswith("**") else pattern)
        return sorted(os.path.relpath(f, base) for f in files if self._path(str(f)).is_file())

    def _path(self, name: str) -> Path:
        paths = [folder.absolute() / os.path.expanduser(name) for folder in self._folders]
        path = next((each for each in paths if each.exists()), paths[0])
        if self._root and not path.resolve().is_relative_to(self._root.resolve()):
            raise InvalidRequest(
                f"The job reads {path}, which is outside of the site folder.",
                remedy="Move the file into the site folder, or use the command: muster job deploy",
            )
        return path

    def _where(self, call: hcl.Call) -> str:
        line = self._text.count("\n", 0, call.start) + 1
        return f"{call.function}() in line {line}"
