"""Facts about who may log in to a machine: its accounts, and their SSH keys."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Annotated, Literal

from catalogue.fact import Code, Rows, fact, some
from catalogue.machines.probes import probe
from catalogue.machines.ssh_keys import MARK
from catalogue.machines.users import BEGIN_KEYS, END_KEYS, NAME
from catalogue.panel import Button, Panel
from catalogue.parameters import Arg
from clients.ssh.shell import Shell
from fleet.base.messages import Text
from fleet.machines.public_keys import comment, fingerprint


@dataclass(frozen=True)
class User:
    """`reserved`: it is root, the admin user or Muster's login, which operations do not change."""

    user: str
    uid: int
    home: str
    sudo: bool
    keys: int
    reserved: bool


@fact(
    User,
    tool="list_accounts",
    next_steps=lambda rows, values: [] if rows else [("add_user", {"user": values["user"]})],
    panel=Panel(
        "users",
        every=30,
        tools=["add_user"],
        buttons=[
            Button(tool, {"user": "user"}, lambda row: not row.reserved)
            for tool in ("add_user", "remove_user")
        ],
        main=["user", "sudo", "keys"],
    ),
)
def accounts(
    shell: Shell, user: Annotated[str, Arg("Only this account.", "anna", NAME)] = ""
) -> Rows:
    """Root and the local accounts of people."""
    rows = [
        User(
            each["name"],
            each["uid"],
            each["home"],
            sudo=each["sudo"],
            keys=len([*keys_in(each["name"], each["lines"])]),
            reserved=each["is_admin"] or each["name"] == shell.machine.ssh_user,
        )
        for each in probe(shell, "accounts")
    ]
    if user:
        own = [row for row in rows if row.user.lower() == user.lower()]
        return Rows(
            own, lambda name, _: Text("accounts-one", machine=name, user=user, count=len(own))
        )
    return Rows(rows, _accounts_summary)


def _accounts_summary(machine: str, rows: Sequence[User]) -> Text:
    return Text("accounts-summary", machine=machine, names=some([each.user for each in rows]))


@dataclass(frozen=True)
class AuthorizedKey:
    """`origin` is "owner" for a key from `ssh-key add`, and "account" for one from `user add`."""

    user: str
    comment: str
    fingerprint: Code
    origin: Literal["owner", "account", "other"]


@fact(
    AuthorizedKey,
    tool="list_ssh_keys",
    panel=Panel(
        "users",
        every=30,
        tools=["add_ssh_key"],
        buttons=[
            Button("remove_ssh_key", {"key": "fingerprint"}, lambda row: row.origin == "owner"),
            Button(
                "remove_user_key",
                {"user": "user", "key": "fingerprint"},
                lambda row: row.origin == "account",
            ),
        ],
        main=["user", "comment"],
    ),
)
def keys(shell: Shell) -> Rows:
    """The SSH keys that may log in, with their fingerprints."""
    found = probe(shell, "accounts")
    return Rows([key for x in found for key in keys_in(x["name"], x["lines"])], _keys_summary)


def keys_in(user: str, lines: Sequence[str]) -> Iterator[AuthorizedKey]:
    """Parse an authorized_keys file. Pure."""
    is_inside = False
    for line in lines:
        is_inside = line == BEGIN_KEYS or (is_inside and line != END_KEYS)
        if found := fingerprint(line):
            is_added = is_inside and re.fullmatch(NAME, user)
            origin = "account" if is_added else "owner" if line.endswith(MARK) else "other"
            yield AuthorizedKey(user, comment(line.removesuffix(MARK)), found, origin)


def _keys_summary(machine: str, rows: Sequence[AuthorizedKey]) -> Text:
    count, names = len({each.fingerprint for each in rows}), some([each.user for each in rows])
    return Text("keys-summary", machine=machine, count=count, names=names)
