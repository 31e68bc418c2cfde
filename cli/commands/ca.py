"""`./muster ca`: the CAs and certificates for HTTPS."""

from datetime import UTC, datetime
from functools import partial
from typing import TYPE_CHECKING

import typer

from catalogue.home import own_host
from cli.options import AsJson, Plan, Yes
from cli.own_state import change
from runtime.terminal.render import print_json, print_result, print_table
from standalone.base.errors import SetupFailed

if TYPE_CHECKING:
    from fleet.home.settings import Settings

app = typer.Typer(help="The CAs and certificates for HTTPS.")


@app.command("show")
def show(
    as_json: AsJson = False,
) -> None:
    """Show the CAs that machines and browsers trust, and when the certificates expire."""
    from fleet.home.pki import page, public
    from fleet.home.pki.authority import authority_of, read_facts
    from fleet.home.settings import load_settings

    settings = load_settings()
    authority = authority_of(settings)
    if not authority.folder.exists():
        raise SetupFailed(
            "There is no certificate authority yet.", remedy="Make it: ./muster ca issue"
        )
    obtained = public.current(settings, datetime.now(UTC))
    files = {
        "authority": authority.certificate,
        "server": authority.server_certificate,
        "browser CA": authority.browser_certificate,
        "page": page.local_pair(settings).certificate,
        **({"public": obtained.file} if obtained else {}),
    }
    rows = [
        {
            "certificate": which,
            "file": str(path),
            "names": list(facts.names),
            "ends": facts.ends.isoformat(),
            "sha256": facts.fingerprint,
        }
        for which, path in files.items()
        if which == "authority" or path.exists()
        for facts in (read_facts(path),)
    ]
    if as_json:
        print_json(rows)
        return
    cells = [(r["certificate"], ", ".join(r["names"]), r["ends"][:10], r["file"]) for r in rows]
    print_table(("certificate", "names", "good until", "file"), cells)
    for row in rows:
        if not row["names"]:
            typer.echo(f"SHA-256 of the {row['certificate']}: {row['sha256']}")
    if failure := public.last_failure(settings):
        typer.echo(failure)


@app.command("issue")
def issue(*, as_json: AsJson = False, plan: Plan = False, yes: Yes = False) -> None:
    """Create missing certificates, and renew those that are due, also that for your domain."""

    from fleet.home.pki.authority import server_names
    from runtime import opening

    settings = opening.settings()
    names = list(dict.fromkeys(filter(None, (*server_names(settings), settings.domain))))
    work, name = partial(_renew, settings), ", ".join(names)
    changed = change(own_host.issue_certificate, {"name": name, "work": work}, plan, yes, as_json)
    text = f"{'Made' if changed else 'Still good'}: the server's certificate for {name}."
    print_result({"changed": bool(changed), "names": names}, text, as_json)


def _renew(settings: Settings) -> bool:
    import asyncio

    from clients import lego
    from fleet.home.pki.authority import authority_of, ensure, server_names
    from fleet.home.pki.page import ensure_page

    now = datetime.now(UTC)
    changed = ensure(authority_of(settings), server_names(settings), now)
    try:
        asyncio.run(lego.renew(settings, now))
    finally:
        changed |= ensure_page(settings, now)
    return changed
