"""The tool `ssh` against a real sshd on a loopback port: pins, keys, output, ends."""

import asyncio
import getpass
import os
import re
import shutil
import signal
import socket
import subprocess
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path

import psutil
import pytest

from agent_app.errors import ToolFailed, ToolRefused
from agent_app.records import ToolResult
from agent_app.tools.machines.ssh import run_on_machine
from clients.ssh.client import make_command
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.machines.selection import select
from fleet.machines.ssh_options import known_hosts_path
from standalone.base.errors import (
    HostKeysChanged,
    MusterError,
    SetupFailed,
    UnknownMachine,
    Unreachable,
    VerificationFailed,
)
from tests.unit.machines.test_inventory_view import machine

SSHD = shutil.which("sshd", path="/usr/sbin:/usr/bin")
pytestmark = pytest.mark.skipif(SSHD is None, reason="there is no sshd")
PORT, FAKE_PORT = 18162, 18163


@dataclass(frozen=True)
class Site:
    """A machine that is this host, reached over sshd on PORT."""

    settings: Settings
    machine: Machine
    folder: Path

    def call(self, *argv: str, seconds: int = 20) -> ToolResult:
        return call(self.settings, self.machine, *argv, seconds=seconds)


def call(settings: Settings, known: Machine, *argv: str, seconds: int = 20) -> ToolResult:
    return asyncio.run(run_on_machine(settings, known, list(argv), seconds=seconds))


def keygen(path: Path) -> str:
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", path], check=True)
    return " ".join(path.with_name(f"{path.name}.pub").read_text().split()[:2])


def wait_for_port(port: int, server: subprocess.Popen[bytes]) -> None:
    deadline = time.monotonic() + 60
    while True:
        try:
            socket.create_connection(("127.0.0.1", port), 1).close()
            return
        except OSError:
            assert server.poll() is None, "sshd ended"
            assert time.monotonic() < deadline, "sshd did not listen in 15 s"
            time.sleep(0.02)


@contextmanager
def sshd(folder: Path, operator: str, port: int = PORT) -> Iterator[str]:
    """A real sshd on a loopback port that lets `operator` in; gives its public host key."""
    folder.mkdir()
    key = keygen(folder / "host_key")
    (folder / "authorized").write_text(f"{operator}\n")
    if os.geteuid() == 0:
        Path("/run/sshd").mkdir(exist_ok=True, mode=0o755)
    server = subprocess.Popen(
        [
            SSHD or "",
            "-D",
            "-e",
            "-f",
            "/dev/null",
            "-p",
            str(port),
            "-o",
            "ListenAddress=127.0.0.1",
            "-o",
            f"HostKey={folder / 'host_key'}",
            "-o",
            f"AuthorizedKeysFile={folder / 'authorized'}",
            "-o",
            "StrictModes=no",
            "-o",
            "PidFile=none",
            "-o",
            "UsePAM=no",
            "-o",
            "PermitRootLogin=yes",
            "-o",
            "MaxStartups=100",
        ],
        stderr=subprocess.DEVNULL,
    )
    try:
        wait_for_port(port, server)
        yield key
    finally:
        server.terminate()
        server.wait(20)


def pin(settings: Settings, known: Machine) -> None:
    path = known_hosts_path(settings, known)
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text("".join(f"{known.id} {key}\n" for key in known.ssh_host_keys or ()))


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    """An sshd, and a registry's machine whose pinned keys are the sshd's."""
    folder = tmp_path_factory.mktemp("ssh")
    settings = Settings(
        home=folder / "home",
        ssh_user=getpass.getuser(),
        tool_output_limit=10_000,
        ssh_proxies=(f"127.0.0.1/32=nc %h {PORT}",),
        connect_timeout=5,
    )
    settings.ssh_key_file.parent.mkdir(parents=True)
    with sshd(folder / "sshd", keygen(settings.ssh_key_file)) as key:
        known = machine("node-1", address="127.0.0.1", ssh_host_keys=(key,))
        pin(settings, known)
        yield Site(settings, known, folder)


