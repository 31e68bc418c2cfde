"""Operations against the states of real apt, dpkg and systemd, on one laboratory machine.

They are previewed and performed in this process. test_operations.py runs them through Prefect.
"""

import logging
from unittest.mock import Mock

import pytest

from catalogue.entries import operations
from catalogue.parameters import values_in
from catalogue.requests import examine
from fleet.cluster import inventory
from flows.run_playbook import run_with_retries
from flows.runtime.records import Records
from flows.runtime.runs import Run
from flows.steps.cluster import maintenance
from flows.steps.operations.actors import MachineActor
from standalone.base.errors import (
    ConfigurationFailed,
    DeadlineExceeded,
    InvalidRequest,
    MirrorUnreachable,
)
from tasks.machines import systemd
from tasks.machines.ansible.playbook_runs import PlaybookRun
from tests.support.laboratory import inside
from tests.support.operations import enrolled

pytestmark = [pytest.mark.root, pytest.mark.timeout(900)]

PC = "pc-states"
# A small repository instead of Debian's, so that apt is quick.
SET_UP = r"""
mkdir -p /srv/repo && cd /srv/repo
build() {
    name=$1 version=$2; shift 2; root=/tmp/$name-$version; mkdir -p $root/DEBIAN
    printf '%s\n' "Package: $name" "Version: $version" 'Architecture: all' 'Description: a test' \
        'Maintainer: a test <root@localhost>' "$@" >$root/DEBIAN/control
    [ $name != broken ] || { printf '#!/bin/sh\necho no tape drive; exit 1' >$root/DEBIAN/postinst; chmod +x $root/DEBIAN/postinst; }
    dpkg-deb -Znone --build $root ${name}_$version.deb
    cat $root/DEBIAN/control >>Packages
    printf 'Filename: ./%s\nSize: %s\nSHA256: %.64s\n\n' ${name}_$version.deb \
        $(stat -c %s ${name}_$version.deb) $(sha256sum ${name}_$version.deb | cut -c -64) >>Packages
}
build only 1 'Provides: virtual-one'; build only 2 'Provides: virtual-one, virtual-two'
build plain 1 'Provides: virtual-two'; build rival 1 'Conflicts: plain'; build broken 1
build other-sshd 1 'Conflicts: openssh-server'; build needy 1 'Depends: absent'
build held 1; build held 2; build kept 1; build kept 2 'Conflicts: old'; build old 1
build fresh 1; build fresh 2; build unpacked 1; build orphan 1
for minor in 9 10 11; do build linux-image-5.$minor.0-1-amd64 5.$minor; done
dpkg --install held_1.deb kept_1.deb old_1.deb fresh_1.deb; apt-mark hold held
rm -rf /etc/apt/sources.list /etc/apt/sources.list.d/* /var/lib/apt/lists/*
echo 'deb [trusted=yes] file:/srv/repo ./' >/etc/apt/sources.list
unit() {
    name=$1; shift; printf '%s\n' "$@" '[Install]' WantedBy=multi-user.target >/etc/systemd/system/$name.service
}
unit steady '[Service]' 'ExecStart=/bin/sleep infinity'
unit failing '[Service]' 'ExecStart=/bin/sh -c "echo out of tape; exit 1"'
unit looping '[Service]' 'ExecStart=/bin/sleep 0.7' Restart=always
unit once '[Service]' Type=oneshot ExecStart=/bin/true
unit picky '[Unit]' ConditionPathExists=/absent '[Service]' 'ExecStart=/bin/sleep infinity'
unit base '[Service]' 'ExecStart=/bin/sleep infinity'
unit 'odd\x2dname' '[Service]' 'ExecStart=/bin/sleep infinity'
unit early '[Service]' Type=oneshot 'ExecStart=/bin/sh -c "echo out of ink; sleep 1; exit 1"'
printf '[Mount]\nWhat=tmpfs\nType=tmpfs\nWhere=/media' >/etc/systemd/system/media.mount
unit invalid '[Service]'
ln -s /dev/null /etc/systemd/system/masked.service
mkdir /etc/systemd/system/ssh.service.d; printf '[Unit]\nRequires=base.service' >/etc/systemd/system/ssh.service.d/a.conf
systemctl daemon-reload; systemctl start base
"""  # noqa: E501


