"""Paths of Muster's files and URLs of its servers, derived from the settings."""

import socket
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from pydantic import SecretStr

from fleet.base.host.followed_addresses import present_url
from fleet.base.host.listening import http_url, is_loopback
from fleet.base.loose_names import as_saved


class Places:
    """The properties that `fleet.home.settings.Settings` derives from its fields."""

    if TYPE_CHECKING:
        home: Path
        todo_path: Path | None
        database_url: SecretStr | None
        api_host: str
        api_port: int
        public_url: str | None
        lan_addresses: tuple[str, ...]
        prefect_host: str
        prefect_port: int
        ssh_key_path: Path | None
        secrets_path: Path | None
        boot_url: str | None
        dnsmasq_log_path: Path | None
        nginx_log_path: Path | None
        agent: bool
        agent_host: str
        agent_port: int
        agent_public_url: str | None

    @cached_property
    def registry_url(self) -> str:
        """SQLAlchemy URL of the registry: `database_url`, or else a SQLite file in `home`."""
        if self.database_url is not None:
            return self.database_url.get_secret_value()
        return f"sqlite:///{self.home / 'registry.db'}"

    @cached_property
    def todo_file(self) -> Path:
        return self.todo_path or self.home / "TODO.md"

    @cached_property
    def ssh_key_file(self) -> Path:
        """The private key for Ansible and ssh. Its `.pub` is beside it."""
        return self.ssh_key_path or self.home / "keys" / "operator_ed25519"

    @cached_property
    def secrets_file(self) -> Path:
        """The user's YAML file with secret Ansible variables (mode 0600). It may not exist."""
        return self.secrets_path or as_saved(self.home / "secrets.yaml")

    @cached_property
    def inventory_dir(self) -> Path:
        return self.home / "inventory"

    @cached_property
    def known_hosts_dir(self) -> Path:
        return self.home / "known_hosts"

    @cached_property
    def locks_dir(self) -> Path:
        return self.home / "locks"

    @cached_property
    def logs_dir(self) -> Path:
        return self.home / "logs"

    @cached_property
    def assets_dir(self) -> Path:
        """The folder of boot asset versions, with the symlink `live` to the served version."""
        return self.home / "assets"

    @cached_property
    def installs_dir(self) -> Path:
        """The installers' logs, with a folder per machine."""
        return self.home / "installs"

    @cached_property
    def dnsmasq_log(self) -> Path:
        """dnsmasq's log of DHCP and TFTP."""
        return self.dnsmasq_log_path or self.logs_dir / "dnsmasq.log"

    @cached_property
    def nginx_log(self) -> Path:
        """nginx's access log."""
        return self.nginx_log_path or self.logs_dir / "nginx-access.log"

    @property
    def pxe_url(self) -> str:
        """Base URL of the PCs' boot routes, assets and mirror snapshot; no trailing slash."""
        return present_url(self.boot_url or self.api_url, self.lan_addresses).rstrip("/")

    @cached_property
    def agent_dir(self) -> Path:
        """The agent's state: database, index, snapshots, debug records."""
        return self.home / "agent"

    @cached_property
    def operator_key_file(self) -> Path:
        """The operator's key (mode 0600) that this host's agent sends to the API."""
        return self.home / "keys" / "agent_operator_key"

    @cached_property
    def chat_key_file(self) -> Path:
        """The key (mode 0600) that `./muster chat` on this host sends to the agent."""
        return self.home / "keys" / "agent_chat_key"

    @property
    def prefect_password_file(self) -> Path:
        """The password (mode 0600) that Prefect has unless `prefect_auth_string` is set."""
        return self.home / "keys" / "prefect_password"

    @cached_property
    def agent_url(self) -> str:
        """Base URL of the agent's page and API, without a trailing slash."""
        return http_url(self.agent_host, self.agent_port)

    @property
    def agent_page_url(self) -> str:
        """The URL at which people open the agent's page, without a trailing slash."""
        return present_url(self.agent_public_url or self.agent_url, self.lan_addresses).rstrip("/")

    @cached_property
    def own_api_url(self) -> str:
        """Base URL of the API for programs on this host, without a trailing slash."""
        return http_url(self.api_host, self.api_port)

    @property
    def api_url(self) -> str:
        """Base URL of the API for machines and people, without a trailing slash."""
        return present_url(self.public_url or self.own_api_url, self.lan_addresses).rstrip("/")

    @cached_property
    def prefect_url(self) -> str:
        """Base URL of Prefect's UI; its API is below `/api`."""
        return http_url(self.prefect_host, self.prefect_port)

    @property
    def shared_page_url(self) -> str | None:
        """The URL at which other computers can open the agent's page; None if they cannot."""
        url = self.agent_page_url
        host = urlsplit(url).hostname or ""
        if not self.agent or is_loopback(host):
            return None
        if host in {"0.0.0.0", "::"}:  # noqa: S104 - only compared
            own = urlsplit(self.public_url or "").hostname or socket.gethostname()
            return http_url(own, self.agent_port)
        return url

    def flow_run_url(self, flow_run_id: str) -> str:
        """The link to a run: on the agent's page, or without an agent in Prefect's UI."""
        if not self.agent:
            return self.prefect_run_url(flow_run_id)
        return f"{self.shared_page_url or self.agent_page_url}/#/runs/{flow_run_id}"

    def prefect_run_url(self, flow_run_id: str) -> str:
        return f"{self.prefect_url}/runs/flow-run/{flow_run_id}"
