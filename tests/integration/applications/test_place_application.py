"""An application's images in a move or restore, with real restic and the real runner.

Both members are this computer, without SSH. Docker, Nomad, Ansible and Prefect are fakes.
"""

import json
import shutil
import subprocess
import sys
from contextlib import nullcontext
from datetime import UTC, datetime
from pathlib import Path
from types import SimpleNamespace
from unittest.mock import MagicMock

import pytest

from clients.ssh.compose import ImageGone, Runner
from clients.ssh.shell import CommandResult, Shell
from fleet.applications import records
from fleet.applications.compose.application import Application
from fleet.applications.compose.release import release_of
from fleet.applications.fit import Route
from fleet.applications.job_files import JobFile
from fleet.backups import status
from fleet.cluster.volumes import Volume
from fleet.home import todo
from fleet.machines.cluster_label import LABEL
from flows import place_volume
from standalone.base.errors import ConfigurationFailed
from standalone.base.product import PRODUCT
from tasks.backups.restore_volumes import Plan
from tasks.backups.volumes.repository import VolumeRepository
from tests.support.backups import FolderWithoutSsh, create_cheap_repository, settings_below
from tests.support.cluster import ready_machine

pytestmark = pytest.mark.root

OLD, NEW = (f"sha256:{each * 64}" for each in "ab")
GONE = f"manifest for web@{OLD} not found: manifest unknown: manifest unknown"
RUNNER_WITH_FAKE_DOCKER = f"""
import runpy, sys
error, folder = sys.argv.pop(1), {str(PRODUCT / "roles/compose/files/muster-compose")!r}
sys.path.insert(0, folder)
import engine, proxy
proxy.publish = lambda *_: True
def pull(image, *_):
    if image.startswith("web") and image.endswith("{OLD}"):
        raise engine.Failed(error)
    return dict(Config=dict(Volumes=["/added"] * image.endswith("{NEW}")))
engine._request, engine.pull, engine.call = None, pull, lambda _: dict(Arch="amd64")
engine.published = lambda _: dict(Platforms=[], Descriptor=dict(digest="{NEW}"))
runpy.run_path(folder, run_name="__main__")
"""
MEMBER = {"labels": {LABEL: "server"}}
FLEET = [ready_machine(name, "127.0.0.1", ()).model_copy(update=MEMBER) for name in "ab"]


def run_without_network(_shell, argv, **_):
    routes = "ip link set lo up; ip route add 192.0.2.0/24 dev lo; ip route add default dev lo"
    command = ["unshare", "--net", "sh", "-ec", f'{routes}; exec "$@"', "sh", *argv]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    return CommandResult(done.returncode, done.stdout, done.stderr, cut=False)


def deploy(settings, volume, image):
    config = {"services": {"web": {"image": image}, "db": {"image": "db"}}}
    made, pins = Application(name="shop", config=config), {x: f"{x}@{OLD}" for x in (image, "db")}
    release = release_of(made, pins, dict.fromkeys(pins.values(), ("/data",)))
    Path(volume.path, "release.json").write_text(release)
    version = records.Version(file=JobFile(text="", application=made))
    records.write(settings.home, records.Record(present=version))


@pytest.fixture(scope="module")
def shop(tmp_path_factory):
    """It was backed up with web:1, and runs web:2."""
    settings = settings_below(folder := tmp_path_factory.mktemp("place"))
    (settings.home / "cluster").mkdir(parents=True)
    status.update(settings.home)
    create_cheap_repository(folder / "repository")
    volume = Volume(name="shop", machine="a", origin="a", path=str(tmp_path_factory.mktemp("shop")))
    deploy(settings, volume, "web:1")
    files = FolderWithoutSsh(settings, FLEET[0], volume.path)
    backup = VolumeRepository(settings).save(volume, files)
    deploy(settings, volume, "web:2")
    return SimpleNamespace(settings=settings, volume=volume, backup=backup)


@pytest.fixture
def fake_jobs(shop):
    jobs = MagicMock(settings=shop.settings, fleet=FLEET)
    jobs.mounts.return_value = [SimpleNamespace(job="shop", status="running")]
    return jobs