class ActorWithoutPrefect(MachineActor):
    def step(self, name, call, **_):
        return call()


@pytest.fixture(scope="module")
def fleet(stage):
    with enrolled(stage, PC) as made:
        inside(made.settings, PC, "sh", "-ec", SET_UP)
        yield made


@pytest.fixture
def preview(fleet):
    def examined(name, **given):
        arguments = {"machine": PC, **given}
        return examine(fleet.settings, [fleet.machine(PC)], operations()[name], arguments)

    return examined


@pytest.fixture
def perform(fleet):
    def performed(name, **given):
        operation, run = operations()[name], Run("test", fleet.settings, Records(fleet.registry))
        actor = ActorWithoutPrefect(run, fleet.machine(PC), "the test", is_control_node=False)
        steps = operation.steps(actor.shell, **values_in(operation.parameters, given))
        next(steps)
        with pytest.raises(StopIteration) as end:
            steps.send(actor)
        return end.value.value

    return performed


@pytest.mark.parametrize(
    ("name", "given", "cause"),
    [
        ("install-packages", {"package": "htpo"}, "There is no package htpo"),
        ("install-packages", {"package": "pla.n"}, "There is no package pla.n"),
        ("install-packages", {"package": "virtual-one,virtual-two"}, "two is a virt.*only, plain"),
        ("install-packages", {"package": "virtual-one,absent"}, "There is no package absent"),
        ("remove-packages", {"package": "virtual-two"}, "is a virtual package.*only, plain"),
        ("remove-packages", {"package": "ssh-server"}, "Refused. This removes openssh-server"),
        ("install-packages", {"package": "needy"}, "apt cannot do this.*Depends: absent"),
        ("install-packages", {"package": "held"}, "Held packages were changed"),
        ("install-packages", {"package": "other-sshd"}, "Refused. This removes openssh-server"),
        ("install-packages", {"package": "nomad=1.0"}, "muster cluster upgrade"),
        ("remove-packages", {"package": "libwrap0"}, "Refused. This removes openssh-server"),
        ("remove-packages", {"package": "htpo"}, "There is no package htpo"),
        ("remove-packages", {"package": "sed"}, "Essential packages were removed"),
        ("restart-service", {"service": "ngnix"}, "has no service ngnix"),
        ("restart-service", {"service": "reboot.target"}, "has no service"),
        ("start-service", {"service": "masked"}, "it is masked"),
        ("start-service", {"service": "invalid"}, "unit file is missing or invalid"),
        ("enable-service", {"service": "systemd-journald"}, "other units start it"),
        ("stop-service", {"service": "sshd"}, "Refused. This stops ssh"),
        ("stop-service", {"service": "base"}, "Refused. This stops ssh"),
    ],
)
def test_what_cannot_work_is_refused_in_the_preview(preview, name, given, cause):
    with pytest.raises(InvalidRequest, match=cause):
        preview(name, **given)


def test_packages_are_installed_and_removed_once(fleet, preview, perform):
    assert "1 package: plain." in preview("install-packages", package="plain").preview()
    assert "installed" == perform("install-packages", package="plain").outcome
    assert "already-installed" == perform("install-packages", package="plain").outcome
    said = perform("install-packages", package="rival").sentence()
    assert f"rival is now installed on {PC}. That removed plain." == said
    assert ("rival",) == fleet.machine(PC).packages
    outcomes = [perform("remove-packages", package="rival").outcome for _ in range(2)]
    assert (["removed", "not-installed"], ()) == (outcomes, fleet.machine(PC).packages)


def test_a_virtual_package_stands_for_its_only_provider(fleet, preview, perform):
    given = {"package": "virtual-one"}
    shown = preview("install-packages", **given).preview()
    assert "apt takes only for virtual-one. 1 package: only." in shown
    done = perform("install-packages", **given)
    assert ("installed", {"package": "only"}) == (done.outcome, done.undo)
    assert ("only",) == fleet.machine(PC).packages
    assert "already-installed" == perform("install-packages", **given).outcome
    outcomes = [perform("remove-packages", **given).outcome for _ in range(2)]
    assert (["removed", "not-installed"], ()) == (outcomes, fleet.machine(PC).packages)


