"""Reading job files with the real Compose, in the real sandbox, and with the real Nomad."""

import json
import random
from pathlib import Path
from typing import Any

import pytest
from typer.testing import CliRunner

from agent_app.sandbox.compose import read_compose
from cli.main import app
from fleet.applications import job_secrets, records
from fleet.applications.compose.portable import ComposeChoices
from fleet.applications.compose.release import release_of
from fleet.applications.compose.source import Source, uploaded
from fleet.home.settings import load_settings
from standalone.base.errors import InvalidRequest

FILES = {
    "compose.yaml": """\
include: [db/db.yaml]
services:
  web:
    image: diary:${TAG}${LEAK}
    build: .
    env_file: ${STAGE:-live}.env
    ports: ["80:8080"]
    volumes: ["./conf:/conf:ro", "~/notes:/notes", "/mnt/films:/films", "./web.ini:/web.ini"]
  tools: {build: ., profiles: [debug]}
""",
    "compose.override.yaml": "services: {web: {cap_add: [SYS_ADMIN]}}\n",
    "db/db.yaml": "services: {db: {image: db, mem_limit: 1g, volumes: ['./rows:/rows', /tmp]}}\n",
    ".env": 'TAG="2.0" # quoted\n',
    "live.env": "GREETING='Grüß dich'\n",
    "conf/site.ini": "",
    "unrelated.txt": "",
}
HCL = """
variable "tag" {}
job "diary" {
  group "diary" {
    count = 2
    network {
      port "http" {
        static = 80
        to     = 8080
      }
    }
    volume "rows" {
      type   = "host"
      source = "rows"
    }
    task "web" {
      driver = "docker"
      config {
        image   = "diary:${var.tag}"
        volumes = ["/run/docker.sock:/run/docker.sock"]
      }
    }
  }
}
"""


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / "My Diary").mkdir()
    monkeypatch.chdir(tmp_path / "My Diary")
    monkeypatch.setenv("MUSTER_HOME", str(tmp_path / "home"))
    monkeypatch.setenv("LEAK", "-leaked")


def job(*words: str, text: str | None = None) -> str:
    done = CliRunner().invoke(app, ["job", *words], input=text, catch_exceptions=False)
    assert done.exit_code == 0, done.output
    return done.stdout


@pytest.mark.parametrize(("encoding", "newline"), [("utf-8-sig", "\r\n"), ("utf-16", "\n")])
def test_the_summary_covers_the_files_beside_it(encoding: str, newline: str) -> None:
    for name, text in FILES.items():
        Path(name).parent.mkdir(exist_ok=True)
        Path(name).write_text(text, encoding, newline=newline)
    found = json.loads(job("validate", "compose.yaml", "--port", "80=81", "--json"))
    assert [(81, 8080)] == [(each["published"], each["target"]) for each in found.pop("ports")]
    assert {
        "job": "my-diary",
        "is_application": True,
        "images": {"db": "db", "web": "diary:2.0"},
        "memory_mb": 1280,
        "root": ["cap_add: SYS_ADMIN (web)"],
        "privileges": [],
        "backed_up": ["./conf", "./db/rows", "./home/notes", "./web.ini", "/mnt/films", "db:/tmp"],
        "outside_backup": [],
        "files": [".env", "compose.override.yaml", "conf/site.ini", "db/db.yaml", "live.env"],
        "web": {
            "url": "https://my-diary.local",
            "service": "web",
            "port": 8080,
            "is_loopback": False,
        },
        "writable": ["/mnt/films"],
        "reaches": {},
        "closed": "all",
        "warnings": [
            "./web.ini was not given with the Compose file, so it starts as an empty folder.",
            "These variables have no value, and stay empty: LEAK. Write a literal $ as $$.",
        ],
    } == found


