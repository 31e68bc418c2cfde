"""Rules about everything after iPXE's first request: approval, installer, first boot. Pure."""

from datetime import timedelta

from fleet.machines.installation.firmware import package_for
from fleet.machines.records import Event, GrantKind
from fleet.machines.registry.waiting import is_waiting
from fleet.machines.states import MachineState
from netboot.doctor.observations import Case, Finding, blocks, warns

_ERRORS = 400
_SERVER_ERRORS = 500
_TOKEN_REFUSED = {
    401: "its token is unknown",
    403: "its token is used, expired or revoked",
    409: "its host keys changed",
}
# Parts of the installer's messages when the approved disk is missing, ambiguous or unsuitable.
_DISK_REFUSED = ("no disk ", "more than one disk ", "the disk with ")


def boot_route_failed(case: Case) -> Finding | None:
    bad = [r for r in case.boot_requests if r.status >= _SERVER_ERRORS]
    if not bad:
        return None
    return blocks(
        "boot-route-failed",
        f"{case.who} got an error instead of its boot script, so it booted its local disk.",
        f"{bad[-1].route} → {bad[-1].status} at {bad[-1].at:%H:%M:%S}.",
        "Check that the API runs and reaches its database: `curl <api>/readyz`.",
    )


def asset_refused(case: Case) -> Finding | None:
    asked = [r for r in case.tried_requests if r.path.startswith("/assets/")]
    bad = [r for r in asked if "/boot/" in r.path and r.status >= _ERRORS]
    if not bad:
        return None
    return blocks(
        "asset-refused",
        f"{case.who} could not fetch a boot file.",
        f"{bad[-1].route} → {bad[-1].status} at {bad[-1].at:%H:%M:%S}.",
        "Check the boot files: `./muster assets check`. Then boot the PC again, and approve it "
        "before if its approval is used up.",
    )


def cpu_too_old(case: Case) -> Finding | None:
    if case.machine is None or case.machine.architecture != "i386":
        return None
    return blocks(
        "cpu-32-bit",
        f"{case.who} has a 32-bit CPU; Debian 13 needs 64 bits.",
        "iPXE reported it.",
        "Use another PC.",
    )


def boot_refused(case: Case) -> Finding | None:
    why = case.event("boot-refused")
    if why is None:
        return None
    return blocks(
        "boot-refused",
        f"{case.who} is approved, but Muster could not start the installation.",
        why,
        f"Fix that, then approve it again: `./muster machine approve {case.who} …`.",
    )


def not_registered(case: Case) -> Finding | None:
    asked = [r for r in case.boot_requests if r.path.startswith(("/boot/ipxe", "/boot/grub"))]
    if not asked or case.machine is not None:
        return None
    return blocks(
        "not-registered",
        f"{case.who} asked for a boot script but is not registered.",
        f"{asked[-1].route} at {asked[-1].at:%H:%M:%S}. Either too many PCs are waiting for "
        "approval, or the API failed; its log shows which.",
        "Approve or retire discovered PCs (`./muster machine list`), then boot it again.",
    )


def not_granted(case: Case) -> Finding | None:
    if not case.boot_requests or case.machine is None:
        return None
    name, grant = case.machine.name, case.grant
    if grant and grant.kind is GrantKind.INSPECT and (grant.finished_at or case.stale is not None):
        grant = None  # A finished inspection is no approval to install.
    waits = {MachineState.DISCOVERED, MachineState.APPROVED, MachineState.FAILED}
    if case.machine.state not in waits or (grant and grant.claimed_at):
        return None
    remedy = (
        f"Inspect its disks: `./muster machine inspect {name}`. Then approve one: "
        f"`./muster machine approve {name} --disk SERIAL --wipe`."
    )
    if is_waiting(case.machine, case.now) and (grant is None or grant.revoked_at):
        return blocks(
            "no-grant",
            f"{name} has reported its hardware and waits for an approval.",
            "",
            f"List its disks: `./muster machine disks {name}`. Then approve one: "
            f"`./muster machine approve {name} --disk SERIAL --wipe`. It needs no restart.",
        )
    if grant is None or grant.revoked_at:
        return blocks(
            "no-grant",
            f"{name} is not approved for installation, so it boots its local disk.",
            "",
            remedy,
        )
    if grant.expires_at <= case.now:
        evidence = f"It was valid until {grant.expires_at:%F %T}Z."
        return blocks("grant-expired", f"The approval of {name} expired.", evidence, remedy)
    return None


def seed_refused(case: Case) -> Finding | None:
    bad = [
        r for r in case.tried_requests if r.path.startswith("/boot/seed/") and r.status >= _ERRORS
    ]
    if not bad:
        return None
    return blocks(
        "seed-refused",
        f"{case.who} could not fetch the preseed for its installer.",
        f"{bad[-1].status} at {bad[-1].at:%H:%M:%S}. Each approval serves it only once.",
        f"Approve it again: `./muster machine approve {case.who} --disk SERIAL --wipe`.",
    )


