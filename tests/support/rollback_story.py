"""What a family writes between an update from 0.7.0 and its rollback, through the agent's API."""

from dataclasses import dataclass, field
from typing import Any

import httpx

from fleet.home.keys import Keyring, KeyRole
from fleet.home.settings import Settings

PRIVATE = "surprise party"
_LETTER = b"Your insurance policy has the number 4711."


@dataclass
class Family:
    """A household that uses the agent's API. `keys` maps names to secrets, even revoked ones."""

    settings: Settings
    keys: dict[str, str] = field(default_factory=dict)

    def send(self, who: str, route: str, **body: Any) -> httpx.Response:
        method, path = route.split()
        headers = {"Accept": "application/json", "Authorization": f"Bearer {self.keys[who]}"}
        url = self.settings.agent_url + path
        return httpx.request(method, url, headers=headers, timeout=120, trust_env=False, **body)

    def get(self, path: str, who: str = "olga") -> Any:
        return self.send(who, f"GET {path}").raise_for_status().json()

    def post(self, path: str, who: str = "olga", **body: str) -> Any:
        return self.send(who, f"POST {path}", json=body).raise_for_status().json()

    def invite(self, name: str, role: KeyRole) -> None:
        self.keys[name] = Keyring(self.settings).create(name, role, by="test").key

    def items(self) -> list[str]:
        return sorted(item["text"] for each in self.get("/api/lists") for item in each["items"])

    def reminders(self, who: str = "owner") -> dict[str, Any]:
        return {each["text"]: each for each in self.get("/api/reminders", who)}

    def said(self, who: str) -> list[str]:
        messages = self.get("/api/conversations/main/messages", who)
        return [each["text"] for each in messages if each["role"] == "user"]

    def write_before_the_update(self) -> None:
        self.keys["owner"] = self.settings.chat_key_file.read_text().strip()
        self.post("/api/lists/items", items="milk")
        self.post("/api/reminders", "owner", when="every day at 07:00", text="tablets")
        self.post("/api/reminders", "owner", when="in 3 days", text="cancelled")

    def write_after_the_update(self) -> None:
        self.invite("anna", KeyRole.HOUSEHOLD)
        Keyring(self.settings).revoke("lost")
        self.post("/api/chat", text="add bread to the shopping list")
        self.post("/api/lists/items", items="templates", list="C++")
        self.post("/api/memory", text="The spare key is in the shed.")
        self.send("owner", f"DELETE /api/reminders/{self.reminders()['cancelled']['id']}")
        self.post("/api/reminders", "owner", when="in 2 days", text="dentist")
        self.post("/api/reminders", "owner", when="every 2 weeks on Monday at 09:00", text="bins")
        weekly = self.post("/api/reminders", "owner", when="every Friday at 18:00", text="choir")
        self.post(f"/api/reminders/{weekly['id']}/skip", "owner")
        timer = self.post("/api/reminders", "owner", kind="timer", when="3 hours", text="dough")
        self.post(f"/api/reminders/{timer['id']}/pause", "owner")
        self.post("/api/chat", "anna", text=f"remind me in 4 days to plan the {PRIVATE}")
        self.post("/api/lists/items", "anna", items="tea")
        letter = {"file": ("insurance.txt", _LETTER)}
        self.send("olga", "POST /api/drawer", files=letter).raise_for_status()

    def check_the_release(self, before: dict[str, Any]) -> None:
        """Assert what 0.7.0 serves after the rollback.

        `before` has the reminders from before it.
        """
        reminders = self.reminders()
        assert ["bread", "milk", "tea", "templates"] == self.items()
        assert {"tablets": "0 7 * * *", "choir": "0 18 * * 5", "dentist": None, "bins": None} == {
            text: each["cron"] for text, each in reminders.items()
        }
        assert all(before[text]["due_at"] == each["due_at"] for text, each in reminders.items())
        assert ["add bread to the shopping list"] == self.said("olga")
        assert ["main"] == self.get("/api/conversations")
        assert "shed" in str(self.get("/api/memory"))
        assert [401, 401] == [self.send(x, "GET /api/lists").status_code for x in ("lost", "anna")]
        assert PRIVATE.encode() not in (self.settings.agent_dir / "agent.db").read_bytes()
        self.post("/api/chat", text="add salt to the shopping list")

    def check_the_next_update(self, before: dict[str, Any]) -> None:
        def timing(reminders: dict[str, Any]) -> dict[str, Any]:
            return {x: (e["due_at"], e["seconds_left"]) for x, e in reminders.items()}

        assert ["bread", "milk", "salt", "tea", "templates"] == self.items()
        assert timing(before) == timing(self.reminders())
        assert before["bins"]["rule"] == self.reminders()["bins"]["rule"]
        assert [f"plan the {PRIVATE}"] == [*self.reminders("anna")]
        assert [f"remind me in 4 days to plan the {PRIVATE}"] == self.said("anna")
        (letter,) = self.get("/api/drawer?q=insurance+policy")
        assert _LETTER == self.send("olga", f"GET /api/drawer/{letter['id']}/file").content
        assert [] == [*(self.settings.agent_dir / "set-aside").iterdir()]
        assert 401 == self.send("lost", "GET /api/lists").status_code
