"""A scripted OpenAI-compatible server: real HTTP on loopback, real chunks, and every fault.

It stands where a model cannot be made to do what a test needs: call a tool, stall, send garbage.
In a test: `with ScriptedExpert(Script(say=("Hel", "lo"))) as expert: … expert.url …`.
As a process that can be killed: `python tests/support/scripted_expert.py --port 18140 --say "a b"`.
"""

import argparse
import asyncio
import json
import threading
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any, Literal

Fault = Literal[
    "hang",  # says nothing, at the place given by `after`
    "cut",  # closes the connection there
    "reset",  # closes it by a reset there
    "json",  # sends what is no JSON there
    "sse",  # sends a line that is no server-sent event there
    "shape",  # sends JSON of another form there
    "error",  # sends an error object there
    "endless",  # sends one line without an end there
    "unfinished",  # ends properly there, without a finish reason
]


@dataclass(frozen=True)
class Script:
    """One answer. `say` are the pieces of text, `calls` tool calls as (name, arguments text);
    `first` and `pause` are seconds before the first piece and between pieces. With `fault` it goes
    wrong after `after` pieces. A `status` other than 200 answers with an error object. `progress`
    are counts of prompt tokens, reported as llama.cpp does on request, each followed by `pause`.
    """

    say: Sequence[str] = ("Hello", ", ", "world", ".")
    calls: Sequence[tuple[str, str]] = ()
    first: float = 0.0
    pause: float = 0.0
    status: int = 200
    message: str = "scripted refusal"
    fault: Fault | None = None
    after: int = 0
    finish: str | None = None
    usage: bool = True
    progress: Sequence[int] = ()
    retry_after: str | None = None


Chooser = Callable[[dict[str, Any]], Script]


