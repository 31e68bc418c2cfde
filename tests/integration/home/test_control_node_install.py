"""`muster control-node install` on a Debian 13 as its owner may have it.

It has two cards under NetworkManager, no SSH key, and Muster as a user's pipx package. The tests of
the update and of the household install from a clone.
"""

import json
import re
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, replace
from typing import Any

import pytest
import yaml
from PIL import Image, ImageDraw, ImageFont
from playwright.sync_api import Page, expect

from lab import machine as lab_machine
from lab.addresses import lab_names
from lab.control_node import MODELS_FOLDER
from lab.wheels import WHEELS
from standalone.base.product import PRODUCT
from tests.support.control_node import NAME, Node, boot, laboratory
from tests.support.first_steps_page import BRING_BACK, expect_done, step
from tests.support.installed import build_wheel
from tests.support.laboratory import inside
from tests.support.mission_control import approve, press, save_setting, submit, visit
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(3600)]
_PACKAGE = "/home/anna/.local/bin/muster"
_DONE = ("Set the time zone", "Set up a backup", "Keep the recovery kit")
_INVENTORY = "etc/muster/site/inventory"
_OWNERS = {
    "provisioning_api_compiler": False,
    "provisioning_api_embeddings": False,
    "provisioning_api_settings": {
        "local_expert": False,
        "models_folder": MODELS_FOLDER,
        "offline": True,
        "machine_watts": 55,
    },
}
# At every boot, the first card loses the laboratory's address, and the second gets a cable to
# `switch`. NetworkManager asks for a lease on both.
_FILES = {
    "etc/pip.conf": f"[global]\nno-index = true\nfind-links = {WHEELS}\n",
    "etc/sudoers.d/anna": "anna ALL=(ALL) NOPASSWD: ALL\n",
    "etc/NetworkManager/conf.d/cards.conf": "[keyfile]\nunmanaged-devices=interface-name:switch\n"
    "[device]\nmanaged=1\n",
    "etc/systemd/system/NetworkManager.service.d/cards.conf": """[Service]
        ExecStartPre=ip address flush dev eth0
        ExecStartPre=ip link add enp2s0 type veth peer name switch
        ExecStartPre=ip link set switch up
    """,
}
_PREPARE = """
rm /root/.ssh/authorized_keys
echo root:owners-password | chpasswd
useradd --create-home anna
apt-get --quiet update
DEBIAN_FRONTEND=noninteractive apt-get --quiet --yes install network-manager pipx
systemctl start NetworkManager
for card in eth0 enp2s0; do nmcli connection add type ethernet con-name $card ifname $card; done
nmcli connection up eth0
cp /usr/share/python-wheels/pip-*.whl /var/cache/wheels
"""
# As the manual says: the launcher provides Python 3.14, here the wheel's copy of it.
_INSTALL_WITH_PIPX = """
python3 -m zipfile --extract /srv/muster-*.whl .
rm muster_product/__init__.py
sh muster_product/muster --help
pipx install --python "$(readlink -f muster_product/.venv/bin/python)" /srv/muster-*.whl
rm -r muster_product
"""
_CURL = ("curl", "-fs", "--fail-early", "--cacert", "/var/lib/muster/ca/ca.crt")
_LOGINS = "grep ^root: /etc/shadow; sshd -T | grep -i authentication; hostname"


@dataclass
class Installed:
    """The machine, its logins before, and the installation's result."""

    node: Node
    logins: str
    said: str


def as_owner(node: Node, script: str) -> str:
    return node.inside("su", "-", "anna", "-c", f"set -e; {script}", timeout=2400)


def card_states(node: Node) -> dict[str, str]:
    listed = node.inside("nmcli", "--get-values", "DEVICE,STATE", "device")
    return dict(line.split(":") for line in listed.splitlines())


