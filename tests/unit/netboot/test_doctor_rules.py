"""The doctor's rules: each fault, as it shows on the server's side, is named rightly."""

from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from fleet.machines.records import DiskSelector, Event, Grant, GrantKind, Machine
from fleet.machines.states import MachineState
from netboot.doctor.observations import Case, Host, Lease, Request, Severity, Transfer
from netboot.doctor.rules import diagnose, diagnose_host

NOW = datetime(2026, 11, 24, 12, 0, tzinfo=UTC)
MAC = "52:54:00:12:34:56"
ADDRESS = "10.20.0.34"
TAKEN = ("DISCOVER", "OFFER", "REQUEST", "ACK")


def ago(seconds: float) -> datetime:
    return NOW - timedelta(seconds=seconds)


def machine(state: MachineState = MachineState.DISCOVERED, **values: Any) -> Machine:
    facts: dict[str, Any] = {
        "id": "m1",
        "name": "node-3",
        "state": state,
        "reason": None,
        "address": ADDRESS,
        "mac": MAC,
        "boot_id": None,
        "ssh_host_keys": None,
        "hardware": None,
        "created_at": ago(9000),
        "updated_at": ago(3000),
        "ready_at": None,
    }
    return Machine.model_validate(facts | values)


def firmware(**values: Any) -> Lease:
    facts: dict[str, Any] = {
        "xid": "1",
        "mac": MAC,
        "at": ago(100),
        "messages": TAKEN,
        "address": ADDRESS,
        "arch": 0,
        "vendor_class": "PXEClient:Arch:00000:UNDI:002001",
        "bootfile": "undionly.kpxe",
    }
    return Lease.model_validate(facts | values)


def ipxe(**values: Any) -> Lease:
    facts: dict[str, Any] = {
        "xid": "2",
        "at": ago(90),
        "user_class": "iPXE",
        "bootfile": "http://10.20.0.1/boot/start.ipxe",
    }
    return firmware(**(facts | values))


def request(path: str, status: int = 200, method: str = "GET", at: float = 80) -> Request:
    return Request(at=ago(at), address=ADDRESS, method=method, path=path, status=status)


def event(kind: str, message: str, at: float = 50, data: Any = None) -> Event:
    return Event(
        id=1, at=ago(at), machine_id="m1", job_id=None, kind=kind, message=message, data=data
    )


def failed(reason: str, *, was: str, message: str = "the installer gave up") -> dict[str, Any]:
    """A machine that failed for `reason` out of the state `was`."""
    ended = event("failed", message, data={"from": was, "to": "failed"})
    return {"machine": machine(MachineState.FAILED, reason=reason), "events": (ended,)}


def case(**values: Any) -> Case:
    facts: dict[str, Any] = {"now": NOW, "mac": MAC, "machine": machine()}
    return Case.model_validate(facts | values)


def by_tftp(*sent: str, missing: str = "revocations_sku.efi") -> dict[str, Any]:
    """A UEFI PC that fetched these files, and asked for one that is missing."""
    files = [(name, "sent") for name in sent] + ([(missing, "missing")] if missing else [])
    return {
        "leases": (firmware(arch=7, bootfile=sent[0]),),
        "transfers": tuple(
            Transfer(at=ago(95), address=ADDRESS, file=f"/b/{name}", outcome=outcome)
            for name, outcome in files
        ),
    }


ASKED = (request("/boot/start.ipxe"), request("/boot/ipxe?mac=x"))
BOOTED: dict[str, Any] = {"leases": (firmware(), ipxe()), "requests": ASKED}
GRANT = Grant(
    id="g1",
    machine_id="m1",
    machine_name="node-3",
    kind=GrantKind.INSTALL,
    disk=DiskSelector(by="serial", value="S1"),
    created_at=ago(900),
    created_by="an operator",
    expires_at=ago(-600),
    claimed_at=None,
    claimed_from=None,
    assets_version=None,
    fetched_at=None,
    fetched_from=None,
    phase=None,
    last_report_at=None,
    last_line=None,
    finished_at=None,
    outcome=None,
    revoked_at=None,
)
INSTALLING = machine(MachineState.INSTALLING)
INSPECTION = GRANT.model_copy(
    update={"kind": GrantKind.INSPECT, "disk": None, "claimed_at": ago(70)}
)
INSPECTED = INSPECTION.model_copy(update={"finished_at": ago(60), "outcome": "inspected"})
BESIDE_A_ROUTER: dict[str, Any] = {"messages": ("PROXY",), "address": None}
CLAIMED = GRANT.model_copy(update={"claimed_at": ago(70)})
BUSY = BOOTED | {"machine": INSTALLING, "grant": CLAIMED}

