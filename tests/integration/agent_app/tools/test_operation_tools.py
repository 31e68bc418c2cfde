"""Operations and schedules through the whole agent, the API and Prefect, without a worker."""

import json
from contextlib import closing
from dataclasses import replace
from datetime import UTC, datetime
from functools import partial
from types import SimpleNamespace

import pytest
from typer.testing import CliRunner

from agent_app.background import cancel_denied_schedules
from agent_app.errors import ToolRefused
from agent_app.records import ApprovalState
from catalogue.audit_log import AuditLog
from catalogue.disturbance import Disturbance
from catalogue.entries import operations
from catalogue.operation import Risk
from cli.main import app
from clients.errors import ServiceUnreachable
from clients.prefect.client import Prefect
from fleet.cluster.jobs.plan_digest import digest_of
from fleet.home.keys import Forbidden, KeyRole
from fleet.machines.cluster_label import LABEL
from fleet.machines.registry import machines
from fleet.machines.registry.machines import locked
from flows.runtime.records import Records
from flows.runtime.runs import Run
from flows.steps.guarding import check
from netboot.dispatch.reconciler import Reconciler
from standalone.base.errors import InvalidRequest, MusterError
from tests.integration.conftest import OPERATOR_KEY
from tests.support.agent import agent_settings, meta_of, run_agent
from tests.support.agent_gate import ME, until

pytestmark = pytest.mark.timeout(900)


def enrol(api, name, **labels):
    api.call_home(api.add(name)["token"], api.report(name)).raise_for_status()
    with api.registry.write() as session:
        machines.label(session, name, labels, now=datetime.now(UTC))


@pytest.fixture
def site(sqlite_api, sqlite_url, prefect, tmp_path):
    """The settings of an agent with three machines that never answer."""
    for name in ("lab-1", "lab-2", "db-1"):
        enrol(sqlite_api, name, **{"classroom" if "lab" in name else "storage": ""})
    (tmp_path / "policy.yaml").write_text("{}")
    settings = agent_settings(
        tmp_path / "agent",
        site=tmp_path,
        api_port=sqlite_api.settings.api_port,
        database_url=sqlite_url,
        prefect_port=prefect.settings.prefect_port,
        ssh_proxies=("0.0.0.0/0=false",),
        time_zone="Asia/Tokyo",
        agent_policy=tmp_path / "policy.yaml",
    )
    for key_file in (settings.operator_key_file, sqlite_api.settings.operator_key_file):
        key_file.parent.mkdir(parents=True, exist_ok=True)
        key_file.write_text(OPERATOR_KEY)
    before = {run["id"] for run in prefect.runs()}
    yield settings
    for run_id in {run["id"] for run in prefect.runs() if not run["auto_scheduled"]} - before:
        prefect.api("DELETE", f"/flow_runs/{run_id}")


async def approval_when(stage, approval_id, holds):
    async def look():
        approval = await stage.services.approval_queue.get(approval_id)
        return holds(approval) and approval

    return await until("the approval", look, 120)


async def ask(stage, sentence):
    text, signals = await stage.says(sentence)
    assert "approval" in meta_of(signals), text
    return await approval_when(stage, meta_of(signals)["approval"], lambda each: each.prepared)


async def approve(stage, approval):
    await stage.services.approval_queue.approve(approval.id, by="test", typed=approval.challenge)
    return await approval_when(stage, approval.id, lambda each: each.result)


async def run_of(stage, approval):
    return (await stage.services.prefect.runs_of_keys([approval.id]))[approval.id]


async def flow_tools(stage):
    async def look():
        names = {name for name in stage.services.gate.tools if name.startswith("flow_")}
        return "flow_wipe_machine" in names and names  # the catalogue's are there from the start

    return await until("the deployments' tools", look)


