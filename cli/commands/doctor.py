"""`./muster doctor`: why a PC did not boot, and which of the home's files are damaged."""

from datetime import UTC, datetime
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from cli.options import AsJson
from runtime.opening import registry, settings, settings_for_machines
from runtime.terminal.render import print_json
from standalone.base.errors import InvalidRequest

if TYPE_CHECKING:
    from fleet.home.settings import Settings
    from netboot.doctor.observations import Finding


def doctor(
    reference: Annotated[
        str | None,
        typer.Argument(metavar="[PC]", help="A machine's name or id, or the PC's MAC address."),
    ] = None,
    listen: Annotated[
        str | None,
        typer.Option(
            metavar="INTERFACE",
            help="Look for DHCP servers on this interface (as root; takes no lease).",
        ),
    ] = None,
    as_json: AsJson = False,
    bundle: Annotated[
        bool,
        typer.Option(
            "--bundle", help="Write a pseudonymised file for a bug report. Nothing is sent."
        ),
    ] = False,
) -> None:
    """Explain why a PC did not boot and what to do. If no PC is given, check this host.

    The doctor checks the logs of dnsmasq and nginx, the registry, the boot files and the frozen
    mirror; without a PC, also the files in Muster's home. The exit code is 1 if something keeps
    the PC from booting, or a file is damaged.
    """
    if bundle:
        if listen:
            raise InvalidRequest("--bundle cannot listen.", remedy="Run --listen on its own.")
        _write_bundle(reference, as_json=as_json)
        return
    from fleet.home.state.reading import damage, empty_warning
    from fleet.home.state.survey import damaged_files, empty_files
    from netboot.doctor.observations import Severity, blocks, warns
    from netboot.doctor.observe import observe, observe_host
    from netboot.doctor.rules import diagnose, diagnose_host

    loaded = settings()
    with registry(loaded) as opened:
        host = observe_host(loaded, opened, listen=listen)
        if reference is None:
            errors = [damage(loaded.home, loaded.home / x) for x in damaged_files(loaded.home)]
            findings = [blocks("file-damaged", each.detail, "", each.remedy) for each in errors]
            empty = [empty_warning(loaded.home / x) for x in empty_files(loaded.home)]
            findings += [warns("file-empty", each.detail, "", each.remedy) for each in empty]
            findings += diagnose_host(host)
        else:
            findings = diagnose(observe(loaded, opened, reference, host=host))
    if as_json:
        print_json(findings)
    else:
        _print(findings)
    if any(finding.severity is Severity.BLOCKS for finding in findings):
        raise typer.Exit(1)


def _write_bundle(reference: str | None, *, as_json: bool) -> None:
    from clients.status import fetch_status
    from fleet.home import privileges
    from netboot.bundle.collect import collect

    def monitor_start(loaded: Settings) -> datetime | None:
        _, is_running = fetch_status(loaded, 1, lambda: None)
        return datetime.fromtimestamp(0, UTC) if is_running else None

    file = Path(f"muster-bundle-{datetime.now(UTC):%Y%m%d-%H%M%S}.txt").absolute()
    privileges.drop()
    text = collect(lambda: settings_for_machines(strict=False), reference, monitor_start)
    with privileges.writable(file, 0o644) as target:
        target.write_text(text, encoding="utf-8", errors="replace")
    if as_json:
        print_json({"file": str(file)})
    else:
        typer.echo(f"Wrote {file}\nNothing was sent. Read it before you share it.")


def _print(findings: list[Finding]) -> None:
    from rich.console import Console
    from rich.text import Text

    from netboot.doctor.observations import Severity

    console = Console(highlight=False)
    marks = {Severity.BLOCKS: ("✗", "red"), Severity.WARNS: ("!", "yellow")}
    for finding in findings:
        mark, style = marks.get(finding.severity, ("✓", "green"))
        console.print(Text(f"{mark} {finding.what}", style=style))
        if finding.evidence:
            console.print(Text(f"  {finding.evidence}"))
        if finding.remedy:
            console.print(Text(f"  → {finding.remedy}"))
