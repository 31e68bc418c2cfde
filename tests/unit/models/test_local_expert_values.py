"""The local expert's data file, decisions and status, without any process."""

import itertools
import os
from datetime import UTC, datetime
from pathlib import Path

import pytest
import yaml
from hypothesis import given
from hypothesis import strategies as st

from fleet.home.settings import Settings
from fleet.models import toolchain
from fleet.models.choice import Choice
from fleet.models.local_expert import (
    LocalExpertState,
    LocalExpertStatus,
    choose_model,
    lock_path,
    read_status,
    status_path,
    write_status,
)
from fleet.models.toolchain import cpu_level, jobs, read_cpu_flags
from runtime.local_model.news import ModelNews
from standalone.base import locks
from standalone.base.errors import InvalidRequest, SetupFailed
from tasks.base import commands
from tasks.base.pip_download import is_managed
from tasks.models import add_model, model_files, own_models
from tasks.models.llama_cpp.llama_build import parse_percent
from tasks.models.llama_cpp.llama_engine import choose_wheel
from tasks.models.llama_cpp.llama_recipe import Recipe
from tasks.models.local.server import idle_timeout, server_command
from tasks.models.local.status import Pace, explain, retry_delay
from tasks.models.model_files import DATA_FILE, find_model, read_catalogue
from tests.unit.models.test_gguf_header import USUAL, gguf

V2 = "sse4_1 sse4_2 ssse3 popcnt cx16"
V3 = f"{V2} avx avx2 bmi1 bmi2 f16c fma movbe"
CORE_2 = "sse sse2 pni ssse3 cx16 sse4_1"
RECIPE = Recipe(sources="0" * 64, options=("-DA=ON",), compiler="c++ 12", machine="x86_64")


def changed(tmp_path: Path, **values: object) -> Path:
    """A copy of the data file with values of its first model changed."""
    data = yaml.safe_load(DATA_FILE.read_text())
    data["models"][0] |= values
    path = tmp_path / "models.yaml"
    path.write_text(yaml.safe_dump(data))
    return path


def test_the_data_file_is_valid():
    """Every model takes more memory than its file, and the stand-in comes from its publisher."""
    catalogue = read_catalogue()
    assert catalogue.engine.source
    assert all(model.memory > model.bytes > 0 for model in catalogue.models)
    stand_in = find_model(catalogue.stand_in)
    assert stand_in.weights
    assert stand_in.lacks


@pytest.mark.parametrize(
    "values",
    [
        {"sha256": "abc"},
        {"sha256": "G" * 64},
        {"name": "../escape"},
        {"name": "qwen3-0.6b"},
        {"size": 0},
        {"url": "https://example.org/second-source.gguf"},
        {"domains": ["not a tag"]},
    ],
)
def test_a_data_file_that_does_not_fit_is_refused(tmp_path: Path, values: dict[str, object]):
    """Hashes, names, sizes and tags are checked when the file is read."""
    with pytest.raises(SetupFailed, match=r"models\.yaml"):
        read_catalogue(changed(tmp_path, **values))


@pytest.mark.parametrize("package", ["--index-url=x", "https://example.org/x.whl", "a b", "./a"])
def test_a_package_cannot_be_an_option_or_an_address(package: str):
    """What goes to pip is a name and a version, never something that pip would interpret."""
    with pytest.raises(ValueError, match="package"):
        model_files.Engine(**read_catalogue().engine.model_dump() | {"package": package})


def test_an_unknown_model_names_the_known_ones():
    """The error says which models there are."""
    with pytest.raises(InvalidRequest, match="smollm2-135m, smollm2-1"):
        find_model("gpt-9")


@pytest.mark.parametrize(
    ("line", "percent"),
    [
        ("[3/213] Building CXX object a.o", 1),
        ("[213/213] Linking CXX executable bin/llama-server", 100),
        ("[0/0] nothing", 0),
        ("[ 42%] Building C object ggml.c.o", 42),
        ("[100%] Built target llama-server", 100),
        ("-- Found Threads: TRUE", None),
        ("warning: [3/4] in the middle of a line", None),
        ("", None),
    ],
)
def test_progress_is_read_from_ninja_and_make(line: str, percent: int | None):
    """A line that tells how far the build is gives per cent, any other nothing."""
    assert percent == parse_percent(line)


@given(st.text())
def test_no_line_breaks_the_parsing(line: str):
    """Whatever a compiler prints, it is per cent or nothing."""
    percent = parse_percent(line)
    assert percent is None or percent >= 0


@pytest.mark.parametrize(
    ("machine", "flags", "level"),
    [
        ("x86_64", V3, "x86-64-v3"),
        ("x86_64", f"{V2} avx", "x86-64-v2"),
        ("x86_64", CORE_2, "x86-64"),
        ("x86_64", "", "x86-64"),
        ("aarch64", "fp asimd", "other"),
    ],
)
def test_a_cpu_gets_code_that_it_can_run(machine: str, flags: str, level: str):
    """The level is the highest whose instructions the CPU has all of."""
    assert level == cpu_level(machine, flags.split())