def test_each_operation_is_one_run_for_the_approved_machines(site, sqlite_api):
    sentences = {
        "install-packages": ("install docker on the classroom", {"packages": ["docker.io"]}),
        "remove-packages": ("remove vlc from lab-1 and lab-2", {"packages": ["vlc"]}),
        "update-machines": ("update all machines except db-1", {"reboot": False}),
        "reboot-machines": ("starte lab-2 und lab-1 neu", {}),
        "power-off-machines": ("switch the classroom off", {}),
        "wake-machines": ("wake the classroom", {}),
        "restart-service": ("restart cron on the classroom", {"service": "cron"}),
        "run-command": ("run `rm 'a b'` on the classroom", {"command": ["rm", "a b"]}),
    }
    common = {"machines": ["lab-1", "lab-2"], "requested_by": "test (chat)"}

    async def scene(stage):
        asked = {each: await ask(stage, sentences[each][0]) for each in sentences}
        assert "lab-1,lab-2" == asked["run-command"].challenge
        assert "hides what it does: rm 'a b'" in asked["run-command"].preview
        enrol(sqlite_api, "lab-3", classroom="")
        for operation, approval in asked.items():
            run = await run_of(stage, await approve(stage, approval))
            assert operation == run.deployment
            assert (common | sentences[operation][1]).items() <= run.parameters.items()

        async def knows_lab_3():
            return "lab-3" in await stage.services.machine_names()

        await until("the agent's cached names to include lab-3", knows_lab_3, 120)
        stale = await ask(stage, "restart lab-3")
        await stage.services.api.retire("lab-3")
        enrol(sqlite_api, "lab-3")
        assert "another one has its name" in (await approve(stage, stale)).result
        assert "Muster needs" in (await stage.says("remove sudo from all machines"))[0]

    run_agent(site, scene)


def test_the_chat_says_why_an_owners_operation_is_missing(site):
    (site.site / "operations").mkdir()
    (site.site / "operations/set-motd.yaml").write_text("# muster:\n#   hlep: Write it.")

    async def scene(stage):
        for sentence in ("run set motd 'hello' on lab-1", "run set motd on all machines"):
            assert "set-motd.yaml is no operation: help" in (await stage.says(sentence))[0]
        assert "set-motd.yaml is no operation" in stage.services.matcher.language("en").help

    run_agent(site, scene)


def test_a_reboot_of_the_control_node_waits_for_other_runs(site, sqlite_api, prefect, monkeypatch):
    """db-1 called home from this host. The other runs end once the guard reports its wait."""
    told, changes = [], {"db-1": Disturbance("reboot")}
    run = Run("own", site, Records(sqlite_api.registry))

    def end_other_runs(_, waited_for):
        told.append(waited_for)
        for each in client.live_runs():
            prefect.set_state(each.id, "COMPLETED")

    monkeypatch.setattr(
        "flows.steps.guarding.get_run_logger", lambda: SimpleNamespace(info=end_other_runs)
    )
    with closing(Prefect(site)) as client:
        other = client.create_run("run-playbook/run-playbook", {}, idempotency_key="w", name="busy")
        prefect.set_state(other.id, "RUNNING")
        check(run, changes, ["muster", "run"])
        assert [] == told
        hurried = replace(run, settings=site.model_copy(update={"lock_timeout": 0}))
        with pytest.raises(InvalidRequest, match="interrupts work in progress"):
            check(hurried, changes, ["muster"])
        check(run, changes, ["muster"])
    assert [True] == ["run-playbook (busy)" in each for each in told]


def test_the_api_keeps_a_member_that_the_cluster_may_need(site, sqlite_api, monkeypatch):
    """It answers, but its cluster does not."""

    async def fake_present(settings, found):
        return found

    async def no_snapshot(settings, found):
        raise ServiceUnreachable("The cluster has no leader.")

    monkeypatch.setattr("catalogue.machines.previews.leaving.present", fake_present)
    monkeypatch.setattr("clients.cluster.workload.snapshot", no_snapshot)
    enrol(sqlite_api, "server-1", cluster="server")
    post = partial(sqlite_api.http.post, headers=sqlite_api.as_operator)
    path, install = "/api/v1/machines/server-1", {"disk": {"by": "smallest"}, "wipe": True}
    assert "never booted" in post(f"{path}/approve", json=install | {"force": True}).text
    with sqlite_api.registry.write() as session:
        row = locked(session, "server-1")
        row.mac, row.smbios_uuid, row.architecture = "52:54:00:00:00:01", "1", "x86_64"
        row.state = "ready"
    for answer in (post(f"{path}/retire"), post(f"{path}/approve", json=install)):
        assert (422, True) == (answer.status_code, "has no leader" in answer.text), answer.text
    assert "retired" == post(f"{path}/retire?force=true").json()["state"]


