"""The servers that the laboratory's PCs boot from: dnsmasq and nginx, on the laboratory's bridge.

Their configuration comes from the templates of the role `pxe_server`. `python -m lab.pxe dnsmasq`
(or `nginx`) writes the configuration and execs that program in the foreground. nginx needs the API
on the gateway; see `pc_settings`.
"""

import os
import subprocess
import sys
from collections.abc import Mapping
from pathlib import Path
from typing import Any, Literal

import yaml
from jinja2 import Environment, FileSystemLoader, StrictUndefined

from fleet.base.host.namespaces import connect, namespace_path
from fleet.home.settings import Settings, load_settings
from lab import network
from lab.addresses import Subnet, lab_names, lab_subnet
from lab.pc_store import PcRecord
from lab.processes import ProcessMark, executable, kill_and_wait, start_failed
from lab.store import lab_lock
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import DeadlineExceeded, SetupFailed
from standalone.base.polling import wait_until
from standalone.base.product import PRODUCT

ROLE = PRODUCT / "roles" / "pxe_server"
Service = Literal["dnsmasq", "nginx"]
SERVICES: tuple[Service, ...] = ("dnsmasq", "nginx")
HTTP_PORT = 80
LEASES = "leases"
_START_TIMEOUT = 20.0
_STOP_TIMEOUT = 5.0


def pc_settings(settings: Settings) -> Settings:
    """The settings that let PCs of this laboratory reach the API, through nginx on the gateway.

    Installers and installed systems use the serial console, whose output is kept as a log. The API
    must also listen in the lab's namespace: `runtime.up.laboratory.machines.laboratory_settings`.
    """
    gateway = lab_subnet(settings).gateway
    proxies = settings.trusted_proxies
    values = settings.model_dump() | {
        "boot_url": settings.boot_url or f"http://{gateway}",
        "public_url": settings.public_url or f"http://{gateway}",
        "install_serial_console": True,
        "trusted_proxies": proxies if gateway in proxies else (*proxies, gateway),
    }
    return Settings(**values)


def role_values(settings: Settings, pxe_dir: Path, subnet: Subnet) -> dict[str, Any]:
    """Return the laboratory's values for the variables of the `pxe_server` role. Pure."""
    return {
        "pxe_server_mode": "dhcp",
        "pxe_server_interface": network.BRIDGE,
        "pxe_server_address": subnet.gateway,
        "pxe_server_network": str(subnet.network.network_address),
        "pxe_server_netmask": str(subnet.network.netmask),
        "pxe_server_url": settings.pxe_url,
        "pxe_server_range_start": subnet.address(2),
        "pxe_server_range_end": str(subnet.network[-2]),
        "pxe_server_router": subnet.gateway,
        # The laboratory's network has no way out, and no NTP server.
        "pxe_server_dns": False,
        "pxe_server_ntp": False,
        "pxe_server_dnsmasq_user": "root",
        "pxe_server_dnsmasq_group": "root",
        "pxe_server_dnsmasq_pid": str(pxe_dir / "dnsmasq.pid"),
        "pxe_server_dnsmasq_leases": str(pxe_dir / LEASES),
        "pxe_server_hosts_dir": str(_hosts_dir(settings)),
        "pxe_server_dnsmasq_log": str(settings.dnsmasq_log),
        "pxe_server_nginx_user": "root",
        "pxe_server_nginx_pid": str(pxe_dir / "nginx.pid"),
        "pxe_server_nginx_temp_dir": str(pxe_dir / "temp"),
        "pxe_server_nginx_error_log": str(settings.logs_dir / "nginx-error.log"),
        "pxe_server_nginx_access_log": str(settings.nginx_log),
        "pxe_server_http_listen": [f"{subnet.gateway}:{HTTP_PORT}"],
        "pxe_server_assets_dir": str(settings.assets_dir),
        "pxe_server_api": f"{subnet.gateway}:{settings.api_port}",
        "pxe_server_resolvers": [],
    }


def render(template: str, values: Mapping[str, Any], role: Path = ROLE) -> str:
    """Render a `pxe_server` template with its defaults and `values`. Unset variables raise."""
    defaults = yaml.safe_load((role / "defaults" / "main.yml").read_text())
    environment = Environment(  # noqa: S701 - configuration files, not HTML
        loader=FileSystemLoader(role / "templates"),
        undefined=StrictUndefined,
        trim_blocks=True,
        keep_trailing_newline=True,
    )
    return environment.get_template(template).render({**defaults, **values})


