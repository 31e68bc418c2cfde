"""Convert SmolLM or SmolVLM from its publisher's safetensors to a GGUF file, without torch.

The output is reproducible and pinned by its SHA-256, so metadata and tensors must keep their order.
"""

import json
import math
import re
from collections.abc import Mapping
from contextlib import closing
from pathlib import Path
from typing import Any

import gguf
import numpy as np
from gguf import GGMLQuantizationType as Quant
from gguf.utility import LocalTensor, SafetensorsLocal
from numpy.typing import NDArray

from fleet.models.description import Model

# By architecture. SmolLM2's own template has no tools, though the model was trained to call them.
_TOOL_TEMPLATES = {"llama": "chatml_tools.jinja", "smollm3": "smollm3.jinja"}
_PRE_TOKENIZERS = {"llama": "smollm", "smollm3": "llama-bpe"}
_ROWS_AT_ONCE = 256


def convert(model: Model, files: Mapping[str, Path], target: Path) -> None:
    """Write `target` from the repository's files, which the caller has verified."""
    config, tokenizer, chat = (
        json.loads(files[f"{name}.json"].read_bytes())
        for name in ("config", "tokenizer", "tokenizer_config")
    )
    if model.projector and model.projector.sha256 == model.sha256:
        _convert_projector(model, files, config, target)
        return
    config = config.get("text_config", config)
    writer = gguf.GGUFWriter(target, config["model_type"])
    _add_description(writer, model)
    _add_shape(writer, config, model.quant)
    _add_tokenizer(writer, tokenizer, chat, config)
    template = Path(__file__).with_name(_TOOL_TEMPLATES[writer.arch])
    writer.add_chat_template(template.read_text("utf-8") if model.tools else chat["chat_template"])
    writer.add_quantization_version(gguf.GGML_QUANT_VERSION)
    names = gguf.get_tensor_name_map(gguf.MODEL_ARCH.LLAMA, config["num_hidden_layers"])
    head = config["hidden_size"] // config["num_attention_heads"]
    _write(writer, _tensors(files, names), Quant[model.quant], head)


def _convert_projector(
    model: Model, files: Mapping[str, Path], config: Mapping[str, Any], target: Path
) -> None:
    """Write the image encoder, which llama.cpp loads with `--mmproj`."""
    vision = config["vision_config"]
    pixels = json.loads(files["preprocessor_config.json"].read_bytes())
    writer = gguf.GGUFWriter(target, "clip")
    writer.add_type(gguf.GGUFType.MMPROJ)
    writer.add_clip_has_vision_encoder(value=True)
    writer.add_clip_projector_type(gguf.VisionProjectorType.IDEFICS3)
    writer.add_vision_projection_dim(config["text_config"]["hidden_size"])
    writer.add_vision_projector_scale_factor(config["scale_factor"])
    writer.add_vision_block_count(vision["num_hidden_layers"])
    writer.add_vision_embedding_length(vision["hidden_size"])
    writer.add_vision_feed_forward_length(vision["intermediate_size"])
    writer.add_vision_head_count(vision["num_attention_heads"])
    writer.add_vision_attention_layernorm_eps(vision["layer_norm_eps"])
    writer.add_vision_use_gelu(value=True)
    writer.add_vision_patch_size(vision["patch_size"])
    writer.add_vision_image_size(vision["image_size"])
    # One tile instead of the publisher's 16, because each takes seconds on a CPU.
    writer.add_vision_preproc_image_size(vision["image_size"])
    writer.add_vision_image_mean(pixels["image_mean"])
    writer.add_vision_image_std(pixels["image_std"])
    names = gguf.get_tensor_name_map(gguf.MODEL_ARCH.MMPROJ, vision["num_hidden_layers"])
    head = vision["hidden_size"] // vision["num_attention_heads"]
    _write(writer, _tensors(files, names), Quant[model.quant], head)


