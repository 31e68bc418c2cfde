"""Every command, tool and route that changes something is an entry, or is explained here.

A new one fails these tests until it is an entry, or is listed as changing nothing.
"""

from fnmatch import fnmatchcase
from unittest.mock import MagicMock

import typer
from fastapi import APIRouter

from agent_app.approvals.tool import tool
from agent_app.web.app import create_app
from catalogue.entries import all_operations, facts
from catalogue.operation import Risk
from cli.main import app as command_line
from standalone.base.product import PRODUCT
from tests.support import interfaces
from tests.unit.netboot.test_api_docs import app  # noqa: F401

ENTRIES = all_operations().values()

# By reason. `muster machine add USER@HOST` needs the owner's login, and is only audited.
EXCEPTIONS = {
    "They create, start or replace the registry, which entries need.": """
        muster init, muster up, muster control-node install""",
    "Ansible by hand is the owner's way around Muster. Audited.": "muster ansible",
    "They stream the caller's terminal or files, which no flow can. Audited.": """
        muster job exec, muster job cp, muster machine ssh, PUT /api/application-file""",
    "For development, on machines of its own.": "muster lab *, muster test, muster bench",
    "They only write a cache, or the file or stick that the caller names.": """
        muster job search,
        muster model fetch, muster memory embeddings, muster assets export, muster stick""",
    "The agent's own data, which no other process has. Audited.": """
        save_snapshot, load_snapshot, delete_snapshot, set_debug, remember, amend_memory, forget,
        remove_letter, * /api/drawer*, muster drawer add, muster drawer remove,
        * /api/state/*, * /api/memory*, PUT /api/debug,
        POST /api/model-servers, PATCH /api/model-servers/{}, DELETE /api/model-servers/{}""",
    "A household's notes in the agent's database, which change no machine and no setting.": """
        * /api/lists/*, * /api/reminders*, POST /api/undo""",
    "They take an address or a token that is secret, which no entry's parameters may. Audited.": """
        muster calendar *, * /api/calendars*, muster house *, * /api/house""",
    "It hands out a secret after an audited approval.": """
        download_recovery_kit, POST /api/recovery-kit/{}, POST /api/v1/backups/recovery-kit""",
    "They copy the kit to the caller's disk, or note that the owner has it.": """
        muster backup kit, POST */backups/kit-kept""",
    "They only hold or drop a kit, which the entry `backup restore` uses.": "* /api/restore",
    "It shows an operator a log with its passwords. Audited.": "POST /api/cluster/logs/reveal",
    "They show an operator an application's passwords.": "muster job notes, POST /api/store/notes",
    "Signing in with a key that exists.": """
        muster sign-in, * /session, POST /api/sign-in-links, POST /api/ticket,
        POST /api/keys/{}/invitation, POST /api/console/*""",
    "Machines and the agent report what has happened.": """
        POST /api/v1/call-home, POST /api/v1/installs/*, POST /boot/waiting,
        POST /api/v1/audit, * /api/v1/notifications/approvals/{},
        PUT /api/v1/notifications/messages/{}""",
}
LEAD_TO_ENTRIES = """
    muster settings unset, muster settings add, muster settings remove, muster chat, muster talk,
    run_plan, ansible, provision, POST /api/v1/changes/{}, POST /api/tools/{}, POST /mcp*,
    POST /api/approvals/{}/approve, POST /api/approvals/{}/deny, POST /api/enrolment-lines/{},
    POST /api/chat, POST /v1/*chat/completions*, WS /ws, WS /ws/voice, POST /api/time-zone"""
CHANGE_NOTHING = """
    muster * list, muster * show, muster machine install-log,
    muster * logs, muster look *, muster status,
    muster audit, muster doctor, muster env, muster completion,
    muster assets check, muster job status, muster job open, muster cluster status,
    muster machine disks, muster machine preseed, muster volume files,
    muster volume find,
    muster alert test, test_notifications, POST */notifications/test,
    muster job validate, muster self status, POST /api/update/check, POST /api/model-servers/test,
    GET *, HEAD *, POST /v1/{},
    POST */preview, POST */settings/proposals, POST /api/backups/refresh,
    POST /api/job-files/text, POST /api/job-files/variables, POST /api/job-files/plan,
    POST /api/upload, POST /api/conversations/{}/interrupt, POST /v1/audio/*, POST /v1/embeddings"""
PATTERNS = [
    each.strip()
    for text in (*EXCEPTIONS.values(), LEAD_TO_ENTRIES, CHANGE_NOTHING)
    for each in text.split(",")
]


def commands_outside(command, path=""):
    inner = getattr(command, "commands", {})
    if not inner and path not in {each.command for each in ENTRIES}:
        yield f"muster {path}"
    for name, each in inner.items():
        yield from commands_outside(each, f"{path} {name}".strip())


def only_reads(found):
    try:
        is_memory = found.name in {"remember", "amend_memory", "forget"}
        return found.risk(None) is Risk.READ and not is_memory
    except TypeError, AttributeError:  # it depends on the arguments
        return False


def submits(function):
    function = getattr(function, "func", function)
    return "submit" in getattr(getattr(function, "__code__", None), "co_names", ())


def tools_outside(tools):
    submitting = {each.name for each in tools if submits(each.run)}
    known = {each.tool for each in ENTRIES if not each.is_local or each.tool in submitting}
    known |= {each.tool for each in facts().values()}
    return [each.name for each in tools if each.name not in known and not only_reads(each)]


def routes_outside(routes):
    for route in routes:
        if included := getattr(route, "original_router", None):
            yield from routes_outside(included.routes)
        elif not submits(route.endpoint):
            yield from interfaces.routes([route])


def unexplained(names):
    return sorted({name for name in names if not any(fnmatchcase(name, p) for p in PATTERNS)})


def test_every_change_is_an_entry_or_explained(app, settings):  # noqa: F811
    found = [
        *commands_outside(typer.main.get_command(command_line)),
        *tools_outside(interfaces.unconnected_tools(settings)),
        *tools_outside(interfaces.flow_tools(PRODUCT / "prefect.yaml", settings)),
        *routes_outside([*app.routes, *create_app(MagicMock(settings=settings)).routes]),
    ]
    stale = [p for p in PATTERNS if not any(fnmatchcase(name, p) for name in found)]
    assert not (new := unexplained(found)), f"Make entries of these, or list them: {new}"
    assert [] == stale


def test_a_new_command_tool_or_route_is_noticed():
    def shred():
        """Not an entry."""

    (commands := typer.Typer(add_completion=False)).command()(shred)
    (router := APIRouter()).post("/api/v1/shred")(shred)
    found = [
        *commands_outside(typer.main.get_group(commands)),
        *tools_outside([tool(risk=Risk.WRITE)(shred)]),
        *routes_outside(router.routes),
    ]
    assert ["POST /api/v1/shred", "muster shred", "shred"] == unexplained(found)
