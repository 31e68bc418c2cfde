"""The archive that is appended to the installer's initrd: preseed, keys, scripts, first-boot files.

Muster's own files are in /muster, which only root can read. They exist only in memory, until the
installer ends. `root` is a prefix for all paths in the scripts: empty on a machine, a folder in
tests.
"""

import json
from collections.abc import Sequence
from posixpath import dirname

from fleet.home.apt.sources import AptSource
from fleet.machines.firmware_setup import BOOT_MENU_FAILED
from fleet.machines.installation import firmware, kernel_options
from fleet.machines.records import SMALLEST_DISK, TOO_SMALL
from netboot.first_boot.installer import UNIT_NAME, RenderedFile, first_boot_files
from netboot.seed.cpio import CpioFile, write_cpio, write_tar
from netboot.seed.preseed import render_preseed, render_wipe_answers
from netboot.seed.rendering import render
from netboot.seed.values import (
    DiskSelector,
    InspectionValues,
    ReportValues,
    SeedValues,
    SystemValues,
)

HOME = "/muster"
INSTALLED_MARK = "muster-installed"
# What the owner types at the generic stick. The keymap is US, and a German keyboard swaps Y and Z.
CONFIRMATION = "ERASE"
# After the script that checks the memory, and before those that read debconf templates.
LANGUAGE_HOOK = "/usr/lib/debian-installer-startup.d/S16muster"
ARCHIVE_KEYRING = "/usr/share/keyrings/archive.gpg"
# On the installed system. apt accepts packages of the frozen mirror only if this key signed them.
ARCHIVE_KEY = "/usr/share/keyrings/muster-archive.asc"
_CARD_UNIT = "muster-network-card.service"
_CARD_SCRIPT = "/usr/local/lib/muster/network_card.sh"
# A laptop would sleep with its lid closed, and no network wakes it.
_LID = RenderedFile(
    "/etc/systemd/logind.conf.d/50-muster.conf", b"[Login]\nHandleLidSwitch=ignore\n", 0o644
)
WATCH_EVERY = 15
SILENT_AFTER = 1800
INSPECTION_DEADLINE = 900
# Installer steps that are useless here and take 15 seconds or more each.
_UNUSED_HOOKS = (
    "pre-pkgsel.d/10laptop-detect",
    "pre-pkgsel.d/50save-logs",  # saves no logs; it installs a package for reporting bugs
    "pre-pkgsel.d/90popcon",
    "finish-install.d/10update-initramfs",  # for encrypted disks and two virtual screens
)
LEAST_SECTORS = SMALLEST_DISK // 512
_FOLDER_MODES = {"/root/.ssh": 0o700}
_TARGET_FOLDERS = (
    "/etc/muster",
    "/usr/local/lib/muster",
    "/etc/systemd/system",
    "/etc/systemd/logind.conf.d",
    "/root/.ssh",
    "/usr/share/keyrings",
)
_FACTS_FOLDERS = ("/etc/ansible", "/etc/ansible/facts.d")


def render_seed(values: SeedValues) -> bytes:
    """The archive to append to the installer's initrd, a multiple of 512 bytes long."""
    return write_cpio(install_files(values), {HOME: 0o700})


def render_tar_seed(values: SeedValues, arguments: str) -> bytes:
    """The seed for a waiting PC, which has no cpio and was started without these `arguments`."""
    return write_tar([*install_files(values), CpioFile(f"{HOME}/arguments", arguments.encode())])


def render_inspection_seed(values: InspectionValues) -> bytes:
    """Build the initrd overlay that inspects the machine instead of installing Debian."""
    return write_cpio(inspection_files(values), {HOME: 0o700})


def install_files(values: SeedValues, root: str = "") -> list[CpioFile]:
    """The files for an installation."""
    target = target_files(values, root)
    folders = [*_TARGET_FOLDERS, *(_FACTS_FOLDERS if values.hashicorp_mirror else ())]
    folders += [dirname(file.path) for file in _kernel_options(values)]
    return [
        CpioFile("/preseed.cfg", render_preseed(values).encode(), 0o600),
        *_reporting_files(values.report, root),
        *installer_files(values, values.disk, target, folders, root),
        *(CpioFile(f"{HOME}/target{file.path}", file.content, 0o600) for file in archives(values)),
    ]


