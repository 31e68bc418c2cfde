"""Hostile PCs, lost parts and floods: the answer to a boot is the local disk, always 200."""

import asyncio
import socket
import threading
import time
from collections.abc import Callable
from datetime import timedelta
from typing import Any

import httpx
import pytest
from sqlalchemy import event, text

from fleet.home.settings import Settings
from fleet.machines.registry import discovery, events, grants, machines
from fleet.machines.registry.database import Registry
from netboot.api import limits as limits_room
from netboot.boot import script_route, seeding
from tests.support.boot import Pc, boots_own_disk, fetch_token, is_wiping, make_assets, report_token
from tests.support.discovery import find_pc

DISK = {"disk": {"by": "serial", "value": "WD-WCAV5000"}, "wipe": True}


@pytest.fixture
def boot_api(serve_api: Callable[..., Any], registry: Registry, settings: Settings) -> Any:
    """The API over an empty registry with small assets, once on each database."""
    make_assets(settings)
    return serve_api(registry, settings)


@pytest.fixture
def lite_api(
    serve_api: Callable[..., Any],
    make_registry: Callable[[str], Registry],
    sqlite_url: str,
    settings: Settings,
) -> Any:
    """The same on SQLite alone."""
    make_assets(settings)
    return serve_api(make_registry(sqlite_url), settings)


def granted(api: Any, pc: Pc | None = None) -> Pc:
    """A PC with a live grant to install."""
    pc = pc or Pc()
    api.http.get(f"/boot/ipxe?{pc.query}")
    with api.registry.read() as session:
        machine = find_pc(session, pc.mac, pc.uuid)
    assert machine is not None
    answer = api.http.post(
        f"/api/v1/machines/{machine.id}/approve", json=DISK, headers=api.as_operator
    )
    assert 200 == answer.status_code, answer.text
    return pc


def boots_locally(answer: httpx.Response) -> None:
    assert (200, True) == (answer.status_code, boots_own_disk(answer.text))
    assert "text/plain; charset=utf-8" == answer.headers["content-type"]


HOSTILE = (
    "{{7*7}}",
    "{%25 raw %25}",
    "$(touch /tmp/muster-owned)",
    "../../../etc/passwd",
    "..%2f..%2fetc%2fpasswd",
    "%00",
    "%0d%0aboot%20http://evil",
    "' OR '1'='1",
    "%ff%fe",
    "a" * 3000,
)


def test_a_hostile_identity_boots_its_own_disk_and_is_not_kept(boot_api: Any) -> None:
    """Templates, traversal, line breaks and SQL in MAC or UUID register nothing."""
    for value in HOSTILE:
        for field in ("mac", "uuid", "platform", "buildarch"):
            query = "&".join(
                part for part in Pc().query.split("&") if not part.startswith(f"{field}=")
            )
            boots_locally(boot_api.http.get(f"/boot/ipxe?{query}&{field}={value}"))
    with boot_api.registry.read() as session:
        assert [] == machines.listing(session)


def test_a_hostile_vendor_is_kept_as_data(boot_api: Any) -> None:
    """Its texts reach no script, and stand in the registry as printable ASCII."""
    pc = granted(boot_api)
    for value in HOSTILE:
        query = pc.query.replace("Dell+Inc.", value)
        script = boot_api.http.get(f"/boot/ipxe?{query}").text
        assert "evil" not in script
        assert "7*7" not in script
    with boot_api.registry.read() as session:
        for machine in machines.listing(session):
            for said in (machine.vendor, machine.product, machine.serial):
                assert said is None or (said.isascii() and said.isprintable())


