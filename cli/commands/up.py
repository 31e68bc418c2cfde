"""`./muster up`: run the control plane, and optionally a laboratory, until Ctrl-C."""

import os
from enum import StrEnum
from functools import partial
from pathlib import Path
from typing import Annotated

import typer

from cli.options import AcceptUnsigned, memory_limit


class LabKind(StrEnum):
    NSPAWN = "nspawn"
    PC = "pc"
    CONTROL_NODE = "control-node"


class Firmware(StrEnum):
    BIOS = "bios"
    UEFI = "uefi"


def up(
    lab: Annotated[
        int | None,
        typer.Option(
            metavar="N",
            min=0,
            help="Boot N laboratory machines; needs root. One if only their kind is said.",
        ),
    ] = None,
    lab_kind: Annotated[
        LabKind,
        typer.Option(
            help="nspawn: Debian machines that call home. pc: PCs in QEMU with empty disks, which "
            "boot from the network. control-node: such PCs, and a Debian machine that the playbook "
            "makes the control node they boot from."
        ),
    ] = LabKind.NSPAWN,
    lab_memory: Annotated[
        int | None,
        typer.Option(
            metavar="SIZE",
            parser=memory_limit,
            help="Limit the memory of each Debian machine from now on, such as 2GB; 0 lifts the "
            "limit.",
        ),
    ] = None,
    firmware: Annotated[
        Firmware, typer.Option(help="The firmware of laboratory PCs.")
    ] = Firmware.BIOS,
    cluster: Annotated[
        bool,
        typer.Option("--cluster", help="Join the laboratory's Debian machines to one cluster."),
    ] = False,
    check: Annotated[
        bool,
        typer.Option("--check", help="Stop once all is up; exit code 0 only if it came up."),
    ] = False,
    site: Annotated[Path | None, typer.Option(help="Your site folder (MUSTER_SITE).")] = None,
    home: Annotated[Path | None, typer.Option(help="Where state is kept (MUSTER_HOME).")] = None,
    api_port: Annotated[int | None, typer.Option(help="Port of the API (MUSTER_API_PORT).")] = None,
    prefect_port: Annotated[
        int | None, typer.Option(help="Port of Prefect (MUSTER_PREFECT_PORT).")
    ] = None,
    agent_port: Annotated[
        int | None, typer.Option(help="Port of the agent (MUSTER_AGENT_PORT).")
    ] = None,
    expert_port: Annotated[
        int | None,
        typer.Option(help="Port of the local language model (MUSTER_LOCAL_EXPERT_PORT)."),
    ] = None,
    agent: Annotated[
        bool | None,
        typer.Option("--agent/--no-agent", help="With the agent (MUSTER_AGENT)."),
    ] = None,
    phone: Annotated[
        bool,
        typer.Option("--phone", help="Open the page to your network, over HTTPS."),
    ] = False,
    lan: Annotated[
        bool | None,
        typer.Option("--lan/--no-lan", help="Let PCs on your network reach Muster (MUSTER_LAN)."),
    ] = None,
    lan_interface: Annotated[
        str | None,
        typer.Option(
            metavar="NAME", help="The network card or address for --lan (MUSTER_LAN_INTERFACE)."
        ),
    ] = None,
    lan_https_port: Annotated[
        int | None, typer.Option(help="HTTPS port for --lan (MUSTER_LAN_HTTPS_PORT).")
    ] = None,
    lan_http_port: Annotated[
        int | None, typer.Option(help="HTTP port for --lan (MUSTER_LAN_HTTP_PORT).")
    ] = None,
    accept_unsigned: AcceptUnsigned = False,
) -> None:
    """Start API, Prefect and the agent, keep them running, and stop them all on Ctrl-C.

    --lan serves real PCs on your network, which boot from a stick; it needs no root, and builds the
    boot files if there are none.

    --lab N adds N virtual Debian machines: each boots, calls home and is configured; its timeline
    is printed once it is ready. With --lab-kind pc the machines are PCs that boot from the network
    and are discovered; nothing is installed until you approve the installation. With --lab-kind
    control-node a separate control node manages them, as on a real network.
    """
    from fleet.home.lan import on_lan
    from fleet.home.settings import load_settings
    from runtime.lab_access import with_ssh_proxy
    from runtime.terminal.next_command import suggest_next_command
    from runtime.up.moving import run_until_moved
    from runtime.up.phone import open_to_phones
    from runtime.up.preflight import misspelt
    from runtime.up.session import LabRequest, run
    from runtime.update_plans import restart_after_update

    for name, meant in misspelt(os.environ):
        typer.echo(f"! {name} is no setting; did you mean {meant}?", err=True)
    settings = load_settings(
        site=site,
        home=home,
        api_port=api_port,
        prefect_port=prefect_port,
        agent_port=agent_port,
        local_expert_port=expert_port,
        agent=agent,
        lan=lan,
        lan_interface=lan_interface,
        lan_https_port=lan_https_port,
        lan_http_port=lan_http_port,
    )
    is_described = lab_kind is not LabKind.NSPAWN or firmware is not Firmware.BIOS
    if settings.lan and lab_kind is not LabKind.NSPAWN:
        raise typer.BadParameter("laboratory PCs cannot reach the LAN; add --no-lan")
    if settings.lan:
        settings = on_lan(settings)
    if phone:
        settings = open_to_phones(settings)
    for_debian = "--cluster" if cluster else None if lab_memory is None else "--lab-memory"
    if for_debian and lab_kind is not LabKind.NSPAWN:
        raise typer.BadParameter("it requires --lab-kind nspawn", param_hint=for_debian)
    count = int(is_described or bool(for_debian)) if lab is None else lab
    if check and not count:  # an update's check must not look for laboratory machines on the LAN
        settings = with_ssh_proxy(settings, even_if_down=True)
    wish = LabRequest(count, lab_kind.value, firmware.value, cluster, lab_memory)
    once = partial(run, settings, lab=wish, check=check, accept_unsigned=accept_unsigned)
    status = run_until_moved(settings, once)
    restart_after_update()
    if status:
        suggest_next_command()
    raise typer.Exit(status)
