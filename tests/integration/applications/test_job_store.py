"""The store on the command line, with the real Compose."""

import json
from pathlib import Path

import pytest

from agent_app.sandbox import store_file
from clients import app_store
from fleet.applications import job_secrets, records
from fleet.applications.compose import left_out, privileges
from fleet.applications.compose.portable import ComposeChoices
from fleet.applications.job_files import JobFile
from fleet.applications.store import listing
from fleet.cluster.jobs import names as job_names
from fleet.home.settings import Settings
from monitor.application_watch import check_store
from standalone.base.errors import InvalidRequest
from tests.support.app_store import ALBUM, plain_application, write_store
from tests.support.applications import file_of
from tests.support.command_line import run_muster

ADMIN = """\
name: admin
services:
  tool:
    image: tool
    volumes: ["/var/lib/tool:/data", "foreign:/films"]
    labels: {muster.control_node: "true"}
volumes: {foreign: {external: true}}
"""


@pytest.fixture
def settings(tmp_path: Path) -> Settings:
    files = {"Album": ALBUM, "Admin": ADMIN, "Wiki": plain_application("wiki"), "Broken": "["}
    return Settings(home=tmp_path / "home", app_store=str(write_store(tmp_path / "store", files)))


def muster(settings: Settings, *arguments: str) -> str:
    own = {"MUSTER_HOME": str(settings.home), "MUSTER_APP_STORE": settings.app_store or ""}
    ended = run_muster(*arguments, **own)
    return (
        ended.stdout if "--json" in arguments else " ".join((ended.stdout + ended.stderr).split())
    )


def read(settings: Settings, values: dict[str, str] | None = None, **choices: object) -> JobFile:
    entry = store_file.find(app_store.current(settings), "album")
    chosen = ComposeChoices.model_validate(choices)
    return store_file.read_store(settings, entry, values or {}, chosen)


def deploy(settings: Settings, file: JobFile) -> None:
    assert file.application
    job_names.remember(settings.home, file.application.name)
    records.write(settings.home, records.Record(present=records.Version(file=file)))
    job_secrets.keep(settings.home, file.application.name, file.secrets())


def test_a_broken_entry_says_what_is_wrong(tmp_path: Path) -> None:
    files = {"Wiki": plain_application("wiki"), "Tabs": "services:\n\tweb: {image: a}\n"}
    own = Settings(home=tmp_path / "home", app_store=str(write_store(tmp_path / "store", files)))
    with pytest.raises(InvalidRequest, match=r"Tabs cannot be read: .*2.* indented with a tab"):
        store_file.find(app_store.current(own), "tabs")


def test_search_and_its_errors(settings: Settings) -> None:
    assert "album 1.10 Media Keeps your photos" in muster(settings, "job", "search", "photos")
    (found,) = json.loads(muster(settings, "job", "search", "photos", "--json"))
    assert ("album", "Family Album") == (found["name"], found["title"])
    assert "None of the store's 3" in muster(settings, "job", "search", "trains")
    assert "Similar names: album." in muster(settings, "job", "validate", "store:albun")
    off = Settings(home=settings.home)
    assert "muster settings set app_store casaos" in muster(off, "job", "search")


def test_validate_shows_the_usual_summary_and_the_notes(settings: Settings) -> None:
    said = muster(settings, "job", "validate", "store:album")
    assert "Address: https://album.local → web:3001" in said
    assert "In the backup: ./appdata/config ./appdata/db ./data/Gallery/Our Trips" in said
    assert "https://album.local/start" in said
    assert "Username: casaos, Password: <ADMIN_PASSWORD>" in said


def test_check_counts_every_file_and_gives_reasons(settings: Settings) -> None:
    said = muster(settings, "job", "search", "--check")
    assert "valid: 3 of 4 (75%) with an address: 2 of 4 (50%)" in said
    assert all(each in said for each in ("foreign", "no web port", "for Broken cannot"))
    assert "/var/lib/tool" not in said


def test_roots_rights_are_those_of_a_pasted_file(settings: Settings) -> None:
    entry = store_file.find(app_store.current(settings), "admin")
    assert (app := store_file.read_store(settings, entry, {}, ComposeChoices()).application)
    assert app.avoids_control_node


def test_an_update_is_offered_and_keeps_passwords_and_choices(settings: Settings) -> None:
    values = {"PUID": "33", "web.THEME": "dark", "GALLERY_FOLDER": "/mnt/gallery/"}
    paths = {"back_up": ["/mnt/gallery/Our Trips"], "skip_backup": ["/config"]}
    first = read(settings, values, ports={8123: 8124, 2222: 2223}, **paths)
    assert first.application
    assert first.origin
    web, db = (first.application.services[each]["environment"] for each in ("web", "db"))
    assert f":{db['POSTGRES_PASSWORD']}@db" in web["DATABASE_URL"]
    assert (password := web["ADMIN_PASSWORD"]) in first.hidden
    assert password not in first.text + first.origin.model_dump_json()
    deploy(settings, first)
    assert password not in muster(settings, "job", "notes", "album")
    assert f"Password: {password}" in muster(settings, "job", "notes", "album", "--passwords")
    assert listing.facts_of(settings, "album", first.origin).offer is None

    newer = ALBUM.replace("album:1", "album:2").replace("1.10", "2").replace('"2222:22", ', "")
    write_store(Path(settings.app_store or ""), {"Album": newer.replace("D: casaos", "D: other")})
    check_store(settings)
    assert first == records.deployed(settings.home, "album")
    assert (offer := listing.facts_of(settings, "album", first.origin).offer)
    assert offer.to("en").endswith("(version 2): muster job deploy store:album")
    assert (second := read(settings).application)
    assert ("example/album:2", {8123: 8124}) == (second.images["web"], second.moved_ports)
    assert ("/mnt/gallery/Our Trips",) == privileges.joined(second.config)
    assert ("./appdata/config",) == left_out.of(second.config)
    assert [web, db] == [second.services[each]["environment"] for each in ("web", "db")]


def test_an_update_leaves_out_the_same_mounts_until_none_is_chosen(settings: Settings) -> None:
    deploy(settings, read(settings, skip_backup=[trips := "./data/Gallery/Our Trips"]))
    again = ("job", "validate", "store:album")
    assert f"{trips} (left out on purpose" in muster(settings, *again)
    assert "left out on purpose" not in muster(settings, *again, "--skip-backup=")


def test_an_update_drops_the_choices_about_mounts_that_are_gone(settings: Settings) -> None:
    paths = {"back_up": ["/mnt/gallery/Our Trips"], "skip_backup": ["/config"]}
    deploy(settings, read(settings, {"GALLERY_FOLDER": "/mnt/gallery"}, **paths))
    newer = ALBUM.replace("Our Trips", "Trips").replace("$AppID/config", "$AppID/settings")
    write_store(Path(settings.app_store or ""), {"Album": newer})
    assert (app := read(settings).application)
    assert ((), ()) == (privileges.joined(app.config), left_out.of(app.config))


def test_it_replaces_another_application_only_when_told_to(settings: Settings) -> None:
    deploy(settings, file_of("album"))
    with pytest.raises(InvalidRequest, match="was not made from this entry"):
        read(settings)
    assert "replaces your own changes" in read(settings, name="album").warnings[0]
