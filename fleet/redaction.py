"""Removes secrets from text before it goes to a log, an artifact, TODO.md or an error body."""

import re
from collections.abc import Iterable

MASK = "[redacted]"

_PRIVATE_KEY = re.compile(
    r"-----BEGIN [A-Z0-9 ]*PRIVATE KEY-----.*?(?:-----END [A-Z0-9 ]*PRIVATE KEY-----|\Z)", re.DOTALL
)
_BEARER = re.compile(r"\b(Bearer|Basic)\s+[A-Za-z0-9._~+/=-]{8,}", re.IGNORECASE)
# The match starts at the keyword and is limited in length, so that even a hostile text of one
# endless word takes linear time.
_NAMED = re.compile(
    r"""(?ix)
    (?P<name> (?:password|passwd|passphrase|secret|token|api[_-]?key) [\w.-]{0,100} ["']?)
    (?P<sign> \s* [:=] \s*)
    (?! muster [ ] machine [ ] token [ ] )  # the command in our own remedies
    (?! \?\} )  # the end of ${PASSWORD:?}
    (?P<value> "(?:[^"\\]|\\.)*" | '(?:[^'\\]|\\.)*'
        | \$\{ [^{}"'\n]{1,200} \} [^\s,;}\]]* | [^\s,;}\]]+ )
    """
)
_URL_CREDENTIALS = re.compile(r"(?<=://)(?!\[redacted:[\d.]+\]@)[^/\s:@]+:[^/\s@]+(?=@)")
# A job file's masks have numbers, by which an edit gets its secrets back.
_MASKED = re.compile(r"\[redacted(:[\d.]+)?\]?")
# Without a default value, it only names a secret.
VARIABLE = re.compile(r"\$\{[A-Za-z_]\w*(:?[?-])?\}")
# Shorter values would blank out ordinary words.
_SHORTEST_SECRET = 4


class Redactor:
    """Masks known secrets, and text that looks like a secret."""

    def __init__(self, secrets: Iterable[str] = ()) -> None:
        lines = {line for secret in secrets for line in (secret, *secret.splitlines())}
        known = sorted((s for s in lines if len(s) >= _SHORTEST_SECRET), key=len, reverse=True)
        self._known = re.compile("|".join(map(re.escape, known))) if known else None

    def __call__(self, text: str) -> str:
        if self._known is not None:
            text = self._known.sub(MASK, text)
        text = _PRIVATE_KEY.sub(MASK, text)
        text = _BEARER.sub(rf"\1 {MASK}", text)
        text = _URL_CREDENTIALS.sub(MASK, text)
        return _NAMED.sub(_mask_value, text)


def _mask_value(match: re.Match[str]) -> str:
    value = match["value"]
    quote = value[0] if value[0] in "\"'" else ""
    bare = value.strip("\"'")
    if VARIABLE.fullmatch(bare):
        return match[0]
    if _MASKED.fullmatch(bare) or bare in {"", "None", "null", "true", "false", "yes", "no"}:
        return match[0]
    return f"{match['name']}{match['sign']}{quote}{MASK}{quote}"
