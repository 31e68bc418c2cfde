"""Builds the system call denylist for bubblewrap's `--seccomp`.

Calls are listed by name; libseccomp resolves the numbers for each architecture. A call through a
foreign ABI (i386, x32) kills the caller.
"""

import ctypes
import errno
import os
import socket
from functools import lru_cache

from fleet.base.processes.descriptors import memfd_create
from standalone.base.errors import SetupFailed

_ALLOW = 0x7FFF0000
_ERRNO = 0x00050000
_UNKNOWN_CALL = -1
_EQUAL, _GREATER, _MASKED_EQUAL = 4, 6, 7

# What changes mounts, namespaces or the kernel, looks into other processes, or holds memory that
# no limit counts (memfd, System V, io_uring).
DENIED = (
    "mount",
    "umount2",
    "umount",
    "pivot_root",
    "chroot",
    "open_tree",
    "move_mount",
    "fsopen",
    "fsconfig",
    "fsmount",
    "fspick",
    "mount_setattr",
    "open_tree_attr",
    "setns",
    "unshare",
    "ptrace",
    "process_vm_readv",
    "process_vm_writev",
    "process_madvise",
    "kcmp",
    "pidfd_getfd",
    "keyctl",
    "add_key",
    "request_key",
    "bpf",
    "perf_event_open",
    "userfaultfd",
    "io_uring_setup",
    "io_uring_enter",
    "io_uring_register",
    "memfd_create",
    "memfd_secret",
    "shmget",
    "shmat",
    "shmctl",
    "msgget",
    "semget",
    "mq_open",
    "vmsplice",
    "mbind",
    "set_mempolicy",
    "migrate_pages",
    "move_pages",
    "open_by_handle_at",
    "name_to_handle_at",
    "fanotify_init",
    "quotactl",
    "quotactl_fd",
    "acct",
    "swapon",
    "swapoff",
    "reboot",
    "kexec_load",
    "kexec_file_load",
    "syslog",
    "init_module",
    "finit_module",
    "delete_module",
    "create_module",
    "settimeofday",
    "clock_settime",
    "clock_adjtime",
    "adjtimex",
    "stime",
    "sethostname",
    "setdomainname",
    "vhangup",
    "iopl",
    "ioperm",
    "modify_ldt",
    "uselib",
    "ustat",
    "sysfs",
    "_sysctl",
    "nfsservctl",
    "lookup_dcookie",
)
# newtime, mount, cgroup, uts, ipc, user, pid, net
_CLONE_NEW = (0x80, 0x20000, 0x2000000, 0x4000000, 0x8000000, 0x10000000, 0x20000000, 0x40000000)
# Other families either cross network namespaces (vsock) or are a way into the kernel.
_FAMILIES = (socket.AF_UNIX, socket.AF_INET, socket.AF_INET6)
# TIOCSTI and TIOCLINUX put letters into a terminal, TIOCSETD loads line disciplines.
_TERMINAL_REQUESTS = (0x5412, 0x541C, 0x5423)
_LOW_HALF = 0xFFFFFFFF


class _Comparison(ctypes.Structure):
    _fields_ = (
        ("arg", ctypes.c_uint),
        ("op", ctypes.c_int),
        ("datum_a", ctypes.c_uint64),
        ("datum_b", ctypes.c_uint64),
    )


class _Filter:
    """A default-allow libseccomp context. Call `export`, then `close`."""

    def __init__(self) -> None:
        self._library = _load()
        self._context = self._library.seccomp_init(_ALLOW)
        if not self._context:
            raise _unusable("seccomp_init failed")

    def deny(self, name: str, *comparisons: _Comparison, error: int = errno.EPERM) -> None:
        """Fail the system call with `error` if all comparisons hold; unknown calls are ignored."""
        number = self._library.seccomp_syscall_resolve_name(name.encode())
        if number == _UNKNOWN_CALL:
            return
        array = (_Comparison * len(comparisons))(*comparisons)
        status = self._library.seccomp_rule_add_array(
            self._context, _ERRNO | error, number, len(comparisons), array
        )
        # EDOM, EINVAL for a negative number: this architecture has no such call.
        if status != 0 and number >= 0:
            raise _unusable(f"no rule for {name}: {os.strerror(-status)}")

    def export(self) -> bytes:
        descriptor = memfd_create("seccomp")
        try:
            status = self._library.seccomp_export_bpf(self._context, descriptor)
            if status != 0:
                raise _unusable(f"no export: {os.strerror(-status)}")
            os.lseek(descriptor, 0, os.SEEK_SET)
            with os.fdopen(os.dup(descriptor), "rb") as file:
                return file.read()
        finally:
            os.close(descriptor)

    def close(self) -> None:
        self._library.seccomp_release(self._context)


@lru_cache(maxsize=1)
def seccomp_program() -> bytes:
    """The filter as a compiled BPF program. Raises SetupFailed where there is no libseccomp."""
    rules = _Filter()
    try:
        for name in DENIED:
            rules.deny(name)
        # Its flags stand in memory, out of a filter's sight; the C library then takes `clone`.
        rules.deny("clone3", error=errno.ENOSYS)
        for flag in _CLONE_NEW:
            rules.deny("clone", _Comparison(0, _MASKED_EQUAL, flag, flag))
        for call in ("socket", "socketpair"):
            rules.deny(call, _Comparison(0, _GREATER, max(_FAMILIES), 0), error=errno.EAFNOSUPPORT)
            for family in sorted(set(range(max(_FAMILIES))) - set(_FAMILIES)):
                rules.deny(call, _Comparison(0, _EQUAL, family, 0), error=errno.EAFNOSUPPORT)
        for request in _TERMINAL_REQUESTS:
            rules.deny("ioctl", _Comparison(1, _MASKED_EQUAL, _LOW_HALF, request))
        return rules.export()
    finally:
        rules.close()


def _load() -> ctypes.CDLL:
    try:
        library = ctypes.CDLL("libseccomp.so.2")
    except OSError as error:
        raise _unusable(str(error)) from None
    library.seccomp_init.argtypes = (ctypes.c_uint32,)
    library.seccomp_init.restype = ctypes.c_void_p
    library.seccomp_syscall_resolve_name.argtypes = (ctypes.c_char_p,)
    library.seccomp_rule_add_array.argtypes = (
        ctypes.c_void_p,
        ctypes.c_uint32,
        ctypes.c_int,
        ctypes.c_uint,
        ctypes.c_void_p,
    )
    library.seccomp_export_bpf.argtypes = (ctypes.c_void_p, ctypes.c_int)
    library.seccomp_release.argtypes = (ctypes.c_void_p,)
    library.seccomp_release.restype = None
    return library


def _unusable(why: str) -> SetupFailed:
    return SetupFailed(
        f"System calls cannot be filtered here: {why}.",
        remedy="Install it: apt-get install libseccomp2",
    )
