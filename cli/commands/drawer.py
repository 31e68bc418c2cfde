"""`./muster drawer`: the letters that the running agent keeps."""

from pathlib import Path
from typing import Annotated, Any

import typer

from cli.options import AsJson, Yes
from runtime.opening import settings
from runtime.terminal.render import print_json, print_result, print_table
from standalone.base.errors import InvalidRequest

app = typer.Typer(help="Your kept letters, which the chat finds and quotes.")

Name = Annotated[str, typer.Argument(metavar="LETTER", help="Its file's name, or its number.")]
_READING_SECONDS = 300.0


@app.command("add")
def add(
    files: Annotated[list[Path], typer.Argument(exists=True, dir_okay=False, readable=True)],
    as_json: AsJson = False,
) -> None:
    """Keep files: PDF, scans, photos, .docx, .eml or text. Exits with 1 if one cannot be read."""
    from cli.chat.link import AgentRefused

    kept = []
    for path in files:
        try:
            with path.open("rb") as file:
                upload = {"file": (path.name, file)}
                kept.append(letter := _ask("POST", files=upload, timeout=_READING_SECONDS))
        except AgentRefused as error:
            typer.echo(f"✗ {path}: {error.detail} {error.remedy}".strip(), err=True)
            continue
        if not as_json:
            typer.echo(f"✓ {letter['name']}{'' if letter['is_new'] else ' was there already'}")
    if as_json:
        print_json(kept)
    if len(kept) < len(files):
        raise typer.Exit(1)


@app.command("list")
def list_letters(
    words: Annotated[list[str] | None, typer.Argument(help="Search for these words.")] = None,
    as_json: AsJson = False,
) -> None:
    """List the letters, or search them."""
    found = _ask("GET", params={"q": " ".join(words or ())})
    if as_json:
        print_json(found)
    elif not found:
        typer.echo("No letter has these words." if words else "The drawer is empty.")
    else:
        last = ("page", "passage") if words else ("pages", "dated")
        rows = [(e["id"], e["name"], *(e[key] or "" for key in last)) for e in found]
        print_table(("number", "name", *last), rows)


@app.command("show")
def show(name: Name, as_json: AsJson = False) -> None:
    """Print a letter's text."""
    letter = _ask("GET", f"/{_named(name)['id']}")
    pages = ("\n".join([f"— page {e['page']} —", *e["passages"]]) for e in letter["text"])
    print_result(letter, "\n\n".join(pages), as_json)


@app.command("remove")
def remove(name: Name, as_json: AsJson = False, *, yes: Yes = False) -> None:
    """Delete a letter's file and text."""
    letter = _named(name)
    if not yes:
        typer.confirm(f"Delete {letter['name']}?", abort=True, err=True)
    print_result(_ask("DELETE", f"/{letter['id']}"), f"{letter['name']} is deleted.", as_json)


def _named(name: str) -> dict[str, Any]:
    letters = _ask("GET")
    found = [e for key in ("name", "id") for e in letters if str(e[key]) == name]
    if not found:
        raise InvalidRequest(
            f"The drawer has no letter {name}.", remedy="See `muster drawer list`."
        )
    return found[0]


def _ask(method: str, path: str = "", **parts: Any) -> Any:
    from cli.chat.link import Link
    from clients.agent_tls import own_ca_file
    from fleet.home.local_keys import read_key

    loaded = settings()
    key = read_key(loaded.chat_key_file)
    with Link(loaded.agent_url.rstrip("/"), key, "main", own_ca_file(loaded)) as link:
        return link.ask(method, f"/api/drawer{path}", **parts)
