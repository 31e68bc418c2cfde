"""After the page's first steps, each disk dies in turn. What is lost is what the page has said.

The browser, the agent, the API, Prefect's server, restic, SFTP and the restores are real. A disk is
a set of folders, and dies when empty file systems are mounted over them. The test is the worker,
and no Nomad runs. An sshd with the settings of the role backup_target stands for that role. It
outlives its PC's system disk, as if a new PC offered the USB disk again:
e2e/household/test_first_pc.py shows that step, and how the USB disk is chosen.
"""

import re
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, contextmanager, nullcontext, suppress
from dataclasses import dataclass, field
from itertools import count
from pathlib import Path
from types import SimpleNamespace as Fake
from typing import Any
from unittest.mock import Mock

import pytest
from playwright.sync_api import Browser, Page, expect

from clients.prefect.client import Prefect
from fleet.backups.repository import KIT, Repository
from fleet.cluster import volumes
from fleet.home import control_node
from fleet.home.settings import Settings
from fleet.machines import data_disk
from fleet.machines.registry.database import open_registry
from flows import backup_home, setup_backup
from standalone.base.errors import BackupFailed
from tasks.backups import fetch, restore, work
from tasks.backups.restore_volumes import source_of
from tests.conftest import forget_settings, free_port
from tests.support import first_steps_page as steps
from tests.support.agent import agent_settings
from tests.support.agent_prefect import PrefectStage, prefect_stage
from tests.support.backup_keeper import keeper
from tests.support.backups import PASSWORD, FolderWithoutSsh, settings_below, small_disk
from tests.support.browser import chromium
from tests.support.cluster import ready_machine
from tests.support.mission_control import api_and_agent, approve, press, sign_in, visit
from tests.support.pretend_control_node import pretend_control_node
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(1800)]
HOME, NOTHING, CHANGES, ALL = "Muster's home", "nothing", "changes", "all"
NODE, SYSTEM, DATA = "muster", "system", "data"
USB = {data_disk.VARIABLE: {"serial": "USB-1", "uuid": "1", "ids": []}}
Fates = dict[str, str]


def in_thread(call: Callable[..., Any], *arguments: object, **named: object) -> Any:
    """Playwright occupies this thread's event loop, and the flows need one of their own."""
    with ThreadPoolExecutor(1) as pool:
        return pool.submit(call, *arguments, **named).result()


