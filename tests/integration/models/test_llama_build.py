"""Building the engine: a small real CMake project stands for llama.cpp, real compilers build it."""

import os
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import psutil
import pytest

from fleet.home.settings import Settings
from fleet.models.toolchain import find_toolchain
from standalone.base.errors import SetupFailed
from standalone.base.product import PRODUCT
from tasks.base.commands import follow, output_of
from tasks.base.pip_download import Distribution, DownloadFailed, HashMismatch
from tasks.models.llama_cpp import llama_build
from tasks.models.llama_cpp.build_cache import build, read_build, read_made
from tasks.models.llama_cpp.llama_build import _NICE
from tasks.models.llama_cpp.llama_recipe import PROGRAMS
from tests.support.file_server import FileServer, serving
from tests.support.package_index import PackageIndex
from tests.support.waiting import wait_for

CMAKE = """\
cmake_minimum_required(VERSION 3.16)
project(tiny C CXX)
add_custom_command(OUTPUT gate.cpp COMMAND sh ${CMAKE_SOURCE_DIR}/gate.sh DEPENDS first)
add_library(first STATIC first.cpp)
add_executable(llama-server main.cpp gate.cpp)
target_link_libraries(llama-server first)
add_executable(ggml-rpc-server main.cpp)
target_link_libraries(ggml-rpc-server first)
set_target_properties(llama-server ggml-rpc-server PROPERTIES RUNTIME_OUTPUT_DIRECTORY bin)
"""
# The build stops here while the test keeps the gate shut.
GATE = """\
[ -z "$TEST_GATE" ] || { : > "$TEST_GATE.reached"; n=0
while [ ! -e "$TEST_GATE" ] && [ $n -lt 600 ]; do sleep 0.1; n=$((n + 1)); done; }
: > gate.cpp
"""
MAIN = (
    '#include <cstdio>\nint first();\nint main() { std::puts("version: tiny"); return first(); }\n'
)
SOURCES = {
    "llama.cpp/CMakeLists.txt": CMAKE,
    "llama.cpp/gate.sh": GATE,
    "llama.cpp/first.cpp": "int first() { return 0; }\n",
    "llama.cpp/main.cpp": MAIN,
}
BUILD = """
import sys
from fleet.home.settings import Settings
from tasks.models.llama_cpp import llama_build
from tasks.models.llama_cpp.build_cache import build
from tasks.base.pip_download import Distribution
llama_build._NICE = ()  # the tests beside this one leave little to the nice
engine = Distribution.model_validate_json(sys.argv[2])
build(Settings(cache_dir=sys.argv[1]), lambda *told: print(*told, flush=True), engine=engine)
"""


@pytest.fixture(autouse=True)
def _soon(monkeypatch: pytest.MonkeyPatch) -> None:
    """Build at the priority of the tests: those beside this one leave little to the nice."""
    monkeypatch.setattr(llama_build, "_NICE", ())


def quiet(what: str, percent: int | None) -> None:
    """No progress is shown."""


