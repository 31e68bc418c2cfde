"""A running Muster of any version, used only from outside, as its owner would."""

import json
import os
import subprocess
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from uuid import uuid4

import httpx
import psutil
from playwright.sync_api import Page

from bench.plane import free_port, running_up, wait_for
from fleet.home.local_keys import read_key
from fleet.home.settings import Settings, load_settings
from standalone.base.polling import attempts
from tests.runner.programs import restic_folder
from tests.support.browser import browser_page
from tests.support.mission_control import sign_in

TIMEOUT_SECONDS = 1800
_IDLE_SECONDS, _MOST_IDLE_SHARE = 20.0, 0.1
_SHOWS = "text => new RegExp(text, 'i').test(document.querySelector('main')?.innerText ?? '')"


@dataclass(frozen=True)
class Muster:
    """A running Muster. `folder` holds its home and the benchmark's input files.

    The methods for the command line, API, chat and page each return the answer's text.
    """

    launcher: Path
    folder: Path
    settings: Settings
    environment: dict[str, str]
    http: httpx.Client
    browser: Page

    def command(self, *words: str) -> str:
        done = subprocess.run(
            [self.launcher, *words],
            env=self.environment,
            cwd=self.folder,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            timeout=TIMEOUT_SECONDS,
            check=False,
        )
        return done.stdout + done.stderr

    def api(self, path: str) -> str:
        return self.http.get(path).raise_for_status().text

    def chat(self, sentence: str) -> str:
        return self.post("/api/chat", text=sentence, conversation=uuid4().hex)["text"]

    def page(self, view: str, shows: str) -> str:
        """Load a view from a blank tab, wait until its data is shown, and return its text."""
        self.browser.goto(f"{self.settings.agent_url}/#/{view}", wait_until="commit")
        try:
            self.browser.wait_for_function(_SHOWS, arg=shows, polling=100)
            self.browser.wait_for_selector("main .loading", state="detached")
            return self.browser.inner_text("main")
        finally:
            self.browser.goto("about:blank")  # an open page keeps polling

    def post(self, path: str, **body: Any) -> Any:
        return json.loads(self.http.post(path, json=body).raise_for_status().text or "null")


@contextmanager
def running(checkout: Path) -> Iterator[Muster]:
    """Run `up` in an empty home, with the agent and its embedding model but no language model."""
    with tempfile.TemporaryDirectory(prefix="muster-bench-") as name:
        folder = Path(name)
        for each in ("site", "store/Apps"):
            (folder / each).mkdir(parents=True)
        values: dict[str, Any] = {"home": folder / "home", "site": folder / "site"}
        values |= {f"{each}_port": free_port() for each in ("api", "prefect", "agent")}
        values |= {"local_expert": False, "health_every": 0, "app_store": str(folder / "store")}
        settings = load_settings(**values)
        environment = os.environ | {f"MUSTER_{k.upper()}": str(v) for k, v in values.items()}
        environment["PATH"] = f"{restic_folder(settings)}{os.pathsep}{environment['PATH']}"
        launcher, output = checkout / "muster", folder / "up.out"

        def has_started() -> bool:
            if up.poll() is not None:
                raise RuntimeError(output.read_text(errors="replace")[-4000:])
            return b"Everything runs" in output.read_bytes()

        with running_up([str(launcher), "up"], environment, output) as up:
            wait_for("`up`", has_started, TIMEOUT_SECONDS)
            key = read_key(settings.chat_key_file)
            headers = {"Authorization": f"Bearer {key}", "Accept": "application/json"}
            client = httpx.Client(
                base_url=settings.agent_url, headers=headers, timeout=600, trust_env=False
            )
            with client as http, browser_page() as browser:
                browser.set_default_timeout(120_000)
                sign_in(browser, settings)
                browser.goto("about:blank")
                yield Muster(launcher, folder, settings, environment, http, browser)


def cpu_seconds() -> float:
    """The CPU time of all that this process has started: Muster, its commands and the browser."""
    own = psutil.Process()
    total = sum(own.cpu_times()[2:4])
    for each in own.children(recursive=True):
        with suppress(psutil.Error, OSError):
            # Linux's clock of a process counts nanoseconds, where /proc has hundredths of seconds.
            total += time.clock_gettime(~each.pid << 3 | 2) + sum(each.cpu_times()[2:4])
    return total


def idle_share() -> float:
    """Wait until Muster has digested new data; return the share of a core that it then uses."""
    for _ in attempts(TIMEOUT_SECONDS):
        before = cpu_seconds()
        time.sleep(_IDLE_SECONDS)
        if (share := (cpu_seconds() - before) / _IDLE_SECONDS) < _MOST_IDLE_SHARE:
            return share
    raise RuntimeError("Muster does not become idle.")
