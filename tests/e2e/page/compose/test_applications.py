"""Compose applications on a laboratory cluster, with the real Docker. The tests run in order.

`MUSTER_TEST_MINIFLUX=<path>` takes Miniflux's published file for the journey, instead of ours.
"""

import asyncio
import os
import re
import subprocess
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from clients.cluster.connection import on_nomad
from clients.cluster.nomad import Nomad
from fleet.base.host.namespaces import run_in_namespace
from fleet.home.pki.authority import authority_of
from lab import machine as laboratory
from lab.addresses import lab_names
from tests.support.backups import stop_hourly_backups
from tests.support.browser import CHROMIUM, chromium, take_screenshot
from tests.support.compose_lab import READER, ComposeLab, compose_lab, push
from tests.support.mission_control import approve, press, row, visit
from tests.support.muster_up import Stand
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(3600)]

SECONDS = 900.0
PUBLISHED = os.environ.get("MUSTER_TEST_MINIFLUX")
SHOP = """\
services:
  web:
    image: busybox
    command: httpd -f -p 8080 -h /site
    ports: ["8086:8080"]
    restart: always
    volumes: [./index.html:/site/index.html:ro, ./uploads:/uploads]
    tmpfs: /declared
  db:
    image: busybox
    command: sh -c 'trap exit TERM; [ -e /seeded/broken ] && exit 3; echo ready; httpd -p 5432;
      [ $$RELEASE = 3 ] && rm -f /*/note && echo bad migration && exit 4;
      while sleep 0.2; do date >/seeded/busy; done'
    volumes: [data:/seeded, /tmp]
    labels: {muster.backup_command: "echo $$RELEASE >/seeded/dump"}
  stateless:
    image: busybox
    command: sleep 1d
    restart: unless-stopped
    tmpfs: /declared
  once:
    image: busybox
    command: echo migrated
volumes:
  data:
"""
ADMIN = """\
services:
  tool: {image: busybox, command: sleep 1d, volumes: ["/run/docker.sock:/run/docker.sock"]}
"""
PHOTOS = """\
services:
  web:
    image: busybox
    command: httpd -f -p 8080 -h /photos
    ports: ["8087:8080"]
    volumes: ["${LIBRARY:-./library}:/photos", ./app.ini:/app.ini]
"""
WIZARD = """\
services:
  web:
    image: busybox
    command: sh -c 'cd /tmp; mkdir a b; echo wizard >a/index.html; echo ready >b/index.html;
      httpd -f -p 3000 -h a & until [ -e done ]; do sleep 1; done; kill $$!; httpd -f -p 8080 -h b'
    ports: ["8088:8080", "8089:3000"]
"""
SLOW = """\
services:
  db:
    image: busybox
    command: sleep 1d
    healthcheck: {test: test -e /tmp/migrated, interval: 1s, retries: 1}
  web: {image: busybox, command: sleep 1d, depends_on: {db: {condition: service_healthy}}}
"""
IDLE = "services: {idle: {image: busybox, command: sleep 1d}}"
RUNNING = ["db", "stateless", "web"]
DATA = "/srv/shop/volumes/data"
PLAIN = 'job "plain" {{\n group "g" {{\n {}\n task "t" {{\n driver = "raw_exec"\n }}\n }}\n}}'


@pytest.fixture(scope="module")
def lab(stand: Stand) -> ComposeLab:
    made = compose_lab(stand)
    stop_hourly_backups(made.muster)
    return made


def deploy_shop(lab: ComposeLab) -> str:
    return lab.deploy("shop", SHOP, files={"index.html": "open"})


def in_db(lab: ComposeLab, script: str) -> str:
    return lab.shell(f"docker exec muster-shop-db-1 sh -ec '{script}'")


def refusal(text: str) -> pytest.RaisesExc[AssertionError]:
    return pytest.raises(AssertionError, match=text.replace(" ", r"\s+"))


def test_one_command_enables_docker_and_serves_the_name(lab: ComposeLab) -> None:
    output = deploy_shop(lab)
    assert re.search(r"Pulling busybox: \d+ of \d+ MB.*https://shop.local", output)
    lab.publish("shop")
    assert "open" == lab.fetch("shop")
    assert "@sha256:" in lab.shell("docker inspect -f '{{.Config.Image}}' muster-shop-web-1")
    before = lab.shell("docker ps --quiet")
    deploy_shop(lab)
    assert before == lab.shell("docker ps --quiet")


