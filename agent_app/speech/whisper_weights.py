"""Converts OpenAI's Whisper weights to CTranslate2's 8-bit format, without torch."""

import fcntl
import json
import shutil
from pathlib import Path
from typing import Any

import numpy as np
from ctranslate2.specs import WhisperSpec
from safetensors import safe_open
from tokenizers import Tokenizer

from standalone.base.atomic_files import sync_paths


def convert(source: Path, target: Path) -> None:
    """Convert the weights into the folder `target` atomically, unless it already exists."""
    target.parent.mkdir(parents=True, exist_ok=True)
    with target.with_suffix(".lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if target.exists():
            return
        partial = target.with_suffix(".partial")
        partial.mkdir(exist_ok=True)
        spec = _read_model(source)
        spec.validate()
        spec.optimize(quantization="int8")
        spec.save(str(partial))
        shutil.copyfile(source / "tokenizer.json", partial / "tokenizer.json")
        sync_paths(*partial.iterdir())
        partial.rename(target)


def _read_model(source: Path) -> WhisperSpec:
    config = json.loads((source / "config.json").read_bytes())
    generation = json.loads((source / "generation_config.json").read_bytes())
    spec: Any = WhisperSpec(
        config["encoder_layers"],
        config["encoder_attention_heads"],
        config["decoder_layers"],
        config["decoder_attention_heads"],
    )
    spec.config.suppress_ids = generation["suppress_tokens"]
    spec.config.suppress_ids_begin = generation["begin_suppress_tokens"]
    spec.config.alignment_heads = generation["alignment_heads"]
    spec.config.lang_ids = sorted(generation["lang_to_id"].values())
    tokenizer = Tokenizer.from_file(str(source / "tokenizer.json"))
    spec.register_vocabulary([tokenizer.id_to_token(n) for n in range(config["vocab_size"])])
    with safe_open(source / "model.safetensors", "numpy") as tensors:
        _copy_weights(spec, tensors)
    return spec


def _copy_weights(spec: Any, tensors: Any) -> None:
    def tensor(name: str) -> np.ndarray:
        if name.endswith("k_proj.bias"):  # Whisper's keys have no bias
            return np.zeros_like(tensor(name.replace("k_proj", "q_proj")))
        return tensors.get_tensor(f"model.{name}")

    def linear(layer: Any, *names: str) -> None:
        layer.weight = np.concatenate([tensor(f"{name}.weight") for name in names])
        layer.bias = np.concatenate([tensor(f"{name}.bias") for name in names])

    def norm(layer: Any, name: str) -> None:
        layer.gamma, layer.beta = tensor(f"{name}.weight"), tensor(f"{name}.bias")

    def attention(block: Any, name: str, *fused: str) -> None:
        norm(block.layer_norm, f"{name}_layer_norm")
        for layer, parts in zip(block.linear, fused, strict=True):
            linear(layer, *(f"{name}.{part}_proj" for part in parts.split()))

    linear(spec.encoder.conv1, "encoder.conv1")
    linear(spec.encoder.conv2, "encoder.conv2")
    embeddings = tensor("decoder.embed_tokens.weight")
    spec.decoder.embeddings.weight = spec.decoder.projection.weight = embeddings
    for side, stack in (("encoder", spec.encoder), ("decoder", spec.decoder)):
        stack.position_encodings.encodings = tensor(f"{side}.embed_positions.weight")
        norm(stack.layer_norm, f"{side}.layer_norm")
        for number, layer in enumerate(stack.layer):
            name = f"{side}.layers.{number}"
            attention(layer.self_attention, f"{name}.self_attn", "q k v", "out")
            if side == "decoder":
                attention(layer.attention, f"{name}.encoder_attn", "q", "k v", "out")
            norm(layer.ffn.layer_norm, f"{name}.final_layer_norm")
            linear(layer.ffn.linear_0, f"{name}.fc1")
            linear(layer.ffn.linear_1, f"{name}.fc2")
