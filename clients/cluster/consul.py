"""Client for Consul, based on py-consul: its leader, tokens, health checks, and services with
blocking queries.

Each call opens and closes its own connection, so the client needs no `close`.
"""

import json
import uuid
import warnings
from collections.abc import AsyncIterator, Collection, Mapping, Sequence
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from typing import Annotated, Any, Self
from urllib.parse import urlsplit

from pydantic import (
    AliasPath,
    BaseModel,
    BeforeValidator,
    ConfigDict,
    Field,
    SecretStr,
    TypeAdapter,
)

from clients.errors import Refused, ServiceUnreachable
from fleet.home.settings import Settings
from standalone.base.errors import SetupFailed

_TIMEOUT_SECONDS = 10.0
_WAIT_SECONDS = 30
_SNAPSHOT_SECONDS = 120.0
_LONGEST_REASON = 200
_IS_ALIVE = "serfHealth"
_SERVERS, _PEER = "/v1/operator/raft/configuration", "/v1/operator/raft/peer"
_MEMBERS, _SERF_ALIVE = "/v1/agent/members", 1


@dataclass(frozen=True)
class Token:
    """A member's ACL token. `node_identity` is `NODE:DATACENTER`, which it may update."""

    member: str
    secret: str = field(repr=False)
    policy: str
    node_identity: str = ""

    @property
    def accessor(self) -> str:
        """The token's public id, derived from its secret."""
        return str(uuid.uuid5(uuid.UUID(self.secret), self.member))


class _Answer(BaseModel):
    model_config = ConfigDict(frozen=True, extra="ignore", populate_by_name=True)


class HealthCheck(_Answer):
    """A check of a node or of a service on it. `status` is passing, warning or critical."""

    node: str = Field(validation_alias="Node")
    id: str = Field(default="", validation_alias="CheckID")
    name: str = Field(validation_alias="Name")
    service: str = Field(default="", validation_alias="ServiceName")
    service_id: str = Field(default="", validation_alias="ServiceID")
    status: str = Field(validation_alias="Status")
    output: str = Field(default="", validation_alias="Output")

    @property
    def is_alive(self) -> bool:
        """Whether it says that its node is alive in the gossip pool."""
        return (self.id, self.status) == (_IS_ALIVE, "passing")


class Service(_Answer):
    """One instance of a service. If `address` is empty, use `node_address`."""

    id: str = Field(validation_alias=AliasPath("Service", "ID"))
    address: str = Field(default="", validation_alias=AliasPath("Service", "Address"))
    node: str = Field(default="", validation_alias=AliasPath("Node", "Node"))
    node_address: str = Field(default="", validation_alias=AliasPath("Node", "Address"))
    port: int = Field(validation_alias=AliasPath("Service", "Port"))
    # Consul sends null instead of an empty list.
    tags: Annotated[tuple[str, ...], BeforeValidator(lambda tags: tags or ())] = Field(
        default=(), validation_alias=AliasPath("Service", "Tags")
    )
    meta: Annotated[Mapping[str, str], BeforeValidator(lambda meta: meta or {})] = Field(
        default={}, validation_alias=AliasPath("Service", "Meta")
    )


class Node(_Answer):
    """A Consul node with its metadata."""

    name: str = Field(validation_alias="Node")
    meta: Annotated[Mapping[str, str], BeforeValidator(lambda meta: meta or {})] = Field(
        default={}, validation_alias="Meta"
    )


_NODES = TypeAdapter(tuple[Node, ...])
_CHECKS = TypeAdapter(tuple[HealthCheck, ...])
_SERVICES = TypeAdapter(tuple[Service, ...])


