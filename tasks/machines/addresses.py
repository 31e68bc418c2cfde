"""Call the functions of on_machine.py on many machines at once."""

import asyncio
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager

from pydantic import ValidationError

from clients.ssh import client as ssh
from fleet.cluster.readdressing import Edit, Seen
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from standalone.base import progress
from standalone.base.errors import MusterError
from standalone.base.product import PRODUCT
from tasks.base.retry import Log

_AT_ONCE = 16


def look(settings: Settings, machines: Sequence[Machine], log: Log) -> dict[str, Seen]:
    """What each machine that answers is configured with, by name."""
    seen = dict[str, Seen]()
    for name, answer in _call(settings, [(each, "look()") for each in machines]).items():
        if isinstance(answer, MusterError):
            log.info("%s", answer.detail)
            continue
        try:  # a login script may print first
            seen[name] = Seen.model_validate_json(answer.rstrip().rpartition(b"\n")[2])
        except ValidationError:
            log.warning("%s sent an invalid report of its addresses.", name)
    return seen


@contextmanager
def rewritten(
    settings: Settings, machines: Sequence[Machine], edits: Mapping[str, Edit]
) -> Iterator[None]:
    """Apply the edits. Agents start again only on leaving, so none passes on an old address."""
    calls = [(each, f"rewrite(**{edits[each.name].model_dump()!r})") for each in machines]
    try:
        _raise_first(_call(settings, calls))
        yield
    finally:  # safe after a failure: the old and the new list of peers have the same voters
        started = _call(settings, [(e, "start()") for e in machines if edits[e.name].restarts])
    _raise_first(started)


def _raise_first(answers: Mapping[str, bytes | MusterError]) -> None:
    for answer in answers.values():
        if isinstance(answer, MusterError):
            raise answer


def _call(
    settings: Settings, calls: Sequence[tuple[Machine, str]]
) -> dict[str, bytes | MusterError]:
    source = (PRODUCT / "standalone/member/addresses.py").read_text("utf-8")
    slots = asyncio.Semaphore(_AT_ONCE)

    async def one(machine: Machine, call: str) -> tuple[str, bytes | MusterError]:
        script = f"{source}\nprint(json.dumps({call}))\n".encode()
        async with slots:
            progress.report()
            try:
                return machine.name, await ssh.run(settings, machine, "python3 -I -", script)
            except MusterError as error:
                return machine.name, error

    async def together() -> dict[str, bytes | MusterError]:
        return dict(await asyncio.gather(*(one(*each) for each in calls)))

    return asyncio.run(together())
