"""Runs in a laboratory machine: print each Compose project's services and their files, as JSON.

It looks through the containers' own mounts, so it needs to know nothing of Muster's folders.
"""

import json
import stat
import subprocess
import sys
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

FOLDERS = ("config", "data", "declared", "run/secrets", "seeded", "tmp")


def docker(*arguments: str) -> str:
    return subprocess.run(["docker", *arguments], capture_output=True, check=False).stdout.decode()


def files(path: Path) -> Iterator[tuple[Path, str]]:
    """Mode, owner and text of everything at or below `path`. Databases are queried instead."""
    with suppress(FileNotFoundError, ProcessLookupError):
        status, data = path.lstat(), b""
        if path.is_symlink():
            data = bytes(path.readlink())
        elif path.is_file():
            data = path.read_bytes()
        else:
            yield from (each for child in path.iterdir() for each in files(child))
        text = "(binary)" if b"\0" in data else data.decode()
        yield (
            path,
            f"{stat.filemode(status.st_mode)} {status.st_uid}:{status.st_gid} {text}".strip(),
        )


def main() -> None:
    projects: dict[str, dict[str, str]] = {}
    for container in json.loads(docker("inspect", *docker("ps", "-aq").split()) or "[]"):
        labels, state = container["Config"]["Labels"], container["State"]
        if state["Status"] == "running":
            seen = projects.setdefault(labels["com.docker.compose.project"], {})
            service, root = labels["com.docker.compose.service"], Path(f"/proc/{state['Pid']}/root")
            seen[service] = "running more than once" if service in seen else "running"
            for path, text in (each for folder in FOLDERS for each in files(root / folder)):
                seen[f"{service}:/{path.relative_to(root)}"] = text
    json.dump(projects, sys.stdout)


if __name__ == "__main__":
    main()
