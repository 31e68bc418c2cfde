"""A PC's own kernel options, for its network boots and its installed system. Pure."""

import re
from collections.abc import Iterable

from fleet.base.messages import localized
from fleet.machines.records import Machine
from standalone.base.errors import InvalidRequest

VARIABLE = "common_kernel_options"
"""The remembered variable: a list. With an empty one, the role `common` removes earlier options."""
GRUB_FILE = "/etc/default/grub.d/muster-options.cfg"
# Nothing that iPXE, GRUB or a shell interprets. A name with a slash would answer a question of
# the installer, and `initrd` would replace it.
_OPTION = re.compile(r"(?!initrd=)[A-Za-z0-9][A-Za-z0-9_.-]*(?:=[A-Za-z0-9._:/=,+@-]*)?")
# The kernel panics with more than 32 words that it does not know, and the installer has its own.
_MOST, _LONGEST = 12, 100


def checked(options: Iterable[str]) -> tuple[str, ...]:
    """The options, if they are safe in boot scripts. Raises InvalidRequest."""
    words = tuple(options)
    for number, word in enumerate(words):
        if number >= _MOST or len(word) > _LONGEST or not _OPTION.fullmatch(word):
            limits = {"most": _MOST, "longest": _LONGEST}
            raise localized(InvalidRequest, "kernel-option-invalid", option=word[:80], **limits)
    return words


def of(machine: Machine) -> tuple[str, ...]:
    return tuple(machine.variables.get(VARIABLE, ()))


def grub_settings(options: Iterable[str]) -> str:
    """The content of `GRUB_FILE`. The role `common` writes the same."""
    return f'GRUB_CMDLINE_LINUX="$GRUB_CMDLINE_LINUX {" ".join(options)}"\n'
