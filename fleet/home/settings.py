"""All settings of Muster as one typed value. Its fields are in
`fleet/home/configuration/sections/`.

The sources of a setting, highest priority first: a command's option, the environment
(`MUSTER_<NAME>`), `muster.toml` (in the site folder, or where `MUSTER_CONFIG` points), the other
files in the site folder, the default. docs/reference/settings.md describes every setting, and a
test checks that none is missing there.

For a setting marked `Editable`, the value in the home's `settings.json` takes the default's place.
It is looked up on every access, so it applies without a restart: read such a setting where you use
it, and keep no copy.
"""

import json
import os
from collections.abc import Mapping
from pathlib import Path
from typing import Any, get_args

from pydantic import (
    AliasChoices,
    BaseModel,
    Field,
    SecretStr,
    ValidationError,
    ValidationInfo,
    field_validator,
)
from pydantic_settings import (
    BaseSettings,
    InitSettingsSource,
    PydanticBaseSettingsSource,
    SettingsConfigDict,
)

from fleet.base import values
from fleet.home.configuration import editable_store, site
from fleet.home.configuration.editable_store import Editable
from fleet.home.configuration.files import config_file, read_config, refuse_unknown
from fleet.home.configuration.places import Places
from fleet.home.configuration.sections.agent import AgentSettings
from fleet.home.configuration.sections.backups import BackupSettings
from fleet.home.configuration.sections.health import HealthSettings
from fleet.home.configuration.sections.https import HttpsSettings
from fleet.home.configuration.sections.installation import InstallationSettings
from fleet.home.configuration.sections.machines import MachineSettings
from fleet.home.configuration.sections.servers import ServerSettings
from standalone.base.errors import SetupFailed

# Passes the sources of the overrides to child processes, which get them all as variables.
_SOURCES = "MUSTER_MARK_SOURCES"


# pydantic lists the fields of the last base first.
class Settings(
    Places,
    BaseSettings,
    HttpsSettings,
    AgentSettings,
    InstallationSettings,
    BackupSettings,
    HealthSettings,
    MachineSettings,
    ServerSettings,
):
    """All settings. Times are in seconds, sizes in bytes, paths absolute once loaded."""

    model_config = SettingsConfigDict(
        env_prefix="MUSTER_",
        extra="ignore",
        frozen=True,
        defer_build=False,  # only the sections, which are never used alone
        populate_by_name=True,
        hide_input_in_errors=True,
    )

    # starting and stopping
    start_timeout: float = Field(default=120.0, gt=0)
    ready_timeout: float = Field(default=900.0, gt=0)
    verbose: bool = False

    @field_validator("*", mode="before")
    @classmethod
    def _clean(cls, value: object, info: ValidationInfo) -> object:
        """Remove quotes and blanks around text. Empty text unsets an optional setting."""
        field = cls.model_fields[info.field_name or ""]
        if not isinstance(value, str) or isinstance(field.default, tuple):
            return value
        if value.strip() and SecretStr in get_args(field.annotation):
            return value
        text = values.unquoted(value)
        if text or field.default is None:
            return text or None
        raise ValueError("must not be empty")

    @classmethod
    def settings_customise_sources(
        cls,
        settings_cls: type[BaseSettings],
        init_settings: PydanticBaseSettingsSource,
        env_settings: PydanticBaseSettingsSource,
        dotenv_settings: PydanticBaseSettingsSource,
        file_secret_settings: PydanticBaseSettingsSource,
    ) -> tuple[PydanticBaseSettingsSource, ...]:
        del dotenv_settings, file_secret_settings
        named = init_settings().get("site") or os.environ.get("MUSTER_SITE")
        config = config_file(site.find_site(named) / "muster.toml")
        found = read_config(config)
        refuse_unknown(found, _names(settings_cls), config)
        usual = site.defaults(site.find_site(named or found.get("site")))
        # `Settings(**other.model_dump())` names every default, which must not become an override.
        given = {
            name: value
            for name, value in init_settings().items()
            if name not in EDITABLE or value is None or value != cls.model_fields[name].default
        }
        # A source inspects every field, even if it is empty.
        if given != init_settings():
            init_settings = InitSettingsSource(settings_cls, given)
        stored = [InitSettingsSource(settings_cls, each) for each in (found, usual) if each]
        return init_settings, env_settings, *stored

    def is_overridden(self, name: str) -> bool:
        """Whether a variable or a file sets this editable setting, so no stored value applies."""
        return name in self.model_fields_set and vars(self)[name] not in (None, ())

    def override_of(self, name: str) -> str | None:
        """The variable, or the path of the file, that overrides this editable setting."""
        if not self.is_overridden(name):
            return None
        if inherited := json.loads(os.environ.get(_SOURCES) or "{}").get(name):
            return inherited
        if (variable := f"MUSTER_{name.upper()}") in map(str.upper, os.environ):
            return variable
        config = config_file(self.site / "muster.toml")
        return variable if str(config) == os.devnull else str(config)

    def to_environment(self) -> dict[str, str]:
        """The settings as environment variables for a child process, which then reads no
        muster.toml and so has exactly the same settings. It reads the stored ones itself.
        """
        sources = {name: source for name in EDITABLE if (source := self.override_of(name))}
        names = (
            name for name in type(self).model_fields if name in sources or name not in EDITABLE
        )
        values = {name: getattr(self, name) for name in names}
        variables = {
            f"MUSTER_{name.upper()}": _as_text(value)
            for name, value in values.items()
            if value is not None
        }
        return variables | {"MUSTER_CONFIG": os.devnull, _SOURCES: json.dumps(sources)}


