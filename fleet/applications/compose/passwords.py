"""Find the secrets among a Compose file's values, by what stands before them. Pure."""

import re
from collections.abc import Iterable, Iterator

from fleet.cluster.jobs.variables import is_secret_name

_IN_URL = re.compile(r"://(?:\$\{[^{}]{0,200}\}|[^/\s:@]{0,200}):([^/\s]{1,500})@")
# `name=value` or `--name value`. A path or another option is no secret.
_IN_WORDS = re.compile(
    r"""(?<![\w-])([\w-]+=|--[\w-]+ )(?=["']?(\$\{[^{}]{0,500}\}|[^\s"',;&/-][^\s"',;&]{0,500}))"""
)


def passwords(settings: Iterable[tuple[str, str]]) -> Iterator[str]:
    """The values with a secret's name, and the passwords in URLs and command lines."""
    before = ""
    for name, value in settings:
        key, _, assigned = value.partition("=")
        if is_secret_name(name):
            yield value
        elif key.isidentifier() and is_secret_name(key):
            yield assigned
        else:
            yield from _IN_URL.findall(value)
            words = _IN_WORDS.findall(f"{before} {value}")
            yield from (word for key, word in words if is_secret_name(key[:-1]))
        before = value if name.endswith("/command") and value.startswith("--") else ""
