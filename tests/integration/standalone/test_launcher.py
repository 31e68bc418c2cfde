"""The launcher's set-up: which Python it takes, and what it refuses to install."""

import asyncio
import hashlib
import os
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from importlib.metadata import packages_distributions
from pathlib import Path
from threading import Thread

import pytest

from runtime.packages import FOR_REAL_PCS
from standalone.base.errors import SetupFailed
from standalone.base.product import PRODUCT
from standalone.launcher import locked_python
from tests.support.updates import publish_library

_AS_NOBODY = ("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups")
_DEBIANS_PATH = "/usr/bin:/bin"
_FAKE_CLI = """
import ssl, sys, zoneinfo
print(sys.base_prefix, ssl.get_default_verify_paths().cafile, zoneinfo.TZPATH[0], flush=True)
"""
_FAKE_PROJECT = """
build-system = {requires = ["hatchling"], build-backend = "hatchling.build"}
project = {name = "muster", version = "1"}
tool.hatch.build = {dev-mode-dirs = ["."], include = ["cli.py"]}
"""
_FOR_THE_LAUNCHER = ("packaging==", "pathspec==", "pluggy==", "py-rattler==")


@pytest.fixture
def checkout() -> Iterator[Path]:
    """The launcher with a fake Muster, in a folder that every user may enter."""
    with tempfile.TemporaryDirectory(prefix="muster-test-") as folder:
        Path(folder).chmod(0o755)
        shutil.copytree(PRODUCT / "standalone", (made := Path(folder, "a checkout")) / "standalone")
        shutil.copy(PRODUCT / "muster", made)
        (made / "cli.py").write_text(_FAKE_CLI)
        (made / "pyproject.toml").write_text(_FAKE_PROJECT)
        running, tools, _ = (PRODUCT / "constraints.txt").read_text().split("\n\n")
        few = "\n".join(pin for pin in running.splitlines() if pin.startswith(_FOR_THE_LAUNCHER))
        (made / "constraints.txt").write_text(f"{few}\n\n{tools}\n\n# For tests.\n")
        yield made


