"""Variables, image names and applications' names, with the real Compose. The files are invented."""

import json
import unicodedata
from typing import Any

import pytest

from agent_app.sandbox.compose import read_compose
from fleet.applications import advice, job_secrets, records
from fleet.applications.compose.portable import ComposeChoices
from fleet.applications.compose.release import release_of, web_port
from fleet.applications.compose.source import Source, uploaded
from fleet.applications.job_files import JobFile
from fleet.cluster.jobs import variables as job_variables
from fleet.home.settings import load_settings
from standalone.base.errors import InvalidRequest

PAPERS = """\
name: papers
services:
  web:
    image: registry.test:5000/paperless-ngx/paperless-ngx:3
    ports: ["8000:8000"]
    environment: {TZ: UTC}
  db: {image: "postgres:17", environment: {TZ: UTC, POSTGRES_PASSWORD: k7Hq2}}
"""


@pytest.fixture(autouse=True)
def home(tmp_path, monkeypatch):
    monkeypatch.setenv("MUSTER_HOME", str(tmp_path))


def read(text: str, values=None, files=None, name: str = "", **more: Any) -> JobFile:
    source = Source(text, uploaded(files or {}))
    return read_compose(load_settings(), source, values or {}, ComposeChoices(name=name), **more)


def deploy(file: JobFile) -> JobFile:
    records.write(load_settings().home, records.Record(present=records.Version(file=file)))
    job_secrets.keep(load_settings().home, file.application.name, file.secrets())
    return file


def variables(file: JobFile, service: str = "web") -> dict[str, str]:
    return file.application.services[service]["environment"]


def web(image: str, rest: str = "") -> str:
    return f"services:\n  web:\n    image: {image}\n    ports: ['8080:80']\n    {rest}\n"


def test_a_known_image_gets_its_address_each_time_and_the_plan_says_so():
    first = deploy(read(PAPERS))
    assert {"TZ": "UTC", "PAPERLESS_URL": "https://papers.local"} == variables(first)
    assert ["PAPERLESS_URL=https://papers.local" in each for each in first.warnings] == [True]
    assert first == read(PAPERS)


def test_a_wizard_proposes_the_port_that_the_name_leads_to():
    text = "name: dns\nservices: {web: {image: adguard/adguardhome, ports: ['3001:3000']}}"
    assert {"ADGUARD_HOME_DEFAULT_WEB_PORT": "3000"} == variables(first := deploy(read(text)))
    assert first.application == read(text).application


def test_an_image_that_drops_root_by_itself_gets_its_folders():
    application, image = read(web("wallabag/wallabag"), name="a").application, "wallabag/wallabag"
    release = json.loads(release_of(application, {image: image}, {image: ()}))
    assert {"web": [65534, 65534]} == release["users"]


def test_a_database_that_converts_its_data_needs_no_dump():
    tags = "14-vectorchord0.4.3", "19-vectorchord1.1.1-upgrade"
    old, new = (read(web(f"immich-app/postgres:{x}"), name="a").application for x in tags)
    [said] = advice.databases(old, new)
    assert "converts the data" in said.to("en")


@pytest.mark.parametrize("written", ["{ADMIN_PASSWORD: rq7$kw9Lm}", "[ADMIN_PASSWORD=rq7$kw9Lm]"])
def test_a_dollar_sign_in_a_password_names_its_variable(written):
    said = " ".join(read(web("busybox", f"environment: {written}"), name="a").warnings)
    assert "what follows the $ in ADMIN_PASSWORD" in said
    assert "kw9Lm" not in said


def test_a_known_images_web_port_is_the_guess_only_if_it_is_published():
    for ports, expected in {"'5000:5000', '8971:8971'": 8971, "'5000:5000'": 5000}.items():
        text = f"services: {{web: {{image: blakeblackshear/frigate, ports: [{ports}]}}}}"
        assert ("web", expected) == web_port(read(text).application)


