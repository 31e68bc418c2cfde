"""A signed repository like HashiCorp's, with fake Consul packages that only print their version."""

import threading
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from fleet.home.settings import Settings
from runtime.up.laboratory.fallback_repository import Binary, write_repository
from tasks.machines.assets.archive_key import ArchiveKey


def fake_binary(folder: Path, name: str, version: str) -> Binary:
    path = folder / f"fake-{name}-{version}"
    path.write_text(f"#!/bin/sh\necho {name.capitalize()} v{version}\n")
    return Binary(name, version, path)


def fake_repository(folder: Path, *versions: str) -> AbstractContextManager[str]:
    """Serve these versions of Consul on loopback; yields the repository's address."""
    binaries = [fake_binary(folder, "consul", version) for version in versions]
    return _served(Settings(home=folder / "home"), folder / "served", binaries)


def repository(
    settings: Settings, folder: Path, programs: dict[str, Path]
) -> AbstractContextManager[str]:
    """Serve these files as packages, by name; yields the repository's address."""
    return _served(settings, folder, [Binary(name, "1", path) for name, path in programs.items()])


@contextmanager
def _served(settings: Settings, folder: Path, binaries: list[Binary]) -> Iterator[str]:
    write_repository(folder, binaries, ArchiveKey(settings))
    handler = partial(SimpleHTTPRequestHandler, directory=str(folder))
    with ThreadingHTTPServer(("127.0.0.1", 0), handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}"
        finally:
            server.shutdown()
