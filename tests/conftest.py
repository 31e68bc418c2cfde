"""Fixtures of all tests: settings with a home of their own, a registry on each database."""

import fcntl
import gc
import os
import random
import re
import signal
import socket
import sys
import uuid
from collections import defaultdict
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, ExitStack, contextmanager
from fnmatch import fnmatch
from functools import cache
from pathlib import Path
from typing import Any

import httpx._transports.default as _transports
import pytest
from hypothesis import HealthCheck, is_hypothesis_test
from hypothesis import settings as hypothesis_settings
from hypothesis.configuration import set_hypothesis_home_dir
from sqlalchemy import create_engine, text
from xdist.scheduler import LoadFileScheduling

from fleet.base.telemetry import TELEMETRY_OFF
from fleet.home.settings import Settings, load_settings
from fleet.machines.registry.database import Registry, open_registry
from tests.runner import entries, times
from tests.runner.cpu_time import Meter
from tests.runner.junit import CPU, NO_RETRY
from tests.support.postgresql import postgresql

# Properties are about what holds, on a busy host as well: none has a deadline. The unit tests look
# at few examples each; tests/integration/test_properties.py has the same ones look at many.
for _name, _examples in (("quick", 20), ("deep", 300)):
    hypothesis_settings.register_profile(
        _name,
        max_examples=_examples,
        deadline=None,
        database=None,
        suppress_health_check=[HealthCheck.too_slow],
    )
hypothesis_settings.load_profile("quick")
# In a fresh clone, each process would spend seconds on Unicode's tables and our modules' constants.
set_hypothesis_home_dir(load_settings().cache_dir / "hypothesis")


# A shell starts what goes to the background with Ctrl-C ignored, and nohup ignores a closed
# terminal: so would all that tests start.
signal.signal(signal.SIGINT, signal.default_int_handler)
signal.signal(signal.SIGHUP, signal.SIG_DFL)

# A client of httpx reads all certificates, for some 50 ms, and tests make thousands for loopback.
_create = _transports.create_ssl_context
_transports.create_ssl_context = cache(_create)

# What is imported stays to the end: the collector need not look at it again and again.
gc.disable()


# What `./muster test` runs besides the unit tests: one journey through the whole product, and the
# tests that guard wiping, call home, roles, approvals and stored homes. Their cases on PostgreSQL
# are left to `./muster test rest`.
CORE = (
    "e2e/test_journey.py",
    "integration/agent_app/approvals/test_agent_approvals_restart.py",
    "integration/agent_app/web/test_roles.py",
    "integration/machines/test_registry_upgrade.py",
    "integration/netboot/test_api_routes.py",
    "integration/netboot/test_boot_property.py",
    "integration/netboot/test_boot_routes.py",
    "integration/home/test_stored_homes.py",
    "integration/standalone/test_debians_python.py",
)
# CI always runs the next two sets, even if an entry of the shard `slow` runs them too.
# A journey through each subject.
JOURNEYS = {
    "home": "e2e/backups/test_backup_and_restore.py",
    "machines": "e2e/test_journey.py",
    "cluster": "integration/cluster/test_job_operations.py",
    "applications": "integration/applications/test_place_application.py",
    "models": "integration/models/test_model_trials.py",
    "rooms": "integration/agent_app/voice/test_room_calls.py",
    "backups": "integration/backups/test_volume_backups.py",
    "health": "integration/health/test_monitoring.py",
    "agent": "integration/agent_app/conversation/test_agent_turns.py",
    "page": "integration/agent_app/web/test_agent_page.py",
}
# The browser tests that guard against strangers and the loss of data.
GUARDS = (
    "integration/agent_app/web/test_console_screen.py",
    "integration/agent_app/web/test_kit_restore.py",
)
TESTS = Path(__file__).parent
ALWAYS_IN_CI = frozenset(TESTS / file for file in (*JOURNEYS.values(), *GUARDS))
# It checks what the other browser tests have done, so it runs after them.
PRESSES = TESTS / "integration/agent_app/web/test_all_pressed.py"