def test_a_deployed_applications_name_leads_where_it_did():
    text = "name: both\n" + web("vault") + "  kuma: {image: IMAGE, ports: ['3001:3001']}"
    known = text.replace("IMAGE", "louislam/uptime-kuma")
    assert deploy(read(known, name="new")).application == read(known, name="new").application
    assert ("kuma", 3001) == web_port(read(known, name="new").application)
    old = read(text.replace("IMAGE", "unknown"))  # as 0.6.0 has recorded it
    old.application.services["kuma"]["image"] = "louislam/uptime-kuma"
    assert ("web", 80) == web_port(deploy(old).application) == web_port(read(known).application)


def test_a_variable_for_one_service_is_no_typo_of_itself():
    said = str(read(web("a", "command: run ${MODE:-a}"), {"web.MODE": "b"}).warnings)
    assert ("adds it to the service web" in said, "Did you mean" in said) == (True, False)


def test_nextcloud_trusts_the_proxy_unless_it_has_none():
    assert {
        "APACHE_DISABLE_REWRITE_IP": "1",
        "TRUSTED_PROXIES": "172.16.0.0/12",
        "NEXTCLOUD_TRUSTED_DOMAINS": "nextcloud.local",
        "OVERWRITECLIURL": "https://nextcloud.local",
    } == variables(read(web("nextcloud:33")))
    assert {} == variables(read(web("nextcloud", "labels: [muster.web_port=0]")))


@pytest.mark.parametrize(
    ("written", "values", "expected"),
    [
        ("https://vault.domain.tld", {}, "https://vault.local"),
        ("https://mine.test", {}, "https://mine.test"),
        ("https://mine.test", {"DOMAIN": "$MUSTER_URL/v"}, "https://vault.local/v"),
        ("https://vault.domain.tld", {"DOMAIN": "http://localhost"}, "http://localhost"),
        ("https://vault.domain.tld", {"web.DOMAIN": ""}, None),
    ],
)
def test_only_an_example_gives_way_to_musters_value(written, values, expected):
    text = web("vaultwarden/server", f"environment: {{DOMAIN: '{written}'}}")
    assert expected == variables(read(text, values, name="vault")).get("DOMAIN")


def test_an_application_that_was_deployed_without_a_variable_only_gets_advice():
    emptied = read(PAPERS, {"PAPERLESS_URL": ""})
    before = deploy(emptied.model_copy(update={"variables": "", "added": ()}))
    again = read(PAPERS)
    assert before.application == again.application
    assert ["--set web.PAPERLESS_URL='$MUSTER_URL'"] == [
        x.split("pass ")[1] for x in again.warnings
    ]
    assert () == read(PAPERS, {"web.PAPERLESS_URL": "$MUSTER_URL"}).warnings


def test_set_reaches_written_variables_and_those_that_the_file_lacks():
    file = read(
        PAPERS, {"TZ": "CET", "db.TZ": "EET", "COLOUR": "$a", "db.work.mem": "4", "TZZ": "1"}
    )
    assert {"TZ": "CET", "COLOUR": "$$a"}.items() <= variables(file).items()
    assert {"TZ": "EET", "POSTGRES_PASSWORD": "k7Hq2", "work.mem": "4"} == variables(file, "db")
    assert "no variable TZZ, so Muster adds it to the service web. Did you mean TZ?" in str(
        file.warnings
    )
    assert {*file.added} == {*job_variables.expressions(file.variables)}


@pytest.mark.parametrize(
    ("name", "error"),
    [("A", "which service"), ("c.A", "which service"), ("A B", "cannot be"), ("a.", "cannot be")],
)
def test_an_unclear_variable_is_refused(name, error):
    with pytest.raises(InvalidRequest, match=error):
        read("services: {a: {image: a}, b: {image: b}}", {name: "1"})


def test_an_added_secret_is_masked_and_kept_until_its_service_goes():
    first = deploy(read(PAPERS, {"db.SALT": "pepper77"}, generate=["PAPERLESS_SECRET_KEY"]))
    key = variables(first)["PAPERLESS_SECRET_KEY"]
    shown = job_secrets.hide_in_output(load_settings().home, f"{key} pepper77")
    assert ("[redacted] [redacted]", "") == (shown, first.public_variables())
    assert "pepper77" not in str(first.warnings)
    assert first.application == deploy(read(PAPERS)).application
    assert ("PAPERLESS_SECRET_KEY",) == read(PAPERS.partition("  db:")[0]).added