@contextmanager
def router(node: Node) -> Iterator[None]:
    """It leases the machine its address in the laboratory."""
    command = ["ip", "netns", "exec", lab_names(node.settings.home).netns, "dnsmasq", "--no-daemon"]
    command += ["--conf-file=/dev/null", "--port=0", "--leasefile-ro", "--no-ping"]
    with subprocess.Popen([*command, f"--dhcp-range={node.address},{node.address},1d"]) as process:
        try:
            yield
        finally:
            process.terminate()


@pytest.fixture(scope="module")
def installed(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Installed]:
    folder = tmp_path_factory.mktemp("install")
    with laboratory(folder, "10.214.6.0/24") as settings, router(node := boot(settings, folder)):
        owners = {f"{_INVENTORY}/static.yaml": yaml.safe_dump({"all": {"vars": _OWNERS}})}
        for name, text in (_FILES | owners).items():
            (node.root / name).parent.mkdir(parents=True, exist_ok=True)
            (node.root / name).write_text(text)
        node.inside("sh", "-ec", _PREPARE, timeout=900)
        shutil.copy(build_wheel(folder), node.root / "srv")
        as_owner(node, _INSTALL_WITH_PIPX)
        logins = node.inside("sh", "-ec", _LOGINS)
        (advice,) = re.findall("Run: (.*)", as_owner(node, "! muster control-node install 2>&1"))
        yield Installed(node, logins, as_owner(node, f"{advice} --no-boot-files --yes"))


@pytest.fixture
def node(installed: Installed) -> Node:
    return installed.node


def test_it_ends_with_a_link_that_signs_in(installed: Installed, node: Node) -> None:
    said = installed.said
    (token,) = re.findall(rf"https://{node.address}/agent/#sign-in=(\S+)", said)
    assert 201 == node.agent("POST", "/session", None, {"token": token}).status
    assert "Next: sudo muster assets build" in said


def test_the_second_card_serves_a_network_of_its_own(node: Node) -> None:
    assert {"eth0": "connected", "enp2s0": "unmanaged"}.items() <= card_states(node).items()
    node.inside(*_CURL, "https://10.20.0.1/healthz")
    ask = "from tasks.home.control_node.cards import dhcp_servers; print(*dhcp_servers('switch'))"
    assert "10.20.0.1" == node.inside("/opt/muster/.venv/bin/python", "-c", ask).strip()


def test_it_works_again_after_a_reboot(installed: Installed, node: Node) -> None:
    """The tests after this one use what has started at the boot."""
    lab_machine.stop(node.settings, NAME, timeout=120)
    installed.node = node = replace(node, machine=lab_machine.boot(node.settings, NAME))
    node.attempt("systemctl", "is-system-running", "--wait", timeout=900)
    urls = ("https://10.20.0.1/readyz", f"https://{node.address}/agent/healthz")
    wait_for("the API and the page", lambda: not node.attempt(*_CURL, *urls).returncode, 600)
    assert "" == node.inside("systemctl", "--failed", "--quiet", "list-units", "muster*", "Net*")
    test_the_second_card_serves_a_network_of_its_own(node)


def test_it_is_one_of_its_machines_and_keeps_its_logins(installed: Installed, node: Node) -> None:
    assert [(NAME, "ready")] == [(each["name"], each["state"]) for each in node.machines()]
    assert installed.logins == node.inside("sh", "-ec", _LOGINS)


def test_the_packages_commands_run_the_control_nodes_code(node: Node) -> None:
    listing = (_PACKAGE, "machine", "list", "--json")
    assert [NAME] == [each["name"] for each in json.loads(node.inside(*listing))]
    imports = node.attempt("env", "PYTHONVERBOSE=1", _PACKAGE, "self", "status").stderr
    assert "/opt/muster/cli/main.py" in imports


def test_commands_use_the_login_and_files_of_whoever_ran_sudo(node: Node) -> None:
    script = """ssh-keygen -q -t ed25519 -N "" -f ~/.ssh/id_ed25519
        cp .ssh/id_ed25519.pub .ssh/authorized_keys
        ssh-keyscan 10.20.0.1 >.ssh/known_hosts
        sudo muster machine add anna@10.20.0.1 --plan --json"""
    assert NAME == json.loads(as_owner(node, script))["name"]
    own_file = "sudo muster ssh-key add .ssh/id_ed25519.pub --on all --plan"
    assert f"anna@{NAME}" in as_owner(node, own_file)


