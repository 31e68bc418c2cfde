"""Options and arguments that several commands have."""

from typing import Annotated

import typer

AsJson = Annotated[bool, typer.Option("--json", help="Print JSON, for scripts.")]
Plan = Annotated[bool, typer.Option("--plan", help="Show the preview, and change nothing.")]
Yes = Annotated[bool, typer.Option("--yes", "-y", help="Do not ask.")]
Force = Annotated[
    bool, typer.Option("--force", help="With --yes: accept the losses that the preview names.")
]
AcceptUnsigned = Annotated[
    bool,
    typer.Option(
        "--accept-unsigned",
        help="When boot files are built, accept installer packages that Debian's signature does "
        "not cover, without a question.",
    ),
]
Reference = Annotated[str, typer.Argument(metavar="MACHINE", help="The machine's name or id.")]
