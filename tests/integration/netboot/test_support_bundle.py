"""`doctor --bundle` on a fleet with planted values. The PC is an sshd with scripted programs."""

import getpass
import json
import re
from collections.abc import Iterator
from contextlib import closing
from datetime import UTC, datetime
from pathlib import Path

import pytest
from sqlalchemy import update
from typer.testing import CliRunner

from cli.main import app
from fleet.cluster.jobs import names as job_names
from fleet.home.settings import Settings
from fleet.machines.hardware import read_hardware
from fleet.machines.records import GrantKind
from fleet.machines.registry import events, grants, machines
from fleet.machines.registry.database import open_registry
from fleet.machines.registry.tables import MachineRow
from netboot.boot import log_files
from standalone.base.errors import UnknownMachine
from tests.conftest import free_port
from tests.integration.agent_app.tools.test_agent_ssh import keygen, pin, sshd
from tests.support.sample_fleet import add_new_pc

# «This» must not be in a bundle, in any notation, and ⟦this⟧ must.
HARDWARE = """{"product": "⟦OptiPlex 7010⟧", "serial": "«7XK2P4J»", "bios_version": "⟦2.14.0.1⟧",
"nics": [{"mac": "«00:23:24:51:67:89»", "driver": "⟦e1000e⟧"}], "gpus": [{"pci_id": "⟦10de:1eb8⟧"}],
"disks": [{"model": "⟦ST500DM002-1BD142⟧", "serial": "«Z3T9QW1A»", "size_bytes": ⟦500107862016⟧,
"partitions": [{"label": "«Omas Fotos»"}]}]}"""
KERNEL = """⟦Linux version 6.12.43+deb13-amd64⟧ root=UUID=«3f1c9a52-77de-4b1e-9c0a-5d2e8b41f6a7»
Command line: BOOTIF=01-«00-23-24-51-67-89» url=http://«bootsrv»/boot/seed/«k3jd8sk2-md9s_j4hd7»
⟦pci 0000:00:19.0: [8086:1502] type 00 class 0x020000⟧
⟦usb usb1: SerialNumber: 0000:00:14.0⟧
⟦usb 1-2: New USB device found, idVendor=0bda, idProduct=8153⟧
usb 1-2: SerialNumber: «QRSTUVWX»
⟦r8152 1-2:1.0 enx⟧«a0cec8d41f27»: renamed from eth1, «A0:CE:C8:D4:1F:27», «a0 ce c8 d4 1f 27»
wlx«001122785634»: peers «b827.eb4c.19d2» «3C-97-0E-AB-12-F4» «f4%3A4d%3A30%3A6b%3A01%3Ac9»
duplicate address fe80::«223:24ff:fe51:6789»: «2a02:8109:9c40»::17 ::ffff:«192.168.178.44».
clock «002324.fffe.516789» «02:23:24:ff:fe:51:67:89» «0223:24ff:fe51:6789» «002324516789»
ata2.00: SN:      «S2R6NX0H»
⟦ata1.00: cmd 60/08:00:10:2a:00/00:00:00:00:00/40 tag 0⟧
⟦iwlwifi: loaded firmware version 18.168.6.1⟧ ⟦rtl_nic/rtl8168e-3.fw⟧
nvme0: nqn.2014.08.org.nvmexpress:144d144d«S4EWNF0M71» eui.«0025385b91b0a7c3»
BTRFS: device label «Steuer2019» devid 1
[UFW BLOCK] IN=eth0 OUT= SRC=«203.0.113.9» «gastnetz»
audit: type=1400 name="/srv/«tagebuch»"
⟦Out of memory: Killed process 812⟧ («photoprizm»)
[    812]  1000   812  5021  311  81920  0  0 «torrentd»
⟦RIP: 0010:e1000_clean+0x1a/0x2b0 RAX: ffff888100a3c000⟧
sda «WD-WCC4E7KL» of «gudrun»"""
SMART = """Device Model:     ⟦WDC WD20EFRX-68EUZN0⟧
Serial Number:    «WD-WCC4E7KL»
LU WWN Device Id: 5 0014ee «2b5c81d3f»
Namespace 1 IEEE EUI-64: 002538 «71b1c4e9a2»
⟦197 Current_Pending_Sector  0x0032   200   200   000    Old_age   Always       -       8⟧"""
BOOT = """⟦BootOrder: 0001,001A⟧
⟦Boot0001* debian⟧\tHD(1,GPT,«9b7e44d0-1c2f-4a6b-8e35-c07d19fa2b68»,0x800)/File(\\⟦shimx64.efi⟧)
      dp: 03 0b 25 00 «18 66 79 20 45 31» 00 00
⟦Boot001A* UEFI PXEv4⟧ (MAC:«186679204531»)\t⟦Pci(0x19,0x0)/MAC(⟧«186679204531»,0)«5a0033005400»
Boot0003* UEFI SSD «MP27C8841»\tNVMe(0x1,«3A-11-27-02-30-7C-0F-B1»)«W.K.7.7.Q.2»"""
INSTALLER = """netcfg[411]: DHCP domain name is "«wiesengrund»", DHCP hostname: "«opas-kiste»"
in-target: ⟦Setting up grub-pc (2.12-9)⟧ from ⟦http://www.debian.org/debian⟧ «nas.fritz.box»
grub-installer: /dev/disk/by-id/⟦ata-KINGSTON_SA400S37⟧_«50026B77K2»-part1 wwn-0x«5000c500a1b2c3d4»
in-target: ⟦Unpacking alsa (1.2.5.1-2)⟧ («192.168.178.44»)
partman: usb-SanDisk_Ultra_«4C53K00123»-0:0 «Z3T9QW1A» «7XK2P4J» «Omas Fotos»
in-target: «kitchen» «dachkammer» «waltraud» «rezepte» «zwiebel.example» «erna@posteo.example»
in-target: «correct horse» «plum-jam-7» «dns-s3cr3t» password=«hunter22»"""
MESSAGE = "⟦could not restart⟧ «kitchen»: «rezepte», «Heimlich» by «ottokar» «correct horse»"
LOG = f"""ERROR {MESSAGE}
  File "/home/«ottokar»/⟦site-packages/anyio/_backends/_asyncio.py", line 7, in run⟧
⟦KeyError⟧: '«kitchen»'"""
PLANTED = f"{HARDWARE}{KERNEL}{SMART}{BOOT}{INSTALLER}{LOG}"


