"""The folder of Muster's own files, which users do not edit, and their version."""

import json
import os
import subprocess
import sys
from collections.abc import Mapping
from contextlib import suppress
from functools import cache
from pathlib import Path

PRODUCT = Path(__file__).resolve().parents[2]
# Only a wheel has this file, as it puts everything into one package.
IS_INSTALLED = (PRODUCT / "__init__.py").is_file()
OWN_SITE = PRODUCT / "site"
"""The site folder of a clone, or of a control node's copy."""
SITE_JOURNAL = ".moving.json"
"""In that folder, while the owner's files are moving there."""
INSTALLER = (Path(sys.executable).parent if IS_INSTALLED else PRODUCT) / "muster"
"""The program that runs this copy of Muster."""
COMMAND = Path("/usr/local/bin/muster")
"""The control node's command line. It names its installer: see `muster.sh.j2`."""


def playbook_path(path: Path) -> Path:
    """Return `path`, redirecting a missing `PRODUCT/NAME` to `PRODUCT/playbooks/NAME`."""
    own = PRODUCT / "playbooks" / path.name
    is_alias = not os.path.exists(path) and os.path.isfile(own) and path.resolve().parent == PRODUCT
    if not is_alias:
        return path
    # Ansible reads these only beside the playbook, and a clone may have them at its root.
    for name in ("group_vars", "host_vars"):
        if (PRODUCT / name).is_dir():
            with suppress(FileExistsError):
                (own.parent / name).symlink_to(f"../{name}")
    return own


def state_folder() -> Path:
    """The default folder for state."""
    if not IS_INSTALLED:
        return PRODUCT / "var"
    if os.geteuid() == 0:
        return Path("/var/lib/muster")
    return users_folder(os.environ, "XDG_STATE_HOME", ".local/state")


def users_folder(environment: Mapping[str, str], variable: str, usual: str) -> Path:
    """Muster's folder in an XDG folder, for users other than root."""
    named = environment.get(variable, "")
    # The XDG specification says to ignore relative paths.
    return (Path(named) if named.startswith("/") else Path.home() / usual) / "muster"


@cache
def version() -> str:
    """The version of this Muster and its commit, such as `0.1.0+578.g912022c`."""
    from importlib import metadata  # noqa: PLC0415 - slow, and every command imports this module

    try:
        installed = metadata.version("muster")
    except metadata.PackageNotFoundError:
        return "unknown"
    if IS_INSTALLED:
        return installed
    # In a clone, the metadata has the commit of its installation, so ask git for the current one.
    plain = installed.partition("+")[0]
    with suppress(OSError, ValueError, KeyError):  # a control node's copy has a record instead
        if commit := json.loads((PRODUCT / "source.json").read_bytes())["commit"]:
            return f"{plain}+g{commit[:7]}"
    git = ["git", "-c", f"safe.directory={PRODUCT}", f"--git-dir={PRODUCT / '.git'}"]
    try:
        found = subprocess.run(
            [*git, "log", "-1", "--format=%h"], capture_output=True, text=True, check=False
        )
    except OSError:
        return plain
    return f"{plain}+g{found.stdout.strip()}" if found.returncode == 0 else plain
