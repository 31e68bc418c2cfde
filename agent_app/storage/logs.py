"""Writes redacted log lines to standard error and to the event hub."""

import logging
import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager

from loguru import logger as pipecat_log

from agent_app.events import Hub

MAIN = ""
_NOISY = ("httpx", "httpcore", "uvicorn", "websockets", "mcp")
_OWN = ("agent", "agent_app", "fleet", "standalone")
# A ticket or a link's token is good for whoever reads it first.
_ONE_TIME = re.compile(r"((?:ticket|sign-in)=)[^&\s\"']+")


class RedactingFormatter(logging.Formatter):
    """Formats a record and takes secrets out of the whole line, tracebacks included."""

    def __init__(self, redact: Callable[[str], str]) -> None:
        super().__init__("%(asctime)s %(levelname)s %(name)s %(message)s")
        self._redact = redact

    def format(self, record: logging.LogRecord) -> str:
        return self._redact(without_tickets(super().format(record)))


class HubHandler(logging.Handler):
    """Sends Muster's log records and other packages' warnings to the redacting event hub."""

    def __init__(self, hub: Hub) -> None:
        super().__init__(logging.INFO)
        self._hub = hub

    def emit(self, record: logging.LogRecord) -> None:
        try:
            is_own = record.name.partition(".")[0] in _OWN
            if not is_own and record.levelno < logging.WARNING:
                return
            text = without_tickets(record.getMessage())
            shown = text if is_own else f"{record.name}: {text}"
            self._hub.publish("log", MAIN, level=record.levelname.lower(), text=shown)
        except Exception:
            self.handleError(record)


def without_tickets(text: str) -> str:
    """Mask one-time tickets and tokens in a text's URLs. Pure."""
    return _ONE_TIME.sub(r"\1…", text)


@contextmanager
def logs_redacted(hub: Hub, redact: Callable[[str], str]) -> Iterator[None]:
    """Send every log of this process through `redact`, to its handlers and to the hub.

    pipecat's messages below WARNING are dropped: they contain prompts and tool arguments.
    """
    root = logging.getLogger()
    formatters = {handler: handler.formatter for handler in root.handlers}
    for handler in formatters:
        handler.setFormatter(RedactingFormatter(redact))
    told = HubHandler(hub)
    root.addHandler(told)
    for name in _NOISY:
        logging.getLogger(name).setLevel(logging.WARNING)
    pipecat_log.remove()
    pipecat_log.add(_forward, level="WARNING", format="{message}")
    try:
        yield
    finally:
        root.removeHandler(told)
        for handler, formatter in formatters.items():
            handler.setFormatter(formatter)


def _forward(message: str) -> None:
    logging.getLogger("pipecat").warning("%s", message.rstrip())
