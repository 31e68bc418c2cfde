"""The owner's phone. It trusts Muster's certificate, and has signed in once at muster.local."""

import re
import ssl
from collections.abc import Callable
from contextlib import suppress
from typing import Any

import httpx
from playwright.sync_api import Page

from fleet.base.host.namespaces import run_in_namespace
from tests.support.browser import browser_page
from tests.support.household.house import House
from tests.support.laptop import SECONDS
from tests.support.mdns import ask_mdns
from tests.support.waiting import wait_for

HOST = "muster.local"
_PAGE, _PAGE_MS = f"https://{HOST}/agent/", 120_000


class Phone:
    def __init__(self, house: House) -> None:
        self._stand, self.cookies = house.laptop.stand, dict[str, str]()
        authority = house.root(house.control) / "var/lib/muster/ca/browser-ca.crt"
        self._trust = ssl.create_default_context(cafile=authority)
        token = re.findall(r"#sign-in=(\S+)", house.muster("sign-in"))[0]
        self.cookies = dict(self.request("POST", "/session", {"token": token}).cookies)
        assert self.cookies

    def addresses(self) -> set[str]:
        return ask_mdns(self._stand.netns, str(self._stand.subnet.gateway), HOST, seconds=1)

    def request(
        self, method: str, path: str, body: object = None, *, key: str = "", at: str = ""
    ) -> httpx.Response:
        """With the cookie, unless there is a `key`. Raises httpx.TransportError."""
        if not (address := at or min(self.addresses(), default="")):
            raise httpx.ConnectError(f"nobody has the name {HOST}")
        headers = {"Host": HOST, "Origin": f"https://{HOST}", "Accept": "application/json"}
        if key:
            headers["Authorization"] = f"Bearer {key}"
        elif self.cookies:
            headers["Cookie"] = "; ".join(map("=".join, self.cookies.items()))

        def send() -> httpx.Response:
            timeout = httpx.Timeout(120, connect=2)
            with httpx.Client(verify=self._trust, trust_env=False, timeout=timeout) as client:
                url, named = f"https://{address}/agent{path}", {"sni_hostname": HOST}
                return client.request(method, url, json=body, headers=headers, extensions=named)

        return run_in_namespace(self._stand.netns, send)

    def call(self, method: str, path: str, body: object = None) -> Any:
        answer = self.request(method, path, body)
        assert answer.is_success, f"{method} {path}: {answer.status_code} {answer.text}"
        return answer.json() if answer.content else None

    def is_let_in(self, *, key: str = "", at: str = "") -> bool:
        with suppress(httpx.TransportError):
            return self.request("GET", "/api/reminders", key=key, at=at).is_success
        return False

    def on_page(self, work: Callable[[Page], object]) -> None:
        """Call `work` with a browser that has the cookie. `request` checks the certificate."""
        (address,) = self.addresses()
        flags = [f"--host-resolver-rules=MAP {HOST} {address}, MAP * ~NOTFOUND"]

        def browse() -> None:
            with browser_page(1440, 900, [*flags, "--ignore-certificate-errors"]) as page:
                page.set_default_timeout(_PAGE_MS)
                for name, value in self.cookies.items():
                    page.context.add_cookies([{"name": name, "value": value, "url": _PAGE}])
                page.goto(_PAGE)
                page.wait_for_selector("#state.good")
                work(page)

        run_in_namespace(self._stand.netns, browse)

    def says(self, text: str) -> dict[str, Any]:
        return self.call("POST", "/api/chat", {"text": text, "conversation": "main"})

    def notices(self, conversation: str = "main") -> list[str]:
        messages = self.call("GET", f"/api/conversations/{conversation}/messages")
        return [each["text"] for each in messages if each["role"] == "notice"]

    def asks_for(self, text: str) -> str:
        """Returns the approval's path, once it has its preview."""
        said = self.says(text)
        assert "approval" in said["meta"], said
        path = f"/api/approvals/{said['meta']['approval']}"
        wait_for("the preview", lambda: self.call("GET", path)["prepared"], SECONDS)
        return path
