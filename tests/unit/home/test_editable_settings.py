"""Editable settings: one store, its overrides, and what may be entered without a shell."""

import json
import os
import socket
import time
from pathlib import Path

import pytest
from typer.testing import CliRunner

from catalogue.home.editable import addresses, editing, listing
from cli.main import app
from fleet.backups import contents, schedule
from fleet.home import control_node, lan
from fleet.home.configuration import editable_store
from fleet.home.editable import drafts
from fleet.home.editable.views import Change, Edit
from fleet.home.settings import EDITABLE, Settings, load_settings
from monitor import delivery
from standalone.base.errors import InvalidRequest, SetupFailed

SECRET = "hush-4711"
TARGET = f"json://anna:{SECRET}@127.0.0.1:9/{SECRET}"


@pytest.fixture
def site(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Settings:
    (tmp_path / "site").mkdir()
    monkeypatch.setenv("MUSTER_HOME", str(tmp_path / "home"))
    monkeypatch.setenv("MUSTER_SITE", str(tmp_path / "site"))
    monkeypatch.setenv("MUSTER_CONFIG", "")
    return load_settings()


def save(settings: Settings, **values: str) -> list[str]:
    return [each.words["en"] for each in editing.apply(settings, Change(changes=values))]


def as_child(settings: Settings, monkeypatch: pytest.MonkeyPatch) -> Settings:
    for name, value in settings.to_environment().items():
        monkeypatch.setenv(name, value)
    return load_settings()


def shown(settings: Settings, name: str):
    return next(each for each in listing.listing(settings) if each.name == name)


def test_a_change_reaches_all_settings_that_were_loaded_before(site, monkeypatch) -> None:
    copies = [site, site.model_copy(), Settings(**site.model_dump()), lan.at_address(site, "::1")]
    copies.append(as_child(site, monkeypatch))

    said = save(site, time_zone="berlin", notify_delay="5")

    assert ["Time zone: this computer's → Europe/Berlin", "Delay: 60 s → 5 s"] == said
    assert {("Europe/Berlin", 5)} == {(each.zone.key, each.notify_delay) for each in copies}
    save(site, notify_delay="")
    assert {60} == {each.notify_delay for each in copies}
    assert {"time_zone": "Europe/Berlin"} == editable_store.read(site.home)
    assert 0o600 == editable_store.path_in(site.home).stat().st_mode & 0o777
    assert contents.is_saved(Path("settings.json"))


def test_an_override_wins_and_is_named_also_in_a_child_process(site, monkeypatch) -> None:
    save(site, notify_delay="5", machine_watts="10", grace_period="7")
    config = site.site / "muster.toml"
    config.write_text("notify_delay = 60\nnotify_urls = []\n")
    monkeypatch.setenv("MUSTER_MACHINE_WATTS", "25")

    child = as_child(as_child(load_settings(), monkeypatch), monkeypatch)

    assert (60, 25, 7) == (child.notify_delay, child.machine_watts, child.grace_period)
    overrides = {name: child.override_of(name) for name in EDITABLE if child.is_overridden(name)}
    assert {"notify_delay": str(config), "machine_watts": "MUSTER_MACHINE_WATTS"} == overrides
    with pytest.raises(InvalidRequest, match="MUSTER_MACHINE_WATTS sets this"):
        save(child, machine_watts="11")
    monkeypatch.setattr(control_node, "SETTINGS", config)
    monkeypatch.setattr(control_node, "addresses", lambda: {"127.0.0.1"})
    assert "provisioning_api_settings" in shown(child, "notify_delay").model_dump_json()


def test_the_control_nodes_role_sets_no_editable_setting() -> None:
    role = Path(__file__).parents[3] / "roles" / "provisioning_api"
    text = "".join(each.read_text() for each in [*role.glob("vars/*"), *role.glob("templates/*")])
    assert [] == [n for n in EDITABLE if f" {n}:" in text or f"MUSTER_{n.upper()}" in text]


@pytest.mark.parametrize(
    ("name", "value", "problem"),
    [
        ("notify_delay", "-1", "a number from 0 to 86400"),
        *(("offline_after", x, "a number from 10 to 86400") for x in ("inf", "0", "99999999999")),
        ("sleep_idle_minutes", "nan", "a number above 0"),
        ("backup_keep_daily", "1.5", "a whole number from 1 to 1000"),
        ("backup_interval_hours", "5", "24, 12, 6"),
        ("backup_time", "25:00", "time of day"),
        ("backup_skipped_volumes", "a b", "MACHINE/VOLUME"),
        ("backup_reminder", "maybe", "true or false"),
        ("time_zone", "../zones", "time zone"),
        ("notify_language", "fr", "en, de"),
        ("heartbeat_url", f"file:///{SECRET}", "https://"),
        ("wake_commands", "pc=true", "cannot be changed while Muster runs"),
        ("time_zon", "UTC", "Did you mean time_zone?"),
        ("notify_urls", f"http://127.0.0.1/{SECRET}", "json:// in place of http://"),
        ("notify_urls", SECRET, "not a valid Apprise URL"),
        ("notify_urls", f"tgram://{SECRET}", "not a valid Apprise URL"),
        *(
            ("notify_urls", url, "only be set in muster.toml")
            for url in (
                "macosx://_",
                "dbus://_",
                "syslog://user",
                "fcm://project/device?keyfile=own",
                "ntfy://127.0.0.1/topic?attach=own",
                "ntfy://127.0.0.1/topic?x=1;%20ATT%61CH%20=own",
                "mailto://a:b@127.0.0.1?pgpprv=own",
                f"{TARGET}, slack://a/b/c?template=own",
            )
        ),
        *(
            ("backup_repository", address, "full path")
            for address in ("rclone:own:x", "sftp:own:/x", "rest:http+unix://x", "own", "")
        ),
        ("backup_repository", "rest:https://anna:own/own@127.0.0.1/x", "%2F"),
    ],
)
def test_a_bad_value_is_a_problem_of_its_field(site, name, value, problem) -> None:
    edits = [Edit(name="machine_watts", value="9"), Edit(name=name, value=value)]

    proposal = editing.propose(site, edits)

    assert ([name], "") == ([*proposal.problems], proposal.tool)
    assert problem in proposal.problems[name]["en"]
    assert proposal.problems[name]["en"] != proposal.problems[name]["de"]
    assert SECRET not in proposal.model_dump_json()
    assert not site.home.exists()


def test_a_repository_folder_must_be_empty_and_outside_of_the_home(site, tmp_path) -> None:
    (tmp_path / "link").symlink_to(site.home)
    for folder, problem in ((tmp_path, "other files"), (tmp_path / "link" / "x", "backs up")):
        with pytest.raises(InvalidRequest, match=problem):
            addresses.checked_repository(site, str(folder))
    proposal = editing.propose(site, [Edit(name="backup_repository", value=f"{tmp_path}/usb")])
    assert "flow_setup_backup" == proposal.tool
    assert f"{tmp_path}/usb" == editing.repository_in(site, proposal.arguments["draft"])
    with pytest.raises(InvalidRequest, match="must be created"):
        editing.apply(site, Change(**proposal.arguments))


@pytest.mark.parametrize(
    ("address", "name"),
    [
        (TARGET, "json://127.0.0.1:9/…"),
        ("ntfys://ntfy.sh/hush", "ntfys://ntfy.sh/…"),
        ("ntfy://hush", "ntfy://…"),
        ("tgram://123:hush/1", "tgram://…"),
        ("pover://hush@hu.sh", "pover://…"),
        ("jsons://hush.hooks.example.org", "jsons://*.example.org/…"),
        ("mailtos://hu.sh:12/x@example.org", "mailtos://…"),
        ("mailtos://hu.sh:12?x@example.org", "mailtos://…"),
        ("rest:https://anna:hush@example.org/hush", "rest:https://example.org/…"),
    ],
)
def test_a_masked_name_has_no_credentials(address, name) -> None:
    mask = addresses.masked_repository if address.startswith("rest:") else addresses.masked
    assert name == mask(address)


def test_a_secret_waits_in_a_draft_and_is_never_shown(site) -> None:
    def proposed(action, value) -> Change:
        edit = Edit(name="notify_urls", action=action, value=value)
        return Change(**editing.propose(site, [edit]).arguments)

    first, second = proposed("add", TARGET), proposed("add", "ntfy://127.0.0.1/two")
    assert site.notify_urls is None
    seen = [first, *editing.preview(site, first), *editing.apply(site, first)]
    editing.apply(site, second)
    assert SECRET not in "".join(each.model_dump_json() for each in [*seen, *listing.listing(site)])
    with pytest.raises(InvalidRequest, match="already saved"):
        editing.apply(site, first)
    with pytest.raises(InvalidRequest, match="is a secret"):
        save(site, notify_urls=TARGET)
    # Two people remove the same target; the one that has moved up must stay.
    for removal in [proposed("remove", "1"), proposed("remove", "1")]:
        editing.apply(site, removal)
    assert ["ntfy://127.0.0.1/two"] == listing.lines(site.notify_urls)


def test_targets_on_one_host_can_be_told_apart(site) -> None:
    urls = [f"json://127.0.0.1:9/{SECRET}-{each}" for each in "ab"]
    for url in urls:
        editing.edit_now(site, Edit(name="notify_urls", action="add", value=url))
    first, second = (each.name for each in shown(site, "notify_urls").entries)
    assert ("json://127.0.0.1:9/… (1)", "json://127.0.0.1:9/… (2)") == (first, second)
    [removal] = editing.edit_now(site, Edit(name="notify_urls", action="remove", value="1"))
    assert removal.words["en"].endswith(f"{first}, {second} → {second}")


def test_a_target_that_hangs_fails_its_own_test(site, monkeypatch) -> None:
    monkeypatch.setattr(delivery, "TEST_SECONDS", 0.2)
    with socket.create_server(("127.0.0.1", 0)) as silent:
        url = f"json://127.0.0.1:{silent.getsockname()[1]}/a"
        editing.edit_now(site, Edit(name="notify_urls", action="add", value=url))
        began = time.monotonic()
        assert [False] == [each.delivered for each in delivery.send_test(site)]
        assert time.monotonic() - began < 15  # its own timeout is 20 s


def test_a_draft_that_nobody_approves_is_deleted(site) -> None:
    old, new = (drafts.hold(site, [Edit(name="heartbeat_url")]) for _ in range(2))
    os.utime(site.home / "run" / "drafts" / old, (0, time.time() - 2 * 86_400))
    drafts.discard_expired(site)
    assert [new] == os.listdir(site.home / "run" / "drafts")


@pytest.mark.parametrize("text", [f'{{"notify_urls": "{SECRET}', f'{{"notify_urls": "{SECRET}"}}'])
def test_a_damaged_store_keeps_the_last_values_and_stops_a_start(site, text, caplog) -> None:
    save(site, notify_delay="5")
    assert 5 == site.notify_delay
    editable_store.path_in(site.home).write_text(text)
    assert 5 == site.notify_delay
    with pytest.raises(SetupFailed, match=r"settings\.json cannot be read") as raised:
        load_settings()
    assert SECRET not in f"{raised.value}{caplog.text}"


def test_backups_are_hourly_unless_the_owner_has_stored_an_interval(site) -> None:
    assert (1, True) == (site.backup_interval_hours, site.backup_adaptive)
    assert ("47 * * * *", "UTC") == schedule.cron_of(site)
    save(site, backup_interval_hours="24")
    assert ("47 2 * * *", "UTC") == schedule.cron_of(site)


def test_the_backup_follows_its_settings(site) -> None:
    save(site, backup_time="9:05", backup_interval_hours="6", time_zone="Tokyo")
    save(site, backup_keep_weekly="0")
    assert ("5 3,9,15,21 * * *", "Asia/Tokyo") == schedule.cron_of(site)
    assert "--keep-weekly=0" in schedule.retention(site)


def test_the_command_uses_the_same_store(site) -> None:
    def muster(*words: str, typed: str | None = None) -> str:
        done = CliRunner().invoke(app, ["settings", *words], input=typed)
        assert 0 == done.exit_code, (done.output, done.exception)
        assert SECRET not in done.output
        return done.output

    assert "never → after 30 min" in muster("set", "sleep_idle_minutes", "30")
    assert "json://127.0.0.1:9/…" in muster("add", "notify_urls", typed=f"{TARGET}\n")
    assert (30, [TARGET]) == (site.sleep_idle_minutes, listing.lines(site.notify_urls))
    assert "1. json://" in muster("list")
    assert [*EDITABLE] == [each["name"] for each in json.loads(muster("list", "--json"))]
    muster("remove", "notify_urls", "1")
    assert 1 == len(json.loads(muster("unset", "sleep_idle_minutes", "--json")))
    assert {} == editable_store.read(site.home)


def test_without_backups_a_script_shortens_the_retention_unasked(site) -> None:
    done = CliRunner().invoke(app, ["settings", "set", "backup_keep_weekly", "1"])
    assert (0, {"backup_keep_weekly": 1}) == (done.exit_code, editable_store.read(site.home))


def test_a_control_node_names_the_place_of_its_settings(site, monkeypatch, tmp_path) -> None:
    monkeypatch.setattr(control_node, "addresses", lambda: {"127.0.0.1"})
    places = {tmp_path: "/etc/muster/site/muster.toml", tmp_path / "none": "provisioning_api_"}
    for folder, place in places.items():
        monkeypatch.setattr(control_node, "SITE", folder)
        with pytest.raises(InvalidRequest) as refused:
            save(site, voice="true")
        assert f"Set it in {place}" in str(refused.value.remedy)
