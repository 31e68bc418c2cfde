"""Turn a store's entry into the Compose file that its owner could have pasted. Pure."""

import hashlib
import json
import posixpath
import re
from collections.abc import Iterator
from typing import NamedTuple

import yaml

from fleet.applications.compose import renames
from fleet.applications.compose.origin import Origin
from fleet.applications.compose.privileges import Mount
from fleet.applications.compose.release import LIKELY_WEB_PORT
from fleet.applications.compose.source import refusal
from fleet.applications.store import passwords
from fleet.applications.store.entries import Config, Entry
from fleet.applications.store.passwords import Generated
from fleet.base.messages import Text

_VARIABLE = re.compile(r"\$(?:\$|(\w+)|\{(\w+)\})")
_RASPBERRY_PI = re.compile(r"/dev/(vcsm(-cma)?|vchiq|video1[0-2])|/opt/vc/lib")
# An application would be refused on each machine that lacks one of these.
_OPTIONAL_DEVICES = re.compile(r"/dev/(dri|dvb)(/.*)?")
# Unlike the rest of /var, these hold nothing of the machine.
_OWN_IN_SYSTEM = re.compile(r"/var/(?:(games/.+)|lib/docker/volumes/([^/]+)/_data)")
_OWN_URL = re.compile(
    r"https?://(?:localhost|0\.0\.0\.0|127\.0\.0\.1|\w+os\.local|<[\w -]+>):(\d+)"
)
_PUBLIC_URL = re.compile(r"(?i)(?!.*(internal|local)).*(url|domain|origin)")


class Translated(NamedTuple):
    text: str
    origin: Origin
    generated: list[Generated]
    remarks: list[Text]


class _Dumper(yaml.SafeDumper):
    """Also quotes `1e3` and `089`, which only Compose's YAML reads as numbers."""


_Dumper.add_implicit_resolver(
    "tag:yaml.org,2002:float", re.compile(r"[-+.0-9][-+.\w]*\Z"), list("-+.0123456789")
)


def translate(entry: Entry, zone: str, deployed: Config | None = None) -> Translated:
    """`deployed` is the file that this one replaces. Raises InvalidRequest."""
    config = json.loads(_with_variables(json.dumps(entry.config), entry.name, zone))
    try:
        services = config["services"]
        for service in services.values():
            _drop_labels(service)
        folders = sorted({x for each in services.values() for x in _map_folders(each, entry.name)})
        deployed = deployed and _renamed(deployed, services)
        left_out = sorted({x for name in services for x in _drop_devices(name, config, deployed)})
        _mark_web_port(entry, services)
        _drop_database_ports(services, deployed)
        generated, kept = passwords.replace(config, deployed)
    except AttributeError, KeyError, TypeError, ValueError:  # such as a value of a wrong type
        raise refusal("store-no-compose", file=entry.name) from None
    text = yaml.dump({"name": entry.name} | config, Dumper=_Dumper, sort_keys=False, width=1000)
    origin = Origin(
        name=entry.name,
        version=entry.version,
        digest=entry.digest,
        text_digest=text_digest(text),
        passwords=tuple(each.name for each in generated if each.is_password),
        secrets=tuple(each.name for each in generated if not each.is_password),
        notes={code: passwords.in_notes(x, generated) for code, x in entry.notes.items()},
        path=passwords.in_notes(entry.path, generated),
    )
    named = {"store-own-folders": folders, "store-devices": left_out, "store-kept-passwords": kept}
    remarks = [Text(key, names=", ".join(x), first=x[0]) for key, x in named.items() if x]
    return Translated(text, origin, generated, remarks)


def _renamed(deployed: Config, services: Config) -> Config:
    """The deployed file with the names that its services have now."""
    names = renames.renamed(deployed["services"], services)
    return deployed | {"services": {names.get(n, n): x for n, x in deployed["services"].items()}}


