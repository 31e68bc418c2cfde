"""`./muster memory`: the embedding model for the agent's semantic memory search."""

import time
from pathlib import Path
from typing import Annotated

import typer

app = typer.Typer(help="The agent's memory and its semantic search.")


@app.command("embeddings")
def embeddings(
    source: Annotated[
        str | None,
        typer.Option(
            "--from",
            metavar="URL",
            help="Fetch the finished file from a control node: http://<name>/embeddings/<hash>.",
        ),
    ] = None,
    authority: Annotated[
        Path | None,
        typer.Option(
            "--ca",
            metavar="FILE",
            exists=True,
            dir_okay=False,
            help="The control node's ca.crt, for an https address.",
        ),
    ] = None,
) -> None:
    """Download the embedding model for semantic search (91 MB, once). `up` does this too.

    A running agent starts using the model automatically, also for existing memories.
    """

    from agent_app.memory.reference import compare
    from fleet.home.settings import load_settings

    settings = load_settings()
    began = time.monotonic()

    def report(step: str) -> None:
        typer.echo(f"• {step}", err=True)

    if source is None:
        from tasks.models.export_embedder import export_embedder

        folder = export_embedder(settings.cache_dir, settings, report=report, check=compare)
    else:
        from tasks.models.fetch_embedder import fetch_embedder

        folder = fetch_embedder(
            source, settings.cache_dir, authority=authority, report=report, check=compare
        )
    typer.echo(f"✓ embeddings ({time.monotonic() - began:.0f} s): {folder}", err=True)
    if settings.embedder not in {"auto", "onnx"}:
        typer.echo(f"MUSTER_EMBEDDER is {settings.embedder}: set it to auto to use them.", err=True)
