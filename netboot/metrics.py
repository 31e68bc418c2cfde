"""Prometheus metrics: requests, call-home latency, and counts from the registry."""

import collections
import time
from collections.abc import Iterator, Sequence
from datetime import UTC, datetime
from typing import get_args

from prometheus_client import CollectorRegistry, Counter, Histogram, generate_latest
from prometheus_client.core import GaugeMetricFamily, Metric
from prometheus_client.registry import Collector
from sqlalchemy.exc import SQLAlchemyError
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from fleet.base.finding import Severity
from fleet.health import current
from fleet.health.conditions import Condition
from fleet.home.settings import Settings
from fleet.machines.registry import grants, machines, provisionings
from fleet.machines.registry.database import Registry
from fleet.machines.states import ProvisioningState

CONTENT_TYPE = "text/plain; version=1.0.0; charset=utf-8"
CALL_HOME_PATH = "/api/v1/call-home"
_BUCKETS = (0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 5.0, 10.0)
_METHODS = frozenset({"GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"})


class Metrics:
    """The metrics of one application."""

    def __init__(self, registry: Registry, settings: Settings) -> None:
        self._collectors = CollectorRegistry(auto_describe=False)
        self._requests = Counter(
            "muster_http_requests",
            "Requests by method, route and status.",
            ("method", "route", "status"),
            registry=self._collectors,
        )
        self._call_home = Histogram(
            "muster_call_home_seconds",
            "Seconds from receiving the headers of an accepted call home to its response.",
            buckets=_BUCKETS,
            registry=self._collectors,
        )
        self._boots = Counter(
            "muster_boot_scripts",
            "Boot scripts by kind: install, inspect, local, or the reason for a local boot.",
            ("kind",),
            registry=self._collectors,
        )
        self._collectors.register(_RegistryFigures(registry, settings))

    def note(self, method: str, route: str, status: int, seconds: float) -> None:
        """Count one request."""
        method = method if method in _METHODS else "other"
        self._requests.labels(method, route, str(status)).inc()
        if route == CALL_HOME_PATH and status == 202:  # noqa: PLR2004
            self._call_home.observe(seconds)

    def note_boot(self, kind: str) -> None:
        """Count one boot script response."""
        self._boots.labels(kind).inc()

    def text(self) -> bytes:
        """All metrics in Prometheus' text format."""
        return generate_latest(self._collectors)


class _RegistryFigures(Collector):
    """Metrics that are read from the registry at each scrape."""

    def __init__(self, registry: Registry, settings: Settings) -> None:
        self._registry = registry
        self._settings = settings
        self._started_at = datetime.now(UTC)

    def collect(self) -> Iterator[Metric]:
        up = GaugeMetricFamily("muster_registry_up", "1 if the registry's database responds.")
        try:
            with self._registry.read() as session:
                provisioning_counts = provisionings.counts(session)
                machine_counts = machines.counts(session)
                now = datetime.now(UTC)
                grant_counts = grants.counts(session, now=now)
                found = current.snapshot(session, self._settings, now, started_at=self._started_at)
        except SQLAlchemyError:
            up.add_metric((), 0)
            yield up
            return
        up.add_metric((), 1)
        yield up
        yield _by_state("muster_jobs", "Jobs by state.", provisioning_counts)
        yield _by_state("muster_machines", "Machines by state.", machine_counts)
        yield _by_state("muster_grants", "Unfinished grants by state.", grant_counts)
        depth = GaugeMetricFamily("muster_outbox_depth", "Jobs not yet submitted to Prefect.")
        depth.add_metric((), provisioning_counts[ProvisioningState.QUEUED])
        yield depth
        yield from _conditions(found.conditions())


class CountRequests:
    """ASGI middleware that records the route, status and duration of every request."""

    def __init__(self, app: ASGIApp, metrics: Metrics) -> None:
        self._app = app
        self._metrics = metrics

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            await self._app(scope, receive, send)
            return
        began = time.perf_counter()
        status = 500

        async def send_and_look(message: Message) -> None:
            nonlocal status
            if message["type"] == "http.response.start":
                status = message["status"]
            await send(message)

        try:
            await self._app(scope, receive, send_and_look)
        finally:
            # Use the route's template. Clients choose the path, so it could create any number of
            # labels.
            route = getattr(scope.get("route"), "path", "unmatched")
            self._metrics.note(scope["method"], route, status, time.perf_counter() - began)


def _conditions(found: Sequence[Condition]) -> Iterator[Metric]:
    """Counts only: this route needs no key, so it names no machine, unit or provisioning."""
    needs = GaugeMetricFamily("muster_needs_you", "Unmuted conditions.", labels=("severity",))
    for severity in get_args(Severity):
        needs.add_metric(
            (severity,), sum(c.severity == severity and not c.muted_until for c in found)
        )
    yield needs
    labels = ("kind", "severity", "muted")
    kinds = GaugeMetricFamily("muster_conditions", "Conditions by kind.", labels=labels)
    counts = collections.Counter(
        (c.kind, c.severity, str(bool(c.muted_until)).lower()) for c in found
    )
    for values, count in counts.items():
        kinds.add_metric(values, count)
    yield kinds


def _by_state(name: str, text: str, counts: dict[str, int]) -> GaugeMetricFamily:
    family = GaugeMetricFamily(name, text, labels=("state",))
    for state, count in counts.items():
        family.add_metric((state,), count)
    return family