def test_deploy_reads_a_private_file_in_the_callers_folder(node: Node) -> None:
    script = """cd "$(mktemp -d)"; umask 077
        printf 'variable "colour" {}\\njob "web" {}\\n' >web.nomad; echo 'colour = "red"' >web.vars
        muster job deploy web.nomad --var-file web.vars --set color=blue --plan"""
    assert "colour" in node.attempt("sh", "-ec", script).stderr


def test_the_agent_runs_code_and_reads_pictures(node: Node) -> None:
    """The running agent does, through muster-sandbox.socket."""
    node.allow_sandbox()
    image = Image.new("RGB", (600, 100), "white")
    ImageDraw.Draw(image).text((20, 20), "Kernel panic", "black", ImageFont.load_default(40))
    image.save(node.root / "root/screen.png")
    upload = """curl -fs -F file=@/root/screen.png http://127.0.0.1:8000/api/upload \
        -H "Authorization: Bearer $(cat /var/lib/muster/keys/agent_chat_key)" """
    node.inside("sh", "-ec", upload)

    def call(tool: str, **arguments: str) -> dict[str, Any]:
        answer = node.agent("POST", f"/api/tools/{tool}", node.chat_key(), {"arguments": arguments})
        result = json.loads(answer.body)
        assert result.get("ok"), result
        return result["data"]

    assert "42\n" == call("code_runner", language="python", code="print(6 * 7)")["stdout"]
    assert "Kernel panic" == call("vision", picture="screen.png", mode="text")["answer"]
    assert int(node.inside("systemctl", "show", "-P", "NAccepted", "muster-sandbox.socket")) >= 2


def test_without_an_answer_nothing_changes(node: Node) -> None:
    file = node.root / _INVENTORY / f"installed-{NAME}.yaml"
    before = file.read_text()
    change = ("control-node", "install", "--mode", "beside-router")
    assert "pxe_server_mode: dhcp → proxy" in node.inside(_PACKAGE, *change, "--plan")
    unasked = node.attempt("muster", *change)
    assert (1, True) == (unasked.returncode, "Add --yes" in unasked.stderr), unasked.stderr
    assert before == file.read_text()


def test_the_owner_takes_the_first_steps_on_the_page(node: Node) -> None:
    def work(page: Page) -> None:
        expect(step(page, "Add a PC")).to_contain_text("Set up")  # the control node is none
        expect(page.locator("#first-steps")).to_contain_text(BRING_BACK)
        save_setting(page, "general", "Time zone", "Europe/Berlin")
        visit(page, "settings/notifications")
        press(page, "Add a target")
        submit(page, "Apprise URL", "json://127.0.0.1:9/")
        visit(page, "settings/backup")
        press(page, "Use a folder or server")
        submit(page, "Folder or REST server", "/var/cache/muster/second-disk")
        visit(page, "backups")
        with page.expect_download():
            press(page, "Download recovery kit")
            approve(page)
        for title in _DONE:
            expect_done(page, title)
        expect(page.locator("#first-steps")).not_to_contain_text(BRING_BACK)

    node.on_page(work)


def test_a_second_run_changes_nothing(node: Node) -> None:
    """By the control node's own command, which hands over to the package."""
    options = ("--no-boot-files", "--yes", "--json")
    again = node.attempt("muster", "control-node", "install", *options, timeout=2400)
    assert 0 == again.returncode, again.stderr
    result = json.loads(again.stdout)
    assert ("10.20.0.1/24", []) == (result["network"]["address"], result["changes"])
    assert "#sign-in=" in result["sign_in"]
    log = node.inside("cat", "/var/log/muster-install.log")
    assert re.search(rf"^{NAME} .* changed=0 ", log, re.MULTILINE), log


