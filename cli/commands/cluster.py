"""`./muster cluster`: create and manage the Nomad/Consul cluster."""

from contextlib import nullcontext
from functools import partial
from pathlib import Path
from typing import Annotated

import typer

from cli.options import AsJson, Plan, Yes
from runtime.opening import cluster_members, known_machines, settings_for_machines
from runtime.terminal.render import print_json, print_result, print_table
from standalone.base.errors import InvalidRequest, MusterError, SetupFailed

app = typer.Typer(help="The Nomad and Consul cluster itself. For what runs on it: muster job")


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

    from catalogue.cluster.whole import build_cluster
    from cli.operation_run import follow_log, submit
    from clients.cluster.connection import present
    from fleet.cluster import servers as cluster
    from runtime.lab_access import fallback_notice

    loaded = settings_for_machines()
    known = cluster.candidates(known_machines(loaded))

    def choices() -> list[cluster.Choice]:
        return cluster.choose_while_away(known, asyncio.run(present(loaded, known)), wanted=servers)

    if as_json:
        print_json(
            [
                {"machine": c.machine.name, "is_server": c.is_server, "why": c.why.to("en")}
                for c in choices()
            ]
        )
        return
    done = submit(
        build_cluster,
        {"servers": servers, "choices": choices},
        plan=plan,
        yes=yes,
        show=lambda request: typer.echo(request.preview()),
        question="Make this cluster?",
    )
    follow_log(done)
    if done and (notice := fallback_notice(loaded)):
        typer.echo(notice)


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
                named, _, note = upgrades.describe_version(program, version).partition(": ")
                typer.echo(named)
                if note:
                    typer.echo(note, err=True)
    if not (is_formed and found.is_healthy):
        raise typer.Exit(1)


@app.command("agent")
def agent(yes: Yes = False, plan: Plan = False, as_json: AsJson = False) -> None:
    """Run this control node's agent as a job of the cluster. This also runs after each update."""
    from catalogue.cluster.whole import bootstrap_agent
    from cli.flow_commands import run_flow

    run_flow(bootstrap_agent, {}, plan=plan, yes=yes, as_json=as_json)


@app.command("repair")
def repair(yes: Yes = False, plan: Plan = False, as_json: AsJson = False) -> None:
    """Repair the cluster and list remaining problems in TODO.md. This also runs hourly."""
    from catalogue.cluster.whole import check_cluster
    from cli.flow_commands import run_flow

    run_flow(check_cluster, {}, plan=plan, yes=yes, as_json=as_json)


@app.command("recover")
def recover(yes: Yes = False, plan: Plan = False, as_json: AsJson = False) -> None:
    """Recover the cluster after it lost its quorum, or all addresses changed.

    The reachable servers continue with the cluster's data. Recovery is not needed after a power
    cut: the cluster restarts by itself once a quorum of servers is up. A cluster that has a leader
    is left alone.
    """
    from catalogue.cluster.whole import recover_cluster
    from cli.flow_commands import run_flow

    run_flow(
        recover_cluster,
        {},
        plan=plan,
        yes=yes,
        as_json=as_json,
        show=lambda request: typer.echo(request.preview(), err=as_json),
        question="Go on like this?",
    )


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
    from catalogue.cluster.whole import upgrade_cluster
    from cli.flow_commands import Artifacts, run_planned
    from fleet.cluster import upgrades

    def plan_in(artifacts: Artifacts) -> upgrades.Plan:
        return upgrades.Plan.model_validate_json(artifacts[upgrades.PLAN_ARTIFACT])

    if "" in {nomad, consul}:  # an unset variable of a script must not mean "the newest"
        raise InvalidRequest("'' is not a version.", remedy="Write it as X.Y.Z.")
    found = run_planned(
        upgrade_cluster,
        {"nomad": nomad or "", "consul": consul or ""},
        plan=plan,
        yes=yes,
        as_json=as_json,
        question="Upgrade now? It cannot be undone.",
        # A mistyped version must fail in the preview, which leaves no entry in TODO.md.
        always_checks=bool(nomad or consul),
        is_needed=lambda artifacts: bool(plan_in(artifacts).steps),
    )
    if as_json:
        print_json(plan_in(found))


@app.command("backup")
def backup(
    file: Annotated[Path, typer.Argument(help="The file to write.")],
    yes: Yes = False,
    plan: Plan = False,
    as_json: AsJson = False,
) -> None:
    """Back up the cluster's jobs, variables, settings and tokens to an encrypted file."""
    import asyncio

    from catalogue.cluster.whole import backup_cluster
    from cli.operation_run import submit
    from clients.cluster.backups import save
    from fleet.home import privileges
    from fleet.home.pki import encryption

    file = file.absolute()
    privileges.drop()
    loaded = settings_for_machines()

    def write() -> None:
        with privileges.writable(file) as target:
            asyncio.run(save(loaded, cluster_members(loaded), target))

    if submit(backup_cluster, {}, plan=plan, yes=yes, as_json=as_json, here=write):
        key = encryption.backup_key(loaded)
        said = f"Written: {file}\nOnly this key opens it, so keep a copy elsewhere: {key}"
        print_result({"file": file, "key": key}, said, as_json)


@app.command("restore")
def restore(
    file: Annotated[Path, typer.Argument(help="What `backup` wrote.")],
    key: Annotated[
        Path | None,
        typer.Option(help="The key that opens it; this home's if left out."),
    ] = None,
    yes: Yes = False,
    plan: Plan = False,
    as_json: AsJson = False,
    force: Annotated[
        bool, typer.Option("--force", help="Not needed: --yes accepts the restart of Nomad.")
    ] = False,
) -> None:
    """Replace the cluster's jobs, variables, settings and tokens with a backup.

    The cluster must be running; its machines and secrets may be new. If the restore is
    interrupted, run it again.
    """
    from catalogue.cluster.whole import restore_cluster
    from cli.operation_run import submit
    from clients.cluster import backups
    from fleet.backups.overview import cluster_folder
    from fleet.home import privileges

    file, key = file.absolute(), key and key.absolute()
    privileges.drop()
    loaded = settings_for_machines()
    name = file.name if file.parent == cluster_folder(loaded) else str(file)
    with (
        privileges.readable(file) as source,
        privileges.readable(key) if key else nullcontext() as opener,
    ):
        done = submit(
            restore_cluster,
            {"backup": name, "verify": partial(backups.verify, loaded, source, opener)},
            plan=plan,
            yes=yes,
            as_json=as_json,
            force=force or yes,  # every restore restarts all servers, and they come back
            question="Replace what the cluster knows now?",
            here=partial(_restore, source, opener, as_json=as_json),
        )
    if done:
        said = "The backup is restored. See: muster job status"
        print_result({"file": file, "rollback": done.value}, said, as_json)


def _restore(source: Path, key: Path | None, *, as_json: bool) -> Path | None:
    """Return the backup of the state before, if one could be made."""
    import asyncio

    from clients.cluster import backups
    from fleet.cluster.credentials import is_formed

    loaded, before = settings_for_machines(), None
    members = cluster_members(loaded)
    try:
        if is_formed(loaded):
            before = asyncio.run(backups.save_for_rollback(loaded, members))
            typer.echo(f"To undo this: muster cluster restore {before}", err=as_json)
    except (MusterError, OSError) as error:  # a broken cluster must remain restorable
        typer.echo(f"The present state was not backed up. {error}", err=True)
    asyncio.run(backups.restore(loaded, members, source, key))
    backups.prune_rollbacks(loaded)
    return before
