"""Settings for the agent, its language models and its voice."""

from pathlib import Path
from typing import Annotated, Literal

from pydantic import AliasChoices, BaseModel, Field, SecretStr, field_validator

from fleet.base import values, web_addresses
from fleet.home.configuration.editable_store import Editable
from fleet.home.configuration.sections.field_types import CommaSeparated, absolute


class AgentSettings(BaseModel, defer_build=True):
    # the agent
    agent: bool = True
    agent_host: str = "127.0.0.1"
    agent_port: int = Field(default=8000, ge=1, le=65535)
    agent_tls_port: int = Field(default=8443, ge=1, le=65535)
    agent_https_only: bool = False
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
    restore_socket: Path = Path("/etc/muster/restore.sock")
    embedder: Literal["auto", "onnx", "sentence-transformers", "off"] = "auto"
    embedder_model: str | None = None

    # experts: OpenAI-compatible servers of language models
    experts: CommaSeparated = ()
    local_expert: bool = True
    local_expert_model: str = "auto"
    bootstrap_model: bool = True
    local_expert_port: int = Field(default=0, ge=0, le=65535)
    local_expert_idle_timeout: int | None = Field(default=None, ge=0)
    answer_wait: Annotated[float, Editable("general")] = Field(default=60.0, ge=1, le=600)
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

    _agent_words = field_validator("agent_keys", "agent_origins", "tts_voices", mode="before")(
        values.as_words
    )
    _agent_digests = field_validator("agent_keys")(values.digests)
    _agent_hosts = field_validator("agent_host")(web_addresses.host)
    _agent_urls = field_validator("agent_public_url", "stt_url", "tts_url")(web_addresses.url)
    _agent_origins = field_validator("agent_origins")(web_addresses.origins)
    _agent_paths = field_validator(
        "agent_policy", "sandbox_socket", "restore_socket", "models_folder"
    )(absolute)

    @field_validator("experts", mode="before")
    @classmethod
    def _split_entries(cls, value: object) -> object:
        return values.as_entries(value)
