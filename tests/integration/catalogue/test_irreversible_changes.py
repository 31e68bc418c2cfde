"""What cannot be undone has the same preview, refusal and audit entry at every entrance."""

from collections.abc import Callable
from dataclasses import dataclass
from functools import partial

import pytest
from sqlalchemy import delete

from agent_app.errors import ChallengeFailed, ToolRefused
from agent_app.records import Origin
from fleet.backups.repository import Repository, own_kit, write_kit
from fleet.home.configuration import editable_store
from fleet.machines.installation.disk_choice import fingerprint
from fleet.machines.registry import audit, machines
from fleet.machines.registry.tables import GrantRow
from tests.integration.agent_app.tools.test_operation_tools import approval_when, approve
from tests.integration.catalogue.test_one_path import alone, muster, post  # noqa: F401
from tests.support.agent import run_agent
from tests.support.agent_gate import ME
from tests.support.sample_fleet import HARDWARE, add_new_pc

pytestmark = pytest.mark.timeout(900)
DISK = {"by": "serial", "value": "SSD-0001"}
BATCH = {"pcs": [{"machine": "nas", "disk": DISK, "disks_seen": fingerprint(HARDWARE)}]}
SHORTER = {"changes": {"backup_keep_weekly": "1"}}


@dataclass
class Case:
    tool: str
    arguments: dict
    command: str
    route: str
    body: dict | None
    done: Callable[[str, dict], bool]
    """From the state of nas, and the stored settings."""
    name: str = "nas"
    answers: str = ""


CASES = [
    Case(
        "remove_machine",
        {"machine": "nas"},
        "machine retire nas",
        "machines/nas/retire",
        None,
        lambda state, _: state == "retired",
    ),
    Case(
        "approve_install",
        {"machine": "nas", "disk": "SSD-0001", "disk_by": "serial"},
        "machine approve nas --disk SSD-0001 --wipe",
        "machines/nas/approve",
        {"disk": DISK, "wipe": True},
        lambda state, _: state == "approved",
    ),
    Case(
        "approve_installs",
        {"pcs": [{"machine": "nas", "disk": "SSD-0001"}]},
        "machine approve --waiting",
        "new-pcs/approve",
        BATCH | {"wipe": True},
        lambda state, _: state == "approved",
        answers="1\n\n",
    ),
    Case(
        "change_settings",
        SHORTER,
        "settings set backup_keep_weekly 1",
        "settings",
        SHORTER,
        lambda _, stored: stored == {"backup_keep_weekly": 1},
        name="backups",
    ),
]


class Site:
    """nas holds all backups. The agent has a home of its own, as in a job of the cluster."""

    def __init__(self, api, agent):
        self.api, self.settings = api, agent.model_copy(update={"home": api.settings.home})
        write_kit(own_kit(api.settings), Repository(address="sftp:me@nas:/r", password="unused-1"))
        with api.registry.write() as session:
            add_new_pc(session, "nas")
            self.nas = machines.get(session, "nas").id

    def took(self, case):
        """Whether the change was made. It is then undone for the next entrance."""
        with self.api.registry.write() as session:
            row = machines.locked(session, self.nas)
            is_done, row.state = (
                case.done(row.state, editable_store.read(self.settings.home)),
                "discovered",
            )
            session.execute(delete(GrantRow))
        editable_store.write(self.settings.home, {})
        return is_done


def through_the_api(site, case):
    """Returns the preview, whose first line is the loss."""
    given = BATCH if case.tool == "approve_installs" else case.arguments
    shown = post(site.api, f"{case.tool}/preview", arguments=given).json()
    [loss] = [each["texts"]["en"] for each in shown["losses"]]
    assert (True, case.name) == ("backups" in loss, shown["name_to_type"])
    send = partial(site.api.http.post, f"/api/v1/{case.route}", headers=site.api.as_operator)
    refused = send(json=case.body).json()
    assert (f"Nothing was started. {loss}", False) == (refused["detail"], site.took(case))
    body = case.body | {"force": True} if case.tool == "approve_install" else case.body
    assert (200, True) == (send(json=body, params={"force": True}).status_code, site.took(case))
    return "\n".join([loss, *(each["en"] for each in shown["lines"])])


def through_the_command(site, case, preview, monkeypatch):
    def run(flags="", typed=""):
        return muster(site.settings, f"{case.command} {flags}", f"{case.answers}{typed}\n")

    monkeypatch.setattr("cli.operation_run._has_terminal", lambda: False)
    assert run("--plan").stdout.endswith(f"\n{preview}\n")
    for flags in ("", "--yes"):
        assert f"Nothing was started. {preview.splitlines()[0]}" == run(flags, "y").exception.detail
    assert not site.took(case)
    assert (True, True) == (preview in run("--yes --force").stderr, site.took(case))
    monkeypatch.setattr("cli.operation_run._has_terminal", lambda: True)
    assert (1, False) == (run(typed="y").exit_code, site.took(case))
    assert (0, True) == (run(typed=case.name).exit_code, site.took(case))


async def through_the_agent(site, case, preview, stage):
    gate, queue = stage.services.gate, stage.services.approval_queue
    for origin in (Origin.PAGE, Origin.CHAT, Origin.VOICE, Origin.MCP):
        called = await gate.call(
            case.tool, case.arguments, ME.model_copy(update={"origin": origin})
        )
        asked = await approval_when(stage, called.data["approval"], lambda each: each.prepared)
        # The gate puts the arguments that its title leaves out above the preview.
        assert (preview, case.name) == (asked.preview[-len(preview) :], asked.challenge)
        with pytest.raises(ChallengeFailed):
            await queue.approve(asked.id, by="test", typed="y")
        with pytest.raises(ToolRefused):
            await queue.approve(asked.id, by="test", typed=case.name, origin=Origin.VOICE)
        assert not site.took(case)
        result = (await approve(stage, asked)).result
        assert site.took(case), result
    await gate.outbox.send(stage.services.api)


def test_no_entrance_loses_the_backups_without_a_word(alone, sqlite_api, monkeypatch):  # noqa: F811
    site, previews = Site(sqlite_api, alone), {}
    for case in CASES:
        previews[case.tool] = through_the_api(site, case)
        through_the_command(site, case, previews[case.tool], monkeypatch)

    async def scene(stage):
        for case in CASES:
            await through_the_agent(site, case, previews[case.tool], stage)

    run_agent(alone, scene)
    with sqlite_api.registry.read() as session:
        log = audit.listing(session)[::-1]
    for case in CASES:
        own = [each for each in log if each.action == case.tool]
        assert (
            "api refused, api ok, cli refused, cli refused, cli ok, cli refused, cli ok, "
            "page ok, chat ok, voice ok, mcp ok"
        ) == ", ".join(f"{each.entrance} {each.outcome}" for each in own)
        assert {own[0].what} == {each.what for each in own}


def test_a_secret_setting_stays_out_of_the_plan_and_the_log(alone, sqlite_api):  # noqa: F811
    line = "settings add notify_urls json://127.0.0.1:9/hunter22"
    plan = muster(alone, f"{line} --plan --json").output
    assert ({}, True) == (editable_store.read(alone.home), "notify_urls" in plan)
    assert [0, 1] == [muster(alone, line).exit_code for _ in range(2)]
    with sqlite_api.registry.read() as session:
        assert "hunter22" not in plan + repr(audit.listing(session))