def test_half_installed_packages_are_finished_or_removed(fleet, perform):
    inside(fleet.settings, PC, "dpkg", "--unpack", "/srv/repo/unpacked_1.deb")
    assert "installed" == perform("install-packages", package="unpacked").outcome
    with pytest.raises(ConfigurationFailed, match=r"^no tape drive dpkg: error processing"):
        perform("install-packages", package="broken")
    assert "broken" not in fleet.machine(PC).packages
    assert "removed" == perform("remove-packages", package="broken").outcome
    assert "" == inside(fleet.settings, PC, "dpkg", "--audit")


def test_an_update_names_what_it_left_out_and_notices_replaced_libraries(fleet, perform):
    library = "/usr/lib/libold.so.1"
    script = f"cp /usr/lib/*/libz.so.1 {library}; systemd-run -E LD_PRELOAD={library} --service-type=exec sleep 600"  # noqa: E501
    inside(fleet.settings, PC, "sh", "-ec", script)
    uses = f"until grep -qs {library} /proc/[0-9]*/maps; do sleep 0.1; done; rm {library}"
    inside(fleet.settings, PC, "sh", "-c", uses)
    assert (
        f"1 package was upgraded on {PC}, and it is not up to date. On hold: held. Kept back, "
        "since it would remove the packages in brackets: kept (old). It needs a reboot."
    ) == perform("update-machines").sentence()


def test_a_dead_source_is_reported_and_blocks_no_other(fleet, preview, perform):
    def sh(script):
        return inside(fleet.settings, PC, "sh", "-ec", f"cd /etc/apt; {script}")

    sh("echo 'deb [trusted=yes] http://127.0.0.1:9/gone ./' >sources.list.d/gone.list")
    sh("""echo 'Acquire::Retries "0";' >apt.conf.d/99-quick; mv sources.list away""")
    try:
        with pytest.raises(MirrorUnreachable, match="9/gone"):
            perform("update-machines")
        sh("cp away sources.list; dpkg -i /srv/repo/fresh_1.deb; rm -rf /var/lib/apt/lists/*")
        assert "9/gone" in perform("update-machines").sentence()
        assert "2" == sh("dpkg-query -Wf '${Version}' fresh")
        with pytest.raises(InvalidRequest, match=r"no package htpo.*9/gone"):
            preview("install-packages", package="htpo")
    finally:
        sh("mv away sources.list; rm sources.list.d/gone.list")


def test_a_package_by_its_version_or_architecture(fleet, perform):
    perform("install-packages", package="fresh=2")
    outcomes = [perform("install-packages", package="fresh=1").outcome for _ in range(2)]
    assert ["installed", "already-installed"] == outcomes
    assert "1" == inside(fleet.settings, PC, "dpkg-query", "-Wf", "${Version}", "fresh")
    own = inside(fleet.settings, PC, "dpkg", "--print-architecture")
    assert "installed" == perform("install-packages", package=f"plain:{own},sed:{own}").outcome
    assert "removed" == perform("remove-packages", package=f"plain:{own}").outcome
    assert {"fresh"} == {"fresh", f"plain:{own}"} & {*fleet.machine(PC).packages}


@pytest.mark.parametrize("unit", [r"odd\x2dname", "media.mount"])
def test_escaped_names_and_mounts_are_units_too(perform, unit):
    assert "started" == perform("start-service", service=unit).outcome
    assert "stopped" == perform("stop-service", service=unit).outcome


@pytest.mark.parametrize(
    ("task", "cause"),
    [
        ("systemd_service: {name: early, state: started}", "out of ink"),
        ("shell: apt-get update; apt-get -y install broken || ! dpkg -P broken", "no tape drive"),
    ],
)
def test_a_failed_task_quotes_what_only_the_machine_knew(fleet, tmp_path, task, cause):
    playbook, log = tmp_path / "play.yaml", logging.getLogger(__name__)
    playbook.write_text(f"- hosts: all\n  gather_facts: false\n  tasks:\n    - {task}\n")
    run = Run("test", fleet.settings, Records(fleet.registry))
    inventory.refresh(run.settings, run.records.fleet)
    request = PlaybookRun(playbook=playbook, limit=(PC,), flow_run_id="test-of-causes")
    [failure] = run_with_retries(run, request, Mock(), log).failures
    assert cause in failure.message
    assert "journalctl" not in failure.message


