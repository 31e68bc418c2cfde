"""What `machine add USER@HOST` runs on a machine, and which login it chooses for Muster."""

import ipaddress
import re
from collections.abc import Mapping
from fnmatch import fnmatchcase
from pathlib import PurePosixPath

from fleet.base.frozen import Frozen
from netboot.first_boot.installer import system_check
from standalone.base.errors import SetupFailed
from standalone.base.product import PRODUCT

ADMIN = "muster"
_USER = re.compile(r"[A-Za-z0-9_][A-Za-z0-9_.-]*")
_LOADER = """\
import json, sys, types
def load(name, source):
    sys.modules[name] = module = types.ModuleType(name)
    exec(source, module.__dict__)
    return module
"""


class Account(Frozen):
    """An account, as it is or as it would be made, and `sshd -T` for its logins."""

    sshd: dict[str, tuple[str, ...]]
    home: str
    groups: tuple[str, ...]
    exists: bool
    comment: str = ""


class Access(Frozen):
    """How Muster logs in. `sudo`: whether the user gets a rule for sudo without a password."""

    user: str
    keys_file: str
    sudo: bool

    @property
    def changes(self) -> list[str]:
        """The preview's lines."""
        lines = [f"Log in as {self.user}, and add its key to {self.keys_file}"]
        if self.sudo and self.user != ADMIN:
            lines.append(f"Let {self.user} use sudo WITHOUT A PASSWORD from now on")
        return lines


def first_look() -> str:
    """A shell script that refuses an unsupported system, or prints four lines about it."""
    return (
        'fail() { echo "$1" >&2; exit 1; }\n'
        f'{system_check()}check_system ""\ncheck_programs\n'
        'printf "\\n%s\\n%s\\n%s\\n%s\\n" "$support" "$system" "$(id -un)" "$SSH_CONNECTION"\n'
    )


def program(script: str, function: str, *arguments: object) -> str:
    """A Python program that calls a function of a script in standalone/member/, and prints JSON."""
    source = (PRODUCT / f"standalone/member/{script}.py").read_text(encoding="utf-8")
    call = f"load({script!r}, {source!r}).{function}(*{arguments!r})"
    return f"{_LOADER}print('\\n' + json.dumps({call}))\n"


def choose_access(
    accounts: Mapping[str, Account], owner: str, client: str, *, has_sudo: bool, allow_sudo: bool
) -> Access:
    """The first account that sshd admits with a key: Muster's own, root, or the owner's. Pure.

    `has_sudo`: the owner needs no password for sudo. Raises SetupFailed if there is no way.
    """
    admin = accounts[ADMIN]
    if admin.exists and admin.comment != "Administrator":
        raise SetupFailed(
            f"The machine has an account {ADMIN} that is not Muster's. Nothing was changed.",
            remedy="Rename it, or set common_admin_user and use: muster machine add NAME",
        )
    reasons = {name: obstacle(name, accounts[name], client) for name in (ADMIN, "root", owner)}
    user = next((name for name, reason in reasons.items() if not reason), None)
    told = "; ".join(f"{name}: {reason}" for name, reason in reasons.items() if reason)
    if user is None:
        raise SetupFailed(
            f"sshd admits no account with Muster's key alone ({told}). Nothing was changed.",
            remedy=f"Let the user {ADMIN} log in with a key, then run this again.",
        )
    sudo = user == ADMIN or not (user == "root" or has_sudo)
    if sudo and user != ADMIN and not allow_sudo:
        raise SetupFailed(
            f"sshd admits only {user} ({told}), whose sudo asks for a password. Muster stores no "
            "passwords. Nothing was changed.",
            remedy=f"Let sshd admit the user {ADMIN}, which Muster will create. Or add "
            f"--allow-sudo, which gives {user} sudo without a password.",
        )
    return Access(user=user, keys_file=_keys_file(user, accounts[user]), sudo=sudo)


def obstacle(name: str, account: Account, client: str) -> str | None:
    """The setting of sshd that keeps a key for this account out, if any. Pure."""
    sshd = account.sshd

    def names_user(key: str) -> bool:
        return any(_matches(pattern, name, client) for pattern in sshd.get(key, ()))

    def names_group(key: str) -> bool:
        return any(fnmatchcase(g, pattern) for pattern in sshd.get(key, ()) for g in account.groups)

    def value(key: str, default: str) -> str:
        return (sshd.get(key) or (default,))[0]

    root = value("permitrootlogin", "yes")
    methods = {"any", "publickey"} & set(sshd.get("authenticationmethods", ("any",)))
    found = {
        "its name has unusual characters": not _USER.fullmatch(name),
        f"PermitRootLogin {root}": name == "root" and root in {"no", "forced-commands-only"},
        "DenyUsers": names_user("denyusers"),
        "AllowUsers": "allowusers" in sshd and not names_user("allowusers"),
        "DenyGroups": names_group("denygroups"),
        "AllowGroups": "allowgroups" in sshd and not names_group("allowgroups"),
        "PubkeyAuthentication no": value("pubkeyauthentication", "yes") == "no",
        "AuthenticationMethods": not methods,
        "AuthorizedKeysFile none": value("authorizedkeysfile", "none") == "none",
        "ForceCommand": value("forcecommand", "none") != "none",
        "ChrootDirectory": value("chrootdirectory", "none") != "none",
    }
    return next((setting for setting, applies in found.items() if applies), None)


def _matches(pattern: str, name: str, client: str) -> bool:
    """Whether USER or USER@HOSTS, as in AllowUsers, matches this login."""
    user, _, hosts = pattern.partition("@")
    listed = (hosts or "*").split(",")
    fitting = [host for host in listed if _is_host(host.removeprefix("!"), client)]
    return fnmatchcase(name, user) and bool(fitting) and not any(h[:1] == "!" for h in fitting)


def _is_host(pattern: str, client: str) -> bool:
    try:
        return ipaddress.ip_address(client) in ipaddress.ip_network(pattern)
    except ValueError:
        return fnmatchcase(client, pattern)


def _keys_file(name: str, account: Account) -> str:
    tokens = {"%h": account.home, "%u": name, "%%": "%"}
    path = re.sub("%.", lambda m: tokens.get(m[0], m[0]), account.sshd["authorizedkeysfile"][0])
    if "%U" in path or (path.startswith("/") and not {"%h", "%u"} & _tokens_of(account)):
        raise SetupFailed(
            f"sshd reads keys from {path}, where Muster cannot add one for {name} alone. Nothing "
            "was changed.",
            remedy="Put a file with %u or %h first in AuthorizedKeysFile.",
        )
    return str(PurePosixPath(account.home) / path)


def _tokens_of(account: Account) -> set[str]:
    return set(re.findall("%.", account.sshd["authorizedkeysfile"][0]))
