"""The cluster's watch, one round at a time."""

import asyncio
from collections.abc import Iterator
from contextlib import contextmanager

from fleet.base.finding import Finding
from fleet.health.stored import watches
from fleet.home.settings import Settings
from fleet.machines.registry.database import Registry
from monitor.cluster_watch import ClusterWatch, Observer
from tests.support.waiting import wait_for


class Rounds:
    def __init__(self, settings: Settings, registry: Registry, runner: asyncio.Runner) -> None:
        self._registry, self._runner = registry, runner
        self._watch, self.observer = ClusterWatch(settings, registry), Observer(settings, registry)

    def look(self) -> tuple[Finding, ...]:
        """Run one round, and return its findings, also those that are not due."""
        self._watch.record(self._runner.run(self.observer.view()))
        with self._registry.read() as session:
            [watch] = watches.listing(session)
        return watch.findings

    def wait_for(self, subject: str, text: str) -> Finding:
        """The finding about this subject, once it has this text."""
        found = list[Finding]()

        def has_text() -> bool:
            found[:] = [e for e in self.look() if e.subject == subject and text in e.text]
            return bool(found)

        wait_for(f"{text!r} about {subject!r}", has_text)
        return found[0]

    def wait_until_gone(self, subject: str) -> None:
        wait_for(
            f"no finding for {subject!r}", lambda: all(e.subject != subject for e in self.look())
        )


@contextmanager
def watching(settings: Settings, registry: Registry) -> Iterator[Rounds]:
    with asyncio.Runner() as runner:
        rounds = Rounds(settings, registry, runner)
        try:
            yield rounds
        finally:
            runner.run(rounds.observer.close())
