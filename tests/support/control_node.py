"""A laboratory machine that the playbook makes into a control node, and how tests ask it."""

import http.client
import json
import os
import re
import shutil
import ssl
import subprocess
import sys
import wave
from collections.abc import Callable, Iterator, Mapping
from contextlib import closing, contextmanager
from dataclasses import dataclass
from pathlib import Path

import yaml
from playwright.sync_api import Page, expect

from agent_app.speech.downloads import piper_files, whisper_files
from agent_app.speech.language import speech_language
from cli.chat.websocket import WebSocket
from clients import model_hub
from fleet.base.checksums import sha256_of
from fleet.base.host.namespaces import connect, run_in_namespace
from fleet.home.settings import Settings
from lab import control_node, teardown
from lab.addresses import lab_names
from lab.image import ensure_base
from lab.machine import LabMachine, console_command
from lab.proxy_process import ensure_proxy
from lab.wheels import bring_wheels
from runtime.up.laboratory.cluster_programs import ensure_consul, ensure_nomad
from runtime.up.laboratory.control_agent import bring_models, expert_packages
from standalone.base.product import PRODUCT
from tasks.machines.ssh import ensure_operator_key
from tests.support import sandbox_client, speech
from tests.support.browser import browser_page
from tests.support.laboratory import require_laboratory

NAME = control_node.NAME
_PAGE_MS = 400_000
_VARS = PRODUCT / "roles" / "provisioning_api" / "vars" / "main.yml"


@dataclass(frozen=True)
class Run:
    """What one `ansible-playbook` did: exit code, both outputs, and how many tasks changed."""

    code: int
    output: str
    changed: int


@dataclass(frozen=True)
class Answer:
    """What the agent answered."""

    status: int
    body: bytes
    expert: str | None = None


