"""The owner at the page: presses a button, approves its card, and looks at what has happened."""

import re
import threading
import time
from collections import defaultdict
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any
from urllib.parse import urlsplit

from playwright.sync_api import Error, Locator, Page, Response, expect

from tests.support.buttons.offered import SENT_AS
from tests.support.buttons.table import Tally
from tests.support.mission_control import press, type_to_approve, visit
from tests.support.waiting import wait_for

if TYPE_CHECKING:
    from tests.support.bare_debian import Laptop

# A click may have to wait until another case's card has its preview.
CLICK_SECONDS, RUN_SECONDS = 300, 900
_RUN = re.compile(r"/([\da-f-]{36})$")
_ENDED = {"COMPLETED", "FAILED", "CRASHED", "CANCELLED"}
# Every browser shows every open approval, and a card covers the buttons beneath it.
TRAY = threading.RLock()


@dataclass
class Done:
    """What a press has led to. `ended` is its run, as the page's API has it."""

    preview: str = ""
    text: str = ""
    run: str = ""
    ended: dict[str, Any] = field(default_factory=dict)


class Owner:
    """`tallies` has what was pressed and verified, by tool."""

    def __init__(self, page: Page, laptop: Laptop) -> None:
        self.page, self.laptop = page, laptop
        self.tallies = defaultdict[str, Tally](Tally)

    def visit(self, view: str) -> None:
        visit(self.page, view)

    def get(self, path: str) -> Any:
        return self.laptop.get(path.removeprefix("api/"))

    def sh(self, machine: str, script: str) -> str:
        """What a script prints, whatever its exit code. `laptop.shell` insists on success."""
        return self.laptop.shell(f"(set +e\n{script}\n) || true", machine).strip()

    def host(self, script: str) -> str:
        """Like `sh`, on Muster's own computer."""
        return self.sh("", script)

    def fill(self, **fields: str | int | bool) -> None:
        """Fill in the open dialog's fields by their names, and submit it."""
        dialog = self.page.get_by_role("dialog")
        for name, value in fields.items():
            control = dialog.locator(f"[name={name}]")
            if isinstance(value, bool):
                control.set_checked(value)
            elif control.evaluate("each => each.tagName") == "SELECT":
                control.select_option(str(value))
            else:
                control.fill(str(value))
        dialog.locator("form > .row.end > button.primary").click()

    def operate(
        self, tool: str, view: str, /, *, ends: str | None = "COMPLETED", **fields: str | int | bool
    ) -> Done:
        """Start an operation from the menu of a machine's or a job's view."""
        [title] = [each["title"] for each in self.get("operations") if each["tool"] == tool]
        named = re.compile(f"^{re.escape(title)}( job)?$")
        self.visit(view)
        with self.pressing(tool, ends=ends) as done:
            press(self.page.locator("main"), "More…")
            self.page.get_by_role("dialog").get_by_role("button", name=named).click()
            expect(self.page.locator("#dialog-title")).to_have_text(named)
            self.fill(**fields)
        return done

    def needs_you(self, item: Locator) -> Locator:
        """Wait until the overview's "Needs you" shows this, however long other cases make it."""
        more = self.page.locator("#todo").get_by_role("button", name="Show more")

        def is_shown() -> bool:
            self.page.wait_for_timeout(1000)
            more.evaluate_all("found => found.forEach(each => each.click())")
            return item.first.is_visible()

        self.visit("")
        wait_for(f"{item}", is_shown, RUN_SECONDS)
        return item.first

    def follow_advice(self, tool: str, title: str, *, ends: str | None = "COMPLETED") -> Done:
        """Wait until "Needs you" has this button, and press it."""
        button = self.needs_you(self.page.locator("#todo").get_by_role("button", name=title))
        with self.pressing(tool, ends=ends) as done:
            button.click()
        return done

    @contextmanager
    def pressing(
        self, tool: str, *, ends: str | None = "COMPLETED", path: str = ""
    ) -> Iterator[Done]:
        """The block's clicks must send this tool, or else change something below `path`.

        Then its approval is given, and its run must end in the state `ends`, unless that is None.
        """

        def is_sent(response: Response) -> bool:
            sent = urlsplit(response.url).path.removeprefix("/")
            is_it = (
                sent.startswith(path) if path else sent == f"api/tools/{SENT_AS.get(tool, tool)}"
            )
            return is_it and response.request.method != "GET"

        done = Done()
        with TRAY:
            began = time.monotonic()
            with self.page.expect_response(is_sent) as sent:
                yield done
            assert sent.value.ok, sent.value.text()
            self.tallies[tool].is_run = True
            answer = sent.value.json() if "/api/tools/" in sent.value.url else {"ok": True}
            data = answer.get("data", {})
            assert answer["ok"] or "approval" in data, answer
            done.text, done.run = answer.get("text", ""), data.get("run", "")
            if approval := data.get("approval"):
                try:
                    done.preview = self._approve(approval)
                except Exception:
                    self._deny(approval)
                    raise
        if approval:
            decided = wait_for("its result", lambda: self._decided(approval), RUN_SECONDS)
            assert "done" == decided["state"], decided["result"]
            done.text = decided["result"]
            done.run = found[1] if (found := _RUN.search(done.text)) else ""
        if done.run and ends:
            done.ended = self.wait_for_run(done.run, ends)
        self.tallies[tool].seconds += time.monotonic() - began

    def wait_for_run(self, run: str, state: str | None = "COMPLETED") -> dict[str, Any]:
        """The run must end in this state, or with None in any."""

        def ended() -> dict[str, Any] | None:
            time.sleep(1)  # each look costs Prefect several queries
            return found if (found := self.get(f"runs/{run}"))["state"] in _ENDED else None

        found = wait_for(f"the run {run} to end", ended, RUN_SECONDS)
        log = "\n".join(each["message"] for each in found["log"][-25:])
        assert state in {None, found["state"]}, f"{found['state']}: {found['cause']}\n{log}"
        return found

    def verify(self, tool: str, look: Callable[[], object], seconds: float = CLICK_SECONDS) -> None:
        """Wait until a look at the machine, or at the real service, finds the tool's effect."""
        assert self.tallies[tool].is_run, f"{tool} has not been pressed"
        wait_for(f"the effect of {tool}", look, seconds)
        self.tallies[tool].is_verified = True

    def _approve(self, approval: str) -> str:
        """Approve on the card, and return its text."""

        def prepared() -> dict[str, Any] | None:
            found = self.get(f"approvals/{approval}")
            return found if found["prepared"] or found["state"] != "open" else None

        asked = wait_for("the preview", prepared, RUN_SECONDS)
        if asked["state"] != "open":
            return asked["preview"]
        card = self._card(approval)
        expect(card.locator(".loading")).to_have_count(0)
        text = card.inner_text()
        if asked["challenge"]:
            type_to_approve(card, asked["challenge"])
        press(card, "Approve")
        expect(card).to_have_count(0)
        return text

    def _deny(self, approval: str) -> None:
        """Deny a leftover approval, whose card would cover the page in all other cases."""
        card = self._card(approval)
        with suppress(Error):
            card.get_by_role("button", name="Deny").press("Enter", timeout=10_000)

    def _card(self, approval: str) -> Locator:
        return self.page.locator(f'#tray form[aria-labelledby="title-{approval}"]')

    def _decided(self, approval: str) -> dict[str, Any] | None:
        found = self.get(f"approvals/{approval}")
        return None if found["state"] in {"open", "approved", "running"} else found
