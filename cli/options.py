"""Options and arguments that several commands have."""

from typing import Annotated

import typer

AsJson = Annotated[bool, typer.Option("--json", help="Print JSON, for scripts.")]
Yes = Annotated[bool, typer.Option("--yes", help="Do not ask.")]
AcceptUnsigned = Annotated[
    bool,
    typer.Option(
        "--accept-unsigned",
        help="When boot files are built, accept installer packages that Debian's signature does "
        "not cover, without a question.",
    ),
]
Reference = Annotated[str, typer.Argument(metavar="MACHINE", help="The machine's name or id.")]
