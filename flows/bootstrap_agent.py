"""Run a control node's agent and its language model as jobs of its cluster."""

import getpass
from contextlib import suppress

import psutil
from prefect.logging import get_run_logger

from clients.cluster.nomad_jobs import Jobs
from clients.errors import NotFound
from fleet.cluster import servers, standby
from fleet.cluster.jobs import templates
from fleet.cluster.jobs.names import AGENT_JOB
from fleet.home import control_node
from fleet.home.settings import Settings
from fleet.machines.own_computer import own_member
from fleet.machines.records import Machine
from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import Run, current_run, label_run, machines_held
from flows.runtime.step import run_step
from flows.steps.cluster.jobs import on_jobs, redactor
from flows.steps.cluster.join import play
from flows.steps.models.better_model import offer_better_model
from flows.steps.models.bootstrap_model import serve_model
from standalone.base.errors import InvalidRequest, MusterError
from tasks.base.retry import Log
from tasks.cluster.deployment import deploy
from tasks.models import speech_files

_PLAYBOOK = "cluster_agent.yaml"
# In MB. Whisper and Piper run inside the job.
_MEMORY, _MEMORY_WITH_VOICE = 768, 1536


@lifecycle_flow(name="bootstrap-agent")
def bootstrap_agent() -> str:
    """Run this control node's agent and language model as Nomad jobs instead of systemd services.

    If a job stops, its systemd service takes over. Rerun this flow after updating Muster. Models
    that were placed or stopped by hand stay as they are.
    """
    run, log = current_run(), get_run_logger()
    here = own_member(servers.members(run.records.fleet()))
    if here is None:
        raise InvalidRequest(
            "This computer is not a control node, or not a member of its own cluster.",
            remedy="On a control node: muster cluster create",
        )
    label_run([here.name])  # so that a later success resolves this run's entry in TODO.md
    with machines_held(run, [here], log):
        if standby.last_takeover(run.settings):  # as a standby, it offered its folders to no job
            play("cluster.yaml", [here], "nomad")
        agent = run_agent(run, here, log)
    model = serve_model(run, here, log)
    offer_better_model(run, log)
    return f"{agent} {model}"


def run_agent(run: Run, here: Machine, log: Log) -> str:
    """Deploy the agent's Nomad job and hand over to it. The caller holds the machine's lock."""
    text = templates.render_own(run.settings.site, AGENT_JOB, _variables(run.settings, here))
    redact = redactor(run)
    try:
        run_step(
            "deploy the agent",
            lambda: on_jobs(run, lambda jobs: deploy(jobs, text, redact, log)),
            retry=True,
        )
        play(_PLAYBOOK, [here])
    except MusterError:
        on_jobs(run, _stop)  # systemd's agent waits for this
        raise
    told = f"The agent runs as the job {AGENT_JOB} on {here.name}."
    log.info(told)
    return told


def _stop(jobs: Jobs) -> None:
    with suppress(NotFound):
        jobs.stop(AGENT_JOB)


def _variables(settings: Settings, here: Machine) -> dict[str, object]:
    return {
        "machine": here.name,
        "port": settings.agent_port,
        "folders": control_node.folders(settings),
        "user": getpass.getuser(),
        "version": control_node.stamp(),
        "memory": agent_memory(voice=settings.voice, total=psutil.virtual_memory().total),
        "models_folder": str(speech_files.copy_to_cache(settings) or ""),
    }


def agent_memory(*, voice: bool, total: int) -> int:
    """The job's memory limit in MB, on a machine with `total` bytes. Pure."""
    return max(_MEMORY, min(_MEMORY_WITH_VOICE if voice else 0, (total >> 20) // 2))