@pytest.mark.parametrize(
    ("machine", "level", "found"),
    [
        ("x86_64", "x86-64-v3", True),
        ("x86_64", "x86-64-v2", False),
        ("aarch64", "other", True),
        ("riscv64", "other", False),
    ],
)
def test_a_ready_made_engine_is_taken_where_its_code_runs(
    machine: str, level: toolchain.Level, found: bool
):
    """An old CPU gets a build of its own, not code that ends it with SIGILL."""
    wheel = choose_wheel(read_catalogue().engine.wheels, machine, level)
    assert found == (wheel is not None)


def test_flags_are_read_from_cpuinfo(tmp_path: Path):
    """The first processor's flags count; without the file there are none."""
    cpuinfo = tmp_path / "cpuinfo"
    cpuinfo.write_text("processor : 0\nflags\t\t: fpu sse2\n\nprocessor : 1\nflags : none\n")
    assert frozenset({"fpu", "sse2"}) == read_cpu_flags(cpuinfo)
    assert frozenset() == read_cpu_flags(tmp_path / "missing")


@given(st.integers(1, 256), st.integers(0, 1 << 40))
def test_as_many_compilers_as_cpus_and_memory_allow(cpus: int, memory: int):
    """At least one, never more than CPUs, never more than memory holds."""
    count = jobs(cpus, memory)
    assert 1 <= count <= cpus
    assert 1 == count or count * toolchain._BYTES_PER_JOB <= memory


def test_the_key_of_a_build_changes_with_all_that_made_it():
    """Sources, options, compiler and architecture each have their say in the key."""
    others = [
        RECIPE.model_copy(update={"sources": "1" * 64}),
        RECIPE.model_copy(update={"options": ("-DA=OFF",)}),
        RECIPE.model_copy(update={"compiler": "c++ 14"}),
        RECIPE.model_copy(update={"machine": "aarch64"}),
    ]
    assert 5 == len({RECIPE.key, *(other.key for other in others)})
    assert RECIPE.key == RECIPE.model_copy().key


@pytest.mark.parametrize(
    ("failures", "delay"), [(0, 30), (1, 30), (2, 60), (3, 120), (8, 3600), (10_000, 3600)]
)
def test_retries_come_ever_later(failures: int, delay: float):
    """Each failure doubles the wait, up to its bound."""
    assert delay == retry_delay(failures, first=30, last=3600)


def test_the_server_listens_on_loopback_alone():
    """The command line binds loopback, and has the model's name and context."""
    model = find_model("smollm2-135m")
    command = server_command(model, ["/bin/llama-server"], Path("/models/a.gguf"), 0)
    pairs = dict(itertools.pairwise(command))
    assert "127.0.0.1" == pairs["--host"]
    assert ("smollm2-135m", "8192") == (pairs["--alias"], pairs["--ctx-size"])
    assert "--offline" in command


@pytest.mark.parametrize(
    ("is_stand_in", "spare", "seconds"), [(True, 64, 15), (False, 1, 600), (False, 2, 0)]
)
def test_an_idle_model_stays_loaded_only_in_ample_memory(is_stand_in, spare, seconds):
    """`spare` is what it leaves free, in GiB. The stand-in is always unloaded."""
    model = find_model("qwen3-0.6b")
    available = model.memory + (spare << 30)
    assert seconds == idle_timeout(model, is_stand_in=is_stand_in, available=available)


def test_builds_and_downloads_do_not_see_the_settings(monkeypatch: pytest.MonkeyPatch):
    """Code from a package runs without Muster's secrets; the marks that find it stay."""
    monkeypatch.setenv("MUSTER_PREFECT_AUTH_STRING", "canary")
    monkeypatch.setenv("PREFECT_API_AUTH_STRING", "canary")
    monkeypatch.setenv("MUSTER_MARK_HOME", "/home")
    seen = commands.environment()
    assert "canary" not in seen.values()
    assert ("/home", os.environ["PATH"]) == (seen["MUSTER_MARK_HOME"], seen["PATH"])


def status(**values: object) -> LocalExpertStatus:
    base = {
        "state": LocalExpertState.BUILDING,
        "model": "smollm2-135m",
        "since": datetime(2026, 11, 24, tzinfo=UTC),
    }
    return LocalExpertStatus.model_validate(base | values)


def test_a_status_is_read_as_it_was_written_while_its_writer_lives(tmp_path: Path):
    """A status counts while its program holds the lock; what a crash left behind does not."""
    assert read_status(tmp_path) is None
    written = status(percent=42)
    write_status(tmp_path, written)
    assert read_status(tmp_path) is None
    with locks.hold(lock_path(tmp_path), what="the expert", timeout=1):
        assert written == read_status(tmp_path)
        status_path(tmp_path).write_text("{half")
        assert read_status(tmp_path) is None