def installer_files(
    values: SystemValues,
    disk: DiskSelector | None,
    target: Sequence[RenderedFile],
    folders: Sequence[str],
    root: str,
) -> list[CpioFile]:
    """The scripts that drive the installer. They put the files `target` into `folders`.

    Without `disk`, they are those of the generic stick, where the owner confirms one.
    """
    generic = disk is None
    return [
        CpioFile(ARCHIVE_KEYRING, values.archive_key),
        script(
            "choose_disk.sh",
            root,
            generic=generic,
            by=disk.by if disk else "typed",
            value=disk.value if disk else "",
            least=LEAST_SECTORS,
            too_small=TOO_SMALL,
            confirmation=CONFIRMATION,
        ),
        CpioFile(f"{HOME}/wipe.cfg", render_wipe_answers(values).encode(), 0o600),
        script("begin.sh", root, generic=generic, made_at=values.made_at),
        script("watch.sh", root, every=WATCH_EVERY, silent_after=SILENT_AFTER),
        script(
            "late_command.sh",
            root,
            generic=generic,
            files=target,
            folders=[(folder, _FOLDER_MODES.get(folder, 0o755)) for folder in folders],
            units=(_CARD_UNIT,) if generic else (UNIT_NAME, _CARD_UNIT),
            keyring=ARCHIVE_KEY,
            mark=INSTALLED_MARK,
            boot_menu_failed=BOOT_MENU_FAILED,
            has_kernel_options=bool(values.kernel_options),
            signature=bytes.fromhex(values.disk_signature) if values.firmware == "bios" else b"",
        ),
        script("boot_entry.sh", root),
        script("firmware.sh", root, firmware=firmware.BY_DRIVER),
        script("trim_templates.sh", root),
        script("apt_install.sh", root),
        script("divert.sh", root),
        CpioFile(f"{HOME}/archive-key.asc", values.archive_key_armoured),
        *(CpioFile(f"{HOME}/target{file.path}", file.content, 0o600) for file in target),
        *_hooks(root),
        *_base_system(values, root),
    ]


def target_files(values: SeedValues, root: str = "") -> list[RenderedFile]:
    """The files that late_command.sh copies to the installed system."""
    ca = values.report.ca_certificate
    return [
        *first_boot_files(values.api_url, values.call_home_token, values.authorized_keys, ca),
        *unattended_files(root),
        *_package_facts(values),
        *_kernel_options(values),
    ]


def unattended_files(root: str = "") -> list[RenderedFile]:
    """The files that keep an installed system reachable."""
    unit = render(_CARD_UNIT, script=_CARD_SCRIPT)
    return [
        RenderedFile(_CARD_SCRIPT, render("network_card.sh", root=root).encode(), 0o755),
        RenderedFile(f"/etc/systemd/system/{_CARD_UNIT}", unit.encode(), 0o644),
        _LID,
    ]


def _kernel_options(values: SeedValues) -> list[RenderedFile]:
    text = kernel_options.grub_settings(values.kernel_options)
    file = RenderedFile(kernel_options.GRUB_FILE, text.encode(), 0o644)
    return [file] if values.kernel_options else []


def _package_facts(values: SeedValues) -> list[RenderedFile]:
    """The fact from which the role `hashicorp` reads its repository."""
    if not values.hashicorp_mirror:
        return []
    laboratory = {"laboratory": True} if values.is_laboratory_mirror else {}
    fact = json.dumps({"hashicorp": values.hashicorp_mirror, **laboratory})
    return [RenderedFile(f"{_FACTS_FOLDERS[-1]}/packages.fact", fact.encode(), 0o644)]


def archives(values: SeedValues) -> list[RenderedFile]:
    """apt sources for the installed system; late_command.sh chooses one of them."""
    frozen = AptSource(values.archive_url, (values.suite,), ARCHIVE_KEY).to_deb822()
    found = {"muster": frozen, "debian": values.debian_sources}
    return [
        RenderedFile(f"/etc/apt/sources.list.d/{name}.sources", text.encode(), 0o644)
        for name, text in found.items()
        if text
    ]


def inspection_files(values: InspectionValues, root: str = "") -> list[CpioFile]:
    """The files for an inspection, without a preseed."""
    return [
        *_reporting_files(values.report, root),
        script("facts.sh", root),
        CpioFile(
            "/usr/lib/debian-installer-startup.d/S12muster",
            render(
                "inspect.sh",
                root=root,
                deadline=INSPECTION_DEADLINE,
                inspection_url=values.inspection_url,
            ).encode(),
            0o755,
        ),
    ]


