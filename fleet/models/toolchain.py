"""Detect this host's compiler, cmake and x86-64 microarchitecture level."""

import shutil
from collections.abc import Iterable
from pathlib import Path
from typing import Literal

from fleet.base.frozen import Frozen
from standalone.base.errors import SetupFailed
from standalone.base.programs import captured

DEBIAN_PACKAGES = ("cmake", "g++", "ninja-build")
FOR_CARDS = (
    "To build llama.cpp for graphics cards, the computer that runs Muster needs Debian 13 or "
    "newer, and: apt-get install glslc libvulkan-dev spirv-headers"
)
_VULKAN = Path("/usr/include/vulkan/vulkan_core.h")

Level = Literal["x86-64", "x86-64-v2", "x86-64-v3", "other"]
Kind = Level | Literal["ssse3", "avx"]
"""The CPU's level in the x86-64 ABI; `other` is another architecture."""

_V2 = frozenset({"sse4_1", "sse4_2", "ssse3", "popcnt", "cx16"})
_V3 = _V2 | {"avx", "avx2", "bmi1", "bmi2", "f16c", "fma", "movbe"}

_CHECK_SECONDS = 60.0
_BYTES_PER_JOB = 1500 << 20


class Toolchain(Frozen):
    """The programs for a build; `compiler` is the version line of the C++ compiler."""

    cc: str
    cxx: str
    cmake: str
    generator: Literal["Ninja", "Unix Makefiles"]
    compiler: str


def find_toolchain(path: str | None = None) -> Toolchain | None:
    """The compiler, cmake, and ninja or make on PATH (or on `path`); None if one is missing."""

    def first(*names: str) -> str | None:
        return next((found for n in names if (found := shutil.which(n, path=path))), None)

    cc, cxx = first("cc", "gcc", "clang"), first("c++", "g++", "clang++")
    cmake, ninja, make = first("cmake"), first("ninja"), first("make")
    if not (cc and cxx and cmake and (ninja or make)):
        return None
    said = captured([cxx, "--version"], timeout=_CHECK_SECONDS)
    return Toolchain(
        cc=cc,
        cxx=cxx,
        cmake=cmake,
        generator="Ninja" if ninja else "Unix Makefiles",
        compiler=(said.stdout.splitlines() or [cxx])[0],
    )


def can_build_for_cards(vulkan: Path = _VULKAN) -> bool:
    """Whether this host can build llama.cpp for graphics cards. Debian 12's `vulkan` is too old."""
    if shutil.which("glslc") is None or not vulkan.is_file():
        return False
    return "VK_EXT_layer_settings" in vulkan.read_text(encoding="utf-8", errors="replace")


def cpu_level(machine: str, flags: Iterable[str]) -> Level:
    """Derive the microarchitecture level from architecture and /proc/cpuinfo flags. Pure."""
    has = frozenset(flags)
    if machine not in {"x86_64", "AMD64"}:
        return "other"
    if has >= _V3:
        return "x86-64-v3"
    return "x86-64-v2" if has >= _V2 else "x86-64"


def cpu_kind(level: Level, *, avx: bool, ssse3: bool = False) -> Kind:
    """The CPU's class for llama.cpp: its level, or an extension that makes it faster. Pure."""
    if ssse3 and level == "x86-64":
        return "ssse3"
    return "avx" if avx and level == "x86-64-v2" else level


def read_cpu_flags(path: Path = Path("/proc/cpuinfo")) -> frozenset[str]:
    """The flags of the first CPU; none if the kernel reports none."""
    try:
        lines = path.read_text(encoding="utf-8", errors="replace").splitlines()
    except OSError:
        return frozenset()
    flags = next((line for line in lines if line.startswith("flags")), "")
    return frozenset(flags.partition(":")[2].split())


def jobs(cpus: int, memory: int) -> int:
    """How many compilers can run at a time, given the CPUs and `memory` in bytes. Pure."""
    return max(1, min(cpus, memory // _BYTES_PER_JOB))


def no_toolchain() -> SetupFailed:
    """Build the error that lists the build tools to install."""
    return SetupFailed(
        "llama.cpp cannot be built here: it needs a C++ compiler, cmake, and ninja or make.",
        remedy=f"On Debian run as root: apt-get install {' '.join(DEBIAN_PACKAGES)}. Or list "
        f"other model servers in MUSTER_EXPERTS.",
    )
