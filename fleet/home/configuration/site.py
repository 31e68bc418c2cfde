"""The site folder: the user's own files, separate from the product's."""

import os
import sys
from collections.abc import Mapping
from pathlib import Path

from fleet.base.loose_names import as_saved, require_target
from fleet.home.configuration import ansible_config
from standalone.base.errors import SetupFailed
from standalone.base.product import IS_INSTALLED, OWN_SITE, PRODUCT, users_folder

MARK = ".muster-site"


def find_site(named: str | os.PathLike[str] | None) -> Path:
    """The folder `named`, else the current folder if it is a site, else the default one.

    Raises SetupFailed if `named` does not exist, or if the current folder is another user's site:
    running Muster there would run that user's playbook.
    """
    usual = usual_site()
    if named:
        site = site_of(Path(os.path.abspath(Path(named).expanduser())))
        if site != usual and not site.is_dir():
            raise SetupFailed(
                f"There is no site folder {site}.",
                remedy=f"Correct --site or MUSTER_SITE, or create it: ./muster init {site}",
            )
        return site
    try:
        here = Path.cwd()
        owner = (here / MARK).stat().st_uid
    except OSError:
        return usual
    if owner not in {0, os.geteuid(), _user_before_sudo(os.environ)}:
        raise SetupFailed(
            f"The site folder {here} belongs to another user.",
            remedy="Change to another folder. If you trust this site's playbook, use --site .",
        )
    return here


def site_of(folder: Path) -> Path:
    """A clone stands for its site, once it has one. 0.7.0's updater and control nodes name it."""
    return OWN_SITE if folder.resolve() == PRODUCT and OWN_SITE.is_dir() else folder


def usual_site() -> Path:
    """Return the default site folder: the clone's `site/`, or a per-user folder if installed."""
    if not IS_INSTALLED:
        return OWN_SITE
    if os.geteuid() == 0:
        return Path("/etc/muster")
    return users_folder(os.environ, "XDG_CONFIG_HOME", ".config")


def defaults(site: Path) -> dict[str, Path]:
    """The default settings that depend on the files in the site folder."""
    names = {"playbook": "playbook.yaml", "agent_policy": "policy.yaml"}
    files = {setting: as_saved(site / name) for setting, name in names.items()}
    return {"site": site} | {name: path for name, path in files.items() if path.is_file()}


def inventories(site: Path) -> tuple[Path, ...]:
    """Return Ansible's inventory folders, lowest priority first.

    Raises SetupFailed if the site's inventory is a broken link.
    """
    own = site / "inventory"
    require_target(own)
    # Ansible rejects an inventory folder without files.
    has_own = site != PRODUCT and own.is_dir() and any(own.glob("[!.]*"))
    return (PRODUCT / "inventory", *([own] if has_own else ()))


def ansible_variables(site: Path) -> dict[str, str]:
    """Variables that make Ansible search the site's roles and collections before Muster's."""
    user = Path.home() / ".ansible"
    found = {
        "ANSIBLE_ROLES_PATH": [
            site / "roles",
            *ansible_config.folders(site, "roles_path"),
            PRODUCT / "roles",
            user / "roles",
            Path("/etc/ansible/roles"),
        ],
        "ANSIBLE_COLLECTIONS_PATH": [
            site / "collections",
            *ansible_config.folders(site, "collections_path"),
            user / "collections",
            Path("/usr/share/ansible/collections"),
        ],
        "ANSIBLE_INVENTORY_PLUGINS": [
            *ansible_config.folders(site, "inventory_plugins"),
            PRODUCT / "inventory" / "plugins",
        ],
        "ANSIBLE_CALLBACK_PLUGINS": [
            *ansible_config.folders(site, "callback_plugins"),
            PRODUCT / "tasks/machines/ansible/plugins",
        ],
    }
    return {
        "MUSTER_SITE": str(site),
        "MUSTER_PRODUCT": str(PRODUCT),
        "ANSIBLE_CONFIG": str(ansible_config.config_file(site)),
        # Else each start of Ansible would print cryptography's warning about one of its imports.
        "PYTHONWARNINGS": "ignore:DSA is deprecated",
        **{name: os.pathsep.join(map(str, dict.fromkeys(paths))) for name, paths in found.items()},
    }


def ansible_environment(site: Path, home: Path, outer: Mapping[str, str]) -> dict[str, str]:
    """Build the environment for running Ansible manually against the machines in `home`."""
    programs = str(Path(sys.executable).parent)
    return {
        **ansible_config.defaults(site),
        **outer,
        **ansible_variables(site),
        "ANSIBLE_INVENTORY": ",".join(map(str, inventories(site))),
        "MUSTER_HOME": str(home),
        "PATH": f"{programs}{os.pathsep}{outer.get('PATH', os.defpath)}",
    }


def _user_before_sudo(environment: Mapping[str, str]) -> int | None:
    user = environment.get("SUDO_UID", "")
    return int(user) if user.isdecimal() else None
