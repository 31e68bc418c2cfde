"""The table of known images, the grammar of images' names, and the advice that follows."""

import random
import time
from string import Template

import pytest

from fleet.applications import advice
from fleet.applications.compose import image_names, known_images
from fleet.applications.compose.application import Application
from fleet.applications.compose.source import PROVIDED
from fleet.base.messages import LANGUAGES, translate
from standalone.base.product import PRODUCT

DIGEST = f"@sha256:{'a' * 64}"


def application(name: str = "wiki", **images: str) -> Application:
    services = {service: {"image": image, "environment": {}} for service, image in images.items()}
    return Application(name=name, config={"services": services})


@pytest.mark.parametrize("entry", known_images.entries(), ids=lambda entry: entry.name)
def test_an_entry_is_complete_and_found_under_any_registry(entry):
    assert all(each.startswith("https://") for each in entry.sources)
    assert all({*Template(x).get_identifiers()} <= {*PROVIDED} for x in entry.environment.values())
    for key in filter(None, (*entry.notes, entry.refusal)):
        assert len({translate(key, code, range="-") for code in LANGUAGES}) == len(LANGUAGES)
    for name in entry.repositories:
        mirrored = f"mirror.test/hub/{image_names.repository(name)}"
        for image in (name, f"{name}:1.2{DIGEST}", f"localhost:5000/{name}:x", mirrored):
            assert entry == known_images.find(image)


def test_the_manual_has_each_entry():
    page = (PRODUCT / "docs/reference/compose.md").read_text()
    words = (x for e in known_images.entries() for x in (e.name, *e.environment, *e.no_backup))
    assert [] == [each for each in words if each not in page]


@pytest.mark.parametrize("image", ["me/nextcloud", "nextcloud-exporter", "my-n8nio/n8n", ""])
def test_a_similar_image_is_unknown(image):
    assert known_images.find(image) is None


@pytest.mark.parametrize(
    "image", ["a", "a__b/c--d.e:V_1.0-x", "Reg.test:5000/a", "[::1]:5000/a", f"a:1{DIGEST}"]
)
def test_valid_names(image):
    assert image_names.is_valid(image)


@pytest.mark.parametrize(
    ("image", "meant"),
    [
        ("BusyBox", "busybox"),
        ("me/Box:RC1", "me/box:RC1"),
        ("busybox.", "busybox"),
        ("ｂｕｓｙｂｏｘ", "busybox"),
        ("https://registry.test/a", "registry.test/a"),
        ("a: 1", "a:1"),
        ("a\n", "a"),
        *((each, "") for each in ("a:", "a//b", "a@sha256:12", "a___b", "ä", "a:-1", "a" * 256)),
    ],
)
def test_invalid_names(image, meant):
    assert (False, meant) == (image_names.is_valid(image), image_names.corrected(image))


def test_any_text_is_judged_quickly_and_a_correction_is_valid():
    seeded, began = random.Random(104), time.process_time()
    for _ in range(3000):
        text = "".join(seeded.choices([*"aB1._-/:@ é", "__", DIGEST], k=seeded.randint(0, 9)))
        fixed = image_names.corrected(text)
        assert not fixed or image_names.is_valid(fixed)
        if image_names.is_valid(text):
            assert image_names.is_valid(image_names.repository(text))
    for part in ("a", "a-", "a.", "a/"):
        assert not image_names.is_valid(f"{part * 20_000}.x/!")
    assert time.process_time() - began < 5


@pytest.mark.parametrize(
    ("old", "new", "said"),
    [
        ("postgres:15-alpine", "postgres:17.4", "from PostgreSQL 15 to 17"),
        ("postgres:9.5", "postgres:9.6.1", "from PostgreSQL 9.5 to 9.6"),
        ("immich-app/postgres:14-vc0.4", "pgvector/pgvector:0.8.0-pg16", "14 to 16"),
        ("postgres:17", "postgres", "the tag of postgres does not"),
        ("postgres:alpine", "postgres:17", "the tag of postgres:alpine does not"),
        ("mariadb:10.6", "linuxserver/mariadb:10.11.2", "from MariaDB 10.6 to 10.11"),
        ("mariadb:10", "mariadb:11.4", "MARIADB_AUTO_UPGRADE"),
        ("postgres:17.1", "postgres:17.4-alpine", None),
        ("postgres", "postgres", None),
        ("mariadb:11.4.1", "mariadb:11.4", None),
        ("redis:6", "redis:7", None),
    ],
)
def test_a_major_version_is_warned_of(old, new, said):
    for service in ("db", "renamed"):
        found = advice.databases(application(db=old), application(**{service: new}))
        assert [True] * bool(said) == [said in each.to("en") for each in found]


@pytest.mark.parametrize(
    ("image", "count"),
    [("postgres", 1), ("mariadb:11", 1), ("postgres:17", 0), ("mariadb:11.4", 0)],
)
def test_an_update_warns_of_a_tag_without_a_major_version(image, count):
    same = application(db=image)
    assert ["database-maybe-major"] * count == [
        x.key for x in advice.databases(same, same, [image])
    ]


def test_jellyfin_is_told_its_plain_address():
    ports = [{"published": "8097", "target": 8096}]
    for value, count in {"http://example.com": 1, "https://tv.local": 1, "http://nas": 0}.items():
        variables = {"JELLYFIN_PublishedServerUrl": value}
        service = {"image": "linuxserver/jellyfin", "ports": ports, "environment": variables}
        found = advice.plain_addresses(
            Application(name="tv", config={"services": {"web": service}}), "192.0.2.7"
        )
        assert ["http://192.0.2.7:8097"] * count == [each.values["url"] for each in found]
