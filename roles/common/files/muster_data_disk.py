"""Prepares and mounts a machine's data disk. Prints JSON, or fails with the reason.

look                    the disks, and what is in the way of mounting one
format SERIAL CONTENTS  erase that disk, if its contents still have this fingerprint
mount UUID              mount that filesystem, now and whenever it appears
backups                 keep the folder of the role backup_target on it
release                 undo `mount` and `backups`; the files stay on the disk
"""

import fcntl
import hashlib
import json
import os
import shutil
import subprocess
import sys
import uuid
from pathlib import Path
from typing import Any

MOUNT = Path("/srv/muster-disk")
BACKUPS = Path("/var/lib/muster-backups")
_ON_DISK = MOUNT / BACKUPS.name
_FSTAB = Path("/etc/fstab")
_UNITS = Path("/etc/systemd/system")
_UNIT = r"srv-muster\x2ddisk.mount"
_DROP_IN = _UNITS / f"{_UNIT}.d" / "muster.conf"
_OPTIONS = "nofail,nodev,nosuid,x-systemd.device-timeout=30"
_ORDER = b"""\
# Made by Muster's role common; changes here are lost.
[Unit]
Wants=nomad-volumes.service
Before=docker.service nomad.service nomad-tasks.service nomad-volumes.service
"""
_COLUMNS = "PATH,TYPE,SERIAL,MODEL,SIZE,RO,PTUUID,FSTYPE,UUID,LABEL,MOUNTPOINTS"
_PACKAGES = {"chattr": "e2fsprogs", "sfdisk": "fdisk"}
Device = dict[str, Any]


def run(*argv: str | Path, given: str = "", check: bool = True) -> str:
    done = subprocess.run(
        argv, input=given, capture_output=True, text=True, errors="replace", check=False
    )
    if done.returncode and check:
        sys.exit(f"{argv[0]} failed: {(done.stderr or done.stdout).strip()[-300:]}")
    return done.stdout


def look() -> dict[str, Any]:
    is_mounted = MOUNT.is_mount()
    is_local = BACKUPS.is_dir() and not BACKUPS.is_symlink() and not BACKUPS.is_mount()
    return {
        "disks": disks(),
        "is_mounted": is_mounted,
        "is_configured": with_entry(_fstab(), "") != _fstab(),
        "has_files": not is_mounted and _has_files(MOUNT),
        "backup_bytes": int(run("du", "-sb", BACKUPS, check=False).split()[0]) if is_local else 0,
        "lacks": [package for name, package in _PACKAGES.items() if not shutil.which(name)],
    }


def disks() -> list[Device]:
    listing = run("lsblk", "--json", "--bytes", "--tree", "--output", _COLUMNS, check=False)
    sources = run("findmnt", "--fstab", "--evaluate", "-rno", "SOURCE,TARGET", check=False)
    lines = (line.partition(" ") for line in sources.splitlines())
    listed = {os.path.realpath(source): target for source, _, target in lines}
    return [
        described(each, listed) | {"is_busy": _is_busy(each["path"]), "ids": _ids(each["path"])}
        for each in json.loads(listing or "{}").get("blockdevices", ())
        if each["type"] == "disk" and each["size"] and not each["path"].startswith("/dev/zram")
    ]


def described(disk: Device, listed: dict[str, str]) -> Device:
    """One of lsblk's disks. `listed` has the mount points of /etc/fstab by device. Pure."""
    parts = _with_children(disk)
    contents = [[each[key] for key in ("size", "ptuuid", "fstype", "uuid")] for each in parts]
    mounts = {at for each in parts for at in (*each["mountpoints"], listed.get(each["path"])) if at}
    return {
        "path": disk["path"],
        "serial": (disk["serial"] or "").strip(),
        "model": (disk["model"] or "").strip(),
        "size": disk["size"],
        "partitions": [each["path"] for each in parts if each["type"] == "part"],
        "filesystems": [
            {"type": each["fstype"] or "?", "label": each["label"] or "", "uuid": each["uuid"]}
            for each in parts
            if each["fstype"] or each["type"] == "part"
        ],
        "mounts": sorted(mounts),
        "is_read_only": disk["ro"],
        "contents": hashlib.sha256(json.dumps(contents).encode()).hexdigest()[:16],
    }


