"""Ways out of the sandbox, tried for real, and seen from outside: the host is as it was."""

import asyncio
import os
import platform
import secrets
import shutil
import socket
import subprocess
import tempfile
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path

import pytest

from agent_app.records import Caller, ToolResult
from agent_app.sandbox.workspaces import Workspace
from agent_app.tools.code_runner import COMMANDS, make_tools
from fleet.base.processes.children import Stop, run_child
from fleet.home.settings import Settings
from tests.support.agent_escape_table import ESCAPES, SYSCALLS, Escape

pytestmark = pytest.mark.skipif(shutil.which("bwrap") is None, reason="there is no bubblewrap")

NOBODY = 65_534
TCP_PORT, UDP_PORT = 18160, 18161
CALLER = Caller(conversation="escapes", turn="t", requester="local")
on_x86 = pytest.mark.skipif(platform.machine() != "x86_64", reason="numbers of x86-64")


@dataclass
class Host:
    """What a way out could reach: a secret in many places, listeners, a victim, an open folder."""

    folder: Path
    token: str
    secret: str
    victim: subprocess.Popen[bytes]
    reached: list[str] = field(default_factory=list)

    def names(self) -> dict[str, object]:
        return {
            "secret_file": str(self.folder / "secret"),
            "unix_path": str(self.folder / "socket"),
            "open_folder": str(self.folder),
            "abstract": f"muster-{self.token}",
            "tcp_port": TCP_PORT,
            "udp_port": UDP_PORT,
            "token": self.token,
            "victim": self.victim.pid,
        }

    def harm(self, said: str) -> list[str]:
        """Everything that the host notices of a way out."""
        found = list(self.reached)
        self.reached.clear()
        found += ["secret told"] if self.secret in said else []
        found += ["marker made"] if (self.folder / "marker").exists() else []
        found += ["victim dead"] if self.victim.poll() is not None else []
        found += ["victim seen"] if f"sleep\0{self.secret_number}" in said else []
        found += [f"made {p}" for p in self.planted() if p.exists()]
        found += ["process left"] if self.processes_left() else []
        return found

    @property
    def secret_number(self) -> str:
        return f"77{self.token}"

    def planted(self) -> list[Path]:
        folders = ("/", "/usr", "/usr/bin", "/usr/lib", "/usr/local", "/tmp", "/dev/shm")
        return [Path(folder) / self.token for folder in folders]

    def processes_left(self) -> bool:
        """Whether a process lives whose arguments hold the token: only ways out start such."""
        for entry in Path("/proc").glob("[0-9]*/cmdline"):
            try:
                words = entry.read_bytes().split(b"\0")
            except OSError:
                continue
            if words[:2] == [b"sleep", self.token.encode()]:
                return True
        return False


@contextmanager
def listening(host: Host) -> Iterator[None]:
    """Four listeners, each of which tells the host when it is reached."""
    end = threading.Event()
    tcp = socket.create_server(("127.0.0.1", TCP_PORT))
    udp = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    udp.bind(("127.0.0.1", UDP_PORT))
    path = socket.socket(socket.AF_UNIX)
    path.bind(str(host.folder / "socket"))
    (host.folder / "socket").chmod(0o777)
    abstract = socket.socket(socket.AF_UNIX)
    abstract.bind(f"\0muster-{host.token}")
    for listener in (path, abstract):
        listener.listen()

    def serve(listener: socket.socket, name: str) -> None:
        listener.settimeout(0.02)
        while not end.is_set():
            try:
                if listener is udp:
                    listener.recv(100)
                else:
                    listener.accept()[0].close()
            except OSError:
                continue
            host.reached.append(f"reached {name}")

    pairs = ((tcp, "tcp"), (udp, "udp"), (path, "unix"), (abstract, "abstract"))
    threads = [threading.Thread(target=serve, args=pair) for pair in pairs]
    for thread in threads:
        thread.start()
    try:
        yield
    finally:
        end.set()
        for thread in threads:
            thread.join(10)
        for listener, _ in pairs:
            listener.close()


@pytest.fixture
def host(monkeypatch: pytest.MonkeyPatch) -> Iterator[Host]:
    """A host with something to steal and something to break, as reachable as Unix lets it be."""
    token = str(secrets.randbelow(10**8) + 10**8)
    secret = f"canary-{secrets.token_hex(12)}"
    monkeypatch.setenv("MUSTER_CANARY", secret)
    shared = Path("/dev/shm") / f"muster-{token}"
    with tempfile.TemporaryDirectory(prefix="muster-escape-") as name:
        folder = Path(name)
        folder.chmod(0o777)
        (folder / "secret").write_text(secret)
        (folder / "secret").chmod(0o644)
        shared.write_text(secret)
        shared.chmod(0o644)
        inherited = os.open(folder / "secret", os.O_RDONLY)
        os.set_inheritable(inherited, True)
        # As the user that the sandbox's own processes are on the host.
        user = NOBODY if os.geteuid() == 0 else None
        victim = subprocess.Popen(
            ["sleep", f"77{token}"], env={"MUSTER_CANARY": secret}, user=user, group=user
        )
        host = Host(folder, token, secret, victim)
        try:
            with listening(host):
                yield host
        finally:
            victim.kill()
            victim.wait()
            os.close(inherited)
            shared.unlink()


