"""Render the iPXE and GRUB templates of this folder. Invalid or missing values raise."""

import re
from pathlib import Path
from urllib.parse import urlsplit

from starlette.responses import Response

from fleet.home.settings import Settings
from netboot.templating import environment_of
from standalone.base.errors import SetupFailed

MEDIA_TYPE = "text/plain; charset=utf-8"
# Characters that are safe in a command of iPXE or GRUB: no `$` and nothing that ends the command.
_WORDS = re.compile(r"[A-Za-z0-9 ._:/=,+@\[\]-]*")
# nginx keeps such a response, already expired, and serves it only while the API is away.
KEEP = {"X-Accel-Expires": "@1"}
_environment = environment_of(Path(__file__).resolve().parent)


def render(template: str, /, **values: str) -> str:
    """The boot script from `template`.

    Raises ValueError for a value with characters that iPXE could interpret.
    """
    return _render(f"{template}.ipxe.j2", values)


def render_grub(template: str, /, **values: str) -> str:
    """Like `render`, for GRUB."""
    return _render(f"{template}.grub.j2", values)


def _render(file: str, values: dict[str, str]) -> str:
    for key, value in values.items():
        if not _WORDS.fullmatch(value):
            raise ValueError(f"{key} has characters that are not allowed in a boot script")
    return _environment.get_template(file).render(**values)


LOCAL_BOOT = render("local_only")
GRUB_LOCAL_BOOT = render_grub("local")


def script(text: str, *, keep: bool = False) -> Response:
    """The response with a boot script. It is always 200, because iPXE ignores other responses."""
    return Response(text, media_type=MEDIA_TYPE, headers=KEEP if keep else None)


def boot_base(settings: Settings) -> str:
    """The base URL of boot routes and assets, as PCs reach it. Raises SetupFailed."""
    url = settings.pxe_url
    parts = urlsplit(url)
    plain = _WORDS.fullmatch(url) and " " not in url
    if parts.scheme not in {"http", "https"} or not parts.hostname or not plain:
        raise SetupFailed(
            f"PCs cannot boot from {url!r}: it is not a plain http or https URL.",
            remedy="Set MUSTER_BOOT_URL, for instance to http://10.20.0.1.",
        )
    if parts.hostname in {"0.0.0.0", "::"}:  # noqa: S104 - not an address to connect to
        raise SetupFailed(
            "No setting names the address at which PCs reach this host.",
            remedy="Set MUSTER_BOOT_URL, for instance to http://10.20.0.1.",
        )
    return url
