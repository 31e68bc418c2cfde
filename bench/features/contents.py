"""Fills a running Muster with household data, using words drawn at random from a seed."""

import json
import random
import re
import subprocess
from contextlib import closing
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from functools import cache

import httpx

from bench.features.entrances import Muster
from clients.prefect.access import PrefectAuth
from fleet.backups.repository import repository_of
from fleet.machines.registry.database import open_registry
from standalone.base.product import PRODUCT
from tests.support.app_store import ALBUM, write_store
from tests.support.fake_home_assistant import TOKEN, FakeHomeAssistant
from tests.support.file_server import FileServer
from tests.support.sample_fleet import add_machine

_REPEATS = ("every day at {}", "on weekdays at {}", "every Sunday at {}", "in 9 days at {}")


@cache
def _vocabulary() -> list[str]:
    """Natural words with their repetitions, so that frequent ones are drawn more often."""
    return re.findall(r"\b[a-z]{5,12}\b", (PRODUCT / "bench/talk_dialogues.yaml").read_text())


@dataclass(frozen=True)
class Contents:
    """Each method adds the things with these `numbers`. The probes look for number 0."""

    muster: Muster
    chance: random.Random
    ics: FileServer
    assistant: FakeHomeAssistant

    def words(self, count: int) -> str:
        return " ".join(self.chance.choices(_vocabulary(), k=count))

    def machines(self, numbers: range) -> None:
        settings = self.muster.settings
        with closing(open_registry(settings.registry_url)) as registry, registry.write() as session:
            for number in numbers:
                add_machine(session, settings, f"pc-{number}", hours=1)

    def lists(self, numbers: range) -> None:
        for number in numbers:
            item = f"{self.words(1)} {number}" if number else "marmalade"
            name = ("shopping", "garden", "holiday")[number % 3]
            self.muster.post("/api/lists/items", items=item, list=name)

    def reminders(self, numbers: range) -> None:
        for number in numbers:
            when = _REPEATS[number % len(_REPEATS)].format(f"{6 + number % 16}:{10 + number % 50}")
            text = self.words(3) if number else "water the orchids"
            self.muster.post("/api/reminders", when=when, text=text)

    def memories(self, numbers: range) -> None:
        for number in numbers:
            text = f"The {self.words(2)} is {self.words(4)}." if number else "The kayak is yellow."
            self.muster.post("/api/memory", text=text)

    def calendar(self, numbers: range) -> None:
        """Add events spread over five years, most of them in the past.

        Every tenth event repeats.
        """
        lines = ["BEGIN:VCALENDAR", "VERSION:2.0", "PRODID:bench"]
        for number in range(numbers.stop):
            days = self.chance.randrange(-1460, 365) if number else 1
            day = datetime.now(UTC) + timedelta(days=days)
            lines += ["BEGIN:VEVENT", f"UID:{number}", "DURATION:PT1H"]
            lines += [f"DTSTART;TZID=Europe/Berlin:{day:%Y%m%d}T{10 + number % 9}0000"]
            lines += [f"SUMMARY:{self.words(3) if number else 'Orthodontist'}"]
            if number % 10 == 1:
                lines += [f"RRULE:FREQ={self.chance.choice(('WEEKLY;COUNT=30', 'YEARLY'))}"]
            lines += ["END:VEVENT"]
        self.ics.content = "\r\n".join([*lines, "END:VCALENDAR"]).encode()
        self.muster.post("/api/calendars", name="family", url=self.ics.url)

    def letters(self, numbers: range) -> None:
        for number in numbers:
            amounts = (f"£{self.chance.randrange(10, 900)}.50" for _ in range(20))
            lines = [f"The {self.words(7)} costs {amount}." for amount in amounts]
            lines += [] if number else ["The chimney inspection costs £61.20."]
            name = f"{self.words(1)}-{number}.txt" if number else "chimney.txt"
            file = {"file": (name, "\n".join(lines).encode())}
            self.muster.http.post("/api/drawer", files=file).raise_for_status()

    def house(self, numbers: range) -> None:
        self.assistant.lights += [f"{self.words(2)} {number}" for number in numbers]
        self.muster.post("/api/house", url=self.assistant.url, token=TOKEN)

    def manual(self, _numbers: range) -> None:
        """Add nothing: the manual has a fixed size."""

    def store(self, numbers: range) -> None:
        applications = {}
        for number in numbers:
            name = f"{self.words(1)}-{number}" if number else "aardvark"
            text = ALBUM.replace("name: album", f"name: {name}").replace("Family Album", name)
            applications[name] = text.replace("Keeps your photos at home", self.words(8))
        write_store(self.muster.folder / "store", applications)

    def runs(self, numbers: range) -> None:
        settings = self.muster.settings
        url, auth = f"{settings.prefect_url}/api", PrefectAuth(settings)
        with httpx.Client(base_url=url, auth=auth, timeout=600, trust_env=False) as prefect:
            found = prefect.get("/deployments/name/run-playbook/run-playbook").json()
            run = {"flow_id": found["flow_id"], "deployment_id": found["id"]}
            for number in numbers:
                own = {"name": f"playbook-{number}", "state": {"type": "COMPLETED"}}
                prefect.post("/flow_runs/", json=run | own).raise_for_status()

    def backups(self, numbers: range) -> None:
        """Make the first backup with Muster, and backdated copies with restic, which is quicker."""
        muster, copy = self.muster, self.muster.folder / "backed-up"
        if not numbers.start:
            muster.command("backup", "setup", str(muster.folder / "repository"), "--yes")
        repository = repository_of(muster.settings)
        login = {"RESTIC_REPOSITORY": repository.address, "RESTIC_PASSWORD": repository.password}

        def restic(*words: str) -> bytes:
            environment = muster.environment | login
            return subprocess.check_output(["restic", *words], env=environment, cwd=copy)

        copy.mkdir(exist_ok=True)
        newest = json.loads(restic("snapshots", "--json"))[-1]
        restic("restore", newest["id"], "--target=.")
        tags, names = ",".join(newest["tags"]), [each.name for each in copy.iterdir()]
        for number in filter(None, numbers):
            at = datetime.now(UTC) - timedelta(days=number)
            restic("backup", "--quiet", f"--tag={tags}", f"--time={at:%F %T}", *names)
