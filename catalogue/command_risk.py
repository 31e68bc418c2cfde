"""Classifies a command line as read-only, writing or destructive.

A command is read-only if it matches the list in `reading_commands.yaml` exactly. Everything else
counts as writing, and data-destroying or obfuscated commands count as destructive.
"""

import posixpath
import re
import shlex
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from fnmatch import fnmatchcase
from functools import lru_cache
from pathlib import Path
from typing import Any

import yaml

from catalogue.operation import Risk

LIST = Path(__file__).with_name("reading_commands.yaml")
# No word with any other letter is ever held to read, whatever the list says.
_SAFE_WORD = re.compile(r"[A-Za-z0-9@%+=:,./_-]+")
_PLACEHOLDER = re.compile(r"\{([a-z_]+)\}")
_SEPARATORS = re.compile(r"[\s;|&()<>{}`$'\"\\=,]+")

# Whoever names one of these, also as an argument of another program, must type the machine's name.
_DESTROYERS = frozenset(
    {
        "mkfs",
        "mke2fs",
        "mkswap",
        "wipefs",
        "dd",
        "shred",
        "blkdiscard",
        "parted",
        "sfdisk",
        "fdisk",
        "cfdisk",
        "gdisk",
        "sgdisk",
        "partx",
        "lvremove",
        "vgremove",
        "pvremove",
        "lvreduce",
        "mdadm",
        "cryptsetup",
        "zpool",
        "zfs",
        "btrfs",
        "hdparm",
        "nvme",
        "sg_format",
        "debugfs",
        "fsfreeze",
        "reboot",
        "poweroff",
        "halt",
        "shutdown",
        "kexec",
        "telinit",
        "systemd-repart",
        "bootctl",
        "efibootmgr",
        "grub-install",
        "rm",
        "rmdir",
        "unlink",
        "truncate",
        "userdel",
        "deluser",
        "groupdel",
        "killall",
        "pkill",
        "dropdb",
        "chpasswd",
        "passwd",
        "srm",
        "wipe",
        "badblocks",
    }
)
# Raw disks, memory and the kernel's panic button: whoever writes there destroys.
_DESTROYING_PATHS = re.compile(
    r"/dev/(sd|hd|vd|xvd|nvme|mmcblk|mapper/|md|dm-|disk/|block/|mem|kmem|port|watchdog).*"
    r"|/proc/(sysrq-trigger|sys/kernel/sysrq)|/sys/.*"
)
# Words that destroy only beside another.
_DESTROYING_PAIRS: Mapping[str, frozenset[str]] = {
    "systemctl": frozenset(
        {
            "reboot",
            "poweroff",
            "halt",
            "kexec",
            "suspend",
            "hibernate",
            "isolate",
            "rescue",
            "emergency",
            "soft-reboot",
            "default",
        }
    ),
    "init": frozenset({"0", "1", "6"}),
    "find": frozenset({"-delete", "-exec", "-execdir", "-ok", "-fprint"}),
    "apt": frozenset({"remove", "purge", "autoremove", "full-upgrade", "dist-upgrade"}),
    "apt-get": frozenset({"remove", "purge", "autoremove", "dist-upgrade"}),
    "dpkg": frozenset({"-r", "-P", "--remove", "--purge"}),
    "rsync": frozenset(
        {
            "--delete",
            "--del",
            "--delete-before",
            "--delete-during",
            "--delete-delay",
            "--delete-after",
            "--delete-excluded",
            "--remove-source-files",
        }
    ),
    "iptables": frozenset({"-F", "-X", "--flush", "-P"}),
    "nft": frozenset({"flush", "delete"}),
    "ip": frozenset({"flush", "del", "delete", "down"}),
    "git": frozenset({"clean", "reset"}),
    "docker": frozenset({"prune", "rm", "rmi", "kill"}),
    "crontab": frozenset({"-r"}),
    "tar": frozenset({"--remove-files"}),
    "kill": frozenset({"-1", "1"}),
    "nomad": frozenset({"purge", "-purge", "gc", "drain"}),
    "swapoff": frozenset({"-a"}),
    "umount": frozenset({"-a", "-l", "-f"}),
    "chmod": frozenset({"-R", "--recursive"}),
    "chown": frozenset({"-R", "--recursive"}),
    "mv": frozenset({"/dev/null"}),
}
# What these run stands nowhere to be read.
_OPAQUE_WORDS = frozenset({"eval", "base64", "base32", "xxd", "openssl", "source", "xargs"})
_OPAQUE_SIGNS = ("$", "`", "\\x", "\\0", "\n", "\r", ">/dev/", "> /dev/")
_SHELLS = re.compile(r"(ba|da|z|k|c|tc|fi)?sh|busybox")
# Whatever these are given is code.
_INTERPRETERS = re.compile(r"(python|perl|ruby|node|nodejs|lua|php)[0-9.]*|[gm]?awk")
# A group of commands begins with a blank after its brace, words that a shell makes do not.
_BRACES = re.compile(r"\{[^\s}]")
_GLOB = re.compile(r"[*?[]")
_MOST_GLOBS = 50
# Letters; nobody reads through more before approving it.
_LONGEST = 8_192


