"""The subject alternative names of members' certificates. Pure.

Each certificate has one name that no other has. The CA revokes it by excluding that name.
"""

from collections.abc import Collection, Iterable
from itertools import chain, count

from fleet.cluster import servers
from fleet.machines.records import Machine

DATACENTER = "muster"
# Names that only servers may show, and that everybody asks them for.
_OF_SERVERS = (f"server.{DATACENTER}.consul", "server.global.nomad")
_OF_ALL = ("client.global.nomad", "localhost", "127.0.0.1")


def of(machine: Machine, rebuild: int = 0, revoked: Collection[str] = ()) -> tuple[str, ...]:
    """A machine with the name of a revoked one is identified by its id."""
    candidates = chain(own([machine.name]), (f"{machine.id}-{n}" for n in count(1)))
    name = next(x for x in candidates if not any(_is_within(x, each) for each in revoked))
    if not servers.is_server(machine):
        return (name, *_OF_ALL)
    # roles/consul/files/check_replaced.py reads these.
    notices = [f"rebuild-{rebuild}"] if rebuild else []
    notices += [f"{x}.revoked" for x in sorted(revoked)]
    return (*_OF_SERVERS, name, *_OF_ALL, *(f"{each}.{DATACENTER}" for each in notices))


def own(names: Iterable[str]) -> list[str]:
    """Those that can be excluded alone. Excluding a machine called `nomad` would revoke all."""
    return [
        name
        for name in names
        if not _is_within(name, DATACENTER)
        and not any(_is_within(shared, name) for shared in (*_OF_SERVERS, *_OF_ALL))
    ]


def _is_within(name: str, domain: str) -> bool:
    return f".{name}".lower().endswith(f".{domain}".lower())
