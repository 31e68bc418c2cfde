"""How versions come, go live, and go."""

import os
from pathlib import Path

import pytest

from fleet.home.settings import Settings
from fleet.machines.installation.assets import AssetsUnusable, live_id, stick_note, version_dir
from tasks.machines.assets.asset_versions import (
    building,
    changing,
    describe_files,
    make_live,
    previous_version,
    prune,
    publish,
)
from tests.support.assets import make_version


def _have(settings: Settings, *names: str) -> None:
    for day, name in enumerate(names, start=1):
        make_version(version_dir(settings, name), name, day=day)


def test_a_whole_version_gets_its_name(settings: Settings) -> None:
    """Published, it stands under its id, readable by a server that is not its owner."""
    (settings.assets_dir / "versions").mkdir(parents=True)
    for folder in (settings.assets_dir, settings.assets_dir / "versions"):
        folder.chmod(0o700)
    with building(settings) as scratch:
        staged = scratch / "staged"
        manifest = make_version(staged, "a")
        (staged / "boot/linux").chmod(0o600)
        publish(settings, staged, manifest)
    linux = version_dir(settings, "a") / "boot/linux"
    assert 0o644 == linux.stat().st_mode & 0o777
    assert {0o755} == {folder.stat().st_mode & 0o777 for folder in list(linux.parents)[:4]}
    assert [] == list(settings.assets_dir.glob(".building-*"))


def test_a_half_written_version_gets_no_name(settings: Settings) -> None:
    """A file that is cut short stops the publication, and nothing that is served changes."""
    _have(settings, "a")
    make_live(settings, "a")
    with building(settings) as scratch:
        staged = scratch / "staged"
        manifest = make_version(staged, "b", content=b"whole")
        (staged / "boot/initrd.gz").write_bytes(b"who")
        with pytest.raises(AssetsUnusable, match=r"boot/initrd\.gz: 3 bytes instead of 5"):
            publish(settings, staged, manifest)
    assert not version_dir(settings, "b").exists()
    assert "a" == live_id(settings)


def test_a_harmed_version_is_replaced(settings: Settings) -> None:
    """A whole one takes the place of a harmed one of its id."""
    _have(settings, "a")
    (version_dir(settings, "a") / "boot/linux").write_bytes(b"harmed")
    with building(settings) as scratch:
        staged = scratch / "staged"
        publish(settings, staged, make_version(staged, "a"))
    assert b"x" == (version_dir(settings, "a") / "boot/linux").read_bytes()


def test_live_is_switched_by_one_rename(settings: Settings) -> None:
    """The link is relative, says whether it changed, and leaves no other name behind."""
    _have(settings, "a", "b")
    assert (True, False) == (make_live(settings, "a"), make_live(settings, "a"))
    assert make_live(settings, "b")
    assert "versions/b" == os.readlink(settings.assets_dir / "live")
    assert ["live", "versions"] == sorted(p.name for p in settings.assets_dir.iterdir())


def test_a_harmed_version_does_not_go_live(settings: Settings) -> None:
    """A rollback to harmed files would be worse than staying."""
    _have(settings, "a", "b")
    make_live(settings, "b")
    (version_dir(settings, "a") / "boot/linux").write_bytes(b"y")
    with pytest.raises(AssetsUnusable, match="its SHA-256 is another"):
        make_live(settings, "a")
    assert "b" == live_id(settings)


def test_an_unknown_version_is_told_with_those_there_are(settings: Settings) -> None:
    """The words help to type the right one."""
    _have(settings, "a", "b")
    with pytest.raises(AssetsUnusable, match="Versions here: b, a"):
        make_live(settings, "c")


@pytest.mark.parametrize(("live", "expected"), [("c", "b"), ("b", "a")])
def test_back_is_the_version_before_the_live_one(
    settings: Settings, live: str, expected: str
) -> None:
    """Going back twice goes back two versions."""
    _have(settings, "a", "b", "c")
    make_live(settings, live)
    assert expected == previous_version(settings)


def test_from_the_oldest_there_is_no_way_back(settings: Settings) -> None:
    """That is said, and nothing is switched."""
    _have(settings, "a", "b")
    make_live(settings, "a")
    with pytest.raises(AssetsUnusable, match="no older assets"):
        previous_version(settings)


@pytest.mark.parametrize(
    ("keep", "live", "expected"),
    [
        (0, "d", ["a", "b", "broken", "c"]),
        (2, "d", ["a", "broken"]),
        (2, "a", ["b", "broken"]),
        (9, "d", ["broken"]),
    ],
)
def test_pruning_keeps_the_live_one_and_the_newest_others(
    settings: Settings, keep: int, live: str, expected: list[str]
) -> None:
    """What is live is never removed, however old it is."""
    _have(settings, "a", "b", "c", "d")
    (settings.assets_dir / "versions/broken").mkdir()
    make_live(settings, live)
    assert expected == prune(settings.model_copy(update={"assets_keep": keep}))
    assert live == live_id(settings)


def test_pruning_keeps_what_was_live_a_moment_ago(settings: Settings) -> None:
    """PCs may be installing from it, also where somebody had gone back to it past newer ones."""
    _have(settings, "a", "b", "c", "d")
    make_live(settings, "d")
    assert ["b"] == prune(settings.model_copy(update={"assets_keep": 1}), "a")


def test_pruning_keeps_the_version_of_the_newest_stick(settings: Settings) -> None:
    """Its kernel needs the modules of that version."""
    _have(settings, "a", "b", "c", "d")
    make_live(settings, "d")
    stick_note(settings).write_text("a\n")
    assert ["b"] == prune(settings.model_copy(update={"assets_keep": 1}))


def test_what_a_killed_build_left_is_removed(settings: Settings) -> None:
    """The next holder of the lock clears it away."""
    left = settings.assets_dir / ".building-dead"
    left.mkdir(parents=True)
    with changing(settings):
        assert not left.exists()


def test_files_are_described_without_links(tmp_path: Path) -> None:
    """A manifest has contents; the one link of a mirror is no content."""
    (tmp_path / "a").write_bytes(b"12")
    (tmp_path / "b").symlink_to("a")
    (tmp_path / "manifest.json").write_text("{}")
    assert {"a": 2} == {path: file.size for path, file in describe_files(tmp_path).items()}