@pytest.mark.parametrize(
    ("service", "cause"),
    [
        ("build: .", "`build` but no `image`: web"),
        ("image: a, env_file: web.env", "needs the file web.env"),
        ("image: a, env_file: ../other.env", r"^\.\./other.env is outside"),
        ("image: a, env_file: HERE/broken.env", "broken.env is outside"),
        ("image: a, env_file: broken.env", "broken.env: line 1: unterminated quoted value. C"),
        ("image: a, volumes: ['../../data:/data']", r"^\.\./\.\./data is outside"),
        ("image: a, ports: ['1-${LAST:-65535}:1-$LAST/udp']", "publishes 65.?535 ports"),
        ("image: a, environment: {DB_PASS: 'hunter${'}", "^(?!.*hunter).*interpolation"),
        ("image: a, pull_policy: dayly", "pull_policy must be"),
        (r'image: a, command: ["\x7f"]', "not as Muster would write it.*control characters"),
        ("image: a, prots: []", "prots"),
        ("image: 'a:${TAG:?}'", "need a value: TAG"),
        ("image: ingress", "cannot be named 'ingress'"),
    ],
)
def test_a_refusal_names_its_cause(service: str, cause: str) -> None:
    Path("../other.env").write_text("A=1")
    Path("broken.env").write_text('PASSWORD="hunter2')
    text = f"services: {{web: {{{service}}}}}".replace("HERE", str(Path.cwd()))
    with pytest.raises(InvalidRequest, match=cause):
        job("validate", "-", text=text)


def test_the_summary_joins_ports_and_names_what_no_backup_has() -> None:
    networks = "networks: {default: {name: proxy, external: true}}"
    web = "image: a, ports: [81-90:1-10/udp, 7], volumes: ['/run/docker.sock:/s']"
    shown = job("validate", "-", text=f"services: {{web: {{{web}}}}}\n{networks}")
    assert "proxy is external" in shown
    assert "Ports:\n  * → web:7\n  81-90/udp → web:1-10\n" in shown
    assert "writes outside its volumes" in shown
    assert "does not back up, move or stop containers" in shown


def test_a_password_with_a_dollar_sign_gets_a_warning_without_its_text() -> None:
    Path(".env").write_text("DB_PASSWORD=big$hunter2")
    shown = job("validate", "-", text="services: {web: {image: a, env_file: .env}}")
    assert "Write a literal $ as $$" in shown
    assert "hunter2" not in shown


def test_yes_alone_does_not_approve_root() -> None:
    with pytest.raises(InvalidRequest, match="needs a typed approval"):
        job("deploy", "-", "--yes", text="services: {web: {image: a, privileged: true}}")


def environment(entries: list[str], values: dict[str, str], **more: Any) -> dict[str, str]:
    """What a container gets. The secrets are kept, as by a deployment."""
    settings, text = load_settings(), f"services: {{web: {{image: a, environment: {entries}}}}}"
    source = Source(text, uploaded({".env": b"PIN=old\nURL=db://$PIN"}))
    file = read_compose(settings, source, values, ComposeChoices(), **more)
    job_secrets.keep(settings.home, "a", file.secrets())
    assert file.application
    found = file.application.services["web"]["environment"]
    return {name: value.replace("$$", "$") for name, value in found.items()}


def test_any_secret_arrives_unchanged_and_is_kept() -> None:
    pieces, seeded = [*"$\\\"'#= \n\r\tnc0ü🙂{}%`", "${A}", "$$"], random.Random(57)
    values = {f"V{n}_TOKEN": "".join(seeded.choices(pieces, k=6)) for n in range(300)}
    assert values == environment(list(values), values)
    assert values == environment(list(values), {})


def test_a_secret_is_generated_once_and_masked() -> None:
    first = environment(["URL", "UNSET"], {}, generate=["PIN"])
    assert first == environment(["URL", "UNSET"], {}, generate=["PIN"])
    assert {"URL": "db://old"} != first
    shown = job_secrets.hide_in_output(load_settings().home, json.dumps(first))
    assert '{"URL": "db://[redacted]"}' == shown