def test_the_key_of_the_model_server_stays_in_its_file(tmp_path: Path):
    """Only the file (0600) has the key: neither a dump nor a text of the status shows it."""
    written = status(state="serving", url="http://127.0.0.1:8080", key="canary")
    write_status(tmp_path, written)
    assert 0o600 == status_path(tmp_path).stat().st_mode & 0o777
    assert "canary" not in f"{written!r} {written} {written.model_dump_json()}"
    with locks.hold(lock_path(tmp_path), what="the expert", timeout=1):
        found = read_status(tmp_path)
    assert found is not None
    assert "canary" == found.key


@pytest.mark.parametrize(
    ("values", "words"),
    [
        ({"percent": 42}, "building 42 %"),
        ({"state": "serving", "url": "http://127.0.0.1:8080"}, "serving"),
        ({"state": "unavailable", "reason": "no compiler"}, "unavailable: no compiler"),
    ],
)
def test_a_status_reads_as_a_line(values: dict[str, object], words: str):
    """The status in a few words, for people."""
    assert words == str(status(**values))


def test_the_time_left_follows_the_pace():
    """A fifth in ten seconds leaves forty; a new download begins a new count."""
    pace = Pace()
    assert [None, None, 40, 5] == [
        pace.left(p, t) for p, t in ((None, 0), (0, 1), (20, 11), (95, 96))
    ]
    assert [None, 90] == [pace.left(p, t) for p, t in ((0, 200), (10, 210))]


def test_the_small_model_says_what_it_is_not_good_for():
    """While it stands in, and where it stays, people read what to expect of it."""
    catalogue = read_catalogue()
    small, better = find_model(catalogue.stand_in), find_model("qwen3-0.6b")
    choice = Choice(model=better, why="Qwen3 0.6B can use tools.")
    coming = explain(choice, small, "")
    assert coming.startswith("Qwen3 0.6B can use tools. Until its 480 MB are here, SmolLM2")
    missing = explain(choice, small, "No network.")
    assert "Qwen3 0.6B (480 MB) is not here: No network. Meanwhile SmolLM2" in missing
    assert all("cannot use tools" in text for text in (coming, missing))
    assert choice.why == explain(choice, better, "")


@pytest.mark.parametrize(
    ("listed", "managed"),
    [
        ("", False),
        ("global.timeout='60'\n", False),
        ("global.index-url='https://packages.example/simple'\n", True),
        (":env:.cert='/etc/ca.pem'\nglobal.timeout='60'\n", True),
    ],
)
def test_a_network_with_an_index_of_its_own_is_asked_nothing_else(listed: str, managed: bool):
    """Where pip is told whom to ask, its owner decides about other hosts."""
    assert managed == is_managed(listed)


def test_a_model_of_ones_own_is_added_and_chosen(tmp_path: Path):
    """A file is pinned by its content, listed beside the others, and can be chosen by its name."""
    settings = Settings(home=tmp_path / "home", cache_dir=tmp_path / "cache")
    settings.home.mkdir()
    file = tmp_path / "My_Model-1B.Q4_K_M.gguf"
    file.write_bytes(gguf(USUAL))
    made = add_model.add(settings, str(file), lambda *_: None)
    assert ("my-model-1b", "Q4_K_M", "mit") == (made.name, made.quant, made.licence)
    assert (4096, True, len(gguf(USUAL))) == (made.context, made.tools, made.size)
    offers = own_models.offers(settings)
    choose_model(settings.home, "MY-model-1b", offers)
    assert made == own_models.wanted(settings).model
    with pytest.raises(InvalidRequest, match="There is no model") as caught:
        choose_model(settings.home, "my-modle-1b", offers)
    assert "Did you mean my-model-1b?" == caught.value.remedy
    file.write_text("<html>")
    with pytest.raises(InvalidRequest, match="not a GGUF file"):
        add_model.add(settings, str(file), lambda *_: None)


def test_up_says_once_which_model_answers_and_why(tmp_path: Path):
    """Each state is one line, however often `up` looks; per cent are none."""
    news = ModelNews(tmp_path)
    assert [] == news.lines()
    with locks.hold(lock_path(tmp_path), what="the expert", timeout=1):
        write_status(tmp_path, status(percent=42))
        assert [] == news.lines()
        for percent in (10, 20):
            write_status(tmp_path, status(state="serving", why="It is quick.", percent=percent))
            expected = ["Language model smollm2-135m answers. It is quick."]
            assert (expected if percent == 10 else []) == news.lines()
        write_status(
            tmp_path, status(state="unavailable", reason="No compiler.", remedy="Get one.")
        )
        assert ["No language model: No compiler. Get one."] == news.lines()


def test_what_a_build_for_graphics_cards_needs(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The compiler of shaders, and headers that are newer than Debian 12's."""
    headers, compiler = tmp_path / "vulkan_core.h", tmp_path / "glslc"
    monkeypatch.setenv("PATH", str(tmp_path))
    headers.write_text("#define VK_EXT_layer_settings 1")
    assert not toolchain.can_build_for_cards(headers)
    compiler.touch(0o755)
    assert toolchain.can_build_for_cards(headers)
    headers.write_text("#define VK_KHR_surface 1")
    assert not toolchain.can_build_for_cards(headers)
