"""The target CPUs and options of a llama.cpp build. Pure."""

from hashlib import sha256
from typing import Literal

from fleet.base.frozen import Frozen
from fleet.models.toolchain import Kind

PROGRAMS = ("llama-server", "ggml-rpc-server")

_OPTIONS = (
    "-DCMAKE_BUILD_TYPE=Release",
    "-DBUILD_SHARED_LIBS=OFF",
    "-DGGML_RPC=ON",
    # Not only for this CPU, because other hosts may use the same build.
    "-DGGML_NATIVE=OFF",
    "-DGGML_CCACHE=OFF",
    "-DLLAMA_OPENSSL=OFF",
    "-DLLAMA_BUILD_TESTS=OFF",
    "-DLLAMA_BUILD_EXAMPLES=OFF",
    "-DLLAMA_BUILD_APP=OFF",
    "-DLLAMA_BUILD_UI=OFF",
    # Otherwise the build downloads a web page from the Internet.
    "-DLLAMA_USE_PREBUILT_UI=OFF",
)
Target = Kind | Literal["every", "graphics"]
"""A build's target CPUs: one `Kind`, or all x86-64 CPUs. `graphics`
targets all CPUs and adds GPU support.
"""

_NO_AVX2 = tuple(f"-DGGML_{name}=OFF" for name in ("AVX2", "FMA", "F16C", "BMI2"))
_NO_AVX = ("-DGGML_AVX=OFF", *_NO_AVX2)
_NO_SSE4 = (*_NO_AVX, "-DGGML_SSE42=OFF")
# The programs load the library for their CPU when they start. All files stay in one folder, each
# under one name, so that the folder can be copied anywhere.
_EVERY = (
    "-DBUILD_SHARED_LIBS=ON",
    "-DGGML_BACKEND_DL=ON",
    "-DGGML_CPU_ALL_VARIANTS=ON",
    "-DCMAKE_PLATFORM_NO_VERSIONED_SONAME=ON",
    "-DCMAKE_BUILD_WITH_INSTALL_RPATH=ON",
    "-DCMAKE_INSTALL_RPATH=$ORIGIN",
)
_BY_TARGET: dict[Target, tuple[str, ...]] = {
    "x86-64": _NO_SSE4,
    # llama.cpp has an SSSE3 kernel for Q4_0, but no option or CPU variant that selects it.
    "ssse3": (*_NO_SSE4, "-DCMAKE_C_FLAGS=-mssse3", "-DCMAKE_CXX_FLAGS=-mssse3"),
    "x86-64-v2": _NO_AVX,
    "avx": _NO_AVX2,
    "x86-64-v3": (),
    "other": (),
    "every": _EVERY,
    "graphics": (*_EVERY, "-DGGML_VULKAN=ON"),
}


class Recipe(Frozen):
    """Everything that determines the result of a build."""

    sources: str
    """SHA-256 of the source distribution."""
    options: tuple[str, ...]
    compiler: str
    machine: str

    @property
    def key(self) -> str:
        """A hash of the recipe, 16 hexadecimal digits."""
        parts = [self.sources, *self.options, *PROGRAMS, self.compiler, self.machine]
        return sha256("\n".join(parts).encode()).hexdigest()[:16]


def options_for(target: Target) -> tuple[str, ...]:
    """Return the CMake options for a build target."""
    return (*_OPTIONS, *_BY_TARGET[target])
