"""Client for Nomad, based on python-nomad: leader, nodes, snapshots and ACL bootstrap.

python-nomad is not asynchronous, so these methods are not either.
"""

import re
import time
from collections.abc import Callable, Collection, Iterator
from contextlib import contextmanager
from http import HTTPStatus
from typing import Annotated, Any

from pydantic import BaseModel, BeforeValidator, ConfigDict, Field, TypeAdapter

from clients.cluster.nomad_responses import ALIVE, warnings_of
from clients.errors import Conflict, ServiceUnreachable, refusal
from standalone.base.errors import InvalidRequest
from standalone.base.polling import attempts
from standalone.base.remote_text import sanitize

_TIMEOUT_SECONDS = 10
_SNAPSHOT_SECONDS = 120
_BAD_REQUEST, _SERVER_ERROR = 400, 500
_LONGEST_REASON = 1000
_REGION = "global"
_DRAIN_SPARE_SECONDS = 60
# How each of Nomad's three errors about a stale index begins.
_CHANGED = "Enforcing job modify index"
_OUTAGE = re.compile(
    r"leader|No servers|Not ready to serve|\bEOF\b|failed to get conn|connection (refused|reset)"
    r"|broken pipe|i/o (timeout|deadline)|timed out|session shutdown|stream closed|raft|keyring",
    re.IGNORECASE,
)
_TOOLS = 'after eval "$(muster env)"'
_REMEDIES = (
    ("No path to region", f'Remove `region` from the job: the cluster\'s region is "{_REGION}".'),
    ("nonexistent namespace", f"Remove `namespace`, or run `nomad namespace apply NAME` {_TOOLS}."),
    ("node pool", "Remove `node_pool` from the job: all machines are in the default pool."),
    ("Vault", "Muster sets up no Vault. Use Nomad's variables: `nomadVar`."),
    ("Enterprise|multiregion", "Remove that block: it needs Nomad Enterprise."),
    ("", "Correct the job file, or the request."),
)


class Node(BaseModel):
    """A machine that runs jobs. `status` is initializing, ready, disconnected or down."""

    model_config = ConfigDict(frozen=True, extra="ignore", populate_by_name=True)

    id: str = Field(validation_alias="ID")
    name: str = Field(validation_alias="Name")
    status: str = Field(validation_alias="Status")
    eligibility: str = Field(default="eligible", validation_alias="SchedulingEligibility")
    is_drained: bool = Field(default=False, validation_alias="Drain")
    """Whether a drain of this node is in progress."""
    volumes: Annotated[frozenset[str], BeforeValidator(lambda found: set(found or ()))] = Field(
        default=frozenset(), validation_alias="HostVolumes"
    )


_NODES = TypeAdapter(tuple[Node, ...])


