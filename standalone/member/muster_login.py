"""Look at a machine's accounts and sshd, and give Muster a login on it.

Runs as root over the owner's SSH login and needs only Python 3.9. It is never stored there.
"""

from __future__ import annotations

import grp
import os
import pwd
import shutil
import subprocess
from pathlib import Path

ADMIN = "muster"
# Of several rules for a user, sudo takes the last.
SUDOERS = Path("/etc/sudoers.d/zz-muster-login")
_APT = "apt-get install --yes --no-remove --no-install-recommends sudo"
# As the account's user: root would follow a link that the user has put there.
_APPEND = """umask 077; mkdir -p "${1%/*}" && touch "$1" || exit
grep -qxF "$2" "$1" && exit
[ -z "$(tail -c 1 "$1")" ] || echo >> "$1"
printf '%s\\n' "$2" >> "$1" && echo added"""
_REMOVE = """rest=$(grep -vxF "$2" "$1"); printf '%s\\n' "$rest" > "$1" """


def survey(owner: str, connection: list[str]) -> dict:
    """The accounts that Muster could log in to, with sshd's settings for each. Changes nothing."""
    client, _, address, port = connection
    accounts = {}
    for name in (ADMIN, "root", owner):
        spec = f"user={name},host={client},addr={client},laddr={address},lport={port}"
        sshd: dict[str, list[str]] = {}
        for line in _run("/usr/sbin/sshd", "-T", "-C", spec).splitlines():
            key, *values = line.split()
            sshd.setdefault(key, []).extend(values)
        accounts[name] = {"sshd": sshd, **_account(name)}
    return accounts


def _account(name: str) -> dict:
    try:
        entry = pwd.getpwnam(name)
    except KeyError:
        return {"home": f"/home/{name}", "groups": [name], "exists": False}
    ids = os.getgrouplist(name, entry.pw_gid)
    groups = [group.gr_name for group in grp.getgrall() if group.gr_gid in ids]
    return {"home": entry.pw_dir, "groups": groups, "exists": True, "comment": entry.pw_gecos}


def open_login(user: str, keys_file: str, keys: list[str], sudo: bool) -> dict:
    """Let `keys` log in as `user`. Returns what `close_login` needs to roll that back."""
    made: dict = {"user": user, "keys_file": keys_file, "keys": [], "account": False, "sudo": None}
    try:
        if sudo and not shutil.which("sudo"):
            _run("sh", "-c", f"{_APT} || {{ apt-get update; {_APT}; }}")
        if not _account(user)["exists"]:
            # An sshd without PAM refuses a locked account. No password matches `*`.
            options = ["--create-home", "--user-group", "--shell=/bin/bash", "--password=*"]
            _run("useradd", *options, "--comment=Administrator", user)
            made["account"] = True
        if sudo:
            made["sudo"] = SUDOERS.read_text() if SUDOERS.exists() else ""
            _write_sudoers(f"# Muster's login.\n{user} ALL=(ALL:ALL) NOPASSWD: ALL\n")
        for key in keys:
            if _edit_keys(user, _APPEND, keys_file, key):
                made["keys"].append(key)
    except (OSError, RuntimeError):
        close_login(made)
        raise
    return made


def close_login(made: dict) -> None:
    """Roll back `open_login`."""
    for key in made["keys"]:
        _edit_keys(made["user"], _REMOVE, made["keys_file"], key)
    if made["sudo"]:
        _write_sudoers(made["sudo"])
    elif made["sudo"] is not None:
        SUDOERS.unlink(missing_ok=True)
    if made["account"]:
        _run("userdel", "--force", "--remove", made["user"])


def _edit_keys(user: str, script: str, path: str, key: str) -> str:
    file = Path(path)
    is_roots = file.exists() and file.resolve() == file and file.stat().st_uid == 0
    if Path(pwd.getpwnam(user).pw_dir) in file.parents and not is_roots:
        return _run("runuser", "-u", user, "--", "sh", "-c", script, "sh", path, key)
    # Only root may write this file, or a central folder of keys. sshd reads it as the user.
    return _run("sh", "-c", script.replace("umask 077", "umask 022"), "sh", path, key)


def _write_sudoers(text: str) -> None:
    new = SUDOERS.with_suffix(".new")  # sudo ignores a name with a dot
    try:
        new.write_text(text)
        new.chmod(0o440)
        _run("visudo", "-cf", str(new))
        new.replace(SUDOERS)
    finally:
        new.unlink(missing_ok=True)


def _run(*command: str) -> str:
    environment = {
        "PATH": "/usr/sbin:/usr/bin:/sbin:/bin",
        "LC_ALL": "C.UTF-8",
        "DEBIAN_FRONTEND": "noninteractive",
    }
    done = subprocess.run(
        command, input="", capture_output=True, text=True, env=environment, cwd="/", check=False
    )
    if done.returncode:
        raise RuntimeError(f"{command[0]} failed: {' '.join(done.stderr.split())[-300:]}")
    return done.stdout
