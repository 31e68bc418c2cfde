"""Rules about the network boot, from the first DHCP message to iPXE's first request. Pure."""

from datetime import timedelta

from fleet.machines.states import MachineState
from netboot.doctor import secure_boot
from netboot.doctor.observations import Case, Finding, blocks

# Architectures that Debian 13 amd64 can boot (RFC 4578 and IANA's "Processor Architecture Types").
BIOS, UEFI_X64, UEFI_X64_OLD, HTTP_X64 = 0, 7, 9, 16
_UNSUPPORTED = {
    6: "32-bit UEFI",
    10: "32-bit ARM UEFI",
    11: "ARM64 UEFI",
    15: "32-bit UEFI over HTTP",
    18: "32-bit ARM UEFI over HTTP",
    19: "ARM64 UEFI over HTTP",
}

# iPXE waits for a switch that tests its ports first (spanning tree).
_START_OF_IPXE = timedelta(seconds=60)
# Machines in any other state have got past the network boot.
_NOT_BOOTED = frozenset({MachineState.DISCOVERED, MachineState.APPROVED})
_IF_SECURE_BOOT = (
    "Secure Boot refuses iPXE, and the PC then starts its own system. To install it with Secure "
    "Boot on, choose PXE and not HTTP boot, leave `pxe_server_shim` on, and run `./muster assets "
    "build`; or start it from `./muster stick`. "
)


def nothing_served(case: Case) -> Finding | None:
    """Report if network boot is not set up on this host."""
    if case.host.serves_pcs or case.mac is None or _has_called(case):
        return None
    return blocks(
        "nothing-served",
        f"{case.who} cannot boot from this host, because network boot is not set up.",
        "There are no boot files and no logs of dnsmasq or nginx.",
        "Make this host a control node (docs/guides/network.md), or try one in the laboratory: "
        "`./muster up --lab-kind control-node`.",
    )


def cannot_tell(case: Case) -> Finding | None:
    """Report if the machine has no MAC address to search the logs for."""
    if case.mac is not None or _has_called(case):
        return None
    return blocks(
        "no-mac",
        f"{case.who} has neither called home nor booted from the network.",
        "",
        f"If it runs Debian, make it call home: `./muster machine token {case.who}`. If it should "
        "boot from the network, use its MAC address: `./muster doctor 52:54:00:12:34:56`.",
    )


def _has_called(case: Case) -> bool:
    return case.machine is not None and case.machine.state not in _NOT_BOOTED


def no_dhcp_request(case: Case) -> Finding | None:
    if case.host.log_problems or case.boots or case.boot_requests:
        return None
    grant = case.grant
    waits = grant and not (grant.claimed_at or grant.revoked_at) and grant.expires_at > case.now
    if case.machine is not None and case.machine.state not in _NOT_BOOTED and not waits:
        return None  # it has booted before and has no open approval to boot again
    plain = f"It asked for an address {len(case.leases)} times, but not for a boot file. "
    return blocks(
        "no-dhcp-request",
        f"{case.who} did not try to boot from the network.",
        plain.strip() if case.leases else "dnsmasq's log has no DHCP message from its MAC address.",
        "Put network boot (PXE) first in its firmware, check cable and VLAN, and power it on.",
    )


def offer_not_taken(case: Case) -> Finding | None:
    last = case.last
    if last is None or last.taken or "OFFER" not in last.messages or case.is_recent(last.at):
        return None
    others = case.host.dhcp_servers
    named = f" Another DHCP server responds too: {', '.join(others)}." if others else ""
    evidence = f"Offered {last.address} at {last.at:%H:%M:%S}, but no request followed."
    if "server-ID" in last.refusal:
        evidence = f"At {last.at:%H:%M:%S} it chose another server's offer."
    return blocks(
        "offer-not-taken",
        f"{case.who} did not accept the address that dnsmasq offered.{named}",
        evidence,
        "Search for a second DHCP server as root (`./muster doctor --listen INTERFACE`). Disable "
        "one of the two, or run dnsmasq as a proxy beside the other.",
    )


def no_address_left(case: Case) -> Finding | None:
    last = case.last
    if last is None or last.taken or "OFFER" in last.messages or case.is_recent(last.at):
        return None
    return blocks(
        "no-offer",
        f"{case.who} asked for an address, but dnsmasq offered none.",
        f"{', '.join(last.messages)} at {last.at:%H:%M:%S}.",
        "Check that the range from pxe_server_range_start is in the interface's network and has "
        "free addresses.",
    )


