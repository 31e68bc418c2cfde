"""All settings of Muster as one typed value.

The sources of a setting, highest priority first: a command's option, the environment
(`MUSTER_<NAME>`), `muster.toml` (in the site folder, or where `MUSTER_CONFIG` points), the other
files in the site folder, the default. docs/settings.md describes every setting, and a test checks
that none is missing there.

For a setting marked `Editable`, the value in the home's `settings.json` takes the default's place.
It is looked up on every access, so it applies without a restart: read such a setting where you use
it, and keep no copy.
"""

import json
import os
import re
from collections.abc import Mapping
from pathlib import Path
from typing import Annotated, Any, Literal, get_args
from zoneinfo import ZoneInfo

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
    NoDecode,
    PydanticBaseSettingsSource,
    SettingsConfigDict,
)

from fleet.configuration import choices, site, values, web_addresses
from fleet.configuration.files import config_file, read_config, refuse_unknown
from fleet.configuration.places import Places
from fleet.configuration.product import PRODUCT as CHECKOUT
from fleet.configuration.product import state_folder
from fleet.editable import store
from fleet.editable.store import Editable
from fleet.errors import SetupFailed
from fleet.messages import LANGUAGES

CommaSeparated = Annotated[tuple[str, ...], NoDecode]
# Passes the sources of the overrides to child processes, which get them all as variables.
_SOURCES = "MUSTER_MARK_SOURCES"
_BACKUP_INTERVALS = ("24", "12", "6", "4", "2", "1")


