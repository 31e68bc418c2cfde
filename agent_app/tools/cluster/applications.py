"""Tools that read an application's file, and draft a new or changed one. No secret is shown."""

import asyncio
from base64 import b64encode
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass

from agent_app.approvals.tool import APPLICATION, MACHINE, Arguments, ToolSet, takes, tool
from agent_app.errors import ToolRefused, translated
from agent_app.records import Caller, ToolResult
from agent_app.storage.secrets import AgentRedactor
from agent_app.tools.cluster import drafts
from agent_app.tools.cluster.drafts import Attachment, Deployed, Planned, Wish
from clients import app_store
from clients.cluster.connection import on_nomad
from clients.cluster.job_details import JobDetails
from clients.errors import NotFound
from clients.muster_api import MusterApi
from fleet.applications.compose.portable import label_of
from fleet.applications.compose.source import MAX_FILES
from fleet.applications.job_history import History
from fleet.applications.store import entries
from fleet.base.messages import Text, localized, translate
from fleet.cluster.jobs.variables import Variable
from fleet.home.settings import Settings
from standalone.base.errors import MusterError
from standalone.base.redaction import MASK

_SECONDS = 180.0
_TEXT = {"type": "string"}
_TEXTS = {"type": "object", "additionalProperties": _TEXT, "maxProperties": MAX_FILES}
_DRAFT = {
    "application": APPLICATION,
    "compose": _TEXT | {"description": "The whole Compose file."},
    "edits": {
        "type": "array",
        "items": takes({"old": _TEXT, "new": _TEXT}, "old", "new"),
        "description": "Better for a deployed file: replace parts of it.",
    },
    "values": _TEXTS | {"description": "Values of its ${VARIABLES}, or of any SERVICE.VARIABLE."},
    "generate": {
        "type": "array",
        "items": _TEXT,
        "description": "Variables that get a random password. Write no password yourself.",
    },
    "unset": {"type": "array", "items": _TEXT, "description": "Variables or secrets to remove."},
    "files": _TEXTS | {"description": "Text files beside it, by path."},
    "machine": MACHINE,
    "memory": {"type": "integer", "minimum": 1, "description": "In MiB."},
}


