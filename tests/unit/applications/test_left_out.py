"""Which mounts an application's backups leave out, and what previews say about them."""

import json
import random
import unicodedata

import pytest

from catalogue.applications.previews.shared_folders import Placing
from fleet.applications import changes, records, sharing
from fleet.applications.compose import left_out, privileges
from fleet.applications.compose.application import Application
from fleet.applications.compose.release import release_of
from fleet.applications.job_files import JobFile
from fleet.applications.summary import summary_of
from fleet.base.messages import LANGUAGES
from standalone.base.errors import InvalidRequest


def service(*mounts: str, image: str = "a", label: str = "") -> dict:
    """Each mount is SOURCE=TARGET."""
    volumes = [
        {"type": "bind" if source[:1] in {".", "/"} else "volume", "target": target}
        | ({"source": source} if source else {})
        for source, _, target in (each.replace("$", "$$").partition("=") for each in mounts)
    ]
    labels = {left_out.LABEL: label.replace("$", "$$")}
    return {"image": image, "volumes": volumes, "labels": labels}


def application(*wanted: str, joined=(), **services: dict) -> Application:
    config = {"services": services, privileges.JOINED: list(joined)}
    made = Application(name="cam", config=config, files={"settings.yaml": b""})
    return left_out.with_choices(made, wanted)


MOUNTS = ("./cache=/cache", "models=/models", "=/tmp/x", "./Größe $1=/a, b", "/srv/films=/films")
MOUNTS += ("./settings.yaml=/settings.yaml", "./data=/data", "./data/db=/db")


@pytest.mark.parametrize(
    ("typed", "source"),
    [
        *((each, "./cache") for each in ("./cache", "cache/", "/cache", "web:/cache/")),
        ("models", "models"),
        ("/tmp/x", "web:/tmp/x"),
        (unicodedata.normalize("NFD", "./Größe $1"), "./Größe $1"),
        ("./data/db", "./data/db"),
    ],
)
def test_a_mount_is_named_by_its_source_or_its_path_in_the_container(typed, source):
    assert (source,) == left_out.of(application(typed, web=service(*MOUNTS)).config)


def test_a_label_lists_paths_in_its_container_and_is_no_choice():
    made = application(web=service(*MOUNTS, label="/cache/, /a, b,/films\n/models,"))
    assert ("./Größe $1", "./cache", "models") == left_out.of(made.config)
    assert () == left_out.chosen(made.config)
    assert {"./data": "", "./data/db": "", "web:/tmp/x": ""} == left_out.offered(made)


@pytest.mark.parametrize(
    ("wanted", "label", "cause"),
    [
        *(([x], "", "Name one") for x in ("./cahce", "../x", "/srv/films", "./settings.yaml")),
        *(([], x, "Name one") for x in ("true", "/cache/part", "/settings.yaml", "/films")),
        (["./data"], "", "./data/db lies in it"),
        ([], "/data", "./data/db lies in it"),
    ],
)
def test_what_cannot_be_left_out_is_refused(wanted, label, cause):
    with pytest.raises(InvalidRequest, match=cause):
        application(*wanted, joined=["/srv/films"], web=service(*MOUNTS, label=label))


def test_a_path_that_two_containers_see_differently_is_refused():
    with pytest.raises(InvalidRequest, match=r"This file has: \./a, \./b"):
        application("/cache", one=service("./a=/cache"), two=service("./b=/cache"))


def test_each_folder_is_where_the_release_puts_it():
    draw = random.Random(1)
    for _ in range(200):
        name = "x" + "".join(draw.choices("aä $*[]\\,:%-", k=draw.randrange(6))) + "y"
        web = service(f"./{name}=/one", f"=/{name}", "named=/three")
        config = application(f"./{name}", f"web:/{name}", "named", web=web).config
        made = Application(name="cam", config={**config, "volumes": {"named": {}}})
        paths = json.loads(release_of(made, {"a": "a"}, {"a": ()}))["paths"]
        assert {*paths} - {"files"} == {*map(left_out.folder_of, left_out.of(config))}
        assert all(map(left_out.is_source, left_out.of(config)))


@pytest.mark.parametrize("text", ["", "..", "./../x", "/etc", "a/b", "./a\nb", "a:/../b"])
def test_a_backups_tag_names_no_path_out_of_the_volume(text):
    assert not left_out.is_source(text)


@pytest.mark.parametrize(
    ("image", "mounts", "suggested"),
    [
        ("a", ["./x=/cache", "model-cache=/x"], {"./x": "cache", "model-cache": "cache"}),
        ("a", ["./Recordings=/a", "m=/models"], {"./Recordings": "recordings", "m": "models"}),
        ("a", ["./cachet=/a", "./cache-settings=/b", "/srv/cache=/cache"], {}),
        ("a", ["./cache=/cache", "./cache/keys=/keys"], {}),
        ("ghcr.io/blakeblackshear/frigate:stable", ["./s=/media/frigate"], {"./s": "recordings"}),
        ("postgres:17", ["./cache=/var/lib/postgresql/data"], {}),
        ("ollama/ollama", ["./data=/root/.ollama", "./data=/chats"], {}),
    ],
)
def test_caches_models_and_recordings_are_suggested_but_stay_in_the_backup(
    image, mounts, suggested
):
    made = application(web=service(*mounts, image=image))
    assert (suggested, ()) == (left_out.suggestions(made), left_out.of(made.config))
    advised = [each.to("en").rpartition("--skip-backup ")[2] for each in left_out.warnings(made)]
    assert list(suggested) == advised
    assert [] == list(left_out.warnings(left_out.with_choices(made, advised)))


def test_leaving_out_a_database_is_warned_of():
    made = application("db", db=service("db=/var/lib/postgresql/data", image="postgres:17"))
    assert ["left-out-database"] == [each.key for each in left_out.warnings(made)]


def test_the_summary_and_the_kept_options_name_it():
    old, new = (application(*x, web=service(*MOUNTS[:2])) for x in (["./cache"], []))
    rows = dict(summary_of(old).rows("en"))
    assert "./cache" not in rows["In the backup"]
    assert "./cache (left out on purpose; it follows a move)" in rows["Outside the backup"]
    assert ["Left out of the backup: ./cache → –"] == [
        each.to("en") for each in changes.of_options(old, new)
    ]
    versions = (records.Version(file=JobFile(text="", application=each)) for each in (old, old))
    assert "--skip-backup ./cache" in changes.kept_options(*versions)[0].to("en")


@pytest.mark.parametrize(
    ("target", "given", "said", "is_lost"),
    [
        ("b", {"is_move": True}, "is copied to b with all its files", False),
        ("a", {}, "keeps its present files", False),
        ("a", {"only": "files", "lacking": ()}, "keeps its present files", False),
        ("a", {"only": "files/cache/one", "lacking": ()}, "", False),
        ("a", {"only": "volumes"}, "", False),
        ("b", {}, "starts EMPTY on b", True),
        ("b", {"lacking": ()}, "b gets the files of that time", True),
    ],
)
def test_each_preview_says_what_becomes_of_it(target, given, said, is_lost):
    user = sharing.user_of(application("./cache", web=service(*MOUNTS[:2])), "a")
    placing = Placing([user], ["cam"], "a", target, **given)
    assert [True] * bool(said) == [said in each.to("en") for each in placing.lines()]
    assert all("./cache" in each.to(code) for each in placing.lines() for code in LANGUAGES)
    assert ("./cache (cam)",) * is_lost == placing.disturbances()["a"].abandons