class Settings(Places, BaseSettings):
    """All settings. Times are in seconds, sizes in bytes, paths absolute once loaded."""

    model_config = SettingsConfigDict(
        env_prefix="MUSTER_",
        extra="ignore",
        frozen=True,
        populate_by_name=True,
        hide_input_in_errors=True,
    )

    # where things are kept
    site: Path = CHECKOUT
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

    # configuring machines
    playbook: Path = CHECKOUT / "playbook.yaml"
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

    # health, notifications and power
    health_every: float = Field(default=10.0, ge=0, le=3600)
    offline_after: Annotated[float, Editable("limits")] = Field(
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
    heartbeat_url: Annotated[SecretStr | None, Editable("notifications", "url")] = None
    time_zone: Annotated[str | None, Editable("general", "zone")] = None
    sleep_idle_minutes: Annotated[float | None, Editable("general")] = Field(
        default=None, gt=0, allow_inf_nan=False
    )
    wake_commands: SecretStr | None = None
    machine_watts: Annotated[float, Editable("general")] = Field(
        default=40.0, gt=0, allow_inf_nan=False
    )

    # backups
    backup_repository: Annotated[SecretStr | None, Editable("backup", "repository")] = None
    backup_password: SecretStr | None = None
    backup_time: Annotated[str | None, Editable("backup", "time")] = None
    backup_interval_hours: Annotated[int, Editable("backup", "choice", _BACKUP_INTERVALS)] = 24
    backup_keep_daily: Annotated[int, Editable("backup")] = Field(default=14, ge=1, le=1000)
    backup_keep_weekly: Annotated[int, Editable("backup")] = Field(default=8, ge=0, le=1000)
    backup_keep_monthly: Annotated[int, Editable("backup")] = Field(default=12, ge=0, le=1000)
    backup_skipped_volumes: Annotated[CommaSeparated, Editable("backup", "volumes")] = ()
    backup_reminder: Annotated[bool, Editable("backup", "flag")] = True

    # the laboratory
    lab_subnet: str = "10.213.0.0/24"
    debian_mirror: str | None = None
    debian_security_mirror: str | None = None
    hashicorp_mirror: str = "https://apt.releases.hashicorp.com"
    lab_reservations: bool = True
    lab_accelerator: Literal["auto", "kvm", "tcg"] = "auto"
    test_metal: bool = False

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

    # the agent
    agent: bool = True
    agent_host: str = "127.0.0.1"
    agent_port: int = Field(default=8000, ge=1, le=65535)
    agent_tls_port: int = Field(default=8443, ge=1, le=65535)
    agent_keys: CommaSeparated = Field(
        default=(), validation_alias=AliasChoices("muster_agent_keys", "piecat_api_keys")
    )
    agent_public_url: str | None = None
    agent_open_on_loopback: bool = False
    agent_origins: CommaSeparated = ()
    agent_policy: Path | None = None
    agent_debug: bool = False
    sign_in_life: int = Field(default=30 * 86_400, ge=60)
    approval_life: float = Field(default=900.0, gt=0)
    tool_timeout: float = Field(default=60.0, gt=0)
    tool_output_limit: int = Field(default=16_384, ge=256)
    sandbox_socket: Path | None = None
    embedder: Literal["auto", "onnx", "sentence-transformers", "off"] = "auto"
    embedder_model: str | None = None

    # experts: OpenAI-compatible servers of language models
    experts: CommaSeparated = ()
    local_expert: bool = True
    local_expert_model: str = "auto"
    bootstrap_model: bool = True
    local_expert_port: int = Field(default=0, ge=0, le=65535)
    local_expert_idle_timeout: int | None = Field(default=None, ge=0)
    first_token_timeout: float = Field(default=20.0, gt=0)
    token_timeout: float = Field(default=10.0, gt=0)
    answer_tokens: int = Field(default=1024, ge=16)
    consul_url: str | None = None
    consul_token: SecretStr | None = None
    nomad_url: str | None = None
    nomad_token: SecretStr | None = None
    expert_service: str = "expert"
    expert_tags: str = ".*"

    # voice
    voice: bool = True
    stt_model: str = "base"
    stt_url: str | None = None
    stt_key: SecretStr | None = None
    tts_voices: CommaSeparated = ()
    tts_url: str | None = None
    tts_model: str = "tts-1"
    tts_key: SecretStr | None = None

    # downloads of models
    offline: bool | None = None
    models_folder: Path | None = None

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

    @field_validator(
        "api_namespace_binds",
        "api_keys",
        "trusted_proxies",
        "agent_keys",
        "agent_origins",
        "install_packages",
        "tts_voices",
        "backup_skipped_volumes",
        mode="before",
    )
    @classmethod
    def _split_words(cls, value: object) -> object:
        return values.as_words(value)

    @field_validator("experts", mode="before")
    @classmethod
    def _split_entries(cls, value: object) -> object:
        return values.as_entries(value)

    @field_validator("ssh_proxies", mode="before")
    @classmethod
    def _split_proxies(cls, value: object) -> object:
        return values.as_proxies(value)

    @field_validator("api_keys", "agent_keys")
    @classmethod
    def _digests_only(cls, value: tuple[str, ...]) -> tuple[str, ...]:
        return values.digests(value)

    # These two lists are stored as one secret with a line per entry, so that they are redacted.
    @field_validator("notify_urls", mode="before")
    @classmethod
    def _url_lines(cls, value: object) -> object:
        return values.as_url_lines(value)

    @field_validator("wake_commands", mode="before")
    @classmethod
    def _command_lines(cls, value: object) -> object:
        return values.as_command_lines(value)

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

    @field_validator("ssh_user")
    @classmethod
    def _one_user(cls, value: str) -> str:
        if not re.fullmatch(r"[A-Za-z0-9_]([A-Za-z0-9_.@\\-]*[A-Za-z0-9_$-])?", value):
            raise ValueError("must be the name of one user, such as root")
        return value

    _known_locale = field_validator("install_locale")(choices.locale)
    _known_keymap = field_validator("install_keymap")(choices.keymap)
    _known_time_zone = field_validator("install_timezone")(choices.time_zone)
    _package_names = field_validator("install_packages")(choices.packages)
    _bare_hosts = field_validator("api_host", "prefect_host", "agent_host")(web_addresses.host)
    _whole_urls = field_validator("public_url", "agent_public_url")(web_addresses.url)
    _whole_mirrors = field_validator("debian_mirror", "debian_security_mirror")(web_addresses.url)
    _whole_speech_urls = field_validator("stt_url", "tts_url")(web_addresses.url)
    _bare_origins = field_validator("agent_origins")(web_addresses.origins)

    @field_validator(
        "site",
        "home",
        "cache_dir",
        "todo_path",
        "playbook",
        "ssh_key_path",
        "secrets_path",
        "agent_policy",
        "sandbox_socket",
        "models_folder",
        "dnsmasq_log_path",
        "nginx_log_path",
    )
    @classmethod
    def _absolute(cls, value: Path | None) -> Path | None:
        return None if value is None else Path(os.path.abspath(value.expanduser()))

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
        return (
            InitSettingsSource(settings_cls, given),
            env_settings,
            InitSettingsSource(settings_cls, found),
            InitSettingsSource(settings_cls, usual),
        )

    @property
    def zone(self) -> ZoneInfo:
        """The site's time zone: `time_zone`, else this computer's, else UTC."""
        from tzlocal import get_localzone_name  # noqa: PLC0415 - few commands need it

        try:
            return ZoneInfo(self.time_zone or get_localzone_name() or "UTC")
        except (LookupError, ValueError, OSError):
            return ZoneInfo("UTC")

    def wake_command(self, name: str) -> str | None:
        """The owner's command that switches this machine on, if any. It may contain secrets."""
        lines = self.wake_commands.get_secret_value().split("\n") if self.wake_commands else []
        entries = (line.partition("=") for line in lines)
        return {key.strip().lower(): command.strip() for key, _, command in entries}.get(name)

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


def validated(given: Mapping[str, Any]) -> dict[str, Any]:
    """These values as their settings take them; reads no source. Raises ValidationError."""
    checked = Settings.__new__(Settings)
    BaseModel.__init__(checked, **given)
    return {name: vars(checked)[name] for name in given}


def _stored_values(home: Path) -> dict[str, Any]:
    """The valid values in the home's store. Names from a newer Muster are ignored."""
    try:
        return validated({k: v for k, v in store.read(home).items() if k in EDITABLE})
    except ValidationError as error:
        first = error.errors(include_url=False, include_input=False)[0]
    raise store.damaged(home, f"{first['loc'][0]} {values.problem(first)}")


_stored = store.Cache(_stored_values)


def _live(name: str) -> property:
    def value(settings: Settings) -> Any:
        own = vars(settings)[name]
        return own if settings.is_overridden(name) else _stored.values(settings.home).get(name, own)

    return property(value)


for _name in EDITABLE:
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
        " ".join(dict.fromkeys(problems)), remedy="docs/settings.md describes every setting."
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
