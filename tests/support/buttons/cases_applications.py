"""Applications, the store, their files, volumes and backups. The tutorial has run before."""

import re

from playwright.sync_api import expect

from tests.support.app_store import write_store
from tests.support.browser import take_screenshot
from tests.support.buttons.applications import (
    ENTRY,
    await_state,
    container,
    entries,
    is_member,
    machine_of,
    newest_backup,
    open_application,
    saved_file,
    served,
)
from tests.support.buttons.cases import ALONE, case
from tests.support.buttons.owner import Owner
from tests.support.mission_control import press, row

DIARY = """\
name: diary
services:
  web:
    image: diary
    init: true
    environment: {{EDITION: "{edition}"}}
    command: sh -c 'cd /data; echo $$EDITION $$(cat /release) >index.html; httpd -f -p 8080'
    ports: ["8410:8080"]
    volumes: ["/DATA/AppData/$AppID:/data"]
x-casaos: {{port_map: "8410", version: "{edition}", title: {{en_US: Diary}}}}
"""
# Like the tutorial's image, with a file that tells the releases apart. Without dates, it has
# the same digest on each machine.
RELEASE = """cd "$(mktemp -d)"; mkdir bin; cp /usr/bin/busybox bin/
"$PWD/bin/busybox" --install bin; echo {release} >release
tar --sort=name --mtime=@0 -c bin release | gzip -n >image.tar.gz; touch -d @0 image.tar.gz
skopeo copy --dest-tls-verify=false tarball:image.tar.gz docker://127.0.0.1:5000/library/diary"""
NOTES = """\
job "notes" {
  group "notes" {
    volume "book" {
      type   = "host"
      source = "book"
    }
    update {
      min_healthy_time = "1s"
    }
    task "write" {
      driver = "docker"
      volume_mount {
        volume      = "book"
        destination = "/book"
      }
      config {
        image   = "busybox"
        command = "sh"
        args    = ["-c", "echo written >/book/first; exec sleep 1d"]
        init    = true
      }
      resources {
        cpu    = 50
        memory = 64
      }
    }
  }
}
"""
# While a volume is restored or moved, its machine takes no jobs, so a plan for it would be refused.
CLIENT = ("client",)
LETTER, RENAMED = "Brief an Jürgen (2).txt", "Zoë's letter, final.txt"


def client_of(owner: Owner) -> str:
    return owner.laptop.clients[0]


def diary(owner: Owner) -> str:
    """What the diary serves: its edition in the store, and its image's release."""
    return served(owner, client_of(owner), "diary")


def in_diary(owner: Owner, script: str) -> str:
    return owner.sh(client_of(owner), f"docker exec -w /data muster-diary-web-1 {script}")


def diary_files(owner: Owner) -> set[str]:
    """The diary's file names, listed by find because BusyBox's ls would garble them."""
    return {each.removeprefix("./") for each in in_diary(owner, "find -type f").splitlines()}


def publish_release(owner: Owner, release: str) -> None:
    """Each machine has a registry of its own, and the last case moves the diary."""
    for machine in owner.laptop.server, client_of(owner):
        owner.laptop.shell(RELEASE.format(release=release), machine)


def offer_edition(owner: Owner, edition: str) -> None:
    write_store(owner.laptop.root / "root/store", {"Diary": DIARY.format(edition=edition)})


def operate(owner: Owner, tool: str, name: str, button: str) -> str:
    """Press a button at the top of an application's page. Returns the approval's text."""
    open_application(owner, name)
    with owner.pressing(tool) as done:
        press(owner.page.locator("main .heading"), button)
    return done.preview


@case("flow_deploy_expert", "publish_job", uses=CLIENT)
def an_application_from_the_store_is_closed_until_it_is_opened(owner: Owner) -> None:
    page = owner.page
    publish_release(owner, "a")
    offer_edition(owner, "1.0")
    owner.visit("deploy")
    press(page, "Another store")
    with owner.pressing("change_settings"):
        owner.fill(value="/root/store")
    page.locator(".store-grid a").filter(has_text="Diary").click()
    page.get_by_text("Change the settings").click()
    page.get_by_role("combobox", name="Machine").select_option(client_of(owner))
    press(page, "Show plan")
    with owner.pressing("flow_deploy_expert"):
        press(page, "Deploy")
    owner.verify("flow_deploy_expert", lambda: "not open to the household" in diary(owner))

    open_application(owner, "diary")
    with owner.pressing("publish_job"):
        press(page, "Open to the household")
    owner.verify("publish_job", lambda: diary(owner) == "1.0 a")


