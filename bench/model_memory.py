"""Measure how much memory llama.cpp uses for models of real shapes, with random weights.

The shapes and what was measured are in tests/data/model_shapes.yaml. A file is as large as that of
the real model, and is deleted at the end:

    .venv/bin/python -m bench.model_memory [NAME ...]
"""

import os
import subprocess
import sys
import tempfile
from pathlib import Path

import httpx
import yaml

from bench.plane import free_port
from bench.random_gguf import SHAPES, write
from fleet.home.settings import load_settings
from standalone.base.polling import attempts
from tasks.models.gguf_header import read_header
from tasks.models.llama_cpp import build_cache, llama_engine

CONTEXT = 8192
# More than llama.cpp reads at a time.
_QUESTION, _ANSWER = 600, 16
_ANSWER_SECONDS = 3600.0


def _wait_until_ok(url: str, process: subprocess.Popen[bytes], *, seconds: float = 120) -> None:
    """Wait until a server answers 200. Raises RuntimeError if it ends or takes too long."""
    for _ in attempts(seconds):
        if process.poll() is not None:
            raise RuntimeError(f"the server for {url} ended ({process.returncode})")
        try:
            if httpx.get(url, timeout=2, trust_env=False).is_success:
                return
        except httpx.TransportError:
            pass
    raise RuntimeError(f"{url} did not answer in {seconds:.0f} s")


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
            _wait_until_ok(f"http://127.0.0.1:{port}/health", server)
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
