"""`./muster stick`: write the image of the stick that PCs boot from."""

import sys
from contextlib import nullcontext, redirect_stdout
from pathlib import Path
from typing import Annotated

import typer

from cli.options import AcceptUnsigned, AsJson
from runtime.terminal.render import print_json
from standalone.base.errors import InvalidRequest


def stick(
    file: Annotated[Path, typer.Argument(help="The image to write.")] = Path("muster.iso"),
    as_json: AsJson = False,
    generic: Annotated[
        bool,
        typer.Option(
            "--generic",
            help="Make the image for a first PC instead: it installs Debian and a control node, "
            "after a confirmation at the PC's keyboard. It holds no secret and no address.",
        ),
    ] = False,
    source: Annotated[
        str | None,
        typer.Option(
            metavar="URL[#BRANCH]",
            help="With --generic: the git repository from which the control node updates, by "
            "HTTPS. The default is the one that this Muster came from.",
        ),
    ] = None,
    accept_unsigned: AcceptUnsigned = False,
) -> None:
    """Make the image of a USB stick that lets a PC report here and wait for your approval.

    It boots with BIOS, UEFI and Secure Boot, holds no secret, and serves any number of PCs. Muster
    must be reachable: `./muster up --lan`, or a control node. With --generic, none needs to run.
    """
    from fleet.home import privileges
    from fleet.machines.firmware_setup import checklist
    from netboot.stick import PACKAGES, check_reachable, make_stick
    from runtime.opening import settings as current_settings
    from runtime.packages import ensure_packages
    from runtime.terminal.progress import Reporter

    if file.exists() and not file.is_file():
        raise InvalidRequest(
            f"{file} is a folder or a device, and Muster writes only files.",
            remedy="Name a file, such as muster.iso. Then copy that to the stick.",
        )
    if generic:
        _generic(file, source, accept_unsigned=accept_unsigned, as_json=as_json)
        return
    if source or accept_unsigned:
        raise InvalidRequest("--source and --accept-unsigned need --generic.")
    target = file.absolute()
    privileges.drop()
    settings = current_settings()
    check_reachable(settings)
    ensure_packages(PACKAGES, Reporter())
    with privileges.writable(target, 0o644) as image:
        make_stick(settings, image)
        size = image.stat().st_size
    if as_json:
        print_json({"file": str(target), "size_bytes": size, "url": settings.api_url})
        return
    firmware = checklist().replace("\n", "\n   ")
    typer.echo(
        f"Wrote {file} ({size / 1e6:.0f} MB), for Muster at {settings.api_url}.\n"
        "1. Write it to a USB stick, which erases the stick. Use GNOME Disks, balenaEtcher, dd,\n"
        "   or Rufus in DD mode.\n"
        f"2. {firmware}\n"
        "3. Start the PC from the stick, by its boot menu (often F12, F11, F8 or Esc).\n"
        "4. Approve the PC in Mission Control. Until then, nothing is written to its disks."
    )


def _generic(file: Path, url: str | None, *, accept_unsigned: bool, as_json: bool) -> None:
    from cli.commands.stick_generic import make_generic_stick
    from runtime.opening import settings

    with redirect_stdout(sys.stderr) if as_json else nullcontext():
        made = make_generic_stick(
            settings(), file.absolute(), url=url, accept_unsigned=accept_unsigned
        )
    if as_json:
        print_json(made.model_dump(mode="json"))
        return
    updates = (
        f"Its control node updates from {made.source}."
        if made.source
        else "It names no source for updates, as this Muster came from no git repository by "
        "HTTPS.\nName one with --source, or later with `muster self update --from`."
    )
    typer.echo(
        f"Wrote {file} ({made.size_bytes / 1e6:.0f} MB), with Muster at commit {made.commit[:8]}.\n"
        f"SHA-256: {made.sha256}\n"
        f"{updates}\n"
        "1. Write it to a USB stick, which erases the stick. Use GNOME Disks, balenaEtcher, dd,\n"
        "   or Rufus in DD mode.\n"
        "2. Start the first PC from the stick, by its boot menu (often F12, F11, F8 or Esc).\n"
        "3. Choose a disk and confirm at its keyboard. Until then, nothing is written to its disks."
    )
