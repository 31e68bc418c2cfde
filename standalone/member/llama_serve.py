"""Run llama.cpp's server from its ready-made package, with the options of `llama-server`.

Run this file directly; `--engine` is the package's folder, and no other package is needed. As with
`llama-server`, clients need the key in `LLAMA_API_KEY`, or in the file `--api-key-file`.
"""

import argparse
import ctypes
import importlib
import os
import signal
import sys
import threading
from pathlib import Path
from typing import Any

_PR_SET_NAME = 15
_TRIM_SECONDS = 20.0


def _read(arguments: list[str]) -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="llama-server", allow_abbrev=False)
    parser.add_argument("--engine", required=True)
    parser.add_argument("--version", action="store_true")
    parser.add_argument("--host", default="127.0.0.1")
    parser.add_argument("--port", type=int, default=8080)
    parser.add_argument("--model", default="")
    parser.add_argument("--mmproj", default="")
    parser.add_argument("--alias", default="")
    parser.add_argument("--api-key-file", type=Path)
    parser.add_argument("--ctx-size", type=int, default=0)
    parser.add_argument("--parallel", type=int, default=1)
    parser.add_argument("--batch-size", type=int, default=os.environ.get("LLAMA_ARG_BATCH", "2048"))
    parser.add_argument("--threads", type=int, default=0)
    parser.add_argument("--cache-ram", type=int, default=0)
    parser.add_argument("--slot-save-path", type=Path)
    parser.add_argument("--slot-prompt-similarity", type=float, default=0.1)
    parser.add_argument("--cors-origins", default="localhost")
    parser.add_argument("--ctx-checkpoints", type=int, default=32)
    parser.add_argument("--sleep-idle-seconds", type=int, default=-1)
    parser.add_argument("--load-mode", choices=("auto", "none"), default="auto")
    parser.add_argument("--fit", choices=("on", "off"), default="on")
    parser.add_argument("--reasoning", choices=("auto", "off"), default="auto")
    for flag in ("--kv-unified", "--jinja", "--metrics", "--offline", "--no-cache-idle-slots"):
        parser.add_argument(flag, action="store_true")
    for flag in ("--no-slots", "--no-ui"):  # accepted, but always in effect
        parser.add_argument(flag, action="store_true")
    return parser.parse_args(arguments)


def _parameters(library: Any, wanted: argparse.Namespace) -> Any:
    """Convert the command-line options to the prebuilt package's server parameters."""
    made = library.CommonParams()
    made.hostnames, made.port = [wanted.host], wanted.port
    made.model.path, made.model_alias = wanted.model, {wanted.alias} if wanted.alias else set()
    made.mmproj.path = wanted.mmproj
    made.n_ctx, made.n_parallel, made.kv_unified = (
        wanted.ctx_size,
        wanted.parallel,
        wanted.kv_unified,
    )
    made.n_batch, made.n_ubatch = wanted.batch_size, min(wanted.batch_size, made.n_ubatch)
    made.cache_ram_mib, made.use_jinja, made.offline = wanted.cache_ram, wanted.jinja, True
    made.endpoint_metrics, made.endpoint_slots, made.ui = wanted.metrics, False, False
    made.cache_idle_slots = not wanted.no_cache_idle_slots
    made.slot_prompt_similarity = wanted.slot_prompt_similarity
    made.cors_origins = wanted.cors_origins
    made.n_ctx_checkpoints = wanted.ctx_checkpoints
    made.sleep_idle_seconds = wanted.sleep_idle_seconds
    made.fit_params = wanted.fit == "on"
    if wanted.load_mode == "none":
        made.load_mode = library.llama_load_mode.LLAMA_LOAD_MODE_NONE
    if wanted.reasoning == "off":
        made.enable_reasoning, made.default_template_kwargs = 0, {"enable_thinking": "false"}
    if wanted.slot_save_path:
        made.slot_save_path = f"{wanted.slot_save_path}/"
    if wanted.threads:
        made.cpuparams.n_threads = made.cpuparams_batch.n_threads = wanted.threads
    key = os.environ.pop("LLAMA_API_KEY", "")
    if wanted.api_key_file:
        key = wanted.api_key_file.read_text(encoding="utf-8").strip()
    if key:
        made.api_keys = [key]
    return made


def main() -> int:
    """Serve the model until a signal stops the process."""
    wanted = _read(sys.argv[1:])
    ctypes.CDLL(None).prctl(_PR_SET_NAME, b"llama-server")
    sys.path.insert(0, wanted.engine)
    library: Any = importlib.import_module("xllamacpp")
    if wanted.version:
        sys.stdout.write(f"version: {library.__version__} ({library.get_system_info()})\n")
        return 0
    # End at once: an orderly end would wait for open requests.
    signal.signal(signal.SIGTERM, signal.SIG_DFL)
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    server = library.Server(_parameters(library, wanted))
    # After the model is unloaded, glibc would keep the freed memory.
    trim = getattr(ctypes.CDLL(None), "malloc_trim", lambda _: 0)
    while not threading.Event().wait(_TRIM_SECONDS):
        trim(0)
    del server
    return 0


if __name__ == "__main__":
    sys.exit(main())
