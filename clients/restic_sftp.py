"""The ssh configuration with which restic and sftp log in to a repository."""

import os
import shlex
from pathlib import Path

from fleet.backups.repository import SftpLogin
from fleet.home.settings import Settings
from fleet.machines.ssh_options import proxy_command
from standalone.base.atomic_files import atomic_write

ERRORS = "errors"
"""The file in the private folder that ssh appends its errors to."""


def sftp_option(settings: Settings, login: SftpLogin, folder: Path) -> str:
    """Write the kit's key and host keys to a private folder; return the option that uses them."""
    from fleet.backups.keeper_address import present_host  # noqa: PLC0415 - SQLAlchemy is slow

    host = present_host(settings, login)
    options = {
        "HostName": host,
        "Port": login.port,
        "User": login.user,
        "IdentityFile": f'"{folder / "key"}"',
        "IdentitiesOnly": "yes",
        "IdentityAgent": "none",
        "HostKeyAlias": "repository",
        "UserKnownHostsFile": f'"{folder / "known_hosts"}"',
        "GlobalKnownHostsFile": os.devnull,
        "StrictHostKeyChecking": "yes",
        "BatchMode": "yes",
        "ConnectTimeout": settings.connect_timeout,
        "ServerAliveInterval": 15,
        "ProxyCommand": proxy_command(settings.ssh_proxies, host) or "none",
    }
    atomic_write(folder / "key", login.private_key, 0o600)
    (folder / "known_hosts").write_text("".join(f"repository {k}\n" for k in login.host_keys))
    (folder / "config").write_text("".join(f"{k} {v}\n" for k, v in options.items()))
    # ssh writes its errors itself, because restic may exit before it has passed them on.
    files = ["-F", str(folder / "config"), "-E", str(folder / ERRORS)]
    return f"--option=sftp.command={shlex.join(['ssh', *files, 'repository', '-s', 'sftp'])}"
