#!/usr/bin/python3 -IS
# Installed by Muster's role common; changes here are lost.
"""Report this machine's disks to Muster's monitor.

`read` runs smartctl for every disk, as root, and saves the results. `list` prints the disks that
the kernel has now, with those results. It opens no disk, so it is cheap and cannot hang on one.
"""

import fcntl
import json
import re
import subprocess
import sys
import threading
import time
from pathlib import Path
from typing import Any, NamedTuple

Facts = dict[str, Any]

TIMEOUT_SECONDS = 30.0
STALE_SECONDS = 120
# A SMART query restarts the spin-down timer of some drives, so an idle one is rarely asked.
IDLE_SECONDS = 3600
# smartctl's exit status is a bit mask. It never sets both of the lowest bits by itself.
ASLEEP = 3
NVME_TEMPERATURE_BIT = 0x02
SCSI_TEMPERATURE_WARNING = (0x0B, 0x01)
ATA_TEMPERATURES = {190, 194}
# Vendors reuse these ids, for example 198 for gigabytes read, so the name must match too.
ATA_COUNTERS = {
    5: ("reallocated", "Realloc|Retired|Bad_Bl"),
    10: ("errors", "Spin_Retry"),
    184: ("errors", "End-to-End"),
    187: ("errors", "Uncorr|Reported_UE"),
    197: ("pending", "^(Current_)?Pending_Sector"),
    198: ("uncorrectable", "Uncorrectable"),
}


class Disk(NamedTuple):
    """`attachment` changes when another disk takes its name, and `activity` with every I/O."""

    facts: Facts
    arguments: list[str]
    attachment: str = ""
    activity: str = ""


def attached(sysfs: Path) -> dict[str, Disk]:
    """The kernel's working disks by name. An NVMe disk's namespaces count once."""
    disks: dict[str, Disk] = {}
    for block in sorted((sysfs / "block").iterdir()):
        name = re.fullmatch(r"(sd[a-z]+|mmcblk\d+)|(nvme\d+)n\d+", block.name)
        is_dead = _text(block / "device/state") in {"offline", "transport-offline", "dead"}
        if name and not is_dead and _text(block / "size") not in {"", "0"}:
            disks.setdefault(name[1] or name[2], _disk(block))
    return disks


def _disk(block: Path) -> Disk:
    device = block / "device"
    path = str(device.resolve())
    external = bool(re.search(r"/(usb|session|fw)\d+/", path)) or (
        _text(block / "removable") == "1" or _text(device / "type") == "SD"
    )
    facts = {
        "model": _text(device / "model"),
        # A USB bridge reports its own serial number, or one that all of its kind share.
        "serial": "" if external else _text(device / "serial") or _text(device / "vpd_pg80", 4),
        "port": "/".join(re.split(r"/host\d|/nvme", path)[0].split("/")[-2:]),
        "external": int(external),
        "sectors": _text(block / "size"),
    }
    arguments = [f"/dev/{block.name}"]
    if not external and _text(device / "vendor") == "ATA":
        arguments.insert(0, "--device=sat")  # detecting the type could wake the disk
    elif not external and block.name.startswith("sd"):
        arguments.insert(0, "--log=error")  # SAS keeps its error counters there
    activity = _text(block / "stat") if _text(block / "queue/rotational") == "1" else ""
    return Disk(facts, arguments, _text(block / "diskseq"), activity)


def behind_raid(sysfs: Path) -> dict[str, Disk]:
    """The disks behind a MegaRAID controller, which the kernel does not see."""
    if not (sysfs / "module/megaraid_sas").exists():
        return {}
    scan = ["smartctl", "--json", "--scan"]
    found = subprocess.run(scan, capture_output=True, timeout=TIMEOUT_SECONDS, check=False)
    return {
        f"bus{Path(each['name']).name}-{each['type']}": Disk(
            {"external": 0, "port": f"{each['name']} {each['type']}"},
            [f"--device={each['type']}", "--log=error", each["name"]],
        )
        for each in _parsed(found.stdout).get("devices", ())
        if "megaraid" in each["type"]
    }