FAULTS: dict[str, tuple[str, Case]] = {
    "nothing on the wire": ("no-dhcp-request", case()),
    "an address, but no boot": (
        "no-dhcp-request",
        case(leases=(firmware(vendor_class="dhcpcd", arch=None, bootfile=""),)),
    ),
    "offer not taken": (
        "offer-not-taken",
        case(leases=(firmware(messages=("DISCOVER", "OFFER")),)),
    ),
    "no address left": ("no-offer", case(leases=(firmware(messages=("DISCOVER",)),))),
    "32-bit UEFI": ("architecture-unsupported", case(leases=(firmware(arch=6, bootfile=""),))),
    "ARM": ("architecture-unsupported", case(leases=(firmware(arch=11, bootfile=""),))),
    "UEFI told a BIOS file": ("wrong-architecture-file", case(leases=(firmware(arch=7),))),
    "BIOS told an EFI file": (
        "wrong-architecture-file",
        case(leases=(firmware(bootfile="snponly.efi"),)),
    ),
    "TFTP swallowed": ("tftp-blocked", case(leases=(firmware(),))),
    "TFTP swallowed beside a router": ("tftp-blocked", case(leases=(firmware(**BESIDE_A_ROUTER),))),
    "port 4011 swallowed": (
        "tftp-blocked",
        case(leases=(firmware(**BESIDE_A_ROUTER, arch=7, bootfile=""),)),
    ),
    "TFTP broken off": (
        "tftp-blocked",
        case(
            leases=(firmware(),),
            transfers=(
                Transfer(at=ago(95), address=ADDRESS, file="/b/undionly.kpxe", outcome="failed"),
            ),
        ),
    ),
    "TFTP file missing": (
        "boot-file-missing",
        case(
            leases=(firmware(),),
            transfers=(
                Transfer(at=ago(95), address=ADDRESS, file="/b/undionly.kpxe", outcome="missing"),
            ),
        ),
    ),
    "Secure Boot": (
        "ipxe-never-ran",
        case(
            leases=(firmware(arch=7, bootfile="snponly.efi"),),
            transfers=(
                Transfer(at=ago(95), address=ADDRESS, file="/b/snponly.efi", outcome="aborted"),
                Transfer(at=ago(94), address=ADDRESS, file="/b/snponly.efi", outcome="sent"),
            ),
        ),
    ),
    "shim refused": ("shim-never-ran", case(**by_tftp("bootnetx64.efi", missing=""))),
    "GRUB missing": ("boot-file-missing", case(**by_tftp("bootnetx64.efi", missing="grubx64.efi"))),
    "GRUB cut off": ("grub-without-script", case(**by_tftp("bootnetx64.efi", "grubx64.efi"))),
    "waits after GRUB": (
        "no-grant",
        case(
            **by_tftp("bootnetx64.efi", "grubx64.efi"),
            requests=(request("/boot/grub?mac=x"),),
            machine=machine(waiting_at=ago(5)),
        ),
    ),
    "Secure Boot over HTTP": (
        "ipxe-never-ran",
        case(
            leases=(firmware(arch=16, bootfile="http://10.20.0.1/assets/live/boot/snponly.efi"),),
            requests=(request("/assets/live/boot/snponly.efi"),),
        ),
    ),
    "iPXE hangs on an old card": (
        "ipxe-never-ran",
        case(
            leases=(firmware(),),
            transfers=(
                Transfer(at=ago(95), address=ADDRESS, file="/b/undionly.kpxe", outcome="sent"),
            ),
        ),
    ),
    "iPXE without its script": ("ipxe-without-script", case(leases=(firmware(), ipxe()))),
    "iPXE without its script beside a router": (
        "ipxe-without-script",
        case(leases=(ipxe(**BESIDE_A_ROUTER),)),
    ),
    "database down": (
        "boot-route-failed",
        case(**BOOTED | {"requests": (*ASKED, request("/boot/ipxe?mac=x", 502))}),
    ),
    "nobody approved": ("no-grant", case(**BOOTED)),
    "approval revoked": (
        "no-grant",
        case(**BOOTED, grant=GRANT.model_copy(update={"revoked_at": ago(500)})),
    ),
    "approval expired": (
        "grant-expired",
        case(**BOOTED, grant=GRANT.model_copy(update={"expires_at": ago(500)})),
    ),
    "kernel missing": (
        "asset-refused",
        case(**BUSY | {"requests": (*ASKED, request("/assets/v1/boot/linux", 404))}),
    ),
    "seed asked for twice": (
        "seed-refused",
        case(**BUSY | {"requests": (*ASKED, request("/boot/seed/…", 404))}),
    ),
    "package missing": (
        "mirror-refused",
        case(**BUSY | {"requests": (*ASKED, request("/assets/v1/debian/pool/main/b.deb", 404))}),
    ),
    "disk not there": (
        "disk-not-found",
        case(**BOOTED | failed("no disk with serial 'S1'", was="installing")),
    ),
    "disk not there, inspected since": (
        "disk-not-found",
        case(**BOOTED | failed("no disk with serial 'S1'", was="installing"), grant=INSPECTED),
    ),
    "installer gave up": (
        "installer-aborted",
        case(**BOOTED | failed("Muster did not confirm the disk sda", was="installing")),
    ),
    "taken back in mid-install": (
        "installation-revoked",
        case(**BOOTED | failed("x", was="installing", message="installation revoked")),
    ),
    "inspected and not approved": ("no-grant", case(**BOOTED, grant=INSPECTED)),
    "installer silent": ("installer-stale", case(**BUSY, stale="Retrieving libc6")),
    "32-bit CPU": ("cpu-32-bit", case(**BOOTED | {"machine": machine(architecture="i386")})),
    "no assets when it asked": (
        "boot-refused",
        case(**BOOTED, grant=GRANT, events=(event("boot-refused", "no assets are live"),)),
    ),
    "token refused": (
        "call-home-refused",
        case(requests=(request("/api/v1/call-home", 403, "POST"),), leases=(firmware(),)),
    ),
    "enrolled under two names": (
        "call-home-refused",
        case(
            requests=(request("/api/v1/call-home", 403, "POST"),),
            events=(event("call-home-refused", "It is node-4 already. Retire one."),),
        ),
    ),
    "installed and silent": (
        "no-call-home",
        case(**BOOTED | {"machine": machine(MachineState.INSTALLED)}),
    ),
    "configuration failed": (
        "configuration-failed",
        case(**failed("package x has no candidate", was="configuring")),
    ),
    "never seen": ("no-mac", case(mac=None, machine=machine(mac=None))),
    "nothing set up": ("nothing-served", case(host=Host(serves_pcs=False))),
}


