"""Fetch the embedding model from a control node, whose nginx serves it under its hash.

The URL ends with the SHA-256 of the manifest, which lists the files' hashes. So tampering in
transit is detected, even over plain HTTP.
"""

import hashlib
import os
import re
import ssl
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Literal

import httpx
from pydantic import Field, ValidationError

from fleet.errors import DeadlineExceeded, InvalidRequest, SetupFailed
from fleet.models import Frozen
from tasks.models.embedder_store import (
    GRAPH,
    MANIFEST,
    TOKENIZER,
    Report,
    changing,
    is_intact,
    put_in_place,
    scratch,
)
from tasks.pip_download import Sha256

DEADLINE_SECONDS = 900.0
_READ_TIMEOUT = 30.0
_LARGEST_MANIFEST = 65_536
_LARGEST_FILE = 512 << 20
_ADDRESS = re.compile(r"https?://[^\s?#]+/([0-9a-f]{64})/?")
_HASH_HINT = "`muster memory embeddings` on the control node prints the hash."


class _File(Frozen):
    sha256: Sha256
    bytes: int = Field(gt=0, le=_LARGEST_FILE)


class _Manifest(Frozen):
    """The relevant part of a manifest; files with other names are refused."""

    format: Literal[1, 2]
    model: Literal["all-MiniLM-L6-v2"]
    files: dict[Literal["model.onnx", "tokenizer.json"], _File] = Field(min_length=2)


@dataclass(frozen=True)
class _Source:
    """A remote model folder, and the deadline (monotonic time) for fetching it."""

    client: httpx.Client
    url: str
    deadline: float


def fetch_embedder(
    url: str,
    cache_dir: Path,
    *,
    authority: Path | None = None,
    report: Report = lambda _: None,
    check: Callable[[Path], object],
) -> Path:
    """Return the folder of the model at `url`; fetch it if it is missing.

    `authority` is the PEM file of the certificate authority for an https address, if this host does
    not trust that CA. `check` validates the folder before use. Raises InvalidRequest for an address
    without a hash, SetupFailed if the files do not match the hash, DeadlineExceeded. After an error
    nothing is kept.
    """
    if (found := _ADDRESS.fullmatch(url)) is None:
        raise InvalidRequest(
            f"{url} is not the address of a model: it does not end with a hash.",
            remedy="Use the form http://<control node>/embeddings/<hash>. " + _HASH_HINT,
        )
    with changing(cache_dir) as parent:
        if is_intact(parent / found[1]):
            report("the model is there already")
            return parent / found[1]
        with scratch(parent) as work, _opened(url.rstrip("/"), authority) as source:
            folder = work / found[1]
            folder.mkdir()
            _download_all(source, folder, report)
            report("comparing its vectors with those of sentence-transformers")
            check(folder)
            return put_in_place(folder, parent)


@contextmanager
def _opened(url: str, authority: Path | None) -> Iterator[_Source]:
    """Connect without a proxy, because the control node is in the local network."""
    try:
        trusted = ssl.create_default_context(cafile=authority)
    except ssl.SSLError:
        raise InvalidRequest(
            f"{authority} is not a certificate.",
            remedy="Use the control node's ca/ca.crt; `muster ca show` prints its path there.",
        ) from None
    with httpx.Client(verify=trusted, trust_env=False, timeout=_READ_TIMEOUT) as client:
        yield _Source(client, url, time.monotonic() + DEADLINE_SECONDS)


def _download_all(source: _Source, folder: Path, report: Report) -> None:
    """Fetch manifest and files into `folder`, whose name is the manifest's hash."""
    _download(source, MANIFEST, folder, sha256=folder.name, limit=_LARGEST_MANIFEST)
    try:
        manifest = _Manifest.model_validate_json((folder / MANIFEST).read_bytes())
    except ValidationError:
        raise SetupFailed(
            f"{source.url} is not a model that this version of Muster supports.",
            remedy="Update the control node and this host to the same version, then try again.",
        ) from None
    for name in (GRAPH, TOKENIZER):
        file = manifest.files[name]
        report(f"fetching {name} ({file.bytes / 2**20:.1f} MiB)")
        _download(source, name, folder, sha256=file.sha256, limit=file.bytes)


def _download(source: _Source, name: str, folder: Path, *, sha256: str, limit: int) -> None:
    """Fetch one file into `folder`. Raises SetupFailed unless its hash is `sha256`."""
    address = f"{source.url}/{name}"
    digest = hashlib.sha256()
    with (folder / name).open("wb") as file:
        for chunk in _chunks(source, address):
            limit -= len(chunk)
            if limit < 0:
                break
            digest.update(chunk)
            file.write(chunk)
        file.flush()
        os.fsync(file.fileno())
    if limit < 0 or digest.hexdigest() != sha256:
        raise SetupFailed(
            f"{address} does not match its hash.",
            remedy="Check that the address is complete. " + _HASH_HINT,
        )


def _chunks(source: _Source, address: str) -> Iterator[bytes]:
    """Stream a file's content in chunks. Raises SetupFailed, DeadlineExceeded."""
    try:
        with source.client.stream(
            "GET", address, headers={"Accept-Encoding": "identity"}
        ) as answer:
            if answer.status_code != httpx.codes.OK:
                raise SetupFailed(
                    f"{address} is not served there (HTTP status {answer.status_code}).",
                    remedy=_HASH_HINT,
                )
            for chunk in answer.iter_raw():
                if time.monotonic() > source.deadline:
                    raise DeadlineExceeded(
                        f"{source.url} did not deliver the model within {DEADLINE_SECONDS:.0f} s.",
                        remedy="Check the network to the control node, then try again.",
                    )
                yield chunk
    except (httpx.HTTPError, httpx.InvalidURL) as error:
        raise SetupFailed(
            f"{address} could not be fetched: {str(error) or type(error).__name__}.",
            remedy=_remedy(error),
        ) from error


def _remedy(error: Exception) -> str:
    if "CERTIFICATE_VERIFY_FAILED" in str(error):
        return "Name the control node's certificate with --ca (its ca/ca.crt), or use http."
    return "Check that the control node is running and reachable from here, then try again."
