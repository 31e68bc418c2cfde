"""Settings for a public certificate of the page."""

import re

from pydantic import BaseModel, SecretStr, field_validator

from fleet.base import values, web_addresses
from fleet.home.configuration.sections.field_types import CommaSeparated

_DOMAIN = re.compile(r"([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\.)+[a-z][a-z0-9-]{1,62}")


class HttpsSettings(BaseModel, defer_build=True):
    domain: str | None = None
    dns_provider: str | None = None
    dns_token: SecretStr | None = None
    acme_email: str | None = None
    acme_server: str | None = None
    lego_options: CommaSeparated = ()

    _https_words = field_validator("lego_options", mode="before")(values.as_words)
    _https_urls = field_validator("acme_server")(web_addresses.url)

    @field_validator("domain")
    @classmethod
    def _public_name(cls, value: str | None) -> str | None:
        name = value and value.lower().removesuffix(".")
        if name is not None and (not _DOMAIN.fullmatch(name) or name.endswith(".local")):
            raise ValueError("must be a public DNS name in ASCII, such as muster.example.org")
        return name
