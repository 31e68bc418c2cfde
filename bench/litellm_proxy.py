"""Run LiteLLM's proxy for comparison, with exact versions in a virtual environment of its own."""

import hashlib
import json
import os
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

from bench.experts import KEY, ExpertProcess, free_port, wait_until_ok
from fleet.home.settings import load_settings

REQUIREMENTS = Path(__file__).with_name("litellm-requirements.txt")
# It checks a key, like ours. No requests to the internet for prices or updates, no web pages.
_ENVIRONMENT = {
    "LITELLM_MASTER_KEY": KEY,
    "LITELLM_LOCAL_MODEL_COST_MAP": "True",
    "LITELLM_TELEMETRY": "False",
    "NO_DOCS": "True",
    "DISABLE_ADMIN_UI": "True",
    "NO_PROXY": "*",
    "LITELLM_LOG": "ERROR",
}


def version() -> str:
    """The version of LiteLLM."""
    lines = REQUIREMENTS.read_text(encoding="utf-8").splitlines()
    return next(line.partition("==")[2] for line in lines if line.startswith("litellm=="))


@contextmanager
def proxy(experts: Sequence[ExpertProcess]) -> Iterator[str]:
    """Run a proxy that serves the experts as the model `auto`; yields its base URL.

    It is configured for this test, with enough retries for all experts and a short cooldown.
    """
    port = free_port()
    with tempfile.TemporaryDirectory(prefix="muster-bench-") as folder:
        path = Path(folder) / "config.yaml"
        path.write_text(json.dumps(configuration(experts)), encoding="utf-8")
        command = [
            str(_installed() / "bin" / "litellm"),
            "--config",
            str(path),
            "--host",
            "127.0.0.1",
            "--port",
            str(port),
            "--num_workers",
            "1",
        ]
        with (Path(folder) / "log").open("wb") as log:
            process = subprocess.Popen(
                command,
                cwd=folder,
                env=os.environ | _ENVIRONMENT,
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
            )
        try:
            wait_until_ok(f"http://127.0.0.1:{port}/health/liveliness", process)
            yield f"http://127.0.0.1:{port}/v1"
        finally:
            process.terminate()
            try:
                process.wait(10)
            except subprocess.TimeoutExpired:
                process.kill()
                process.wait()


def configuration(experts: Sequence[ExpertProcess]) -> dict[str, object]:
    """The proxy's configuration file, as JSON (which is YAML)."""
    return {
        "model_list": [
            {
                "model_name": "auto",
                "litellm_params": {
                    "model": f"openai/{expert.name}",
                    "api_base": expert.url,
                    "api_key": "none",
                },
            }
            for expert in experts
        ],
        "router_settings": {
            "num_retries": 2 * len(experts),
            "retry_after": 0,
            "cooldown_time": 1,
            "allowed_fails": 0,
            "timeout": 20,
            "stream_timeout": 20,
        },
        "litellm_settings": {"telemetry": False, "drop_params": True},
    }


def _installed() -> Path:
    """The virtual environment in the cache; made if it is missing."""
    digest = hashlib.sha256(REQUIREMENTS.read_bytes()).hexdigest()[:16]
    folder = load_settings().cache_dir / "bench" / f"litellm-{digest}"
    done = folder / "installed"
    if not done.exists():
        print(f"installing LiteLLM {version()} into {folder}", flush=True)
        subprocess.run([sys.executable, "-m", "venv", "--clear", str(folder)], check=True)
        pip = [str(folder / "bin" / "pip"), "install", "--quiet", "--no-deps"]
        subprocess.run([*pip, "-r", str(REQUIREMENTS)], check=True)
        done.touch()
    return folder
