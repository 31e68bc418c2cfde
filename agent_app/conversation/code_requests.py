"""Finds the code in a request to run it. Pure.

Templates normalise a sentence, but code must run exactly as it was typed. So the code is cut out
first, and the rest must consist of the words in `code.ftl`.
"""

import ast
import re
import textwrap
import warnings
from collections.abc import Iterator

from agent_app.intents.normalize import phrase
from agent_app.tools.code_runner import guess_language
from fleet.base.messages import fold, word_list, word_pattern

_LONGEST_REQUEST = 120
_LANGUAGES = {"python": "python", "python3": "python", "py": "python"} | dict.fromkeys(
    ("shell", "bash", "sh"), "shell"
)
_FENCED = re.compile(r"(?s)(`{3,}|~{3,})(?:([\w+#-]*)[ \t]*\r?\n)?(.+?)\1")
_INLINE = re.compile(r"`([^`\n]+)`")
_CALL = re.compile(r"(?s)\bprint\(.*\)")


def code_in(text: str) -> dict[str, str] | None:
    """The arguments for `code_runner`, if the text is nothing but a request to run its code."""
    for request, code, tag in _splits(text):
        words = {*re.findall(r"\w+", fold(request))} if len(request) <= _LONGEST_REQUEST else set()
        is_request = words & _words("running") and words <= _words("running", "other") | {
            *_LANGUAGES
        }
        if not (is_request and code.strip()):
            continue
        if tag and tag not in _LANGUAGES:
            return None
        named = next((_LANGUAGES[w] for w in (tag, *sorted(words)) if w in _LANGUAGES), None)
        if language := named or guess_language(code):
            return {"language": language, "code": _runnable(code, language)}
    return None


def printing(code: str) -> str:
    """Python code that shows its result: a bare expression is printed."""
    return f"print({code})" if _parses(code, "eval") and not _CALL.search(code) else code


def _splits(text: str) -> Iterator[tuple[str, str, str]]:
    """Each way to read a text as a request, its code, and the language tag of a fence."""
    if block := _FENCED.search(text):
        yield _around(block), block[3], (block[2] or "").lower()
    if head := re.match(r"([^:\n]*)(?::[ \t]*\r?\n|:[ \t]*|\n)", text):
        code = text[head.end() :]
        is_quoted = _INLINE.fullmatch(code.rstrip(" ?."))
        yield head[1], is_quoted[1] if is_quoted else code, ""
    if inline := _INLINE.search(text):
        yield _around(inline), inline[1], ""
    code, _, last = text.rstrip().rpartition("\n")
    yield last, code, ""
    if call := _CALL.search(text[: 4 * _LONGEST_REQUEST]):
        yield f"{text[: call.start()]} {text[call.end() :]}", call[0], ""
    # "Print 6*7 in python" has no code but its expression.
    verb, link = word_pattern("code-words-printing"), word_pattern("code-words-in")
    said = re.fullmatch(
        rf"(?i)(.*?)\b{verb} (.+?)( {link} \w+| aus)*[.?!]?", text[: _LONGEST_REQUEST + 1]
    )
    if said and len(text) <= _LONGEST_REQUEST and _parses(said[2], "eval"):
        request = f"{said[1]} run {text[said.end(2) :]}"
        if {"python", "runner", "coderunner"} & {*phrase(request)} and re.search(
            r"[\d(\"']", said[2]
        ):
            yield request, f"print({said[2]})", "python"


def _around(code: re.Match[str]) -> str:
    return f"{code.string[: code.start()]} {code.string[code.end() :]}"


def _runnable(code: str, language: str) -> str:
    """The code as typed, unless only a common indent or the request's "?" keeps it from running."""
    if language != "python":
        return code.replace("\r\n", "\n")
    forms = (code, textwrap.dedent(code), code.rstrip(" ?."))
    return next((each for each in forms if _parses(each, "exec")), code)


def _parses(code: str, mode: str) -> bool:
    try:
        with warnings.catch_warnings(action="ignore"):
            ast.parse(code, mode=mode)
    except SyntaxError, ValueError, RecursionError, MemoryError:
        return False
    return True


def _words(*kinds: str) -> set[str]:
    return {fold(word) for kind in kinds for word in word_list(f"code-words-{kind}")}
