"""Validate and match machine names.

A machine name is used as a hostname, in the inventory, as a tag and in file names. So it must be a
lower-case RFC 1123 label, and not reserved by Ansible or the resolver.
"""

import difflib
import re
from collections.abc import Iterable

from standalone.base.errors import InvalidName

RFC1123_LABEL = re.compile(r"[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?")

# Ansible's own groups, the resolver's name, and the groups of our inventory
# (inventory/static.yaml; a test holds the two together).
RESERVED_NAMES = frozenset(
    {"all", "ungrouped", "localhost", "machines", "ready", "control-nodes", "control_nodes"}
)


_MOST_NEAR = 3


def same_names(said: str, names: Iterable[str]) -> tuple[str, ...]:
    """Machine names equal to `said`, ignoring case, hyphens, leading zeros: lab-1 for LAB01."""
    wanted = _plain(said)
    return tuple(name for name in names if wanted and _plain(name) == wanted)


def near_names(said: str, names: Iterable[str]) -> tuple[str, ...]:
    """Return a few machine names similar to `said`, the most similar first."""
    known = tuple(names)
    if same := same_names(said, known):
        return same
    plain = {_plain(name): name for name in known}
    near = difflib.get_close_matches(_plain(said), plain, n=_MOST_NEAR, cutoff=0.6)
    parts = [name for name in known if said and said.lower() in name]
    return tuple(plain[each] for each in near) or tuple(parts[:_MOST_NEAR])


def did_you_mean(said: str, names: Iterable[str]) -> str:
    """`Did you mean lab-1?`, or nothing if no name is similar."""
    near = near_names(said, names)
    return f"Did you mean {' or '.join(near)}?" if near else ""


def _plain(name: str) -> str:
    return re.sub(r"(?<!\d)0+(?=\d)", "", re.sub(r"[^a-z0-9]", "", name.lower()))


def check_name(name: str) -> str:
    """Return `name` if it is valid for a machine.

    Raises InvalidName: not an RFC 1123 label in lower case, all digits, or reserved.
    """
    remedy = "Use 1 to 63 of a-z, 0-9 and inner hyphens, such as node-3."
    if not RFC1123_LABEL.fullmatch(name):
        raise InvalidName(
            f"{name[:80]!r} is not an RFC 1123 hostname in lower case.", remedy=remedy
        )
    if name.isdigit():
        raise InvalidName(f"{name!r} is all digits and would read as a number.", remedy=remedy)
    if name in RESERVED_NAMES:
        raise InvalidName(f"{name!r} is reserved.", remedy=remedy)
    return name