def plain(text: str) -> str:
    return re.sub("[«»⟦⟧]", "", text)


def write(file: Path, text: str) -> None:
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(plain(text))
    file.chmod(0o700)


def change(settings: Settings, **columns: object) -> None:
    with closing(open_registry(settings.registry_url)) as registry, registry.write() as session:
        session.execute(update(MachineRow).filter_by(name="kitchen").values(**columns))
        pin(settings, machines.get(session, "kitchen"))


@pytest.fixture(autouse=True)
def _fleet(settings: Settings, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("MUSTER_HOME", str(settings.home))
    monkeypatch.setenv("MUSTER_API_PORT", str(settings.api_port))
    monkeypatch.setenv("MUSTER_DOMAIN", "zwiebel.example")
    monkeypatch.setenv("MUSTER_DNS_TOKEN", "dns-s3cr3t")
    write(settings.secrets_file, "wifi: correct horse")
    write(settings.home / "jobs/secrets/rezepte.json", '{"texts": ["plum-jam-7"]}')
    write(settings.logs_dir / "api.log", LOG)
    job_names.remember(settings.home, "rezepte")
    now, hardware = datetime.now(UTC), read_hardware(json.loads(plain(HARDWARE)))
    with closing(open_registry(settings.registry_url)) as registry, registry.write() as session:
        add_new_pc(session, "optiplex", address="192.168.178.44")
        add_new_pc(session, "dachkammer", hardware, variables={"common_users": {"waltraud": {}}})
        pc = machines.rename(session, "dachkammer", "kitchen", now=now)
        events.record(session, at=now, kind="failed", message=plain(MESSAGE), machine_id=pc.id)
        grant = grants.grant(session, pc, GrantKind.INSPECT, None, now=now, life=60, by="ottokar")
    write(log_files.log_path(settings, grant), INSTALLER)


@pytest.fixture
def _pc(settings: Settings, tmp_path: Path) -> Iterator[None]:
    for name, script in {
        "journalctl": f"cat <<'END'\n{KERNEL}\nEND",
        "efibootmgr": f"cat <<'END'\n{BOOT}\nEND",
        "smartctl": f"[ $1 = --scan ] && echo /dev/sda || cat <<'END'\n{SMART}\nEND",
        "getent": "echo gudrun:x:1000",
        "sudo": 'shift; exec "$@"',
    }.items():
        write(tmp_path / "bin" / name, f"#!/bin/sh\n{script}\n")
    settings.ssh_key_file.parent.mkdir()
    command = f'command="PATH={tmp_path}/bin:$PATH; eval \\"$SSH_ORIGINAL_COMMAND\\""'
    port = free_port()
    with sshd(tmp_path / "sshd", f"{command} {keygen(settings.ssh_key_file)}", port) as key:
        login = {"ansible_port": port, "ansible_user": getpass.getuser()}
        variables = login | {"common_users": {"waltraud": {}}}
        change(
            settings, state="ready", address="127.0.0.1", ssh_host_keys=[key], variables=variables
        )
        yield


def bundle(*arguments: str) -> str:
    """The file that the command writes, checked for all planted values."""
    words = ["doctor", "--bundle", "--json", *arguments]
    result = CliRunner().invoke(app, words, catch_exceptions=False)
    text = Path(json.loads(result.stdout)["file"]).read_text()
    forms = (r"\W?".join(re.findall(r"\w", each)) for each in re.findall("«(.*?)»", PLANTED))
    assert [] == re.findall("|".join(forms), text, re.IGNORECASE)
    return text


@pytest.mark.usefixtures("_pc")
def test_nothing_planted_remains_and_the_diagnosis_does() -> None:
    text = bundle("kitchen")
    assert [] == [each for each in re.findall("⟦(.*?)⟧", PLANTED) if each not in text]
    assert re.search(r"enx(<mac-\d+>): renamed from eth1, \1, \1", text)
    assert re.search(r"(?s)network: mac=(<mac-\d+>).*BOOTIF=\1", text)
    assert re.search(r"(?s)## PC\s+(<machine-\d+>).*(?!\1)<machine-\d+> is called \1", text)


def test_an_unreachable_pc_keeps_its_records(settings: Settings) -> None:
    variables = {"ansible_port": free_port(), "common_users": {"waltraud": {}}}
    keys = [keygen(settings.home / "host")]
    change(settings, state="ready", address="127.0.0.1", ssh_host_keys=keys, variables=variables)
    text = bundle("kitchen")
    assert re.search(r"pstore\s+Missing: .*refused", text)
    assert "Setting up grub-pc" in text


@pytest.mark.parametrize(
    ("name", "content", "expected"),
    [
        ("registry.db", "garbage" * 999, r"(?s)about machines\s+Missing: .*KeyError"),
        ("settings.json", "{", "OptiPlex"),
        ("agent/keys.json", "{", r"Names to replace\s+Missing: "),
        ("secrets.yaml", 'wifi: "correct horse', "OptiPlex"),
        ("jobs/secrets/rezepte.json", '{"texts": ["plum-jam-7', "OptiPlex"),
    ],
    ids=lambda value: value[:12],
)
def test_a_damaged_home(settings: Settings, name: str, content: str, expected: str) -> None:
    write(settings.home / name, content)
    text = bundle("kitchen")
    assert re.search(expected, text)
    assert f"damaged: {name[:12]}" in text


def test_invalid_settings(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("MUSTER_API_PORT", "ottokar")
    assert "Missing: MUSTER_API_PORT" in bundle()


def test_a_missing_home_is_not_created(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("MUSTER_HOME", str(tmp_path / "new"))
    assert "Missing: The home has no registry." in bundle()
    assert not (tmp_path / "new").exists()


def test_an_unknown_mac_gets_a_bundle_and_a_mistyped_name_an_error() -> None:
    assert "No machine has this MAC" in bundle("3c:97:0e:ab:12:f4")
    with pytest.raises(UnknownMachine):
        bundle("kitchn")