def _reporting_files(report: ReportValues, root: str) -> list[CpioFile]:
    ca = report.ca_certificate
    wgetrc = render(
        "wgetrc", root=root, report_token=report.report_token, ca_certificate=ca is not None
    )
    return [
        CpioFile(f"{HOME}/wgetrc", wgetrc.encode(), 0o600),
        *([CpioFile(f"{HOME}/ca.pem", ca.encode())] if ca else []),
        script("report.sh", root, report_url=report.report_url),
        script("abort.sh", root),
        script("disks.sh", root),
    ]


def _hooks(root: str) -> list[CpioFile]:
    """Scripts that the installer runs at certain steps, in the order of their numbers."""
    keys = f"{root}/target/etc/apt/trusted.gpg.d"
    trust = (
        f"mkdir -p {keys}",
        f"cp {root}{HOME}/archive-key.asc {keys}/muster.asc",
        f"chmod 0644 {keys}/muster.asc",
    )
    guard = render("guard.sh", root=root).encode()
    language = render("one_language.sh", root=root).encode()
    return [
        CpioFile(LANGUAGE_HOOK, language, 0o755),
        CpioFile("/usr/lib/partman/init.d/31muster", guard, 0o755),
        _hook("/usr/lib/partman/finish.d/99muster", root, phase="partitioned"),
        # After debootstrap, before the installed system first runs `apt update`.
        _hook("/usr/lib/base-installer.d/05muster", root, *trust, *_improvements(root)),
        _hook(
            "/usr/lib/pre-pkgsel.d/01muster",
            root,
            f"sh {root}{HOME}/firmware.sh",
            phase="base-installed",
        ),
        # Before the installer releases its DHCP lease.
        _hook(
            "/usr/lib/finish-install.d/96muster",
            root,
            *_same_address(root),
            f": > {root}{HOME}/finished",
            phase="finished",
        ),
    ]


def _same_address(root: str) -> tuple[str, ...]:
    """Shell commands that let the installed system identify itself by its MAC address in DHCP.

    The firmware and installer also use the MAC address. With Debian's default client id, a router
    would see another client and give it another address.
    """
    file = f"{root}/target/etc/dhcpcd.conf"
    edits = "-e 's/^duid/#&/' -e 's/^#clientid$/clientid/'"
    return (f"[ ! -e {file} ] || sed -i {edits} {file}",)


def _improvements(root: str) -> tuple[str, ...]:
    """Shell commands that patch the installer after it has installed the base system."""
    grub, install = f"{root}/usr/bin/grub-installer", f"{root}/usr/bin/apt-install"
    edits = (
        # grub-installer fails if a process ends while it lists /proc, and watch.sh starts many.
        "s,(ls $ROOT/proc),(ls $ROOT/proc || true),",
        # os-prober mounts the file systems of other disks, which Muster must not touch.
        "s,^apt-install .*os-prober,: &,",
        "s,^os-prober >,: >,",
    )
    options = " ".join(f"-e '{edit}'" for edit in edits)
    return (
        *(f"rm -f {root}/usr/lib/{hook}" for hook in _UNUSED_HOOKS),
        f"[ ! -e {grub} ] || sed -i {options} {grub}",
        f"[ -e {install}.debian ] || "
        f"{{ mv {install} {install}.debian && cp {root}{HOME}/apt_install.sh {install}; }}",
        f"cat {root}{HOME}/divert.sh >> {root}/usr/lib/chroot-setup.sh",
    )


def _base_system(values: SystemValues, root: str) -> list[CpioFile]:
    """Provide a substitute cdebootstrap, which the installer prefers to debootstrap."""
    if values.base_system is None:
        return []
    text = render("base_system.sh", root=root, url=values.base_url, digest=values.base_system)
    return [CpioFile("/usr/sbin/cdebootstrap", text.encode(), 0o755)]


def _hook(path: str, root: str, *lines: str, phase: str | None = None) -> CpioFile:
    return CpioFile(path, render("hook.sh", root=root, phase=phase, lines=lines).encode(), 0o755)


def script(name: str, root: str, **values: object) -> CpioFile:
    """The template `name` as a program in Muster's folder."""
    return CpioFile(f"{HOME}/{name}", render(name, root=root, **values).encode(), 0o700)