def test_each_container_has_health_memory_and_a_log_and_one_may_end(lab: ComposeLab) -> None:
    assert re.search(r"db: healthy, \d+ MiB.*once: finished", lab.muster("job", "status", "shop"))
    assert re.search(r"db \w+ \| ready.* once \w+ \| migrated", lab.muster("job", "logs", "shop"))


def test_a_named_volume_gets_the_images_files_and_owner(lab: ComposeLab) -> None:
    assert ["33", "33"] == lab.shell(f"stat -c %u {DATA} {DATA}/from-image").split()


def test_containers_resolve_services_and_no_network_takes_nomads_range(lab: ComposeLab) -> None:
    assert lab.address(lab.server) in in_db(lab, "nslookup -type=a consul.service.consul")
    routes = lab.shell(
        "for n in $(seq 10); do docker network create n$n; done; ip route; "
        "docker network rm $(seq -f n%g 10)"
    )
    assert (10, 0) == (routes.count("dev br-"), routes.count("172.26.0.0"))


def test_http_redirects_and_containers_reach_a_published_port_by_name(lab: ComposeLab) -> None:
    answer = lab.shell("curl -sI --noproxy '*' -H Host:shop.local http://127.0.0.1/")
    assert "Location: https://shop.local/" in answer
    assert "open" == in_db(lab, "wget -Y off -qO- http://shop.service.consul:8086")


def test_what_cannot_run_is_explained(lab: ComposeLab) -> None:
    with refusal("Port 8086 .* is taken by shop.*--port 8086=8087"):
        lab.deploy("other", "services: {web: {image: busybox, ports: ['8086:80']}}")
    push(lab.stand, lab.server, "busybox", "library/busybox:mainframe", "1", "s390x")
    with refusal("is built for s390x, but the CPU"):
        lab.deploy("other", "services: {web: {image: 'busybox:mainframe'}}")
    with refusal("cannot get an image: busybox:absent"):
        lab.deploy("other", "services: {web: {image: 'busybox:absent'}}")
    assert "other" not in lab.muster("volume", "list")


def test_plain_jobs_get_neither_raw_exec_nor_the_volume(lab: ComposeLab, tmp_path: Path) -> None:
    volume = 'volume "v" {\n type = "host"\n source = "shop"\n }'
    for block, reason in {"": "meta.raw_exec", volume: "belong to a Compose application"}.items():
        (file := tmp_path / "plain.nomad").write_text(PLAIN.format(block))
        with refusal(reason):
            lab.muster("job", "deploy", str(file), "--yes")


def test_a_backup_runs_the_command_and_pauses_every_container(lab: ComposeLab) -> None:
    watch = """id=$(docker ps -q --no-trunc -f name=shop-stateless)
    files=$(find /sys/fs/cgroup -path "*$id*" '(' -name freezer.state -o -name cgroup.events ')')
    until grep -sx -e FROZEN -e 'frozen 1' $files || [ -e /run/saved ]; do sleep 0.1; done"""
    with ThreadPoolExecutor() as pool:
        frozen = pool.submit(lab.shell, f"rm -f /run/saved; {watch}")
        try:
            assert "with a pause" in lab.muster("volume", "backup", "shop")
        finally:
            lab.shell("touch /run/saved")
    assert frozen.result()
    assert "dump" in lab.muster("volume", "files", "shop", "volumes/data")


def test_a_dead_database_is_a_condition_until_it_has_restarted(lab: ComposeLab) -> None:
    """It has no restart policy, and its first exit code is 0."""

    def is_reported() -> bool:
        return bool(
            re.search(r"- \[ \].*Job shop is down.*db (exited with|has crashed)", lab.todo())
        )

    lab.shell(f"touch {DATA}/broken; docker kill --signal TERM muster-shop-db-1")
    wait_for("the condition", is_reported, SECONDS)
    lab.shell(f"rm {DATA}/broken")
    wait_for("its end", lambda: not is_reported(), SECONDS)
    assert RUNNING == lab.containers("shop")