@dataclass(frozen=True)
class ApplicationTools(ToolSet):
    api: MusterApi
    settings: Settings

    @tool(takes({"application": APPLICATION}, "application"), timeout=_SECONDS)
    async def read_application(self, given: Arguments, caller: Caller) -> ToolResult:
        """Its Compose or job file and its variables, with secrets masked."""
        redact = await asyncio.to_thread(AgentRedactor, self.settings)
        base = await self._deployed(given["application"], redact)
        found = await asyncio.to_thread(drafts.definition, base)
        beside = {
            "variables": [base.secrets.hider()(_shown(each)) for each in found.variables],
            "files": found.files,
            "ports": [f"{own} → {moved}" for own, moved in found.choices.ports.items()],
        }
        lines = ["```", found.text.replace("```", "´´´").rstrip(), "```"]
        lines += [
            translate(f"definition-{key}", caller.language, items=", ".join(items))
            for key, items in beside.items()
            if items
        ]
        return ToolResult(ok=True, text="\n".join(lines), untrusted=True)

    @tool(takes(_DRAFT, "application"), timeout=_SECONDS)
    async def draft_application(self, given: Arguments, caller: Caller) -> ToolResult:
        """Set up a new self-hosted application from a Docker Compose file that you write, or edit
        the configuration of one; its secrets and data stay. Returns a checked draft to deploy.
        """
        redact = await asyncio.to_thread(AgentRedactor, self.settings)
        known, name = await self.api.machines(), given["application"]
        try:
            base = await self._deployed(label_of(name) if "compose" in given else name, redact)
        except NotFound:
            if "compose" not in given:
                raise
            base = None
        wish = await asyncio.to_thread(_wish, given, base, caller.language)
        # An edit can move a secret to where a plan or an error shows it, such as an image's tag.
        hide, generate = base.secrets.hider() if base else str, given.get("generate", ())
        try:
            plan = await asyncio.to_thread(
                drafts.plan, self.settings, known, wish, base, redact, generate=generate
            )
        except MusterError as failure:
            error = translated(failure, caller.language)
            raise ToolRefused(hide(error.detail), remedy=hide(error.remedy)) from None
        text = hide(_described(plan, caller.language))
        # As untrusted text, it also keeps allow rules from deploying what a model wrote.
        result = ToolResult(ok=not plan.obstacles, text=text, untrusted=True)
        deploy = "flow_deploy_expert", {"name": plan.job, "draft": plan.draft}
        return result.suggesting([deploy] if result.ok else [])

    @tool(takes({"name": APPLICATION}), timeout=_SECONDS)
    async def application_form(self, given: Arguments, caller: Caller) -> ToolResult:
        """Run a new self-hosted application, such as Jellyfin: its plan from the owner's store, or
        else a link to the form for its Docker Compose file.
        """
        name, form = given.get("name", ""), f"{self.settings.agent_page_url}/#/deploy"
        if name and self.settings.app_store:
            with suppress(MusterError):  # the form says why the store cannot be read
                listing = await asyncio.to_thread(app_store.current, self.settings)
                if entry := entries.named(listing.entries, name):
                    result = await self._from_store(entry.name, caller.language)
                    return result.model_copy(update={"link": f"{form}?store={entry.name}"})
        lines = [Text("compose-form", name=name or Text("compose-an-application"))]
        if not self.settings.app_store:
            lines.append(Text("store-form-off"))
        text = " ".join(each.to(caller.language) for each in lines)
        return ToolResult(ok=True, text=text, link=f"{form}?name={label_of(name)}")

    async def _from_store(self, name: str, language: str) -> ToolResult:
        """The plan has none of the store's prose, which a model could take for instructions."""
        redact = await asyncio.to_thread(AgentRedactor, self.settings)
        known, wish = await self.api.machines(), Wish(store=name, language=language)
        try:
            plan = await asyncio.to_thread(drafts.plan, self.settings, known, wish, None, redact)
        except MusterError as failure:
            error = translated(failure, language)
            return ToolResult(ok=False, text=f"{error.detail} {error.remedy}", untrusted=True)
        text = f"{_described(plan, language)}\n{translate('store-form', language, name=name)}"
        result = ToolResult(ok=not plan.obstacles, text=text, untrusted=True)
        deploy = {"name": plan.job, "draft": plan.draft, **plan.set_up.arguments}
        return result.suggesting([("flow_deploy_expert", deploy)] if result.ok else [])

    async def _deployed(self, name: str, redact: AgentRedactor) -> Deployed:
        home = self.settings.home
        source = await on_nomad(
            self.settings,
            await self.api.machines(),
            lambda nomad: JobDetails(nomad, History(home, redact)).source(name),
        )
        return await asyncio.to_thread(drafts.deployed, home, source, redact)


def edited(text: str, edits: Sequence[Mapping[str, str]]) -> str:
    """Replace each `old`, which must occur exactly once. Raises ToolRefused. Pure."""
    for number, edit in enumerate(edits, 1):
        if (count := text.count(edit["old"])) != 1:
            raise localized(ToolRefused, "draft-edit-unclear", number=number, count=count)
        text = text.replace(edit["old"], edit["new"])
    return text


def _wish(given: Arguments, base: Deployed | None, language: str) -> Wish:
    """What the page's form would send: all that the call does not change stays as deployed."""
    present = drafts.unchanged(base) if base else Wish()
    files = {each.path: each for each in present.files} | {
        path: Attachment(path=path, data=b64encode(text.encode()))
        for path, text in given.get("files", {}).items()
    }
    chosen = {key: given[key] for key in ("machine", "memory") if key in given}
    unset = tuple(given.get("unset", ()))
    wish = Wish(
        text=edited(given.get("compose", present.text), given.get("edits", ())),
        files=[*files.values()],
        choices=present.choices.model_copy(
            update={"name": label_of(given["application"]), "unset": unset, **chosen}
        ),
        language=language,
    )
    staying = (each for each in drafts.variables(wish, base) if each.name not in unset)
    kept = {each.name: each.value for each in staying if each.value is not None}
    return wish.model_copy(update={"values": kept | given.get("values", {})})


def _shown(variable: Variable) -> str:
    value = variable.default if variable.value is None else variable.value
    return f"{variable.name}={MASK if variable.is_secret else value}"


def _described(plan: Planned, language: str) -> str:
    head = translate("draft-unfit" if plan.obstacles else "draft-ready", language, name=plan.job)
    summary = (f"{label}: {'; '.join(items)}" for label, items in plan.summary.items())
    return "\n".join([head, *plan.obstacles, *plan.warnings, *summary, *plan.diff])
