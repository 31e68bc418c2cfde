"""The whole agent with its web server, and the keys of a family."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import httpx
from anyio.from_thread import BlockingPortal, start_blocking_portal
from websockets.exceptions import InvalidStatus

from agent_app.assembly import assembled
from agent_app.services import Services
from agent_app.web_server import WebServer
from fleet.home.keys import Keyring, KeyRole
from tests.support.agent import agent_settings, midday_zone
from tests.support.live_socket import open_socket
from tests.support.scripted_expert import ScriptedExpert


@dataclass
class Home:
    services: Services
    portal: BlockingPortal
    server: WebServer
    expert: ScriptedExpert
    keys: dict[str, str]
    http: httpx.Client

    def send(self, who: str, route: str, body: Any = None) -> httpx.Response:
        headers = {"Accept": "application/json", "Authorization": f"Bearer {self.keys[who]}"}
        self.http.cookies.clear()
        method, path = route.split()
        return self.http.request(method, path, json=body, headers=headers)

    def socket(self, who: str, path: str = "/ws") -> Any:
        return open_socket(self.services.settings.agent_url, self.keys[who], path)

    def say(self, who: str, text: str, conversation: str = "main") -> str:
        body = {"text": text, "conversation": conversation}
        return self.send(who, "POST /api/chat", body).raise_for_status().json()["text"]

    def status(self, who: str, route: str) -> int:
        if not route.startswith("WEBSOCKET"):
            return self.send(who, route.replace("{}", "1")).status_code
        try:
            with self.socket(who, f"{route.split()[1]}?language=none"):
                return 101
        except InvalidStatus as error:
            return error.response.status_code


@contextmanager
def family(folder: Path, api_key: str = "", **values: Any) -> Iterator[Home]:
    """Anna and Ben have household keys, and Olga an operator's."""
    with ScriptedExpert() as expert, start_blocking_portal() as portal:
        values.setdefault("time_zone", midday_zone())
        settings = agent_settings(folder, f"general={expert.url}", **values)
        folder.mkdir(exist_ok=True)
        if api_key:
            settings.operator_key_file.parent.mkdir(exist_ok=True)
            settings.operator_key_file.write_text(api_key)
        roles = {"anna": KeyRole.HOUSEHOLD, "ben": KeyRole.HOUSEHOLD, "olga": KeyRole.OPERATOR}
        keys = {name: Keyring(settings).create(name, roles[name], by="test").key for name in roles}
        with (
            portal.wrap_async_context_manager(assembled(settings)) as services,
            httpx.Client(base_url=settings.agent_url, trust_env=False, timeout=120) as http,
        ):
            server = WebServer(services)
            server.start()
            yield Home(services, portal, server, expert, keys, http)
            server.stop()
