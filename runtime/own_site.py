"""Give a clone its site folder before a command reads it."""

import os
import sys
from collections.abc import Sequence
from contextlib import suppress

from standalone.base.errors import SetupFailed
from standalone.base.product import IS_INSTALLED, OWN_SITE, PRODUCT, SITE_JOURNAL

# At the top of the clone, the owner would believe them to be in force.
_NEVER_IGNORED = ("muster.toml", "policy.yaml", "operations")


def prepare(arguments: Sequence[str] = ()) -> None:
    """Create the clone's site folder, unless the command uses another site.

    Raises SetupFailed or OSError.
    """
    if IS_INSTALLED or (os.path.lexists(OWN_SITE) and not _is_left_to_do()):
        return
    # An update may still go back, to a version that reads the files where they are.
    if (PRODUCT / ".update/unfinished").exists() or not _uses_own_site(arguments):
        return
    if os.access(PRODUCT, os.W_OK):
        _move_in()
    if strays := _strays():
        raise SetupFailed(
            f"Muster does not read {', '.join(strays)} in {PRODUCT}.",
            remedy=f"Your files belong in the site folder. Move them to {OWN_SITE}.",
        )


def _is_left_to_do() -> bool:
    return os.path.exists(OWN_SITE / SITE_JOURNAL) or bool(_strays())


def _strays() -> list[str]:
    found = (PRODUCT / name for name in _NEVER_IGNORED)
    return [
        path.name
        for path in found
        if path.exists() and path.resolve() != (OWN_SITE / path.name).resolve()
        if os.path.abspath(os.environ.get("MUSTER_CONFIG", "")) != str(path)
    ]


def _uses_own_site(arguments: Sequence[str]) -> bool:
    from fleet.home.configuration.site import find_site

    words = [part for word in arguments for part in word.split("=", 1)]
    after = words[words.index("--site") + 1 :] if "--site" in words else []
    with suppress(SetupFailed):  # the command reports it, unless it needs no site
        return find_site(after[0] if after else os.environ.get("MUSTER_SITE")) in {
            PRODUCT,
            OWN_SITE,
        }
    return False


def _move_in() -> None:
    from standalone.updater import clone_site, launch
    from standalone.updater.state import Workplace

    if not OWN_SITE.exists():
        launch.take_over_rollback(Workplace.of_product())
    if names := clone_site.move_in(PRODUCT):
        sys.stderr.write(f"• Your own files are now in {OWN_SITE}: {', '.join(names)}\n")
