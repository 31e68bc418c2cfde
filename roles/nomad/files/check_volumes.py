#!/usr/bin/python3
"""Usage: check_volumes.py MACHINE VOLUME...

Fails unless Consul confirms that none of these host volumes has moved to another machine. Nomad
starts only after that, so a machine that returns from the dead never offers an old copy to jobs.
"""

import http.client
import os
import sys
import time
from http import HTTPStatus

_KEY = "/v1/kv/muster-volumes/moved?raw"
_SECONDS = 30
_PAUSE_SECONDS = 2


def moved(port: int, seconds: float) -> list[str]:
    """The lines "MACHINE VOLUME" of all old copies. Exits if Consul's leader does not answer."""
    deadline = time.monotonic() + seconds
    while True:
        connection = http.client.HTTPConnection("127.0.0.1", port, timeout=10)
        try:
            token = {"X-Consul-Token": os.environ["CONSUL_HTTP_TOKEN"]}
            connection.request("GET", _KEY, headers=token)
            answer = connection.getresponse()
            text = answer.read().decode()
            if answer.status in {HTTPStatus.OK, HTTPStatus.NOT_FOUND}:
                return text.splitlines()
        except (OSError, http.client.HTTPException) as error:
            text = str(error)
        finally:
            connection.close()
        if time.monotonic() >= deadline:
            sys.exit(f"Error: cannot ask Consul whether this machine's volumes have moved: {text}")
        time.sleep(_PAUSE_SECONDS)


def main(machine: str, *volumes: str) -> None:
    lines = moved(8500, _SECONDS)
    if old := [name for name in volumes if f"{machine} {name}" in lines]:
        time.sleep(_PAUSE_SECONDS)  # stays below systemd's limit on restarts
        sys.exit(f"Error: {', '.join(old)} moved to another machine. Run: muster cluster create")


if __name__ == "__main__":
    main(*sys.argv[1:])