@case("rename_file", "delete_file", "restore_volume", uses=CLIENT)
def a_file_is_uploaded_renamed_deleted_and_brought_back(owner: Owner) -> None:
    page = owner.page
    open_application(owner, "diary", "Files")
    press(page, "/data/")
    expect(row(page, "index.html")).to_be_visible()
    file = {"name": LETTER, "mimeType": "text/plain", "buffer": b"Dear"}
    page.locator("#application-upload").set_input_files(file)
    press(page, f"Rename {LETTER}")
    with owner.pressing("rename_file"):
        owner.fill(new_name=RENAMED)
    owner.verify("rename_file", lambda: in_diary(owner, f'cat "{RENAMED}"') == "Dear")
    with owner.pressing("backup_volume_as_is"):
        press(page.locator("main"), "Back up")
    owner.verify("backup_volume_as_is", lambda: saved_file(owner, "diary", "final.txt"))
    with owner.pressing("delete_file"):
        press(page, f"Delete {RENAMED}")
    owner.verify("delete_file", lambda: diary_files(owner) == {"index.html"})
    expect(row(page, RENAMED)).to_have_count(0)

    press(page, "Get a file back")
    page.get_by_label("Find a file by its name or path").fill("Zoë")
    with owner.pressing("restore_volume"):
        press(page.get_by_role("dialog").locator("tr").filter(has_text=RENAMED), "Restore")
    owner.verify("restore_volume", lambda: in_diary(owner, f'cat "{RENAMED}"') == "Dear")
    expect(row(page, RENAMED)).to_be_visible()


@case("update_job", "flow_roll_back_expert", uses=CLIENT)
def an_update_gets_the_new_image_and_a_rollback_the_old_one_with_its_data(owner: Owner) -> None:
    publish_release(owner, "b")
    assert re.search(r"diary: \w+ → \w+", operate(owner, "update_job", "diary", "Update"))
    owner.verify("update_job", lambda: diary(owner) == "1.0 b")
    in_diary(owner, "touch later")
    operate(owner, "flow_roll_back_expert", "diary", "Roll back")
    owner.verify("flow_roll_back_expert", lambda: diary(owner) == "1.0 a")
    assert {RENAMED, "index.html"} == diary_files(owner)


@case("flow_deploy_expert", uses=CLIENT)
def the_stores_next_edition_is_an_update(owner: Owner) -> None:
    page = owner.page
    offer_edition(owner, "2.0")
    open_application(owner, "diary")
    expect(page.locator("main")).to_contain_text("1.0 → 2.0")
    press(page.locator("main .heading"), "Update")
    expect(page.get_by_role("heading", level=1)).to_have_text("Update diary")
    with owner.pressing("flow_deploy_expert"):
        press(page, "Deploy")
    owner.verify("flow_deploy_expert", lambda: diary(owner).startswith("2.0"))
    assert RENAMED in diary_files(owner)


@case("remove_job", "restore_volume", uses=CLIENT)
def a_removal_keeps_the_data_and_deleted_data_returns_from_its_backup(owner: Owner) -> None:
    page, client = owner.page, client_of(owner)

    def has_letter() -> bool:
        return bool(owner.sh(client, "find /srv/diary -name '*final.txt'"))

    open_application(owner, "diary")
    press(page.locator("main .heading"), "Remove")
    with owner.pressing("remove_job"):
        owner.fill()
    owner.verify("remove_job", lambda: not container(owner, client, "diary"))
    assert has_letter()
    with owner.pressing("remove_job"):
        press(page, "Delete its data")
    owner.verify("remove_job", lambda: "diary" not in owner.sh(client, "ls /srv").split())

    owner.visit("backups")
    deleted = page.locator("main section", has_text="Deleted applications and volumes")
    press(deleted.locator("tr", has_text="diary"), "Restore")
    with owner.pressing("restore_volume"):
        owner.fill(machine=client)
    owner.verify("restore_volume", has_letter)


@case("move_volume", uses=CLIENT)
def an_application_moves_with_its_data(owner: Owner) -> None:
    """After the tutorial, its target still has the copy from before it was replaced."""
    source = machine_of(owner, "guestbook")
    [target] = {owner.laptop.server, client_of(owner)} - {source}
    sign = "docker exec muster-guestbook-web-1 sh -c 'echo Ben >>/data/entries.txt'"
    owner.laptop.shell(sign, source)
    open_application(owner, "guestbook")
    press(owner.page.locator("main .heading"), "Move")
    with owner.pressing("move_volume"):
        owner.fill(machine=target)
    owner.verify("move_volume", lambda: f"{ENTRY}\n<p>Ben" in entries(owner, target))
    assert not container(owner, source, "guestbook")