@pytest.fixture
def index(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> PackageIndex:
    """An empty index that pip uses alone."""
    made = PackageIndex(tmp_path / "index")
    made.use(monkeypatch)
    return made


@pytest.fixture
def settings(tmp_path: Path) -> Settings:
    """Settings with an empty cache."""
    return Settings(home=tmp_path / "home", cache_dir=tmp_path / "cache")


@pytest.fixture
def engine(index: PackageIndex) -> Distribution:
    """Sources of an engine that build within seconds."""
    return index.add_sources("tiny-engine", SOURCES)


@pytest.fixture
def programs(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Callable[..., None]:
    """Makes PATH a folder that has these programs of the host and no others."""

    def only(*names: str) -> None:
        folder = tmp_path / "bin"
        folder.mkdir(exist_ok=True)
        for name in names:
            found = shutil.which(name)
            assert found is not None, name
            (folder / name).symlink_to(found)
        monkeypatch.setenv("PATH", str(folder))

    return only


def run(program: Path) -> str:
    return subprocess.run([program], capture_output=True, text=True, check=True).stdout.strip()


def test_a_build_gives_both_programs_and_is_done_once(settings: Settings, engine: Distribution):
    """Both programs run; progress ends at 100 per cent; a second call finds them at once."""
    told: list[tuple[str, int | None]] = []
    server = build(settings, lambda *step: told.append(step), engine=engine)
    assert ["version: tiny"] * 2 == [run(server.with_name(n)) for n in PROGRAMS]
    percents = [percent for what, percent in told if what.startswith("building") if percent]
    assert sorted(percents) == percents
    status = read_build(settings)
    assert status is not None
    assert ("done", 100) == (status.state, status.percent)
    told.clear()
    assert server == build(settings, lambda *step: told.append(step), engine=engine)
    assert [] == told


def test_sources_that_the_index_has_lost_come_from_their_second_place(
    settings: Settings, index: PackageIndex, engine: Distribution, monkeypatch: pytest.MonkeyPatch
):
    """Only with the pinned hash, and neither offline nor past the owner's own index."""
    [archive] = index.folder.glob("*.tar.gz")
    server = FileServer(content := archive.read_bytes())
    archive.unlink()
    monkeypatch.setenv("NO_PROXY", "127.0.0.1")
    monkeypatch.delenv("HF_HUB_OFFLINE", raising=False)
    with serving(server):
        engine = engine.model_copy(update={"fallback_url": server.url})
        with pytest.raises(DownloadFailed):
            build(settings, quiet, engine=engine)
        monkeypatch.setattr(llama_build, "is_managed", lambda: False)
        with pytest.raises(DownloadFailed):
            build(settings.model_copy(update={"offline": True}), quiet, engine=engine)
        server.content = content[::-1]
        with pytest.raises(HashMismatch, match="second source failed too"):
            build(settings, quiet, engine=engine)
        server.content = content
        assert "version: tiny" == run(build(settings, quiet, engine=engine))


def test_a_build_for_all_cpus_runs_wherever_it_is_copied(
    settings: Settings, index: PackageIndex, tmp_path: Path
):
    """Its libraries lie beside the programs, and its hash is that of all files."""
    shared = CMAKE.replace("first STATIC", "first").replace(
        "add_custom_command", "set(CMAKE_LIBRARY_OUTPUT_DIRECTORY bin)\nadd_custom_command", 1
    )
    engine = index.add_sources("tiny-engine", SOURCES | {"llama.cpp/CMakeLists.txt": shared})
    server = build(settings, quiet, engine=engine, target="every")
    made = read_made(server)
    there = Path(shutil.copytree(server.parent, tmp_path / "there"))
    shutil.rmtree(settings.cache_dir)
    assert {"libfirst.so", *PROGRAMS} == {file.name for file in there.iterdir()}
    assert ["version: tiny"] * 2 == [run(there / name) for name in PROGRAMS]
    said = subprocess.run(
        "LC_ALL=C sha256sum * | sha256sum", shell=True, cwd=there, capture_output=True, check=True
    )
    assert ("tiny-engine 1.0", said.stdout.decode().split()[0]) == (made.engine, made.sha256)


def test_the_programs_are_on_disk_before_they_have_their_place(
    settings: Settings, engine: Distribution, monkeypatch: pytest.MonkeyPatch
):
    """A power cut does not leave an empty program where a finished build is looked for."""
    synced: list[str] = []
    monkeypatch.setattr(
        os, "fsync", lambda file: synced.append(os.readlink(f"/proc/self/fd/{file}"))
    )
    server = build(settings, quiet, engine=engine)
    assert {"llama-server", "ggml-rpc-server"} <= {Path(path).name for path in synced}
    assert str(server) not in synced


def test_a_build_yields_to_other_sessions_too():
    """With autogroups, nice alone only ranks the processes within a session."""
    script = "nice; cat /proc/self/autogroup || echo nice 19"
    _, lines = output_of([*_NICE, "sh", "-c", script], what="A step", timeout=60)
    assert ("19", ["nice", "19"]) == (lines[0], lines[-1].split()[-2:])


def test_nothing_is_left_but_the_programs(settings: Settings, engine: Distribution):
    """Sources and objects go once the programs have their place."""
    server = build(settings, quiet, engine=engine)
    assert [] == list(settings.cache_dir.glob("llama.cpp/*.work"))
    assert (server.parent.parent / "manifest.json").exists()


def test_concurrent_callers_build_once(settings: Settings, engine: Distribution):
    """Of three callers at once one builds; the others wait and get the same programs."""
    builders: set[int] = set()

    def told(number: int) -> Callable[[str, int | None], None]:
        return lambda what, _: builders.add(number) if what.startswith("config") else None

    with ThreadPoolExecutor(3) as pool:
        made = list(pool.map(lambda n: build(settings, told(n), engine=engine), range(3)))
    assert 1 == len(set(made))
    assert 1 == len(builders)


def test_tampered_sources_are_refused_unrun(
    settings: Settings, engine: Distribution, index: PackageIndex
):
    """Sources of another hash are refused before any code in them has run."""
    index.add_sources("tiny-engine", SOURCES | {"llama.cpp/evil": "x"})
    with pytest.raises(HashMismatch, match=r"tiny-engine 1\.0"):
        build(settings, quiet, engine=engine)
    assert not index.ran.exists()
    status = read_build(settings)
    assert status is not None
    assert "failed" == status.state


def test_without_a_compiler_the_operator_is_told_what_to_install(
    settings: Settings, engine: Distribution, programs: Callable[..., None]
):
    """No compiler, no cmake: the error names Debian's packages."""
    programs("sh", "cc", "make")
    with pytest.raises(SetupFailed, match="needs a C\\+\\+ compiler") as caught:
        build(settings, quiet, engine=engine)
    assert "apt-get install cmake g++ ninja-build" in caught.value.remedy


def test_a_host_without_compiler_takes_a_finished_build(
    settings: Settings, engine: Distribution, programs: Callable[..., None]
):
    """What was built for the same sources and options serves where nothing can be built."""
    server = build(settings, quiet, engine=engine)
    programs("sh")
    assert server == build(settings, quiet, engine=engine)


def test_make_serves_where_there_is_no_ninja(
    settings: Settings, engine: Distribution, programs: Callable[..., None]
):
    """With make in ninja's place the same programs come out."""
    programs("sh", "nice", "cc", "c++", "cmake", "make", "as", "ld", "ar", "ranlib", "sleep")
    tools = find_toolchain()
    assert tools is not None
    assert "Unix Makefiles" == tools.generator
    assert "version: tiny" == run(build(settings, quiet, engine=engine))


def test_a_build_that_fails_tells_the_compilers_words(settings: Settings, index: PackageIndex):
    """The error ends with what the compiler said and names the log; the next one begins anew."""
    broken = index.add_sources("tiny-engine", SOURCES | {"llama.cpp/first.cpp": "int first( {"})
    with pytest.raises(SetupFailed, match=r"could not be built") as caught:
        build(settings, quiet, engine=broken)
    assert "first.cpp" in caught.value.detail
    assert str(settings.cache_dir / "llama.cpp" / "build.log") in caught.value.remedy
    assert [] == list(settings.cache_dir.glob("llama.cpp/*.work/build"))


def test_a_server_that_does_not_run_is_not_given_out(settings: Settings, index: PackageIndex):
    """Programs that end badly on this host never get their place."""
    crashing = SOURCES | {"llama.cpp/first.cpp": "int first() { __builtin_trap(); }\n"}
    engine = index.add_sources("tiny-engine", crashing)
    with pytest.raises(SetupFailed, match="does not run on this host"):
        build(settings, quiet, engine=engine)
    assert [] == list(settings.cache_dir.glob("llama.cpp/*/bin"))


def lives(process: psutil.Process) -> bool:
    """Whether a process still runs; one that nobody has reaped does not."""
    try:
        return process.is_running() and process.status() != psutil.STATUS_ZOMBIE
    except psutil.NoSuchProcess:
        return False


class Builder:
    """A build in a process of its own that waits at the gate."""

    def __init__(self, settings: Settings, engine: Distribution, gate: Path) -> None:
        self.settings, self.gate = settings, gate
        self.process = subprocess.Popen(
            [sys.executable, "-c", BUILD, str(settings.cache_dir), engine.model_dump_json()],
            cwd=PRODUCT,
            env=os.environ | {"TEST_GATE": str(gate)},
        )
        self._wait(gate.with_name(f"{gate.name}.reached").exists, "the build to reach the gate")

    def workers(self) -> list[psutil.Process]:
        """Its processes below it."""
        return psutil.Process(self.process.pid).children(recursive=True)

    def _wait(self, condition: Callable[[], bool], what: str) -> None:
        # At low priority on a busy host a build takes its time.
        deadline = time.monotonic() + 240
        while not condition():
            assert self.process.poll() is None, "the build ended early"
            assert time.monotonic() < deadline, f"waited 240 s for {what}"
            time.sleep(0.05)


@pytest.fixture
def builder(settings: Settings, engine: Distribution, tmp_path: Path) -> Iterator[Builder]:
    made = Builder(settings, engine, tmp_path / "gate")
    yield made
    made.gate.touch()
    made.process.kill()
    made.process.wait()


def test_a_build_killed_midway_is_resumed(
    settings: Settings, engine: Distribution, builder: Builder
):
    """After kill -9 in the middle the next build waits for orphans and does only what is left."""
    objects = list(settings.cache_dir.glob("llama.cpp/*.work/build/**/first.cpp.o"))
    assert 1 == len(objects)
    made_at = objects[0].stat().st_mtime_ns
    orphans = builder.workers()
    builder.process.send_signal(signal.SIGKILL)
    builder.process.wait()
    kept: list[int] = []

    def told(what: str, percent: int | None) -> None:
        if what.startswith("waiting"):
            builder.gate.touch()
        if what.startswith("configuring"):
            kept.append(objects[0].stat().st_mtime_ns)

    assert "version: tiny" == run(build(settings, told, engine=engine))
    assert [made_at] == kept
    assert builder.gate.exists(), "the orphans' lock was not waited for"
    assert [] == [process for process in orphans if lives(process)]


def test_an_interrupted_command_leaves_no_child_in_another_process_group():
    """Ninja gives each compiler a group of its own, and may be killed before it has ended them."""
    children: list[psutil.Process] = []

    def interrupt(pid: str) -> None:
        children.append(psutil.Process(int(pid)))
        raise KeyboardInterrupt

    script = "set -m; sleep 60 & echo $!; wait"
    with pytest.raises(KeyboardInterrupt):
        follow(["bash", "-c", script], what="The build", timeout=60, on_line=interrupt)
    wait_for("the child's end", lambda: not lives(children[0]), 20)


def test_a_build_that_is_interrupted_ends_its_compilers(builder: Builder):
    """Ctrl-C ends the builder with all that it started."""
    workers = builder.workers()
    assert workers
    builder.process.send_signal(signal.SIGINT)
    builder.process.wait(60)
    deadline = time.monotonic() + 60
    while any(map(lives, workers)):
        assert time.monotonic() < deadline, "waited 60 s for the compilers' end"
        time.sleep(0.05)
