"""Scheduled operations. Prefect stores them: a one-off as a run with a later start, a recurring one
as a deployment's schedule with its own parameters.
"""

from collections.abc import Mapping, Sequence
from datetime import UTC, datetime
from typing import Any
from zoneinfo import ZoneInfo

from pydantic import TypeAdapter
from pydantic_core import to_jsonable_python

from clients.errors import NotFound, Refused
from clients.http import Steps, operation
from clients.prefect.deployments import ONE_DEPLOYMENT, PAGE, Deployments
from clients.prefect.responses import (
    Deployment,
    DeploymentSchedule,
    FlowRun,
    Schedule,
    machine_tags,
)
from fleet.base.messages import localized
from fleet.base.schedules import When, next_run

ONE_OFF_TAG = "scheduled"
SLUG_PREFIX = "muster-"
_SHORTEST_ID = 4
_RUN = TypeAdapter(FlowRun)
_RUNS = TypeAdapter(tuple[FlowRun, ...])
_SCHEDULES = TypeAdapter(tuple[DeploymentSchedule, ...])


class Schedules(Deployments):
    """Operations on schedules. Each raises ServiceUnreachable or Refused."""

    @operation
    def create_schedule(
        self, deployment: str, parameters: Mapping[str, Any], when: When, *, key: str
    ) -> Steps[Schedule]:
        """Schedule `flow/deployment` in the site's time zone. `key` is an idempotency key.

        If the same is scheduled for the same time already, that schedule is returned instead.
        """
        known = yield from self._schedules()
        if same := [each for each in known if _is_same(each, deployment, parameters, when)]:
            return same[0]
        if isinstance(when, datetime):
            tags = [ONE_OFF_TAG, *machine_tags(parameters.get("machines", ()))]
            run = yield from self._create_run(
                deployment, parameters, idempotency_key=key, name="", tags=tags, at=when
            )
            return self._one_off(run)
        target = yield from self._deployment(deployment)
        slug = f"{SLUG_PREFIX}{key}"
        found = [each for each in target.schedules if each.slug == slug]
        if not found:
            cron = {"cron": when, "timezone": self._settings.zone.key}
            body = [{"schedule": cron, "slug": slug, "parameters": dict(parameters)}]
            path = f"/deployments/{target.id}/schedules"
            found = yield from self.ask(_SCHEDULES, "POST", path, json=body)
        return _recurring(target, found[0])

    @operation
    def schedules(self) -> Steps[tuple[Schedule, ...]]:
        """The schedules that were made through Muster, soonest first."""
        return (yield from self._schedules())

    def _schedules(self) -> Steps[tuple[Schedule, ...]]:
        yield from self._read_deployments()
        found = [
            _recurring(deployment, each)
            for deployment in self._deployments.values()
            for each in deployment.schedules
            if (each.slug or "").startswith(SLUG_PREFIX) and "cron" in each.schedule
        ]
        wanted = {"tags": {"all_": [ONE_OFF_TAG]}, "state": {"type": {"any_": ["SCHEDULED"]}}}
        runs: list[FlowRun] = []
        while True:
            body = {"flow_runs": wanted, "limit": PAGE, "offset": len(runs)}
            page = yield from self.post(_RUNS, "/flow_runs/filter", body)
            runs += yield from self.made_from(page)
            if len(page) < PAGE:
                break
        found += [self._one_off(run) for run in runs if not run.run_count]
        never = datetime.max.replace(tzinfo=UTC)
        return tuple(sorted(found, key=lambda each: (each.next_run or never, each.id)))

    @operation
    def cancel_schedule(self, schedule: Schedule) -> Steps[None]:
        """Delete a schedule with its future runs. Raises Refused if a one-off has started."""
        path = f"/deployments/{schedule.deployment_id}/schedules/{schedule.id}"
        if schedule.cron is None:
            path = f"/flow_runs/{schedule.id}"
            if (yield from self.ask(_RUN, "GET", path)).state_type != "SCHEDULED":
                raise localized(Refused, "schedule-started", id=schedule.short_id)
        yield from self.fetch("DELETE", path)

    @operation
    def set_standing_schedule(
        self, deployment: str, cron: str, zone: str, *, create: bool = False
    ) -> Steps[None]:
        """Set the schedule that prefect.yaml gives a deployment; `create` adds a missing one."""
        try:
            path = f"/deployments/name/{deployment}/{deployment}"
            found = yield from self.ask(ONE_DEPLOYMENT, "GET", path)
        except NotFound:
            return
        # Those that the owner adds in Prefect's UI may have no slug either, but are younger.
        if unnamed := [each for each in found.schedules if not each.slug]:
            oldest = min(unnamed, key=lambda each: each.created)
            yield from self._reschedule(found, oldest, cron, zone)
        elif create:
            body = [{"schedule": {"cron": cron, "timezone": zone}}]
            yield from self.fetch("POST", f"/deployments/{found.id}/schedules", json=body)

    @operation
    def move_schedules(self, zone: str) -> Steps[None]:
        """Give the recurring schedules that were made through Muster this time zone."""
        yield from self._read_deployments()
        for found in list(self._deployments.values()):
            for each in found.schedules:
                if (each.slug or "").startswith(SLUG_PREFIX) and "cron" in each.schedule:
                    yield from self._reschedule(found, each, each.schedule["cron"], zone)

    def _reschedule(
        self, deployment: Deployment, stored: DeploymentSchedule, cron: str, zone: str
    ) -> Steps[None]:
        if (stored.schedule.get("cron"), stored.schedule.get("timezone")) != (cron, zone):
            # Prefect resets the parameters if the request leaves them out.
            body = {"schedule": {"cron": cron, "timezone": zone}, "parameters": stored.parameters}
            path = f"/deployments/{deployment.id}/schedules/{stored.id}"
            yield from self.fetch("PATCH", path, json=body)

    def _one_off(self, run: FlowRun) -> Schedule:
        zone = self._settings.zone
        return Schedule(
            id=run.id,
            deployment=run.deployment,
            deployment_id=run.deployment_id or "",
            parameters=run.parameters,
            timezone=zone.key,
            next_run=run.expected_start_time and run.expected_start_time.astimezone(zone),
        )


