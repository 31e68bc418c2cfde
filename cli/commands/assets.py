"""`./muster assets`: the boot files and the frozen mirror."""

import sys
from contextlib import nullcontext, redirect_stdout
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from catalogue.home import own_host
from cli.options import AcceptUnsigned, AsJson, Plan, Yes
from cli.own_state import change
from runtime.opening import open_prefect, settings
from runtime.terminal.render import print_json, print_result, print_table

if TYPE_CHECKING:
    from fleet.machines.installation.assets import Manifest

app = typer.Typer(help="What PCs boot and install from.")

_MEBIBYTE = 1 << 20


@app.command("build")
def build(
    here: Annotated[
        bool, typer.Option("--here", help="Build in this process even if `up` is running.")
    ] = False,
    accept_unsigned: AcceptUnsigned = False,
    yes: Yes = False,
    plan: Plan = False,
    as_json: AsJson = False,
) -> None:
    """Snapshot the installer and its packages as one verified version, and make it live.

    If `up` is running, this starts a recorded, retryable run of the flow build-netboot-assets.
    Otherwise the build runs directly. Nothing is built if the assets are current.

    If Debian's signature does not cover some of the installer's packages, it asks once whether to
    accept them.
    """
    from catalogue.machines.provisioning import build_netboot_assets
    from cli.commands.assets_build import build_by_flow, build_here
    from cli.flow_commands import run_here
    from fleet.machines.installation.assets import live_id

    loaded = settings()
    with open_prefect(loaded) as prefect:
        is_up = prefect.healthy()
    with redirect_stdout(sys.stderr) if as_json and not plan else nullcontext():
        if plan or here or not is_up:
            work = partial(build_here, loaded, accept_unsigned=accept_unsigned)
            run_here(build_netboot_assets, {}, work, plan=plan, yes=yes, as_json=as_json)
        else:
            build_by_flow(loaded, accept_unsigned=accept_unsigned)
    if as_json and not plan:
        print_json({"live": live_id(loaded)})


@app.command("list")
def list_versions(as_json: AsJson = False) -> None:
    """List the boot asset versions on disk, newest first."""
    from fleet.machines.installation import assets as layout

    loaded = settings()
    live, found = layout.live_id(loaded), layout.list_versions(loaded)
    if as_json:
        print_json([_facts(manifest, live) for manifest in found])
        return
    print_table(
        ("version", "", "built", "debian", "kernel", "size", "pinned"),
        [
            (
                manifest.id,
                "live" if manifest.id == live else "",
                manifest.created_at,
                manifest.debian_version,
                manifest.kernel_version,
                f"{manifest.size / _MEBIBYTE:.0f} MiB",
                len(manifest.pins),
            )
            for manifest in found
        ],
    )


@app.command("check")
def check(
    version: Annotated[
        str | None, typer.Argument(help="A version's id; the live one if left out.")
    ] = None,
    as_json: AsJson = False,
) -> None:
    """Verify a boot asset version's files against its manifest; exit with 1 on a problem."""
    from fleet.machines.installation import assets as layout
    from tasks.machines.assets.asset_versions import require_present

    loaded = settings()
    if version is None:
        version, problems = layout.live_id(loaded) or "live", layout.check_live(loaded)
    else:
        problems = layout.check_version(require_present(loaded, version))
    if as_json:
        print_json(list(problems))
    elif problems:
        typer.echo(f"assets {version}: {len(problems)} problems")
        for problem in problems:
            typer.echo(f"  {problem}")
        typer.echo("Build them again: ./muster assets build")
    else:
        typer.echo(f"assets {version} are complete")
        for note in layout.read_manifest(layout.version_dir(loaded, version)).notes:
            typer.echo(f"  {note}")
    if problems:
        raise typer.Exit(1)


@app.command("rollback")
def rollback(
    version: Annotated[
        str | None,
        typer.Argument(help="The version to serve; the one before the live one if left out."),
    ] = None,
    *,
    as_json: AsJson = False,
    plan: Plan = False,
    yes: Yes = False,
) -> None:
    """Verify and serve another boot asset version, older or newer than the live one."""
    from cli.commands.assets_build import note
    from tasks.machines.assets import asset_versions

    loaded = settings()
    with asset_versions.changing(loaded):
        chosen = version or asset_versions.previous_version(loaded)
        given = {"name": chosen, "work": partial(asset_versions.make_live, loaded, chosen)}
        changed = change(own_host.roll_back_assets, given, plan, yes, as_json)
    if changed:
        note(loaded, "assets-switched", f"assets {chosen} live", {"assets": chosen})
    text = f"assets {chosen} are live{'' if changed else ' already'}"
    print_result({"assets": chosen, "changed": changed}, text, as_json)


