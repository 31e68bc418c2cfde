"""Prints a machine's processes, its logins, its disk usage, or the troubleshooter's evidence.

The first argument names the function. The probe changes nothing and reads no process command
lines, which may hold secrets.
"""

from __future__ import annotations

import json
import os
import pwd
import re
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path
from typing import Any

# Network filesystems are left out: statvfs hangs if their server is down.
_LOCAL = {"ext2", "ext3", "ext4", "xfs", "btrfs", "zfs", "f2fs", "vfat", "exfat", "tmpfs"}
_CACHES = {"apt": "/var/cache/apt/archives", "journal": "/var/log/journal"}
_SAMPLES = 10
_LARGEST = 10
_FILLED = 10  # percent; an emptier tmpfs is of no interest
_FIRST_USER = 1000
# Fetch only the release files, into a temporary folder, and run no hooks.
_APT_CONFIG = """
#clear Acquire::IndexTargets;
#clear APT::Update;
Dir::State::lists "{0}"; Dir::Cache "{0}";
Acquire::Retries "0"; Acquire::http::Timeout "10"; Acquire::https::Timeout "10";
"""


def output(*command: str, seconds: float = 30, errors: bool = False) -> str:
    """Run a command and return its stdout, or its stderr if `errors` is set."""
    done = subprocess.run(
        command,
        capture_output=True,
        timeout=seconds,
        check=False,
        env={**os.environ, "LC_ALL": "C"},
    )
    return (done.stderr if errors else done.stdout).decode(errors="replace")


def read(path: str | Path) -> str:
    return Path(path).read_text(errors="replace")


def filesystems() -> list[dict[str, Any]]:
    """The writable local filesystems, the fullest first."""
    found: dict[int, dict[str, Any]] = {}
    for line in read("/proc/mounts").splitlines():
        _, escaped, kind, options = line.split()[:4]
        mount = re.sub(r"\\([0-7]{3})", lambda code: chr(int(code[1], 8)), escaped)
        if mount != "/" and (kind not in _LOCAL or "ro" in options.split(",")):
            continue
        with suppress(OSError, ZeroDivisionError):
            stats, device = os.statvfs(mount), os.stat(mount).st_dev
            used = stats.f_blocks - stats.f_bfree
            usage = {
                "mount": mount,
                "device": device,
                "is_memory": kind == "tmpfs" and mount != "/",
                "percent": 100 * used / (used + stats.f_bavail),
                "inodes": 100 - 100 * stats.f_ffree / stats.f_files if stats.f_files else 0,
                "used": used * stats.f_frsize,
                "free": stats.f_bavail * stats.f_frsize,
            }
            found.setdefault(device, usage)
    return sorted(found.values(), key=lambda each: -max(each["percent"], each["inodes"]))


def full_filesystems(limit: float) -> list[dict[str, Any]]:
    found = [each for each in filesystems() if max(each["percent"], each["inodes"]) >= limit]
    for each in found[:3]:
        each["largest"] = largest_on(each, seconds=10)[0][:3]
        each["caches"] = {
            name: sum(usage("-s", path, seconds=10)[0].values())
            for name, path in _CACHES.items()
            if os.path.isdir(path) and os.stat(path).st_dev == each["device"]
        }
    return found


def usage(*arguments: str, seconds: int) -> tuple[dict[str, int], bool]:
    """The sizes that `du` reports in time, by path, and whether it had to be stopped."""
    began = time.monotonic()
    command = ("timeout", str(seconds), "stdbuf", "-o0", "du", "-x0B1", *arguments)
    found = re.findall(r"(\d+)\t([^\0]*)\0", output(*command, seconds=seconds + 10))
    return {path: int(size) for size, path in found}, time.monotonic() - began >= seconds