def test_a_denied_machine_is_denied_in_every_form(site, prefect):
    async def scene(stage):
        gate = stage.services.gate
        earlier = await run_of(stage, await approve(stage, await ask(stage, "restart db-1")))
        prefect.set_state(earlier.id, "FAILED")
        for name in ("db-1", "lab-1"):
            await approve(stage, await ask(stage, f"restart {name} in 5 hours"))
        site.agent_policy.write_text(
            'deny: [{tool: "restart_machine, ssh", machine: "db-*"}]\nallow: [{tool: "*"}]'
        )
        forms = ("all", "storage", "lab-1 DB01", earlier.parameters["machine_ids"][0])
        for tool, arguments in [
            *(("restart_machine", {"machine": form}) for form in forms),
            ("restart_machine", {"machine": "storage", "when": "daily at 3"}),
            ("update_machine", {"machine": "all", "reboot": True}),
            ("restart_service", {"machine": "all", "service": "cron"}),
            ("ssh", {"machine": "storage", "command": ["uptime"]}),
            ("retry_run", {"run": earlier.id, "action": "wake_machine"}),
        ]:
            with pytest.raises(ToolRefused, match="policy denies"):
                await gate.call(tool, arguments, ME)
        on_machines = [name for name, each in operations().items() if not each.on_cluster]
        second_names = {f"flow_{name.replace('-', '_')}" for name in on_machines}
        assert not second_names & await flow_tools(stage)
        await cancel_denied_schedules(stage.services)
        assert [("lab-1",)] == [each.machines for each in await stage.services.prefect.schedules()]
        others = {"machine": "all", "exclude": "db-1", "force": True}
        started = await gate.call("restart_machine", others, ME)
        assert not prefect.run(started.data["run"])["parameters"].get("force")
        assert (
            "approval" in (await gate.call("restart_machine", others | {"when": "3:00"}, ME)).data
        )

    run_agent(site, scene)


def test_schedules_are_approved_once_listed_and_cancelled(site):
    async def scene(stage):
        client = stage.services.prefect
        assert "not an exact time" in (await stage.says("reboot lab-1 tonight"))[0]
        first = await ask(stage, "reboot db-1 tomorrow at 3")
        assert "is the control node" in first.title  # it called home from this host
        await approve(stage, first)
        asked = await ask(stage, "switch the classroom off at 18:00 on weekdays")
        assert "Switch lab-1 and lab-2 off, Monday to Friday at 18:00" == asked.action
        assert "18:00 (Asia/Tokyo)" in asked.preview
        await approve(stage, asked)
        for again in "switch the classroom off every weekday at 6 pm", "reboot db-1 tomorrow at 3":
            await approve(stage, await ask(stage, again))
        await client.create_schedule(
            "power-off-machines/power-off-machines", {}, "0 1 * * *", key=asked.id
        )
        once, weekly = sorted(await client.schedules(), key=lambda each: each.machines)
        assert [18, 9] == [each.next_run.astimezone(UTC).hour for each in (once, weekly)]
        assert once.id not in {run.id for run in await client.recent_runs()}
        assert "montags bis freitags um 18:00" in (await stage.says("was ist geplant"))[0]
        assert "Several schedules" in (await stage.says("cancel the schedule"))[0]
        await approve(stage, await ask(stage, f"cancel schedule {once.short_id}"))
        await approve(stage, await ask(stage, "lösche den Zeitplan für lab-2"))
        assert "Nothing is scheduled." == (await stage.says("what is scheduled"))[0]

    run_agent(site, scene)


def step(tool, machine, **arguments):
    return {"tool": tool, "arguments": {"machine": machine, **arguments}}


async def ask_for_plan(stage, *steps, **more):
    asked = await stage.services.gate.call("run_plan", {"steps": [*steps], **more}, ME)
    return await approval_when(stage, asked.data["approval"], lambda each: each.prepared)


