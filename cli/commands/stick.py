"""`./muster stick`: write the image of the stick that PCs boot from."""

from pathlib import Path
from typing import Annotated

import typer

from cli.options import AsJson
from cli.output.render import print_json
from fleet.errors import InvalidRequest


def stick(
    file: Annotated[Path, typer.Argument(help="The image to write.")] = Path("muster.iso"),
    as_json: AsJson = False,
) -> None:
    """Make the image of a USB stick that lets a PC report here and wait for your approval.

    It boots with BIOS, UEFI and Secure Boot, holds no secret, and serves any number of PCs. Muster
    must be reachable: `./muster up --lan`, or a control node.
    """
    from cli.output.progress import Reporter
    from cli.packages import ensure_packages
    from cli.registry import settings as current_settings
    from fleet.firmware_setup import checklist
    from fleet.host import privileges
    from netboot.stick import PACKAGES, check_reachable, make_stick

    if file.exists() and not file.is_file():
        raise InvalidRequest(
            f"{file} is a folder or a device, and Muster writes only files.",
            remedy="Name a file, such as muster.iso. Then copy that to the stick.",
        )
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