def format_disk(serial: str, contents: str) -> str:
    """Returns the new filesystem's UUID."""
    found = [each for each in disks() if each["serial"] == serial]
    if [(each["contents"], each["is_busy"], each["mounts"]) for each in found] != [
        (contents, False, [])
    ]:
        sys.exit(f"The disk {serial} has changed or is in use. Nothing was erased.")
    device, partition, filesystem = found[0]["path"], uuid.uuid4(), str(uuid.uuid4())
    run("wipefs", "--all", *found[0]["partitions"], device)
    table = f"label: gpt\ntype=linux, name=muster-data, uuid={partition}\n"
    run("udevadm", "settle", check=False)
    run("sfdisk", "--lock", "--wipe-partitions=always", device, given=table)
    path = f"/dev/disk/by-partuuid/{partition}"
    run("udevadm", "wait", "--timeout=120", "--settle", path)
    run("mkfs.ext4", "-q", "-m0", "-Lmuster-data", f"-U{filesystem}", path)
    run("udevadm", "trigger", "--settle", path)
    return filesystem


def mount(filesystem: str) -> dict[str, bool]:
    """An absent disk is still entered in /etc/fstab, and its mount point locked."""
    device, was_mounted = Path("/dev/disk/by-uuid", filesystem), MOUNT.is_mount()
    if was_mounted and filesystem not in run("findmnt", "-no", "UUID", MOUNT).split():
        sys.exit(f"Another filesystem is mounted at {MOUNT}. Unmount it, or reboot.")
    if not was_mounted:
        if _has_files(MOUNT):
            sys.exit(f"{MOUNT} has files, which the disk would hide. Move them away.")
        MOUNT.mkdir(parents=True, exist_ok=True)
        # Not even root can write to an immutable folder.
        run("chattr", "+i", MOUNT)
        if device.exists():
            run("mount", "-o", _OPTIONS, device, MOUNT)
            # sshd requires this of the folders above the backups' keys.
            os.chown(MOUNT, 0, 0)
            MOUNT.chmod(0o755)
    changed = _configure(filesystem)
    return {"changed": changed or was_mounted != MOUNT.is_mount(), "is_mounted": MOUNT.is_mount()}


def with_entry(fstab: bytes, filesystem: str) -> bytes:
    """/etc/fstab with this filesystem at the mount point, or for "" with none. Pure."""
    lines = fstab.splitlines(keepends=True)
    own = [x for x in lines if x.split()[1:2] == [bytes(MOUNT)] and not x.lstrip().startswith(b"#")]
    if [line.split()[0] for line in own] == [f"UUID={filesystem}".encode()]:
        return fstab  # with the owner's options
    rest = b"".join(line for line in lines if line not in own)
    if not filesystem:
        return rest
    rest += b"\n" if rest and not rest.endswith(b"\n") else b""
    return rest + f"UUID={filesystem} {MOUNT} auto {_OPTIONS} 0 2\n".encode()


def backups() -> dict[str, bool]:
    if MOUNT.is_mount():
        return {"changed": move(BACKUPS, _ON_DISK)}
    if changed := not os.path.lexists(BACKUPS) and not _aside(BACKUPS).exists():
        BACKUPS.symlink_to(_ON_DISK)
    return {"changed": changed}


def move(folder: Path, target: Path) -> bool:
    """Move a folder to another disk, and leave a symlink. It can be repeated after a crash."""
    old, copy = _aside(folder), _aside(target)
    if folder.is_mount() or (folder.is_symlink() and folder.readlink() != target):
        return False  # the owner has put it elsewhere
    if folder.is_symlink() and target.exists() and not old.exists():
        return False
    if old.exists() and (copy.exists() or not target.exists()):
        old.rename(folder)
    if not folder.is_symlink() and folder.exists():
        if _has_files(target):
            sys.exit(f"Both {folder} and {target} hold backups. Rename one of them.")
        if b" %s/" % os.fsencode(folder.resolve()) in Path("/proc/self/mounts").read_bytes():
            sys.exit(f"Something is mounted in {folder}; a move would empty it. Unmount it first.")
        _copy_and_switch(folder, target)
    target.mkdir(exist_ok=True)
    if not folder.is_symlink():
        folder.symlink_to(target)
    if old.exists():
        run("sync", "--file-system", target, old)
        shutil.rmtree(old)
    return True


