"""Runs in a laboratory machine: make an image from its files, and push it to its own registry.

Usage: compose_images.py RECIPE NAME:TAG [RELEASE [CPU]]. Another RELEASE gives another digest.
"""

import gzip
import hashlib
import io
import json
import re
import subprocess
import sys
import tarfile
from urllib.request import ProxyHandler, Request, build_opener

TYPE = "application/vnd.docker."
BIN = "/usr/lib/postgresql/17/bin"
POSTGRES = """if [ ! -e $PGDATA/PG_VERSION ]; then
    echo "$POSTGRES_PASSWORD" >/tmp/password
    initdb --no-locale --no-sync -E UTF8 -U "$POSTGRES_USER" --pwfile /tmp/password
    echo "create database ${POSTGRES_DB:-$POSTGRES_USER}" | postgres --single postgres
    echo "host all all all scram-sha-256" >>$PGDATA/pg_hba.conf
fi
exec postgres -h '*' -k /tmp -c jit=off"""
SHELL = {"Volumes": {"/declared": {}}, "Env": ["PATH=/bin"], "StopSignal": "SIGKILL"}
# The files of each image besides BusyBox, and its configuration.
RECIPES = {
    "busybox": ([], SHELL),
    "sqlite": (["/bin/sqlite3"], SHELL | {"User": "root"}),
    "miniflux": (["/usr/bin/miniflux"], {"Cmd": ["miniflux"], "Env": ["LISTEN_ADDR=0.0.0.0:8080"]}),
    "postgres": (
        [
            *(f"{BIN}/{each}" for each in ("postgres", "initdb", "psql", "pg_isready")),
            *(f"{BIN[:-3]}lib/{each}.so" for each in ("plpgsql", "dict_snowball", "hstore")),
            *("/usr/share/postgresql/17", "/usr/share/zoneinfo/UTC"),
        ],
        {
            "Cmd": ["sh", "-ec", POSTGRES],
            "Env": [f"PATH=/bin:{BIN}", "PGDATA=/var/lib/postgresql/17", "PGHOST=/tmp"],
            "Volumes": {"/var/lib/postgresql": {}},
            "StopSignal": "SIGINT",
        },
    ),
}


def output(*command: str) -> str:
    return subprocess.run(command, capture_output=True, text=True, check=False).stdout


def libraries(*programs: str) -> list[str]:
    return re.findall(r"(/\S+) \(0x", output("ldd", *programs))


def undated(entry: tarfile.TarInfo) -> tarfile.TarInfo:
    entry.mtime = 0
    return entry


def layer(paths: list[str]) -> bytes:
    paths = ["/bin/busybox", *paths]
    with tarfile.open(fileobj=(packed := io.BytesIO()), mode="w", dereference=True) as archive:
        for path in sorted({"/etc/passwd", "/etc/group", *paths, *libraries(*paths)}):
            archive.add(path, filter=undated)
        for name in sorted(set(output("busybox", "--list").split()) - {"busybox"}):
            link = tarfile.TarInfo(f"bin/{name}")
            link.type, link.linkname = tarfile.SYMTYPE, "busybox"
            archive.addfile(link)
        for name in ("tmp", "declared", "seeded", "seeded/from-image", "var/lib/postgresql"):
            folder = tarfile.TarInfo(name)
            folder.type, folder.mode, folder.uid = tarfile.DIRTYPE, 0o755, 33
            archive.addfile(folder)
    return gzip.compress(packed.getvalue(), 1, mtime=0)


def digest(data: bytes) -> str:
    return f"sha256:{hashlib.sha256(data).hexdigest()}"


def send(method: str, url: str, data: bytes, kind: str = "application/octet-stream") -> str:
    request = Request(url, data, {"Content-Type": kind}, method=method)
    with build_opener(ProxyHandler({})).open(request) as answer:
        return answer.headers["Location"]


def push(host: str, image: str, config: object, layers: list[bytes], cpu: str = "") -> None:
    """The layers are compressed with gzip."""
    name, tag = image.split(":")
    base = f"http://{host}:5000/v2/{name}"

    def blob(kind: str, data: bytes) -> dict[str, object]:
        send("PUT", f"{send('POST', f'{base}/blobs/uploads/', b'')}&digest={digest(data)}", data)
        return {"mediaType": TYPE + kind, "size": len(data), "digest": digest(data)}

    described = {
        "architecture": cpu or output("dpkg", "--print-architecture").strip(),
        "os": "linux",
        "config": config,
        "rootfs": {"type": "layers", "diff_ids": [digest(gzip.decompress(x)) for x in layers]},
    }
    manifest = {
        "schemaVersion": 2,
        "mediaType": (kind := f"{TYPE}distribution.manifest.v2+json"),
        "config": blob("container.image.v1+json", json.dumps(described).encode()),
        "layers": [blob("image.rootfs.diff.tar.gzip", each) for each in layers],
    }
    send("PUT", f"{base}/manifests/{tag}", json.dumps(manifest).encode(), kind)


def main(recipe: str, image: str, release: str = "1", cpu: str = "") -> None:
    paths, config = RECIPES[recipe]
    config = {"User": "www-data", **config, "Env": [*config["Env"], f"RELEASE={release}"]}
    push("127.0.0.1", image, config, [layer(paths)], cpu)


if __name__ == "__main__":
    main(*sys.argv[1:])
