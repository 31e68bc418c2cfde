"""Which keys may sign HashiCorp's packages, which members install as root. Pure.

The role `hashicorp` imports this in Ansible's Python, so it uses only the standard library.
"""

import base64
import hashlib
import re
from collections.abc import Iterable, Iterator

# HashiCorp's key since 2026-09-10, as announced in its bulletin HCSEC-2026-33.
PINNED = "D55C0D1AC78A8D8126CB631CFC9CA96ACA026560"
PUBLISHED_AT = "https://www.hashicorp.com/en/trust/security"

# Strict, so that apt cannot find a key in a text in which this module finds none.
_BLOCK = re.compile(
    r"-----BEGIN PGP PUBLIC KEY BLOCK-----\n(?:\w+: [ -~]*\n)*\n"
    r"((?:[A-Za-z0-9+/]+={0,2}\n)+)(?:=[A-Za-z0-9+/]{4}\n)?"
    r"-----END PGP PUBLIC KEY BLOCK-----\s*"
)
# The packet types and key versions of RFC 9580.
_PRIMARY_KEY = 6
_OTHER_PACKETS = {2, 13, 14, 17}  # signature, user id, subkey, user attribute
_FORMAT, _LEGACY, _MODERN = 0xC0, 0x80, 0xC0
_TWO_BYTES, _PARTIAL, _FIVE_BYTES = 192, 224, 255
_HASHES = {4: ("sha1", b"\x99", 2), 6: ("sha256", b"\x9b", 4)}


def fingerprints(armoured: str) -> list[str]:
    """The fingerprints of all primary keys in a text; none if it holds anything else."""
    text = armoured.replace("\r\n", "\n").strip()
    if _BLOCK.sub("", text):
        return []
    try:
        packets = [each for x in _BLOCK.findall(text) for each in _packets(base64.b64decode(x))]
        return [_fingerprint(body) for kind, body in packets if kind == _PRIMARY_KEY]
    except (ValueError, LookupError, OverflowError):
        return []


def unapproved(offered: str, installed: str, approved: Iterable[str]) -> list[str]:
    """The fingerprints in the `offered` text that are neither pinned, approved nor installed."""
    trusted = {PINNED, *approved, *fingerprints(installed)}
    return [each for each in fingerprints(offered) if each not in trusted]


def request_for_approval(unknown: Iterable[str]) -> str:
    commands = " and ".join(f"`muster cluster trust-key {each}`" for each in unknown)
    return (
        "HashiCorp's repository offers a new signing key, which Muster does not trust yet. If "
        f"{PUBLISHED_AT} shows the same fingerprint, approve it with {commands}."
    )


def in_groups(fingerprint: str) -> str:
    """A fingerprint in groups of four characters, as HashiCorp and gpg print it."""
    return " ".join(re.findall("....", fingerprint))


def _fingerprint(key: bytes) -> str:
    algorithm, prefix, length_bytes = _HASHES[key[0]]
    hashed = prefix + len(key).to_bytes(length_bytes) + key
    return hashlib.new(algorithm, hashed).hexdigest().upper()


def _packets(data: bytes) -> Iterator[tuple[int, bytes]]:
    """Each packet's type and body. Raises ValueError or LookupError for anything but whole keys."""
    while data:
        kind, start, length = _header(data)
        if kind not in {_PRIMARY_KEY, *_OTHER_PACKETS} or len(data) < start + length:
            raise ValueError("not a whole packet of a public key")
        yield kind, data[start : start + length]
        data = data[start + length :]


def _header(data: bytes) -> tuple[int, int, int]:
    """A packet's type, and the start and length of its body. Keys have no partial lengths."""
    first, second = data[0], data[1]
    if first & _FORMAT == _LEGACY:
        end = 1 + (1, 2, 4)[first & 0b11]
        return first >> 2 & 0b1111, end, int.from_bytes(data[1:end])
    if first & _FORMAT != _MODERN or _PARTIAL <= second < _FIVE_BYTES:
        raise ValueError("not the header of a key's packet")
    kind = first & 0b111111
    if second < _TWO_BYTES:
        return kind, 2, second
    if second < _PARTIAL:
        return kind, 3, ((second - _TWO_BYTES) << 8) + data[2] + _TWO_BYTES
    return kind, 6, int.from_bytes(data[2:6])