@pytest.mark.parametrize("name", FAULTS)
def test_a_fault_is_named_with_what_to_do(name: str) -> None:
    """The one thing that blocks is the fault, it names the PC, and it says what to do next."""
    code, observed = FAULTS[name]
    findings = [f for f in diagnose(observed) if f.severity is Severity.BLOCKS]
    assert [code] == [finding.code for finding in findings]
    assert findings[0].remedy
    assert "node-3" in findings[0].what


@pytest.mark.parametrize(
    ("state", "expected"),
    [(MachineState.DISCOVERED, "no-grant"), (MachineState.READY, "nothing-wrong")],
)
def test_a_silent_inspection_is_no_silent_installer(state: MachineState, expected: str) -> None:
    """Nobody is told to wipe a PC whose inspection did not report."""
    found = diagnose(case(**BOOTED | {"machine": machine(state)}, grant=INSPECTION, stale=""))
    assert ["inspection-failed", expected] == [finding.code for finding in found]
    assert "--wipe" not in found[0].remedy


@pytest.mark.parametrize(
    ("card", "has", "words"),
    [
        ("01:14:e4:16:39", (), "(14e4:1639) needs the firmware in Debian's package firmware-bnx2,"),
        ("01%3A14%3AE4%3A16%3A39", ("firmware-bnx2",), "has its firmware, firmware-bnx2."),
        ("01:80:86:10:0e", (), "If it reports no network"),
        ("", (), "If it reports no network"),
    ],
)
def test_the_firmware_that_a_card_lacks_is_named(
    card: str, has: tuple[str, ...], words: str
) -> None:
    """A PC that fell silent cannot say it: its card is known from iPXE's request."""
    asked = request(f"/boot/ipxe?mac={MAC}&card={card}&manufacturer=x")
    seen = BUSY | {"requests": (asked,), "host": Host(firmware=has), "stale": "no network"}
    [found] = diagnose(case(**seen))
    assert "installer-stale" == found.code
    assert words in found.remedy


def test_a_pc_that_there_is_no_room_for_is_told() -> None:
    """It asked, and the registry does not know it."""
    found = diagnose(case(**BOOTED | {"machine": None}))
    assert ["not-registered"] == [finding.code for finding in found]


def test_a_ready_machine_is_not_given_a_new_token() -> None:
    """A call home that is refused since all is done is no fault; an error of ours needs none."""
    refused = (request("/api/v1/call-home", 403, "POST"),)
    ready = case(machine=machine(MachineState.READY), requests=refused, leases=(firmware(),))
    assert "call-home-refused" not in [finding.code for finding in diagnose(ready)]
    broken = (request("/api/v1/call-home", 503, "POST"),)
    (found,) = diagnose(case(requests=broken, leases=(firmware(),)))
    assert "machine token" not in found.remedy


