"""Readings that only the rules need. Like all metrics, they are untrusted. Pure."""

from collections.abc import Iterable
from itertools import islice
from typing import NamedTuple

from pydantic import BaseModel

from fleet.machines.readings.exporter import (
    MAX_ITEMS,
    NOT_ZERO,
    Metrics,
    clean,
    flag,
    number,
    whole,
)
from fleet.machines.readings.graphics import Graphics, read_graphics

_TABLES = {
    "conntrack": ("node_nf_conntrack_entries", "node_nf_conntrack_entries_limit"),
    "files": ("node_filefd_allocated", "node_filefd_maximum"),
}


class Link(NamedTuple):
    """A network interface's counters, for both directions."""

    errors: int
    packets: int


class Incident(BaseModel, frozen=True):
    """Something that a PC has recovered from. `kind` is that of its condition."""

    kind: str = ""
    cause: str = ""
    detail: str = ""
    evidence: str = ""


class System(BaseModel, frozen=True):
    """Ages are in seconds, by the machine's own clock. None is unknown."""

    is_container: bool = False
    has_own_memory: bool = True
    bans_logins: bool = True
    """Whether fail2ban or a similar program may be running."""
    exporter: str | None = None
    """The exporter's socket is "enabled", "disabled" or "absent"."""
    textfile_error: bool | None = None
    update_count_age: int | None = None
    package_lists_age: int | None = None
    clock_offset: int | None = None
    """How far the clock is ahead of the control node's, at least."""
    oom_victim: str | None = None
    oom_age: int | None = None
    fstab: dict[str, str] = {}
    """By mount point: "rw", "ro" or "missing"."""
    mount_errors: dict[str, str] = {}
    restarts: dict[str, int] = {}
    """How often systemd has restarted a unit since it was last started by hand."""
    links: dict[str, Link] = {}
    """Only those that have had errors."""
    raid_missing: dict[str, int] | None = None
    """The number of missing or failed members of each degraded array."""
    tables: dict[str, int] = {}
    """How full the kernel's tables are, in percent."""
    tmpfs: dict[str, int] = {}
    """How full /tmp and /run are, in percent, if they are in memory."""
    is_dpkg_interrupted: bool | None = None
    graphics: Graphics | None = None
    name_conflicts: dict[str, str] = {}
    """By an application's name: the address of the other device that answers for it."""
    incidents: dict[str, Incident] = {}
    """The latest ones, however old, by id."""
    failed_kernels: dict[str, str] = {}
    """By release: whether its trial failed at "boot" or for lack of a "network"."""
    boot_clock_lag: int | None = None
    """How far the hardware clock was behind the control node's when the machine started."""
    is_on_battery: bool = False