def test_a_megabyte_of_headers_or_query_boots_locally_or_is_cut_off(lite_api: Any) -> None:
    """What is too large costs nothing; the next PC is answered."""
    pc = granted(lite_api)
    large = b"a" * 1_000_000
    for request in (
        b"GET /boot/ipxe?" + pc.query.encode() + b"&x=" + large + b" HTTP/1.1\r\nHost: m\r\n",
        b"GET /boot/ipxe HTTP/1.1\r\nHost: m\r\nX-Large: " + large + b"\r\n",
    ):
        with socket.create_connection(("127.0.0.1", lite_api.settings.api_port), 10) as opened:
            try:
                opened.sendall(request + b"Connection: close\r\n\r\n")
                answer = opened.makefile("rb").read()
            except OSError:
                continue
        assert b"/boot/seed/" not in answer
        assert answer.split(b" ")[1:2] in ([], [b"200"], [b"400"], [b"431"])
    assert is_wiping(lite_api.http.get(f"/boot/ipxe?{pc.query}").text)


def test_another_machines_seed_and_reports_are_out_of_reach(boot_api: Any) -> None:
    """Neither an own token nor an operator's key opens another machine's seed or grant."""
    first, second = granted(boot_api), granted(boot_api, Pc(mac="52:54:00:12:34:57"))
    scripts = [boot_api.http.get(f"/boot/ipxe?{pc.query}").text for pc in (first, second)]
    seeds = [boot_api.http.get(f"/boot/seed/{fetch_token(each)}").content for each in scripts]
    assert report_token(seeds[0]) != report_token(seeds[1])
    for token in (fetch_token(scripts[0]), "an-operators-key", "x" * 43, "../../etc/passwd"):
        headers = {"Authorization": f"Bearer {token}"}
        body = {"phase": "finished"}
        answer = boot_api.http.post("/api/v1/installs/report", json=body, headers=headers)
        assert 401 == answer.status_code
        assert boot_api.http.get(f"/boot/seed/{token}").status_code in {401, 403, 404, 422}
    for machine in ("pc-123456", "pc-123457"):
        with boot_api.registry.read() as session:
            assert "installing" == machines.get(session, machine).state


def test_tokens_are_kept_as_digests_alone(boot_api: Any) -> None:
    """No row of any table holds a token of a script or a seed, and no event tells one."""
    pc = granted(boot_api)
    token = fetch_token(boot_api.http.get(f"/boot/ipxe?{pc.query}").text)
    seed = boot_api.http.get(f"/boot/seed/{token}").content
    with boot_api.registry.read() as session:
        rows = [
            str(session.execute(text(f"SELECT * FROM {table}")).all())
            for table in ("machines", "grants", "tokens", "events")
        ]
    for secret in (token, report_token(seed)):
        assert secret not in "".join(rows)


@pytest.mark.parametrize(
    "body",
    [
        b"",
        b"{",
        b"[]",
        b'{"phase": "formatted"}',
        b'{"phase": ["started"]}',
        b"phase=started&phase=x",
        b'{"phase": "started", "more": 1}',
        b'{"phase": "started", "message": "' + b"a" * 5000 + b'"}',
        b"\xff\xfe",
        b"[" * 30_000,
    ],
)
def test_an_odd_report_is_refused_and_changes_nothing(lite_api: Any, body: bytes) -> None:
    """A report that does not fit is a 422 in words, whichever form it has."""
    pc = granted(lite_api)
    seed = lite_api.http.get(
        f"/boot/seed/{fetch_token(lite_api.http.get(f'/boot/ipxe?{pc.query}').text)}"
    ).content
    for kind in ("application/json", "application/x-www-form-urlencoded"):
        answer = lite_api.http.post(
            "/api/v1/installs/report",
            content=body,
            headers={"Authorization": f"Bearer {report_token(seed)}", "Content-Type": kind},
        )
        assert 422 == answer.status_code, answer.text
    with lite_api.registry.read() as session:
        assert "installing" == machines.get(session, "pc-123456").state


def test_a_report_as_a_form_counts_too(lite_api: Any) -> None:
    """What busybox can send is taken as well as JSON."""
    pc = granted(lite_api)
    script = lite_api.http.get(f"/boot/ipxe?{pc.query}").text
    seed = lite_api.http.get(f"/boot/seed/{fetch_token(script)}").content
    answer = lite_api.http.post(
        "/api/v1/installs/report",
        data={"phase": "started", "message": "a & b"},
        headers={"Authorization": f"Bearer {report_token(seed)}"},
    )
    assert {"phase": "started"} == answer.json()
    with lite_api.registry.read() as session:
        newest = events.timeline(session, machines.get(session, "pc-123456").id)[-1]
    assert ("installer-started", "a & b") == (newest.kind, newest.message)


