"""Bring back an earlier Muster from the page, with real restic and the real `backup restore`.

Threads stand in for systemd's socket and unit, and a route for nginx. The laboratory has those.
"""

import os
import shutil
import socket
import socketserver
import ssl
import subprocess
import sys
import threading
from collections.abc import Iterator
from contextlib import ExitStack, closing, contextmanager, suppress
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, Route, ViewportSize, expect

from cli.control_node.page_restore import Node, answer, work
from fleet.backups import contents, page_restore, status
from fleet.backups.page_restore import Request
from fleet.backups.repository import Repository, SftpLogin, kit_text, own_kit, write_kit
from fleet.home.pki.authority import authority_of, ensure
from fleet.home.settings import Settings
from fleet.machines.registry import machines
from fleet.machines.registry.database import open_registry
from standalone.base.errors import InvalidRequest
from standalone.base.product import PRODUCT
from tasks.backups.save import save
from tasks.home.control_node.backup_disk import Filesystem
from tests.conftest import forget_settings
from tests.support import first_steps_page as owner
from tests.support.agent import agent_settings
from tests.support.backups import PASSWORD, create_cheap_repository, settings_below, use
from tests.support.browser import take_screenshot
from tests.support.mission_control import api_and_agent, press, serious_violations, sign_in, visit
from tests.support.sample_fleet import add_machine

pytestmark = pytest.mark.timeout(900)
OLD_ADDRESS = "127.0.0.2"
WIDE, NARROW = ViewportSize(width=1440, height=930), ViewportSize(width=390, height=844)


@dataclass(frozen=True)
class Earlier:
    settings: Settings
    kit: Repository


@pytest.fixture(scope="module")
def earlier(tmp_path_factory: pytest.TempPathFactory) -> Earlier:
    """A Muster with the machine `old`, and a backup."""
    folder = tmp_path_factory.mktemp("earlier")
    with pytest.MonkeyPatch.context() as patch:
        forget_settings(patch)
        settings = settings_below(folder)
        create_cheap_repository(folder / "repository")
        use(settings, "old")
        for name in "keys/operator_ed25519", "secrets.yaml":  # the agent would read these fakes
            (settings.home / name).unlink()
        ensure(authority_of(settings), [OLD_ADDRESS], datetime.now(UTC))
        save(settings)
    home_id = status.read(settings.home).home_id
    kit = Repository(address=str(folder / "repository"), password=PASSWORD, home_id=home_id)
    return Earlier(settings, kit)


@contextmanager
def serving(server: socketserver.BaseServer) -> Iterator[None]:
    with server:
        threading.Thread(target=server.serve_forever, args=(0.05,)).start()
        try:
            yield
        finally:
            server.shutdown()


@dataclass
class NewPc:
    node: Node
    started: threading.Event

    def look(self, kit: Repository) -> page_restore.Found:
        page_restore.look(self.node.settings, kit_text(kit).encode())
        return self.state.found

    def start(self, backup: str) -> None:
        page_restore.ask(self.node.settings, Request(action="start", backup=backup))

    def add(self, name: str) -> None:
        settings = self.node.settings
        with closing(open_registry(settings.registry_url)) as opened, opened.write() as session:
            add_machine(session, settings, name, hours=None)

    def machines(self) -> list[str]:
        url = self.node.settings.registry_url
        with closing(open_registry(url)) as opened, opened.read() as session:
            return [each.name for each in machines.listing(session)]

    @property
    def state(self) -> page_restore.Restoration:
        state = self.node.read()
        assert state
        return state

    def files_with_password(self) -> list[Path]:
        files = (each for each in self.node.offered.parent.rglob("*") if each.is_file())
        return sorted(each for each in files if PASSWORD.encode() in each.read_bytes())


