"""A first PC from its first boot on. Its owner has a screen, an Enter key and a browser.

The tests run in this order. The stick's own tests show the installation before that boot.
"""

import json
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import pytest
from playwright.sync_api import Page

from fleet.home.pki.authority import read_facts
from fleet.home.settings import Settings
from fleet.machines.data_disk import MOUNT
from lab.addresses import lab_subnet
from standalone.first_boot.setup import BOOT_FILES
from tests.support import first_steps_page as steps
from tests.support.console import fingerprint_on
from tests.support.control_node import NAME, laboratory
from tests.support.fake_usb_disk import SERIAL, FakeUsbDisk, fake_usb_disk
from tests.support.first_pc import SECONDS, FirstPc, as_installed, boot_server
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(2 * 3600)]
_NO_INTERNET = "etc/apt/apt.conf.d/99offline"
_LIVE_BOOT_FILES = "/var/lib/muster/assets/live/manifest.json"
# It makes up its data once, so only a restore can bring the same back.
_NOTES = """\
services:
  web:
    image: busybox
    ports: ["8081:8080"]
    volumes: [data:/seeded]
    command:
      - sh
      - -ec
      - |
        cd /seeded; [ -s index.html ] || cat /proc/sys/kernel/random/uuid >index.html
        exec httpd -f -p 8080
volumes:
  data:
"""


@dataclass
class Home:
    """What the owner has, and learns on the way."""

    settings: Settings
    disk: FakeUsbDisk
    pc: FirstPc
    kit: Path | None = None
    note: str = ""
    fingerprint: str = ""


@pytest.fixture(scope="module")
def home(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Home]:
    folder = tmp_path_factory.mktemp("first-pc")
    with (
        fake_usb_disk(folder / "usb.img") as disk,
        laboratory(folder, "10.214.19.0/24") as settings,
    ):
        boot_server(settings)
        yield Home(settings, disk, as_installed(settings, NAME))


def note_on(pc: FirstPc, name: str = "") -> str:
    ask = f"curl -fs http://{pc.node.address}:8081/{name} || :"
    return wait_for("the application", lambda: pc.shell(ask), SECONDS)


def test_the_first_boot_says_what_it_waits_for(home: Home) -> None:
    pc = home.pc
    (pc.node.root / _NO_INTERNET).write_text('Acquire::http::Proxy "http://127.0.0.1:9";\n')
    pc.shell("ip route delete default; systemctl start muster-setup")
    pc.shows("Waiting for the network")
    pc.shell(f"ip route add default via {lab_subnet(home.settings).gateway}")
    pc.shows("Waiting for the Internet")
    (pc.node.root / _NO_INTERNET).unlink()
    pc.shows(">> Install Python's packages")


def test_it_goes_on_after_a_power_cut_in_the_middle_of_dpkg(home: Home) -> None:
    pc = home.pc
    pc.shows(">> Install and start Muster")
    log = pc.node.root / "var/log/dpkg.log"
    wait_for("PostgreSQL", lambda: "half-installed postgresql-17" in log.read_text(), SECONDS)
    pc.cut_power()
    pc.switch_on()
    pc.shows("Muster is ready")
    assert "" == pc.shell("dpkg --audit; systemctl --failed --quiet list-units 'muster*'")
    assert "disabled" == pc.shell("systemctl is-enabled muster-setup || :")


def test_it_is_a_ready_machine_that_gives_out_no_addresses(home: Home) -> None:
    pc = home.pc
    assert [(NAME, "ready")] == [(each["name"], each["state"]) for each in pc.node.machines()]
    (served,) = pc.shell("grep ^dhcp-range /run/muster-dnsmasq/dnsmasq.conf").splitlines()
    assert ",proxy," in served
    assert "passwordauthentication no" in pc.shell("sshd -T")  # not in the careful mode
    pc.shell(f"test -e {_LIVE_BOOT_FILES} -a ! -e {BOOT_FILES}")


def test_the_screens_link_signs_in_once_and_is_in_no_log(home: Home) -> None:
    pc, node = home.pc, home.pc.node
    page = pc.shows(f"Muster is ready: https://{node.address}/agent/")
    home.fingerprint = fingerprint_on(page)
    ca_file = node.root / "var/lib/muster/ca/browser-ca.crt"
    assert read_facts(ca_file).fingerprint == home.fingerprint
    address, _, token = pc.link().partition("#sign-in=")
    assert f"https://{node.address}/agent/" == address
    uses = [node.agent("POST", "/session", None, {"token": token}).status for _ in range(2)]
    assert [201, 403] == uses
    logs = pc.shell("journalctl --all; cat /var/log/muster-install.log /var/log/muster/*.log")
    assert "A sign-in link was shown on the console." in logs
    assert token not in logs
    assert "#sign-in=" not in logs


def test_the_link_leads_to_an_application_with_a_backup(home: Home) -> None:
    def work(page: Page) -> None:
        steps.set_time_zone(page)
        steps.make_cluster(page)
        steps.use_disk(page, SERIAL)
        steps.back_up_to_the_disk(page)
        home.kit = steps.download_kit(page, home.settings.home.parent)
        steps.deploy_application(page, _NOTES, "notes")
        home.pc.shell("muster job publish notes --yes")
        home.note = note_on(home.pc)
        steps.back_up_now(page)

    home.pc.node.allow_sandbox()
    home.disk.plug_into(home.pc.node)
    home.pc.on_page(work)
    assert json.loads(home.pc.shell("muster volume list notes --json"))


def test_the_kit_and_the_disk_bring_it_back_on_another_pc(home: Home) -> None:
    home.pc.shell(f"cd {MOUNT}/volumes; echo newer >$(dirname $(find -name index.html))/later")
    home.pc.cut_power()
    home.pc = pc = as_installed(home.settings, "spare")
    pc.shell("systemctl start muster-setup")
    assert home.fingerprint != fingerprint_on(pc.shows("Muster is ready"))
    pc.node.allow_sandbox()
    home.disk.plug_into(pc.node)

    def restore(page: Page) -> None:
        steps.start_restore(page, home.kit)
        pc.shows("Muster is being restored")
        steps.wait_for_restore(page)

    pc.on_page(restore)
    assert home.fingerprint == fingerprint_on(pc.shows("Muster is ready"))
    pc.on_page(steps.expect_restored)
    assert home.note == note_on(pc)
    assert "newer" == note_on(pc, "later")  # the disk is ahead of its backup
    report = pc.shell("journalctl --unit muster-restore --output cat")
    assert "The volume notes was already in" in report
    assert "the volume notes in" not in report
    pc.shell(f"test -e {_LIVE_BOOT_FILES}")
    pc.on_page(steps.back_up_now)
