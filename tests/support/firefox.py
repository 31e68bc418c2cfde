"""Debian's Firefox over its own protocol, Marionette. Playwright needs a newer Firefox."""

import base64
import json
import os
import socket
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from io import BufferedRWPair
from pathlib import Path
from typing import Any

from standalone.base.product import PRODUCT
from tests.conftest import free_port
from tests.support.browser import SCREENSHOTS
from tests.support.waiting import wait_for

ENTER = "\ue007"
_SECONDS = 240
_FIND = """return [...document.querySelectorAll(arguments[0])].find(each =>
    (each.checkVisibility() || each.type === "file") && each.ariaDisabled !== "true" &&
    !each.disabled && `${each.ariaLabel} ${each.innerText} ${each.value}`.includes(arguments[1]))"""


class Firefox:
    def __init__(self, stream: BufferedRWPair) -> None:
        self._stream = stream
        self._read()  # its greeting
        self.call("NewSession", timeouts={"script": _SECONDS * 1000})

    def call(self, command: str, **arguments: object) -> Any:
        message = json.dumps([0, 0, f"WebDriver:{command}", arguments])
        self._stream.write(f"{len(message)}:{message}".encode())
        self._stream.flush()
        *_, error, result = self._read()
        assert not error, f"{error['error']}: {error['message']}"
        return result.get("value")

    def run(self, script: str, *arguments: object) -> Any:
        return self.call("ExecuteScript", script=script, args=arguments)

    def until(self, expression: str) -> None:
        wait_for(expression, lambda: self.run(f"return {expression}"), _SECONDS)

    def find(self, selector: str, text: str = "") -> str:
        """Wait for a usable element with this text, label or value, and return its id."""
        found = wait_for(f"{selector} {text}", lambda: self.run(_FIND, selector, text), _SECONDS)
        return next(iter(found.values()))

    def press(self, text: str, within: str = "") -> None:
        self.call("ElementClick", id=self.find(f"{within} :is(a, button, summary)", text))

    def type(self, selector: str, keys: str | Path) -> None:
        self.call("ElementSendKeys", id=self.find(selector), text=str(keys))

    def take_screenshot(self, name: str) -> None:
        if SCREENSHOTS is not None:
            (folder := PRODUCT / SCREENSHOTS / "firefox").mkdir(parents=True, exist_ok=True)
            picture = base64.b64decode(self.call("TakeScreenshot", full=False))
            (folder / f"{name}.png").write_bytes(picture)

    def _read(self) -> Any:
        length = b""
        while (digit := self._stream.read(1)).isdigit():
            length += digit
        assert length, "Firefox has ended"
        return json.loads(self._stream.read(int(length)))


@contextmanager
def firefox(profile: Path) -> Iterator[Firefox]:
    """With a fake microphone and camera. It calls Mozilla, so start it in `empty_network`."""
    preferences = {
        "marionette.port": (port := free_port()),
        "media.navigator.streams.fake": True,
        "media.navigator.permission.disabled": True,
        "browser.download.folderList": 2,
        "browser.download.dir": str(profile),
        "network.proxy.type": 0,
    }
    lines = (f'user_pref("{name}", {json.dumps(value)});\n' for name, value in preferences.items())
    (profile / "user.js").write_text("".join(lines))

    def connect() -> socket.socket | None:
        with suppress(ConnectionRefusedError):
            return socket.create_connection(("127.0.0.1", port))
        return None

    # Without a speaker, Firefox never starts an AudioContext.
    speaker = ["pulseaudio", "-n", "--exit-idle-time=-1", "--load=module-null-sink"]
    speaker += ["--realtime=no", "--high-priority=no", "--load=module-native-protocol-unix"]
    own = {"PATH": os.environ["PATH"], "HOME": str(profile), "XDG_RUNTIME_DIR": str(profile)}
    with ExitStack() as stack:
        for command in speaker, ["firefox-esr", "--headless", "--marionette", "--profile", profile]:
            stack.callback(stack.enter_context(subprocess.Popen(command, env=own)).terminate)
        link = stack.enter_context(wait_for("Firefox", connect, _SECONDS))
        yield Firefox(stack.enter_context(link.makefile("rwb")))
