"""Files shaped like those of publishers, with the real Compose. The machines are invented."""

import json
import os
import subprocess
from collections import Counter
from functools import partial
from types import SimpleNamespace

import pytest
from typer.testing import CliRunner

from agent_app.sandbox.compose import read_compose
from catalogue.applications.previews import deploying, placing
from catalogue.operation import Cluster
from cli.main import app
from clients.ssh.compose import Runner
from clients.ssh.shell import Shell
from fleet.applications import fit, job_secrets, records
from fleet.applications.compose import addresses
from fleet.applications.compose.needs import Need, needs
from fleet.applications.compose.portable import ComposeChoices
from fleet.applications.compose.privileges import joined, machine_bound
from fleet.applications.compose.release import release_of
from fleet.applications.compose.source import Source, unfenced, uploaded
from fleet.backups import unsaved_mounts
from fleet.cluster import volumes
from fleet.home.settings import load_settings
from fleet.machines.cluster_label import LABEL
from standalone.base.errors import InvalidRequest
from tests.support import shared_folders
from tests.support.cluster import ready_machine

FILMS = """\
Save this:
```yaml
services:
  web:
    image: films
    user: uid:gid
    env_file: [db.env, .env]
    volumes: [/PATH_TO_YOUR_CONFIG:/config, {type: bind, source: /path/to/media/, target: /m}]
    environment: [PUBLIC=http://localhost:80, MUSTER_PROXY_RANGE, LDAP_FIELD=uid]
  db: {image: db, env_file: db.env, environment: {ROOT_PASSWORD: ""}}
```
Then start it.
"""
ENV = "DB_PASSWORD=\nDSN=db://me:${DB_PASSWORD}@db\n#SECRET_KEY=change-me\nHOST=${MUSTER_HOST}\nN=1"
HOME = "privileged: true, network_mode: host, volumes: ['/run/dbus:/run/dbus:ro']"
MEMBER = {"labels": {LABEL: "server"}}
FLEET = [ready_machine(name, "127.0.0.1", ()).model_copy(update=MEMBER) for name in ("own", "pc")]


