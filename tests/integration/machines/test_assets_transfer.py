"""Exported files that are not what they should be, and archives and stores that fail."""

import base64
import hashlib
import io
import shutil
import tarfile
import threading
from collections.abc import Iterator
from datetime import UTC, datetime
from functools import partial
from http.server import BaseHTTPRequestHandler, SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest

from fleet.home.settings import Settings
from fleet.machines.installation.assets import AssetsUnusable, live_id, version_dir
from standalone.base.errors import SetupFailed
from tasks.machines.assets import private_apt
from tasks.machines.assets.archive_key import BORN, ArchiveKey
from tasks.machines.assets.asset_transfer import (
    ImportRefused,
    export_version,
    fingerprint_of,
    import_version,
)
from tasks.machines.assets.asset_versions import make_live
from tasks.machines.assets.content_store import ContentStore
from tasks.machines.assets.debian_archive import (
    ArchiveFile,
    DebianArchive,
    MirrorFailed,
    NotOnMirror,
)
from tasks.machines.assets.debian_packages import package_of
from tasks.machines.assets.frozen_mirror import write_indices
from tasks.machines.assets.private_apt import AptFailed, PrivateApt
from tests.support.assets import make_version

STANZA = f"""\
Package: hello
Version: 1
Architecture: all
Filename: pool/main/h/hello/hello_1_all.deb
Size: 1
SHA256: {"0" * 64}"""


def _quiet(*_: object) -> None:
    return


def _tar(path: Path, *members: tuple[tarfile.TarInfo, bytes]) -> Path:
    with tarfile.open(path, "w") as archive:
        for info, content in members:
            info.size = len(content)
            archive.addfile(info, io.BytesIO(content))
    return path


def _manifest(tmp_path: Path) -> bytes:
    make_version(tmp_path / "origin", "a")
    return (tmp_path / "origin/manifest.json").read_bytes()


@pytest.mark.parametrize("name", ["../../escape", "/tmp/escape", "boot/none", "debian/../x"])
def test_a_file_that_the_manifest_does_not_name_is_refused(
    settings: Settings, tmp_path: Path, name: str
) -> None:
    """No path leads out, for no name but those of the manifest is ever written."""
    source = _tar(
        tmp_path / "x.tar",
        (tarfile.TarInfo("manifest.json"), _manifest(tmp_path)),
        (tarfile.TarInfo(name), b"x"),
    )
    with pytest.raises(ImportRefused, match="not in its manifest"):
        import_version(settings, source, _quiet)
    assert None is live_id(settings)
    assert [] == list(tmp_path.rglob("*escape*"))


@pytest.mark.parametrize("kind", [tarfile.SYMTYPE, tarfile.LNKTYPE, tarfile.FIFOTYPE])
def test_nothing_but_files_is_taken_in(settings: Settings, tmp_path: Path, kind: bytes) -> None:
    """A link under a name of the manifest is refused too."""
    link = tarfile.TarInfo("boot/linux")
    link.type, link.linkname = kind, "/etc/shadow"
    source = _tar(
        tmp_path / "x.tar",
        (tarfile.TarInfo("manifest.json"), _manifest(tmp_path)),
        (link, b""),
    )
    with pytest.raises(ImportRefused, match="not in its manifest"):
        import_version(settings, source, _quiet)


@pytest.mark.parametrize("content", [b"y", b"xx", b""])
def test_another_content_is_refused(settings: Settings, tmp_path: Path, content: bytes) -> None:
    """Each file is held to the manifest while it comes."""
    source = _tar(
        tmp_path / "x.tar",
        (tarfile.TarInfo("manifest.json"), _manifest(tmp_path)),
        (tarfile.TarInfo("boot/linux"), content),
    )
    with pytest.raises(ImportRefused, match="boot/linux does not match"):
        import_version(settings, source, _quiet)
    assert [] == list(settings.assets_dir.glob(".building-*"))


def test_a_file_that_is_cut_short_is_refused(settings: Settings, tmp_path: Path) -> None:
    """Within a member, between two, and before the first."""
    make_version(version_dir(settings, "a"), "a", content=b"x" * 700)
    whole = tmp_path / "whole.tar"
    export_version(settings, "a", whole, _quiet)
    other = settings.model_copy(update={"home": tmp_path / "other"})
    for size in (0, 300, 2000, 6500):
        part = tmp_path / "part.tar"
        part.write_bytes(whole.read_bytes()[:size])
        with pytest.raises(ImportRefused):
            import_version(other, part, _quiet)


