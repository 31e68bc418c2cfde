"""`muster job open`: a job, or Nomad's or Consul's UI, in the browser."""

from contextlib import suppress
from typing import Annotated

import typer

from runtime.opening import known_machines, settings_for_machines


def open_in_browser(
    name: Annotated[
        str,
        typer.Argument(metavar="JOB", help="A job, or `nomad` or `consul`."),
    ],
    *,
    port: Annotated[
        str | None,
        typer.Option(
            metavar="LABEL",
            help="The job's port, if not its web port; for an application, its number.",
        ),
    ] = None,
    machine: Annotated[str | None, typer.Option(help="The instance on this machine.")] = None,
    local_port: Annotated[
        int | None,
        typer.Option(min=1, max=65535, help="Forward this port of this computer over SSH."),
    ] = None,
    browser: Annotated[bool, typer.Option(help="Start the browser.")] = True,
    as_json: Annotated[
        bool, typer.Option("--json", help="Print the address as JSON, and start no browser.")
    ] = False,
) -> None:
    """Open a job, or the UI of Nomad or Consul, in the browser.

    What this computer cannot reach directly, such as the laboratory and the two UIs, is forwarded
    over SSH until Ctrl-C, at a loopback address of its own. The link to a closed application has
    its key.
    """
    import asyncio

    from cli import cluster_browser

    loaded = settings_for_machines()
    fleet, forwards = known_machines(loaded), bool(local_port)
    target = asyncio.run(
        cluster_browser.find(loaded, fleet, name, port, machine, forwards=forwards)
    )
    with suppress(KeyboardInterrupt):
        asyncio.run(
            cluster_browser.show(
                loaded, target, local_port, browser=browser and not as_json, as_json=as_json
            )
        )
