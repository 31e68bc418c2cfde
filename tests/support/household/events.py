"""What happens to a household. Muster is only given the commands of its manual."""

import re
import secrets
import shlex
import shutil
import subprocess
import time
from collections.abc import Iterator, Sequence
from contextlib import closing, contextmanager
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from socketserver import TCPServer
from threading import Thread

import yaml

from fleet.backups.repository import repository_of
from fleet.base.host.namespaces import run_in_namespace
from standalone.member.mdns_names import Announcer
from tests.support import compose_images
from tests.support.compose_lab import SERVE_IMAGES, docker_settings
from tests.support.control_node import NAME
from tests.support.household.checks import log
from tests.support.household.client import APPLICATION, GALLERY_FILE, SHARED_FOLDER, SHARING
from tests.support.household.house import GALLERY, KEEPER, OTHER, SPARE, House
from tests.support.kernel_machine import INSTALL
from tests.support.laptop import SECONDS
from tests.support.mission_control import save_setting
from tests.support.updates import bring_release, git, publish, publish_checkout, publish_release
from tests.support.waiting import wait_for


def prepare(house: House, release: str = "") -> None:
    """Three PCs and two applications, set up and moved by a release, or else by this checkout."""
    buy_pcs(house, release)
    enrol(house)
    set_up(house, "--on", KEEPER)
    deploy(house, "notes", NAME)
    deploy(house, "wiki", OTHER)
    if release:  # it refuses a machine that serves an application
        house.muster("job", "stop", "notes", "--yes")
        move_muster(house)
        house.muster("job", "start", "notes", "--yes")
    else:
        with no_downtime(house):
            move_muster(house)


def prepare_two(house: House) -> None:
    """A moved control node and one member, with three applications and the default backups."""
    buy_pcs(house, members=[KEEPER])
    enrol(house)
    set_up(house)
    assert repository_of(house.laptop.settings).second, "the default backups have no copy"
    for name, machine in ("notes", NAME), ("wiki", KEEPER), ("shop", KEEPER):
        deploy(house, name, machine)
    move_muster(house)


def buy_pcs(house: House, release: str = "", members: Sequence[str] = (KEEPER, OTHER)) -> None:
    """KEEPER also stands for Docker Hub."""
    laptop = house.laptop
    laptop.make_site()
    laptop.allow_compose_files()
    if release:
        publish_release(house.source, release)
    else:
        publish_checkout(house.source)
    git(laptop.folder, "clone", "--quiet", "source", "clone")
    laptop.product = laptop.folder / "clone"
    subprocess.run(["chown", "-R", "nobody:", laptop.product], check=True)
    for pc in (NAME, *members):
        house.add_pc(pc)
    house.on(KEEPER, SERVE_IMAGES)
    program = Path(compose_images.__file__).read_text()
    house.on(KEEPER, shlex.join(["python3", "-c", program, "busybox", "library/busybox:latest"]))
    for pc in house.pcs:
        house.on(pc, docker_settings(house.address(KEEPER)))
    laptop.offer_wheels(laptop.node)
    if release:
        bring_release(laptop.stand.settings, laptop.node.machine, release)


def enrol(house: House) -> None:
    house.laptop.start_up()
    house.laptop.enrol(NAME)
    house.laptop.wait_until_ready(NAME)
    house.muster("cluster", "create", "--servers=1", "--yes")
    for pc in house.pcs[1:]:
        house.laptop.enrol(pc)
    house.laptop.wait_until_ready(*house.pcs[1:])


def add_member(house: House, pc: str) -> None:
    house.add_pc(pc)
    house.on(pc, docker_settings(house.address(KEEPER)))
    house.on(pc, house.muster("machine", "add", pc, "--no-careful", "--json")["command"])

    def is_ready() -> bool:
        return (pc, "ready") in [(x["name"], x["state"]) for x in house.node.machines()]

    wait_for(f"{pc} to be ready", is_ready, SECONDS)


def set_up(house: House, *backup_options: str) -> None:
    house.muster("backup", "setup", *backup_options, "--yes")
    house.muster("backup", "kit", "--copied")
    later = ("--when", "0 3 29 2 *", "--yes", "--json")
    house.laptop.schedules = [house.muster("exec", "--on", NAME, *later, "--", "true")["id"]]
    house.laptop.make_key("tablet")


def deploy(house: House, name: str, machine: str) -> None:
    port = max((each.port for each in house.applications.values()), default=8080) + 1
    _deploy(house, name, machine, port, 1)
    house.add_application(name, machine, port).shares = name == GALLERY


def edit(house: House, name: str) -> None:
    known = house.applications[name]
    known.edition += 1
    _deploy(house, name, known.machine, known.port, known.edition)
    # A request from its downtime may still be waiting, and would fail during the next event.
    sent = set(known.client.acknowledged)
    wait_for(f"{name} to take a record", lambda: sent < known.client.acknowledged)


