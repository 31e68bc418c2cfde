"""Booting from the network over HTTP, on both databases: from discovered to installed."""

import re
import shutil
from collections.abc import Callable
from typing import Any

import httpx
import pytest

from fleet.home.settings import Settings
from fleet.machines.installation import assets
from fleet.machines.registry import discovery, events, machines
from fleet.machines.registry.database import Registry
from netboot.boot.rendering import LOCAL_BOOT
from tests.support.boot import (
    PACKAGE,
    Pc,
    as_json,
    boots_own_disk,
    call_home_token,
    cpio_files,
    fetch_token,
    finder_url,
    is_wiping,
    make_assets,
    report_token,
    waits_if_empty,
)
from tests.support.discovery import find_pc

DISK = {"disk": {"by": "serial", "value": "WD-WCAV5000"}, "wipe": True}


@pytest.fixture
def boot_api(serve_api: Callable[..., Any], registry: Registry, settings: Settings) -> Any:
    """The API over an empty registry with small assets, once on each database."""
    make_assets(settings)
    return serve_api(registry, settings)


def ask(api: Any, pc: Pc | None = None) -> str:
    """The boot script that a PC gets; always 200 and plain text."""
    answer = api.http.get(f"/boot/ipxe?{(pc or Pc()).query}")
    assert (200, "text/plain; charset=utf-8") == (
        answer.status_code,
        answer.headers["content-type"],
    )
    return answer.text


def approve(api: Any, name: str = "pc-123456", **body: Any) -> httpx.Response:
    return api.http.post(
        f"/api/v1/machines/{name}/approve", json=DISK | body, headers=api.as_operator
    )


def report(api: Any, token: str, phase: str, message: str = "") -> httpx.Response:
    return api.http.post(
        "/api/v1/installs/report",
        json={"phase": phase, "message": message},
        headers={"Authorization": f"Bearer {token}"},
    )


def kinds(api: Any, name: str) -> list[str]:
    with api.registry.read() as session:
        return [e.kind for e in events.timeline(session, machines.get(session, name).id)]


def test_the_journey_of_a_pc(boot_api: Any) -> None:
    """Discovered, approved, installing, installed, called home: each once, and in the timeline."""
    assert waits_if_empty(ask(boot_api))
    assert 200 == approve(boot_api, name="pc-123456").status_code
    script = ask(boot_api)
    assert is_wiping(script)
    seed = boot_api.http.get(f"/boot/seed/{fetch_token(script)}")
    assert (200, "application/octet-stream") == (seed.status_code, seed.headers["content-type"])
    token = report_token(seed.content)
    for phase in ("started", "disk-chosen", "partitioned", "base-installed", "finished"):
        assert {"phase": phase} == report(boot_api, token, phase, "as it goes").json()
    said = boot_api.report("pc-123456", mac="52:54:00:99:99:99")
    called = boot_api.call_home(call_home_token(seed.content), said)
    assert 202 == called.status_code, called.text
    with boot_api.registry.read() as session:
        # It stays the PC that it was: another card does not change who may be wiped.
        assert "52:54:00:12:34:56" == machines.get(session, "pc-123456").mac
    assert [
        "discovered",
        "approved",
        "grant",
        "grant-claimed",
        "installing",
        "seed-fetched",
        "installer-started",
        "installer-disk-chosen",
        "installer-partitioned",
        "installer-base-installed",
        "installer-finished",
        "installed",
        "call-home",
        "called-home",
    ] == kinds(boot_api, "pc-123456")
    assert boots_own_disk(ask(boot_api))


def test_a_bios_pc_looks_for_the_disk_of_its_last_completed_installation(boot_api: Any) -> None:
    """The program looks for what the installer wrote. nginx may keep both, but no installer."""

    def install(last_phase: str) -> bytes:
        assert 200 == approve(boot_api).status_code
        script = boot_api.http.get(f"/boot/ipxe?{Pc().query}")
        assert "X-Accel-Expires" not in script.headers
        seed = boot_api.http.get(f"/boot/seed/{fetch_token(script.text)}").content
        assert 200 == report(boot_api, report_token(seed), last_phase).status_code
        (octal,) = re.findall(rb"printf '([\\0-7]+)'", cpio_files(seed)["muster/late_command.sh"])
        return bytes(int(byte, 8) for byte in octal.split(b"\\")[1:])

    def finder() -> bytes:
        script = boot_api.http.get(f"/boot/ipxe?{Pc().query}")
        program = boot_api.http.get(httpx.URL(finder_url(script.text)).path)
        for answer in (boot_api.http.get("/boot/start.ipxe"), script, program):
            assert "@1" == answer.headers["X-Accel-Expires"]
        return program.content

    ask(boot_api)
    first = install("finished")
    assert first in finder()
    assert install("aborted") not in finder()
    assert first in finder()
    assert install("finished") in finder()
    assert first not in finder()
    assert LOCAL_BOOT == ask(boot_api, Pc(platform="efi"))


