"""Public SSH keys, as people paste and save them. The catalogue imports this, so it stays light."""

import base64
import hashlib
import re
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path

from fleet.base.messages import localized
from standalone.base.errors import InvalidRequest

LINES = r"[^\x00-\x09\x0b-\x1f\x7f]{1,16384}"
"""The pattern of a parameter with keys."""
REFUSED = ("(no key)", "(PRIVATE KEY)")

_PRIVATE = re.compile(r"PRIVATE KEY|PuTTY-User-Key-File|Private-Lines|b3BlbnNzaC1rZXktdjE")
# RFC 4716, which PuTTYgen's "Save public key" writes.
_SSH2 = re.compile(r"-+ BEGIN SSH2 PUBLIC KEY -+\n(.*?)-+ END SSH2 PUBLIC KEY -+", re.DOTALL)
_TYPE = r"(?:sk-)?(?:ssh-ed25519|ssh-rsa|ecdsa-sha2-nistp\d+)(?:@openssh\.com)?"
_KEY = re.compile(rf"({_TYPE})\s+(AAAA[A-Za-z0-9+/]+=*)(?:\s+(.*))?")
_LEAST_RSA_BITS = 1024  # sshd's RequiredRSASize
_LARGEST_FILE = 2**16


def normalised(text: str) -> str:
    """The keys in `text`, one OpenSSH line each. Raises InvalidRequest, which never quotes it.

    A key with options, such as `from=`, is refused: dropping them would widen its access.
    """
    if is_private(text):
        raise localized(InvalidRequest, "ssh-key-private")
    text = "\n".join(line.strip() for line in text.removeprefix("\ufeff").splitlines())
    lines = _SSH2.sub(lambda found: _from_ssh2(found[1]), text).splitlines()
    keys, begun = list[str](), ""
    for line in (each for each in lines if each and not each.startswith("#")):
        # Mail programs and terminals wrap a key, after its type or within its data.
        begun += f" {line}" if re.fullmatch(_TYPE, begun) else line
        if key := _checked(begun):
            keys.append(key)
            begun = ""
    if begun or not keys:
        raise localized(InvalidRequest, "ssh-key-invalid")
    return "\n".join(merged([], keys))


def screened(text: str) -> str:
    """Like `normalised`, but returns one of `REFUSED` in place of a text that may be a secret.

    A sentence with a wrong key is then still understood, and its operation gives the reason.
    """
    try:
        return normalised(text)
    except InvalidRequest:
        return REFUSED[is_private(text)]


def is_private(text: str) -> bool:
    return bool(_PRIVATE.search(text))


def from_file(word: str) -> str:
    """The text of the file that `word` names on the command line, or else `word` itself.

    Raises SetupFailed if the file is no text in UTF-8 or UTF-16.
    """
    from fleet.base.written import decoded, reading  # noqa: PLC0415 - slow

    with suppress(OSError, ValueError, RuntimeError), Path(word).expanduser().open("rb") as file:
        data = file.read(_LARGEST_FILE)
        with reading(Path(word)):
            return decoded(data)
    if word.endswith(".pub") and not _KEY.match(word) and not is_private(word):
        raise localized(InvalidRequest, "ssh-key-no-file", path=word[:200])
    return word


def merged(old: Iterable[str], new: Iterable[str]) -> list[str]:
    """The lines of both, with each key once. A key keeps its first comment."""
    keys: dict[str, str] = {}
    for line in "\n".join([*old, *new]).splitlines():
        keys.setdefault(fingerprint(line), line)
    return list(keys.values())


def fingerprint(line: str) -> str:
    """What `ssh-keygen -l` prints for a line of authorized_keys; empty if it has no key."""
    with suppress(ValueError):
        if not line.startswith("#") and (found := _KEY.search(line)):
            digest = hashlib.sha256(base64.b64decode(found[2])).digest()
            return f"SHA256:{base64.b64encode(digest).decode().rstrip('=')}"
    return ""


def comment(line: str) -> str:
    found = _KEY.search(line)
    return (found and found[3]) or ""


def described(lines: Iterable[str]) -> str:
    """Fingerprints and comments, for a preview."""
    return ", ".join(f"{fingerprint(line)} {comment(line)}".strip() for line in lines)


def _from_ssh2(block: str) -> str:
    lines = block.replace("\\\n", "").splitlines()
    data = "".join(line for line in lines if ":" not in line)
    said = [line[8:].strip(' "') for line in lines if line.lower().startswith("comment:")]
    try:
        blob = base64.b64decode(data)
        return " ".join([blob[4 : 4 + int.from_bytes(blob[:4])].decode(), data, *said])
    except ValueError:
        return "?"


def _checked(line: str) -> str:
    """The key in its usual form; empty if it is incomplete or invalid."""
    from cryptography.exceptions import UnsupportedAlgorithm  # noqa: PLC0415 - slow
    from cryptography.hazmat.primitives.serialization import load_ssh_public_key  # noqa: PLC0415

    with suppress(ValueError, UnsupportedAlgorithm, NotImplementedError):
        if found := _KEY.fullmatch(line):
            key = load_ssh_public_key(f"{found[1]} {found[2]}".encode())
            if found[1] != "ssh-rsa" or getattr(key, "key_size", 0) >= _LEAST_RSA_BITS:
                said = "".join(filter(str.isprintable, found[3] or ""))[:100]
                return f"{found[1]} {found[2]} {said}".strip()
    return ""
