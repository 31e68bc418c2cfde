"""The Nomad task of an application: start its containers, watch them, and remove them."""

import base64
import fcntl
import hashlib
import json
import os
import signal
import subprocess
import sys
import time
from contextlib import suppress
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from socketserver import ThreadingTCPServer
from tempfile import TemporaryFile
from threading import Thread
from typing import Any

import engine
import front
from container import Container
from engine import Failed

_MOST_CRASHES = 5
_REPORT_SECONDS = 20


def run(name: str) -> None:
    """Run until Nomad sends a signal. Raises Failed if the application cannot start."""
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, lambda *_: sys.exit())
    volumes = _nomad_settings()["client"]["host_volume"]
    watch = Watch(name, Path(volumes[name]["path"]).resolve())
    if watch.release["is_root"] and "muster-settings" in volumes:
        raise Failed(f"{name} has root's privileges, so it must not run on the control node")
    _lock(name, fcntl.LOCK_EX)
    _down(name)
    for service in watch.release["compose"]["services"].values():
        engine.pull(service["image"], service.get("platform", ""), print)
    _lay_out(watch.folder, watch.release)
    try:
        watch.start()
        while True:
            time.sleep(3)
            watch.look()
    finally:
        for number in (signal.SIGINT, signal.SIGTERM):
            signal.signal(number, signal.SIG_IGN)
        _down(name)


def clean(name: str) -> None:
    """Remove what a killed task has left, unless its successor has taken over."""
    with suppress(BlockingIOError):
        _lock(name, fcntl.LOCK_EX | fcntl.LOCK_NB)
        _down(name)