def test_neither_docker_nor_a_killed_task_keeps_containers_alive(lab: ComposeLab) -> None:
    task = lab.shell("pgrep --full 'muster-compose [r]un shop'")
    lab.shell(f"""kill -STOP {task}
    pids=$(docker inspect -f '{{{{.State.Pid}}}}' muster-shop-web-1 muster-shop-stateless-1)
    systemctl stop docker.socket docker; kill -KILL $pids; systemctl start docker""")
    assert ["db"] == lab.containers("shop")
    lab.muster("job", "stop", "shop", "--yes")  # Nomad has to kill the task
    assert "" == lab.shell("docker ps --quiet --filter name=shop")
    wait_for("its name to go", lambda: not lab.resolve("shop"))
    lab.muster("job", "start", "shop", "--yes")


def test_an_update_backs_up_and_going_back_restores_images_and_data(
    lab: ComposeLab, page: Page
) -> None:
    """The notes are in a named volume, an anonymous one, and one that only the image declares."""
    notes = "/seeded/note /tmp/note /declared/note"
    assert "has the newest images" in lab.muster("job", "update", "shop", "--plan")
    in_db(lab, f"echo old | tee {notes}")
    push(lab.stand, lab.server, "busybox", "library/busybox:latest", "2")
    deploy_shop(lab)
    assert "1" == in_db(lab, "echo $RELEASE")
    visit(page, "cluster/shop")
    press(page, "Update")
    expect(page.get_by_label("Approvals")).to_contain_text(re.compile(r"busybox: \w+ → \w+"))
    approve(page)
    expect(page.get_by_text("shop is healthy with the newest busybox").first).to_be_visible()
    assert "2 old old old" == in_db(lab, f"echo $RELEASE $(cat {notes})")
    push(lab.stand, lab.server, "busybox", "library/busybox:latest", "3")
    with refusal(r"db exited with 4. Output: bad migration[\s\S]*muster job rollback shop"):
        lab.muster("job", "update", "shop", "--yes")
    assert "open" == lab.fetch("shop")
    wait_for("its entry", lambda: "update-job" in lab.failures("shop"))
    take_screenshot(page, "views/application-failed")
    press(page, "Roll back")
    approve(page, "shop")
    expect(page.get_by_text("shop is healthy with its images and its data").first).to_be_visible()
    assert "2 old old old" == in_db(lab, f"echo $RELEASE $(cat {notes})")
    wait_for("the failed update to be ticked", lambda: not lab.failures("shop"))


def test_removal_keeps_the_data_unless_asked(lab: ComposeLab, page: Page) -> None:
    visit(page, "cluster/shop")
    press(page, "Remove")
    press(page.get_by_role("dialog"), "Continue")
    approve(page)
    wait_for("its job to go", lambda: "shop" not in lab.muster("job", "status", "--all"), SECONDS)
    wait_for("its containers to go", lambda: not lab.shell("docker ps --all --quiet"), SECONDS)
    lab.shell(
        "cd /srv/shop/files; mkdir -p /srv/private; rm -r uploads; ln -s /srv/private uploads"
    )
    with refusal("uploads is a link out of"):
        deploy_shop(lab)
    lab.shell("mv /srv/shop/files/uploads /mnt/uploads")
    with refusal("/mnt/uploads on .* leads through a symbolic link"):
        lab.deploy("shop", SHOP.replace("./uploads", "/mnt/uploads"), files={"index.html": ""})
    deploy_shop(lab)
    assert "old" == in_db(lab, "cat /seeded/note")
    lab.muster("job", "remove", "shop", "--delete-data", "--yes")
    assert "shop" not in lab.shell("ls /srv") + lab.muster("volume", "list")
    assert "" == lab.shell("docker images --quiet busybox")


