"""What a deployed file remembers of the store's entry that it was made from. Pure."""

import re
from collections.abc import Mapping

from fleet.base.frozen import Frozen


class Origin(Frozen):
    """`digest` is that of the entry's services, and `text_digest` that of Muster's file for them.

    `passwords` and `secrets` name the generated variables; people sign in with the former.
    `notes` (by language) and `path` (of its first page) name them as `${NAME}`.
    """

    name: str
    version: str = ""
    digest: str
    text_digest: str
    passwords: tuple[str, ...] = ()
    secrets: tuple[str, ...] = ()
    notes: Mapping[str, str] = {}
    path: str = ""

    def filled(self, text: str, values: Mapping[str, str]) -> str:
        """The text with these passwords, and with the names of the others."""

        def shown(found: re.Match[str]) -> str:
            return values.get(found[1], f"<{found[1]}>") if found[1] in self.passwords else found[0]

        return re.sub(r"\$\{(\w+)\}", shown, text)
