"""The doctor's data: observations of a PC's boot, and findings. All frozen."""

import re
from datetime import datetime, timedelta
from enum import StrEnum

from fleet.base.frozen import Frozen
from fleet.machines.records import Event, Grant, Machine

# iPXE's `busid`: 01 for PCI, then vendor and device.
_CARD = re.compile(r"[?&]card=01" + 4 * r"(?::|%3A)([0-9a-f]{2})" + r"(?:&|$)", re.IGNORECASE)
_PATIENCE = timedelta(seconds=20)


class Severity(StrEnum):
    """`blocks`: the PC cannot boot. `warns`: it might not boot. `says`: informational."""

    BLOCKS = "blocks"
    WARNS = "warns"
    SAYS = "says"


class Lease(Frozen):
    """One DHCP transaction from dnsmasq's log. `messages` are DISCOVER, OFFER, … in order.

    `arch` comes from the PXE vendor class and `user_class` identifies iPXE. `bootfile` is what
    dnsmasq offered, `refusal` its reason for a NAK.
    """

    xid: str
    mac: str
    at: datetime
    messages: tuple[str, ...]
    address: str | None = None
    arch: int | None = None
    vendor_class: str = ""
    user_class: str = ""
    bootfile: str = ""
    refusal: str = ""

    @property
    def is_ipxe(self) -> bool:
        return "ipxe" in self.user_class.lower()

    @property
    def netboots(self) -> bool:
        """Whether firmware or iPXE sent the request, not an operating system."""
        return self.is_ipxe or self.vendor_class.startswith(("PXEClient", "HTTPClient"))

    @property
    def by_proxy(self) -> bool:
        """Whether dnsmasq offered only the boot file, and another server assigns the address."""
        return "PROXY" in self.messages

    @property
    def taken(self) -> bool:
        """Whether the PC got an address; assumed in proxy mode, where dnsmasq cannot see it."""
        return "ACK" in self.messages or self.by_proxy


class Transfer(Frozen):
    """A TFTP transfer; `outcome` is sent, missing, failed or aborted."""

    at: datetime
    address: str
    file: str
    outcome: str


class Request(Frozen):
    """An HTTP request from the web server's access log."""

    at: datetime
    address: str
    method: str
    path: str
    status: int

    @property
    def route(self) -> str:
        """Method and path. The query is left out, since a PC can put any text there."""
        return f"{self.method} {self.path.partition('?')[0]}"


class Host(Frozen):
    """The state of this host.

    `dhcp_servers` are the addresses of other DHCP servers, None if nobody searched for them.
    `is_proxy` says that dnsmasq lets one of those servers assign addresses. `upstream_problem` is
    why the Debian mirror is not usable, `certificate_problem` why machines reject the API's
    certificate. `log_problems` name unreadable logs, so that rules do not draw conclusions from
    their silence. `serves_pcs` is false if network boot is not set up here; the checks that only
    concern network boot are then skipped. `firmware` are the packages of firmware for network cards
    in the boot files.
    """

    serves_pcs: bool = True
    api_ready: bool = True
    asset_problems: tuple[str, ...] = ()
    dhcp_servers: tuple[str, ...] | None = None
    is_proxy: bool = False
    upstream_problem: str | None = None
    certificate_problem: str | None = None
    log_problems: tuple[str, ...] = ()
    firmware: tuple[str, ...] = ()


class Case(Frozen):
    """Everything known about one PC. Observations are sorted by time, oldest first."""

    now: datetime
    mac: str | None
    machine: Machine | None = None
    grant: Grant | None = None
    stale: str | None = None
    leases: tuple[Lease, ...] = ()
    transfers: tuple[Transfer, ...] = ()
    requests: tuple[Request, ...] = ()
    events: tuple[Event, ...] = ()
    host: Host = Host()

    @property
    def who(self) -> str:
        """The PC's name, or its MAC address if it is not registered."""
        return self.machine.name if self.machine else (self.mac or "the PC")

    @property
    def boots(self) -> list[Lease]:
        """The DHCP transactions started by the PC's firmware or by iPXE."""
        return [lease for lease in self.leases if lease.netboots]

    @property
    def last(self) -> Lease | None:
        """The latest DHCP transaction in `boots`. The rules consider only this boot attempt."""
        return self.boots[-1] if self.boots else None

    @property
    def tried_requests(self) -> list[Request]:
        """The HTTP requests of the latest boot attempt."""
        return [request for request in self.requests if self._in_try(request.at)]

    @property
    def boot_requests(self) -> list[Request]:
        """The boot script and seed requests of the latest boot attempt."""
        return [request for request in self.tried_requests if request.path.startswith("/boot/")]

    @property
    def card(self) -> str | None:
        """The network card that booted, as PCI's `vendor:device`, if iPXE reported it."""
        asked = [found for r in reversed(self.requests) if (found := _CARD.search(r.path))]
        return f"{asked[0][1]}{asked[0][2]}:{asked[0][3]}{asked[0][4]}".lower() if asked else None

    @property
    def tried_transfers(self) -> list[Transfer]:
        """The TFTP transfers of the latest boot attempt."""
        return [transfer for transfer in self.transfers if self._in_try(transfer.at)]

    @property
    def progress(self) -> str:
        """The last event of the timeline, as a sentence."""
        last = self.events[-1] if self.events else None
        return f"Last: {last.message} ({last.at:%F %T}Z)." if last else ""

    def event(self, kind: str) -> str | None:
        """The message of the newest event of this kind in the latest boot attempt."""
        found = [e for e in self.events if e.kind == kind and self._in_try(e.at)]
        return found[-1].message if found else None

    def is_recent(self, at: datetime, patience: timedelta = _PATIENCE) -> bool:
        """Whether `at` is so recent that the next step may still follow."""
        return self.now - at < patience

    def _in_try(self, at: datetime) -> bool:
        return self.last is None or at >= self.last.at


class Finding(Frozen):
    """One fault or explanation. `code` is stable, for scripts; `remedy` is what to do next."""

    code: str
    severity: Severity
    what: str
    evidence: str = ""
    remedy: str = ""


def blocks(code: str, what: str, evidence: str, remedy: str) -> Finding:
    """A finding that prevents the PC from booting."""
    return Finding(code=code, severity=Severity.BLOCKS, what=what, evidence=evidence, remedy=remedy)


def warns(code: str, what: str, evidence: str, remedy: str) -> Finding:
    """A finding that may prevent the PC from booting."""
    return Finding(code=code, severity=Severity.WARNS, what=what, evidence=evidence, remedy=remedy)
