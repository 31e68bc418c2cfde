"""The host's secrets, and the redactor that removes them from logs and machines' output."""

import base64
import json
import re
import stat
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from itertools import filterfalse
from pathlib import Path
from typing import Any

from pydantic import BaseModel, SecretStr

from agent_app.control_node import ssh_key
from agent_app.llm.connected import read_servers, servers_file
from agent_app.llm.experts import bare_key, parse_experts
from fleet.applications import job_secrets, known_secrets
from fleet.base import written
from fleet.home.ansible_secrets import values_of
from fleet.home.configuration import editable_store
from fleet.home.connections import connections_file, read_connections
from fleet.home.settings import Settings
from standalone.base.errors import SetupFailed
from standalone.base.redaction import MASK, Redactor

_SECRET_NAME = re.compile(
    r"(?i)(password|passwd|passphrase|secret|token|api[_-]?key"
    r"|notify_urls|heartbeat_url|backup_repository)$"
)
_URL_PASSWORD = re.compile(r"://[^/\s:@]*:([^/\s@]+)@")
_LARGEST_FILE = 1_000_000
# A shorter secret may stand in a text by chance.
_UNMISTAKABLE = 8


class AgentRedactor:
    """Redacts this host's secrets from texts and JSON values.

    Secrets are loaded at construction and by `refresh`, which reads files and must run off the
    event loop. Redaction itself is cheap and thread-safe.
    """

    def __init__(self, settings: Settings) -> None:
        self._settings = settings
        self._seen: object = None
        self._redact = Redactor()
        self._values: frozenset[str] = frozenset()
        self.refresh()

    def refresh(self) -> None:
        """Reload the secrets if any of their files has changed."""
        settings = self._settings
        stores = (servers_file(settings), connections_file(settings))
        watched = (*_files(settings), editable_store.path_in(settings.home), *stores)
        signature = (*map(_signature, watched), job_secrets.changed_at(settings.home))
        if signature == self._seen:
            return
        forms = {form for value in secrets_of(self._settings) for form in _forms(value)}
        # Masking a plain word would garble the agent's own texts, and so give it away.
        of_jobs = filterfalse(known_secrets.WORD.fullmatch, known_secrets.of_jobs(settings.home))
        self._redact = Redactor({*forms, *(form for text in of_jobs for form in _forms(text))})
        self._values = frozenset(form for form in forms if len(form) >= _UNMISTAKABLE)
        self._seen = signature

    def __call__(self, text: str) -> str:
        return self._redact(text)

    def holds_secret(self, text: str) -> bool:
        """Whether `text` contains a known secret."""
        return any(value in text for value in self._values)

    def value(self, value: Any) -> Any:
        """A copy of a JSON value with secrets redacted in strings and under secret-like keys."""
        return masked(value, self._redact)


def masked(value: Any, redact: Callable[[str], str]) -> Any:
    """Copy a JSON value, redacting strings and masking values of secret-like keys. Pure."""
    if isinstance(value, str):
        return redact(value)
    if isinstance(value, dict):
        return {
            redact(str(key)): MASK
            if isinstance(item, str) and item and _SECRET_NAME.search(str(key))
            else masked(item, redact)
            for key, item in value.items()
        }
    if isinstance(value, list | tuple):
        return [masked(item, redact) for item in value]
    return value


def cleaned[M: BaseModel](model: M, redact: Callable[[str], str]) -> M:
    """Copy a pydantic model with its strings redacted, so they are safe to truncate. Pure."""
    return model.model_validate(masked(model.model_dump(), redact))


def secrets_of(settings: Settings) -> Iterator[str]:
    """Read all secrets from the settings, the key files (including the experts') and the secrets
    file.
    """
    for name in type(settings).model_fields:
        value = getattr(settings, name)
        if isinstance(value, SecretStr):
            yield from _of_setting(value.get_secret_value())
    with suppress(SetupFailed):  # the router reports it
        # A short key is a placeholder, such as "ollama".
        yield from (s.key for s in read_servers(settings) if len(s.key) >= _UNMISTAKABLE)
    with suppress(SetupFailed):  # their readers report it
        for each in read_connections(settings):
            # Whoever has a calendar's address can read it, unless it needs a password.
            secret = each.secret or (
                each.url.partition("://")[2] if each.kind == "calendar" else ""
            )
            # Masking a plain word would garble every text that has it, and so give it away.
            if len(secret) >= _UNMISTAKABLE and not known_secrets.WORD.fullmatch(secret):
                yield secret
    for path in _files(settings):
        text = _read(path)
        if path == settings.secrets_file:
            yield from values_of(_loaded(text))
        elif text.strip():
            yield text.strip()
            with suppress(ValueError):  # it holds more than a key
                yield bare_key(text)


def _of_setting(secret: str) -> Iterator[str]:
    yield secret
    if "://" in secret:
        yield from _URL_PASSWORD.findall(secret)
    elif ":" in secret:  # user:password
        yield secret.partition(":")[2]


def _files(settings: Settings) -> list[Path]:
    keys = settings.home / "keys"
    found = sorted(path for path in keys.glob("*") if path.suffix != ".pub" and path.is_file())
    experts = [expert.key_file for expert in parse_experts(settings.experts) if expert.key_file]
    return [*dict.fromkeys((*found, ssh_key(settings), *experts)), settings.secrets_file]


def _signature(path: Path) -> tuple[str, int, int]:
    try:
        status = path.stat()
    except OSError:
        return str(path), 0, 0
    return str(path), status.st_mtime_ns, status.st_size


def _read(path: Path) -> str:
    try:
        if not stat.S_ISREG(path.stat().st_mode) or path.stat().st_size > _LARGEST_FILE:
            return ""
        data = path.read_bytes()
    except OSError:
        return ""
    # Read as playbooks read it, or a secret would not be recognised.
    return written.salvaged(data)


def _loaded(text: str) -> Any:
    try:
        return written.yaml_value(text)
    except written.UndecodableText:
        # What cannot be read as YAML holds secrets all the same, mostly as `name: value`.
        values = (line.partition(":")[2].strip(" \t'\"") for line in text.splitlines())
        return [*text.splitlines(), *values]


def _forms(value: str) -> Iterable[str]:
    """Return the forms a secret may take in output: plain, quoted, single lines, base64."""
    quoted = {repr(value), json.dumps(value), json.dumps(value, ensure_ascii=False)}
    lines = [line.strip() for line in value.splitlines() if not line.startswith("-----")]
    encoded = base64.b64encode(value.encode("utf-8", "surrogateescape")).decode()
    return {value, encoded, *lines, *(form[1:-1] for form in quoted)}