def test_a_machine_that_called_home_needs_no_network_boot() -> None:
    """A healthy laboratory machine on a laptop that never built boot files."""
    well = case(
        mac=None, machine=machine(MachineState.READY, mac=None), host=Host(serves_pcs=False)
    )
    assert ["nothing-wrong"] == [finding.code for finding in diagnose(well)]


HOST_FAULTS: dict[str, Host] = {
    "api-down": Host(api_ready=False),
    "assets-unusable": Host(asset_problems=("boot/linux: content differs",)),
    "upstream-unreachable": Host(upstream_problem="the Release file is not signed"),
    "certificate-unusable": Host(certificate_problem="it expired yesterday"),
    "second-dhcp-server": Host(dhcp_servers=("192.168.1.1",)),
    "logs-unreadable": Host(log_problems=("dnsmasq.log: no such file",)),
}


@pytest.mark.parametrize("code", HOST_FAULTS)
def test_a_fault_of_the_host_is_named_first(code: str) -> None:
    """What is wrong with the host comes before the PC's own trouble, with evidence and remedy."""
    findings = diagnose(case(host=HOST_FAULTS[code]))
    assert code == findings[0].code
    assert findings[0].remedy


def test_a_pc_that_boots_its_disk_without_being_watched_is_not_called_silent() -> None:
    """Where the logs cannot be read, nothing is concluded from their silence."""
    codes = [f.code for f in diagnose(case(host=Host(log_problems=("unreadable",))))]
    assert ["logs-unreadable", "nothing-wrong"] == codes


def test_what_may_still_be_on_its_way_is_no_fault() -> None:
    """A PC that was offered its address a moment ago is not judged yet."""
    young = firmware(at=ago(3), messages=("DISCOVER", "OFFER"))
    assert ["nothing-wrong"] == [f.code for f in diagnose(case(leases=(young,)))]


def test_an_earlier_try_is_not_held_against_the_latest() -> None:
    """A transfer that failed before the latest request to boot is history."""
    failed = Transfer(at=ago(200), address=ADDRESS, file="undionly.kpxe", outcome="missing")
    codes = [f.code for f in diagnose(case(**BOOTED, grant=GRANT, transfers=(failed,)))]
    assert ["nothing-wrong"] == codes


def test_the_second_dhcp_server_is_named_where_the_offer_was_not_taken() -> None:
    """The finding of the PC carries the other server's address."""
    observed = case(
        leases=(firmware(messages=("DISCOVER", "OFFER")),),
        host=Host(dhcp_servers=("192.168.1.1",)),
    )
    found = {finding.code: finding for finding in diagnose(observed)}
    assert "192.168.1.1" in found["offer-not-taken"].what


def test_an_installer_that_asks_for_other_suites_is_well() -> None:
    """choose-mirror probes releases that the frozen mirror does not carry."""
    probed = request("/assets/v1/debian/dists/sid/Release", 404)
    observed = case(**BUSY | {"requests": (*ASKED, probed)})
    assert ["nothing-wrong"] == [finding.code for finding in diagnose(observed)]


@pytest.mark.parametrize(
    ("is_proxy", "servers", "words"),
    [
        (False, ("192.168.1.1",), "pxe_server_mode: proxy"),
        (True, ("192.168.1.1",), None),
        (True, ("192.168.1.1", "192.168.1.7"), "Keep your router's"),
        (True, (), None),
    ],
)
def test_a_router_is_left_alone_beside_a_proxy(
    is_proxy: bool, servers: tuple[str, ...], words: str | None
) -> None:
    """Nobody is told to switch off the server that the PCs have their addresses from."""
    found = diagnose_host(Host(is_proxy=is_proxy, dhcp_servers=servers))
    told = [each.remedy for each in found if each.code == "second-dhcp-server"]
    assert ([] if words is None else [True]) == [words in remedy for remedy in told if words]


def test_a_refused_ipxe_is_a_fault_only_with_a_grant() -> None:
    """Without one, the refusal is how a PC with Secure Boot gets to its own system."""
    seen = by_tftp("snponly.efi", missing="") | {"machine": machine(secure_boot=True)}
    assert ["ipxe-refused", "nothing-wrong"] == [each.code for each in diagnose(case(**seen))]
    [fault] = diagnose(case(**seen, grant=GRANT))
    assert "ipxe-never-ran" == fault.code
    assert "pxe_server_shim" in fault.remedy