# Files that share a server run in one process, in this order.
SHARED = {
    "prefect": (
        "test_agent_ansible",
        "test_agent_flows",
        "test_operation_tools",
        "test_wording",
        "test_command_output",
        "test_views",
        "test_missed_backup",
        "test_irreversible",
        "test_one_path",
        "test_cli_runs",
        "test_job_operations",
        "test_former_defaults",
        "test_scheduler",
        "test_api_with_prefect",
        "test_runs_kept",
        "test_secrets_in_failures",  # it fills the server's home
    ),
    "flows": (
        "test_flows",
        "test_flow_faults",
        "test_administration",
        "test_apt_and_systemd",
        "test_operations",
    ),
    "site": ("test_mission_control", "test_page_*"),
}
_servers: dict[str, Any] = {}
_running = ExitStack()
_meter = Meter()


@cache
def _place(file: str) -> tuple[str, int]:
    """The server that a test file shares, else the file itself; and its turn on that server."""
    if folder := re.search("tests/e2e/(page|kernel)/", file):
        return folder[1], 0
    for server, names in SHARED.items():
        for turn, name in enumerate(names):
            if fnmatch(file, f"*tests/integration/*/{name}.py"):
                return server, turn
    return file, 0


def _group(file: str | Path) -> str:
    return _place(str(file))[0]


def shared_server(name: str, start: Callable[[], AbstractContextManager[Any]]) -> Any:
    """Start a server once for its files. It stops after them, because it costs CPU even idle."""
    if name not in _servers:
        _servers[name] = _running.enter_context(start())
    return _servers[name]


@pytest.hookimpl(wrapper=True)
def pytest_runtest_teardown(item: pytest.Item, nextitem: pytest.Item | None) -> Iterator[None]:
    """Stop the shared servers after their last test, and put the CPU time into the report."""
    if item.get_closest_marker("root"):  # the teardown kills machines, whose time is then lost
        item.user_properties.append((CPU, _meter.read()))
    try:
        return (yield)
    finally:
        if nextitem is None or _group(nextitem.path) != _group(item.path):
            _stop_servers()
        if nextitem is None or nextitem.path != item.path:
            item.user_properties.append((CPU, _meter.read()))


@pytest.hookimpl(trylast=True)
def pytest_sessionfinish() -> None:
    """After Ctrl-C, no test's teardown has stopped the servers."""
    _stop_servers()


def _stop_servers() -> None:
    _servers.clear()
    _running.close()


def pytest_runtest_logreport(report: pytest.TestReport) -> None:
    """Show the failure of a test with servers at once, not half an hour later."""
    if report.failed and "/unit/" not in report.nodeid and "PYTEST_XDIST_WORKER" not in os.environ:
        sys.stderr.write(f"\n{report.nodeid}\n{report.longreprtext}\n")


class _ByServers(LoadFileScheduling):
    def _split_scope(self, nodeid: str) -> str:
        return _group(super()._split_scope(nodeid))


def pytest_xdist_make_scheduler(config: pytest.Config, log: Any) -> LoadFileScheduling | None:
    """Give each process whole files, and all that share servers to the same one."""
    return _ByServers(config, log) if config.getvalue("dist") == "loadfile" else None


def _is_core_file(path: Path) -> bool:
    return path.is_relative_to(TESTS / "unit") or any(path == TESTS / name for name in CORE)


def _is_slow_file(path: Path, config: pytest.Config) -> bool:
    if path in ALWAYS_IN_CI:
        return config.getoption("markexpr") == "long" and path in slow_files()
    return not _is_core_file(path) and path in slow_files()


@cache
def slow_files() -> frozenset[Path]:
    """The files whose tests are all `long`, because their entry is in the shard `slow`."""
    slow = (each for each in entries.read(TESTS.parent).entries if each.shard == "slow")
    return frozenset(TESTS.parent / file for entry in slow for file in entry.files)


