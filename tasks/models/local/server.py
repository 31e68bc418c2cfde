"""Start, probe and stop one local llama-server process."""

import json
import os
import re
import secrets
import subprocess
import sys
import threading
import time
from collections import deque
from collections.abc import Sequence
from contextlib import closing, suppress
from http import HTTPStatus
from http.client import HTTPConnection, HTTPException
from pathlib import Path
from urllib.parse import urlsplit

import psutil

from fleet.base.processes.marked import end_child
from fleet.models.description import Model
from standalone.base.failure_output import cause_in
from tasks.base.commands import environment
from tasks.models.gguf_header import CHECKPOINTS, SLOTS
from tasks.models.llama_cpp import build_cache

# The agent names each request's slot. llama.cpp then uses its cache in memory only if the slot is
# neither empty nor dissimilar.
CACHE_OPTIONS = ("--cache-ram", "256", "--no-cache-idle-slots", "--slot-prompt-similarity", "1e-4")
# llama.cpp ends an abandoned request only between batches; the default of 2,048 tokens takes a CPU
# minutes. An image encoder needs large batches.
BATCH_OPTIONS = ("--batch-size", "64")
_KEPT_PREFIXES = 4
# Short, since the server has nothing to save, and open requests would keep it alive.
_GRACE_SECONDS = 1.0
_ASK_SECONDS = 2.0
_STAND_IN_IDLE_SECONDS, _IDLE_SECONDS = 15, 600
_AMPLE_MEMORY = 2 << 30
_SLEEP_CHECK_SECONDS, _UNCHANGED_CHECK_SECONDS = 1.0, 10.0
_BUSY = re.compile(r"^llamacpp:requests_(?:processing|deferred) [^0\s]", re.MULTILINE)
# Makes the kernel end the server if its parent is killed.
_WITH_PARENT = (
    "import ctypes, os, sys; ctypes.CDLL(None).prctl(1, 9); os.execv(sys.argv[1], sys.argv[1:])"
)


def idle_timeout(model: Model, *, is_stand_in: bool, available: int) -> int:
    """Seconds without a request until a model is unloaded; 0 for never. Pure.

    `available` is the host's memory without this model. Unloading also drops the prompt cache,
    which takes a larger model much longer to rebuild than its weights take to load.
    """
    if is_stand_in or model.only_sees:
        return _STAND_IN_IDLE_SECONDS
    return _IDLE_SECONDS if available - model.memory < _AMPLE_MEMORY else 0


def server_command(
    model: Model, engine: Sequence[str], file: Path, port: int, idle_seconds: int = 0
) -> list[str]:
    """Build llama-server's command line: loopback only, context shared by all slots. Pure."""
    return [
        *engine,
        *("--host", "127.0.0.1", "--port", str(port)),
        *("--model", str(file), "--alias", model.name, "--ctx-size", str(model.context)),
        *(("--mmproj", str(file.with_stem(model.projector.sha256))) if model.projector else ()),
        *(() if model.projector else BATCH_OPTIONS),
        *("--parallel", str(SLOTS), "--kv-unified", *CACHE_OPTIONS),
        # The model is in memory only once, without a trial before, with few copies of its state.
        *("--load-mode", "none", "--fit", "off", "--ctx-checkpoints", str(CHECKPOINTS)),
        # Browsers and other users of this host can reach loopback. So: no page, no answers to
        # scripts of other sites, no view of other people's prompts.
        *("--jinja", "--metrics", "--no-slots", "--no-ui", "--cors-origins", "localhost"),
        # Reasoning before each answer would take too long on a small CPU.
        *("--offline", "--reasoning", "off"),
        *(("--sleep-idle-seconds", str(idle_seconds)) if idle_seconds else ()),
    ]


def prefix_options(folder: Path) -> list[str]:
    """Prepare a folder for a model's saved prompt prefixes; return llama-server's options for it.

    Only the newest prefixes are kept, because the others belong to earlier releases.
    """
    try:
        folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        by_age = sorted(folder.iterdir(), key=lambda file: file.stat().st_mtime)
        for old in by_age[:-_KEPT_PREFIXES]:
            old.unlink()
    except OSError:  # a read-only cache
        return []
    return ["--slot-save-path", str(folder)]


