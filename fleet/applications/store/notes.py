"""What the owner needs for the first sign-in to an application of the store. Pure."""

import re
from collections.abc import Collection, Mapping
from contextlib import suppress

from fleet.applications.compose import addresses
from fleet.applications.compose.application import Application
from fleet.applications.compose.release import web_port
from fleet.applications.job_files import JobFile
from fleet.applications.store.entries import in_language, loaded
from fleet.base.frozen import Frozen
from fleet.cluster.jobs import variables
from standalone.base.errors import InvalidRequest


class Notes(Frozen):
    """`text` is the store's, in plain text. `passwords` are for people, `secrets` for services.

    Their values are empty unless they were asked for.
    """

    url: str = ""
    text: str = ""
    passwords: Mapping[str, str] = {}
    secrets: Mapping[str, str] = {}


def notes_of(file: JobFile, domain: str | None, language: str, *, reveal: bool = False) -> Notes:
    if not ((origin := file.origin) and (app := file.application)):
        return Notes()
    used = _in_containers(file, app, (*origin.passwords, *origin.secrets))
    values = used if reveal else {}
    url = addresses.url(app.name, domain) + origin.filled(origin.path, values)
    return Notes(
        url=url if web_port(app) else "",
        text=origin.filled(in_language(origin.notes, language), values),
        passwords={name: values.get(name, "") for name in origin.passwords if name in used},
        secrets={name: values.get(name, "") for name in origin.secrets if name in used},
    )


def _in_containers(file: JobFile, app: Application, names: Collection[str]) -> dict[str, str]:
    """The containers' values for the variables in `names` that the file still uses.

    `--set SERVICE.VARIABLE` replaces a container's value without changing the file's variable.
    """
    given = variables.expressions(file.variables)
    used = {*re.findall(r"\$\{?(\w+)", file.text)}.intersection(names)
    found = {name: variables.plain(given.get(name, "")) for name in used}
    with suppress(InvalidRequest):  # the owner's own file may only include others
        for service, written in reversed(loaded(file.source, file.text)["services"].items()):
            present = app.services.get(service, {}).get("environment", {})
            for key, text in written.get("environment", {}).items():
                whole = re.fullmatch(r"\$\{(\w+):\?\}", text or "")
                is_set = key in file.added or f"{service}.{key}" in file.added
                if whole and whole[1] in used and is_set and key in present:
                    found[whole[1]] = present[key].replace("$$", "$")
    return found