def summary(report: Facts) -> Facts:
    """What Muster needs of smartctl's JSON."""
    nvme = report.get("nvme_smart_health_information_log", {})
    temperature = report.get("temperature", {})
    sas_sensor = report.get("scsi_environmental_reports", {}).get("temperature_1", {})
    found = {
        "reallocated": report.get("scsi_grown_defect_list"),
        "errors": nvme.get("media_errors"),
        "wear_percent": nvme.get(
            "percentage_used", report.get("scsi_percentage_used_endurance_indicator")
        ),
        "spare_percent": nvme.get("available_spare"),
        "spare_threshold": nvme.get("available_spare_threshold"),
        **_counters(report),
        **_verdict(report),
    }
    found = {key: value for key, value in found.items() if value is not None}
    default_limit = 60 if report.get("rotation_rate") else 70
    return found | {
        "state": "read" if found else "silent",
        "serial": report.get("serial_number"),
        "model": report.get("model_name") or report.get("scsi_model_name"),
        "celsius": temperature.get("current") or sas_sensor.get("current"),
        "celsius_limit": temperature.get("op_limit_max")
        or temperature.get("drive_trip")
        or default_limit,
    }


def _counters(report: Facts) -> dict[str, int]:
    counts: dict[str, int] = {}
    for each in report.get("ata_smart_attributes", {}).get("table", ()):
        counter, names = ATA_COUNTERS.get(each["id"], ("", ""))
        # The raw value can pack several numbers. Its text starts with the count.
        count = re.match(r"\d+", each["raw"]["string"])
        if counter and count and re.search(names, each["name"]):
            counts[counter] = counts.get(counter, 0) + int(count[0])
    for each in report.get("scsi_error_counter_log", {}).values():
        counts["errors"] = counts.get("errors", 0) + each.get("total_uncorrected_errors", 0)
    return counts


def _verdict(report: Facts) -> Facts:
    """smartctl also says FAILED for a disk that is only too hot."""
    status = report.get("smart_status", {})
    if "passed" not in status:
        return {}
    bits = report.get("nvme_smart_health_information_log", {}).get("critical_warning", 0)
    scsi = status.get("scsi", {})
    failed = {
        each["id"]
        for each in report.get("ata_smart_attributes", {}).get("table", ())
        if each.get("when_failed") == "now" and each["flags"]["prefailure"]
    }
    only_hot = (
        bits == NVME_TEMPERATURE_BIT
        or (scsi.get("asc"), scsi.get("ascq")) == SCSI_TEMPERATURE_WARNING
        or bool(failed and failed <= ATA_TEMPERATURES)
    )
    return {
        "health": "passed" if status["passed"] or only_hot else "failing",
        "heat_warning": int(only_hot or bool(bits & NVME_TEMPERATURE_BIT)),
    }


def ask(disk: Disk, output: Path) -> Facts:
    """Run smartctl. One that the kernel cannot kill keeps `output` locked, so none pile up."""
    options = ["--json", "--info", "--health", "--attributes", f"--nocheck=standby,{ASLEEP}"]
    with output.open("ab") as file:
        try:
            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            return {"state": "hung"}
        file.truncate(0)
        process = subprocess.Popen(["smartctl", *options, *disk.arguments], stdout=file)
    try:
        status, answer = process.wait(TIMEOUT_SECONDS), output.read_bytes()
        # smartctl says SLEEP, not STANDBY, for any disk that fails to report its power mode.
        is_asleep = status == ASLEEP and b"in SLEEP mode" not in answer
        return {"state": "asleep"} if is_asleep else summary(_parsed(answer))
    except subprocess.TimeoutExpired:
        process.kill()
        threading.Thread(target=process.wait, daemon=True).start()
        return {"state": "hung"}
    except (AttributeError, KeyError, TypeError):  # JSON of another shape
        return {"state": "silent"}