def reserve(settings: Settings, record: PcRecord) -> None:
    """Reserve the PC's address in DHCP; a running dnsmasq sees it at once."""
    folder = _hosts_dir(settings)
    folder.mkdir(parents=True, exist_ok=True)
    (folder / record.name).write_text(f"{record.mac},{record.address}\n")


def leased_address(settings: Settings, record: PcRecord) -> str | None:
    """Return a PC's most recent DHCP address, or None if dnsmasq has not leased it one."""
    try:
        leases = (_pxe_dir(settings) / LEASES).read_text()
    except FileNotFoundError:
        return None
    given = [line.split() for line in leases.splitlines()]
    return next((lease[2] for lease in given if lease[1:2] == [record.mac]), None)


def prepare(settings: Settings, service: Service) -> list[str]:
    """Write a program's configuration, and return the command that starts it from the host."""
    pxe_dir = _pxe_dir(settings)
    for folder in (pxe_dir / "temp", _hosts_dir(settings), settings.logs_dir):
        folder.mkdir(parents=True, exist_ok=True)
    config = pxe_dir / f"{service}.conf"
    values = role_values(settings, pxe_dir, lab_subnet(settings))
    atomic_write(config, render(f"{service}.conf.j2", values))
    enter = ["nsenter", f"--net={namespace_path(lab_names(settings.home).netns)}", "--"]
    return [*enter, *_commands(config)[service]]


def ensure_running(settings: Settings) -> None:
    """Start dnsmasq and nginx if they are not running; they continue after this process.

    Raises SetupFailed with the end of their logs.
    """
    with lab_lock(settings):
        network.up(lab_names(settings.home), lab_subnet(settings))
        running = {executable(mark) for mark in find_services(settings)}
        for service in SERVICES:
            if service not in running:
                _start(settings, service)
    _wait_until_up(settings)


def find_services(settings: Settings) -> tuple[ProcessMark, ...]:
    """The live processes of dnsmasq and nginx in this laboratory's namespace, workers included."""
    found = network.processes_in(lab_names(settings.home).netns)
    return tuple(mark for mark in found if executable(mark) in SERVICES)


def stop(settings: Settings) -> None:
    """Stop dnsmasq and nginx, whichever process started them."""
    kill_and_wait(find_services(settings), what="dnsmasq and nginx", grace=_STOP_TIMEOUT)
    # nginx may have started another worker meanwhile.
    kill_and_wait(find_services(settings), what="dnsmasq and nginx")


def answers(settings: Settings) -> bool:
    """Whether nginx accepts connections and dnsmasq is running."""
    netns, gateway = lab_names(settings.home).netns, lab_subnet(settings).gateway
    try:
        connect(netns, gateway, HTTP_PORT, timeout=10.0).close()
    except OSError, SetupFailed:
        return False
    return "dnsmasq" in {executable(mark) for mark in find_services(settings)}


def main(arguments: list[Any]) -> None:
    """Replace this process with the named program."""
    settings = load_settings()
    service = SERVICES[SERVICES.index(arguments[0])]
    with lab_lock(settings):
        network.up(lab_names(settings.home), lab_subnet(settings))
    command = prepare(settings, service)
    os.execvp(command[0], command)  # noqa: S606 - the command is ours


def _commands(config: Path) -> dict[Service, list[str]]:
    return {
        "dnsmasq": ["dnsmasq", "--keep-in-foreground", f"--conf-file={config}"],
        "nginx": ["nginx", "-e", "stderr", "-c", str(config), "-g", "daemon off;"],
    }


def _start(settings: Settings, service: Service) -> None:
    command = ["setsid", "--fork", *prepare(settings, service)]
    with _program_log(settings, service).open("wb") as stream:
        subprocess.run(command, stdin=subprocess.DEVNULL, stdout=stream, stderr=stream, check=True)


def _wait_until_up(settings: Settings) -> None:
    try:
        wait_until(
            lambda: answers(settings),
            what="the laboratory's dnsmasq and nginx",
            timeout=_START_TIMEOUT,
        )
    except DeadlineExceeded as error:
        logs = [_program_log(settings, service) for service in SERVICES]
        raise start_failed("dnsmasq and nginx", *logs) from error


def _program_log(settings: Settings, service: Service) -> Path:
    return settings.logs_dir / f"lab-{service}.log"


def _pxe_dir(settings: Settings) -> Path:
    return settings.home / "pxe"


def _hosts_dir(settings: Settings) -> Path:
    return _pxe_dir(settings) / "hosts"


if __name__ == "__main__":
    main(sys.argv[1:])
