"""What the doctor reads from dnsmasq's and nginx's logs. The lines are those of real servers."""

from datetime import UTC, datetime

from netboot.doctor import dnsmasq_log, nginx_log
from netboot.doctor.observations import Lease

NOW = datetime(2026, 11, 24, 21, 10, tzinfo=UTC)
FIRMWARE = """\
Nov 24 21:04:37 dnsmasq-dhcp[16538]: DHCP, IP range 10.99.0.50 -- 10.99.0.60, lease time 1h
Nov 24 21:04:38 dnsmasq-dhcp[16538]: 77 available DHCP range: 10.99.0.50 -- 10.99.0.60
Nov 24 21:04:38 dnsmasq-dhcp[16538]: 77 vendor class: PXEClient:Arch:00007:UNDI:003001
Nov 24 21:04:41 dnsmasq-dhcp[16538]: 77 DHCPDISCOVER(v1) 52:54:00:12:34:56\x20
Nov 24 21:04:41 dnsmasq-dhcp[16538]: 77 tags: v1
Nov 24 21:04:41 dnsmasq-dhcp[16538]: 77 DHCPOFFER(v1) 10.99.0.58 52:54:00:12:34:56\x20
Nov 24 21:04:41 dnsmasq-dhcp[16538]: 77 requested options: 67:bootfile-name, 12:hostname,\x20
Nov 24 21:04:41 dnsmasq-dhcp[16538]: 77 sent size: 11 option: 67 bootfile-name  snponly.efi
Nov 24 21:04:41 dnsmasq-dhcp[16538]: 77 DHCPREQUEST(v1) 10.99.0.58 52:54:00:12:34:56\x20
Nov 24 21:04:41 dnsmasq-dhcp[16538]: 77 DHCPACK(v1) 10.99.0.58 52:54:00:12:34:56\x20
Nov 24 21:04:41 dnsmasq-tftp[16538]: file /srv/boot/nope.efi not found for 10.99.0.58
Nov 24 21:04:41 dnsmasq-tftp[16538]: error 0 TFTP Aborted received from 10.99.0.58
Nov 24 21:04:42 dnsmasq-tftp[16538]: sent /srv/boot/snponly.efi to 10.99.0.58
"""
REFUSED = """\
Nov 24 21:05:01 dnsmasq-dhcp[16538]: 78 vendor class: PXEClient:Arch:00000:UNDI:002001
Nov 24 21:05:01 dnsmasq-dhcp[16538]: 78 user class: iPXE
Nov 24 21:05:01 dnsmasq-dhcp[16538]: 78 DHCPDISCOVER(v1) 52:54:00:12:34:56\x20
Nov 24 21:05:01 dnsmasq-dhcp[16538]: 78 DHCPOFFER(v1) 10.99.0.58 52:54:00:12:34:56\x20
Nov 24 21:05:01 dnsmasq-dhcp[16538]: 78 bootfile name: http://10.99.0.1/boot/start.ipxe
Nov 24 21:05:01 dnsmasq-dhcp[16538]: 78 DHCPREQUEST(v1) 10.99.0.58 52:54:00:12:34:56\x20
Nov 24 21:05:01 dnsmasq-dhcp[16538]: 78 DHCPNAK(v1) 10.99.0.58 52:54:00:12:34:56 wrong server-ID
"""
BESIDE_A_ROUTER = """\
Nov 24 21:05:07 dnsmasq-dhcp[19146]: 79 available DHCP subnet: 10.99.0.0/255.255.255.0
Nov 24 21:05:07 dnsmasq-dhcp[19146]: 79 vendor class: PXEClient:Arch:00000:UNDI:003016
Nov 24 21:05:07 dnsmasq-dhcp[19146]: 79 PXE(wire0) 52:54:00:12:34:56 proxy
Nov 24 21:05:07 dnsmasq-dhcp[19146]: 79 tags: bios, wire0
Nov 24 21:05:07 dnsmasq-dhcp[19146]: 79 bootfile name: undionly.kpxe
Nov 24 21:05:07 dnsmasq-dhcp[19146]: 79 sent size:  4 option: 54 server-identifier  10.99.0.1
"""


def leases(text: str, now: datetime = NOW) -> tuple[Lease, ...]:
    return dnsmasq_log.parse(text.splitlines(), now)[0]