def test_a_plan_shows_changes_and_guards_data_that_is_no_longer_mounted(lab: ComposeLab) -> None:
    outside = ("--set=LIBRARY=/mnt/photos", "--skip-backup=/mnt/photos")
    lab.deploy("photos", PHOTOS, *outside, files={"app.ini": "first"})
    lab.shell("echo cat >/mnt/photos/index.html")
    assert "deployments: --set LIBRARY=/mnt/photos" in lab.deploy("photos", PHOTOS, "--plan")
    plan = lab.deploy("photos", PHOTOS, "--plan", "--unset=LIBRARY")
    assert "services.web.volumes: /mnt/photos:/photos → ./library:/photos" in plan
    with refusal("The data in /mnt/photos stays behind"):
        lab.deploy("photos", PHOTOS, "--unset=LIBRARY")
    with refusal("The data in /mnt/photos stays behind"):
        lab.muster("volume", "move", "photos", "--to", lab.server, "--yes")
    assert "cat" == lab.fetch("photos")
    lab.deploy("photos", PHOTOS, "--unset=LIBRARY", "--force")
    lab.shell("docker exec muster-photos-web-1 touch /declared/note")
    with refusal("no longer declares a volume that has data: web:/declared"):
        lab.deploy("photos", PHOTOS.replace("busybox", "miniflux/miniflux"))


def test_the_application_wins_a_conflict_unless_the_owner_overwrites(
    lab: ComposeLab, page: Page
) -> None:
    lab.shell("docker exec muster-photos-web-1 sh -c 'echo theirs >/app.ini'")
    assert "--overwrite ./app.ini" in lab.deploy("photos", PHOTOS, files={"app.ini": "mine"})
    assert "theirs" == lab.shell("cat /srv/photos/files/app.ini")
    assert "Your ./app.ini replaces" in lab.deploy(
        "photos", PHOTOS, "--plan", "--overwrite=app.ini"
    )
    visit(page, "cluster/photos")
    for button in "Definition", "Edit and deploy again", "Show plan":
        press(page, button)
    expect(page.locator("#job-plan")).to_contain_text("Conflict")
    take_screenshot(page, "views/application-conflict")
    page.get_by_label("Overwrite ./app.ini with my version").check()
    press(page, "Show plan")
    press(page, "Deploy")
    approve(page)
    script = "cd /srv/photos; cat replaced/*/files/app.ini files/app.ini || true"
    wait_for("both versions", lambda: lab.shell(script) == "theirs\nmine", SECONDS)


def test_a_deleted_digest_fails_a_move_before_anything_stops(lab: ComposeLab) -> None:
    """The image names the registry, because Docker hides a mirror's errors."""
    push(lab.stand, lab.server, "busybox", "photos:1", "old")
    lab.deploy("photos", PHOTOS.replace("busybox", f"{lab.address(lab.server)}:5000/photos:1"))
    lab.shell("rm -r /var/lib/docker-registry/docker/registry/v2/repositories/photos", lab.server)
    push(lab.stand, lab.server, "busybox", "photos:1", "new")
    started = "docker inspect -f '{{.State.Running}} {{.State.StartedAt}}' muster-photos-web-1"
    before, move = lab.shell(started), ("volume", "move", "photos", "--to", lab.server, "--yes")
    with refusal("--newer-images"):
        lab.muster(*move)
    assert before == lab.shell(started)
    lab.muster(*move, "--newer-images")
    script = "docker exec muster-photos-web-1 sh -c 'echo $RELEASE $(cat /app.ini)'"
    assert "new mine" == lab.shell(script, lab.server)
    lab.muster("job", "remove", "photos", "--delete-data", "--yes")
    assert "" == lab.shell("docker ps --all --quiet --filter name=photos")


def test_a_partly_failed_application_keeps_answering_and_returns_after_a_power_cut(
    lab: ComposeLab,
) -> None:
    broken = '  broken: {image: busybox, command: "false", restart: "no"}'
    with refusal("broken exited with 1"):
        lab.deploy("half", PHOTOS + broken, files={"app.ini": ""})
    lab.shell("echo up >/srv/half/files/library/index.html")
    laboratory.crash(lab.stand.settings, lab.client)
    laboratory.boot(lab.stand.settings, lab.client)
    wait_for("its name", lambda: lab.resolve("half"), SECONDS)
    assert "up" == lab.fetch("half")
    wait_for("the condition", lambda: re.search("half is down.*broken exited", lab.todo()), SECONDS)
    lab.muster("job", "remove", "half", "--delete-data", "--yes")


