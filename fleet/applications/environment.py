"""Set the containers' variables that the Compose file has no field for.

The owner can set any, and Muster sets those that a known image needs behind its proxy.
"""

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from string import Template
from typing import Any, NamedTuple

from fleet.applications.compose import known_images, renames
from fleet.applications.compose.application import Application
from fleet.applications.compose.placeholders import kind_of
from fleet.applications.compose.release import web_port
from fleet.applications.compose.source import refusal
from fleet.applications.job_files import JobFile
from fleet.base.messages import Text
from fleet.base.names import near_names
from fleet.cluster.jobs import variables as job_variables
from fleet.cluster.jobs.variables import Variable, is_secret_name
from standalone.base.remote_text import sanitize

_NAME = re.compile(r"\w[\w-]*\.[\w.-]*\w|[^\W\d][\w-]*", re.ASCII)


def require_names(names: Collection[str]) -> None:
    """Raise InvalidRequest unless each is like VARIABLE or SERVICE.VARIABLE."""
    if wrong := [each for each in names if not _NAME.fullmatch(each)]:
        raise refusal("environment-name", name=repr(wrong[0][:100]))


def earlier_values(
    deployed: JobFile | None, secrets: Mapping[str, str]
) -> tuple[dict[str, str], dict[str, str]]:
    """The deployed version's plain values, and its secret ones. `secrets` are HCL expressions."""
    public = job_variables.expressions(deployed.public_variables()) if deployed else {}
    secrets = secrets or (deployed.secrets().values if deployed else {})
    return (
        {name: job_variables.plain(each) for name, each in public.items() if name not in secrets},
        {name: job_variables.plain(each) for name, each in secrets.items()},
    )


class Carried(NamedTuple):
    """The earlier values that the new file takes, the others, and the names of the secret ones.

    A later file may take the `unused` ones again, with the data that belongs to them.
    """

    kept: dict[str, str]
    unused: dict[str, str]
    secrets: set[str]


def carried(
    deployed: JobFile | None,
    earlier: tuple[dict[str, str], dict[str, str]],
    services: Mapping[str, Any],
    fields: Collection[str],
    generate: Collection[str],
    unset: Collection[str],
) -> Carried:
    """What becomes of the `earlier_values`. Raises InvalidRequest for an unknown one in `unset`."""
    (public, secret), moved = earlier, _following(deployed, services)
    values = {key: value for key, value in public.items() if key not in generate} | secret
    values = {moved.get(key, key): value for key, value in values.items()}
    if deployed and (unknown := sorted({*unset} - {*values, *fields})):
        raise refusal("compose-not-set", name=sanitize(unknown[0], 100))
    values = {key: value for key, value in values.items() if key not in unset}
    wanted = {*fields, *generate, *still_added(deployed, services), *moved.values()}
    return Carried(
        kept={key: value for key, value in values.items() if key in wanted},
        unused={key: value for key, value in values.items() if key not in wanted},
        secrets={moved.get(key, key) for key in secret} & values.keys(),
    )


def _following(deployed: JobFile | None, services: Mapping[str, Any]) -> dict[str, str]:
    """The new name of each added SERVICE.VARIABLE whose service has been renamed."""
    if not (deployed and deployed.application):
        return {}
    return {
        name: new + name.removeprefix(old)
        for old, new in renames.renamed(deployed.application.services, services).items()
        for name in deployed.added
        if name.startswith(f"{old}.")
    }


def still_added(deployed: JobFile | None, services: Collection[str]) -> list[str]:
    """The deployed version's added variables, without those of services that are gone."""
    if not (deployed and deployed.application):
        return []
    gone = tuple(f"{each}." for each in deployed.application.services if each not in services)
    return [each for each in deployed.added if not each.startswith(gone)]


