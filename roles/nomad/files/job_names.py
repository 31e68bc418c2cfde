"""Announce NAME.local for the services behind the ingress, while this machine's proxy is healthy,
and for the applications that run here.

It needs only this machine's Consul, so the names resolve while Muster is off. Of several ingress
machines, one holds a name; the others find it taken, and wait.
"""

import http.client
import json
import logging
import os
import re
import signal
import sys
import time
from collections.abc import Collection, Mapping, Sequence
from contextlib import closing, suppress
from pathlib import Path
from typing import Any

from mdns_names import Announcer  # pyrefly: ignore[missing-import] - the role copies it here

logger = logging.getLogger(__name__)

_EVERY_SECONDS = 3.0
_MAX_NAMES = 200
# As in nomad/ingress.nomad.j2.
_TAG = re.compile(r"ingress\.(?:host=([A-Za-z0-9][A-Za-z0-9.-]{0,252})|port=[1-9][0-9]{0,4})")
_NAME = re.compile(r"[a-z0-9][a-z0-9_-]{0,62}\.local")
_NO_ANSWER = (OSError, ValueError, http.client.HTTPException)


def names_of(services: Mapping[str, Sequence[str] | None], machines: Collection[str]) -> list[str]:
    """The names for these services with their tags. Pure.

    No job gets the name of Muster or of a member, which are free whenever those are off.
    """
    found = {
        name.lower()
        for service, tags in services.items()
        for match in filter(None, map(_TAG.fullmatch, tags or ()))
        for name in (f"{service}.local", match[1] or "")
    }
    reserved = (*machines, "muster", *(f"muster-{number}" for number in range(2, 10)))
    found -= {f"{name}.local".lower() for name in reserved}
    return sorted(filter(_NAME.fullmatch, found))[:_MAX_NAMES]


def _consul(path: str) -> Any:
    with closing(http.client.HTTPConnection("127.0.0.1", 8500, timeout=10)) as connection:
        connection.request("GET", f"/v1/{path}")
        return json.load(connection.getresponse())


def _proxy_address(last: str | None) -> str | None:
    """Where this machine's proxy listens, if it is healthy. It keeps serving without Consul."""
    try:
        proxies = _consul("agent/health/service/name/ingress") or ()
    except _NO_ANSWER:
        return last
    healthy = (each for each in proxies if each["AggregatedStatus"] == "passing")
    return next((each["Service"]["Address"] for each in healthy), None)


def _applications() -> dict[str, str]:
    """The address for each application's name, as its task has written it."""
    return {f"{x.stem}.local": x.read_text() for x in Path("/run/muster-compose").glob("*.address")}


def _report(conflicts: Mapping[str, str]) -> None:
    """Write the metrics that Muster's health check reads: see monitor/probe.sh."""
    if folder := os.environ.get("RUNTIME_DIRECTORY"):
        line = 'muster_name_conflict{{name="{}",address="{}"}} 1\n'
        with suppress(OSError):  # a full /run must not withdraw the names
            new = Path(folder, "conflicts.new")
            new.write_text("".join(line.format(*each) for each in conflicts.items()), "utf-8")
            new.replace(new.with_suffix(".prom"))


def _announce(address: str, proxy: str | None) -> None:
    """Hold the names until nothing is served at this address any more."""
    names: list[str] = []
    with closing(Announcer(address)) as announcer:
        while address in {proxy := _proxy_address(proxy), *(own := _applications()).values()}:
            with suppress(*_NO_ANSWER):
                machines = [node["Node"] for node in _consul("catalog/nodes?stale")]
                names = names_of(_consul("catalog/services?stale"), machines)
            announcer.hold([[name] for name in (*own, *(names if proxy == address else ()))])
            # Only applications count: ingress machines take the services' names from each other.
            _report({name: at for name, at in announcer.conflicts.items() if name in own})
            time.sleep(_EVERY_SECONDS)


def main() -> None:
    logging.basicConfig(level=logging.INFO, format="%(message)s")
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    while True:
        try:
            proxy = _proxy_address(None)
            if address := proxy or next(iter(_applications().values()), None):
                _announce(address, proxy)
        except OSError as error:
            logger.warning("cannot announce names: %s", error)
        _report({})
        time.sleep(_EVERY_SECONDS)


if __name__ == "__main__":
    main()
