"""Prefect's deployments, and the common part of all requests to Prefect."""

import json
from collections.abc import Collection, Mapping, Sequence
from datetime import datetime
from typing import Any, ClassVar

import httpx
from pydantic import TypeAdapter

from clients.errors import NotFound, ServiceUnreachable
from clients.http import Client, Steps, operation
from clients.prefect.access import PrefectAuth
from clients.prefect.responses import Deployment, FlowRun, PrefectAnswer
from fleet.home.settings import Settings
from standalone.base.errors import MusterError

PAGE = 200
_NOT_LET_IN = frozenset({httpx.codes.UNAUTHORIZED, httpx.codes.FORBIDDEN})
# The fields that `flows.runtime.register` sets. Users may change the others in Prefect's UI.
_DEPLOYMENT = (
    "id",
    "name",
    "entrypoint",
    "tags",
    "description",
    "work_pool_name",
    "parameter_openapi_schema",
)
_POOL = ("type", "base_job_template", "concurrency_limit")
_AUTOMATION = ("name", "description", "trigger", "actions")


class Named(PrefectAnswer):
    id: str
    name: str


NAMED = TypeAdapter(tuple[Named, ...])
ONE_DEPLOYMENT = TypeAdapter(Deployment)
_JSON = TypeAdapter(dict[str, Any])
_ROWS = TypeAdapter(tuple[dict[str, Any], ...])
_DEPLOYMENTS = TypeAdapter(tuple[Deployment, ...])
_RUN = TypeAdapter(FlowRun)