def test_a_script_that_wipes_is_given_once(boot_api: Any) -> None:
    """The second boot of a granted machine, power cut or not, boots its own disk."""
    ask(boot_api)
    approve(boot_api)
    assert [True, False, False] == [is_wiping(ask(boot_api)) for _ in range(3)]


def test_the_grant_waits_until_linux_can_start(boot_api: Any) -> None:
    """A firmware's iPXE may lack what starts Linux: it tries that first, and then gets ours."""

    def boot(linux: str) -> str:
        return boot_api.http.get(f"/boot/ipxe?{Pc().query}&linux={linux}").text

    assert waits_if_empty(boot("untried"))
    assert 200 == approve(boot_api).status_code
    trial = boot("untried")
    assert "imgselect trial && set linux starts || set linux refused" in trial
    assert "/undionly.kpxe || goto local" in boot("refused")
    efi = Pc().query.replace("pcbios", "efi").replace("i386", "x86_64")
    assert "/snponly.efi || " in boot_api.http.get(f"/boot/ipxe?{efi}&linux=refused").text
    assert not any(map(is_wiping, (trial, boot("untried"))))
    assert "grant-claimed" not in kinds(boot_api, "pc-123456")
    assert [True, False] == [is_wiping(boot("starts")) for _ in range(2)]


def test_a_pc_on_which_nothing_starts_linux_ends_at_its_disk(boot_api: Any) -> None:
    """It does not load one iPXE after the other for ever, and the timeline says why."""
    ask(boot_api)
    approve(boot_api)
    given = [boot_api.http.get(f"/boot/ipxe?{Pc().query}&linux=refused").text for _ in range(6)]
    assert [False, False, False, True, True, True] == [text == LOCAL_BOOT for text in given]
    found = kinds(boot_api, "pc-123456")
    assert (3, 1) == (found.count("ipxe-replaced"), found.count("boot-refused"))


@pytest.mark.parametrize(
    "other",
    [
        Pc(mac="52:54:00:12:34:57"),
        Pc(uuid="7f0c2c0e-5a5a-4c1e-9a57-8f3d4c1b2a91"),
        Pc(uuid=""),
        Pc(uuid=discovery.NO_UUID),
    ],
)
def test_mac_or_uuid_alone_is_nobody(boot_api: Any, other: Pc) -> None:
    """A PC that shares one half of a granted identity is another PC, and boots its own disk."""
    ask(boot_api)
    approve(boot_api)
    assert boots_own_disk(ask(boot_api, other))
    assert is_wiping(ask(boot_api))


def test_a_pc_of_another_make_is_not_wiped_in_the_place_of_the_approved_one(boot_api: Any) -> None:
    """One network adapter, carried between boards without a UUID, makes them one identity."""
    ask(boot_api)
    assert 200 == approve(boot_api, disk={"by": "smallest"}).status_code
    other = Pc().query.replace("4XK2J4J", "5YL3K5K")
    assert boots_own_disk(boot_api.http.get(f"/boot/ipxe?{other}").text)
    assert "grant-revoked" in kinds(boot_api, "pc-123456")
    assert boots_own_disk(ask(boot_api))
    assert 200 == approve(boot_api).status_code
    assert is_wiping(ask(boot_api))


def test_a_pc_in_use_is_not_wiped_as_a_new_one(boot_api: Any) -> None:
    """It booted through its second card, or was enrolled by hand. Its own name says what it is.

    Another PC that borrows its USB network adapter is installed.
    """
    nics = [{"name": "eth0", "mac": "52:54:00:00:00:01"}, {"name": "usb0", "mac": Pc().mac}]
    hardware = {"uuid": Pc().uuid.upper(), "nics": nics}
    said = boot_api.report("node-3", mac="52:54:00:00:00:01", hardware=hardware)
    assert 202 == boot_api.call_home(boot_api.add("node-3")["token"], said).status_code
    ask(boot_api)
    refused = approve(boot_api, disk={"by": "smallest"})
    assert (422, True) == (refused.status_code, "muster machine retire node-3" in refused.text)
    assert boots_own_disk(ask(boot_api))
    other = Pc(uuid="7f0c2c0e-5a5a-4c1e-9a57-8f3d4c1b2a91")
    ask(boot_api, other)
    assert 200 == approve(boot_api, name="pc-123456-2").status_code
    boot_api.http.post("/api/v1/machines/node-3/retire", headers=boot_api.as_operator)
    assert 200 == approve(boot_api).status_code


