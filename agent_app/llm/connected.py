"""The model servers that the owner connected on the page, with their keys: `agent/servers.json`."""

from collections.abc import Sequence
from pathlib import Path

from pydantic import Field, TypeAdapter

from agent_app.llm.experts import Expert
from fleet.base.frozen import Frozen
from fleet.home.settings import Settings
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import SetupFailed, StorageFailed

CONNECTED = "page"
"""The `source` of their experts."""


class Server(Frozen):
    """`model` and `context` are None where the server's own report applies.

    Only the owner's word makes it not `outside`: a local address may be a provider's proxy.
    """

    name: str
    base_url: str
    model: str | None = None
    context: int | None = Field(default=None, gt=0)
    vision: bool = False
    outside: bool = True
    chosen: bool = False
    key: str = Field(default="", repr=False)

    @property
    def expert(self) -> Expert:
        return Expert(source=CONNECTED, **self.model_dump(exclude={"key"}))


_SERVERS = TypeAdapter(list[Server])


def servers_file(settings: Settings) -> Path:
    return settings.agent_dir / "servers.json"


def read_servers(settings: Settings) -> list[Server]:
    """Raises SetupFailed if the file is damaged."""
    try:
        return _SERVERS.validate_json(servers_file(settings).read_bytes())
    except FileNotFoundError:
        return []
    except OSError, ValueError:  # its text may quote a key
        raise SetupFailed(
            f"{servers_file(settings)} cannot be read.",
            remedy="Correct it, or delete it and connect the model servers again.",
        ) from None


def write_servers(settings: Settings, servers: Sequence[Server]) -> None:
    """Raises StorageFailed."""
    try:
        atomic_write(servers_file(settings), _SERVERS.dump_json([*servers], indent=2), 0o600)
    except OSError as error:
        raise StorageFailed(f"{servers_file(settings)} was not saved: {error.strerror}.") from None
