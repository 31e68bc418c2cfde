"""Usage: muster-compose run|clean NAME, from Nomad; or muster-compose REQUEST, from Muster.

A request reads its arguments as one line of JSON, and prints lines of JSON: any number with
`progress`, then one with `result` or `error`.
"""

import json
import os
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path
from typing import Any

import engine
import layout
import mounts
import outside
import proxy
import task
from description import describe
from gate import entrance
from layers import databases
from new_volume import add_volume


def resolve(images: list[str]) -> Any:
    """Each image's digest and CPUs in its registry, and this machine's CPU."""
    own = engine.call("GET /version")["Arch"]

    def look_up(image: str) -> Any:
        try:
            found = engine.published(image)
        except engine.Failed as error:
            raise engine.Failed(f"{image}: {error}") from error
        cpus = {each["architecture"] for each in found["Platforms"] or ()} - {"unknown", ""}
        return {"digest": found["Descriptor"]["digest"], "cpus": sorted(cpus), "own_cpu": own}

    with ThreadPoolExecutor(4) as pool:
        return dict(zip(images, pool.map(look_up, images), strict=True))


def pull(platforms: dict[str, str]) -> Any:
    """Download these images, and return the paths of each one's VOLUME instructions."""

    def volumes(image: str) -> list[str]:
        details = engine.pull(image, platforms[image], lambda text: _send(progress=text))
        return sorted((details["Config"] or {}).get("Volumes") or ())

    with ThreadPoolExecutor(4) as pool:
        return dict(zip(platforms, pool.map(volumes, platforms), strict=True))


def discard(images: list[str]) -> None:
    for image in images:
        with suppress(engine.Failed):  # Docker keeps an image that a container uses
            engine.call(f"DELETE /images/{image}")


def pins(folder: str) -> Any:
    file = Path(folder, "release.json")
    return json.loads(file.read_bytes())["pins"] if file.exists() else {}


def compare(folder: str, release: str) -> Any:
    """What deploying this release would do to the files, and which data it would not mount."""
    old, new = layout.load(Path(folder, "release.json")), json.loads(release)
    for each in (old, new):
        outside.redirect(Path(folder).resolve(), each)
    files = layout.Layout(Path(folder).resolve(), new)
    changes = files.changes()._asdict()
    found = {kind: [x.replace("files", ".", 1) for x in paths] for kind, paths in changes.items()}
    is_draft = all(image == pin for image, pin in new["pins"].items())  # before the pull
    declared = _declared if is_draft else lambda _: list[str]()
    lost = mounts.dropped(old.get("compose", {"services": {}}), new["compose"], declared)
    return found | {"unmounted": sorted({x.shown for x in lost if files.holds_data(x.path)})}


def _declared(image: str) -> list[str]:
    with suppress(engine.Failed):
        return sorted(
            (engine.call(f"GET /images/{image}/json")["Config"] or {}).get("Volumes") or ()
        )
    return []


def write(folder: str, name: str, text: str) -> int:
    """Store a file in the volume, and return when its content last changed."""
    if not Path(folder).is_dir():
        raise engine.Failed(f"{folder} is missing; muster volume restore brings it back")
    layout.store(Path(folder, name), text.encode())
    return Path(folder, name).stat().st_mtime_ns


def certify(folder: str, name: str, local: str, public: Any, agent: Any) -> bool:
    """Store the certificates. Unlike the one for NAME.local, public ones stay out of the volume."""
    write(folder, "tls.pem", local)
    return proxy.publish(name, public, agent)


def remove(name: str) -> None:
    task.remove(name)
    if not (proxy.RUN / f"{name}.address").exists():
        proxy.publish(name, {})


def _send(**message: Any) -> None:
    sys.stdout.write(f"{json.dumps(message)}\n")


def main(action: str, name: str = "") -> None:
    os.umask(0o022)
    offered = (resolve, pull, discard, describe, pins, compare, write, certify, remove, add_volume)
    for_closed, for_backups = (entrance, task.address, task.protect), (databases, layout.join)
    requests: Any = {each.__name__: each for each in (*offered, *for_closed, *for_backups)}
    try:
        if name:
            {"run": task.run, "clean": task.clean}[action](name)
        else:
            _send(result=requests[action](**json.loads(sys.stdin.readline())))
    except (engine.Failed, OSError) as error:
        if name:
            sys.exit(str(error))
        _send(error=str(error))


if __name__ == "__main__":
    main(*sys.argv[1:])