def _needs_postgresql(item: pytest.Item) -> bool:
    parameters = item.callspec.params.values() if hasattr(item, "callspec") else ()
    is_parameter = any(isinstance(value, str) and value == "postgresql" for value in parameters)
    return is_parameter or "postgresql_server" in getattr(item, "fixturenames", ())


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """Import no test file that `-m` leaves out as a whole: that saves each process seconds."""
    marks = config.getoption("markexpr")
    if marks == "core" and collection_path.is_file() and not _is_core_file(collection_path):
        return True
    return True if marks.endswith("not long") and _is_slow_file(collection_path, config) else None


@pytest.hookimpl(wrapper=True)
def pytest_make_collect_report(collector: pytest.Collector) -> Iterator[None]:
    """One process at a time imports a file, so in a fresh clone only the first compiles it."""
    with ExitStack() as stack:
        if isinstance(collector, pytest.Module):
            fcntl.flock(stack.enter_context(collector.path.open()), fcntl.LOCK_EX)
        return (yield)


@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Mark the core and the slow tests, and put the files in order; a file keeps its own."""
    paths = list(dict.fromkeys(item.path for item in items))
    core_files = set(filter(_is_core_file, paths))
    slow = {path for path in paths if _is_slow_file(path, config)}
    for item in items:
        if item.path in slow:
            item.add_marker("long")
        if item.path in core_files and not (
            _needs_postgresql(item) or item.get_closest_marker("long")
        ):
            item.add_marker("core")
        if item.path in core_files or is_hypothesis_test(getattr(item, "obj", None)):
            item.user_properties.append((NO_RETRY, True))
    groups = {group: at for at, group in enumerate(longest_first(paths))}
    order = {path: (groups[_group(path)], _place(str(path)), at) for at, path in enumerate(paths)}
    items.sort(key=lambda i: (order[i.path][0], bool(i.get_closest_marker("last")), order[i.path]))
    items.sort(key=lambda item: item.path == PRESSES)


def longest_first(paths: list[Path]) -> list[str]:
    """The groups of these files. In this order, no process is left with a long one at the end."""
    recorded = {TESTS / file: each.wall for file, each in times.read(TESTS.parent).items()}
    seconds = defaultdict[str, float](float)
    for path in paths:
        seconds[_group(path)] += recorded.get(path, 0.0)
    return sorted(seconds, key=lambda group: -seconds[group])


def pytest_collection_finish() -> None:
    """Put what was imported out of the collector's sight, and let it run, but seldom."""
    gc.freeze()
    gc.set_threshold(50_000)
    gc.enable()
    _meter.read()  # the imports count for no file


