"""The child's side of a speech process. A message is a JSON object followed by raw audio."""

import json
import os
import sys
from collections.abc import Callable, Mapping
from contextlib import suppress
from multiprocessing.connection import Connection
from typing import Any

Message = tuple[dict[str, Any], bytes]
# These models are too small to gain from more threads.
_MAX_THREADS = 4


def send(connection: Connection, fields: Mapping[str, Any], audio: bytes = b"") -> None:
    connection.send_bytes(json.dumps(fields).encode() + b"\n" + audio)


def receive(connection: Connection) -> Message:
    fields, _, audio = connection.recv_bytes().partition(b"\n")
    return json.loads(fields), audio


def thread_count() -> int:
    return min(_MAX_THREADS, len(os.sched_getaffinity(0)))


def serve(handle: Callable[..., Message]) -> None:
    """Answer requests on the socket that is standard input, until the agent closes it."""
    connection = Connection(os.dup(sys.stdin.fileno()))
    with suppress(EOFError, ConnectionError):
        while True:
            fields, audio = receive(connection)
            try:
                reply = handle(audio, **fields)
            except Exception as error:
                reply = {"error": f"{type(error).__name__}: {error}"}, b""
            send(connection, *reply)
