"""Tools that show and change the language model served by this host."""

from collections.abc import Sequence
from functools import partial

from agent_app.approvals.tool import Arguments, Tool, takes, tool
from agent_app.errors import ToolFailed
from agent_app.records import Caller, ToolResult
from agent_app.tools.own_host import examine, submit
from catalogue.home import own_host
from catalogue.requests import title
from fleet.base.messages import localized, translate
from fleet.home.settings import Settings
from fleet.models.local_expert import LocalExpertStatus, ModelOffer, read_status

_MODEL = {
    "type": "string",
    "minLength": 1,
    "maxLength": 63,
    "description": "Its name in the list of language_models; auto lets Muster choose.",
}
_MEGABYTE = 1e6


def make_tools(settings: Settings) -> list[Tool]:
    """Build the local model tools. If this host serves no model, the tools report that."""
    entry = own_host.use_language_model

    @tool()
    async def language_models(_: Arguments, caller: Caller) -> ToolResult:
        """Say which language model answers here and why, and which there are."""
        status = _status(settings)
        text = translate(
            "local-model-serving", caller.language, model=status.model, why=status.why
        ).strip()
        if better := status.advised:
            text += f" {translate('local-model-advice', caller.language, **better.model_dump())}"
        return ToolResult(ok=True, text=text, details="\n".join(map(_line, status.offers)))

    async def settle(given: Arguments) -> Arguments:
        status = read_status(settings.home)
        return (await examine(settings, entry, **given, offers=status and status.offers)).exact

    @tool(
        takes({"model": _MODEL}, "model"), entry.risk, titled=partial(title, entry), settle=settle
    )
    async def use_language_model(arguments: Arguments, caller: Caller) -> ToolResult:
        """Have this computer answer with another language model."""
        chosen = await submit(settings, entry, **arguments, offers=_status(settings).offers)
        return ToolResult(ok=True, text=chosen_text(chosen, caller.language))

    return [language_models, use_language_model]


def chosen_text(chosen: ModelOffer | None, language: str) -> str:
    """Describe the effect of selecting a model; None means `auto`. Pure."""
    if chosen is None:
        return translate("local-model-auto", language)
    if chosen.role == "vision":
        return translate("local-model-vision", language, model=chosen.title)
    size = round((chosen.download_bytes or chosen.bytes) / _MEGABYTE)
    key = "local-model-cached" if chosen.fetched else "local-model-fetching"
    return translate(key, language, model=chosen.title, size=size)


def _status(settings: Settings) -> LocalExpertStatus:
    if settings.experts:
        raise localized(ToolFailed, "local-model-replaced")
    status = read_status(settings.home)
    if status is None:
        raise localized(ToolFailed, "local-model-none")
    return status


def _line(offer: ModelOffer) -> str:
    marks: Sequence[str] = (
        f"{offer.bytes / _MEGABYTE:.0f} MB",
        "calls tools" if offer.tools else "cannot call tools",
        *(["describes pictures"] if offer.vision else []),
        *([f"about {offer.seconds} s an answer"] if offer.seconds else []),
        *([] if offer.fits else ["too large for this computer"]),
        offer.licence,
        *(["here"] if offer.fetched else []),
    )
    return f"{offer.name}: {', '.join(marks)}"
