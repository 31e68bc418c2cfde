"""Base classes for HTTP clients that work both in threads and in an event loop.

An operation is a generator that yields requests and receives their responses, without doing I/O
itself. `@operation` turns the generator into a normal method of `Blocking` clients and an async
method of `Async` clients.
"""

import asyncio
import ssl
import time
from collections.abc import Callable, Coroutine, Generator
from functools import partial
from typing import Any, ClassVar, Concatenate, overload

import httpx
from pydantic import TypeAdapter, ValidationError

from clients.errors import ServiceUnreachable, refusal
from standalone.base.errors import MusterError

# Yields either a request, and receives its response or transport error, or seconds to sleep.
type Steps[T] = Generator[httpx.Request | float, Any, T]

_SERVER_ERROR = 500
_LONGEST_REASON = 500


class Client:
    """Base class of the blocking and async clients.

    `name` is the service's name in errors. `pauses` are the seconds between retries after a 503,
    which must mean that the service did nothing.
    """

    name: ClassVar[str]
    pauses: ClassVar[tuple[float, ...]] = ()
    kind: ClassVar[type[httpx.Client | httpx.AsyncClient]]
    http: Any

    def __init__(self, url: str, **more: Any) -> None:
        # Ignore proxies from the environment: they would see credentials and data.
        if url.startswith("http:"):  # loading the trusted certificates takes 40 ms
            more.setdefault("verify", ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT))
        self.http = self.kind(base_url=url, trust_env=False, **more)

    def ask[T](self, into: TypeAdapter[T], method: str, path: str, **more: Any) -> Steps[T]:
        """Send a request and parse its JSON response. Raises ServiceUnreachable, Refused."""
        answer = yield from self.fetch(method, path, **more)
        try:
            return into.validate_json(answer.content)
        except ValidationError as error:
            raise ServiceUnreachable(
                f"The response from {self.http.base_url} did not come from {self.name}. Another "
                f"program may use this port."
            ) from error

    def fetch(self, method: str, path: str, **more: Any) -> Steps[httpx.Response]:
        """Send a request, with retries while the service is busy. Raises ServiceUnreachable,
        Refused."""
        request = self.http.build_request(method, path, **more)
        answer = yield request
        for pause in self.pauses:
            if getattr(answer, "status_code", None) != httpx.codes.SERVICE_UNAVAILABLE:
                break
            yield pause
            answer = yield request
        if isinstance(answer, Exception):
            raise ServiceUnreachable(
                f"{self.name} is unreachable at {self.http.base_url}: {type(answer).__name__}.",
                remedy="It may still be starting. Otherwise check its log and `./muster up`.",
            ) from answer
        if answer.is_error:
            raise self.failure(answer)
        return answer

    def failure(self, answer: httpx.Response) -> MusterError:
        """The error for a response with status 4xx or 5xx."""
        status = answer.status_code
        asked = f"{answer.request.method} {answer.request.url.path}"
        if status >= _SERVER_ERROR:
            return ServiceUnreachable(
                f"{self.name} answered {status} to {asked}.",
                remedy=f"Check the log of {self.name}.",
            )
        return refusal(status)(
            f"{self.name} refused {asked} ({status}): {answer.text[:_LONGEST_REASON]}"
        )


class Blocking(Client):
    """A client with a connection pool that several threads can share."""

    kind = httpx.Client
    http: httpx.Client

    def close(self) -> None:
        self.http.close()

    def run_steps[T](self, steps: Steps[T]) -> T:
        answer: Any = None
        try:
            while True:
                wanted = steps.send(answer)
                if isinstance(wanted, httpx.Request):
                    answer = self._sent(wanted)
                else:
                    answer = time.sleep(wanted)
        except StopIteration as end:
            return end.value

    def _sent(self, request: httpx.Request) -> httpx.Response | Exception:
        try:
            return self.http.send(request)
        except httpx.TransportError as error:
            return error


class Async(Client):
    """A client with a connection pool for one event loop."""

    kind = httpx.AsyncClient
    http: httpx.AsyncClient

    async def close(self) -> None:
        await self.http.aclose()

    async def run_steps[T](self, steps: Steps[T]) -> T:
        answer: Any = None
        try:
            while True:
                wanted = steps.send(answer)
                if isinstance(wanted, httpx.Request):
                    answer = await self._sent(wanted)
                else:
                    answer = await asyncio.sleep(wanted)
        except StopIteration as end:
            return end.value

    async def _sent(self, request: httpx.Request) -> httpx.Response | Exception:
        try:
            return await self.http.send(request)
        except httpx.TransportError as error:
            return error


class operation[**P, T]:  # noqa: N801 - a decorator
    """Decorator for a generator method: blocking or async, depending on the client."""

    def __init__(self, steps: Callable[Concatenate[Any, P], Steps[T]]) -> None:
        self._steps = steps
        self.__doc__ = steps.__doc__

    @overload
    def __get__(self, client: Blocking, owner: Any = None) -> Callable[P, T]: ...
    @overload
    def __get__(self, client: Async, owner: Any = None) -> Callable[P, Coroutine[Any, Any, T]]: ...
    def __get__(self, client: Any, owner: Any = None) -> Any:
        return partial(self._run, client)

    def _run(self, client: Any, *args: P.args, **kwargs: P.kwargs) -> Any:
        return client.run_steps(self._steps(client, *args, **kwargs))
