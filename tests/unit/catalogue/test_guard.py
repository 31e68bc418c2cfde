"""Every operation against every kind of loss."""

import re
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace

import pytest
import yaml

from catalogue import guard, requests, restores
from catalogue.applications.previews.shared_folders import Placing
from catalogue.disturbance import Disturbance
from catalogue.entries import deployed, operations
from catalogue.guard import Situation
from catalogue.machines.commands import disturbance_of
from catalogue.machines.previews import leaving
from catalogue.parameters import values_in
from clients.cluster.workload import Snapshot
from clients.ssh.shell import CommandResult
from fleet.base.messages import LANGUAGES
from fleet.cluster.impact import Allocation
from fleet.cluster.status import ClusterStatus, Member
from fleet.machines.ansible.run_effects import Effects, in_words
from fleet.models import choices as model_choices
from fleet.models.choices import PARTIAL, ModelChoice
from flows.playbooks.report import Reporter
from standalone.base.errors import InvalidRequest
from standalone.base.product import PRODUCT
from tasks.machines.ansible.events import EventReader

OFF, REBOOT = Disturbance("off"), Disturbance("reboot")


def situation(dead="", servers="abc", running=(), **more) -> Situation:
    members = tuple(
        Member(
            name=name,
            is_server=name in servers,
            votes=name in servers,
            is_alive=name not in dead,
            runs_jobs=True,
        )
        for name in "abcd"
    )
    status = ClusterStatus(members=members)
    cluster = Snapshot(status=status, leaders=frozenset("a"), allocations=running, has_nomad=True)
    return Situation(members="abcd", cluster=cluster, **more)


def kinds(disturbances, seen: Situation) -> set[str]:
    """The kinds of loss; with ! those that are refused."""
    found = guard.losses(disturbances, seen)
    for loss in found:
        assert len({loss.text.to(language) for language in LANGUAGES}) == len(LANGUAGES)
    return {loss.kind + "!" * loss.is_refused for loss in found}


# a is the control node and a server whose partner b is dead; it has a job's only instance.
WORST = situation(
    dead="b",
    running=(Allocation(job="web", machine="a"),),
    control_node="a",
    logins={"a": "admin"},
    runs=["handle-call-home (pc-7)"],
)
DOWN = "muster quorum job run"


class FakeShell:
    """A machine on which every command prints the same."""

    is_preview = True
    machine = SimpleNamespace(name="a", packages=())

    def __init__(self, text):
        self.text = text

    def output(self, argv, **limits):
        return self.text

    def run(self, argv, **limits):
        return CommandResult(0, self.text, "", cut=False)


class FakeCluster:
    """Three servers, and any job with one instance."""

    settings = SimpleNamespace(home=Path("/nonexistent"))
    fleet = tuple(
        SimpleNamespace(id=name, name=name, labels={"cluster": "server"}, address="", state="ready")
        for name in "abc"
    )

    def machine(self, name, member=False):
        return next(each for each in self.fleet if each.name == name)

    def answering(self):
        return list(self.fleet)

    def job(self, name):
        state = {"is_stopped": False, "allocations": WORST.cluster.allocations, "groups": {"g": 1}}
        state |= {"is_application": False}
        return SimpleNamespace(name=name, group_to_scale=lambda count, group: "g", **state)

    def __init__(self, **gigabytes):
        self.sizes = [SimpleNamespace(machine=n, memory_bytes=gb) for n, gb in gigabytes.items()]

    def jobs(self, work):
        models = {name: {"qwen"} for name in ("expert-qwen", "expert-qwen-shared", "expert-own")}
        more = {"capacity": lambda: self.sizes, "models": lambda prefix: models}
        more |= {"scaled": lambda *_: None, "plan": lambda job: SimpleNamespace(obstacles=())}
        return work(SimpleNamespace(listing=list, latest=lambda name: None, **more))


def unit(name, **properties):
    usual = {"Id": name, "LoadState": "loaded", "ActiveState": "active", "Enabled": "enabled"}
    return "\n".join(f"{key}={value}" for key, value in (usual | properties).items())


