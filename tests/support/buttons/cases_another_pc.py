"""A further PC, which stays out of the cluster."""

import json
import re
import shlex
import tempfile
import uuid
from ipaddress import ip_address
from pathlib import Path

from playwright.sync_api import expect

from fleet.machines.data_disk import MOUNT
from fleet.machines.groups import NO_CLUSTER
from tests.support.buttons.cases import case
from tests.support.buttons.cases_machines import new_key
from tests.support.buttons.own_packages import offer_package
from tests.support.buttons.owner import RUN_SECONDS, Owner
from tests.support.disks import FakeDisks, ata
from tests.support.fake_usb_disk import SERIAL, fake_usb_disk
from tests.support.mission_control import needs_you, press, row
from tests.support.waiting import wait_for

PC = "lab-9"
VIEW = f"machines/{PC}"
# A microphone that hisses at a card's pace, and a speaker that writes all but silence to a file.
_FAKE_CARD = """cat >/etc/asound.conf <<'END'
pcm.!default {
    type asym
    capture.pcm { type file; slave.pcm null; file "/dev/null"; infile "/run/microphone" }
    playback.pcm { type file; slave.pcm null; file "|sh /etc/speaker" }
}
END
echo 'tr -cd "[:print:]" >>/run/speaker' >/etc/speaker
mkfifo -m 666 /run/microphone; install -m 666 /dev/null /run/speaker
systemd-run --unit=hiss --property=Restart=always --property=StartLimitIntervalSec=0 python3 -c '
import os, time
with open("/run/microphone", "wb", buffering=0) as air:
    while True:
        air.write(bytes(x if i % 2 == 0 else x % 8 for i, x in enumerate(os.urandom(3200))))
        time.sleep(0.1)'"""
_CALL_HOME = """import sys, urllib.request as web
headers = {"Authorization": f"Bearer {sys.argv[2]}", "Content-Type": "application/json"}
request = web.Request(f"{sys.argv[1]}/api/v1/call-home", sys.argv[3].encode(), headers)
try:
    web.build_opener(web.ProxyHandler({})).open(request)
except web.HTTPError as error:
    print(error.code)"""


def status(owner: Owner) -> str:
    return owner.get(VIEW)["health"]["status"]


def started_at(owner: Owner, machine: str) -> str:
    return owner.sh(machine, "systemctl show --value --property UserspaceTimestamp")


def line_for(owner: Owner, name: str) -> str:
    """Add a name, and return the line that enrols its machine."""
    owner.visit("add-pc")
    owner.page.get_by_label("Its name").fill(name)
    with owner.pressing("renew_token", path="api/enrolment-lines/"), owner.pressing("add_machine"):
        press(owner.page, "Get the line")
    return owner.page.locator(".copyable code", has_text="MUSTER_TOKEN").inner_text()


@case("add_machine", "renew_token", uses=[PC])
def its_line_enrols_a_pc(owner: Owner) -> None:
    page = owner.page
    owner.laptop.muster("lab", "boot", PC)
    line = line_for(owner, PC)
    owner.laptop.muster("machine", "label", PC, NO_CLUSTER)
    owner.laptop.shell(f"sh -c {shlex.quote(line)}", PC)
    owner.verify("renew_token", lambda: owner.get(VIEW)["address"])
    wait_for(PC, lambda: owner.get(VIEW)["state"] in {"ready", "failed"}, RUN_SECONDS)
    assert "ready" == owner.get(VIEW)["state"], owner.get(VIEW)["reason"]
    is_watched = "systemctl is-active muster-health.socket"
    owner.verify("add_machine", lambda: owner.sh(PC, is_watched) == "active")
    owner.visit("machines")
    expect(row(page, PC)).to_contain_text("Online")


@case("set_timezone", "update_machine", "flow_provision_machine", uses=[PC])
def upkeep(owner: Owner) -> None:
    offer_package(owner.laptop, PC, "own-tool")
    owner.laptop.shell("apt-get install own-tool=1", PC)
    offer_package(owner.laptop, PC, "own-tool", version=2)
    owner.operate("update_machine", VIEW)
    version = "dpkg-query --show --showformat '${Version}' own-tool"
    owner.verify("update_machine", lambda: owner.sh(PC, version) == "2")

    owner.operate("set_timezone", VIEW, zone="tokyo")
    owner.verify("set_timezone", lambda: owner.sh(PC, "date +%Z") == "JST")
    owner.laptop.shell("ln -sf /usr/share/zoneinfo/UTC /etc/localtime", PC)
    owner.visit(f"{VIEW}/hardware")
    with owner.pressing("flow_provision_machine"):
        press(owner.page.locator("main"), "Configure")
    owner.verify("flow_provision_machine", lambda: owner.sh(PC, "date +%Z") == "JST")


@case("use_disk", "release_disk", uses=[PC])
def a_data_disk(owner: Owner) -> None:
    def source() -> str:
        return owner.sh(PC, f"findmnt --noheadings --output SOURCE {MOUNT}")

    with tempfile.TemporaryDirectory() as folder, fake_usb_disk(Path(folder) / "usb.img") as disk:
        owner.laptop.shell(disk.plugging(), PC)
        try:
            owner.visit(f"{VIEW}/disks")
            with owner.pressing("use_disk"):
                press(row(owner.page, SERIAL), "Use for data")
                owner.fill()
            owner.verify("use_disk", lambda: source() == disk.device)
            owner.operate("release_disk", VIEW)
            owner.verify("release_disk", lambda: not source())
            assert "" == owner.sh(PC, f"grep {MOUNT} /etc/fstab")
        finally:
            owner.sh(PC, f"umount {MOUNT}; rm /usr/local/bin/lsblk {disk.device}")


