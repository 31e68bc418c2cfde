"""A PC in the waiting system over HTTP, on both databases."""

import io
import tarfile
from collections.abc import Callable
from datetime import UTC, datetime
from typing import Any

import pytest

from fleet.home.settings import Settings
from fleet.machines.firmware_setup import BOOT_MENU_FAILED
from fleet.machines.installation import assets, kernel_options
from fleet.machines.records import Machine
from fleet.machines.registry import installs, machines, variables
from fleet.machines.registry.database import Registry
from fleet.machines.registry.waiting import is_waiting
from tests.integration.netboot.test_boot_routes import approve, ask, kinds, report
from tests.support.boot import Pc, cpio_files, make_assets

NAME, MAC, SERIAL = "pc-123456", "52:54:00:12:34:56", "WD-WCAV5000"


@pytest.fixture
def api(serve_api: Callable[..., Any], registry: Registry, settings: Settings) -> Any:
    make_assets(settings)
    return serve_api(registry, settings)


@pytest.fixture
def wait(api: Any, settings: Settings) -> Callable[..., tuple[list[str], str]]:
    """Ask once; returns the words for the script, and the screen."""
    manifest = assets.live_manifest(settings)
    assert manifest is not None

    def once(serial_of_disk: str = SERIAL, kernel: str = "", **facts: Any) -> tuple[list[str], str]:
        disk = {"name": "sda", "serial": serial_of_disk, "size_bytes": 250 * 10**9}
        body = {"firmware": "bios", "architecture": "x86_64", "uuid": Pc().uuid, "disks": [disk]}
        query = {"mac": MAC, "kernel": kernel or manifest.kernel_version}
        answer = api.http.post("/boot/waiting", params=query, json=body | facts)
        assert 200 == answer.status_code, answer.text
        words, _, screen = answer.text.partition("\n")
        return words.split(), screen

    return once


def machine(api: Any) -> Machine:
    with api.registry.read() as session:
        (found,) = machines.listing(session)
    return found


def serials(api: Any) -> list[str | None]:
    with api.registry.read() as session:
        found = installs.inspection_of(session, NAME)
    return [disk.serial for disk in found.disks] if found else []


def test_a_pc_waits_until_it_is_approved_and_installs_once(api: Any, wait: Any) -> None:
    for _ in range(3):
        words, screen = wait()
        assert ["wait"] == words
    assert f"This PC is {NAME}." in screen
    assert (["discovered", "waiting"], [SERIAL]) == (kinds(api, NAME), serials(api))
    assert is_waiting(machine(api), datetime.now(UTC))

    assert 200 == approve(api).status_code
    (action, token), _ = wait()
    assert ("install", "installing") == (action, machine(api).state)
    assert not is_waiting(machine(api), datetime.now(UTC))
    seed = api.http.get(f"/boot/seed/{token}?format=tar")
    with tarfile.open(fileobj=io.BytesIO(seed.content)) as archive:
        files = {each.name: archive.extractfile(each).read().decode("latin-1") for each in archive}
    assert f"WANTED={SERIAL}" in files["muster/choose_disk.sh"]
    assert "log_host=" in files["muster/arguments"]
    bearer = files["muster/wgetrc"].split("Bearer ")[1].split()[0]
    assert 200 == report(api, bearer, "started").status_code
    assert 403 == api.http.get(f"/boot/seed/{token}?format=tar").status_code

    words, screen = wait()  # after a power cut
    assert ["wait"] == words
    assert "did not finish" in screen


def test_the_grant_of_one_pc_is_not_for_another_with_its_identity(api: Any, wait: Any) -> None:
    wait(serial="FIRST")
    approve(api)
    assert ["wait"] == wait(serial="SECOND")[0]
    assert "grant-revoked" in kinds(api, NAME)


def test_a_report_does_not_change_the_disks_of_an_approved_pc(api: Any, wait: Any) -> None:
    wait("FIRST")
    wait()
    assert [SERIAL] == serials(api)
    approve(api)
    wait("FORGED")
    assert [SERIAL] == serials(api)


