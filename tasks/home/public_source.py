"""Muster's source as anybody may get it: without the owner's files, paths and addresses."""

import io
import tarfile
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from urllib.parse import urlsplit

import yaml

from standalone.base.errors import InvalidRequest, SetupFailed
from standalone.base.product import PRODUCT
from standalone.base.programs import captured
from standalone.updater.source import RECORD, Source, plain_url, source_of, upstream_of

_ROLE_VARIABLES = "roles/provisioning_api/vars/main.yml"
File = tuple[str, bytes, bool]
"""A path, the content, and whether it is a program."""


def public_source(named: str | None = None, product: Path = PRODUCT) -> Source:
    """This version, and the HTTPS repository that it updates from: `named`, its own, or none.

    Raises InvalidRequest for another kind of URL; SetupFailed unless this is a clone or a package.
    """
    source = source_of(product)
    if not (source.is_package if _is_package(product) else _is_clone(product) and source.commit):
        raise SetupFailed(
            f"{product} is neither a git clone nor an installed package, so Muster cannot tell its "
            "own files from yours.",
            remedy="Make the generic stick in a clone, with git installed, or with a wheel.",
        )
    if named:
        url, _, ref = named.removeprefix("git+").partition("#")
        if not _is_public(url):
            raise InvalidRequest(
                "The source must be a git repository that needs no password.",
                remedy="Write --source https://HOST/PATH, without a user.",
            )
        return replace(source, url=url, ref=ref or "HEAD")
    source = upstream_of(source)
    return source if _is_public(source.url) else replace(source, url="", ref="HEAD")


def pack_source(source: Source, target: Path, product: Path = PRODUCT) -> None:
    """Write what a control node needs as a tar.gz, with the record of `source`.

    A clone gives the files of `source.commit`, which has none of the owner's commits and edits.
    Raises SetupFailed.
    """
    parts = yaml.safe_load((product / _ROLE_VARIABLES).read_bytes())["__provisioning_api_parts"]
    files = _of_package(product) if _is_package(product) else _of_commit(product, source.commit)
    wanted = sorted(file for file in files if file[0].partition("/")[0] in parts)
    with tarfile.open(target, "w:gz", compresslevel=6, format=tarfile.GNU_FORMAT) as archive:
        for name, content, is_program in (*wanted, (RECORD, source.to_json().encode(), False)):
            entry = tarfile.TarInfo(name)
            entry.size, entry.mode = len(content), 0o755 if is_program else 0o644
            archive.addfile(entry, io.BytesIO(content))


def _is_public(url: str) -> bool:
    parts = urlsplit(url)
    is_plain = plain_url(url) == url and not parts.query
    return parts.scheme == "https" and bool(parts.netloc) and is_plain and not url.endswith(".whl")


def _is_package(product: Path) -> bool:
    return (product / "__init__.py").is_file()


def _is_clone(product: Path) -> bool:
    return (product / ".git").exists()


def _of_package(product: Path) -> Iterator[File]:
    for path in product.rglob("*"):
        name = path.relative_to(product)
        if path.is_file() and "__pycache__" not in name.parts:
            yield name.as_posix(), path.read_bytes(), bool(path.stat().st_mode & 0o100)


def _of_commit(clone: Path, commit: str) -> Iterator[File]:
    git = ["git", "-c", f"safe.directory={clone}", "-C", str(clone), "archive", commit]
    done = captured(git, text=False)
    if done.returncode:
        raise SetupFailed(f"git cannot pack {commit}: {done.stderr.decode(errors='replace')}")
    with tarfile.open(fileobj=io.BytesIO(done.stdout)) as archive:
        for entry in archive:
            if not entry.isdir() and (content := archive.extractfile(entry)):
                yield entry.name, content.read(), bool(entry.mode & 0o100)
