"""Prints whether sshd accepts a public key. Arguments: the key, and the users.

SSH lets a client ask that without the private key (RFC 4252, section 7). The question goes through
a pipe to a separate sshd with the machine's configuration: the listening one would count it as a
failed login, and could ban Muster.
"""

from __future__ import annotations

import json
import re
import subprocess
import sys
import tempfile
import time
from pathlib import Path

_SSHD = "/usr/sbin/sshd"
_BY_ORIGIN = re.compile(r"(?im)^\s*(match\s.*(address|host|localport)|(allow|deny)users\s.*@)")
_REASON = re.compile(r"not allowed because.*|Authentication refused.*|.* not in Pubkey.*")


def run(*argv: str) -> str:
    done = subprocess.run(
        argv, stdin=subprocess.DEVNULL, capture_output=True, timeout=20, check=False
    )
    return (done.stdout + done.stderr).decode(errors="replace")


def refusal(user: str, key: str, folder: Path) -> str | None:
    """Why the key cannot log in: empty if it can, and None if that is unknown."""
    settings = run(_SSHD, "-T", "-C", f"user={user}")
    closed = "pubkeyauthentication no"
    if user == "root":
        closed += "|permitrootlogin (no|forced.*)"
    if found := re.search(f"(?m)^({closed})$", settings):
        return f"sshd has the setting {found[0]}"
    expiry = "".join(run("getent", "shadow", user).split(":")[7:8])
    if expiry.isdecimal() and 0 < int(expiry) * 86_400 <= time.time():
        return "the account has expired"
    (public := folder / "key.pub").write_text(f"{key}\n", "utf-8")
    (log := folder / "log").touch()
    options = (
        f"ProxyCommand={_SSHD} -i -E {log} -o LogLevel=INFO",
        *("BatchMode=yes", "IdentitiesOnly=yes", "IdentityAgent=none"),
        *("StrictHostKeyChecking=no", "UserKnownHostsFile=/dev/null"),
    )
    login = ("-i", str(public), "-l", user, "sshd.invalid", "true")
    client = run("ssh", "-v", "-F", "none", *(f"-o{each}" for each in options), *login)
    if "Server accepts key" in client:
        return ""
    logged = log.read_text("utf-8", "replace")
    is_denied = "Offering public key" in client and "Permission denied" in client
    if not is_denied or "not from a permitted host" in logged:
        return None
    found = _REASON.search(logged) or re.search("(?m)^authorizedkeysfile .*", settings)
    return f"sshd: {found[0].strip()}" if found else "sshd refuses it"


def depends_on_origin() -> bool:
    """Whether sshd's answer may differ for the computer that the person logs in from."""
    files = [Path("/etc/ssh/sshd_config"), *Path("/etc/ssh/sshd_config.d").glob("*.conf")]
    return any(_BY_ORIGIN.search(each.read_text("utf-8", "replace")) for each in files)


def verdict(user: str, key: str) -> str | None:
    try:
        with tempfile.TemporaryDirectory() as folder:
            reason = refusal(user, key, Path(folder))
        return None if reason and depends_on_origin() else reason
    except (OSError, subprocess.TimeoutExpired):
        return None


if __name__ == "__main__":
    json.dump({user: verdict(user, sys.argv[1]) for user in sys.argv[2:]}, sys.stdout)
