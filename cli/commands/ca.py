"""`./muster ca`: the certificate authority for the API's HTTPS certificate."""

from datetime import UTC, datetime
from functools import partial

import typer

from catalogue.subjects import own_host
from cli.options import AsJson, Plan, Yes
from cli.output.render import print_json, print_result, print_table
from cli.own_state import change
from fleet.errors import SetupFailed

app = typer.Typer(help="The certificate authority for the API's HTTPS.", no_args_is_help=True)


@app.command("show")
def show(
    as_json: AsJson = False,
) -> None:
    """Show the CA that machines trust, and when the server's certificate expires."""
    from fleet.pki.authority import authority_of, read_facts
    from fleet.settings import load_settings

    authority = authority_of(load_settings())
    if not authority.folder.exists():
        raise SetupFailed(
            "There is no certificate authority yet.", remedy="Make it: ./muster ca issue"
        )
    rows = [
        {
            "certificate": which,
            "file": str(path),
            "names": list(facts.names),
            "ends": facts.ends.isoformat(),
            "sha256": facts.fingerprint,
        }
        for which, path in (
            ("authority", authority.certificate),
            ("server", authority.server_certificate),
        )
        for facts in (read_facts(path),)
    ]
    if as_json:
        print_json(rows)
        return
    cells = [(r["certificate"], ", ".join(r["names"]), r["ends"][:10], r["file"]) for r in rows]
    print_table(("certificate", "names", "good until", "file"), cells)
    typer.echo(f"SHA-256 of the authority: {rows[0]['sha256']}")


@app.command("issue")
def issue(*, as_json: AsJson = False, plan: Plan = False, yes: Yes = False) -> None:
    """Create missing certificates, and renew the server's certificate if it is due."""

    from cli import registry
    from fleet.pki.authority import authority_of, ensure, server_names

    settings = registry.settings()
    names = server_names(settings)
    work, name = partial(ensure, authority_of(settings), names, datetime.now(UTC)), ", ".join(names)
    changed = change(own_host.issue_certificate, {"name": name, "work": work}, plan, yes, as_json)
    text = f"{'Made' if changed else 'Still good'}: the server's certificate for {name}."
    print_result({"changed": bool(changed), "names": list(names)}, text, as_json)
