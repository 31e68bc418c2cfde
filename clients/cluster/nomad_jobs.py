"""Nomad's jobs: parse, plan, register and change them. Blocking, like python-nomad."""

import base64
import re
from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from clients.cluster.job_diff import diff_lines
from clients.cluster.job_queries import JobQueries
from clients.cluster.job_status import ON_EVERY_MACHINE, Raw
from clients.cluster.nomad_responses import (
    causes_in,
    changes,
    deployment_of,
    name_of,
    unlisted_changes,
    volumes_of,
    warnings_of,
)
from clients.errors import NotFound, ServiceUnreachable
from fleet.applications.job_files import JobFile
from fleet.base.frozen import Frozen
from fleet.base.messages import localized
from fleet.cluster.jobs import placement_failures, variables
from fleet.cluster.jobs.deployments import Deployment, Plan
from fleet.cluster.jobs.secrets import Secrets, differences, disguised
from standalone.base.errors import InvalidRequest
from standalone.base.polling import attempts

_WAIT_SECONDS = 10
_DECISION_SECONDS = 60.0
_MAX_PARSES = 20
_LONGEST_ERROR = 2000
# A key in the job's meta, changed to make Nomad run an otherwise unchanged job again.
_TRIED = "muster_tried"
_UPDATES = {
    "Place": "new",
    "DestructiveUpdate": "replaced",
    "InPlaceUpdate": "updated",
    "Migrate": "moved",
    "Stop": "stopped",
}
# The keys of Nomad's JSON that Muster reads. Nomad accepts them in any letter case.
_KEYS = {
    key.lower(): key
    for key in (
        *("ID", "Name", "Namespace", "Type", "Datacenters", "NodePool", "Meta", "Update"),
        *("AutoRevert", "TaskGroups", "Count", "Tasks", "Driver", "Volumes", "Source"),
        "Constraints",
    )
}


class Job(Frozen):
    """A job as parsed by Nomad. `body` is its raw JSON, to be sent back unchanged.

    Nomad keeps the `submission` with the version: the job file and its public variables.
    """

    name: str
    body: Mapping[str, Any]
    warnings: tuple[str, ...] = ()
    submission: Mapping[str, str] | None = None


