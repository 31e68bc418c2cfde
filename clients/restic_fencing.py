"""Keep the active Muster's term (`fleet/home/active.py`) in a backup repository; look for a later
one.

A term is a tag of a tiny snapshot. So every kind of repository can hold it, and only the password's
holder can write it. Listings, retention and copies select by other tags.
"""

import base64
import json
import logging
import tempfile
from contextlib import suppress

from clients.restic import Restic
from fleet.backups import status
from fleet.home import active
from fleet.home.active import Term
from standalone.base.errors import BackupFailed

logger = logging.getLogger(__name__)

_TERM_TAG = "term:"


class Fence(Restic):
    """The terms of this home's fleet in one repository. The caller holds the backup lock."""

    def confirm(self) -> bool:
        """Raise NotActive if there is a later term, else store ours; return whether it is there."""
        active.require_active(self._settings)
        tag = f"--tag=muster-term:{status.read(self._settings.home).home_id}"
        latest = self._latest(tag)
        own = active.observe(self._settings, latest).term
        active.require_active(self._settings)
        try:
            if latest.rank < own.rank:
                self._store(tag, own)
        except BackupFailed as error:  # a full repository must still be pruned
            logger.warning("The repository has not recorded the active Muster. %s", error.detail)
            return False
        return True

    def _latest(self, tag: str) -> Term:
        terms = [Term()]
        for snapshot in json.loads(self._run("snapshots", "--no-lock", "--json", tag)) or ():
            for each in snapshot["tags"]:
                if (encoded := each.removeprefix(_TERM_TAG)) != each:
                    with suppress(ValueError):
                        terms.append(Term.model_validate_json(base64.b64decode(encoded)))
        return max(terms, key=lambda each: each.rank)

    def _store(self, tag: str, term: Term) -> None:
        text = term.model_dump_json()
        encoded = base64.b64encode(text.encode()).decode()  # a comma would end the tag
        with tempfile.TemporaryDirectory(prefix="muster-term-") as folder:
            with open(f"{folder}/{active.FILE}", "w", encoding="utf-8") as file:
                file.write(text)
            self._run_locking("backup", f"{tag},{_TERM_TAG}{encoded}", ".", cwd=folder)
