"""`./muster cluster`: create and manage the Nomad/Consul cluster."""

import re
from collections.abc import Iterator
from contextlib import contextmanager, nullcontext, suppress
from functools import partial
from pathlib import Path
from typing import Annotated

import typer

from cli.commands import cluster_jobs
from cli.commands.operations import Plan
from cli.options import AsJson, Yes
from cli.output.render import print_json, print_table
from cli.registry import cluster_members, known_machines, settings_for_machines
from fleet.errors import InvalidRequest, MusterError, SetupFailed

app = typer.Typer(help="One cluster of machines: its servers and its jobs.", no_args_is_help=True)
app.add_typer(cluster_jobs.app)


@app.command("create")
def create(
    servers: Annotated[
        int | None,
        typer.Option(help="How many servers: 1, 3 or 5. As many as fit if left out."),
    ] = None,
    yes: Yes = False,
    plan: Annotated[
        bool, typer.Option("--plan", help="Show the choice, and change nothing.")
    ] = False,
    as_json: Annotated[
        bool, typer.Option("--json", help="Print the choice as JSON, and change nothing.")
    ] = False,
) -> None:
    """Join all ready machines into one cluster.

    First shows which machines become servers, and why. Run this command again after machines were
    added or a disk began to fail: servers are replaced one at a time. Machines that become ready
    later join by themselves.
    """
    import asyncio

    from cli.flow_run import BUILD_CLUSTER, run_to_end
    from cli.laboratory.fallback_repository import NOTICE
    from clients.cluster.connection import present
    from fleet.cluster import servers as cluster
    from lab.store import fallback_folder

    loaded = settings_for_machines()
    known = cluster.candidates(known_machines(loaded))
    choices = cluster.choose_while_away(known, asyncio.run(present(loaded, known)), wanted=servers)
    if as_json:
        print_json(
            [
                {"machine": c.machine.name, "is_server": c.is_server, "why": c.why.to("en")}
                for c in choices
            ]
        )
        return
    for choice in choices:
        typer.echo(choice.sentence())
    if not plan and (yes or typer.confirm("Make this cluster?")):
        run_to_end(loaded, BUILD_CLUSTER, {"servers": servers})
        if fallback_folder(loaded).exists():
            typer.echo(NOTICE)


@app.command("status")
def status(as_json: AsJson = False) -> None:
    """Show the cluster's status and any remedies; the exit code is 1 if something is wrong."""
    import asyncio

    from clients.cluster.connection import read_status
    from fleet.cluster import credentials, upgrades

    loaded = settings_for_machines()
    members, is_formed = cluster_members(loaded), credentials.is_formed(loaded)
    if members and not is_formed and not as_json:
        raise SetupFailed(
            "The cluster is incomplete: creating or recovering it has not finished.",
            remedy="If that run failed, TODO.md has the cause. Fix it, then: muster cluster create",
        )
    found = asyncio.run(read_status(loaded, members))
    if as_json:
        print_json(found)
    else:
        for sentence in found.sentences():
            typer.echo(sentence)
        if found.members:
            typer.echo()
            columns = ("machine", "part", "state")
            print_table(columns, [(m.name, m.part, m.state) for m in found.members])
            for program, version in credentials.versions(loaded).items():
                typer.echo(upgrades.describe_version(program, version))
    if not (is_formed and found.is_healthy):
        raise typer.Exit(1)


@app.command("agent")
def agent() -> None:
    """Run this control node's agent as a job of the cluster. This also runs after each update."""
    from cli.flow_run import BOOTSTRAP_AGENT, run_to_end

    run_to_end(settings_for_machines(), BOOTSTRAP_AGENT, {})


@app.command("check")
def check() -> None:
    """Repair the cluster and list remaining problems in TODO.md. This also runs hourly."""
    from cli.flow_run import CHECK_CLUSTER, run_to_end

    run_to_end(settings_for_machines(), CHECK_CLUSTER, {})


@app.command("recover")
def recover(yes: Yes = False, plan: Plan = False, as_json: AsJson = False) -> None:
    """Recover the cluster after it lost its quorum, or all addresses changed.

    The reachable servers continue with the cluster's data. Recovery is not needed after a power
    cut: the cluster restarts by itself once a quorum of servers is up. A cluster that has a leader
    is left alone.
    """
    from catalogue.subjects.cluster import recover_cluster
    from cli.operation_run import Declined, follow_log, submit

    with suppress(Declined):
        done = submit(
            recover_cluster,
            {},
            plan=plan,
            yes=yes,
            as_json=as_json,
            show=lambda request: typer.echo(request.preview(), err=as_json),
            question="Go on like this?",
        )
        follow_log(done, as_json=as_json)
        if as_json and not plan:
            print_json({"run": done and done.run and done.run.id})


