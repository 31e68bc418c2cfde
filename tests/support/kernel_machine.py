"""A laboratory machine that goes on under QEMU, with the kernel of an installed PC.

Emulation is slow, so configure the machine as a container first. `convert` then makes a disk of
its files. It keeps its host keys, and gets its address from a DHCP server on another machine.

Its clock counts instructions (`-icount`), so its timeouts hold however busy the host is: Nomad, for
example, ignores a CNI plugin that takes three seconds to start. The clock therefore falls behind.
"""

import hashlib
import shutil
import subprocess
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path

from clients.ssh.shell import Shell
from fleet.base.host.namespaces import namespace_path
from fleet.home.settings import Settings
from fleet.machines import qmp
from lab import machine as laboratory
from lab import network
from lab.addresses import lab_names, lab_subnet
from lab.image import ensure_base
from lab.qemu import OLD_CPU, PROGRAM
from lab.store import load_record
from runtime.opening import known_machines
from standalone.base.errors import MusterError
from standalone.base.locks import exclusively
from tests.support.waiting import wait_for

SECONDS = 900.0
SYSTEM_SERIAL = "SYSTEM-1"
INSTALL = (
    "export DEBIAN_FRONTEND=noninteractive; apt-get update; "
    "apt-get install --yes -o DPkg::Lock::Timeout=600 -o DPkg::Options::=--force-unsafe-io"
)
# Nomad links each module into each `exec` task, so those of absent hardware are left out.
_KERNEL = f"""
mkdir -p /etc/initramfs-tools/conf.d /usr/share/initramfs-tools/modules.d /kernel
echo MODULES=list >/etc/initramfs-tools/conf.d/list
printf '%s\\n' virtio_pci virtio_blk ext4 crc32c_generic >/usr/share/initramfs-tools/modules.d/qemu
{INSTALL} initramfs-tools zstd linux-image-amd64
release=$(linux-version list)
cp /boot/vmlinuz-$release /kernel/vmlinuz
cp /boot/initrd.img-$release /kernel/initrd
cd /usr/lib/modules/$release/kernel
rm -r sound drivers/net/*/ drivers/scsi/*/
ls -d drivers/* | grep -Evx 'drivers/(block|char|net|scsi|usb|virtio)' | xargs rm -r
ls -d drivers/usb/* | grep -Evx 'drivers/usb/(common|core|host|storage)' | xargs rm -r
depmod $release
mkdir /kernel/modules
mv /usr/lib/modules/$release /kernel/modules
"""
# What Debian's installer adds to a base system.
_AS_INSTALLED = f"""
{INSTALL} apparmor dhcpcd-base e2fsprogs fdisk ifupdown kmod
printf '%s\\n' 'auto lo' 'iface lo inet loopback' 'allow-hotplug eth0' 'iface eth0 inet dhcp' \\
    >/etc/network/interfaces
sed -i -e 's/^duid/#&/' -e 's/^#clientid$/clientid/' /etc/dhcpcd.conf
echo '/dev/vda / ext4 errors=remount-ro 0 0' >/etc/fstab
"""
# A hundred AppArmor profiles of absent programs, and the daily timers, would take minutes.
_LIGHTEN = """
for profile in $(find /etc/apparmor.d -maxdepth 1 -type f); do
    command -v "${profile##*[/.]}" || rm "$profile"
done
rm -f /etc/systemd/system/timers.target.wants/*
apt-get clean
cp -a /run/muster-lab-bytecode /var/cache/
sed -i s,/run/,/var/cache/, /usr/lib/python3/dist-packages/muster_lab_bytecode.py
"""
# The options after the first line, and masking the units, only save time.
_BOOT = """
    root=/dev/vda rw console=ttyS0 net.ifnames=0
    quiet mitigations=off norandmaps init_on_alloc=0 cryptomgr.notests no_timer_check nowatchdog
    initcall_blacklist=trace_eval_init,tracer_init_tracefs,ftrace_check_for_weak_functions
    systemd.show_status=no systemd.ssh_auto=no systemd.getty_auto=no
"""
_IDLE = """
    getty.target modprobe@.service e2scrub_reap.service systemd-timesyncd.service ldconfig.service
    unattended-upgrades.service muster-health.socket dev-hugepages.mount sys-kernel-debug.mount
    sys-kernel-tracing.mount sys-kernel-config.mount sys-fs-fuse-connections.mount
"""
_COPY = """
mkdir system
tar -C "$1" --one-file-system --exclude='./var/lib/docker/*' --exclude='./var/log/journal/*' \\
    --exclude='./usr/lib/modules/*' --numeric-owner -c . | tar -C system --numeric-owner -x
cp -a "$2"/modules system/usr/lib/
mkfs.ext4 -q -d system -E lazy_itable_init=0 system.raw 8G
rm -r system
"""


def in_container(settings: Settings, name: str, script: str) -> str:
    """Run a script in a laboratory machine, and return its output. It must succeed."""
    return _run(*laboratory.console_command(settings, name, ["sh", "-ec", script]))


def ensure_kernel(settings: Settings) -> Path:
    """The cached folder with Debian 13's `vmlinuz`, `initrd` and `modules`. Needs the proxy."""
    recipe = hashlib.sha256(f"{ensure_base(settings).name}{_KERNEL}".encode()).hexdigest()
    folder = settings.cache_dir / "test-kernel" / recipe[:12]
    with exclusively(folder.with_suffix(".lock"), what="The kernel's download", timeout=SECONDS):
        if not folder.exists():
            builder, partial = laboratory.boot(settings, "kernel"), folder.with_suffix(".partial")
            in_container(settings, builder.name, _KERNEL)
            shutil.rmtree(partial, ignore_errors=True)
            shutil.copytree(f"/proc/{builder.leader_pid}/root/kernel", partial, symlinks=True)
            partial.rename(folder)
            laboratory.destroy(settings, builder.name)
    return folder