def find_schedule(schedules: Sequence[Schedule], reference: str = "") -> Schedule:
    """Find a schedule by id prefix or suffix, or the only one without `reference`.

    Raises NotFound for no match, Refused for several. Pure.
    """
    part = reference.strip().lower()
    found = [each for each in schedules if each.id.startswith(part) or each.id.endswith(part)]
    if not found or 0 < len(part) < _SHORTEST_ID:
        raise localized(NotFound, "schedule-unknown")
    if len(found) > 1:
        ids = ", ".join(each.short_id for each in found[:10])
        raise localized(Refused, "schedule-ambiguous", ids=ids)
    return found[0]


def _is_same(known: Schedule, deployment: str, parameters: Mapping[str, Any], when: When) -> bool:
    """Whether a schedule does the same at the same time, whoever asked for it."""

    def values(given: Mapping[str, Any]) -> dict[str, Any]:
        plain = to_jsonable_python(dict(given))
        return {k: v for k, v in plain.items() if k != "requested_by" and v is not None}

    if isinstance(when, datetime):
        is_then = known.cron is None and known.next_run == when
    else:
        is_then = known.active and known.cron == when
    is_it = known.deployment == deployment.rpartition("/")[2]
    return is_then and is_it and values(known.parameters) == values(parameters)


def _recurring(deployment: Deployment, stored: DeploymentSchedule) -> Schedule:
    cron, zone = stored.schedule["cron"], stored.schedule.get("timezone") or "UTC"
    active = stored.active and not deployment.paused
    return Schedule(
        id=stored.id,
        deployment=deployment.name,
        deployment_id=deployment.id,
        parameters=stored.parameters,
        cron=cron,
        timezone=zone,
        next_run=next_run(cron, datetime.now(ZoneInfo(zone))) if active else None,
        active=active,
    )
