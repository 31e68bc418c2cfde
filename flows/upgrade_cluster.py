"""Upgrade Consul and Nomad while the cluster's jobs keep running."""

import asyncio
from collections.abc import Mapping, Sequence
from datetime import UTC, datetime
from typing import Annotated

from prefect.artifacts import create_markdown_artifact
from prefect.logging import get_run_logger
from pydantic import Field

from clients.cluster import backups, programs
from clients.cluster.connection import ensure_agent_tokens, present
from fleet.cluster import credentials, servers, upgrades
from fleet.cluster.jobs.plan_digest import DIGEST_ARTIFACT, digest_of, require_approved
from fleet.machines.records import Machine
from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import Run, current_run, label_run, machines_held
from flows.runtime.step import run_step, step
from flows.steps.cluster.join import play_again, verify_consul
from flows.steps.cluster.maintenance import maintenance_lock
from flows.steps.cluster.upgrade_members import apply_step
from standalone.base.errors import InvalidRequest, SetupFailed
from tasks.base.retry import Log

_SURVEY = "cluster_versions.yaml"

Target = Annotated[str | None, Field(pattern=upgrades.VERSION, examples=["1.11.3"])]


@lifecycle_flow(name="upgrade-cluster")
def upgrade_cluster(
    nomad: Target = None, consul: Target = None, check: bool = False, digest: str | None = None
) -> str:
    """Back up the cluster, then upgrade its servers one at a time, then its clients.

    Without a version, both programs go to the inventory's version, or else to the newest. After an
    interruption, run it again.

    Args:
        nomad: Upgrade Nomad to this version. Consul stays, unless it is given too.
        consul: Upgrade Consul to this version. Nomad stays, unless it is given too.
        check: Change nothing, and only show the steps.
        digest: Leave this out. Muster sets it to the SHA-256 of the plan that was approved.
    """
    run, log = current_run(), get_run_logger()
    requested = {name: given for name, given in (("consul", consul), ("nomad", nomad)) if given}
    with maintenance_lock(run):
        here, off = _find_members(run)
        label_run([machine.name for machine in here])
        # All at once, so that no other run restarts a server meanwhile.
        with machines_held(run, here, log):
            found = _survey(run, here, requested)
            plan = run_step("plan", lambda: upgrades.plan(found, requested, off))
            require_approved(plan.goal, digest, "muster cluster upgrade")
            _show(plan, log)
            if check:
                return "Nothing was changed."
            if plan.steps:
                log.info("The backup is %s.", _back_up(run, here))
                _ensure_tokens(run, here)
            for each in plan.steps:
                apply_step(run, each, here, log)
            for program, version in plan.targets.items():
                credentials.record_version(run.settings, program, version)
            verify_consul(run, here, log)
    told = " ".join([f"The cluster runs {plan.goal}.", *plan.skipped])
    if plan.steps:
        log.info(told)
    return told


@step("find reachable members")
def _find_members(run: Run) -> tuple[list[Machine], list[str]]:
    """The members that answer, and the names of the clients that do not. Raises InvalidRequest."""
    members = servers.members(run.records.fleet())
    if not members or not credentials.is_formed(run.settings):
        raise InvalidRequest("There is no cluster.", remedy="Make one: muster cluster create")
    here = asyncio.run(present(run.settings, servers.candidates(members)))
    off = [machine for machine in members if machine not in here]
    if missing := [machine.name for machine in off if servers.is_server(machine)]:
        raise InvalidRequest(
            f"Without {', '.join(missing)}, restarting a server would put the quorum at risk.",
            remedy="An upgrade needs all servers. See: muster cluster status",
        )
    return here, [machine.name for machine in off]


def _survey(
    run: Run, machines: Sequence[Machine], requested: Mapping[str, str]
) -> list[upgrades.Installation]:
    """What each member runs, what its inventory asks for, and what its repository offers."""
    for machine in machines:
        credentials.forget_offers(run.settings, machine)
    play_again(_SURVEY, machines, *requested)
    found = list[upgrades.Installation]()
    for machine in machines:
        for program, offer in credentials.offers(run.settings, machine).items():
            version = asyncio.run(programs.running_version(run.settings, machine, program))
            if version is None:
                raise SetupFailed(
                    f"{machine.name} has no {program.capitalize()}.",
                    remedy="Repair it first: muster cluster repair",
                )
            own = {"machine": machine.name, "is_server": servers.is_server(machine)}
            found.append(
                upgrades.Installation.model_validate(
                    {**offer, **own, "program": program, "version": version}
                )
            )
    return found


def _show(plan: upgrades.Plan, log: Log) -> None:
    for sentence in plan.sentences:
        log.info(sentence)
    create_markdown_artifact("\n".join(f"- {each}" for each in plan.sentences), key="plan")
    create_markdown_artifact(plan.model_dump_json(), key=upgrades.PLAN_ARTIFACT)
    create_markdown_artifact(digest_of(plan.goal), key=DIGEST_ARTIFACT)


@step("create Consul tokens", retry=True)
def _ensure_tokens(run: Run, members: Sequence[Machine]) -> None:
    """The roles also bring their settings up to date, which may name tokens that are new."""
    asyncio.run(ensure_agent_tokens(run.settings, members))


@step("back up", retry=True)
def _back_up(run: Run, members: Sequence[Machine]) -> str:
    """Write a backup that neither the nightly ones nor a retry replace; return its path."""
    folder = run.settings.home / "backups"
    folder.mkdir(mode=0o700, exist_ok=True)
    file = folder / f"before-upgrade-{datetime.now(UTC):%Y-%m-%d-%H%M%S}.backup"
    asyncio.run(backups.save(run.settings, members, file))
    return str(file)
