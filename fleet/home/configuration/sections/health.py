"""Settings for health checks, notifications and power."""

import re
from typing import Annotated
from zoneinfo import ZoneInfo

from pydantic import BaseModel, Field, SecretStr, field_validator

from fleet.base import values
from fleet.base.messages import LANGUAGES
from fleet.home.configuration import choices
from fleet.home.configuration.editable_store import Editable


class HealthSettings(BaseModel, defer_build=True):
    health_every: float = Field(default=10.0, ge=0, le=3600)
    offline_after: Annotated[float, Editable("limits", within=(10, 86_400))] = Field(
        default=15.0, ge=0, allow_inf_nan=False
    )
    disk_full_percent: float = Field(default=90.0, gt=0, le=100)
    grace_period: Annotated[float, Editable("limits")] = Field(default=300.0, ge=0, le=86_400)
    notify_urls: Annotated[SecretStr | None, Editable("notifications", "targets")] = None
    notify_delay: Annotated[float, Editable("notifications")] = Field(default=60.0, ge=0, le=86_400)
    notify_recovery_delay: Annotated[float, Editable("notifications")] = Field(
        default=300.0, ge=0, le=86_400
    )
    notify_language: Annotated[str | None, Editable("notifications", "choice", LANGUAGES)] = None
    notify_from_member: Annotated[bool, Editable("notifications", "flag")] = True
    # Noticing that the router is gone can take a minute, and must fit in well before a takeover.
    takeover_after: float = Field(default=300.0, ge=90, le=86_400)
    heartbeat_url: Annotated[SecretStr | None, Editable("notifications", "url")] = None
    time_zone: Annotated[str | None, Editable("general", "zone")] = None
    sleep_idle_minutes: Annotated[float | None, Editable("general")] = Field(
        default=None, gt=0, allow_inf_nan=False
    )
    wake_commands: SecretStr | None = None
    machine_watts: Annotated[float, Editable("general")] = Field(
        default=40.0, gt=0, allow_inf_nan=False
    )
    check_images: Annotated[bool, Editable("general", "flag")] = False
    app_store: Annotated[str | None, Editable("general", "source")] = None

    # These two lists are stored as one secret with a line per entry, so that they are redacted.
    @field_validator("notify_urls", mode="before")
    @classmethod
    def _url_lines(cls, value: object) -> object:
        return values.as_url_lines(value)

    @field_validator("wake_commands", mode="before")
    @classmethod
    def _command_lines(cls, value: object) -> object:
        return values.as_command_lines(value)

    @field_validator("notify_language")
    @classmethod
    def _known_language(cls, value: str | None) -> str | None:
        code = value and re.split(r"[-_.]", value)[0].lower()
        if code is not None and code not in LANGUAGES:
            raise ValueError(f"must be one of {', '.join(LANGUAGES)}")
        return code

    @field_validator("heartbeat_url")
    @classmethod
    def _secret_url(cls, value: SecretStr | None) -> SecretStr | None:
        url = values.unquoted(value.get_secret_value()) if value else ""
        if url and not re.fullmatch(r"(?i)https?://[^\s/]\S*", url):
            raise ValueError("must be a URL that starts with https:// or http://")
        return SecretStr(url) if url else None

    @field_validator("time_zone")
    @classmethod
    def _optional_time_zone(cls, value: str | None) -> str | None:
        return value and choices.time_zone(value)

    @field_validator("app_store")
    @classmethod
    def _store_source(cls, value: str | None) -> str | None:
        if not value or value.lower() == "casaos":
            return value and "casaos"
        if not (re.fullmatch(r"https?://[^/@\s]+/\S+|/.*", value) and value.isprintable()):
            raise ValueError("must be casaos, a URL without a password, or an absolute path")
        return value

    @property
    def zone(self) -> ZoneInfo:
        """The site's time zone: `time_zone`, else this computer's, else UTC."""
        from tzlocal import get_localzone_name  # noqa: PLC0415 - few commands need it

        try:
            return ZoneInfo(self.time_zone or get_localzone_name() or "UTC")
        except LookupError, ValueError, OSError:
            return ZoneInfo("UTC")

    def wake_command(self, name: str) -> str | None:
        """The owner's command that switches this machine on, if any. It may contain secrets."""
        lines = self.wake_commands.get_secret_value().split("\n") if self.wake_commands else []
        entries = (line.partition("=") for line in lines)
        return {key.strip().lower(): command.strip() for key, _, command in entries}.get(name)
