"""Client for Muster's own API: machines, their provisionings and events."""

import json
from collections.abc import AsyncIterator, Iterator, Mapping, Sequence
from contextlib import asynccontextmanager, contextmanager, suppress
from contextvars import ContextVar
from dataclasses import dataclass
from datetime import datetime
from functools import partial
from typing import Any
from urllib.parse import quote

import httpx
from pydantic import BaseModel, ConfigDict, TypeAdapter, ValidationError

from clients.errors import NotFound, Refused, ServiceUnreachable, refusal
from clients.http import Async
from fleet.backups.overview import BackupContents, BackupOverview
from fleet.backups.repository import Repository
from fleet.backups.volume_backups import BackupFolder
from fleet.base.frozen import Frozen
from fleet.base.messages import either, localized
from fleet.base.names import near_names
from fleet.health.conditions import Mute, Status
from fleet.health.first_steps import Progress
from fleet.home.audit import REQUESTER_HEADER, AuditReport, Requester
from fleet.home.editable.views import Change, Difference, Edit, Proposal, Setting
from fleet.home.settings import Settings
from fleet.machines.cluster_label import LABEL, SERVER
from fleet.machines.hardware import Hardware
from fleet.machines.installation.disk_choice import InstallRequest, NewPc
from fleet.machines.limits import ALL, Limit
from fleet.machines.operations.changes import ChangePreview, ChangeReceipt, ChangeRequest
from fleet.machines.operations.results import AuditEntry
from fleet.machines.readings.disk_history import DiskHistory
from fleet.machines.readings.records import (
    TEST_SECONDS,
    Delivery,
    FleetRow,
    History,
    MachineHealth,
    NotificationSetup,
)
from fleet.machines.records import DiskSelector, Event, Grant, InstallStatus, Machine, Provisioning
from standalone.base.errors import MusterError

_TIMEOUT_SECONDS = 15.0
# The first stick may wait for the boot files.
_STICK_SECONDS = 900.0
# The API gives restic a minute.
_RESTIC_SECONDS = 70.0
# The guard may wait for machines that do not answer, and the first check of a notification URL
# loads all of Apprise. The API goes on with a change after its caller has given up.
_CHANGE_SECONDS = 120.0
# A machine has two minutes for its part.
_BUNDLE_SECONDS = 180.0

_MACHINES = TypeAdapter(tuple[Machine, ...])
_PROGRESS = TypeAdapter(Progress)
_PROVISIONINGS = TypeAdapter(tuple[Provisioning, ...])
_EVENTS = TypeAdapter(tuple[Event, ...])


class Inspection(Frozen):
    """The last inspection of a machine. Both fields are None before the first one."""

    at: datetime | None = None
    facts: Hardware | None = None


class Finding(Frozen):
    """One diagnostic finding. `severity` is "blocks", "warns" or "says"."""

    code: str
    severity: str
    what: str
    evidence: str = ""
    remedy: str = ""


class Diagnosis(Frozen):
    """The reasons why a PC did not boot, control node problems first."""

    machine: str
    findings: tuple[Finding, ...]


@dataclass(frozen=True)
class Download:
    """A response body as it arrives; `length` is its Content-Length."""

    chunks: AsyncIterator[bytes]
    length: str | None


class _Enrolment(BaseModel):
    command: str


class _Problem(BaseModel):
    model_config = ConfigDict(extra="ignore")

    detail: str
    remedy: str = ""


