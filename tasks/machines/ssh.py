"""SSH: make the operator's key, and pin host keys."""

import subprocess
from collections.abc import Iterable
from pathlib import Path

from fleet.base.frozen import Frozen
from fleet.base.loose_names import require_file
from fleet.home.settings import Settings
from fleet.home.state.reading import refuse_if_needed, warn_of_loss
from fleet.home.state.survey import is_empty
from fleet.machines.records import Machine
from fleet.machines.ssh_options import known_hosts_path, write_known_hosts
from standalone.base import locks
from standalone.base.atomic_files import sync_paths
from standalone.base.errors import InvalidRequest, SetupFailed
from standalone.base.programs import captured

_SPARE_SECONDS = 20


class Pinned(Frozen):
    """A machine's known_hosts file, and whether pinning changed it."""

    path: Path
    changed: bool


def ensure_operator_key(settings: Settings) -> Path:
    """Return the path of the SSH key that opens the machines; see `ensure_key`."""
    if settings.ssh_key_file.is_relative_to(settings.home) and is_empty(settings.ssh_key_file):
        refuse_if_needed(settings.home, settings.ssh_key_file)  # a new key would open no machine
    return ensure_key(settings.ssh_key_file)


def ensure_key(path: Path) -> Path:
    """Return the path of a private SSH key; make the key (ed25519, 0600) if it is missing.

    The public key is in `<path>.pub`. Raises SetupFailed, also for a key that ssh cannot read.
    """
    require_file(path)
    path.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
    with locks.exclusively(Path(f"{path}.lock"), what="Muster's SSH key", timeout=_SPARE_SECONDS):
        public = path.with_name(f"{path.name}.pub")
        if is_empty(path):
            warn_of_loss(path)
        # After a power cut, files that were just made can be empty.
        for file in (path, public):
            if file.exists() and not file.stat().st_size:
                file.unlink()
        if not path.exists():
            _keygen("-q", "-t", "ed25519", "-N", "", "-C", "muster", "-f", str(path))
        path.chmod(0o600)
        if not public.exists():
            public.write_text(_public_half(path), encoding="utf-8")
        _check_halves(path, public)
        sync_paths(path, public)
    return path


def _public_half(path: Path) -> str:
    try:
        return _keygen("-y", "-P", "", "-f", str(path))
    except SetupFailed as error:
        begun = path.read_bytes()[:9]
        if begun.startswith(b"PuTTY"):
            error.remedy = f"Convert it: puttygen {path} -O private-openssh -o NEW"
        elif begun.startswith((b"ssh-", b"ecdsa-")):
            error.remedy = "This is the public key. The setting ssh_key_path names the private one."
        elif "libcrypto" in error.detail or "invalid format" in error.detail:
            error.remedy = (
                "An editor changed its line ends, or the last one is missing. Mend them: "
                f"sed -i -e '1s/^\\xef\\xbb\\xbf//' -e 's/\\r$//' -e '$a\\' {path}"
            )
        raise


def _check_halves(path: Path, public: Path) -> None:
    """Raise SetupFailed if ssh cannot read the private key or the public key does not match."""
    try:
        whole = _public_half(path)
    except SetupFailed as error:
        if "passphrase" in error.detail:  # an agent may have the key
            return
        raise
    if whole.split()[:2] != public.read_text(encoding="utf-8", errors="replace").split()[:2]:
        raise SetupFailed(
            f"The public key {public} does not belong to the private key {path}, so machines "
            f"would refuse the login.",
            remedy=f"Delete {public}; Muster regenerates it from the private key.",
        )


def pin_host_keys(settings: Settings, machine: Machine) -> Pinned:
    """Write the host keys from the machine's call home to its known_hosts file.

    The keys are listed under the machine's id, so a new address changes nothing. Raises
    InvalidRequest for a machine without keys.
    """
    if not machine.ssh_host_keys:
        raise InvalidRequest(
            f"{machine.name} has no SSH host keys in the registry.",
            remedy="It has not called home yet; see: muster machine show " + machine.name,
        )
    changed = write_known_hosts(settings, machine)
    return Pinned(path=known_hosts_path(settings, machine), changed=changed)


def pin_fleet(settings: Settings, fleet: Iterable[Machine]) -> None:
    """Pin the host keys of all machines: a playbook may delegate a task to any of them."""
    for machine in fleet:
        if machine.can_be_managed:
            pin_host_keys(settings, machine)


def _keygen(*arguments: str) -> str:
    try:
        done = captured(["ssh-keygen", *arguments], check=True)
    except FileNotFoundError:
        raise SetupFailed(
            "ssh-keygen is missing.", remedy="Install it: apt install openssh-client"
        ) from None
    except subprocess.CalledProcessError as error:
        raise SetupFailed(
            f"ssh-keygen failed: {error.stderr.strip()[-300:]}",
            remedy="The operator's key must be an OpenSSH key without a passphrase.",
        ) from None
    return done.stdout