def read_system(metrics: Metrics, asked: tuple[float, float] | None) -> System | None:
    """`asked` is when the control node sent the request, and when it had the answer."""
    time = whole(metrics, "muster_time_seconds")

    def age(moment: float | None) -> int | None:
        return None if time is None or not moment else max(0, time - int(moment))

    kills = metrics.by_label("muster_oom_kill_seconds", "process")
    written = metrics.values("node_textfile_mtime_seconds", r'\bapt\.prom"')
    found = System(
        is_container=bool(flag(metrics, "muster_container")),
        has_own_memory=not flag(metrics, "muster_host_memory"),
        bans_logins=flag(metrics, "muster_bans_logins") is not False,
        exporter=next(map(clean, metrics.by_label("muster_exporter", "state")), None),
        textfile_error=flag(metrics, "node_textfile_scrape_error"),
        update_count_age=age(max(written, default=None)),
        package_lists_age=age(number(metrics, "muster_package_lists_seconds")),
        clock_offset=_offset(time, *asked) if asked and time is not None else None,
        oom_victim=next(map(clean, kills), None),
        oom_age=age(max(kills.values(), default=None)),
        fstab=_by_mount(metrics, "muster_fstab", "state"),
        mount_errors=_by_mount(metrics, "node_filesystem_device_error", "device_error"),
        restarts=_counts(metrics, "node_systemd_service_restart_total", "name"),
        tmpfs=_counts(metrics, "muster_tmpfs_percent", "mountpoint"),
        is_dpkg_interrupted=flag(metrics, "muster_dpkg_interrupted"),
        graphics=read_graphics(metrics),
        name_conflicts=_bounded(
            (labels.get("name", ""), clean(labels.get("address", "")))
            for labels, _ in metrics.samples("muster_name_conflict", NOT_ZERO)
        ),
        incidents=_bounded(
            (
                labels.get("id", ""),
                Incident.model_validate({k: clean(v) for k, v in labels.items()}),
            )
            for labels, _ in metrics.samples("muster_incident")
        ),
        failed_kernels=_bounded(
            (labels.get("release", ""), clean(labels.get("cause", "")))
            for labels, _ in metrics.samples("muster_failed_kernel")
        ),
        boot_clock_lag=_boot_clock_lag(metrics, asked[0]) if asked else None,
        is_on_battery=_is_on_battery(metrics),
        links=_links(metrics),
        raid_missing=_raid(metrics),
        tables={
            name: min(100, round(100 * (number(metrics, used) or 0) / size))
            for name, (used, limit) in _TABLES.items()
            if (size := whole(metrics, limit))
        },
    )
    return None if found == System() else found


def _offset(time: int, sent: float, received: float) -> int:
    """A slow answer is no wrong clock: any time between request and answer is right."""
    return int(time - min(max(time, int(sent)), received))


def _boot_clock_lag(metrics: Metrics, now: float) -> int | None:
    clock, uptime = (whole(metrics, f"muster_{each}_seconds") for each in ("boot_clock", "uptime"))
    return None if clock is None or uptime is None else int(now) - uptime - clock


def _is_on_battery(metrics: Metrics) -> bool:
    """A battery may also discharge on mains, down to its charge limit. A mouse's is a "Device"."""
    draining = metrics.by_label("node_power_supply_info", "scope", 'status="Discharging"')
    has_mains = any(metrics.values("node_power_supply_online"))
    return bool(draining.keys() - {"Device"}) and not has_mains


def _bounded[T](items: Iterable[tuple[str, T]]) -> dict[str, T]:
    return {clean(name): value for name, value in islice(items, MAX_ITEMS)}


def _by_mount(metrics: Metrics, name: str, label: str) -> dict[str, str]:
    found = (labels for labels, _ in metrics.samples(name, NOT_ZERO))
    return _bounded((each.get("mountpoint", ""), clean(each.get(label, ""))) for each in found)


def _counts(metrics: Metrics, name: str, label: str, matching: str = NOT_ZERO) -> dict[str, int]:
    return _bounded((key, int(n)) for key, n in metrics.by_label(name, label, matching).items())


def _links(metrics: Metrics) -> dict[str, Link]:
    def total(counter: str) -> dict[str, int]:
        received, sent = (
            _counts(metrics, f"node_network_{direction}_{counter}_total", "device")
            for direction in ("receive", "transmit")
        )
        return {name: received.get(name, 0) + sent.get(name, 0) for name in received | sent}

    errors = total("errs")
    packets = total("packets") if errors else {}
    return {name: Link(count, packets.get(name, 0)) for name, count in errors.items()}


def _raid(metrics: Metrics) -> dict[str, int] | None:
    required = _counts(metrics, "node_md_disks_required", "device")
    if not required and not metrics.values("node_scrape_collector_success", '"mdadm".* 1$'):
        return None
    active, failed = (
        _counts(metrics, "node_md_disks", "device", f'state="{state}"')
        for state in ("active", "failed")
    )
    lost = {name: max(n - active.get(name, 0), failed.get(name, 0)) for name, n in required.items()}
    return {name: count for name, count in lost.items() if count > 0}