class Deployments(Client):
    """Operations on deployments. Each raises ServiceUnreachable (no response, 5xx, wrong password)
    or Refused.
    """

    name = "Prefect"
    # Prefect answers 503 while its SQLite database is locked, which is usually short.
    pauses = (0.1, 0.3, 0.9, 2.0)
    timeout: ClassVar[float] = 15.0

    def __init__(self, settings: Settings) -> None:
        url, auth = f"{settings.prefect_url}/api", PrefectAuth(settings)
        super().__init__(url, auth=auth, timeout=self.timeout)
        self._settings = settings
        self._pool = settings.work_pool
        self._deployments: dict[str, Deployment] = {}
        self._flows: dict[str, str] = {}

    def failure(self, answer: httpx.Response) -> MusterError:
        if answer.status_code not in _NOT_LET_IN:
            return super().failure(answer)
        # ServiceUnreachable and not Refused, so that jobs wait until somebody corrects the setting.
        return ServiceUnreachable(
            f"Prefect rejected Muster's credentials with status {answer.status_code}.",
            remedy="Run this as the user and with the home of `./muster up`. If that has "
            "MUSTER_PREFECT_AUTH_STRING, set it here too.",
        )

    @operation
    def healthy(self) -> Steps[bool]:
        """Whether Prefect's API and its database respond."""
        answer = yield self.http.build_request("GET", "/ready")
        return isinstance(answer, httpx.Response) and answer.is_success

    @operation
    def deployments(self, without: Collection[str] = ()) -> Steps[tuple[Deployment, ...]]:
        """All deployments by path, except those with these ids."""
        found = yield from self._find_deployments({"not_any_": [*without]} if without else None)
        self._deployments = self._deployments | found if without else found
        return tuple(sorted(found.values(), key=lambda each: each.path))

    @operation
    def deployment_of(self, run: FlowRun) -> Steps[Deployment | None]:
        """The deployment that a run was created from; None if it was deleted."""
        if run.deployment_id not in {None, *self._deployments}:
            yield from self._read_deployments()
        return self._deployments.get(run.deployment_id or "")

    @operation
    def deployed_state(self) -> Steps[str]:
        """Serialise the deployments, work pool and automations, for change detection."""
        deployments = yield from self.post(_ROWS, "/deployments/filter", {})
        pool = yield from self.ask(_JSON, "GET", f"/work_pools/{self._pool}")
        automations = yield from self.post(_ROWS, "/automations/filter", {})
        found = [
            sorted(([each.get(name) for name in _DEPLOYMENT] for each in deployments), key=str),
            [pool.get(name) for name in _POOL],
            sorted(([each.get(name) for name in _AUTOMATION] for each in automations), key=str),
        ]
        return json.dumps(found, sort_keys=True)

    @operation
    def declare(self, fields: Mapping[str, Any], *, paused: bool = False) -> Steps[None]:
        """Create or update the deployment NAME/NAME. Its schedules and the owner's changes stay.

        `paused` applies only to a new deployment.
        """
        name = fields["name"]
        body = {key: value for key, value in fields.items() if key != "name"}
        body["work_pool_name"] = self._pool
        try:
            known = yield from self.ask(_JSON, "GET", f"/deployments/name/{name}/{name}")
        except NotFound:
            flow = yield from self.post(_JSON, "/flows/", {"name": name})
            new = {"name": name, "flow_id": flow["id"], "paused": paused}
            yield from self.post(_JSON, "/deployments/", new | body)
            return
        if any(known.get(key) != value for key, value in body.items()):
            yield from self.fetch("PATCH", f"/deployments/{known['id']}", json=body)

    def _create_run(
        self,
        deployment: str,
        parameters: Mapping[str, Any],
        *,
        idempotency_key: str,
        name: str,
        tags: Sequence[str] = (),
        at: datetime | None = None,
    ) -> Steps[FlowRun]:
        """Create a run of `flow/deployment`. A repeated `idempotency_key` returns the earlier run.

        Also raises ServiceUnreachable while the deployment does not exist: `./muster up` creates
        deployments some time after Prefect has started.
        """
        made_from = yield from self._deployment(deployment)
        body = {
            "name": name,
            "parameters": dict(parameters),
            "idempotency_key": idempotency_key,
            "tags": list(tags),
            "state": {
                "type": "SCHEDULED",
                "state_details": {"scheduled_time": at and at.isoformat()},
            },
        }
        made = yield from self.post(_RUN, f"/deployments/{made_from.id}/create_flow_run", body)
        flow, _, name = deployment.partition("/")
        return made.model_copy(update={"flow": flow, "deployment": name})

    create_run = operation(_create_run)

    def _deployment(self, deployment: str) -> Steps[Deployment]:
        try:
            return (yield from self.ask(ONE_DEPLOYMENT, "GET", f"/deployments/name/{deployment}"))
        except NotFound as error:
            raise ServiceUnreachable(
                f"Prefect has no deployment {deployment} yet.",
                remedy="Run: python -m flows.runtime.register",
            ) from error

    def made_from(self, runs: Sequence[FlowRun]) -> Steps[tuple[FlowRun, ...]]:
        """Return the runs with their flow and deployment names filled in."""
        if flows := {run.flow_id for run in runs if run.flow_id} - self._flows.keys():
            yield from self._read_flows(flows)
        if ids := {x.deployment_id for x in runs if x.deployment_id} - self._deployments.keys():
            more = yield from self._find_deployments({"any_": sorted(ids)})
            self._deployments = self._deployments | more  # another thread may be iterating
        found = [(run, self._deployments.get(run.deployment_id or "")) for run in runs]
        return tuple(
            run.model_copy(
                update={
                    "flow": self._flows.get(run.flow_id, ""),
                    "deployment": made_from.name if made_from else "",
                }
            )
            for run, made_from in found
        )

    def _read_deployments(self) -> Steps[None]:
        self._deployments = yield from self._find_deployments(None)

    def _read_flows(self, ids: Collection[str]) -> Steps[None]:
        body = {"limit": PAGE, "flows": {"id": {"any_": sorted(ids)}}}
        flows = yield from self.post(NAMED, "/flows/filter", body)
        self._flows |= {flow.id: flow.name for flow in flows}

    def _find_deployments(self, ids: Mapping[str, Any] | None) -> Steps[dict[str, Deployment]]:
        """Each one costs the server a millisecond or two, so ask only for those needed."""
        body = {"limit": PAGE, "deployments": {"id": ids}}
        deployments = yield from self.post(_DEPLOYMENTS, "/deployments/filter", body)
        if flows := {each.flow_id for each in deployments} - self._flows.keys():
            yield from self._read_flows(flows)
        return {
            each.id: each.model_copy(update={"flow": self._flows.get(each.flow_id, "")})
            for each in deployments
        }

    def post[T](self, into: TypeAdapter[T], path: str, body: Mapping[str, Any]) -> Steps[T]:
        return self.ask(into, "POST", path, json=body)
