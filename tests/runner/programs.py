"""Programs that the tests need in a newer version than Debian 12 has."""

import shutil
import subprocess
from collections.abc import Sequence
from pathlib import Path

from clients import restic_program
from clients.conda_forge import from_conda_forge
from fleet.base.processes.async_tasks import run_blocking
from fleet.home.settings import Settings
from standalone.base.errors import SetupFailed

_NODE = 26
_RCLONE = ("1.73.3", "62d4238a154f04d6c925a80912dc4c7622e7366c8395f6ed819466c99c778dd1")


def restic_folder(settings: Settings) -> Path:
    """A folder for PATH, with the release of restic that Debian 13 has. Raises SetupFailed."""
    binary = restic_program.pinned_restic(settings)
    link = binary.parent / restic_program.VERSION / "restic"
    if not link.is_symlink():
        link.parent.mkdir(exist_ok=True)
        link.symlink_to(Path("..", binary.name))
    return link.parent


def ensure_rclone(settings: Settings) -> Path:
    """An rclone that can be an S3 server. Raises SetupFailed."""
    return from_conda_forge(settings, "rclone", *_RCLONE)


def node_folder(settings: Settings) -> Path:
    """A folder with node and npm: the host's if they are new enough. Raises SetupFailed."""
    node = shutil.which("node")
    if node and Path(node).with_name("npm").exists():
        version = subprocess.check_output([node, "--version"], text=True)
        if int(version.removeprefix("v").partition(".")[0]) >= _NODE:
            return Path(node).parent
    prefix = settings.cache_dir / f"node-{_NODE}"
    if not (done := prefix / "installed").exists():
        shutil.rmtree(prefix, ignore_errors=True)
        install_environment([f"nodejs {_NODE}.*"], prefix)
        done.touch()
    return prefix / "bin"


def install_environment(specs: Sequence[str], prefix: Path) -> None:
    """Install packages of conda-forge with all that they need. Raises SetupFailed."""
    import rattler

    async def install() -> None:
        host = rattler.VirtualPackage.detect()
        records = await rattler.solve(["conda-forge"], specs, virtual_packages=host)
        await rattler.install(records, prefix, show_progress=False)

    try:
        run_blocking(install())
    except Exception as error:  # rattler's errors have no common base class
        raise SetupFailed(
            f"{specs[0]} cannot be installed from conda-forge: {error}.",
            remedy="Check the Internet connection.",
        ) from error
