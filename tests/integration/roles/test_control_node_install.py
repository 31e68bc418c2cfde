"""`muster control-node install` on a plain Debian 13 with two cards and no SSH key."""

import json
import re
import shutil
import subprocess
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

import pytest
import yaml
from PIL import Image, ImageDraw, ImageFont
from playwright.sync_api import Page, expect

from fleet.settings import CHECKOUT
from lab import machine as lab_machine
from lab.control_node import MODELS_FOLDER
from lab.wheels import WHEELS
from tests.support.control_node import NAME, Node, boot, laboratory
from tests.support.laboratory import inside
from tests.support.mission_control import approve, press, save_setting, submit, visit

pytestmark = [pytest.mark.long, pytest.mark.timeout(3600)]
_CLONE = "/root/muster"
_PIP = ("PIP_NO_INDEX=1", f"PIP_FIND_LINKS={WHEELS}")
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
# The second card is switched off, as Debian leaves it, and has a cable to `switch`.
_PREPARE = """
rm /root/.ssh/authorized_keys
echo root:owners-password | chpasswd
ip link add enp2s0 type veth peer name switch
ip link set switch up
"""
_LOGINS = "grep ^root: /etc/shadow; sshd -T | grep -i authentication; hostname"


@dataclass(frozen=True)
class Installed:
    """The machine, its logins before, and the installation's result."""

    node: Node
    logins: str
    done: "subprocess.CompletedProcess[str]"


def install(node: Node, program: str, *options: str) -> "subprocess.CompletedProcess[str]":
    command = (program, "control-node", "install", "--no-boot-files", *options)
    return node.attempt("env", *_PIP, *command, timeout=2400)


@pytest.fixture(scope="module")
def installed(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Installed]:
    folder = tmp_path_factory.mktemp("install")
    with laboratory(folder, "10.214.6.0/24") as settings:
        node = boot(settings, folder)
        clone = shutil.copytree(folder / "checkout", node.root / _CLONE.lstrip("/"))
        (clone / "inventory/group_vars/all.yml").write_text(yaml.safe_dump(_OWNERS))
        node.inside("sh", "-ec", _PREPARE)
        logins = node.inside("sh", "-ec", _LOGINS)
        yield Installed(node, logins, install(node, f"{_CLONE}/muster", "--yes"))


@pytest.fixture
def node(installed: Installed) -> Node:
    assert installed.done.returncode == 0, installed.done.stdout + installed.done.stderr
    return installed.node


def test_it_ends_with_a_link_that_signs_in(installed: Installed, node: Node) -> None:
    said = installed.done.stdout
    (token,) = re.findall(rf"https://{node.address}/agent/#sign-in=(\S+)", said)
    assert 201 == node.agent("POST", "/session", None, {"token": token}).status
    assert "Next: sudo muster assets build" in said


def test_the_second_card_serves_a_network_of_its_own(node: Node) -> None:
    assert "10.20.0.1/24" in node.inside("ip", "-brief", "address", "show", "enp2s0")
    node.inside("systemctl", "is-enabled", "muster-address.service")
    node.inside("curl", "-fs", "--cacert", "/var/lib/muster/ca/ca.crt", "https://10.20.0.1/healthz")
    ask = "from tasks.control_node.cards import dhcp_servers; print(*dhcp_servers('switch'))"
    assert "10.20.0.1" == node.inside(f"{_CLONE}/.venv/bin/python", "-c", ask).strip()


def test_it_is_one_of_its_machines_and_keeps_its_logins(installed: Installed, node: Node) -> None:
    assert [(NAME, "ready")] == [(each["name"], each["state"]) for each in node.machines()]
    assert installed.logins == node.inside("sh", "-ec", _LOGINS)


def test_the_clones_commands_act_on_the_control_node(node: Node) -> None:
    listing = (f"{_CLONE}/muster", "machine", "list", "--json")
    assert [NAME] == [each["name"] for each in json.loads(node.inside(*listing))]
    assert [] == json.loads(node.inside("env", "MUSTER_HOME=/root/other", *listing))


def test_commands_use_the_login_and_files_of_whoever_ran_sudo(node: Node) -> None:
    script = """useradd --create-home anna
        echo 'anna ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/anna
        su - anna -c 'ssh-keygen -q -t ed25519 -N "" -f ~/.ssh/id_ed25519
            cp .ssh/id_ed25519.pub .ssh/authorized_keys
            ssh-keyscan 10.20.0.1 >.ssh/known_hosts
            sudo muster machine add anna@10.20.0.1 --plan --json'"""
    assert NAME == json.loads(node.inside("sh", "-ec", script))["name"]
    own_file = "sudo muster ssh-key add .ssh/id_ed25519.pub --on all --plan"
    assert f"anna@{NAME}" in node.inside("su", "-", "anna", "-c", own_file)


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
    file = node.root / f"{_CLONE}/inventory/installed-{NAME}.yaml".lstrip("/")
    before = file.read_text()
    planned = install(node, "muster", "--mode", "beside-router", "--plan")
    assert "pxe_server_mode: dhcp → proxy" in planned.stdout, planned.stderr
    unasked = install(node, "muster", "--mode", "beside-router")
    assert (1, True) == (unasked.returncode, "Add --yes" in unasked.stderr), unasked.stderr
    assert before == file.read_text()


def test_the_owner_takes_the_first_steps_on_the_page(node: Node) -> None:
    def work(page: Page) -> None:
        steps = page.locator("#first-steps")
        expect(steps).to_contain_text("0 of 6")  # the control node is not the first PC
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
        visit(page, "")
        expect(steps).to_contain_text("2 of 6")

    node.on_page(work)


def test_a_second_run_changes_nothing(node: Node) -> None:
    """By the control node's own command, which hands over to the clone."""
    again = install(node, "muster", "--yes", "--json")
    assert 0 == again.returncode, again.stderr
    result = json.loads(again.stdout)
    assert ("10.20.0.1/24", []) == (result["network"]["address"], result["changes"])
    assert "#sign-in=" in result["sign_in"]
    log = node.inside("cat", "/var/log/muster-install.log")
    assert re.search(rf"^{NAME} .* changed=0 ", log, re.MULTILINE), log


def test_the_pages_settings_survive_the_playbook(node: Node) -> None:
    """It needs the two tests before it."""

    def work(page: Page) -> None:
        expect(page.locator("#first-steps")).to_contain_text("2 of 6")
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
        ("reboot {on} --plan", False, "is the control node"),
        ("run {on} --plan -- rm -r /var/lib/muster", False, "own keys and records"),
        ("run {on} --yes -- rm -r /var/cache/muster/second-disk", True, "keeps Muster's backups"),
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
    guide = (CHECKOUT / "docs/guides/uninstall.md").read_text()
    *_, machine, control_node = re.findall(r"```sh\n(.*?)```", guide, re.DOTALL)
    node.inside("bash", "-ec", machine + control_node, timeout=300)
    assert "" == node.inside("systemctl", "list-units", "--state=active", "--quiet", "muster*")
    assert "10.20.0.1" not in node.inside("ip", "address")
    assert not re.search(r":(67|80|443|4200|8000|8100) ", node.inside("ss", "-ltun"))
    assert "ssh-" not in node.inside("cat", "/root/.ssh/authorized_keys")
    folders = ("/etc/systemd/system", "/opt", "/usr/local", "/var/cache", "/var/log", "/var/lib")
    assert "" == node.inside("find", *folders, "-maxdepth", "2", "-name", "muster*")
    assert installed.logins == node.inside("sh", "-ec", _LOGINS)