def test_what_is_no_export_is_refused(settings: Settings, tmp_path: Path) -> None:
    """Another tar, another file, and none at all."""
    strange = _tar(tmp_path / "a.tar", (tarfile.TarInfo("etc/passwd"), b"x"))
    text = tmp_path / "b.tar"
    text.write_text("hello" * 1000)
    for source in (strange, text, tmp_path / "none.tar"):
        with pytest.raises(ImportRefused):
            import_version(settings, source, _quiet)


def test_harmed_assets_are_not_exported(settings: Settings, tmp_path: Path) -> None:
    """Nor is anything left where the file should have come."""
    make_version(version_dir(settings, "a"), "a")
    (version_dir(settings, "a") / "boot/linux").write_bytes(b"y")
    with pytest.raises(AssetsUnusable):
        export_version(settings, "a", tmp_path / "a.tar", _quiet)
    assert not (tmp_path / "a.tar").exists()


def test_an_export_is_the_same_each_time(settings: Settings, tmp_path: Path) -> None:
    """Two exports of a version can be compared."""
    make_version(version_dir(settings, "a"), "a")
    make_live(settings, "a")
    for name in ("1.tar", "2.tar"):
        export_version(settings, "a", tmp_path / name, _quiet)
    assert (tmp_path / "1.tar").read_bytes() == (tmp_path / "2.tar").read_bytes()


def test_the_fingerprint_is_of_all_that_pcs_boot(tmp_path: Path) -> None:
    """An export with another kernel has another one, whatever key its manifest claims."""
    own = make_version(tmp_path / "a", "a")
    linux = own.files["boot/linux"].model_copy(update={"sha256": "0" * 64})
    forged = own.model_copy(update={"files": own.files | {"boot/linux": linux}})
    assert forged.signing_key == own.signing_key
    assert fingerprint_of(forged) != fingerprint_of(own)
    assert fingerprint_of(own) == fingerprint_of(make_version(tmp_path / "b", "a"))


def test_the_key_is_made_once_and_kept_from_others(settings: Settings) -> None:
    """It bears a date of 2010, its private half has mode 0600, its signatures repeat."""
    key = ArchiveKey(settings)
    first, second = key.ensure(), key.ensure()
    assert first == second
    assert 0o600 == key.file.stat().st_mode & 0o777
    assert b"PUBLIC KEY BLOCK" in first.armoured
    assert key.sign(b"text\n", BORN) == key.sign(b"text\n", BORN)


def _mirror(settings: Settings, folder: Path) -> PrivateApt:
    key = ArchiveKey(settings)
    public, moment = key.ensure(), datetime(2010, 1, 2, tzinfo=UTC)
    write_indices(
        folder / "debian", debs=[package_of(STANZA)], udebs=(), version="13.8", date=moment, key=key
    )
    keyring = folder / "key.gpg"
    keyring.write_bytes(public.binary)
    return PrivateApt(
        folder / "apt", uri=f"file:{folder / 'debian'}", suite="trixie", keyring=keyring
    )


def test_apt_takes_our_release_file(settings: Settings, tmp_path: Path) -> None:
    """Trusting our key alone, it verifies the mirror."""
    apt = _mirror(settings, tmp_path)
    apt.update()
    assert "Version: 13.8" in apt.release()


def test_apt_refuses_another_key(settings: Settings, tmp_path: Path) -> None:
    """A mirror that is signed by somebody else is not used."""
    apt = _mirror(settings, tmp_path)
    stranger = ArchiveKey(settings.model_copy(update={"home": tmp_path / "stranger"}))
    (tmp_path / "key.gpg").write_bytes(stranger.ensure().binary)
    with pytest.raises(AptFailed, match="Nothing was used"):
        apt.update()


def test_apt_refuses_an_index_that_was_changed(settings: Settings, tmp_path: Path) -> None:
    """The signed Release file gives it away."""
    apt = _mirror(settings, tmp_path)
    for file in (tmp_path / "debian/dists/trixie/main/binary-amd64").glob("Packages*"):
        file.write_bytes(file.read_bytes() + b" ")
    with pytest.raises(AptFailed):
        apt.update()


@pytest.fixture
def served(tmp_path: Path) -> Iterator[tuple[str, Path]]:
    """A folder and its URI on a loopback web server."""
    folder = tmp_path / "served"
    folder.mkdir()

    class Quiet(SimpleHTTPRequestHandler):
        def log_message(self, format: str, *args: object) -> None:  # noqa: A002 - its own name
            return

    server = ThreadingHTTPServer(("127.0.0.1", 0), partial(Quiet, directory=str(folder)))
    thread = threading.Thread(target=server.serve_forever, daemon=True)
    thread.start()
    yield f"http://127.0.0.1:{server.server_address[1]}", folder
    server.shutdown()
    server.server_close()
    thread.join()


