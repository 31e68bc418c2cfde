"""`./muster env`: let the tools `consul` and `nomad` reach the cluster from this shell."""

import shlex
from typing import Annotated

import typer

from cli.options import AsJson
from cli.output.render import print_json
from cli.registry import known_machines, settings_for_machines


def env(
    close: Annotated[
        bool, typer.Option("--close", help="Close the connection that an earlier call opened.")
    ] = False,
    as_json: AsJson = False,
) -> None:
    """Print the cluster's addresses and tokens for your shell: eval "$(muster env)".

    Afterwards `nomad job status` and `consul catalog services` work in that shell. The tokens grant
    full access, so keep them secret.
    """
    import asyncio

    from clients.cluster.connection import ports
    from clients.ssh import tunnel
    from fleet.cluster import credentials

    loaded = settings_for_machines()
    if close:
        tunnel.close_kept(loaded)
        return
    consul, nomad = asyncio.run(ports(loaded, known_machines(loaded)))
    variables = {
        "CONSUL_HTTP_ADDR": f"http://127.0.0.1:{consul}",
        "CONSUL_HTTP_TOKEN": credentials.token_of(loaded, "consul"),
        "NOMAD_ADDR": f"http://127.0.0.1:{nomad}",
        "NOMAD_TOKEN": credentials.token_of(loaded, "nomad"),
    }
    if as_json:
        print_json(variables)
        return
    for name, value in variables.items():
        typer.echo(f"export {name}={shlex.quote(value)}")
    typer.echo("# The connection stays open until you close it: muster env --close")