class ModelServer:
    """A model server process. Start it from the main thread: it dies with its parent thread."""

    def __init__(self, command: Sequence[str], model: Model) -> None:
        self.model = model
        self.began = time.monotonic()
        self.url: str | None = None
        self._memory: bytes | None = None
        self._sleeps = "--sleep-idle-seconds" in command
        self._sleeping, self._checked = False, 0.0
        # New for each server, so that no other program on this port ever learns a valid key.
        self.key = secrets.token_urlsafe(32)
        self.process = subprocess.Popen(
            [sys.executable, "-I", "-S", "-c", _WITH_PARENT, *command],
            stdin=subprocess.DEVNULL,
            stderr=subprocess.PIPE,
            cwd="/",
            # The key is in the environment, because every user can read command lines.
            env=environment() | build_cache.RUN_ENVIRONMENT | {"LLAMA_API_KEY": self.key},
        )
        self._output = deque[bytes](maxlen=20)
        self._reader = threading.Thread(target=self._pass_output_on, daemon=True)
        self._reader.start()

    def cause(self) -> str:
        """Why the server has exited, by its last output."""
        self._reader.join(_GRACE_SECONDS)
        return cause_in(b"".join(self._output).decode(errors="replace"))

    def _pass_output_on(self) -> None:
        assert self.process.stderr is not None  # noqa: S101 - a pipe was asked for
        with self.process.stderr as lines:
            for line in lines:
                self._output.append(line)
                with suppress(OSError):  # a full disk must not block the server
                    os.write(2, line)

    @property
    def age(self) -> float:
        """Seconds since the server started."""
        return time.monotonic() - self.began

    def is_ready(self) -> bool:
        """Whether the model is loaded; `url` is set from then on."""
        if self.url is None:
            url = _listens_at(self.process.pid)
            if url and self._ask(f"{url}/health") is not None:
                self.url = url
        return self.url is not None

    def is_idle(self) -> bool:
        """Whether no request is running or waiting."""
        said = self._ask(f"{self.url}/metrics")
        return said is None or _BUSY.search(said) is None

    def is_sleeping(self) -> bool:
        """Whether the model is unloaded until the next request. Asking does not wake it."""
        age, memory = time.monotonic() - self._checked, None
        if not self._sleeps or age < _SLEEP_CHECK_SECONDS:
            return self._sleeping
        # Loading or unloading the model changes its memory, which is cheaper to look at.
        with suppress(OSError):
            memory = Path(f"/proc/{self.process.pid}/statm").read_bytes()
        if memory != self._memory or age >= _UNCHANGED_CHECK_SECONDS:
            if properties := self._ask(f"{self.url}/props"):
                self._sleeping = json.loads(properties).get("is_sleeping") is True
                self._memory = memory
            self._checked = time.monotonic()
        return self._sleeping

    def end(self) -> None:
        """Stop the server, even during a request."""
        end_child(self.process, grace=_GRACE_SECONDS)

    def _ask(self, url: str) -> str | None:
        # This runs often, and httpx takes several times the CPU time.
        parts = urlsplit(url)
        with (
            suppress(OSError, HTTPException),
            closing(HTTPConnection(parts.netloc, timeout=_ASK_SECONDS)) as connection,
        ):
            connection.request("GET", parts.path, headers={"Authorization": f"Bearer {self.key}"})
            with connection.getresponse() as answer:
                if answer.status == HTTPStatus.OK:
                    return answer.read().decode(errors="replace")
        return None


def _listens_at(pid: int) -> str | None:
    """Return the URL that this server process listens on; None if it is not listening yet."""
    with suppress(psutil.NoSuchProcess):
        for held in psutil.Process(pid).net_connections("tcp4"):
            if held.status == psutil.CONN_LISTEN:
                return f"http://{held.laddr.ip}:{held.laddr.port}"
    return None