@pytest.fixture
def pc(tmp_path: Path) -> Iterator[NewPc]:
    """A Muster that has only its own computer, with root's side behind its socket."""
    (tmp_path / "site").mkdir()
    (tmp_path / "restore").mkdir()
    settings = agent_settings(
        tmp_path / "home", site=tmp_path / "site", restore_socket=tmp_path / "restore.sock"
    )
    variables = [f"{name}={value}" for name, value in settings.to_environment().items()]
    command = ["env", "-C", str(PRODUCT), *variables, sys.executable, "-m", "cli"]
    started = threading.Event()
    made = NewPc(
        Node(settings, tmp_path / "run", tmp_path / "lib", command, (), list, started.set), started
    )

    class Handler(socketserver.StreamRequestHandler):
        def handle(self) -> None:
            self.wfile.write(answer(self.rfile.readline(), made.node).encode())

    made.add(socket.gethostname())
    with serving(socketserver.UnixStreamServer(str(settings.restore_socket), Handler)):
        yield made


def shoot(page: Page, name: str) -> None:
    assert [] == serious_violations(page)
    for size in NARROW, WIDE:
        page.set_viewport_size(size)
        assert page.evaluate("document.documentElement.scrollWidth") <= size["width"]
        take_screenshot(page, f"{name}-{size['width']}")


def test_the_kit_on_the_page_brings_muster_back(
    pc: NewPc, earlier: Earlier, browser: Browser, tmp_path_factory: pytest.TempPathFactory
) -> None:
    def fake_nginx(route: Route) -> None:
        try:
            body = (state_folder / route.request.url.rpartition("/")[2]).read_bytes()
        except FileNotFoundError:
            route.fulfill(status=404)
        else:
            route.fulfill(body=body)

    settings, downloads = pc.node.settings, tmp_path_factory.mktemp("downloads")
    state_folder = page_restore.state_folder(settings.restore_socket)
    (kit := downloads / "kit.json").write_text(kit_text(earlier.kit), "utf-16", newline="\r\n")
    (photo := downloads / "photo.jpg").write_bytes(os.urandom(300_000))
    with ExitStack() as stack:
        page = stack.enter_context(browser.new_context(viewport=WIDE)).new_page()
        page.route("**/restore/*", fake_nginx)
        with api_and_agent(settings):
            sign_in(page, settings)
            expect(page.locator("#first-steps")).to_contain_text(owner.BRING_BACK)
            shoot(page, "first-steps-new")
            visit(page, "restore")
            owner.upload_kit(page, photo)
            expect(page.get_by_role("alert")).to_contain_text("larger than 64 KiB")
            shoot(page, "restore-upload")
            owner.upload_kit(page, kit)
            expect(page.locator("main")).to_contain_text(earlier.kit.address)
            shoot(page, "restore-offer")
            press(page.locator("main"), "Cancel")
            expect(page.get_by_text("Choose the recovery kit")).to_be_visible()
            assert [] == pc.files_with_password()
            owner.start_restore(page, kit)
            expect(page.locator("#restore")).to_contain_text("Keep this tab open")
            shoot(page, "restore-running")
        assert pc.started.is_set()
        assert [pc.node.approved / "order.json", pc.node.offered / "order.json"] == (
            pc.files_with_password()
        )
        assert 0 == work(pc.node)
        owner.wait_for_restore(page)
        assert ["old"] == pc.machines()
        assert [own_kit(settings)] == pc.files_with_password()
        with api_and_agent(settings):
            expect(page.locator("#sign #restore")).to_contain_text("press Enter at the PC")
            shoot(page, "restore-signed-out")
            press(page, "Sign in")
            expect(page.get_by_role("heading", level=1)).to_have_text("Sign in to Muster")
            sign_in(page, settings)
            press(page.locator("#restore"), "Applications")
            owner.expect_restored(page)
            expect(page.locator("#first-steps")).not_to_contain_text(owner.BRING_BACK)
    assert [] == list(state_folder.iterdir())


def test_a_muster_in_use_is_not_replaced(pc: NewPc, earlier: Earlier) -> None:
    found = pc.look(earlier.kit)
    with pytest.raises(InvalidRequest, match="backups have changed"):
        pc.start("0" * 8)
    write_kit(own_kit(pc.node.settings), earlier.kit)
    with pytest.raises(InvalidRequest, match="in use"):
        pc.start(found.backup)
    own_kit(pc.node.settings).unlink()
    pc.start(found.backup)
    with pytest.raises(InvalidRequest, match="running already"):
        pc.look(earlier.kit)
    pc.add("attic")  # between the approval and the work
    assert 0 == work(pc.node)
    assert ("failed", True) == (pc.state.state, "in use" in pc.state.error)
    with pytest.raises(InvalidRequest, match="in use"):
        pc.look(earlier.kit)
    assert ("attic" in pc.machines(), []) == (True, pc.files_with_password())