_MACHINE = TypeAdapter(Machine)
_NEW_PCS = TypeAdapter(tuple[NewPc, ...])
_ENROLMENT = TypeAdapter(_Enrolment)
_GRANT = TypeAdapter(Grant)
_INSPECTION = TypeAdapter(Inspection)
_BACKUPS = TypeAdapter(BackupOverview)
_BACKUP_FOLDER = TypeAdapter(BackupFolder)
_BACKUP_CONTENTS = TypeAdapter(BackupContents)
_KIT = TypeAdapter(Repository)
_DIAGNOSIS = TypeAdapter(Diagnosis)
_GRANTS = TypeAdapter(tuple[Grant, ...])
_INSTALL_STATUS = TypeAdapter(InstallStatus)
_FLEET_HEALTH = TypeAdapter(tuple[MachineHealth, ...])
_FLEET_ROWS = TypeAdapter(tuple[FleetRow, ...])
_DISKS = TypeAdapter(tuple[DiskHistory, ...])
_HISTORY = TypeAdapter(History)
_NOTIFICATIONS = TypeAdapter(NotificationSetup)
_DELIVERIES = TypeAdapter(tuple[Delivery, ...])
_STATUS = TypeAdapter(Status)
_MUTE = TypeAdapter(Mute)
_MUTES = TypeAdapter(tuple[Mute, ...])
_LIMIT = TypeAdapter(Limit)
_LIMITS = TypeAdapter(tuple[Limit, ...])
_SETTINGS = TypeAdapter(tuple[Setting, ...])
_PROPOSAL = TypeAdapter(Proposal)
_DIFFERENCES = TypeAdapter(tuple[Difference, ...])
_TITLES = TypeAdapter(tuple[str, ...])
_PREVIEW = TypeAdapter(ChangePreview)
_RECEIPT = TypeAdapter(ChangeReceipt)
_AUDIT = TypeAdapter(tuple[AuditEntry, ...])
_ANY = TypeAdapter[Any](Any)
_requester: ContextVar[Requester | None] = ContextVar("requester", default=None)


@contextmanager
def on_behalf_of(requester: Requester) -> Iterator[None]:
    """Tell the API who has asked for the requests of this block."""
    token = _requester.set(requester)
    try:
        yield
    finally:
        _requester.reset(token)


