"""Settings for Muster's folders, its API and Prefect."""

import re
from pathlib import Path

from pydantic import BaseModel, Field, SecretStr, field_validator

from fleet.base import values, web_addresses
from fleet.base.host import followed_addresses
from fleet.home.configuration.sections.field_types import CommaSeparated, absolute
from fleet.home.configuration.site import site_of
from standalone.base.product import OWN_SITE, state_folder


def _mdns_label(written: str) -> str:
    label = written.lower().removesuffix(".local")
    if not re.fullmatch(r"[a-z0-9]([a-z0-9-]{0,59}[a-z0-9])?", label):
        raise ValueError("must be one word of letters, digits and hyphens, such as muster")
    return label


class ServerSettings(BaseModel, defer_build=True):
    # where things are kept
    site: Path = OWN_SITE
    home: Path = Field(default_factory=state_folder)
    cache_dir: Path = Path.home() / ".cache" / "muster"
    todo_path: Path | None = None
    database_url: SecretStr | None = None

    # the API
    api_host: str = "127.0.0.1"
    api_port: int = Field(default=8100, ge=1, le=65535)
    api_namespace_binds: CommaSeparated = ()
    api_keys: CommaSeparated = ()
    public_url: str | None = None
    trusted_proxies: CommaSeparated = ()
    rate_limit: str = "120/minute"
    body_limit: int = Field(default=65_536, ge=1024)
    token_life: int = Field(default=7 * 86_400, ge=60)

    # serving the local network without a control node
    lan: bool = False
    lan_interface: str | None = None
    lan_https_port: int = Field(default=8143, ge=1, le=65535)
    lan_http_port: int = Field(default=8180, ge=1, le=65535)

    # Muster's own name and addresses
    lan_addresses: CommaSeparated = ()
    mdns: bool = True
    mdns_name: str = "muster"

    # handing jobs to Prefect
    outbox_rate: float = Field(default=5.0, gt=0)
    reconcile_every: float = Field(default=20.0, gt=0)
    lost_run_grace: float = Field(default=30.0, gt=0)

    # Prefect
    prefect_host: str = "127.0.0.1"
    prefect_port: int = Field(default=4200, ge=1, le=65535)
    prefect_auth_string: SecretStr | None = None
    prefect_database_url: SecretStr | None = None
    work_pool: str = "provisioning"
    max_runs: int = Field(default=4, ge=1)
    run_life: int = Field(default=365 * 86_400, ge=86_400)

    _server_words = field_validator(
        "api_namespace_binds", "api_keys", "trusted_proxies", "lan_addresses", mode="before"
    )(values.as_words)
    _server_addresses = field_validator("lan_addresses")(followed_addresses.checked)
    _server_label = field_validator("mdns_name")(_mdns_label)
    _server_digests = field_validator("api_keys")(values.digests)
    _server_hosts = field_validator("api_host", "prefect_host")(web_addresses.host)
    _server_urls = field_validator("public_url")(web_addresses.url)
    _server_paths = field_validator("site", "home", "cache_dir", "todo_path")(absolute)
    _own_site = field_validator("site")(site_of)
