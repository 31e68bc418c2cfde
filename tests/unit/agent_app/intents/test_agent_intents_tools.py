"""What an intent calls is a tool that there is, with arguments that fit it."""

import pytest

from agent_app.approvals.tool import Tool
from agent_app.approvals.validation import validate_arguments
from agent_app.intents.results import Match
from catalogue.operation import Risk
from fleet.home.settings import Settings
from tests.support.agent_matcher import ACTION_TABLE, MATCHER
from tests.support.interfaces import unconnected_tools

MACHINES = ("lab-1", "node-2", "node-3")
WRITTEN = ACTION_TABLE
READING = {
    "time",
    "limits",
    "schedules",
    "cluster_jobs_on",
    "cluster_logs",
    "cluster_capacity",
    "run_application",
    "machines",
    "machine",
    "timeline",
    "jobs",
    "todo",
    "experts",
    "check_playbook",
    "check_playbook_everywhere",
    "list_runs",
    "live_runs",
    "running_on",
    "failed_runs",
    "explain_run",
    "explain_failure",
    "uptime",
    "disk",
    "memory_use",
    "remember",
    "forget",
    "recall",
    "waiting_pcs",
    "inspection",
    "doctor",
    "screen",
    "picture",
    "picture_text",
    "awake",
    "named",
    "where",
    "shell",
    "system",
    "processor",
    "add_new",
    "language_model",
    "cluster",
    "cluster_jobs",
    "cluster_job",
}
WRITING = {
    "set_limit",
    "set_heat_limit",
    "remove_limit",
    "dismiss",
    "dismiss_all",
    "mute",
    "unmute",
    "cancel_schedule",
    "place_experts",
    "serve_model",
    "stop_model",
    "set_up_backup",
    "keep_standby",
    "remove_standby",
    "back_up_muster",
    "check_backup",
    "deploy_job",
    "build_cluster",
    "provision",
    "run_playbook",
    "run_playbook_everywhere",
    "retry_run",
    "retry_failed",
    "cancel_run",
    "inspect",
    "inspect_new",
    "add_machine",
    "use_language_model",
}
DESTROYING = {"install", "install_new", "remove", "recover_cluster"}
ASKING = WRITING | DESTROYING
EXPECTED = {Risk.READ: READING, Risk.WRITE: WRITING, Risk.DESTRUCTIVE: DESTROYING}
# Tools that the agent makes of the deployments.
FLOWS = dict.fromkeys(
    (
        "flow_build_cluster",
        "flow_place_experts",
        "flow_serve_model",
        "flow_stop_model",
        "flow_setup_backup",
        "flow_backup_home",
        "flow_check_backup",
        "flow_deploy_expert",
    ),
    Risk.WRITE,
)
OWN = {
    "approvals",
    "approve",
    "deny",
    "yes",
    "no",
    "help",
    "more",
    "hello",
    "thanks",
    "goodbye",
    "who",
    "mood",
    "details",
    "meant",
    "instead",
    "later",
    "other",
}


@pytest.fixture(scope="module")
def tools(tmp_path_factory: pytest.TempPathFactory) -> dict[str, Tool]:
    """The agent's own tools; what they would call is not there, and nothing here runs them."""
    settings = Settings(home=tmp_path_factory.mktemp("home"))
    return {tool.name: tool for tool in unconnected_tools(settings)}


@pytest.mark.parametrize("language", MATCHER.languages)
def test_the_arguments_fit_the_tool(language: str, tools: dict[str, Tool]) -> None:
    """Each example's call passes the tool's own schema, and is as risky as the help text says."""
    for intent, wording in MATCHER.language(language).wordings.items():
        for example in wording.examples if intent in WRITTEN else ():
            found = MATCHER.match(example, machines=MACHINES)

            assert isinstance(found, Match), example
            if found.tool is None:
                assert intent in OWN
                continue
            if found.tool in FLOWS and not WRITTEN[intent].risk:
                assert EXPECTED[FLOWS[found.tool]] >= {intent}, example
                continue
            tool = tools[found.tool]
            risk = tool.risk(validate_arguments(tool, found.arguments))
            if declared := WRITTEN[intent].risk:
                assert intent == found.intent, example
                assert (declared is Risk.READ) == (risk is Risk.READ), example
            else:
                assert intent in EXPECTED[risk], example


def test_every_intent_is_known_here() -> None:
    """An intent reads, asks, or is the agent's own; the catalogue or this file says which."""
    assert READING | ASKING | OWN >= {name for name, action in WRITTEN.items() if not action.risk}


def test_what_asks_says_so() -> None:
    """The help text marks what needs an approval, and nothing else."""
    for intent, action in WRITTEN.items():
        asks = action.risk is not Risk.READ if action.risk else intent in ASKING
        assert asks == ("asks first" in MATCHER.language("en").wordings[intent].help), intent