def architecture_unsupported(case: Case) -> Finding | None:
    last = case.last
    if last is None or last.arch not in _UNSUPPORTED:
        return None
    return blocks(
        "architecture-unsupported",
        f"{case.who} is {_UNSUPPORTED[last.arch]}, not x86-64.",
        f"Its firmware reports architecture {last.arch}.",
        "Debian 13 amd64 cannot boot on it. If its CPU has 64 bits, choose BIOS (legacy) boot.",
    )


def wrong_boot_file(case: Case) -> Finding | None:
    last = case.last
    if last is None or last.is_ipxe or not last.bootfile or last.arch is None:
        return None
    if _fits(last.arch, last.bootfile):
        return None
    return blocks(
        "wrong-architecture-file",
        f"{case.who} got a boot file for a different kind of firmware.",
        f"Architecture {last.arch} was offered {last.bootfile}.",
        "Run the playbook on the control node again, or correct the boot file in the other DHCP "
        "server: undionly.kpxe for BIOS, snponly.efi for UEFI.",
    )


def tftp_missing(case: Case) -> Finding | None:
    lost = [t for t in case.tried_transfers if t.outcome == "missing"]
    lost = [t for t in lost if not secure_boot.is_optional(case, t.file)]
    if not lost:
        return None
    return blocks(
        "boot-file-missing",
        f"{case.who} asked the TFTP server for a missing file.",
        f"{lost[-1].file} at {lost[-1].at:%H:%M:%S}.",
        "Build the boot files: `./muster assets build`.",
    )


def tftp_blocked(case: Case) -> Finding | None:
    last = case.last
    if last is None or last.is_ipxe or not last.taken or case.is_recent(last.at):
        return None
    # UEFI asks a proxy for the name of its boot file in a second request, on port 4011.
    if last.bootfile.startswith("http") or not (last.bootfile or last.by_proxy):
        return None
    transfers = case.tried_transfers
    if any(t.outcome == "sent" for t in transfers) or case.boot_requests:
        return None
    broken = [t for t in transfers if t.outcome in {"failed", "aborted"}]
    evidence = (
        f"{broken[-1].file} {broken[-1].outcome} at {broken[-1].at:%H:%M:%S}."
        if broken
        else f"dnsmasq sent it {last.bootfile or 'to port 4011'} at {last.at:%H:%M:%S}, but no "
        "transfer followed."
    )
    return blocks(
        "tftp-blocked",
        f"{case.who} got an address but did not fetch its boot file.",
        evidence,
        "Open UDP port 69 and the ports above 1024 in the firewall between it and this host, and "
        "port 4011 too if a router assigns the addresses. Some firmware cannot boot beside a "
        "router's DHCP server (docs/guides/network.md).",
    )


def ipxe_never_ran(case: Case) -> Finding | None:
    """Report if the firmware downloaded iPXE but no request followed."""
    last = case.last
    if last is None or last.is_ipxe or case.is_recent(last.at, _START_OF_IPXE):
        return None
    by_http = [r for r in case.tried_requests if r.path.endswith(".efi")]
    sent = [t.file for t in case.tried_transfers if t.outcome == "sent"]
    if case.boot_requests or not (sent or by_http):
        return None
    if secure_boot.got_shim(case) or secure_boot.is_refusal_expected(case):
        return None
    return blocks(
        "ipxe-never-ran",
        f"{case.who} fetched iPXE, but iPXE did not start or found no network.",
        f"{sent[-1] if sent else by_http[-1].path} was sent after {last.at:%H:%M:%S}.",
        f"{'' if last.arch == BIOS else _IF_SECURE_BOOT}"
        "If its switch tests each port first (spanning tree), set the port to edge "
        f"or PortFast. Otherwise add {last.mac} to `pxe_server_full_ipxe_macs` in the control "
        "node's inventory and run its playbook: the PC then gets an iPXE with drivers of its own.",
    )


def ipxe_without_script(case: Case) -> Finding | None:
    last = case.last
    if last is None or not last.is_ipxe or not last.taken or case.is_recent(last.at):
        return None
    if case.boot_requests:
        return None
    offered = f"dnsmasq offered {last.bootfile}." if last.bootfile else "dnsmasq offered no script."
    return blocks(
        "ipxe-without-script",
        f"iPXE runs on {case.who}, but it never asked for its boot script.",
        offered,
        "Check that the PC can reach the script's URL (pxe_server_url, MUSTER_BOOT_URL), and that "
        "no other DHCP server answers iPXE.",
    )


def _fits(arch: int, bootfile: str) -> bool:
    name = bootfile.rsplit("/", 1)[-1].lower()
    if arch == BIOS:
        return not name.endswith(".efi")
    if arch in {UEFI_X64, UEFI_X64_OLD, HTTP_X64}:
        return name.endswith(".efi")
    return True