def refresh(name: str, disk: Disk, folder: Path, *, raid: bool) -> None:
    saved, now = _saved(folder, name, disk), time.monotonic()
    is_idle = disk.activity and disk.activity == saved.get("activity")
    if not (is_idle and saved["facts"]["state"] == "read" and now - saved["asked"] < IDLE_SECONDS):
        answer = ask(disk, folder / f"{name}.out")
        serial = answer.get("serial") or saved.get("facts", {}).get("serial")
        saved = {"asked": now, "facts": answer | {"serial": serial}}
    saved |= {"at": now, "attachment": disk.attachment, "activity": disk.activity}
    new = folder / f"{name}.new"
    new.write_text(json.dumps(saved | {"raid": disk.facts if raid else None}))
    new.replace(folder / f"{name}.json")


def read(sysfs: Path, folder: Path) -> None:
    """Ask all disks at once, so that one that hangs delays no other."""
    from concurrent.futures import ThreadPoolExecutor  # noqa: PLC0415 - `list` must start quickly

    with ThreadPoolExecutor(64) as pool:
        disks = attached(sysfs)
        jobs = [pool.submit(refresh, *each, folder, raid=False) for each in disks.items()]
        hidden = behind_raid(sysfs)
        jobs += [pool.submit(refresh, *each, folder, raid=True) for each in hidden.items()]
    for path in folder.glob("*.json"):
        if path.stem not in disks | hidden:
            path.unlink()
    for job in jobs:
        job.result()


def listing(sysfs: Path, folder: Path) -> str:
    """One line per disk, in the format of Prometheus."""
    disks = [_described(folder, *each) for each in attached(sysfs).items()]
    serials = {each.get("serial") for each in disks} - {None}
    for path in sorted(folder.glob("bus*.json")):
        if facts := _saved(folder, path.stem, Disk({}, [])).get("raid"):
            disk = _described(folder, path.stem, Disk(facts, []))
            if disk.get("serial") not in serials:  # the controller may pass a disk through
                disks.append(disk)
    lines = (",".join(f'{key}="{_label(value)}"' for key, value in d.items()) for d in disks)
    return "".join(f"muster_disk{{{each}}} 1\n" for each in lines) + f"muster_disks {len(disks)}\n"


def _described(folder: Path, name: str, disk: Disk) -> Facts:
    saved = _saved(folder, name, disk)
    facts = {"device": name, "state": "waiting"}
    # The kernel's serial number wins, because it is also known while the disk sleeps.
    for source in (disk.facts, saved.get("facts", {}), {"serial": disk.facts.get("serial")}):
        facts |= {key: value for key, value in source.items() if value not in (None, "")}
    if saved and time.monotonic() - saved["at"] > STALE_SECONDS:
        facts["state"] = "stale"
    return facts


def _saved(folder: Path, name: str, disk: Disk) -> Facts:
    saved = _parsed(_text(folder / f"{name}.json"))
    return saved if saved.get("attachment") == disk.attachment else {}


def _parsed(text: str | bytes) -> Facts:
    try:
        return json.loads(text if isinstance(text, str) else text.decode(errors="replace"))
    except ValueError:
        return {}


def _text(path: Path, skip: int = 0) -> str:
    try:
        return path.read_bytes()[skip:].decode(errors="replace").strip("\0 \n")
    except OSError:
        return ""


def _label(value: object) -> str:
    return re.sub(r"[^\w .,:/+-]", "_", str(value), flags=re.ASCII)[:64]


if __name__ == "__main__":
    if sys.argv[1:] == ["read"]:
        read(Path("/sys"), Path("/run/muster-disks"))
    elif sys.argv[1:] == ["list"]:
        sys.stdout.write(listing(Path("/sys"), Path("/run/muster-disks")))
    else:
        sys.exit("Usage: muster-disks read|list")