def row(name, expected="", machine_says=None, /, **given):
    return pytest.param(name, given, machine_says, set(expected.split()), id=f"{name} {given}")


TABLE = [
    row("install-packages", "", "Inst htop (3)", package="htop"),
    row("install-packages", "ssh!", "Remv openssh-server [1]", package="other-sshd"),
    row("install-packages", "ssh!", "Remv sudo [1]", package="sudo-ldap"),
    row("install-packages", "boot!", "Remv systemd [257]", package="elogind"),
    row("install-packages", "network", "Remv ifupdown [1]", package="ifupdown2"),
    row("install-packages", "muster!", "Remv nginx:amd64 [1]", package="other-httpd"),
    row("install-packages", "job", "Remv docker.io [26]", package="podman-docker"),
    row("remove-packages", "", package="vlc"),
    row("remove-packages", "ssh!", package="python3"),
    row(
        "remove-packages", "ssh!", "Remv openssh-server [1]\nRemv libwrap0 [1]", package="libwrap0"
    ),
    row("remove-packages", "network!", package="iproute2"),
    row("remove-packages", "network", package="dnsmasq-base,network-manager", machine="c"),
    row("remove-packages", "boot!", package="systemd-sysv"),
    row(
        "remove-packages", "boot! boot", "Remv udev [1]\nRemv linux-image-amd64 [6]", package="udev"
    ),
    row("remove-packages", "boot", package="grub-pc"),
    row("remove-packages", "muster!", package="postgresql"),
    row("remove-packages", "muster!", package="nginx"),
    row("remove-packages", "muster", package="restic"),
    row("remove-packages", "", package="postgresql", machine="c"),
    row("remove-packages", "quorum! quorum job", package="nomad"),
    row("update-machines", "quorum job"),
    row("update-machines", DOWN, reboot=True),
    row("reboot-machines", DOWN),
    row("reboot-machines", "", machine="d"),
    row("power-off-machines", DOWN),
    row("wake-machines"),
    row("restart-service", "", service="ssh"),
    row("restart-service", "network", service="networking.service"),
    row("restart-service", "muster run", service="muster-worker"),
    row("restart-service", "quorum", service="consul"),
    row("restart-service", "job", service="docker"),
    row("restart-service", "quorum", unit("x.service", Dependents="nomad.service"), service="x"),
    row("start-service", "", unit("cron.service"), service="cron"),
    row(
        "start-service",
        "ssh!",
        unit("x", ActiveState="failed", Conflicts="ssh.socket"),
        service="x",
    ),
    row("stop-service", "", service="cron"),
    row("stop-service", "ssh!", unit("ssh.service"), service="an-alias"),
    row("stop-service", "network!", service="NetworkManager"),
    row("stop-service", "boot", service="systemd-udevd"),
    row("stop-service", "muster! run", service="postgresql@17-main"),
    row("stop-service", "muster! run", service="muster-dnsmasq"),
    row("stop-service", "muster", service="muster-certificate.timer"),
    row("stop-service", "quorum job", service="nomad"),
    row("stop-service", "", unit("nomad.service", ActiveState="inactive"), service="nomad"),
    row("enable-service", "", service="ssh"),
    row("disable-service", "ssh!", service="ssh.socket"),
    row("disable-service", "network!", unit("networking.service"), service="networking"),
    row("disable-service", "quorum", service="consul"),
    row("run-command", "", command=["apt-get", "clean"]),
    row("run-command", "ssh", command=["sudo", "systemctl", "--now", "disable", "ssh"]),
    row("run-command", "boot network", command=["apt", "-y", "purge", "udev", "iproute2"]),
    row("run-command", DOWN, command=["sh", "-c", "sync && /sbin/shutdown -r now"]),
    row("set-timezone", zone="UTC"),
    row("use-disk", serial="S2"),
    row("release-disk"),
    row("forget-disk", disk="sdb"),
    row("add-user", user="admin"),
    row("remove-user", user="anna"),
    row("remove-user", "ssh!", user="admin"),
    row("remove-user-key", user="anna", key="SHA256:" + "a" * 43),
    row("add-ssh-key", key="any"),
    row("remove-ssh-key", key="me@desk"),
    row("clean-machines"),
    row("add-room", room="kitchen"),
    row("test-room", room="kitchen"),
    row("set-room", room="kitchen"),
    row("add-to-group", group="office"),
    row("remove-from-group", group="office"),
    row("drain-machine", "job", "", machine="a"),
    row("drain-machine", "", "", machine="c"),
    row("retire-machine", "quorum job", "", machine="a"),
    row("retire-machine", "quorum", "", machine="c"),
    row("add-volume", "quorum", volume="data", machine="c"),
    row("remove-volume", "quorum", volume="data", machine="c"),
    row("stop-expert", "", "", name="web"),
    row("stop-expert", "muster", "", name="pipecatapp"),
    row("scale-expert", "", "", name="pipecatapp", count=2),
    row("scale-expert", "muster", "", name="pipecatapp", count=0),
    row("roll-back-expert", name="web"),
    row("update-job", name="web"),
    row("publish-job", name="web"),
    row("remove-job", name="web"),
    row("delete-file", name="web", path="/data/a"),
    row("rename-file", name="web", path="/data/a", new_name="b"),
    row("start-job", name="web"),
    row("restart-job", name="web"),
    row("dispatch-job", name="web"),
]


