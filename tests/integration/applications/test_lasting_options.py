"""Options, generated passwords and data paths outlast later deployments. Compose is real."""

from pathlib import Path

import pytest

from agent_app.sandbox import store_file
from agent_app.sandbox.compose import read_compose
from clients import app_store
from fleet.applications import job_secrets, records
from fleet.applications.compose import left_out, privileges
from fleet.applications.compose.application import Application
from fleet.applications.compose.portable import ComposeChoices
from fleet.applications.compose.source import Source, uploaded
from fleet.applications.job_files import JobFile
from fleet.applications.store.notes import notes_of
from fleet.cluster.jobs import names as job_names
from fleet.home.settings import Settings
from standalone.base.errors import InvalidRequest
from tests.support.app_store import write_store

NOTES = """\
name: notes
services:
  web:
    image: notes:${VERSION:-1}
    ports: ["8090:8090"]
    volumes: ["${DOCS:?}:/docs:ro", ./cache:/cache, ./thumbs:/thumbs]
"""
CHOSEN = {
    "memory": 99,
    "ports": {8090: 8091},
    "back_up": ["/srv/docs"],
    "skip_backup": ["./cache"],
}
DIARY = """\
name: diary
services:
  app:
    image: busybox
    environment: {ADMIN_PASSWORD: casaos}
    ports: ["8130:8080"]
    volumes: ["/DATA/AppData/$AppID/config:/config"]
x-casaos: {main: app, port_map: "8130"}
"""


@pytest.fixture
def settings(tmp_path: Path) -> Settings:
    return Settings(home=tmp_path / "home", app_store=str(tmp_path / "store"))


def record(settings: Settings, file: JobFile) -> Application:
    application = (version := records.Version(file=file)).application
    job_names.remember(settings.home, application.name)
    records.write(settings.home, records.Record(present=version))
    job_secrets.keep(settings.home, application.name, file.secrets())
    return application


def deploy(settings: Settings, values=None, text=NOTES, env="", generate=(), **choices):
    source, chosen = Source(text, uploaded({".env": env.encode()})), ComposeChoices(**choices)
    return record(settings, read_compose(settings, source, values or {}, chosen, generate=generate))


def from_store(settings: Settings, text: str, values=None, **choices) -> dict[str, str]:
    """The variables of its only container."""
    write_store(Path(settings.app_store or ""), {"Diary": text})
    entry = store_file.find(app_store.current(settings, refresh=True), "diary")
    file = store_file.read_store(settings, entry, values or {}, ComposeChoices(**choices))
    (service,) = record(settings, file).services.values()
    return service["environment"]


def shown_passwords(settings: Settings) -> list[str]:
    file = records.deployed(settings.home, "diary")
    assert file
    return list(notes_of(file, None, "en", reveal=True).passwords.values())


def test_every_option_stays_until_it_is_removed(settings: Settings) -> None:
    first = deploy(settings, {"DOCS": "/srv/docs", "VERSION": "2", "TZ": "CET"}, **CHOSEN)
    assert first == deploy(settings, {"DOCS": "/srv/docs"})
    more = deploy(settings, skip_backup=["/thumbs"])
    assert ("./cache", "./thumbs") == left_out.of(more.config)

    undone = {"memory": 0, "ports": {8090: None}, "unset": ["VERSION", "TZ"]}
    last = deploy(settings, back_up=["./cache"], skip_backup=["/srv/docs"], **undone)
    assert (0, [8090]) == (last.memory, [each.published for each in last.ports])
    assert ("notes:1", {}) == (last.images["web"], last.services["web"]["environment"])
    assert ((), ("./thumbs",)) == (privileges.joined(last.config), left_out.of(last.config))
    with pytest.raises(InvalidRequest, match="no value for TZ"):
        deploy(settings, unset=["TZ"])


def test_a_forms_answer_about_a_mount_that_is_gone_is_no_error(settings: Settings) -> None:
    with pytest.raises(InvalidRequest, match="gone cannot be left out"):
        deploy(settings, {"DOCS": "./docs"}, skip_backup=["./gone"])
    made = deploy(
        settings, {"DOCS": "./docs"}, skip_backup=["./gone", "./cache"], ignores_gone=True
    )
    assert ("./cache",) == left_out.of(made.config)


def test_another_application_gets_none_of_the_values(settings: Settings) -> None:
    deploy(settings, {"DOCS": "/srv/docs"})
    with pytest.raises(InvalidRequest, match="DOCS"):
        deploy(settings, text=NOTES.replace("name: notes", "name: other"))


def test_an_edited_env_line_replaces_an_earlier_value(settings: Settings) -> None:
    deploy(settings, {"DOCS": "./docs", "VERSION": "2"}, env="VERSION=1")
    assert "notes:2" == deploy(settings, env="VERSION=1").images["web"]
    assert "notes:3" == deploy(settings, env="VERSION=3").images["web"]


def test_a_secret_outlasts_a_file_that_does_not_use_it(settings: Settings) -> None:
    text = "name: shop\nservices:\n  web: {image: web}\n"
    with_db = text + "  db: {image: db, environment: {PIN: '${PIN:?}'}}\n"
    first = deploy(settings, text=with_db, generate=["PIN"])
    assert {} == deploy(settings, text=text).services["web"]["environment"]
    assert first == deploy(settings, text=with_db, generate=["PIN"])


def test_a_password_and_a_variable_follow_a_renamed_service(settings: Settings) -> None:
    first = from_store(settings, DIARY, {"app.THEME": "dark"})
    renamed = DIARY.replace("  app:", "  diary:").replace("main: app", "main: diary")
    assert first == from_store(settings, renamed)
    assert [first["ADMIN_PASSWORD"]] == shown_passwords(settings)
    later = from_store(settings, renamed.replace("ADMIN_PASSWORD", "DIARY_PASSWORD"))
    assert {"DIARY_PASSWORD": first["ADMIN_PASSWORD"], "THEME": "dark"} == later


def test_the_notes_show_the_password_that_the_container_has(settings: Settings) -> None:
    from_store(settings, DIARY, {"app.ADMIN_PASSWORD": "my$own-one"})
    assert ["my$own-one"] == shown_passwords(settings)
    new = from_store(settings, DIARY, unset=["app.ADMIN_PASSWORD"])["ADMIN_PASSWORD"]
    assert [new] == shown_passwords(settings) != ["my$own-one"]


READER = """\
name: diary
services:
  reader:
    image: wallabag/wallabag:2.6.19
    ports: ["8090:80"]
    environment: {SYMFONY__ENV__DOMAIN_NAME: "http://<IP>:8090"}
    volumes: ["/DATA/AppData/$AppID/pictures:/var/www/wallabag/web/assets/images"]
x-casaos: {main: reader, port_map: "8090"}
"""


def test_a_forgotten_data_path_gets_a_volume_that_follows_a_renamed_service(
    settings: Settings,
) -> None:
    def folders(text: str) -> dict[str, str]:
        assert "https://diary.local" == from_store(settings, text)["SYMFONY__ENV__DOMAIN_NAME"]
        record = records.read(settings.home, "diary")
        assert record
        mounts = privileges.mounts(record.present.application.config)
        return {each.target: left_out.folder_of(each.source) for each in mounts}

    first = folders(READER)
    assert first["/var/www/wallabag/data"].startswith("volumes/")
    renamed = READER.replace("reader", "wallabag")
    assert [first, first] == [folders(renamed), folders(renamed)]
