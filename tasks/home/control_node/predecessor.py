"""What a control node takes from the Muster that it replaces: site, settings and ports."""

import os
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import yaml

from fleet.backups import contents
from fleet.base.loose_names import as_saved
from fleet.home.configuration.files import read_config
from fleet.home.settings import Settings
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import BackupFailed
from tasks.home.move.contents import Request, is_of_site, is_portable

MOVED = "provisioning_api_moved_settings"
"""In the entry of a control node that was a machine of the fleet first."""
HTTPS_PORTS, _HTTP_PORTS = "pxe_server_moved_https_listen", "pxe_server_moved_http_listen"
_NAMED_FILES = {"playbook": "playbook.yaml", "policy": "policy.yaml"}


@dataclass(frozen=True)
class Predecessor:
    """`variables` are for the control node's inventory entry, and name no address or card.

    `files` are those of the site, by name. `left_out` are settings that describe the old computer.
    """

    settings: Mapping[str, Any] = field(repr=False)
    variables: Mapping[str, Any]
    files: Mapping[Path, Path] = field(default_factory=dict)
    left_out: tuple[str, ...] = ()


def of_move(request: Request) -> Predecessor:
    """The move has put the site's files in place already."""
    ports = _ports(request.https_port, request.http_port)
    return Predecessor(request.settings, {MOVED: {}, **ports})


def of_backup(folder: Path) -> Predecessor:
    """Read an unpacked backup of `up` or of a control node. Raises MusterError."""
    manifest = contents.Manifest.model_validate_json((folder / contents.MANIFEST).read_bytes())
    site = folder / "site"
    written = read_config(as_saved(site / "muster.toml"))
    hiding = contents.hiding_roles(site)
    files = {
        name: site / name
        for name in contents.files_below(site)
        if is_of_site(name) and "site" / name not in manifest.places.values()
        if not ((site / name).is_symlink() or any(map((site / name).is_relative_to, hiding)))
    }
    files |= {Path(n): folder / "files" / k for k, n in _NAMED_FILES.items() if k in manifest.files}
    if manifest.databases.get("registry") == "sqlite":  # a control node has PostgreSQL
        names = ("lan_https_port", "lan_http_port")
        variables = _ports(*(written.get(n, Settings.model_fields[n].default) for n in names))
    else:
        variables = _moved_variables(site)
    settings = {name: value for name, value in written.items() if is_portable(name)}
    return Predecessor(settings, variables, files, tuple(sorted(written.keys() - settings.keys())))


def add_files(old: Predecessor, site: Path) -> None:
    """Copy the files that the site lacks, so the owner's corrections survive another attempt."""
    site.mkdir(mode=0o700, exist_ok=True)
    owner = site.stat()
    for name, source in old.files.items():
        if not os.path.lexists(target := site / name):
            made = [target, *(each for each in target.parents if not each.exists())]
            target.parent.mkdir(parents=True, exist_ok=True)
            atomic_write(target, source.read_bytes(), source.stat().st_mode & 0o755)
            for path in made:
                os.lchown(path, owner.st_uid, owner.st_gid)


def _ports(https: int, http: int) -> dict[str, Any]:
    return {HTTPS_PORTS: [str(https)], _HTTP_PORTS: [str(http)]}


def _moved_variables(site: Path) -> dict[str, Any]:
    for file in sorted(site.glob("inventory/installed-*.yaml")):
        try:
            (entry,) = yaml.safe_load(file.read_bytes())["control_nodes"]["hosts"].values()
            ports = {name: entry[name] for name in (HTTPS_PORTS, _HTTP_PORTS) if name in entry}
        except yaml.YAMLError, AttributeError, LookupError, TypeError, ValueError:
            raise BackupFailed(f"The backup's inventory/{file.name} is damaged.") from None
        if ports:
            return ports | ({MOVED: {}} if MOVED in entry else {})
    return {}