@app.command("export")
def export(
    file: Annotated[Path, typer.Argument(help="The file to write.", dir_okay=False)],
    version: Annotated[
        str | None, typer.Option("--version", help="A version's id; the live one if left out.")
    ] = None,
) -> None:
    """Export a boot asset version to one file, for a site without Internet."""
    from fleet.machines.installation.assets import (
        AssetsUnusable,
        live_id,
        read_manifest,
        version_dir,
    )
    from runtime.terminal.progress import Reporter
    from tasks.machines.assets.asset_transfer import export_version, fingerprint_of

    loaded = settings()
    chosen = version or live_id(loaded)
    if chosen is None:
        raise AssetsUnusable(
            "No boot assets are being served.", remedy="Build them: ./muster assets build"
        )
    reporter = Reporter()
    with reporter.step(f"assets {chosen} to {file}") as step:
        size = export_version(loaded, chosen, file.absolute(), lambda what, _: step.detail(what))
    typer.echo(f"{file}: {size / _MEBIBYTE:.0f} MiB")
    manifest = read_manifest(version_dir(loaded, chosen))
    typer.echo(f"fingerprint  {fingerprint_of(manifest)}")


@app.command("import")
def import_file(
    file: Annotated[Path, typer.Argument(help="A file that `assets export` wrote.")],
    *,
    as_json: AsJson = False,
    plan: Plan = False,
    yes: Yes = False,
) -> None:
    """Import an exported boot asset version, verify every file, and make it live."""
    from rich.console import Console

    from cli.commands.assets_build import note
    from runtime.terminal.progress import Reporter
    from tasks.machines.assets.asset_transfer import fingerprint_of, import_version

    loaded = settings()
    reporter = Reporter(Console(stderr=True)) if as_json else Reporter()

    def work() -> Manifest:
        with reporter.step(f"assets from {file}") as step:
            return import_version(loaded, file, lambda what, _: step.detail(what))

    manifest = change(own_host.import_assets, {"name": str(file), "work": work}, plan, yes, as_json)
    figures = {"assets": manifest.id, "signing_key": manifest.signing_key}
    note(loaded, "assets-imported", f"assets {manifest.id} imported and live", figures)
    if as_json:
        print_json(figures | {"fingerprint": fingerprint_of(manifest)})
        return
    typer.echo(f"assets {manifest.id} are live")
    typer.echo(f"fingerprint  {fingerprint_of(manifest)}")
    typer.echo("Compare it with what the export printed: the file does not prove who made it.")


@app.command("pin")
def pin(
    accept: Annotated[
        bool, typer.Option("--accept", help="Accept these packages without a question.")
    ] = False,
    as_json: AsJson = False,
    *,
    plan: Plan = False,
    yes: Yes = False,
) -> None:
    """Show the packages that Debian's signature does not cover, and accept them by SHA-256.

    Such packages exist while a mirror's index of udebs differs from the one in its Release file.
    """
    from rich.console import Console

    from cli.commands.assets_build import accept_pins
    from runtime.terminal.progress import Reporter
    from tasks.machines.assets.netboot_build import find_unpinned

    loaded = settings()
    with Reporter(Console(stderr=True)).step("looking for packages without a signature") as step:
        pins = find_unpinned(loaded, lambda what, _: step.detail(what))
    if as_json:
        print_json(list(pins))
    elif pins:
        rows = [(found.name, found.version, found.size, found.sha256) for found in pins]
        print_table(("udeb", "version", "bytes", "SHA-256"), rows)
        typer.echo("No signature covers these: only this mirror claims that they are Debian's.")
    else:
        typer.echo("There is nothing to accept: every package is signed or already accepted.")
    if plan or not pins or (as_json and not (accept or yes)):
        return
    given = {
        "name": ", ".join(each.name for each in pins),
        "work": partial(accept_pins, loaded, pins),
    }
    change(own_host.pin_assets, given, plan, accept or yes, as_json, question="Accept them?")
    typer.echo(f"{len(pins)} packages accepted. Now: ./muster assets build", err=True)


def _facts(manifest: Manifest, live: str | None) -> dict[str, object]:
    """Return an asset version's fields for JSON output, without its file list."""
    facts = manifest.model_dump(mode="json", exclude={"files", "packages", "udebs"})
    return facts | {"live": manifest.id == live, "size": manifest.size}
