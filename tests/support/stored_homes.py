"""The home that each release stored, from `tests/data/home-<commit>`.

A home is kept as text and without its secrets: a database as its `.sql` dump, a snapshot as a
folder, other bytes as `.hex`. That of 37685d7 is an archive.

The home of fb3ab1a9 is shortened to ten conversations, also in its snapshot, and Prefect's database
lacks logs, events and block types. Its paths, kernel version and disk serial are examples, and its
named key has the digest of `NAMED_KEY`. The same holds for later homes, with all conversations.

`backup-<commit>` has a restic repository and its kit, with a made-up password. That release wrote
them from its stored home and a volume `notes` on lab-1.

`cluster-<commit>` has the home of a laboratory cluster with its throwaway keys, and its repository.
The application `notes` was deployed on lab-2, moved to lab-1 and backed up. Logs, Prefect's and the
agent's data, and the backups of the home itself are left out.
"""

import json
import shutil
import sqlite3
import tarfile
from contextlib import closing
from pathlib import Path

DATA = Path(__file__).parent.parent / "data"
RELEASES = sorted(path.stem.removeprefix("home-") for path in DATA.glob("home-*"))
NAMED_KEY = "key-of-the-wall-screen"


def unpack_home(release: str, folder: Path) -> Path:
    """Rebuild a release's home below `folder`, and return it."""
    [stored], home = DATA.glob(f"home-{release}*"), folder / "var"
    if stored.is_file():
        with tarfile.open(stored) as archive:
            archive.extractall(folder, filter="data")
        return home
    shutil.copytree(stored, home)
    _load_dumps(home)
    _decode_hex(home)
    for snapshot in [*home.glob("agent/snapshots/*")]:
        shutil.make_archive(str(snapshot), "zip", snapshot)
        shutil.rmtree(snapshot)
    return home


def unpack_backup(release: str, folder: Path) -> Path:
    """Rebuild a release's backup repository in the new `folder`, and return its recovery kit."""
    shutil.copytree(DATA / f"backup-{release}", folder)
    _decode_hex(folder)
    kit, moved = folder / "kit.json", {"address": str(folder / "repository")}
    kit.write_text(json.dumps(json.loads(kit.read_text()) | moved))
    return kit


def unpack_cluster(release: str, folder: Path) -> Path:
    """Rebuild a cluster's home and repository in the new `folder`, and return the home."""
    routes = Path("/proc/thread-self/net/route").read_text().splitlines()[1:]
    assert not routes, "Muster would contact whoever has the members' addresses here"
    shutil.copytree(DATA / f"cluster-{release}", folder)
    for file in filter(Path.is_file, folder.rglob("*")):
        file.write_text(file.read_text().replace("/srv/example", str(folder)))
        file.chmod(0o600)
    _load_dumps(folder)
    _decode_hex(folder)
    return folder / "home"


def _load_dumps(folder: Path) -> None:
    for dump in [*folder.rglob("*.sql")]:
        with closing(sqlite3.connect(dump.with_suffix(".db"))) as database:
            database.executescript(dump.read_text(encoding="utf-8"))
        dump.unlink()


def _decode_hex(folder: Path) -> None:
    for digits in [*folder.rglob("*.hex")]:
        digits.with_suffix("").write_bytes(bytes.fromhex(digits.read_text()))
        digits.unlink()