@dataclass
class ScriptedExpert:
    """Serves scripts in their order, the last one again and again; or what a function chooses.

    `requests` are the bodies that came; `begun`, `ended` and `left` count the answers: those that
    began, that were given whole, and that the client left before their end. `dialect` changes each
    chunk before it is sent. `pages` answers other requests, by path.
    """

    script: Script | Sequence[Script] | Chooser = field(default_factory=Script)
    model: str = "scripted"
    port: int = 0
    health: int = 200
    key: str | None = None
    dialect: Callable[[dict[str, Any]], object] = lambda chunk: None
    pages: dict[str, Callable[[dict[str, Any]], dict[str, Any]]] = field(default_factory=dict)
    requests: list[dict[str, Any]] = field(default_factory=list)
    begun: int = 0
    ended: int = 0
    left: int = 0
    connections: set[asyncio.Task[None]] = field(default_factory=set)

    def __post_init__(self) -> None:
        self._loop: asyncio.AbstractEventLoop | None = None
        self._stop: asyncio.Event | None = None
        self._failure: BaseException | None = None
        self._writers: list[asyncio.StreamWriter] = []

    @property
    def url(self) -> str:
        return f"http://127.0.0.1:{self.port}/v1"

    def __enter__(self) -> ScriptedExpert:
        ready = threading.Event()
        self._thread = threading.Thread(target=self._serve, args=(ready,), daemon=True)
        self._thread.start()
        assert ready.wait(60), "the scripted expert did not start in 60 s"
        if self._failure is not None:
            raise self._failure
        return self

    def __exit__(self, *_: object) -> None:
        assert self._loop is not None
        assert self._stop is not None
        with suppress(RuntimeError):
            self._loop.call_soon_threadsafe(self._stop.set)
        self._thread.join(10)

    def _serve(self, ready: threading.Event) -> None:
        async def main() -> None:
            self._loop = asyncio.get_running_loop()
            self._stop = asyncio.Event()
            try:
                server = await asyncio.start_server(self._connected, "127.0.0.1", self.port)
            except OSError as error:
                self._failure = error
                ready.set()
                return
            self.port = server.sockets[0].getsockname()[1]
            ready.set()
            await self._stop.wait()
            # A connection that is still being accepted when its server closes is never closed.
            while others := asyncio.all_tasks() - {asyncio.current_task()} - self.connections:
                await asyncio.wait(others)
            server.close()
            for task in list(self.connections):
                task.cancel()
            await asyncio.gather(*self.connections, return_exceptions=True)
            for writer in self._writers:
                writer.transport.abort()  # what nobody reads any more is never sent
            await asyncio.sleep(0)

        asyncio.run(main())

    def _connected(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        """Not a coroutine: one that is cancelled before it begins would close nothing."""
        self._writers.append(writer)
        task = asyncio.ensure_future(self._converse(reader, writer))
        self.connections.add(task)
        task.add_done_callback(self.connections.discard)

    async def _converse(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        try:
            with suppress(ConnectionError, asyncio.IncompleteReadError, _ClientLeft):
                while await self._one(reader, writer):
                    pass
        finally:
            writer.close()

    async def _one(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> bool:
        head = (await reader.readuntil(b"\r\n\r\n")).decode("latin-1")
        request, *lines = head.split("\r\n")
        headers = {k.strip().lower(): v.strip() for k, _, v in (x.partition(":") for x in lines)}
        raw = await reader.readexactly(int(headers.get("content-length", "0")))
        method, path, _ = request.split(" ")
        if self.key is not None and headers.get("authorization") != f"Bearer {self.key}":
            return await _plain(writer, 401, {"error": {"message": "wrong key"}})
        if path in self.pages:
            return await _plain(writer, 200, self.pages[path](json.loads(raw or b"{}")))
        if path == "/health":
            return await _plain(writer, self.health, {"status": "scripted"})
        if path == "/v1/models":
            return await _plain(writer, 200, {"object": "list", "data": [{"id": self.model}]})
        if method != "POST" or path != "/v1/chat/completions":
            return await _plain(writer, 404, {"error": {"message": "not here"}})
        body = json.loads(raw)
        self.requests.append(body)
        return await self._answer(self._next(body), body, reader, writer)

    def _next(self, body: dict[str, Any]) -> Script:
        if callable(self.script):
            return self.script(body)
        scripts = [self.script] if isinstance(self.script, Script) else list(self.script)
        return scripts[min(len(self.requests), len(scripts)) - 1]

    async def _answer(
        self,
        script: Script,
        body: dict[str, Any],
        reader: asyncio.StreamReader,
        writer: asyncio.StreamWriter,
    ) -> bool:
        if script.status != 200:
            error = {"error": {"message": script.message, "type": "scripted"}}
            more = f"Retry-After: {script.retry_after}\r\n" if script.retry_after else ""
            return await _plain(writer, script.status, error, more)
        self.begun += 1
        try:
            if script.fault == "hang" and script.after == 0:
                await _wait(reader, None)
            await _wait(reader, script.first)
            writer.write(
                b"HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\n"
                b"Transfer-Encoding: chunked\r\n\r\n"
            )
            if await self._stream(script, body, reader, writer):
                await _send(writer, b"data: [DONE]\n\n")
                writer.write(b"0\r\n\r\n")
                await writer.drain()
                self.ended += 1
                return True
        except _ClientLeft, ConnectionError:
            self.left += 1
            raise
        return False

    async def _stream(
        self,
        script: Script,
        body: dict[str, Any],
        reader: asyncio.StreamReader,
        writer: asyncio.StreamWriter,
    ) -> bool:
        deltas = [{"content": piece} for piece in script.say] + _call_deltas(script.calls)
        role = {"role": "assistant", "content": None}
        for read in script.progress if body.get("return_progress") else ():
            report = {
                "choices": [{"index": 0, "delta": role}],
                "prompt_progress": {"processed": read},
            }
            await _send(writer, self._event(report))
            await _wait(reader, script.pause)
        await _send(writer, self._chunk(role))
        for place, delta in enumerate(deltas):
            if script.fault and place == script.after:
                return await _go_wrong(script.fault, reader, writer)
            if place:
                await _wait(reader, script.pause)
            await _send(writer, self._chunk(delta))
        if script.fault:
            return await _go_wrong(script.fault, reader, writer)
        finish = script.finish or ("tool_calls" if script.calls else "stop")
        await _send(writer, self._chunk({}, finish))
        if script.usage and (body.get("stream_options") or {}).get("include_usage"):
            usage = {"prompt_tokens": 7, "completion_tokens": len(deltas)}
            usage["total_tokens"] = sum(usage.values())
            await _send(writer, self._event({"choices": [], "usage": usage}))
        return True

    def _chunk(self, delta: dict[str, Any], finish: str | None = None) -> bytes:
        return self._event({"choices": [{"index": 0, "delta": delta, "finish_reason": finish}]})

    def _event(self, value: dict[str, Any]) -> bytes:
        top = {"id": "x", "object": "chat.completion.chunk", "created": 1, "model": self.model}
        chunk = top | value
        self.dialect(chunk)
        return f"data: {json.dumps(chunk)}\n\n".encode()


class _ClientLeft(Exception):
    """The client closed the connection before its answer was whole."""


def _call_deltas(calls: Sequence[tuple[str, str]]) -> list[dict[str, Any]]:
    """Each call's name, then its arguments in pieces of some characters, as servers stream them."""
    deltas: list[dict[str, Any]] = []
    for index, (name, arguments) in enumerate(calls):
        head = {"index": index, "id": f"call_{index}", "type": "function"}
        deltas.append({"tool_calls": [head | {"function": {"name": name, "arguments": ""}}]})
        for start in range(0, len(arguments), 9):
            piece = {"index": index, "function": {"arguments": arguments[start : start + 9]}}
            deltas.append({"tool_calls": [piece]})
    return deltas


async def _go_wrong(
    fault: Fault, reader: asyncio.StreamReader, writer: asyncio.StreamWriter
) -> bool:
    if fault == "hang":
        await _wait(reader, None)
    elif fault == "reset":
        writer.transport.abort()
    elif fault == "json":
        await _send(writer, b'data: {"choices": [{"del\n\n')
        await _wait(reader, None)
    elif fault == "sse":
        await _send(writer, b"<html>Bad gateway</html>\n\n")
        await _wait(reader, None)
    elif fault == "shape":
        await _send(writer, b'data: {"choices": [{"delta": {"content": {"a": 1}}}]}\n\n')
        await _wait(reader, None)
    elif fault == "error":
        await _send(writer, b'data: {"error": {"message": "out of memory"}}\n\n')
        await _wait(reader, None)
    elif fault == "endless":
        for _ in range(64):
            await _send(writer, b"x" * 65_536)
        await _wait(reader, None)
    elif fault == "unfinished":
        await _send(writer, b"data: [DONE]\n\n")
        writer.write(b"0\r\n\r\n")
        await writer.drain()
    return False


async def _wait(reader: asyncio.StreamReader, seconds: float | None) -> None:
    """Let time pass; with None until the client leaves. Raises _ClientLeft as soon as it does."""
    if seconds == 0:
        return
    with suppress(TimeoutError):
        async with asyncio.timeout(seconds):
            if await reader.read(1) == b"":
                raise _ClientLeft


async def _send(writer: asyncio.StreamWriter, data: bytes) -> None:
    writer.write(f"{len(data):x}\r\n".encode() + data + b"\r\n")
    await writer.drain()


async def _plain(
    writer: asyncio.StreamWriter, status: int, value: dict[str, Any], headers: str = ""
) -> bool:
    body = json.dumps(value).encode()
    head = f"HTTP/1.1 {status} Scripted\r\nContent-Type: application/json\r\n"
    writer.write(f"{head}{headers}Content-Length: {len(body)}\r\n\r\n".encode() + body)
    await writer.drain()
    return True


def main() -> None:
    """Serve one script until killed; the port is printed once it listens."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--port", type=int, default=0)
    parser.add_argument("--say", default="Hello , world .", help="pieces, separated by blanks")
    parser.add_argument("--first", type=float, default=0.0)
    parser.add_argument("--pause", type=float, default=0.0)
    parser.add_argument("--model", default="scripted")
    args = parser.parse_args()
    words = args.say.split(" ")
    pieces = [words[0], *(f" {word}" for word in words[1:])]

    def go_on(body: dict[str, Any]) -> Script:
        """The pieces, or those that are still to be said after the assistant's last message."""
        last = body["messages"][-1]
        said = last["content"] if last["role"] == "assistant" else ""
        rest = [p for at, p in enumerate(pieces) if len("".join(pieces[: at + 1])) > len(said)]
        return Script(say=rest, first=args.first, pause=args.pause)

    with ScriptedExpert(go_on, model=args.model, port=args.port) as expert:
        print(expert.port, flush=True)  # noqa: T201 - the caller waits for it
        threading.Event().wait()


if __name__ == "__main__":
    main()
