"""The programs that operations need on Muster's own host, and how the host gets them.

What `muster up` itself needs, such as ssh, is not listed: Muster does not start without it.
"""

import os
import shutil
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from pathlib import Path
from typing import Literal

from clients import restic_program
from fleet.base.messages import Text
from fleet.home.apt.packages import install_packages, missing_packages
from fleet.home.settings import Settings
from fleet.models import toolchain

How = Literal["download", "install", "owner"]
_KEYRING = Path("/usr/share/keyrings/debian-archive-keyring.gpg")


@dataclass(frozen=True)
class Program:
    """A program that operations need. `packages` are its Debian packages.

    If `can_download` returns true, the program's client downloads it on first use.
    """

    packages: tuple[str, ...]
    is_present: Callable[[Settings], bool]
    can_download: Callable[[], bool] = lambda: False


PROGRAMS = {
    "restic": Program(("restic",), restic_program.is_present, restic_program.can_download),
    # apt verifies the packages for the frozen mirror, and gpg signs it.
    "gpg": Program(
        ("debian-archive-keyring", "gpg", "gpg-agent"),
        lambda _: _KEYRING.exists() and all(map(shutil.which, ("gpg", "gpg-agent"))),
    ),
    "compiler": Program(toolchain.DEBIAN_PACKAGES, lambda _: bool(toolchain.find_toolchain())),
}


def notes(settings: Settings, needs: Iterable[str]) -> list[Text]:
    """A preview's line for each program that this host lacks."""
    return [
        Text(
            "host-program-lacking",
            how=_how(each),
            programs=", ".join(each.packages),
            packages=" ".join(each.packages),
        )
        for each in _lacking(settings, needs)
    ]


def provide(settings: Settings, needs: Iterable[str]) -> None:
    """Install what the preview has promised to install. Raises SetupFailed."""
    wanted = [p for x in _lacking(settings, needs) if _how(x) == "install" for p in x.packages]
    if wanted and (missing := missing_packages(wanted)):
        install_packages(missing)


def _lacking(settings: Settings, needs: Iterable[str]) -> list[Program]:
    return [PROGRAMS[name] for name in needs if not PROGRAMS[name].is_present(settings)]


def _how(program: Program) -> How:
    if program.can_download():
        return "download"
    return "install" if os.geteuid() == 0 and shutil.which("apt-get") else "owner"
