"""The files that give a new laboratory machine its hostname, package sources and modules."""

import json
from dataclasses import dataclass

from fleet.home.apt.sources import Mirrors, debian_sources
from lab.addresses import Subnet, proxy_url
from lab.image import SUITE


@dataclass(frozen=True)
class InjectedFile:
    """A root-owned file to add before boot; `path` is a path inside the machine."""

    path: str
    content: bytes
    mode: int = 0o644


def machine_files(name: str, subnet: Subnet) -> tuple[InjectedFile, ...]:
    """Return the hostname and package source files for a machine's first start."""
    texts = {
        "/etc/hostname": f"{name}\n",
        "/etc/hosts": _hosts(name),
        "/etc/apt/sources.list.d/debian.sources": _sources(proxy_url(subnet)),
        "/etc/apt/apt.conf.d/90lab": _APT_CONF,
        f"{_PYTHON_PACKAGES}/muster_lab_bytecode.py": _BYTECODE_CACHE,
        f"{_PYTHON_PACKAGES}/muster_lab_bytecode.pth": "import muster_lab_bytecode\n",
        # The role hashicorp reads it.
        "/etc/ansible/facts.d/packages.fact": json.dumps(
            {"hashicorp": f"{proxy_url(subnet)}/hashicorp", "laboratory": True}
        ),
    }
    return tuple(InjectedFile(path, text.encode()) for path, text in texts.items())


def kernel_files(release: str) -> tuple[InjectedFile, ...]:
    """Return the files that describe the host's kernel, which may be another at each start.

    Nomad offers bridge networks only if it finds the module `bridge`. The laboratory's own network
    is a bridge, so the kernel has it, but a machine sees no built-in modules.
    """
    path = f"/usr/lib/modules/{release}/modules.builtin"
    return (InjectedFile(path, b"kernel/net/bridge/bridge.ko\n"),)


def _hosts(name: str) -> str:
    return (
        f"127.0.0.1 localhost\n127.0.1.1 {name}\n"
        "::1 localhost ip6-localhost ip6-loopback\n"
        "ff02::1 ip6-allnodes\nff02::2 ip6-allrouters\n"
    )


def _sources(proxy: str) -> str:
    return debian_sources(Mirrors(f"{proxy}/debian", f"{proxy}/debian-security"), SUITE)


# Long, because the proxy answers only when it has the whole file from the mirror.
_APT_CONF = """\
Acquire::http::Timeout "300";
Acquire::http::Proxy "DIRECT";
Acquire::Languages "none";
APT::Install-Recommends "false";
"""

_PYTHON_PACKAGES = "/usr/lib/python3/dist-packages"
# Ansible sends each task's module as a zip file of sources, and compiling them is most of what the
# task costs. Real machines have their own processors for that; these share the host's.
_BYTECODE_CACHE = '''\
"""Keep the bytecode of what root imports from zip files, by the hash of its source."""

import _imp, marshal, os, sys, zipimport

FOLDER = "/run/muster-lab-bytecode"


def compile_once(name, source):
    key = _imp.source_hash(sys.hexversion, source).hex()
    path = f"{FOLDER}/{key}-{sys.flags.optimize}"
    try:
        with open(path, "rb") as file:
            code = marshal.loads(file.read())
        _imp._fix_co_filename(code, name)
        return code
    except (OSError, EOFError, ValueError):
        code = compile_source(name, source)
    try:
        os.makedirs(FOLDER, mode=0o700, exist_ok=True)
        with open(f"{path}.{os.getpid()}", "wb") as file:
            marshal.dump(code, file)
        os.replace(file.name, path)
    except OSError:
        pass
    return code


if os.geteuid() == 0:
    compile_source, zipimport._compile_source = zipimport._compile_source, compile_once
'''
