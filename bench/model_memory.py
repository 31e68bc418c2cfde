"""Measure how much memory llama.cpp uses for models of real shapes, with random weights.

The shapes and what was measured are in tests/data/model_shapes.yaml. A file is as large as that of
the real model, and is deleted at the end:

    .venv/bin/python -m bench.model_memory [NAME ...]
"""

import os
import struct
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Mapping
from itertools import chain, islice, product
from math import prod
from pathlib import Path
from typing import Any

import httpx
import yaml

from bench.experts import free_port, wait_until_ok
from fleet.models import Frozen
from fleet.settings import CHECKOUT, load_settings
from tasks.llama_cpp import build_cache, llama_engine
from tasks.models.gguf_header import read_header

SHAPES = CHECKOUT / "tests" / "data" / "model_shapes.yaml"
CONTEXT = 8192
_ALIGNMENT = 32
# More than llama.cpp reads at a time.
_QUESTION, _ANSWER = 600, 16
_ANSWER_SECONDS = 3600.0
_F32, _Q4_0, _Q8_0, _Q4_K, _Q6_K = 0, 2, 8, 12, 14
# The weights of a block, its bytes, and the scale that keeps numbers as small as trained ones.
_BLOCKS = {
    _F32: (1, 4, 0.0),
    _Q4_0: (32, 18, 0.004),
    _Q8_0: (32, 34, 0.0003),
    _Q4_K: (256, 144, 0.00014),
    _Q6_K: (256, 210, 0.00002),
}
_CHUNK = 4096  # blocks
_LETTERS = tuple(map(chr, range(0x100, 0x200)))
# Tensors that are more exact in some layers.
_FINE = ("attn_v", "ffn_down")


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


def measure(path: Path, threads: int) -> dict[str, float]:
    """Serve a model as on the cluster, and return its peak in bytes and its tokens a second.

    The seconds are those of the processor, so that other programs hardly matter.
    """
    port = free_port()
    command = [
        *llama_engine.prepare(load_settings(), lambda *_: None),
        *("--host", "127.0.0.1", "--port", str(port), "--model", str(path)),
        *("--ctx-size", str(CONTEXT), "--parallel", "2", "--kv-unified", "--cache-ram", "0"),
        *("--load-mode", "none", "--fit", "off", "--threads", str(threads), "--offline"),
    ]
    environment = os.environ | build_cache.RUN_ENVIRONMENT
    with subprocess.Popen(command, stderr=subprocess.DEVNULL, env=environment) as server:
        try:
            wait_until_ok(f"http://127.0.0.1:{port}/health", server)
            url = f"http://127.0.0.1:{port}/completion"
            times = [_processor_seconds(server.pid)]
            for read, written in ((_QUESTION, 1), (1, _ANSWER + 1)):
                prompt = [300 + number for number in range(read)]
                body = {"prompt": prompt, "n_predict": written, "ignore_eos": True}
                httpx.post(url, json=body, timeout=_ANSWER_SECONDS).raise_for_status()
                times.append(_processor_seconds(server.pid))
            status = Path(f"/proc/{server.pid}/status").read_text()
        finally:
            server.kill()
    peak = int(status.partition("VmHWM:")[2].split()[0]) << 10
    return {
        "peak": peak,
        "read": threads * _QUESTION / (times[1] - times[0]),
        "written": threads * _ANSWER / (times[2] - times[1]),
    }


def _processor_seconds(pid: int) -> float:
    fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def write(shape: Mapping[str, Any], path: Path) -> None:
    """A whole file with random weights."""
    chunks = {kind: _random_blocks(kind) for kind in _BLOCKS}
    with path.open("wb") as file:
        file.write(header(shape))
        for tensor in tensors(shape):
            left = tensor.size
            while left:
                left -= file.write(chunks[tensor.kind][:left])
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
        "general.file_type": 2 if shape["quant"] == "Q4_0" else 15,
        **{f"{kind}.{name}": value for name, value in own.items()},
        "tokenizer.ggml.model": "gpt2",
        "tokenizer.ggml.pre": "gpt-2",
        "tokenizer.ggml.tokens": [*_LETTERS, *map("".join, joined)] if named else bytes(words),
        "tokenizer.ggml.merges": list(map(" ".join, joined)) or [""],
        "tokenizer.ggml.eos_token_id": 0,
    }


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


def _random_blocks(kind: int) -> bytes:
    _, length, scale = _BLOCKS[kind]
    if kind == _F32:
        return struct.pack("<f", -0.5) * _CHUNK
    end = struct.pack("<e", scale)
    if kind == _Q6_K:
        return b"".join(os.urandom(length - 2) + end for _ in range(_CHUNK))
    # The second scale moves the numbers, which begin with 0, around 0.
    begin = end + (struct.pack("<e", 7 * scale) if kind == _Q4_K else b"")
    return b"".join(begin + os.urandom(length - len(begin)) for _ in range(_CHUNK))


def main() -> None:
    """Print what each model needs, and what Muster expects."""
    known = {shape["name"]: shape for shape in yaml.safe_load(SHAPES.read_text(encoding="utf-8"))}
    for name in sys.argv[1:] or known:
        with tempfile.TemporaryDirectory(dir=load_settings().cache_dir) as folder:
            path = Path(folder) / "model.gguf"
            write(known[name], path)
            with path.open("rb") as file:
                expected = read_header(file.read, name).memory(path.stat().st_size, CONTEXT)
            sys.stdout.write(f"{name}: {expected=} {measure(path, threads=1)}\n")


if __name__ == "__main__":
    main()