def installer_aborted(case: Case) -> Finding | None:
    end = _end_of_install(case)
    if end is None or case.machine is None:
        return None
    who, why = case.who, case.machine.reason or end.message
    what = f"The installation of {who} was aborted. Only the approved disk can have been written."
    if any(words in why.lower() for words in _DISK_REFUSED):
        remedy = f"List its disks: `./muster machine disks {who}`. Then approve the right one."
        return blocks("disk-not-found", what, why, remedy)
    if "revoked" in end.message:
        remedy = (
            f"To install it, approve it again: `./muster machine approve {who} --disk SERIAL "
            "--wipe`."
        )
        return blocks("installation-revoked", what, why, remedy)
    remedy = (
        f"Read its log: `./muster machine install-log {who}`. Fix the fault, then approve it again."
    )
    return blocks("installer-aborted", what, why, remedy)


def inspection_failed(case: Case) -> Finding | None:
    grant = case.grant
    if grant is None or grant.kind is not GrantKind.INSPECT:
        return None
    if case.stale is None and grant.outcome != "aborted":
        return None
    return warns(
        "inspection-failed",
        f"The inspection of {case.who} sent no result.",
        grant.last_line or "",
        f"Start it again and watch the PC's screen: `./muster machine inspect {case.who}`. "
        f"{_about_firmware(case)}",
    )


def mirror_refused(case: Case) -> Finding | None:
    bad = [r for r in case.tried_requests if "/debian/" in r.path and r.status >= _ERRORS]
    # The installer also asks for releases that the frozen mirror lacks; those errors are harmless.
    bad = [r for r in bad if "/dists/" not in r.path or "/trixie/" in r.path]
    if not bad or case.machine is None or case.machine.state is not MachineState.INSTALLING:
        return None
    return blocks(
        "mirror-refused",
        f"The installer on {case.who} could not fetch a package.",
        f"{bad[-1].route} → {bad[-1].status} at {bad[-1].at:%H:%M:%S}.",
        "Check the frozen mirror: `./muster assets check`, `./muster assets build`.",
    )


def installer_stale(case: Case) -> Finding | None:
    if case.stale is None or (case.grant and case.grant.kind is GrantKind.INSPECT):
        return None
    return blocks(
        "installer-stale",
        f"The installer on {case.who} has stopped reporting.",
        f"Its last line: {case.stale}",
        f"Look at its screen. {_about_firmware(case)} It will boot its local disk next. To start "
        f"the installation again: `./muster machine approve {case.who} --disk SERIAL --wipe`.",
    )


def call_home_refused(case: Case) -> Finding | None:
    calls = [r for r in case.tried_requests if r.path.startswith("/api/v1/call-home")]
    if not calls or calls[-1].status < _ERRORS:
        return None
    if case.machine is not None and case.machine.state is MachineState.READY:
        return None  # A ready machine's token is used up; the refusal tells it to stop calling.
    status = calls[-1].status
    if why := case.event("call-home-refused"):
        return blocks(
            "call-home-refused",
            f"{case.who} calls home and is refused.",
            f"{status} at {calls[-1].at:%H:%M:%S}.",
            why,
        )
    remedy = f"Run `./muster machine token {case.who}`, then the command that it prints on the PC."
    if status not in _TOKEN_REFUSED:
        remedy = "It retries by itself. Check `curl <api>/readyz` here, and "
        remedy += "`journalctl -u muster-first-boot` on the machine."
    return blocks(
        "call-home-refused",
        f"{case.who} calls home and is refused: {_TOKEN_REFUSED.get(status, f'error {status}')}.",
        f"{status} at {calls[-1].at:%H:%M:%S}.",
        remedy,
    )


def silent_after_install(case: Case) -> Finding | None:
    machine = case.machine
    if machine is None or machine.state is not MachineState.INSTALLED:
        return None
    if case.is_recent(machine.updated_at, timedelta(minutes=10)):
        return None
    return blocks(
        "no-call-home",
        f"{case.who} is installed but has not called home.",
        f"Installed at {machine.updated_at:%F %T}Z.",
        "Check on its screen that it boots the installed disk. If it has several disks, the "
        "network or that disk must be first in its boot order. `journalctl -u muster-first-boot` "
        "on the machine shows a wrong clock or certificate.",
    )


def failed(case: Case) -> Finding | None:
    if case.machine is None or case.machine.state is not MachineState.FAILED:
        return None
    return blocks(
        "configuration-failed",
        f"{case.who} booted, but its configuration failed.",
        case.machine.reason or "",
        "Read `./muster todo list`, fix the fault and retry the run.",
    )


def _about_firmware(case: Case) -> str:
    """Return a hint on whether missing network card firmware explains the PC's silence."""
    package = package_for(case.card or "")
    if package is None:
        return (
            "If it reports no network although the PC booted from the network, its network card "
            "needs firmware that the installer lacks (docs/reference/installation.md)."
        )
    if package in case.host.firmware:
        return f"Its network card ({case.card}) has its firmware, {package}."
    return (
        f"Its network card ({case.card}) needs the firmware in Debian's package {package}, which "
        "the boot files lack (docs/reference/installation.md)."
    )


def _end_of_install(case: Case) -> Event | None:
    """Return the installation's failure event, if the machine failed while installing."""
    if case.machine is None or case.machine.state is not MachineState.FAILED:
        return None
    ends = [event for event in case.events if event.kind == MachineState.FAILED]
    was = (ends[-1].data or {}).get("from") if ends else None
    return ends[-1] if was == MachineState.INSTALLING else None