class Jobs(JobQueries):
    """Changes the jobs of one cluster. Every method raises ServiceUnreachable or Refused."""

    def resolve(self, file: JobFile) -> JobFile:
        """Write the results of `file()` and its relatives into a job. Raises InvalidRequest."""
        includes = file.includes()
        if includes is None:
            return file
        for _ in range(_MAX_PARSES):
            written = {"text": includes.text(), "folders": (), "has_included": True}
            resolved = file.model_copy(update=written)
            body, error = self._parse_hcl(resolved)
            if body is not None or not includes.answer(error):
                return resolved
        raise InvalidRequest(f"{file.source} nests its file functions too deeply.")

    def parse(self, file: JobFile | str) -> Job:
        """Parse and validate a job. Raises InvalidRequest with the error's position."""
        file = self.resolve(JobFile(text=file) if isinstance(file, str) else file)
        if (given := file.api_job()) is not None:
            body = _with_usual_keys(given)
        else:
            body, error = self._parse_hcl(file)
            if body is None:
                raise _unreadable(file.source, file.secrets().hider()(error))
        if not (body.get("ID") and isinstance(body["ID"], str)):
            raise InvalidRequest(f"The job in {file.source} has no ID.")
        body["Namespace"] = body.get("Namespace") or "default"
        body["Type"] = body.get("Type") or "service"
        with self._nomad.errors(is_change=True):
            query = {"namespace": body["Namespace"]}
            api = self._api.validate
            result = api.request("job", method="post", params=query, json={"Job": body}).json()
        if errors := result.get("ValidationErrors") or warnings_of(result.get("Error")):
            raise self._nomad.rejection(file.secrets().hider()("; ".join(errors)))
        if not file.application:
            _restrict_raw_exec(body)
        if body["Type"] == "service" and (body.get("Update") or {}).get("AutoRevert") is None:
            body["Update"] = {**(body.get("Update") or {}), "AutoRevert": True}
        with suppress(NotFound):
            if tried := (self._ask(body).get("Meta") or {}).get(_TRIED):
                body["Meta"] = {**(body.get("Meta") or {}), _TRIED: tried}
        submission = {
            "Source": file.text,
            "Format": "hcl2" if given is None else "json",
            "Variables": file.public_variables(),
        }
        return Job(
            name=name_of(body),
            body=body,
            warnings=file.warnings,
            # Such a text is no longer the one that its owner wrote.
            submission=None if file.has_included else submission,
        )

    def secrets(self, file: JobFile) -> Secrets:
        """A resolved job's secrets, with the texts that it computes from them."""
        own = file.secrets()
        values = {name: variables.plain(value) for name, value in own.values.items()}
        others = {n: disguised(text) for n, text in values.items() if text != own.values[n]}
        if not others:
            return own
        (real, _), (other, _) = self._parse_hcl(file), self._parse_hcl(file.with_values(others))
        return Secrets(texts=tuple(differences(real, other)) if other else ()).then(own)

    def _parse_hcl(self, file: JobFile) -> tuple[dict[str, Any] | None, str]:
        """Return the job's JSON, or None and Nomad's error."""
        from nomad.api.exceptions import BadRequestNomadException  # noqa: PLC0415

        # Nomad recognises HCL's JSON syntax only if the text starts with the brace.
        text = file.text.lstrip() if file.text.lstrip().startswith("{") else file.text
        request = {"JobHCL": text, "Variables": file.variables}
        with self._nomad.errors():
            try:
                return self._api.jobs.request("parse", method="post", json=request).json(), ""
            except BadRequestNomadException as error:
                return None, error.nomad_resp.text

    def planned(self, file: JobFile | str) -> Plan:
        """Return the changes that deploying a job file would make."""
        file = self.resolve(JobFile(text=file) if isinstance(file, str) else file)
        return self.plan(self.parse(file), self.secrets(file))

    def plan(self, job: Job, secrets: Secrets | None = None) -> Plan:
        """Plan a job: its changes and its placement failures. Raises InvalidRequest.

        Its texts show neither these `secrets` nor those of the job's deployed versions.
        """
        earlier = self._history.secrets(job.name) if self._history else Secrets()
        hide = earlier.then(secrets or Secrets()).hider()
        found = self._ask(job.body, "plan", method="post", body={"Job": job.body, "Diff": True})
        updates = (found.get("Annotations") or {}).get("DesiredTGUpdates") or {}
        failed, warnings = (
            found.get("FailedTGAllocs") or {},
            list(warnings_of(found.get("Warnings"))),
        )
        is_everywhere = job.body["Type"] in ON_EVERY_MACHINE
        causes = causes_in(job.body, failed, self.nodes()) if failed or is_everywhere else []
        if is_everywhere and any(_placed(each) for each in updates.values()):
            warnings += [
                f"On some machines, {text}" for text in placement_failures.sentences(causes)
            ]
            causes = []
        listed = tuple(changes(found.get("Diff") or {}))
        stops = any(each["Stop"] for each in updates.values())
        changed = listed or unlisted_changes(job.body, self._ask(job.body), job.name)
        shown = tuple(map(hide, changed))
        counts = {
            word: sum(each[key] for each in updates.values()) for key, word in _UPDATES.items()
        }
        return Plan(
            job=job.name,
            ends=(job.name,) if stops and not any(map(_placed, updates.values())) else (),
            index=found["JobModifyIndex"],
            changes=shown,
            warnings=tuple(map(hide, (*job.warnings, *warnings))),
            obstacles=tuple(map(hide, placement_failures.sentences(causes))),
            causes=tuple(
                each.model_copy(update={k: hide(v) for k, v in each if isinstance(v, str)})
                for each in causes
            ),
            diff=tuple(diff_lines(found["Diff"], hide)) if listed else shown,
            updates={word: count for word, count in counts.items() if count},
            volumes=volumes_of(job.body),
        )

    def register(self, job: Job, plan: Plan, *, again: bool = False) -> str | None:
        """Register the job, and return the id of its version's deployment, if it has one.

        Nomad makes a new version only if something has changed, or with `again`. Raises Conflict if
        somebody else changed the job since it was planned.
        """
        body = _marked(job.body, plan.index) if again else job.body
        order = {"Job": body, "EnforceIndex": True, "JobModifyIndex": plan.index}
        order |= {"Submission": job.submission} if job.submission else {}
        return self._deployment_after(job.body, self._ask(job.body, method="post", body=order))

    def reschedule(self, name: str) -> None:
        """Replace a job's failed allocations now, without Nomad's growing delay."""
        job = self._listed(name)
        order = {"JobID": job["ID"], "EvalOptions": {"ForceReschedule": True}}
        self._decided(self._ask(job, "evaluate", method="post", body=order)["EvalID"])

    def start_again(self, name: str) -> str | None:
        """Start a job that is down; return its new deployment, if it needs one.

        Only a new version helps after a failed deployment, or if the job forbids rescheduling.
        """
        self.reschedule(name)
        found = self.observe(name)
        if not found.state().is_down or self.explain(found).obstacles:
            return None
        job = Job(name=name, body=found.spec)
        # With this index, Nomad refuses if somebody has stopped or changed the job meanwhile.
        plan = self.plan(job).model_copy(update={"index": found.spec["JobModifyIndex"]})
        return self.register(job, plan, again=True)

    def stop(self, name: str, *, keep: bool = False) -> None:
        """Stop a job and its runs; `keep` lets it outlast Nomad's own record. Raises NotFound."""
        job = self.observe(name)
        for each in (job.listed, *(run for run in job.runs if run["Status"] != "dead")):
            self._ask(each, method="delete")
        if keep and self._history:
            self._history.keep_stopped(name_of(job.listed), job.spec)

    def purge(self, name: str) -> None:
        """Forget a stopped job, if it still exists."""
        with suppress(NotFound):
            self._ask(
                {"ID": name, "Namespace": "default"}, method="delete", query={"purge": "true"}
            )
        if self._history:
            self._history.forget_stopped(name)

    def unstopped(self, name: str) -> Job:
        """A stopped job as it was, to be planned and registered again. Raises NotFound."""
        spec = self.find(name).spec
        return Job(name=name_of(spec), body={**spec, "Stop": False})

    def scaled(self, name: str, count: int, group: str) -> Job:
        """A job with another count for one group, to be planned. Raises NotFound."""
        spec = self.find(name).spec
        groups = [g | {"Count": count} if g["Name"] == group else g for g in spec["TaskGroups"]]
        return Job(name=name_of(spec), body={**spec, "TaskGroups": groups})

    def scale(self, name: str, count: int, group: str | None = None) -> str | None:
        """Set a group's count; return the deployment. Raises NotFound or InvalidRequest."""
        job = self.observe(name)
        order = {"Count": count, "Target": {"Group": job.state().group_to_scale(count, group)}}
        return self._deployment_after(
            job.spec, self._ask(job.spec, "scale", method="post", body=order)
        )

    def rollback_versions(self, name: str) -> tuple[int, int]:
        """The present version and the previous stable one. Raises NotFound or InvalidRequest.

        Only a deployment marks a version as stable, so other jobs return to the version before.
        """
        job = self._listed(name)
        present, *older = self._ask(job, "versions")["Versions"]
        has_deployments = bool(self._ask(job, "deployments"))
        usable = [
            each["Version"]
            for each in older
            if not each["Stop"] and (each["Stable"] or not has_deployments)
        ]
        if not usable:
            raise localized(InvalidRequest, "job-no-earlier-version", job=name)
        return present["Version"], max(usable)

    def roll_back(self, name: str) -> str | None:
        """Roll back to the previous stable version; return the deployment."""
        job, (present, earlier) = self._listed(name), self.rollback_versions(name)
        order = {"JobID": job["ID"], "JobVersion": earlier, "EnforcePriorVersion": present}
        return self._deployment_after(job, self._ask(job, "revert", method="post", body=order))

    def dispatch(self, name: str, meta: Mapping[str, str], payload: str) -> str:
        """Start a run of a batch job now, and return the run's name.

        Raises NotFound or InvalidRequest.
        """
        job = self.observe(name)
        job.check_dispatch(meta, payload)
        spec = job.spec
        if job.state().is_parameterized:
            data = base64.b64encode(payload.encode()).decode()
            order = {"JobID": spec["ID"], "Meta": dict(meta), "Payload": data or None}
            answer = self._ask(spec, "dispatch", method="post", body=order)
        elif job.has_runs:
            answer = self._ask(spec, "periodic", "force", method="post")
        else:
            body = _marked(spec, spec["JobModifyIndex"])
            answer = self._ask(spec, method="post", body={"Job": body})
        if not answer["EvalID"]:  # the dispatched job is periodic
            return name_of({**spec, "ID": answer["DispatchedJobID"]})
        return name_of(self._decided(answer["EvalID"]), "JobID")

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

    def _deployment_after(self, job: Raw, answer: Raw) -> str | None:
        """Wait until Nomad has scheduled a change; return the deployment of that version."""
        if not answer["EvalID"]:  # a periodic or parameterized job
            return None
        self._decided(answer["EvalID"])
        # For an unchanged job the answer has a newer index than the job. The evaluation does not
        # help: that of a system job names the deployment of the version before.
        index = min(answer["JobModifyIndex"], self._ask(job)["JobModifyIndex"])
        own = [
            each for each in self._ask(job, "deployments") if each["JobSpecModifyIndex"] >= index
        ]
        return min(own, key=lambda each: each["CreateIndex"])["ID"] if own else None

    def _decided(self, evaluation: str) -> Raw:
        for _ in attempts(_DECISION_SECONDS, pause=0.2):
            with self._nomad.errors():
                found = self._api.evaluation.get_evaluation(evaluation)
            if found["Status"] != "pending":
                return found
        raise ServiceUnreachable("Nomad has not decided yet where the job runs.")