def _deploy(house: House, name: str, machine: str, port: int, edition: int) -> None:
    file = (Path("/root") if house.control else house.laptop.folder) / name / "compose.yaml"
    seen = house.node.root / file.relative_to("/") if house.control else file
    seen.parent.mkdir(exist_ok=True)
    values = [f"--set=PORT={port}", f"--set=EDITION={edition}", "--generate=PASSWORD"]
    if name == GALLERY:
        seen.write_text(GALLERY_FILE)
        values.append(f"--skip-backup={SHARED_FOLDER}")
    elif name in house.applications and house.applications[name].shares:
        seen.write_text(SHARING)
        values.append(f"--back-up={SHARED_FOLDER}")
    else:
        seen.write_text(APPLICATION)
    with no_downtime(house, but=[name]):
        said = house.muster(
            "job", "deploy", str(file), f"--on={machine}", "--memory=128", "--yes", *values
        )
        if "muster job publish" in " ".join(said.split()):  # an early release starts it open
            house.muster("job", "publish", name, "--yes")
            house.muster("volume", "backup", name, "--yes")  # or a restore would close it


def move_volume(house: House, name: str, machine: str) -> None:
    command = ("volume", "move", name, "--to", machine)
    with no_downtime(house, but=[name, *announced(house, name, *command)]):
        house.muster(*command, "--yes")
    house.locate_applications()
    assert machine == house.applications[name].machine


def restore_volume(house: House, name: str, machine: str) -> None:
    """On another machine, those that share its folder follow the one that backs that up."""
    leaves = machine != house.applications[name].machine
    for each in sorted([name, *house.sharing_with(name) * leaves], key=GALLERY.__eq__):
        _restore(house, each, machine)


def _restore(house: House, name: str, machine: str) -> None:
    # With --to, Muster would take it for the repetition of a move, and keep the files.
    to = ["--to", machine] * (machine != house.applications[name].machine)
    command = ("volume", "restore", name, *to)
    others = announced(house, name, *command)
    with no_downtime(house, but=[name, *others]):
        house.muster(*command, "--yes", "--force")
    house.locate_applications()
    assert machine == house.applications[name].machine
    house.applications[name].accept_loss()
    for other in others:
        house.applications[other].accept_loss_of_shared(house.applications[name].backed_up)


def announced(house: House, name: str, *command: str) -> list[str]:
    """The applications that share a folder with this one, and that the preview says it affects."""
    if not (others := house.sharing_with(name)):
        return []
    log.info("%s", preview := house.muster(*command, "--plan"))
    effects = [line for line in preview.splitlines() if "stays as it is" not in line]
    return [other for other in others if other in "\n".join(effects)]


def move_muster(house: House) -> None:
    house.muster("control-node", "move", NAME, "--yes")
    house.control = NAME
    house.node.allow_sandbox()


def add_servers(house: House) -> None:
    with no_downtime(house):
        house.muster("cluster", "create", "--servers=3", "--yes")


def revoke_key(house: House) -> None:
    house.muster("key", "revoke", "tablet", "--yes")
    house.revoked.append(house.laptop.key)
    made = house.muster("key", "create", "tablet", "--role=operator", "--yes", "--json")
    house.laptop.key = made["key"]


def change_setting(house: House) -> None:
    house.watts += 1
    watts = str(house.watts)
    house.node.on_page(lambda page: save_setting(page, "general", "Power per machine", watts))


def lose_application_records(house: House, name: str) -> None:
    """As after the restore of a backup from before the machine had applications."""
    machine = house.applications[name].machine
    files = f"cluster/{machine}.added cluster/{machine}.volumes jobs/*/{name}.json"
    house.on(house.control, f"cd /var/lib/muster; rm {files}")
    with no_downtime(house):
        house.muster("cluster", "repair", "--yes")


def device_takes_name(house: House, name: str) -> None:
    """It is switched off once Muster has reported it."""
    address = str((stand := house.laptop.stand).subnet.gateway)
    report = f"{name}.local leads to another device ({address})"
    with closing(run_in_namespace(stand.netns, lambda: Announcer(address))) as device:
        device._announce(f"{name}.local")
        wait_for("the condition", lambda: report in house.attempt("status", "--json").stdout, 420)


def update(house: House) -> None:
    with no_downtime(house):
        install_checkout(house)


def install_checkout(house: House) -> None:
    publish_checkout(house.source)
    publish(house.source, "Change", {"fleet/change.py": f"# {secrets.token_hex()}\n"})
    house.muster("self", "update", "--from", house.bring_source(house.control), "--yes")


@contextmanager
def no_downtime(house: House, but: Sequence[str] = ()) -> Iterator[None]:
    """The previews promise that other jobs keep running."""
    clients = [each.client for name, each in house.living.items() if name not in but]
    for client in clients:
        client.failures.clear()
        client.is_watched = True
    try:
        yield
    finally:
        for client in clients:
            client.is_watched = False
    failures = [failure for client in clients for failure in client.failures]
    assert not failures, failures


def roll_back(house: House) -> None:
    with no_downtime(house):
        house.muster("self", "rollback", "--yes")