class Watch:
    """Consul's check passes while there are no `problems`."""

    def __init__(self, name: str, folder: Path) -> None:
        self.name, self.folder, self.problems = name, folder, ["it has no containers"]
        self.release = json.loads((folder / "release.json").read_bytes())
        self._shared = Path(os.environ["NOMAD_ALLOC_DIR"])
        self._containers: dict[str, Container] = {}
        self._served: object = None
        self._reported: object = None

    def start(self) -> None:
        """Wait until every container works. `up --wait` would fail for one that exits with 0."""
        command = _compose(self.name, f"--project-directory={self.folder}/files", "--file=-")
        variables = {key: os.environ[key] for key in ("PATH", "NOMAD_ALLOC_ID")}
        variables["MUSTER_FOLDER"] = str(self.folder)
        with TemporaryFile("w+") as file:
            json.dump(self.release["compose"], file, ensure_ascii=False)
            file.seek(0)
            up = subprocess.Popen([*command, "up", "--detach"], stdin=file, env=variables)
        try:
            while True:
                code = up.poll()
                self.look()
                if code == 0 and not self.problems:
                    break
                time.sleep(0.25)
                sick = [
                    c for c in self._containers.values() if c.crashes or c.health == "unhealthy"
                ]
                if code or any(each.crashes >= _MOST_CRASHES for each in sick):
                    raise Failed("\n".join(map(_failure, sick)))
        finally:
            up.kill()
        self._answer_checks()

    def look(self) -> None:
        try:
            front.announce(self.name, _nomad_settings()["bind_addr"])  # it follows a new address
            found = {_name(each): each for each in engine.containers(f"muster-{self.name}")}
            for name, details in found.items():
                is_server = _label(details, "service") in self.release["servers"]
                new = Container(name, self._shared / "logs", is_server=is_server)
                self._containers.setdefault(name, new).observe(details)
            for name in self._containers.keys() - found.keys():
                self._containers[name].health, self._containers[name].problem = "dead", "is gone"
            own = [f"{c.name} {c.problem}" for c in self._containers.values() if c.problem]
            problems = sorted(own) + self._serve() if found else ["it has no containers"]
            self._report()
        except (Failed, OSError) as error:
            problems = [str(error)]
        if problems != self.problems:
            sys.stdout.write(f"{'; '.join(problems) or 'All containers work'}.\n")
        self.problems = problems

    def _serve(self) -> list[str]:
        """Keep nginx pointed at the web container, whose address can change when it restarts."""
        service, port = self.release["web"] or ("", 0)
        if not (web := self._containers.get(service)) or not web.details["State"]["Running"]:
            return []
        networks = web.details["NetworkSettings"]["Networks"].values()
        host = next(filter(None, (each["IPAddress"] for each in networks)), "127.0.0.1")
        if self._served != (wanted := (host, port, (self.folder / "tls.pem").read_bytes())):
            try:
                front.serve(self.name, *wanted)
            except OSError:
                return [f"{service} does not listen on port {port}"]
            self._served = wanted
        return []

    def _report(self) -> None:
        """Write what clients/cluster/job_queries.py reads."""
        health = {name: each.health for name, each in sorted(self._containers.items())}
        if self._reported != (state := (health, time.monotonic() // _REPORT_SECONDS)):
            rows: list[Any] = [{"task": name, "health": each} for name, each in health.items()]
            for row in rows:
                with suppress(Failed):
                    row["memory_bytes"] = engine.memory(self._containers[row["task"]].details["Id"])
            (new := self._shared / "containers.new").write_text(json.dumps(rows))
            new.replace(self._shared / "containers.json")
            self._reported = state

    def _answer_checks(self) -> None:
        watch = self

        class Check(BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                text = "; ".join(watch.problems)
                self.send_response_only(503 if text else 200)
                self.end_headers()
                self.wfile.write(text.encode())

        ThreadingTCPServer.allow_reuse_address = ThreadingTCPServer.daemon_threads = True
        address = ("127.0.0.1", int(os.environ["NOMAD_PORT_muster_health"]))  # noqa: SIM112
        Thread(target=ThreadingTCPServer(address, Check).serve_forever, daemon=True).start()


def _lay_out(folder: Path, release: Any) -> None:
    """Make the folders, and write the files that the owner has changed. No container runs now."""
    for path in (*release["files"], *release["paths"]):
        if not (folder / path).resolve().is_relative_to(folder / Path(path).parts[0]):
            raise Failed(f"{folder / path} is a link out of the application's folder; remove it")
    for path in release.get("outside", ()):
        if (real := os.path.realpath(path)) != path:
            raise Failed(f"{path} is a link to {real}, which was not approved; mount that instead")
    record = folder / "written.json"
    before = json.loads(record.read_bytes()) if record.exists() else {}
    written = {path: hashlib.sha256(x.encode()).hexdigest() for path, x in release["files"].items()}
    for path, text in release["files"].items():
        if before.get(path) != written[path] or not (folder / path).exists():
            content = base64.b64decode(text)
            store(folder / path, content, 0o755 if content.startswith(b"#!") else 0o644)
    store(record, json.dumps(written).encode())
    for path in release["paths"]:
        with suppress(FileExistsError):
            (folder / path).mkdir(parents=True)


def store(path: Path, content: bytes, mode: int = 0o600) -> None:
    """Replace a file in one step, unless it has this content."""
    if not path.is_file() or path.read_bytes() != content:
        path.parent.mkdir(parents=True, exist_ok=True)
        (new := path.with_name(".muster-new")).unlink(missing_ok=True)
        new.touch(mode)
        with new.open("wb") as file:
            file.write(content)
            file.flush()
            os.fsync(file)
        new.replace(path)


def _nomad_settings() -> Any:
    return json.loads(Path("/etc/nomad.d/muster/settings.json").read_bytes())


def _lock(name: str, how: int) -> None:
    front.RUN.mkdir(exist_ok=True)
    fcntl.flock(os.open(front.RUN / f"{name}.lock", os.O_CREAT, 0o600), how)


def _down(name: str) -> None:
    """Docker's volumes only point into the folder, so removing them deletes no data."""
    front.withdraw(name)
    command = _compose(name, "down", "--volumes", "--remove-orphans")
    done = subprocess.run(command, capture_output=True, text=True, check=False, cwd="/")
    if done.returncode:
        raise Failed(done.stderr)


def _compose(name: str, *arguments: str) -> list[str]:
    # A container could write a .env into the project's folder.
    options = [f"--project-name=muster-{name}", "--env-file=/dev/null", "--progress=quiet"]
    return ["docker", "compose", *options, *arguments]


def _label(details: Any, key: str) -> str:
    return details["Config"]["Labels"][f"com.docker.compose.{key}"]


def _name(details: Any) -> str:
    return f"{_label(details, 'service')}-{_label(details, 'container-number')}".removesuffix("-1")


def _failure(container: Container) -> str:
    output = container.last_output.decode(errors="replace").strip()
    return f"{container.name} {container.problem}: {output or 'no output'}"