@pytest.fixture(autouse=True)
def site(tmp_path, monkeypatch):
    """`own` is the control node. A machine's commands run here, with its /mnt in `tmp_path`."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("MUSTER_HOME", str(tmp_path / "home"))

    def output(_, argv, **__):
        here = [f"{tmp_path}{each}" if each.startswith("/mnt/") else each for each in argv]
        return subprocess.check_output(here, text=True)

    sizes = [SimpleNamespace(machine=each.name, memory_bytes=1 << 32) for each in FLEET]
    jobs = SimpleNamespace(capacity=lambda: sizes, memory=lambda **_: Counter(), listing=list)
    jobs.models = lambda _: {}
    monkeypatch.setattr(Cluster, "jobs", lambda _, work: work(jobs))
    monkeypatch.setattr(placing, "_is_taken", lambda *_: False)
    monkeypatch.setattr(Runner, "survey", lambda runner, *_: fit.Host(runner.shell.machine.name))
    monkeypatch.setattr(Shell, "output", output)
    for module in (placing, deploying):
        monkeypatch.setattr(module, "control_node", lambda _: "own")


def deploy(values, env=ENV, **more):
    source = Source(FILMS, uploaded({"db.env": env.encode(), ".env": b"N=2"}))
    file = read_compose(load_settings(), source, values, ComposeChoices(name="films"), **more)
    records.write(load_settings().home, records.Record(present=records.Version(file=file)))
    job_secrets.keep(load_settings().home, "films", file.secrets())
    return file


def review(service, fleet=FLEET, rest="", **choices):
    source = Source(f"services: {{web: {{image: a, {service}}}}}\n{rest}", uploaded({}))
    file = read_compose(load_settings(), source, {}, ComposeChoices(**choices))
    file, plan = deploying.review(load_settings(), fleet, file)
    return file.application, plan


def test_each_placeholder_gets_a_warning_with_its_option():
    assert {
        "--generate DB_PASSWORD",
        "--generate ROOT_PASSWORD",
        "--set PUBLIC='$MUSTER_URL'",
        "--set UID_GID=1000:1000",
        "--set CONFIG_PATH=./config",
        "--set MEDIA_PATH=./media",
    } == {each.partition("or pass ")[2] for each in deploy({}).warnings}


def test_fields_reach_only_their_own_places():
    values = {"PUBLIC": "$MUSTER_URL/$a", "UID_GID": "5:6", "N": "3"}
    values |= {"CONFIG_PATH": "./config", "MEDIA_PATH": "/mnt/m"}
    file = deploy(values, generate=["DB_PASSWORD", "ROOT_PASSWORD", "SECRET_KEY"])
    assert () == file.warnings
    web, db = (file.application.services[each] for each in ("web", "db"))
    assert ["5:6", "./config", "/mnt/m"] == [web["user"], *(x["source"] for x in web["volumes"])]
    assert {
        "DB_PASSWORD": "[redacted]",
        "DSN": "db://me:[redacted]@db",
        "SECRET_KEY": "[redacted]",
        "HOST": "films.local",
        "PUBLIC": "https://films.local/$$a",
        "MUSTER_PROXY_RANGE": addresses.PROXY_RANGE,
        "LDAP_FIELD": "uid",
        "N": "3",
    } == json.loads(file.secrets().hider()(json.dumps(web["environment"])))
    assert "1" == db["environment"]["N"]
    assert file.application == deploy(values).application
    edited = deploy(values, ENV.replace("=", "=mine", 1)).application
    assert "mine" == edited.services["db"]["environment"]["DB_PASSWORD"]


def test_a_fence_keeps_line_numbers_and_stays_inside_a_value():
    text = "services:\n  a:\n    command: |\n      ```\n"
    assert [text, f"\n{text}"] == [unfenced(text), unfenced(f"```yml\n{text}```")]


@pytest.mark.parametrize(
    ("name", "text"), [("-", ""), ("compose.yaml", "# to do\n"), ("compose.yaml", "```yaml\n```")]
)
def test_an_empty_file_is_called_empty(tmp_path, name, text):
    (tmp_path / name).write_text(text)
    done = CliRunner().invoke(app, ["job", "validate", name], input=text)
    assert "is empty" in str(done.exception)


@pytest.mark.parametrize(
    ("members", "machine", "label", "is_allowed"),
    [(1, "", "", True), (2, "own", "", True), (2, "", "", False), (2, "", "true", True)],
)
def test_root_on_the_control_node_is_a_part_of_the_approval(members, machine, label, is_allowed):
    service = f"{HOME}, labels: [muster.control_node={label}]"
    made, plan = review(service, FLEET[:members], machine=machine)
    assert not plan.obstacles
    shown = placing.summary(load_settings(), made).text("en", rows=1)
    assert {is_allowed} == {x in shown for x in ("keys", "every disk", "loopback", "D-Bus")}
    assert is_allowed != json.loads(release_of(made, {"a": "a"}, {"a": ()}))["is_root"]
    assert is_allowed != any(fit.obstacles(made, fit.Host("own", 999, is_control_node=True)))


def test_the_plan_names_what_the_machine_lacks(tmp_path, monkeypatch):
    (tmp_path / "docker").write_text('#!/bin/sh\n[ "$*" = "network inspect -- there" ]')
    (tmp_path / "docker").chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path), prepend=":")
    mounts = "[/no-a:/a, {type: bind, source: /no-b, target: /b}, old:/c, /run/docker.sock:/d]"
    service = f"devices: [/dev/null, /dev/no-stick], networks: [a, b], volumes: {mounts}"
    rest = "networks: {a: {external: true, name: there}, b: {external: true}}\n"
    _, plan = review(service, rest=rest + "volumes: {old: {external: true}}", machine="pc")
    assert [
        "pc has no device /dev/no-stick",
        "pc has no Docker network b",
        "/no-b does not exist on pc",
        "pc has no Docker volume old",
    ] == [each.partition(".")[0] for each in plan.obstacles]
    _, plan = review("volumes: [/no-a:/a]")
    assert "/no-a does not exist on pc, so it starts as an empty folder." in plan.warnings


def test_the_machine_with_the_folder_is_preferred(monkeypatch):
    lacks = {"own": [], "pc": [Need("data", "/mnt/a")]}
    monkeypatch.setattr(Runner, "unmet", lambda runner, _: lacks[runner.shell.machine.name])
    assert "own" == review("volumes: [/mnt/a:/a]")[0].machine


def test_a_path_in_the_backup_binds_to_no_machine():
    made, _ = review("volumes: [/mnt/a:/a, '/mnt/ab:/b:ro']", back_up=["/mnt/a/"])
    assert ("/mnt/ab",) == machine_bound(made.config)
    assert {"/mnt/ab"} == {each.name for each in needs(made, deployed=made)}


def test_the_folders_that_it_writes_are_backed_up_unless_they_are_left_out():
    mounts = "[/mnt/a:/a, /mnt/b:/b, /mnt/c:/c, '/mnt/d:/d:ro', /dev/null:/x, /sys:/s]"
    service = f"volumes: {mounts}, labels: {{muster.skip_backup: /b}}"
    assert ("/mnt/a", "/mnt/c") == joined(review(service)[0].config)
    made, plan = review(service, skip_backup=["/mnt/c"])
    assert (("/mnt/a",), ()) == (joined(made.config), plan.obstacles)


def test_a_folder_that_does_not_fit_is_asked_about(tmp_path):
    (tmp_path / "mnt/films").mkdir(parents=True)
    with (tmp_path / "mnt/films/long").open("wb") as film:
        film.truncate(10**12)
    service = "volumes: [/mnt/films:/films, /mnt/notes:/notes]"
    (question,) = review(service)[1].obstacles
    assert "/mnt/films has up to 1 TB" in question
    assert "--back-up /mnt/films or --skip-backup /mnt/films" in question
    for answer, saved in {"back_up": ("/mnt/films",), "skip_backup": ()}.items():
        made, plan = review(service, **{answer: ["/mnt/films"]})
        assert ((*saved, "/mnt/notes"), ()) == (joined(made.config), plan.obstacles)


def test_a_mount_is_backed_up_for_what_it_is_wherever_it_lies(tmp_path):
    (tmp_path / "app.ini").touch()
    (tmp_path / "linked").symlink_to("elsewhere")
    os.mkfifo(tmp_path / "pipe")
    data = ("/home/anna/paperless", "/opt/vaultwarden", f"{tmp_path}/app.ini", f"{tmp_path}/linked")
    others = (f"{tmp_path}/pipe", "/dev/shm", "/proc/meminfo", "/usr/lib/os-release")
    mounts = ", ".join(f"{path}:/{n}" for n, path in enumerate((*data, *others)))
    made, plan = review(f"volumes: [{mounts}]")
    assert ({*data}, (), ()) == ({*joined(made.config)}, machine_bound(made.config), plan.obstacles)


@pytest.mark.parametrize(
    ("mounts", "skipped", "source", "reason"),
    [
        ("/mnt/all:/a", [], "/mnt/all", "it overlaps with another volume"),
        ("/:/a, /mnt/notes:/b", [], "/", "it overlaps with another volume"),
        ("/mnt/a:/a, /mnt/a/cache:/b", ["/b"], "/mnt/a", "a mount inside it is left out"),
        ("elsewhere:/a", [], "elsewhere", "Docker keeps this volume outside"),
    ],
)
def test_what_cannot_join_the_backup_runs_and_is_a_condition_until_it_is_left_out(
    mounts, skipped, source, reason
):
    (load_settings().home / "cluster").mkdir(parents=True)
    volumes.set_given(load_settings(), "pc", {"rows": volumes.Folder(path="/mnt/all/rows")})
    rest = "volumes: {elsewhere: {driver: other}}"
    planned = partial(review, f"volumes: [{mounts}]", rest=rest, machine="pc")

    def conditions(made):
        shared_folders.record(load_settings(), made, "pc")
        return [each.values["mounts"] for each in unsaved_mounts.findings(load_settings())]

    made, plan = planned(skip_backup=skipped)
    answered, _ = planned(skip_backup=[*skipped, source])
    assert not plan.obstacles
    assert f"{source} is NOT backed up, because {reason}" in " ".join(plan.warnings)
    assert [source] == conditions(made)
    assert [] == conditions(answered)


def test_a_shared_folder_gets_one_backup_by_default_and_refuses_none():
    first, _ = review("volumes: [/mnt/a:/a]", name="first", machine="pc")
    shared_folders.record(load_settings(), first, "pc")
    second = partial(review, "volumes: [/mnt/a:/a]", name="second", machine="pc")
    made, plan = second()
    assert () == joined(made.config)
    assert any("is in the backup of first" in each for each in plan.changes)
    assert any("backup of second" in each for each in second(back_up=["/mnt/a"])[1].changes)


@pytest.mark.parametrize("path", ["/dev/null", "/mnt/unused", "/srv/rows/a"])
def test_a_restore_could_replace_nothing_foreign(path):
    (load_settings().home / "cluster").mkdir(parents=True)
    volumes.set_given(load_settings(), "pc", {"rows": volumes.Folder(path="/srv/rows")})
    with pytest.raises(InvalidRequest, match="cannot join the backup"):
        review("volumes: [/dev/null:/a, /srv/rows/a:/b]", back_up=[path])
