"""A repository's files through restic's REST API."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from http import HTTPStatus
from ssl import create_default_context
from typing import Any

import httpx

_TIMEOUT = httpx.Timeout(600, connect=20)


@contextmanager
def rest_files(url: str, environment: Mapping[str, str]) -> Iterator[RestFiles]:
    """`environment` may have restic's variables for the login and for TLS."""
    transport = None
    if url.startswith("http+unix://"):
        socket, _, path = url.removeprefix("http+unix://").partition(":")
        transport, url = httpx.HTTPTransport(uds=socket), f"http://localhost{path}"
    address = httpx.URL(url)
    user = address.username or environment.get("RESTIC_REST_USERNAME", "")
    password = address.password or environment.get("RESTIC_REST_PASSWORD", "")
    tls = create_default_context(cafile=environment.get("RESTIC_CACERT"))
    if certificate := environment.get("RESTIC_TLS_CLIENT_CERT"):
        tls.load_cert_chain(certificate)
    with httpx.Client(
        base_url=address.copy_with(userinfo=b""),  # httpx logs addresses
        auth=(user, password) if user else None,
        headers={"Accept": "application/vnd.x.restic.rest.v2"},
        timeout=_TIMEOUT,
        verify=tls,
        transport=transport,
        trust_env=address.host not in {"127.0.0.1", "::1", "localhost"},
    ) as http:
        yield RestFiles(http)


@dataclass(frozen=True)
class RestFiles:
    http: httpx.Client

    def listing(self, kind: str) -> dict[str, int]:
        answer = self._ask("GET", f"{kind}/")
        return {each["name"]: each["size"] for each in (answer and answer.json()) or ()}

    def read(self, name: str, start: int = 0, end: int | None = None) -> bytes | None:
        part = {"Range": f"bytes={start}-{end - 1 if end else ''}"} if start or end else {}
        answer = self._ask("GET", name, headers=part)
        return answer.content if answer else None

    def add(self, name: str, content: bytes) -> None:
        self._ask("POST", name, content=content)

    def remove(self, name: str) -> None:
        self._ask("DELETE", name)

    def _ask(self, method: str, name: str, **options: Any) -> httpx.Response | None:
        try:
            answer = self.http.request(method, name, **options)
        except httpx.HTTPError as error:
            raise OSError(str(error) or type(error).__name__) from None
        if (method, answer.status_code) == ("GET", HTTPStatus.NOT_FOUND):
            return None
        if answer.status_code == HTTPStatus.INSUFFICIENT_STORAGE:
            raise OSError("no space left")
        if not answer.is_success:
            raise OSError(f"HTTP {answer.status_code} {answer.reason_phrase}")
        return answer