def paste(lab: ComposeLab, page: Page, name: str, text: str) -> None:
    visit(page, "cluster")
    press(page, "Deploy job")
    page.get_by_label("Text of the job file").fill(text)
    page.get_by_label("Name", exact=True).fill(name)
    page.get_by_role("combobox", name="Machine").select_option(lab.client)
    press(page, "Show plan")


def test_roots_privileges_need_the_typed_name(lab: ComposeLab, page: Page) -> None:
    with refusal("needs a typed approval"):
        lab.deploy("admin", ADMIN)
    paste(lab, page, "admin", ADMIN)
    press(page, "Deploy")
    expect(page.get_by_label("Approvals")).to_contain_text("/run/docker.sock")
    take_screenshot(page, "views/application-root")
    approve(page, "admin")
    wait_for("its container", lambda: lab.containers("admin"), SECONDS)
    lab.shell("docker exec muster-admin-tool-1 test -S /run/docker.sock")
    lab.muster("job", "remove", "admin", "--delete-data", "--yes")


def categories_after_adding(lab: ComposeLab, title: str, user: Path) -> str:
    """Sign in to Miniflux in a Chromium that trusts the browser CA, at the address from mDNS."""
    (address,) = wait_for("its name", lambda: lab.resolve("miniflux"))
    (database := user / ".pki/nssdb").mkdir(parents=True, exist_ok=True)
    ca = authority_of(lab.stand.settings).browser_certificate
    trust = ["certutil", "-d", f"sql:{database}", "-A", "-t", "C,,", "-n", "ca", "-i", ca]
    subprocess.run(trust, check=True)

    def browse() -> str:
        rules = f"--host-resolver-rules=MAP miniflux.local {address}, MAP * ~NOTFOUND"
        with chromium([rules, "--no-proxy-server"], CHROMIUM) as browser:
            (page := browser.new_page()).set_default_timeout(SECONDS * 200)
            page.goto("https://miniflux.local")
            page.get_by_label("Username").fill("admin")
            page.get_by_label("Password").fill("test123")
            page.get_by_role("button", name="Login").click()
            page.wait_for_url("**/unread")
            page.goto("https://miniflux.local/category/create")
            page.get_by_label("Title").fill(title)
            page.get_by_role("button", name="Save").click()
            page.wait_for_url("**/categories")
            take_screenshot(page, "views/miniflux")
            return page.inner_text("main")

    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("HOME", str(user))
        return run_in_namespace(lab_names(lab.stand.settings.home).netns, browse)


def test_miniflux_is_pasted_and_approved(lab: ComposeLab, page: Page) -> None:
    paste(lab, page, "miniflux", Path(PUBLISHED).read_text() if PUBLISHED else READER)
    press(page, "Deploy")
    expect(page.get_by_label("Approvals")).to_contain_text("https://miniflux.local")
    take_screenshot(page, "views/application-approval")
    approve(page)
    wait_for("its name", lambda: lab.resolve("miniflux"), SECONDS)  # Docker may not be there yet
    wait_for("its containers", lambda: len(lab.containers("miniflux")) == 2, SECONDS)
    press(page, "Open application")
    expect(row(page, "db")).to_contain_text(re.compile("[Hh]ealthy"))
    assert "Miniflux" in lab.fetch("miniflux")
    take_screenshot(page, "views/application")
    lab.publish("miniflux")


def test_miniflux_is_restored_elsewhere_under_its_name(lab: ComposeLab, tmp_path: Path) -> None:
    """The writer hardly rests: a backup that fits between two writes needs no pause."""
    write = """for n in $(seq 9000); do sleep 0.05
    curl -fsSku admin:test123 -d "{\\"title\\": \\"feed-$n.\\"}" \
        -H Host:miniflux.local https://127.0.0.1/v1/categories && echo $n >>/run/written
    done"""
    assert "Gardening" in categories_after_adding(lab, "Gardening", tmp_path)
    start = "touch /run/written; systemd-run --unit=writer sh /run/write"
    lab.shell(f"cat >/run/write <<'END'\n{write}\nEND\n{start}")
    last = wait_for("writes", lambda: lab.shell("sed 1,2d /run/written | tail -1"))
    assert "with a pause" in lab.muster("volume", "backup", "miniflux")
    lab.shell("systemctl stop writer")
    lab.muster("volume", "restore", "miniflux", "--to", lab.server, "--yes", "--force")
    assert [] == lab.containers("miniflux")
    wait_for("its name to move", lambda: {lab.address(lab.server)} == lab.resolve("miniflux"))
    shown = categories_after_adding(lab, "Cooking", tmp_path)
    assert all(each in shown for each in ("Gardening", f"feed-{last}.", "Cooking"))


