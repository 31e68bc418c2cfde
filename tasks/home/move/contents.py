"""What a move takes along beside the backup: Muster, the site, the settings and large files."""

import hashlib
from collections.abc import Iterator
from fnmatch import fnmatchcase
from pathlib import Path
from typing import Any, get_args

import yaml
from pydantic import Field, SecretStr

from fleet.backups import contents
from fleet.base.frozen import Frozen
from fleet.home import control_node
from fleet.home.keys import digest_of
from fleet.home.settings import EDITABLE, Settings
from fleet.machines.records import Machine
from standalone.base.product import PRODUCT
from standalone.updater.source import RECORD, source_of, upstream_of
from tasks.home.move.target import Files

REQUEST = "request.json"
_HOME, _CACHE = Path("/var/lib/muster"), Path("/var/cache/muster")
_MODELS_FOLDER = _CACHE / "moved-models"
_CACHED = ("embeddings", "hub", "llama.cpp", "models", "speech")
# These describe the old computer, as do all paths. The control node's role sets its own.
_OF_THIS_COMPUTER = (
    *("*_host", "*public_url", "*database_url", "lan", "lan_*", "lab_*"),
    *("api_port", "agent_port", "agent_tls_port", "prefect_port", "local_expert_port"),
    *("api_namespace_binds", "agent_open_on_loopback", "agent_origins", "boot_url"),
    *("agent_https_only", "prefect_auth_string", "ssh_proxies", "trusted_proxies", "verbose"),
)
_NOT_OF_THE_SITE = (".*", "muster.toml*", "*recovery_kit*", "*.iso", "inventory/installed-*")


class Request(Frozen):
    """What the machine needs to know to install itself. The ports are those of the stick."""

    address: str
    https_port: int
    http_port: int
    settings: dict[str, Any] = Field(repr=False)
    is_standby: bool = False
    has_console: bool = False


def installation(settings: Settings, machine: Machine, *, as_standby: bool = False) -> Files:
    """This Muster in `source/`, the site in `site/`, and the request."""
    request = Request(
        address=machine.address or "",
        https_port=settings.lan_https_port,
        http_port=settings.lan_http_port,
        settings=owners_settings(settings),
        is_standby=as_standby,
        has_console=control_node.has_console(),
    )
    source = (entry for part in _parts() for entry in _files_in(PRODUCT / part))
    return {
        **{f"source/{name}": path for name, path in source},
        **{f"site/{name}": path for name, path in _site(settings).items()},
        f"source/{RECORD}": upstream_of(source_of()).to_json().encode(),
        # Last, so that an archive that ends early installs nothing.
        REQUEST: request.model_dump_json().encode(),
    }


def fingerprint(files: Files) -> str:
    """A digest of the files' names and contents."""
    digest = hashlib.sha256()
    for name, source in files.items():
        content = source if isinstance(source, bytes) else source.read_bytes()
        digest.update(repr((name, len(content))).encode() + content)
    return digest.hexdigest()


def large_folders(settings: Settings) -> dict[Path, Path]:
    """The folders of boot files and models, which no backup has, by their new places."""
    found = {_HOME / "assets": settings.home / "assets", _MODELS_FOLDER: settings.models_folder}
    found |= {_CACHE / name: settings.cache_dir / name for name in _CACHED}
    return {new: old.resolve() for new, old in found.items() if old and old.is_dir()}


def owners_settings(settings: Settings) -> dict[str, Any]:
    """What the owner has set in muster.toml, variables or options, and a control node can use."""
    files = (settings.operator_key_file, settings.chat_key_file)
    own_keys = {digest_of(file.read_text().strip()) for file in files if file.exists()}
    found: dict[str, Any] = {"models_folder": str(_MODELS_FOLDER)} if settings.models_folder else {}
    for name, field in Settings.model_fields.items():
        value = vars(settings)[name]
        if isinstance(value, tuple):  # `up` has added these, and a control node adds them too
            value = tuple(each for each in value if each not in own_keys)
        is_set = settings.is_overridden(name) if name in EDITABLE else value != field.default
        if is_set and value is not None and is_portable(name):
            found[name] = value.get_secret_value() if isinstance(value, SecretStr) else value
    return found


def is_portable(name: str) -> bool:
    """Whether a setting holds on another computer too."""
    kind = field.annotation if (field := Settings.model_fields.get(name)) else None
    return Path not in (kind, *get_args(kind)) and not _matches(name, _OF_THIS_COMPUTER)


def is_of_site(name: Path) -> bool:
    """Whether a file of the site goes to a new control node as it is."""
    return not _matches(str(name), _NOT_OF_THE_SITE)


def _site(settings: Settings) -> dict[str, Path]:
    """The owner's files, as a site folder. The keys and secrets are in the backup."""
    found = dict(contents.site_entries(settings, ()))
    private = (settings.home, settings.cache_dir, *contents.key_files(settings).values())
    private = [path.resolve() for path in private if not settings.site.is_relative_to(path)]
    files = {
        str(name): path
        for name, path in found.items()
        if path.is_file() and not any(map(path.is_relative_to, private))
        if is_of_site(name)
    }
    named = {"playbook.yaml": settings.playbook, "policy.yaml": settings.agent_policy}
    own = {name: path for name, path in named.items() if path and path != PRODUCT / name}
    return files | {name: path.resolve() for name, path in own.items() if path.is_file()}


def _parts() -> list[str]:
    variables = PRODUCT / "roles" / "provisioning_api" / "vars" / "main.yml"
    return yaml.safe_load(variables.read_bytes())["__provisioning_api_parts"]


def _files_in(part: Path) -> Iterator[tuple[Path, Path]]:
    for path in (part, *sorted(part.rglob("*"))):
        if path.is_file() and "__pycache__" not in path.parts:
            yield path.relative_to(PRODUCT), path.resolve()


def _matches(name: str, patterns: tuple[str, ...]) -> bool:
    return any(fnmatchcase(name, pattern) for pattern in patterns)
