"""Settings for configuring machines."""

import re
from pathlib import Path

from pydantic import BaseModel, Field, field_validator

from fleet.base import values
from fleet.home.configuration.sections.field_types import CommaSeparated, absolute
from standalone.base.product import PRODUCT


class MachineSettings(BaseModel, defer_build=True):
    playbook: Path = PRODUCT / "playbook.yaml"
    stalled_after: float = Field(default=600.0, gt=0)
    step_timeout: float | None = Field(default=None, gt=0)
    run_timeout: float = Field(default=3600.0, gt=0)
    lock_timeout: float = Field(default=1800.0, gt=0)
    connect_timeout: int = Field(default=10, ge=1)
    transient_retries: int = Field(default=3, ge=0)
    transient_retry_delay: float = Field(default=10.0, ge=0)
    ssh_user: str = "root"
    ssh_key_path: Path | None = None
    ssh_proxies: CommaSeparated = ()
    secrets_path: Path | None = None

    _machine_paths = field_validator("playbook", "ssh_key_path", "secrets_path")(absolute)

    @field_validator("ssh_proxies", mode="before")
    @classmethod
    def _split_proxies(cls, value: object) -> object:
        return values.as_proxies(value)

    @field_validator("ssh_user")
    @classmethod
    def _one_user(cls, value: str) -> str:
        if not re.fullmatch(r"[A-Za-z0-9_]([A-Za-z0-9_.@\\-]*[A-Za-z0-9_$-])?", value):
            raise ValueError("must be the name of one user, such as root")
        return value