def test_the_pages_settings_survive_the_playbook(node: Node) -> None:
    """It needs the two tests before it."""

    def work(page: Page) -> None:
        for title in _DONE:
            expect_done(page, title)
        expect(step(page, "Set up notifications")).to_contain_text("Send a test")  # nothing listens
        visit(page, "settings/general")
        expect(page.get_by_label("Time zone", exact=True)).to_have_value("Europe/Berlin")
        expect(page.get_by_label("Power per machine", exact=True)).to_contain_text("55")
        expect(page.locator("main")).to_contain_text("provisioning_api_settings in the inventory")

    node.on_page(work)


def test_the_guard_protects_muster_and_its_data(node: Node) -> None:
    """It needs the backup folder from the first steps on the page."""
    script = """useradd --create-home media; mkdir /srv/share /home/media/share
        touch /srv/share/film; mount --bind /srv/share /home/media/share"""
    node.inside("sh", "-ec", script)
    for command, is_refused, reason in (
        ("package remove nginx {on} --plan", True, "Muster itself needs"),
        ("service stop ssh {on} --plan", True, "Muster needs to manage it"),
        ("machine reboot {on} --plan", False, "is the control node"),
        ("exec {on} --plan -- rm -r /var/lib/muster", False, "own keys and records"),
        ("exec {on} --yes -- rm -r /var/cache/muster/second-disk", True, "keeps Muster's backups"),
        ("user remove media --delete-home {on} --yes --force", True, "/home/media/share"),
    ):
        done = node.attempt("muster", *command.format(on=f"--on {NAME}").split())
        said = " ".join((done.stdout + done.stderr).split())
        assert (is_refused, True) == (bool(done.returncode), reason in said), (command, said)
    node.inside("ls", "/srv/share/film", "/var/cache/muster/second-disk/config")


def test_a_machine_without_a_route_to_the_pcs_stays_out_of_the_cluster(node: Node) -> None:
    node.inside("ssh-keygen", "-q", "-N", "", "-f", "/root/owners_key")
    key = node.inside("cat", "/root/owners_key.pub").strip()
    login = ("-o", "IdentityFile=/root/owners_key", "-o", "StrictHostKeyChecking=accept-new")
    for name, route in (("home", ":"), ("routed", f"ip route add 10.20.0.0/24 via {node.address}")):
        address = lab_machine.boot(node.settings, name).address
        script = f"mkdir -p /root/.ssh; echo '{key}' >>/root/.ssh/authorized_keys; {route}"
        inside(node.settings, name, "sh", "-ec", script)
        node.inside("muster", "machine", "add", f"root@{address}", *login, "--yes", timeout=900)
    assert ["ready"] * 3 == [each["state"] for each in node.machines()]
    planned = json.loads(node.inside("muster", "cluster", "create", "--json"))
    assert {NAME, "routed"} == {each["machine"] for each in planned}


def test_the_manuals_commands_uninstall_it(installed: Installed, node: Node) -> None:
    """It must be the last test."""
    guide = (PRODUCT / "docs/guides/uninstall.md").read_text()
    *_, machine, control_node = re.findall(r"```sh\n(.*?)```", guide, re.DOTALL)
    node.inside("bash", "-ec", machine + control_node, timeout=300)
    assert "" == node.inside("systemctl", "list-units", "--state=active", "--quiet", "muster*")
    as_owner(node, "pipx uninstall muster; ! find .local | grep muster_product")
    assert "unmanaged" != card_states(node)["enp2s0"]
    assert "10.20.0.1" not in node.inside("ip", "address")
    assert not re.search(r":(67|80|443|4200|8000|8100) ", node.inside("ss", "-ltun"))
    assert "ssh-" not in node.inside("cat", "/root/.ssh/authorized_keys")
    folders = ("/etc/systemd/system", "/opt", "/usr/local", "/var/cache", "/var/log", "/var/lib")
    assert "" == node.inside("find", *folders, "-maxdepth", "2", "-name", "muster*")
    assert installed.logins == node.inside("sh", "-ec", _LOGINS)
