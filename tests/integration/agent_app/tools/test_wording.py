"""No title, preview, result or report reads like a log, in English or in German."""

import re
from collections.abc import Iterator
from datetime import UTC, datetime

import pytest

from agent_app.runs.run_endings import Ending, ending_text, waiting_text
from agent_app.tools.machines.sentences import runs_sentence
from catalogue.entries import operations
from catalogue.parameters import values_in
from clients.prefect.responses import FlowRun
from standalone.base.errors import MusterError
from tests.integration.agent_app.tools.test_operation_tools import (
    approval_when,
    flow_tools,
    site,  # noqa: F401
)
from tests.support.agent import run_agent
from tests.support.agent_gate import ME, until

LEFTOVER = re.compile(
    r"https?://|[0-9a-f]{8}-[0-9a-f]{4}-"  # links and ids
    r"|^[a-z_ ]+: |\b(true|false|null|True|False)\b|\[\"|\['|\* \*|^\w+: \S+,\S+$"  # raw arguments
    r"|\{|\$[a-z]|\bflow_| \d\d:\d\dZ",  # unresolved messages, tool names, UTC timestamps
    re.MULTILINE,
)
SAMPLES = {
    "pcs": [{"machine": "lab-1", "disk": "WD-1"}],
    "machine": "lab-1,lab-2",
    "package": "htop",
    "service": "cron",
    "zone": "Europe/Berlin",
    "disk": "sdb",
    "serial": "WD-1",
    "command": ["touch", "/tmp/x"],
    "user": "mia",
    "group": "attic",
    "name": "shop",
    "room": "kitchen",
    "volume": "data",
    "count": 2,
    "steps": [
        {"tool": "install_package", "arguments": {"machine": "lab-1", "package": "htop"}},
        {"tool": "update_machine", "arguments": {"machine": "lab-2", "reboot": True}},
    ],
    "path": "/etc/hosts",
    "new_name": "hosts.old",
    "host": "lab-2",
    "enabled": True,
    "model": "auto",
    "text": "the key is under the mat",
    "question": "how do I wake a machine",
    "reading": "temperature",
    "value": 70,
    "key": "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl",
}
OWN_SAMPLES = {"remove_user_key": {"key": f"SHA256:{'a' * 43}"}}
OPTIONS = {"update_machine": {"reboot": True, "when": "every sunday at 4:00"}} | OWN_SAMPLES
OPTIONS["ansible"] = {"machine": "lab-1"}
# They run or quote what their caller gives them, or wait for a worker's check run.
NOT_CALLED = {
    "shell",
    "code_runner",
    "vision",
    "search_manual",
    "read_history",  # a log for models, which need the runs' ids
    "flow_add_model",
    "flow_place_experts",
    "flow_serve_model",
    "flow_stop_model",
    "flow_wipe_machine",
}


def arguments(tool) -> dict:
    given = {name: SAMPLES.get(name, "x") for name in tool.parameters.get("required", ())}
    if "machine" in given and "exclude" not in tool.parameters["properties"]:
        given["machine"] = "lab-1"
    return given | OPTIONS.get(tool.name, {})


async def texts_of(stage, tool, language: str) -> list[str]:
    """The answer to a call, and the title and the preview of the approval that it asks for."""
    services = stage.services
    caller = ME.model_copy(update={"language": language, "turn": tool.name + language})
    try:
        result = await services.gate.call(tool.name, arguments(tool), caller)
    except MusterError as error:
        return [str(error)]
    if "approval" not in result.data:
        return [result.text]
    approval = await approval_when(stage, result.data["approval"], lambda each: each.prepared)
    if tool.name in {"install_package", "flow_build_cluster"}:
        await services.approval_queue.approve(approval.id, by="test")
    else:
        await services.approval_queue.deny(approval.id, by="test")
    return [result.text, approval.preview]


def reports(deployment: str, language: str) -> Iterator[str]:
    parameters = {"name": "shop"} if deployment == "deploy-expert" else {"limit": "lab-1,lab-2"}
    if operation := operations().get(deployment):
        given = {
            each.tool_name: SAMPLES[each.tool_name] for each in operation.public if each.is_required
        }
        given |= {"machine": "lab-1"} | OWN_SAMPLES.get(operation.tool, {})
        parameters = values_in(operation.public, given) | {"machines": ["lab-1", "lab-2"]}
    for kind in ("COMPLETED", "FAILED", "CANCELLED"):
        state = {"type": kind, "name": kind, "timestamp": datetime.now(UTC)}
        run = FlowRun.model_validate(
            {"id": "1", "name": f"{deployment}-1f", "deployment": deployment, "state": state}
            | {"parameters": parameters}
        )
        yield ending_text(
            Ending(run=run, reason="No space left", recap="ok 3, changed 0"), language
        )
        yield from (waiting_text(run, language), runs_sentence([(run, None)], "all", language))


@pytest.mark.timeout(900)
def test_nothing_reads_like_a_log(site, prefect):  # noqa: F811
    deployments = {each["name"] for each in prefect.api("POST", "/deployments/filter", {})}
    texts: dict[str, dict[str, list[str]]] = {"en": {}, "de": {}}

    async def scene(stage):
        await flow_tools(stage)
        for language, found in texts.items():
            found |= {name: [*reports(name, language)] for name in sorted(deployments)}
            for name, tool in sorted(stage.services.gate.tools.items()):
                if name not in NOT_CALLED:
                    found[f"tool {name}"] = await texts_of(stage, tool, language)

        async def all_reported():
            return not await stage.services.approval_queue.untold() and await stage.messages(
                ME.conversation
            )

        return await until("the approvals' outcomes", all_reported)

    messages = run_agent(site, scene)
    everything = [text for found in texts.values() for each in found.values() for text in each]
    everything += [message.text for message in messages]
    names = re.compile("|".join(name for name in deployments if "-" in name))
    assert [] == [text for text in everything if LEFTOVER.search(text) or names.search(text)]
    assert any("/runs/" in message.meta.get("link", "") for message in messages)
    assert [] == [
        text for name, each in texts["de"].items() for text in each if text in texts["en"][name]
    ]
