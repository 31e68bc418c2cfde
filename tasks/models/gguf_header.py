"""Parse the header of a GGUF file.

The format is llama.cpp's: a magic number, a version, two counts, then typed key-value pairs. Files
are untrusted, so every length is checked before it is used.
"""

import itertools
import struct
from collections.abc import Callable, Mapping
from typing import Any

from fleet.base.frozen import Frozen
from standalone.base.errors import InvalidRequest

Read = Callable[[int], bytes]
"""Returns the requested number of bytes, or fewer at the end of the file."""

_MAGIC = b"GGUF"
_VERSIONS = (2, 3)
_NUMBERS = {
    0: "B",
    1: "b",
    2: "H",
    3: "h",
    4: "I",
    5: "i",
    6: "f",
    7: "?",
    10: "Q",
    11: "q",
    12: "d",
}
_TEXT, _LIST = 8, 9
_LARGEST = 64 << 20
_MOST_VALUES = 10_000
_LONGEST_KEPT = 1 << 20
_CACHE_BYTES, _NUMBER_BYTES = 2, 4  # a number in llama.cpp's cache, and elsewhere
# How many copies of a layer's activations llama.cpp keeps.
_HIDDEN = 3
# Memory for the program, and per vocabulary entry; measured by bench/model_memory.py.
_PROGRAM, _WORD_BYTES = 8 << 20, 250
# The names of common quantisation types (llama_ftype).
_QUANTS = {
    0: "F32", 1: "F16", 2: "Q4_0", 3: "Q4_1", 7: "Q8_0", 8: "Q5_0", 9: "Q5_1", 10: "Q2_K",
    11: "Q3_K_S", 12: "Q3_K_M", 13: "Q3_K_L", 14: "Q4_K_S", 15: "Q4_K_M", 16: "Q5_K_S",
    17: "Q5_K_M", 18: "Q6_K", 25: "IQ4_NL", 30: "IQ4_XS", 32: "BF16", 38: "MXFP4",
}  # fmt: skip
_BELONGINGS = ("adapter", "imatrix", "mmproj")
SLOTS = 2
CHECKPOINTS = 2
"""llama-server's number of parallel slots, and of context checkpoints per conversation.

The Nomad templates have the same numbers.
"""
# llama.cpp's batch size in tokens, and the step to which it pads sliding windows.
_BATCH, _STEP = 512, 256
# Every nth layer has full attention. llama.cpp hard-codes this, and old files omit it.
_PATTERNS = {"gemma2": 2, "gemma3": 6, "gpt-oss": 2}


class Header(Frozen):
    """A model's metadata. `cache` is the KV cache per token, in bytes, of full-attention layers;
    `window_cache` that of layers with a sliding `window`. `state` is the size of the recurrent
    layers' state per slot. `width` is the number of activations per token. `idle` is how many bytes
    of the file are not read to generate a token. `output` and `embedding` are the bytes of the
    output layer and of the embedding table, which are one tensor if `is_tied`.
    """

    name: str
    licence: str
    quant: str
    layers: int
    context: int
    cache: int
    window_cache: int = 0
    window: int = 0
    state: int = 0
    width: int = 0
    idle: int = 0
    output: int = 0
    embedding: int = 0
    is_tied: bool = False
    words: int = 0
    tools: bool = False

    def memory(self, size: int, context: int) -> int:
        """llama-server's memory use for a file of `size` bytes, with a full context."""
        computing = _BATCH * _NUMBER_BYTES * (self.width + context)
        return size + self.prompt_memory(context) + computing + _PROGRAM + _WORD_BYTES * self.words

    def prompt_memory(self, context: int) -> int:
        """Return the bytes of memory for a context of this length, with two llama-server slots."""
        near = min(context, _rounded(SLOTS * self.window + _BATCH))
        state = self.state + self.window_cache * self.window
        kept = SLOTS * (self.state + CHECKPOINTS * state)
        return self.cache * context + self.window_cache * near + kept


