"""A snapshot as one file: a zip archive of JSON lines, raw vectors and a manifest with hashes.

Nothing is extracted to disk or executed. Members have fixed names and are streamed with size
limits, and every row is validated before it reaches the database. Blocking.
"""

import hashlib
import json
import sqlite3
import zipfile
import zlib
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from pathlib import Path
from typing import IO, Any

from pydantic import Field, ValidationError

from agent_app.errors import BadSnapshot
from fleet.base.frozen import Frozen

FORMAT = 1
MANIFEST = "manifest.json"
MESSAGES = "messages.jsonl"
SUMMARIES = "summaries.jsonl"
MEMORIES = "memories.jsonl"
EMBEDDINGS = "embeddings.jsonl"
VECTORS = "embeddings.f32"
"""The vectors for the rows of EMBEDDINGS, in row order, as packed little-endian float32."""
LINES = (MESSAGES, SUMMARIES, MEMORIES, EMBEDDINGS)
MEMBERS = (*LINES, VECTORS)

LARGEST = 1 << 30
LONGEST_LINE = 1 << 20
_LONGEST_MANIFEST = 64 << 10
# Normal text compresses about 10:1, a zip bomb 1000:1.
_TIGHTEST = 200
_SMALL = 1 << 20
_CHUNK = 1 << 20

_QUERIES = {
    MESSAGES: "SELECT id, conversation, turn, role, text, meta, at FROM messages ORDER BY id",
    SUMMARIES: "SELECT conversation, upto, text, at FROM summaries ORDER BY conversation",
    MEMORIES: "SELECT * FROM memories ORDER BY id",
    EMBEDDINGS: "SELECT memory, model, dimension FROM embeddings ORDER BY memory, model",
}
_VECTORS_QUERY = "SELECT vector FROM embeddings ORDER BY memory, model"


class Member(Frozen):
    """An archive member's hash, uncompressed size and row count."""

    sha256: str
    bytes: int = Field(ge=0)
    rows: int = Field(ge=0)


class Manifest(Frozen):
    """An archive's metadata. `created` is in UTC."""

    format: int
    name: str
    created: datetime
    members: dict[str, Member]
    models: list[str] = Field(default_factory=list)


def write(path: Path, connection: sqlite3.Connection, name: str) -> Manifest:
    """Write a consistent copy of the memory tables to `path`, without fsync."""
    connection.execute("BEGIN")
    try:
        with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED, compresslevel=3) as archive:
            members = {
                member: _write_member(archive, member, _lines(connection, member))
                for member in LINES
            }
            vectors = (bytes(row["vector"]) for row in connection.execute(_VECTORS_QUERY))
            members[VECTORS] = _write_member(archive, VECTORS, vectors, packed=False)
            models = connection.execute("SELECT DISTINCT model FROM embeddings ORDER BY model")
            manifest = Manifest(
                format=FORMAT,
                name=name,
                created=datetime.now(UTC),
                members=members,
                models=[row["model"] for row in models],
            )
            archive.writestr(MANIFEST, manifest.model_dump_json(indent=1))
    finally:
        connection.execute("ROLLBACK")
    return manifest


@contextmanager
def opened(path: Path) -> Iterator[zipfile.ZipFile]:
    """Open the archive, and raise format errors as BadSnapshot."""
    try:
        with path.open("rb") as file, zipfile.ZipFile(file) as archive:
            yield archive
    except (zipfile.BadZipFile, zlib.error, EOFError, NotImplementedError) as error:
        raise BadSnapshot(
            f"The archive {path.name} cannot be read: {error}", remedy="Use another copy of it."
        ) from error


def read_manifest(archive: zipfile.ZipFile) -> Manifest:
    """Check the archive's structure and return its manifest. Raises BadSnapshot."""
    _require_form(archive)
    with archive.open(MANIFEST) as file:
        content = file.read(_LONGEST_MANIFEST + 1)
    try:
        manifest = Manifest.model_validate_json(content)
    except ValidationError as error:
        raise BadSnapshot("The archive's manifest is invalid.") from error
    if manifest.format != FORMAT:
        raise BadSnapshot(
            f"The archive has format {manifest.format}; this Muster reads format {FORMAT}.",
            remedy="Use the version of Muster that created it.",
        )
    if set(manifest.members) != set(MEMBERS):
        raise BadSnapshot("The archive's manifest does not name the members of a snapshot.")
    return manifest


