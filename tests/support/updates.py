"""A git repository that stands for the place where Muster is published."""

import shutil
import subprocess
from collections.abc import Mapping
from pathlib import Path

from fleet.settings import CHECKOUT


def git(folder: Path, *words: str) -> str:
    author = ("-c", "user.name=test", "-c", "user.email=test@example.org")
    return subprocess.check_output(["git", *author, "-C", folder, *words], text=True).strip()


def publish(folder: Path, subject: str, files: Mapping[str, str] | None = None) -> str:
    """Commit the folder with these files, and return the commit."""
    if not (folder / ".git").exists():
        folder.mkdir(parents=True, exist_ok=True)
        git(folder, "init", "--quiet", "--initial-branch=main")
    for name, content in (files or {}).items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(content)
        (folder / name).chmod(0o755 if content.startswith("#!") else 0o644)
    git(folder, "add", "--all")
    git(folder, "commit", "--quiet", "--allow-empty", "--message", subject)
    return git(folder, "rev-parse", "HEAD")


def publish_release(folder: Path, commit: str) -> str:
    """Begin the repository with a commit of Muster's history."""
    folder.mkdir()
    packed = subprocess.check_output(["git", "-C", CHECKOUT, "archive", commit, ":!tests"])
    subprocess.run(["tar", "-x", "-C", folder], input=packed, check=True)
    return publish(folder, f"Release {commit}")


def publish_checkout(folder: Path) -> str:
    """Commit the code under test."""
    if folder.exists():
        git(folder, "rm", "-r", "--quiet", ".")
    for name in git(CHECKOUT, "ls-files", "-co", "--exclude-standard", ":!tests").splitlines():
        if (CHECKOUT / name).is_file():
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(CHECKOUT / name, folder / name)
    return publish(folder, "This version")
