"""From a store's grid to a working application, on one laboratory machine. The tests run in order.

The store and its images are made here. No option is typed.
"""

import re
import shlex
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import closing
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import Page, expect

from clients.ssh.compose import Runner
from clients.ssh.shell import Shell
from fleet.base.host.namespaces import run_in_namespace
from fleet.home.pki.authority import authority_of
from fleet.home.settings import Settings
from lab.addresses import lab_names
from runtime.up.laboratory.machines import laboratory_settings
from tests.conftest import forget_settings, free_port
from tests.support import compose_images
from tests.support.app_store import write_store
from tests.support.backups import keep_kit
from tests.support.browser import CHROMIUM, chromium, take_screenshot
from tests.support.cluster import make_site
from tests.support.compose_lab import SERVE_IMAGES, ComposeLab, docker_settings, push
from tests.support.laboratory import require_laboratory
from tests.support.mission_control import approve, press, visit
from tests.support.muster_up import Stand
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(3600)]

SECONDS = 900.0
MIGRATION_SECONDS = 300
# Django's own sign-in. It reads its address and its first account from Paperless-ngx's variables.
DJANGO = """
import os, django
from django.conf import settings
from django.core.management import call_command

own = {name.removeprefix("PAPERLESS_"): value for name, value in os.environ.items()}
settings.configure(
    SECRET_KEY=own.get("SECRET_KEY", "built in"),
    CSRF_TRUSTED_ORIGINS=own.get("URL", "").split(),
    ALLOWED_HOSTS=["*"],
    ROOT_URLCONF=__name__,
    TIME_ZONE="UTC",
    USE_TZ=False,
    STATIC_URL="/static/",
    DATABASES={"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": "/data/db"}},
    INSTALLED_APPS=[
        f"django.contrib.{each}"
        for each in "admin auth contenttypes sessions messages staticfiles".split()
    ],
    MIDDLEWARE=[
        "django.contrib.sessions.middleware.SessionMiddleware",
        "django.middleware.csrf.CsrfViewMiddleware",
        "django.contrib.auth.middleware.AuthenticationMiddleware",
        "django.contrib.messages.middleware.MessageMiddleware",
    ],
    TEMPLATES=[{
        "BACKEND": "django.template.backends.django.DjangoTemplates",
        "APP_DIRS": True,
        "OPTIONS": {"context_processors": [
            "django.template.context_processors.request",
            "django.contrib.auth.context_processors.auth",
            "django.contrib.messages.context_processors.messages",
        ]},
    }],
)
django.setup()
from django.contrib import admin
from django.contrib.auth.models import User
from django.urls import path

admin.site.site_header = own["TITLE"]
urlpatterns = [path("", admin.site.urls)]
call_command("migrate")
if not User.objects.exists():
    User.objects.create_superuser(own["ADMIN_USER"], password=own["ADMIN_PASSWORD"])
print("The password is", own["ADMIN_PASSWORD"], flush=True)
call_command("runserver", "0.0.0.0:8000", "--noreload", "--insecure")
"""
PUSH_DJANGO = """
import glob, compose_images as images
own = [f"/usr/lib/python3/dist-packages/{name}" for name in ("django", "asgiref", "sqlparse")]
linked = images.libraries(*glob.glob("/usr/lib/python3.13/*/*.so"))
python = ["/usr/bin/python3", "/usr/lib/python3.13", *linked]
layer = images.layer([*python, *own, "/usr/share/zoneinfo/UTC", "/opt/papers.py"])
config = {"Cmd": ["/usr/bin/python3", "/opt/papers.py"], "User": "www-data", "StopSignal": "SIGINT"}
for name in "paperless-ngx/paperless-ngx:1", "example/unknown:1":
    images.push("127.0.0.1", name, config, [layer])
"""
PAPERS = """\
name: papers
services:
  web:
    image: paperless-ngx/paperless-ngx:1
    network_mode: bridge
    environment:
      TZ: $TZ
      PAPERLESS_TITLE: First edition
      PAPERLESS_ADMIN_USER: casaos
      PAPERLESS_ADMIN_PASSWORD: casaos
    ports: [{target: 8000, published: "8310"}]
    volumes: [{type: bind, source: /DATA/AppData/$AppID/data, target: /data}]
x-casaos:
  port_map: "8310"
  version: "1"
  title: {en_US: Papers}
  tagline: {en_US: Finds your letters}
  tips: {before_install: {en_US: "| User | Password |\\n|-|-|\\n| `casaos` | `casaos` |"}}
"""
STRANGER = (
    PAPERS.replace("paperless-ngx/paperless-ngx", "example/unknown")
    .replace("8310", "8311")
    .replace("papers", "stranger")
    .replace("Papers", "Stranger")
)
FILTER = """\
name: filter
services:
  web:
    image: busybox
    command: sh -c 'echo Set me up >/config/index.html; httpd -f -p 3000 -h /config'
    ports: ["8320:80", "8321:3000"]
    volumes: ["/DATA/AppData/$AppID:/config"]
x-casaos: {port_map: "8320", title: {en_US: Filter}, tagline: {en_US: Has a set-up port}}
"""
ARCHIVE = f"""\
name: archive
services:
  web:
    image: busybox
    command: sh -c 'date >>/data/starts; sleep {MIGRATION_SECONDS};
      echo Migrated >/data/index.html; httpd -f -p 8080 -h /data'
    healthcheck: {{test: wget -Y off -qO- 127.0.0.1:8080, interval: 5s, retries: 2}}
    ports: ["8330:8080"]
    restart: unless-stopped
    volumes: ["/DATA/AppData/$AppID/data:/data"]
x-casaos: {{port_map: "8330", title: {{en_US: Archive}}, tagline: {{en_US: Migrates at first}}}}
"""


