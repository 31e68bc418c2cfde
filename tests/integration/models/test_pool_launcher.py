"""The launcher of split models, with real processes and LuaJIT, and a fake llama.cpp."""

import os
import shutil
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import suppress
from functools import reduce
from pathlib import Path

import psutil
import pytest

from standalone.base.product import PRODUCT
from tests.conftest import free_port
from tests.support.waiting import wait_for

pytestmark = pytest.mark.skipif(not shutil.which("luajit"), reason="needs the package luajit")

# It listens on a port, and says what it was started with.
FAKE_LLAMA = """
import os, signal, socket, sys
server = socket.create_server(("127.0.0.1", int(sys.argv[1])))
print("started", *sys.argv[2:], os.environ.get("LLAMA_CACHE", ""), flush=True)
signal.pause()
"""
# From the specification's test vectors.
FOOBAR = "85944171f73967e8"


class Pool:
    """A head and a worker, each with a store and a log in `folder`."""

    def __init__(self, folder: Path) -> None:
        self.folder, self.control = folder, str(free_port())
        self.processes: list[subprocess.Popen[bytes]] = []
        self.cache = folder / "worker" / "key" / "rpc"
        self.cache.mkdir(parents=True)
        (folder / "head" / "key").mkdir(parents=True)

    def head(self, timeout: int = 60) -> subprocess.Popen[bytes]:
        return self._start("head", timeout, free_port(), "--worker", "pc-2", self.control)

    def worker(
        self, timeout: int = 60, megabytes: int = 1, path: str = os.defpath
    ) -> subprocess.Popen[bytes]:
        port = free_port()
        own = ("--control", self.control, "--port", str(port), "--megabytes", str(megabytes))
        return self._start("worker", timeout, port, *own, path=path)

    def log(self, role: str) -> str:
        return (self.folder / f"{role}.log").read_text()

    def wait(self, role: str, text: str = "started", times: int = 1) -> None:
        wait_for(f"the {role} to say {text}", lambda: self.log(role).count(text) >= times)

    def _start(
        self, role: str, timeout: int, port: int, *own: str, path: str = os.defpath
    ) -> subprocess.Popen[bytes]:
        python = (sys.executable, "-I", "-S")
        command = [*python, PRODUCT / "roles/expert/files/pool.py", "--store", self.folder / role]
        command += ["--key", "key", "--timeout", str(timeout), role, *own]
        command += ["--", *python, "-c", FAKE_LLAMA, str(port)]
        with (self.folder / f"{role}.log").open("ab") as log:
            process = subprocess.Popen(
                command, stdout=log, stderr=log, env={"PATH": path}, start_new_session=True
            )
        self.processes.append(process)
        return process


@pytest.fixture
def pool(tmp_path: Path) -> Iterator[Pool]:
    made = Pool(tmp_path)
    yield made
    for process in made.processes:
        with suppress(ProcessLookupError):
            os.killpg(process.pid, signal.SIGKILL)
        process.wait()


def fnv_1a(data: bytes) -> str:
    return f"{reduce(lambda h, b: (h ^ b) * 0x100000001B3 % 2**64, data, 0xCBF29CE484222325):016x}"


def test_only_files_that_match_their_names_stay(pool: Pool) -> None:
    """The long file spans two of the verifier's chunks."""
    long = bytes(range(256)) * 4100
    sound = {FOOBAR: b"foobar", fnv_1a(long): long}
    damaged = {fnv_1a(b"cut off"): b"cut", fnv_1a(b"altered"): b"alterex", fnv_1a(b"empty"): b""}
    for name, content in (sound | damaged | {"other": b"x"}).items():
        (pool.cache / name).write_bytes(content)
    pool.worker()
    pool.head()
    pool.wait("head")
    assert sound == {file.name: file.read_bytes() for file in pool.cache.iterdir()}
    assert f"started --cache {pool.cache.parent}\n" in pool.log("worker")


def test_a_worker_that_outlives_its_head_verifies_again(pool: Pool) -> None:
    worker, head = pool.worker(), pool.head()
    pool.wait("head")
    [first] = psutil.Process(worker.pid).children()
    (pool.cache / FOOBAR).write_bytes(b"foo")
    os.killpg(head.pid, signal.SIGKILL)
    pool.head()
    pool.wait("head", times=2)
    assert (False, []) == (first.is_running(), list(pool.cache.iterdir()))


@pytest.mark.parametrize(
    ("megabytes", "path", "why"),
    [(1 << 40, os.defpath, "the disk is too full"), (1, "/nowhere", "it cannot be verified")],
)
def test_the_model_starts_without_a_cache(pool: Pool, megabytes: int, path: str, why: str) -> None:
    (pool.cache / FOOBAR).write_bytes(b"foobar")
    pool.worker(megabytes=megabytes, path=path)
    pool.head()
    pool.wait("head")
    assert why in pool.log("worker")
    assert "--cache" not in pool.log("worker")
    assert not pool.cache.exists()


def test_other_models_and_old_prefixes_are_deleted(pool: Pool) -> None:
    (pool.folder / "worker" / "former" / "rpc").mkdir(parents=True)
    prefixes = pool.folder / "head" / "key"
    for number in range(10):
        (prefixes / str(number)).touch()
        os.utime(prefixes / str(number), (number, number))
    pool.worker()
    pool.head()
    pool.wait("head", f"started --slot-save-path {prefixes}")
    assert ["key"] == [each.name for each in (pool.folder / "worker").iterdir()]
    assert set("23456789") == {each.name for each in prefixes.iterdir()}


def test_the_folder_of_a_running_part_is_kept(pool: Pool) -> None:
    """The former model serves until the new one answers."""
    pool.worker()
    pool.wait("worker", "Waiting for the head")
    pool.cache.parent.rename(former := pool.folder / "head" / "former")
    pool.head()
    pool.wait("head")
    assert former.exists()


def test_the_head_waits_for_a_worker_and_ends_with_it(pool: Pool) -> None:
    head = pool.head(timeout=10)
    pool.wait("head", "Waiting for pc-2.")
    assert [] == psutil.Process(head.pid).children()
    worker = pool.worker(timeout=10)
    pool.wait("head")
    [server] = psutil.Process(head.pid).children()
    psutil.Process(worker.pid).children()[0].kill()
    assert (137, 1, False) == (worker.wait(60), head.wait(60), server.is_running())
    assert "pc-2 has stopped." in pool.log("head")


@pytest.mark.parametrize("silent", ["head", "worker"])
def test_silence_stops_llama_cpp_on_the_other_machine(pool: Pool, silent: str) -> None:
    """A PC that loses power closes no connection."""
    both = {"worker": pool.worker(timeout=3), "head": pool.head(timeout=3)}
    pool.wait("head")
    os.killpg(both.pop(silent).pid, signal.SIGSTOP)
    [(role, other)] = both.items()
    [server] = psutil.Process(other.pid).children()
    pool.wait(role, "has been silent for 3 s")
    assert not server.is_running()