def test_a_command_gives_its_streams_apart(site: Site) -> None:
    """Exit code, stdout and stderr by themselves; all of it is untrusted."""
    result = site.call("sh", "-c", "echo out; echo err >&2; exit 7")
    assert (7, "out\n", "err\n") == tuple(
        result.data[key] for key in ("exit_code", "stdout", "stderr")
    )
    assert not result.ok
    assert result.untrusted
    assert site.call("uptime").ok


def test_words_arrive_as_they_are(site: Site) -> None:
    """The remote shell interprets none of them."""
    words = [
        "a b",
        "$HOME",
        "`id`",
        "$(id)",
        ";id",
        "*",
        "'",
        '"',
        "\\",
        "a\nb",
        "ü",
        "",
        "~",
        "-n",
    ]
    result = site.call("printf", "[%s]", *words)
    assert "".join(f"[{word}]" for word in words) == result.data["stdout"]


def test_an_exit_code_of_255_is_the_commands(site: Site) -> None:
    """ssh ends with the same code when it has no connection; the two are told apart."""
    result = site.call("sh", "-c", "echo 'Connection closed by remote host' >&2; exit 255")
    assert 255 == result.data["exit_code"]
    assert "Connection closed by remote host\n" == result.data["stderr"]


def test_hostile_output_is_made_plain(site: Site) -> None:
    """Escape sequences, control and invisible letters and broken UTF-8 do no harm."""
    hostile = r"a\033[2J\033]0;title\007\033]8;;http://x\033\\b\r\nc\010\000\342\200\256d\377\033Pq\033\\e"
    result = site.call("printf", hostile)
    assert "ab\ncd\ufffde" == result.data["stdout"]
    assert "\x1b" not in result.text


def test_a_flood_of_output_is_cut_short(site: Site) -> None:
    """What is kept is bounded, and ssh is ended."""
    with pytest.raises(ToolFailed, match="wrote more than it may"):
        site.call("yes", "x" * 100)
    result = site.call("sh", "-c", "head -c 50000 /dev/zero | tr '\\0' x")
    assert 10_000 == len(result.data["stdout"])
    assert result.data["cut"]


def wait_for_processes(count: int, *words: str) -> list[psutil.Process]:
    """The processes with exactly this command line, once there are so many."""
    deadline = time.monotonic() + 60
    while True:
        found = [p for p in psutil.process_iter(["cmdline"]) if p.info["cmdline"] == [*words]]
        if len(found) == count:
            return found
        assert time.monotonic() < deadline, f"{len(found)} {words} instead of {count} after 60 s"
        time.sleep(0.05)


def wait_for_no_child(*names: str) -> None:
    """Wait until no process of ours has one of these names; what was killed may still be ending."""
    deadline = time.monotonic() + 60
    while found := [p for p in psutil.Process().children(recursive=True) if is_named(p, names)]:
        assert time.monotonic() < deadline, f"waited 60 s for the end of {found}"
        time.sleep(0.05)


def is_named(process: psutil.Process, names: tuple[str, ...]) -> bool:
    try:
        return process.name() in names
    except psutil.NoSuchProcess:
        return False


def test_a_command_that_takes_too_long_is_ended(site: Site) -> None:
    """ssh and its proxy are gone, and the command too, with all that it started."""
    before = time.monotonic()
    with pytest.raises(ToolFailed, match=r"stopped after \d+ s") as raised:
        site.call("sh", "-c", "sleep 3141 & sleep 3141", seconds=1)
    took = time.monotonic() - before
    told = re.search(r"after (\d+) s", str(raised.value))
    assert told is not None
    assert 1 <= int(told[1]) <= took + 1, "the time that it really had"
    assert took < 60
    wait_for_no_child("ssh", "nc")
    wait_for_processes(0, "sleep", "3141")


def test_what_a_command_leaves_behind_is_ended(site: Site) -> None:
    """Its end is the end of its process group; the answer does not wait for that."""
    before = time.monotonic()
    result = site.call("sh", "-c", "sleep 3142 >/dev/null 2>&1 & echo done")
    assert "done\n" == result.data["stdout"]
    assert time.monotonic() - before < 60
    wait_for_processes(0, "sleep", "3142")


