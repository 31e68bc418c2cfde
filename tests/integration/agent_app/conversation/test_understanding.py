"""Everyday sentences through the whole agent, with the real embedding model and a fake registry."""

import asyncio
import re
import uuid
from collections.abc import Iterator
from contextlib import AsyncExitStack
from pathlib import Path
from unittest.mock import AsyncMock

import pytest

from agent_app.conversation.household import CLASSIFIED
from agent_app.intents.meaning.catalogue import Catalogue
from agent_app.records import ApprovalState
from bench.understanding import RecordingAgent, read_sentences, recording_agent
from clients.muster_api import MusterApi
from fleet.home.keys import Keyring, KeyRole
from fleet.home.settings import Settings
from standalone.base.product import PRODUCT
from tests.support.agent import Stage, agent_settings, meta_of, run_agent
from tests.support.agent_matcher import MATCHER
from tests.support.meaning import FLEET, embedding_cache

# The page's buttons: the tool, and a sentence that calls it.
BUTTONS = {
    "wake_machine": "fire up lab-2",
    "power_off": "power the classroom down at 18:00 on weekdays",
    "restart_machine": "bounce lab-2",
    "update_machine": "get the office patched",
    "install_package": "lab-2 needs git",
    "remove_package": "get rid of git on lab-2",
    "provision": "reconfigure lab-2",
    "add_room": "add the room study on lab-2",
    "test_room": "test the room study",
    "set_room": "turn on the camera in the room study",
    "remove_room": "remove the room study",
    "remove_machine": "decommission lab-2",
    "rename_machine": "rename lab-2 to attic",
    "keep_standby": "make lab-2 the standby",
    "remove_standby": "remove the standby",
    "inspect_machine": "inspect lab-2",
    "approve_install": "install debian on lab-2",
    "retry_run": "have another go at the run that failed",
    "cancel_run": "abort whatever is running",
    "cancel_schedule": "call off the scheduled reboot",
    "use_language_model": "switch to qwen3-0.6b",
    "flow_build_cluster": "tie these machines into a cluster",
    "flow_recover_cluster": "recover the cluster",
    "flow_backup_cluster": "do a backup",
    "flow_drain_machine": "evacuate lab-2",
    "flow_deploy_expert": "launch the wiki",
    "flow_scale_expert": "three copies of web please",
    "flow_restart_job": "bounce the wiki",
    "flow_roll_back_expert": "undo the last deploy of wiki",
    "flow_stop_expert": "kill coder",
    "start_job": "start the job wiki",
    "update_job": "update the application wiki",
    "remove_job": "remove the application wiki",
    "publish_job": "open wiki to the household",
    "flow_place_experts": "rebalance the models",
    "flow_serve_model": "serve the model qwen3-0.6b on lab-2",
    "flow_stop_model": "stop the language model on lab-2",
    "save_snapshot": "take a snapshot called exam",
    "load_snapshot": "restore the exam snapshot",
    "delete_snapshot": "delete snapshot exam",
    "dismiss": "dismiss that failure",
    "mute": "mute lab-3 until tomorrow",
    "unmute": "unmute lab-3",
    "set_timezone": "set the time zone of lab-1 to Europe/Berlin",
    "set_debug": "enable debug mode",
    "revoke_key": "revoke the key anna",
    "set_limit": "alert me if nas goes above 80 degrees",
    "remove_limit": "remove the disk limit of lab-1",
    "flow_setup_backup": "store the backups on lab-2",
    "flow_backup_home": "back up Muster",
    "flow_check_backup": "verify the newest backup",
    "add_machine": "add a machine called lab-7",
    "remove_from_group": "take lab-2 out of the group classroom",
    "forget_disk": "I removed the disk WD-WCC4N1234567 from nas",
    "add_volume": 'volume add "data" "nas"',
    "test_notifications": "send me a test alert",
    "forget": "forget that the fan is loud",
}
# Each needs a form: a disk for each PC, a backup from a list, or an exact address.
ONLY_ON_THE_PAGE = {"approve_installs", "restore_volume", "restore_cluster", "backup_volume_as_is"}
ONLY_ON_THE_PAGE |= {"move_control_node", "set_address", "flow_add_model"}
ONLY_ON_THE_PAGE |= {"move_volume", "delete_file", "rename_file"}  # chosen from a list
ONLY_ON_THE_PAGE |= {"replace_machine"}  # its preview shows what is lost
ONLY_ON_THE_PAGE |= {"update_muster", "restore_muster"}  # they follow a check on the page
# The page's other requests, with their intent. None: a part of chatting or signing in.
REQUESTS = {
    "POST api/state/save": "save_snapshot",
    "POST api/state/load": "load_snapshot",
    "POST api/state/import": "transfer_snapshot",
    "DELETE api/state": "delete_snapshot",
    "DELETE api/memory": "forget",
    "POST api/lists/items": "add_to_list",
    "DELETE api/lists/items": "remove_from_list",
    "POST api/reminders": "set_reminder",
    "DELETE api/reminders": "cancel_reminder",
    "POST api/undo": "undo_household",
    "POST api/keys": "create_key",
    "DELETE api/keys": "revoke_key",
    "POST api/notifications/test": "test_notifications",
    "POST api/settings/proposals": None,  # changes nothing, and takes secrets
    # Only the owner's own hand decides where conversations are sent.
    **dict.fromkeys(("POST api/model-servers", "DELETE api/model-servers")),
    **dict.fromkeys(("POST api/model-servers/test", "PATCH api/model-servers")),
    # Addresses and tokens are secrets, which stay out of conversations.
    **dict.fromkeys(("POST api/house", "DELETE api/house", "PUT api/keys")),
    **dict.fromkeys(("POST api/calendars", "PUT api/calendars", "DELETE api/calendars")),
    "POST api/calendars/refresh": None,
    # The drawer has a reader of its own; see test_drawer.py.
    **dict.fromkeys(("POST api/drawer", "DELETE api/drawer")),
    "POST api/enrolment-lines": "add_machine",
    # These change nothing.
    **dict.fromkeys(f"POST api/job-files/{path}" for path in ("text", "variables", "plan")),
    "POST api/update/check": None,
    **dict.fromkeys(("POST api/restore", "DELETE api/restore")),  # the kit is a secret
    "POST api/cluster/logs/reveal": None,  # passwords stay out of conversations
    "POST api/store/notes": None,  # likewise
    "POST api/backups/refresh": None,
    # Only the owner's own hand lets somebody in, or vouches for the kit.
    **dict.fromkeys(("POST api/console/consent", "POST api/backups/kit-kept")),
    "POST api/time-zone": None,  # the browser sends it unasked
    "PUT api/debug": "debug_on",
    "POST api/approvals": "approve",
    **dict.fromkeys(
        f"POST api/{path}"
        for path in ("tools", "chat", "conversations", "upload", "ticket", "sign-in-links")
    ),
}
PARTLY_KNOWN = "patch lab-1 and shut down nas and water the plants"
VALUES = {
    "change the timezone on nas to New York": ("set_timezone", {"zone": "America/New_York"}),
    "nas soll auf Wiener Zeit laufen": ("set_timezone", {"zone": "Europe/Vienna"}),
    "get Jonas a login on nas with admin rights": ("add_user", {"user": "jonas", "sudo": True}),
    "kill the jellyseerr daemon on nas": ("stop_service", {"service": "jellyseerr"}),
    "keep cups from starting on boot on nas": ("disable_service", {"service": "cups"}),
    "move nas into the office group": ("add_to_group", {"group": "office"}),
    "can I see /etc/ssh/sshd_config from nas?": ("read_file", {"path": "/etc/ssh/sshd_config"}),
    "what has cron logged on nas these 3 hours": ("read_journal", {"unit": "cron", "since": "3h"}),
    "can nas see lab-1?": ("check_reach", {"host": "lab-1"}),
    "pause alerts from nas for the next 3 days": ("mute", {"until": "the next 3 days"}),
    "alert me if nas goes above 80 degrees": ("set_limit", {"reading": "temperature", "value": 80}),
}
UNCLEAR = "the kids need tuxpaint on the classroom machines"