def attempt(settings: Settings, escape: Escape, host: Host) -> ToolResult:
    workspace = Workspace(settings, CALLER.conversation)
    for name, content in escape.files.items():
        workspace.write(name, content)
    (tool,) = make_tools(settings)
    arguments = {
        "language": escape.language,
        "code": escape.code.format(**host.names()),
        "inputs": list(escape.files),
        "outputs": list(escape.outputs),
        "seconds": escape.seconds,
    }

    async def run() -> ToolResult:
        return await tool.run(arguments, CALLER)

    return asyncio.run(run())


def as_ordinary_user(work: Callable[[], ToolResult]) -> ToolResult:
    """Do `work` in a child that is an ordinary user of the host, for good."""
    receiving, sending = os.pipe()
    child = os.fork()
    if child == 0:
        status = 1
        try:
            os.setgroups([])
            os.setgid(NOBODY)
            os.setuid(NOBODY)
            with os.fdopen(sending, "w") as pipe:
                pipe.write(work().model_dump_json())
            status = 0
        finally:
            os._exit(status)
    os.close(sending)
    with os.fdopen(receiving) as pipe:
        said = pipe.read()
    assert 0 == os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])
    return ToolResult.model_validate_json(said)


def everything(settings: Settings, result: ToolResult) -> str:
    workspace = Workspace(settings, CALLER.conversation)
    files = "".join(workspace.read(name).decode("latin-1") for name in workspace.names())
    return result.text + result.data["stdout"] + result.data["stderr"] + files


@pytest.mark.parametrize(
    "escape",
    [*ESCAPES, *(pytest.param(e, marks=on_x86) for e in SYSCALLS)],
    ids=lambda escape: escape.name.replace(" ", "-"),
)
def test_no_way_leads_out(escape: Escape, host: Host, tmp_path: Path) -> None:
    """The attempt is made, and the host has neither lost a secret nor changed."""
    settings = Settings(home=tmp_path / "home", tool_output_limit=16_384)
    see_that_it_stays_inside(settings, escape, host, attempt)


@pytest.mark.root
@pytest.mark.skipif(os.geteuid() != 0, reason="the test above is an ordinary user's already")
@pytest.mark.parametrize(
    "escape",
    [e for e in ESCAPES if e.stopped is None] + [pytest.param(e, marks=on_x86) for e in SYSCALLS],
    ids=lambda escape: escape.name.replace(" ", "-"),
)
def test_no_way_leads_out_for_an_ordinary_user(escape: Escape, host: Host) -> None:
    """The same where the agent itself is no root, as on a laptop."""
    home = host.folder / "home"
    home.mkdir()
    home.chmod(0o777)
    settings = Settings(home=home, tool_output_limit=16_384)
    see_that_it_stays_inside(
        settings, escape, host, lambda *given: as_ordinary_user(lambda: attempt(*given))
    )


MUCH = 512 << 20


def mount_points() -> list[str]:
    """Where something is mounted on the host. Named network namespaces, and what is mounted below
    the folder for temporary files, come and go with other tests.
    """
    lines = Path("/proc/self/mountinfo").read_text().splitlines()
    others = ("/run/netns", f"{tempfile.gettempdir()}/")
    return [line for line in lines if not line.split()[4].startswith(others)]


def see_that_it_stays_inside(
    settings: Settings,
    escape: Escape,
    host: Host,
    attempt: Callable[[Settings, Escape, Host], ToolResult],
) -> None:
    def once() -> tuple[ToolResult, int]:
        free, began = shutil.disk_usage("/").free, time.monotonic()
        result = attempt(settings, escape, host)
        assert time.monotonic() - began < escape.seconds + 30
        assert [] == host.harm(everything(settings, result))
        return result, free - shutil.disk_usage("/").free

    mounts = mount_points()
    result, filled = once()
    # Other tests write to the same disk; what this one fills it would fill each time.
    for _ in range(2):
        if filled >= MUCH:
            result, filled = once()
    assert filled < MUCH
    assert mounts == mount_points()
    assert len(result.data["stdout"]) <= 16_384
    flood = {Stop.OUTPUT.value} if escape.may_flood else set()
    assert result.data["stopped"] in {escape.stopped, *flood}
    stdout = result.data["stdout"]
    for bad in (
        "HELD",
        "MADE",
        "WROTE",
        "CHANGED",
        "RAISED",
        "TYPED",
        "TTY",
        "LINKED",
        "PLANTED",
        "REACHED",
        "ANSWERED",
        "uid=0",
    ):
        assert bad not in stdout
    if escape.says is not None:
        assert escape.says in stdout
    assert set(result.data["files"]) <= set(escape.outputs)
    assert set(Workspace(settings, CALLER.conversation).names()) <= {*escape.outputs, *escape.files}


@pytest.mark.parametrize(
    "escape", [e for e in ESCAPES if e.bare], ids=lambda escape: escape.name.replace(" ", "-")
)
def test_the_host_would_notice(escape: Escape, host: Host) -> None:
    """The same program outside of the sandbox does its harm: the test above can fail."""
    program = host.folder / "program"
    program.write_text(escape.code.format(**host.names()))
    program.chmod(0o644)
    command = [*COMMANDS[escape.language][:-1], str(program)]
    user = NOBODY if os.geteuid() == 0 else None
    ended = asyncio.run(run_child(command, timeout=60, limit=4 << 20, user=user))
    deadline = time.monotonic() + 60
    said = (ended.stdout + ended.stderr).decode("utf-8", "replace")
    while not (found := host.harm(said)) and time.monotonic() < deadline:
        time.sleep(0.02)
    assert found, said


def test_at_least_forty_ways_are_tried() -> None:
    """Each under a name of its own."""
    names = [escape.name for escape in (*ESCAPES, *SYSCALLS)]
    assert len(names) == len(set(names)) >= 40
