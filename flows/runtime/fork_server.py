"""`python -m flows.runtime.fork_server SOCKET`: start flow runs quickly, with Prefect already
imported.

Imports take most of a run's starting time. This process does them once, and forks a child for each
run that flows/runtime/fork_client.py asks for. Each run still uses Muster's current code. Children
continue if this process ends.

It saves each run about 3 s of CPU time, and costs 48 MiB under `up`.
"""

import fcntl
import os
import selectors
import signal
import socket
import struct
import sys
from collections.abc import Mapping
from pathlib import Path
from typing import NoReturn

from fleet.base.processes.descriptors import pidfd_open
from fleet.base.processes.preload import Preloaded, exit_child, run_as_main

_BACKLOG = 64
_REQUEST_SECONDS = 10.0
_STATUS_SECONDS = 1.0
_DESCRIPTORS = 4
_LONGEST_REQUEST = 4_000_000


def main() -> None:
    """Serve until killed; in a child, run one flow and exit with its status."""
    preloaded = Preloaded(["flows.runtime.warm_up"])
    from flows.runtime.warm_up import PASSED_ON  # noqa: PLC0415

    os.environ.update(PASSED_ON)
    connection = serve(Path(sys.argv[1]))
    preloaded.forget_if_changed()
    run_engine(connection)


def serve(path: Path) -> socket.socket:
    """Fork a child for each connection. Returns only in the child, with its connection."""
    listener = listen(path)
    with selectors.DefaultSelector() as selector:
        selector.register(listener, selectors.EVENT_READ)
        children: dict[int, tuple[int, socket.socket]] = {}
        while True:
            for key, _ in selector.select():
                if key.fileobj is not listener:
                    selector.unregister(key.fd)
                    tell_end(key.fd, *children.pop(key.fd))
                    continue
                connection, _ = listener.accept()
                if peer(connection)[1] != os.geteuid():
                    connection.close()
                    continue
                pid = os.fork()
                if pid == 0:
                    forget(listener, children)
                    return connection
                child = pidfd_open(pid)
                children[child] = (pid, connection)
                selector.register(child, selectors.EVENT_READ)


def listen(path: Path) -> socket.socket:
    """A new socket at `path` that only its owner can use; replaces an old one."""
    listener = socket.socket(socket.AF_UNIX)
    new = path.with_suffix(".new")
    new.unlink(missing_ok=True)
    before = os.umask(0o177)
    try:
        listener.bind(str(new))
    finally:
        os.umask(before)
    listener.listen(_BACKLOG)
    new.rename(path)
    return listener


def peer(connection: socket.socket) -> tuple[int, int]:
    """The process id and the user id of the client."""
    pid, uid, _ = struct.unpack(
        "3i", connection.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, 12)
    )
    return pid, uid


def tell_end(child: int, pid: int, connection: socket.socket) -> None:
    """Send a child's exit status to its client."""
    os.close(child)
    _, status = os.waitpid(pid, 0)
    code = os.waitstatus_to_exitcode(status)
    say(connection, f"signal {-code}" if code < 0 else f"exit {code}")
    connection.close()


def say(connection: socket.socket, line: str) -> None:
    """Send a line to the client, if it is still connected."""
    try:
        connection.settimeout(_STATUS_SECONDS)
        connection.sendall(f"{line}\n".encode())
    except OSError:
        return


def forget(listener: socket.socket, children: dict[int, tuple[int, socket.socket]]) -> None:
    """In a child: close the server's descriptors, so that other connections can end."""
    listener.close()
    for child, (_, connection) in children.items():
        os.close(child)
        connection.close()


def run_engine(connection: socket.socket) -> NoReturn:
    """In a child: receive the run and do the same as `python -m prefect.engine`."""
    say(connection, f"ready {os.getpid()}")
    directory, environment = take(connection)
    become(directory, environment, client=peer(connection)[0])
    status = run_as_main("prefect.engine")
    say(connection, f"ends {status}")
    exit_child(status)


def take(connection: socket.socket) -> tuple[bytes, dict[bytes, bytes]]:
    """Receive the run's working directory and environment, and take over its standard streams.

    Exits if the request is incomplete: the client has then started the run itself.
    """
    connection.settimeout(_REQUEST_SECONDS)
    head, descriptors, _, _ = socket.recv_fds(connection, 8, _DESCRIPTORS)
    length = int.from_bytes(head, "big")
    if len(head) != 8 or len(descriptors) != _DESCRIPTORS or length > _LONGEST_REQUEST:  # noqa: PLR2004
        os._exit(0)
    *standard, lifeline = descriptors
    tie(lifeline)
    for number, descriptor in enumerate(standard):
        os.dup2(descriptor, number)
        os.close(descriptor)
    request = b""
    while len(request) < length:
        part = connection.recv(length - len(request))
        if not part:
            os._exit(0)
        request += part
    directory, *variables = request.split(b"\0")
    pairs = (variable.partition(b"=") for variable in variables)
    return directory, {name: value for name, _, value in pairs}


def tie(lifeline: int) -> None:
    """Let the kernel kill this process when the other end of the pipe is closed."""
    fcntl.fcntl(lifeline, fcntl.F_SETOWN, os.getpid())
    fcntl.fcntl(lifeline, fcntl.F_SETSIG, signal.SIGKILL)
    flags = fcntl.fcntl(lifeline, fcntl.F_GETFL)
    fcntl.fcntl(lifeline, fcntl.F_SETFL, flags | os.O_ASYNC | os.O_NONBLOCK)
    try:
        alive = os.read(lifeline, 1) != b""
    except BlockingIOError:
        alive = True
    if not alive:
        os.kill(os.getpid(), signal.SIGKILL)


def become(directory: bytes, environment: dict[bytes, bytes], *, client: int) -> None:
    """Take over the client's process group, directory and environment, like a new interpreter."""
    from prefect.context import refresh_global_settings_context  # noqa: PLC0415
    from prefect.logging.configuration import setup_logging  # noqa: PLC0415

    try:
        os.setpgid(0, os.getpgid(client))
    except OSError:
        os.setsid()  # the client belongs to another session
    os.chdir(directory)
    has_same_settings = settings_in(environment) == settings_in(os.environb)
    os.environb.clear()
    os.environb.update(environment)
    sys.argv[:] = ["-c"]
    sys.path[0] = ""
    if not has_same_settings:  # this takes a third of a short run's CPU time
        refresh_global_settings_context()
        setup_logging()


def settings_in(environment: Mapping[bytes, bytes]) -> dict[bytes, bytes]:
    """Prefect's settings, without the variables that identify a run or a worker. Pure."""
    return {
        name: value
        for name, value in environment.items()
        if name.startswith(b"PREFECT_") and not name.startswith(b"PREFECT__")
    }


if __name__ == "__main__":
    main()