def test_each_step_of_a_plan_is_judged_as_if_it_were_alone(site, prefect):
    wake, jq = step("wake_machine", "classroom"), step("install_package", "lab-1", package="jq")
    read = {"tool": "machines"}
    refused = {
        "policy denies": [wake, step("install_package", "storage", package="jq")],
        "policy denies it .tool 'ssh'": [wake, step("ssh", "lab-2", command=["uptime"])],
        "Muster needs to manage it": [jq, step("stop_service", "lab-1", service="ssh", force=True)],
        "package is missing": [wake, step("install_package", "lab-1")],
        "There is no tool 'nothing'": [wake, {"tool": "nothing"}],
        "“run_plan” cannot be": [wake, {"tool": "run_plan", "arguments": {"steps": [jq]}}],
        "Step 2 cannot be": [wake, {"tool": "retry_run"}],
        "not between them": [wake, read, jq],
        "None of these steps changes": [read, read],
        "a time of its own": [wake, step("power_off", "lab-1", when="18:00")],
        "db-1 is the control node": [step("restart_machine", "all"), jq],
    }
    site.agent_policy.write_text(
        'deny: [{tool: install_package, machine: "db-*"}, {tool: ssh, machine: lab-2}]\n'
        'allow: [{tool: "wake_machine, install_package, run_plan"}]'
    )

    async def scene(stage):
        gate = stage.services.gate
        for reason, steps in refused.items():
            with pytest.raises(MusterError, match=reason):
                await gate.call("run_plan", {"steps": steps}, ME)
        viewer = ME.model_copy(update={"role": KeyRole.VIEWER})
        with pytest.raises(Forbidden):
            await gate.call("run_plan", {"steps": [wake, jq]}, viewer)
        forced = step("install_package", "lab-1", package="jq", force=True, accept="ssh")
        started = await gate.call("run_plan", {"steps": [read, wake, forced]}, ME)
        parameters = prefect.run(started.data["run"])["parameters"]
        assert {"machine", "machine_id", "package", "basis"} == {
            *parameters["steps"][2]["arguments"]
        }
        assert "db-1" in started.text  # the first step's answer

        asked = await ask_for_plan(stage, wake, step("restart_machine", "storage"))
        assert (Risk.WRITE, None) == (asked.risk, asked.challenge)
        assert "lab-2 on, then restart db-1: db-1 is the control node" in asked.title
        assert [None, "muster"] == [s["arguments"].get("accept") for s in asked.arguments["steps"]]
        asked = await ask_for_plan(stage, wake, step("add_user", "lab-2", user="anna", sudo=True))
        assert (Risk.DESTRUCTIVE, "lab-2") == (asked.risk, asked.challenge)
        assert "sudo" in asked.preview.partition("\n2. ")[2].lower()

        asked = await ask_for_plan(stage, wake, jq, when="daily at 3")
        assert 1 == asked.preview.count("Asia/Tokyo")
        await approve(stage, asked)
        listed = (await gate.call("list_schedules", {"machine": "lab-2"}, ME)).text
        assert "lab-2 on, then install jq on lab-1, every day at 03:00" in listed
        asked = await ask_for_plan(stage, jq, step("power_off", "lab-1"))
        site.agent_policy.write_text("deny: [{tool: install_package}]")
        assert ApprovalState.NOT_RUN is (await approve(stage, asked)).state
        await cancel_denied_schedules(stage.services)
        assert () == await stage.services.prefect.schedules()
        prefect.set_state(started.data["run"], "FAILED")
        with pytest.raises(ToolRefused, match="policy denies"):
            await gate.call("retry_run", {"run": started.data["run"]}, ME)
        assert "flow_run_plan" not in await flow_tools(stage)

    run_agent(site, scene)


def test_an_approval_is_bound_to_the_previewed_plan_and_loss(site, sqlite_api):
    enrol(sqlite_api, "node-1", **{LABEL: "server"})
    template = site.site / "nomad" / "web.nomad.j2"
    template.parent.mkdir()
    template.write_text('job "old" {}')

    async def scene(stage):
        await flow_tools(stage)
        asked = await ask(stage, "deploy web")
        template.write_text('job "new" {}')
        assert ApprovalState.VOID is (await approve(stage, asked)).state
        run = await run_of(stage, await approve(stage, await ask(stage, "deploy web")))
        assert digest_of('job "new" {}') == run.parameters["digest"]
        site.agent_policy.write_text('allow: [{tool: "*"}]')
        asked = await ask(stage, "turn node-1 off")
        assert "The cluster has no leader" in asked.title
        assert (await run_of(stage, await approve(stage, asked))).parameters["force"]
        assert "force" not in (await ask(stage, "reboot node-1 in 2 hours")).arguments
        assert "force" not in (await ask(stage, "turn node-1 off in 2 hours")).arguments

    run_agent(site, scene)


