"""Previews a playbook by running it in check mode and waiting for the diff."""

import asyncio
import re
import uuid
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from pydantic import ValidationError

from agent_app.errors import ToolRefused
from agent_app.records import Preview
from agent_app.tools.machines.reachability import Silent, unreachable_error
from clients.prefect.client import AsyncPrefect
from clients.prefect.failures import PREVIEW, reason_of
from clients.prefect.responses import Artifact, FlowRun
from fleet.base.messages import Text, translate
from fleet.cluster.jobs.plan_digest import DIGEST_ARTIFACT
from fleet.home.settings import Settings
from fleet.machines.ansible.run_effects import EFFECTS, Effects, in_words
from fleet.machines.records import Machine
from standalone.base.errors import MusterError

LONGEST_LIMIT = 32_768
"""The flow's maximum length for a comma-separated list of machines, in characters."""
RUN_PLAYBOOK = "run-playbook/run-playbook"
PROVISION = "provision-machine/provision-machine"
CHECK_SECONDS = 360.0
_CHANGES, _RECAP, _PLAN = "changes", "recap", "plan"
_LONG_PREVIEW = 4_000


@dataclass(frozen=True)
class Playbooks:
    """Starts playbook deployments and previews their changes.

    `silent` returns the unreachable machines; if omitted, reachability is not checked.
    """

    prefect: AsyncPrefect
    settings: Settings
    silent: Silent | None = None
    check_seconds: float = CHECK_SECONDS

    async def unreachable(self, names: str) -> tuple[str, ...]:
        """Return the unreachable machines. Raises MachineSilent if all are unreachable."""
        return () if self.silent is None else await self.silent(names)

    async def start(
        self, deployment: str, parameters: Mapping[str, Any], *, name: str, key: str | None
    ) -> FlowRun:
        """Start a flow run. `key` is an idempotency key; None always starts a new run."""
        return await self.prefect.create_run(
            deployment,
            parameters,
            idempotency_key=key or uuid.uuid4().hex,
            name=name,
            tags=(PREVIEW,) if parameters.get("check") else (),
        )

    async def changes(self, parameters: Mapping[str, Any]) -> Preview:
        """Run `run-playbook` in check mode with these parameters and return the diff.

        If the check fails or does not finish, returns its error and link. Raises MusterError only
        if the check cannot start. On cancellation or timeout, cancels the run to release the
        machines' locks.
        """
        limit = str(parameters.get("limit", ""))
        silent = await self.unreachable(limit)
        names = ",".join(name for name in limit.split(",") if name not in silent)
        check = {**parameters, "limit": names, "check": True}
        starting = asyncio.ensure_future(
            self.start(RUN_PLAYBOOK, check, name=f"{names[:200]} (check)", key=None)
        )
        try:
            found = await self._found(await asyncio.shield(starting))
        except asyncio.CancelledError:
            with suppress(MusterError):  # no run was made, or it has ended
                await self.prefect.cancel((await starting).id)
            raise
        if not silent:
            return found
        texts = unreachable_error(silent).translations
        return found.below({code: " ".join(parts) for code, parts in texts.items()})

    async def plan(self, deployment: str, given: Mapping[str, Any]) -> Preview:
        """Preview an entry that `has_plan_run`."""
        run = await self.start(deployment, {**given, "check": True}, name="plan", key=None)
        run = await self.prefect.ended(run.id, seconds=self.check_seconds)
        shown = {each.key: each.data for each in await self.prefect.artifacts(run.id)}
        if not {_PLAN, DIGEST_ARTIFACT} <= shown.keys():
            raise ToolRefused(reason_of(run.state.message if run.state else None, "It failed."))
        text = f"{shown[_PLAN]}\n\nSHA-256: {shown[DIGEST_ARTIFACT]}"
        return Preview.of(lambda _: text, format="markdown")

    async def _found(self, run: FlowRun) -> Preview:
        link = self.settings.flow_run_url(run.id)
        try:
            run = await self.prefect.ended(run.id, seconds=self.check_seconds)
            shown = await self.prefect.artifacts(run.id)
        except MusterError as error:
            with suppress(MusterError):
                await self.prefect.cancel(run.id)
            return Preview.of(Text("check-unfinished", reason=error).to)
        effects = effects_among(shown) if run.state_type == "COMPLETED" else {}
        return Preview.of(
            lambda language: preview_text(run, shown, link, language),
            format="markdown",
            effects=effects,
        )


def digest_in(preview: str) -> str | None:
    """Extract the plan digest from the end of a `Playbooks.plan` preview. Pure."""
    found = re.search(r"SHA-256: ([0-9a-f]{64})$", preview)
    return found[1] if found else None


def still_reached(names: str, known: Sequence[Machine]) -> str:
    """Drop the machines that were removed since the approval. Pure.

    A list that has one machine or would become empty is kept, so the flow reports the error.
    """
    here = {machine.name for machine in known if machine.can_be_managed}
    left = [name for name in names.split(",") if name in here]
    return ",".join(left) if left and "," in names else names


def effects_among(shown: Sequence[Artifact]) -> dict[str, str]:
    """Return a check-mode run's short change summary by language; empty if it has none."""
    found = [each.data for each in shown if each.key == EFFECTS]
    try:
        return in_words(Effects.model_validate_json(found[-1])) if found else {}
    except ValidationError:
        return {}


def preview_text(run: FlowRun, shown: Sequence[Artifact], link: str, language: str = "en") -> str:
    """The preview text for a finished check-mode run. Pure."""
    found = {
        artifact.key: artifact for artifact in shown if isinstance(artifact.data, str)
    }  # the newest of each key
    told = found.get(_CHANGES) or found.get(_RECAP)
    parts = []
    if run.state_type != "COMPLETED":
        message = run.state.message if run.state else None
        reason = reason_of(message, run.state_type.lower())
        parts.append(translate("check-failed", language, reason=reason))
    elif language != "en" and (effects := effects_among(shown).get(language)):
        # The artifact's own description is in English.
        parts.append(f"{effects[:1].upper()}{effects[1:]}.")
    elif told is not None and told.description:
        parts.append(f"{told.description}.")
    if told is not None:
        parts.append(str(told.data).strip())
    if not parts or sum(map(len, parts)) > _LONG_PREVIEW:  # the approval may show only a part
        parts.append(translate("check-link", language, link=link))
    return "\n\n".join(parts)