@case("forget_disk", uses=[PC])
def a_removed_disk(owner: Owner) -> None:
    def known() -> set[str]:
        owner.sh(PC, "systemctl start muster-disks")
        return {each["serial"] for each in owner.get(VIEW)["health"]["readings"]["smart"] or ()}

    disks = FakeDisks.on_machine(lambda *words: owner.laptop.shell(shlex.join(words), PC))
    for name in "sda", "sdb":
        disks.attach(name, f"WD-{name}", ata())
    wait_for("both disks", lambda: known() == {"WD-sda", "WD-sdb"}, 300)
    disks.detach("sdb")
    owner.sh(PC, "systemctl start muster-disks")
    owner.visit(VIEW)
    forget = owner.page.locator("main").get_by_role("button", name="Forget disk")
    forget.wait_for()
    with owner.pressing("forget_disk"):
        forget.click()
    owner.verify("forget_disk", lambda: known() == {"WD-sda"})
    expect(forget).to_have_count(0)


@case("add_room", "test_room", "set_room", "mute_room", "unmute_room", "remove_room", uses=[PC])
def a_room(owner: Owner) -> None:
    main = owner.page.locator("main")

    def records() -> bool:
        return bool(owner.sh(PC, "pgrep -x arecord"))

    owner.laptop.shell(_FAKE_CARD, PC)
    owner.visit("rooms")
    with owner.pressing("add_room"):
        press(main, "Add a room")
        owner.fill(room="Küche", machine=PC)
    owner.verify("add_room", records)
    expect(main).to_contain_text("Listens for the wake word")

    owner.laptop.shell(": >/run/speaker", PC)
    with owner.pressing("test_room"):
        press(main, "Test the sound")
    owner.verify("test_room", lambda: owner.sh(PC, "find /run/speaker -size +1"))
    with owner.pressing("set_room"):
        press(main, "Change")
        owner.fill(quiet="21:00-06:00")
    owner.verify("set_room", lambda: owner.get("rooms")[0]["quiet_hours"][0].startswith("21:00"))

    wait_for("the microphone", records)
    for tool, button, listens in (
        ("mute_room", "Mute", False),
        ("unmute_room", "Listen again", True),
        ("remove_room", "Remove", False),
    ):
        with owner.pressing(tool):
            press(main, button)
        owner.verify(tool, lambda listens=listens: records() == listens)
    owner.sh(PC, "systemctl stop hiss")


@case("power_off", "wake_machine", "plan_downtime", uses=[PC])
def power(owner: Owner) -> None:
    page = owner.page
    owner.operate("power_off", VIEW)
    owner.verify("power_off", lambda: PC not in owner.laptop.running())
    with owner.pressing("wake_machine"):
        press(page.get_by_role("group", name="Power"), "Wake")
    owner.verify("wake_machine", lambda: PC in owner.laptop.running())
    wait_for("its return", lambda: status(owner) == "online")

    owner.laptop.muster("lab", "stop", PC)
    outage = owner.needs_you(needs_you(page, f"{PC}: offline"))
    with owner.pressing("plan_downtime"):
        press(outage, "Off on purpose")
    expect(outage).to_have_count(0)
    owner.verify("plan_downtime", lambda: status(owner) == "off")
    owner.laptop.muster("lab", "boot", PC)
    wait_for("its return", lambda: status(owner) == "online", 300)


@case("set_address", uses=[PC])
def a_new_address(owner: Owner) -> None:
    main, old = owner.page.locator("main"), owner.get(VIEW)["address"]
    taken = {each["address"] for each in owner.get("fleet")}
    new = next(x for x in (str(ip_address(old) + step) for step in (1, -1, 2)) if x not in taken)
    card = owner.sh(PC, f"ip -o address show to {old}").split()[1]
    owner.laptop.shell(f"ip address add {new}/24 dev {card}", PC)
    owner.visit(f"{VIEW}/hardware")
    with owner.pressing("set_address"):
        press(main, "Change address")
        owner.fill(address=new)
    owner.verify("set_address", lambda: owner.sh(PC, f"ss -Htn src {new}:22"))


@case("remove_machine")
def a_retired_name_has_no_token(owner: Owner) -> None:
    line = line_for(owner, "spare")
    [token] = re.findall(r"MUSTER_TOKEN='?([^' ]+)", line)
    [api] = {*re.findall(r"http://[\d.:]+", line)}

    owner.visit("machines/spare")
    with owner.pressing("remove_machine"):
        press(owner.page.locator("main"), "Retire machine")
    expect(owner.page.get_by_role("heading", level=1)).to_contain_text("Machines")
    report = {
        "hostname": "spare",
        "boot_id": str(uuid.uuid4()),
        "ssh_host_keys": [new_key("spare")],
    }
    call = shlex.join(["python3", "-c", _CALL_HOME, api, token, json.dumps(report)])
    owner.verify("remove_machine", lambda: owner.sh(owner.laptop.server, call) in {"401", "403"})
