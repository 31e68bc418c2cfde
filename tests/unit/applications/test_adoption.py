"""What a home that is older than its cluster adopts, and what it only reports."""

import pytest

from fleet.applications import adoption, runners
from fleet.applications.compose.application import Application
from fleet.applications.compose.release import release_of
from fleet.applications.job_files import JobFile
from fleet.applications.records import Record, Version
from fleet.cluster import credentials, volumes
from fleet.cluster.volumes import Folder, Placement
from fleet.home.settings import Settings

DATA = {"data": Folder(path="/srv/data")}
EMPTY = Placement()
ON_A = Placement(given={"a": DATA}, added={"a": {"data": {"path": "/srv/data"}}})
APPLICATION = ON_A.model_copy(update={"applications": ["data"]})
MOVE = ON_A.destination(ON_A.choose("data"), "b")
ON_B = Placement(given={"b": DATA}, moves=(MOVE,))


def decide(folder, home, offers, left=""):
    reported = adoption.Reported(offers, [(machine, "data") for machine in left])
    adopt, findings = adoption.decide(Settings(home=folder), home, {"a", "b", "c"}, reported)
    assert all("muster " in each.text for each in findings)
    adopted = [(x.id, x.machine, "".join(sorted(x.former))) for x in adopt]
    return adopted + [each.topic.partition(":")[0] for each in findings]


CASES = {
    "unchanged": (ON_A, "a", "", []),
    "new": (EMPTY, "a", "", [("a/data", "a", "")]),
    "same name": (ON_A, "ab", "", [("b/data", "b", "")]),
    "moved": (ON_A, "b", "a", [("a/data", "b", "a")]),
    "new and moved": (EMPTY, "b", "a", [("a/data", "b", "a")]),
    "moved on": (ON_B, "c", "ab", [("a/data", "c", "ab")]),
    "moved back": (ON_B, "a", "b", [("a/data", "a", "b")]),
    "interrupted move": (Placement(given={"a": DATA}, moves=(MOVE,)), "a", "", []),
    "interrupted removal": (Placement(given={"a": DATA}), "a", "", []),
    "old copy": (ON_B, "ab", "a", ["two-copies"]),
    "unproven move": (APPLICATION, "b", "", ["two-copies"]),
    "two targets": (ON_A, "bc", "a", ["two-copies"] * 2),
    "target is off": (ON_A, "", "a", ["moved-away"]),
    "removed": (ON_A, "", "", ["volume-gone"]),
    "deleted": (APPLICATION, "", "", ["application-gone"]),
    "stranger": (EMPTY, "z", "", ["unknown-machine"]),
}


@pytest.mark.parametrize(("home", "offering", "left", "expected"), CASES.values(), ids=CASES)
def test_a_volume_is_adopted_or_reported(tmp_path, home, offering, left, expected):
    assert expected == decide(tmp_path, home, {"a": {}} | dict.fromkeys(offering, DATA), left)


@pytest.mark.parametrize(
    ("name", "path"),
    [("../x", "/srv/x"), ("x\n", "/srv/x")]
    + [("x", x) for x in ("/", "/etc", "srv", "/srv/../etc", "/srv/{{ x }}", "/srv/data/x")],
)
def test_unsafe_names_and_paths_are_not_adopted(tmp_path, name, path):
    assert ["unsafe-volume"] == decide(tmp_path, ON_A, {"a": DATA | {name: Folder(path=path)}})


def test_musters_own_volumes_are_ignored(tmp_path):
    own = dict.fromkeys(("experts", "muster-home"), Folder(path="/var/lib/muster"))
    assert [] == decide(tmp_path, EMPTY, {"a": own})


@pytest.mark.parametrize(
    ("published", "deleted", "expected"),
    [
        ("a data\nb data\nc wiki\n", "", "a data\nb data\nc wiki\n"),
        ("b data\n", "", "a data\n"),
        ("a data\nc wiki\n", "wiki", "a data\n"),
    ],
)
def test_publishing_keeps_newer_moves(tmp_path, published, deleted, expected):
    settings = Settings(home=tmp_path)
    credentials.folder_of(settings).mkdir()
    volumes.record_move(settings, MOVE)
    assert expected == runners.blocked_volumes(settings, [], published, deleted)


def record(revision=1, password="first$1"):
    service = {"image": "shop", "environment": {"PASSWORD": password.replace("$", "$$")}}
    application = Application(name="shop", config={"services": {"web": service}})
    file = JobFile(text="", variables=f'PASSWORD = "{password}"\n', application=application)
    return Record(present=Version(file=file, revision=revision))


@pytest.mark.parametrize(
    ("copy", "own", "deployed", "expected"),
    [(2, 1, 2, True), (1, 2, 1, True), (2, 1, None, True), (1, 2, 2, False), (1, 0, 1, True)],
)
def test_the_record_of_the_deployed_revision_wins(copy, own, deployed, expected):
    assert expected == adoption.is_newer(record(copy), record(own), deployed)


@pytest.mark.parametrize(
    ("old", "new"),
    [
        (b'"shop"', b'"../x"'),
        (b'"folders":[]', b'"folders":["/"]'),
        (b"services", b"x"),
        (b"}", b""),
    ],
)
def test_an_invalid_copy_is_ignored(old, new):
    text = record().model_dump_json().encode()
    assert record() == adoption.parse_copy("shop", text)
    assert None is adoption.parse_copy("shop", text.replace(old, new))


def test_a_newly_generated_secret_differs_from_the_release():
    release = release_of(record().present.application, {"shop": "shop"}, {"shop": ()})
    assert [] == adoption.changed_secrets(record().present, release)
    assert ["PASSWORD"] == adoption.changed_secrets(record(password="second").present, release)