def test_an_entered_url_with_a_password_is_a_secret() -> None:
    environment(["URL"], {"URL": "db://me:hunter2@db"})
    kept = job_secrets.read(load_settings().home, "a")
    assert (["URL"], "[redacted]") == (list(kept.values), kept.hider()("hunter2"))


def test_a_compose_secret_takes_the_new_value_of_its_variable() -> None:
    text = "services: {web: {image: a, secrets: [pin]}}\nsecrets: {pin: {environment: PIN}}"
    source = Source(text, uploaded({".variables/PIN": b"deployed"}))
    file = read_compose(load_settings(), source, {"PIN": "4711"}, ComposeChoices())
    assert file.application
    assert {".variables/PIN": b"4711"} == file.application.files
    assert not file.public_variables()


def test_port_80_is_remapped_unless_the_owner_keeps_it() -> None:
    text = "services:\n  web: {image: wiki, ports: ['80:80']}\n"
    assert "Ports: 17080 → web:80" in job("validate", "-", "--name=wiki", text=text)
    assert "Ports: 80 → web:80" in job("validate", "-", "--port=80=80", text=text)


def test_an_application_that_has_port_80_keeps_it() -> None:
    text = "services:\n  web: {image: wiki, ports: ['80:80']}\n"
    settings, choices = load_settings(), ComposeChoices(name="wiki", ports={80: 80})
    file = read_compose(settings, Source(text, uploaded({})), {}, choices)
    records.write(settings.home, records.Record(present=records.Version(file=file)))
    assert "Ports: 80 → web:80" in job("validate", "-", "--name=wiki", text=text)


def test_a_nomad_job_gets_the_same_summary() -> None:
    Path("diary.nomad").write_text(HCL)
    assert [
        "diary is valid.",
        "Root on the machine: volumes: /run/docker.sock (web)",
        "Can write on the machine: /run/docker.sock",
        "Images: diary:2 (web)",
        "Ports: 80 → web:8080",
        "Reserved memory: 600 MiB",
        "In the backup: rows",
        "Outside the backup: /run/docker.sock",
    ] == job("validate", "diary.nomad", "--set", "tag=2").splitlines()
    with pytest.raises(InvalidRequest, match="count can't be negative"):
        job("validate", "-", "--set", "tag=2", text=HCL.replace("= 2", "= -2"))


def deployed(text: str, env: str = "", name: str = "", **more: Any) -> records.Version:
    """Read a file, and record it as a deployment does."""
    settings, source = load_settings(), Source(text, uploaded({".env": env.encode()}))
    file = read_compose(settings, source, {}, ComposeChoices(name=name), **more)
    records.write(settings.home, records.Record(present=(version := records.Version(file=file))))
    job_secrets.keep(settings.home, version.application.name, file.secrets())
    return version


CONSOLE = "services:\n  admin: {image: console, ports: ['127.0.0.1:8081:8080']}\n"
PHOTOS = CONSOLE + "  web: {image: photos, ports: ['2283:2283']}\n"


def test_the_summary_names_the_port_behind_the_address() -> None:
    shown = job("validate", "-", text=PHOTOS)
    assert "Address: https://photos.local → web:2283, only for you\n" in shown
    assert "admin:8080, only for you" in job("validate", "-", text=CONSOLE)


def test_an_application_keeps_its_former_default_name() -> None:
    deployed(PHOTOS, name="console")
    assert "console" == deployed(PHOTOS).application.name


def test_an_application_does_not_replace_a_later_one_with_its_former_default_name() -> None:
    names = [deployed(each).application.name for each in (PHOTOS, CONSOLE, PHOTOS)]
    assert ["photos", "console", "photos"] == names


