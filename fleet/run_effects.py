"""What a playbook would change, as counts and as a short phrase for a title. Pure."""

from collections.abc import Iterable

from fleet.messages import LANGUAGES, Text, translate
from fleet.models import Frozen

EFFECTS = "effects"
"""The key of the artifact that holds a check-mode run's effects."""
_SHOWN = 3


class Effects(Frozen):
    """A playbook's changes. `others` excludes files and packages; `restarts` names services;
    `reboots` means that a machine reboots.
    """

    files: int = 0
    packages: int = 0
    others: int = 0
    restarts: tuple[str, ...] = ()
    reboots: bool = False


def total(found: Iterable[Effects]) -> Effects:
    """Sum the effects; a service counts once, however often it restarts."""
    every = list(found)
    return Effects(
        files=sum(each.files for each in every),
        packages=sum(each.packages for each in every),
        others=sum(each.others for each in every),
        restarts=tuple(sorted({name for each in every for name in each.restarts})),
        reboots=any(each.reboots for each in every),
    )


def in_words(effects: Effects) -> dict[str, str]:
    """Summarise the effects in each language, such as "3 files change, nothing restarts"."""
    return {language: _summary(effects, language) for language in LANGUAGES}


def _summary(effects: Effects, language: str) -> str:
    if effects == Effects():
        return translate("effects-none", language)
    counts = {
        "effects-files": effects.files,
        "effects-packages": effects.packages,
        "effects-others": effects.others,
    }
    changes = ", ".join(translate(key, language, count=n) for key, n in counts.items() if n)
    names, count = effects.restarts, sum(counts.values())
    key = "effects-many-restarts" if len(names) > _SHOWN else "effects-restarts"
    restarts = Text(
        "effects-reboot" if effects.reboots else key, count=len(names), names=", ".join(names)
    )
    return translate("effects-summary", language, count=count, changes=changes, restarts=restarts)