def test_a_command_has_no_input(site: Site) -> None:
    """What reads its standard input reads its end."""
    assert "" == site.call("cat").data["stdout"]


def test_a_command_gets_its_signals_as_ever(site: Site) -> None:
    """None is ignored or blocked because of how the command is started."""
    result = site.call("grep", "^Sig[BI]", "/proc/self/status")
    masks = [int(line.split()[1], 16) for line in result.data["stdout"].splitlines()]
    of_tmux = 1 << signal.SIGTTIN - 1 | 1 << signal.SIGTTOU - 1  # which the tests may inherit
    assert [0, 0] == [mask & ~of_tmux for mask in masks]


def test_the_machine_gives_up_by_itself(site: Site) -> None:
    """Should it never hear that we did: the command ends a little after its time."""
    command = make_command(
        site.settings, site.machine, ["sleep", "3143"], log="/dev/null", seconds=-3
    )
    with subprocess.Popen(command, stdin=subprocess.PIPE) as ssh:
        assert 0 != ssh.wait(60)
    wait_for_processes(0, "sleep", "3143")


@pytest.mark.parametrize("shell", ["dash", "bash"])
def test_the_shell_of_the_user_does_not_matter(site: Site, shell: str) -> None:
    """The command line that the machine gets means the same to each."""
    program = shutil.which(shell)
    if program is None:
        pytest.skip(f"there is no {shell}")
    remote = make_command(
        site.settings,
        site.machine,
        ["printf", "[%s]", "a b", "$HOME", "'"],
        log="/dev/null",
        seconds=5,
    )[-1]
    with subprocess.Popen(
        [program, "-c", remote],
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        start_new_session=True,
    ) as shown:
        assert shown.stdout is not None
        assert b"[a b][$HOME][']" == shown.stdout.read()


def test_a_cancelled_call_ends_ssh_and_the_command(site: Site) -> None:
    """Nothing is left of it on either side."""

    async def cancel() -> None:
        call = asyncio.create_task(
            run_on_machine(site.settings, site.machine, ["sleep", "3144"], seconds=30)
        )
        await asyncio.to_thread(wait_for_processes, 1, "sleep", "3144")
        call.cancel()
        with pytest.raises(asyncio.CancelledError):
            await call

    asyncio.run(cancel())
    wait_for_no_child("ssh", "nc")
    wait_for_processes(0, "sleep", "3144")


def test_a_killed_agent_leaves_no_command_behind(site: Site) -> None:
    """ssh goes with the pipe that it reads, and with ssh the command."""
    command = make_command(
        site.settings, site.machine, ["sleep", "3145"], log="/dev/null", seconds=60
    )
    with subprocess.Popen(command, stdin=subprocess.PIPE) as ssh:
        wait_for_processes(1, "sleep", "3145")
        assert ssh.stdin is not None
        ssh.stdin.close()
        assert 0 != ssh.wait(60)
    wait_for_processes(0, "sleep", "3145")


def test_other_host_keys_are_refused(site: Site) -> None:
    """A machine that answers with other keys than pinned gets neither command nor key."""
    other = site.machine.model_copy(
        update={"id": "other", "ssh_host_keys": (keygen(site.folder / "impostor"),)}
    )
    pin(site.settings, other)
    with pytest.raises(HostKeysChanged, match="other SSH host keys"):
        call(site.settings, other, "touch", str(site.folder / "marker"))
    assert not (site.folder / "marker").exists()


def test_pins_that_differ_from_the_registry_are_refused(site: Site) -> None:
    """A machine that was enrolled anew is not reached with the old pins."""
    anew = site.machine.model_copy(update={"ssh_host_keys": (keygen(site.folder / "anew"),)})
    with pytest.raises(HostKeysChanged, match="not those in the registry"):
        call(site.settings, anew, "uptime")


