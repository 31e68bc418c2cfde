"""The commands that change Muster's own state: a plan changes nothing, and a change is audited."""

import json
from functools import partial

import typer
from typer.testing import CliRunner

from cli.main import app
from fleet.backups import status
from fleet.backups.repository import own_kit
from fleet.machines.installation import assets
from fleet.machines.registry import audit, machines
from fleet.machines.registry.tables import MachineRow
from runtime.opening import registry
from tests.support.assets import make_version
from tests.support.sample_fleet import add_machine, add_new_pc

ACTIONS = {
    "machine add node-3 --allow hostname --no-cluster": "add_machine",
    "machine token node-3": "renew_token",
    "machine label pc-1 rack=attic": "label_machine",
    "machine rename node-3 node-4": "rename_machine",
    "machine address pc-1 127.0.0.9": "set_address",
    "machine downtime pc-1": "plan_downtime",
    "machine kernel-options new-1 nomodeset": "set_kernel_options",
    "machine inspect new-1": "inspect_machine",
    "machine approve new-1 --smallest-disk --wipe --name new-2": "approve_install",
    "machine revoke new-2": "revoke_grants",
    "machine retire node-4": "remove_machine",
    "settings set backup_keep_daily 30": "change_settings",
    "alert mute pc-1": "mute",
    "alert unmute pc-1": "unmute",
    "alert dismiss --all": "dismiss",
    "limit set disk 70 --on pc-1": "set_limit",
    "limit remove disk --on pc-1": "remove_limit",
    "key create tablet": "create_key",
    "key allow-outside tablet": "allow_outside",
    "key deny-outside tablet": "deny_outside",
    "key revoke tablet": "revoke_key",
    "ca issue": "issue_certificate",
    "model use auto": "use_language_model",
}


def test_each_has_a_plan_and_an_audit_entry_and_asks_a_script_nothing(settings):
    settings = settings.model_copy(update={"ssh_proxies": ("127.0.0.9/32=false",)})

    def run(line):
        done = CliRunner().invoke(app, line, env=settings.to_environment(), catch_exceptions=False)
        assert 0 == done.exit_code, done.output
        return json.loads(done.stdout)

    def stored():
        with registry(settings) as opened, opened.read() as session:
            return audit.listing(session), machines.listing(session)

    with registry(settings) as opened, opened.write() as session:
        add_machine(session, settings, "pc-1", hours=1)
        add_new_pc(session, "new-1")
    for line, action in ACTIONS.items():
        before = stored()
        assert "preview" in run(f"{line} --plan --json")
        assert before == stored(), line
        run(f"{line} --json")
        entry = stored()[0][0]
        assert (action, "ok", {"en", "de"}) == (entry.action, entry.outcome, {*entry.titles})


def test_a_members_retirement_is_reported_once(settings, monkeypatch):
    def fake_flow(*_, **__):
        typer.echo("pc-1 is retired.")

    monkeypatch.setattr("cli.operation_run.operate", fake_flow)
    with registry(settings) as opened, opened.write() as session:
        add_machine(session, settings, "pc-1", hours=1)
        session.get(MachineRow, machines.get(session, "pc-1").id).labels = {"cluster": "client"}
    run = partial(CliRunner().invoke, app, env=settings.to_environment())
    assert 1 == run("machine retire pc-1").output.count("is retired")
    assert "pc-1" == json.loads(run("machine retire pc-1 --json").stdout)["name"]


def test_kernel_options_are_replaced_shown_and_cleared(settings):
    def run(line):
        env = settings.to_environment()
        return CliRunner().invoke(app, f"machine kernel-options {line}", env=env)

    with registry(settings) as opened, opened.write() as session:
        add_new_pc(session, "new-1")
        add_new_pc(session, "in-use", variables={"muster_careful": True})
    run("new-1 noapic")
    run("new-1 'nomodeset pcie_aspm=off'")
    for refused in ("new-1 a;b", "new-1 noapic --clear", "in-use noapic"):
        assert 0 != run(refused).exit_code
    assert ["nomodeset", "pcie_aspm=off"] == json.loads(run("new-1 --json").stdout)
    assert "Kernel options of new-1: none" in run("new-1 --clear").stdout


def test_boot_files_are_imported_rolled_back_and_pinned(settings, tmp_path, monkeypatch):
    def run(line, answer=""):
        env = settings.to_environment()
        done = CliRunner().invoke(app, f"assets {line}", answer, env, catch_exceptions=False)
        assert int(answer == "n\n") == done.exit_code, done.output
        return assets.live_id(settings)

    def fake_unpinned(*_):
        return [assets.Pin(name="di-utils", version="1", sha256="a" * 64, size=1)]

    def fake_signature_check(*_):
        """Nobody has signed these files."""

    monkeypatch.setattr("tasks.machines.assets.frozen_mirror.verify_with_apt", fake_signature_check)
    old, new, file = "a" * 12, "b" * 12, tmp_path / "assets.tar"
    for day, each in enumerate((old, new), 1):
        make_version(assets.version_dir(settings, each), each, day=day)
    with registry(settings):
        run(f"export {file} --version {new}")
    assert [None, new] == [run(f"import {file} {flag}") for flag in ("--plan", "--json")]
    assert [new, old] == [run("rollback --plan"), run("rollback")]
    monkeypatch.setattr("tasks.machines.assets.netboot_build.find_unpinned", fake_unpinned)
    for answer in ("n\n", "y\n"):
        run("pin", answer)
    with registry(settings) as opened, opened.read() as session:
        assert ["ok", "denied", "ok", "ok"] == [each.outcome for each in audit.listing(session)]
    (settings.home / "registry.db").write_text("damaged" * 100)
    assert [new, old, old] == [run(f"import {file}"), run("rollback"), run("pin", "y\n")]


def test_a_plan_has_the_refusals_of_the_change(settings):
    for line, refusal in {
        "key create a/b": "not a valid key name",
        "key allow-outside nobody": "There is no key",
        "key revoke nobody": "There is no key",
        "model use nothing": "There is no model",
    }.items():
        done = CliRunner().invoke(app, f"{line} --plan", env=settings.to_environment())
        assert refusal in str(done.exception)


def test_a_refused_plan_is_no_failed_backup(settings):
    own_kit(settings).parent.mkdir(exist_ok=True)
    own_kit(settings).write_text("damaged")
    for line in ("backup create --plan", "backup check --plan"):
        assert 1 == CliRunner().invoke(app, line, env=settings.to_environment()).exit_code
    assert {} == status.read(settings.home).failures


def test_keys_and_settings_neither_create_the_registry_nor_need_it(settings):
    def run(line):
        done = CliRunner().invoke(app, line, env=settings.to_environment(), catch_exceptions=False)
        assert 0 == done.exit_code, done.output
        return done.output

    lines = (
        "key create tv",
        "key revoke tv",
        "ca issue",
        "model use auto",
        "settings set backup_keep_daily 30",
    )
    assert not any("audit log" in run(line) for line in lines)
    database = settings.home / "registry.db"
    assert not database.exists()
    database.write_text("damaged" * 100)
    assert all("The audit log misses" in run(line) for line in lines)
