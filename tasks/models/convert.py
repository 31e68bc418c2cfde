"""Convert a SmolLM2 model from its publisher's safetensors to a GGUF file, without torch.

The output is reproducible and pinned by its SHA-256, so metadata and tensors must keep their order.
"""

import json
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import gguf
import numpy as np
from gguf import GGMLQuantizationType as Quant
from gguf.utility import LocalTensor, SafetensorsLocal
from numpy.typing import NDArray

from tasks.models.model import Model

_TOOL_TEMPLATE = Path(__file__).with_name("chatml_tools.jinja")


def convert(model: Model, files: Mapping[str, Path], target: Path) -> None:
    """Write `target` from the repository's files, which the caller has verified."""
    config, tokenizer, chat = (
        json.loads(files[f"{name}.json"].read_bytes())
        for name in ("config", "tokenizer", "tokenizer_config")
    )
    writer = gguf.GGUFWriter(target, "llama")
    _add_description(writer, model)
    _add_shape(writer, config, model.quant)
    _add_tokenizer(writer, tokenizer, chat)
    # The publisher's template has no tools, even for a model that was trained to call them.
    template = _TOOL_TEMPLATE.read_text(encoding="utf-8") if model.tools else chat["chat_template"]
    writer.add_chat_template(template)
    writer.add_quantization_version(gguf.GGML_QUANT_VERSION)
    names = gguf.get_tensor_name_map(gguf.MODEL_ARCH.LLAMA, config["num_hidden_layers"])
    for source, tensor in sorted(SafetensorsLocal(files["model.safetensors"]).tensors.items()):
        name = f"{names[source.removesuffix('.weight')]}.weight"
        values = _values(name, tensor, config)
        quant = Quant.Q8_0 if name == "token_embd.weight" else Quant[model.quant]
        if values.ndim == 1:
            writer.add_tensor(name, values)
        else:
            writer.add_tensor(name, gguf.quantize(values, quant), raw_dtype=quant)
    try:
        writer.write_header_to_file()
        writer.write_kv_data_to_file()
        writer.write_tensors_to_file()
    finally:
        writer.close()


def _values(name: str, tensor: LocalTensor, config: Mapping[str, Any]) -> NDArray[Any]:
    """A bfloat16 tensor as float32, in llama.cpp's layout."""
    shape = tensor.shape
    values = gguf.dequantize(np.asarray(tensor.mmap_bytes()), Quant.BF16).reshape(shape)
    if ".attn_q." in name or ".attn_k." in name:
        # RoPE rotates adjacent rows in llama.cpp, but the two halves of a head in transformers.
        half = config["hidden_size"] // config["num_attention_heads"] // 2
        values = values.reshape(-1, 2, half, shape[1]).swapaxes(1, 2).reshape(shape)
    return values


def _add_description(writer: gguf.GGUFWriter, model: Model) -> None:
    assert model.weights is not None  # noqa: S101 - only weights are converted
    _, maker, base, finetune, _, size = gguf.Metadata.get_model_id_components(model.weights.repo)
    described = {
        "type": "model",
        "name": model.title,
        "organization": maker,
        "finetune": finetune,
        "basename": base,
        "size_label": size,
        "license": model.licence.lower(),
    }
    for key, value in (described | model.weights.metadata).items():
        writer.add_string(f"general.{key}", value or "")
    writer.add_languages(["en"])


def _add_shape(writer: gguf.GGUFWriter, config: Mapping[str, Any], quant: str) -> None:
    writer.add_block_count(config["num_hidden_layers"])
    writer.add_context_length(config["max_position_embeddings"])
    writer.add_embedding_length(config["hidden_size"])
    writer.add_feed_forward_length(config["intermediate_size"])
    writer.add_head_count(config["num_attention_heads"])
    writer.add_head_count_kv(config["num_key_value_heads"])
    writer.add_rope_freq_base(config["rope_theta"])
    writer.add_layer_norm_rms_eps(config["rms_norm_eps"])
    writer.add_file_type(gguf.LlamaFileType[f"MOSTLY_{quant}"])
    writer.add_vocab_size(config["vocab_size"])
    writer.add_rope_dimension_count(config["hidden_size"] // config["num_attention_heads"])


def _add_tokenizer(
    writer: gguf.GGUFWriter, tokenizer: Mapping[str, Any], chat: Mapping[str, Any]
) -> None:
    ids: dict[str, int] = tokenizer["model"]["vocab"]
    tokens = sorted(ids, key=ids.__getitem__)
    special = {token["content"] for token in tokenizer["added_tokens"]}
    writer.add_add_space_prefix(value=False)
    writer.add_add_bos_token(value=False)
    writer.add_tokenizer_model("gpt2")
    writer.add_tokenizer_pre("smollm")
    writer.add_token_list(tokens)
    writer.add_token_types(
        [gguf.TokenType.CONTROL if token in special else gguf.TokenType.NORMAL for token in tokens]
    )
    writer.add_token_merges(tokenizer["model"]["merges"])
    writer.add_bos_token_id(ids[chat["bos_token"]])
    writer.add_eos_token_id(ids[chat["eos_token"]])
    writer.add_unk_token_id(ids[chat["unk_token"]])
    writer.add_pad_token_id(ids[chat["pad_token"]])
