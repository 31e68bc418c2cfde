"""Write GGUF files with random weights in the shapes of tests/data/model_shapes.yaml.

They have the size, speed and memory of the real model, and answer nonsense.
"""

import struct
from collections.abc import Iterator, Mapping
from itertools import chain, islice, product
from math import prod
from pathlib import Path
from typing import Any

import numpy as np
import yaml

from fleet.base.frozen import Frozen
from fleet.home.settings import Settings
from standalone.base.product import PRODUCT
from tasks.models import model_files

SHAPES = PRODUCT / "tests" / "data" / "model_shapes.yaml"
WHOLE_30B = {"layers": 48, "quant": "Q3_K"}
_ALIGNMENT = 32
_F32, _Q4_0, _Q8_0, _Q3_K, _Q4_K, _Q6_K = 0, 2, 8, 11, 12, 14
_FILE_TYPES = {"Q4_0": 2, "Q3_K": 11, "Q4_K_M": 15}
# The weights of a block, its bytes, and the scale that keeps numbers as small as trained ones.
_BLOCKS = {
    _F32: (1, 4, 0.02),
    _Q4_0: (32, 18, 0.004),
    _Q8_0: (32, 34, 0.0003),
    _Q3_K: (256, 110, 0.0003),
    _Q4_K: (256, 144, 0.00014),
    _Q6_K: (256, 210, 0.00002),
}
_CHUNK = 100_003  # blocks; a prime, so that no two rows are equal
_LETTERS = tuple(map(chr, range(0x100, 0x200)))
# Tensors that are more exact in some layers.
_FINE = ("attn_v", "ffn_down")
_CHAT_TEMPLATE = """\
{% if tools %}<|im_start|>system
Tools:{% for tool in tools %}
{{ tool | tojson }}{% endfor %}<|im_end|>
{% endif %}
{% for message in messages %}<|im_start|>{{ message.role }}
{{ message.content or '' }}{% for call in message.tool_calls or [] %}<tool_call>
{"name": "{{ call.function.name }}", "arguments": {{ call.function.arguments | tojson }}}
</tool_call>{% endfor %}<|im_end|>
{% endfor %}
{% if add_generation_prompt %}<|im_start|>assistant
{% endif %}"""


class Tensor(Frozen):
    """A tensor of the file; `kind` is llama.cpp's number for its type."""

    name: str
    shape: tuple[int, ...]
    kind: int

    @property
    def size(self) -> int:
        """Its bytes in the file."""
        weights, length, _ = _BLOCKS[self.kind]
        return prod(self.shape) // weights * length


def shape_of(name: str, **changes: Any) -> dict[str, Any]:
    """A known shape, with some of its values changed."""
    known = yaml.safe_load(SHAPES.read_text(encoding="utf-8"))
    return next(shape for shape in known if shape["name"] == name) | changes


def write_30b(path: Path, settings: Settings, **changes: Any) -> None:
    """Write Qwen3 30B-A3B at about 3 bits (13.5 GB), in a form that can chat and be offered tools.

    It borrows the tokenizer of SmolLM2, which is fetched if necessary.
    """
    shape = shape_of("qwen3-30b-a3b", **WHOLE_30B | changes)
    donor = model_files.fetch(settings, model_files.find_model("smollm2-135m"), lambda *_: None)
    write(shape | {"tokenizer": _borrowed_tokenizer(donor, shape["words"])}, path)


def _borrowed_tokenizer(donor: Path, words: int) -> dict[str, Any]:
    from gguf import GGUFReader  # noqa: PLC0415 - slow to import

    fields = GGUFReader(donor).fields
    names = ("model", "pre", "tokens", "token_type", "merges", "bos_token_id", "eos_token_id")
    own = {name: fields[f"tokenizer.ggml.{name}"].contents() for name in names}
    padding = range(len(own["tokens"]), words)
    own["tokens"] += [f"\u0120w{number}" for number in padding]
    own["token_type"] += [1] * len(padding)
    found = {f"tokenizer.ggml.{name}": value for name, value in own.items()}
    return found | {"tokenizer.chat_template": _CHAT_TEMPLATE}