def test_the_hourly_check_renews_a_lost_certificate(lab: ComposeLab) -> None:
    lab.shell("rm /srv/miniflux/tls.pem", lab.server)
    lab.muster("cluster", "repair")
    assert "CERTIFICATE" in lab.shell("head -1 /srv/miniflux/tls.pem", lab.server)


def test_it_moves_back_and_is_deleted_with_all_its_records(lab: ComposeLab) -> None:
    lab.muster("volume", "move", "miniflux", "--to", lab.client, "--yes")
    assert [] == lab.containers("miniflux", lab.server)
    assert "Miniflux" in lab.fetch("miniflux")
    lab.muster("job", "remove", "miniflux", "--delete-data", "--yes")
    assert "miniflux" not in lab.muster("volume", "list")


def test_the_name_leads_to_a_set_up_port_and_back(lab: ComposeLab) -> None:
    assert "leads to port 3000 of web, because port 8080" in lab.deploy("wizard", WIZARD)
    assert "wizard" == lab.fetch("wizard")
    lab.shell("docker exec muster-wizard-web-1 touch /tmp/done")
    wait_for("the guessed port", lambda: lab.fetch("wizard") == "ready")
    wait_for("the note to go", lambda: "leads to" not in lab.muster("job", "status", "wizard"))


def deploy_without_a_restart(lab: ComposeLab, name: str, text: str = IDLE) -> str:
    before = lab.shell(nomad := "systemctl show --property=MainPID nomad")
    output = lab.deploy(name, text)
    assert (before, []) == (lab.shell(nomad), re.findall(r"\w+\.yaml: ok|Nomad restarts", output))
    return output


def offering(lab: ComposeLab, volume: str) -> set[str]:
    nodes = asyncio.run(on_nomad(lab.stand.settings, lab.stand.machines(), Nomad.nodes))
    return {each.name for each in nodes if each.status == "ready" and volume in each.volumes}


def test_a_failing_check_during_a_migration_is_no_failure(lab: ComposeLab) -> None:
    def is_told() -> bool:
        return "without a crash: db, web" in lab.muster("job", "status", "slow")

    with ThreadPoolExecutor() as pool:
        output = pool.submit(deploy_without_a_restart, lab, "slow", SLOW)
        wait_for("its container", lambda: lab.containers("slow"), SECONDS)
        try:
            wait_for("the note", is_told, SECONDS)
        finally:
            lab.shell("docker exec muster-slow-db-1 touch /tmp/migrated")
    assert not re.search("cannot start|health check|rollback", output.result())
    lab.muster("job", "remove", "slow", "--delete-data", "--yes")


def test_a_volume_that_needed_no_restart_leaves_its_machine_with_a_move(lab: ComposeLab) -> None:
    """Nomad has known a volume of this name before."""
    deploy_without_a_restart(lab, "slow")
    lab.muster("volume", "move", "slow", "--to", lab.server, "--yes")
    assert ({lab.server}, []) == (offering(lab, "slow"), lab.containers("slow"))


def test_it_also_leaves_a_machine_that_is_off(lab: ComposeLab) -> None:
    deploy_without_a_restart(lab, "idle")
    laboratory.crash(lab.stand.settings, lab.client)
    lab.muster("volume", "restore", "idle", "--to", lab.server, "--yes", "--force")
    laboratory.boot(lab.stand.settings, lab.client)
    journal = "journalctl --boot --unit nomad"
    wait_for("its refusal", lambda: "idle moved to another machine" in lab.shell(journal), SECONDS)
    lab.muster("cluster", "repair")
    wait_for("the machine", lambda: offering(lab, "wizard"), SECONDS)
    assert ({lab.server}, []) == (offering(lab, "idle"), lab.containers("idle"))