@pytest.mark.parametrize(("name", "given", "machine_says", "expected"), TABLE)
def test_what_an_operation_would_cost(name, given, machine_says, expected):
    operation = operations()[name]
    values = values_in(operation.parameters, given)
    disturbs = operation.disturbs(values)
    if machine_says is not None:
        looked_at = FakeCluster() if operation.on_cluster else FakeShell(machine_says)
        disturbs = next(operation.steps(looked_at, **values)).disturbs or disturbs
    machine = disturbs.machine if operation.on_cluster else given.get("machine", "a")
    assert expected == kinds({machine: disturbs}, WORST)


def test_the_table_has_every_operation_and_every_kind_of_loss():
    assert set(deployed()) == {each.values[0] for each in TABLE}
    named = {kind.rstrip("!") for each in TABLE for kind in each.values[3]}
    assert set(guard.KINDS) == named | {"only-server"}


def volume_on(machine, *jobs):
    return Placing([], ["data"], machine, machine).disturbances(jobs)


def check_mode(action, host="a", stdout="", **arguments):
    result = {"changed": True, "stdout": stdout, "invocation": {"module_args": arguments}}
    data = {"host": host, "task": "Do it", "task_action": action, "res": result}
    report = Reporter(SimpleNamespace(info=lambda *_: None), None)
    report(EventReader(str).read({"event": "runner_on_ok", "event_data": data}))
    return report.disturbances


REMOVAL = "0 upgraded, 0 newly installed, 2 to remove\nRemv openssh-server [1]\nPurg libwrap0 [1]"
OUTSIDE = [
    ("deploy-expert", {"": Disturbance(interrupts=())}, ""),
    ("deploy-expert", {"": Disturbance(interrupts=("web",))}, "job"),
    ("deploy-expert", {"": Disturbance(interrupts=("pipecatapp",))}, "job muster"),
    ("restore-volume", volume_on("a", "web"), "job"),
    ("restore-volume", volume_on("a"), ""),
    ("restore-cluster", restores.of_members("d", ()), ""),
    ("restore-cluster", restores.of_members("cd", ["pipecatapp"]), "job muster quorum"),
    ("replace-machine", {"a": Disturbance(abandons=("/mnt/photos",))}, "data"),
    ("move-volume", volume_on("a", "web"), "job"),
    ("move-volume", volume_on("c", "web"), ""),
    ("upgrade-cluster", {"c": Disturbance(restarts=("nomad",))}, "quorum"),
    ("upgrade-cluster", {"d": Disturbance(restarts=("nomad",))}, ""),
    ("run-plan", {"a": Disturbance(stops=("ssh",))}, "ssh!"),
    ("run-playbook", check_mode("copy", dest="/etc/ssh/sshd_config"), ""),
    ("run-playbook", check_mode("apt", stdout=REMOVAL), "ssh"),
    ("run-playbook", check_mode("service", name="ssh", state="stopped"), "ssh"),
    ("run-playbook", check_mode("systemd", name="networking", enabled=False), "network"),
    ("run-playbook", check_mode("service", name="ssh", state="started", enabled=True), ""),
    ("provision-machine", check_mode("service", "c", name="consul", state="restarted"), "quorum"),
    ("provision-machine", check_mode("reboot"), DOWN),
]