@dataclass
class House:
    """`disks` has the folders of each disk, by its machine and its name in the page's answer."""

    top: Path
    settings: Settings
    stack: ExitStack
    prefect: PrefectStage
    page: Page
    disks: dict[tuple[str, str], list[Path]] = field(default_factory=dict)
    repositories: dict[str, Repository] = field(default_factory=dict)
    notes: dict[str, Path] = field(default_factory=dict)
    numbers: Iterator[int] = field(default_factory=count)

    def add_pc(self, name: str, address: str, *, has_usb_disk: bool = False) -> None:
        """With an application, whose volume is where a deployment would put it."""
        serving = keeper(self.settings, name, address, variables=USB if has_usb_disk else {})
        self.repositories[name], stored = self.stack.enter_context(serving)
        folder = self.top / name / f"on-{name}"
        folder.parent.mkdir()
        system = self.disks.setdefault((name, SYSTEM), [])
        system.append(folder.parent)
        if has_usb_disk:
            usb = self.stack.enter_context(small_disk(Path(data_disk.MOUNT), "8m"))
            self.disks[name, DATA] = [usb, stored]
            folder = usb / "volumes" / folder.name
        else:
            system.append(stored)
        folder.mkdir(parents=True)
        self.notes[folder.name] = folder / "note"
        volumes.set_given(self.settings, name, {folder.name: volumes.Folder(path=str(folder))})

    def write(self, text: str) -> None:
        for note in self.notes.values():
            note.write_text(text)

    def start(self) -> None:
        """The schedule has made one backup when the owner first signs in."""
        self.write("early")
        in_thread(backup_home.backup_home.fn)
        self.stack.enter_context(api_and_agent(self.settings))
        sign_in(self.page, self.settings)
        self.write("saved")

    def approve_set_up(self) -> None:
        """Approve what the page asks for, and do that run as the worker would."""
        with closing(Prefect(self.settings)) as client:
            approve(self.page)
            (run,) = wait_for(
                "the run of the set-up",
                lambda: [x for x in client.recent_runs(flows=["setup-backup"]) if not x.has_ended],
                90,
            )
        outcome = in_thread(setup_backup.setup_backup.fn, **run.parameters)
        self.prefect.set_state(run.id, "COMPLETED", outcome)
        steps.expect_done(self.page, "Set up a backup")

    def download_kit(self) -> Path:
        """The browser runs on Muster's computer, so the page asks the owner to move the kit."""
        kit = steps.download_kit(self.page, self.top)
        press(self.page.get_by_role("dialog"), "It is on another device")
        steps.expect_done(self.page, "Keep the recovery kit")
        return kit

    def answer(self, machine: str, disk: str) -> str:
        """The words under Backups. A machine with one disk has one answer."""
        self.page.reload()
        self.page.wait_for_selector("#state.good")
        visit(self.page, "backups")
        card = self.page.locator("main section").filter(has_text="If a machine dies now")
        row = card.locator("tr").filter(has=self.page.get_by_role("link", name=machine, exact=True))
        cell = row.locator("td").last.inner_text()
        whole, *parts = re.split(r"If only its (\w+) disk dies", cell)
        disks = dict(zip(parts[::2], parts[1::2], strict=True)) or {SYSTEM: whole}
        assert {each for name, each in self.disks if name == machine} == disks.keys(), cell
        return disks[disk].strip()

    @contextmanager
    def without(self, machine: str, disk: str) -> Iterator[None]:
        with ExitStack() as stack:
            for folder in self.disks[machine, disk]:
                stack.enter_context(small_disk(folder, "1m"))
            yield

    def lost(self, in_hand: Sequence[Path]) -> Fates:
        """Restore what can be restored, also with any kit that is left on a disk."""
        texts = {name: x.read_text() for name, x in self.notes.items() if x.exists()}
        left = [kit for disk in self.disks.values() for x in disk for kit in x.rglob(KIT)]
        home = self.settings if HOME in texts else self._restored_home([*in_hand, *left])
        if home:
            texts[HOME] = (home.home / "note").read_text()
            texts |= {name: self._restored(home, name) for name in self.notes.keys() - texts}
        fates = {"newer": NOTHING, "saved": CHANGES, "early": "more than the changes", "": ALL}
        return {name: fates[texts.get(name, "")] for name in self.notes}

    def _restored_home(self, kits: Sequence[Path]) -> Settings | None:
        new = settings_below(self._new_folder(), backup_repository=None, backup_password=None)
        new.home.mkdir()
        for kit in kits:
            with suppress(BackupFailed):
                restic = fetch.opened(new, kit, second=False)
                backup = fetch.choose(restic.snapshots(), None, restic.repository.home_id)
                restore.restore(new, fetch.InRepository(restic, backup), nullcontext, work.quietly)
                return new
        return None

    def _restored(self, home: Settings, name: str) -> str:
        volume, folder = volumes.read(home).choose(name), self._new_folder()
        with suppress(BackupFailed):
            source = source_of(home, volume)
            target = FolderWithoutSsh(home, ready_machine("new", "127.0.0.1", ()), str(folder))
            source.restore(source.choose(volume), target)
            return (folder / "note").read_text()
        return ""

    def _new_folder(self) -> Path:
        return self.top / f"new-{next(self.numbers)}"


@pytest.fixture(scope="module")
def servers(tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[PrefectStage, Browser]]:
    with pytest.MonkeyPatch.context() as patch:
        forget_settings(patch)
        with (
            pretend_control_node(tmp_path_factory.mktemp("node"), NODE),
            prefect_stage(free_port()) as prefect,
            chromium() as browser,
        ):
            yield prefect, browser


