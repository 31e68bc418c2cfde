"""Find a GGUF file and its projector by a name such as `OWNER/REPO:Q4_K_M`."""

import re
from collections import Counter
from collections.abc import Mapping, Sequence
from pathlib import PurePosixPath

from clients import model_hub
from fleet.home.settings import Settings
from fleet.models.description import HubFile
from standalone.base.errors import InvalidRequest

HUB_NAME = r"(?:(?:https://)?(?:hf|huggingface)\.co/)?(\w[\w.-]*/\w[\w.-]*)/?(?::([\w.-]+))?"
"""A model on the hub: `OWNER/REPO[:QUANT]`, also as Ollama writes it or as its page's address."""
QUANT = re.compile(r"(?:^|[-_.])((?:[IT]?Q\d|MXFP4)\w*|BF16|FP?16|F32)(?=[-_.]|$)", re.IGNORECASE)
_PREFERRED = ("Q4_K_M", "Q4_0", "Q8_0", "F16")
_PART = re.compile(r"-\d{5}-of-\d{5}\.gguf$")
# Draft heads for speculative decoding. "MTP" later in a name marks a whole model that has one.
_DRAFT = re.compile(r"(?:^|/)(?:mtp|dflash)-[^/]*$", re.IGNORECASE)
# A file with a smaller share of the largest one's parameters is an accessory, whatever its name.
_LEAST_SHARE = 0.2


def parse(name: str) -> tuple[str, str]:
    """The repository and the quantisation, which may be empty. Pure. Raises InvalidRequest."""
    if (found := re.fullmatch(HUB_NAME, name)) is None:
        raise InvalidRequest(
            "This is not a model's name on the Hugging Face Hub.",
            remedy="Write it as OWNER/REPO or OWNER/REPO:QUANT. `muster model add` also takes the "
            "address of a GGUF file, or the path of an existing one.",
        )
    return found[1], found[2] or ""


def resolve(settings: Settings, name: str) -> list[HubFile]:
    """The model's file, then its projector if it has one. Raises like `pick` and `model_hub`."""
    repo, quant = parse(name)
    sizes = model_hub.list_files(settings, repo)
    files = pick(repo, [*sizes], quant, sizes)
    return [HubFile(repo=repo, file=file) for file in files]


def pick(
    repo: str, files: Sequence[str], quant: str = "", sizes: Mapping[str, int] = {}
) -> list[str]:
    """Choose a model and a projector among a repository's files. Pure. Raises InvalidRequest."""
    ggufs = sorted((file for file in files if file.endswith(".gguf")), key=_preference)
    projectors = [file for file in ggufs if "mmproj" in file.lower()]
    models = [file for file in ggufs if file not in projectors and not _DRAFT.search(file)]
    if not quant or QUANT.search(quant):  # any other tag may name the smaller of two models
        models = _full_sized(models, sizes)
    if not models:
        raise InvalidRequest(
            f"{repo} has no model in a GGUF file.",
            remedy="Look for a repository whose name ends in -GGUF, or choose a listed model.",
        )
    ending = re.compile(rf"(?:^|[-_./]){re.escape(quant)}[-.]", re.IGNORECASE)
    matching = [file for file in models if not quant or ending.search(file)]
    if not matching:
        known = ", ".join(sorted({quant_of(file) for file in models}))
        raise InvalidRequest(f"{repo} has no {quant}.", remedy=f"Choose one of {known}.")
    if _PART.search(matching[0]):
        raise InvalidRequest(
            f"{repo} has {quant_of(matching[0])} only in several parts.",
            remedy="Join them with `llama-gguf-split --merge`, and add the result by its path.",
        )
    return [matching[0], *projectors[:1]]


def quant_of(file: str) -> str:
    """The quantisation that a file's name states."""
    found = QUANT.search(PurePosixPath(file).name)
    return found[1].upper() if found else "unknown"


def _full_sized(files: Sequence[str], sizes: Mapping[str, int]) -> list[str]:
    """Drop the files with far fewer parameters than the largest; keep those of unknown size."""
    parameters: Counter[str] = Counter()
    for file in files:
        stated = re.search(r"\d+", quant_of(file))
        # Below four bits, many tensors keep more than the name states.
        bits = max(4, int(stated[0])) if stated else 8
        parameters[_PART.sub("", file)] += sizes.get(file, 0) * 8 // bits
    least = _LEAST_SHARE * max(parameters.values(), default=0)
    return [file for file in files if not 0 < parameters[_PART.sub("", file)] < least]


def _preference(file: str) -> tuple[bool, int, bool, int, str]:
    quant = quant_of(file)
    rank = (*_PREFERRED, quant).index(quant)
    return bool(_PART.search(file)), rank, quant == "unknown", len(file), file
