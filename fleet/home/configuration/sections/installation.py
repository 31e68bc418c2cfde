"""Settings for the laboratory, and installations from the network."""

from datetime import timedelta
from pathlib import Path
from typing import Literal

from pydantic import BaseModel, Field, field_validator

from fleet.base import values, web_addresses
from fleet.home.configuration import choices
from fleet.home.configuration.sections.field_types import CommaSeparated, absolute


class InstallationSettings(BaseModel, defer_build=True):
    # the laboratory
    lab_subnet: str = "10.213.0.0/24"
    debian_mirror: str | None = None
    debian_security_mirror: str | None = None
    hashicorp_mirror: str = "https://apt.releases.hashicorp.com"
    lab_reservations: bool = True
    lab_accelerator: Literal["auto", "kvm", "tcg"] = "auto"
    test_metal: bool = False
    wait_scale: float = Field(default=1.0, gt=0, le=1)

    # installing machines from the network
    boot_url: str | None = None
    grant_life: int = Field(default=3600, ge=60)
    install_stale_after: float = Field(default=900.0, gt=0)
    installer_log_port: int = Field(default=5514, ge=1, le=65535)
    install_layout: Literal["plain", "lvm"] = "plain"
    install_label: Literal["msdos", "gpt"] = "msdos"
    install_kernel: Literal["linux-image-amd64", "linux-image-cloud-amd64"] = "linux-image-amd64"
    install_locale: str = "en_US.UTF-8"
    install_keymap: str = "us"
    install_timezone: str = "Etc/UTC"
    install_packages: CommaSeparated = ()
    install_serial_console: bool = False
    assets_keep: int = Field(default=2, ge=1)
    dnsmasq_log_path: Path | None = None
    nginx_log_path: Path | None = None

    _installation_words = field_validator("install_packages", mode="before")(values.as_words)
    _installation_locale = field_validator("install_locale")(choices.locale)
    _installation_keymap = field_validator("install_keymap")(choices.keymap)
    _installation_time_zone = field_validator("install_timezone")(choices.time_zone)
    _installation_packages = field_validator("install_packages")(choices.packages)
    _installation_urls = field_validator("debian_mirror", "debian_security_mirror")(
        web_addresses.url
    )
    _installation_paths = field_validator("dnsmasq_log_path", "nginx_log_path")(absolute)

    def scaled_wait(self, seconds: float) -> timedelta:
        """How long to watch whether a state lasts. Deadlines are never scaled."""
        return timedelta(seconds=seconds * self.wait_scale)
