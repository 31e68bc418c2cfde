"""Runs a speech model in a child process, to isolate the agent from native crashes."""

import asyncio
import logging
import os
import signal
import subprocess
import sys
import threading
from collections.abc import Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from multiprocessing.connection import Connection, Pipe
from pathlib import Path
from typing import Any

from agent_app.speech.errors import SpeechUnavailable
from agent_app.speech.worker import Message, receive, send

logger = logging.getLogger(__name__)

_TIMEOUT_SECONDS = 600
_EXIT_SECONDS = 2
_ATTEMPTS = 2
_PRODUCT = Path(__file__).parents[2]
# Spinning threads would take the cores from the next stage of the pipeline.
_THREADING = {"OMP_WAIT_POLICY": "PASSIVE", "OPENBLAS_NUM_THREADS": "1"}


class ModelProcess:
    """Runs `module` in a child process, (re)started on demand, one request at a time.

    Errors name `title` and suggest `url_setting` as an alternative.
    """

    def __init__(self, module: str, title: str, url_setting: str) -> None:
        self._module = module
        self._title = title
        self._remedy = f"Set {url_setting} to an OpenAI-compatible speech server, or type instead."
        self._queue = ThreadPoolExecutor(max_workers=1, thread_name_prefix="speech")
        self._lock = threading.Lock()
        self._child: tuple[subprocess.Popen[bytes], Connection] | None = None
        self._refusal: SpeechUnavailable | None = None

    @property
    def pid(self) -> int | None:
        child = self._child
        return child[0].pid if child and child[0].poll() is None else None

    async def request(self, audio: bytes = b"", **fields: Any) -> Message:
        """Send a request to the child and return the reply. Cancelling drops a queued request."""
        self._check_usable()
        return await asyncio.wrap_future(self._queue.submit(self._request, fields, audio))

    def close(self) -> None:
        with self._lock:
            self._refusal = SpeechUnavailable(f"{self._title} has been shut down.")
            if child := self._child:
                child[0].kill()
        self._queue.shutdown()
        self._reap()

    def _check_usable(self) -> None:
        if self._refusal:
            raise self._refusal.with_traceback(None)

    def _request(self, fields: Mapping[str, Any], audio: bytes) -> Message:
        status = None
        for _ in range(_ATTEMPTS):
            with suppress(EOFError, OSError):
                return self._exchange(fields, audio)
            status = self._reap()
            if status == -signal.SIGILL:
                self._refusal = SpeechUnavailable(
                    f"{self._title} cannot run here: this CPU lacks instructions that it needs.",
                    remedy=self._remedy,
                )
            self._check_usable()
            logger.warning("%s exited with status %s", self._title, status)
        raise SpeechUnavailable(
            f"{self._title} keeps exiting (status {status}); the computer may be out of memory.",
            remedy=self._remedy,
        )

    def _exchange(self, fields: Mapping[str, Any], audio: bytes) -> Message:
        connection = self._connect()
        send(connection, fields, audio)
        if not connection.poll(_TIMEOUT_SECONDS):
            self._reap()
            raise SpeechUnavailable(
                f"{self._title} did not finish in {_TIMEOUT_SECONDS} s.", remedy=self._remedy
            )
        reply, audio = receive(connection)
        if "error" in reply:
            raise SpeechUnavailable(f"{self._title} failed: {reply['error']}.", remedy=self._remedy)
        return reply, audio

    def _connect(self) -> Connection:
        with self._lock:
            self._check_usable()
            if self._child is None:
                ours, theirs = Pipe()
                with theirs:
                    process = subprocess.Popen(
                        [sys.executable, "-m", self._module],
                        stdin=theirs.fileno(),
                        cwd=_PRODUCT,
                        env={**_THREADING, **os.environ},
                        process_group=0,  # Ctrl-C goes to the agent, which then stops the child
                    )
                self._child = process, ours
            return self._child[1]

    def _reap(self) -> int | None:
        """End the child and return its exit status."""
        if self._child is None:
            return None
        (process, connection), self._child = self._child, None
        connection.close()
        with suppress(subprocess.TimeoutExpired):
            process.wait(_EXIT_SECONDS)
        process.kill()
        return process.wait()