def test_the_command_line_previews_asks_and_schedules(site, sqlite_api):
    def muster(line, answer=""):
        return CliRunner().invoke(app, line, input=answer, env=site.to_environment())

    nightly = "package install htop vlc --on all --except storage --when 'daily at 3'"
    assert (
        "htop and vlc on lab-1 and lab-2, every day at 03:00" in muster(f"{nightly} --plan").stdout
    )
    assert 1 == muster(nightly, "n\n").exit_code
    assert 2 == muster("machine reboot all --when '' --yes").exit_code
    made = json.loads(muster(f"{nightly} --yes --json").stdout)
    assert [made["id"]] == [
        each["id"] for each in json.loads(muster("schedule list --json").stdout)
    ]
    assert made["id"][-8:] in muster("schedule list").stdout
    assert 0 == muster(f"schedule cancel {made['id'][-8:]}").exit_code
    assert "Nothing is scheduled" in muster("schedule list").stdout
    enrol(sqlite_api, "node-1", **{LABEL: "server"})
    assert "add --force" in str(muster("machine power-off node-1 --yes").exception)


async def audited(stage, api, run_id):
    """The audit log's entries about a run, oldest first."""
    await stage.services.gate.outbox.send(stage.services.api)
    with closing(Prefect(settings := stage.services.settings)) as client:
        found = AuditLog(settings, api.registry).read(client)
    return [each for each in reversed(found) if each.run == run_id]


@pytest.mark.parametrize(
    ("command", "challenge"), [("systemctl restart cron", None), ("rm /tmp/old", "lab-1")]
)
def test_a_failed_command_is_retried_behind_its_own_approval(site, prefect, command, challenge):
    async def scene(stage):
        first = await ask(stage, f"run `{command}` on lab-1")
        run = await run_of(stage, await approve(stage, first))
        prefect.set_state(run.id, "FAILED")
        retry = await ask(stage, "try again")
        assert (first.risk, challenge) == (retry.risk, retry.challenge)
        assert f"Retry: {first.title}" == retry.title
        await approve(stage, retry)
        assert "SCHEDULED" == prefect.run(run.id)["state_type"]

    run_agent(site, scene)


@pytest.mark.parametrize(("end", "outcome"), [("CANCELLED", "ok"), ("COMPLETED", "failed")])
def test_a_cancellation_is_done_only_if_it_stopped_the_run(site, sqlite_api, prefect, end, outcome):
    async def scene(stage):
        run = await run_of(stage, await approve(stage, await ask(stage, "install jq on lab-1")))
        prefect.set_state(run.id, "RUNNING")
        await approve(stage, await ask(stage, "cancel the run on lab-1"))
        waiting = await audited(stage, sqlite_api, run.id)
        assert ["started", "started"] == [each.outcome for each in waiting]
        prefect.set_state(run.id, end)
        _, entry = await audited(stage, sqlite_api, run.id)
        assert (outcome, "Cancel: Install jq on lab-1") == (entry.outcome, entry.what)
        assert (end == "COMPLETED") == ("too late" in entry.detail)

    run_agent(site, scene)


def test_each_request_in_prefects_page_has_an_entry(site, sqlite_api, prefect, monkeypatch):
    monkeypatch.setattr("netboot.dispatch.reconciler._HOOK_SECONDS", 0)

    async def scene(stage):
        run = await run_of(stage, await approve(stage, await ask(stage, "install jq on lab-1")))
        await audited(stage, sqlite_api, run.id)
        for end in "FAILED", "FAILED", "CANCELLED", "COMPLETED":
            for state in "SCHEDULED", "RUNNING", end:
                prefect.set_state(run.id, state)
        with closing(Prefect(site)) as client:
            for _ in range(2):  # the second is a restarted API
                Reconciler(site, sqlite_api.registry, client).reconcile()
        entries = await audited(stage, sqlite_api, run.id)
        return [f"{each.entrance} {each.what} {each.outcome}" for each in entries]

    assert [
        "chat Install jq on lab-1 failed",
        "prefect Retry: Install jq on lab-1 failed",
        "prefect Retry: Install jq on lab-1 cancelled",
        "prefect Cancel: Install jq on lab-1 ok",
        "prefect Retry: Install jq on lab-1 ok",
    ] == run_agent(site, scene)
