"""The names of Muster's Nomad jobs that serve language models. Pure."""

from collections.abc import Iterable

from standalone.base.remote_text import sanitize

PREFIX, _SPLIT = "expert-", "-shared"


def names_for(model: str) -> tuple[str, str]:
    """A model's two job names: for single machines, and for a split across several."""
    return f"{PREFIX}{model}", f"{PREFIX}{model}{_SPLIT}"


def is_split(job: str) -> bool:
    """Whether a job's name is that of a pooled model, which needs every one of its machines."""
    return job.startswith(PREFIX) and job.endswith(_SPLIT)


def model_of(job: str) -> str:
    return job.removeprefix(PREFIX).removesuffix(_SPLIT)


def pool_words(pools: Iterable[str], running: Iterable[str]) -> dict[str, str | int]:
    """The arguments of a message about these stopped pools, and what answers among `running`."""
    others = {model_of(job) for job in running if job.startswith(PREFIX) and not is_split(job)}
    return {
        "model": sanitize(", ".join(sorted(map(model_of, pools)))),
        "others": sanitize(", ".join(sorted(others))),
        "other_count": len(others),
    }
