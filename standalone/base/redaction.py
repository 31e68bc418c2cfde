"""Removes secrets from text before it goes to a log, an artifact, TODO.md or an error body."""

import re
from collections.abc import Callable, Iterable

MASK = "[redacted]"

_PRIVATE_KEY = re.compile(
    r"-----BEGIN [A-Z0-9 ]*PRIVATE KEY-----.*?(?:-----END [A-Z0-9 ]*PRIVATE KEY-----|\Z)", re.DOTALL
)
# Not "Basic authentication enabled": credentials in Base64 are no plain word.
_BEARER = re.compile(
    r"""(?x)
    \b( (?i:Bearer) (?!\s+ (?i:authentication|authorization|credentials) \b)
      | (?i:Basic) (?!\s+ [A-Za-z][a-z-]+ \.? (?![\w.~+/=-])) )
    \s+ [A-Za-z0-9._~+/=-]{8,}
    """
)
_KEYWORD = re.compile(r"password|passwd|secret|token|apikey")
# The match starts at the keyword and is limited in length, so that even a hostile text of one
# endless word takes linear time.
_NAMED = re.compile(
    r"""(?ix)
    (?P<name> (?:password|passwd|passphrase|secret|token|api[_-]?key) [\w.-]{0,100} ["']?
        | (?:temporary|initial|generated) [ ] password (?: [ ] \w{1,20} ){1,6} )
    (?P<sign> \s* [:=] \s*)
    (?! muster [ ] machine [ ] token [ ] )  # the command in our own remedies
    (?! \?\} )  # the end of ${PASSWORD:?}
    (?! \\? \[redacted (?: :[\d.]+ )? \\? \] )  # a mask, perhaps escaped for Markdown
    (?P<value> "(?:[^"\\]|\\.)*" | '(?:[^'\\]|\\.)*'
        | \$\{ [^{}"'\n]{1,200} \} [^\s,;}\]]*
        | (?: \[ [^\s\[\]]{0,200} \] | [^\s,;}\]] )+ )
    """
)
_URL_CREDENTIALS = re.compile(r"(?<=://)(?!\[redacted:[\d.]+\]@)[^/\s:@]+:[^/\s@]+(?=@)")
# Passwords among a program's arguments. Each pattern ends with the password.
_WORD = r"""(?P<value> "[^"\n]{1,200}" | '[^'\n]{1,200}' | [^\s"']{1,200} )"""
_OPTIONS = r"[^\n|;&]{0,300}? [ ]"
_ARGUMENTS = {
    program: re.compile(pattern, re.VERBOSE)
    for program, pattern in {
        "mysql": rf"\b mysql (?:admin|dump|import|check|show)? (?=[ ]) {_OPTIONS} '?-p {_WORD}",
        "mariadb": rf"\b mariadb (?:-[a-z]+)? (?=[ ]) {_OPTIONS} '?-p {_WORD}",
        "sshpass": rf"\b sshpass [ ]+ -p [ ]* {_WORD}",
        "curl": rf"""\b curl (?=[ ]) {_OPTIONS}
            (?: -[a-zA-Z]{{0,8}}[uU] [ ]* | --(?:proxy-)?user [ =] )
            (?P<quote>["'])? [^\s:"']{{1,100}} :
            (?P<value> (?(quote) [^"'\n]{{1,200}} | [^\s"']{{1,200}} ) )""",
        "chpasswd": r"""\b (?:echo|printf) [ ] [^\n|:]{1,100} :
            (?P<value> [^\s|]{1,200}? | [^\n|;&"']{1,200} )
            (?= ["']{0,9} [ ]? \| [ ]? (?:sudo[ ])? chpasswd \b )""",
    }.items()
}
# A job file's masks have numbers, by which an edit gets its secrets back.
_MASKED = re.compile(r"\[redacted(:[\d.]+)?\]?")
# Without a default value, it only names a secret.
VARIABLE = re.compile(r"\$\{[A-Za-z_]\w*(:?[?-])?\}")
_SHELL_VARIABLE = re.compile(rf"\$?(\$[A-Z_]+|{VARIABLE.pattern})")
# Shorter values would blank out ordinary words.
SHORTEST_SECRET = 4
_everywhere: list[Callable[[str], str]] = []


def hide_everywhere(hide: Callable[[str], str]) -> None:
    """Make every redactor of this process apply `hide` first, before a text can be cut."""
    _everywhere[:] = [hide]


class Redactor:
    """Masks known secrets, and text that looks like a secret.

    `words` are secrets that are masked only where they stand alone. `first` masks further ones.
    """

    def __init__(
        self,
        secrets: Iterable[str] = (),
        *,
        words: Iterable[str] = (),
        first: Callable[[str], str] = str,
    ) -> None:
        lines = {line for secret in secrets for line in (secret, *secret.splitlines())}
        # Without its keyword, `password: x` would no longer be recognised.
        alone = (rf"\b{re.escape(w)}\b" for w in _long_first(words) if not _KEYWORD.fullmatch(w))
        pattern = "|".join([*map(re.escape, _long_first(lines)), *alone])
        self._known, self._first = re.compile(pattern) if pattern else None, first

    def hide_known(self, text: str) -> str:
        text = self._first(text)
        return self._known.sub(MASK, text) if self._known else text

    def __call__(self, text: str) -> str:
        for hide in (*_everywhere, self.hide_known):
            text = hide(text)
        text = _PRIVATE_KEY.sub(MASK, text)
        text = _BEARER.sub(rf"\1 {MASK}", text)
        text = _URL_CREDENTIALS.sub(MASK, text)
        for program, pattern in _ARGUMENTS.items():
            if program in text:
                text = pattern.sub(_mask_argument, text)
        return _NAMED.sub(_mask_value, text)


def _long_first(secrets: Iterable[str]) -> list[str]:
    return sorted((s for s in secrets if len(s) >= SHORTEST_SECRET), key=len, reverse=True)


def _mask_argument(match: re.Match[str]) -> str:
    bare = match["value"].strip("\"'")
    if _MASKED.fullmatch(bare) or _SHELL_VARIABLE.fullmatch(bare):
        return match[0]
    return match[0].removesuffix(match["value"]) + match["value"].replace(bare, MASK)


def _mask_value(match: re.Match[str]) -> str:
    value = match["value"]
    quote = value[0] if value[0] in "\"'" else ""
    bare = value.strip("\"'")
    if VARIABLE.fullmatch(bare):
        return match[0]
    if _MASKED.fullmatch(bare) or bare in {"", "None", "null", "true", "false", "yes", "no"}:
        return match[0]
    return f"{match['name']}{match['sign']}{quote}{MASK}{quote}"
