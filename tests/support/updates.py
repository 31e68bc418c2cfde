"""The places where Muster and its Python packages are published, and a power cut."""

import os
import re
import shutil
import ssl
import subprocess
import zipfile
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from hashlib import sha256
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from tempfile import TemporaryDirectory
from threading import Thread

from packaging.requirements import Requirement

from bench.disk import Disk
from fleet.home.settings import Settings
from lab.machine import LabMachine
from lab.wheels import bring_packages
from standalone.base.atomic_files import atomic_write
from standalone.base.product import PRODUCT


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


def export_release(folder: Path, commit: str) -> Path:
    """Fill the folder with a commit of Muster's history, without its tests."""
    folder.mkdir(exist_ok=True)
    packed = subprocess.check_output(["git", "-C", PRODUCT, "archive", commit, ":!tests"])
    subprocess.run(["tar", "-x", "-C", folder], input=packed, check=True)
    return folder


def publish_release(folder: Path, commit: str) -> str:
    """Begin the repository with a commit of Muster's history."""
    return publish(export_release(folder, commit), f"Release {commit}")


def bring_release(settings: Settings, machine: LabMachine, commit: str) -> None:
    """Bring the packages of a release up to 0.7.0, which runs on the machine's own Python."""
    python = Path(f"/proc/{machine.leader_pid}/root/usr/bin/python3").readlink().name
    version = python.removeprefix("python")
    markers = {"python_version": version, "python_full_version": f"{version}.2"}
    running, _, rest = git(PRODUCT, "show", f"{commit}:constraints.txt").partition("\n\n")
    tools = re.findall(r"(?m)^(?:editables|hatchling|tomlkit|trove-classifiers|uv)==.*", rest)
    pins = [Requirement(pin) for pin in (*running.splitlines(), *tools) if not pin.startswith("#")]
    needed = [pin for pin in pins if not pin.marker or pin.marker.evaluate(markers)]
    bring_packages(settings, machine, [f"{pin.name}{pin.specifier}" for pin in needed], version)


def publish_checkout(folder: Path) -> str:
    """Commit the code under test."""
    if folder.exists():
        git(folder, "rm", "-r", "--quiet", ".")
    for name in git(PRODUCT, "ls-files", "-co", "--exclude-standard", ":!tests").splitlines():
        if (PRODUCT / name).is_file():
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(PRODUCT / name, folder / name)
    return publish(folder, "This version")


def publish_wheel(
    folder: Path, name: str, version: str, files: Mapping[str, str], *requires: str
) -> Path:
    """A file name that begins with a slash is one of the metadata."""
    metadata = f"Metadata-Version: 2.1\nName: {name}\nVersion: {version}\n"
    metadata += "".join(f"Requires-Dist: {each}\n" for each in requires)
    own = {"/METADATA": metadata, "/WHEEL": "Wheel-Version: 1.0\nRoot-Is-Purelib: true\n"}
    info = f"{name}-{version}.dist-info"
    content = {info * path.startswith("/") + path: text for path, text in {**files, **own}.items()}
    folder.mkdir(exist_ok=True)
    with zipfile.ZipFile(wheel := folder / f"{name}-{version}-py3-none-any.whl", "w") as packed:
        for path, text in content.items():
            packed.writestr(zipfile.ZipInfo(path), text)  # without a date, so with one hash
        record = f"{info}/RECORD"
        listed = "".join(f"{path},,\n" for path in (*content, record))
        packed.writestr(zipfile.ZipInfo(record), listed)
    return wheel


def publish_library(folder: Path) -> None:
    """Versions 1 and 2 of a package. `python -m muster_test_library` prints which it is."""
    for version in "12":
        files = {"muster_test_library.py": f"print({version})"}
        publish_wheel(folder, "muster_test_library", version, files)


def library_pin(version: int) -> str:
    """That package's line for constraints.txt."""
    with TemporaryDirectory() as folder:
        publish_library(Path(folder))
        (wheel,) = Path(folder).glob(f"*-{version}-*.whl")
        return (
            f"muster_test_library=={version} --hash=sha256:{sha256(wheel.read_bytes()).hexdigest()}"
        )


@contextmanager
def git_server(folder: Path) -> Iterator[str]:
    """Serve the folder's repositories by HTTPS. Yields the URL; clients must trust `git.pem`."""

    class Backend(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            path, _, query = self.path.partition("?")
            cgi = {f"HTTP_{k.upper().replace('-', '_')}": v for k, v in self.headers.items()}
            cgi |= {"PATH_INFO": path, "QUERY_STRING": query, "REQUEST_METHOD": self.command}
            cgi |= {"CONTENT_TYPE": self.headers.get_content_type(), "PATH": os.environ["PATH"]}
            cgi |= {"GIT_PROJECT_ROOT": str(folder), "GIT_HTTP_EXPORT_ALL": "1"}
            body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
            answer = subprocess.check_output(["git", "http-backend"], input=body, env=cgi)
            size = len(answer.partition(b"\r\n\r\n")[2])
            self.wfile.write(b"HTTP/1.0 200 OK\r\nContent-Length: %d\r\n%b" % (size, answer))

        def do_POST(self) -> None:
            self.do_GET()

    make = "openssl req -x509 -newkey ed25519 -noenc -keyout git.key -out git.pem -subj /CN=git"
    name = ("-addext", "subjectAltName=IP:127.0.0.1")
    subprocess.run([*make.split(), *name], cwd=folder, check=True, capture_output=True)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(folder / "git.pem", folder / "git.key")
    with ThreadingHTTPServer(("127.0.0.1", 0), Backend) as server:
        server.socket = context.wrap_socket(server.socket, server_side=True)
        Thread(target=server.serve_forever).start()
        try:
            yield f"https://127.0.0.1:{server.server_port}"
        finally:
            server.shutdown()


def cut_power(disk: Disk) -> None:
    """The worst case: the names of new files have reached the disk, but not their contents."""
    atomic_write(disk.path / "commits-the-journal", "")
    disk.cut()