class Recorded:
    def __init__(self, runner: asyncio.Runner, agent: RecordingAgent) -> None:
        self.run, self.agent = runner.run, agent

    def say(self, *texts: str):
        """The call that the last sentence of a new conversation leads to, and the choices."""
        conversation = uuid.uuid4().hex
        return [self.run(self.agent.say(text, conversation)) for text in texts][-1][:2]


@pytest.fixture(scope="class")
def talk() -> Iterator[Recorded]:
    with asyncio.Runner() as runner:
        stack = AsyncExitStack()
        yield Recorded(runner, runner.run(stack.enter_async_context(recording_agent())))
        runner.run(stack.aclose())


class TestRecordedCalls:
    @pytest.mark.timeout(1200)
    def test_the_development_set_keeps_its_score(self, talk: Recorded) -> None:
        sentences = read_sentences(PRODUCT / "tests/data/meaning/development.yaml")
        scores = {each.text: talk.run(talk.agent.score(each)) for each in sentences}
        assert [] == [text for text, score in scores.items() if score.unasked_change]
        assert sum(score.right for score in scores.values()) >= 0.85 * len(scores)

    def test_everything_on_the_page_can_be_said(self, talk: Recorded) -> None:
        page = "".join(path.read_text() for path in (PRODUCT / "agent_app/ui").rglob("*.js"))
        tools = re.findall(r'(?:\b(?:act|action|formAction)\(\s*"|"(?=flow_))(\w+)"', page)
        requests = re.findall(r'"(POST|PUT|DELETE)", (?:path)?["`](api(?:/[\w-]+)+)', page)
        intents = {None, *MATCHER.actions, *Catalogue(MATCHER.actions).intents}
        intents |= {each.tool for each in MATCHER.language("en").text_intents} | CLASSIFIED
        assert requests
        assert set(tools) - ONLY_ON_THE_PAGE <= BUTTONS.keys()
        assert set(map(" ".join, requests)) <= REQUESTS.keys()
        assert set(REQUESTS.values()) <= intents
        calls = [talk.say(text)[0] for text in BUTTONS.values()]
        assert list(BUTTONS) == [call and call.name for call in calls]

    @pytest.mark.parametrize(
        "form",
        ["don't {}", "never {}", "should I {}?", "what if we {}", "{} if it is idle", "I might {}"],
    )
    def test_only_a_request_proposes_a_change(self, talk: Recorded, form: str) -> None:
        for text in ("bounce lab-2", "kill coder", "evacuate nas", "put git on nas", "patch nas"):
            call, _ = talk.say(form.format(text))
            assert call is None or call.name not in BUTTONS, text

    @pytest.mark.parametrize(
        "text", ["Mia is allergic to hazelnuts", "Leo hat eine Allergie gegen Nüsse"]
    )
    def test_a_remark_gets_no_menu_of_the_fleet(self, talk: Recorded, text: str) -> None:
        assert 1 == len(talk.say(text)[1])
        assert "remember" == talk.say(text, "1")[0].name

    @pytest.mark.parametrize("name", ["Home Assistant", "immich"])
    def test_a_wish_for_an_application_leads_to_its_form(self, talk: Recorded, name: str) -> None:
        assert ("application_form", {"name": name}) == talk.say(f"I want to run {name}")[0]

    @pytest.mark.parametrize("form", ["run {} on the cluster", "starte {} auf dem Cluster"])
    def test_an_unknown_job_leads_to_the_form_too(self, talk: Recorded, form: str) -> None:
        assert ("application_form", {"name": "jellyfin"}) == talk.say(form.format("jellyfin"))[0]
        call, _ = talk.say(form.format("coder"))
        assert call is None or call.name != "application_form"

    @pytest.mark.parametrize("text", VALUES)
    def test_free_values_follow_from_the_parameters(self, talk: Recorded, text: str) -> None:
        tool, arguments = VALUES[text]
        assert (tool, {"machine": "nas", **arguments}) == talk.say(text)[0]

    @pytest.mark.parametrize(
        "text",
        [
            "start the vacuum in the kitchen",
            "turn off the radio in the office",
            "mute the kitchen speaker",
            "don't start lab-1 automatically",
            "don't disable nginx at boot on lab-1",
            "put lab-1 in standby",
            "unmute",
            "wiederhole das letzte Kapitel",
            "warn me when nas has less than 10 GB of disk free",
        ],
    )
    def test_a_near_miss_calls_nothing(self, talk: Recorded, text: str) -> None:
        assert talk.say(text)[0] is None

    def test_a_statement_with_a_question_mark_changes_nothing(self, talk: Recorded) -> None:
        assert "query_fleet" == talk.say("lab-1 needs a reboot?")[0].name
        call, choices = talk.say("lab-1 needs git?")
        assert call is None
        assert "Install git on lab-1" in choices

    def test_exceptions_and_times_are_kept(self, talk: Recorded) -> None:
        call, _ = talk.say("bounce everything apart from nas and lab 2 tomorrow at 3")
        wanted = {"machine": "all", "exclude": "nas,lab-2", "when": "tomorrow at 3"}
        assert ("restart_machine", wanted) == call
        assert talk.say("bounce everything apart from the loud one")[0] is None

    def test_requests_beside_an_unknown_one_are_offered_separately(self, talk: Recorded) -> None:
        assert (None, ["Update lab-1", "Switch off nas", "None of these"]) == talk.say(PARTLY_KNOWN)

    @pytest.mark.parametrize("answer", ["2", "number two", "the second one", "Switch off nas"])
    def test_a_choice_can_be_said(self, talk: Recorded, answer: str) -> None:
        call, _ = talk.say(PARTLY_KNOWN, answer)
        assert ("power_off", {"machine": "nas"}) == call

    @pytest.mark.parametrize("answers", [["yes"], ["no", "2"], ["hello", "2"], ["3"]])
    def test_other_answers_pick_nothing(self, talk: Recorded, answers: list[str]) -> None:
        assert talk.say(PARTLY_KNOWN, *answers)[0] is None

    @pytest.mark.parametrize("text", ["why is nas so slow", "why is nas down"])
    def test_a_why_question_is_diagnosed(self, talk: Recorded, text: str) -> None:
        call, _ = talk.say(text)
        assert ("troubleshoot", "nas") == (call.name, call.arguments["target"])

    def test_a_pronoun_means_the_last_machine(self, talk: Recorded) -> None:
        call, _ = talk.say("how is nas", "give it a quick reboot would you")
        assert ("restart_machine", {"machine": "nas"}) == call