def text_digest(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()


def _with_variables(text: str, name: str, zone: str) -> str:
    """CasaOS's values. Those that an owner may want to change stay variables."""
    values = {"AppID": name, "DefaultUserName": "admin", "DefaultPassword": passwords.USUAL}
    defaults = {"PUID": "1000", "PGID": "1000", "TZ": zone, "WEBUI_PORT": "8080"}
    values |= {key: f"${{{key}:-{value}}}" for key, value in defaults.items()}
    return _VARIABLE.sub(lambda found: values.get(found[1] or found[2], found[0]), text)


def _drop_labels(service: Config) -> None:
    """`muster.` labels are the owner's consent, such as to be root on the control node."""
    labels = service.pop("labels", {})
    if labels := {k: v for k, v in labels.items() if k != "icon" and not k.startswith("muster.")}:
        service["labels"] = labels


def _map_folders(service: Config, name: str) -> Iterator[str]:
    """Move a service's folders into the volume. Yields the variables of the household's folders."""
    mounts = []
    for mount in service.pop("volumes", None) or ():
        is_short = isinstance(mount, str)
        source, colon, rest = (
            mount.partition(":") if is_short else (mount.get("source", ""), "", "")
        )
        if _RASPBERRY_PI.fullmatch(source):
            continue
        if source.startswith("/") and (colon or not is_short):
            source, variable = _folder(posixpath.normpath(f"/.{source}"), name)
            if variable:
                yield variable
        if not is_short and source:
            mount["source"] = source
        mounts.append(source + colon + rest if is_short else mount)
    service |= {"volumes": mounts} if mounts else {}


def _folder(path: str, name: str) -> tuple[str, str]:
    """A path of CasaOS as one in the volume, and the variable that moves it elsewhere, if any."""
    if own := _OWN_IN_SYSTEM.fullmatch(path):
        return f"./appdata-var/{own[1] or own[2]}", ""
    if Mount("", path, is_writable=True).is_system:
        return path, ""
    if own := re.fullmatch(r"/DATA/AppData/([^/]+)(.*)", path):
        folder = "./appdata" if own[1] == name else f"./appdata-{own[1]}"
        return folder + own[2], ""
    top, slash, rest = re.sub("^/DATA(/|$)|^/", "", path).partition("/")
    if not re.fullmatch(r"([A-Za-z][\w-]*)?", top, re.ASCII):
        return f"./data/{top}{slash}{rest}", ""
    variable = f"{top.upper().replace('-', '_') or 'DATA'}_FOLDER"
    return f"${{{variable}:-{posixpath.join('./data', top).rstrip('/')}}}{slash}{rest}", variable


def _drop_devices(name: str, config: Config, deployed: Config | None) -> Iterator[str]:
    """Yields the optional ones that are left out. Those that the owner has added again stay."""

    def source(device: str | Config) -> str:
        return device.partition(":")[0] if isinstance(device, str) else device["source"]

    service, before = config["services"][name], deployed["services"].get(name) if deployed else None
    used, kept = set(map(source, (before or {}).get("devices") or ())), []
    for device in service.pop("devices", None) or ():
        if _OPTIONAL_DEVICES.fullmatch(path := source(device)) and path not in used:
            yield path
        elif not _RASPBERRY_PI.fullmatch(path):
            kept.append(device)
    service |= {"devices": kept} if kept else {}


def _drop_database_ports(services: Config, deployed: Config | None) -> None:
    """Only their own application needs them. Those that the deployed file has stay."""
    before = deployed["services"] if deployed else {}
    needs_ports = any(each.get("network_mode") == "host" for each in services.values())
    for name, service in services.items():
        has_page = f"muster.{LIKELY_WEB_PORT}" in service.get("labels", {})
        if has_page or not passwords.serves_others(name, services):
            continue
        private = [f"127.0.0.1:{outer}:{inner}" for outer, inner in _ports(service)]
        service.pop("ports", None)
        if ports := (before.get(name) or {}).get("ports") or (private if needs_ports else []):
            service["ports"] = ports


def _mark_web_port(entry: Entry, services: Config) -> None:
    """Label the container's port behind the store's, and correct the URLs that mean this port."""
    first = sorted(services, key=lambda name: name != entry.main)
    outer = _defaults(_with_variables(entry.port, "", ""))
    found = [(name, to) for name in first for at, to in _ports(services[name]) if at == outer]
    found += [(n, outer) for n in first if services[n].get("network_mode") == "host"]
    if not (found and found[0][1].isdecimal()):
        return
    service, port = services[found[0][0]], found[0][1]
    service.setdefault("labels", {})[f"muster.{LIKELY_WEB_PORT}"] = port
    for key, value in service.get("environment", {}).items():
        url = _OWN_URL.match(value or "")
        if url and url[1] in {port, outer} and _PUBLIC_URL.match(key):
            service["environment"][key] = "${MUSTER_URL}" + value[url.end() :]


def _ports(service: Config) -> Iterator[tuple[str, str]]:
    """The published TCP ports, each with the container's."""
    for port in service.get("ports") or ():
        text = str(port)
        if isinstance(port, dict):
            text = f"{port.get('published')}:{port.get('target')}/{port.get('protocol') or 'tcp'}"
        if found := re.search(r"(?<![\d-])(\d+):(\d+)(/tcp)?$", _defaults(text)):
            yield found[1], found[2]


def _defaults(text: str) -> str:
    return re.sub(r"\$\{\w+:?-(\d+)\}", r"\1", text)
