"""Build hooks: pinned requirements, and one package that holds all folders."""

import re
import shutil
import subprocess
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface
from hatchling.metadata.plugin.interface import MetadataHookInterface

# Not after a backslash: this pattern is in the wheel too, and a control node builds with it.
_IN_A_CLONE = re.compile(rb"(?<![\w./~\\])\./muster(?![\w/-]|\.\w)")


class Metadata(MetadataHookInterface):
    """Adds the commit to the version, and the pins of constraints.txt to the requirements."""

    def update(self, metadata: dict[str, Any]) -> None:
        # pip takes a package of the same version for the same package.
        metadata["version"] = f"{self.config['version']}{_commit(Path(self.root))}"
        running, _, _ = Path(self.root, "constraints.txt").read_text().partition("\n\n")
        pins = [line.split()[0] for line in running.splitlines() if not line.startswith("#")]
        metadata["dependencies"] = [*metadata["dependencies"], *pins]


def name_installed_command(content: bytes) -> bytes:
    """A file's content with `muster` for the clone's `./muster`; paths stay as they are."""
    return _IN_A_CLONE.sub(b"muster", content)


def _commit(root: Path) -> str:
    """The commit as a local version that grows; empty without git's data."""
    git = ["git", "-c", f"safe.directory={root}", f"--git-dir={root / '.git'}"]
    if not (root / ".git").exists() or not shutil.which("git"):
        return ""
    count = subprocess.check_output([*git, "rev-list", "--count", "HEAD"], text=True).strip()
    commit = subprocess.check_output([*git, "rev-parse", "--short", "HEAD"], text=True).strip()
    return f"+{count}.g{commit}"


class OnePackage(BuildHookInterface):
    """The launcher becomes the top of the package. A development install has it in the clone.

    Texts in the wheel say `muster` instead of `./muster`, as its users type it.
    """

    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        if version != "standard":
            return
        forced = build_data["force_include"]
        forced["muster_product/__init__.py"] = "__init__.py"
        self.reworded = TemporaryDirectory()
        for file in list(self.build_config.builder.recurse_included_files()):
            content = Path(file.path).read_bytes()
            reworded = name_installed_command(content)
            if reworded != content:
                copy = Path(self.reworded.name, file.relative_path)
                copy.parent.mkdir(parents=True, exist_ok=True)
                copy.write_bytes(reworded)
                copy.chmod(Path(file.path).stat().st_mode)
                forced[str(copy)] = file.relative_path

    def finalize(self, version: str, build_data: dict[str, Any], artifact_path: str) -> None:
        del build_data, artifact_path
        if version == "standard":
            self.reworded.cleanup()
