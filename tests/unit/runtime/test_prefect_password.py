"""Prefect's password under `up`, and the links that sign a browser in with it."""

import asyncio
import json
import stat
from base64 import b64encode
from pathlib import Path

import httpx
import pytest
from pydantic import SecretStr
from starlette.responses import Response
from typer.testing import CliRunner

from agent_app.web.auth.roles import role_for
from cli.main import app
from clients.prefect.access import TICKET_SECONDS, issued_at, make_ticket
from fleet.home.keys import KeyRole
from fleet.home.settings import Settings
from runtime.prefect.sign_in import SignIn
from runtime.up.environment import environment

LOGIN = "admin:sesame"
START = 1_800_000_000


def test_a_home_gets_one_private_password_for_server_and_clients(tmp_path: Path):
    settings = Settings(home=tmp_path)
    first, second = environment(settings, {}), environment(settings, {})
    login = first["PREFECT_SERVER_API_AUTH_STRING"]
    assert f"admin:{settings.prefect_password_file.read_text().strip()}" == login
    assert {login} == {second[f"{x}_AUTH_STRING"] for x in ("PREFECT_API", "MUSTER_PREFECT")}
    assert 0o600 == stat.S_IMODE(settings.prefect_password_file.stat().st_mode)


def test_the_owners_own_password_is_used_instead(tmp_path: Path):
    settings = Settings(home=tmp_path, prefect_auth_string=SecretStr(LOGIN))
    assert LOGIN == environment(settings, {})["PREFECT_SERVER_API_AUTH_STRING"]
    assert not settings.prefect_password_file.exists()


def test_env_and_sign_in_lead_into_prefect_without_a_cluster(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
):
    monkeypatch.setenv("MUSTER_HOME", str(tmp_path))
    served = environment(Settings(), {})
    wanted = {name: served[name] for name in ("PREFECT_API_URL", "PREFECT_API_AUTH_STRING")}
    assert wanted == json.loads(CliRunner().invoke(app, ["env", "--json"]).stdout)
    printed = CliRunner().invoke(app, ["sign-in", "--prefect"]).stdout
    assert issued_at(wanted["PREFECT_API_AUTH_STRING"], printed.split("#ticket=")[1].split()[0])


def test_only_operators_get_a_link_from_the_page():
    assert KeyRole.OPERATOR is role_for("GET", "/api/prefect")


async def answers(*tickets: str, age: float = 0) -> list[httpx.Response]:
    """What a server answers to these tickets, `age` seconds after its start."""
    now = float(START)
    transport = httpx.ASGITransport(SignIn(Response(status_code=404), LOGIN, lambda: now))
    now += age
    async with httpx.AsyncClient(transport=transport, base_url="http://localhost") as client:
        return [await client.post("/sign-in", headers={"X-Ticket": x.encode()}) for x in tickets]


def test_a_ticket_gives_the_password_once():
    ticket = make_ticket(LOGIN, START)
    first, second = asyncio.run(answers(ticket, ticket, age=TICKET_SECONDS - 1))
    assert b64encode(LOGIN.encode()) == first.content
    assert 401 == second.status_code


@pytest.mark.parametrize(
    ("ticket", "age"),
    [
        pytest.param(make_ticket(LOGIN, START), TICKET_SECONDS + 1, id="too old"),
        pytest.param(make_ticket(LOGIN, START - 1), 0, id="from before a restart"),
        pytest.param(make_ticket("admin:other", START), 0, id="of another home"),
        pytest.param("9" + make_ticket(LOGIN, START), 0, id="with another time"),
        pytest.param("", 0, id="empty"),
        pytest.param("ä.ö.ü", 0, id="not ASCII"),
    ],
)
def test_a_wrong_ticket_is_refused(ticket: str, age: float):
    [answer] = asyncio.run(answers(ticket, age=age))
    assert 401 == answer.status_code
