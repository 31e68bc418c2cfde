"""Diagnose a PC from the observations, with one rule per fault. Pure.

A rule returns a finding or None. The diagnosis stops at the first blocking finding, so that the
operator sees the cause and not its consequences.
"""

from collections.abc import Callable, Sequence
from datetime import UTC, datetime

from netboot.doctor import host, install, secure_boot, wire
from netboot.doctor.observations import Case, Finding, Host, Severity

Rule = Callable[[Case], Finding | None]


def diagnose(case: Case) -> list[Finding]:
    """The faults of this host, then the first fault that prevents the PC from booting."""
    findings = _of_host(case)
    for rule in PC_RULES:
        found = rule(case)
        if found:
            findings.append(found)
            if found.severity is Severity.BLOCKS:
                break
    return findings


def diagnose_host(observed: Host) -> list[Finding]:
    """Return this host's problems, or a single all-clear finding."""
    found = _of_host(Case(now=datetime.now(UTC), mac=None, host=observed))
    well = Finding(
        code="host-well",
        severity=Severity.SAYS,
        what="This host has no faults.",
        remedy="To see why a PC did not boot, name it: `./muster doctor NAME`.",
    )
    return found or [well]


def _of_host(case: Case) -> list[Finding]:
    return [found for rule in HOST_RULES if (found := rule(case))]


def all_well(case: Case) -> Finding | None:
    machine = case.machine
    state = f"{case.who} is {machine.state}" if machine else f"{case.who} is unknown"
    return Finding(
        code="nothing-wrong",
        severity=Severity.SAYS,
        what=f"No fault found: {state}.",
        evidence=case.progress,
    )


HOST_RULES: Sequence[Rule] = (
    host.logs_unreadable,
    host.api_down,
    host.assets_unusable,
    host.certificate_unusable,
    host.second_dhcp_server,
    host.upstream_unreachable,
)
# The latest steps of a boot come first: if a PC calls home, its network boot worked.
PC_RULES: Sequence[Rule] = (
    wire.nothing_served,
    wire.cannot_tell,
    install.call_home_refused,
    install.silent_after_install,
    install.installer_stale,
    install.inspection_failed,
    install.installer_aborted,
    install.failed,
    install.mirror_refused,
    install.seed_refused,
    install.asset_refused,
    install.cpu_too_old,
    install.boot_refused,
    install.boot_route_failed,
    wire.no_dhcp_request,
    wire.architecture_unsupported,
    wire.wrong_boot_file,
    wire.no_address_left,
    wire.offer_not_taken,
    wire.tftp_missing,
    wire.tftp_blocked,
    secure_boot.grub_never_asked,
    secure_boot.ipxe_refused,
    wire.ipxe_never_ran,
    wire.ipxe_without_script,
    install.not_registered,
    install.not_granted,
    all_well,
)
