"""Programs from conda-forge come from the owner's mirror."""

import hashlib
import io
import json
import tarfile
from pathlib import Path

import pytest

from clients.conda_forge import from_conda_forge
from fleet.home.settings import Settings
from standalone.base.errors import SetupFailed
from tests.conftest import free_port


def mirror_with_tool(folder: Path) -> str:
    """Create a conda channel with one package, and return that package's SHA-256."""
    about = {"name": "tool", "version": "1", "build": "0", "build_number": 0, "subdir": "linux-64"}
    paths = {"paths_version": 1, "paths": [{"_path": "bin/tool", "path_type": "hardlink"}]}
    files = {"bin/tool": "it", "info/index.json": about, "info/paths.json": paths}
    (package := folder / "conda-forge/linux-64/tool-1-0.tar.bz2").parent.mkdir(parents=True)
    with tarfile.open(package, "w:bz2") as archive:
        for name, content in files.items():
            entry, data = tarfile.TarInfo(name), json.dumps(content).encode()
            entry.size = len(data)
            archive.addfile(entry, io.BytesIO(data))
    sha256 = hashlib.sha256(package.read_bytes()).hexdigest()
    index = {"packages": {package.name: about | {"sha256": sha256}}}
    package.with_name("repodata.json").write_text(json.dumps(index))
    return sha256


def test_a_program_comes_from_the_launchers_mirror(tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    settings = Settings(home=tmp_path / "home", cache_dir=tmp_path / "cache")
    sha256 = mirror_with_tool(tmp_path)
    monkeypatch.setenv("CONDA_CHANNEL_ALIAS", tmp_path.as_uri())
    with pytest.raises(SetupFailed, match="with the expected SHA-256"):
        from_conda_forge(settings, "tool", "1", "0" * 64)
    assert '"it"' == from_conda_forge(settings, "tool", "1", sha256).read_text()


def test_a_mirrors_password_is_not_in_the_error(tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    settings = Settings(home=tmp_path / "home", cache_dir=tmp_path / "cache")
    monkeypatch.setenv("CONDA_CHANNEL_ALIAS", f"http://anna:canary-pass@127.0.0.1:{free_port()}")
    with pytest.raises(SetupFailed, match="cannot be downloaded") as failure:
        from_conda_forge(settings, "tool", "1", "0" * 64)
    assert "canary-pass" not in str(failure.value)
