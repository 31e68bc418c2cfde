"""How neighbours are asked, and which error their answers are."""

import asyncio
from collections import Counter
from collections.abc import Callable
from pathlib import Path

import httpx
import pytest

from clients.errors import Conflict, NotFound, Refused, ServiceUnreachable
from clients.muster_api import MusterApi
from clients.prefect.client import AsyncPrefect, Prefect
from fleet.home.settings import Settings

STATE = {"type": "COMPLETED", "name": "Completed", "timestamp": "2026-11-24T10:00:00Z"}
Answer = Callable[[httpx.Request], httpx.Response]


def prefect(settings: Settings, answer: Answer) -> Prefect:
    client = Prefect(settings)
    client.close()
    client.http = httpx.Client(transport=httpx.MockTransport(answer), base_url="http://prefect/api")
    return client


def test_runs_of_deleted_deployments_cost_one_question_more(tmp_path: Path) -> None:
    """Not one for each of them: a list of a hundred runs is asked for in many turns."""
    asked: Counter[str] = Counter()

    def answer(request: httpx.Request) -> httpx.Response:
        asked[request.url.path] += 1
        runs = [
            {"id": str(number), "name": "old", "deployment_id": "gone", "state": STATE}
            for number in range(100)
        ]
        return httpx.Response(200, json=runs if "flow_runs" in request.url.path else [])

    async def go() -> int:
        client = AsyncPrefect(Settings(home=tmp_path))
        await client.close()
        client.http = httpx.AsyncClient(
            transport=httpx.MockTransport(answer), base_url="http://prefect/api"
        )
        try:
            return len(await client.recent_runs(limit=100))
        finally:
            await client.close()

    assert 100 == asyncio.run(go())
    assert 2 == asked.total()


@pytest.mark.parametrize(
    ("status", "kind", "words"),
    [
        (401, ServiceUnreachable, "MUSTER_PREFECT_AUTH_STRING"),
        (404, NotFound, "no such run"),
        (409, Conflict, "no such run"),
        (422, Refused, "no such run"),
        (500, ServiceUnreachable, "answered 500"),
        (200, ServiceUnreachable, "Another program may use this port"),
    ],
)
def test_unusable_responses_raise_one_of_four_errors(
    settings: Settings, status: int, kind: type[Exception], words: str
) -> None:
    """Errors that a retry may cure are Unreachable; refusals quote the service's response."""
    client = prefect(settings, lambda _: httpx.Response(status, text="no such run"))
    with pytest.raises(kind, match=words) as raised:
        client.history("r1")
    assert kind is type(raised.value)


def test_a_request_is_sent_again_while_prefects_database_is_locked(settings: Settings) -> None:
    """It answers 503 then, and has done nothing."""
    left = [httpx.Response(200, json=[STATE]), httpx.Response(503)]
    assert ["COMPLETED"] == [s.type for s in prefect(settings, lambda _: left.pop()).history("r1")]


def test_a_health_check_does_not_wait_for_a_busy_server(settings: Settings) -> None:
    """Whoever asks wants to know about now."""
    left = [httpx.Response(200), httpx.Response(503)]
    assert not prefect(settings, lambda _: left.pop()).healthy()
    assert 1 == len(left)


def test_the_api_is_asked_with_the_key_of_the_moment(settings: Settings) -> None:
    """A new key works without a restart; a refusal comes in the API's own words."""
    keys: list[str | None] = []

    def answer(request: httpx.Request) -> httpx.Response:
        keys.append(request.headers.get("Authorization"))
        return httpx.Response(409, json={"detail": "It is ready.", "remedy": "Wait."})

    async def go() -> None:
        api = MusterApi(settings)
        signed = api.http.auth
        await api.close()
        api.http = httpx.AsyncClient(
            transport=httpx.MockTransport(answer), base_url="http://api", auth=signed
        )
        settings.operator_key_file.parent.mkdir(parents=True, exist_ok=True)
        for key in ("one", "two"):
            settings.operator_key_file.write_text(f"{key}\n", encoding="utf-8")
            with pytest.raises(Conflict, match=r"^It is ready\. Wait\.$"):
                await api.retire("m1")
        await api.close()

    asyncio.run(go())
    assert ["Bearer one", "Bearer two"] == keys


def test_a_slow_computer_has_time_to_check_a_setting(settings: Settings) -> None:
    def answer(request: httpx.Request) -> httpx.Response:
        assert request.extensions["timeout"]["read"] >= 60
        return httpx.Response(200, json={})

    async def go() -> None:
        api = MusterApi(settings)
        await api.close()
        api.http = httpx.AsyncClient(transport=httpx.MockTransport(answer), base_url="http://api")
        await api.propose_settings([])
        await api.close()

    asyncio.run(go())
