"""A package index of one's own for tests: a folder that real pip takes its packages from."""

import io
import tarfile
import zipfile
from hashlib import sha256
from pathlib import Path

import pytest

from tasks.base.pip_download import Distribution

_BACKEND = """\
import pathlib

def get_requires_for_build_wheel(config_settings=None):
    return []

def prepare_metadata_for_build_wheel(metadata_directory, config_settings=None):
    pathlib.Path({ran!r}).touch()
    folder = pathlib.Path(metadata_directory) / "{name}-{version}.dist-info"
    folder.mkdir()
    (folder / "METADATA").write_text(
        "Metadata-Version: 2.1\\nName: {name}\\nVersion: {version}\\n")
    return folder.name
"""


class PackageIndex:
    """Wheels and source distributions in a folder; `use` points pip at them alone."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.ran = folder / "code-of-a-package-has-run"
        folder.mkdir()

    def use(self, monkeypatch: pytest.MonkeyPatch) -> None:
        """From now on pip, also in child processes, knows this folder and no network."""
        monkeypatch.setenv("PIP_NO_INDEX", "1")
        monkeypatch.setenv("PIP_FIND_LINKS", str(self.folder))
        monkeypatch.setenv("PIP_CONFIG_FILE", "/dev/null")

    def add_wheel(
        self, package: str, files: dict[str, bytes], version: str = "1.0"
    ) -> Distribution:
        """Put a wheel with these files there."""
        name = package.replace("-", "_")
        info = f"{name}-{version}.dist-info"
        path = self.folder / f"{name}-{version}-py3-none-any.whl"
        metadata = f"Metadata-Version: 2.1\nName: {package}\nVersion: {version}\n"
        wheel = "Wheel-Version: 1.0\nGenerator: t\nRoot-Is-Purelib: true\nTag: py3-none-any\n"
        with zipfile.ZipFile(path, "w") as archive:
            for file, content in files.items():
                archive.writestr(file, content)
            archive.writestr(f"{info}/METADATA", metadata)
            archive.writestr(f"{info}/WHEEL", wheel)
            archive.writestr(f"{info}/RECORD", "")
        return _pin(path, package, version, source=False)

    def add_sources(
        self, package: str, files: dict[str, str], version: str = "1.0"
    ) -> Distribution:
        """Put a source distribution there; its build backend leaves the mark `ran`."""
        name = package.replace("-", "_")
        backend = _BACKEND.format(ran=str(self.ran), name=name, version=version)
        project = '[build-system]\nrequires = []\nbuild-backend = "backend"\nbackend-path = ["."]\n'
        path = self.folder / f"{name}-{version}.tar.gz"
        with tarfile.open(path, "w:gz") as tar:
            extra = {"pyproject.toml": project, "backend.py": backend}
            for file, text in (files | extra).items():
                content = text.encode()
                member = tarfile.TarInfo(f"{name}-{version}/{file}")
                member.size = len(content)
                tar.addfile(member, io.BytesIO(content))
        return _pin(path, package, version, source=True)


def _pin(path: Path, package: str, version: str, *, source: bool) -> Distribution:
    content = path.read_bytes()
    return Distribution(
        package=package,
        version=version,
        sha256=sha256(content).hexdigest(),
        size=len(content),
        source=source,
    )