def test_a_computer_that_is_no_machine_does_not_run_a_backups_playbook(pc: NewPc) -> None:
    assert "kit-restore-not-ready" == page_restore.obstacle(pc.node.settings, [])


@pytest.mark.parametrize("is_same_muster", [True, False])
def test_the_earlier_muster_must_be_off(pc: NewPc, earlier: Earlier, is_same_muster: bool) -> None:
    """Another server may have got its address."""
    authority = authority_of(earlier.settings if is_same_muster else pc.node.settings)
    ensure(authority, [OLD_ADDRESS], datetime.now(UTC))
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(authority.server_certificate, authority.server_key)

    class Handler(socketserver.BaseRequestHandler):
        def handle(self) -> None:
            with suppress(OSError):
                context.wrap_socket(self.request, server_side=True).close()

    with serving(server := socketserver.TCPServer((OLD_ADDRESS, 0), Handler)):
        pc.node = replace(pc.node, ports=[server.server_address[1]])
        if is_same_muster:
            with pytest.raises(InvalidRequest, match=f"still runs on .* at {OLD_ADDRESS}"):
                pc.look(earlier.kit)
        else:
            assert pc.look(earlier.kit)
    assert pc.look(earlier.kit)


def test_an_old_stick_is_told_to_update(
    pc: NewPc, earlier: Earlier, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("tasks.home.control_node.kit_preview.newest_revision", lambda: "0001")
    with pytest.raises(InvalidRequest, match="Update this one"):
        pc.look(earlier.kit)


def test_a_wrong_password_is_not_quoted(pc: NewPc, earlier: Earlier) -> None:
    with pytest.raises(InvalidRequest, match="cannot be read") as refused:
        pc.look(earlier.kit.model_copy(update={"password": "another-made-up-one"}))
    assert "made-up" not in str(refused.value.translations)
    assert pc.node.read() is None


def test_a_restore_that_has_touched_the_home_goes_on(pc: NewPc, earlier: Earlier) -> None:
    pc.start(pc.look(earlier.kit).backup)
    settings, command = pc.node.settings, pc.node.command
    fail = "from tasks.backups import moves; moves.Move.apply = lambda *_: open('/missing/disk')"
    faulty = [*command[:-2], "-c", f"{fail}; from cli.main import main; main()"]
    assert 1 == work(replace(pc.node, command=faulty))
    assert contents.unfinished_restore(settings).exists()
    assert ("running", True) == (pc.state.state, "/missing/disk" in pc.state.error)
    assert 0 == work(pc.node)
    assert ("done", "", ["old"]) == (pc.state.state, pc.state.error, pc.machines())


@pytest.mark.root
def test_the_dead_pcs_disk_is_found_and_not_changed(
    pc: NewPc, earlier: Earlier, tmp_path: Path
) -> None:
    def disk(name: str, folder: str) -> Filesystem:
        unneeded = shutil.ignore_patterns("reserve")
        shutil.copytree(earlier.kit.address, tmp_path / name / folder, ignore=unneeded)
        image = tmp_path / f"{name}.img"
        subprocess.run(["mkfs.ext4", "-qd", tmp_path / name, image, "16M"], check=True)
        return Filesystem(str(image), name)

    if not os.path.exists("/dev/loop-control"):
        pytest.skip("There are no loop devices")
    disks = [disk("photos", "2024"), disk("data", "muster-backups/repositories/1a")]
    before = [Path(each.device).read_bytes() for each in disks]
    login = SftpLogin(host=OLD_ADDRESS, user="muster-backup", host_keys=(), private_key="")
    kit = earlier.kit.model_copy(
        update={"address": "sftp:control-1:/repositories/1a", "sftp": login}
    )
    pc.node = replace(pc.node, filesystems=lambda: disks)
    assert pc.look(kit).is_on_disk
    order = pc.node.order_in(pc.node.offered)
    assert order
    assert ("data", kit) == (order.disk, order.kit)
    assert before == [Path(each.device).read_bytes() for each in disks]