@dataclass(frozen=True)
class Node:
    """The machine, and a checkout that stays as it is."""

    settings: Settings
    machine: LabMachine
    folder: Path

    @property
    def address(self) -> str:
        return self.machine.address

    @property
    def root(self) -> Path:
        """The machine's files, as this host's root sees them."""
        return Path(f"/proc/{self.machine.leader_pid}/root")

    def inside(self, *command: str, timeout: float = 120) -> str:
        """Run a command on the machine as root and return what it prints."""
        done = self.attempt(*command, timeout=timeout)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    def attempt(self, *command: str, timeout: float = 120) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            console_command(self.settings, self.machine.name, command),
            capture_output=True,
            text=True,
            check=False,
            timeout=timeout,
            # restic cannot give a terminal back to a process group outside the machine.
            start_new_session=True,
        )

    def play(self, *arguments: str, variables: Mapping[str, object] | None = None) -> Run:
        """Run the playbook by hand on the machine."""
        values = {"provisioning_api_source": str(self.folder / "checkout"), **(variables or {})}
        command = control_node.playbook_command(self.settings, self.machine, values)
        kept = {k: v for k, v in os.environ.items() if not k.startswith(("ANSIBLE_", "MUSTER_"))}
        done = subprocess.run(
            [*command, *arguments],
            capture_output=True,
            text=True,
            check=False,
            cwd=PRODUCT,
            timeout=1800,
            env=kept
            | {
                "ANSIBLE_SSH_CONTROL_PATH_DIR": str(self.folder / "cp"),
                "ANSIBLE_NOCOLOR": "1",
            },
        )
        recap = re.search(rf"^{NAME} .* changed=(\d+)", done.stdout, re.MULTILINE)
        output = done.stdout + done.stderr
        return Run(done.returncode, output, int(recap.group(1)) if recap else -1)

    def https(self, authority: str) -> ssl.SSLSocket:
        """A TLS connection to the machine, as a client that trusts `authority` (PEM) alone."""
        context = ssl.create_default_context(cadata=authority)
        context.verify_flags |= ssl.VERIFY_X509_STRICT
        netns = lab_names(self.settings.home).netns
        opened = connect(netns, self.address, 443, timeout=20)
        return context.wrap_socket(opened, server_hostname=self.address)

    def trust(self) -> str:
        """The node's authority (PEM)."""
        return (self.root / "var/lib/muster/ca/ca.crt").read_text()

    def chat_key(self) -> str:
        """The key that the node's own command line has for the agent."""
        return (self.root / "var/lib/muster/keys/agent_chat_key").read_text().strip()

    def agent(self, method: str, path: str, key: str | None, body: object = None) -> Answer:
        """Ask the agent by HTTPS, as a program elsewhere does."""
        connection = http.client.HTTPConnection(self.address)
        connection.sock = self.https(self.trust())
        connection.sock.settimeout(120)
        headers = {"Accept": "application/json", "Content-Type": "application/json"}
        headers |= {"Authorization": f"Bearer {key}"} if key else {}
        content = None if body is None else json.dumps(body)
        with closing(connection):
            connection.request(method, f"/agent{path}", body=content, headers=headers)
            answer = connection.getresponse()
            return Answer(answer.status, answer.read(), answer.getheader("X-Muster-Expert"))

    def socket(self, query: str) -> closing[WebSocket]:
        """The agent's WebSocket, as a browser opens it."""
        opened = connect(lab_names(self.settings.home).netns, self.address, 443, timeout=20)
        url, trust = f"wss://{self.address}/agent/ws{query}", self.trust()
        context = ssl.create_default_context(cadata=trust)
        return closing(WebSocket(url, sock=opened, ssl=context, open_timeout=30, close_timeout=1))

    def on_page(self, work: Callable[[Page], object]) -> None:
        """Call `work` with a browser on another computer, signed in through nginx."""
        printed = self.inside("muster", "sign-in")
        (link,) = re.findall(rf"https://{self.address}/\S*#sign-in=\S+", printed)
        reachable = f"--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE {self.address}"

        def browse() -> None:
            expect.set_options(timeout=_PAGE_MS)
            with browser_page(1440, 900, [reachable, "--ignore-certificate-errors"]) as page:
                page.set_default_timeout(_PAGE_MS)
                page.goto(link)
                page.wait_for_selector("#state.good")
                work(page)

        run_in_namespace(lab_names(self.settings.home).netns, browse)

    def answering_expert(self) -> str | None:
        """The expert that completes a chat through the agent's gateway; None if none does."""
        question = {"role": "user", "content": "What is the capital of France?"}
        body = {"model": "auto", "max_tokens": 12, "messages": [question]}
        answer = self.agent("POST", "/v1/chat/completions", self.chat_key(), body)
        is_answered = answer.status == 200 and json.loads(answer.body)["choices"][0]["message"]
        return answer.expert if is_answered and is_answered["content"] else None

    def model_servers(self) -> list[str]:
        """The user of each process that serves a model: `nobody` for a Nomad job."""
        processes = self.inside("ps", "-ww", "-eo", "user=,args=").splitlines()
        servers = (line for line in processes if ".gguf --alias " in line)
        return sorted(line.split()[0] for line in servers)

    def systemds_agent(self) -> str:
        """The program that is systemd's agent now: `flock` as long as it waits."""
        pid = self.inside("systemctl", "show", "-P", "MainPID", "muster-agent.service").strip()
        return self.inside("cat", f"/proc/{pid}/comm").strip()

    def allow_sandbox(self) -> None:
        """Give this container what bubblewrap finds on a real machine: a /proc that nothing
        covers, and a writable /proc/sys/user for the limits of its own user namespace.
        """
        script = (
            "mountpoint -q /proc/sys/user || { mkdir -m 700 /run/whole; cd /run/whole; "
            "mkdir proc; mount -t proc proc proc; mount --bind proc/sys/user /proc/sys/user; }"
        )
        self.inside("sh", "-ec", script)

    def use_sandbox(self, *, as_job: bool) -> dict[str, str]:
        """What `code_runner` and `vision` return to a client confined like the agent's unit, or
        with the files that the running agent's Nomad job sees.
        """
        if as_job:
            pid = self.inside("pgrep", "--full", r"python -m agent_app\.app$").strip()
            confined = ["nsenter", f"--target={pid}", "--mount", "--pid", "--root", "--wd"]
            confined += ["setpriv", "--reuid=musterd", "--regid=musterd", "--clear-groups"]
            confined += ["env", "MUSTER_CONFIG=/etc/muster/muster.toml"]
        else:
            unit = self.inside("cat", "/etc/systemd/system/muster-agent.service")
            hardening = unit[unit.index("WorkingDirectory=") : unit.index("[Install]")]
            confined = ["systemd-run", "--quiet", "--pipe", "--collect"]
            confined += [f"--property={line}" for line in hardening.splitlines() if line]
        client = Path(sandbox_client.__file__).read_text()
        return json.loads(self.inside(*confined, "/opt/muster/.venv/bin/python", "-c", client))

    def bring_speech_models(self) -> None:
        """Copy Whisper and a Piper voice to its `models_folder`."""
        for file in (*whisper_files("base"), *piper_files(speech_language("en").voice)):
            source = model_hub.download(self.settings, file)
            target = f"{self.root}{control_node.MODELS_FOLDER}/{file}"
            subprocess.run(["install", "-D", "--mode=644", source, target], check=True)

    def ask_aloud(self, question: str) -> tuple[str, str]:
        """Speak to the agent with `muster talk` through nginx, from another network namespace.

        Returns what the command prints, and what Whisper hears in the spoken answer.
        """
        asked, answer = self.folder / "question.wav", self.folder / "answer.wav"
        asked.write_bytes(speech.wav(speech.synthesize(question)))
        home = self.root / "var/lib/muster"
        talk = [
            *("ip", "netns", "exec", lab_names(self.settings.home).netns, sys.executable, "-m"),
            *("cli", "talk", "--url", f"https://{self.address}/agent", "--input", asked),
            *("--key-file", home / "keys/agent_chat_key", "--ca-file", home / "ca/ca.crt"),
            *("--output", answer),
        ]
        done = subprocess.run(
            talk, capture_output=True, text=True, check=False, cwd=PRODUCT, timeout=600
        )
        assert done.returncode == 0, done.stdout + done.stderr
        with wave.open(str(answer)) as audio:
            heard = speech.transcribe(audio.readframes(audio.getnframes()), audio.getframerate())
        return done.stdout, heard

    def offer_cluster_programs(self) -> None:
        """Put Consul and Nomad on it, and name the files in the checkout's inventory."""
        variables: dict[str, str] = {}
        for name, ensure in (("consul", ensure_consul), ("nomad", ensure_nomad)):
            program = Path(shutil.copy(ensure(self.settings), self.root / "srv" / name))
            program.chmod(0o755)
            variables |= {f"{name}_file": f"/srv/{name}", f"{name}_file_sha256": sha256_of(program)}
        groups = self.folder / "checkout" / "inventory" / "group_vars"
        (groups / "machines.yml").write_text(yaml.safe_dump(variables))

    def machines(self) -> list[dict[str, object]]:
        """What its registry has, as its own command line prints it."""
        return json.loads(self.inside("muster", "machine", "list", "--json"))


