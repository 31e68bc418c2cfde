#!/usr/bin/python3 -IS
"""Deregister the services and checks that the catalog has for this member, but its agent has not.

A service that ends without a leader stays in the catalog until the agent next syncs. If the agent
restarts before that, it forgets the service's token. Consul 1.8 then deregisters with the default
token, which may only read, so DNS would answer with the old address for ever. Releases with
hashicorp/consul#16097 use the agent's token, as this script does.
"""

import json
import time
from contextlib import closing, suppress
from http.client import OK, HTTPConnection, HTTPException
from pathlib import Path
from typing import Any

_SETTINGS = Path("/etc/consul.d/muster/settings.json")
_TIMEOUT_SECONDS, _RETRY_SECONDS = 30, 5
# The leader registers these, not the agent.
_LEADERS = {"ServiceID": "consul", "CheckID": "serfHealth"}


def prune(node: str, token: str, port: int = 8500) -> None:
    """Raises OSError or HTTPException until Consul has a leader and knows the token."""

    def request(method: str, path: str, body: str | None = None) -> Any:
        with closing(HTTPConnection("127.0.0.1", port, timeout=_TIMEOUT_SECONDS)) as connection:
            connection.request(method, f"/v1/{path}", body, {"X-Consul-Token": token})
            response = connection.getresponse()
            if response.status != OK:
                raise HTTPException(f"{path}: {response.status}")
            return json.load(response)

    def deregister(kind: str, listed: set[str], local: str) -> None:
        # The agent is asked after the catalog, so that a new service does not look stale.
        for stale in sorted(listed - request("GET", local).keys() - {_LEADERS[kind]}):
            request("PUT", "catalog/deregister", json.dumps({"Node": node, kind: stale}))
            print(f"Deregistered {kind} {stale}", flush=True)  # noqa: T201

    entry = request("GET", f"catalog/node/{node}") or {}
    deregister("ServiceID", set(entry.get("Services") or ()), "agent/services")
    checks = request("GET", f"health/node/{node}")
    deregister("CheckID", {each["CheckID"] for each in checks}, "agent/checks")


def main() -> None:
    settings = json.loads(_SETTINGS.read_text())
    while True:
        with suppress(OSError, HTTPException):
            return prune(settings["node_name"], settings["acl"]["tokens"]["agent"])
        time.sleep(_RETRY_SECONDS)


if __name__ == "__main__":
    main()
