"""Set up the agent on the laboratory's control node, and reach its web page."""

import platform
import subprocess
import sys

from clients import model_hub
from clients.http_check import answers
from fleet.home.settings import Settings
from fleet.models.toolchain import cpu_level, read_cpu_flags
from lab import control_node, machine
from runtime.terminal.progress import Reporter
from runtime.up.preflight import Port, check_ports
from runtime.up.supervisor import Program
from standalone.base.polling import wait_until
from standalone.base.programs import run_checked
from tasks.models import model_files
from tasks.models.export_embedder import SOURCES
from tasks.models.llama_cpp import llama_engine

PAGE = Program("page", (sys.executable, "-m", "lab.control_node_page"), 110)
_COMMAND_SECONDS = 120.0


def require_port(settings: Settings) -> None:
    """Raise SetupFailed unless the port for the agent's web page is available on this host."""
    port = Port(
        settings.agent_host,
        settings.agent_port,
        "the control node's page",
        "--agent-port",
        "MUSTER_AGENT_PORT",
    )
    check_ports((port,))


def expert_packages() -> list[str]:
    """The pinned wheel of llama.cpp, if there is one for this CPU."""
    level = cpu_level(platform.machine(), read_cpu_flags())
    wheels = model_files.read_catalogue().engine.wheels
    engine = llama_engine.choose_wheel(wheels, platform.machine(), level)
    return [f"{engine.package}=={engine.version}"] if engine else []


def bring_models(settings: Settings, node: machine.LabMachine) -> None:
    """Copy the models to the control node's `models_folder`; it cannot reach the model hub."""
    files = {str(each): model_hub.download(settings, each) for each in SOURCES.values()}
    if settings.agent:
        gguf = model_files.fetch(
            settings, model_files.find_model(control_node.MODEL), lambda *_: None
        )
        files[gguf.name] = gguf
    folder = f"/proc/{node.leader_pid}/root{control_node.MODELS_FOLDER}"
    for name, file in files.items():
        # install(1) makes files and folders readable by the service's user, whatever the umask.
        command = ["install", "-D", "--mode=644", str(file), f"{folder}/{name}"]
        subprocess.run(command, check=True, timeout=_COMMAND_SECONDS)


def wait_for_page(settings: Settings, reporter: Reporter) -> None:
    """Wait until the agent's web page responds on this host. Raises DeadlineExceeded."""
    url = control_node.page_url(settings)
    with reporter.step(f"{control_node.NAME}'s agent at {url}/"):
        wait_until(
            lambda: answers(f"{url}/healthz"),
            what=f"the agent of {control_node.NAME}",
            timeout=settings.start_timeout,
        )


def run(settings: Settings, *command: str, seconds: float = _COMMAND_SECONDS) -> str:
    """Run a command on the control node as root and return its output. Raises SetupFailed."""
    inside = machine.console_command(settings, control_node.NAME, command)
    return run_checked(
        inside,
        f"`{' '.join(command)}` failed on {control_node.NAME}",
        remedy=f"Check the machine's console: ./muster lab console {control_node.NAME}",
        timeout=seconds,
    )
