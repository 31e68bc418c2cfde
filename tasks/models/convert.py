"""Convert SmolLM2 from its publisher's safetensors to a Q4_1 GGUF file, without torch.

The output is reproducible and pinned by its SHA-256, so metadata and tensors must keep their order.
"""

import json
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import gguf
import numpy as np
import safetensors
from gguf import GGMLQuantizationType as Quant
from numpy.typing import NDArray


def convert_smollm2(files: Mapping[str, Path], target: Path) -> None:
    """Write `target` from the repository's files, which the caller has verified."""
    config, tokenizer, chat = (
        json.loads(files[f"{name}.json"].read_bytes())
        for name in ("config", "tokenizer", "tokenizer_config")
    )
    writer = gguf.GGUFWriter(target, "llama")
    _add_description(writer)
    _add_shape(writer, config)
    _add_tokenizer(writer, tokenizer, chat)
    writer.add_quantization_version(gguf.GGML_QUANT_VERSION)
    names = gguf.get_tensor_name_map(gguf.MODEL_ARCH.LLAMA, config["num_hidden_layers"])
    tensors = dict(safetensors.deserialize(files["model.safetensors"].read_bytes()))
    for source in sorted(tensors):
        name = f"{names[source.removesuffix('.weight')]}.weight"
        values = _values(name, tensors.pop(source), config)
        quant = Quant.Q8_0 if name == "token_embd.weight" else Quant.Q4_1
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


def _values(name: str, tensor: Mapping[str, Any], config: Mapping[str, Any]) -> NDArray[Any]:
    """A bfloat16 tensor as float32, in llama.cpp's layout."""
    shape = tensor["shape"]
    values = gguf.dequantize(np.frombuffer(tensor["data"], np.uint8), Quant.BF16).reshape(shape)
    if ".attn_q." in name or ".attn_k." in name:
        # RoPE rotates adjacent rows in llama.cpp, but the two halves of a head in transformers.
        half = config["hidden_size"] // config["num_attention_heads"] // 2
        values = values.reshape(-1, 2, half, shape[1]).swapaxes(1, 2).reshape(shape)
    return values


def _add_description(writer: gguf.GGUFWriter) -> None:
    writer.add_type("model")
    writer.add_name("Smollm2 135M 8k Lc100K Mix1 Ep2")
    writer.add_organization("HuggingFaceTB")
    writer.add_finetune("8k-lc100k-mix1-ep2")
    writer.add_basename("smollm2")
    writer.add_size_label("135M")
    writer.add_license("apache-2.0")
    writer.add_languages(["en"])


def _add_shape(writer: gguf.GGUFWriter, config: Mapping[str, Any]) -> None:
    writer.add_block_count(config["num_hidden_layers"])
    writer.add_context_length(config["max_position_embeddings"])
    writer.add_embedding_length(config["hidden_size"])
    writer.add_feed_forward_length(config["intermediate_size"])
    writer.add_head_count(config["num_attention_heads"])
    writer.add_head_count_kv(config["num_key_value_heads"])
    writer.add_rope_freq_base(config["rope_theta"])
    writer.add_layer_norm_rms_eps(config["rms_norm_eps"])
    writer.add_file_type(gguf.LlamaFileType.MOSTLY_Q4_1)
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
    writer.add_chat_template(chat["chat_template"])