@pytest.fixture
def site(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Settings:
    monkeypatch.setattr(MusterApi, "machines", AsyncMock(return_value=FLEET))
    policy = tmp_path / "policy.yaml"
    policy.write_text("allow: [{tool: set_debug}]")
    return agent_settings(
        tmp_path, embedder="auto", cache_dir=embedding_cache(), agent_policy=policy
    )


def test_the_subject_survives_a_restart(site: Settings) -> None:
    async def go_on(stage: Stage) -> None:
        call, *_ = await RecordingAgent(stage).say("restart it", "one")
        assert ("restart_service", {"machine": "lab-2", "service": "cups"}) == call

    run_agent(site, lambda stage: RecordingAgent(stage).say("is cups running on lab-2", "one"))
    run_agent(site, go_on)


def test_a_choice_is_remembered_over_a_restart(site: Settings) -> None:
    async def choose(stage: Stage) -> None:
        choices = meta_of((await stage.says(UNCLEAR))[1])["choices"]
        assert "Install tuxpaint on classroom" == choices[0]["label"]
        await stage.says(choices[0]["say"])

    async def ask_again(stage: Stage) -> None:
        call, *_ = await RecordingAgent(stage).say("the kids need kturtle on nas")
        assert ("install_package", {"machine": "nas", "package": "kturtle"}) == call

    site.agent_dir.mkdir(parents=True, exist_ok=True)
    (site.agent_dir / "examples.json").write_text("{damaged")
    run_agent(site, choose)
    run_agent(site, ask_again)


def test_settings_change_only_after_confirmation(site: Settings) -> None:
    async def scene(stage: Stage) -> None:
        services = stage.services

        async def approved(text: str, *, ignored: str = "") -> None:
            reply, signals = await stage.says(text)
            if ignored:
                assert re.search(f"I did not understand .*“{ignored}”", reply)
                assert not await services.approval_queue.open()
                reply, signals = await stage.says("1")
            approval = meta_of(signals)["approval"]
            await stage.says("yes")
            async with asyncio.timeout(60):
                while not any(
                    each.id == approval
                    for each in await services.approval_queue.in_state(ApprovalState.DONE)
                ):
                    await asyncio.sleep(0.02)

        await stage.says("enable debug mode")  # the policy allows it, but it was inferred
        assert not services.debug.enabled
        await stage.says("yes")
        assert services.debug.enabled

        Keyring(site).create("anna", KeyRole.VIEWER, by="test")
        assert "anna (viewer)" in (await stage.says("list the API keys"))[0]
        await approved("revoke the key named anna, pronto", ignored="pronto")
        assert "anna" not in [key.name for key in Keyring(site).listing()]

        request = "take a snapshot called exam and then tell me a joke"
        await approved(request, ignored="joke")
        await stage.says("remember that the fan is loud")
        assert "is loud" in (await stage.says("what do you know about the fan"))[0]
        await approved("restore the exam snapshot")
        assert not await services.memory.recall("the fan is loud", limit=1, kinds=["fact"])
        await approved("delete snapshot exam")
        assert "no snapshot exam" in (await stage.says("restore the exam snapshot"))[0]

    run_agent(site, scene)


def test_a_memory_answers_before_any_machine_exists(
    site: Settings, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def scene(stage: Stage) -> None:
        await stage.says("remember that the ladder is in the shed")
        assert "in the shed" in (await stage.says("where is the ladder"))[0]

    monkeypatch.setattr(MusterApi, "machines", AsyncMock(return_value=()))
    run_agent(site, scene)
