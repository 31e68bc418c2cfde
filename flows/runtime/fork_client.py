"""`python -I -S fork_client.py SOCKET COMMAND…`: the process that a worker starts for a run.

This client asks the fork server (flows/runtime/fork_server.py) to fork a child, which runs the
flow. The client forwards signals and exits with the child's status. If this process is killed, even
with SIGKILL, the child ends too. If the server does not answer, COMMAND replaces this process.

The client must start quickly, so it is a single file with few imports, and none of our own.
"""

import ctypes
import os
import select
import signal
import socket
import sys
from types import FrameType

_ANSWER_SECONDS = 3.0
_STATUS_SECONDS = 1.0
_LINE = 100
_FORWARDED = (signal.SIGTERM, signal.SIGINT)
# Not every build of Python has these calls. Their numbers are the same on every architecture.
_SYS_PIDFD_SEND_SIGNAL, _SYS_PIDFD_OPEN = 424, 434


def main() -> None:
    """Run the flow in a child of the fork server, or else exec the command. Never returns."""
    path, command = sys.argv[1], sys.argv[2:]
    connection = socket.socket(socket.AF_UNIX)
    child = ask(connection, path)
    if child is None:
        connection.close()
        os.execv(command[0], command)  # noqa: S606 - the command is the deployment's own
    end_as(stand_for(connection, child))


def ask(connection: socket.socket, path: str) -> int | None:
    """Request a child from the fork server and return its PID; None if there is no response."""
    connection.settimeout(_ANSWER_SECONDS)
    try:
        connection.connect(path)
        word, _, pid = connection.recv(_LINE).partition(b" ")
    except OSError:
        return None
    return int(pid) if word == b"ready" and pid.strip().isdigit() else None


def stand_for(connection: socket.socket, pid: int) -> list[bytes]:
    """Pass the run to the child, wait for it to exit, and return the exit status lines."""
    syscall = ctypes.CDLL(None).syscall
    child = syscall(_SYS_PIDFD_OPEN, pid, 0)
    if child < 0:  # it has ended already
        return received(connection)

    def forward(number: int, _frame: FrameType | None) -> None:
        syscall(_SYS_PIDFD_SEND_SIGNAL, child, number, None, 0)

    for number in _FORWARDED:
        signal.signal(number, forward)
    # The kernel kills the child when the pipe has no writer left; this process is the only one.
    lifeline, _held = os.pipe()
    send(connection, lifeline)
    os.close(lifeline)
    ended = select.poll()
    ended.register(child, select.POLLIN)
    ended.poll()
    return received(connection)


def send(connection: socket.socket, lifeline: int) -> None:
    """Send the request: its length, the working directory, the environment, and descriptors."""
    variables = [name + b"=" + value for name, value in os.environb.items()]
    request = b"\0".join([os.getcwdb(), *variables])
    try:
        connection.settimeout(_ANSWER_SECONDS)
        socket.send_fds(connection, [len(request).to_bytes(8, "big")], [0, 1, 2, lifeline])
        connection.sendall(request)
    except OSError:
        return  # the child has ended, which the caller notices


def received(connection: socket.socket) -> list[bytes]:
    """Read the exit status lines that the child and then the fork server send."""
    said = b""
    connection.settimeout(_STATUS_SECONDS)
    try:
        while part := connection.recv(_LINE):
            said += part
            if b"exit " in said or b"signal " in said:
                break
    except OSError:
        pass  # the server has ended or does not answer
    return said.splitlines()


def end_as(lines: list[bytes]) -> None:
    """Exit with the child's status, or die by its signal.

    If the server is gone, use the status that the child sent; if none, assume it was killed.
    """
    told = {word: int(number) for word, _, number in (line.partition(b" ") for line in lines)}
    status = told.get(b"exit", None if b"signal" in told else told.get(b"ends"))
    if status is not None:
        sys.exit(status)
    number = told.get(b"signal", signal.SIGKILL)
    if number != signal.SIGKILL:
        signal.signal(number, signal.SIG_DFL)
    os.kill(os.getpid(), number)


if __name__ == "__main__":
    main()