def read_header(read: Read, source: str) -> Header:
    """The header of the GGUF file that `read` returns. Raises InvalidRequest naming `source`."""
    try:
        reader = _Reader(read)
        values = reader.values()
        return _header(values, reader.sizes())
    except (ValueError, KeyError, TypeError, struct.error, ArithmeticError) as error:
        raise InvalidRequest(
            f"{source} is not a GGUF file that llama.cpp can load: {error}.",
            remedy="Look for a file that ends in .gguf. An address must lead to the file itself, "
            "not to a page about it.",
        ) from error


class _Reader:
    def __init__(self, read: Read) -> None:
        self._read, self._taken, self._tensors = read, 0, 0

    def values(self) -> dict[str, Any]:
        if self._bytes(4) != _MAGIC:
            raise ValueError("it does not start with the GGUF signature")
        version = self._number("I")
        if version not in _VERSIONS:
            raise ValueError(f"it has version {version} of the format")
        self._tensors, count = self._number("Q"), self._number("Q")
        if count > _MOST_VALUES:
            raise ValueError("its header is damaged")
        return {self._text(): self._value(self._number("I")) for _ in range(count)}

    def sizes(self) -> dict[str, int]:
        """Read each tensor's size in bytes (0 for the file's last). Call this after `values`."""
        if self._tensors > _MOST_VALUES:
            raise ValueError("its header is damaged")
        places: dict[str, int] = {}
        for _ in range(self._tensors):
            name = self._text()
            self._bytes(8 * self._number("I") + 4)  # its shape and type
            places[name] = self._number("Q")
        begins = sorted(places.values())
        ends = dict(itertools.pairwise(begins))
        return {name: ends.get(begin, begin) - begin for name, begin in places.items()}

    def _value(self, kind: int) -> Any:
        if kind in _NUMBERS:
            return self._number(_NUMBERS[kind])
        if kind == _TEXT:
            return self._text()
        if kind != _LIST:
            raise ValueError("its header is damaged")
        return self._list(self._number("I"), self._number("Q"))

    def _list(self, kind: int, count: int) -> Any:
        """Read a short numeric array, such as per-layer values; for others, only the length."""
        if kind in _NUMBERS:
            size = struct.calcsize(f"<{_NUMBERS[kind]}")
            data = self._bytes(count * size)
            return (
                struct.unpack(f"<{count}{_NUMBERS[kind]}", data) if count <= _MOST_VALUES else count
            )
        if kind != _TEXT:
            raise ValueError("its header is damaged")
        for _ in range(count):
            self._bytes(self._number("Q"))
        return count

    def _text(self) -> str:
        data = self._bytes(self._number("Q"))
        return data.decode("utf-8") if len(data) <= _LONGEST_KEPT else ""

    def _number(self, form: str) -> Any:
        return struct.unpack(f"<{form}", self._bytes(struct.calcsize(f"<{form}")))[0]

    def _bytes(self, count: int) -> bytes:
        self._taken += count
        if self._taken > _LARGEST:
            raise ValueError("its header is damaged")
        data = self._read(count)
        if len(data) != count:
            raise ValueError("it ends in the middle of its header")
        return data