@app.command("upgrade")
def upgrade(
    nomad: Annotated[str | None, typer.Option(metavar="X.Y.Z", help="Nomad's new version.")] = None,
    consul: Annotated[
        str | None, typer.Option(metavar="X.Y.Z", help="Consul's new version.")
    ] = None,
    plan: Annotated[
        bool, typer.Option("--plan", help="Show the steps, and change nothing.")
    ] = False,
    yes: Yes = False,
    as_json: Annotated[
        bool, typer.Option("--json", help="Print the steps as JSON; the log goes to stderr.")
    ] = False,
) -> None:
    """Upgrade Consul and Nomad: a backup, then the servers one at a time, then the clients.

    Jobs keep running. Without a version, both programs go to the inventory's version, or else to
    the newest, by the steps that HashiCorp requires. After an interruption, run it again.
    """

    from cli.flow_run import UPGRADE_CLUSTER, run_to_end
    from fleet.cluster import upgrades
    from fleet.cluster.plan_digest import DIGEST_ARTIFACT

    for version in (nomad, consul):
        if version is not None and not re.fullmatch(upgrades.VERSION, version):
            raise InvalidRequest(f"{version[:40]!r} is not a version.", remedy="Write it as X.Y.Z.")
    loaded, wanted = settings_for_machines(), {"nomad": nomad, "consul": consul}
    if not cluster_members(loaded):
        raise InvalidRequest("There is no cluster.", remedy="Make one: muster cluster create")
    run = partial(run_to_end, loaded, UPGRADE_CLUSTER, tell=partial(typer.echo, err=as_json))
    # A mistyped version must fail in the preview, which leaves no entry in TODO.md.
    previews = plan or not yes or bool(nomad or consul)
    artifacts = run(wanted | {"check": previews})
    found = upgrades.Plan.model_validate_json(artifacts[upgrades.PLAN_ARTIFACT])
    if previews and not plan and (yes or found.steps):
        if not yes:
            typer.confirm("Upgrade now? It cannot be undone.", abort=True, err=True)
        run(wanted | {"digest": artifacts[DIGEST_ARTIFACT]})
    if as_json:
        print_json(found)


@app.command("backup")
def backup(
    file: Annotated[Path, typer.Argument(help="The file to write.")],
) -> None:
    """Back up the cluster's jobs, variables, settings and tokens to an encrypted file."""
    import asyncio

    from clients.cluster.backups import save
    from fleet.host import privileges
    from fleet.pki import encryption

    file = file.absolute()
    privileges.drop()
    loaded = settings_for_machines()
    with privileges.writable(file) as target:
        asyncio.run(save(loaded, cluster_members(loaded), target))
    typer.echo(f"Written: {file}")
    typer.echo(f"Only this key opens it, so keep a copy elsewhere: {encryption.backup_key(loaded)}")


@app.command("restore")
def restore(
    file: Annotated[Path, typer.Argument(help="What `backup` wrote.")],
    key: Annotated[
        Path | None,
        typer.Option(help="The key that opens it; this home's if left out."),
    ] = None,
    yes: Yes = False,
) -> None:
    """Replace the cluster's jobs, variables, settings and tokens with a backup.

    The cluster must be running; its machines and secrets may be new. If the restore is
    interrupted, run it again.
    """
    import asyncio

    from catalogue import restores
    from cli.losses import accepted
    from clients.cluster import backups
    from fleet.cluster.credentials import is_formed
    from fleet.host import privileges

    file, key = file.absolute(), key and key.absolute()
    privileges.drop()
    loaded = settings_for_machines()
    members = cluster_members(loaded)
    has_state = bool(members) and is_formed(loaded)
    with (
        privileges.readable(file) as source,
        privileges.readable(key) if key else nullcontext() as opener,
    ):
        backups.verify(loaded, source, opener)
        if has_state:
            with _best_effort("The check for running jobs failed."):
                accepted(loaded, restores.of_cluster(loaded, members), may_lose=True)
        if not (yes or typer.confirm("Replace what the cluster knows now?")):
            return
        if has_state:
            with _best_effort("The present state was not backed up."):
                before = asyncio.run(backups.save_for_rollback(loaded, members))
                typer.echo(f"To undo this: muster cluster restore {before}")
        asyncio.run(backups.restore(loaded, members, source, opener))
    backups.prune_rollbacks(loaded)
    typer.echo("The backup is restored. See: muster cluster jobs")


@contextmanager
def _best_effort(warning: str) -> Iterator[None]:
    """Warn instead of failing, because a broken cluster must remain restorable."""
    try:
        yield
    except (MusterError, OSError) as error:
        typer.echo(f"{warning} {error}", err=True)
