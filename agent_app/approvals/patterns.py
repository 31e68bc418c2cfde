"""Normalise and match the name patterns of policy rules, such as `SSH, ansible`. Pure."""

import difflib
import re
import unicodedata
from collections.abc import Collection, Iterable
from fnmatch import fnmatchcase

EVERYTHING = "*"
FLOW = "flow_"
_QUOTES = "\"'`´“”„‟‘’‚‛«»‹›"
_DASHES = re.compile("[\u2010-\u2015\u2212]")
_GAPS = re.compile(r"[\s,;]+")
_EVERY_WORD = frozenset({"all", "any", "every", "machines"})
_CLASS = re.compile(r"\[!?[a-z0-9-]+\]")
_MACHINE = re.compile(r"(?!\d+$)[a-z0-9*?-]{1,63}")


def plain_words(text: str) -> list[str]:
    """Split text into lower-case words at commas, semicolons and whitespace. Strips quotes and
    invisible characters, and normalises dashes.
    """
    seen = "".join(
        c for c in unicodedata.normalize("NFKC", text) if unicodedata.category(c) != "Cf"
    )
    words = (word.strip(_QUOTES) for word in _GAPS.split(_DASHES.sub("-", seen).lower()))
    return [word for word in words if word]


def patterns(value: str | Iterable[str]) -> str:
    """Normalise globs to a lower-case, comma-separated string; "*" if one matches everything."""
    texts = [value] if isinstance(value, str) else value
    found = dict.fromkeys(word for text in texts for word in plain_words(text))
    return EVERYTHING if any(not word.strip("*") for word in found) else ",".join(found)


def fits(name: str, globs: str) -> bool:
    """Whether any of the comma-separated globs matches the name, ignoring case."""
    return any(fnmatchcase(name.lower(), glob) for glob in globs.split(","))


def machine_patterns(value: str | Iterable[str]) -> str:
    """Normalise machine globs like `patterns`; "all" matches every machine."""
    globs = patterns(value)
    return EVERYTHING if _EVERY_WORD & set(globs.split(",")) else globs


def tool_patterns(value: str | Iterable[str]) -> str:
    """Normalise tool globs like `patterns`, accepting hyphens for underscores."""
    return ",".join(
        glob if "[" in glob else glob.replace("-", "_") for glob in patterns(value).split(",")
    )


def unknown_tool(globs: str, tools: Collection[str]) -> tuple[str, str] | None:
    """The first glob that matches no tool, with the closest name or ""; None if all match.

    Flow tools come from Prefect, so their globs are skipped until Prefect is reachable.
    """
    no_flows = not any(name.startswith(FLOW) for name in tools)
    for glob in globs.split(","):
        if (no_flows and glob.startswith(FLOW[:4])) or any(fits(name, glob) for name in tools):
            continue
        return glob, nearest(glob, tools)
    return None


def unknown_machine(globs: str) -> tuple[str, str] | None:
    """The first glob that cannot match a valid machine name, with a corrected one or ""."""
    for glob in globs.split(","):
        if not _can_be_name(glob):
            near = re.sub("[^a-z0-9*?-]", "", glob.replace(".*", "*").replace("_", "-"))
            return glob, near if near and _can_be_name(near) and "." not in near else ""
    return None


def nearest(word: str, known: Iterable[str]) -> str:
    """Return the known name most similar to the word, or "" if none is close."""
    names = list(known)
    found = difflib.get_close_matches(word.strip("*?"), names, n=1, cutoff=0.5)
    return found[0] if found else next((name for name in names if word.strip("*?") in name), "")


def _can_be_name(glob: str) -> bool:
    return _MACHINE.fullmatch(_CLASS.sub("?", glob)) is not None
