"""`job cp`, `job exec`, `machine ssh` and the first copy, with a real sshd and rsync."""

import os
import pwd
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from typing import Any

import pytest

from catalogue.applications.previews.deploying import review as real_review
from catalogue.submission import Submitted
from cli import access
from clients.ssh.application_files import RemotePath, volume_of
from fleet.applications import activity, bundle, records
from fleet.applications.compose.application import Application
from fleet.cluster.jobs.deployments import Plan
from fleet.home.settings import Settings
from fleet.machines.registry import audit, machines
from fleet.machines.registry.database import open_registry
from standalone.base.errors import DeadlineExceeded, InvalidRequest, MusterError
from tests.support.command_line import run_muster
from tests.support.loopback_member import WIKI, Member, loopback_member
from tests.support.sample_fleet import add_machine

ODD = "Amélie [2001] $(it's) *.mkv"
MUSTER = [sys.executable, "-m", "cli"]


@pytest.fixture
def top() -> Iterator[Path]:
    """Unlike pytest's folders, other users can enter it."""
    with tempfile.TemporaryDirectory() as folder:
        os.chmod(folder, 0o755)
        yield Path(folder)


@pytest.fixture
def member(top: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Member]:
    settings = Settings(home=top / "home")
    monkeypatch.setenv("MUSTER_HOME", str(settings.home))
    monkeypatch.setattr(bundle, "INSTALLED", str(top))
    (top / "__main__.py").write_text(bundle.program())
    with closing(open_registry(settings.registry_url)) as registry:
        with registry.write() as session:
            add_machine(session, settings, "attic-3", hours=None)
        with loopback_member(settings, registry, top) as made:
            yield made


def write(path: Path, content: bytes = b"film") -> Path:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(content)
    return path


def job(*words: object, code: int = 0, **variables: str) -> str:
    done = run_muster("job", *map(str, words), **variables)
    assert code == done.returncode, done.stderr
    return " ".join((done.stdout + done.stderr).split())


def owners(folder: Path) -> set[tuple[int, int]]:
    return {(each.lstat().st_uid, each.lstat().st_gid) for each in folder.rglob("*")}


def audited(member: Member) -> list[tuple[str, str]]:
    with member.registry.read() as session:
        return [(each.what, each.outcome) for each in reversed(audit.listing(session))]


def cut_connection(member: Member) -> None:
    """The next rsync gets only 3 MB."""
    limited = f"/usr/bin/stdbuf -o0 /usr/bin/head -c 3000000 | {shutil.which('rsync')}"
    member.script("rsync", f'/bin/rm "$0"; {limited} "$@"')


def test_files_go_in_as_the_services_user_and_come_out_again(member: Member, top: Path) -> None:
    films = member.deploy_wiki()
    job("cp", write(top / "French" / ODD).parent, "wiki:/media/new/er")
    assert {(1234, 1235)} == owners(films)
    job("cp", "wiki:/media", top / "out")
    job("cp", "wiki:/media/new/", top / "content")
    job("cp", f"wiki:/media/new/er/French/{ODD}", top / "renamed")
    for path in f"out/media/new/er/French/{ODD}", f"content/er/French/{ODD}", "renamed":
        assert b"film" == (top / path).read_bytes()
    expected = [("Copy to wiki:/media/new/er/", "ok"), ("Copy from wiki:/media", "ok")]
    assert expected == audited(member)[:2]


def test_the_folders_owner_counts_for_root_and_with_an_old_runner(
    member: Member, top: Path
) -> None:
    films, database = member.deploy_wiki(), member.folder / "volumes/db"
    os.chown(database, 70, 71)
    os.chown(films, 33, 34)
    assert "--service" in job("cp", write(top / "dump"), "wiki:/data", code=1)
    job("cp", top / "dump", "wiki:/data", "--service=db")
    (top / "__main__.py").write_text("import engine")
    job("cp", top / "dump", "wiki:/media/renamed")
    assert ({(70, 71)}, {(33, 34)}) == (owners(database), owners(films))
    assert (films / "renamed").is_file()


def test_an_interrupted_copy_resumes(member: Member, top: Path) -> None:
    films, film = member.deploy_wiki(), write(top / "film", os.urandom(4_000_000))
    cut_connection(member)
    assert "resumes" in job("cp", film, "wiki:/media", code=1)
    assert not (films / "film").exists()
    assert re.search(r"sent 1[.,]\d+M bytes", job("cp", film, "wiki:/media"))
    assert [film.read_bytes()] == [each.read_bytes() for each in films.iterdir()]
    assert ["failed", "ok"] == [outcome for _, outcome in audited(member)]