def release() -> None:
    if MOUNT.is_mount():
        run("umount", MOUNT)
    _configure("")
    if MOUNT.is_mount():  # systemd mounts all of fstab again whenever a unit starts
        run("umount", MOUNT)
    if BACKUPS.is_symlink() and BACKUPS.readlink() == _ON_DISK:
        BACKUPS.unlink()
    if MOUNT.exists():
        run("chattr", "-i", MOUNT)


def _copy_and_switch(folder: Path, target: Path) -> None:
    old, copy, before = _aside(folder), _aside(target), _listing(folder)
    shutil.rmtree(copy, ignore_errors=True)
    try:
        run("cp", "--archive", folder, copy)
        run("sync", "--file-system", copy)
        run("diff", "--recursive", "--brief", "--no-dereference", folder, copy)
        folder.rename(old)  # from here on, nobody can log in
        if _is_root_of_a_process(old) or _listing(old) != before:
            old.rename(folder)
            sys.exit(f"A backup is using {folder}, so it was not moved. Try again afterwards.")
    except SystemExit:
        shutil.rmtree(copy, ignore_errors=True)
        raise
    copy.rename(target)


def _configure(filesystem: str) -> bool:
    """Write or, for "", remove the entry and its units. Returns whether anything changed."""
    changed = _write(_FSTAB.resolve(), with_entry(_fstab(), filesystem))
    links, wanted = set(_UNITS.glob(f"*.device.wants/{_UNIT}")), set[Path]()
    if filesystem:
        changed |= _write(_DROP_IN, _ORDER)
        # This mounts a disk that appears after the boot has stopped waiting for it.
        device = f"dev/disk/by-uuid/{filesystem}".replace("-", r"\x2d").replace("/", "-")
        wanted.add(_UNITS / f"{device}.device.wants" / _UNIT)
    else:
        _DROP_IN.unlink(missing_ok=True)
    for link in links - wanted:
        link.unlink()
    for link in wanted - links:
        link.parent.mkdir(exist_ok=True)
        link.symlink_to(f"/run/systemd/generator/{_UNIT}")
    if changed := changed or links != wanted:
        run("systemctl", "daemon-reload")
    return changed


def _write(path: Path, content: bytes) -> bool:
    if path.exists() and path.read_bytes() == content:
        return False
    path.parent.mkdir(exist_ok=True)
    new = path.with_name(f"{path.name}.muster")
    new.touch()
    if path.exists():
        shutil.copymode(path, new)
    new.write_bytes(content)
    run("sync", new)
    new.replace(path)
    return True


def _fstab() -> bytes:
    return _FSTAB.read_bytes() if _FSTAB.exists() else b""


def _aside(folder: Path) -> Path:
    return folder.with_name(f"{folder.name}.moving")


def _has_files(folder: Path) -> bool:
    return folder.exists() and any(folder.iterdir())


def _listing(folder: Path) -> list[str]:
    return sorted(run("find", folder, "-mindepth", "1", "-printf", r"%P %s %C@\n").splitlines())


def _is_root_of_a_process(folder: Path) -> bool:
    roots = ("find", "/proc", "-maxdepth", "2", "-name", "root", "-lname", folder.resolve())
    return bool(run(*roots, check=False))


def _with_children(device: Device) -> list[Device]:
    return [device, *(x for child in device.get("children", ()) for x in _with_children(child))]


def _ids(device: str) -> list[str]:
    links = Path("/dev/disk/by-id").glob("*")
    return sorted(link.name for link in links if str(link.resolve()) == device)


def _is_busy(device: str) -> bool:
    """Whether a mount, swap, array, volume group or pool has claimed any part of the disk."""
    try:
        os.close(os.open(device, os.O_RDONLY | os.O_EXCL))
    except OSError:
        return True
    return False


def main(action: str, *arguments: str) -> None:
    os.umask(0o022)
    os.environ["PATH"] += ":/usr/sbin:/sbin"
    actions = {"format": format_disk, "mount": mount, "backups": backups, "release": release}
    try:
        if action != "look":
            # An earlier run goes on if only its connection has ended.
            fcntl.flock(os.open("/run/muster-data-disk.lock", os.O_CREAT, 0o600), fcntl.LOCK_EX)
        json.dump(look() if action == "look" else actions[action](*arguments), sys.stdout)
    except OSError as error:
        sys.exit(str(error))


if __name__ == "__main__":
    main(*sys.argv[1:])