def largest_on(disk: dict[str, Any], seconds: int) -> tuple[list[tuple[str, int]], bool]:
    """The files and folders with 2 % of what is used, unless that is due to others of them."""
    least = max(1, disk["used"] // 50)
    sizes, cut = usage("-a", f"--threshold={least}", disk["mount"], seconds=seconds)
    rest = dict(sizes)
    for path, size in sizes.items():
        if os.path.dirname(path) in rest:
            rest[os.path.dirname(path)] -= size
    found = [(at, sizes[at]) for at in sizes if rest[at] >= least and at != disk["mount"]]
    return sorted(found, key=lambda each: -rest[each[0]]), cut


def space(folder: str) -> dict[str, Any]:
    """Each filesystem with its largest entries, or a folder's filesystem with the folder's."""
    disks = [each for each in filesystems() if not each["is_memory"] or each["percent"] >= _FILLED]
    if folder:
        folder = os.path.realpath(folder)
        device = os.stat(folder).st_dev if os.path.isdir(folder) else None
        disks = [each for each in filesystems() if each["device"] == device]

    def largest(disk: dict[str, Any]) -> tuple[list[tuple[str, int]], bool]:
        if not folder:
            return largest_on(disk, seconds=30)
        sizes, cut = usage("-ad1", folder, seconds=30)
        sizes.pop(folder, None)
        return sorted(sizes.items(), key=lambda each: -each[1]), cut

    with ThreadPoolExecutor(max(1, len(disks))) as pool:
        found = list(pool.map(largest, disks))
    rows = []
    for disk, (entries, _) in zip(disks, found, strict=True):
        rows += [disk | {"path": disk["mount"], "kind": "filesystem"}]
        for path, size in entries[:_LARGEST]:
            kind = "folder" if os.path.isdir(path) else "file"
            rows.append({"path": path, "kind": kind, "used": size})
    return {"rows": rows, "cut": any(cut for _, cut in found)}


def process_stats() -> dict[str, list[str]]:
    """Read the fields of /proc/PID/stat, starting at the state field."""
    found = {}
    for pid in filter(str.isdigit, os.listdir("/proc")):
        with suppress(OSError):
            found[pid] = read(f"/proc/{pid}/stat").rpartition(")")[2].split()
    del found[str(os.getpid())]
    return found


def processes() -> list[dict[str, Any]]:
    """All processes, with their use of the CPU over about a second."""
    began, samples = time.monotonic(), [process_stats()]
    for _ in range(_SAMPLES):
        time.sleep(1 / _SAMPLES)
        samples.append(process_stats())
    ticks = (time.monotonic() - began) * os.sysconf("SC_CLK_TCK")
    found = []
    for pid, last in samples[-1].items():
        with suppress(OSError, KeyError, IndexError):
            used = sum(int(last[at]) - int(samples[0][pid][at]) for at in (11, 12))
            unit = re.search(
                r"(?m)/system\.slice/(?:.*/)?([^/\n]+\.service)$", read(f"/proc/{pid}/cgroup")
            )
            found.append(
                {
                    "pid": int(pid),
                    "name": read(f"/proc/{pid}/comm").strip(),
                    "user": owner(f"/proc/{pid}"),
                    "unit": unit[1] if unit else None,
                    "cpu": 100 * used / ticks,
                    "never_sleeps": all(sample[pid][0] == "R" for sample in samples),
                    "memory": int(last[21]) * os.sysconf("SC_PAGE_SIZE"),
                }
            )
    return found


def top_processes() -> list[dict[str, Any]]:
    found = processes()
    return (
        sorted(found, key=lambda p: -p["cpu"])[:3] + sorted(found, key=lambda p: -p["memory"])[:1]
    )


def owner(path: str) -> str:
    uid = os.stat(path).st_uid
    try:
        return pwd.getpwuid(uid).pw_name
    except KeyError:
        return str(uid)


def logins() -> list[dict[str, Any]]:
    """Terminals in use, and desktops. Debian 13 has no utmp, and logind needs libpam-systemd."""
    booted, found = time.time() - time.clock_gettime(time.CLOCK_BOOTTIME), {}
    terminals = {}
    for path in (*Path("/dev/pts").glob("[0-9]*"), *Path("/dev").glob("tty?*")):
        with suppress(OSError):
            terminals[path.stat().st_rdev] = path
    for pid, fields in process_stats().items():
        with suppress(OSError, KeyError):
            device, name = terminals[int(fields[4])], read(f"/proc/{pid}/comm").strip()
            is_waiting = name in {"agetty", "Xorg"} or 0 < device.stat().st_uid < _FIRST_USER
            if fields[3] == pid and not is_waiting:
                since = booted + int(fields[19]) / os.sysconf("SC_CLK_TCK")
                found[str(device.relative_to("/dev"))] = owner(str(device)), since
    for session in re.findall(r"(?m)^ *(\w+) ", output("loginctl", "list-sessions", "--no-legend")):
        shown = dict(re.findall(r"(\w+)=(.*)", output("loginctl", "show-session", session)))
        if shown.get("Class") == "user" and shown.get("Type") in {"x11", "wayland"}:
            since = time.time() - time.monotonic() + int(shown["TimestampMonotonic"]) / 1e6
            found[shown.get("TTY") or f"desktop {session}"] = shown["Name"], since
    return [{"user": user, "terminal": at, "since": int(t)} for at, (user, t) in found.items()]


def memory_percent() -> float:
    fields = dict(re.findall(r"(\w+): +(\d+)", read("/proc/meminfo")))
    return 100 - 100 * int(fields["MemAvailable"]) / int(fields["MemTotal"])


def io_wait() -> float:
    """Measure the share of CPU time spent in I/O wait over half a second."""
    before = read("/proc/stat").split()[1:9]
    time.sleep(0.5)
    spent = [int(now) - int(before[at]) for at, now in enumerate(read("/proc/stat").split()[1:9])]
    return 100 * spent[4] / max(1, sum(spent))


def units(service: str) -> list[dict[str, Any]]:
    """Report on the given service and on systemd units that failed or keep restarting."""
    listing = output(
        "systemctl", "list-units", "--state=failed,auto-restart", "--plain", "--no-legend"
    )
    found = {}
    for name in filter(None, (service, *re.findall(r"(?m)^\S+", listing)[:8])):
        shown = output("systemctl", "show", "-pId,LoadState,ActiveState,Result", "--", name)
        fields = dict(re.findall(r"(\w+)=(.*)", shown))
        journal = output("journalctl", "-qb", "-n8", "-ocat", f"--unit={fields['Id']}")
        unit = {
            "name": fields["Id"],
            "asked": name == service,
            "state": "missing" if fields["LoadState"] == "not-found" else fields["ActiveState"],
            "result": fields.get("Result", "success"),
            "journal": [line[:2000] for line in journal.splitlines()[-8:]],
        }
        found.setdefault(fields["Id"], unit)
    return list(found.values())


def oom_kills() -> list[str]:
    found = output("journalctl", "-qk", "--since=-24h", "-perr", "-n500", "-oshort-iso")
    return [line for line in found.splitlines() if "Killed process" in line][-3:]


def apt() -> dict[str, Any]:
    """The errors of `apt-get update`, and the source files in which every source fails."""
    with tempfile.TemporaryDirectory(dir="/run") as folder:
        os.chmod(folder, 0o755)  # noqa: S103 - apt downloads as its own user
        config = Path(folder, "config")
        config.write_text(_APT_CONFIG.format(folder))
        text = output(
            "apt-get", "-c", str(config), "update", "--error-on=any", errors=True, seconds=45
        )
    errors = [line for line in text.splitlines() if line.startswith("E: ")]
    said, broken, working = "\n".join(errors), [], 0
    for path in [
        *Path("/etc/apt").glob("sources.list"),
        *Path("/etc/apt/sources.list.d").glob("*"),
    ]:
        if path.suffix in {".list", ".sources"}:
            urls = re.findall(
                r"(?:https?|file):/\S+", re.sub(r"#.*|(?<=//)[^/\s]*@", "", read(path))
            )
            if str(path) in said.split() or (urls and all(url.rstrip("/") in said for url in urls)):
                broken.append(str(path))
            elif urls:
                working += 1
    return {"errors": errors[:4], "files": broken, "working": working}


def evidence(full_percent: str, with_apt: str, service: str) -> dict[str, Any]:
    """Run all checks. `with_apt` and `service` may be empty."""
    with ThreadPoolExecutor() as pool:
        checks: dict[str, Any] = {
            "processes": pool.submit(top_processes),
            "io_wait": pool.submit(io_wait),
        }
        checks["processes"].exception()  # finish sampling before the other checks add load
        checks["filesystems"] = pool.submit(full_filesystems, float(full_percent))
        checks["memory_percent"] = pool.submit(memory_percent)
        checks["units"] = pool.submit(units, service)
        checks["oom_kills"] = pool.submit(oom_kills)
        if with_apt:
            checks["apt"] = pool.submit(apt)
    failed = {name: repr(each.exception()) for name, each in checks.items() if each.exception()}
    found = {name: each.result() for name, each in checks.items() if name not in failed}
    return {**found, "unchecked": failed}


if __name__ == "__main__":
    json.dump(globals()[sys.argv[1]](*sys.argv[2:]), sys.stdout)
