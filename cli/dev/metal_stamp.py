"""Remember which state of the code last passed the installation tests on this host."""

import hashlib
from pathlib import Path

from fleet.settings import CHECKOUT

# The files that decide how a PC boots, is installed, calls home and joins the cluster.
INPUTS = (
    "netboot/**/*",
    "roles/**/*",
    "playbook.yaml",
    "fleet/**/*.py",
    "tasks/**/*.py",
    "flows/**/*.py",
    "nomad/*",
    "playbooks/*",
    "lab/*.py",
    "tests/metal/*.py",
)
_IGNORED = ("__pycache__", "README.md")


def digest_inputs(checkout: Path = CHECKOUT) -> str:
    """Hash the names and contents of all files that the installation tests depend on."""
    digest = hashlib.sha256()
    for file in sorted({found for glob in INPUTS for found in checkout.glob(glob)}):
        if file.is_file() and not set(_IGNORED) & set(file.parts):
            digest.update(f"{file.relative_to(checkout)}\0{file.stat().st_size}\0".encode())
            digest.update(file.read_bytes())
    return digest.hexdigest()


def is_current(cache_dir: Path, checkout: Path = CHECKOUT) -> bool:
    """Whether the installation tests passed with exactly these inputs."""
    try:
        return _stamp(cache_dir).read_text().strip() == digest_inputs(checkout)
    except FileNotFoundError:
        return False


def keep(cache_dir: Path, digest: str) -> None:
    """Record that the installation tests passed for this input digest."""
    _stamp(cache_dir).parent.mkdir(parents=True, exist_ok=True)
    _stamp(cache_dir).write_text(f"{digest}\n")


def _stamp(cache_dir: Path) -> Path:
    return cache_dir / "metal" / "stamp"
