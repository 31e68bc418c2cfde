"""`muster init`: create a site folder with commented example files."""

import shlex
from pathlib import Path
from typing import Annotated

import typer

from standalone.base.product import OWN_SITE, PRODUCT

TEMPLATE = Path(__file__).parents[1] / "site"
# Git and the build of a package would obey the template's own.
_RENAMED = {"gitignore": ".gitignore"}


def init(
    folder: Annotated[
        Path, typer.Argument(help="The site's folder; it is made if it does not exist.")
    ] = Path(),
) -> None:
    """Create a site folder: your playbook, inventory, roles, policy and settings.

    Existing files are left unchanged. Muster uses the site when you run commands in that folder, or
    with --site FOLDER. The folder can be its own git repository. In a clone, this fills its
    folder `site`.
    """
    place = folder.expanduser().resolve()
    if place == PRODUCT:
        place = OWN_SITE
    made = make_site(place)
    if not made:
        typer.echo(f"{place} is a site already; nothing was changed.")
        return
    typer.echo(f"✓ {place}: made {', '.join(made)}")
    where = "" if place in {Path.cwd(), OWN_SITE} else f" --site {shlex.quote(str(folder))}"
    typer.echo(f"→ ./muster up{where}")


def make_site(place: Path) -> list[str]:
    """Write the site's missing files and return their names."""
    from fleet.home.configuration.site import MARK

    made = []
    sources = sorted(path for path in TEMPLATE.rglob("*") if path.is_file())
    for source in sources:
        name = str(source.relative_to(TEMPLATE))
        name = _RENAMED.get(name, name)
        if _write(place / name, source.read_text(encoding="utf-8")):
            made.append(name)
    # Last, so that a folder that was not finished is no site yet.
    if _write(place / MARK, "By this file Muster knows that the folder is a site.\n"):
        made.append(MARK)
    return made


def _write(path: Path, text: str) -> bool:
    """Write the file unless it exists; returns whether it was written."""
    path.parent.mkdir(parents=True, exist_ok=True)
    try:
        with path.open("x", encoding="utf-8") as file:
            file.write(text)
    except FileExistsError:
        return False
    return True
