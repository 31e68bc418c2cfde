"""A store's files become ordinary Compose files."""

import json
import random
import re
from contextlib import suppress
from typing import Any

import pytest
import yaml

from fleet.applications.store import entries
from fleet.applications.store.entries import Entry, entry_of
from fleet.applications.store.passwords import Generated, in_notes
from fleet.applications.store.translation import translate
from standalone.base.errors import InvalidRequest
from tests.support.app_store import ALBUM, plain_application


def entry(text: str) -> Entry:
    return entry_of("Folder", text.encode())


def services_of(text: str, deployed: str = "") -> dict[str, Any]:
    before = entries.loaded("old", deployed) if deployed else None
    return yaml.safe_load(translate(entry(text), "Europe/Berlin", before).text)["services"]


def file_with(**services: dict[str, Any]) -> str:
    """Each service runs the image of its name, unless it names one."""
    return json.dumps({"services": {n: {"image": n} | each for n, each in services.items()}})


def variables(**values: str) -> dict[str, Any]:
    return {"environment": values}


def test_a_database_publishes_no_port_unless_it_is_the_application_or_already_does() -> None:
    db = {"ports": ["27017:27017"]}
    text = file_with(web={"ports": ["80:80"]}, mongo=db)
    assert [["80:80"], None] == [each.get("ports") for each in services_of(text).values()]
    assert db["ports"] == services_of(text, text)["mongo"]["ports"]
    assert db["ports"] == services_of(file_with(mongo=db))["mongo"]["ports"]
    on_host = file_with(web={"network_mode": "host"}, mongo=db)
    assert ["127.0.0.1:27017:27017"] == services_of(on_host)["mongo"]["ports"]


def test_the_whole_translation() -> None:
    made = translate(entry(ALBUM), "Europe/Berlin")
    web, db = yaml.safe_load(made.text)["services"].values()
    assert {
        "PUID": "${PUID:-1000}",
        "TZ": "${TZ:-Europe/Berlin}",
        "ADMIN_USER": "casaos",
        "ADMIN_PASSWORD": "${ADMIN_PASSWORD:?}",
        "PUBLIC_URL": "${MUSTER_URL}/app",
        "DATABASE_URL": "postgres://postgres:${POSTGRES_PASSWORD:?}@db:5432/postgres",
    } == web["environment"]
    assert ["postgres", "${POSTGRES_PASSWORD:?}"] == list(db["environment"].values())
    assert {"muster.likely_web_port": "3001"} == web["labels"]
    assert not {"devices", "x-casaos"} & web.keys()
    assert "Username: casaos, Password: ${ADMIN_PASSWORD}" == made.origin.notes["en"]
    assert "Benutzer: casaos, Passwort: ${ADMIN_PASSWORD}" == made.origin.notes["de"]
    assert ("1.10", ("ADMIN_PASSWORD",)) == (made.origin.version, made.origin.passwords)
    assert ["GALLERY_FOLDER", "/dev/dri"] == [each.values["names"] for each in made.remarks]


@pytest.mark.parametrize(
    ("source", "expected"),
    [
        ("/DATA/AppData/$AppID/config", "./appdata/config"),
        ("/DATA/AppData/${AppID}", "./appdata"),
        ("/DATA/AppData/other/db/", "./appdata-other/db"),
        ("/DATA/Media/TV Shows", "${MEDIA_FOLDER:-./data/Media}/TV Shows"),
        ("/DATA", "${DATA_FOLDER:-./data}"),
        ("/mnt/films", "${MNT_FOLDER:-./data/mnt}/films"),
        ("/var/games/blocks", "./appdata-var/games/blocks"),
        ("/DATA/../etc/ssh", "/etc/ssh"),
        ("/var/run/docker.sock", "/var/run/docker.sock"),
        ("named", "named"),
    ],
)
def test_folders_go_into_the_volume_and_the_systems_stay(source: str, expected: str) -> None:
    mounts = [f"{source}:/a:ro", {"type": "bind", "source": source, "target": "/b"}]
    short, long = services_of(file_with(app={"volumes": mounts}))["app"]["volumes"]
    assert (f"{expected}:/a:ro", expected) == (short, long["source"])