def test_links_lead_nowhere(member: Member, top: Path) -> None:
    films, other = member.deploy_wiki(), write(top / "other/note")
    (films / "link").symlink_to(other.parent)
    (cache := films.with_name("cache")).rmdir()
    cache.symlink_to(other.parent)
    new = write(top / "link/new")
    for path in "/media/link/", "/media/link/note", "/data/note":
        assert "symbolic link" in job("cp", "--service=web", new, f"wiki:{path}", code=1)
        assert "symbolic link" in job("cp", "--service=web", f"wiki:{path}", top / "x", code=1)
    job("cp", "wiki:/media/", top / "out")
    assert (top / "out/link").is_symlink()
    job("cp", new.parent, "wiki:/media")
    assert [other] == list(other.parent.iterdir())


def test_nothing_is_copied_to_where_a_nested_mount_hides_it(member: Member, top: Path) -> None:
    mounts = [
        {"type": "bind", "source": "./data", "target": "/data"},
        {"type": "bind", "source": "./cache", "target": "/data/cache"},
        {"type": "volume", "source": "media", "target": "/data/media"},
    ]
    nfs = {"driver_opts": {"type": "nfs", "o": "addr=192.0.2.9", "device": ":/media"}}
    web = {"image": "i", "user": "0:0", "volumes": mounts, "tmpfs": ["/data/tmp:size=1m"]}
    config = {"services": {"web": web}, "volumes": {"media": nfs}}
    member.hold(WIKI.model_copy(update={"application": Application(name="wiki", config=config)}))
    (data := member.folder / "files/data").mkdir(parents=True)
    film = write(top / "own/cache/film")
    for source, path in (
        (film, "/data/media/film"),
        (film, "/data/tmp/"),
        (film.parent, "/data"),
        (f"{top}/own/", "/data"),
    ):
        assert "is another mount" in job("cp", source, f"wiki:{path}", code=1)
    assert [] == list(data.iterdir())
    job("cp", top / "own", "wiki:/data")
    assert (data / "own/cache/film").exists()


@pytest.mark.parametrize(("kind", "said"), [("moving", "moved"), ("restoring", "restored")])
def test_copies_and_a_move_or_restore_exclude_each_other(
    member: Member, top: Path, kind: activity.Activity, said: str
) -> None:
    films = member.deploy_wiki()
    with member.registry.read() as session:
        machine = machines.get(session, "attic-3")
    remote = RemotePath(member.settings, machine, volume_of(member.settings, "wiki"), "/media/film")
    with activity.during(member.settings, "wiki", kind):
        assert f"is being {said}" in job("cp", write(top / "film"), "wiki:/media", code=1)
        with pytest.raises(InvalidRequest, match=f"is being {said}"):
            remote.write([b"film"], 4, replace=False)
    assert [] == list(films.iterdir())

    def upload() -> Iterator[bytes]:
        impatient = member.settings.model_copy(update={"lock_timeout": 0})
        with pytest.raises(DeadlineExceeded), activity.during(impatient, "wiki", kind):
            pass
        yield b"film"

    remote.write(upload(), 4, replace=False)
    assert b"film" == (films / "film").read_bytes()


def test_mistakes_are_explained(member: Member, top: Path) -> None:
    member.deploy_wiki()
    assert "/media (web)" in job("cp", "wiki:/media/../../release.json", top, code=1)
    assert "wiki:/media/x does not exist" in job("cp", "wiki:/media/x", top, code=1)
    assert "x does not exist" in job("cp", top / "x", "wiki:/media", code=1)
    assert "applications are: wiki" in job("cp", "wik:/media", top, code=1)
    assert "NAME:PATH" in job("cp", top, top, code=2)
    (member.programs / "rsync").unlink()
    member.script("apt-get", "echo E: no mirror; exit 100")
    assert "installed on attic-3: E: no mirror" in job("cp", "wiki:/media", top, code=1)


def test_on_a_control_node_the_files_are_the_callers(member: Member, top: Path) -> None:
    member.deploy_wiki()
    caller, private = pwd.getpwnam("daemon"), write(top / "private/film").parent
    private.chmod(0o700)
    os.chown(private, caller.pw_uid, caller.pw_gid)
    member.registry.close()
    subprocess.run(["chown", "-R", "nobody", member.settings.home], check=True)
    wrapper = {"MUSTER_SERVICE_USER": "nobody", "SUDO_UID": str(caller.pw_uid)}
    wrapper |= {"MUSTER_CONFIG": str(write(top / "muster.toml", b"")), "MUSTER_SITE": str(top)}
    job("cp", private / "film", "wiki:/media", **wrapper)
    job("cp", "wiki:/media", private, **wrapper)
    assert {(caller.pw_uid, caller.pw_gid)} == owners(private / "media")
    assert 0 not in {uid for uid, _ in owners(member.settings.home)}


def test_an_upload_is_whole_or_absent(member: Member) -> None:
    film = write(member.deploy_wiki() / "film")
    with member.registry.read() as session:
        machine = machines.get(session, "attic-3")
    remote = RemotePath(member.settings, machine, volume_of(member.settings, "wiki"), "/media/film")

    def half() -> Iterator[bytes]:
        yield bytes(1 << 20)
        raise InvalidRequest("the browser has left")

    for size, replace, reason in (
        (9, False, "exists"),
        (2**60, True, "space"),
        (2**21, True, "left"),
    ):
        with pytest.raises(MusterError, match=reason):
            remote.write(half(), size, replace=replace)
    assert [b"film"] == [each.read_bytes() for each in film.parent.iterdir()]


