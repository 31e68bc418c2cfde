"""A real Radicale on loopback, and an invented family's calendar around a change of the clocks."""

import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from itertools import count
from pathlib import Path
from zoneinfo import ZoneInfo

import httpx
import psutil

from tests.conftest import free_port
from tests.support.waiting import wait_for

USER, PASSWORD = "family", "Tr0mbone-lantern"
BERLIN = ZoneInfo("Europe/Berlin")
_NEW_CALENDAR = """<c:mkcalendar xmlns:d="DAV:" xmlns:c="urn:ietf:params:xml:ns:caldav">
<d:set><d:prop><d:displayname>{name}</d:displayname></d:prop></d:set></c:mkcalendar>"""


def event(uid: str, title: str, *lines: str) -> str:
    head = ["BEGIN:VEVENT", f"UID:{uid}", "DTSTAMP:20270101T000000Z", f"SUMMARY:{title}"]
    return "\r\n".join([*head, *lines, "END:VEVENT"])


def calendar(*parts: str) -> str:
    return "\r\n".join(
        ["BEGIN:VCALENDAR", "VERSION:2.0", "PRODID:test", *parts, "END:VCALENDAR", ""]
    )


def at(name: str, day: date, clock: str) -> str:
    return f"{name};TZID=Europe/Berlin:{day:%Y%m%d}T{clock}00"


def after_the_change(days: int) -> date:
    """The day `days` after Berlin's first clock change that is at least two weeks ahead."""
    noon = datetime.combine(datetime.now(BERLIN).date(), time(12), BERLIN)
    noons = (noon + timedelta(days=ahead) for ahead in count(14))
    change = next(each for each in noons if each.dst() != (each - timedelta(days=1)).dst())
    return change.date() + timedelta(days=days)


def swimming() -> list[str]:
    """Mondays at 16:00. The first after the change moves to Tuesday, and the second is skipped."""
    first, moved, skipped = map(after_the_change, (-6, 1, 8))
    series = [at("DTSTART", first, "1600"), at("DTEND", first, "1700"), "RRULE:FREQ=WEEKLY"]
    tuesday = [at("DTSTART", after_the_change(2), "1730"), at("DTEND", after_the_change(2), "1830")]
    return [
        event("swimming", "Swimming", *series, at("EXDATE", skipped, "1600")),
        event("swimming", "Swimming", at("RECURRENCE-ID", moved, "1600"), *tuesday),
    ]


@dataclass(frozen=True)
class Radicale:
    url: str
    process: subprocess.Popen[bytes]

    def ask(self, method: str, path: str, body: str = "") -> None:
        url, auth = f"{self.url}/{USER}/{path}", (USER, PASSWORD)
        httpx.request(method, url, content=body, auth=auth, trust_env=False).raise_for_status()

    def create(self, name: str) -> str:
        self.ask("MKCALENDAR", f"{name.lower()}/", _NEW_CALENDAR.format(name=name))
        return f"{self.url}/{USER}/{name.lower()}/"

    def put(self, name: str, file: str, *events: str) -> None:
        self.ask("PUT", f"{name.lower()}/{file}.ics", calendar(*events))

    @contextmanager
    def hanging(self) -> Iterator[None]:
        """It accepts connections, and answers none."""
        self.process.send_signal(signal.SIGSTOP)
        try:
            yield
        finally:
            self.process.send_signal(signal.SIGCONT)

    def waiting_client(self) -> psutil.Process | None:
        """A child of this process that is connected to the server."""
        for child in psutil.Process().children():
            with suppress(psutil.Error):
                if any(httpx.URL(self.url).port in each.raddr for each in child.net_connections()):
                    return child
        return None

    def stop(self) -> None:
        self.process.kill()
        self.process.wait()


@contextmanager
def radicale(folder: Path) -> Iterator[Radicale]:
    folder.mkdir(parents=True, exist_ok=True)
    (users := folder / "users").write_text(f"{USER}:{PASSWORD}\n")
    address = f"127.0.0.1:{free_port()}"
    command = [sys.executable, "-m", "radicale", "--config", "", "--server-hosts", address]
    command += ["--auth-type", "htpasswd", "--auth-htpasswd-filename", str(users)]
    command += ["--auth-htpasswd-encryption", "plain", "--auth-delay", "0"]
    command += ["--storage-filesystem-folder", str(folder / "data"), "--logging-level", "warning"]
    with (folder / "log").open("wb") as log, subprocess.Popen(command, stderr=log) as process:
        server = Radicale(f"http://{address}", process)

        def answers() -> bool:
            assert process.poll() is None, (folder / "log").read_text()
            with suppress(httpx.TransportError):
                return bool(httpx.get(server.url, trust_env=False).status_code)
            return False

        try:
            wait_for("Radicale", answers)
            yield server
        finally:
            server.stop()