@pytest.fixture
def place(shop, fake_jobs, tmp_path, monkeypatch):
    """Runs a flow. The registry answers `error` for the pinned web image."""
    run = MagicMock(settings=shop.settings)
    run.records.fleet.return_value = FLEET
    after = shop.volume.model_copy(update={"machine": "b", "path": str(tmp_path / "shop")})
    unused = ("get_run_logger", "label_run", "machines_held", "check", "play_again", "_offer")
    fakes = {name: MagicMock() for name in unused} | {
        "current_run": lambda: run,
        "run_step": lambda _, work: work(),
        "logged_as_step": nullcontext,
        "_copy": place_volume._copy.__wrapped__,
        "VolumeJobs": lambda *_: fake_jobs,
        "RemoteFolder": FolderWithoutSsh,
        "plan": lambda _, __, request: Plan(
            before=shop.volume, after=after, backup=None if request.is_move else shop.backup
        ),
    }
    for name, fake in fakes.items():
        monkeypatch.setattr(place_volume, name, fake)
    monkeypatch.setattr(Shell, "run", run_without_network)
    monkeypatch.setattr(Shell, "user", "root")
    monkeypatch.setattr("clients.ssh.compose.ssh_command", lambda *_: ["sh", "-c"])
    monkeypatch.setattr("clients.ssh.compose.write_known_hosts", MagicMock())

    def start(verb, error, **options):
        runner = (sys.executable, "-Bc", RUNNER_WITH_FAKE_DOCKER, error)
        monkeypatch.setattr("clients.ssh.compose.RUNNER", runner)
        getattr(place_volume, f"{verb}_volume").fn.__wrapped__(name="shop", to="b", **options)

    return start


@pytest.mark.parametrize(
    ("verb", "error", "advice"),
    [
        ("restore", GONE, "--newer-images"),
        ("move", GONE, "--newer-images"),
        ("move", "toomanyrequests: slow down", "rate limit"),
        ("move", "no basic auth credentials", "docker login on b"),
        ("move", "write /var/lib/docker: permission denied", "free space"),
    ],
)
def test_nothing_stops_without_the_images(place, fake_jobs, verb, error, advice):
    with pytest.raises(ConfigurationFailed) as raised:
        place(verb, error)
    fake_jobs.stopped.assert_not_called()
    assert advice in str(raised.value)


@pytest.mark.parametrize(("verb", "tag"), [("restore", "web:1"), ("move", "web:2")])
def test_only_a_vanished_image_is_replaced(place, tmp_path, verb, tag):
    place(verb, GONE, newer_images=True)
    release = json.loads((tmp_path / "shop/release.json").read_text())
    web = release["compose"]["services"]["web"]
    assert {tag: f"{tag}@{NEW}", "db": f"db@{OLD}"} == release["pins"]
    assert f"{tag}@{NEW}" == web["image"]
    kept = [x["target"] for x in web["volumes"] if f"volumes/{x['source']}" in release["paths"]]
    assert ["/data", "/added"] == kept


def test_a_dead_applications_data_returns_without_its_images(place, fake_jobs, tmp_path):
    fake_jobs.mounts.return_value = []
    with pytest.raises(ImageGone):
        place("restore", GONE)
    assert (tmp_path / "shop/release.json").exists()


@pytest.mark.parametrize("verb", ["restore", "move"])
def test_a_removed_applications_data_needs_no_images(place, shop, tmp_path, request, verb):
    home = shop.settings.home
    record = records.read(home, "shop")
    assert record
    request.addfinalizer(lambda: records.write(home, record))
    records.write(home, record.model_copy(update={"is_removed": True}))
    place(verb, GONE)
    assert (tmp_path / "shop/release.json").exists()


def test_a_move_ends_the_advice_to_delete_before_any_job_stops(place, shop, fake_jobs):
    file, seen = shop.settings.todo_file, []
    topic, text = "check-cluster+newer-copy:shop", "Delete that folder."
    todo.update(file, [todo.Entry(datetime.now(UTC), topic, "b", "", text, "run", 0, "", "")])
    fake_jobs.stopped.side_effect = lambda: nullcontext(seen.extend(todo.read(file)))
    place("move", GONE, newer_images=True)
    assert [False] == [each.open for each in seen]


def test_the_survey_reads_the_routes(shop, monkeypatch):
    monkeypatch.setattr(Shell, "run", run_without_network)
    host = Runner(Shell(shop.settings, FLEET[0])).survey()
    assert host.free_bytes == pytest.approx(shutil.disk_usage("/srv").free, abs=10**10)
    found = host.routes
    assert {Route("192.0.2.0/24", "lo"), Route("127.0.0.0/8", "lo")} <= set(found)
