"""What a playbook would change, as counts and as a short phrase for a title. Pure."""

from collections.abc import Iterable, Mapping

from fleet.base.frozen import Frozen
from fleet.base.messages import LANGUAGES, Text, translate

EFFECTS = "effects"
"""The key of the artifact that holds a check-mode run's effects."""
_SHOWN = 3


class Effects(Frozen):
    """A playbook's changes. `others` excludes files and packages; `restarts` and `stops` name
    services, and `removes` packages. `losses` are the guard's warnings, by language.
    """

    files: int = 0
    packages: int = 0
    others: int = 0
    restarts: tuple[str, ...] = ()
    reboots: bool = False
    stops: tuple[str, ...] = ()
    removes: tuple[str, ...] = ()
    losses: Mapping[str, str] = {}


def total(found: Iterable[Effects]) -> Effects:
    """Sum the effects; a service counts once, however often it restarts."""
    every = list(found)
    return Effects(
        files=sum(each.files for each in every),
        packages=sum(each.packages for each in every),
        others=sum(each.others for each in every),
        restarts=tuple(sorted({name for each in every for name in each.restarts})),
        stops=tuple(name for each in every for name in each.stops),
        removes=tuple(name for each in every for name in each.removes),
        reboots=any(each.reboots for each in every),
    )


def in_words(effects: Effects) -> dict[str, str]:
    """Summarise the effects in each language, such as "3 files change, nothing restarts"."""
    parts = {code: (_summary(effects, code), effects.losses.get(code)) for code in LANGUAGES}
    return {code: ". ".join(filter(None, each)).rstrip(".") for code, each in parts.items()}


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
