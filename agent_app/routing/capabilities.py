"""What a server reports about its model, and when that means a different model. Pure."""

from agent_app.llm.experts import Expert
from fleet.base.frozen import Frozen


class Learned(Frozen):
    """The capabilities that a server reports; unreported fields are None.

    `weights` tells apart two models that are served under one name. A model that `is_remote` runs
    on another host, to which the server passes its requests.
    """

    model: str | None = None
    weights: str | None = None
    parameters: int | None = None
    slots: int | None = None
    context: int | None = None
    vision: bool | None = None
    tools: bool | None = None
    is_remote: bool | None = None
    llama_cpp: bool = False

    def is_other_model(self, before: Learned) -> bool:
        """Whether the server has changed its model since it reported `before`."""
        pairs = ((self.model, before.model), (self.weights, before.weights))
        return any(new and old and new != old for new, old in pairs)

    def completed_by(self, before: Learned) -> Learned:
        """Fill in unreported fields from an earlier report: a busy server answers only in part."""
        return before.model_copy(update=self.model_dump(exclude_defaults=True))

    def applied_to(self, expert: Expert) -> Expert:
        """Return the expert with these capabilities, where its definition leaves them open."""
        return expert.model_copy(
            update={
                "model": expert.model or self.model,
                "outside": expert.outside or bool(self.is_remote),
                "parameters": self.parameters,
                "slots": expert.slots or self.slots,
                "context": expert.context or self.context,
                "vision": expert.vision or bool(self.vision),
                "tools": expert.tools and self.tools is not False,
                "llama_cpp": expert.llama_cpp or self.llama_cpp,
            }
        )


def is_same_server(before: Expert, now: Expert) -> bool:
    """Whether two definitions of an expert mean the same model on the same machine.

    The local expert gets a new port at each start.
    """
    return before.model == now.model and (now.source == "local" or before.base_url == now.base_url)
