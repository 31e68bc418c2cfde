"""Settings for backups."""

import re
from typing import Annotated

from pydantic import BaseModel, Field, SecretStr, field_validator

from fleet.base import values
from fleet.home.configuration.editable_store import Editable
from fleet.home.configuration.sections.field_types import CommaSeparated

_BACKUP_INTERVALS = ("24", "12", "6", "4", "2", "1")


class BackupSettings(BaseModel, defer_build=True):
    backup_repository: Annotated[SecretStr | None, Editable("backup", "repository")] = None
    backup_password: SecretStr | None = None
    backup_time: Annotated[str | None, Editable("backup", "time")] = None
    backup_interval_hours: Annotated[int, Editable("backup", "choice", _BACKUP_INTERVALS)] = 1
    backup_adaptive: Annotated[bool, Editable("backup", "flag")] = True
    backup_frequent: Annotated[bool, Editable("backup", "flag")] = True
    backup_keep_daily: Annotated[int, Editable("backup")] = Field(default=14, ge=1, le=1000)
    backup_keep_weekly: Annotated[int, Editable("backup")] = Field(default=8, ge=0, le=1000)
    backup_keep_monthly: Annotated[int, Editable("backup")] = Field(default=12, ge=0, le=1000)
    backup_skipped_volumes: Annotated[CommaSeparated, Editable("backup", "volumes")] = ()
    backup_reminder: Annotated[bool, Editable("backup", "flag")] = True

    _backup_words = field_validator("backup_skipped_volumes", mode="before")(values.as_words)

    @field_validator("backup_repository")
    @classmethod
    def _absolute_repository(cls, value: SecretStr | None) -> SecretStr | None:
        return value and SecretStr(values.restic_address(value.get_secret_value()))

    @field_validator("backup_time")
    @classmethod
    def _time_of_day(cls, value: str | None) -> str | None:
        if value is not None and not re.fullmatch(r"([01]?[0-9]|2[0-3]):[0-5][0-9]", value):
            raise ValueError("must be a time of day, such as 03:30")
        return value and value.zfill(5)

    @field_validator("backup_interval_hours")
    @classmethod
    def _even_interval(cls, value: int) -> int:
        if str(value) not in _BACKUP_INTERVALS:
            raise ValueError(f"must be one of {', '.join(_BACKUP_INTERVALS)}")
        return value

    @field_validator("backup_skipped_volumes")
    @classmethod
    def _volume_ids(cls, value: tuple[str, ...]) -> tuple[str, ...]:
        if not all(re.fullmatch(r"[\w.-]+/[\w.-]+", each) for each in value):
            raise ValueError("must be a list of MACHINE/VOLUME")
        return tuple(sorted(set(value)))
