"""Two copies of one home, with real restic and a real sshd as their machine."""

import asyncio
import getpass
import shutil
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from unittest.mock import Mock

import pytest
from fastapi.testclient import TestClient

from clients.restic import Restic
from clients.ssh import fencing
from fleet.backups.repository import repository_of
from fleet.home import active
from fleet.home.active import NotActive
from fleet.home.settings import Settings
from fleet.machines.registry.database import open_registry
from flows.runtime.runs import Run, machines_held
from monitor import fence
from monitor.probe import Probe
from monitor.term_watch import TermAnnouncer
from netboot.app import create_app
from netboot.boot.rendering import LOCAL_BOOT
from runtime.opening import known_machines
from runtime.up.standing import refuse_if_replaced
from tasks.backups.save import save
from tasks.machines.ssh import ensure_operator_key, pin_host_keys
from tests.conftest import forget_settings, free_port
from tests.integration.agent_app.tools.test_agent_ssh import sshd
from tests.support.backups import (
    create_cheap_repository,
    failure_of,
    muster,
    muster_json,
    settings_below,
)
from tests.support.health import add_ready
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.root, pytest.mark.timeout(600)]

PAGE = "https://control-1/agent"


@pytest.fixture(scope="module")
def template(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Path]:
    """A home with one machine, its backup, and the restore of that in `new`."""
    folder = tmp_path_factory.mktemp("terms")
    with pytest.MonkeyPatch.context() as patch:
        forget_settings(patch)
        old = settings_below(folder)
        public = Path(f"{ensure_operator_key(old)}.pub").read_text()
        with sshd(tmp_path_factory.mktemp("machine") / "sshd", public, port := free_port()) as key:
            login = {"ansible_user": getpass.getuser(), "ansible_port": port}
            with closing(open_registry(old.registry_url)) as registry:
                known = {"address": "127.0.0.1", "ssh_host_keys": [key], "variables": login}
                machine = add_ready(registry, "pc", **known)
            assert port == machine.ssh_port
            pin_host_keys(old, machine)
            create_cheap_repository(folder / "repository")
            save(old)
            new = settings_below(folder, home=folder / "new", agent_public_url=PAGE)
            muster_json(new, "backup", "restore", "--yes")
            yield folder