# Below the ports that the kernel gives to those who connect: none of them takes one that was
# chosen here before its server binds it. No port is chosen twice, nor by two processes of one run.
_SHARES = 4
_WORKER = os.environ.get("PYTEST_XDIST_WORKER") or os.environ.get("LONG_QUEUE_WORKER", "0")
_SHARE = int(_WORKER.removeprefix("gw")) % _SHARES
_PORTS = iter(random.sample(range(20_000 + _SHARE, 32_000, _SHARES), 12_000 // _SHARES))


def free_port() -> int:
    """A loopback port that was free a moment ago, and is nobody else's in this process."""
    for port in _PORTS:
        with socket.socket() as probe:
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            try:
                probe.bind(("127.0.0.1", port))
            except OSError:
                continue
            return port
    raise AssertionError("no loopback port between 20000 and 32000 is free")


def forget_settings(patch: pytest.MonkeyPatch) -> None:
    """Take away the settings in the environment, but for the cache and telemetry."""
    kept = {"MUSTER_CACHE_DIR", *TELEMETRY_OFF}
    for name in list(os.environ):
        if name.startswith(("MUSTER_", "PREFECT_")) and name not in kept:
            patch.delenv(name)
    patch.setenv("MUSTER_CONFIG", os.devnull)


@pytest.fixture(scope="session", autouse=True)
def _shared_agent_data() -> None:
    """Only if a test has imported the agent, which takes seconds."""
    if "agent_app.conversation.meaning_model" in sys.modules:
        from tests.support.agent_caches import share_compiled_data  # noqa: PLC0415

        share_compiled_data()


@pytest.fixture(scope="session", autouse=True)
def _no_data_in_the_users_folder(tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
    """Point XDG_DATA_HOME at a temporary folder, also for child processes.

    A home's local backup repository goes there, outside the home.
    """
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("XDG_DATA_HOME", str(tmp_path_factory.mktemp("user-data")))
        yield


@pytest.fixture(autouse=True)
def _no_settings_from_outside(monkeypatch: pytest.MonkeyPatch) -> None:
    """A test sees none of the MUSTER_ and PREFECT_ settings of whoever runs it."""
    forget_settings(monkeypatch)
    # Tests of the agent start it themselves.
    monkeypatch.setenv("MUSTER_AGENT", "false")


@pytest.fixture
def settings(tmp_path: Path) -> Settings:
    """Settings with an empty home and ports of their own."""
    return Settings(home=tmp_path / "home", api_port=free_port(), prefect_port=free_port())


@pytest.fixture
def sqlite_url(tmp_path: Path) -> str:
    return f"sqlite:///{tmp_path / 'registry.db'}"


@pytest.fixture(scope="session")
def postgresql_server() -> Iterator[str]:
    """The URL, without a database, of a real PostgreSQL on a loopback port."""
    with postgresql(free_port()) as server:
        yield server.url()


@contextmanager
def _new_database(server: str, template: str = "template1") -> Iterator[str]:
    name = f"test_{uuid.uuid4().hex}"
    admin = create_engine(f"{server}/postgres", isolation_level="AUTOCOMMIT")
    with admin.connect() as connection:
        connection.execute(text(f"CREATE DATABASE {name} TEMPLATE {template}"))
    yield f"{server}/{name}"
    with admin.connect() as connection:
        connection.execute(text(f"DROP DATABASE {name} WITH (FORCE)"))
    admin.dispose()


@pytest.fixture
def postgresql_url(postgresql_server: str) -> Iterator[str]:
    """The URL of an empty database of one test's own."""
    with _new_database(postgresql_server) as url:
        yield url


@pytest.fixture(scope="session")
def postgresql_template(postgresql_server: str) -> Iterator[str]:
    """The name of a migrated database. Copying it is quicker than migrating for each test."""
    with _new_database(postgresql_server) as url:
        open_registry(url).close()
        yield url.rpartition("/")[2]


@pytest.fixture
def migrated_postgresql_url(postgresql_server: str, postgresql_template: str) -> Iterator[str]:
    with _new_database(postgresql_server, postgresql_template) as url:
        yield url


@pytest.fixture(scope="session")
def sqlite_template(tmp_path_factory: pytest.TempPathFactory) -> bytes:
    """The content of a migrated database."""
    path = tmp_path_factory.mktemp("template") / "registry.db"
    open_registry(f"sqlite:///{path}").close()
    return path.read_bytes()


@pytest.fixture
def migrated_sqlite_url(sqlite_url: str, sqlite_template: bytes) -> str:
    """`sqlite_url` with an empty registry, unless another fixture has made one there."""
    if not (path := Path(sqlite_url.removeprefix("sqlite:///"))).exists():
        path.write_bytes(sqlite_template)
    return sqlite_url


@pytest.fixture
def make_registry() -> Iterator[Callable[[str], Registry]]:
    """Opens registries and closes them at the end."""
    opened: list[Registry] = []

    def make(url: str) -> Registry:
        opened.append(open_registry(url))
        return opened[-1]

    yield make
    for registry in opened:
        registry.close()


@pytest.fixture(params=["sqlite", "postgresql"])
def registry(request: pytest.FixtureRequest, make_registry: Callable[[str], Registry]) -> Registry:
    """An empty registry, once on SQLite and once on PostgreSQL."""
    return make_registry(request.getfixturevalue(f"migrated_{request.param}_url"))