@dataclass(frozen=True)
class Pattern:
    """A read-only command: one pattern per argument, each of which must match in full."""

    words: tuple[re.Pattern[str], ...]

    def fits(self, argv: Sequence[str]) -> bool:
        return len(argv) == len(self.words) and all(
            form.fullmatch(word) for form, word in zip(self.words, argv, strict=True)
        )


@lru_cache(maxsize=4)
def load_patterns(path: Path = LIST) -> tuple[Pattern, ...]:
    """Load the read-only commands. Raises KeyError for an unknown placeholder."""
    content = yaml.safe_load(path.read_text(encoding="utf-8"))
    return make_patterns(content["commands"], content["placeholders"])


def make_patterns(commands: Sequence[Any], forms: Mapping[str, str]) -> tuple[Pattern, ...]:
    """Compile the lines of the read-only command list into patterns. Pure."""

    def form(word: str) -> re.Pattern[str]:
        placeholder = _PLACEHOLDER.fullmatch(word)
        if placeholder is None:
            return re.compile(re.escape(word))
        return re.compile(re.sub(r"\s+", "", forms[placeholder[1]]), re.ASCII)

    return tuple(Pattern(tuple(map(form, str(line).split()))) for line in commands)


def judge_command(argv: Sequence[str], patterns: Sequence[Pattern] | None = None) -> Risk:
    """Classify a command's risk. Unknown commands count as writes, obfuscated ones as
    destructive."""
    if patterns is None:
        patterns = load_patterns()
    safe = bool(argv) and all(_SAFE_WORD.fullmatch(word) for word in argv)
    if safe and any(pattern.fits(argv) for pattern in patterns):
        return Risk.READ
    is_long = sum(map(len, argv)) > _LONGEST
    return Risk.DESTRUCTIVE if is_long or _destroys(argv) or _hides(argv) else Risk.WRITE


def _destroys(argv: Sequence[str]) -> bool:
    words = _words(argv)
    # `systemctl start reboot.target` is a reboot.
    names = {word.rsplit("/", 1)[-1].removesuffix(".target") for word in words}
    if names & _DESTROYERS or any(name.startswith("mkfs.") for name in names):
        return True
    options = set(words)
    paths = (posixpath.normpath(f"/{word.lstrip('/')}") for word in options if word[0] == "/")
    if any(_DESTROYING_PATHS.fullmatch(path) for path in paths):
        return True
    return any(name in names and options & others for name, others in _DESTROYING_PAIRS.items())


def _hides(argv: Sequence[str]) -> bool:
    """Whether the command passes code to an interpreter, or has arguments that are expanded
    remotely.
    """
    names = _names(_words(argv))
    if names & _OPAQUE_WORDS or any(_INTERPRETERS.fullmatch(name) for name in names):
        return True
    if not any(_SHELLS.fullmatch(name) for name in names):
        return False
    return any(sign in word for word in argv for sign in _OPAQUE_SIGNS) or any(map(_veils, argv))


def _names(words: Sequence[str]) -> set[str]:
    return {word.rsplit("/", 1)[-1] for word in words}


def _veils(script: str) -> bool:
    """Whether a script uses shell expansion or passes code to another shell."""
    names = _names(_words([script]))
    is_script = _SEPARATORS.search(script) is not None
    if _BRACES.search(script) or (is_script and any(_SHELLS.fullmatch(name) for name in names)):
        return True
    globs = [name for name in names if _GLOB.search(name)]
    return len(globs) > _MOST_GLOBS or any(
        fnmatchcase(each, glob) for glob in globs for each in _DESTROYERS
    )


def _words(argv: Sequence[str]) -> list[str]:
    """Every word in the arguments, also those inside a quoted script."""
    found: list[str] = []
    for argument in argv:
        found += [argument, *_SEPARATORS.split(argument)]
        try:
            found += shlex.split(argument)
        except ValueError:
            continue
    return [word for word in found if word]