@contextmanager
def laboratory(folder: Path, subnet: str) -> Iterator[Settings]:
    """An empty laboratory with its proxy."""
    require_laboratory()
    settings = Settings(home=folder / "home", lab_subnet=subnet)
    ensure_base(settings)
    try:
        ensure_proxy(settings)
        yield settings
    finally:
        close_connections(folder)
        teardown.cleanup_leftovers(settings)


def close_connections(folder: Path) -> None:
    """End the SSH connections that the playbook has left open."""
    for control in (folder / "cp").glob("*"):
        command = ["ssh", "-S", str(control), "-O", "exit", "any"]
        subprocess.run(command, capture_output=True, check=False, timeout=10)


def boot(settings: Settings, folder: Path) -> Node:
    """Boot a plain Debian 13 with Python's packages at hand."""
    ensure_operator_key(settings)
    machine = control_node.boot(settings)
    bring_wheels(settings, machine, also=expert_packages())
    bring_models(settings, machine)
    if not (folder / "checkout").exists():
        _copy_checkout(folder / "checkout")
    return Node(settings, machine, folder)


def _copy_checkout(to: Path) -> None:
    to.mkdir()
    for part in yaml.safe_load(_VARS.read_text())["__provisioning_api_parts"]:
        source = PRODUCT / part
        if source.is_dir():
            shutil.copytree(source, to / part, ignore=shutil.ignore_patterns("__pycache__"))
        else:
            shutil.copy(source, to / part)