def _restrict_raw_exec(body: Raw) -> None:
    """Keep a job off the machines that have this root driver only for their applications."""
    rule = {"LTarget": "${meta.raw_exec}", "Operand": "!=", "RTarget": "applications"}
    for task in (task for group in body["TaskGroups"] for task in group.get("Tasks") or ()):
        if task["Driver"] == "raw_exec" and rule not in (own := task.get("Constraints") or []):
            task["Constraints"] = [*own, rule]


def _placed(update: Raw) -> bool:
    return any(update[key] for key in ("Place", "Ignore", "InPlaceUpdate", "DestructiveUpdate"))


def _marked(body: Raw, index: int) -> Raw:
    return {**body, "Meta": {**(body.get("Meta") or {}), _TRIED: str(index)}}


def _with_usual_keys(part: Mapping[str, Any]) -> dict[str, Any]:
    found = {_KEYS.get(key.casefold(), key): value for key, value in part.items()}
    if isinstance(found.get("Update"), dict):
        found["Update"] = _with_usual_keys(found["Update"])
    for key in ("TaskGroups", "Tasks"):
        if isinstance(found.get(key), list):
            found[key] = [_with_usual_keys(e) if isinstance(e, dict) else e for e in found[key]]
    return found


def _unreadable(source: str, error: str) -> InvalidRequest:
    error = error.removeprefix("Failed to parse job: ").replace("input.hcl", source)
    error = error.replace("<nil>: ", "")
    remedy = "Correct the job file."
    if unset := re.findall(r'Unset variable "([^"]+)"', error):
        remedy = f"Add {' '.join(f'--set {name}=VALUE' for name in unset)}, or --var-file FILE."
    return InvalidRequest(f"{source} cannot be read: {error[:_LONGEST_ERROR]}", remedy=remedy)
