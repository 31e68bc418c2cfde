"""Measure the time from power-on to the installer's first request to the mirror.

It is compared with a minimal dnsmasq and nginx that serve boot script and seed as static files,
with the same emulated PC, kernel, initrd and seed. Each run takes two minutes without KVM.
"""

import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from urllib.parse import urlencode

from bench.figures import Figure
from fleet.base.host.namespaces import namespace_path
from fleet.home.settings import Settings
from lab import network, pc, pxe
from lab.addresses import lab_names, lab_subnet
from tests.support.pcs import PcStand, pc_stand

RUNS = 2
_NAME = "bench-pc"
_RAW_PORT = 81
_LIMIT = 600.0

_DNSMASQ = """\
port=0
interface={bridge}
bind-dynamic
user=root
group=root
dhcp-leasefile={folder}/leases
dhcp-range={first},{last},{netmask},12h
dhcp-option=option:router,{gateway}
dhcp-match=set:ipxe,175
dhcp-boot=tag:ipxe,{url}/start.ipxe
"""
_NGINX = """\
user root;
worker_processes 1;
pid {folder}/nginx.pid;
error_log stderr;
events {{ worker_connections 128; }}
http {{
    access_log off;
    sendfile on;
    server {{
        listen {gateway}:{port};
        root {folder}/www;
        location /assets/ {{ alias {assets}/versions/; }}
    }}
}}
"""


def measure() -> list[Figure]:
    """Run both in turn; returns their times and the ratio."""
    with pc_stand() as stand:
        pc.create(stand.settings, _NAME)
        _discover(stand)
        ours: list[float] = []
        raw: list[float] = []
        for _ in range(RUNS):
            ours.append(_ours(stand))
            raw.append(_raw(stand))
    ratio = Figure("power-on, ours / raw", (min(ours) / min(raw),), "", "≤ 1.05")
    return [
        Figure("power-on → first mirror request", tuple(ours), "s", "-", 1),
        Figure("the same, raw dnsmasq and static files", tuple(raw), "s", "-", 1),
        ratio,
    ]


def _discover(stand: PcStand) -> None:
    pc.power_on(stand.settings, _NAME)
    stand.wait(lambda: stand.machine(_NAME) is not None, "the PC's discovery", 120.0, _NAME)
    pc.cut_power(stand.settings, _NAME)


def _ours(stand: PcStand) -> float:
    stand.allow_install(_NAME, pc.DEFAULT_DISK)
    return _time_to_mirror(stand)


def _raw(stand: PcStand) -> float:
    """Time the same boot with static copies of script and seed."""
    stand.allow_install(_NAME, pc.DEFAULT_DISK)
    with _raw_servers(stand):
        return _time_to_mirror(stand)


def _time_to_mirror(stand: PcStand) -> float:
    log = stand.settings.nginx_log
    before = log.read_text().count("/debian/dists/")
    began = time.monotonic()
    pc.power_on(stand.settings, _NAME)
    stand.wait(
        lambda: log.read_text().count("/debian/dists/") > before,
        "the first request to the mirror",
        _LIMIT,
        _NAME,
    )
    took = time.monotonic() - began
    pc.cut_power(stand.settings, _NAME)
    return took


@contextmanager
def _raw_servers(stand: PcStand) -> Iterator[None]:
    """Replace our dnsmasq with a minimal one, and run a second nginx beside the mirror's."""
    settings = stand.settings
    subnet = lab_subnet(settings)
    folder = settings.home / "raw"
    (folder / "www").mkdir(parents=True, exist_ok=True)
    url = f"http://{subnet.gateway}:{_RAW_PORT}"
    _copy_boot(stand, folder / "www", url)
    values = {
        "bridge": network.BRIDGE,
        "folder": folder,
        "gateway": subnet.gateway,
        "url": url,
        "port": _RAW_PORT,
        "first": subnet.address(2),
        "last": str(subnet.network[-2]),
        "netmask": str(subnet.network.netmask),
        "assets": settings.assets_dir,
    }
    (folder / "dnsmasq.conf").write_text(_DNSMASQ.format(**values))
    (folder / "nginx.conf").write_text(_NGINX.format(**values))
    pxe.stop(settings)
    enter = ["nsenter", f"--net={namespace_path(lab_names(settings.home).netns)}", "--"]
    dnsmasq = ["dnsmasq", "--keep-in-foreground", f"--conf-file={folder / 'dnsmasq.conf'}"]
    nginx = ["nginx", "-e", "stderr", "-c", str(folder / "nginx.conf"), "-g", "daemon off;"]
    mirror = pxe.prepare(settings, "nginx")
    started = [
        subprocess.Popen(command, stdin=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        for command in ([*enter, *dnsmasq], [*enter, *nginx], mirror)
    ]
    try:
        yield
    finally:
        for process in started:
            process.terminate()
        for process in started:
            process.wait(10)
        pxe.ensure_running(settings)


def _copy_boot(stand: PcStand, www: Path, url: str) -> None:
    """Fetch script and seed like the PC, and store them as static files."""
    settings, record = stand.settings, stand.record(_NAME)
    query = urlencode(
        {
            "mac": record.mac,
            "uuid": record.smbios_uuid,
            "platform": "pcbios",
            "buildarch": "i386",
            "cpu64": "1",
        }
    )
    script = _fetch(settings, f"{settings.pxe_url}/boot/ipxe?{query}").decode()
    seed_line = next(line for line in script.splitlines() if "/boot/seed/" in line)
    seed_url = next(word for word in seed_line.split() if "/boot/seed/" in word)
    (www / "seed.cpio").write_bytes(_fetch(settings, seed_url))
    static = script.replace(seed_url, f"{url}/seed.cpio")
    (www / "start.ipxe").write_text(static.replace(f"{settings.pxe_url}/assets", f"{url}/assets"))


def _fetch(settings: Settings, url: str) -> bytes:
    enter = ["nsenter", f"--net={namespace_path(lab_names(settings.home).netns)}", "--"]
    command = [*enter, "curl", "--silent", "--fail", "--noproxy", "*", url]
    return subprocess.run(command, capture_output=True, check=True).stdout
