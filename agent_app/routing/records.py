"""Routing records: which expert answered, why it was chosen, and which were tried."""

from datetime import datetime

from agent_app.errors import NoExpert
from agent_app.llm.errors import Fault
from fleet.base.frozen import Frozen
from fleet.models.local_expert import LocalExpertStatus


class Attempt(Frozen):
    """A request to one expert, with its duration. `fault` is None on success; `words` is the error
    message.
    """

    expert: str
    seconds: float
    fault: Fault | None = None
    words: str = ""
    status: int | None = None

    def __str__(self) -> str:
        return f"{self.expert}: {self.words}" if self.fault else f"{self.expert}: answered"


class RoutingRecord(Frozen):
    """The routing details and timing of one answer.

    `expert` is the answering server (the last, if several), and `why` explains the choice. `ttft`
    is the time to the first token and `seconds` the total time. `seams` counts how often another
    expert continued the answer. `ok` is False for an answer that never began or broke off; `error`
    says why. The `overtaken` experts were asked too, but had not begun when another did.
    """

    at: datetime
    conversation: str
    expert: str | None
    model: str | None
    why: str
    domain: str | None
    attempts: tuple[Attempt, ...]
    ttft: float | None
    seconds: float
    seams: int
    ok: bool
    error: str | None = None
    overtaken: tuple[str, ...] = ()
    prompt_tokens: int | None = None
    completion_tokens: int | None = None


class AllFailed(NoExpert):
    """All suitable experts failed. `attempts` lists the failures; `local` is the local expert's
    status.
    """

    def __init__(
        self,
        detail: str,
        *,
        remedy: str,
        attempts: tuple[Attempt, ...] = (),
        local: LocalExpertStatus | None = None,
    ) -> None:
        super().__init__(detail, remedy=remedy)
        self.attempts = attempts
        self.local = local

    @property
    def refused_request(self) -> Attempt | None:
        """The failed attempt, if all experts rejected the request itself (400, 413, 422)."""
        unwanted = [tried for tried in self.attempts if tried.status in {400, 413, 422}]
        return unwanted[0] if unwanted and len(unwanted) == len(self.attempts) else None


class NobodySees(AllFailed):
    """The request has an image, but no expert supports vision."""

    slug = "no-vision"
    title = "No expert sees"


class BrokenOff(NoExpert):
    """An answer was cut off and cannot resume; `calling` means a tool call had started."""

    slug = "answer-broken-off"
    title = "The answer broke off"

    def __init__(self, detail: str, *, remedy: str, calling: bool = False) -> None:
        super().__init__(detail, remedy=remedy)
        self.calling = calling


class NothingSaid(NoExpert):
    """The answer was empty; `thought` means the model produced only reasoning."""

    slug = "nothing-said"
    title = "The answer is empty"

    def __init__(self, *, thought: bool) -> None:
        super().__init__(
            "The model thought and said nothing." if thought else "The model said nothing.",
            remedy="Split the request into smaller ones, or raise MUSTER_ANSWER_TOKENS.",
        )
        self.thought = thought
