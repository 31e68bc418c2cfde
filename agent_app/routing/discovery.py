"""Discover experts with a blocking query to Consul.

While Consul is unreachable, the last known experts are kept.
"""

import asyncio
import logging
import re
from collections.abc import Callable, Mapping, Sequence

from agent_app.llm.experts import GENERAL, Expert, is_domain, is_name, tidy_url
from clients.cluster.consul import Consul, Service
from clients.errors import Refused, ServiceUnreachable
from fleet.base.host.listening import http_url
from fleet.home.settings import Settings
from standalone.base.errors import SetupFailed

SOURCE = "consul"
_SHORTEST_RETRY, _LONGEST_RETRY = 0.25, 4.0
# At most so many answers a second, however restless the catalog is.
_REST = 0.2
_HOST = re.compile(r"[A-Za-z0-9][A-Za-z0-9.-]*")

log = logging.getLogger(__name__)

Found = Callable[[tuple[Expert, ...]], None]


def check(settings: Settings) -> None:
    """Raise SetupFailed if `consul_url` or `expert_tags` is invalid."""
    _pattern(settings.expert_tags)
    if settings.consul_url:
        Consul(settings)


async def follow(settings: Settings, found: Found) -> None:
    """Call `found` with the experts whenever they may have changed, until cancelled.

    The settings must have passed `check`.
    """
    tags, consul = _pattern(settings.expert_tags), Consul(settings)
    index: str | None = None
    delay = _SHORTEST_RETRY
    while True:
        try:
            services, index = await consul.passing(settings.expert_service, since=index)
            found(experts_from(services, tags))
            delay = _SHORTEST_RETRY
            await asyncio.sleep(_REST)
        except (ServiceUnreachable, Refused) as error:
            log.warning("%s Its experts stay as they are.", error)
            index = None
            await asyncio.sleep(delay)
            delay = min(2 * delay, _LONGEST_RETRY)


def experts_from(services: Sequence[Service], tags: re.Pattern[str]) -> tuple[Expert, ...]:
    """The experts among the services that carry a tag matching the pattern. Pure.

    Services with an invalid address or metadata are skipped; two with the same name become `name`
    and `name-2`, in the order of their ids.
    """
    found: dict[str, Expert] = {}
    for service in sorted(services, key=lambda service: service.id):
        if not any(tags.search(tag) for tag in service.tags or ("",)):
            continue
        expert = _expert(service)
        if expert is not None:
            name = _free(expert.name, found)
            found[name] = expert.model_copy(update={"name": name})
    return tuple(found.values())


def _expert(service: Service) -> Expert | None:
    meta = {key.lower(): value for key, value in service.meta.items()}
    domains = [tag.lower() for tag in service.tags if is_domain(tag)]
    try:
        return Expert.model_validate(
            {
                "name": _name(meta.get("name"), service.id),
                "base_url": _base_url(service.address or service.node_address, service.port),
                "model": meta.get("model") or None,
                "domains": tuple(dict.fromkeys(domains)) or (GENERAL,),
                "context": meta.get("context") or None,
                "tokens_per_second": meta.get("tokens_per_second") or None,
                "vision": _yes(meta.get("vision", "no")),
                "tools": _yes(meta.get("tools", "yes")),
                "source": SOURCE,
                "job": meta.get("name"),
                "machine": service.node or None,
            }
            | ({"outside": meta["outside"]} if "outside" in meta else {})
        )
    except ValueError as error:  # pydantic's are such, too
        log.warning("%s in Consul is left out: %s", service.id, error)
        return None


def _name(given: str | None, service_id: str) -> str:
    for name in (given, service_id):
        tidy = re.sub(r"[^a-z0-9._-]+", "-", (name or "").lower()).strip("-._")[:60]
        if is_name(tidy):
            return tidy
    raise ValueError("it has neither a name nor an id")


def _base_url(host: str, port: int) -> str:
    if ":" not in host and not _HOST.fullmatch(host):
        raise ValueError(f"{host!r} is not a valid address")
    return tidy_url(http_url(host, port))


def _free(name: str, taken: Mapping[str, Expert]) -> str:
    names = (name if number == 1 else f"{name}-{number}" for number in range(1, len(taken) + 2))
    return next(candidate for candidate in names if candidate not in taken)


def _yes(text: str) -> bool:
    return text.strip().lower() in {"1", "true", "yes", "on"}


def _pattern(text: str) -> re.Pattern[str]:
    try:
        return re.compile(text)
    except re.error as error:
        raise SetupFailed(
            f"MUSTER_EXPERT_TAGS {text!r} is not a valid regular expression: {error}.",
            remedy="Use .* to match every model server.",
        ) from error