def test_without_a_database_every_pc_boots_its_own_disk(boot_api: Any) -> None:
    """It fails on each statement, then answers again: the grant still waits."""
    pc = granted(boot_api)

    def refuse(*_: Any) -> None:
        raise OSError("the database is away")

    event.listen(boot_api.registry.engine, "before_cursor_execute", refuse)
    try:
        for _ in range(3):
            boots_locally(boot_api.http.get(f"/boot/ipxe?{pc.query}"))
        assert 200 == boot_api.http.get("/boot/start.ipxe").status_code
        assert 500 == boot_api.http.get(f"/boot/seed/{'x' * 43}").status_code
    finally:
        event.remove(boot_api.registry.engine, "before_cursor_execute", refuse)
    assert is_wiping(boot_api.http.get(f"/boot/ipxe?{pc.query}").text)


def test_a_database_that_hangs_is_not_waited_for(
    lite_api: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A PC does not stand at a blank screen until a lock is free: it boots its own disk."""
    pc = granted(lite_api)
    # With a free lock a busy host may take longer than that, too.
    with monkeypatch.context() as hurried, lite_api.registry.write():
        hurried.setattr(script_route, "LOOK_SECONDS", 0.3)
        boots_locally(lite_api.http.get(f"/boot/ipxe?{pc.query}"))
    deadline = time.monotonic() + 20
    while not is_wiping(lite_api.http.get(f"/boot/ipxe?{pc.query}").text):
        assert time.monotonic() < deadline, "the grant was lost to the lock"


def test_a_busy_host_costs_no_grant(lite_api: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    """If looking at the assets takes too long, the PC boots its own disk and keeps its grant."""
    pc = granted(lite_api)
    check = seeding.check_ready

    def check_slowly(*arguments: Any) -> Any:
        time.sleep(1)
        return check(*arguments)

    with monkeypatch.context() as busy:
        busy.setattr(script_route, "LOOK_SECONDS", 0.5)
        busy.setattr(seeding, "check_ready", check_slowly)
        boots_locally(lite_api.http.get(f"/boot/ipxe?{pc.query}"))
    assert is_wiping(lite_api.http.get(f"/boot/ipxe?{pc.query}").text)


def test_a_claim_that_comes_too_late_is_none(
    lite_api: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The database works on the claim when the PC has been told to boot its own disk."""
    pc, claim, ended = granted(lite_api), grants.claim, threading.Event()

    def claim_slowly(*arguments: Any, **named: Any) -> Any:
        try:
            time.sleep(1)
            return claim(*arguments, **named)
        finally:
            ended.set()

    with monkeypatch.context() as busy:
        busy.setattr(script_route, "LOOK_SECONDS", 0.5)
        busy.setattr(grants, "claim", claim_slowly)
        boots_locally(lite_api.http.get(f"/boot/ipxe?{pc.query}"))
        assert ended.wait(30)
    assert is_wiping(lite_api.http.get(f"/boot/ipxe?{pc.query}").text)


def test_twins_at_the_same_moment_get_one_installer(boot_api: Any) -> None:
    """Twenty PCs that share MAC and UUID ask at once; one is installed, the others boot."""
    pc = granted(boot_api)

    async def ask() -> list[str]:
        async with httpx.AsyncClient(base_url=boot_api.url, trust_env=False, timeout=30) as http:
            answers = await asyncio.gather(*(http.get(f"/boot/ipxe?{pc.query}") for _ in range(20)))
        return [answer.text for answer in answers]

    scripts = asyncio.run(ask())
    assert (1, 19) == (sum(map(is_wiping, scripts)), sum(map(boots_own_disk, scripts)))


def test_a_flood_is_bounded_and_a_classroom_is_not_refused(
    serve_api: Callable[..., Any],
    make_registry: Callable[[str], Registry],
    sqlite_url: str,
    settings: Settings,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """600 requests of one address pass where operators may ask 5 times; what is more boots
    locally, with 200.
    """
    monkeypatch.setattr(limits_room, "BOOT_RATE", limits_room.parse_rate("600/minute"))
    api = serve_api(make_registry(sqlite_url), settings, rate_limit="5/minute")
    kinds = [len(api.http.get("/boot/start.ipxe").text) for _ in range(605)]
    assert 1 == len(set(kinds[:600]))
    boots_locally(api.http.get("/boot/start.ipxe"))
    boots_locally(api.http.get(f"/boot/ipxe?{Pc().query}"))
    assert 'kind="refused"' in api.http.get("/metrics").text


def test_the_registry_cannot_be_filled(lite_api: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    """Of unapproved PCs only so many are kept; those that an operator knows still boot."""
    monkeypatch.setattr(discovery, "MOST_DISCOVERED", 5)
    pc = granted(lite_api)
    for number in range(20):
        boots_locally(
            lite_api.http.get(f"/boot/ipxe?{Pc(mac=f'52:54:00:00:00:{number:02x}').query}")
        )
    with lite_api.registry.read() as session:
        assert 6 == len(machines.listing(session))
    assert is_wiping(lite_api.http.get(f"/boot/ipxe?{pc.query}").text)


def test_a_pc_with_a_token_is_not_forgotten(lite_api: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    """Room for a new PC is made of the others: what an operator gave something stays."""
    monkeypatch.setattr(discovery, "MOST_DISCOVERED", 2)
    monkeypatch.setattr(discovery, "FORGOTTEN_AFTER", timedelta())
    macs = [f"52:54:00:00:00:0{number}" for number in (1, 2, 3)]
    for mac in macs:
        boots_locally(lite_api.http.get(f"/boot/ipxe?{Pc(mac=mac).query}"))
        lite_api.http.post("/api/v1/machines/pc-000001/token", headers=lite_api.as_operator)
    with lite_api.registry.read() as session:
        assert ["pc-000001", "pc-000003"] == [each.name for each in machines.listing(session)]


def test_a_pc_that_boots_in_a_circle_fills_nothing(lite_api: Any) -> None:
    """A hundred boots within a minute are one line of the timeline."""
    pc = granted(lite_api)
    for _ in range(100):
        lite_api.http.get(f"/boot/ipxe?{pc.query}")
    with lite_api.registry.read() as session:
        timeline = events.timeline(session, machines.get(session, "pc-123456").id)
    assert 12 > len(timeline)


@pytest.mark.parametrize("path", ["/boot/ipxe", "/boot/start.ipxe"])
def test_other_methods_claim_nothing(lite_api: Any, path: str) -> None:
    """Only GET asks; anything else is refused and the grant waits."""
    pc = granted(lite_api)
    for method in ("HEAD", "POST", "PUT", "DELETE", "OPTIONS"):
        assert 405 == lite_api.http.request(method, f"{path}?{pc.query}").status_code
    assert is_wiping(lite_api.http.get(f"/boot/ipxe?{pc.query}").text)


@pytest.mark.parametrize(
    "path",
    [
        "/boot/../etc/passwd",
        "/boot/seed/..%2f..%2fetc%2fpasswd",
        "/boot/seed/",
        "/boot/seed/%00",
        "/boot/ipxe/../seed/x",
        "/boot/linux",
        "/boot/%2e%2e/registry.db",
    ],
)
def test_no_path_below_boot_reaches_a_file(lite_api: Any, path: str) -> None:
    """Traversal ends in a problem document."""
    request = httpx.Request("GET", f"{lite_api.url}/")
    request.url = request.url.copy_with(raw_path=path.encode())
    answer = lite_api.http.send(request)
    assert 4 == answer.status_code // 100
    assert "application/problem+json" == answer.headers["content-type"]
