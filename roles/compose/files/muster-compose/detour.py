"""Lead the name to another port for as long as the guessed one speaks no HTTP."""

import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from threading import Thread
from typing import Any, NamedTuple

import front

# As in fleet/applications/compose/release.py. A request to these would at best end up in their
# logs.
_OTHER_PORTS = {1883, 2222, 3306, 5432, 5672, 6379, 6881, 8883, 11211, 22000, 25565, 27017, 51413}
_FIRST_USER_PORT = 1024
_MOST_PORTS = 16
# A program opens its ports one after the other.
_GRACE_SECONDS = 20
_GUESS_SECONDS, _OTHER_SECONDS = 30, 5
_SEARCH_SECONDS, _REST_SECONDS = 10, 30


class Target(NamedTuple):
    service: str
    port: int
    host: str = ""
    is_setup: bool = False


def candidates(release: Any) -> list[Target]:
    """The ports that the name may lead to instead of the guess, the best first. Pure.

    A port that is published on loopback stays out, unless the whole application is closed.
    """
    (own, guess), services = release["web"], release["compose"]["services"]
    if "muster.web_port" in services[own].get("labels", {}):
        return []
    published = [
        (Target(name, int(port["target"])), port.get("host_ip", "").startswith(("127.", "::1")))
        for name, service in services.items()
        for port in service.get("ports", ())
        if port.get("protocol", "tcp") == "tcp"
    ]
    is_closed = release.get("closed") == "all"
    public = [each for each, is_private in published if is_closed or not is_private]
    found = [each for each in public if _may_be_web(each.port)]
    found.sort(key=lambda each: (each.service != own, each.port not in front.WEB_PORTS))
    if setup := release.get("setup_port"):
        wizard = Target(own, setup)
        if wizard in public or (wizard, True) not in published:
            found = [wizard._replace(is_setup=True), *(each for each in found if each != wizard)]
    return [each for each in dict.fromkeys(found) if each[:2] != (own, guess)][:_MOST_PORTS]


def _may_be_web(port: int) -> bool:
    return port in front.WEB_PORTS or (port >= _FIRST_USER_PORT and port not in _OTHER_PORTS)


class Detour:
    """Once the guess has answered, it stays: another port must not hide its outage."""

    def __init__(self, name: str) -> None:
        self._name, self._searcher, self._is_settled = name, Thread(), False
        self._other: tuple[str, int] | None = None
        self._began: float | None = None
        self._guess_due = self._others_due = 0.0

    def choose(self, guess: Target, others: Sequence[Target]) -> Target:
        if self._is_settled or not others:
            return guess
        if not self._searcher.is_alive() and time.monotonic() >= self._guess_due:
            self._searcher = Thread(target=self._search, args=[guess, others], daemon=True)
            self._searcher.start()
            self._searcher.join(0.25)
        return next((each for each in others if each[:2] == self._other), guess)

    def _search(self, guess: Target, others: Sequence[Target]) -> None:
        self._began = time.monotonic() if self._began is None else self._began
        speaks_http = front.speaks_http(self._name, guess.host, guess.port, _GUESS_SECONDS)
        if speaks_http:
            self._is_settled, self._other = True, None
            return
        now, is_foreign = time.monotonic(), speaks_http is False
        # Only an open port notices these requests.
        self._guess_due = now + (_REST_SECONDS if is_foreign else 1)
        if now < self._others_due:
            return
        is_late = is_foreign or now - self._began >= _GRACE_SECONDS
        tried = [each for each in others if is_late or each.is_setup]
        with ThreadPoolExecutor(_MOST_PORTS) as pool:
            answers = pool.map(self._answers, tried)
            found = [each[:2] for each, answer in zip(tried, answers, strict=True) if answer]
        if found and self._other not in found:
            self._other = found[0]
        pause = _SEARCH_SECONDS if is_late else 0
        self._others_due = now + (_REST_SECONDS if found else pause)

    def _answers(self, target: Target) -> bool:
        return bool(front.speaks_http(self._name, target.host, target.port, _OTHER_SECONDS))