def pc_dies(house: House, pc: str) -> None:
    house.switch_off(pc)


def pc_returns(house: House, pc: str) -> None:
    house.switch_on(pc)


def replace_member(house: House, pc: str) -> None:
    """Its applications lose what they got after the last backup, and the others lose nothing."""
    lost = {name: each for name, each in house.applications.items() if each.machine == pc}
    for each in lost.values():
        each.accept_loss()
    offer = f"muster machine replace {pc}"
    wait_for("the offer", lambda: offer in house.attempt("status", "--json").stdout, 420)
    began = time.monotonic()
    with no_downtime(house):
        said = house.muster("machine", "replace", pc, "--yes")
    log.info("%s\nReplacing %s took %d s.", said, pc, time.monotonic() - began)
    house.locate_applications()
    assert lost.keys() <= house.living.keys()


def replaced_member_returns(house: House, pc: str) -> None:
    """The repair is what the hourly check does."""
    with no_downtime(house):
        house.switch_on(pc)
        house.muster("cluster", "repair", "--yes")
    named = re.findall(rf"{pc} is back\. (\S+) on it", house.attempt("status", "--json").stdout)
    assert named, "its newer data is not named"
    for folder in named:
        house.on(pc, f"grep -rq --include=records --include='saved-*' . {folder}")


def receive_notifications(house: House) -> list[bytes]:
    """Start the owner's server. The list grows with what it gets."""
    stand, received = house.laptop.stand, list[bytes]()

    class Receiver(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            received.append(self.rfile.read(int(self.headers["Content-Length"])))
            self.send_response_only(200)
            self.end_headers()

    place = str(stand.subnet.gateway), 8199
    server = run_in_namespace(stand.netns, lambda: TCPServer(place, Receiver))
    Thread(target=stand.running.enter_context(server).serve_forever).start()
    stand.running.callback(server.shutdown)
    house.muster("settings", "add", "notify_urls", "json://{}:{}".format(*place))
    return received


@contextmanager
def one_notification(house: House) -> Iterator[None]:
    """The control node dies in this block, and a member tells the owner's server so."""

    def watchers() -> list[str]:
        ask = "systemctl is-active muster-watcher.timer || :"
        return [pc for pc in house.pcs if "active" == house.on(pc, ask)]

    received = receive_notifications(house)
    (watcher,) = wait_for("a member to watch", watchers, SECONDS)
    yield
    received.clear()
    # Each start counts as a minute.
    house.on(watcher, "for _ in $(seq 14); do systemctl start muster-watcher.service; done")
    log.info("%s has sent %s", watcher, received)
    assert [True] == [NAME.encode() in each for each in received]


def cut_power(house: House) -> None:
    house.may_have_lost_check = True
    for pc in (running := list(house.pcs)):
        house.switch_off(pc)
    for pc in running:
        house.switch_on(pc)


def new_address(house: House, machine: str) -> None:
    """With another client id, a PC gets another lease."""
    before = house.address(pc := house.pc_of(machine))
    script = f"""systemctl stop dhcp-client; rm -f /var/lib/dhcpcd/*.lease
        sed -i 's/--clientid[^ ]*/--clientid=pc{secrets.token_hex(4)}/' \
            /etc/systemd/system/dhcp-client.service
        systemctl daemon-reload; systemctl start dhcp-client"""
    house.on(pc, script)
    assert before != house.address(pc)


def lose_control_node(house: House) -> None:
    replace_control_node(house)
    restore_muster(house)


def replace_control_node(house: House) -> None:
    """Its applications lose what they got after the last backup."""
    house.switch_off(house.control)
    for each in house.applications.values():
        if each.machine == NAME:
            each.accept_loss()
    house.add_pc(SPARE, NAME)
    house.control = SPARE
    house.on(SPARE, docker_settings(house.address(KEEPER)))
    house.laptop.offer_wheels(house.node)
    house.on(SPARE, f"{INSTALL} git; git clone -q {house.bring_source(SPARE)} /root/muster")
    variables = house.laptop.offer_cluster_programs(house.node) | {
        "provisioning_api_compiler": False,
        "provisioning_api_embeddings": False,
    }
    (house.root(SPARE) / "root/muster/inventory/group_vars/all.yml").write_text(
        yaml.dump(variables)
    )


def restore_muster(house: House) -> None:
    """With the kit from before the move."""
    shutil.copy(house.laptop.settings.home / "recovery_kit.json", house.node.root / "root")
    install = "muster/muster control-node install --from recovery_kit.json --no-boot-files --yes"
    house.on(house.control, install)
    house.node.allow_sandbox()


def old_control_node_returns(house: House) -> None:
    house.switch_on(NAME)
    house.on(NAME, "systemctl is-system-running --wait || :")
    states = "systemctl is-active nomad consul muster-job-names muster-dnsmasq; docker ps -q"
    assert ["inactive"] * 4 == (found := house.on(NAME, f"set +e; {states}").split()), found
