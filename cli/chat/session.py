"""A chat in the terminal: send messages, decide approvals, follow runs.

One thread receives signals (`cli/chat/receiver.py`); this one sends and waits for them.
"""

import threading
import time
import uuid
from contextlib import suppress
from typing import Any

from rich.text import Text

from agent_app.stop_words import is_stop
from cli.chat.link import AgentRefused, Link
from cli.chat.receiver import ChatReceiver
from cli.chat.screen import Screen, as_diff, as_preview, printable
from cli.chat.texts import is_sentence, is_yes, title_of
from fleet.base.messages import translate
from standalone.base.errors import DeadlineExceeded, MusterError, SetupFailed

DONE, FAILED, WAITS = 0, 1, 3
TURN_SECONDS = 940.0
PREVIEW_SECONDS = 440.0
_REPLY_SECONDS = 30.0
_LAST_WORDS_SECONDS = 15.0
_STOP_SECONDS = 0.8
_DRAFT_SECONDS = 0.15
_SHOWN_LINES = 40
_LEAVE = frozenset({"/quit", "/exit"})
_ENDED = frozenset({"COMPLETED", "FAILED", "CRASHED", "CANCELLED", "GONE"})
_DECIDED = frozenset({"denied", "expired", "void", "done", "not-run"})


class ChatSession(ChatReceiver):
    """A conversation over one agent connection. `patience` is the timeout for a flow run."""

    def __init__(self, link: Link, *, patience: float, screen: Screen | None = None) -> None:
        super().__init__(link, screen or Screen())
        self._patience = patience
        self._talks = False

    def once(self, text: str) -> int:
        """Send one message, wait for everything it starts, and return the exit code."""
        known = set(self._runs)
        # Without a terminal, nobody could ask for the details later.
        self._unfolds = not self._screen.console.is_terminal
        code = DONE if self._say(text) else FAILED
        while True:
            asked = self._asked_now()
            for approval_id in asked:
                code = max(code, self._decide(approval_id))
            if code == DONE:
                code = self._follow_runs(known)
            with suppress(DeadlineExceeded, KeyboardInterrupt):
                self._wait(lambda: self._follow_ups <= self._told or None, TURN_SECONDS, "a check")
            # A model that continues may have proposed the next change.
            if code != DONE or {*self._asked_now()} <= {*asked}:
                return code

    def interactive(self) -> int:
        """Run the chat loop until EOF and return the exit code."""
        self._talks = True
        self._screen.use_line_editing()
        self._screen.line(self._greeting(), "dim")
        if self._screen.console.is_terminal:
            threading.Thread(target=self._share_drafts, name="drafts", daemon=True).start()
        while (text := self._typed()) is not None:
            try:
                self._obey(text.strip())
            except SetupFailed:
                raise
            except MusterError as error:
                self._screen.line(f"✗ {error}", "red")
            except KeyboardInterrupt:
                self._tell("terminal-stopped")
        return DONE

    def _share_drafts(self) -> None:
        """Python's readline has no hook for a key, so look at its buffer."""
        shared = ""
        while not self._gone:
            time.sleep(_DRAFT_SECONDS)
            if (draft := self._screen.draft()) not in {"", shared}:
                self._link.draft(shared := draft)

    def _typed(self) -> str | None:
        """Read the next input; None if the user quits, which includes pressing Ctrl-C twice."""
        try:
            text = self._screen.ask()
        except KeyboardInterrupt:
            self._tell("terminal-leave")
            try:
                text = self._screen.ask()
            except KeyboardInterrupt:
                self._screen.line("")
                return None
        return None if text is not None and text.strip() in _LEAVE else text

    def _obey(self, text: str) -> None:
        if not text:
            return
        if text == "/approvals":
            waiting = self._open_approvals()
            for approval_id in waiting:
                self._decide(approval_id)
            if not waiting:
                self._tell("terminal-nothing-waits")
            return
        if text == "/details":
            if self._output:
                self._screen.line(as_diff(self._output))
            else:
                self._tell("terminal-no-output")
            return
        self._say(text)
        for approval_id in self._asked_now():
            self._decide(approval_id)

    def _greeting(self) -> str:
        status = self._link.status
        lines = [translate("terminal-hello", self._language)]
        lines += [f"! {reason}" for reason in status.get("degraded") or []]
        for each in status.get("preparing") or []:
            percent = each.get("percent")
            lines.append(f"{each['what']} ({percent} %)" if percent else each["what"])
        return "\n".join(lines)

    # -- sending

    def _say(self, text: str) -> bool:
        """Send a message and print the whole reply. Returns whether the turn succeeded."""
        message_id = uuid.uuid4().hex[:16]
        with self._news:
            self._streamed, self._asked = "", message_id
            self._approvals.clear()
            self._show_working()
        try:
            self._link.say(text, message_id)
            end = self._wait_for_turn(message_id, TURN_SECONDS)
        except KeyboardInterrupt:
            end = self._stopped(message_id)
        finally:
            self._may_pick = False
            self._replies.pop(message_id, None)
            self._screen.end_answer()
        return bool(end["ok"])

    def _stopped(self, message_id: str) -> dict[str, Any]:
        """Interrupt a turn and return its final signal, waiting less than a second."""
        path = f"/api/conversations/{self._link.conversation}/interrupt"
        threading.Thread(target=self._post_quietly, args=(path,), daemon=True).start()
        try:
            return self._wait_for_turn(message_id, _STOP_SECONDS)
        except DeadlineExceeded, KeyboardInterrupt:
            with self._news:
                # Later signals of this turn are not shown.
                self._turn, self._asked, self._held = None, None, []
            self._tell("terminal-stopped")
            return {"ok": False}

    def _post_quietly(self, path: str) -> None:
        with suppress(MusterError):
            self._link.post(path)

    def _wait_for_turn(self, message_id: str, seconds: float) -> dict[str, Any]:
        """Wait for the end of the message's turn. Raises AgentRefused if the agent refused it."""
        reply = self._wait(
            lambda: self._replies.get(message_id),
            min(seconds, _REPLY_SECONDS),
            "the agent to take it in",
        )
        if not reply["ok"]:
            problem = reply["problem"]
            raise AgentRefused(problem["detail"], remedy=problem.get("remedy", ""))

        def ended() -> dict[str, Any] | None:
            end = self._ends.get(reply["data"]["turn"])
            if end is None and self._talks and self._has_typed_stop():
                raise KeyboardInterrupt
            return end

        return self._wait(ended, seconds, "the answer")

    def _has_typed_stop(self) -> bool:
        """Whether "stop" was entered, which drops the lines before it, or a line under choices."""
        self._screen.take_typed_lines()
        lines = self._screen.typed_ahead
        if any(map(is_stop, lines)):
            while any(map(is_stop, lines)):
                lines.popleft()
        elif not (self._may_pick and lines):
            return False
        self._may_pick = False
        return True

    # -- deciding

    def _open_approvals(self) -> list[str]:
        found = self._link.get("/api/approvals")
        return [each["id"] for each in found if each["conversation"] == self._link.conversation]

    def _asked_now(self) -> list[str]:
        """Return the pending approvals requested since the user's last message."""
        with self._news:
            return [each for each, seen in self._approvals.items() if seen["state"] == "open"]

    def _decide(self, approval_id: str) -> int:
        """Show an approval, ask, and wait for its outcome; returns the exit code."""
        approval = self._prepared(approval_id)
        if approval["state"] != "open":
            return DONE if approval["state"] == "done" else FAILED
        self._show(approval)
        path, challenge = f"/api/approvals/{approval_id}", approval["challenge"]
        while (typed := self._answer(approval)) is not None:
            if self._talks and is_sentence(typed, challenge):
                # "How long does it take?" decides nothing, and "no, lab-2" is the agent's to hear.
                self._obey(typed.strip())
                state = self._link.get(path)["state"]
                if state in _DECIDED:
                    return DONE if state == "done" else FAILED
                if state != "open":
                    return self._outcome(approval_id)
            elif typed == challenge if challenge else is_yes(typed):
                decision = {"typed": challenge and typed, "digest": approval["digest"]}
                self._link.post(f"{path}/approve", decision)
                return self._outcome(approval_id)
            else:
                self._link.post(f"{path}/deny")
                return FAILED
        self._tell("terminal-undecided", "yellow")
        return WAITS

    def _prepared(self, approval_id: str) -> dict[str, Any]:
        """Wait for the approval's preview. Ctrl-C denies the approval and cancels the preview."""
        approval: dict[str, Any] = self._link.get(f"/api/approvals/{approval_id}")
        if approval["prepared"] or approval["state"] != "open":
            return approval
        language = str(approval.get("language") or self._language)
        action = (approval.get("actions") or {}).get(language) or title_of(approval, language)
        self._screen.line(translate("terminal-checking", language, action=action), "dim")

        def ready() -> dict[str, Any] | None:
            seen = self._approvals.get(approval_id, approval)
            return seen if seen["prepared"] or seen["state"] != "open" else None

        try:
            return self._wait(ready, PREVIEW_SECONDS, "what this would change")
        except KeyboardInterrupt:
            self._link.post(f"/api/approvals/{approval_id}/deny")
            self._screen.line(translate("terminal-cancelled", language), "dim")
            return {**approval, "state": "denied"}

    def _show(self, approval: dict[str, Any]) -> None:
        """Print the title and the start of the preview, or the full preview without a TTY."""
        destroys = approval["risk"] == "destructive"
        language = str(approval.get("language") or self._language)
        title = title_of(approval, language)
        told = translate("terminal-destroys", language, title=title) if destroys else title
        self._screen.line(told, "bold red" if destroys else "bold yellow")
        lines = self._preview(approval).split("\n")
        shown = len(lines) if self._unfolds else _SHOWN_LINES
        self._screen.line(Text("\n").join(lines[:shown]))
        if len(lines) > shown:
            self._screen.line(translate("terminal-more", language, count=len(lines) - shown), "dim")

    def _preview(self, approval: dict[str, Any]) -> Text:
        is_markdown = approval.get("preview_format") == "markdown"
        return as_preview(approval["preview"], is_markdown=is_markdown)

    def _answer(self, approval: dict[str, Any]) -> str | None:
        """Read the user's answer at the approval prompt; None if there is none."""
        challenge = approval["challenge"]
        language = str(approval.get("language") or self._language)
        question = (
            translate("terminal-type", language, challenge=printable(challenge)) + " "
            if challenge
            else translate("terminal-yes-no", language) + " "
        )
        try:
            while (typed := self._screen.ask(question)) is not None:
                if typed.strip() != "/details":
                    break
                self._screen.line(self._preview(approval))
        except KeyboardInterrupt:
            return None
        return None if typed is not None and typed.strip() in _LEAVE else typed

    def _outcome(self, approval_id: str) -> int:
        def ended() -> dict[str, Any] | None:
            seen = self._approvals.get(approval_id)
            return seen if seen is not None and seen["state"] in _DECIDED else None

        try:
            approval = self._wait(ended, TURN_SECONDS, "the call to be done")
        except KeyboardInterrupt:
            self._tell("terminal-goes-on")
            return WAITS
        self._wait_for_notice(approval_id)
        return DONE if approval["state"] == "done" else FAILED

    # -- following

    def _follow_runs(self, known: set[str]) -> int:
        """Wait for all flow runs that are not in `known`; returns the exit code."""
        new = [run_id for run_id in tuple(self._runs) if run_id not in known]
        if any(_has_ended(self._runs[run_id]) is False for run_id in new):
            self._tell("terminal-following")
        try:
            for run_id in new:
                self._wait(
                    lambda run_id=run_id: _has_ended(self._runs[run_id]) or None,
                    self._patience,
                    "the run to end",
                )
                self._wait_for_notice(run_id)
        except KeyboardInterrupt:
            return WAITS
        good = all(self._runs[run_id]["state"].upper() == "COMPLETED" for run_id in new)
        return DONE if good else FAILED

    def _wait_for_notice(self, about: str) -> None:
        """Wait briefly for the agent's notice about the end of a flow run or an approval."""
        with suppress(DeadlineExceeded):
            self._wait(
                lambda: any(about in key for key in self._told) or None,
                _LAST_WORDS_SECONDS,
                "the agent's notice",
            )


def _has_ended(run: dict[str, Any]) -> bool:
    return str(run["state"]).upper() in _ENDED