def test_a_member_that_stays_away_is_quoted(fleet, monkeypatch):
    fake_consul = "systemd-run --wait --collect --unit=consul sh -c 'echo no address; sleep 1'"
    inside(fleet.settings, PC, "sh", "-c", fake_consul)
    monkeypatch.setattr(maintenance, "_REJOIN_SECONDS", 0)
    run = Run("test", fleet.settings, Records(fleet.registry))
    with pytest.raises(DeadlineExceeded, match=f"consul on {PC} logged: .*no address"):
        maintenance.wait_until_rejoined(ActorWithoutPrefect(run, fleet.machine(PC), "", False))


def test_an_update_removes_old_kernels_and_nothing_else(fleet, perform):
    """Of three fake kernels, none of which runs, apt keeps the newest two."""
    inside(fleet.settings, PC, "sh", "-ec", "dpkg -i /srv/repo/linux-image-*.deb /srv/repo/orphan*")
    inside(fleet.settings, PC, "apt-mark", "auto", "linux-image-5*", "orphan")
    inside(fleet.settings, PC, "dpkg", "--install", "/srv/repo/fresh_1.deb")
    perform("update-machines")
    left = inside(
        fleet.settings, PC, "dpkg-query", "-Wf", "${Package} ", "linux-image-5*", "orphan"
    )
    assert ["linux-image-5.10.0-1-amd64", "linux-image-5.11.0-1-amd64", "orphan"] == left.split()


@pytest.mark.parametrize(
    ("verb", "first", "second", "asked", "answer", "remembered"),
    [
        ("start", "started", "already-running", "ActiveState", "active", {"running": True}),
        ("enable", "enabled", "already-enabled", "UnitFileState", "enabled", {"enabled": True}),
        ("stop", "stopped", "already-stopped", "ActiveState", "inactive", {"running": False}),
        (
            "disable",
            "disabled",
            "already-disabled",
            "UnitFileState",
            "disabled",
            {"enabled": False},
        ),
    ],
)
def test_a_service_changes_once(fleet, perform, verb, first, second, asked, answer, remembered):
    def shown(name):
        return inside(fleet.settings, PC, "systemctl", "show", "--value", "-p", name, "steady")

    changed = perform(f"{verb}-service", service="steady")
    assert (first, {}) == (changed.outcome, changed.undo)
    process = shown("MainPID")
    unchanged = perform(f"{verb}-service", service="steady")
    assert (second, None) == (unchanged.outcome, unchanged.undo)
    assert (answer, process) == (shown(asked), shown("MainPID"))
    kept = fleet.machine(PC).variables["common_services"]["steady.service"]
    assert remembered.items() <= kept.items()


@pytest.mark.parametrize(
    ("service", "said", "log"),
    [
        ("failing", "failing does not run: it has failed.", "out of tape"),
        ("looping", "restarted again and again", ""),
        ("picky", "one of its conditions is not met", ""),
        ("once", "has ended without an error", ""),
    ],
)
def test_a_restart_says_what_is_true_a_moment_later(fleet, perform, service, said, log):
    result = perform("restart-service", service=service)
    inside(fleet.settings, PC, "systemctl", "stop", service)
    assert said in result.sentence()
    assert log in result.stderr
    assert (service == "once") == result.ok


def test_a_lock_on_the_shutdown_is_named(fleet):
    shell = ActorWithoutPrefect(Run("", fleet.settings, None), fleet.machine(PC), "", False).shell
    systemd.require_no_inhibitor(shell)
    lock = "systemd-run systemd-inhibit --what=shutdown --who=burner --why=disc sleep 600"
    wait = "until systemd-inhibit --list | grep -q burner; do sleep 0.1; done"
    shell.output(["sh", "-ec", f"{lock}; {wait}"])
    with pytest.raises(InvalidRequest, match=r"burner \(disc\) blocks the shutdown"):
        systemd.require_no_inhibitor(shell)