EDITABLE = {
    name: mark
    for name, field in Settings.model_fields.items()
    for mark in field.metadata
    if isinstance(mark, Editable)
}
# `offline` is not on the page. Only its migration stores it.
_STORED = {*EDITABLE, "offline"}


def validated(given: Mapping[str, Any]) -> dict[str, Any]:
    """These values as their settings take them; reads no source. Raises ValidationError."""
    checked = Settings.__new__(Settings)
    BaseModel.__init__(checked, **given)
    return {name: vars(checked)[name] for name in given}


def _stored_values(home: Path) -> dict[str, Any]:
    """The valid values in the home's store. Names from a newer Muster are ignored."""
    try:
        return validated({k: v for k, v in editable_store.read(home).items() if k in _STORED})
    except ValidationError as error:
        first = error.errors(include_url=False, include_input=False)[0]
    raise editable_store.damaged(home, f"{first['loc'][0]} {values.problem(first)}")


_stored = editable_store.Cache(_stored_values)


def _live(name: str) -> property:
    def value(settings: Settings) -> Any:
        own = vars(settings)[name]
        return own if settings.is_overridden(name) else _stored.values(settings.home).get(name, own)

    return property(value)  # pyrefly: ignore[bad-return]


for _name in _STORED:
    setattr(Settings, _name, _live(_name))


def _names(settings: type[BaseSettings]) -> dict[str, str]:
    """Map every accepted name, including aliases, to its setting."""
    names = {name: name for name in settings.model_fields}
    for name, field in settings.model_fields.items():
        if isinstance(field.validation_alias, AliasChoices):
            names |= {str(other): name for other in field.validation_alias.choices}
    return names


def _as_text(value: Any) -> str:
    if isinstance(value, SecretStr):
        return value.get_secret_value()
    if isinstance(value, tuple):
        return values.as_text(value)
    return str(value)


def load_settings(*, strict: bool = True, **overrides: Any) -> Settings:
    """Read the settings. Call this once, at the start of a program. Overrides of None are ignored.

    Raises SetupFailed for an invalid value, an unknown setting, or a file that cannot be read.
    Unless `strict`, a damaged `settings.json` in the home is ignored.
    """
    given = {name: value for name, value in overrides.items() if value is not None}
    try:
        settings = Settings(**given)
        _stored.values(settings.home, strict=strict)
        return settings
    except ValidationError as error:
        problems = [
            f"{_as_written(str(each['loc'][0]), given)} {values.problem(each)}"
            for each in error.errors(include_url=False, include_input=False)
        ]
    raise SetupFailed(
        " ".join(dict.fromkeys(problems)),
        remedy="docs/reference/settings.md describes every setting.",
    )


def _as_written(name: str, given: Mapping[str, Any]) -> str:
    """The setting's name as the user wrote it: an option, a variable, or a line in muster.toml."""
    names = _names(Settings)
    setting = names.get(name, name)
    if setting in given:
        return f"--{setting.replace('_', '-')}"
    variables = {variable.upper() for variable in os.environ}
    others = [other.upper() for other, meant in names.items() if meant == setting != other]
    for variable in (f"MUSTER_{setting.upper()}", *others):
        if variable in variables:
            return variable
    folder = site.find_site(given.get("site") or os.environ.get("MUSTER_SITE"))
    return f"{setting} in {config_file(folder / 'muster.toml')}"
