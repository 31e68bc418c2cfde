"""Try keys and sudo on a machine, as their owner would. The checks raise ConfigurationFailed."""

from collections.abc import Sequence

from catalogue.machines.probes import probe
from clients.ssh.shell import Shell
from fleet.machines.public_keys import described
from standalone.base.errors import ConfigurationFailed
from standalone.base.remote_text import sanitize


def require_accepted(shell: Shell, users: Sequence[str], keys: Sequence[str]) -> dict[str, str]:
    """Check that each key logs in as one of the users. Returns the result's notes."""
    notes = dict[str, str]()
    for key in keys:
        reasons = _refusals(shell, users, key)
        refused = sanitize("; ".join(f"{u} ({why})" for u, why in reasons.items() if why), 400)
        if all(reasons.values()):
            raise ConfigurationFailed(
                f"The key {described([key])} is stored, but cannot log in as {refused}.",
                remedy=f"Correct that on {shell.machine.name}, then retry.",
            )
        if refused:
            notes["key-refused"] = refused
        if "" not in reasons.values():
            notes["key-untested"] = ""
    return notes


def require_refused(shell: Shell, users: Sequence[str], keys: Sequence[str]) -> None:
    """Check that none of the keys logs in."""
    for key in keys:
        if still := [user for user, why in _refusals(shell, users, key).items() if why == ""]:
            raise ConfigurationFailed(
                f"The key {described([key])} still logs in as {sanitize(', '.join(still))}.",
                remedy=f"Remove it from sshd's other sources of keys on {shell.machine.name}, "
                "such as ~/.ssh/authorized_keys2.",
            )


def require_sudo(shell: Shell, user: str) -> None:
    """Check that the user becomes root without a password."""
    sudo = ["env", "LC_ALL=C", "sudo", "--non-interactive", "--reset-timestamp", "true"]
    done = shell.run(["/sbin/runuser", "--user", user, "--", *sudo])
    if done.exit_code and "must have a tty" not in done.stderr:  # a person has one
        raise ConfigurationFailed(
            f"{user} has a rule for sudo, but sudo does not work. {done.failure}",
            remedy=f"Look for a later rule in /etc/sudoers.d on {shell.machine.name}, then retry.",
        )


def _refusals(shell: Shell, users: Sequence[str], key: str) -> dict[str, str | None]:
    """By user: why the key is refused, empty if it is accepted, or None if that is unknown."""
    return probe(shell, "logins", " ".join(key.split()[:2]), *users)