@pytest.fixture(scope="module")
def stand() -> Iterator[Stand]:
    require_laboratory()
    # Unix sockets live below it: a short path.
    folder = tempfile.TemporaryDirectory(prefix="muster-e2e-", ignore_cleanup_errors=True)
    with pytest.MonkeyPatch.context() as patch, folder:
        forget_settings(patch)
        make_site(site := Path(folder.name) / "site", {})
        chosen: dict[str, Any] = {f"{x}_port": free_port() for x in ("api", "prefect", "agent")}
        chosen |= {"home": site.with_name("home"), "site": site, "embedder": "off"}
        chosen |= {"agent": True, "local_expert": False}
        # Nothing listens there, so the laboratory builds its own repository.
        chosen["hashicorp_mirror"] = f"http://127.0.0.1:{free_port()}"
        with closing(Stand(Settings(**chosen), 1, only=chosen)) as started:
            started.start()
            started.wait_until_up()
            yield started


@pytest.fixture(scope="module")
def lab(stand: Stand) -> ComposeLab:
    made, program = ComposeLab(stand, "lab-1", "lab-1"), Path(compose_images.__file__).read_text()
    stand.muster("cluster", "create", "--yes", seconds=1800)
    stand.muster("backup", "setup", str(stand.settings.home.with_name("repository")))
    keep_kit(stand.muster)
    made.shell(f"""{SERVE_IMAGES}
    apt-get -qqy --no-install-recommends install python3-django tzdata
    find /usr/lib/python3.13 /usr/lib/python3/dist-packages/django -xtype l -delete
    cd /opt
    printf %s {shlex.quote(DJANGO)} >papers.py
    printf %s {shlex.quote(program)} >compose_images.py
    python3 -c {shlex.quote(PUSH_DJANGO)}
    {docker_settings(made.address("lab-1"))}""")
    push(stand, "lab-1", "busybox", "library/busybox:latest")
    return made


def store_of(lab: ComposeLab) -> Path:
    return lab.stand.settings.home.with_name("store")


def deploy(page: Page, title: str) -> str:
    """Search, choose, deploy and approve. Returns the plan."""
    visit(page, "applications")
    press(page, "Add an application")
    page.get_by_role("searchbox", name="photos").fill(title)
    page.locator(".store-grid a").filter(has_text=title).click()
    plan = page.locator("#job-plan").inner_text()
    take_screenshot(page, f"views/store-{title.lower()}")
    press(page, "Deploy")
    approve(page)
    return plan


def await_deployments(lab: ComposeLab, count: int) -> None:
    def ended() -> list[str]:
        runs = lab.stand.prefect.recent_runs()
        found = [run.state_type for run in runs if "deploy" in run.flow and run.has_ended]
        return found * (len(found) >= count)

    assert {"COMPLETED"} == set(wait_for("the deployments", ended, SECONDS)), lab.todo()


def owners_link(lab: ComposeLab, name: str) -> str:
    runner = Runner(Shell(laboratory_settings(lab.stand.settings), lab.stand.machine("lab-1")))
    return f"https://{name}.local{runner.entrance(f'/srv/{name}')}/"


def await_page(lab: ComposeLab, name: str, text: str) -> None:
    curl = f"curl -skL -b '' -m 5 --noproxy '*' --resolve {name}.local:443:{lab.address('lab-1')}"

    def is_shown() -> bool:
        assert not lab.failures(name), lab.todo()
        return text in lab.shell(f"{curl} {owners_link(lab, name)} || true")

    wait_for(f"{text} at {name}.local", is_shown, SECONDS)


def browse(lab: ComposeLab, name: str, act: Callable[[Page], str] = Page.content) -> str:
    """Open the name in a Chromium that trusts the browser CA, at the address from mDNS."""
    (address,), link = wait_for("its name", lambda: lab.resolve(name)), owners_link(lab, name)
    user = lab.stand.settings.home.with_name("user")
    (database := user / ".pki/nssdb").mkdir(parents=True, exist_ok=True)
    ca = authority_of(lab.stand.settings).browser_certificate
    trust = ["certutil", "-d", f"sql:{database}", "-A", "-t", "C,,", "-n", "ca", "-i", ca]
    subprocess.run(trust, check=True)

    def run() -> str:
        rules = f"--host-resolver-rules=MAP {name}.local {address}, MAP * ~NOTFOUND"
        with chromium([rules, "--no-proxy-server"], CHROMIUM) as browser:
            (page := browser.new_page()).set_default_timeout(SECONDS * 200)
            page.goto(link)
            return act(page)

    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("HOME", str(user))
        return run_in_namespace(lab_names(lab.stand.settings.home).netns, run)


