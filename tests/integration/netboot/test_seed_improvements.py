"""What a seed changes in the installer itself, under the installer's own shell."""

from pathlib import Path

import pytest

from netboot.seed.overlay import install_files
from tests.support.seed import FakeMachine, seed_values

HOOK = "usr/lib/base-installer.d/05muster"


@pytest.fixture
def machine(tmp_path: Path) -> FakeMachine:
    """A machine with the files of an install."""
    machine = FakeMachine(tmp_path.resolve() / "machine")
    machine.install(install_files(seed_values(), str(machine.root)))
    return machine


def test_a_process_that_ends_does_not_end_the_boot_loaders_installation(
    machine: FakeMachine,
) -> None:
    """grub-installer lists /proc under `set -e`: `ls` fails if a process goes meanwhile."""
    script = machine.root / "usr/bin/grub-installer"
    script.write_text('set -e\nls() { return 1; }\nfound="$(ls $ROOT/proc)"\necho "went on"\n')
    assert 1 == machine.run("usr/bin/grub-installer").returncode
    assert 0 == machine.run(HOOK).returncode
    assert "went on\n" == machine.run("usr/bin/grub-installer").stdout


def test_other_disks_are_not_searched_for_systems(machine: FakeMachine) -> None:
    """The search would mount what is on them."""
    script = machine.root / "usr/bin/grub-installer"
    found = machine.root / "found"
    script.write_text(
        "set -e\napt-install --allow-remove os-prober || true\n"
        f"os-prober > {found} || true\necho went on\n"
    )
    assert 0 == machine.run(HOOK).returncode
    done = machine.run("usr/bin/grub-installer")
    assert ("went on\n", "") == (done.stdout, done.stderr)
    assert "" == found.read_text()


@pytest.mark.parametrize(
    ("asked", "passed_on"),
    [
        (("busybox",), False),
        (("--with-recommends", "busybox", "zstd"), False),
        (("--no-recommends", "busybox", "pciutils"), True),
        (("removed",), True),
    ],
)
def test_apt_is_not_asked_for_what_is_there(
    machine: FakeMachine, asked: tuple[str, ...], passed_on: bool
) -> None:
    """All the rest goes to the installer's own program as it came."""
    states = "busybox | zstd) printf installed ;; removed) printf config-files ;; *) exit 1 ;;"
    machine.program("usr/sbin/chroot", f'for name; do :; done; case "$name" in {states} esac')
    assert 0 == machine.run(HOOK).returncode
    assert 0 == machine.run("usr/bin/apt-install", *asked).returncode
    expected = [f"apt-install {' '.join(asked)}"] if passed_on else []
    assert expected == [call for call in machine.calls if call.startswith("apt-install")]


def test_a_program_is_put_aside_and_back_without_dpkg(machine: FakeMachine) -> None:
    """The installer's own functions come first in the file, and lose."""
    setup = machine.root / "usr/lib/chroot-setup.sh"
    setup.write_text("divert () { exit 1; }\nundivert () { exit 1; }\n")
    program = machine.root / "target/usr/sbin/start-stop-daemon"
    program.parent.mkdir(parents=True)
    program.write_text("the real one")
    assert 0 == machine.run(HOOK).returncode
    name = "/usr/sbin/start-stop-daemon"
    script = machine.root / "muster/try.sh"
    script.write_text(f". {setup}\ndivert {name}\necho fake > {program}\nundivert {name}\n")
    assert 0 == machine.run("muster/try.sh").returncode
    assert ["the real one"] == [path.read_text() for path in program.parent.iterdir()]


@pytest.mark.parametrize("low", [False, True])
def test_questions_are_read_in_one_language(machine: FakeMachine, low: bool) -> None:
    """Those of the initrd and of each part loaded later; the mark of little memory stays."""
    mark = machine.root / "var/lib/lowmem"
    if low:
        mark.touch()
    machine.program(
        "usr/bin/trimtemplates", f"[ -e {mark} ] && echo trimmed >> {machine.root}/calls"
    )
    assert 0 == machine.run("usr/lib/debian-installer-startup.d/S16muster").returncode
    machine.run("usr/bin/trimtemplates", "part.templates")
    info = machine.root / "var/lib/dpkg/info"
    expected = [f"trimtemplates {info}", "trimmed", "trimtemplates part.templates", "trimmed"]
    assert expected == machine.calls
    assert low is mark.exists()


def test_the_hook_can_run_again(machine: FakeMachine) -> None:
    """The installer repeats a step that failed."""
    assert [0, 0] == [machine.run(HOOK).returncode for _ in range(2)]
    assert "apt-install" in (machine.root / "usr/bin/apt-install.debian").read_text()
    assert "Muster" not in (machine.root / "usr/bin/apt-install.debian").read_text()