@case("flow_restart_job", "flow_stop_expert", "restore_volume", "start_job", uses=CLIENT)
def an_application_restarts_stops_is_restored_and_starts(owner: Owner) -> None:
    machine = machine_of(owner, "guestbook")
    before, backup = container(owner, machine, "guestbook"), newest_backup(owner, "guestbook")
    operate(owner, "flow_restart_job", "guestbook", "Restart")
    owner.verify("flow_restart_job", lambda: container(owner, machine, "guestbook") > before)
    owner.laptop.shell(
        "docker exec muster-guestbook-web-1 sh -c 'echo Spam >/data/entries.txt'", machine
    )
    operate(owner, "flow_stop_expert", "guestbook", "Stop")
    owner.verify("flow_stop_expert", lambda: not container(owner, machine, "guestbook"))

    press(owner.page.locator("main .heading"), "Restore guestbook")
    with owner.pressing("restore_volume"):
        owner.fill(backup=backup)
    stored = "cat /srv/guestbook/volumes/entries/entries.txt"
    owner.verify("restore_volume", lambda: ENTRY in owner.sh(machine, stored))
    assert owner.sh(machine, "grep -rl Spam /srv/guestbook.muster-restore")
    operate(owner, "start_job", "guestbook", "Start")
    owner.verify("start_job", lambda: ENTRY in entries(owner, machine))


@case("add_volume", uses=CLIENT)
def a_plain_jobs_volume_is_created_from_its_plan(owner: Owner) -> None:
    page, client = owner.page, client_of(owner)
    owner.visit("cluster")
    press(page, "Deploy job")
    page.get_by_label("Text of the job file").fill(NOTES)
    press(page, "Show plan")
    press(row(page, "book"), "Create volume")
    with owner.pressing("add_volume"):
        owner.fill(machine=client)
    expect(row(page, "book")).to_contain_text(client)
    with owner.pressing("flow_deploy_expert"):
        press(page, "Deploy")
    owner.verify("add_volume", lambda: owner.sh(client, "cat /srv/book/first") == "written")
    owner.verify("flow_deploy_expert", lambda: owner.sh(client, "docker ps -qf name=write"))


@case("flow_setup_backup", "flow_backup_home", "flow_check_backup", stage=2, uses=["backups"])
def the_second_copy_moves_to_a_folder_and_gets_the_backups(owner: Owner) -> None:
    """The first deployment has put it on the application's machine."""
    page = owner.page

    def snapshots(machine: str) -> set[str]:
        return {*owner.sh(machine, "find /srv /mnt /var/lib -path '*/snapshots/*' -type f").split()}

    owner.visit("settings/backup")
    press(page, "Move the second copy")
    owner.fill(machine="/")
    with owner.pressing("flow_setup_backup"):
        owner.fill(value="/mnt/copy")
    owner.verify("flow_setup_backup", lambda: snapshots(""))

    before = {each: snapshots(each) for each in (owner.laptop.server, "")}
    owner.visit("backups")
    with owner.pressing("flow_backup_home"):
        press(page, "Back up now")
    owner.verify("flow_backup_home", lambda: all(snapshots(x) - before[x] for x in before))
    checked = owner.get("backups")["check"]["succeeded_at"]
    with owner.pressing("flow_check_backup"):
        press(page.locator("main .heading"), "Check backup")
    owner.verify(
        "flow_check_backup", lambda: owner.get("backups")["check"]["succeeded_at"] != checked
    )
    expect(page.locator(".stat", has_text="Last good check")).to_contain_text("Succeeded")
    take_screenshot(page, "buttons-backups")


@case("flow_drain_machine", stage=6, uses=ALONE)
def a_drain_says_that_the_application_is_down_until_it_ends(owner: Owner) -> None:
    page, client = owner.page, client_of(owner)
    owner.visit("cluster")
    members = page.locator("main section", has=page.get_by_role("heading", name="Members"))
    with owner.pressing("flow_drain_machine") as done:
        press(members.locator("tr", has_text=client), "Drain")
    assert "guestbook" in done.preview, done.preview
    owner.verify("flow_drain_machine", lambda: not container(owner, client, "guestbook"))
    open_application(owner, "guestbook")
    expect(page.locator("main")).to_contain_text(f"{client} is drained")
    take_screenshot(page, "buttons-drained")
    with owner.pressing("flow_drain_machine"):
        press(page.locator("main"), "End drain")
    owner.verify("flow_drain_machine", lambda: ENTRY in entries(owner, client))
    await_state(owner, "Running")
    assert is_member(owner, client)
