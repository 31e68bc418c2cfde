"""Decisions of the laboratory that need no machine: base, launch, control groups, clean-up."""

import os
from pathlib import Path

import pytest

from fleet.home.apt.packages import not_installed
from fleet.home.apt.sources import Mirrors
from lab import cgroups
from lab.cgroups import CgroupKind, detect_kind, enter_group, plan_for
from lab.image import base_name, find_keyring, source_lines
from lab.launch import LaunchSpec, check_inner_path, nspawn_command
from lab.processes import is_alive, mark_process, parse_stat
from lab.teardown import mounts_below
from standalone.base.errors import SetupFailed


def launch_spec(kind: CgroupKind) -> LaunchSpec:
    return LaunchSpec(
        name="node-1",
        machine="muster-1a2b3c4d-2",
        base=Path("/cache/base"),
        folder=Path("/home/lab/node-1"),
        netns_path=Path("/run/netns/muster-1a2b3c4d-2"),
        cgroup_kind=kind,
        cgroup="muster-1a2b3c4d/2",
        first_files=(),
        files=(),
        enable=(),
    )


def test_packages_that_are_not_installed_are_missing() -> None:
    """Removed packages whose configuration stays are missing, as are unknown ones."""
    statuses = "iproute2\tinstalled\nmmdebstrap\tconfig-files\n"
    wanted = ("iproute2", "mmdebstrap", "gpgv")
    assert ("mmdebstrap", "gpgv") == not_installed(wanted, statuses)


def test_a_host_without_the_keys_of_debian_13_is_told_what_to_install(tmp_path: Path) -> None:
    """An old keyring does not do, though it has the right name."""
    (tmp_path / "debian-archive-keyring.gpg").touch()
    with pytest.raises(SetupFailed) as failure:
        find_keyring(tmp_path)
    assert "debian-archive-keyring" in failure.value.remedy


@pytest.mark.parametrize("suffix", ["gpg", "pgp"])
def test_the_keyring_is_found_on_debian_12_and_13(tmp_path: Path, suffix: str) -> None:
    """Both names that Debian gives the keyring are known."""
    (tmp_path / f"debian-archive-trixie-stable.{suffix}").touch()
    keyring = tmp_path / f"debian-archive-keyring.{suffix}"
    keyring.touch()
    assert keyring == find_keyring(tmp_path)


def test_the_base_has_release_updates_and_security() -> None:
    """apt is given three suites, each signed by Debian's keyring."""
    lines = source_lines(Mirrors("http://m/debian", "http://m/sec"), Path("/k.gpg"))
    assert (
        "deb [signed-by=/k.gpg] http://m/debian trixie main",
        "deb [signed-by=/k.gpg] http://m/debian trixie-updates main",
        "deb [signed-by=/k.gpg] http://m/sec trixie-security main",
    ) == lines


def test_each_architecture_has_a_base_of_its_own() -> None:
    """The base's name follows from its ingredients and nothing else."""
    assert base_name("amd64") == base_name("amd64")
    assert base_name("amd64") != base_name("arm64")


@pytest.mark.parametrize("path", ["/etc/hosts", "/usr/local/lib/x y.conf"])
def test_plain_absolute_paths_may_be_written(path: str) -> None:
    """A file may go anywhere in a machine."""
    assert path == check_inner_path(path)


@pytest.mark.parametrize(
    "path", ["", "/", "etc/hosts", "/etc/../x", "/etc//x", "/a/", "/a\n", "/./a"]
)
def test_other_paths_may_not_be_written(path: str) -> None:
    """A path that is not what it seems is refused."""
    with pytest.raises(ValueError, match="not a plain absolute path"):
        check_inner_path(path)


def test_a_version_1_host_tells_systemd_so() -> None:
    """nspawn stays in the group made for it, and the machine's systemd is told twice."""
    command = nspawn_command(launch_spec(CgroupKind.LEGACY))
    assert "--keep-unit" in command
    assert "SYSTEMD_CGROUP_ENABLE_LEGACY_FORCE=1" in command


def test_a_version_2_host_under_systemd_is_left_to_systemd() -> None:
    """nspawn asks for a scope, and systemd boots without arguments."""
    command = nspawn_command(launch_spec(CgroupKind.SCOPE))
    assert "--keep-unit" not in command
    assert "/usr/lib/muster-lab/init" == command[-1]


def test_machines_get_no_right_to_set_the_clock_or_load_modules() -> None:
    """Beyond nspawn's own set of rights there is the one for the machine's own network."""
    command = nspawn_command(launch_spec(CgroupKind.LEGACY))
    assert ["--capability=CAP_NET_ADMIN"] == [arg for arg in command if "capability" in arg]


