"""`muster job search` and `muster job notes`, for the applications of a store."""

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from cli.options import AsJson
from runtime.opening import settings
from runtime.terminal.render import print_json, print_table
from standalone.base.errors import InvalidRequest

if TYPE_CHECKING:
    from fleet.applications.job_files import JobFile
    from fleet.applications.store.entries import Entry
    from fleet.applications.store.listing import Listing
    from fleet.home.settings import Settings

PREFIX = "store:"


def search(
    words: Annotated[
        list[str] | None, typer.Argument(help="What to look for; without words, all.")
    ] = None,
    *,
    refresh: Annotated[bool, typer.Option("--refresh", help="Read the store again now.")] = False,
    check: Annotated[
        bool,
        typer.Option(
            "--check", help="Validate each: its address, and whether its mounts are saved."
        ),
    ] = False,
    as_json: AsJson = False,
) -> None:
    """Find applications in the store that the setting app_store names."""
    from fleet.applications.store import entries

    listing = read_listing(loaded := settings(), refresh=refresh)
    found = entries.search(listing.entries, " ".join(words or ()))
    if listing.skipped and not check:
        count = len(listing.skipped)
        typer.echo(f"Unusable store files: {count}. See: muster job search --check", err=True)
    if check:
        _check(loaded, found, () if words else listing.skipped, as_json=as_json)
    elif as_json:
        print_json([entries.card_of(each, "en") for each in found])
    elif found:
        rows = [(x.name, x.version, x.category, x.taglines.get("en", "")) for x in found]
        print_table(("name", "version", "category", "what it is"), rows)
        typer.echo(f"To run one: muster job deploy {PREFIX}{found[0].name}", err=True)
    else:
        typer.echo(f"None of the store's {len(listing.entries)} applications fits.")


def read_listing(loaded: Settings, *, refresh: bool = False) -> Listing:
    from clients import app_store

    listing = app_store.current(loaded, refresh=refresh)
    if problem := listing.problem:
        typer.echo(problem.to("en"), err=True)
    return listing


def read_job(
    loaded: Settings,
    name: str,
    values: Mapping[str, str],
    chosen: Mapping[str, object],
    generate: Sequence[str],
) -> tuple[JobFile, Path]:
    """The job of `store:NAME`, and a folder that has no files for it."""
    from agent_app.sandbox import store_file
    from fleet.applications.compose.portable import ComposeChoices
    from fleet.applications.store import listing

    entry = store_file.find(read_listing(loaded), name.removeprefix(PREFIX))
    choices = ComposeChoices.model_validate(chosen)
    job = store_file.read_store(loaded, entry, values, choices, generate=generate)
    return job, listing.folder(loaded.home) / "empty"


def _check(
    loaded: Settings, found: list[Entry], skipped: tuple[str, ...], *, as_json: bool
) -> None:
    from rich.console import Console
    from rich.progress import track

    from agent_app.sandbox.store_check import Checked, check

    console = Console(stderr=True)
    shown = track(found, "Validating", console=console, disable=not console.is_terminal)
    results = [check(loaded, each) for each in shown]
    results += [Checked(name="", reasons=(each,)) for each in skipped]
    if as_json:
        print_json(results)
        return
    if rows := [(each.name, " ".join(each.reasons)) for each in results if each.reasons]:
        print_table(("name", "reason"), rows)
    counts = {
        "valid": sum(each.is_valid for each in results),
        "with an address": sum(each.has_address for each in results),
        "with all mounted data in the backup": sum(each.is_backed_up for each in results),
        "all three": len(results) - len(rows),
        "root on their machine": sum(each.is_root for each in results),
    }
    for what, count in counts.items():
        typer.echo(f"{what}: {count} of {len(results)} ({count / max(len(results), 1):.0%})")


def notes(
    name: Annotated[str, typer.Argument(metavar="JOB", help="An application from the store.")],
    *,
    passwords: Annotated[
        bool, typer.Option("--passwords", help="Also print the passwords that Muster generated.")
    ] = False,
    as_json: AsJson = False,
) -> None:
    """Show how to sign in to an application from the store."""
    from fleet.applications import records
    from fleet.applications.store.notes import notes_of

    loaded = settings()
    file = records.deployed(loaded.home, name.lower())
    if not (file and file.origin):
        raise InvalidRequest(
            f"No application {name[:80]!r} was deployed from the store.",
            remedy="See what runs: muster job status",
        )
    if as_json:
        print_json(notes_of(file, loaded.domain, "en", reveal=passwords))
    else:
        print_notes(loaded, file, reveal=passwords)


def print_notes(
    loaded: Settings, file: JobFile, *, reveal: bool = False, err: bool = False
) -> None:
    from textwrap import indent

    from fleet.applications.store.notes import notes_of

    if not (file.origin and file.application):
        return
    found = notes_of(file, loaded.domain, "en", reveal=reveal)
    lines = [f"From the store: {file.origin.name} {file.origin.version}".rstrip()]
    if found.url:
        lines.append(f"First page: {found.url}")
    if found.text:
        lines += ["The store's notes, written for CasaOS:", indent(found.text, "  | ", bool)]
    generated = {**found.passwords, **found.secrets}
    if reveal:
        lines += [f"{name}={value}" for name, value in generated.items()]
    elif generated:
        lines.append(f"Generated in place of the store's passwords: {', '.join(generated)}")
        lines.append(f"To see them: muster job notes {file.application.name} --passwords")
    typer.echo("\n".join(lines), err=err)
