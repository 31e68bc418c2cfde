"""How the runner starts and judges containers, with a fake Docker and a fake clock.

The differential test runs it with the real Docker.
"""

import json
from datetime import UTC, datetime
from types import SimpleNamespace

import container
import detour
import engine
import firewall
import front
import project
import pytest
import watch

from fleet.applications.compose import release
from fleet.applications.compose.application import Application
from fleet.applications.compose.release import release_of


class FakeThread:
    def __init__(self, target=None, args=(), **_):
        self.start, self.is_alive, self.join = lambda: target(*args), lambda: False, lambda _: None


class FakeDocker(project.Project):
    """A service in `exits` ends at once with that code. Compose fails before one in `blocked`."""

    def __init__(self, folder):
        super().__init__("shop")
        self.folder, self.now, self.states, self.starts = folder, 0, {}, []
        self.exits, self.blocked, self.removals = {}, set(), 0
        self.checks, self.paused = {}, set()
        self.closed, self.has_rule, self.can_set_rule = "", False, True

    def run_task(self, *, has_booted=False, **services):
        if services:
            config = {"services": {name: {"image": "a", **x} for name, x in services.items()}}
            pins = {each["image"]: "a" for each in config["services"].values()}
            application = Application(name="shop", config=config, closed=self.closed)
            text = release_of(application, pins, {"a": []})
            (self.folder / "release.json").write_text(text)
        self.starts = []
        self.watch = watch.Watch(self, self.folder, self.folder, has_booted=has_booted)

    def after(self, seconds, address="127.0.0.1"):
        """The reported health of each container."""
        for _ in range(seconds // 2):
            self.now += 2
            self.watch.look(address)
        rows = json.loads((self.folder / "containers.json").read_text())
        self.rows = {row["task"]: row for row in rows}
        return {row["task"]: row["health"] for row in rows}

    def set_rule(self, _, release):
        if not self.can_set_rule:
            raise engine.Failed("iptables is broken")
        self.has_rule = bool(release.get("closed"))

    def start(self, name):
        assert self.has_rule == bool(self.closed)
        self.starts.append(name)
        runs = name not in self.exits
        self.states[name] = {"Status": "running" if runs else "exited", "Running": runs}
        self.states[name] |= {"ExitCode": self.exits.get(name, 0), "StartedAt": self.time()}
        self.states[name]["FinishedAt"] = self.time()

    def end(self, name, code):
        self.states[name] |= {"Status": "exited", "Running": False, "ExitCode": code}
        self.states[name]["FinishedAt"] = self.time()

    def time(self):
        return f"{datetime.fromtimestamp(self.now, UTC):%FT%T}.123456789Z"

    def containers(self):
        prefix = "com.docker.compose"
        return [
            {
                "Id": name,
                "State": state
                | {"Paused": name in self.paused, "OOMKilled": False, "Error": ""}
                | {"Health": {"Status": self.checks.get(name)}},
                "NetworkSettings": {"Networks": {"default": {"IPAddress": name}}},
                "HostConfig": {"NetworkMode": "host"},
                "Mounts": [],
                "Config": {"Labels": {f"{prefix}.service": name, f"{prefix}.container-number": 1}},
            }
            for name, state in self.states.items()
        ]

    def up(self, folder, compose, finished):
        assert self.folder == folder
        for name in compose["services"]:
            needs = compose["services"][name].get("depends_on", ())
            if any(self.checks.get(each) == "unhealthy" for each in needs):
                raise engine.Failed("dependency failed to start: container db-1 is unhealthy")
            if name in self.blocked:
                raise engine.Failed("dependency failed to start")
            if name not in finished and not self.states.get(name, {}).get("Running"):
                self.start(name)

    def stop(self):
        for state in self.states.values():
            state.update(Status="exited", Running=False)

    def remove(self):
        self.states, self.state, self.removals = {}, {}, self.removals + 1


@pytest.fixture
def docker(tmp_path, monkeypatch):
    monkeypatch.setattr(project, "STATE", tmp_path)
    monkeypatch.setattr(front, "RUN", tmp_path)
    fake = FakeDocker(tmp_path)
    for module in watch, container, front, detour:
        monkeypatch.setattr(module, "Thread", FakeThread)
        monkeypatch.setattr(module, "time", SimpleNamespace(monotonic=lambda: fake.now, time=int))
    monkeypatch.setattr(engine, "call", lambda line: fake.start(line.split("/")[2]))
    for name in "pull", "output", "memory":
        monkeypatch.setattr(engine, name, lambda *_: [])
    monkeypatch.setattr(firewall, "close", fake.set_rule)
    monkeypatch.setattr(firewall, "reopen", lambda _: setattr(fake, "has_rule", False))
    return fake


def test_a_closed_application_runs_only_while_its_firewall_rule_is_set(docker):
    docker.closed, docker.can_set_rule = "all", False
    docker.run_task(web={})
    assert ({"muster": "unhealthy"}, []) == (docker.after(30), docker.starts)
    assert "cannot start it: iptables is broken" == docker.rows["muster"]["problem"]
    docker.can_set_rule = True
    assert {"web": "healthy"} == docker.after(70)
    docker.has_rule = False  # the machine's firewall was reloaded
    assert ({"web": "healthy"}, True) == (docker.after(12), docker.has_rule)
    docker.has_rule = docker.can_set_rule = False
    assert {"muster": "unhealthy"} == docker.after(12)
    assert not docker.states["web"]["Running"]
    docker.can_set_rule = True
    assert {"web": "healthy"} == docker.after(70)


def test_a_crash_loop_is_reported_late_and_never_interrupts_a_slow_database(docker):
    docker.exits["web"] = 1
    docker.run_task(db={}, web={"restart": "always"})
    assert ({"db": "healthy", "web": "dead"}, False) == (docker.after(120), docker.watch.has_failed)
    assert ({"db": "healthy", "web": "dead"}, True) == (docker.after(120), docker.watch.has_failed)
    docker.exits.clear()
    assert {"db": "healthy", "web": "healthy"} == docker.after(130)
    assert (1, []) == (docker.starts.count("db"), docker.watch.problems)


@pytest.mark.parametrize("seconds", [46, 4])
def test_a_container_that_ends_with_0_and_restarts_has_not_crashed(docker, seconds):
    docker.run_task(web={}, tick={"restart": "always"})
    docker.after(6)
    for _ in range(6):
        runs = docker.starts.count("tick")
        docker.end("tick", 0)
        for _ in range(seconds // 2):
            assert {"tick": "healthy", "web": "healthy"} == docker.after(2)
        docker.after(60 * (runs == docker.starts.count("tick")))
        assert runs + 1 == docker.starts.count("tick")
    docker.end("tick", 1)
    assert "dead" == docker.after(2)["tick"]


def test_a_server_that_ends_with_0_at_once_has_crashed(docker, monkeypatch):
    monkeypatch.setattr(container, "_listens", lambda _: True)
    docker.run_task(web={"restart": "always"})
    docker.after(4)
    docker.exits["web"] = 0
    docker.end("web", 0)
    assert ({"web": "dead"}, True) == (docker.after(60), docker.watch.has_failed)


def test_a_single_container_has_nothing_to_wait_for(docker):
    docker.exits["web"] = 1
    docker.run_task(web={})
    docker.after(40)
    assert docker.watch.has_failed


def test_compose_is_retried_without_repeating_a_finished_migration(docker):
    docker.exits, docker.blocked = {"migrate": 0}, {"web"}
    docker.run_task(db={}, migrate={}, web={})
    assert "unhealthy" == docker.after(30)["muster"]
    docker.blocked.clear()
    assert {"db": "healthy", "migrate": "done", "web": "healthy"} == docker.after(70)
    assert ["db", "migrate", "web"] == docker.starts


@pytest.mark.parametrize(("has_booted", "expected"), [(True, ["web"]), (False, ["seed", "web"])])
def test_a_restart_repeats_a_finished_container_but_a_boot_does_not(docker, has_booted, expected):
    docker.exits["seed"] = 0
    docker.run_task(seed={}, web={})
    docker.after(10)
    docker.run_task(has_booted=has_booted)
    assert {"seed": "done", "web": "healthy"} == docker.after(10)
    assert (expected, 1) == (docker.starts, docker.removals)


def test_a_failed_dependency_holds_back_a_new_version_but_not_one_that_has_run(docker):
    docker.run_task(db={}, web={})
    docker.after(10)
    docker.blocked.add("web")
    docker.run_task(has_booted=True)
    assert "healthy" == docker.after(10)["web"]
    docker.exits["db"] = 1
    docker.run_task(db={}, web={"depends_on": {"db": {"condition": "service_healthy"}}})
    assert "starting" == docker.after(10)["web"]


@pytest.mark.parametrize(
    ("condition", "expected"),
    [("service_healthy", ["db", "web"]), ("service_completed_successfully", ["db"])],
)
def test_a_broken_new_service_does_not_keep_the_others_stopped(docker, condition, expected):
    services = {"db": {}, "web": {"depends_on": {"db": {"condition": condition}}}}
    docker.run_task(**services)
    docker.after(10)
    docker.blocked.add("broken")
    docker.run_task(broken={}, **services)
    docker.after(60)
    assert (expected, True) == (docker.starts, docker.watch.has_failed)


@pytest.mark.parametrize(("grace", "program"), [(None, "docker"), (120, "systemd-run")])
def test_a_stop_with_a_grace_period_runs_outside_the_task(docker, monkeypatch, grace, program):
    programs, running = [], {"State": {"Running": True}, "Config": {"StopTimeout": grace}}
    monkeypatch.setattr(engine, "containers", lambda _: [running])
    monkeypatch.setattr(project, "_output", lambda first, *_: programs.append(first))
    project.Project(docker.name).stop()
    assert [program] == programs


@pytest.mark.parametrize(
    ("service", "starts"),
    [
        ({"restart": "no"}, 1),
        ({"restart": "on-failure:2"}, 3),
        ({"deploy": {"restart_policy": {"condition": "on-failure", "max_attempts": 1}}}, 2),
    ],
)
def test_a_limit_on_restarts_holds(docker, service, starts):
    docker.exits["job"] = 1
    docker.run_task(job=service, web={})
    docker.after(60)
    assert (starts, True) == (docker.starts.count("job"), docker.watch.has_failed)


def test_a_removed_container_is_made_again(docker):
    docker.run_task(db={}, web={})
    docker.after(10)
    del docker.states["web"]
    docker.after(10)
    assert ["db", "web", "web"] == docker.starts


def test_restored_data_gets_new_containers(docker):
    docker.run_task(web={})
    docker.after(10)
    (docker.folder / "files").rename(docker.folder / "before")
    docker.run_task()
    docker.after(10)
    assert 2 == docker.removals


@pytest.mark.parametrize(
    ("port", "statuses", "health", "problem"),
    [
        (80, [None, 401], "healthy", ""),
        (80, [502] * 3, "starting", "does not answer at https://shop.local yet"),
        (80, [200, None, None], "healthy", ""),
        (2283, [200, 502, 502, 502], "unhealthy", "does not answer at https://shop.local"),
        (2283, [None] * 3, "starting", "does not answer at https://shop.local yet"),
        (7777, [502] * 3, "healthy", "does not speak HTTP on port 7777"),
    ],
)
def test_health_needs_an_answer_from_the_name(
    docker, monkeypatch, *, port, statuses, health, problem
):
    answers, site, found = iter(statuses), front.Site("shop"), ("", "")
    monkeypatch.setattr(front, "serve", lambda *_: None)
    monkeypatch.setattr(front, "_is_open", lambda _: True)
    monkeypatch.setattr(front, "_status", lambda *_: next(answers))
    for _ in statuses:
        docker.now += 60
        found = site.check(front.Route("127.0.0.1", "127.0.0.1", port, b"", ""))
    assert (health, problem) == (found[0], found[1].partition(";")[0])


def test_a_crash_counts_as_down_only_once_the_start_is_over(docker):
    def down_after(seconds):
        docker.after(seconds)
        rows = json.loads((docker.folder / "containers.json").read_text())
        return [row["task"] for row in rows if row["is_down"]]

    docker.exits["web"] = 1
    docker.run_task(db={}, web={"restart": "always"})
    assert [] == down_after(6)
    docker.exits.clear()
    assert ([], []) == (down_after(60), docker.watch.problems)
    docker.exits["db"] = 1
    docker.start("db")
    assert (["db"], False) == (down_after(2), docker.watch.has_failed)


@pytest.mark.parametrize(("claims", "starts"), [({"dns"}, 2), (set(), 1)])
def test_only_a_dns_server_is_restarted_for_a_new_address(docker, monkeypatch, claims, starts):
    monkeypatch.setattr("ports.claimed", lambda _: claims)
    docker.run_task(web={})
    docker.after(10)
    assert {"web": "healthy"} == docker.after(10, "127.0.0.2")
    assert starts == len(docker.starts)


def test_the_report_is_rewritten_only_when_memory_changes_noticeably(docker, monkeypatch):
    docker.run_task(web={})
    reported = []
    for mebibytes in 100, 102, 104:
        monkeypatch.setattr(engine, "memory", lambda _, size=mebibytes: size << 20)
        docker.after(60)
        [row] = json.loads((docker.folder / "containers.json").read_text())
        reported.append(row["memory_bytes"] >> 20)
    assert [100, 100, 104] == reported


NEEDS_DB = {"depends_on": {"db": {"condition": "service_healthy"}}}


def test_a_migration_may_take_hours_but_a_later_failure_counts(docker):
    docker.checks["db"] = "unhealthy"
    docker.run_task(db={}, web=NEEDS_DB)
    for _ in range(4):
        assert {"db": "starting"} == docker.after(1200)
        assert (["db is starting"], True) == (docker.watch.problems, docker.watch.is_only_slow)
        assert not any(row["is_down"] or row["has_failed"] for row in docker.rows.values())
        docker.paused = {"db"}  # for a backup
        docker.after(4)
        docker.paused = set()
    docker.after(2)
    assert 80 == docker.rows["db"]["starting_minutes"]
    docker.checks["db"] = "healthy"
    for _ in range(10):
        assert "unhealthy" not in docker.after(2).values()
    assert ([], ["db", "web"]) == (docker.watch.problems, docker.starts)
    docker.checks["db"] = "unhealthy"
    assert ("unhealthy", True) == (docker.after(2)["db"], docker.rows["db"]["is_down"])


@pytest.mark.parametrize(("web", "has_failed"), [({}, False), ({"depends_on": {"db": {}}}, True)])
def test_a_crash_loop_waits_for_a_slow_container_unless_that_needs_it(docker, web, has_failed):
    docker.exits["db"], docker.checks["web"] = 1, "unhealthy"
    docker.run_task(db={}, web=web)
    docker.after(1300)
    assert (has_failed, False) == (docker.watch.has_failed, docker.watch.is_only_slow)
    assert docker.rows["db"]["is_down"]


def published(*ports, **more):
    return {"ports": [{"target": x, "published": str(x), "protocol": "tcp", **more} for x in ports]}


class FakePorts:
    """`speaks` says of each open (host, port) whether it speaks HTTP."""

    def __init__(self):
        self.speaks, self.served = {}, None

    def serve(self, _name, host, port, _certificate, _key):
        if (host, port) not in self.speaks:
            raise ConnectionRefusedError
        self.served = host, port


@pytest.fixture
def network(docker, monkeypatch):
    fake = FakePorts()
    (docker.folder / "tls.pem").touch()
    monkeypatch.setattr(front, "serve", fake.serve)
    monkeypatch.setattr(front, "speaks_http", lambda _, *to: fake.speaks.get(to[:2]))
    monkeypatch.setattr(front, "_status", lambda *_: 200 if fake.speaks.get(fake.served) else 502)
    return fake


@pytest.mark.parametrize(
    ("image", "guess", "seconds"),
    [("a", {}, 30), ("a", {("web", 80): False}, 6), ("adguard/adguardhome", {}, 6)],
)
def test_the_name_leads_to_the_port_that_answers_until_the_guess_does(
    docker, network, image, guess, seconds
):
    network.speaks = {("web", 3000): True} | guess
    docker.run_task(web=published(53, 80, 3000) | {"image": image})
    assert ({"web": "healthy"}, ("web", 3000)) == (docker.after(seconds), network.served)
    assert {"service": "web", "port": 3000, "guess": 80} == docker.rows["web"]["detour"]
    network.speaks = {("web", 80): True}
    assert ({"web": "healthy"}, ("web", 80)) == (docker.after(34), network.served)
    network.speaks = {("web", 3000): True}
    assert ({"web": "unhealthy"}, ("web", 80)) == (docker.after(120), network.served)
    assert "detour" not in docker.rows["web"]


def test_a_port_that_opens_a_little_earlier_is_no_reason_for_a_detour(docker, network):
    network.speaks = {("web", 3000): True}
    docker.run_task(web=published(80, 3000))
    assert ({"web": "starting"}, None) == (docker.after(16), network.served)


def test_a_neighbours_page_does_not_end_a_migration(docker, network):
    network.speaks = {("admin", 9000): True}
    docker.run_task(web=published(80), admin=published(9000))
    assert ("starting", ("admin", 9000)) == (docker.after(60)["web"], network.served)


@pytest.mark.parametrize(
    ("web", "setup", "expected"),
    [
        (published(53, 80, 5432, 9000, 443), 0, [443, 9000]),
        (published(80, 3000) | {"labels": {"muster.web_port": "80"}}, 3000, []),
        (published(80, 8000), 3000, [3000, 8000]),
        (published(3000, 9000, host_ip="127.0.0.1"), 3000, []),
        (published(9000, protocol="udp"), 0, []),
        (published(*range(9000, 9999)), 0, [*range(9000, 9016)]),
    ],
)
def test_only_public_ports_can_replace_only_a_guess(web, setup, expected):
    found = {"web": ["web", 80], "setup_port": setup, "compose": {"services": {"web": web}}}
    assert expected == [each.port for each in detour.candidates(found)]


def test_the_runner_spares_the_ports_that_the_guess_does():
    assert release._OTHER_PORTS == detour._OTHER_PORTS