def write(shape: Mapping[str, Any], path: Path) -> None:
    """A whole file with random weights. The same shape always gives the same file."""
    chunks = {kind: _random_blocks(kind) for kind in _BLOCKS}
    with path.open("wb") as file:
        file.write(header(shape))
        for number, tensor in enumerate(tensors(shape)):
            chunk, left = chunks[tensor.kind], tensor.size
            if len(tensor.shape) == 1:
                chunk = memoryview(struct.pack("<f", -0.5) * tensor.shape[0])
            elif number == 0 and shape.get("experts"):
                # Embeddings that outweigh the layers make each token choose its own experts.
                chunk = _random_blocks(tensor.kind, gain=100)
            # Each tensor begins at another block: llama.cpp would cache equal ones only once.
            start = number * _BLOCKS[tensor.kind][1] % len(chunk)
            while left:
                left -= file.write(chunk[start : start + left])
                start = 0
            file.write(bytes(-tensor.size % _ALIGNMENT))


def header(shape: Mapping[str, Any], *, named: bool = True) -> bytes:
    """The beginning of the file; its words are only counted if they need not be `named`."""
    values = _values(shape, named=named)
    rows = [_text(name) + _value(value) for name, value in values.items()]
    offset, found = 0, list(tensors(shape))
    for tensor in found:
        size = len(tensor.shape)
        place = struct.pack(f"<I{size}QIQ", size, *tensor.shape, tensor.kind, offset)
        rows.append(_text(tensor.name) + place)
        offset += tensor.size + -tensor.size % _ALIGNMENT
    start = b"GGUF" + struct.pack("<IQQ", 3, len(found), len(values)) + b"".join(rows)
    return start + bytes(-len(start) % _ALIGNMENT)


def tensors(shape: Mapping[str, Any]) -> Iterator[Tensor]:
    """Those that llama.cpp's quantisation writes, of the types that it chooses."""
    width, layers, tied = shape["width"], shape["layers"], shape.get("tied", True)

    def matrix(name: str, sides: tuple[int, ...], *, fine: bool) -> Tensor:
        kinds = (_Q4_0, _Q8_0) if shape["quant"] == "Q4_0" else (_Q4_K, _Q6_K)
        if shape["quant"] == "Q3_K" and name.startswith("blk."):
            kinds = (_Q3_K, _Q3_K) if ".ffn_" in name else (_Q4_K, _Q4_K)
        return Tensor(name=f"{name}.weight", shape=sides, kind=kinds[fine])

    yield matrix("token_embd", (width, shape["words"]), fine=tied)
    yield Tensor(name=shape.get("last_norm", "output_norm") + ".weight", shape=(width,), kind=_F32)
    if not tied:
        yield matrix("output", (width, shape["words"]), fine=True)
    for number in range(layers):
        # The first, the last and some others.
        eighth = layers // 8
        fine = number < eighth or number >= 7 * eighth or (number - eighth) % 3 == 2
        for name, sides in _layer(shape, number).items():
            full = f"blk.{number}.{name}"
            if len(sides) == 1 or name in {"shortconv.conv", "ffn_gate_inp", "ssm_conv1d"}:
                end = "" if name in {"ssm_a", "ssm_dt.bias", "exp_probs_b.bias"} else ".weight"
                yield Tensor(name=full + end, shape=tuple(sides), kind=_F32)
            else:
                yield matrix(full, tuple(sides), fine=fine and name.startswith(_FINE))