@pytest.mark.parametrize(("name", "disturbances", "expected"), OUTSIDE)
def test_what_a_flow_outside_the_catalogue_would_cost(name, disturbances, expected):
    assert set(expected.split()) == kinds(disturbances, WORST)


def test_every_deployment_is_guarded_or_listed_with_its_reason():
    listed = yaml.safe_load((PRODUCT / "prefect.yaml").read_text())["deployments"]
    page = (PRODUCT / "docs/reference/operation-rules.md").read_text()
    section = page.partition("| not checked | why |")[2]
    rows = re.findall(r"^\| (`.+`) \| \w.{20,} \|$", section.partition("\n\n")[0], re.MULTILINE)
    exempt = re.findall(r"`([a-z-]+)`", " ".join(rows))
    changing = [each["name"] for each in listed if "agent:read" not in each["tags"]]
    assert sorted(changing) == sorted([*exempt, *{name for name, _, _ in OUTSIDE}])


def test_a_playbooks_title_ends_with_the_guards_warnings():
    effects = Effects(files=1, losses={"en": "This stops ssh.", "de": ""})
    assert "1 file changes, nothing restarts. This stops ssh" == in_words(effects)["en"]


@pytest.mark.parametrize(
    ("name", "answers", "is_refused"), [("c", True, True), ("c", False, False), ("d", True, False)]
)
def test_retiring_or_reinstalling_without_a_drain(monkeypatch, name, answers, is_refused):
    async def fake_present(settings, machines):
        return machines if answers else []

    monkeypatch.setattr(leaving, "present", fake_present)
    monkeypatch.setattr(leaving, "members", list)
    monkeypatch.setattr(requests, "observe", lambda *_: WORST)
    for leave in (leaving.retirement, leaving.reinstallation):
        request = requests.assess(None, [], {name: leave(None, SimpleNamespace(name=name))})
        assert is_refused == ("quorum" in request.kinds)


@pytest.mark.parametrize("name", ["drain-machine", "retire-machine"])
@pytest.mark.parametrize(
    ("sizes", "job", "is_named"),
    [
        ({"a": 8, "b": 7.9}, "expert-qwen", False),
        ({"a": 8, "b": 4}, "expert-qwen", True),
        ({"a": 8}, "expert-qwen", True),
        ({"a": 8, "b": 8}, "expert-qwen-shared", True),
        ({"a": 8, "b": 8}, "expert-own", True),
    ],
)
def test_a_model_that_moves_first_is_no_loss(monkeypatch, name, sizes, job, is_named):
    monkeypatch.setattr(model_choices, "last_order", lambda _: {"machines": {}})
    disturbs = next(operations()[name].steps(FakeCluster(**sizes), "a")).disturbs
    seen = situation(running=(Allocation(job=job, machine="a"),))
    assert is_named == ("job" in kinds({"a": disturbs}, seen))


@pytest.mark.parametrize(
    ("order", "choices"),
    [
        ({}, {}),
        ({PARTIAL: True}, {}),
        ({"machines": {}}, {"a": ModelChoice(model="qwen")}),
        ({"machines": {}}, {"b": ModelChoice(is_stopped=True)}),
    ],
)
def test_a_model_does_not_move_against_the_owners_choice(monkeypatch, order, choices):
    monkeypatch.setattr(model_choices, "last_order", lambda _: order)
    monkeypatch.setattr(model_choices, "read", lambda _: choices)
    assert (
        () == next(operations()["drain-machine"].steps(FakeCluster(a=8, b=8), "a")).disturbs.moves
    )


@pytest.mark.parametrize(
    ("name", "approved", "expected"),
    [("a", "b", {"quorum"}), ("a", "a", set()), ("d", "ab", set())],
)
def test_a_reinstallation_counts_the_servers_that_wait_for_theirs(name, approved, expected):
    wipe = Disturbance(stops=("consul", "nomad"), wipes=True)
    assert expected == kinds({name: wipe}, situation(approved=approved))


