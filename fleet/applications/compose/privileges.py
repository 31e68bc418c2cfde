"""What containers get of their machine, and which of it amounts to root there. Pure.

A key, a capability, a device or an option counts as root unless it is listed here as harmless.
"""

import hashlib
import posixpath
import re
from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple
from urllib.parse import quote

from fleet.machines import data_disk

Config = Mapping[str, Any]

JOINED = "x-muster-backup"
"""The key of an application's config that lists the machine's paths in its backup."""
BY_DEFAULT = "x-muster-backup-by-default"
"""The key that lists those of them that have joined without the owner's request."""
DECLINED = "x-muster-no-backup"
"""The key that lists the machine's paths that the owner has left out of the backup."""
FOUND = "x-muster-found"
"""The key that lists the mounted paths by what their machine has there: see `Mount.found`."""

_HARMLESS = {
    # Docker's defaults, and those that stay inside the container's own namespaces.
    "cap_add": r"(?i)(CAP_)?(AUDIT_WRITE|CHOWN|DAC_OVERRIDE|FOWNER|FSETID|IPC_LOCK|KILL|MKNOD"
    r"|NET_(ADMIN|BIND_SERVICE|BROADCAST|RAW)|SET(FCAP|GID|PCAP|UID)|SYS_(CHROOT|NICE))",
    "devices": r"/dev/((dri|dvb|snd|serial)(/.*)?|(tty(USB|ACM)|video)\d+|net/tun)",
    "oom_kill_disable": ".*",
    "oom_score_adj": ".*",
}
# These values give nothing of the machine.
_PRIVATE = {
    "network_mode": "bridge|default|none|service:.*",
    "ipc": "private|shareable|none|service:.*",
    "pid": "service:.*",
    "cgroup": "private",
    "runtime": "runc",
    # Other drivers make Docker itself write to an address or a socket of the file's choice.
    "logging": "|json-file|local|journald|none",
    "security_opt": "no-new-privileges([:=]true)?",
    "volumes_from": "(?!container:).*",
}
# These keys stay inside the container, or are judged by their parts below.
_ORDINARY = re.compile(
    "attach|blkio_config|cap_drop|command|configs|container_name|cpu(s|set|_count|_percent|_period"
    "|_quota|_shares)|depends_on|deploy|dns(_opt|_search)?|domainname|entrypoint|environment|expose"
    "|extra_hosts|gpus|group_add|healthcheck|hostname|image|init|labels|links|mac_address"
    "|mem(_limit|_reservation|_swappiness|swap_limit)|networks|pids_limit|platform|ports|post_start"
    "|pre_stop|pull_policy|read_only|restart|scale|secrets|shm_size|stdin_open|stop_grace_period"
    "|stop_signal|storage_opt|sysctls|tmpfs|tty|ulimits|user|volumes|working_dir|x-.*"
)
# Even a read-only mount gives the keys and the sockets in these.
_SYSTEM = re.compile(
    r"/(srv)?|/(s?bin|boot|dev|etc|home|lib(x?32|64)?|opt|proc|root|run|sys|tmp|usr|var"
    r"|efi|nix|snap|swap(file|\.img)|(initrd|vmlinuz|srv/muster)[^/]*)(/.*)?",
    re.DOTALL,
)
_OWNERS_ON_DATA_DISK = re.compile(rf"{data_disk.MOUNT}/(?!volumes(/|$)|muster-|lost\+found).+")
_PUBLIC = re.compile(r"/(etc/(localtime|timezone|ssl/certs)|usr/share|(usr/)?lib/modules)(/.*)?")
_EXPOSURES = {
    "privileged": "privileged",
    "network": "network_mode: host",
    "devices": "(devices|device_cgroup_rules): .*|volumes: /dev(/.*)?",
    "dbus": "volumes: (/var)?/run/dbus(/.*)?",
    "docker": r"volumes: .*/docker\.sock",
    "clock": "(?i)cap_add: (CAP_)?SYS_TIME",
}
_REMOTE = {"cifs", "nfs", "nfs4", "smb3"}