@pytest.fixture
def old(template: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Settings:
    shutil.copytree(template, tmp_path, dirs_exist_ok=True)
    monkeypatch.setattr(fencing, "PATH", str(tmp_path / "terms"))
    monkeypatch.setattr(fencing, "_VALID_SECONDS", -1)  # both homes are in this process
    return settings_below(tmp_path, api_port=free_port())


@pytest.fixture
def new(old: Settings, tmp_path: Path) -> Settings:
    return settings_below(tmp_path, home=tmp_path / "new")


def change_machine(settings: Settings) -> None:
    with machines_held(Run("run", settings, Mock()), known_machines(settings), Mock()):
        pass


def test_the_old_host_learns_from_a_machine_and_can_take_over_again(old, new) -> None:
    change_machine(old)  # a restore that was never started deposes nobody
    change_machine(new)
    with pytest.raises(NotActive, match=PAGE):
        change_machine(old)
    for command in (("up",), ("machine", "add", "other"), ("backup", "create")):
        assert PAGE in failure_of(old, *command)
    assert PAGE in muster(old, "status").stdout

    failure_of(old, "take-over")  # it asks first
    assert not active.is_active(old)
    muster_json(old, "take-over", "--yes")
    refuse_if_replaced(old)
    with pytest.raises(NotActive):
        refuse_if_replaced(new)


def test_a_control_node_learns_at_boot_whether_it_is_replaced(old, new) -> None:
    def verdict(host: str) -> str:
        asyncio.run(fence.ask(old, seconds=120))
        return fence.verdict(active.read(old), host, fencing.recorded_here())

    same_name = active.read(new).term.host
    assert "active" == verdict(same_name)
    change_machine(new)
    assert ("replaced", "member") == (verdict(same_name), verdict("another-name"))
    Path(fencing.PATH).unlink()
    assert "unclaimed" == verdict("another-name")
    active.take_over(old)
    assert "active" == verdict(same_name)


def test_a_control_node_boots_when_no_machine_answers(old, new) -> None:
    change_machine(new)
    cut_off = old.model_copy(update={"ssh_proxies": ("127.0.0.0/8=sleep 60",)})
    asyncio.run(fence.ask(cut_off, seconds=1))
    assert active.is_active(old)


def test_the_health_checks_spread_the_term_and_notice_it(old, new) -> None:
    file = Path(fencing.PATH)
    file.write_text("# muster-term half a li")

    async def check(settings: Settings) -> None:
        with closing(Probe(settings, known_machines(settings)[0], asyncio.Semaphore())) as probe:
            for _ in range(5):  # a loaded host may time out
                if (await probe.check(with_readings=True)).readings:
                    break
            await asyncio.to_thread(wait_for, "the term", lambda: PAGE in file.read_text())

    asyncio.run(check(new))
    asyncio.run(check(old))
    assert (False, True) == (active.is_active(old), active.is_active(new))


def test_the_old_host_learns_from_the_repository_before_it_writes(old, new) -> None:
    restic = Restic(old, repository_of(old))
    before = restic.snapshots()
    TermAnnouncer(new).poll()
    for verb in ("create", "prune"):
        (old.home / active.FILE).unlink(missing_ok=True)
        assert PAGE in failure_of(old, "backup", verb)
    assert before == restic.snapshots()

    muster_json(old, "backup", "restore", "--yes")
    save(old)
    with pytest.raises(NotActive):
        save(new)


def test_a_home_that_was_rolled_back_stays_active(old) -> None:
    active.take_over(old)
    change_machine(old)
    before = active.read(old)
    (old.home / active.FILE).unlink()
    change_machine(old)
    assert before == active.read(old)


def test_an_altered_term_and_one_of_another_machine_count_for_nothing(old, new) -> None:
    change_machine(new)
    text, (machine,) = Path(fencing.PATH).read_text(), known_machines(old)
    fencing.is_behind(old, machine, text.replace("control-1", "control-2"))
    fencing.is_behind(old, machine.model_copy(update={"id": "another"}), text)
    assert active.is_active(old)
    fencing.is_behind(old, machine, text)
    assert not active.is_active(old)


def test_a_trial_shows_the_backup_and_changes_nothing(old, tmp_path: Path) -> None:
    assert "A trial would replace" in failure_of(old, "backup", "restore", "--trial")
    (old.site / "playbook.yaml").write_text("saved")
    save(old)
    (old.site / "playbook.yaml").write_text("edited")
    trial = settings_below(tmp_path, home=tmp_path / "trial")
    muster_json(trial, "backup", "restore", "--trial")
    assert "edited" == (old.site / "playbook.yaml").read_text()
    assert ["pc"] == [each["name"] for each in muster_json(trial, "machine", "list")]
    refuse_if_replaced(trial)
    for change in (change_machine, save):
        with pytest.raises(NotActive, match="trial"):
            change(trial)
    change_machine(old)


def test_the_api_of_a_former_muster_serves_no_machine(old) -> None:
    active.step_down(old, "control-1", PAGE)
    with (
        closing(open_registry(old.registry_url)) as registry,
        TestClient(create_app(old, registry, Mock())) as api,
    ):
        refused = api.post("/api/v1/call-home", json={})
        assert (503, True) == (refused.status_code, PAGE in refused.json()["detail"])
        assert LOCAL_BOOT == api.get("/boot/ipxe?mac=52:54:00:00:00:01&platform=efi").text
        assert api.get("/healthz").is_success
    assert ["pc"] == [each.name for each in known_machines(old)]
