"""Your own SSH keys, for root and the admin user of all machines."""

from collections.abc import Callable
from typing import TYPE_CHECKING, Annotated

from catalogue.machines.previews import logins
from catalogue.operation import Change, Risk, Steps, operation, refusal
from catalogue.parameters import Arg
from clients.ssh.shell import Shell
from fleet.base.messages import Text
from fleet.machines import public_keys
from fleet.machines.public_keys import comment, described, fingerprint
from standalone.base.errors import ConfigurationFailed

if TYPE_CHECKING:
    from catalogue.actors import MachineActor


def _key_or_name(text: str) -> str:
    is_key = "AAAA" in text and not text.startswith("SHA256:")
    return public_keys.screened(text) if is_key or public_keys.is_private(text) else text.strip()


Key = Annotated[
    str,
    Arg(
        "Public SSH keys. On the command line also a file with keys.",
        example="ssh-ed25519 AAAA… me@desk",
        pattern=public_keys.LINES,
        clean=public_keys.screened,
        read=public_keys.from_file,
    ),
]
KeyOrName = Annotated[
    str,
    Arg(
        "A public SSH key, its comment or its fingerprint. On the command line also a file.",
        example="me@desk",
        pattern=public_keys.LINES,
        clean=_key_or_name,
        read=public_keys.from_file,
    ),
]

# It ends a key's comment, so that a preview can tell these keys from Muster's and the inventory's.
MARK = " (muster ssh-key)"
_ADMIN = "sed -n 's/ ALL=.*//p' /etc/sudoers.d/50-muster-admin 2>/dev/null"
_LOOK = f"""
admin=$({_ADMIN})
cat /root/.ssh/authorized_keys; echo; cat "/home/$admin/.ssh/authorized_keys" 2>/dev/null; true
"""


@operation(
    "ssh-key add",
    risk=Risk.DESTRUCTIVE,
    heading=lambda _: [Text("ssh-key-for-all")],
    inverse="remove_ssh_key",
)
def add_ssh_key(shell: Shell, key: Key) -> Steps:
    """Let your own SSH key log in as root and the admin user of all machines, also later ones.

    The selected machines get it now, and all others with their next playbook run.
    """
    keys = public_keys.normalised(key).splitlines()

    def missing() -> list[str]:
        there = set(map(fingerprint, _authorized(shell)))
        return [each for each in keys if fingerprint(each) not in there]

    new = missing()
    actor = yield Change(Text("ssh-key-plan-add", keys=described(new), count=len(new)))
    _apply(actor, lambda old: public_keys.merged(old, [f"{each}{MARK}" for each in keys]))
    if lacks := missing():
        raise ConfigurationFailed(f"authorized_keys lacks {described(lacks)} afterwards.")
    notes = logins.require_accepted(shell, _users(shell), keys)
    if not new:
        return actor.result("ssh-key-unchanged", count=len(keys), notes=notes)
    return actor.result("ssh-key-added", count=len(new), notes=notes, undo={"key": "\n".join(new)})


@operation(
    "ssh-key remove",
    risk=Risk.DESTRUCTIVE,
    heading=lambda _: [Text("ssh-key-for-all")],
    inverse="add_ssh_key",
)
def remove_ssh_key(shell: Shell, key: KeyOrName) -> Steps:
    """Withdraw an SSH key that `ssh-key add` has authorized.

    The selected machines lose it now, and all others with their next playbook run.
    """
    key = public_keys.normalised(key) if key in public_keys.REFUSED else key
    names = {fingerprint(line) or line for line in key.splitlines()}

    def is_meant(line: str) -> bool:
        return bool(names & {fingerprint(line), comment(line.removesuffix(MARK))})

    lines = _authorized(shell)
    meant = {fingerprint(line) for line in lines if is_meant(line)}
    found = [line for line in lines if fingerprint(line) in meant]
    if others := [line for line in found if not line.endswith(MARK)]:
        raise refusal("ssh-key-foreign", keys=described(others[:1]), machine=shell.machine.name)
    found = public_keys.merged([], [line.removesuffix(MARK) for line in found])
    actor = yield Change(Text("ssh-key-plan-remove", keys=described(found), count=len(found)))
    _apply(actor, lambda old: [line for line in old if not is_meant(line)])
    if left := [line for line in _authorized(shell) if is_meant(line)]:
        raise ConfigurationFailed(f"authorized_keys still has {described(left[:1])} afterwards.")
    given = [line for line in key.splitlines() if fingerprint(line)]
    logins.require_refused(shell, _users(shell), public_keys.merged(found, given))
    if not found:
        return actor.result("ssh-key-absent")
    return actor.result("ssh-key-removed", count=len(found), undo={"key": "\n".join(found)})


def _users(shell: Shell) -> list[str]:
    return ["root", *shell.run(["sh", "-c", _ADMIN]).stdout.split()[:1]]


def _authorized(shell: Shell) -> list[str]:
    return [line for line in shell.output(["sh", "-c", _LOOK]).splitlines() if fingerprint(line)]


def _apply(actor: MachineActor, change: Callable[[list[str]], list[str]]) -> None:
    from fleet.machines import owner_keys  # noqa: PLC0415 - slow

    owner_keys.update(actor.run.settings, change)
    actor.apply("keys")