def test_exec_passes_on_words_input_and_the_exit_code(member: Member) -> None:
    member.deploy_wiki()
    member.script("docker", 'shift 4; printf "%s|" "$@"; /bin/cat; exit 7')
    assert "-T|web|sh|" == job("exec", "wiki", code=7)
    assert "-T|db|sh|" == job("exec", "wiki", "db", code=7)
    assert "-T|web|db|--|-h|" == job("exec", "wiki", "--", "db", "--", "-h", code=7)
    assert "web, db" in job("exec", "wiki", "bd", "--", "ls", code=1)
    command = [*MUSTER, "job", "exec", "wiki", "db", "-u", "70", "--", "psql", "a $b"]
    done = subprocess.run(command, input=b"\0\r\n", capture_output=True, check=False)
    assert b"-T|--user=70|db|psql|a $b|\0\r\n" == done.stdout
    assert ("Run in wiki (db): psql 'a $b'", "failed") == audited(member)[-1]


def test_ssh_opens_a_shell_with_a_terminal(member: Member) -> None:
    ours, theirs = os.openpty()
    with open(ours, "wb", buffering=0) as keyboard, open(theirs, "rb") as terminal:
        keyboard.write(b"test -t 0; exit\n")
        command = [*MUSTER, "machine", "ssh", "attic-3"]
        subprocess.run(command, stdin=terminal, stdout=terminal, check=True, timeout=120)
    assert 1 == run_muster("machine", "ssh", "attic-3", "--", "test", "-t", "0").returncode
    assert ["ok", "failed"] == [outcome for _, outcome in audited(member)]


def test_existing_data_arrives_before_the_first_start_and_never_again(
    member: Member, top: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    text = b"""services:
      web: {image: i, user: "1234:1235", volumes: [./films:/media, ./small:/s, ./app.db:/app.db]}
      db: {image: i, user: "0:0", volumes: [./db:/db]}"""
    file = write(top / "wiki/compose.yaml", text)
    for path in "films/film", "db/table", "db/log", "app.db":
        os.chown(write(file.parent / path, os.urandom(4_000_000)), 70, 71)
    write(file.parent / "small/note")

    def fake_run(_: object, given: Any, *, plan: bool = False, **__: object) -> Submitted | None:
        approved = given["planned"]()[0]
        return None if plan else member.hold(approved) or Submitted()

    def review(_: object, __: object, found: Any, **___: object) -> tuple[object, Plan]:
        return found, Plan(job="wiki", index=0, changes=(), diff=(), warnings=found.warnings)

    def is_started() -> bool:
        return bool((now := records.deployed(member.settings.home, "wiki")) and not now.awaits_data)

    monkeypatch.setattr("cli.existing_data.submit", fake_run)
    monkeypatch.setattr("catalogue.applications.previews.deploying.review", review)
    assert "./films is not copied" in job("deploy", file, "--plan", "--no-copy")
    cut_connection(member)
    said = job("deploy", file, "--yes", code=1)
    assert "will copy ./db (8.0 MB)" in said
    assert "not copied" not in said
    assert not is_started()
    with monkeypatch.context() as patch:
        patch.setattr("catalogue.applications.previews.deploying.review", real_review)
        assert "has not finished" in job("deploy", file, "--yes", "--no-copy", code=1)
    stale = write((files := member.folder / "files") / "db/stale-log")
    job("deploy", file, "--yes")
    assert is_started()
    assert not stale.exists()
    assert {"films", "db", "app.db"} == set(os.listdir(files))
    assert ({(70, 71)}, {(1234, 1235)}) == (owners(files / "db"), owners(files / "films"))
    assert (file.parent / "app.db").read_bytes() == (files / "app.db").read_bytes()
    write(files / "db/table", b"newer")
    job("deploy", file, "--yes")
    assert b"newer" == (files / "db/table").read_bytes()
    # The application has run, and the home returns to the time of the copy.
    write(member.folder / "written.json", b"{}")
    earlier = records.deployed(member.settings.home, "wiki")
    assert earlier
    member.hold(earlier.model_copy(update={"awaits_data": True}))
    with pytest.raises(InvalidRequest, match="already started on attic-3"):
        access.seed(member.settings, str(file.parent / "db"), "wiki", "db", 1)
    with monkeypatch.context() as patch:
        patch.setattr("catalogue.applications.previews.deploying.review", real_review)
        assert "has not finished" not in job("deploy", file, "--yes", "--no-copy", code=1)
    assert "will copy" not in job("deploy", file, "--yes")
    assert b"newer" == (files / "db/table").read_bytes()
