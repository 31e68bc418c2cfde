"""A repository in object storage, which rclone serves on loopback with restic's REST API."""

import os
import re
import secrets
import shutil
import subprocess
import tempfile
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path

from clients.repository_files.rest import RestFiles, rest_files
from standalone.base.errors import SetupFailed

# rclone's options for restic's variables.
_OPTIONS = {
    "AWS_DEFAULT_REGION": "S3_REGION",
    "B2_ACCOUNT_ID": "B2_ACCOUNT",
    "B2_ACCOUNT_KEY": "B2_KEY",
    "AZURE_ACCOUNT_NAME": "AZUREBLOB_ACCOUNT",
    "AZURE_ACCOUNT_KEY": "AZUREBLOB_KEY",
    "GOOGLE_APPLICATION_CREDENTIALS": "GCS_SERVICE_ACCOUNT_FILE",
    "RESTIC_CACERT": "CA_CERT",
}
_BACKENDS = {"azure": "azureblob", "gs": "gcs,bucket_policy_only", "swift": "swift,env_auth"}
# It ends when its input closes, so also if Muster is killed.
_SERVE = 'exec 3<&0; (read -r _ <&3; kill $$) & exec rclone serve restic --addr=127.0.0.1:0 -- "$1"'
_START_SECONDS = 60.0


def remote_of(address: str, environment: Mapping[str, str]) -> tuple[str, dict[str, str]]:
    """rclone's name for a restic address, and its options. Pure."""
    kind, _, place = address.partition(":")
    options = {ours: environment[name] for name, ours in _OPTIONS.items() if name in environment}
    if kind == "rclone":
        return place, {}
    if kind != "s3":
        bucket, _, path = place.partition(":")
        options |= _azure(bucket, environment) if kind == "azure" else {}
        return f":{_BACKENDS.get(kind, kind)}:{bucket}/{path.lstrip('/')}", options
    scheme, _, place = place.rpartition("//")
    host, _, path = place.partition("/")
    options |= {"S3_ENV_AUTH": "true", "S3_NO_CHECK_BUCKET": "true", "S3_PROVIDER": "AWS"}
    if not host.endswith(".amazonaws.com"):
        options |= {"S3_PROVIDER": "Other", "S3_ENDPOINT": f"{scheme or 'https:'}//{host}"}
    if region := re.match(r"s3[.-]([a-z]+-[a-z0-9-]+)\.", host):
        options.setdefault("S3_REGION", region[1])
    return f":s3:{path}", options


def _azure(container: str, environment: Mapping[str, str]) -> dict[str, str]:
    """restic takes a bare SAS token, and rclone a URL."""
    if not (token := environment.get("AZURE_ACCOUNT_SAS", "").lstrip("?")):
        return {}
    domain = environment.get("AZURE_ENDPOINT_SUFFIX", "core.windows.net")
    host = f"{environment.get('AZURE_ACCOUNT_NAME')}.blob.{domain}"
    return {"AZUREBLOB_SAS_URL": f"https://{host}/{container}?{token}"}


@contextmanager
def rclone_files(address: str, environment: Mapping[str, str]) -> Iterator[RestFiles]:
    if shutil.which("rclone") is None:
        raise SetupFailed("Volumes need rclone for this kind of repository: apt-get install rclone")
    (remote, options), password = remote_of(address, environment), secrets.token_hex(16)
    options |= {"USER": "muster", "PASS": password}
    if not address.startswith("rclone:"):
        options["CONFIG"] = os.devnull  # after sudo, HOME may be a folder that we cannot read
    # restic ignores AWS_CA_BUNDLE, and rclone 1.60 fails if it is set.
    variables = {name: value for name, value in environment.items() if name != "AWS_CA_BUNDLE"}
    variables |= {f"RCLONE_{name}": value for name, value in options.items()}
    with (
        tempfile.NamedTemporaryFile(prefix="muster-rclone-") as log,
        subprocess.Popen(
            ["sh", "-c", _SERVE, "sh", remote],
            env=variables,
            stdin=subprocess.PIPE,
            stdout=log,
            stderr=log,
        ) as server,
    ):
        try:
            port = _port(server, Path(log.name))
            with rest_files(f"http://muster:{password}@127.0.0.1:{port}/", {}) as files:
                yield files
        except OSError as error:
            cause = Path(log.name).read_text(errors="replace").strip()[-300:]
            raise OSError(f"{error}: {cause}") from None


def _port(server: subprocess.Popen[bytes], log: Path) -> int:
    deadline = time.monotonic() + _START_SECONDS
    while not (found := re.search(rb"REST API on \[?http://127.0.0.1:(\d+)/", log.read_bytes())):
        if server.poll() is not None or time.monotonic() > deadline:
            raise OSError("rclone did not start")
        time.sleep(0.05)
    return int(found[1])
