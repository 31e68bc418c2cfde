"""What a version of the assets is, and how harm to it is told."""

from datetime import UTC, datetime
from pathlib import Path

import pytest
from pydantic import ValidationError

from fleet.home.settings import Settings
from fleet.machines.installation.assets import (
    BOOT_FILES,
    RELEASE_FILES,
    AssetFile,
    AssetsUnusable,
    Manifest,
    check_live,
    check_version,
    list_versions,
    live_id,
    live_manifest,
    read_manifest,
    version_dir,
)
from tests.support.assets import make_version


def test_a_whole_version_has_no_problems(tmp_path: Path) -> None:
    """What is as its manifest says is whole."""
    make_version(tmp_path, "13.8-a")
    assert [] == check_version(tmp_path)


def _corrupt(folder: Path) -> None:
    (folder / "boot/linux").write_bytes(b"LINUX" + b"\0" * 5)


@pytest.mark.parametrize(
    ("harm", "expected"),
    [
        (lambda folder: (folder / "boot/linux").unlink(), ("boot/linux", "missing")),
        (lambda folder: (folder / "boot/linux").write_bytes(b"x"), ("boot/linux", "size")),
        (_corrupt, ("boot/linux", "content")),
        (lambda folder: (folder / "boot/new").write_bytes(b"x"), ("boot/new", "extra")),
        (lambda folder: (folder / "manifest.json").unlink(), ("manifest.json", "unreadable")),
        (
            lambda folder: (folder / "manifest.json").write_text("{"),
            ("manifest.json", "unreadable"),
        ),
    ],
)
def test_each_harm_is_named(tmp_path: Path, harm: object, expected: tuple[str, str]) -> None:
    """A file that is missing, cut, changed or strange is named with what is wrong."""
    make_version(tmp_path, "13.8-a", content=b"0123456789")
    assert callable(harm)
    harm(tmp_path)
    assert [expected] == [(p.path, p.problem) for p in check_version(tmp_path)]


def test_a_link_in_a_files_place_is_no_file(tmp_path: Path) -> None:
    """A symbolic link could lead out of the version."""
    make_version(tmp_path, "13.8-a")
    (tmp_path / "boot/linux").unlink()
    (tmp_path / "boot/linux").symlink_to("/etc/passwd")
    assert [("boot/linux", "missing")] == [(p.path, p.problem) for p in check_version(tmp_path)]


def test_a_manifest_must_name_what_boots(tmp_path: Path) -> None:
    """A version without its kernel is not whole, even if its manifest does not ask for one."""
    manifest = make_version(tmp_path, "13.8-a")
    files = {path: file for path, file in manifest.files.items() if path != "boot/linux"}
    (tmp_path / "boot/linux").unlink()
    changed = manifest.model_copy(update={"files": files})
    (tmp_path / "manifest.json").write_text(changed.model_dump_json())
    assert ["boot/linux"] == [p.path for p in check_version(tmp_path)]


@pytest.mark.parametrize("path", ["/etc/passwd", "../x", "a/../b", "./a", "a//../b", "", "a\\b"])
def test_no_manifest_leads_out_of_its_version(path: str) -> None:
    """Absolute paths and `..` are refused when a manifest is read."""
    files = {path: AssetFile(sha256="0" * 64, size=1)}
    with pytest.raises(ValidationError):
        Manifest(
            id="a",
            created_at=datetime(2026, 1, 1, tzinfo=UTC),
            suite="trixie",
            debian_version="13.8",
            kernel_version="6",
            signing_key="",
            files=files,
            packages={},
            udebs={},
        )


@pytest.mark.parametrize("version_id", ["../x", "", ".hidden", "a/b", "A", "x" * 65])
def test_what_is_no_id_names_no_folder(settings: Settings, version_id: str) -> None:
    """An id is one plain name."""
    with pytest.raises(AssetsUnusable):
        version_dir(settings, version_id)


def test_without_assets_nothing_is_live(settings: Settings) -> None:
    """That nothing is live is a problem of its own."""
    assert (None, None) == (live_id(settings), live_manifest(settings))
    assert ["live"] == [p.path for p in check_live(settings)]


def test_the_live_version_is_the_one_linked(settings: Settings) -> None:
    """`live` names a version, and its files are checked."""
    made = make_version(version_dir(settings, "13.8-a"), "13.8-a")
    (settings.assets_dir / "live").symlink_to("versions/13.8-a")
    assert ("13.8-a", made) == (live_id(settings), live_manifest(settings))
    assert [] == check_live(settings)


def test_versions_are_listed_newest_first(settings: Settings) -> None:
    """A folder without a readable manifest is not listed."""
    for day, name in enumerate(("b", "a", "c"), start=1):
        make_version(version_dir(settings, name), name, day=day)
    (settings.assets_dir / "versions/broken").mkdir()
    assert ["c", "a", "b"] == [manifest.id for manifest in list_versions(settings)]


def test_a_manifest_survives_being_written(tmp_path: Path) -> None:
    """Read back, it is the same; its size is that of all files."""
    made = make_version(tmp_path, "13.8-a", content=b"abc")
    assert made == read_manifest(tmp_path)
    assert 3 * (len(BOOT_FILES) + len(RELEASE_FILES)) == made.size
