"""What a Compose file expects to find on its machine. Pure."""

from collections.abc import Collection, Iterator
from typing import NamedTuple

from fleet.applications.compose.application import Application
from fleet.applications.compose.privileges import Config, joined, mounts
from fleet.applications.compose.release import outside_paths
from fleet.base.messages import Text
from fleet.machines import data_disk
from standalone.base.remote_text import sanitize

PROBE = f"""number=0
while [ $# -gt 0 ]; do
    case $1 in
    device | path | data | system) [ -e "$2" ] ;;
    direct) [ "$(realpath --canonicalize-missing -- "$2")" = "$2" ] ;;
    disk) [ -e "$2" ] || mountpoint --quiet {data_disk.MOUNT} ;;
    interface) ip link show dev "$2" ;;
    gpu) command -v nvidia-container-runtime-hook ;;
    runtime) docker info --format '{{{{json .Runtimes}}}}' | grep -F -- "\\"$2\\":" ;;
    *) docker "$1" inspect -- "$2" ;;
    esac >/dev/null 2>&1 || echo "lacks-$number"
    number=$((number + 1))
    shift 2
done"""
"""A shell script. It takes each need's kind and name, and prints the numbers of the unmet ones."""

# These come with Docker, which Muster may have yet to install.
_DOCKERS_PATHS = ("/run/docker.sock", "/var/run/docker.sock", "/var/lib/docker")
_DOCKERS_NETWORKS = {"", "bridge", "default", "host", "none"}


class Need(NamedTuple):
    kind: str
    name: str

    @property
    def is_required(self) -> bool:
        """In place of the others, the application gets an empty folder."""
        return self.kind not in {"data", "system"}

    def text(self, machine: str) -> Text:
        return Text("compose-lacks", kind=self.kind, name=sanitize(self.name), machine=machine)


def needs(
    application: Application, deployed: Application | None = None, brought: Collection[str] = ()
) -> list[Need]:
    """The paths in the backup of the `deployed` version are no needs: they follow the volume.

    Other applications' volumes come with the `brought` folders.
    """
    config = application.config
    found = {*_of_mounts(config), *_of_resources(config)}
    found |= {need for each in application.services.values() for need in _of_service(each)}
    found |= {Need("direct", each.replace("$", "$$")) for each in outside_paths(application)}
    follow = tuple(f"{x}/" for x in joined(config) if deployed and x in joined(deployed.config))
    arriving = tuple(f"{each}/" for each in brought)
    return sorted(
        Need(kind, name.replace("$$", "$"))
        for kind, name in found
        if not f"{name}/".startswith((*follow, *_DOCKERS_PATHS))
        if kind not in {"data", "path"} or not f"{name}/".startswith(arriving)
    )


def _of_mounts(config: Config) -> Iterator[Need]:
    binds = (each for service in config["services"].values() for each in service.get("volumes", ()))
    made = {each.get("source") for each in binds if each.get("bind", {}).get("create_host_path")}
    files = {x.get("file") for k in ("configs", "secrets") for x in config.get(k, {}).values()}
    for mount in (each for each in mounts(config) if each.source.startswith("/")):
        if mount.is_shared:
            yield Need("disk", mount.source)
        is_ours = (mount.is_shared or mount.is_joined) and mount.source not in files
        optional = "data" if mount.holds_data and mount.is_owners_path else "system"
        yield Need(optional if is_ours or mount.source in made else "path", mount.source)


def _of_resources(config: Config) -> Iterator[Need]:
    for kind in ("network", "volume"):
        for key, given in config.get(f"{kind}s", {}).items():
            each = given or {}
            if each.get("external") and (name := each.get("name", key)) not in _DOCKERS_NETWORKS:
                yield Need(kind, name)
            if each.get("driver") in {"ipvlan", "macvlan"}:
                # Docker makes the device of a VLAN, such as eth0.10.
                parent = each.get("driver_opts", {}).get("parent", "").partition(".")[0]
                if parent:
                    yield Need("interface", parent)


def _of_service(service: Config) -> Iterator[Need]:
    for device in service.get("devices", ()):
        is_ignored = service.get("privileged") and device["source"] == device.get("target")
        if device["source"].startswith("/") and not is_ignored:
            yield Need("device", device["source"])
    reserved = service.get("deploy", {}).get("resources", {}).get("reservations", {})
    if any(each.get("driver", "nvidia") == "nvidia" for each in reserved.get("devices", ())):
        yield Need("gpu", "")
    if (runtime := service.get("runtime", "runc")) != "runc" and "." not in runtime:
        yield Need("runtime", runtime)
    if (network := service.get("network_mode", "")) not in _DOCKERS_NETWORKS and ":" not in network:
        yield Need("network", network)
