"""What a pool gives and costs, as figures and as a plan's sentences. Pure."""

import math

from fleet.models.offer import Holder, Offer
from fleet.models.pooling import Pool, Site
from fleet.models.speed import start_seconds

_MINUTE = 60


def offer_of(site: Site, pool: Pool, *, download_bytes: int, compile_seconds: float) -> Offer:
    model, speed = pool.team.model, site.speed(pool.team)
    return Offer(
        model=model.name,
        title=model.title,
        parts=tuple(Holder.model_validate(part) for part in pool.team.parts),
        quick=pool.quick.model.title if pool.quick and pool.quick.model else "",
        talk_seconds=speed.talk_seconds,
        action_seconds=speed.call_seconds(model),
        is_measured=speed.is_measured,
        download_bytes=download_bytes,
        compile_seconds=compile_seconds,
        start_seconds=start_seconds(model, site.parts(pool.team)),
    )


def sentences(offer: Offer) -> list[str]:
    """The waits, the time until it starts, and the machines that it depends on."""
    names = [part.machine for part in offer.parts]
    said = [
        f"{offer.title} is for better answers, not quicker ones: about "
        f"{max(1, offer.talk_seconds):.0f} s for a short answer, and "
        f"{max(1, offer.action_seconds):.0f} s for an action "
        f"({'from its measured speed' if offer.is_measured else 'estimates'})."
    ]
    start = f"Copying and loading it takes about {minutes(offer.start_seconds)} min"
    if offer.compile_seconds:
        start += f", after about {minutes(offer.compile_seconds)} min to compile llama.cpp once"
    said.append(f"{start} (estimated).")
    if len(names) > 1:
        said.append(f"{', '.join(names[:-1])} and {names[-1]} must stay on: it needs each of them.")
    else:
        said.append(f"{names[0]} must stay on, and has little memory left for applications.")
    return said


def minutes(seconds: float) -> int:
    return math.ceil(seconds / _MINUTE)
