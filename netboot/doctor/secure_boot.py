"""Rules about shim, GRUB and Secure Boot. Pure."""

from datetime import timedelta

from netboot.doctor.observations import Case, Finding, Severity, blocks

SHIM, GRUB = "bootnetx64.efi", "grubx64.efi"
_NEEDED = (SHIM, GRUB, "amd64/grub/grub.cfg")
_START_OF_GRUB = timedelta(seconds=60)


def got_shim(case: Case) -> bool:
    """Whether the PC asked for shim in its latest boot attempt."""
    return any(each.file.endswith(SHIM) for each in case.tried_transfers)


def is_optional(case: Case, file: str) -> bool:
    """Whether this is one of the files that shim and GRUB only try, such as revocation lists."""
    return got_shim(case) and not file.endswith(_NEEDED)


def is_refusal_expected(case: Case) -> bool:
    """Whether the PC fetched iPXE without starting it, to go on to its own system."""
    last, machine, grant = case.last, case.machine, case.grant
    if last is None or last.is_ipxe or machine is None or case.boot_requests or got_shim(case):
        return False
    if grant and not (grant.claimed_at or grant.revoked_at) and grant.expires_at > case.now:
        return False
    has_ipxe = any(t.outcome == "sent" and t.file.endswith(".efi") for t in case.tried_transfers)
    return has_ipxe and machine.secure_boot is True


def ipxe_refused(case: Case) -> Finding | None:
    if not is_refusal_expected(case):
        return None
    return Finding(
        code="ipxe-refused",
        severity=Severity.SAYS,
        what=f"Secure Boot on {case.who} refused iPXE, so the PC followed its own boot order.",
        evidence="This is intended for a PC that has a system.",
        remedy="Secure Boot can stay on. After an approval, the PC gets shim and GRUB instead.",
    )


def grub_never_asked(case: Case) -> Finding | None:
    """Report if the firmware downloaded shim but no request followed."""
    last = case.last
    if last is None or not got_shim(case) or case.boot_requests:
        return None
    if case.is_recent(last.at, _START_OF_GRUB):
        return None
    if not any(each.file.endswith(GRUB) for each in case.tried_transfers):
        return blocks(
            "shim-never-ran",
            f"{case.who} fetched Debian's shim, but shim did not start.",
            f"{SHIM} was sent after {last.at:%H:%M:%S}, and nobody asked for {GRUB}.",
            "In its firmware's Secure Boot settings, allow the Microsoft third-party UEFI CA. "
            "If that is allowed, update the firmware, or start the PC from `./muster stick`.",
        )
    return blocks(
        "grub-without-script",
        f"{case.who} fetched GRUB, but GRUB never asked for its boot script.",
        f"{GRUB} was sent after {last.at:%H:%M:%S}.",
        "Check that the PC can reach TCP port 80 of this host, and that the router names no boot "
        "file. If GRUB cannot use its network card, start the PC from `./muster stick`.",
    )
