"""Delete and rename an application's files, with real sshd and restic but without Prefect."""

import os
from unittest.mock import Mock

import pytest

from catalogue.applications.files import delete_file, rename_file
from catalogue.confirmation import harm_of
from catalogue.operation import Cluster, Operation, Risk, finish
from catalogue.parameters import values_in
from catalogue.requests import Request, examine
from fleet.applications import activity
from fleet.backups.repository import Repository, own_kit, write_kit
from fleet.machines.registry import machines
from standalone.base.errors import InvalidRequest
from tests.integration.applications.test_access import member, top, write  # noqa: F401
from tests.support.backups import PASSWORD, create_cheap_repository
from tests.support.loopback_member import Member
from tests.support.lost_files import back_up, deploy


def cluster_of(site: Member) -> Cluster:
    with site.registry.read() as session:
        return Cluster(site.settings, machines.listing(session))


def ask(site: Member, entry: Operation, path: str, **more: str) -> Request:
    given = {"name": "wiki", "path": path, **more}
    return examine(site.settings, cluster_of(site).fleet, entry, given)


def perform(site: Member, entry: Operation, request: Request) -> None:
    steps = entry.steps(cluster_of(site), **values_in(entry.parameters, request.exact))
    next(steps)
    finish(steps, Mock(step=lambda _, call: call()))


def test_the_preview_says_what_the_newest_backup_has(member: Member):  # noqa: F811
    create_cheap_repository(folder := member.folder.with_name("restic"))
    write_kit(own_kit(member.settings), Repository(address=str(folder), password=PASSWORD))
    data = deploy(member, {"same": "1", "edited": "1", "folder/a": "1"})
    back_up(member)
    for name in "edited", "new", "folder/b":
        (data / name).write_text("22")
    expected = {"same": "has it, so", "edited": "OLDER", "new": "does NOT", "folder": "OLDER"}
    for name, said in expected.items():
        assert said in ask(member, delete_file, f"/data/{name}").preview(), name


def test_only_what_was_approved_is_deleted(member: Member):  # noqa: F811
    films = member.deploy_wiki()
    outside = write(member.folder.with_name("private") / "key")
    (films / "link").symlink_to(outside.parent)
    (films / "old").mkdir()
    for path in "/media", "/media/", "/media/link/key", "/media/../etc", "/etc/passwd", "/media/no":
        with pytest.raises(InvalidRequest):
            ask(member, delete_file, path)
    empty = ask(member, delete_file, "/media/old")
    (write(films / "old/a").parent / "link").symlink_to(outside.parent)
    with pytest.raises(InvalidRequest, match="no longer what was approved"):
        perform(member, delete_file, empty)
    full = ask(member, delete_file, "/media/old")
    assert [Risk.WRITE, Risk.DESTRUCTIVE] == [
        harm_of(delete_file, x.exact).risk for x in (empty, full)
    ]
    with (
        activity.during(member.settings, "wiki", "moving"),
        pytest.raises(InvalidRequest, match="being moved"),
    ):
        perform(member, delete_file, full)
    for request in full, full, ask(member, delete_file, "/media/link"):
        perform(member, delete_file, request)
    assert ([], True) == (os.listdir(films), outside.exists())


def test_a_rename_stays_in_its_folder_and_replaces_nothing(member: Member):  # noqa: F811
    films = member.deploy_wiki()
    write(films / "a", b"a")
    for name in "..", "../b", "":
        with pytest.raises(InvalidRequest):
            ask(member, rename_file, "/media/a", new_name=name)
    request = ask(member, rename_file, "/media/a", new_name="b")
    write(films / "b", b"b")
    with pytest.raises(InvalidRequest, match="already has a b"):
        perform(member, rename_file, request)
    assert [b"a", b"b"] == [(films / name).read_bytes() for name in "ab"]
