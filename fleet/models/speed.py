"""Estimate how fast a CPU or a graphics card runs a language model. Pure.

Generating a token reads all active weights, so it is limited by memory bandwidth. Prompt processing
handles many tokens at once, so it is limited by the cores.
"""

from collections.abc import Mapping, Sequence

from pydantic import Field

from fleet.base.frozen import Frozen
from fleet.models.description import Model
from fleet.models.sizes import PLANNER_TURN, TOOL_TURN
from fleet.models.toolchain import Kind, Level, cpu_kind

# In bytes a second, for machines that did not measure it: DDR2, DDR3, DDR4.
_BANDWIDTH: Mapping[Level, float] = {
    "x86-64": 6e9,
    "x86-64-v2": 14e9,
    "x86-64-v3": 20e9,
    "other": 10e9,
}
# Bytes of weights that a core processes per second: for prompt tokens, and for generated tokens,
# which are slower because they are sequential. Without SSSE3, llama.cpp has no SIMD instructions
# for quantised weights, and with it only for Q4_0. Some x86-64-v2 CPUs have AVX.
_FOR_READING: Mapping[Kind, float] = {
    "x86-64": 8e8,
    "ssse3": 1.6e9,
    "x86-64-v2": 4e9,
    "avx": 14e9,
    "x86-64-v3": 24e9,
    "other": 24e9,
}
_FOR_WRITING: Mapping[Kind, float] = {
    "x86-64": 6e8,
    "ssse3": 1.2e9,
    "x86-64-v2": 3e9,
    "avx": 5.8e9,
    "x86-64-v3": 9e9,
    "other": 9e9,
}
# The share of the bandwidth that llama.cpp achieves.
_REACHED = 0.8
# The same for any graphics card. A Radeon RX 470 generates 20 tokens a second with 2 GB of weights,
# and an RX 580 reads 347, of which this is half (github.com/geerlingguy/ai-benchmarks).
_CARD_READING, _CARD_WRITING = 350e9, 40e9
# What llama.cpp's `--fit` leaves free on a card.
_CARD_MARGIN = 1 << 30
# The uncached and the generated tokens of a short answer in a conversation.
TALK_TURN = (20, 30)
# A pool writes at this share of one machine's speed. For each token, it also waits for one round
# trip to each worker, in seconds, and for the logits, in bytes.
_POOLED, _ROUND_TRIP, _LOGITS = 0.9, 0.001, 600_000
# In bytes a second: an old hard disk, and what a megabit of a link's speed carries.
_DISK, _MEGABIT = 100e6, 112_000
_USUAL_MBIT = 1000


class Speed(Frozen):
    """Tokens per second, in a prompt and in an answer."""

    reading: float
    writing: float
    is_measured: bool = False

    @property
    def talk_seconds(self) -> float:
        """The seconds until a short answer is complete."""
        return self._seconds(*TALK_TURN)

    def call_seconds(self, model: Model) -> float:
        """The seconds until the model has chosen a plan or called a tool, in a warm turn."""
        return self._seconds(*(PLANNER_TURN if model.plans else TOOL_TURN))

    def _seconds(self, prompt: int, output: int) -> float:
        return prompt / self.reading + output / self.writing


class Host(Frozen):
    """The host's limits: free `memory` in bytes, and its `bandwidth` in bytes per second if that
    was measured. `card` is the memory of a graphics card that models use, and `mbit` its
    network's speed. `measured` has the speeds of the models that were timed on it, by SHA-256.
    """

    memory: int
    cores: int
    level: Level
    avx: bool = False
    ssse3: bool = False
    bandwidth: int | None = None
    card: int = 0
    mbit: int | None = None
    measured: Mapping[str, Speed] = Field(default_factory=dict[str, Speed])

    @property
    def link(self) -> float:
        """The bytes per second that its network carries."""
        return (self.mbit or _USUAL_MBIT) * _MEGABIT

    def kind_for(self, model: Model) -> Kind:
        return cpu_kind(self.level, avx=self.avx, ssse3=self.ssse3 and model.quant == "Q4_0")


def fits_card(model: Model, host: Host) -> bool:
    """Whether the whole model runs on the graphics card."""
    return model.memory + _CARD_MARGIN <= host.card


def speed_of(model: Model, host: Host) -> Speed:
    """The measured speed on this host, or else an estimate."""
    if measured := host.measured.get(model.sha256):
        return measured
    reading, writing = _CARD_READING, _CARD_WRITING
    if not fits_card(model, host):
        kind, arriving = host.kind_for(model), _REACHED * (host.bandwidth or _BANDWIDTH[host.level])
        reading = host.cores * _FOR_READING[kind]
        writing = min(arriving, host.cores * _FOR_WRITING[kind])
    return Speed(reading=reading / model.bytes_a_word, writing=writing / model.bytes_a_word)


def pooled_speed(model: Model, parts: Sequence[tuple[Host, int]]) -> Speed:
    """Estimate the speed on hosts that each compute a number of layers, in turn and on the CPU.

    It counts no overlap in reading: only the last part has any, and only in long prompts.
    """
    layers, shared = sum(own for _, own in parts), {"card": 0, "ssse3": False, "measured": {}}
    own = [(speed_of(model, host.model_copy(update=shared)), n / layers) for host, n in parts]
    link = min(host.link for host, _ in parts)
    travel = (len(parts) - 1) * _ROUND_TRIP + _LOGITS / link
    return Speed(
        reading=1 / sum(share / speed.reading for speed, share in own),
        writing=1 / (sum(share / speed.writing for speed, share in own) / _POOLED + travel),
    )


def start_seconds(model: Model, parts: Sequence[tuple[Host, int]]) -> float:
    """Estimate a first start: the file goes to the first host, which reads and distributes it."""
    (head, _), layers = parts[0], sum(own for _, own in parts)
    sending = sum(own / layers / min(head.link, host.link) for host, own in parts[1:])
    return model.bytes * (1 / head.link + 1 / _DISK + sending)


def written(model: Model, host: Host) -> float:
    """Generated tokens per second."""
    return speed_of(model, host).writing


def call_seconds(model: Model, host: Host) -> float:
    """The seconds until the model has chosen a plan or called a tool, in a warm turn."""
    return speed_of(model, host).call_seconds(model)
