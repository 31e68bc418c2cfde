"""A laboratory machine as the generic stick leaves a PC, with a screen and a keyboard."""

import os
import shlex
import shutil
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

import yaml
from playwright.sync_api import Page, expect

from fleet.base.checksums import sha256_of
from fleet.base.host.namespaces import run_in_namespace
from fleet.home.settings import Settings
from fleet.machines.installation.assets import live_id
from lab import machine
from lab.addresses import lab_names, lab_subnet
from lab.provision import InjectedFile, machine_files
from lab.wheels import WHEELS, bring_wheels
from runtime.up.laboratory.cluster_programs import ensure_consul, ensure_nomad
from standalone.first_boot.setup import BOOT_FILES
from tasks.machines.assets.asset_transfer import export_version
from tests.support import compose_images
from tests.support.browser import browser_page
from tests.support.compose_lab import SERVE_IMAGES, docker_settings
from tests.support.console import last_page, link_on
from tests.support.control_node import NAME, Node, _copy_checkout
from tests.support.pcs import built_assets
from tests.support.waiting import wait_for

SECONDS = 3600
_PAGE_MS = 900_000
_SOURCE = "usr/local/src/muster"
_SERVER = "server"
# A container has no /dev/tty1. This makes it a pseudo-terminal, with two files at its other end.
_MONITOR = """
import os, termios, threading, time
side, terminal = os.openpty()
termios.tcsetwinsize(side, (25, 80))
os.symlink(os.ttyname(terminal), "/dev/tty1")
os.mkfifo("/run/keyboard")
keyboard = os.open("/run/keyboard", os.O_RDWR)
screen = open("/run/screen", "wb", buffering=0)
if os.fork():
    os._exit(0)
def keys():
    while True:
        os.write(side, os.read(keyboard, 100))
threading.Thread(target=keys).start()
while True:
    try:
        screen.write(os.read(side, 65536))
    except OSError:  # nobody has the terminal open
        time.sleep(0.1)
"""
_MONITOR_UNIT = """[Unit]
Before=muster-setup.service muster-console.service
[Service]
Type=forking
ExecStart=/usr/bin/python3 /usr/local/lib/monitor.py
[Install]
WantedBy=multi-user.target
"""
_FILES = {
    "/usr/local/lib/monitor.py": _MONITOR,
    "/etc/systemd/system/monitor.service": _MONITOR_UNIT,
}
# What would need the Internet.
_OFFLINE = {
    "provisioning_api_compiler": False,
    "provisioning_api_embeddings": False,
    "provisioning_api_settings": {"local_expert": False, "offline": True},
}


@dataclass(frozen=True)
class FirstPc:
    """`name` is the laboratory's; the PC's own is always the same."""

    settings: Settings
    name: str

    @property
    def node(self) -> Node:
        found = machine.get_machine(self.settings, self.name)
        return Node(self.settings, found, self.settings.home.parent)

    def shell(self, script: str) -> str:
        """For the test's faults and checks. The owner has no shell."""
        return self.node.inside("sh", "-ec", script, timeout=SECONDS).strip()

    def screen(self) -> list[str]:
        with (self.node.root / "run/screen").open("rb") as file:
            file.seek(max(0, os.fstat(file.fileno()).st_size - 20_000))
            return last_page(file.read())

    def shows(self, text: str, *, unless: str = "could not be") -> list[str]:
        """Wait for a page with this text."""

        def look() -> list[str] | None:
            words = " ".join(" ".join(page := self.screen()).split())
            assert text in words or unless not in words, "\n".join(page)
            return page if text in words else None

        return wait_for(f"the screen to show {text!r}", look, SECONDS)

    def press(self, keys: bytes = b"\r") -> None:
        (self.node.root / "run/keyboard").write_bytes(keys)

    def link(self) -> str:
        """Press Enter, read the link, and hide it again. The owner consents if that is needed."""
        self.shows("Muster is ready")
        is_free = "free" in self.shell("cat /var/lib/muster/console.json")
        self.press()
        if not is_free:
            self.shows("min for a sign-in link")
            self.node.agent("POST", "/api/console/consent", self.node.chat_key(), {"allow": True})
            self.shows("Your sign-in link is ready")
            self.press()
        link = link_on(self.shows("Sign in to Muster"))
        self.press(b"\x1b")
        return link

    def on_page[T](self, work: Callable[[Page], T]) -> T:
        """Call `work` with a browser on another computer, which has opened the screen's link."""
        link, address = self.link(), self.node.address
        flags = [f"--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE {address}"]

        def browse() -> T:
            expect.set_options(timeout=_PAGE_MS)
            with browser_page(1440, 900, [*flags, "--ignore-certificate-errors"]) as page:
                page.set_default_timeout(_PAGE_MS)
                page.goto(link)
                page.wait_for_selector("#state.good")
                return work(page)

        return run_in_namespace(lab_names(self.settings.home).netns, browse)

    def cut_power(self) -> None:
        machine.crash(self.settings, self.name)
        machine.stop(self.settings, self.name)  # otherwise the kernel would still answer

    def switch_on(self) -> None:
        machine.boot(self.settings, self.name)
        wait_for("the screen", (self.node.root / "run/screen").exists)


def boot_server(settings: Settings) -> None:
    """A computer that stands for Docker Hub."""
    node = Node(settings, machine.boot(settings, _SERVER), settings.home.parent)
    program = Path(compose_images.__file__).read_text()
    script = f"""apt-get -qq update; {SERVE_IMAGES}
        {shlex.join(["python3", "-c", program, "busybox", "library/busybox:latest"])}"""
    node.inside("sh", "-ec", script, timeout=SECONDS)


def as_installed(settings: Settings, name: str) -> FirstPc:
    """A running machine whose set-up is enabled, but has not started yet."""
    files = [InjectedFile(path, text.encode()) for path, text in _FILES.items()]
    files += machine_files(NAME, lab_subnet(settings))
    machine.boot(settings, name, files, ["monitor.service"])
    pc = FirstPc(settings, name)
    root = pc.node.root
    bring_wheels(settings, pc.node.machine)
    (root / "etc/pip.conf").write_text(f"[global]\nno-index = true\nfind-links = {WHEELS}\n")
    pc.shell(docker_settings(machine.get_machine(settings, _SERVER).address))
    variables: dict[str, object] = dict(_OFFLINE)
    for program, ensure in (("consul", ensure_consul), ("nomad", ensure_nomad)):
        (file := Path(shutil.copy(ensure(settings), root / "srv" / program))).chmod(0o755)
        variables[f"{program}_file"] = f"/srv/{program}"
        variables[f"{program}_file_sha256"] = sha256_of(file)
    (inventory := root / "etc/muster/site/inventory").mkdir(parents=True)
    (inventory / "static.yaml").write_text(yaml.safe_dump({"all": {"vars": variables}}))
    _copy_checkout(root / _SOURCE)
    (root / _SOURCE / "source.json").write_text("{}")
    pc.shell(f"sh /{_SOURCE}/standalone/first_boot/enable.sh")
    built = Settings(home=built_assets(settings, "test-assets"))
    export_version(built, str(live_id(built)), Path(f"{root}{BOOT_FILES}"), lambda *_: None)
    return pc
