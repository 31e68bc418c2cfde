"""What an application's machine runs: `release.json` in its volume. Pure.

It lies beside the data, so each backup holds the digests of the images that wrote this data.
"""

import hashlib
import json
import re
from base64 import b64encode
from collections.abc import Iterator, Mapping, Sequence
from posixpath import normpath
from typing import Any

from fleet.applications.compose import confinement, dialect, known_images, privileges
from fleet.applications.compose.application import Application

# The label's command can hold a password, so the job names only this variable of the container.
BACKUP_COMMAND = "MUSTER_BACKUP_COMMAND"
LIKELY_WEB_PORT = "likely_web_port"
"""The label for a store's or a known image's web port. Unlike the owner's, it is only a guess."""
_USUAL_WEB_PORTS = (80, 8080, 8000, 3000, 443)
# Databases, brokers and file transfer. Ports below 1024 are left out too.
_OTHER_PORTS = {1883, 2222, 3306, 5432, 5672, 6379, 6881, 8883, 11211, 22000, 25565, 27017, 51413}
_FIRST_USER_PORT = 1024


def web_port(
    application: Application, preferred: Mapping[str, int | None] = {}
) -> tuple[str, int] | None:
    """The service and the container's port behind https://NAME.local.

    A guess begins with the `preferred` port of each service.
    """
    named = (*labelled(application, "web_port"), *labelled(application, LIKELY_WEB_PORT))
    for service, port in named:
        return (service, int(port)) if port.isdecimal() and int(port) else None
    found = [each for each in application.ports if each.protocol == "tcp"]
    usual = [each for each in found if each.target == preferred.get(each.service)]
    usual += [each for port in _USUAL_WEB_PORTS for each in found if each.target == port]
    others = [x for x in found if x.target >= _FIRST_USER_PORT and x.target not in _OTHER_PORTS]
    best = min(usual + others, key=lambda each: each.is_loopback, default=None)
    return (best.service, best.target) if best else None


def url_of(application: Application) -> str:
    return f"https://{application.name}.local" if web_port(application) else ""


def labelled(application: Application, key: str) -> Iterator[tuple[str, str]]:
    """The services that have the label `muster.KEY`, each with its value."""
    for name, service in application.services.items():
        if value := service.get("labels", {}).get(f"muster.{key}"):
            yield name, value.replace("$$", "$")


def outside_paths(application: Application) -> list[str]:
    """The machine's paths that it may use without root's privileges, if they are what they seem."""
    found = () if application.is_root else privileges.mounts(application.config)
    return sorted({normpath(f"/.{x.source}").replace("$$", "$") for x in found if x.is_owners_path})


def bridges(application: Application) -> dict[str, Any]:
    """The application's own networks, by the names of their devices on the machine."""
    networks = application.config.get("networks", {}).items()
    own = ((name, each) for name, each in networks if confinement.is_bridge(each))
    return {_bridge(f"{application.name}/{name}"): each or {} for name, each in own}


def pinned(image: str, digest: str) -> str:
    return f"{image.partition('@')[0]}@{digest}"


def release_of(
    application: Application, pins: Mapping[str, str], declared: Mapping[str, Sequence[str]]
) -> str:
    """`pins` maps images to their pinned names, and `declared` those to their VOLUME paths."""
    compose = dialect.readable(application.config)
    compose.pop(privileges.FOUND, None)  # no reason for a restart
    services = compose["services"]
    servers = [name for name, service in services.items() if _is_server(service)]
    if application.closed == "all":
        confinement.confine(compose)
    for service in services.values():
        _supervise(service, pins[service["image"]], keeps_name=application.is_root)
    own = _bind_volumes(compose, declared)
    for name, network in compose.get("networks", {}).items():
        compose["networks"][name] = _own_network(f"{application.name}/{name}", network or {})
    release = {
        "compose": compose,
        "pins": dict(pins),
        "files": {f"files/{p}": b64encode(data).decode() for p, data in application.files.items()},
        "entries": {normpath(f"files/{p}"): x.model_dump() for p, x in application.entries.items()},
        "overwrite": [normpath(f"files/{each}") for each in application.overwrite],
        "paths": [
            x.replace("$$", "$") for x in ("files", *_relative_paths(compose), *own.values())
        ],
        "outside": outside_paths(application),
        "servers": servers,
        "restart": {name: _restart_limit(name, application.services) for name in services},
        "web": web_port(application),
        # The runner refuses to start such a release on the control node.
        "is_root": application.avoids_control_node,
    }
    optional = _outside_folders(application) | _setup_port(application) | _gate(application)
    optional |= _users(application)
    return json.dumps(release | optional, indent=1, sort_keys=True)


def _gate(application: Application) -> dict[str, Any]:
    """For the runner's gate.py. After a rollback, a runner without one must serve no name."""
    if not application.closed:
        return {}
    return {"closed": application.closed, "closed_web": web_port(application), "web": None}


def _setup_port(application: Application) -> dict[str, int]:
    """For the runner's detour.py."""
    web = web_port(application)
    known = web and known_images.find(application.services[web[0]]["image"])
    return {"setup_port": known.setup_port} if known and known.setup_port else {}


def _users(application: Application) -> dict[str, Any]:
    """Who gets a service's new folders, where the runner cannot tell that from the image."""
    known = known_images.of_services(application.services).items()
    users = {n: x.user for n, x in known if x.user and not application.services[n].get("user")}
    return {"users": users} if users else {}