def test_values_stay_as_they_are_written() -> None:
    values = ["yes", "022", "1.10", "22:22", "1e3", "089", "2026-01-02"]
    text = f"services: {{app: {{image: a, command: [{', '.join(values)}]}}}}"
    assert all(f"- '{each}'\n" in translate(entry(text), "UTC").text for each in values)


def test_a_store_cannot_consent_for_the_owner() -> None:
    labels = ["muster.control_node=true", "muster.backup_command=x", "own=1"]
    text = json.loads(file_with(app={"labels": labels, "privileged": True}))
    text |= {"x-muster-backup": ["/home"], "include": ["/etc/other.yaml"]}
    expected = {"app": {"image": "app", "privileged": True, "labels": {"own": "1"}}}
    made = translate(entry(json.dumps(text)), "UTC").text
    assert {"name": "folder", "services": expected} == yaml.safe_load(made)


REDIS = {"command": ["redis-server", "--requirepass", "s3cret"]}
SCRIPTED = {"command": "setup s3cret"} | variables(POSTGRES_PASSWORD="s3cret")


@pytest.mark.parametrize(
    ("services", "places"),
    [
        ({"app": variables(ADMIN_PASSWORD="s3cret")}, 1),
        ({"app": variables(JWT_SECRET="s3cret")}, 1),
        ({"app": {"command": "serve --accessAuthCode=s3cret"}}, 1),
        ({"postgres": variables(POSTGRES_PASSWORD="s3cret")}, 1),
        ({"app": variables(CACHE="redis://:s3cret@redis/0"), "redis": REDIS}, 2),
        ({"app": variables(DSN="host=db password=s3cret"), "redis": REDIS}, 2),
        # The client has it built in, or the server is elsewhere, or somebody else has issued it.
        ({"app": {}, "postgres": variables(POSTGRES_PASSWORD="s3cret")}, 0),
        ({"app": variables(DB_PASSWORD="s3cret")}, 0),
        ({"app": variables(TOKEN="s3cret", OPENAI_API_KEY="s3cret", SMTP_PASSWORD="s3cret")}, 0),
        ({"app": variables(DB_PASSWORD="s3cret"), "postgres": SCRIPTED}, 0),
        ({"app": variables(REDIS_PASSWORD="s3cret"), "twin": {"image": "app"}, "redis": REDIS}, 0),
    ],
)
def test_a_password_is_replaced_everywhere_or_nowhere(services: Any, places: int) -> None:
    made = translate(entry(file_with(**services)), "UTC")
    assert (places, min(places, 1)) == (made.text.count(":?}"), len(made.generated))
    assert ("s3cret" in made.text) == (not places)


def test_a_kept_password_is_named() -> None:
    text = file_with(app={}, postgres=variables(POSTGRES_PASSWORD="s3cret"))
    (remark,) = translate(entry(text), "UTC").remarks
    assert ("store-kept-passwords", "POSTGRES_PASSWORD") == (remark.key, remark.values["names"])


def test_an_update_decides_as_the_deployed_file_did() -> None:
    """The database has its password from the first start."""
    alone = file_with(app={}, postgres=variables(POSTGRES_PASSWORD="one"))
    both = file_with(app=variables(DB_PASSWORD="two"), postgres=variables(POSTGRES_PASSWORD="two"))
    kept, generated = (translate(entry(each), "UTC").text for each in (alone, both))
    assert "two" == services_of(both, kept)["app"]["environment"]["DB_PASSWORD"]
    later = services_of(alone, generated)["postgres"]["environment"]
    assert {"POSTGRES_PASSWORD": "${DB_PASSWORD:?}"} == later


def test_a_device_that_the_owner_has_added_stays() -> None:
    deployed = file_with(web={"devices": ["/dev/dri"]})
    assert ["/dev/dri:/dev/dri"] == services_of(ALBUM, deployed)["web"]["devices"]


