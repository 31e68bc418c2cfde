"""Taking care of a machine: the tools against a Debian of its own, over SSH."""

import asyncio
import os
import re
from collections.abc import Coroutine, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any, cast

import pytest

from agent_app.errors import ToolRefused
from agent_app.models import Caller, Preview, ToolResult
from agent_app.tools.machines import ssh_reach
from agent_app.tools.machines.power import PowerTools
from agent_app.tools.model import Tool
from clients.muster_api import MusterApi
from clients.prefect.models import FlowRun
from fleet.host.ssh_options import known_hosts_path
from fleet.models import Machine
from fleet.settings import Settings
from lab import teardown
from lab.addresses import lab_names
from lab.image import ensure_base
from lab.packages import missing_packages
from lab.proxy_process import ensure_proxy
from tests.integration.roles import test_role_common as laboratory
from tests.unit.tasks.test_inventory_view import machine

pytestmark = [pytest.mark.long, pytest.mark.timeout(900)]

CALLER = Caller(conversation="c", turn="t", requester="local")


@dataclass
class Registry:
    """The one machine there is, as the API tells of it."""

    machine: Machine

    async def machines(self) -> tuple[Machine, ...]:
        return (self.machine,)


@dataclass(frozen=True)
class Stage:
    site: laboratory.Site
    tools: dict[str, Tool]

    def call(self, name: str, language: str = "en", **more: str) -> ToolResult:
        async def settled_and_run() -> ToolResult:
            tool = self.tools[name]
            given: Any = {"machine": laboratory.NAME, **more}
            if tool.settle:
                given = await tool.settle(given)
            return await tool.run(given, CALLER.model_copy(update={"language": language}))

        return do(settled_and_run())

    def preview(self, name: str, **more: str) -> str:
        preview = self.tools[name].preview
        assert preview is not None
        made = preview({"machine": laboratory.NAME, **more})

        async def finished() -> str:
            told = await made
            assert isinstance(told, Preview)
            return told.text

        return do(finished())


def do(work: Coroutine[Any, Any, Any]) -> Any:
    return asyncio.run(work)


@pytest.fixture(scope="module")
def stage(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Stage]:
    """A running machine that trusts our key, and the tools for it."""
    if os.geteuid() != 0:
        pytest.skip("the laboratory needs root")
    if missing_packages():
        pytest.skip(f"Debian packages are missing: {' '.join(missing_packages())}")
    folder = tmp_path_factory.mktemp("care")
    home = folder / "home"
    netns = lab_names(home).netns
    proxies = (f"10.0.0.0/8=nsenter --net=/run/netns/{netns} nc %h %p",)
    settings = Settings(home=home, ssh_proxies=proxies, connect_timeout=2)
    ensure_base(settings)
    try:
        ensure_proxy(settings)
        site = laboratory.boot(settings, folder)
        yield Stage(site, make_tools(settings, site, folder))
    finally:
        teardown.cleanup_leftovers(settings)


def make_tools(settings: Settings, site: laboratory.Site, folder: Path) -> dict[str, Tool]:
    host_key = " ".join((folder / "host.pub").read_text().split()[:2])
    known = machine(laboratory.NAME, address=site.address, ssh_host_keys=(host_key,))
    pinned = known_hosts_path(settings, known)
    pinned.parent.mkdir(parents=True, exist_ok=True)
    pinned.write_text(f"{known.id} {host_key}\n")
    settings.ssh_key_file.parent.mkdir(parents=True, exist_ok=True)
    settings.ssh_key_file.write_bytes(site.key.read_bytes())
    settings.ssh_key_file.chmod(0o600)
    api = cast("MusterApi", Registry(known))

    async def idle() -> Sequence[FlowRun]:
        return ()

    made = [
        *PowerTools(api, settings, idle, pause=0.3).tools(),
        *ssh_reach.make_tools(api, settings),
    ]
    return {tool.name: tool for tool in made}


def test_a_machine_is_cared_for(stage: Stage) -> None:
    """What is said to be done is done: a package is there, a restart is a new start, off is off."""
    assert f"{laboratory.NAME} is on." == stage.call("awake").text

    assert "fetched first" in stage.preview("install_package", package="hello")
    assert f"hello is now installed on {laboratory.NAME}." == (
        stage.call("install_package", package="hello").text
    )
    assert "Hello, world!" in stage.site.ssh("hello")
    assert stage.preview("install_package", package="sl").endswith(" sl.")
    again = stage.call("install_package", "de", package="hello")
    assert f"hello war schon auf {laboratory.NAME} installiert." == again.text
    wrong = stage.call("install_package", package="no.such.package")
    assert not wrong.ok
    assert "Unable to locate package no.such.package" in wrong.text
    assert "installed on" in stage.call("package_installed", package="hello").text
    assert "1 package would be removed: hello." == stage.preview("remove_package", package="hello")
    assert f"hello is removed from {laboratory.NAME}." == (
        stage.call("remove_package", package="hello").text
    )
    assert "is not installed" in stage.call("package_installed", package="hello").text
    with pytest.raises(ToolRefused, match="nothing to remove"):
        stage.call("remove_package", package="hello")
    with pytest.raises(ToolRefused, match="openssh-server"):
        stage.call("remove_package", package="openssh-server")
    assert stage.call("update_machine").text.startswith(f"{laboratory.NAME} is up to date")

    before = stage.site.ssh("cat", "/proc/sys/kernel/random/boot_id")
    assert re.search("has restarted and answers again", stage.call("restart_machine").text)
    assert before != stage.site.ssh("cat", "/proc/sys/kernel/random/boot_id")

    assert "is off" in stage.call("power_off").text
    assert "does not answer" in stage.call("awake").text