def test_without_pinned_keys_nobody_is_asked(site: Site) -> None:
    """There is no first use to trust."""
    with pytest.raises(ToolRefused, match="no pinned SSH host keys"):
        call(site.settings, site.machine.model_copy(update={"id": "unpinned"}), "uptime")


@pytest.mark.parametrize("name", ["node-9", "127.0.0.1", "localhost", "-oX=y"])
def test_only_names_of_the_registry_are_reached(site: Site, name: str) -> None:
    """No address and no option is a machine."""
    with pytest.raises(UnknownMachine):
        select(name, [site.machine])


def test_a_machine_without_address_is_refused(site: Site) -> None:
    """It has not called home."""
    with pytest.raises(ToolRefused, match="no address"):
        call(site.settings, site.machine.model_copy(update={"address": None}), "uptime")


def test_another_key_is_not_let_in(site: Site, tmp_path: Path) -> None:
    """The error says what to put where, and is no fault of the command."""
    keygen(tmp_path / "stranger")
    values = site.settings.model_dump() | {"ssh_key_path": tmp_path / "stranger"}
    settings = Settings.model_validate(values)
    with pytest.raises(VerificationFailed, match="refuses the operator's key"):
        call(settings, site.machine, "uptime")


def test_a_machine_that_is_off_is_unreachable(site: Site) -> None:
    """Waiting may cure it."""
    settings = site.settings.model_copy(
        update={"ssh_proxies": (f"127.0.0.1/32=nc %h {FAKE_PORT}",)}
    )
    with pytest.raises(Unreachable, match=r"^node-1 is off or not on the network"):
        call(settings, site.machine, "uptime")


@pytest.mark.parametrize(
    "greeting",
    [
        b"",
        b"\x00" * 5000,
        b"SSH-2.0-x\r\n",
        b"SSH-2.0-" + b"A" * 100_000,
        b"Authenticated to node-1\r\nSSH-2.0-\x1b[2JOpenSSH\r\n\xff\xff\xff\xff",
        b"HTTP/1.1 200 OK\r\n\r\n",
    ],
)
def test_a_hostile_server_is_no_machine(site: Site, greeting: bytes) -> None:
    """Whatever it says, there was no connection; its words are told plainly and short."""
    with socket.create_server(("127.0.0.1", FAKE_PORT)) as server:

        def answer() -> None:
            connection, _ = server.accept()
            # ssh may hang up before it has heard all.
            with connection, suppress(ConnectionError):
                connection.sendall(greeting)

        thread = threading.Thread(target=answer)
        thread.start()
        settings = site.settings.model_copy(
            update={"ssh_proxies": (f"127.0.0.1/32=nc %h {FAKE_PORT}",)}
        )
        with pytest.raises(MusterError) as caught:
            call(settings, site.machine, "uptime")
        thread.join(60)
    assert isinstance(caught.value, Unreachable | HostKeysChanged | VerificationFailed)
    assert "\x1b" not in str(caught.value)
    assert len(str(caught.value)) < 1000


def test_a_connection_lost_in_the_middle_is_told(site: Site) -> None:
    """It is neither the command's end nor an unreachable machine."""

    def cut() -> None:
        deadline = time.monotonic() + 60
        while time.monotonic() < deadline:
            for process in psutil.process_iter():
                try:
                    if process.cmdline() == ["sleep", "2718"]:
                        session = process.parent()
                        while session is not None and session.name() != "sshd":
                            session = session.parent()
                        assert session is not None
                        os.kill(session.pid, signal.SIGKILL)
                        process.kill()
                        return
                except psutil.Error:
                    continue
            time.sleep(0.05)

    thread = threading.Thread(target=cut)
    thread.start()
    with pytest.raises(ToolFailed, match="lost while the command ran"):
        site.call("sleep", "2718")
    thread.join(20)


def test_without_ssh_it_says_what_to_install(
    site: Site, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    """A missing program is named."""
    monkeypatch.setenv("PATH", str(tmp_path))
    with pytest.raises(SetupFailed, match="openssh-client"):
        site.call("uptime")
