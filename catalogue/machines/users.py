"""People's accounts on machines."""

from dataclasses import dataclass, replace
from typing import Annotated, Any

from catalogue.disturbance import Disturbance
from catalogue.machines.previews import logins
from catalogue.machines.previews.stored_data import deletion
from catalogue.operation import Change, Risk, Steps, operation, refusal
from catalogue.parameters import Arg
from clients.ssh.shell import Shell
from fleet.base.messages import Text
from fleet.machines import public_keys
from standalone.base.errors import ConfigurationFailed, MusterError
from standalone.base.product import PRODUCT
from standalone.base.remote_text import sanitize

NAME = r"(?![0-9]+\Z|[.]+\Z)[A-Za-z0-9_.][A-Za-z0-9_.-]{0,62}[A-Za-z0-9_.$-]?"
"""What Debian 13's useradd takes, up to 64 characters. The role `common` has it too."""
BEGIN_KEYS, END_KEYS = "# BEGIN keys from Muster", "# END keys from Muster"
"""The role `common` writes an account's keys between these lines."""

Name = Annotated[
    str,
    Arg(
        "The account's name.",
        example="anna",
        pattern=NAME,
        rule="Use up to 64 of a-z, A-Z, 0-9, _ . and -, not only digits, and no - at the start.",
    ),
]
Fingerprint = Annotated[
    str,
    Arg(
        "The key's fingerprint, from `look keys`.",
        "SHA256:0pXmN3qT8uVw2yZa5bCd7eFg9hJk1LmN4oPq6rSt8Uv",
        r"SHA256:[A-Za-z0-9+/]{43}",
    ),
]
Keys = Annotated[
    list[str] | None,
    Arg(
        "Public SSH keys. On the command line also files with keys.",
        pattern=public_keys.LINES,
        most=20,
        clean=public_keys.screened,
        read=public_keys.from_file,
        option="--key",
    ),
]
Sudo = Annotated[bool, Arg("Let the user become root, without a password.")]
DeleteHome = Annotated[bool, Arg("Delete the user's home folder too.")]
EndSessions = Annotated[bool, Arg("Log the user out, and kill the user's processes.")]

_PEOPLE = range(1000, 60_000)  # Debian Policy 9.2.2
_ADMIN = "muster"
_LOOK = r"""
entry=$(getent passwd "$1")
home=$(echo "$entry" | cut -d: -f6)
home=${home:-/home/$1}
echo "uid $(echo "$entry" | cut -d: -f3)"
echo "home $home"
[ ! -d "$home" ] || echo "disk $(stat --file-system --format %T "$home")"
[ -n "$entry" ] || exit 0
lists() { cut -d "$2" -f 1 "$3" 2>/dev/null | grep -Fqx "$1"; }
lists "$1" : /etc/passwd && ! lists "$1" ' ' /etc/sudoers.d/50-muster-admin || echo "foreign"
! sudo --list --other-user "$1" 2>/dev/null | grep -q 'NOPASSWD: ALL' || echo "sudo"
echo "processes $(find /proc -maxdepth 1 -name '[0-9]*' -user "$1" 2>/dev/null | wc -l)"
keys=$home/.ssh/authorized_keys
[ ! -f "$keys" ] || head --bytes 200000 "$keys" | sed 's/^/key /'
"""


@dataclass(frozen=True)
class Account:
    """`is_reserved`: it belongs to the system, to a directory service or to the role `common`."""

    exists: bool
    is_reserved: bool
    home: str
    has_home: bool
    has_own_home: bool
    """The home is /home/NAME on a local disk, so no other machine uses it."""
    has_sudo: bool
    processes: int
    fingerprints: frozenset[str]


@operation("user add", risk=Risk.DESTRUCTIVE, sets="user {user}", inverse="remove_user")
def add_user(shell: Shell, user: Name, keys: Keys = None, sudo: Sudo = False) -> Steps:
    """Add a user, or give an existing one more SSH keys or sudo. It survives a reinstallation."""
    wanted = public_keys.merged([], map(public_keys.normalised, keys or ()))
    user = _spelled(shell, user)
    before = _account(shell, user)
    adopts = not before.exists and before.has_own_home
    # chown would pass into a mounted share, as a deletion would.
    if adopts and (mounts := {*deletion(shell, before.home).mounts} - {before.home}):
        names = sanitize(", ".join(sorted(mounts)), 300)
        raise refusal("user-home-has-mounts", machine=shell.machine.name, user=user, mounts=names)
    parts = _missing(before, wanted, sudo=sudo)
    parts += [Text("user-plan-adopt", home=before.home)] if adopts else []
    actor = yield Change(_joined(parts or [Text("user-plan-nothing")]))
    old = actor.machine.variables.get("common_users", {}).get(user)
    entry: dict[str, Any] = dict(old or {}) | ({"sudo": True} if sudo else {})
    entry["ssh_keys"] = public_keys.merged(entry.get("ssh_keys", ()), wanted)
    if adopts:
        script = 'useradd --no-create-home --shell /bin/bash "$1" && chown -hR "$1:" "/home/$1"'
        actor.step("take over the home", lambda: shell.output(["sh", "-c", script, "sh", user]))
    actor.remember("common_users", entry, user)
    try:
        actor.apply("accounts")
    except MusterError:  # otherwise every later playbook run would fail there too
        actor.remember("common_users", old, user)
        raise
    after = _account(shell, user)
    if lacks := _missing(after, wanted, sudo=sudo):
        raise ConfigurationFailed(f"Still to do for {user}: {_joined(lacks).to('en')}")
    outcome = "user-unchanged" if not parts else "user-changed" if before.exists else "user-added"
    notes = {"user-no-key": ""} if not before.exists and not after.fingerprints else {}
    notes |= logins.require_accepted(shell, [user], wanted)
    if sudo:
        logins.require_sudo(shell, user)
    return actor.result(outcome, detail=user, notes=notes, undo=None if before.exists else {})


