"""A device that writes numbered records to the applications, through https://NAME.local."""

import itertools
import ssl
import time
from collections.abc import Iterable
from pathlib import Path
from threading import Event, Thread

import httpx

from fleet.base.host.namespaces import run_in_namespace
from tests.support.lan import LanStand
from tests.support.mdns import ask_mdns

APPLICATION = r"""
services:
  web:
    image: busybox
    restart: always
    ports: ["${PORT}:8080"]
    volumes: [data:/seeded]
    environment: {PASSWORD: "${PASSWORD}", EDITION: "${EDITION}"}
    command:
      - sh
      - -ec
      - |
        mkdir -p /tmp/cgi-bin; cd /tmp
        echo $$EDITION >index.html; echo $$PASSWORD | sha256sum >password
        touch /seeded/records; ln -sf /seeded/records
        echo '#!/bin/sh
        echo $$QUERY_STRING >>/seeded/records && printf "\r\nstored"' >cgi-bin/add
        chmod +x cgi-bin/add; exec httpd -f -p 8080
volumes:
  data:
"""
SHARED_FOLDER = "/srv/photos"
SHARING = APPLICATION.replace("[data:/seeded]", f"[data:/seeded, {SHARED_FOLDER}:/photos]")
# Its second container runs on a timer: it ends with 0, and Docker starts it again.
GALLERY_FILE = SHARING.replace(
    "services:\n",
    """services:
  tick:
    image: busybox
    init: true
    restart: always
    volumes: [data:/seeded]
    command: sh -c 'date >>/seeded/ticks; sleep 45'
""",
)
# Each record costs a TLS handshake and a process, so it hurries only while failures count.
_PAUSE_SECONDS, _WATCHED_PAUSE_SECONDS = 2.0, 0.5


class Client:
    """Writes to one application. Like a phone, it keeps an address until a request fails."""

    def __init__(self, stand: LanStand, ca: Path, name: str, written: Iterable[str] = ()) -> None:
        self._stand, self._host, self._address = stand, f"{name}.local", ""
        self._trust, self._stopped = ssl.create_default_context(cafile=ca), Event()
        self.acknowledged, self.failures = set(written), list[str]()
        self.is_watched = False
        writer = Thread(target=self._write)
        writer.start()
        stand.running.callback(writer.join)
        stand.running.callback(self._stopped.set)

    def addresses(self) -> set[str]:
        return ask_mdns(self._stand.netns, str(self._stand.subnet.gateway), self._host, seconds=2)

    def get(self, path: str) -> str:
        """Raises httpx.HTTPError."""
        if not (address := self._address or min(self.addresses(), default="")):
            raise httpx.ConnectError(f"nobody has the name {self._host}")

        def request() -> httpx.Response:
            with httpx.Client(verify=self._trust, trust_env=False, timeout=60) as client:
                named = {
                    "headers": {"Host": self._host},
                    "extensions": {"sni_hostname": self._host},
                }
                return client.get(f"https://{address}/{path}", **named)

        try:
            text = run_in_namespace(self._stand.netns, request).raise_for_status().text
        except httpx.HTTPError:
            self._address = ""
            raise
        self._address = address
        return text.strip()

    def _write(self) -> None:
        for record in map(str, itertools.count(max(map(int, self.acknowledged), default=0) + 1)):
            if self._stopped.wait(_WATCHED_PAUSE_SECONDS if self.is_watched else _PAUSE_SECONDS):
                return
            try:
                answer = self.get(f"cgi-bin/add?{record}")
            except httpx.HTTPError as error:
                answer = repr(error)
            if answer == "stored":
                self.acknowledged.add(record)
            else:
                self.failures.append(f"{time.strftime('%T')} {self._host}: {answer}")