def test_a_seed_is_given_once_and_to_its_claimer(boot_api: Any) -> None:
    """Another address, a second fetch and a wrong token get nothing, and it is told."""
    ask(boot_api)
    approve(boot_api)
    path = f"/boot/seed/{fetch_token(ask(boot_api))}"
    elsewhere = httpx.HTTPTransport(local_address="127.0.0.9")
    with httpx.Client(transport=elsewhere, base_url=boot_api.url, trust_env=False) as other:
        assert 403 == other.get(path).status_code
    assert 200 == boot_api.http.get(path).status_code
    assert [403, 403] == [boot_api.http.get(path).status_code for _ in range(2)]
    assert 401 == boot_api.http.get(f"{path[:-4]}AAAA").status_code
    assert 1 == kinds(boot_api, "pc-123456").count("seed-refused")


def test_the_seed_names_the_disk_and_the_version_that_was_booted(
    boot_api: Any, settings: Settings
) -> None:
    """Assets that change between script and seed do not mix: the seed keeps to the script's."""
    ask(boot_api, Pc(platform="efi"))
    approve(boot_api, name="pc-123456")
    script = ask(boot_api, Pc(platform="efi"))
    make_assets(boot_api.settings, "20261125t000000z")
    seed = boot_api.http.get(f"/boot/seed/{fetch_token(script)}").content
    files = cpio_files(seed)
    preseed = next(text for name, text in files.items() if name.endswith("preseed.cfg")).decode()
    assert "/assets/20261124t120000z/boot/linux" in script
    assert "/assets/20261124t120000z/debian" in preseed
    assert any(b"WD-WCAV5000" in text for text in files.values())


def test_without_assets_a_grant_waits(boot_api: Any) -> None:
    """What cannot succeed does not cost the grant: it is said why, once, and tried again."""
    ask(boot_api)
    approve(boot_api)
    (boot_api.settings.assets_dir / "live").unlink()
    assert [LOCAL_BOOT, LOCAL_BOOT] == [ask(boot_api), ask(boot_api)]
    assert 1 == kinds(boot_api, "pc-123456").count("boot-refused")
    make_assets(boot_api.settings)
    assert is_wiping(ask(boot_api))


def test_a_damaged_initrd_is_not_booted(boot_api: Any) -> None:
    """A boot file that is not what its manifest says is never given out with a grant."""
    manifest = make_assets(boot_api.settings)
    ask(boot_api)
    approve(boot_api)
    initrd = boot_api.settings.assets_dir / "versions" / manifest.id / "boot/initrd.gz"
    initrd.write_bytes(b"an initre")
    assert boots_own_disk(ask(boot_api))
    shutil.rmtree(boot_api.settings.assets_dir)
    make_assets(boot_api.settings)
    assert is_wiping(ask(boot_api))


@pytest.mark.parametrize(
    ("wanted", "content", "expected"),
    [("hello", b"a package", True), ("hello", b"a pack", False), ("htop", b"a package", False)],
)
def test_no_disk_is_wiped_for_want_of_a_package(
    serve_api: Callable[..., Any],
    registry: Registry,
    settings: Settings,
    wanted: str,
    content: bytes,
    expected: bool,
) -> None:
    """A package that is cut or was never frozen is missed before the grant is claimed."""
    manifest = make_assets(settings)
    api = serve_api(registry, settings, install_packages=(wanted,))
    (assets.version_dir(settings, manifest.id) / PACKAGE).write_bytes(content)
    ask(api)
    approve(api)
    assert expected == is_wiping(ask(api))


def test_an_installer_that_gives_up_fails_its_machine(boot_api: Any) -> None:
    """`aborted` makes the machine failed with the installer's words, and ends the grant."""
    ask(boot_api)
    approve(boot_api)
    seed = boot_api.http.get(f"/boot/seed/{fetch_token(ask(boot_api))}").content
    token = report_token(seed)
    assert 200 == report(boot_api, token, "started").status_code
    assert 200 == report(boot_api, token, "aborted", "no disk\n{{ 7*7 }}\x1b[2J").status_code
    assert {"phase": "aborted"} == report(boot_api, token, "finished").json()
    # An installer that was given up may still be running: its disk is confirmed no more.
    assert 403 == report(boot_api, token, "disk-chosen", "sda").status_code
    with boot_api.registry.read() as session:
        machine = machines.get(session, "pc-123456")
    assert ("failed", "the installer gave up: no disk {{ 7*7 }} [2J") == (
        machine.state,
        machine.reason,
    )
    assert boots_own_disk(ask(boot_api))