def _header(values: Mapping[str, Any], sizes: Mapping[str, int]) -> Header:
    _check_that_it_is_whole(values)
    kind = values["general.architecture"]

    def of(name: str, default: Any = None) -> Any:
        found = values.get(f"{kind}.{name}", default)
        if found is None:
            raise ValueError(f"its header has no {name.replace('_', ' ').replace('.', ' ')}")
        return found

    layers, heads = int(of("block_count")), of("attention.head_count")
    if layers > _MOST_VALUES:
        raise ValueError("its header is damaged")
    heads = max(heads) if isinstance(heads, tuple) else heads
    usual = of("embedding_length") // max(1, heads)
    width = of("attention.key_length", usual) + of("attention.value_length", usual)
    near_width = of("attention.key_length_swa", width // 2) + of(
        "attention.value_length_swa", width // 2
    )
    window = int(of("attention.sliding_window", 0))
    near = (
        _near_layers(of("attention.sliding_window_pattern", _PATTERNS.get(kind, 0)), layers)
        if window
        else [False] * layers
    )
    inner = of("feed_forward_length", 0)
    inner = max(inner) if isinstance(inner, tuple) else inner
    kept = _kept_heads(of, layers, of("attention.head_count_kv", heads))
    words = values.get("tokenizer.ggml.tokens", 0)
    return Header(
        name=str(values.get("general.name", "")),
        licence=str(values.get("general.license", "unknown")),
        quant=_QUANTS.get(values.get("general.file_type", -1), "unknown"),
        layers=layers,
        context=int(of("context_length")),
        cache=sum(n for n, is_near in zip(kept, near, strict=False) if not is_near)
        * width
        * _CACHE_BYTES,
        window_cache=sum(n for n, is_near in zip(kept, near, strict=False) if is_near)
        * near_width
        * _CACHE_BYTES,
        window=window,
        width=_HIDDEN * inner + 2 * of("embedding_length"),
        state=kept.count(0) * _state(of),
        idle=_idle(sizes, of("expert_used_count", 0), of("expert_count", 0)),
        # Without an output matrix, a model uses its embeddings, which have the same shape.
        output=sizes.get("output.weight") or sizes.get("token_embd.weight", 0),
        embedding=sizes.get("token_embd.weight", 0),
        is_tied="output.weight" not in sizes,
        words=words if isinstance(words, int) else len(words),
        # Some publishers have a separate chat template for tools.
        tools=any(
            "tools" in str(value)
            for name, value in values.items()
            if name.startswith("tokenizer.chat_template")
        ),
    )


def _check_that_it_is_whole(values: Mapping[str, Any]) -> None:
    """Reject GGUF files that are not a complete model."""
    if (parts := values.get("split.count", 0)) > 1:
        raise ValueError(f"it is one of {parts} parts; join them with `llama-gguf-split --merge`")
    if (kind := values.get("general.type")) in _BELONGINGS:
        raise ValueError(f"it is an add-on to a model (its type is {kind!r}), not a model itself")


def _kept_heads(of: Callable[..., Any], layers: int, own: Any) -> list[int]:
    """The number of KV heads in each layer; 0 if it has no cache for the full context."""
    kept = list(own) if isinstance(own, tuple) else [own] * layers
    every = max(1, of("full_attention_interval", 1))
    shared = of("attention.shared_kv_layers", 0)
    return [
        heads if (number + 1) % every == 0 and number < layers - shared else 0
        for number, heads in enumerate(kept)
    ]


def _state(of: Callable[..., Any]) -> int:
    """The size of a recurrent layer's state, in bytes."""
    inner, size = of("ssm.inner_size", 0), of("ssm.state_size", 0)
    last = max(0, of("ssm.conv_kernel", 0) - 1) * (inner + 2 * of("ssm.group_count", 0) * size)
    short = max(0, of("shortconv.l_cache", 0) - 1) * of("embedding_length")
    return _NUMBER_BYTES * (inner * size + last + short)


def _idle(sizes: Mapping[str, int], used: int, experts: int) -> int:
    """Count the bytes unused per token: other tokens' embeddings and inactive MoE experts."""
    table = sizes.get("token_embd.weight", 0) if "output.weight" in sizes else 0
    asked = sum(size for name, size in sizes.items() if "_exps." in name)
    return table + (asked * max(0, experts - used) // experts if experts else 0)


def _rounded(tokens: int) -> int:
    return -(-tokens // _STEP) * _STEP


def _near_layers(pattern: Any, layers: int) -> list[bool]:
    """Which layers use a sliding window: as the file lists them, or all but every nth."""
    if isinstance(pattern, tuple):
        return [bool(each) for each in pattern]
    return [bool(pattern) and (number + 1) % pattern != 0 for number in range(layers)]