def test_a_pc_keeps_its_name_if_its_boot_loader_swaps_the_uuids_bytes(api: Any, wait: Any) -> None:
    ask(api)
    uuid = Pc().uuid
    wait(uuid=uuid[6:8] + uuid[4:6] + uuid[2:4] + "ab" + uuid[8:], serial=machine(api).serial)
    assert (NAME, [SERIAL]) == (machine(api).name, serials(api))


def test_an_old_stick_does_not_use_up_the_approval(api: Any, wait: Any) -> None:
    wait()
    approve(api)
    for _ in range(2):
        words, screen = wait(kernel="6.1.0+old")
        assert ["wait"] == words
    assert "The stick is too old" in screen
    assert 1 == kinds(api, NAME).count("boot-refused")
    assert "install" == wait()[0][0]


def test_an_inspection_ends_with_the_next_report(api: Any, wait: Any) -> None:
    wait()
    assert api.http.post(f"/api/v1/machines/{NAME}/inspect", headers=api.as_operator).is_success
    assert ["restart"] == wait("NEW")[0]
    assert ["NEW"] == serials(api)
    assert "installer-inspected" in kinds(api, NAME)
    assert ["wait"] == wait("NEW")[0]


def test_the_waiting_system_cannot_answer_the_installers_questions(api: Any) -> None:
    files = cpio_files(api.http.get("/boot/waiting.cpio").content)
    assert any(name.endswith("S05muster") for name in files)
    assert not any("preseed" in name or "wipe" in name for name in files)


def begin(api: Any, wait: Any) -> str:
    """Approve the PC and fetch its seed; returns the token for its reports."""
    wait()
    approve(api)
    seed = api.http.get(f"/boot/seed/{wait()[0][1]}?format=tar")
    return seed.content.split(b"Authorization: Bearer ")[1].split()[0].decode()


def warnings(api: Any) -> str:
    (pc,) = api.http.get("/api/v1/new-pcs", headers=api.as_operator).json()
    return " ".join(pc["status"]["warnings"]["en"])


def fits(screen: str) -> bool:
    lines = screen.splitlines()
    return screen.isascii() and len(lines) <= 20 and max(map(len, lines)) < 80


def test_the_screen_has_the_checklist_and_the_pages_warnings(api: Any, wait: Any) -> None:
    _, screen = wait(clock=1230768000)
    assert "Restore on AC power loss" in screen
    assert "CMOS battery" in screen
    assert "CMOS battery" in warnings(api)
    assert fits(screen)
    assert "CMOS" not in wait(clock=int(datetime.now(UTC).timestamp()))[1]
    assert "" == warnings(api)


def test_after_an_abort_the_screen_keeps_its_cause(api: Any, wait: Any) -> None:
    report(api, begin(api, wait), "aborted", "no disk at all; " * 40)
    _, screen = wait(clock=0, remapped_nvme=1)
    assert "Its last installation failed: no disk at all" in screen
    assert "Intel RST" in screen
    assert fits(screen)


def test_the_owner_hears_of_a_missing_boot_entry(api: Any, wait: Any) -> None:
    report(api, begin(api, wait), "finished", BOOT_MENU_FAILED)
    assert "leave Muster's stick in" in warnings(api)


def test_kernel_options_reach_each_network_boot_and_the_seed(api: Any) -> None:
    ask(api)
    with api.registry.write() as session:
        variables.remember(session, NAME, kernel_options.VARIABLE, ["pcie_aspm=off"])
    assert " pcie_aspm=off ---" in api.http.get(f"/boot/grub?{Pc().grub('none')}").text
    assert " pcie_aspm=off ---" in ask(api)
    approve(api)
    script = ask(api)
    assert " pcie_aspm=off ---" in script
    seed = api.http.get(f"/boot/seed/{script.split('/boot/seed/')[1].split()[0]}")
    assert b'$GRUB_CMDLINE_LINUX pcie_aspm=off"' in seed.content
