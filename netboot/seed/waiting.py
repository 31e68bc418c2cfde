"""The waiting system: an archive without secrets that makes Debian's installer report and wait."""

from dataclasses import dataclass
from datetime import datetime
from urllib.parse import urlsplit

from fleet.machines.registry.waiting import ASK_EVERY
from netboot.seed.cpio import CpioFile
from netboot.seed.overlay import HOME, LANGUAGE_HOOK
from netboot.seed.rendering import render

WAITING_PATH = "/boot/waiting"
_RETRY_SECONDS = 30
_PORTS = {"http": 80, "https": 443}


@dataclass(frozen=True)
class WaitingValues:
    """Where a waiting PC finds Muster: at `url`, or after a change of address as `host_name`.

    With `ca_certificate` (PEM), the PC trusts no other CA.
    """

    url: str
    host_name: str
    ca_certificate: str | None
    made_at: datetime


def waiting_files(values: WaitingValues, root: str = "") -> list[CpioFile]:
    """The files that the waiting system adds to the installer's initrd."""
    url, ca = urlsplit(values.url), values.ca_certificate
    script = render(
        "wait.sh",
        root=root,
        scheme=url.scheme,
        host=url.hostname,
        port=url.port or _PORTS[url.scheme],
        prefix=url.path,
        host_name=values.host_name,
        has_ca=ca is not None,
        made_at=values.made_at,
        waiting_path=WAITING_PATH,
        ask_every=ASK_EVERY.seconds,
        retry_every=_RETRY_SECONDS,
    )
    return [
        # Before the installer starts its log, because only the seed names the log server.
        CpioFile("/usr/lib/debian-installer-startup.d/S05muster", script.encode(), 0o755),
        # The installer lists its start scripts before the seed brings this one.
        CpioFile(LANGUAGE_HOOK, b"#!/bin/sh\n", 0o755),
        *(
            CpioFile(f"{HOME}/{name}", render(name, root=root).encode(), 0o700)
            for name in ("disks.sh", "facts.sh")
        ),
        *([CpioFile(f"{HOME}/ca.pem", ca.encode())] if ca else []),
    ]