@pytest.mark.parametrize(
    ("unified", "systemd", "expected"),
    [
        (True, True, CgroupKind.SCOPE),
        (True, False, CgroupKind.UNIFIED),
        (False, True, CgroupKind.LEGACY),
        (False, False, CgroupKind.LEGACY),
    ],
)
def test_the_kind_of_control_groups_is_seen(
    tmp_path: Path, unified: bool, systemd: bool, expected: CgroupKind
) -> None:
    """Version 2 shows by its file at the root; systemd by its runtime folder."""
    if unified:
        (tmp_path / "cgroup.controllers").touch()
    runs = tmp_path / "run-systemd"
    if systemd:
        runs.mkdir()
    assert expected is detect_kind(tmp_path, runs)
    assert ("--keep-unit" in plan_for(expected).nspawn_flags) is not (unified and systemd)


@pytest.mark.parametrize(
    ("kind", "starts"), [(kind, kind == "version 2 under systemd") for kind in CgroupKind]
)
def test_the_message_bus_is_started_where_a_scope_is_asked_for(
    monkeypatch: pytest.MonkeyPatch, kind: CgroupKind, starts: bool
) -> None:
    """Debian starts none that has only just come with nspawn's package."""
    asked: list[list[str]] = []
    monkeypatch.setattr(cgroups, "captured", lambda command, **_: asked.append(command))
    cgroups.ensure_bus(kind)
    assert ([["systemctl", "start", "dbus.socket"]] if starts else []) == asked


def test_a_cpuset_is_filled_before_it_is_entered(tmp_path: Path) -> None:
    """Every hierarchy gets the group, and the cpuset's its parent's CPUs."""
    for hierarchy in ("cpuset", "memory"):
        for folder in ("", "lab", "lab/2"):
            (tmp_path / hierarchy / folder).mkdir(parents=True)
            (tmp_path / hierarchy / folder / "cgroup.procs").touch()
    for folder, cpus in (("", "0-1\n"), ("lab", "\n"), ("lab/2", "\n")):
        (tmp_path / "cpuset" / folder / "cpuset.cpus").write_text(cpus)
    enter_group(CgroupKind.LEGACY, "lab/2", tmp_path)
    assert "0-1" == (tmp_path / "cpuset/lab/2/cpuset.cpus").read_text()
    assert (tmp_path / "memory/lab/2/cgroup.procs").read_text() == str(os.getpid())


def test_version_2_limits_memory_once_the_parents_pass_the_controller_on(tmp_path: Path) -> None:
    """Under systemd, the scope carries the limit instead."""
    (tmp_path / "lab/2").mkdir(parents=True)
    (tmp_path / "lab/2/memory.swap.max").touch()
    cgroups.limit_memory(CgroupKind.UNIFIED, "lab/2", 1 << 30, tmp_path)
    files = (each for each in tmp_path.rglob("*") if each.is_file())
    assert {
        "cgroup.subtree_control": "+memory",
        "lab/cgroup.subtree_control": "+memory",
        "lab/2/memory.max": "1073741824",
        "lab/2/memory.swap.max": "0",
    } == {str(each.relative_to(tmp_path)): each.read_text() for each in files}
    scope = launch_spec(CgroupKind.SCOPE).model_copy(update={"memory": 1 << 30})
    assert "--property=MemoryMax=1073741824" in nspawn_command(scope)


def test_a_host_without_the_memory_controller_refuses_a_limit(tmp_path: Path) -> None:
    with pytest.raises(OSError, match="cannot limit memory"):
        cgroups.limit_memory(CgroupKind.LEGACY, "lab/2", 1 << 30, tmp_path)


def test_a_process_name_cannot_confuse_the_reader() -> None:
    """Brackets and spaces in a command's name do not shift the fields behind it."""
    rest = " ".join(["S", *(str(number) for number in range(1, 50))])
    assert ("S", 19) == parse_stat(f"42 (evil) R 1 (x) {rest}")


def test_another_process_of_the_same_pid_is_not_ours() -> None:
    """A pid that the kernel gave away again is not taken for the process that had it."""
    mark = mark_process(os.getpid())
    assert mark is not None
    assert is_alive(mark)
    assert not is_alive(mark.model_copy(update={"started": mark.started - 1}))
    assert not is_alive(mark.model_copy(update={"boot_id": "another"}))


def test_only_mounts_below_the_folder_are_taken_down() -> None:
    """Inner mounts come first; a folder whose name merely begins alike is not touched."""
    below_dev = mounts_below(Path("/dev"))
    assert below_dev.index(Path("/dev/pts")) < below_dev.index(Path("/dev"))
    assert Path("/proc") not in below_dev
    assert () == mounts_below(Path("/de"))