def _tensors(files: Mapping[str, Path], names: gguf.TensorNameMap) -> dict[str, LocalTensor]:
    """The tensors of all shards that `names` knows, by their names in llama.cpp."""
    shards = [SafetensorsLocal(path) for file, path in files.items() if ".safetensors" in file]
    return {
        name: tensor
        for source, tensor in sorted(each for shard in shards for each in shard.tensors.items())
        if (name := names.get_name(source.replace("text_model.", ""), (".weight", ".bias")))
    }


def _write(
    writer: gguf.GGUFWriter, tensors: Mapping[str, LocalTensor], quant: Quant, head: int
) -> None:
    """Write the file with one tensor in memory at a time. `head` is an attention head's size."""
    types = {name: _type_of(name, tensor, quant) for name, tensor in tensors.items()}
    for name, tensor in tensors.items():
        shape = gguf.quant_shape_to_byte_shape(tensor.shape, types[name])
        writer.add_tensor_info(name, shape, np.dtype(np.uint8), math.prod(shape), types[name])
    with closing(writer):
        writer.write_header_to_file()
        writer.write_kv_data_to_file()
        writer.write_ti_data_to_file()
        for name, tensor in tensors.items():
            writer.write_tensor_data(_quantized(name, tensor, types[name], head))


def _type_of(name: str, tensor: LocalTensor, quant: Quant) -> Quant:
    if len(tensor.shape) == 1 or name in {"v.patch_embd.weight", "v.position_embd.weight"}:
        return Quant.F32
    return Quant.Q8_0 if name == "token_embd.weight" else quant


def _quantized(name: str, tensor: LocalTensor, quant: Quant, head: int) -> NDArray[Any]:
    """A bfloat16 tensor as `quant`, in llama.cpp's layout."""
    rows = np.asarray(tensor.mmap_bytes()).reshape(-1, 2 * tensor.shape[-1])
    if re.match(r"blk\.\d+\.attn_[qk]\.", name):
        # RoPE rotates adjacent rows in llama.cpp, but the two halves of a head in transformers.
        rows = rows.reshape(-1, 2, head // 2, rows.shape[1]).swapaxes(1, 2).reshape(rows.shape)
    blocks = np.split(rows, range(_ROWS_AT_ONCE, len(rows), _ROWS_AT_ONCE))
    return np.concatenate([gguf.quantize(gguf.dequantize(b, Quant.BF16), quant) for b in blocks])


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
    writer: gguf.GGUFWriter,
    tokenizer: Mapping[str, Any],
    chat: Mapping[str, Any],
    config: Mapping[str, Any],
) -> None:
    added = {token["content"]: token for token in tokenizer["added_tokens"]}
    ids: dict[str, int] = tokenizer["model"]["vocab"] | {k: v["id"] for k, v in added.items()}
    tokens = sorted(ids, key=ids.__getitem__)
    types = {
        text: gguf.TokenType.CONTROL if token["special"] else gguf.TokenType.USER_DEFINED
        for text, token in added.items()
    }
    writer.add_add_space_prefix(value=False)
    writer.add_add_bos_token(value=False)
    writer.add_tokenizer_model("gpt2")
    writer.add_tokenizer_pre(_PRE_TOKENIZERS[writer.arch])
    writer.add_token_list(tokens)
    writer.add_token_types([types.get(token, gguf.TokenType.NORMAL) for token in tokens])
    merges = tokenizer["model"]["merges"]
    writer.add_token_merges([pair if isinstance(pair, str) else " ".join(pair) for pair in merges])
    for role, add in (
        ("bos_token", writer.add_bos_token_id),
        ("eos_token", writer.add_eos_token_id),
        ("unk_token", writer.add_unk_token_id),
        ("pad_token", writer.add_pad_token_id),
    ):
        if (number := ids.get(chat.get(role, ""), config.get(f"{role}_id"))) is not None:
            add(number)