def verify(archive: zipfile.ZipFile) -> Manifest:
    """Verify the whole archive against its manifest. Raises BadSnapshot."""
    manifest = read_manifest(archive)
    for name, member in manifest.members.items():
        digest, size = hashlib.sha256(), 0
        with archive.open(name) as file:
            while chunk := file.read(_CHUNK):
                digest.update(chunk)
                size += len(chunk)
        if (digest.hexdigest(), size) != (member.sha256, member.bytes):
            raise BadSnapshot(f"The archive's member {name} does not match the manifest.")
    return manifest


def read_rows[Row: Frozen](
    archive: zipfile.ZipFile, member: str, model: type[Row]
) -> Iterator[Row]:
    """Yield the rows of an archive member. Raises BadSnapshot at the first invalid row."""
    with archive.open(member) as file:
        number = 0
        while line := file.readline(LONGEST_LINE + 1):
            number += 1
            if len(line) > LONGEST_LINE:
                raise BadSnapshot(f"Line {number} of {member} is too long.")
            try:
                yield model.model_validate_json(line)
            except ValidationError as error:
                raise BadSnapshot(f"Line {number} of {member} is invalid.") from error


def read_vector(file: IO[bytes], dimension: int) -> bytes:
    """Read the next vector from the open VECTORS member. Raises BadSnapshot at EOF."""
    content = file.read(4 * dimension)
    if len(content) != 4 * dimension:
        raise BadSnapshot(f"{VECTORS} ends too early.")
    return content


def _require_form(archive: zipfile.ZipFile) -> None:
    """Require exactly the expected members, within the size limits, in a known compression."""
    entries = archive.infolist()
    if sorted(entry.filename for entry in entries) != sorted((*MEMBERS, MANIFEST)):
        raise BadSnapshot("The archive does not hold exactly the members of a snapshot.")
    if sum(entry.file_size for entry in entries) > LARGEST:
        raise BadSnapshot(f"The archive is larger than {LARGEST >> 30} GiB unpacked.")
    for entry in entries:
        if entry.header_offset < 0:
            raise BadSnapshot("The archive's beginning is missing.")
        if entry.compress_type not in {zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED}:
            raise BadSnapshot(f"{entry.filename} uses an unsupported compression method.")
        tight = entry.file_size > _TIGHTEST * max(entry.compress_size, 1)
        if entry.flag_bits & 1 or (tight and entry.file_size > _SMALL):
            raise BadSnapshot(f"{entry.filename} is encrypted or suspiciously compressed.")
        if entry.filename == MANIFEST and entry.file_size > _LONGEST_MANIFEST:
            raise BadSnapshot("The archive's manifest is too long.")


def _lines(connection: sqlite3.Connection, member: str) -> Iterator[bytes]:
    for row in connection.execute(_QUERIES[member]):
        content: dict[str, Any] = dict(row)
        if "meta" in content:
            content["meta"] = json.loads(content["meta"])
        yield json.dumps(content, ensure_ascii=False).encode() + b"\n"


def _write_member(
    archive: zipfile.ZipFile, name: str, parts: Iterable[bytes], *, packed: bool = True
) -> Member:
    digest, size, rows = hashlib.sha256(), 0, 0
    entry = zipfile.ZipInfo(name, date_time=datetime.now(UTC).timetuple()[:6])
    entry.compress_type = zipfile.ZIP_DEFLATED if packed else zipfile.ZIP_STORED
    entry.external_attr = 0o600 << 16
    with archive.open(entry, "w", force_zip64=True) as file:
        for part in parts:
            file.write(part)
            digest.update(part)
            size += len(part)
            rows += 1
    return Member(sha256=digest.hexdigest(), bytes=size, rows=rows)
