"""Descriptors for a process and for memory, whichever build of Python runs."""

import os
import select
import subprocess

import pytest

from fleet.base.processes.descriptors import memfd_create, pidfd_open


def test_a_process_descriptor_is_readable_only_after_the_exit():
    with subprocess.Popen(["cat"], stdin=subprocess.PIPE) as child:
        descriptor = pidfd_open(child.pid)
        assert [] == select.select([descriptor], [], [], 0)[0]
    assert [descriptor] == select.select([descriptor], [], [], 0)[0]
    os.close(descriptor)
    with pytest.raises(ProcessLookupError):
        pidfd_open(child.pid)


def test_a_file_in_memory_has_no_path_and_is_not_inherited():
    with os.fdopen(memfd_create("secret"), "rb") as file:
        assert os.readlink(f"/proc/self/fd/{file.fileno()}").startswith("/memfd:secret")
        assert not os.get_inheritable(file.fileno())
