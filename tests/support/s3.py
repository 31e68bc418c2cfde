"""A real S3 server, in a network namespace that has no way out."""

import subprocess
import uuid
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from fleet.base.host.namespaces import connect, namespace_path
from fleet.home.settings import Settings
from standalone.base.errors import MusterError
from tests.runner.programs import ensure_rclone
from tests.support.waiting import wait_for

PORT = 9000
ADDRESS = f"s3:http://127.0.0.1:{PORT}/backups/muster"
KEYS = {"AWS_ACCESS_KEY_ID": "made-up-key-id", "AWS_SECRET_ACCESS_KEY": "made-up-secret-0815"}


@contextmanager
def closed_namespace() -> Iterator[str]:
    """The name of a new network namespace that has only its loopback."""
    name = f"muster-closed-{uuid.uuid4().hex[:8]}"
    subprocess.run(["ip", "netns", "add", name], check=True)
    try:
        subprocess.run(["ip", "-n", name, "link", "set", "lo", "up"], check=True)
        yield name
    finally:
        subprocess.run(["ip", "netns", "delete", name], check=True)


@contextmanager
def s3_server(netns: str, folder: Path) -> Iterator[None]:
    """Serve `ADDRESS` in the namespace, for `KEYS`."""
    (folder / "backups").mkdir(parents=True, exist_ok=True)
    enter = ["nsenter", f"--net={namespace_path(netns)}", ensure_rclone(Settings())]
    options = ["-q", f"--addr=127.0.0.1:{PORT}", f"--auth-key={','.join(KEYS.values())}"]

    def is_listening() -> bool:
        with suppress(OSError, MusterError), connect(netns, "127.0.0.1", PORT, timeout=5):
            return True
        return False

    with subprocess.Popen([*enter, "serve", "s3", *options, folder]) as server:
        try:
            wait_for("the S3 server", is_listening)
            yield
        finally:
            server.kill()
