"""A move's commit point, what it takes along, and the machines that it refuses.

The machine's script runs for real, in a folder. SSH, systemctl and the restore are fakes.
"""

import json
import os
from contextlib import suppress
from pathlib import Path

import pytest

from catalogue.home.previews.moving import check_facts, preview
from cli.commands import control_node_move as command
from fleet.backups import control_node_move
from fleet.base.host.network_cards import Card
from fleet.home import active, lan, todo
from fleet.home.settings import Settings
from fleet.machines.registry.database import open_registry
from runtime.up.environment import environment
from runtime.up.moving import run_until_moved
from standalone.base.errors import InvalidRequest, SetupFailed, Unreachable
from standalone.updater.source import Source
from tasks.home.move import contents
from tasks.home.move.target import SCRIPT, Target
from tests.support.cluster import ready_machine

MACHINE = ready_machine("attic", "192.0.2.1", ())
RECORD = control_node_move.Move(machine=MACHINE, run="0" * 32)
FIT = "system=debian 13\nbits=64\nhostname=attic\nmemory=1900000\nfree=  9000000\n"
SOCKET = (
    'tcp LISTEN 0 511 0.0.0.0:{} 0.0.0.0:* users:(("{name}",pid=7,fd=5),("{name}",pid=8,fd=5))\n'
)
FIT += SOCKET.format(22, name="sshd") + SOCKET.format(443, name="nginx")


class Killed(BaseException):
    """Stands for kill -9: the move handles only errors."""


def put(folder: Path, files: dict[str, str]) -> None:
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)
        (folder / name).chmod(0o755)


@pytest.fixture
def laptop(tmp_path: Path) -> Settings:
    put(tmp_path, {"site/playbook.yaml": "[]", "home/run/up.lock": ""})
    return Settings(home=tmp_path / "home", site=tmp_path / "site", cache_dir=tmp_path / "cache")


