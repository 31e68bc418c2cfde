"""Run one rank of a model server that spans machines, such as prima.cpp or distributed-llama.

These programs connect to each other without authentication. So each rank reaches rank N at
127.0.0.1:PORT+N, and stunnel carries that to the other machine with a pre-shared key.

They also cannot resume with a peer that has restarted. So every rank keeps a control connection to
rank 0. Rank 0 starts its program once all others listen. If one rank ends, all do, and Nomad
restarts them.
"""

import argparse
import select
import shutil
import signal
import socket
import subprocess
import sys
import time
from collections.abc import Sequence
from contextlib import ExitStack, suppress
from pathlib import Path

_LOOPBACK = "127.0.0.1"
_POLL_SECONDS = 0.5
_RETRY_SECONDS = 2.0
_JOINED = b"+"
_LISTEN = "0A"
# A machine that lost power is noticed after a minute.
_KEEPALIVE = ("SO_KEEPALIVE=yes", "TCP_KEEPIDLE=20", "TCP_KEEPINTVL=10", "TCP_KEEPCNT=4")


def stunnel_config(rank: int, peers: Sequence[str], ports: Sequence[int], secret: Path) -> str:
    """Return this rank's tunnels. Each machine accepts TLS one port below each of `ports`."""
    lines = ["foreground = yes", "pid =", "syslog = no", "debug = warning"]
    lines += [f"socket = {side}:{option}" for side in "lr" for option in _KEEPALIVE]
    # By default stunnel closes a connection after 12 idle hours.
    lines += ["ciphers = PSK", f"PSKsecrets = {secret}", "TIMEOUTidle = -1"]
    for port in ports:
        for other, address in enumerate(peers):
            plain, tls = f"{_LOOPBACK}:{port + other}", f"{address}:{port - 1}"
            lines.append(f"[rank-{other}-{port}]")
            if other == rank:
                lines += [f"accept = {tls}", f"connect = {plain}"]
            else:
                lines += ["client = yes", f"accept = {plain}", f"connect = {tls}"]
    return "\n".join(lines) + "\n"


def is_listening(port: int) -> bool:
    """Whether a program listens on a port. A test connection would crash distributed-llama."""
    rows = (line.split() for line in Path("/proc/net/tcp").read_text().splitlines())
    return any(row[1].endswith(f":{port:04X}") and row[3] == _LISTEN for row in rows)


class Rank:
    """This machine's processes and control connections. Methods exit if one of them fails."""

    def __init__(self, number: int, stack: ExitStack) -> None:
        self._number, self._stack = number, stack
        self._processes: dict[str, subprocess.Popen[bytes]] = {}
        self._connections: list[socket.socket] = []

    def start(self, *command: str | Path) -> None:
        process = self._stack.enter_context(subprocess.Popen(command, stdin=subprocess.DEVNULL))
        self._stack.callback(process.kill)
        self._processes[Path(command[0]).name] = process

    def gather(self, port: int, workers: int) -> None:
        """Wait until all workers have joined. Nomad's deployment has the deadline."""
        with socket.create_server((_LOOPBACK, port)) as server:
            while len(self._connections) < workers:
                _log(f"{len(self._connections)} of {workers} workers have joined.")
                while not self.watch(server):
                    pass
                connection = self._stack.enter_context(server.accept()[0])
                connection.sendall(_JOINED)
                self._connections.append(connection)

    def join(self, port: int) -> None:
        """Connect to rank 0, which may still be downloading its model."""
        _log("Waiting for rank 0.")
        while not self._connections:
            self.watch()
            with suppress(OSError), socket.create_connection((_LOOPBACK, port)) as connection:
                if connection.recv(1) == _JOINED:
                    self._connections.append(self._stack.enter_context(connection.dup()))
                    return
            time.sleep(_RETRY_SECONDS)

    def watch(self, *servers: socket.socket) -> bool:
        """Wait briefly for a failure; return whether one of `servers` has a new connection."""
        ready, _, _ = select.select([*servers, *self._connections], [], [], _POLL_SECONDS)
        for name, process in self._processes.items():
            status = process.poll()
            # prima.cpp ends a worker with status 0 if the others are faster without it.
            if status or (status == 0 and self._number == 0):
                _log(f"{name} ended with status {status}.")
                sys.exit(128 - status if status < 0 else status or 1)
        if any(each in self._connections for each in ready):
            sys.exit("Another machine of this job has stopped, so all of them restart.")
        return bool(ready)


def _log(text: str) -> None:
    sys.stderr.write(f"{text}\n")


def _executable(artifact: Path) -> Path:
    """Copy the program: Nomad's artifacts belong to root and are not executable."""
    copy = artifact.parent / "bin" / artifact.name
    copy.parent.mkdir(exist_ok=True)
    copy.unlink(missing_ok=True)
    shutil.copyfile(artifact, copy)
    copy.chmod(0o755)
    return copy.absolute()


def main() -> None:
    """Run in a writable folder until a signal arrives or any rank fails."""
    parser = argparse.ArgumentParser(allow_abbrev=False)
    parser.add_argument("--rank", type=int, required=True)
    parser.add_argument("--peers", nargs="+", required=True, help="addresses, in order of rank")
    parser.add_argument("--ports", type=int, nargs="+", required=True, help="those of rank 0")
    parser.add_argument("--control", type=int, required=True, help="a port for this launcher")
    parser.add_argument("command", nargs="+")
    given = parser.parse_args()
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, lambda *_: sys.exit(0))
    config, secret = Path("stunnel.conf"), Path(__file__).with_name("secret")
    config.write_text(
        stunnel_config(given.rank, given.peers, [*given.ports, given.control], secret)
    )
    command = [_executable(Path(given.command[0])), *given.command[1:]]
    with ExitStack() as stack:
        rank = Rank(given.rank, stack)
        rank.start("/usr/bin/stunnel4", config)
        if given.rank == 0:
            rank.gather(given.control, len(given.peers) - 1)
            rank.start(*command)
        else:
            rank.start(*command)
            while not is_listening(given.ports[0] + given.rank):
                rank.watch()
            rank.join(given.control)
        while True:
            rank.watch()


if __name__ == "__main__":
    main()