class MusterApi(Async):
    """An async client that authenticates with the key in `settings.operator_key_file`.

    Every method raises ServiceUnreachable (no response, or 5xx) or Refused, with the API's own
    message.
    """

    name = "The API"

    def __init__(self, settings: Settings) -> None:
        self._key_file = settings.operator_key_file
        # The local address; machines may use another one.
        super().__init__(settings.own_api_url, timeout=_TIMEOUT_SECONDS, auth=self._signed)

    async def healthy(self) -> bool:
        """Whether the API is running."""
        return await self._missing("/healthz") is None

    async def ready(self) -> str | None:
        """None if the API is ready, else the reason why it is not."""
        return await self._missing("/readyz")

    async def machines(self) -> tuple[Machine, ...]:
        """All machines that are not retired, by name."""
        return await self._get(_MACHINES, "/api/v1/machines")

    async def cluster_contacts(self) -> tuple[Machine, ...]:
        """The cluster's servers; if it has none left, its other members."""
        labelled = partial(self._get, _MACHINES, "/api/v1/machines")
        return await labelled(label=f"{LABEL}={SERVER}") or await labelled(label=LABEL)

    async def machine(self, name: str) -> Machine:
        """The machine with this name or id. Raises NotFound, with similar names."""
        known = await self.machines()
        return chosen_machine(name, known)

    async def progress(self) -> Progress:
        """How far the fleet has been set up."""
        return await self._get(_PROGRESS, "/api/v1/first-steps")

    async def timeline(self, machine: str) -> tuple[Event, ...]:
        """The events of a machine (name or id), oldest first."""
        return await self._get(_EVENTS, f"{_of(machine)}/timeline")

    async def provisionings(
        self, *, machine: str | None = None, limit: int = 20
    ) -> tuple[Provisioning, ...]:
        """List recent provisionings, newest first, for one machine (name or id) or for all."""
        about = {"machine": machine} if machine else {}
        return await self._get(_PROVISIONINGS, "/api/v1/jobs", limit=limit, **about)

    async def inspection(self, machine_id: str) -> Inspection:
        """Return the result of the machine's last hardware inspection."""
        return await self._get(_INSPECTION, f"{_of(machine_id)}/inspection")

    async def diagnosis(self, machine: str) -> Diagnosis:
        """Why a PC (name, id or MAC) did not boot or is not ready."""
        return await self._get(_DIAGNOSIS, f"{_of(machine)}/diagnosis")

    async def support_bundle(self, machine: str | None) -> str:
        """The text of `muster doctor --bundle`."""
        params = {"machine": machine} if machine else {}
        steps = self.fetch("GET", "/api/v1/support-bundle", params=params, timeout=_BUNDLE_SECONDS)
        return (await self.run_steps(steps)).text

    async def screen(self, machine: str) -> bytes:
        """A screenshot of the machine (name or id) as PNG."""
        found = await self.machine(machine)
        return (await self.run_steps(self.fetch("GET", f"{_of(found.id)}/screen"))).content

    async def approve_install(
        self,
        machine_id: str,
        disk: DiskSelector,
        *,
        name: str | None = None,
        disks_seen: str | None = None,
    ) -> Machine:
        """Let the machine's next network boot wipe the disk and install Debian on it."""
        body: dict[str, Any] = {"disk": disk.model_dump(mode="json"), "wipe": True}
        body |= {"name": name} if name else {}
        body |= {"disks_seen": disks_seen} if disks_seen else {}
        return await self._post(_MACHINE, f"{_of(machine_id)}/approve", body)

    async def new_pcs(self) -> tuple[NewPc, ...]:
        """The PCs on their way to their first `ready`, with the disks that can be chosen."""
        return await self._get(_NEW_PCS, "/api/v1/new-pcs")

    async def approve_installs(self, requests: Sequence[InstallRequest]) -> tuple[Machine, ...]:
        """Approve the installation of all of these new PCs, or of none."""
        body = {"pcs": [each.model_dump(mode="json") for each in requests], "wipe": True}
        return await self._post(_MACHINES, "/api/v1/new-pcs/approve", body)

    async def approve_inspection(self, machine_id: str) -> Grant:
        """Let the machine's next network boot report its hardware."""
        return await self._post(_GRANT, f"{_of(machine_id)}/inspect")

    async def add(self, name: str) -> Machine:
        """Add a machine in the careful mode, without returning its enrolment token."""
        await self._post(_ANY, "/api/v1/machines", {"name": name})
        return await self.machine(name)

    async def enrolment_command(self, machine_id: str) -> str:
        """Create a token, and return the command that enrols the machine."""
        return (await self._post(_ENROLMENT, f"{_of(machine_id)}/token")).command

    @asynccontextmanager
    async def stick(self) -> AsyncIterator[Download]:
        """Stream the image of the USB stick."""
        plain = {"Accept-Encoding": "identity"}
        try:
            async with self.http.stream(
                "GET", "/api/v1/stick", headers=plain, timeout=_STICK_SECONDS
            ) as answer:
                if answer.is_error:
                    await answer.aread()
                    error = self.failure(answer)
                    error.detail = error.detail.rpartition("/api/v1/stick: ")[2]
                    raise error
                yield Download(answer.aiter_raw(), answer.headers.get("Content-Length"))
        except httpx.TransportError as error:
            raise ServiceUnreachable(
                f"{self.name} did not deliver the stick: {type(error).__name__}.",
                remedy="It may still be starting. Otherwise check its log and `./muster up`.",
            ) from error

    async def rename(self, machine_id: str, name: str) -> Machine:
        """Rename a machine that is not a member of the cluster."""
        return await self._post(_MACHINE, f"{_of(machine_id)}/rename", {"name": name})

    async def retire(self, machine_id: str) -> Machine:
        """Retire a machine. This revokes its tokens and frees its name."""
        return await self._post(_MACHINE, f"{_of(machine_id)}/retire")

    async def install_status(self, machine: str) -> InstallStatus:
        """The status of the machine's newest boot grant, and what to do next."""
        return await self._get(_INSTALL_STATUS, f"{_of(machine)}/install")

    async def grants(self, machine: str, *, limit: int = 1) -> tuple[Grant, ...]:
        """List the machine's boot grants, newest first."""
        return await self._get(_GRANTS, f"{_of(machine)}/grants", limit=limit)

    async def install_log(self, machine: str) -> str:
        """The last lines of the newest installation's log."""
        return (await self.run_steps(self.fetch("GET", f"{_of(machine)}/install/log"))).text

    async def fleet_health(self, sparklines: bool = True) -> tuple[MachineHealth, ...]:
        """Health and energy of all machines that are not retired, by name."""
        return await self._get(_FLEET_HEALTH, "/api/v1/health", sparklines=sparklines)

    async def fleet_rows(self) -> tuple[FleetRow, ...]:
        """The status and main readings of all machines that are not retired, by name."""
        return await self._get(_FLEET_ROWS, "/api/v1/health/rows")

    async def health_history(self, machine: str, hours: int = 24) -> History:
        """The machine's readings over the last 1 to 720 hours."""
        return await self._get(_HISTORY, f"{_of(machine)}/history", hours=hours)

    async def disk_history(self, machine: str) -> tuple[DiskHistory, ...]:
        """The machine's disks with their SMART history."""
        return await self._get(_DISKS, f"{_of(machine)}/disks")

    async def status(self, language: str = "en") -> Status:
        """What needs the owner, without the list of machines."""
        return await self._get(_STATUS, "/api/v1/status", language=language, machines=0)

    async def backups(self, *, again: bool = False) -> BackupOverview:
        """The state of the backups. With `again`, the API reads the repository now."""
        return await self._get(_BACKUPS, "/api/v1/backups", again=again)

    async def backup_contents(self, backup: str) -> BackupContents:
        """What one backup of the home holds."""
        path = f"/api/v1/backups/{quote(backup, safe='')}"
        return await self.run_steps(
            self.ask(_BACKUP_CONTENTS, "GET", path, timeout=_RESTIC_SECONDS)
        )

    async def backup_files(
        self,
        backup: str,
        path: str,
        search: str = "",
        *,
        recursive: bool = False,
        older: bool = False,
    ) -> BackupFolder:
        """A folder of a volume's backup, or the file at the path."""
        url = f"/api/v1/backups/{quote(backup, safe='')}/files"
        query = {"path": path, "search": search, "recursive": recursive, "older": older}
        return await self.run_steps(
            self.ask(_BACKUP_FOLDER, "GET", url, params=query, timeout=_RESTIC_SECONDS)
        )

    async def recovery_kit(self, by: str, to: str = "") -> Repository:
        """The recovery kit, which is a secret. The API records a download `to` another device."""
        return await self._post(_KIT, "/api/v1/backups/recovery-kit", {"by": by, "to": to})

    async def kit_kept(self, by: str) -> BackupOverview:
        """Note that the owner has put the recovery kit on another device."""
        return await self._post(_BACKUPS, "/api/v1/backups/kit-kept", {"by": by})

    async def mutes(self) -> tuple[Mute, ...]:
        """The mutes that are in force."""
        return await self._get(_MUTES, "/api/v1/mutes")

    async def mute(self, target: str, until: str, by: str) -> Mute:
        """Mute a machine, a kind or a condition until a time, or for a duration such as 2h."""
        return await self._post(
            _MUTE, "/api/v1/mutes", {"target": target, "until": until, "by": by}
        )

    async def unmute(self, target: str) -> None:
        """End a mute, if there is one."""
        await self.run_steps(self.fetch("DELETE", "/api/v1/mutes", params={"target": target}))

    async def dismiss(self, ids: Sequence[str] | None, by: str) -> tuple[str, ...]:
        """Dismiss these failed requests, or all; returns their titles."""
        return await self._post(_TITLES, "/api/v1/dismissals", {"ids": ids, "by": by})

    async def limits(self) -> tuple[Limit, ...]:
        """The owner's limits."""
        return await self._get(_LIMITS, "/api/v1/limits")

    async def set_limit(self, reading: str, value: float, target: str, by: str) -> Limit:
        """Set the limit of a reading for a machine, a group or "all"."""
        body = {"reading": reading, "value": value, "target": target, "by": by}
        return await self._post(_LIMIT, "/api/v1/limits", body)

    async def remove_limit(self, reading: str, target: str = ALL) -> Limit:
        """Remove a limit, and return it."""
        params = {"reading": reading, "target": target}
        return await self.run_steps(self.ask(_LIMIT, "DELETE", "/api/v1/limits", params=params))

    async def notifications(self) -> NotificationSetup:
        """The services that get notifications."""
        return await self._get(_NOTIFICATIONS, "/api/v1/notifications")

    async def test_notifications(self, number: int | None = None) -> tuple[Delivery, ...]:
        """Send a test message to each notification URL, or to the one with this number."""
        only = "" if number is None else f"?number={number}"
        path, timeout = f"/api/v1/notifications/test{only}", TEST_SECONDS + _TIMEOUT_SECONDS
        return await self.run_steps(self.ask(_DELIVERIES, "POST", path, timeout=timeout))

    async def settings(self) -> tuple[Setting, ...]:
        """The editable settings, with their secrets masked."""
        return await self._get(_SETTINGS, "/api/v1/settings")

    async def propose_settings(self, edits: Sequence[Edit]) -> Proposal:
        """Check edits, and have the API hold their secrets in a draft."""
        body = [each.model_dump() for each in edits]
        return await self._post(_PROPOSAL, "/api/v1/settings/proposals", body)

    async def preview_settings(self, change: Change) -> tuple[Difference, ...]:
        """What a change of settings would do."""
        return await self._post(_DIFFERENCES, "/api/v1/settings/preview", change.model_dump())

    async def change_settings(self, change: Change) -> tuple[Difference, ...]:
        """Change settings, and return what has changed."""
        return await self._post(_DIFFERENCES, "/api/v1/settings", change.model_dump())

    async def notify(self, key: str, text: str) -> None:
        """Queue a text for all notification services. A repeated `key` is not sent again."""
        path = f"/api/v1/notifications/messages/{quote(key, safe='')}"
        await self.run_steps(self.fetch("PUT", path, json={"text": text}))

    async def approval_waiting(self, approval_id: str, title: str, seconds: float) -> None:
        """Report a pending approval that expires in `seconds`, to trigger a notification."""
        body = {"title": title, "seconds": max(0, seconds)}
        await self.run_steps(self.fetch("PUT", _approval(approval_id), json=body))

    async def approval_settled(self, approval_id: str) -> None:
        """Report that an approval is no longer pending."""
        await self.run_steps(self.fetch("DELETE", _approval(approval_id)))

    async def preview_change(self, tool: str, arguments: Mapping[str, Any]) -> ChangePreview:
        """Examine an operation of the catalogue."""
        asked = ChangeRequest(arguments=dict(arguments))
        return await self._change(_PREVIEW, f"{tool}/preview", asked)

    async def submit_change(self, tool: str, asked: ChangeRequest) -> ChangeReceipt:
        """Submit an operation of the catalogue; once for each `on_behalf_of`."""
        return await self._change(_RECEIPT, tool, asked)

    async def audit(self, **which: int | str | None) -> tuple[AuditEntry, ...]:
        """The audit log, newest first, by `limit`, `before` or `change`."""
        return await self._get(_AUDIT, "/api/v1/audit", **{k: v for k, v in which.items() if v})

    async def report_change(self, report: AuditReport) -> None:
        """Add a change to the audit log, or update its outcome."""
        await self.run_steps(self.fetch("POST", "/api/v1/audit", json=report.model_dump()))

    async def _change[T](self, into: TypeAdapter[T], path: str, asked: ChangeRequest) -> T:
        more = {"json": asked.model_dump(), "timeout": _CHANGE_SECONDS}
        return await self.run_steps(self.ask(into, "POST", f"/api/v1/changes/{path}", **more))

    async def _get[T](self, into: TypeAdapter[T], path: str, **params: Any) -> T:
        return await self.run_steps(self.ask(into, "GET", path, params=params))

    async def _post[T](self, into: TypeAdapter[T], path: str, body: Any = None) -> T:
        return await self.run_steps(
            self.ask(into, "POST", path, json=body, timeout=_CHANGE_SECONDS)
        )

    async def _missing(self, path: str) -> str | None:
        try:
            await self.run_steps(self.fetch("GET", path))
        except (ServiceUnreachable, Refused) as error:
            return error.detail
        return None

    def _signed(self, request: httpx.Request) -> httpx.Request:
        # Read the key for each request, so that a new one takes effect immediately.
        with suppress(OSError):
            if key := self._key_file.read_text(encoding="utf-8").strip():
                request.headers["Authorization"] = f"Bearer {key}"
        if requester := _requester.get():
            request.headers[REQUESTER_HEADER] = json.dumps(requester.model_dump())
        return request

    def failure(self, answer: httpx.Response) -> MusterError:
        try:
            problem = _Problem.model_validate_json(answer.content)
        except ValidationError:
            return super().failure(answer)
        if not answer.is_server_error:
            return refusal(answer.status_code)(problem.detail, remedy=problem.remedy)
        return ServiceUnreachable(
            f"The API answered {answer.status_code} to {answer.request.url.path}: {problem.detail}",
            remedy=problem.remedy or "Check the API's log.",
        )


def chosen_machine(name: str, known: Sequence[Machine]) -> Machine:
    """The machine with this name or id. Raises NotFound, with similar names. Pure."""
    wanted = name.strip().lower()
    for machine in known:
        if wanted in {machine.name, machine.id}:
            return machine
    names = [machine.name for machine in known]
    near = near_names(wanted, names)
    hint = "near" if near else "known" if names else "none"
    listed = either(near) or ", ".join(names[:20])
    raise localized(NotFound, "machine-unknown", name=repr(name[:80]), hint=hint, names=listed)


def _approval(approval_id: str) -> str:
    return f"/api/v1/notifications/approvals/{quote(approval_id, safe='')}"


def _of(machine: str) -> str:
    return f"/api/v1/machines/{quote(machine, safe='')}"