@pytest.fixture
def house(
    servers: tuple[PrefectStage, Browser], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> Iterator[House]:
    """Muster's home and its local repository are on the system disk of the control node."""
    prefect, browser = servers
    home, site, local = folders = [tmp_path / each for each in ("home", "site", "local")]
    for folder in *folders, home / "cluster":
        folder.mkdir()
    control_node.BACKUPS.unlink(missing_ok=True)
    control_node.BACKUPS.symlink_to(local)
    port = prefect.settings.prefect_port
    settings = agent_settings(home, site=site, prefect_port=port, backup_password=PASSWORD)
    open_registry(settings.registry_url).close()
    monkeypatch.setattr("tasks.backups.save_volumes.RemoteFolder", FolderWithoutSsh)
    monkeypatch.setattr("tasks.backups.save_volumes.VolumeJobs.mounts", lambda _: [])
    for module in backup_home, setup_backup:
        flow = getattr(module, module.__name__.removeprefix("flows."))
        monkeypatch.setattr(flow, "fn", flow.fn.__wrapped__)
        monkeypatch.setattr(module, "current_run", lambda: Fake(settings=settings))
        monkeypatch.setattr(module, "get_run_logger", Mock)
        monkeypatch.setattr(module, "run_step", lambda _, call: call())
    monkeypatch.setattr(setup_backup, "standing_schedules", Mock())
    with ExitStack() as stack:
        page = stack.enter_context(browser.new_page(viewport={"width": 1440, "height": 930}))
        page.set_default_timeout(90_000)
        made = House(tmp_path, settings, stack, prefect, page, notes={HOME: home / "note"})
        made.disks[NODE, SYSTEM] = folders
        monkeypatch.setattr(setup_backup, "_prepared", lambda _, name, __: made.repositories[name])
        yield made


def understood(answer: str) -> Fates:
    """What a reader takes from the page's words. Any other sentence fails the test."""
    fates = Fates()
    for line in answer.splitlines():
        if found := re.match(r"Everything: (.+), and all backups\.", line):
            fates |= dict.fromkeys(found[1].split(", "), ALL)
        elif found := re.match(r"(.+?): (changes since|everything\.) ", line):
            fates[found[1]] = CHANGES if found[2] == "changes since" else ALL
        else:
            assert line in {"All backups", "No volume"}
    return fates


def kill_each_disk(house: House, *in_hand: Path) -> dict[tuple[str, str], Fates]:
    """What each death has cost, by machine and disk, with these kits in the owner's hands."""
    house.write("newer")
    table = {}
    for machine, disk in house.disks:
        answer = house.answer(machine, disk)
        with house.without(machine, disk):
            lost = in_thread(house.lost, in_hand)
        print(f"{machine}, {disk} disk, kit {bool(in_hand)}: {answer!r}, lost {lost}")  # noqa: T201
        said = dict.fromkeys(house.notes, NOTHING) | understood(answer)
        assert said == lost, f"the {disk} disk of {machine}"
        table[machine, disk] = lost
    return table


def test_one_pc_with_one_disk(house: House) -> None:
    """The step offers no place at hand, and stays open. Even a kit saves nothing."""
    house.add_pc(NODE, "127.0.0.1")
    house.start()
    expect(steps.step(house.page, "Set up a backup")).not_to_contain_text("Done")
    visit(house.page, "backups")
    with house.page.expect_download() as download:
        press(house.page, "Download recovery kit")
        approve(house.page)
    table = kill_each_disk(house, download.value.path())
    assert {HOME: ALL, "on-muster": ALL} == table[NODE, SYSTEM]


def test_one_pc_with_a_usb_disk(house: House) -> None:
    house.add_pc(NODE, "127.0.0.1", has_usb_disk=True)
    house.start()
    press(steps.step(house.page, "Set up a backup"), "Set up")
    press(house.page.get_by_role("dialog"), "Back up to the disk")
    house.approve_set_up()
    assert {HOME: ALL, "on-muster": NOTHING} == kill_each_disk(house)[NODE, SYSTEM]

    table = kill_each_disk(house, house.download_kit())
    assert {HOME: CHANGES, "on-muster": NOTHING} == table[NODE, SYSTEM]
    assert {HOME: NOTHING, "on-muster": CHANGES} == table[NODE, DATA]


def test_two_pcs(house: House) -> None:
    house.add_pc(NODE, "127.0.0.1")
    house.add_pc("pc", "127.0.0.2")
    house.start()
    press(steps.step(house.page, "Set up a backup"), "Set up")
    press(house.page.get_by_role("dialog"), "Choose a PC")
    press(house.page, "Use a machine")
    assert "pc" == house.page.get_by_role("dialog").get_by_label("Machine").input_value()
    press(house.page.get_by_role("dialog"), "Continue")
    house.approve_set_up()
    assert {HOME: ALL, "on-muster": ALL, "on-pc": NOTHING} == kill_each_disk(house)[NODE, SYSTEM]

    table = kill_each_disk(house, house.download_kit())
    assert {HOME: CHANGES, "on-muster": CHANGES, "on-pc": NOTHING} == table[NODE, SYSTEM]
    assert {HOME: NOTHING, "on-muster": NOTHING, "on-pc": CHANGES} == table["pc", SYSTEM]
