"""Stop the laboratory completely, also after a crash. Disks of machines are kept.

This touches only parts of this home's laboratory: recorded processes, identified by pid and start
time, and everything in its network namespaces, which nothing else uses.
"""

import os
import shutil
from pathlib import Path

import psutil

from fleet.home.settings import Settings
from lab import cgroups, network, pc, pxe
from lab.addresses import lab_names
from lab.machine_processes import clear_remains, find_processes
from lab.pc import find_qemu
from lab.pc_store import list_pcs
from lab.processes import kill_and_wait
from lab.proxy_process import find_proxy, stop_proxy
from lab.store import lab_folder, lab_lock, list_records, machine_lock
from standalone.base.programs import captured


def cleanup_leftovers(settings: Settings) -> tuple[str, ...]:
    """Kill and remove all running parts of this laboratory; returns what it found.

    Does nothing if the laboratory is down or the user is not root.
    """
    names = lab_names(settings.home)
    if os.geteuid() != 0 or not (lab_folder(settings).exists() or network.namespaces_of(names)):
        return ()
    found = [
        *_end_machines(settings),
        *_end_pcs(settings),
        *_end_proxy(settings),
        *_end_pxe(settings),
        *_end_namespaces(settings),
    ]
    for mount in mounts_below(lab_folder(settings)):
        captured(["umount", "--lazy", str(mount)], check=True)
        found.append(f"mount {mount}")
    return tuple(found)


def release_idle(settings: Settings) -> None:
    """Remove the network and proxy if no machine is running and the proxy is unsupervised."""
    if any(find_processes(settings, record).all() for record in list_records(settings)):
        return
    if pc.find_strays(settings):
        return
    proxy = find_proxy(settings)
    if proxy is None or proxy.standalone:
        cleanup_leftovers(settings)


def mounts_below(folder: Path) -> tuple[Path, ...]:
    """The mount points below `folder`, deepest first."""
    points = [Path(mount.mountpoint) for mount in psutil.disk_partitions(all=True)]
    return tuple(point for point in reversed(points) if point.is_relative_to(folder))


def _end_machines(settings: Settings) -> list[str]:
    found: list[str] = []
    names = lab_names(settings.home)
    for record in list_records(settings):
        netns = names.machine_netns(record.number)
        if find_processes(settings, record).all() or netns in network.namespaces_of(names):
            found.append(f"machine {record.name}")
        with machine_lock(settings, record.name):
            clear_remains(settings, record)
    return found


def _end_pcs(settings: Settings) -> list[str]:
    """Cut the power of all PCs, and end each QEMU whose folder is gone."""
    found = [f"PC {record.name}" for record in list_pcs(settings) if find_qemu(settings, record)]
    for record in list_pcs(settings):
        with machine_lock(settings, record.name):
            pc.clear_remains(settings, record)
    strays = pc.find_strays(settings)
    kill_and_wait(strays, what="QEMU")
    return [*found, *(f"QEMU {mark.pid}" for mark in strays)]


def _end_pxe(settings: Settings) -> list[str]:
    found = pxe.find_services(settings)
    pxe.stop(settings)
    return ["dnsmasq and nginx"] if found else []


def _end_proxy(settings: Settings) -> list[str]:
    found = ["proxy"] if find_proxy(settings) else []
    stop_proxy(settings)
    return found


def _end_namespaces(settings: Settings) -> list[str]:
    """Remove all namespaces and the machines in them, even if a machine's folder is gone."""
    names = lab_names(settings.home)
    with lab_lock(settings):
        left = network.namespaces_of(names)
        for netns in left:
            if netns == names.netns:
                continue  # a user's own shell may be in there
            kill_and_wait(network.processes_in(netns), what=f"the processes in {netns}")
        network.down(names)
    cgroups.remove_group(cgroups.detect_kind(), names.netns)
    for folder in Path("/run/systemd/nspawn").glob(f"*/{names.netns}-*"):
        shutil.rmtree(folder)
    return [f"namespace {netns}" for netns in left]