def test_keys_without_effect_get_a_warning() -> None:
    text = """
services:
  web:
    image: a
    gpus: all
    post_start: [{command: a}]
    volumes: [{type: volume, source: own, target: /a, volume: {subpath: a}}]
  db: {image: a, volumes: [{type: volume, source: nas, target: /a, volume: {subpath: a}}]}
volumes: {own: {}, nas: {driver_opts: {type: nfs}}}
"""
    [warning] = deployed(text).file.warnings
    assert warning.endswith(": gpus (web), post_start (web), volumes.volume.subpath (web).")


def test_compose_reads_the_release_as_it_read_the_file() -> None:
    text = """
services:
  web:
    image: a
    memswap_limit: -1
    mem_swappiness: -1
    ulimits: {core: 0, nofile: {soft: 0, hard: 5}, memlock: -1}
    environment: {logging.Outer$Inner: a$$b}
    blkio_config:
      weight_device: [{path: /dev/a, weight: 400}]
      device_read_bps: [{path: /dev/a, rate: 12mb}]
    deploy:
      resources:
        reservations:
          devices: [{capabilities: [gpu], count: 0}, {capabilities: [gpu], device_ids: ['0']}]
"""
    first = deployed(text).application
    release = json.loads(release_of(first, {"a": "a"}, {"a": ()}))["compose"]
    again = deployed(json.dumps(release)).application.services["web"]
    assert first.services["web"] == {key: again[key] for key in first.services["web"]}


def test_the_specifications_pull_policies_are_accepted() -> None:
    text = """# Grüß dich 🙂
x-when: &when weekly
x-usual: &usual {image: a, pull_policy: "every_1d12h"}
services:
  a: {<<: [*usual]}
  b: {image: a, pull_policy: *when, environment: {pull_policy: daily, WHEN: *when}}
  c: {image: a, pull_policy: '${POLICY:-refresh}'}
  d:
    image: a
    pull_policy: daily # at night
"""
    found = deployed(text.replace("\n", "\r\n")).application.services["b"]["environment"]
    assert {"pull_policy": "daily", "WHEN": "weekly"} == found


def test_the_summary_says_whose_data_is_mounted() -> None:
    (cluster := load_settings().home / "cluster").mkdir(parents=True)
    (cluster / "pc.volumes").write_text('{"rows": {"path": "/srv/rows"}}')
    paths = ["/srv/rows/a:/a", "/srv/rows.muster-restore:/b:ro", "/mnt:/c", "/media:/d:ro", ".:/e"]
    assert [
        "Can write on the machine:",
        "  /mnt",
        "  /srv/rows/a (data of the volume rows on pc)",
        "Can read other data: /srv/rows.muster-restore (earlier data of rows on pc)",
    ] == job("validate", "-", text=f"services: {{a: {{image: a, volumes: {paths}}}}}").split("\n")[
        2:6
    ]


DATABASE = "services: {db: {image: postgres, environment: [PASSWORD]}}"


@pytest.mark.parametrize(
    ("first", "then", "is_used"),
    [
        ("PASSWORD=postgres", "postgres", False),
        ("", "change-me", False),
        ("PASSWORD=postgres", "rotated", True),
        ("PASSWORD=", "rotated", True),
    ],
)
def test_only_an_edit_in_env_replaces_a_generated_secret(
    first: str, then: str, is_used: bool
) -> None:
    generated = deployed(DATABASE, first, generate=["PASSWORD"]).application.services["db"]
    second, third = (deployed(DATABASE, f"PASSWORD={then}") for _ in range(2))
    expected = {"PASSWORD": then} if is_used else generated["environment"]
    assert [expected] * 2 == [x.application.services["db"]["environment"] for x in (second, third)]
    [warning] = second.file.warnings
    assert ("replaces the stored secret" if is_used else "is NOT used") in warning


def test_a_generated_secret_survives_damage_to_its_file() -> None:
    first = deployed(DATABASE, generate=["PASSWORD"]).application
    next(load_settings().home.glob("jobs/secrets/*.json")).write_text("")
    assert first == deployed(DATABASE, generate=["PASSWORD"]).application