def test_every_unit_of_a_control_node_is_guarded():
    """The names come from the roles that install them."""
    role = yaml.safe_load((PRODUCT / "roles/provisioning_api/vars/main.yml").read_text())
    units = {f"muster-{each['name']}" for each in role["__provisioning_api_units"]}
    for path in PRODUCT.glob("roles/p[rx]*/tasks/*.yml"):
        units |= {*re.findall(r"(?:name: |')([\w-]+\.(?:service|timer|target))", path.read_text())}
    assert {"nginx.service", "muster-dnsmasq.service", "muster-certificate.timer"} < units
    seen = Situation(control_node="a")
    assert [] == [each for each in units if not kinds({"a": Disturbance(stops=(each,))}, seen)]


@pytest.mark.parametrize(
    ("change", "names", "seen", "expected"),
    [
        (OFF, "cd", situation(), ""),
        (OFF, "bc", situation(), "quorum"),
        (REBOOT, "abcd", situation(), ""),
        (Disturbance(restarts=("consul",)), "abc", situation(), ""),
        (Disturbance(stops=("consul",)), "bc", situation(), "quorum"),
        (OFF, "c", situation(dead="b"), "quorum"),
        (REBOOT, "c", situation(dead="b"), "quorum"),
        (REBOOT, "bd", situation(dead="b"), ""),
        (REBOOT, "a", situation(servers="a"), "only-server"),
        (OFF, "a", situation(servers="a"), "quorum"),
        (Disturbance(), "a", situation(servers="a"), ""),
        (OFF, "a", Situation(members="a"), "quorum"),
        (OFF, "a", Situation(), ""),
    ],
)
def test_quorum(change, names, seen, expected):
    assert set(expected.split()) == kinds(dict.fromkeys(names, change), seen)


def test_restarting_the_only_servers_nomad_is_no_lost_quorum():
    [loss] = guard.losses({"a": Disturbance(restarts=("nomad",))}, situation(servers="a"))
    assert ("only-server", False) == (loss.kind, loss.needs_force)
    assert loss.text.to("en").endswith("no job can start or move during the restart.")


def test_jobs_that_lose_their_last_instance_are_named():
    running = (
        *(Allocation(job="web", machine=name) for name in "cd"),
        *(Allocation(job="pair", machine="d") for _ in range(2)),
        Allocation(job="db", machine="d"),
        Allocation(job="db", machine="a", is_healthy=False),
        Allocation(job="other", machine="a"),
    )
    [off] = guard.losses(dict.fromkeys("cd", OFF), situation(running=running))
    assert "db, pair, web" == off.text.values["jobs"]
    [rolling] = guard.losses(dict.fromkeys("cd", REBOOT), situation(running=running))
    assert "The job db has no instance elsewhere and is interrupted." == rolling.text.to("en")


def test_only_the_accepted_kinds_pass_and_no_refusal():
    found = guard.losses({"a": REBOOT}, replace(WORST, runs=()))
    guard.enforce(found, ["job", "muster", "quorum"])
    with pytest.raises(InvalidRequest, match="loses its quorum"):
        guard.enforce(found, guard.UNATTENDED)
    with pytest.raises(InvalidRequest, match=r"Refused\. This removes sudo on a"):
        guard.enforce(guard.losses({"a": Disturbance(removes=("sudo",))}, WORST), guard.KINDS)


@pytest.mark.parametrize(
    ("line", "field", "expected"),
    [
        ("env LC_ALL=C /usr/sbin/poweroff", "outage", "off"),
        ("systemctl reboot", "outage", "reboot"),
        ("last reboot", "outage", None),
        ("shutdown -c", "outage", None),
        ("service ssh stop", "stops", ("stop", "ssh")),
        ("dpkg -P sudo", "removes", ("-P", "sudo")),
        ("userdel -r root", "users", ("root",)),
        ("systemctl status ssh", "stops", ()),
    ],
)
def test_well_known_commands_are_recognised(line, field, expected):
    assert expected == getattr(disturbance_of(line.split()), field)
