"""Errors name their true cause, with the tests' restic and with that of this host's Debian."""

import os
import socket
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest

from clients import restic
from clients.restic import Restic
from clients.restic_errors import NoRepository
from fleet.backups.repository import Repository
from fleet.base.host.namespaces import run_in_namespace
from standalone.base.errors import BackupFailed
from tests.conftest import free_port
from tests.support import s3


@pytest.fixture(params=["tests'", "Debian's"], autouse=True)
def _restic(request, monkeypatch) -> None:
    if request.param == "Debian's":
        monkeypatch.setenv("PATH", f"/usr/bin:{os.environ['PATH']}")


@contextmanager
def fake_rest_server(code: int) -> Iterator[str]:
    class Handler(BaseHTTPRequestHandler):
        def do_HEAD(self) -> None:
            self.send_error(code)

    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, args=(0.05,)).start()
        try:
            yield f"rest:http://me:hunter22@127.0.0.1:{server.server_port}/r"
        finally:
            server.shutdown()


def error_of(settings, address: str, **environment: str) -> BackupFailed:
    repository = Repository(address=address, password="swordfish", environment=environment)
    with pytest.raises(BackupFailed) as raised:
        Restic(settings, repository).snapshots()
    assert not [each for each in ("hunter22", *repository.secrets) if each in str(raised.value)]
    return raised.value


@pytest.mark.parametrize(
    ("code", "cause"), [(401, "refused the login"), (403, "refused the login"), (404, "is no")]
)
def test_only_a_missing_repository_is_called_missing(settings, code, cause) -> None:
    with fake_rest_server(code) as address:
        error = error_of(settings, address)
    assert cause in error.detail
    assert (code == 404) is isinstance(error, NoRepository)


def test_a_server_that_is_off_or_hangs_times_out(settings, monkeypatch) -> None:
    assert restic.ANSWER_SECONDS < 30
    monkeypatch.setattr(restic, "ANSWER_SECONDS", 3)
    with socket.create_server(("127.0.0.1", 0)) as hanging:
        for port in (free_port(), hanging.getsockname()[1]):
            assert "does not answer" in error_of(settings, f"rest:http://127.0.0.1:{port}/").detail


@pytest.mark.root
def test_wrong_keys_for_s3_are_a_refused_login(settings, tmp_path) -> None:
    with s3.closed_namespace() as netns, s3.s3_server(netns, tmp_path):

        def error(**keys: str) -> BackupFailed:
            return run_in_namespace(netns, lambda: error_of(settings, s3.ADDRESS, **s3.KEYS | keys))

        assert isinstance(error(), NoRepository)
        for name in s3.KEYS:
            assert "refused the login" in error(**{name: "another-value"}).detail