class Privilege(NamedTuple):
    service: str
    what: str
    is_root: bool


class Mount(NamedTuple):
    """`source` is a path or a volume's name. Muster does not manage a volume that `is_foreign`."""

    service: str
    source: str
    is_writable: bool
    is_foreign: bool = False
    is_joined: bool = False
    target: str = ""
    """Its path in the container; empty for a secret or a config."""
    found: str = ""
    """What the machine has at the path; empty until it has been asked.

    That is a `folder`, a `file`, a folder behind a `link`, a `remote` one, one that the `system`
    has installed, `none` for no data, or an `exit`: a link that leads out of another mount.
    """

    @property
    def is_shared(self) -> bool:
        """Whether it is one of the owner's folders on the data disk."""
        return bool(_OWNERS_ON_DATA_DISK.fullmatch(posixpath.normpath(self.source)))

    @property
    def is_system(self) -> bool:
        return bool(_SYSTEM.fullmatch(self.source)) and not self.is_shared

    @property
    def is_owners_path(self) -> bool:
        """Whether it is a path of the machine that does not belong to its system."""
        return self.source.startswith("/") and not _PUBLIC.fullmatch(
            posixpath.normpath(self.source)
        )

    @property
    def holds_data(self) -> bool:
        """Until its machine has been asked, only a read-only path of the system counts as none."""
        return self.found != "none" if self.found else self.is_writable or not self.is_system

    @property
    def is_replaceable(self) -> bool:
        """Whether a restore may replace the path itself. Any other goes into the volume."""
        return not self.is_system and self.found in {"", "folder", "remote"}

    @property
    def is_shareable(self) -> bool:
        """Whether it can follow several applications to the same path on another machine."""
        return self.found not in {"file", "system"} if self.found else not self.is_system

    @property
    def is_backed_up(self) -> bool:
        return self.is_joined or not (self.is_foreign or self.source.startswith("/"))


def joined(config: Config) -> tuple[str, ...]:
    return tuple(config.get(JOINED, ()))


def found_at(config: Config) -> dict[str, str]:
    return {path: kind for kind, paths in config.get(FOUND, {}).items() for path in paths}


def places(config: Config) -> dict[str, dict[str, str]]:
    """A release's keys that say where the volume's backups have the `joined` paths."""
    found = found_at(config)
    files = [each for each in joined(config) if found.get(each) == "file"]
    return {
        "joined": {each: place_of(each) for each in joined(config) if each not in files},
        "joined_files": {each: file_place_of(each) for each in files},
    }


def place_of(path: str) -> str:
    """Where a volume's backups have a path of the machine."""
    return "outside/" + quote(path[1:]).replace("-", "%2D").replace("/", "-")


def file_place_of(path: str) -> str:
    """Like `place_of`, for a single file. No place has a space in it."""
    return f"{place_of(path)}/{posixpath.basename(path).replace(' ', '%20')}"


def anonymous_name(service: str, target: str) -> str:
    """The name of an anonymous volume in a release."""
    return f"{service}-{hashlib.sha256(posixpath.normpath(target).encode()).hexdigest()[:8]}"


def joinable(config: Config) -> list[str]:
    """The mounted paths that can join the backup, for all that is known of them."""
    paths = {x.source for x in mounts(config) if x.found != "none"}
    return sorted(x for x in paths if x.startswith("/") and x.isprintable() and "$" not in x)


def mounts(config: Config) -> Iterator[Mount]:
    folders, found = tuple(f"{each}/" for each in joined(config)), found_at(config)
    for mount in _mounts(config):
        kind = found.get(mount.source, mount.found)
        is_joined = f"{mount.source}/".startswith(folders) and kind != "exit"
        yield mount._replace(is_joined=is_joined, found=kind)