@pytest.mark.parametrize(
    ("published", "shape"),
    [("x", r"\w{32}"), ("k" * 64, r"\w{64}"), (f"base64:{'k' * 43}=", r"base64:\w{43}=")],
)
def test_a_key_keeps_its_shape(published: str, shape: str) -> None:
    key = Generated("KEY", published, is_password=False)
    assert re.fullmatch(shape, first := key.random())
    assert first not in {published, key.random()}


@pytest.mark.parametrize(
    ("notes", "expected"),
    [
        ('The admin password is "admin".', 'The admin password is "${P}".'),
        ("Password: admin, user: admin", "Password: ${P}, user: admin"),
        ("Sign in with admin / admin.", "Sign in with admin / ${P}."),
        ("User and password: admin / admin", "User and password: admin / ${P}"),
        ("Change the password at /admin", "Change the password at /admin"),
    ],
)
def test_notes_name_the_new_password(notes: str, expected: str) -> None:
    assert expected == in_notes(notes, [Generated("P", "admin", is_password=True)])


def test_prose_is_plain_and_short() -> None:
    loud = "\x1b]0;title\x07\x1b[31m<b>Red</b>\u202e [site](http://a.example) " + "x" * 9000
    found = entry(plain_application("loud", loud, version="1;`a`", index="//a@b", title=[1]))
    assert found.taglines["en"].startswith("Red site (http://a.example) xxx")
    assert (160, "1a", "", "loud") == (
        len(found.taglines["en"]),
        found.version,
        found.path,
        found.title,
    )


def test_search_and_names() -> None:
    texts = plain_application("wiki", "Notes"), ALBUM, plain_application("photo-frame", "A clock")
    known = [entry(each) for each in texts]

    def found(query: str) -> list[str]:
        return [each.name for each in entries.search(known, query)]

    assert ["photo-frame", "album"] == found("Photos")
    assert ["album"] == found("fotos") == found("photos FAMILY")
    assert ([], ["album", "photo-frame", "wiki"]) == (found("photos notes"), found(" (* "))
    assert known[1] == entries.named(known, "familyalbum") == entries.named(known, "Album")
    assert entries.named(known, "photo") is None


@pytest.mark.parametrize(
    "text",
    ["", "[]", "services: 3", "services: {a: b}", "a: [", "a: &a [*a]", "[" * 9999, "a: !!set {b}"],
    ids=lambda text: text[:20],
)
def test_other_files_are_refused(text: str) -> None:
    with pytest.raises(InvalidRequest):
        entry(text)


def test_a_value_of_any_type_is_translated_or_refused() -> None:
    chance, wrong = random.Random(1), [None, 7, True, "", "$x", [], [[1]], [{}], {"a": []}]
    translated = 0
    for _ in range(300):
        holder = whole = yaml.load(ALBUM, yaml.CSafeLoader)
        while True:
            key = chance.choice(list(holder) if isinstance(holder, dict) else range(len(holder)))
            if not isinstance(holder[key], dict | list) or chance.random() < 0.2:
                break
            holder = holder[key]
        holder[key] = chance.choice(wrong)
        with suppress(InvalidRequest):
            translated += "services:" in translate(entry(json.dumps(whole)), "UTC").text
    assert 150 < translated < 300


@pytest.mark.parametrize("tag", ["int", "float", "bool", "timestamp"])
def test_a_tag_without_its_value_is_refused(tag: str) -> None:
    with pytest.raises(InvalidRequest):
        entry(f"services: {{a: {{image: !!{tag} ''}}}}")


def test_another_encoding_gives_the_same_entry_or_its_line() -> None:
    text = ALBUM.replace("\n", "\r\n")
    assert entry(ALBUM) == entry_of("Folder", text.encode("utf-16"))
    with pytest.raises(InvalidRequest, match="line 4 has a character in another encoding"):
        entry_of("Folder", text.replace("example/", "exämple/").encode("latin-1"))
