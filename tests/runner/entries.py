"""The entries of `./muster test long` and `metal`, as `tests/entries.yaml` declares them."""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

FILE = "tests/entries.yaml"


@dataclass(frozen=True)
class Paths:
    """Files, folders that end with `/`, and globs whose `*` stays within one folder."""

    patterns: tuple[str, ...]

    def among(self, files: Iterable[str]) -> frozenset[str]:
        """The files that match. Markdown never does, because no entry reads it."""
        parts = (
            re.escape(each).replace(r"\*", "[^/]*") + (".+" if each.endswith("/") else "")
            for each in self.patterns
        )
        matching = filter(re.compile("|".join(parts)).fullmatch, files)
        return frozenset(file for file in matching if not file.endswith(".md"))


@dataclass(frozen=True)
class Entry:
    """Test files that run in one process. `covers` includes the pins; `estimate` is in minutes."""

    name: str
    files: tuple[str, ...]
    covers: Paths
    estimate: float = 10
    shard: str = ""
    alone: bool = False
    has_laboratory: bool = False

    @property
    def is_metal(self) -> bool:
        return self.name.startswith("metal/")


@dataclass(frozen=True)
class Declared:
    """`ci` has the paths for which `./muster test full` is enough. `release` names entries."""

    entries: tuple[Entry, ...]
    ci: Paths
    pins: tuple[str, ...]
    release: tuple[str, ...]

    @property
    def shards(self) -> list[str]:
        return sorted({entry.shard for entry in self.entries if entry.shard})


def read(checkout: Path) -> Declared:
    data = yaml.safe_load((checkout / FILE).read_text("utf-8"))

    def entry(name: str, fields: dict[str, Any]) -> Entry:
        globs = fields.pop("files", [name])
        found = sorted(path for each in globs for path in checkout.glob(f"tests/{each}"))
        covers = (path for each in fields.pop("covers") for path in data["areas"].get(each, [each]))
        return Entry(
            name,
            tuple(str(path.relative_to(checkout)) for path in found),
            Paths((*covers, *data["pins"])),
            has_laboratory=any("mark.root" in path.read_text("utf-8") for path in found),
            **fields,
        )

    entries = (entry(name, fields) for name, fields in data["entries"].items())
    return Declared(
        tuple(entries), Paths(tuple(data["ci"])), tuple(data["pins"]), tuple(data["release"])
    )