def with_added(fields: Sequence[Variable], names: Iterable[str]) -> list[Variable]:
    """A form's fields, and one for each further name."""
    found = {each.name: each for each in fields}
    for name in names:
        is_secret = is_secret_name(name.rpartition(".")[2])
        found.setdefault(name, Variable(name=name, is_secret=is_secret))
    return list(found.values())


def set_own(
    application: Application, values: Mapping[str, str], fields: Collection[str]
) -> list[Text]:
    """Put the owner's values into the application, and name those that its file lacks.

    `fields` are the file's own variables, one of which a mistyped name may have meant.
    """
    said = list[Text]()
    for name in sorted(values, key=lambda each: ("." in each, each)):  # a service's own one wins
        key, services = _places(application, name)
        for service in services:
            variables = application.services[service]["environment"]
            if key not in variables and not _is_needed(application, service, key):
                near = [] if key in fields else near_names(key, [*fields, *variables])[:1]
                hint = Text("environment-near", name=near[0]) if near else ""
                said.append(Text("environment-added", name=key, service=service, hint=hint))
            variables[key] = values[name].replace("$", "$$")
    return said


def _is_needed(application: Application, service: str, key: str) -> bool:
    entry = known_images.find(application.images[service])
    return bool(entry and key in {*entry.environment, *entry.generated, entry.port_variable})


def _places(application: Application, name: str) -> tuple[str, list[str]]:
    """The variable that a name means, and its services. Raises InvalidRequest."""
    services = application.services
    if having := [n for n, each in services.items() if name in each["environment"]]:
        return name, having
    if named := [each for each in services if name.startswith(f"{each}.")]:
        service = max(named, key=len)
        return name.removeprefix(f"{service}."), [service]
    if needing := [each for each in services if _is_needed(application, each, name)]:
        return name, needing
    main = [web[0]] if (web := web_port(application)) else list(services)
    if "." in name or main[1:]:
        raise refusal("environment-which-service", name=name, services=", ".join(services))
    return name, main


def set_known(
    application: Application,
    provided: Mapping[str, str],
    values: Mapping[str, str],
    deployed: Application | None,
) -> list[Text]:
    """Put in what the known images need at the application's address, and say so.

    The owner's `values` win, and so does a real value in the file. A service that is `deployed`
    without a variable only gets advice: its own settings may have a value that this would override.
    """
    said = list[Text]()
    web = web_port(application)
    known = known_images.of_services(application.services) if web else {}
    for service, entry in known.items():
        variables, applied = application.services[service]["environment"], list[str]()
        before = deployed.services.get(service, {}) if deployed else {}
        is_new = known_images.find(before.get("image", "")) != entry
        for key, template in entry.environment.items():
            needed, present = Template(template).substitute(provided), variables.get(key, "")
            own = values.get(f"{service}.{key}", values.get(key))
            if own == "":  # some images only test whether a variable exists
                variables.pop(key, None)
            elif own is not None:  # its field may lie in an env file that this service lacks
                variables.setdefault(key, own.replace("$", "$$"))
            elif present and present in values.values():
                continue
            elif not _is_real(key, present) and (
                is_new or _is_real(key, before["environment"].get(key, ""))
            ):
                variables[key] = needed
                applied.append(f"{key}={needed}")
            elif not present or ("$" in template and needed.rstrip("/") not in present):
                words = {"name": f"{service}.{key}", "value": template, "app": entry.name}
                said.append(Text("environment-advised", **words, url=provided["MUSTER_URL"]))
        key = entry.port_variable
        is_unset = key and key not in variables and not {key, f"{service}.{key}"} & values.keys()
        if web and web[0] == service and is_unset and (is_new or key in before["environment"]):
            variables[key] = str(web[1])
            applied.append(f"{key}={web[1]}")
        if applied:
            words = {"app": entry.name, "service": service, "values": ", ".join(applied)}
            said.append(Text("environment-applied", **words))
    return said


def _is_real(key: str, value: str) -> bool:
    return bool(value) and not kind_of(key, value)