def start(checkout: Path, *words: str, **variables: str) -> subprocess.Popen[str]:
    """As an ordinary user, whose home is beside the checkout."""
    as_user = _AS_NOBODY if os.geteuid() == 0 else ()
    if as_user:
        subprocess.run(["chown", "-R", "nobody:", checkout.parent], check=True)
    left_out = ("PYTHON", "XDG_", "UV_CACHE", "PIP_CACHE", "MUSTER_", "SSL_CERT_")
    inherited = [f"{k}={v}" for k, v in os.environ.items() if not k.startswith(left_out)]
    own = {"HOME": checkout.parent, "PATH": _DEBIANS_PATH} | variables
    command = ["env", "-i", *inherited, *(f"{k}={v}" for k, v in own.items()), checkout / "muster"]
    pipes = {"stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
    return subprocess.Popen([*as_user, *command, *words], text=True, cwd="/", **pipes)


def run(checkout: Path, *words: str, code: int = 0, **variables: str) -> str:
    with start(checkout, *words, **variables) as launcher:
        output = launcher.communicate(timeout=280)[0]
    assert code == launcher.returncode, output
    return output


def fake_venv(checkout: Path, script: str) -> None:
    (python := checkout / ".venv/bin/python").parent.mkdir(parents=True)
    python.write_text(f"#!/bin/sh\n{script}\n")
    python.chmod(0o755)


def test_debians_python_installs_the_locked_one_which_then_replaces_it(checkout: Path):
    """As in the update from 0.7.0, whose `.venv` is made from Debian's Python."""
    venv, lock = checkout / ".venv", checkout / "standalone/launcher" / locked_python.LOCK.name
    subprocess.run(["/usr/bin/python3", "-m", "venv", "--without-pip", venv], check=True)
    with (venv / "in-use").open("w") as in_use:
        first = run(checkout, "status")
        assert os.path.samestat(os.fstat(in_use.fileno()), (venv / "in-use").stat())
    prefix, certificates, zones = map(Path, first.splitlines()[-1].split())
    assert checkout.parent / ".local/share/muster-python" == prefix.parent
    assert Path("/etc/ssl/certs/ca-certificates.crt") == certificates.resolve()
    assert Path("/usr/share/zoneinfo") == zones.resolve()
    assert ["python3.14"] == os.listdir(venv / "lib")
    assert first.splitlines()[-1:] == run(checkout, "status").splitlines()

    lock.write_text(lock.read_text() + lock.read_text().splitlines(keepends=True)[0])
    unreachable = {"PIP_NO_INDEX": "1", "PIP_FIND_LINKS": "/nonexistent"}
    assert "Python 3.14 could not be installed" in run(checkout, "status", code=1, **unreachable)
    assert prefix == (venv / "bin/python").resolve().parents[1]


def test_the_hosts_python_is_taken_and_a_wrong_hash_is_refused(checkout: Path):
    """A version manager may put a Python first that is too new."""
    (newest := checkout.parent / "newest").mkdir()
    (newest / "python3.14").write_text(
        "#!/usr/bin/python3\nimport sys\nsys.version_info = (3, 15, 0)\nexec(sys.stdin.read())\n"
    )
    (newest / "python3.14").chmod(0o755)
    publish_library(wheels := checkout.parent / "wheels")
    pins = checkout / "constraints.txt"
    pins.write_text(f"muster-test-library==1 --hash=sha256:{'0' * 64}\n{pins.read_text()}")
    path = f"{newest}:{sys.base_prefix}/bin:{_DEBIANS_PATH}"
    output = run(checkout, "status", code=1, PATH=path, PIP_FIND_LINKS=str(wheels))
    assert "DO NOT MATCH THE HASHES" in output
    assert Path(sys.base_prefix).resolve() == (checkout / ".venv/bin/python").resolve().parents[1]
    assert [] == list(checkout.glob(".venv/lib/*/site-packages/muster_test_library*"))


def test_a_mirrors_package_must_have_the_locks_hash(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
):
    (package := tmp_path / "conda-forge/noarch/a-1-0.conda").parent.mkdir(parents=True)
    package.write_bytes(b"right")
    lock = tmp_path / "python.lock"
    lock.write_text(f"{hashlib.sha256(b'right').hexdigest()}  noarch/{package.name}\n")

    def fetch(carried: Path = tmp_path / "nothing") -> list[Path]:
        return asyncio.run(locked_python.fetch(tmp_path, lock, carried))

    handler = partial(SimpleHTTPRequestHandler, directory=tmp_path)
    with ThreadingHTTPServer(("127.0.0.1", 0), handler) as server:
        Thread(target=server.serve_forever).start()
        mirror = f"http://anna:canary-pass@127.0.0.1:{server.server_port}"
        monkeypatch.setenv("CONDA_CHANNEL_ALIAS", mirror)
        try:
            assert [b"right"] == [each.read_bytes() for each in fetch()]
            package.write_bytes(b"wrong")
            for place in (tmp_path / "nothing", package.parent):
                with pytest.raises(SetupFailed, match="does not have the SHA-256"):
                    fetch(place)
            package.unlink()
            with pytest.raises(SetupFailed, match="cannot be downloaded") as failure:
                fetch()
        finally:
            server.shutdown()
    assert "canary-pass" not in str(failure.value)


def test_an_ordinary_user_without_python_is_told_the_packages(checkout: Path):
    (tools := checkout.parent / "bin").mkdir()
    for name in "dirname readlink cat sha256sum flock id apt-get rm uname cut".split():  # noqa: SIM905
        (tools / name).symlink_to(shutil.which(name))
    output = run(checkout, "up", "--lan", code=1, PATH=str(tools))
    assert f"Run as root: apt-get install python3 python3-venv {' '.join(FOR_REAL_PCS)}\n" in output


@pytest.mark.parametrize(("command", "for_tests"), [("machine", 0), ("test", 1), ("bench", 1)])
def test_a_failed_set_up_is_not_taken_for_a_whole_one(checkout: Path, command: str, for_tests: int):
    """Also on a disk so full that not even pip's log was kept: the next start sets up again."""
    fake_venv(checkout, 'case "$*" in *" -e ."*) exit 1 ;; esac')
    (tools := checkout.parent / "bin").mkdir()
    (tools / "tee").write_text("#!/bin/sh\nexec cat\n")
    (tools / "tee").chmod(0o755)
    assert "pip could not install" in run(checkout, command, code=1, PATH=f"{tools}:/usr/bin")
    assert for_tests == (checkout / ".venv/pins.txt").read_text().count("# For tests.")
    assert not (checkout / ".venv/base.stamp").exists()


@pytest.mark.skipif(os.geteuid() != 0, reason="a laboratory needs root")
@pytest.mark.parametrize(
    ("words", "builds"),
    [
        ("up --lab 1 --check", True),
        ("up --lab=12", True),
        ("up --cluster", True),
        ("up", False),
        ("up --lab 0", False),
        ("up --lab 1 --lab-kind pc", False),
        ("up --lab 1 --site other", False),
        ("up --lab 1 --help", False),
        ("chat --lab 1", False),
    ],
)
def test_the_laboratorys_base_is_begun_during_the_set_up(checkout: Path, words: str, builds: bool):
    """The build inherits a descriptor of the pipe, so the output ends only after it."""
    shutil.copy(PRODUCT / "constraints.txt", checkout)
    fake_venv(checkout, 'case "$*" in *base_system*) echo "the base, for $3" >&5 ;; esac')
    (checkout / ".venv/bin/mmdebstrap").symlink_to("/bin/true")
    (checkout / ".venv/bin/sleep").symlink_to("/bin/false")  # it would hold the pipe too
    command = ["sh", "-c", 'echo $$; exec "$0" "$@" 5>&1', checkout / "muster", *words.split()]
    path = {"PATH": f"{checkout}/.venv/bin:{_DEBIANS_PATH}"}
    pid, *lines = subprocess.check_output(command, env=path, text=True).splitlines()
    assert [f"the base, for {pid}"] * builds == lines


def test_the_base_needs_only_the_packages_that_the_launcher_installs_first():
    code = "import sys, runtime.up.laboratory.base_system; print(*sys.modules)"
    loaded = subprocess.check_output([sys.executable, "-c", code], cwd=PRODUCT, text=True).split()
    owners = packages_distributions()
    needed = {name for module in loaded if module[0] != "_" for name in owners.get(module, ())}
    first = (PRODUCT / "muster").read_text().partition("few=")[2].partition("==")[0]
    assert {name.replace("_", "-") for name in needed} <= {*re.findall(r"[a-z-]+", first)}


def test_packages_that_up_has_loaded_are_not_changed(checkout: Path):
    """After a `git pull` beside a running `up`, the next command says what to do."""
    fake_venv(checkout, 'case "$*" in *"-m cli up"*) echo up; exec sleep 300 ;; esac')
    with start(checkout, "up") as up:
        try:
            assert "up\n" in up.stdout
            with (checkout / "constraints.txt").open("a") as pins:
                pins.write("# another version\n")
            assert "./muster up still runs from it" in run(checkout, "machine", code=1)
        finally:
            up.kill()
    assert "Python packages" in run(checkout, "machine")
