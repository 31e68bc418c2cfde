"""The boot files and a PC that asks for them, and a model from the hub."""

import re
import threading
from hashlib import sha256
from typing import Any

import httpx

from fleet.base.host.namespaces import run_in_namespace
from netboot.boot.inspection_route import Inspection
from netboot.boot.seeding import INSPECTION_PATH
from tasks.machines.assets.udebs import UNSIGNED
from tests.support import boot
from tests.support.bare_debian import API_URL, HUB_PORT
from tests.support.buttons.cases import case
from tests.support.buttons.owner import Owner
from tests.support.fake_hub import REPO, FakeHub
from tests.support.llama_server import model_file
from tests.support.mission_control import press
from tests.support.waiting import wait_for

_BUILD = "flow_build_netboot_assets"
# QEMU is too slow inside of the laboratory, so the case sends what iPXE and the installer would.
_FAKE_PC = boot.Pc()


def _as_pc(owner: Owner, method: str, path: str, **options: Any) -> httpx.Response:
    def send() -> httpx.Response:
        with httpx.Client(trust_env=False, timeout=120) as client:
            return client.request(method, f"{API_URL}{path}", **options)

    return run_in_namespace(owner.laptop.machine.netns, send).raise_for_status()


# Not beside a `muster lab boot`, which would install gpg-agent too.
@case(_BUILD, uses=["boot"], stage=2)
def lost_boot_files_are_built_again(owner: Owner) -> None:
    """The page offers the build only as a repair. Muster has to install gpg-agent for it."""
    laptop = owner.laptop
    laptop.shell("apt-get remove --yes gpg-agent")  # `up` has brought it for the laboratory
    laptop.shell("chmod -x /usr/bin/mmdebstrap")  # the optional base system takes minutes
    laptop.shell("mkdir -p muster/var/assets; ln -sfn versions/lost muster/var/assets/live")
    done = owner.follow_advice(_BUILD, "Prepare boot files", ends=None)
    assert "gpg-agent" in done.preview, done.preview
    if UNSIGNED in (owner.wait_for_run(done.run, None)["cause"] or ""):  # around a point release
        laptop.muster("assets", "pin", "--accept")
        done = owner.follow_advice(_BUILD, "Prepare boot files", ends=None)
    owner.wait_for_run(done.run)
    owner.verify(_BUILD, lambda: "are complete" in laptop.muster("assets", "check"))


@case("inspect_machine", "approve_installs", uses=["boot"], stage=2)
def a_fake_pc_gets_the_inspection_and_then_the_installer(owner: Owner) -> None:
    page = owner.page

    def script() -> str:
        return _as_pc(owner, "GET", f"/boot/ipxe?{_FAKE_PC.query}&linux=starts").text

    def names() -> list[str]:
        return [x["machine"]["name"] for x in owner.get("new-pcs")]

    assert boot.boots_own_disk(script())
    [name] = wait_for("the new PC", names)
    owner.visit(f"machines/{name}")
    with owner.pressing("inspect_machine"):
        press(page.locator("main"), "Inspect")
    inspection = script()
    assert not boot.is_wiping(inspection)
    seed = _as_pc(owner, "GET", f"/boot/seed/{boot.fetch_token(inspection)}").content
    headers = {"Authorization": f"Bearer {boot.report_token(seed)}"}
    [hardware] = Inspection.model_json_schema()["examples"]
    taken = _as_pc(owner, "POST", INSPECTION_PATH, json=hardware, headers=headers)
    owner.verify("inspect_machine", lambda: taken.json()["disks"] == 1)

    assert boot.boots_own_disk(script())
    with owner.pressing("approve_installs") as done:
        page.get_by_role("button", name=re.compile("^Erase .* and install$")).click()
    assert hardware["disks"][0]["serial"] in done.preview
    owner.verify("approve_installs", lambda: boot.is_wiping(script()))
    assert not boot.is_wiping(script())
    owner.visit(f"machines/{name}")
    with owner.pressing("remove_machine"):
        press(page.locator("main"), "Retire machine")


@case("flow_add_model")
def a_model_is_downloaded_from_a_fake_hub(owner: Owner) -> None:
    with model_file().open("rb") as file:
        header = file.read(4 << 20)
    with run_in_namespace(owner.laptop.machine.netns, lambda: FakeHub(HUB_PORT)) as hub:
        hub.files = {"Parrot-Q4_1.gguf": header}
        threading.Thread(target=hub.serve_forever, daemon=True).start()
        try:
            owner.visit("models")
            press(owner.page, "Add a model")
            with owner.pressing("flow_add_model"):
                owner.fill(source=REPO)
        finally:
            hub.shutdown()
    stored = owner.laptop.muster("model", "fetch", "parrot").split()[-1]
    digest = sha256(header).hexdigest()
    owner.verify("flow_add_model", lambda: owner.host(f"sha256sum {stored}").startswith(digest))
