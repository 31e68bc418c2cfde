"""Parse dnsmasq's log, written with `log-dhcp`, into DHCP transactions and TFTP transfers.

Lines have the form of dnsmasq 2.90 (src/rfc2131.c and src/tftp.c):

    Nov 24 21:05:01 dnsmasq-dhcp[77]: 3519634 vendor class: PXEClient:Arch:00007:UNDI:003001
    Nov 24 21:05:01 dnsmasq-dhcp[77]: 3519634 DHCPDISCOVER(br0) 52:54:00:12:34:56
    Nov 24 21:05:04 dnsmasq-tftp[77]: sent /srv/boot/snponly.efi to 10.20.0.34
"""

import re
from collections.abc import Iterable, Iterator
from datetime import datetime, timedelta

from netboot.doctor.observations import Lease, Transfer

_LINE = re.compile(r"(?P<stamp>\w{3} [ \d]\d \d\d:\d\d:\d\d) dnsmasq-(?P<part>dhcp|tftp)\S*: ")
# What dnsmasq serves, at its start, and what it answers.
_MODE = re.compile(
    r" dnsmasq-dhcp\S*: (?:DHCP, |\d+ )"
    r"(?:(?P<proxy>proxy on subnet|PXE\(\S+\) \S+ proxy)|IP range|DHCP(?:OFFER|ACK)\()"
)
_DHCP = re.compile(r"(?P<xid>\d+) (?P<rest>.+)")
_MESSAGE = re.compile(r"(?:DHCP|PXE)(?P<kind>[A-Z]*)\([^)]*\) (?P<words>.+)")
_MAC = re.compile(r"\b[0-9a-f]{2}(?::[0-9a-f]{2}){5}\b", re.IGNORECASE)
_ADDRESS = re.compile(r"\b\d{1,3}(?:\.\d{1,3}){3}\b")
_BOOTFILE = re.compile(r"(?:bootfile name: |sent size: .* bootfile-name +)(?P<file>\S+)")
_ARCH = re.compile(r"(?:PXEClient|HTTPClient):Arch:(\d{5})")
_TFTP = (
    (re.compile(r"sent (?P<file>.+) to (?P<address>[\d.]+)$"), "sent"),
    (re.compile(r"file (?P<file>.+) not found for (?P<address>[\d.]+)"), "missing"),
    (re.compile(r"failed sending (?P<file>.+) to (?P<address>[\d.]+)"), "failed"),
    (re.compile(r"cannot (?:access|read) (?P<file>[^:]+)(?:: .*)?$"), "failed"),
    (re.compile(r"error \d+ (?P<file>.+) received from (?P<address>[\d.]+)"), "aborted"),
)


def parse(lines: Iterable[str], now: datetime) -> tuple[tuple[Lease, ...], tuple[Transfer, ...]]:
    """The DHCP transactions and TFTP transfers in the log, oldest first. Other lines are ignored.

    The log's timestamps lack year and time zone; both come from `now`.
    """
    leases: dict[str, _Open] = {}
    transfers: list[Transfer] = []
    done: list[Lease] = []
    for at, part, text in _stamped(lines, now):
        if part == "tftp":
            transfers += _transfer(at, text)
            continue
        match = _DHCP.match(text)
        if match is None:
            continue
        xid = match["xid"]
        if xid in leases and at - leases[xid].last > timedelta(minutes=2):
            done.append(leases.pop(xid).lease())
        leases.setdefault(xid, _Open(xid, at)).take(at, match["rest"])
    done += [each.lease() for each in leases.values()]
    named = [lease for lease in done if lease.mac]
    return tuple(sorted(named, key=lambda lease: lease.at)), tuple(transfers)


def is_proxy(lines: Iterable[str]) -> bool:
    """Whether dnsmasq runs as a proxy DHCP server, according to its latest relevant log line."""
    found = [match for line in lines if (match := _MODE.search(line))]
    return bool(found) and found[-1]["proxy"] is not None


class _Open:
    """A transaction whose lines are still being read."""

    def __init__(self, xid: str, at: datetime) -> None:
        self.last = at
        self._facts: dict[str, object] = {"xid": xid, "at": at, "mac": ""}
        self._messages: list[str] = []

    def take(self, at: datetime, text: str) -> None:
        self.last = at
        message = _MESSAGE.match(text)
        if message:
            self._message(message["kind"] or "PROXY", message["words"])
            return
        name, _, value = text.partition(": ")
        if name == "vendor class":
            self._facts["vendor_class"] = value
            arch = _ARCH.match(value)
            if arch:
                self._facts["arch"] = int(arch[1])
        elif name == "user class":
            self._facts["user_class"] = value
        bootfile = _BOOTFILE.match(text)
        if bootfile:
            self._facts["bootfile"] = bootfile["file"]

    def _message(self, kind: str, words: str) -> None:
        self._messages.append(kind)
        mac = _MAC.search(words)
        if mac:
            self._facts["mac"] = mac[0].lower()
        address = _ADDRESS.search(words)
        if address:
            self._facts["address"] = address[0]
        if kind == "NAK":
            self._facts["refusal"] = words.rpartition(mac[0] if mac else " ")[2].strip()

    def lease(self) -> Lease:
        return Lease.model_validate(self._facts | {"messages": tuple(self._messages)})


def _stamped(lines: Iterable[str], now: datetime) -> Iterator[tuple[datetime, str, str]]:
    for line in lines:
        match = _LINE.match(line)
        if match:
            yield _moment(match["stamp"], now), match["part"], line[match.end() :].strip()


def _moment(stamp: str, now: datetime) -> datetime:
    """The latest time with this timestamp that is not in the future."""
    local = now.astimezone()
    at = datetime.strptime(f"{local.year} {stamp}", "%Y %b %d %H:%M:%S").replace(
        tzinfo=local.tzinfo
    )
    if at > local + timedelta(days=1):
        at = at.replace(year=local.year - 1)
    return at.astimezone(now.tzinfo)


def _transfer(at: datetime, text: str) -> list[Transfer]:
    for form, outcome in _TFTP:
        match = form.match(text)
        if match:
            found = match.groupdict()
            address = found.get("address", "")
            return [Transfer(at=at, address=address, file=found["file"], outcome=outcome)]
    return []