def test_a_transaction_is_put_together_from_its_lines() -> None:
    """Address, architecture, boot file and the messages of one exchange become one lease."""
    (lease,) = leases(FIRMWARE)
    assert "52:54:00:12:34:56" == lease.mac
    assert ("DISCOVER", "OFFER", "REQUEST", "ACK") == lease.messages
    assert (7, "10.99.0.58", "snponly.efi") == (lease.arch, lease.address, lease.bootfile)
    assert lease.netboots
    assert lease.taken


def test_a_refusal_is_read_with_its_reason() -> None:
    """A NAK says why, and iPXE is known by its user class."""
    (lease,) = leases(REFUSED)
    assert "wrong server-ID" == lease.refusal
    assert lease.is_ipxe
    assert "http://10.99.0.1/boot/start.ipxe" == lease.bootfile


def test_a_proxys_answer_counts_as_an_address() -> None:
    """The router gives the address, which dnsmasq never sees."""
    (lease,) = leases(BESIDE_A_ROUTER)
    assert (None, "undionly.kpxe") == (lease.address, lease.bootfile)
    assert lease.taken


def test_transfers_are_read_with_their_outcome() -> None:
    """A file sent, a file missing, a transfer broken off by the client."""
    _, transfers = dnsmasq_log.parse(FIRMWARE.splitlines(), NOW)
    assert ["missing", "aborted", "sent"] == [transfer.outcome for transfer in transfers]
    assert {"10.99.0.58"} == {transfer.address for transfer in transfers}


def test_a_transaction_number_used_again_is_another_transaction() -> None:
    """The same xid an hour later does not continue the earlier exchange."""
    later = FIRMWARE.replace("Nov 24 21:", "Nov 24 20:")
    assert 2 == len(leases(later + FIRMWARE))


def test_a_log_of_last_year_is_dated_so() -> None:
    """dnsmasq writes no year: a stamp that would lie ahead is a year older."""
    (lease,) = leases(FIRMWARE.replace("Nov 24", "Dec 24"))
    assert 2025 == lease.at.year


def test_lines_of_any_other_form_are_passed_over() -> None:
    """Rubbish, half lines and what a client's name may hold make no transaction."""
    rubbish = ["", "\0\xff", "Nov 24 21:04:41 dnsmasq-dhcp[1]: ", "Nov 99 dnsmasq-tftp: sent"]
    assert ((), ()) == dnsmasq_log.parse(rubbish, NOW)


def test_requests_are_read() -> None:
    """Time, address, path and status of nginx's JSON lines; other lines are passed over."""
    lines = [
        '{"time":"2026-11-24T21:05:02+00:00","peer":"10.99.0.58","method":"GET",'
        '"uri":"/assets/v1/boot/linux","status":200,"bytes":71,"upstream":""}',
        '{"time":"2026-11-24T21:05:02+00:00","peer":"x","method":"GET"}',
        "not a line of ours",
    ]
    (found,) = nginx_log.parse(lines, NOW)
    assert ("/assets/v1/boot/linux", 200) == (found.path, found.status)
    assert datetime(2026, 11, 24, 21, 5, 2, tzinfo=UTC) == found.at


def test_a_local_boot_in_place_of_the_api_counts_as_its_failure() -> None:
    """nginx answers 200 for an API that is away; the request counts as the 502 that it was."""
    line = (
        '{"time":"2026-11-24T21:05:02+00:00","peer":"10.99.0.58","method":"GET",'
        '"uri":"/boot/ipxe?mac=x","status":200,"bytes":71,"upstream":"502"}'
    )
    (found,) = nginx_log.parse([line], NOW)
    assert 502 == found.status
    assert "GET /boot/ipxe" == found.route


def test_a_proxy_is_told_from_the_only_server() -> None:
    """By what dnsmasq serves at its start, or by its answers once that line is gone; the last."""
    start = "Nov 24 21:05:06 dnsmasq-dhcp[19146]: DHCP, proxy on subnet 10.99.0.0"
    told = [FIRMWARE, BESIDE_A_ROUTER, start, f"{start}\n{FIRMWARE}", ""]
    assert [False, True, True, False, False] == [
        dnsmasq_log.is_proxy(text.splitlines()) for text in told
    ]
