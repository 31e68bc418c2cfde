"""Fetch the embedding model from a control node, whose nginx serves it under its hash.

The URL ends with the SHA-256 of the manifest, which lists the files' hashes. So tampering in
transit is detected, even over plain HTTP.
"""

import re
import ssl
import time
from collections.abc import Callable
from pathlib import Path

import httpx

from clients.download import DownloadError, Refused, TooSlow, WrongHash, WrongSize, download
from fleet.models import embedder_store as store
from standalone.base.errors import DeadlineExceeded, InvalidRequest, SetupFailed

DEADLINE_SECONDS = 900.0
_READ_TIMEOUT = 30.0
_ADDRESS = re.compile(r"https?://[^\s?#]+/([0-9a-f]{64})/?")
_HASH_HINT = "`muster memory embeddings` on the control node prints the hash."


def fetch_embedder(
    url: str,
    cache_dir: Path,
    *,
    authority: Path | None = None,
    report: Callable[[str], None] = lambda _: None,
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
    with store.changing(cache_dir) as work:
        if store.is_intact(present := cache_dir / store.FOLDER / found[1]):
            report("the model is there already")
            return present
        folder = work / found[1]
        folder.mkdir()
        with _client(authority) as client:
            _download_all(client, url.rstrip("/"), folder, report)
        report("comparing its vectors with those of sentence-transformers")
        check(folder)
        return store.put_in_place(folder, cache_dir)


def _client(authority: Path | None) -> httpx.Client:
    """Connect without a proxy, because the control node is in the local network."""
    try:
        trusted = ssl.create_default_context(cafile=authority)
    except ssl.SSLError:
        raise InvalidRequest(
            f"{authority} is not a certificate.",
            remedy="Use the control node's ca/ca.crt; `muster ca show` prints its path there.",
        ) from None
    return httpx.Client(verify=trusted, trust_env=False, timeout=_READ_TIMEOUT)


def _download_all(
    client: httpx.Client, url: str, folder: Path, report: Callable[[str], None]
) -> None:
    """Fetch manifest and files into `folder`, whose name is the manifest's hash."""
    deadline = time.monotonic() + DEADLINE_SECONDS

    def fetch(name: str, sha256: str, limit: int) -> None:
        address, seconds = f"{url}/{name}", deadline - time.monotonic()
        try:
            with (folder / name).open("w+b") as file:
                download(client, address, file, sha256=sha256, limit=limit, seconds=seconds)
        except DownloadError as error:
            raise _failure(address, error) from error

    fetch(store.MANIFEST, folder.name, store.LARGEST_MANIFEST)
    if (model := store.read_model(folder)) is None:
        raise SetupFailed(
            f"{url} is not a model that this version of Muster supports.",
            remedy="Update the control node and this host to the same version, then try again.",
        )
    for name, file in model.manifest.files.items():
        report(f"fetching {name} ({file.bytes / 2**20:.1f} MiB)")
        fetch(name, file.sha256, file.bytes)


def _failure(address: str, error: DownloadError) -> SetupFailed | DeadlineExceeded:
    match error:
        case WrongHash() | WrongSize():
            return SetupFailed(
                f"{address} does not match its hash.",
                remedy="Check that the address is complete. " + _HASH_HINT,
            )
        case Refused():
            return SetupFailed(f"{address} is not served there: {error}.", remedy=_HASH_HINT)
        case TooSlow():
            return DeadlineExceeded(
                f"{address} was not delivered within {DEADLINE_SECONDS:.0f} s.",
                remedy="Check the network to the control node, then try again.",
            )
    return SetupFailed(f"{address} could not be fetched: {error}.", remedy=_remedy(error))


def _remedy(error: Exception) -> str:
    if "CERTIFICATE_VERIFY_FAILED" in str(error):
        return "Name the control node's certificate with --ca (its ca/ca.crt), or use http."
    return "Check that the control node is running and reachable from here, then try again."
