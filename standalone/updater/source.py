"""Where a copy of Muster came from. As a program, it prints that for a control node."""

import json
import re
import shutil
import sys
from collections.abc import Mapping
from dataclasses import asdict, dataclass, fields, replace
from functools import partial
from pathlib import Path
from typing import Any, Self
from urllib.parse import unquote, urlsplit

from standalone.base.product import PRODUCT
from standalone.base.programs import captured

RECORD = "source.json"
"""The file in which a copy without git's data carries its source."""
WORK = ".update"
"""The updater's folder in a clone, or in a package's virtual environment."""
_BUILD = re.compile(r"\+(\d+)\.g([0-9a-f]+)")


@dataclass(frozen=True)
class Stored:
    """A record that older and newer versions read too, so unknown fields are ignored."""

    @classmethod
    def of(cls, values: Mapping[str, Any]) -> Self:
        return cls(**{each.name: values[each.name] for each in fields(cls) if each.name in values})

    def to_json(self) -> str:
        return json.dumps(asdict(self), indent=1) + "\n"


@dataclass(frozen=True)
class Source(Stored):
    """A git repository or a wheel, and one version of it. What is unknown is empty."""

    url: str = ""
    ref: str = "HEAD"
    commit: str = ""
    """Without the owner's own commits."""
    number: int = 0
    """The number of commits up to this one."""
    is_package: bool = False
    """Its files come from a wheel, so they differ from the commit's."""
    by_update: bool = False

    @property
    def is_wheel(self) -> bool:
        return self.url.endswith(".whl")

    @property
    def is_remote(self) -> bool:
        return ":" in self.url and not self.url.startswith("/")


def source_of(product: Path = PRODUCT) -> Source:
    """The source of a clone, a package, or a copy of either."""
    if (product / ".git").exists() and shutil.which("git"):
        return _of_clone(product)
    found = _of_package(product) if (product / "__init__.py").exists() else None
    # pip leaves the record behind when the owner installs another version by hand.
    if (product / RECORD).exists() and (found is None or f"/{WORK}/" in found.url):
        return Source.of(json.loads((product / RECORD).read_bytes()))
    return found or Source()


def upstream_of(source: Source) -> Source:
    """For another computer: the remote that a local clone follows, if that has this version."""
    found, visited = source, set[str]()
    while found.url.startswith("/") and found.url not in visited and shutil.which("git"):
        visited.add(found.url)
        ask = partial(_ask_git, clone := Path(found.url))
        branch = ask("rev-parse", "--abbrev-ref", found.ref)
        base = ask("merge-base", source.commit, f"{branch}@{{upstream}}")
        if not (base and base.startswith(source.commit)):
            break
        followed = _of_clone(clone, branch)
        found = replace(source, url=followed.url, ref=followed.ref)
    return found if found.is_remote else source


def plain_url(url: str) -> str:
    """A URL without credentials, or the path of a file URL. Pure."""
    if url.startswith("file://"):
        return unquote(urlsplit(url).path)
    return re.sub(r"(https?://)[^/\s]*@", r"\1", url)


def build_of(name: str) -> tuple[int, str]:
    """The number and the commit in a package's version or file name. Pure."""
    found = _BUILD.search(name)
    return (int(found[1]), found[2]) if found else (0, "")


def _ask_git(clone: Path, *words: str) -> str:
    command = ["git", "-c", f"safe.directory={clone}", "-C", str(clone), *words]
    return captured(command).stdout.strip()


def _of_clone(clone: Path, branch: str = "") -> Source:
    ask = partial(_ask_git, clone)
    branch = branch or ask("branch", "--show-current")
    remote = ask("config", f"branch.{branch}.remote") or "origin"
    commit = ask("merge-base", "HEAD", "@{upstream}") or ask("rev-parse", "HEAD")
    url = plain_url(ask("remote", "get-url", remote))
    return Source(
        url=url if ":" in url else str((clone / url).resolve()),
        ref=ask("config", f"branch.{branch}.merge") or "HEAD",
        commit=commit,
        number=int(ask("rev-list", "--count", commit) or 0),
    )


def _of_package(product: Path) -> Source | None:
    """From what pip, pipx and uv record (PEP 610)."""
    for folder in product.parent.glob("muster-*.dist-info"):
        file = folder / "direct_url.json"
        direct = json.loads(file.read_bytes()) if file.exists() else {}
        git, (number, commit) = direct.get("vcs_info", {}), build_of(folder.name)
        url, ref = plain_url(direct.get("url", "")), git.get("requested_revision", "HEAD")
        return Source(url, ref, git.get("commit_id", commit), number, is_package=True)
    return None


if __name__ == "__main__":
    sys.stdout.write(source_of().to_json())