@operation(
    "user remove",
    risk=Risk.DESTRUCTIVE,
    disturbs=lambda values: Disturbance(users=(values["user"], values["user"].lower())),
    sets="user {user}",
    inverse="add_user",
)
def remove_user(
    shell: Shell, user: Name, delete_home: DeleteHome = False, end_sessions: EndSessions = False
) -> Steps:
    """Remove a user. The home folder is kept for root, unless you ask to delete it."""
    user = _spelled(shell, user)
    before, machine = _account(shell, user), shell.machine.name
    # The guard refuses Muster's own login, which always has a process.
    if before.processes and not end_sessions and user != shell.user:
        raise refusal("user-busy", user=user, machine=machine, count=before.processes)
    home = "none" if not before.has_home else "deleted" if delete_home else "kept"
    plan = Text("user-plan-remove", fate=home, home=before.home, count=before.processes)
    disturbs = None
    if before.exists and home == "deleted":
        disturbs = replace(deletion(shell, before.home), users=(user,))
    actor = yield Change(plan if before.exists else Text("user-plan-absent"), disturbs)
    keys = (actor.machine.variables.get("common_users", {}).get(user) or {}).get("ssh_keys")
    undo = ({"keys": keys} if keys else {}) | ({"sudo": True} if before.has_sudo else {})
    if before.exists or user in actor.machine.variables.get("common_users", {}):
        actor.remember("common_users", False, user)  # also if the inventory has the user
    if not before.exists:
        return actor.result("user-absent", detail=user)
    variables = {"account": user, "delete_home": delete_home, "end_sessions": end_sessions}
    variables["lock_home"] = before.has_own_home and not delete_home
    actor.play(PRODUCT / "playbooks" / "remove_user.yaml", variables)
    is_left = delete_home and shell.run(["test", "-d", before.home]).exit_code == 0
    if _account(shell, user).exists or is_left:
        raise ConfigurationFailed(f"The user {user} or {before.home} is still there afterwards.")
    notes = {f"user-home-{home}": before.home} if before.has_home else {}
    return actor.result(
        "user-removed", detail=user, notes=notes, undo=None if delete_home else undo
    )


@operation("user remove-key", risk=Risk.DESTRUCTIVE)
def remove_user_key(shell: Shell, user: Name, key: Fingerprint) -> Steps:
    """Withdraw an SSH key that `user add` has given to a user."""
    user = _spelled(shell, user)
    is_there = key in _account(shell, user).fingerprints
    plan = Text("user-plan-remove-key", key=key) if is_there else Text("user-plan-no-such-key")
    actor = yield Change(plan)
    entry = actor.machine.variables.get("common_users", {}).get(user) or {}
    known = entry.get("ssh_keys", ())
    if gone := [line for line in known if public_keys.fingerprint(line) == key]:
        kept = [line for line in known if line not in gone]
        actor.remember("common_users", entry | {"ssh_keys": kept}, user)
    if not is_there:
        return actor.result("user-key-absent", detail=user)
    if entry:
        actor.apply("accounts")
    if key in _account(shell, user).fingerprints:
        raise refusal("user-key-foreign", user=user, machine=shell.machine.name)
    logins.require_refused(shell, [user], gone)
    return actor.result("user-key-removed", detail=user)


def account_in(user: str, output: str) -> Account:
    """Parse the look at an account. Pure."""
    lines = [line.partition(" ")[::2] for line in output.splitlines()]
    said = {line[0]: line[1] for line in lines}
    uid, home = said.get("uid", ""), sanitize(said.get("home", ""), 200)
    is_shared = said.get("disk", "nfs").startswith(("nfs", "cifs", "smb", "ceph", "fuse"))
    return Account(
        exists=bool(uid),
        is_reserved="foreign" in said or (uid.isdecimal() and int(uid) not in _PEOPLE),
        home=home,
        has_home="disk" in said,
        has_own_home=home == f"/home/{user}" and not is_shared,
        has_sudo="sudo" in said,
        processes=int(said.get("processes", 0)),
        fingerprints=frozenset(public_keys.fingerprint(v) for k, v in lines if k == "key") - {""},
    )


def _spelled(shell: Shell, user: str) -> str:
    """Capitals count only if the machine has or had such an account: people type Anna for anna."""
    is_known = user == user.lower() or user in shell.machine.variables.get("common_users", {})
    return user if is_known or not shell.run(["getent", "passwd", user]).exit_code else user.lower()


def _account(shell: Shell, user: str) -> Account:
    if user not in {"root", _ADMIN, shell.machine.ssh_user}:
        account = account_in(user, shell.output(["sh", "-c", _LOOK, "sh", user]))
        if not account.is_reserved:
            return account
    raise refusal("user-reserved", user=user, machine=shell.machine.name)


def _missing(account: Account, keys: list[str], *, sudo: bool) -> list[Text]:
    new = [key for key in keys if public_keys.fingerprint(key) not in account.fingerprints]
    steps = {
        "create": not account.exists,
        "keys": bool(new),
        "sudo": sudo and not account.has_sudo,
    }
    shown = public_keys.described(new)
    return [Text(f"user-plan-{step}", keys=shown) for step, is_due in steps.items() if is_due]


def _joined(parts: list[Text]) -> Text:
    first, *rest = parts
    return Text("user-plan-more", first=first, rest=_joined(rest)) if rest else first