def credentials(page: Page, name: str) -> tuple[str, str]:
    """What the notes on the application's page say."""
    visit(page, f"applications/{name}")
    press(page, "First sign-in")
    said = page.get_by_role("dialog").inner_text()
    page.keyboard.press("Escape")
    return re.findall(r"User: (\w+), Password: (\w+)", said)[0]


def signing_in(user: str, password: str) -> Callable[[Page], str]:
    def act(page: Page) -> str:
        page.get_by_label("Username").fill(user)
        page.get_by_label("Password").fill(password)
        with page.expect_navigation():
            page.get_by_role("button", name="Log in").click()
        take_screenshot(page, "views/store-django")
        return page.locator("body").text_content() or ""

    return act


def test_a_migration_is_starting_while_docker_calls_it_unhealthy(
    lab: ComposeLab, page: Page
) -> None:
    files = {"Papers": PAPERS, "Stranger": STRANGER, "Filter": FILTER, "Archive": ARCHIVE}
    visit(page, "deploy")
    press(page, "Another store")
    page.get_by_label("Address of the store").fill(str(write_store(store_of(lab), files)))
    press(page.get_by_role("dialog"), "Continue")
    deploy(page, "Archive")
    script = "docker ps --filter health=unhealthy --format '{{.Names}}' 2>&1 || true"
    wait_for("Docker's verdict", lambda: "muster-archive" in lab.shell(script), SECONDS)
    wait_for("Muster's", lambda: "web: starting" in lab.muster("job", "status", "archive"))
    assert "muster-archive" in lab.shell(script)


def test_django_accepts_the_generated_password_under_its_name(lab: ComposeLab, page: Page) -> None:
    assert "PAPERLESS_URL" in deploy(page, "Papers")
    await_page(lab, "papers", "Log in")
    user, password = credentials(page, "papers")
    assert ("casaos", 24) == (user, len(password))
    assert "Site administration" in browse(lab, "papers", signing_in(user, password))
    assert "enter the correct username" in browse(lab, "papers", signing_in(user, "casaos"))
    log = lab.muster("job", "logs", "papers", "--lines=200")
    assert "The password is [redacted]" in log
    files = [lab.stand.settings.todo_file, *lab.stand.settings.home.glob("logs/**/*")]
    assert not [x for x in files if x.is_file() and password.encode() in x.read_bytes()]


def test_the_same_image_under_an_unknown_name_answers_403(lab: ComposeLab, page: Page) -> None:
    assert "PAPERLESS_URL" not in deploy(page, "Stranger")
    await_page(lab, "stranger", "Log in")
    shown = browse(lab, "stranger", signing_in(*credentials(page, "stranger")))
    assert "Forbidden (403)" in shown


def test_the_name_leads_to_the_set_up_port_within_a_minute(lab: ComposeLab, page: Page) -> None:
    assert "https://filter.local → web:80," in deploy(page, "Filter")
    await_page(lab, "filter", "Set me up")
    now, started = time.time(), "$(docker inspect -f '{{.State.StartedAt}}' muster-filter-web-1)"
    assert now - int(lab.shell(f"date +%s -d {started}")) < 60
    assert "Set me up" in browse(lab, "filter")
    visit(page, "applications/filter")
    expect(page.locator("main")).to_contain_text("Its address leads to port 3000")


def test_the_stores_update_keeps_the_password_and_the_data(lab: ComposeLab, page: Page) -> None:
    before = credentials(page, "papers")
    newer = PAPERS.replace("First edition", "Second edition").replace('"1"', '"2"')
    write_store(store_of(lab), {"Papers": newer})
    expect(page.get_by_role("link", name="Review the update to 2")).to_be_visible()
    assert "muster job deploy store:papers" in lab.muster("job", "update", "papers", "--plan")
    press(page, "Review the update to 2")
    expect(page.locator("#job-plan")).to_contain_text("PAPERLESS_TITLE")
    expect(page.locator("#job-plan")).to_contain_text("Your passwords are kept")
    assert "First edition" in lab.shell("docker inspect muster-papers-web-1")
    press(page, "Deploy")
    approve(page)
    await_page(lab, "papers", "Second edition")
    assert before == credentials(page, "papers")
    assert "Site administration" in browse(lab, "papers", signing_in(*before))
    assert "/data/db" in lab.muster("volume", "files", "papers", "/data").split()


def test_the_migration_ends_undisturbed(lab: ComposeLab) -> None:
    await_deployments(lab, 5)
    await_page(lab, "archive", "Migrated")
    assert "Migrated" in browse(lab, "archive")
    assert "1" == lab.shell("docker exec muster-archive-web-1 grep -c . /data/starts")
    assert "archive" not in lab.todo()
