"""`./muster env`: let the tools `prefect`, `consul` and `nomad` work in this shell."""

import shlex
from typing import TYPE_CHECKING, Annotated

import typer

from cli.options import AsJson
from runtime.opening import known_machines, settings_for_machines
from runtime.terminal.render import print_json

if TYPE_CHECKING:
    from fleet.home.settings import Settings


def env(
    close: Annotated[
        bool, typer.Option("--close", help="Close the connection that an earlier call opened.")
    ] = False,
    as_json: AsJson = False,
) -> None:
    """Print the servers' addresses and secrets for your shell: eval "$(muster env)".

    Afterwards `prefect flow-run ls` works in that shell, and with a cluster also `nomad job status`
    and `consul catalog services`. The secrets grant full access, so keep them to yourself.
    """
    from clients.prefect.access import auth_string
    from clients.ssh import tunnel

    loaded = settings_for_machines()
    if close:
        tunnel.close_kept(loaded)
        return
    variables = {"PREFECT_API_URL": f"{loaded.prefect_url}/api"}
    if login := auth_string(loaded):
        variables["PREFECT_API_AUTH_STRING"] = login
    if as_json:
        print_json(_cluster_variables(loaded) | variables)
        return
    _export(variables)  # first, so that Prefect can be used while the cluster is down
    if of_cluster := _cluster_variables(loaded):
        _export(of_cluster)
        typer.echo("# The connection stays open until you close it: muster env --close")
    else:
        typer.echo("There is no cluster yet, so these variables are only for Prefect.", err=True)


def _export(variables: dict[str, str]) -> None:
    for name, value in variables.items():
        typer.echo(f"export {name}={shlex.quote(value)}")


def _cluster_variables(settings: Settings) -> dict[str, str]:
    """Open a tunnel to the cluster, and return its variables; none without a cluster."""
    import asyncio

    from clients.cluster.connection import ports
    from fleet.cluster import credentials
    from fleet.cluster.servers import members

    machines = known_machines(settings)
    if not members(machines):
        return {}
    consul, nomad = asyncio.run(ports(settings, machines))
    return {
        "CONSUL_HTTP_ADDR": f"http://127.0.0.1:{consul}",
        "CONSUL_HTTP_TOKEN": credentials.token_of(settings, "consul"),
        "NOMAD_ADDR": f"http://127.0.0.1:{nomad}",
        "NOMAD_TOKEN": credentials.token_of(settings, "nomad"),
    }