def test_an_inspection_reports_and_wipes_nothing(boot_api: Any) -> None:
    """An inspection's facts are kept; then only a fit disk of them can be approved."""
    ask(boot_api)
    inspected = boot_api.http.post(
        "/api/v1/machines/pc-123456/inspect", headers=boot_api.as_operator
    )
    assert 201 == inspected.status_code, inspected.text
    script = ask(boot_api)
    assert "modules.cpio.gz" in script
    assert not is_wiping(script)
    token = report_token(boot_api.http.get(f"/boot/seed/{fetch_token(script)}").content)
    facts = {
        "cores": 2,
        "disks": [
            {"name": "sda", "serial": "WD-1", "size_bytes": 10**11, "unfit": None},
            {"name": "sdb", "serial": "USB-1", "unfit": "it is removable"},
            {"name": "sdc", "serial": "FLASH-1", "size_bytes": 8 * 10**9, "unfit": None},
        ],
        "more": {"than": "is kept"},
    }
    taken = boot_api.http.post(
        "/api/v1/installs/inspection",
        content=as_json(facts),
        headers={"Authorization": f"Bearer {token}", "Content-Type": "application/json"},
    )
    assert {"disks": 3} == taken.json()
    shown = boot_api.http.get(
        "/api/v1/machines/pc-123456/inspection", headers=boot_api.as_operator
    ).json()
    assert ["WD-1", "USB-1", "FLASH-1"] == [disk["serial"] for disk in shown["facts"]["disks"]]
    assert 422 == approve(boot_api).status_code
    for serial, why in (("USB-1", "removable"), ("FLASH-1", "too small")):
        refused = approve(boot_api, disk={"by": "serial", "value": serial})
        assert (422, True) == (refused.status_code, why in refused.text)
    assert 200 == approve(boot_api, disk={"by": "serial", "value": "WD-1"}).status_code
    assert not boots_own_disk(ask(boot_api))


def test_approving_needs_the_word_wipe(boot_api: Any) -> None:
    """A disk without `wipe`, a wipe of an odd disk, and a PC that never booted are refused."""
    ask(boot_api)
    boot_api.add("node-9")
    odd = {"by": "serial", "value": "$(reboot)"}
    for answer in (
        approve(boot_api, wipe=False),
        approve(boot_api, disk=odd),
        approve(boot_api, name="node-9"),
    ):
        assert 422 == answer.status_code, answer.text
    assert boots_own_disk(ask(boot_api))


def test_revoking_and_retiring_take_the_grant_back(boot_api: Any) -> None:
    """After either the next boot goes to the local disk, and the history keeps the grant."""
    ask(boot_api)
    approve(boot_api, name="pc-123456")
    assert 200 == approve(boot_api, name="pc-123456").status_code
    revoked = boot_api.http.post("/api/v1/machines/pc-123456/revoke", headers=boot_api.as_operator)
    assert 1 == len(revoked.json())
    assert boots_own_disk(ask(boot_api))
    approve(boot_api)
    boot_api.http.post("/api/v1/machines/pc-123456/retire", headers=boot_api.as_operator)
    assert boots_own_disk(ask(boot_api))
    with boot_api.registry.read() as session:
        found = find_pc(session, "52:54:00:12:34:56", Pc().uuid)
    assert found is not None
    assert "discovered" == found.state


def test_an_approval_without_a_disk_takes_an_earlier_one_back(boot_api: Any) -> None:
    """Whoever approves a PC anew and names no disk has not left one to be wiped."""
    ask(boot_api)
    approve(boot_api)
    bare = boot_api.http.post("/api/v1/machines/pc-123456/approve", headers=boot_api.as_operator)
    assert (200, "approved") == (bare.status_code, bare.json()["state"])
    assert boots_own_disk(ask(boot_api))


def test_a_32_bit_cpu_is_told_on_its_screen(boot_api: Any) -> None:
    """It reads why, boots its own disk, and cannot be approved."""
    script = ask(boot_api, Pc(cpu64="0"))
    assert "64 bits" in script
    assert "sanboot" in script
    assert 422 == approve(boot_api).status_code


def test_the_first_script_asks_for_everything(boot_api: Any) -> None:
    """start.ipxe chains to /boot/ipxe with identity and parts, and boots locally after an error."""
    script = boot_api.http.get("/boot/start.ipxe").text
    for name in ("mac", "uuid", "platform", "buildarch", "cpu64", "manufacturer", "product"):
        assert f"{name}=${{" in script
    assert "|| goto local" in script


def test_approve_renames(boot_api: Any) -> None:
    """A PC is approved under the name it shall have; a name that is taken is refused whole."""
    ask(boot_api)
    boot_api.add("node-9")
    body = {"name": "node-9"} | DISK
    taken = boot_api.http.post(
        "/api/v1/machines/pc-123456/approve", json=body, headers=boot_api.as_operator
    )
    assert 409 == taken.status_code
    assert boots_own_disk(ask(boot_api))
    body["name"] = "node-3"
    done = boot_api.http.post(
        "/api/v1/machines/pc-123456/approve", json=body, headers=boot_api.as_operator
    )
    assert ("node-3", "approved") == (done.json()["name"], done.json()["state"])