class KernelMachine:
    """The enrolled laboratory machine `name`. Stopping the laboratory ends its QEMU too."""

    def __init__(self, settings: Settings, name: str, folder: Path) -> None:
        self.settings, self.name, self.folder = settings, name, folder
        self.record = load_record(settings, name)
        self._mac = network.mac_address(self.record.number)

    def serve_leases(self, router: str, *names: str) -> None:
        """Make another machine its DHCP and name server, which resolves `names` to itself."""
        address, subnet = load_record(self.settings, router).address, lab_subnet(self.settings)
        in_container(
            self.settings,
            router,
            "systemd-run --unit=router dnsmasq --keep-in-foreground --conf-file=/dev/null "
            f"--no-resolv --no-hosts --local=/#/ --bind-interfaces --listen-address={address} "
            f"--dhcp-range={subnet.gateway},static --dhcp-host={self._mac},{self.record.address} "
            f"--dhcp-option=option:router,{subnet.gateway} --dhcp-authoritative "
            f"--host-record={','.join(names)},{address}",
        )

    def convert(self) -> None:
        """Make a system disk of the running container, and stop the container."""
        kernel = ensure_kernel(self.settings)
        stop = "systemctl stop 'nomad.*' 'consul.*' 'docker.*' 'containerd.*' 'muster-dns.*'"
        in_container(self.settings, self.name, _AS_INSTALLED + _LIGHTEN + stop)
        root = f"/proc/{laboratory.get_machine(self.settings, self.name).leader_pid}/root/"
        self.folder.mkdir(exist_ok=True)
        _run("sh", "-ec", _COPY, "sh", root, str(kernel), cwd=self.folder)
        laboratory.stop(self.settings, self.name)

    def power_on(self, *disks: str, without: Sequence[str] = ()) -> None:
        """Boot with further disks, by serial number, and `without` some units. Waits for SSH."""
        names, kernel = lab_names(self.settings.home), ensure_kernel(self.settings)
        tap = network.attach_tap(names, self.record.number)
        options = f"""
            -nodefaults -no-user-config -display none -machine q35,accel=tcg -cpu {OLD_CPU} -m 2G
            -icount shift=2 -drive if=none,id=system,format=raw,file=system.raw,cache=unsafe
            -device virtio-blk-pci,drive=system,serial={SYSTEM_SERIAL}
            -netdev tap,id=net,ifname={tap},script=no,downscript=no
            -device virtio-net-pci,netdev=net,mac={self._mac},romfile=
            -device virtio-scsi-pci,id=on-scsi -device qemu-xhci,id=on-usb
            -device virtio-rng-pci -serial file:serial.log
            -qmp unix:{qmp.QMP_SOCKET},server=on,wait=off -pidfile {self._pid_file} -daemonize -S
        """
        boot = [*_BOOT.split(), *(f"systemd.mask={unit}" for unit in (*_IDLE.split(), *without))]
        _run(
            *("nsenter", f"--net={namespace_path(names.netns)}"),
            *(PROGRAM, *options.split(), "-append", " ".join(boot)),
            *("-kernel", str(kernel / "vmlinuz"), "-initrd", str(kernel / "initrd")),
            cwd=self.folder,
        )
        for serial in disks:
            self.plug(serial)
        qmp.execute(self.folder, "cont")
        wait_for(f"SSH on {self.name}; see {self.folder}/serial.log", self._answers, SECONDS)

    def power_off(self) -> None:
        """Shut down in order."""
        with suppress(MusterError):  # the connection may end first
            self.attempt("systemctl poweroff")
        wait_for(f"{self.name} to be off", lambda: not self._pid_file.exists(), SECONDS)

    def plug(self, serial: str, bus: str = "scsi", filesystem: str = "") -> None:
        """Connect a disk. It is blank the first time, unless the host makes a `filesystem`."""
        file = self.folder / f"{serial}.raw"
        _run("truncate", "--size=4G", str(file))
        if filesystem:
            _run(f"mkfs.{filesystem}", "-L", serial, str(file))
        node = {"node-name": serial}
        qmp.execute(self.folder, "blockdev-add", driver="file", filename=str(file), **node)
        device = {"driver": {"scsi": "scsi-hd", "usb": "usb-storage"}[bus], "bus": f"on-{bus}.0"}
        qmp.execute(self.folder, "device_add", drive=serial, serial=serial, **device)

    def run(self, script: str) -> str:
        """Run a script as root, and return its output. It must succeed."""
        machine = next(each for each in known_machines(self.settings) if each.name == self.name)
        shell = Shell(self.settings, machine, persist=True)
        return shell.output(["sh", "-ec", script], seconds=SECONDS).strip()

    def attempt(self, script: str) -> str:
        """A script's output and errors, whether or not it succeeds."""
        return self.run(f"({script}) 2>&1 || true")

    @property
    def _pid_file(self) -> Path:
        return self.folder / "qemu.pid"

    def _answers(self) -> bool:
        assert self._pid_file.exists(), (self.folder / "serial.log").read_text(errors="replace")
        with suppress(MusterError):
            return bool(self.run("uname"))
        return False


def _run(*command: str, cwd: Path | None = None) -> str:
    done = subprocess.run(
        command,
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
        cwd=cwd,
        timeout=SECONDS,
    )
    assert 0 == done.returncode, done.stdout[-2000:] + done.stderr[-2000:]
    return done.stdout.strip()