def test_a_secret_that_has_left_the_file_is_not_added():
    deploy(read(web("a", "environment: [API_TOKEN]"), {"API_TOKEN": "t0ken"}))
    assert {} == variables(read(web("a")))


def test_a_commented_address_is_filled_in_on_the_form_and_warned_of():
    text = web("me/diary", "env_file: a.env\n    # - BASE_URL=https://example.com")
    files = {"a.env": b"#DIARY_URL=https://d.example.com\n#OIDC_URL=https://id.example.com\n"}
    form = {each.name: each.value for each in Source(text, uploaded(files)).variables}
    assert {"DIARY_URL": "$MUSTER_URL", "OIDC_URL": None} == form
    assert ["BASE_URL", "DIARY_URL"] == [x.split()[0] for x in read(text, files=files).warnings]
    file = read(text, dict.fromkeys(("DIARY_URL", "BASE_URL"), "$MUSTER_URL"), files)
    assert dict.fromkeys(("DIARY_URL", "BASE_URL"), "https://diary.local") == variables(file)


def test_more_placeholders_get_their_options():
    environment = {
        "DOMAIN": "https://vault.domain.tld",
        "DB_USER": "changeUser",
        "DB_PASSWORD": "changePassword",
        "TOOL": "changedetection",
        "JELLYFIN_PublishedServerUrl": "http://example.com",
    }
    rest = f"environment: {json.dumps(environment)}\n    volumes: [/wherever/data:/d, /my/own:/s]"
    assert {
        "--set DOMAIN='$MUSTER_URL'",
        "--set DB_USER=VALUE",
        "--generate DB_PASSWORD",
        "--set JELLYFIN_PublishedServerUrl=http://ADDRESS:PORT",
        "--set DATA_PATH=./data",
    } == {each.partition("or pass ")[2] for each in read(web("a", rest)).warnings}


def test_all_in_one_is_refused_and_its_kind_warned_of():
    rest = "volumes: [state:/s, /run/docker.sock:/d]\nvolumes: {state: {name: own_state}}"
    with pytest.raises(InvalidRequest, match="All-in-One cannot run"):
        read(web("registry.test/nextcloud-releases/all-in-one:latest", rest))
    assert "renames the volume own_state" in str(read(web("manager", rest)).warnings)
    assert "renames" not in str(read(web("a", rest.replace("/run/docker.sock", "./a"))).warnings)


@pytest.mark.parametrize(
    ("image", "remedy"), [("BusyBox", "Did you mean busybox?"), ("a:${TAG}", "stay empty: TAG")]
)
def test_an_invalid_image_is_named(image, remedy):
    with pytest.raises(InvalidRequest, match="web has an invalid image name") as caught:
        read(web(image))
    assert remedy in caught.value.remedy


@pytest.mark.parametrize("form", ["NFC", "NFD"])
def test_accents_are_spelled_out_unless_the_application_exists(form):
    text = unicodedata.normalize(form, f"name: Gästebuch Café\n{web('a')}")
    file = read(text)
    assert "gaestebuch-cafe" == file.application.name
    assert "“Gästebuch Café” becomes gaestebuch-cafe" in file.warnings[0]
    deploy(read(text, name="gstebuchcaf"))
    file = read(text)
    assert ("gstebuchcaf", ()) == (file.application.name, file.warnings)


def test_a_folder_keeps_the_name_that_it_gave():
    assert "cafe" == read(web("a"), fallback_name="Café").application.name
    assert "“Фото” becomes a" in read(web("a"), fallback_name="Фото").warnings[0]
    deploy(read(web("a"), name="caf"))
    assert "caf" == read(web("a"), fallback_name="Café").application.name


@pytest.mark.parametrize("name", ["Фото", "相册 2"])
def test_another_script_needs_a_chosen_name(name):
    text = f"name: {name}\n{web('me/photos')}"
    with pytest.raises(InvalidRequest, match=f"cannot be named “{name}”") as caught:
        read(text)
    assert "such as photos." in caught.value.remedy
    assert "album" == read(text, name="album").application.name
