"""The source on the generic stick has nothing of the owner who has built it."""

import json
import subprocess
import tarfile
from pathlib import Path

import pytest

from standalone.base.errors import InvalidRequest, SetupFailed
from standalone.updater.source import source_of
from tasks.home.public_source import pack_source, public_source

FORGE = "https://forge.example/muster.git"
PUBLISHED = {
    "muster": "#!/bin/sh\n",
    "inventory/static.yaml": "machines:\n",
    "roles/provisioning_api/vars/main.yml": "__provisioning_api_parts: [muster, inventory, roles]",
}


def write(folder: Path, files: dict[str, str]) -> None:
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)
    (folder / "muster").chmod(0o755)


def git(folder: Path, *words: str) -> str:
    command = ["git", "-c", "user.name=Test", "-c", "user.email=test@example.org", *words]
    return subprocess.check_output(command, cwd=folder, text=True).strip()


def commit(folder: Path, files: dict[str, str]) -> None:
    write(folder, files)
    git(folder, "add", "--all")
    git(folder, "commit", "--quiet", "--message=Change")


def unpacked(product: Path, folder: Path) -> dict[str, str]:
    """Unpack its source into `folder`, and return the files beside the record."""
    pack_source(public_source(None, product), packed := folder.with_suffix(".tar.gz"), product)
    with tarfile.open(packed) as archive:
        names = archive.getnames()
    folder.mkdir()
    subprocess.run(["tar", "-xf", packed, "-C", folder], check=True)
    assert 0o755 == (folder / "muster").stat().st_mode & 0o777
    return {name: (folder / name).read_text() for name in names if name != "source.json"}


@pytest.fixture
def clone(tmp_path: Path) -> Path:
    git(tmp_path, "init", "--quiet", "upstream")
    commit(tmp_path / "upstream", PUBLISHED | {"tests/key.pem": "not for a control node"})
    git(tmp_path, "clone", "--quiet", "upstream", "clone")
    return tmp_path / "clone"


def test_a_clone_gives_its_upstreams_files(clone: Path, tmp_path: Path) -> None:
    published = git(clone, "rev-parse", "HEAD")
    git(clone, "remote", "set-url", "origin", FORGE)
    commit(clone, {"inventory/static.yaml": "nas: 192.0.2.7"})
    write(clone, {"inventory/secrets.yaml": "password", "muster": "edited"})

    assert PUBLISHED == unpacked(clone, tmp_path / "copy")
    recorded = source_of(tmp_path / "copy")
    assert (FORGE, published, 1) == (recorded.url, recorded.commit, recorded.number)


def test_a_wheel_gives_its_files_and_not_its_folder(tmp_path: Path) -> None:
    product = tmp_path / "site-packages/muster_product"
    write(product, PUBLISHED | {"__init__.py": "", "roles/__pycache__/a.pyc": str(product)})
    (record := product.with_name("muster-0.7.0+12.gabc1234.dist-info")).mkdir()
    (record / "direct_url.json").write_text(json.dumps({"url": "file:///home/anna/muster.whl"}))

    assert PUBLISHED == unpacked(product, tmp_path / "copy")
    recorded = source_of(tmp_path / "copy")
    assert ("", "abc1234", True) == (recorded.url, recorded.commit, recorded.is_package)


@pytest.mark.parametrize(
    ("remote", "recorded"),
    [
        ("https://anna:token@forge.example/muster.git", FORGE),
        ("git@forge.example:muster.git", ""),
        ("http://forge.example/muster.git", ""),
        ("../upstream", ""),
    ],
)
def test_only_an_https_source_is_recorded(clone: Path, remote: str, recorded: str) -> None:
    git(clone, "remote", "set-url", "origin", remote)
    assert recorded == public_source(None, clone).url


def test_another_source_can_be_named(clone: Path) -> None:
    source = public_source(f"git+{FORGE}#stable", clone)
    assert (FORGE, "stable") == (source.url, source.ref)


@pytest.mark.parametrize(
    "url",
    ["/srv/muster", "http://forge.example/m", "https://a:b@forge.example/m", f"{FORGE}?token=1"],
)
def test_a_source_that_is_private_or_unsafe_is_refused(clone: Path, url: str) -> None:
    with pytest.raises(InvalidRequest, match="git repository"):
        public_source(url, clone)


def test_a_copy_is_refused_as_it_may_have_the_owners_files(clone: Path, tmp_path: Path) -> None:
    unpacked(clone, tmp_path / "copy")
    with pytest.raises(SetupFailed, match="neither a git clone nor an installed package"):
        public_source(None, tmp_path / "copy")