def _layer(shape: Mapping[str, Any], number: int) -> dict[str, tuple[int, ...]]:
    width, heads, size = shape["width"], shape["heads"], shape["head"]
    kept = shape["kept"][number] if isinstance(shape["kept"], list) else shape["kept"]
    norms = ("attn_norm", *shape.get("norms", ["ffn_norm"]))
    found: dict[str, tuple[int, ...]] = dict.fromkeys(norms, (width,))
    if kept and (number + 1) % shape.get("every", 1) == 0:
        found |= {
            "attn_q": (width, heads * size * shape.get("gated", 1)),
            "attn_k": (width, kept * size),
            "attn_v": (width, kept * size),
            "attn_output": (heads * size, width),
        }
        found |= dict.fromkeys(
            ("attn_q_norm", "attn_k_norm") if shape.get("normed") else (), (size,)
        )
    else:
        found |= shape["recurrent"]
    experts = shape.get("experts", 0) if number >= shape.get("dense", 0) else 0
    inner, last = (shape["expert"], (experts,)) if experts else (shape["inner"], ())
    end = "_exps" if experts else ""
    found |= {
        f"ffn_gate{end}": (width, inner, *last),
        f"ffn_up{end}": (width, inner, *last),
        f"ffn_down{end}": (inner, width, *last),
    }
    if experts:
        found["ffn_gate_inp"] = (width, experts)
        found |= {"exp_probs_b.bias": (experts,)} if shape.get("biased") else {}
    return found


def _values(shape: Mapping[str, Any], *, named: bool) -> dict[str, Any]:
    """The description of the model, with words of two or three letters and how they are joined."""
    kind, words = shape["kind"], shape["words"]
    own = {
        "block_count": shape["layers"],
        "context_length": 32768,
        "embedding_length": shape["width"],
        "feed_forward_length": shape["inner"],
        "attention.head_count": shape["heads"],
        "attention.head_count_kv": shape["kept"],
        "attention.key_length": shape["head"],
        "attention.value_length": shape["head"],
        "attention.layer_norm_rms_epsilon": 1e-6,
        "rope.freq_base": 10000.0,
    } | shape.get("values", {})
    pairs = list(product(_LETTERS, _LETTERS))
    longer = ((a + b, c) for c in _LETTERS for a, b in pairs)
    joined = list(islice(chain(pairs, longer), words - len(_LETTERS))) if named else []
    return {
        "general.architecture": kind,
        "general.name": shape["name"],
        "general.file_type": _FILE_TYPES[shape["quant"]],
        **{f"{kind}.{name}": value for name, value in own.items()},
        "tokenizer.ggml.model": "gpt2",
        "tokenizer.ggml.pre": "gpt-2",
        "tokenizer.ggml.tokens": [*_LETTERS, *map("".join, joined)] if named else bytes(words),
        "tokenizer.ggml.merges": list(map(" ".join, joined)) or [""],
        "tokenizer.ggml.eos_token_id": 0,
    } | shape.get("tokenizer", {})


def _text(value: str) -> bytes:
    data = value.encode()
    return struct.pack("<Q", len(data)) + data


def _value(value: Any) -> bytes:
    match value:
        case str():
            return struct.pack("<I", 8) + _text(value)
        case float():
            return struct.pack("<If", 6, value)
        case int():
            return struct.pack("<II", 4, value)
        case bytes():
            return struct.pack("<IIQ", 9, 0, len(value)) + value
        case [str(), *_]:
            return struct.pack("<IIQ", 9, 8, len(value)) + b"".join(map(_text, value))
    return struct.pack(f"<IIQ{len(value)}i", 9, 5, len(value), *value)


def _random_blocks(kind: int, gain: float = 1) -> memoryview:
    _, length, scale = _BLOCKS[kind]
    random = np.random.default_rng(kind)
    if kind == _F32:
        return random.normal(0, scale, _CHUNK).astype("<f4").view(np.uint8).data
    blocks = random.integers(0, 256, (_CHUNK, length), dtype=np.uint8)
    # The second scale of Q4_K moves its numbers, which begin with 0, around 0.
    factors = [1, 7.5] if kind == _Q4_K else [1]
    signed = random.choice([-scale, scale], (_CHUNK, 1)) * gain * factors
    scales = signed.astype("<f2").view(np.uint8)
    start = length - 2 if kind in {_Q3_K, _Q6_K} else 0
    blocks[:, start : start + scales.shape[1]] = scales
    return blocks.reshape(-1).data