@pytest.fixture
def root(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The files of a machine on standby. While it has the file `off`, ssh fails."""
    root = tmp_path / "machine"
    fakes = ("bin/systemctl", "opt/muster/.venv/bin/python", "usr/local/bin/muster")
    empty = ("etc/muster/standby", "etc/systemd/system/muster.target", "var/lib/muster/version")
    put(root, dict.fromkeys(fakes, "#!/bin/sh\n") | dict.fromkeys(empty, ""))
    script = f"[ ! -e off ] || exit 255\n{SCRIPT.read_text()}"
    shell = ["env", f"--chdir={root}", f"PATH={root}/bin:{os.defpath}", "sh", "-c", script, "move"]
    monkeypatch.setattr(Target, "command", lambda _, *arguments: [*shell, *arguments])
    return root


def up(laptop: Settings, *, moves: bool) -> int:
    """How often `up` starts Muster's services."""
    starts = []

    def run() -> int:
        active.require_active(laptop)
        if moves and not starts:
            open_registry(laptop.registry_url).close()
            control_node_move.write(laptop, RECORD, "copying")
        starts.append(1)
        return 0

    with suppress(Killed, active.NotActive):
        run_until_moved(laptop, run)
    return len(starts)


def fail_at(patch: pytest.MonkeyPatch, point: str, error: BaseException) -> None:
    when, step = point.split()
    real = getattr(Target, step)

    def failing(*arguments: object) -> None:
        if when == "after":
            real(*arguments)
        raise error

    patch.setattr(Target, step, failing)


@pytest.mark.parametrize("error", [Killed(), SetupFailed("No answer.")], ids=["killed", "failed"])
@pytest.mark.parametrize("point", ["after load", "before commit", "after commit"])
def test_an_interrupted_move_leaves_one_active_muster(laptop, root, point, error) -> None:
    stays = point != "after commit"
    with pytest.MonkeyPatch.context() as patch:
        fail_at(patch, point, error)
        assert 1 + (stays and isinstance(error, SetupFailed)) == up(laptop, moves=True)
    assert stays == up(laptop, moves=False) == (root / "etc/muster/standby").exists()
    assert stays == len(todo.read(laptop.todo_file))
    up(laptop, moves=True)
    assert not active.is_active(laptop)
    assert not (root / "etc/muster/standby").exists()


def test_the_laptop_does_not_start_while_the_commit_is_in_doubt(laptop, root) -> None:
    (root / "off").touch()
    control_node_move.write(laptop, RECORD, "copying")
    assert 1 == up(laptop, moves=False)
    control_node_move.write(laptop, RECORD, "committing")
    with pytest.raises(SetupFailed, match="may have moved to attic"):
        up(laptop, moves=False)


def test_a_doubt_is_settled_at_the_machines_present_address(laptop, root, monkeypatch) -> None:
    leased = MACHINE.model_copy(update={"address": "192.0.2.2"})
    monkeypatch.setattr("runtime.up.moving.known_machines", lambda _: [leased])
    (root / "etc/muster/standby").unlink()
    control_node_move.write(laptop, RECORD, "committing")
    assert 0 == up(laptop, moves=False)
    assert "https://192.0.2.2/agent/" == active.read(laptop).reason()[1]["url"]


def test_a_late_commit_fails_and_an_active_node_is_not_overwritten(laptop, root) -> None:
    target = Target(laptop, MACHINE, print)
    target.load(laptop.site, "first", "laptop")
    assert target.withdraw()
    with pytest.raises(SetupFailed, match="withdrawn"):
        target.commit("first")
    (root / "etc/muster/standby").unlink()
    with pytest.raises(SetupFailed, match="active control node already"):
        target.load(laptop.site, "second", "laptop")


def test_a_former_control_node_is_installed_anew_with_the_same_code(laptop, root) -> None:
    """Its takeover has deleted the watch, without which it would never take over again."""
    marker = "var/lib/muster-move/installed"
    put(root, {marker: "same\n", "etc/muster/superseded": ""})
    (root / "etc/muster/standby").unlink()
    target = Target(laptop, MACHINE, (told := []).append)
    with pytest.raises(SetupFailed, match="The step “install”"):  # there is nothing to install
        target.install({}, "same")
    put(root, {marker: "same\n"})
    target.install({}, "same")
    assert "Muster is installed on attic already." == told[-1]


def test_a_control_nodes_site_is_kept_each_time_that_it_becomes_a_standby(laptop, root) -> None:
    target = Target(laptop, MACHINE, print)
    for history in ("first", "second"):
        put(root, {"etc/muster/site/.git/HEAD": history, "etc/muster/superseded": ""})
        (root / "etc/muster/standby").unlink()
        for _ in range(2):
            with pytest.raises(SetupFailed):  # there is nothing to install
                target.install({}, "same")
    kept = root.glob("var/lib/muster-move/former-*/site/.git/HEAD")
    assert ["first", "second"] == sorted(each.read_text() for each in kept)


def test_a_repeated_copy_sends_only_what_is_missing_or_cut(laptop, root, tmp_path) -> None:
    put(old := tmp_path / "assets", {"v 1/whole": "whole", "v 1/cut": "all of it"})
    (old / "live").symlink_to("v 1")
    target, new = Target(laptop, MACHINE, print), root / "var/lib/muster/assets"
    target.copy(old, Path("/var/lib/muster/assets"))
    os.link(new / "live/whole", first := tmp_path / "first")
    (new / "live/cut").write_text("all")
    target.copy(old, Path("/var/lib/muster/assets"))
    assert "all of it" == (new / "live/cut").read_text()
    assert first.samefile(new / "live/whole")


def test_the_owners_settings_move_and_the_laptops_do_not(laptop, monkeypatch) -> None:
    """A flow gets every setting as a variable."""
    owners = {"install_keymap": "de", "notify_urls": "json://a:b@c/", "api_keys": ["a" * 64]}
    given = Settings(home=laptop.home, api_port=1, lan=True, agent_open_on_loopback=True, **owners)
    before = contents.owners_settings(laptop)
    for name, value in environment(given, {}).items():
        if name.startswith("MUSTER_"):
            monkeypatch.setenv(name, value)
    assert before | owners == json.loads(json.dumps(contents.owners_settings(Settings())))


def test_the_site_moves_without_its_secrets(laptop, tmp_path) -> None:
    names = ("operations/a.sh", "muster.toml", "recovery_kit.json", "key", ".git/config")
    put(tmp_path, {f"site/{name}": "" for name in names} | {"elsewhere.yaml": ""})
    moved = {"ssh_key_path": laptop.site / "key", "agent_policy": tmp_path / "elsewhere.yaml"}
    files = contents.installation(Settings(home=laptop.home, site=laptop.site, **moved), MACHINE)
    site = {name.removeprefix("site/") for name in files if name.startswith("site/")}
    assert {"operations/a.sh", "playbook.yaml", "policy.yaml"} == site
    assert {"source/muster", "source/source.json"} < set(files)


@pytest.mark.parametrize(
    ("fact", "reason"),
    [
        ("system=debian 12", "needs a 64-bit Debian 13"),
        ("bits=32", "32 bit"),
        ("hostname=nas", "“nas”"),
        ("muster=yes", "a Muster of its own"),
        ("used=/etc/muster/site", "a Muster of its own"),
        ("memory=900000", "has 0.9 GB"),
        ("free=lots", "4 GB of free disk space"),
        (SOCKET.format(443, name="caddy"), r"attic: 443 \(caddy\)\."),
        (SOCKET.format(80, name="nginx"), r"attic: 80 \(nginx\)\."),
        (SOCKET.format(8143, name="docker-proxy"), r"attic: 8143 \(notes\)\."),
    ],
)
def test_an_unfit_machine_is_refused(laptop, fact, reason) -> None:
    check_facts(laptop, "attic", FIT)
    check_facts(laptop, "attic", f"{FIT}redirect=yes\n" + SOCKET.format(80, name="nginx"))
    check_facts(
        laptop, "attic", f"{FIT}muster=yes\nstandby=yes\n" + SOCKET.format(80, name="nginx")
    )
    with pytest.raises(InvalidRequest, match=reason):
        check_facts(laptop, "attic", FIT + fact, lambda: {8143: "notes", 8080: "wiki"})


@pytest.mark.parametrize(("names", "url"), [("a", "/gone"), ("abc", "https://example.org/m")])
def test_the_preview_warns_of_one_server_and_a_local_source(laptop, monkeypatch, names, url):
    monkeypatch.setattr("catalogue.home.previews.moving.source_of", lambda: Source(url))
    fleet = [MACHINE.model_copy(update={"name": n, "labels": {"cluster": "server"}}) for n in names]
    text = " ".join(line.to("en") for line in preview(laptop, fleet[0], fleet))
    assert url in text
    assert (names == "a") == ("only server" in text) == ("--from" in text)


def test_the_laptop_finds_the_control_node_at_a_new_address(laptop, root, monkeypatch, capsys):
    """Unlike `up`, the command has no --lan. The network is a fake."""
    up(laptop, moves=True)
    lan.record_address(lan.at_address(laptop, "192.0.2.9"))
    card = Card("eth0", "192.0.2.9")
    monkeypatch.setattr("fleet.home.own_names.recent_cards", lambda: [card])
    found = {MACHINE.id: "192.0.2.2"}
    monkeypatch.setattr("monitor.address_search.AddressSearch.find", lambda *_: found)
    searching = laptop.model_copy(update={"mdns": True})
    monkeypatch.setattr(command, "settings_for_machines", lambda: searching)
    for given in (None, "192.0.2.3"):
        command.move("attic", address=given)
        assert f"@{given or '192.0.2.2'} " in capsys.readouterr().out
    with pytest.raises(InvalidRequest, match="new IP address"):
        command.move("attic", address="attic.local")
    (root / "off").touch()
    with pytest.raises(Unreachable, match="move attic --address"):
        command.move("attic")