def _file(folder: Path, name: str, content: bytes) -> ArchiveFile:
    (folder / name).write_bytes(content)
    return ArchiveFile(path=name, size=len(content), sha256=hashlib.sha256(content).hexdigest())


def test_each_content_is_fetched_once(served: tuple[str, Path], tmp_path: Path) -> None:
    """What is in the store is not fetched again, for whichever home; a harmed one is."""
    uri, folder = served
    store = ContentStore(tmp_path / "store")
    files = [_file(folder, name, name.encode() * 100) for name in ("a", "b", "c")]
    with DebianArchive(uri) as archive:
        assert 300 == archive.fetch(files, store, _quiet)
        assert 0 == archive.fetch(files, store, _quiet)
        kept = store.path(files[0].sha256)
        kept.chmod(0o644)
        kept.write_bytes(b"z" * 100)
        assert 100 == archive.fetch(files, store, _quiet)
    assert b"a" * 100 == kept.read_bytes()


@pytest.mark.parametrize("came", [b"y" * 5, b"x" * 4, b"x" * 6])
def test_a_file_of_another_content_never_gets_into_the_store(
    served: tuple[str, Path], tmp_path: Path, came: bytes
) -> None:
    """Changed, cut short or too long: it is refused by name and nothing is kept."""
    uri, folder = served
    store = ContentStore(tmp_path / "store")
    file = _file(folder, "a.deb", b"x" * 5)
    (folder / "a.deb").write_bytes(came)
    with DebianArchive(uri) as archive, pytest.raises(MirrorFailed, match=r"a\.deb does not match"):
        archive.fetch([file], store, _quiet)
    assert [] == [path for path in (tmp_path / "store").rglob("*") if path.is_file()]


def test_what_the_mirror_lacks_is_told_apart(served: tuple[str, Path], tmp_path: Path) -> None:
    """A missing file and one of another size are lacking; fetching one names it."""
    uri, folder = served
    here, gone, other = (_file(folder, name, name.encode()) for name in ("here", "gone", "other"))
    (folder / "gone").unlink()
    (folder / "other").write_bytes(b"longer than it was")
    with DebianArchive(uri) as archive:
        assert {"gone", "other"} == archive.lacking([here, gone, other])
        with pytest.raises(NotOnMirror, match="/gone"):
            archive.fetch([gone], ContentStore(tmp_path / "store"), _quiet)


def test_a_mirror_that_does_not_answer_is_named(tmp_path: Path) -> None:
    """With what to do."""
    with DebianArchive("http://127.0.0.1:9") as archive, pytest.raises(SetupFailed) as caught:
        archive.read("dists/x")
    assert "http://127.0.0.1:9/dists/x could not be fetched" in caught.value.detail
    assert "MUSTER_DEBIAN_MIRROR" in caught.value.remedy


def test_the_password_of_a_mirror_stands_in_no_error(served: tuple[str, Path]) -> None:
    """What is wrong is told in logs and in Prefect, with the host and the file."""
    uri, _ = served
    host = uri.removeprefix("http://")
    for there, what in ((host, "has no"), ("127.0.0.1:9", "could not be fetched")):
        with DebianArchive(f"http://me:hunter2@{there}") as archive:
            with pytest.raises(MirrorFailed, match=what) as caught:
                archive.read("dists/x")
            assert f"@{there}/dists/x" in str(caught.value)
            assert "hunter2" not in str(caught.value)


@pytest.mark.skipif(shutil.which("apt-get") is None, reason="needs apt")
def test_apt_logs_in_as_on_this_host(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The logins of /etc/apt/auth.conf.d count for the archive that is frozen, too."""
    told: set[str | None] = set()

    class Archive(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            told.add(self.headers.get("Authorization"))
            self.send_error(404)

        def log_message(self, format: str, *args: object) -> None:  # noqa: A002 - its own name
            return

    server = ThreadingHTTPServer(("127.0.0.1", 0), Archive)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    uri = f"http://127.0.0.1:{server.server_port}"
    (tmp_path / "auth.conf.d").mkdir()
    (tmp_path / "auth.conf.d/mirror.conf").write_text(f"machine {uri} login me password hunter2\n")
    monkeypatch.setattr(private_apt, "APT_DIR", tmp_path)
    apt = PrivateApt(tmp_path / "apt", uri=uri, suite="trixie", keyring=tmp_path / "k")
    with pytest.raises(AptFailed):
        apt.update()
    server.shutdown()
    server.server_close()
    assert {f"Basic {base64.b64encode(b'me:hunter2').decode()}"} == told