class Nomad:
    """Client for one Nomad agent. Every method raises ServiceUnreachable or Refused."""

    def __init__(self, url: str, token: str | None = None, *, machine: str) -> None:
        # Imported here, because most commands need no cluster.
        import nomad  # noqa: PLC0415
        import requests  # noqa: PLC0415

        session = requests.Session()
        # Proxies from the environment would see the token.
        session.trust_env = False
        self._machine = machine
        self.api = nomad.Nomad(address=url, token=token, timeout=_TIMEOUT_SECONDS, session=session)

    def leader(self) -> str:
        """Return the leader's address, or an empty string if there is no leader."""
        with self.errors():
            return str(self.api.status.leader.get_leader())

    def nodes(self) -> tuple[Node, ...]:
        """All client nodes, including those that are down."""
        with self.errors():
            return _NODES.validate_python(self.api.nodes.get_nodes())

    def voters(self) -> set[str]:
        """Return the names of the Raft voters."""
        return set(self.peers())

    def peers(self) -> dict[str, bool]:
        """Whether each Raft voter leads, by name."""
        with self.errors():
            found = self.api.operator.get_configuration()["Servers"]
        return {x["Node"].removesuffix(f".{_REGION}"): x["Leader"] for x in found if x["Voter"]}

    def remove_peers(self, names: Collection[str]) -> None:
        """Remove these servers from Raft, the leader last."""
        with self.errors():
            found = self.api.operator.get_configuration()["Servers"]
            for each in sorted(found, key=lambda each: each["Leader"]):
                if each["Node"].removesuffix(f".{_REGION}") in names:
                    peer = {"id": each["ID"]}
                    self.api.operator.request("raft", "peer", method="delete", params=peer)

    def drain(
        self, name: str, seconds: float, report: Callable[[str], object] | None = None
    ) -> None:
        """Drain a machine and wait; jobs still on it after `seconds` are stopped.

        Raises Conflict if somebody cancels the drain.
        """
        deadline, reported = time.monotonic() + seconds, list[str]()

        def begin(node: Node) -> None:
            left = max(1.0, deadline - time.monotonic())
            spec = {"Deadline": int(left * 1e9), "IgnoreSystemJobs": False}
            self.api.node.drain_node_with_spec(node.id, spec)

        self._on_nodes(name, begin)
        while nodes := [node for node in self.nodes() if node.name == name and node.is_drained]:
            if time.monotonic() > deadline + _DRAIN_SPARE_SECONDS:
                raise ServiceUnreachable(f"The drain of {name} has not finished.")
            for node in nodes:
                with self.errors():
                    jobs = self._movable_jobs(node)
                    # Nomad misses the end of what was already stopping when the drain began.
                    if not jobs:
                        begin(node)
                if report and jobs and jobs != reported:
                    reported, left = jobs, max(0, deadline - time.monotonic())
                    report(f"Waiting up to {left:.0f} s for {', '.join(jobs)} to leave {name}.")
            time.sleep(1)
        if any(node.name == name and node.eligibility == "eligible" for node in self.nodes()):
            raise Conflict(f"The drain of {name} was cancelled, so it may still run jobs.")

    def _movable_jobs(self, node: Node) -> list[str]:
        return sorted(
            {
                each["JobID"]
                for each in self.api.node.get_allocations(node.id)
                if each["ClientStatus"] in ALIVE and each["Job"]["Type"] != "system"
            }
        )

    def undrain(self, name: str) -> None:
        """Make a machine eligible for jobs again."""
        self._on_nodes(
            name, lambda node: self.api.node.drain_node_with_spec(node.id, {}, mark_eligible=True)
        )

    def forget(self, name: str) -> None:
        """Purge a departed machine from Nomad's nodes and, if it was a server, from the servers."""
        with self.errors():
            self.api.agent.force_leave(f"{name}.{_REGION}")
        self._on_nodes(name, lambda node: self.api.node.purge_node(node.id))

    def _on_nodes(self, name: str, work: Callable[[Node], object]) -> None:
        """Apply an action to every Nomad node of this name; a reinstalled machine has two."""
        for node in self.nodes():
            if node.name == name:
                with self.errors():
                    work(node)

    def running_allocations(self) -> dict[str, str]:
        """The node's id of each allocation that its client has reported as running."""
        with self.errors():
            found = self.api.allocations.get_allocations(namespace="*")
        return {each["ID"]: each["NodeID"] for each in found if each["ClientStatus"] == "running"}

    def purge_node(self, node_id: str) -> None:
        """Forget a node until its client registers again."""
        with self.errors():
            self.api.node.purge_node(node_id)

    def mark_lost(self, allocations: Collection[str], seconds: float) -> None:
        """Purge the nodes of these allocations until they have ended, for `seconds` at most.

        A heartbeat can register a node again before the scheduler has seen its loss. Its client
        would then revive the allocations, beside their replacements.
        """
        for _ in attempts(seconds, pause=0.1):
            with self.errors():
                found = self.api.allocations.get_allocations(namespace="*")
            live = (each for each in found if each["ClientStatus"] in {"pending", "running"})
            if not (nodes := {each["NodeID"] for each in live if each["ID"] in allocations}):
                return
            for node in nodes.intersection(each.id for each in self.nodes()):
                self.purge_node(node)

    def snapshot(self) -> bytes:
        """Take a Raft snapshot. Before Nomad 1.9 it lacks the keys that decrypt variables."""
        with self.errors():
            answer = self.api.operator.request("snapshot", method="get", timeout=_SNAPSHOT_SECONDS)
            return bytes(answer.content)

    def restore(self, snapshot: bytes) -> None:
        """Restore the servers' state from a snapshot."""
        with self.errors():
            self.api.operator.request(
                "snapshot", method="put", data=snapshot, timeout=_SNAPSHOT_SECONDS
            )

    def bootstrap(self, secret: str) -> None:
        """Bootstrap ACLs with `secret` as the management token. Idempotent.

        Raises Refused if bootstrap used another token.
        """
        with self.errors():
            if self.accepts_token():
                return
            self.api.acl.request("bootstrap", method="post", json={"BootstrapSecret": secret})

    def accepts_token(self) -> bool:
        """Whether this client's token is valid."""
        from nomad.api import exceptions  # noqa: PLC0415

        with self.errors():
            try:
                self.api.acl.get_self_token()
            # Up to Nomad 1.6 an unknown token is "not found".
            except (
                exceptions.URLNotAuthorizedNomadException,
                exceptions.URLNotFoundNomadException,
            ):
                return False
        return True

    def sign_in_secret(self) -> str:
        """A one-time token that signs a browser in to Nomad's UI, valid for ten minutes."""
        with self.errors():
            answer = self.api.acl.request("token", "onetime", method="post").json()
            return str(answer["OneTimeToken"]["OneTimeSecretID"])

    @staticmethod
    def rejection(reason: str) -> InvalidRequest:
        """The error for a job that Nomad does not accept, with Nomad's own reason."""
        remedy = next(text for pattern, text in _REMEDIES if re.search(pattern, reason, re.I))
        return InvalidRequest(f"Nomad rejects the job: {reason}", remedy=remedy)

    @contextmanager
    def errors(self, *, is_change: bool = False) -> Iterator[None]:
        """Translate python-nomad's exceptions into Muster's client errors.

        Nomad answers 500 also to a job that it will never accept: with `is_change`, that raises
        InvalidRequest.
        """
        from nomad.api.exceptions import BaseNomadException  # noqa: PLC0415

        try:
            yield
        except BaseNomadException as error:
            answer: Any = error.nomad_resp
            status = getattr(answer, "status_code", None)
            text = answer.text.removeprefix("rpc error: ") if status else ""
            reason = sanitize("; ".join(warnings_of(text)), _LONGEST_REASON)
            if _CHANGED in reason:
                raise Conflict("Somebody else has changed the job meanwhile.") from error
            if is_change and status in {_BAD_REQUEST, _SERVER_ERROR} and not _OUTAGE.search(reason):
                raise self.rejection(reason) from error
            if status is None or status >= _SERVER_ERROR:
                what = f"answered {status}: {reason.rstrip('.')}" if status else "is unreachable"
                raise ServiceUnreachable(
                    f"Nomad on {self._machine} {what}.",
                    remedy="See `muster cluster status`, or on that machine: journalctl -u nomad",
                ) from error
            raise refusal(HTTPStatus(status))(
                f"Nomad on {self._machine} refused the request ({status}): {reason}"
            ) from error
        except ValueError as error:
            raise ServiceUnreachable(
                f"The server on {self._machine} did not send a valid Nomad response."
            ) from error