def _mounts(config: Config) -> Iterator[Mount]:
    for name, service in config["services"].items():
        for each in service.get("volumes", ()):
            source = each.get("source") or f"{name}:{each['target']}"
            volume = config.get("volumes", {}).get(source, {}) if each["type"] == "volume" else {}
            options = volume.get("driver_opts", {})
            is_foreign = bool(volume.get("external")) or volume.get("driver", "local") != "local"
            # A volume with the name `.` would hold all the others.
            is_foreign |= each["type"] != "bind" and source.startswith(".")
            mount = Mount(name, source, not each.get("read_only"), target=each.get("target", ""))
            if options.get("o") == "bind" and "device" in options and not is_foreign:
                yield mount._replace(source=options["device"])
            elif each["type"] != "tmpfs":
                found = "none" if options.get("type") == "tmpfs" else ""
                yield mount._replace(is_foreign=is_foreign or bool(options), found=found)
        for kind in ("secrets", "configs"):
            used = (config[kind][each["source"]] for each in service.get(kind, ()))
            yield from (Mount(name, each["file"], False) for each in used if "file" in each)


def machine_bound(config: Config) -> tuple[str, ...]:
    """The paths and volumes whose data does not follow the application to another machine."""
    found = {each.source for each in mounts(config) if each.holds_data and not each.is_backed_up}
    for name, volume in config.get("volumes", {}).items():
        if volume.get("driver_opts", {}).get("type") in _REMOTE:
            found.discard(name)
    return tuple(sorted(found))


def subnets(network: Config) -> list[str]:
    return [x["subnet"] for x in network.get("ipam", {}).get("config", ()) if "subnet" in x]


def privileges(config: Config) -> Iterator[Privilege]:
    for name, service in config["services"].items():
        yield from (Privilege(name, *each) for each in _of_service(service, config))
    found = list(mounts(config))
    writable = tuple({f"{each.source}/" for each in found if each.is_writable})
    for mount in found:
        name, source = mount.service, mount.source
        is_public = _PUBLIC.fullmatch(source) and not mount.is_writable
        if mount.is_foreign or (mount.is_system and not is_public):
            yield Privilege(name, f"volumes: {source}", True)
        # A container could replace the inner folder by a link to any folder of the machine.
        elif source.startswith(writable):
            outer = min(each for each in writable if source.startswith(each))
            yield Privilege(name, f"volumes: {source} in {outer}", True)


def exposures(config: Config) -> list[str]:
    """The kinds of access that the privileges give, for the words of an approval."""
    given = [each.what for each in privileges(config)]
    return [kind for kind, what in _EXPOSURES.items() if any(re.fullmatch(what, x) for x in given)]


def _of_service(service: Config, config: Config) -> Iterator[tuple[str, bool]]:
    judged = {key: each for key, each in service.items() if each and not _ORDINARY.fullmatch(key)}
    judged["logging"] = judged.get("logging", {}).get("driver", "")
    judged["devices"] = [posixpath.normpath(each["source"]) for each in judged.get("devices", ())]
    for key, given in judged.items():
        for each in given if isinstance(given, list | dict) else [given]:
            if not re.fullmatch(_PRIVATE.get(key, ""), str(each)):
                is_root = not re.fullmatch(_HARMLESS.get(key, ""), str(each))
                yield key if each is True else f"{key}: {each}", is_root
    for key in ("post_start", "pre_stop"):
        if any(hook.get("privileged") for hook in service.get(key, ())):
            yield f"{key}: privileged", True
    reserved = service.get("deploy", {}).get("resources", {}).get("reservations", {})
    if service.get("gpus") or reserved.get("devices"):
        yield "gpus", False
    for name in service.get("networks", ()):
        network = config["networks"][name]
        yield from ((f"subnet: {each}", False) for each in subnets(network))
        is_shared = network.get("external") or network.get("name") == "host"
        if is_shared or network.get("driver_opts") or network.get("driver", "bridge") != "bridge":
            yield f"networks: {name}", True
