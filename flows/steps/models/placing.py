"""Bring language models to the machines that a plan names."""

import asyncio
import json
from collections.abc import Collection, Sequence
from contextlib import AbstractContextManager
from pathlib import Path
from typing import Any

from prefect.artifacts import create_markdown_artifact

from clients.cluster.connection import present, read_status
from fleet.cluster import credentials, servers
from fleet.cluster.jobs.plan_digest import DIGEST_ARTIFACT, digest_of, require_approved
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.models.choices import order_path
from fleet.models.fit import architecture_of
from fleet.models.placement import Place
from fleet.models.splitting import Team
from flows.runtime.progress import logged_progress
from flows.runtime.runs import Run, machines_held
from flows.runtime.step import run_step, step
from flows.steps.cluster.jobs import on_jobs
from flows.steps.cluster.join import play
from flows.steps.models.engines import Engines, engines_for
from flows.steps.models.jobs import Plan, hosts, is_served, serve
from flows.steps.models.plan import (
    Wish,
    available,
    downloads,
    fetched,
    memory_taken,
    propose,
    publish_offer,
    remember_answer,
)
from flows.steps.models.trial import undone_unless_adopted
from standalone.base import locks
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import InvalidRequest
from tasks.base.retry import Log
from tasks.models import model_files, own_models
from tasks.models.llama_cpp import llama_engine

PLAN = "plan"
PLAYBOOK = "experts.yaml"
_AUTOMATIC_LOCK_SECONDS = 60.0


def models_lock(run: Run, log: Log, *, is_automatic: bool = False) -> AbstractContextManager[None]:
    """Let one run at a time change the models. Raises DeadlineExceeded.

    An automatic change waits only briefly: its run may hold a machine that the other run needs.
    """
    seconds = _AUTOMATIC_LOCK_SECONDS if is_automatic else run.settings.lock_timeout
    path = run.settings.locks_dir / "models.lock"
    return locks.hold(path, what="the language models", timeout=seconds, waiting=log.info)


def at_work(settings: Settings, members: Sequence[Machine]) -> list[Machine]:
    """Return the members that can serve a model: reachable and not drained."""
    status = asyncio.run(read_status(settings, members))
    drained = {member.name for member in status.members if member.is_drained}
    able = [each for each in servers.candidates(members) if each.name not in drained]
    return asyncio.run(present(settings, able))


def place_on(
    run: Run,
    machines: Sequence[Machine],
    wish: Wish,
    log: Log,
    *,
    check: bool = False,
    digest: str | None = None,
    only: Collection[str] | None = None,
    may_pool: bool = True,
) -> str:
    """Choose, copy and serve models on these machines. With `check`, only plan.

    With `only`, it uses no other models than those named, which count as approved.
    """
    taken = memory_taken(run, machines)
    if only is not None:
        wish = wish.model_copy(update={"only": frozenset(only)})
    wish = wish if may_pool else wish.model_copy(update={"pool": False})
    if wish.model and not check:
        model = model_files.find_model(wish.model, own_models.known_models(run.settings))
        model_files.fetch(run.settings, model, logged_progress(log))
    plan = step("plan placement")(propose)(run, machines, taken, wish, log)
    plan = available(run, machines, taken, plan, log)
    require_approved(plan.assignments, digest, "muster model place")
    if not check:
        approved = digest is not None
        plan = step("download models")(fetched)(run, machines, taken, plan, log, approved=approved)
    sentences = [*plan.sentences, *downloads(run.settings, plan.models)]
    for sentence in sentences:
        log.info(sentence)
    create_markdown_artifact("\n".join(f"- {each}" for each in sentences), key=PLAN)
    publish_offer(plan)
    if check:
        create_markdown_artifact(digest_of(plan.assignments), key=DIGEST_ARTIFACT)
        return "Nothing was changed."
    remember_answer(run.settings, plan)
    if not plan.machines:
        raise InvalidRequest(
            "No language model fits on any machine of the cluster, or you have stopped them all.",
            remedy="See why: muster model place --plan",
        )
    able = [machine for machine in machines if machine.name in plan.machines]
    with undone_unless_adopted(run.settings):
        bring(run, able, plan, {"wish": wish.model_dump(), "machines": {}}, log)
        told = run_step("deploy and wait until healthy", lambda: serve(run, plan, log))
    log.info(told)
    return told


def bring(
    run: Run, machines: Sequence[Machine], plan: Plan, kept: dict[str, Any], log: Log
) -> None:
    """Copy llama.cpp and the models to their machines. The saved placement adds them to `kept`."""
    share = plan.team is not None
    engines = engines_for(run, machines, plan.places, log, logged_progress(log), share=share)
    known = {each.machine: each for each in plan.places}
    served = on_jobs(run, hosts)
    order = kept | {
        # They go on until the new ones answer.
        "served": [
            file.sha256
            for each in own_models.known_models(run.settings)
            if is_served(each, served)
            for file in each.files
        ],
        "key": str(credentials.expert_key(run.settings)),
        "starter": str(llama_engine.STARTER),
        "machines": kept["machines"]
        | {
            machine.name: _files(run, known[machine.name], engines, plan.team)
            | {"architecture": architecture_of(machine)}
            for machine in machines
        },
    }
    atomic_write(order_path(run.settings), json.dumps(order))
    with machines_held(run, machines, log):
        play(PLAYBOOK, machines)


def _files(run: Run, own: Place, engines: Engines, team: Team | None) -> dict[str, Any]:
    """The files for a machine's own model and for its part of a split model."""
    parts = [part.machine for part in team.parts] if team else []
    models = [own.model] if own.model else []
    engine = engines.own.get(own.machine)
    folders = [engine] if engine else []
    if team and own.machine == parts[0]:
        models.append(team.model)
    if engines.shared and own.machine in parts:
        folders.append(engines.shared)
    return {
        "engines": sorted({str(folder) for folder in folders}),
        "command": _command(engine),
        "models": [
            {"path": str(model_files.model_path(run.settings, file)), "sha256": file.sha256}
            for model in models
            for file in model.files
        ],
        "shares": own.machine in parts,
        "graphics": own.machine in engines.cards,
    }


def _command(engine: Path | None) -> str:
    if engine is None:
        return ""
    there = f"/experts/{engine.name}"
    started = f"/usr/bin/python3 -I -S /experts/llama_serve.py --engine {there}"
    return f"{there}/llama-server" if engine.name == "bin" else started