def _outside_folders(application: Application) -> dict[str, Any]:
    """For the runner's outside.py. Empty keys are left out, since any change means a restart."""
    shared = {x.source for x in privileges.mounts(application.config) if x.is_shared}
    found: dict[str, Any] = {"shared": sorted(each.replace("$$", "$") for each in shared)}
    found |= privileges.places(application.config)
    return {key: each for key, each in found.items() if each}


def repinned(text: str, pins: Mapping[str, str], declared: Mapping[str, Sequence[str]]) -> str:
    """A release with other digests of its images, which may declare further volumes."""
    release = json.loads(text)
    newer = {pin: pins[image] for image, pin in release["pins"].items()}
    for service in release["compose"]["services"].values():
        service["image"] = newer[service["image"]]
    release["paths"] += _bind_volumes(release["compose"], declared).values()
    return json.dumps(release | {"pins": dict(pins)}, indent=1, sort_keys=True)


def _is_server(service: Mapping[str, Any]) -> bool:
    return service.get("restart") in {"always", "unless-stopped"} or bool(service.get("ports"))


def _restart_limit(name: str, services: Mapping[str, Mapping[str, Any]]) -> str:
    """`no` or `on-failure[:N]`, if the service must not be restarted after every exit."""
    policy = services[name].get("restart", "")
    if swarm := services[name].get("deploy", {}).get("restart_policy"):
        limits = {"none": "no", "on-failure": f"on-failure:{swarm.get('max_attempts', 0)}"}
        policy = limits.get(swarm.get("condition", ""), "always")
    awaited = (x.get("depends_on", {}).get(name, {}).get("condition") for x in services.values())
    if not policy and "service_completed_successfully" in awaited:
        return "on-failure"
    return policy if re.fullmatch(r"no|on-failure(:[0-9]+)?", policy) else ""


def _supervise(service: dict[str, Any], image: str, *, keeps_name: bool) -> None:
    # With any other policy, Docker would start it on a machine that the job has left.
    service |= {"image": image, "restart": "no", "pull_policy": "never"}
    service.get("deploy", {}).pop("restart_policy", None)
    service.setdefault("labels", {})["muster.allocation"] = "${NOMAD_ALLOC_ID}"
    if command := service["labels"].get("muster.backup_command"):
        service.setdefault("environment", {})[BACKUP_COMMAND] = command
    # Two applications may both call a container `postgres`.
    if not keeps_name and (alias := service.pop("container_name", None)):
        for name, given in service.get("networks", {}).items():
            service["networks"][name] = network = given or {}
            network.setdefault("aliases", []).append(alias)


def _bind_volumes(compose: Any, declared: Mapping[str, Sequence[str]]) -> dict[str, str]:
    """Put the volumes that have no place yet into the application's folder; return their paths."""
    services, volumes = compose["services"], compose.setdefault("volumes", {})
    for name in sorted(services, key=lambda name: "volumes_from" in services[name]):
        volumes |= dict.fromkeys(_name_volumes(name, services, declared[services[name]["image"]]))
    own = {name: path for name, each in volumes.items() if (path := _folder(name, each or {}))}
    for name, path in own.items():
        # Unlike a bind mount, this gets the image's files and their owner.
        device = f"${{MUSTER_FOLDER}}/{path}"
        volumes[name] = {"driver_opts": {"type": "none", "o": "bind", "device": device}}
    return own


def _name_volumes(name: str, services: Any, declared: Sequence[str]) -> Iterator[str]:
    """Give names to a service's anonymous volumes, also to those of its image; yield them."""
    service = services[name]
    mounts = service.setdefault("volumes", [])
    lenders = (services.get(x.partition(":")[0], {}) for x in service.get("volumes_from", ()))
    used = [mount["target"] for each in (service, *lenders) for mount in each.get("volumes", ())]
    used += [each.partition(":")[0] for each in service.get("tmpfs", ())]
    unmapped = {normpath(each.replace("$", "$$")) for each in declared} - set(map(normpath, used))
    mounts += [{"type": "volume", "target": path} for path in sorted(unmapped)]
    for mount in mounts:
        if mount["type"] == "volume" and not mount.get("source"):
            mount["source"] = privileges.anonymous_name(name, mount["target"])
            yield mount["source"]


def _folder(name: str, volume: Mapping[str, Any]) -> str | None:
    """Where a volume lies in the application's folder, unless the file puts it elsewhere."""
    options = volume.get("driver_opts") or {}
    if options.get("device", "").startswith("."):
        return normpath(f"files/{options['device']}")
    is_elsewhere = options or volume.get("external") or volume.get("driver", "local") != "local"
    return None if is_elsewhere else f"volumes/{name}"


def _own_network(identity: str, network: dict[str, Any]) -> dict[str, Any]:
    """The resolver's and the gateway's firewall rules match bridges that are called `docker*`."""
    if confinement.is_bridge(network):
        network.pop("name", None)
        options = network.setdefault("driver_opts", {})
        options["com.docker.network.bridge.name"] = _bridge(identity)
    return network


def _bridge(identity: str) -> str:
    return f"docker-{_short(identity)}"


def _relative_paths(compose: Any) -> list[str]:
    mounts = (x for service in compose["services"].values() for x in service["volumes"])
    paths = [each["source"] for each in mounts if each["type"] == "bind"]
    paths += [
        x.get("file", "") for k in ("configs", "secrets") for x in compose.get(k, {}).values()
    ]
    return [normpath(f"files/{x}") for x in paths if x.startswith(".")]


def _short(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()[:8]
