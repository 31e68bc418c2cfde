"""Nomad's jobs: plan, register, change and follow them. Blocking, like python-nomad."""

import time
from collections import Counter
from collections.abc import Collection, Mapping
from contextlib import suppress
from typing import Any
from urllib.parse import quote

from clients.cluster.nomad import Nomad
from clients.cluster.nomad_responses import (
    allocation_of,
    capacity_of,
    changes,
    deployment_of,
    job_of,
    memory_of,
    models_of,
    obstacles_of,
    troubles_of,
)
from clients.errors import NotFound, Refused, ServiceUnreachable
from fleet.cluster.deployments import Allocation, Capacity, Deployment, JobReport, JobState, Plan
from fleet.errors import InvalidRequest
from fleet.models import Frozen
from fleet.names import near_names

_WAIT_SECONDS = 10
_DECISION_SECONDS = 60.0
_LAST_WORDS = 400
IT_SAID = " It said: "
# In a job's own data: when a version that had failed was tried anew.
_TRIED = "muster_tried"


class Job(Frozen):
    """A job as parsed by Nomad. `body` is its raw JSON, to be sent back unchanged."""

    name: str
    body: Mapping[str, Any]


class Jobs:
    """The jobs of one cluster. Every method raises ServiceUnreachable or Refused."""

    def __init__(self, nomad: Nomad) -> None:
        self._nomad = nomad
        self._api = nomad.api

    def parse(self, text: str) -> Job:
        """Parse a job file. Raises InvalidRequest with the error's position."""
        from nomad.api.exceptions import BadRequestNomadException  # noqa: PLC0415

        with self._nomad.errors():
            try:
                body = self._api.jobs.parse(text, canonicalize=True)
            except BadRequestNomadException as error:
                raise InvalidRequest(
                    f"The job file cannot be read: {error.nomad_resp.text}"
                ) from error
        if body["Type"] == "service":  # other types have no versions to return to
            for group in body.get("TaskGroups") or ():
                # A version that fails gives way to the last one that worked.
                group["Update"] = {**(group.get("Update") or {}), "AutoRevert": True}
        if tried := self._tried(body["ID"]):
            body["Meta"] = {**(body.get("Meta") or {}), _TRIED: tried}
        with self._nomad.errors():
            said = self._api.validate.validate_job({"Job": body}).json()
        if faults := said.get("ValidationErrors"):
            raise InvalidRequest(f"The job is not valid: {'; '.join(faults)}")
        return Job(name=body["ID"], body=body)

    def _tried(self, name: str) -> str | None:
        """Return the job's meta value that forced its last retry, so that plans can keep it."""
        try:
            return (self._job(name).get("Meta") or {}).get(_TRIED)
        except NotFound:
            return None

    def planned(self, text: str) -> Plan:
        """Return the changes that deploying a job file would make."""
        return self.plan(self.parse(text))

    def plan(self, job: Job) -> Plan:
        """Plan a job: its changes and its placement failures."""
        with self._nomad.errors():
            found = self._api.job.plan_job(job.name, {"Job": job.body}, diff=True)
        return Plan(
            index=found["JobModifyIndex"],
            changes=tuple(changes(found.get("Diff") or {})) or self._migrate_changes(job),
            obstacles=obstacles_of(found.get("FailedTGAllocs")),
        )

    def _migrate_changes(self, job: Job) -> tuple[str, ...]:
        """Changed `migrate` blocks, which the plan of Nomad 1.6 omits."""
        old = {group["Name"]: group.get("Migrate") for group in self._job(job.name)["TaskGroups"]}
        return tuple(
            f"~ {job.name} › {group['Name']} › Migrate"
            for group in job.body["TaskGroups"]
            if group.get("Migrate") and old.get(group["Name"]) not in (None, group["Migrate"])
        )

    def listing(self) -> list[JobState]:
        """All jobs that were not stopped, by name."""
        with self._nomad.errors():
            found = self._api.jobs.get_jobs()
        found.sort(key=lambda job: job["ID"])
        allocations = self._allocations()
        return [job_of(job, allocations) for job in found if not job["Stop"]]

    def allocations(self, name: str) -> list[Allocation]:
        """The allocations of a job and of its periodic runs, oldest first. Raises NotFound."""
        name = self._listed(name)["ID"]
        return [
            allocation_of(each)
            for each in self._allocations()
            if each["JobID"] == name or each["JobID"].startswith(f"{name}/periodic-")
        ]

    def capacity(self) -> list[Capacity]:
        """The resources of the machines that accept jobs, by name."""
        with self._nomad.errors():
            nodes = self._api.nodes.get_nodes(resources=True)
        allocations = self._allocations()
        return [
            capacity_of(node, allocations)
            for node in sorted(nodes, key=lambda node: node["Name"])
            if (node["Status"], node["SchedulingEligibility"]) == ("ready", "eligible")
        ]

    def _allocations(self) -> list[Mapping[str, Any]]:
        with self._nomad.errors():
            found = self._api.allocations.get_allocations(resources=True)
        return sorted(found, key=lambda each: (each["CreateIndex"], each["ID"]))

    def _listed(self, name: str) -> Mapping[str, Any]:
        """A job's entry in Nomad's list. Raises NotFound, with similar names."""
        with self._nomad.errors():
            jobs = {job["ID"]: job for job in self._api.jobs.get_jobs()}
        if found := jobs.get(name) or jobs.get(name.lower()):
            return found
        near = " or ".join(near_names(name.lower(), list(jobs)))
        raise NotFound(
            f"The cluster has no job {name[:100]!r}.",
            remedy=f"Did you mean {near}?" if near else "See: muster cluster jobs",
        )

    def report(self, name: str) -> JobReport:
        """A job's status, with the reasons if it is not running. Raises NotFound."""
        listed = self._listed(name)
        path = quote(listed["ID"], safe="")
        with self._nomad.errors():
            decided = self._api.job.get_evaluations(path)
            found = self._api.job.get_deployment(path)
        newest = max(decided, key=lambda each: each["CreateIndex"], default={})
        deployment = deployment_of(found) if found else None
        has_failed = deployment is not None and deployment.has_failed
        return JobReport(
            state=job_of(listed, self._allocations()),
            obstacles=obstacles_of(newest.get("FailedTGAllocs")),
            failed=deployment if has_failed else None,
            troubles=tuple(self.troubles(deployment.id)) if deployment and has_failed else (),
        )

    def hosts(self, name: str) -> set[str]:
        """The names of machines on which a job runs."""
        with self._nomad.errors():
            found = self._api.job.get_allocations(name)
        return {
            each["NodeName"]
            for each in found
            if (each["ClientStatus"], each["DesiredStatus"]) == ("running", "run")
        }

    def models(self, prefix: str) -> dict[str, set[str]]:
        """Return the language models served by each job with this prefix, even if stopped."""
        with self._nomad.errors():
            found = self._api.jobs.get_jobs(prefix=prefix)
        return {each["ID"]: models_of(self._job(each["ID"])) for each in found}

    def memory(self, *, besides: Collection[str]) -> Counter[str]:
        """The bytes of memory allocated on each machine, excluding the named jobs."""
        return memory_of(self._allocations(), besides)

    def stop(self, name: str) -> None:
        """Stop a job, and keep its versions. Raises NotFound."""
        self._job(name)
        with self._nomad.errors():
            self._api.job.deregister_job(name, purge=False)

    def scale(self, name: str, count: int) -> str | None:
        """Set a job's instance count; return the deployment. Raises NotFound, or InvalidRequest for
        a job with several groups.
        """
        groups = [group["Name"] for group in self._job(name)["TaskGroups"]]
        if len(groups) > 1:
            raise InvalidRequest(
                f"{name} has several task groups: {', '.join(groups)}.",
                remedy="Change the groups' counts in the job's template, then deploy the job.",
            )
        order = {"Count": count, "Target": {"Group": groups[0]}}
        with self._nomad.errors():
            answer = self._api.job.request(name, "scale", method="post", json=order).json()
        return self._decided(answer["EvalID"])

    def roll_back(self, name: str) -> str | None:
        """Roll back to the previous stable version; return the deployment.

        Raises NotFound, or InvalidRequest if there is none.
        """
        present = self._job(name)["Version"]
        with self._nomad.errors():
            known = self._api.job.get_versions(name)["Versions"]
        stable = [job["Version"] for job in known if job["Stable"] and job["Version"] < present]
        if not stable:
            raise InvalidRequest(
                f"{name} has no earlier version that worked.",
                remedy="Correct the job's template, then deploy the job.",
            )
        with self._nomad.errors():
            answer = self._api.job.revert_job(name, max(stable), enforce_prior_version=present)
        return self._decided(answer["EvalID"])

    def latest(self, name: str) -> Deployment | None:
        """The deployment of a job's newest version."""
        with self._nomad.errors():
            found = self._api.job.get_deployment(name)
        return deployment_of(found) if found else None

    def register(self, job: Job, plan: Plan, *, again: bool = False) -> str | None:
        """Register the job, and return the id of its deployment, if it has one.

        `again` forces a retry of a failed version, which Nomad would treat as unchanged. Raises
        Conflict if somebody else changed the job since it was planned.
        """
        meta = {**(job.body.get("Meta") or {}), _TRIED: str(plan.index)} if again else None
        body = {**job.body, "Meta": meta} if meta else job.body
        order = {"Job": body, "EnforceIndex": True, "JobModifyIndex": plan.index}
        with self._nomad.errors():
            answer = self._api.job.register_job(job.name, order)
        return self._decided(answer["EvalID"])

    def _decided(self, evaluation: str) -> str | None:
        """Wait until Nomad has scheduled a job version; return its deployment id."""
        if not evaluation:  # a job with a schedule, which runs later
            return None
        deadline = time.monotonic() + _DECISION_SECONDS
        while True:
            with self._nomad.errors():
                found = self._api.evaluation.get_evaluation(evaluation)
            if found["Status"] != "pending":
                return found.get("DeploymentID") or None
            if time.monotonic() > deadline:
                raise ServiceUnreachable("Nomad has not decided yet where the job runs.")
            time.sleep(0.2)

    def deployment(self, identifier: str, index: int = 0) -> tuple[Deployment, int]:
        """A deployment's status, and the index for the next blocking query."""
        with self._nomad.errors():
            answer = self._api.deployment.request(
                identifier,
                method="get",
                params={"index": index, "wait": f"{_WAIT_SECONDS}s"},
                timeout=_WAIT_SECONDS * 2,
            )
        return deployment_of(answer.json()), int(answer.headers["X-Nomad-Index"])

    def troubles(self, deployment: str) -> list[str]:
        """The distinct task failures of a deployment."""
        with self._nomad.errors():
            allocations = self._api.deployment.get_deployment_allocations(deployment)
        said: dict[str, str] = {}
        for allocation in allocations:
            for task, state in (allocation.get("TaskStates") or {}).items():
                for told, has_ended in troubles_of(state.get("Events") or ()):
                    trouble = f"{task}: {told}."
                    if trouble in said:
                        continue
                    said[trouble] = trouble
                    if has_ended:
                        said[trouble] += f"{IT_SAID}{self._last_words(allocation['ID'], task)}."
        return list(said.values())

    def _last_words(self, allocation: str, task: str) -> str:
        """The end of a task's stderr, if its machine is still reachable."""
        with suppress(ServiceUnreachable, Refused), self._nomad.errors():
            text = self._api.client.stream_logs.stream(
                allocation, task, "stderr", offset=_LAST_WORDS, origin="end", plain=True
            )
            return " ".join(text.split()).rstrip(".") or "nothing"
        return "its log is gone"

    def _job(self, name: str) -> Mapping[str, Any]:
        """The job's raw JSON. Raises NotFound."""
        from nomad.api.exceptions import URLNotFoundNomadException  # noqa: PLC0415

        with self._nomad.errors():
            try:
                found: Mapping[str, Any] = self._api.job.get_job(name)
            except URLNotFoundNomadException as error:
                raise NotFound(
                    f"The cluster has no job {name[:100]!r}.", remedy="See: muster cluster jobs"
                ) from error
        return found
