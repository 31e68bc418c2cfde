"""Public SSH keys as people save them, compared with what ssh-keygen makes of them."""

import subprocess
from pathlib import Path

import pytest

from fleet.machines import public_keys
from standalone.base.errors import InvalidRequest, SetupFailed


def keygen(*arguments: object) -> str:
    command = ["ssh-keygen", *map(str, arguments)]
    return subprocess.run(command, capture_output=True, text=True, check=True).stdout


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    made = tmp_path_factory.mktemp("keys")
    for kind, bits in (("ed25519", 256), ("ecdsa", 384), ("rsa", 1024)):
        keygen("-q", "-t", kind, "-b", bits, "-N", "", "-C", "jörg at desk", "-f", made / kind)
    return made


def read(word: object) -> list[str]:
    return public_keys.normalised(public_keys.from_file(str(word))).splitlines()


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_several_keys_in_a_file_from_windows(folder: Path, tmp_path: Path, encoding: str) -> None:
    keys = [path.read_text().strip() for path in sorted(folder.glob("*.pub"))]
    text = "\r\n".join(["# mine", *keys, "", f"  {keys[0]} again "])
    (tmp_path / "keys.txt").write_bytes(text.encode(encoding))
    assert keys == read(tmp_path / "keys.txt")


def test_a_code_page_is_refused_with_its_line(folder: Path, tmp_path: Path) -> None:
    (tmp_path / "keys.txt").write_bytes((folder / "rsa.pub").read_text().encode("cp1252"))
    with pytest.raises(SetupFailed, match="line 1 has a character in another encoding"):
        read(tmp_path / "keys.txt")


def test_puttys_format_and_the_fingerprint(folder: Path) -> None:
    begin, _, *rest = keygen("-e", "-f", folder / "rsa.pub").splitlines()
    [key] = read("\r\n".join([begin, 'Comment: "jörg at \\', 'desk"', *rest]))
    assert (folder / "rsa.pub").read_text().strip() == key
    assert keygen("-l", "-f", folder / "rsa.pub").split()[1] == public_keys.fingerprint(key)


def test_a_private_key_is_refused_and_not_quoted(folder: Path) -> None:
    private = (folder / "ed25519").read_text()
    body = "".join(private.splitlines()[1:-1])
    for word in (folder / "ed25519", private, body, f"PuTTY-User-Key-File-3: ssh-rsa\n{body[40:]}"):
        with pytest.raises(InvalidRequest, match="private key") as refused:
            read(word)
        assert body[40:60] not in str(refused.value)


def test_what_sshd_would_not_take_as_meant_is_refused(folder: Path) -> None:
    kind, data, _ = (folder / "ed25519.pub").read_text().split(maxsplit=2)
    cut, restricted = f"{kind} {data[:-8]}", f'from="10.0.0.1" {kind} {data}'
    for word in ("", "hello", cut, restricted, f"ssh-rsa {data}", f"{kind} {data}\nmore", folder):
        with pytest.raises(InvalidRequest, match="not a public SSH key"):
            read(word)
    with pytest.raises(InvalidRequest, match=r"missing\.pub"):
        read(folder / "missing.pub")


@pytest.mark.parametrize("width", [20, 64, 72])
def test_wrapped_keys_are_joined(folder: Path, width: int) -> None:
    keys = [" ".join(path.read_text().split()[:2]) for path in sorted(folder.glob("*.pub"))]
    folded = [key[at : at + width] for key in keys for at in range(0, len(key), width)]
    assert keys == read("\n".join(folded))
    with pytest.raises(InvalidRequest, match="line break"):
        read(f"{keys[0]}\nme@desk")
