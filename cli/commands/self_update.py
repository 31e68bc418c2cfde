"""`./muster self`: update Muster, and go back."""

from dataclasses import asdict, replace
from typing import TYPE_CHECKING, Annotated, Any

import typer

from cli.options import AsJson, Plan, Yes
from runtime.terminal.render import print_json

if TYPE_CHECKING:
    from catalogue.operation import Operation

app = typer.Typer(help="Update Muster itself, or go back.")


@app.command("update")
def update(
    source: Annotated[
        str,
        typer.Option(
            "--from",
            metavar="SOURCE",
            help="Another source, also for later updates: a git URL, URL#BRANCH, or a wheel.",
        ),
    ] = "",
    plan: Plan = False,
    yes: Yes = False,
    as_json: AsJson = False,
) -> None:
    """Install the newest Muster from the source that it came from.

    It shows what is new, backs up, installs, migrates, checks health, and brings the machines up to
    date. If the check fails, it goes back. It also finishes an update that was interrupted.
    """
    from catalogue.home.self_update import update_muster, version_to_install
    from fleet.home.privileges import as_root, drop
    from runtime.opening import settings
    from runtime.update_plans import own_plan
    from standalone.updater import control_node, launch, offers
    from standalone.updater.state import Workplace

    place, named = Workplace.of_product(), offers.parse(source) if source else None
    drop()
    loaded = settings()
    with as_root():
        own = own_plan(loaded, place)
        untrusted = control_node.service_user() if place.is_node else ""
        offer = offers.check(place, own, named, untrusted)
    status = replace(place.read(), offer=offer)

    def start() -> None:
        with as_root():
            launch.update(place, own, version_to_install(status), offer)

    _submit(update_muster, {"status": status, "work": start}, plan, yes, as_json)


@app.command("rollback")
def rollback(plan: Plan = False, yes: Yes = False, as_json: AsJson = False) -> None:
    """Go back to the version from before the last update.

    It first lists what would be lost or set aside. It also undoes an update that was interrupted.
    """
    from catalogue.home.self_update import roll_back_muster
    from fleet.home.privileges import as_root, drop
    from runtime import rollback as older
    from runtime.opening import settings
    from standalone.updater import engine, launch
    from standalone.updater.state import Workplace
    from tasks.backups.before_update import kept_databases

    place = Workplace.of_product()
    attempt = launch.undoable(place)
    home = engine.installation_of(place, attempt).home
    drop()
    has_served = attempt.outcome == "updated"
    loaded = settings(strict=False)
    kept = [each.name for each in kept_databases(loaded, attempt.id)] if has_served else []
    aside = older.set_aside(loaded, attempt.id) if has_served and "agent" not in kept else None

    def start() -> None:
        if has_served:
            older.prepare(loaded, attempt.id, converts=aside is not None)
        with as_root():
            launch.roll_back(place)

    given = {"update": attempt, "home": home, "kept": kept, "aside": aside, "work": start}
    _submit(roll_back_muster, given, plan, yes, as_json)


@app.command("status")
def status(as_json: AsJson = False) -> None:
    """Show this version, its source, and how the last update ended."""
    from standalone.updater import launch, terminal
    from standalone.updater.source import source_of
    from standalone.updater.state import Workplace, short

    place, source = Workplace.of_product(), source_of()
    found = place.read()
    if as_json:
        print_json({"installed": asdict(source), **asdict(found)})
        return
    typer.echo(f"Version {short(source.commit)}, from {source.url or 'an unknown source'}")
    for line in terminal.report(place, found, is_running=launch.is_running(place)):
        typer.echo(line)


def _submit(entry: Operation, given: dict[str, Any], plan: bool, yes: bool, as_json: bool) -> None:
    from catalogue.requests import Request, title
    from cli.operation_run import submit
    from fleet.home.privileges import as_root
    from standalone.updater import launch, terminal
    from standalone.updater.state import Workplace

    def show(request: Request) -> None:
        heading = f"{title(entry, request.exact)}\n" if request.is_needed else ""
        typer.echo(f"{heading}{request.preview()}", err=as_json)

    place = Workplace.of_product()
    if submit(entry, given, plan=plan, yes=yes, as_json=as_json, show=show):
        rescue = f"{launch.PYTHON} {place.program} self rollback"
        typer.echo(f"Ctrl-C does not stop this. If Muster no longer starts: {rescue}", err=True)
        with as_root():
            terminal.hand_over(place, "--follow", *(["--json"] if as_json else []))
    if as_json and not plan:
        print_json(asdict(place.read()))
