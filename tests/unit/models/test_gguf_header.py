"""What a model's file says about itself, and files that say nonsense."""

import io
import struct
from collections.abc import Mapping
from contextlib import suppress
from typing import Any

import pytest
import yaml
from hypothesis import given
from hypothesis import strategies as st

from bench.model_memory import CONTEXT
from bench.random_gguf import SHAPES, header, tensors
from fleet.models.speed import Host, written
from standalone.base.errors import InvalidRequest
from tasks.models.gguf_header import Header, read_header
from tasks.models.model_files import find_model, read_catalogue

TEXT, NUMBER, LIST = 8, 4, 9
USUAL: dict[str, object] = {
    "general.architecture": "llama",
    "general.name": "A Model",
    "general.license": "mit",
    "general.file_type": 15,
    "llama.block_count": 4,
    "llama.context_length": 4096,
    "llama.embedding_length": 256,
    "llama.attention.head_count": 8,
    "llama.attention.head_count_kv": 2,
    "tokenizer.ggml.tokens": ["a", "b", "c"],
    "tokenizer.chat_template": "{% if tools %}…{% endif %}",
}


def text(value: str) -> bytes:
    data = value.encode()
    return struct.pack("<Q", len(data)) + data


def value_of(value: object) -> bytes:
    if isinstance(value, str):
        return struct.pack("<I", TEXT) + text(value)
    if isinstance(value, int):
        return struct.pack("<II", NUMBER, value)
    assert isinstance(value, list)
    if isinstance(value[0], int):
        return struct.pack(f"<IIQ{len(value)}I", LIST, NUMBER, len(value), *value)
    return struct.pack("<IIQ", LIST, TEXT, len(value)) + b"".join(map(text, value))


def gguf(values: Mapping[str, object], version: int = 3) -> bytes:
    rows = b"".join(text(name) + value_of(value) for name, value in values.items())
    return b"GGUF" + struct.pack("<IQQ", version, 0, len(values)) + rows


def read(data: bytes) -> Header:
    return read_header(io.BytesIO(data).read, "a.gguf")


def test_a_header_is_read() -> None:
    """Two key heads of 32 numbers, and as many for values, in each of four layers."""
    found = read(gguf(USUAL))
    assert ("A Model", "mit", "Q4_K_M", 4, 4096) == (
        found.name,
        found.licence,
        found.quant,
        found.layers,
        found.context,
    )
    assert (3, True) == (found.words, found.tools)
    assert 4 * 2 * (32 + 32) * 2 * 1000 == found.prompt_memory(1000)


def test_a_template_of_its_own_for_tools_counts() -> None:
    """Beside a usual one that does not know them."""
    plain = USUAL | {"tokenizer.chat_template": "{{ messages }}"}
    assert not read(gguf(plain)).tools
    own = {"tokenizer.chat_template.tool_use": "{{ tools }}"}
    assert read(gguf(plain | own)).tools


def test_layers_that_look_back_a_little_take_less() -> None:
    """As the file lists them, by a period, or as llama.cpp knows it."""
    all_of_it = read(gguf(USUAL)).prompt_memory(1000)
    window = {"llama.attention.sliding_window": 100}
    listed = {"llama.attention.sliding_window_pattern": [1, 1, 1, 0]}
    period = {"llama.attention.sliding_window_pattern": 4}
    for pattern in (listed, period):
        found = read(gguf(USUAL | window | pattern))
        # Two conversations and the tokens that are read at a time, in whole steps; and four copies.
        near = 768 + 4 * 100
        assert all_of_it // 4 + all_of_it * 3 // 4 * near // 1000 == found.prompt_memory(1000)
    assert all_of_it == read(gguf(USUAL | window)).prompt_memory(1000)


@pytest.mark.parametrize("shape", yaml.safe_load(SHAPES.read_text()), ids=lambda each: each["name"])
def test_figures_are_near_what_was_measured(shape: Mapping[str, Any]) -> None:
    """Memory within a tenth, and the speed within half as much again, on ten kinds of models."""
    start = header(shape, named=False)
    size = len(start) + sum(tensor.size for tensor in tensors(shape))
    found = read(start)
    assert shape["peak"] == pytest.approx(found.memory(size, CONTEXT), rel=0.1)
    model = find_model("qwen3-0.6b").model_copy(update={"reads": size - found.idle})
    host = Host(memory=size, cores=1, level="x86-64-v3", bandwidth=14_700_000_000)
    assert 1 / 1.5 < written(model, host) / shape["written"] < 1.5


@pytest.mark.parametrize("shape", yaml.safe_load(SHAPES.read_text()), ids=lambda each: each["name"])
def test_the_size_of_the_output_layer_is_read(shape: Mapping[str, Any]) -> None:
    """It is the embeddings' size in a model that uses them for its output too."""
    sizes = {tensor.name: tensor.size for tensor in tensors(shape)}
    wanted = sizes.get("output.weight", sizes["token_embd.weight"])
    assert wanted == pytest.approx(read(header(shape, named=False)).output, abs=32)


def test_the_catalogue_knows_what_was_measured() -> None:
    """Real files differ a little from those of the same shape."""
    known = {model.name: model.memory for model in read_catalogue().models}
    measured = {shape["name"]: shape["peak"] for shape in yaml.safe_load(SHAPES.read_text())}
    shared = known.keys() & measured.keys()
    assert 9 == len(shared)
    for name in shared:
        assert measured[name] == pytest.approx(known[name], rel=0.12), name


@pytest.mark.parametrize(
    ("data", "cause"),
    [
        (b"<!DOCTYPE html>", "it does not start with the GGUF signature"),
        (gguf(USUAL, version=9), "it has version 9 of the format"),
        (gguf(USUAL)[:200], "it ends in the middle of its header"),
        (b"GGUF" + struct.pack("<IQQ", 3, 0, 1 << 60), "its header is damaged"),
        (gguf({"general.architecture": "llama"}), "its header has no"),
        (gguf(USUAL | {"split.count": 3}), "it is one of 3 parts"),
        (gguf(USUAL | {"general.type": "mmproj"}), "it is an add-on to a model"),
    ],
)
def test_other_files_are_refused_with_the_cause(data: bytes, cause: str) -> None:
    """The error names the file and what to look for."""
    with pytest.raises(InvalidRequest, match=cause) as caught:
        read(data)
    assert "a.gguf" in str(caught.value)


@given(st.data())
def test_damaged_files_end_in_an_error_or_a_header(data: st.DataObject) -> None:
    """Wherever a byte is wrong, nothing else is raised and little is read."""
    whole = bytearray(gguf(USUAL))
    for _ in range(data.draw(st.integers(1, 4))):
        whole[data.draw(st.integers(0, len(whole) - 1))] = data.draw(st.integers(0, 255))
    with suppress(InvalidRequest):
        read(bytes(whole))
