"""Real experts for tests: llama.cpp's server with small real models.

Server and models come from the cache that whoever runs the tests has (MUSTER_CACHE_DIR, by
default ~/.cache/muster); the first run fetches them. Use the functions, or take the
fixtures by `from tests.support.llama_server import small_model  # noqa: F401`.
"""

import os
import signal
import struct
import subprocess
import tempfile
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from functools import cache
from pathlib import Path

import httpx
import pytest

from fleet.home.settings import Settings
from tasks.models import model_files
from tasks.models.llama_cpp import build_cache, llama_engine

SMALL_MODEL = "smollm2-135m"
# It leaves out the instructions and the tools' schemas, which would take a CPU a minute to read.
_TOOL_TEMPLATE = """\
{% if tools %}<|im_start|>system
Tools:{% for tool in tools %} {{ tool.function.name }}{% endfor %}<|im_end|>
{% endif %}
{% for message in messages if message.role != 'system' %}<|im_start|>{{ message.role }}
{{ message.content or '' }}{% for call in message.tool_calls or [] %}<tool_call>
{"name": "{{ call.function.name }}", "arguments": {{ call.function.arguments | tojson }}}
</tool_call>{% endfor %}<|im_end|>
{% endfor %}
{% if add_generation_prompt %}<|im_start|>assistant
{% endif %}"""
_GGUF_ALIGNMENT = 32


@cache
def server_command() -> tuple[str, ...]:
    """The command that starts llama.cpp's server, downloaded if it is not cached."""
    return tuple(llama_engine.prepare(Settings(), _quiet))


@cache
def model_file(name: str = SMALL_MODEL) -> Path:
    """The file of a model in tasks/models.yaml, downloaded if it is not cached."""
    return model_files.fetch(Settings(), model_files.find_model(name), _quiet)


def with_tool_template() -> bytes:
    """The small model's file with a chat template for which llama.cpp reports tool support."""
    before, key, rest = model_file().read_bytes().partition(b"tokenizer.chat_template")
    kind, length = struct.unpack_from("<IQ", rest)
    # A comment pads the template, so that the tensors behind it stay aligned.
    padding = " " * ((length - len(_TOOL_TEMPLATE) - len("{##}")) % _GGUF_ALIGNMENT)
    template = f"{_TOOL_TEMPLATE}{{#{padding}#}}".encode()
    head = struct.pack("<IQ", kind, len(template))
    return b"".join((before, key, head, template, rest[len(head) + length :]))


@pytest.fixture(scope="session")
def small_model() -> Path:
    return model_file()


@dataclass
class LlamaServer:
    """A llama-server that a test started; `alias` is the model's name in its API."""

    url: str
    alias: str
    process: subprocess.Popen[bytes]
    log: Path

    def kill(self) -> None:
        """End it as a power cut would: SIGKILL."""
        self.process.kill()
        self.process.wait()

    def stop(self) -> None:
        """Freeze it: it keeps its sockets and answers nothing, until `go_on`."""
        self.process.send_signal(signal.SIGSTOP)

    def go_on(self) -> None:
        self.process.send_signal(signal.SIGCONT)


@contextmanager
def llama_server(
    model: str | Path,
    port: int,
    *,
    alias: str | None = None,
    context: int = 4096,
    slots: int = 2,
    options: Sequence[str] = (),
    wait: bool = True,
    engine: Path | None = None,
) -> Iterator[LlamaServer]:
    """A llama-server on a loopback port, ended at the end; `model` is a name or a file.

    `wait=False` gives it while it still loads (its `/health` is 503). `engine` is another build's
    program.
    """
    path = model_file(model) if isinstance(model, str) else model
    name = alias or (model if isinstance(model, str) else "test")
    with tempfile.TemporaryDirectory(prefix="muster-expert-") as folder:
        log = Path(folder) / "log"
        command = [
            *([str(engine)] if engine else server_command()),
            "--host",
            "127.0.0.1",
            "--port",
            str(port),
            "--model",
            str(path),
            "--alias",
            name,
            "--ctx-size",
            str(context),
            "--parallel",
            str(slots),
            "--kv-unified",
            "--cache-ram",
            "0",
            "--jinja",
            "--offline",
            *options,
        ]
        with log.open("wb") as output:
            process = subprocess.Popen(
                command,
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=output,
                cwd=folder,
                env=os.environ | build_cache.RUN_ENVIRONMENT,
            )
        server = LlamaServer(f"http://127.0.0.1:{port}", name, process, log)
        try:
            if wait:
                wait_until_serving(server)
            yield server
        finally:
            if process.poll() is None:
                process.kill()
            process.wait()


def wait_until_serving(server: LlamaServer, *, timeout: float = 60) -> None:
    """Wait until `/health` says 200."""
    deadline = time.monotonic() + timeout
    while True:
        ended = server.process.poll()
        assert ended is None, f"llama-server ended ({ended}):\n{server.log.read_text()}"
        try:
            if httpx.get(f"{server.url}/health", timeout=2, trust_env=False).is_success:
                return
        except httpx.TransportError:
            pass
        assert time.monotonic() < deadline, f"llama-server did not serve in {timeout:.0f} s"
        time.sleep(0.05)


def _quiet(what: str, percent: int | None) -> None:
    del what, percent
