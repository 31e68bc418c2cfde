"""The receiving half of a chat in the terminal: show and remember what the agent sends."""

import os
import threading
import time
from collections.abc import Callable
from typing import Any

from cli.chat.link import Link, Signal
from cli.chat.screen import Screen, as_diff
from cli.chat.texts import not_streamed
from fleet.base.messages import language_of, translate
from standalone.base.errors import DeadlineExceeded, SetupFailed

_KEYBOARD_SECONDS = 0.1


class ChatReceiver:
    """Receives the agent's signals in a background thread until the link is closed."""

    def __init__(self, link: Link, screen: Screen) -> None:
        self._link = link
        self._screen = screen
        self._language = language_of(os.environ)
        self._news = threading.Condition()
        self._turn: str | None = None
        # The first signals of our turn may arrive before the reply that names the turn.
        self._asked: str | None = None
        self._held: list[Signal] = []
        self._streamed = ""
        self._may_pick = False
        self._replies: dict[str, Signal] = {}
        self._ends: dict[str, dict[str, Any]] = {}
        self._approvals: dict[str, dict[str, Any]] = {}
        self._runs: dict[str, dict[str, Any]] = {}
        self._told: set[str] = set()
        # The keys of the messages that the agent has announced.
        self._follow_ups: set[str] = set()
        # The raw output behind the last answer, and whether it is shown at once.
        self._output = ""
        self._unfolds = False
        self._gone = False
        self._failure: BaseException | None = None
        threading.Thread(target=self._hear, name="hear", daemon=True).start()

    def _tell(self, key: str, style: str = "dim", **values: Any) -> None:
        self._screen.line(translate(key, self._language, **values), style)

    def _show_working(self, *above: str) -> None:
        working = translate("terminal-working", self._language)
        self._screen.status("\n".join([*above, f"● {working} "]))

    def _hear(self) -> None:
        try:
            while (signal := self._link.signals.get()) is not None:
                with self._news:
                    self._take(signal)
                    self._news.notify_all()
        except (OSError, SystemExit) as error:  # rich exits on a closed pipe, as after `| head`
            self._failure = error
        with self._news:
            self._gone = True
            self._news.notify_all()

    def _take(self, signal: Signal) -> None:
        data = signal.get("data") or {}
        match signal["kind"]:
            case "reply":
                self._take_reply(signal)
            case "delta" | "choices" | "message" if self._asked is not None:
                self._held.append(signal)
            case "delta" if data["turn"] == self._turn:
                self._streamed, self._may_pick = self._streamed + data["text"], False
                self._screen.piece(data["text"])
            case "choices" if data["turn"] == self._turn and not self._streamed:
                self._show_working(data["text"])
                self._may_pick = bool(data["choices"])
            case "tool" if data["turn"] == self._turn and "progress" in data and not self._streamed:
                self._show_working(data["progress"])
            case "message":
                self._take_message(data)
            case "turn-end":
                self._ends[data["turn"]] = data
            case "approval":
                self._approvals[data["id"]] = data
            case "run":
                self._take_run(data)
            case kind:
                self._take_news_of_link(kind)

    def _take_news_of_link(self, kind: str) -> None:
        if kind == "lost":
            self._tell("terminal-broke", "yellow")
        elif kind == "found":
            self._tell("terminal-found")
        elif kind == "restarted" and self._turn is not None and self._turn not in self._ends:
            # A restarted agent does not continue the answer.
            self._ends[self._turn] = {"ok": False}
            self._tell("terminal-lost", "yellow")

    def _take_reply(self, reply: Signal) -> None:
        self._replies[reply["id"]] = reply
        if reply["id"] != self._asked:
            return
        if reply["ok"]:
            self._turn = reply["data"]["turn"]
        held, self._asked, self._held = self._held, None, []
        for signal in held:
            self._take(signal)

    def _take_message(self, message: dict[str, Any]) -> None:
        ours, meta = message["turn"] == self._turn, message["meta"]
        self._told.add(str(meta.get("key")))
        if key := meta.get("follow_up"):
            self._follow_ups.add(key)
        match message["role"]:
            case "notice":
                text, link = message["text"], meta.get("link") or ""
                shown = text if link in text else f"{text}  {link}"
                self._screen.line(f"• {shown}", "yellow")
                self._take_output(meta)
            case "assistant":
                if ours:
                    self._screen.piece(not_streamed(message["text"], self._streamed))
                    self._screen.end_answer()
                else:
                    self._screen.line(message["text"])
                if (link := meta.get("link")) and link not in message["text"]:
                    self._screen.line(link, "dim")
                self._take_output(meta)
                if ours and meta.get("again") and (waiting := meta.get("approval")):
                    # It was asked for before this sentence, and is asked for again.
                    self._approvals[waiting] = {"state": "open", "prepared": False}
                if ours and (model := meta.get("model") or meta.get("expert")):
                    label = filter(None, (model, meta.get("effect")))
                    self._screen.line(f"· {' · '.join(label)}", "dim")
            case _ if not ours:
                # Somebody else in the same conversation, on the page perhaps.
                self._screen.line(f"» {message['text']}", "dim")

    def _take_output(self, meta: dict[str, Any]) -> None:
        """Store a message's raw output, and print either the output or how to view it."""
        if not meta.get("details"):
            return
        self._output = str(meta["details"])
        if self._unfolds:
            self._screen.line(as_diff(self._output))
        else:
            self._tell("terminal-folded")

    def _take_run(self, run: dict[str, Any]) -> None:
        before = self._runs.get(run["id"])
        self._runs[run["id"]] = run
        if before is None or _standing(before) != _standing(run):
            self._screen.line(f"  {run['name']}: {_standing(run)}", "dim")

    def _wait(self, found: Callable[[], Any], seconds: float, what: str) -> Any:
        """Return the first value of `found` that is not None.

        Raises DeadlineExceeded after `seconds`, and SetupFailed if the connection is lost for good.
        """
        ends = time.monotonic() + seconds
        with self._news:
            while (value := found()) is None:
                if self._gone:
                    raise self._failure or SetupFailed(
                        "The agent has stopped.", remedy="Start it again with `./muster up`."
                    )
                left = ends - time.monotonic()
                if left <= 0:
                    raise DeadlineExceeded(f"Waited {seconds:.0f} s for {what}.")
                self._news.wait(min(left, _KEYBOARD_SECONDS))
            return value


def _standing(run: dict[str, Any]) -> str:
    state = str(run["state"]).lower()
    return f"{state} {run['progress']:.0f} %" if state == "running" else state
