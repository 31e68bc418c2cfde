"""Rules for Muster's registry, disk, boot files and certificates. Pure."""

from collections.abc import Iterator
from datetime import timedelta

from fleet.base.finding import Finding, Fix, id_of
from fleet.health.rule import Before, known, rule
from fleet.health.rules.own_state import Own, host_values

# Renewal starts 60 days ahead, so a certificate this close to its expiry has missed it.
_EXPIRY_WARNING = timedelta(days=30)
_DISK_HYSTERESIS = 2
_AMPLE_BYTES = 20 * 10**9
_FULL_BYTES = 50 * 10**6


@rule("critical", hold=15)
def registry_failing(own: Own, _: Before) -> Iterator[Finding]:
    """The registry cannot be written, as on a full disk; ends when a write succeeds."""
    if own.registry_error:
        values = {"home": str(own.settings.home), "reason": "other", **host_values(own)}
        if own.files and own.files.free_bytes < _FULL_BYTES:
            values |= {"reason": "full", "mount": own.files.mount}
        yield Finding(values=values, evidence=own.registry_error)


@rule("warning")
def home_disk_full(own: Own, before: Before) -> Iterator[Finding]:
    """The home's disk is at `disk_full_percent`, with under 20 GB free; ends 2 points below."""
    files = known(own.files)
    limit = own.settings.disk_full_percent - (_DISK_HYSTERESIS if before else 0)
    is_short = bool(before) or files.free_bytes < _AMPLE_BYTES
    if not files.machine and files.used_percent >= limit and is_short:
        yield Finding(values={"percent": round(files.used_percent), "mount": files.mount})


@rule("warning")
def boot_files_missing(own: Own, _: Before) -> Iterator[Finding]:
    """Network boot is set up, but a boot file is missing or truncated; ends when all are there."""
    if missing := known(own.files).missing_boot_files:
        yield Finding(evidence=", ".join(missing), fix=Fix(tool="flow_build_netboot_assets"))


@rule("warning")
def backup_repository_missing(own: Own, _: Before) -> Iterator[Finding]:
    """The folder that got the last backup no longer holds a repository; ends when it does."""
    if folder := known(own.files).missing_repository:
        yield Finding(values={"folder": folder})


@rule("warning")
def public_certificate_failed(own: Own, _: Before) -> Iterator[Finding]:
    """lego could not get or renew the certificate for `domain`; ends when it has."""
    if failure := known(own.files).public_certificate_failure:
        yield Finding(values={"domain": own.settings.domain or ""}, evidence=failure)


@rule("warning")
def certificate_expiring(own: Own, before: Before) -> Iterator[Finding]:
    """A certificate was not renewed, and expires within 30 days; ends when it is renewed."""
    members = list[str]()
    for role, machine, expires in known(own.files).certificates:
        if expires is None:
            yield from (old for old in before if (old.subject, old.machine) == (role, machine))
        elif expires - own.now < _EXPIRY_WARNING:
            is_over = expires <= own.now
            yield Finding(
                machine=machine,
                subject=role,
                severity="critical" if is_over else "warning",
                values={"day": f"{expires:%F}", "expired": "yes" if is_over else "no"},
                causes=(id_of("offline", machine), *members[:1]) if machine else (),
            )
            members += [id_of(certificate_expiring.kind, machine, role)] if machine else []
