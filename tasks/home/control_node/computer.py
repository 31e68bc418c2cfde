"""Look at the computer that is to become a control node."""

import glob
import os
import platform
import pwd
import sys
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

import psutil

from fleet.home.configuration.files import read_config
from fleet.home.configuration.site import find_site
from fleet.home.control_node import SETTINGS, SITE
from fleet.home.settings import Settings
from fleet.machines.installation.assets import live_id
from standalone.base.product import OWN_SITE, PRODUCT
from tasks.home.control_node.install_plan import HOME, Computer

_PEOPLE = range(1000, 60000)
_ROLES_MARK = "# Made by Muster's role"


def has_desktop() -> bool:
    return Path("/etc/systemd/system/display-manager.service").exists()


def site_folder() -> Path:
    """The site for the inventory. Not /etc/muster itself, which will hold secrets."""
    site = find_site(os.environ.get("MUSTER_SITE"))
    # After a restore, the control node no longer uses the site of the clone that installed it.
    has_left_clone = site == OWN_SITE and bool(glob.glob(f"{SITE}/inventory/installed-*.yaml"))
    return SITE if has_left_clone or site == SETTINGS.parent else site


def has_boot_files(settings: Settings) -> bool:
    """Whether the installed control node serves any. Its home is not the installer's."""
    home = Path(read_config(SETTINGS).get("home", HOME))
    return live_id(settings.model_copy(update={"home": home})) is not None


def owns_nginx(folder: Path = Path("/etc/nginx")) -> bool:
    """Whether nginx serves only Muster's applications, which a control node goes on serving."""
    sites = {path.name for path in (*folder.glob("conf.d/*.conf"), *folder.glob("sites-enabled/*"))}
    return sites - {"default"} == {"muster-compose.conf"}


def observe(settings: Settings, site: Path, up_pid: Callable[[Settings], int | None]) -> Computer:
    """What this computer is, and what Muster has left on it. `up_pid` finds a home's `up`."""
    try:
        system = platform.freedesktop_os_release()
    except OSError:
        system = {}
    homes = [settings.model_copy(update={"home": home}) for home in _homes(settings)]
    used = [each for each in homes if os.path.exists(each.home / "run" / "up.lock")]
    is_control_node = Path("/etc/systemd/system/muster.target").exists()
    return Computer(
        system=system,
        is_root=os.geteuid() == 0,
        has_systemd=Path("/run/systemd/system").is_dir(),
        is_control_node=is_control_node,
        sources=(PRODUCT, Path(sys.prefix), site.resolve()),
        in_the_way=() if is_control_node else _in_the_way([each.home for each in used]),
        up_home=used[0].home if used else None,
        up_pid=next(filter(None, map(up_pid, used)), None),
        has_desktop=has_desktop(),
        people=tuple(
            each.pw_name
            for each in pwd.getpwall()
            if each.pw_uid in _PEOPLE and each.pw_name != "muster"
        ),
    )


def listeners() -> dict[int, str]:
    """The program that listens on each TCP port."""
    found = {}
    for each in psutil.net_connections("tcp"):
        if each.status == psutil.CONN_LISTEN and each.laddr:
            found[each.laddr.port] = "another program"
            with suppress(psutil.Error):
                if each.pid:
                    found[each.laddr.port] = (
                        f"{psutil.Process(each.pid).name()} (process {each.pid})"
                    )
    return found


def _homes(settings: Settings) -> list[Path]:
    """Where `up` may have run: also as root from a package, or as the user who called sudo."""
    homes = [settings.home, HOME]
    with suppress(KeyError):
        homes.append(Path(pwd.getpwnam(os.environ["SUDO_USER"]).pw_dir, ".local/state/muster"))
    return homes


def _in_the_way(used_homes: list[Path]) -> tuple[Path, ...]:
    """Root's `up` from a package has the same folders as a control node."""
    found = [HOME] if HOME in used_homes else []
    with suppress(OSError):
        # A power cut can leave the role's new file empty.
        if (text := SETTINGS.read_text(errors="replace")) and not text.startswith(_ROLES_MARK):
            found.append(SETTINGS)
    own = (SETTINGS.with_name(name) for name in ("inventory", "playbook.yaml"))
    return (*found, *filter(os.path.exists, own))