class Consul:
    """One Consul agent. Every method raises ServiceUnreachable or Refused.

    The constructor raises SetupFailed if `settings.consul_url` is not a URL.
    """

    def __init__(self, settings: Settings, *, machine: str = "") -> None:
        url = settings.consul_url or ""
        self._scheme, self._host, self._port = _parts(url)
        self._where = f"on {machine}" if machine else f"at {url}"
        self._token = settings.consul_token

    @classmethod
    def on_port(cls, settings: Settings, machine: str, port: int, token: str) -> Self:
        """The agent at the local end of a tunnel."""
        address = {"consul_url": f"http://127.0.0.1:{port}", "consul_token": SecretStr(token)}
        return cls(settings.model_copy(update=address), machine=machine)

    async def leader(self) -> str:
        """Return the leader's `host:port`, or an empty string if there is no leader."""
        async with self._connected(_TIMEOUT_SECONDS) as consul:
            return str(await consul.status.leader())

    async def accepts_token(self) -> bool:
        """Whether this client's token can read ACLs, as a management token can."""
        try:
            async with self._connected(_TIMEOUT_SECONDS) as consul:
                await consul.acl.policy.list()
        except Refused:
            return False
        return True

    async def ensure_policies(self, policies: Mapping[str, Mapping[str, Any]]) -> None:
        """Create these ACL policies, given as rules by name, or update their rules."""
        async with self._connected(_TIMEOUT_SECONDS) as consul:
            known = {policy["Name"]: policy["ID"] for policy in await consul.acl.policy.list()}
            for name, rules in policies.items():
                if name not in known:
                    await consul.acl.policy.create(name, rules=rules)
                elif (await consul.acl.policy.read(known[name]))["Rules"] != json.dumps(rules):
                    await consul.acl.policy.update(known[name], name, rules=rules)

    async def ensure_tokens(self, tokens: Sequence[Token]) -> list[Token]:
        """Create the missing ACL tokens, and return them."""
        async with self._connected(_TIMEOUT_SECONDS) as consul:
            known = {token["AccessorID"] for token in await consul.acl.token.list()}
            missing = [token for token in tokens if token.accessor not in known]
            for token in missing:
                await consul.acl.token.create(
                    accessor_id=token.accessor,
                    secret_id=token.secret,
                    node_identities=[token.node_identity] if token.node_identity else None,
                    policies_name=[token.policy],
                    description=token.member,
                )
        return missing

    async def remove_member(self, name: str, tokens: Sequence[Token]) -> None:
        """Revoke a member's ACL tokens and remove the member from Consul."""
        async with self._connected(_TIMEOUT_SECONDS) as consul:
            known = {token["AccessorID"] for token in await consul.acl.token.list()}
            for accessor in known & {token.accessor for token in tokens}:
                await consul.acl.token.delete(accessor)
            # It has forgotten who was away for three days, and refuses to forget them again.
            if name in {member["Name"] for member in await consul.agent.members()}:
                await consul.agent.force_leave(name, prune=True)

    async def read(self, key: str) -> str:
        """A key's value; empty if there is no such key."""
        async with self._connected(_TIMEOUT_SECONDS) as consul:
            _, found = await consul.kv.get(key)
        return (found["Value"] or b"").decode(errors="replace") if found else ""

    async def write(self, key: str, value: str) -> None:
        """Write a key to the KV store, which requires a leader."""
        async with self._connected(_TIMEOUT_SECONDS) as consul:
            await consul.kv.put(key, value)

    async def delete(self, key: str) -> None:
        """Delete a key, if it exists."""
        async with self._connected(_TIMEOUT_SECONDS) as consul:
            await consul.kv.delete(key)

    async def register(self, service: str, tag: str) -> None:
        """Register a service without a check on this agent."""
        async with self._connected(_TIMEOUT_SECONDS) as consul:
            await consul.agent.service.register(service, tags=[tag])

    async def deregister(self, service: str) -> None:
        """Remove a service from this agent."""
        async with self._connected(_TIMEOUT_SECONDS) as consul:
            await consul.agent.service.deregister(service)

    async def deregister_node(self, name: str) -> None:
        """Remove a node and its services from the catalog, until its agent registers them again."""
        from consul.callback import CB  # noqa: PLC0415

        async with self._connected(_TIMEOUT_SECONDS) as consul:
            # py-consul's own method adds a field that Consul rejects.
            token, body = consul.prepare_headers(), json.dumps({"Node": name})
            await consul.http.put(CB.boolean(), "/v1/catalog/deregister", headers=token, data=body)

    async def snapshot(self) -> bytes:
        """A snapshot of the servers' Raft state."""
        async with self._connected(_SNAPSHOT_SECONDS) as consul:
            return bytes(await consul.snapshot.save())

    async def restore(self, snapshot: bytes) -> None:
        """Restore a snapshot made by the same version of Consul."""
        async with self._connected(_SNAPSHOT_SECONDS) as consul:
            await consul.snapshot.restore(snapshot)

    async def nodes(self) -> tuple[Node, ...]:
        """All nodes in the catalog."""
        async with self._connected(_TIMEOUT_SECONDS) as consul:
            return _NODES.validate_python((await consul.catalog.nodes())[1])

    async def has_nomad(self) -> bool:
        """Whether any member reports running Nomad. Raises ServiceUnreachable until a member has
        published its metadata, which needs its ACL token.
        """
        said = {node.meta["nomad"] for node in await self.nodes() if "nomad" in node.meta}
        if not said:
            raise ServiceUnreachable("The cluster's members have not published their metadata yet.")
        return "yes" in said

    async def voters(self) -> set[str]:
        """Return the names of the Raft voters."""
        return set(await self.peers())

    async def peers(self) -> dict[str, bool]:
        """Whether each Raft voter leads, by name."""
        found = (await self._get(_SERVERS))["Servers"]
        return {each["Node"]: each["Leader"] for each in found if each["Voter"]}

    async def remove_peers(self, names: Collection[str]) -> None:
        """Remove these servers from Raft, the leader last."""
        from consul.callback import CB  # noqa: PLC0415

        found = [each for each in (await self._get(_SERVERS))["Servers"] if each["Node"] in names]
        async with self._connected(_TIMEOUT_SECONDS) as consul:
            for each in sorted(found, key=lambda each: each["Leader"]):
                token, peer = consul.prepare_headers(), [("id", each["ID"])]
                await consul.http.delete(CB.boolean(), _PEER, params=peer, headers=token)

    async def heard(self) -> set[str]:
        """Like `alive`, but this agent's own view, which needs no leader."""
        return {x["Name"] for x in await self._get(_MEMBERS) or () if x["Status"] == _SERF_ALIVE}

    async def _get(self, path: str) -> Any:
        """For the requests whose methods in py-consul forget the token."""
        from consul.callback import CB  # noqa: PLC0415

        async with self._connected(_TIMEOUT_SECONDS) as consul:
            return await consul.http.get(CB.json(), path, headers=consul.prepare_headers())

    async def alive(self) -> set[str]:
        """The names of the members that are alive in the gossip pool."""
        return {check.node for check in await self.checks() if check.is_alive}

    async def checks(self) -> tuple[HealthCheck, ...]:
        """All checks of all nodes."""
        async with self._connected(_TIMEOUT_SECONDS) as consul:
            return _CHECKS.validate_python((await consul.health.state("any"))[1])

    async def passing(
        self, service: str, *, since: str | None = None
    ) -> tuple[tuple[Service, ...], str | None]:
        """Return a service's healthy instances, and the index to pass as the next `since`.

        With `since`, this blocks until something changes, for at most half a minute.
        """
        async with self._connected(_TIMEOUT_SECONDS + _WAIT_SECONDS) as consul:
            index, found = await consul.health.service(
                service, passing=True, index=since, wait=f"{_WAIT_SECONDS}s"
            )
            # If the index went backwards, Consul has lost its state: start again without an index.
            was_reset = since is not None and int(index) < int(since)
            return _SERVICES.validate_python(found), None if was_reset else index

    @asynccontextmanager
    async def _connected(self, seconds: float) -> AsyncIterator[Any]:
        # Imported here because it takes seconds on an old PC, and most clusters have no Consul.
        from aiohttp import ClientError  # noqa: PLC0415
        from consul import ACLDisabled, ACLPermissionDenied, ConsulException, aio  # noqa: PLC0415

        with warnings.catch_warnings():
            # py-consul passes `verify_ssl` and `ssl_context` to aiohttp, which are deprecated.
            warnings.simplefilter("ignore", DeprecationWarning)
            client = aio.Consul(
                host=self._host,
                port=self._port,
                scheme=self._scheme,
                verify=self._scheme == "https",
                connections_timeout=seconds,
            )
        # Set here, because the constructor prefers CONSUL_HTTP_TOKEN from the environment.
        client.token = self._token.get_secret_value() if self._token else None
        try:
            yield client
        except (ACLDisabled, ACLPermissionDenied) as error:
            raise Refused(
                f"Consul {self._where} refused the request: {error}",
                remedy="Check MUSTER_CONSUL_TOKEN.",
            ) from error
        except (ClientError, OSError) as error:
            raise ServiceUnreachable(
                f"Consul is unreachable {self._where}: {type(error).__name__}."
            ) from error
        except (ConsulException, ValueError) as error:
            raise ServiceUnreachable(
                f"The server {self._where} is not a working Consul: {str(error)[:_LONGEST_REASON]}"
            ) from error
        finally:
            await client.close()


def _parts(url: str) -> tuple[str, str, int]:
    """Split the URL into scheme, host and port."""
    try:
        parts = urlsplit(url)
        if parts.scheme in {"http", "https"} and parts.hostname:
            return parts.scheme, parts.hostname, parts.port or (8500, 443)[parts.scheme == "https"]
    except ValueError:  # an invalid port or IPv6 address
        pass
    raise SetupFailed(
        f"MUSTER_CONSUL_URL {url!r} is not a URL.", remedy="Use the form http://127.0.0.1:8500."
    )
