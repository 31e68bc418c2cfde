"""Language models on the cluster. A check run of the flow makes their plan."""

from typing import Annotated

from catalogue.flow_entries import Check, Digest, MachineName, flow_entry
from catalogue.operation import Change, Cluster
from catalogue.parameters import Arg
from fleet.base.messages import Text

_EXTRA = Arg("Serve this model too. If it fits on no machine, several serve it together.")
_OVER = Arg("How many machines serve `model` together.", least=1, most=64)
_POOL = Arg("Whether machines may pool their memory. The answer is remembered.")
_SOURCE = Arg("Its name on the hub: OWNER/REPO[:QUANT].", pattern=r"\S{3,250}", clean=str.strip)
_MODEL = Arg("The model's name; `auto` leaves the choice to Muster again.", pattern=r"\S{1,63}")


@flow_entry("model place", "check", "model", "over", "digest", "pool", asks=True)
def place_experts(
    cluster: Cluster,
    check: Check = False,
    model: Annotated[str, _EXTRA] = "",
    over: Annotated[int | None, _OVER] = None,
    digest: Digest = "",
    pool: Annotated[bool | None, _POOL] = None,
) -> Change:
    """Give each machine of the cluster the language model that fits it."""
    del check, model, over, digest, pool
    cluster.require_members()
    return Change(Text("preview-by-check-run"))


@flow_entry("model start", "machine", "model", "check", "digest", asks=True)
def serve_model(
    cluster: Cluster,
    machine: MachineName,
    model: Annotated[str, _MODEL],
    check: Check = False,
    digest: Digest = "",
) -> Change:
    """Start a language model on one machine of the cluster, and keep that choice."""
    del model, check, digest
    cluster.require_members()
    return Change(Text("preview-by-check-run"), pins={"machine": cluster.named(machine).name})


@flow_entry("model stop", "machine", "check", "digest", asks=True)
def stop_model(
    cluster: Cluster, machine: MachineName, check: Check = False, digest: Digest = ""
) -> Change:
    """Stop the language model of one machine of the cluster."""
    del check, digest
    cluster.require_members()
    return Change(Text("preview-by-check-run"), pins={"machine": cluster.named(machine).name})


@flow_entry("model download", "source", needs_fleet=False)
def add_model(cluster: Cluster, source: Annotated[str, _SOURCE]) -> Change:
    """Download a GGUF language model from the Hugging Face Hub, and list it."""
    from clients import hub_gguf, model_hub  # noqa: PLC0415 - slow
    from fleet.models.fit import gigabytes  # noqa: PLC0415

    files = hub_gguf.resolve(cluster.settings, source)
    size = sum(model_hub.locate(cluster.settings, each).size or 0 for each in files)
    names = ", ".join(each.file for each in files)
    return Change(Text("preview-add-model", files=names, size=gigabytes(size)))


@flow_entry("model build", needs=("compiler",))
def build_llama_cpp(_: Cluster) -> Change:
    """Build the program that serves language models, for all machines of the cluster."""
    return Change(Text("preview-build-llama-cpp"))
