"""A plain Debian 13 becomes a control node by the playbook, and works as one.

The last tests make it a cluster of one, in which its agent and model are jobs.
"""

import json
import re
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import pytest
from websockets.exceptions import InvalidStatus

from agent_app.memory.reference import compare
from fleet.base.checksums import sha256_of
from lab.control_node import MODEL, MODELS_FOLDER
from standalone.base.polling import wait_until
from tasks.models.export_embedder import export_embedder
from tests.support import sandbox_client
from tests.support.control_node import NAME, Node, Run, boot, laboratory
from tests.support.waiting import wait_for

# What systemd-analyze calls "OK" ends at 5; the API and what runs beside it must be well below.
EXPOSURE = {
    "muster-prefect": 2.5,
    "muster-api": 2.5,
    "muster-engine": 2.5,
    "muster-worker": 2.5,
    "muster-agent": 2.5,
    "muster-expert": 2.5,
    "muster-sandbox@run": 3.0,
    "muster-certificate": 2.5,
    "muster-dnsmasq": 4.5,
    "nginx": 4.5,
}
pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(3600)]
_HEALTH = "http://127.0.0.1:8000/healthz"
_CACHED_MODELS = "/var/cache/muster/models"
_MODEL_JOB = f"expert-{MODEL}"
_SECONDS = 600


@dataclass(frozen=True)
class Made:
    """The machine after three runs of the playbook: without an agent, as control nodes once were;
    with one; and once more.
    """

    node: Node
    first: Run
    upgrade: Run
    second: Run


@pytest.fixture(scope="module")
def made(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Made]:
    folder = tmp_path_factory.mktemp("control")
    with laboratory(folder, "10.214.2.0/24") as settings:
        node = boot(settings, folder)
        node.offer_cluster_programs()
        alone = node.play(variables={"provisioning_api_agent": False})
        yield Made(node, alone, node.play(), node.play())


@pytest.fixture
def node(made: Made) -> Node:
    """The control node, if the runs made one with an agent."""
    assert (0, 0) == (made.first.code, made.upgrade.code), made.first.output + made.upgrade.output
    return made.node


def test_a_plain_debian_becomes_a_control_node(made: Made) -> None:
    """One run of the playbook passes and changes the machine."""
    assert made.first.code == 0, made.first.output
    assert made.first.changed > 0


def test_a_second_run_changes_nothing(made: Made) -> None:
    """Another run passes, changes nothing, and has nothing to warn of."""
    assert made.second.code == 0, made.second.output
    assert made.second.changed == 0, made.second.output
    assert "WARNING" not in made.second.output


def test_a_run_that_was_broken_off_is_made_good(node: Node) -> None:
    """A unit that was written, but not taken up, is by the next run; nothing else restarts."""
    before = main_pids(node)
    node.inside("touch", "/etc/systemd/system/muster-api.service")
    run = node.play("--tags=start")
    assert (0, 1) == (run.code, run.changed), run.output
    after = main_pids(node)
    assert ["api"] == [name for name, pid in after.items() if pid != before[name]]


def main_pids(node: Node) -> dict[str, str]:
    """The main process of each of Muster's units that goes on."""
    names = ("prefect", "api", "engine", "worker", "agent", "expert")
    shown = [f"muster-{name}.service" for name in names]
    found = node.inside("systemctl", "show", "-P", "MainPID", *shown).split()
    return dict(zip(names, found, strict=True))


def test_the_doctor_may_listen_for_dhcp_servers(node: Node) -> None:
    """On its own command line, which works as the user of Muster."""
    said = node.attempt("muster", "doctor", "--listen", "eth0")
    assert "Cannot search for DHCP servers" not in said.stdout + said.stderr
    assert said.stdout


def test_a_command_compiles_nothing(node: Node) -> None:
    """Its user cannot store bytecode, so it would compile at every start."""
    listed = node.attempt("env", "PYTHONVERBOSE=1", "muster", "machine", "list")
    loaded = re.findall(r"^# code object from '?(/opt/muster/[^'\n]+)", listed.stderr, re.MULTILINE)
    assert {".pyc"} == {Path(each).suffix for each in loaded}


def test_nothing_failed(node: Node) -> None:
    """No unit of the machine has failed."""
    assert node.inside("systemctl", "--failed", "--plain", "--no-legend").strip() == ""


@pytest.mark.parametrize("unit", sorted(EXPOSURE))
def test_units_are_hardened(node: Node, unit: str) -> None:
    """systemd itself rates the exposure of each unit, and it is low."""
    said = node.inside("systemd-analyze", "security", "--no-pager", f"{unit}.service")
    found = re.search(r"Overall exposure level for \S+: ([0-9.]+)", said)
    assert found, said
    assert float(found[1]) <= EXPOSURE[unit], said


def test_its_agent_runs_code_and_reads_pictures(node: Node) -> None:
    """Through the sandbox's socket, although its own unit may not create namespaces."""
    node.allow_sandbox()
    assert sandbox_client.EXPECTED == node.use_sandbox(as_job=False)


def test_nothing_of_ours_runs_as_root(node: Node) -> None:
    """Every process of the units of Muster belongs to a user of its own."""
    users: set[str] = set()
    for unit in ("prefect", "api", "engine", "worker", "agent", "expert", "dnsmasq"):
        shown = node.inside("systemctl", "show", "-P", "MainPID", f"muster-{unit}.service")
        users.add(node.inside("ps", "-o", "user=", "-p", shown.strip()).strip())
    assert users == {"musterd", "dnsmasq"}


def test_secrets_are_for_their_users_alone(node: Node) -> None:
    """Settings, secret and keys cannot be read by others."""
    paths = {
        "/etc/muster/muster.toml": "640 root:musterd",
        "/etc/muster/prefect-auth": "600 root:root",
        "/var/lib/muster/ca/ca.key": "600 musterd:musterd",
        "/var/lib/muster/ca/server.key": "600 musterd:musterd",
        "/var/lib/muster/keys/operator_ed25519": "600 musterd:musterd",
    }
    assert paths == {path: node.inside("stat", "-c", "%a %U:%G", path).strip() for path in paths}


def test_the_api_answers_under_its_certificate(node: Node) -> None:
    """A client that trusts the authority alone, and is strict, reaches the API by HTTPS."""
    authority = (node.root / "var/lib/muster/ca/ca.crt").read_text()
    with node.https(authority) as opened:
        opened.sendall(b"GET /healthz HTTP/1.0\r\n\r\n")
        answer = b"".join(iter(lambda: opened.recv(4096), b""))
    assert answer.startswith(b"HTTP/1.1 200 ")


def test_the_browser_ca_is_enough_under_name_and_address(node: Node) -> None:
    saved = "/run/browser-ca.crt"
    node.inside("curl", "-fs", "-o", saved, f"http://{node.address}/agent/browser-ca.crt")
    curl = ["curl", "-fs", "--cacert", saved, "--resolve", f"muster.local:443:{node.address}"]
    for host in ("muster.local", node.address):
        node.inside(*curl, f"https://{host}/healthz")


def test_people_talk_to_it_from_elsewhere(node: Node) -> None:
    """From another network namespace, by TLS: the right key gets the agent's status and an answer
    with the machines there are; a wrong one gets neither.
    """
    node.inside("muster", "machine", "add", "node-9")
    key = node.chat_key()
    assert 200 == node.agent("GET", "/", None).status
    status = node.agent("GET", "/api/status", key)
    assert 200 == status.status, status.body
    assert "degraded" in json.loads(status.body)
    said = node.agent("POST", "/api/chat", key, {"text": "which machines are there"})
    assert "node-9" in json.loads(said.body)["text"]
    for wrong in ("wrong", None):
        refused = node.agent("GET", "/api/status", wrong)
        assert 401 == refused.status
        assert b"degraded" not in refused.body


def test_a_link_signs_a_browser_in(node: Node) -> None:
    """Root on the control node gets it, for the address at which nginx serves the page."""
    said = node.inside("muster", "sign-in")
    (token,) = re.findall(rf"https://{node.address}/agent/#sign-in=(\S+)", said)
    assert 201 == node.agent("POST", "/session", None, {"token": token}).status
    assert 201 != node.agent("POST", "/session", None, {"token": token}).status


def test_the_pages_socket_opens(node: Node) -> None:
    """By the ticket that the page fetches; without one it is refused."""
    ticket = json.loads(node.agent("POST", "/api/ticket", node.chat_key()).body)["ticket"]
    with node.socket(f"?ticket={ticket}") as opened:
        assert "kind" in json.loads(opened.recv(timeout=30))
    with pytest.raises(InvalidStatus, match="401"), node.socket("?ticket=another"):
        pass


def test_a_spoken_question_is_answered_through_nginx(node: Node) -> None:
    """The speech processes run inside the agent's hardened unit."""
    node.bring_speech_models()
    node.inside("muster", "machine", "add", "kitchen")
    said, heard = node.ask_aloud("Which machines are there?")
    assert "kitchen" in said
    assert "ready" in heard.lower()  # Whisper often misspells names


def test_the_model_is_made_once_and_served_by_its_hash(node: Node, tmp_path: Path) -> None:
    """Another host takes the control node's embedding model by HTTPS, and it is the one that this
    host makes; its vectors are compared on the way.
    """
    made = export_embedder(tmp_path, check=compare)
    home = "/root/laptop"
    node.inside(
        "env",
        f"MUSTER_HOME={home}",
        f"MUSTER_CACHE_DIR={home}/cache",
        "/opt/muster/muster",
        "memory",
        "embeddings",
        "--from",
        f"https://{node.address}/embeddings/{made.name}",
        "--ca",
        "/var/lib/muster/ca/ca.crt",
    )
    for path in made.iterdir():
        taken = node.root / f"{home}/cache/embeddings/{made.name}/{path.name}".lstrip("/")
        assert sha256_of(path) == sha256_of(taken)


def test_the_play_says_where_the_model_is(made: Made) -> None:
    """The command for other hosts stands in the play's output, also when nothing changed."""
    for run in (made.first, made.second):
        said = rf"memory embeddings --from http://{made.node.address}/embeddings/[0-9a-f]{{64}}"
        assert re.search(said, run.output), run.output


def test_a_control_node_without_its_model_is_told(node: Node) -> None:
    """Where the model cannot be had the play passes, and says why and what to do."""
    models = node.root / "var/cache/muster/embeddings"
    (kept,) = models.glob("[0-9a-f]*")
    aside = kept.rename(models / ".aside")
    node.inside("mv", MODELS_FOLDER, f"{MODELS_FOLDER}.aside")
    try:
        nowhere = {"HF_HUB_OFFLINE": "1"}
        run = node.play(
            "--tags=embeddings", variables={"provisioning_api_pip_environment": nowhere}
        )
    finally:
        aside.rename(kept)
        node.inside("mv", f"{MODELS_FOLDER}.aside", MODELS_FOLDER)
    assert (0, 0) == (run.code, run.changed), run.output
    assert "forbids downloading" in run.output
    assert "with --tags embeddings" in run.output


@pytest.mark.parametrize("year", [2011, 2015, 2026])
def test_a_dead_battery_does_not_matter(node: Node, year: int) -> None:
    """The served certificate is good for a client that lives in another year."""
    then = node.inside("date", "-d", f"{year}-12-01", "+%s").strip()
    folder = "/var/lib/muster/ca"
    said = node.inside(
        "openssl",
        "verify",
        "-x509_strict",
        "-attime",
        then,
        "-verify_ip",
        node.address,
        "-CAfile",
        f"{folder}/ca.crt",
        f"{folder}/server.crt",
    )
    assert said.strip() == f"{folder}/server.crt: OK"


_PREFECT = "http://127.0.0.1:4200/"


def test_prefect_wants_its_secret(node: Node) -> None:
    """Prefect's API refuses who does not bring the secret made here."""
    ask = ["curl", "-s", "-o", "/dev/null", "-w", "%{http_code}"]
    url = "http://127.0.0.1:4200/api/admin/version"
    secret = (node.root / "etc/muster/prefect-auth").read_text().strip()
    assert node.inside(*ask, url) == "401"
    assert node.inside(*ask, "-u", secret, url) == "200"


def test_prefect_has_its_page(node: Node) -> None:
    """Retry is a button there; its files are made at the start, beside read-only packages."""
    secret = (node.root / "etc/muster/prefect-auth").read_text().strip()
    page = node.inside("curl", "-fsL", "-u", secret, "-H", "Accept: text/html", _PREFECT)
    assert "<title>Prefect" in page


def test_flows_are_deployed(node: Node) -> None:
    """Prefect, on PostgreSQL, knows the flow of a call home, and a worker waits for runs."""
    secret = (node.root / "etc/muster/prefect-auth").read_text().strip()
    url = "http://127.0.0.1:4200/api/deployments/name/handle-call-home/handle-call-home"
    assert json.loads(node.inside("curl", "-fs", "-u", secret, url))["name"] == "handle-call-home"
    tables = ["runuser", "-u", "musterd", "--", "psql", "-tAc", "SELECT count(*) > 0 FROM flow"]
    assert node.inside(*tables, "prefect").strip() == "t"


def test_logs_can_be_read_by_the_doctor(node: Node) -> None:
    """What nginx and dnsmasq wrote is readable by the user of Muster, also after rotation."""
    logs = ("/var/log/muster/nginx-access.log", "/var/log/muster/dnsmasq.log")
    for log in logs:
        node.inside("runuser", "-u", "musterd", "--", "test", "-r", log)
    node.inside("logrotate", "--force", "/etc/logrotate.d/muster-pxe")
    node.inside("logrotate", "--force", "/etc/logrotate.d/muster")
    node.inside("curl", "-fs", "--retry", "5", "http://127.0.0.1/healthz")
    for log in logs:
        node.inside("runuser", "-u", "musterd", "--", "test", "-r", log)
        assert (node.root / f"{log}.1".lstrip("/")).exists() or log.endswith("dnsmasq.log")


def test_the_local_repository_brings_the_registry_back(node: Node) -> None:
    """Nobody has set it up, and it opens without the home's kit."""

    def has_backup() -> bool:
        return bool(list(node.root.glob("var/backups/muster/local-*/reserve/*")))

    wait_until(has_backup, what="the first backup", timeout=_SECONDS)
    added = json.loads(node.inside("muster", "machine", "add", "node-7", "--json"))
    noise = {"kind": "fact", "text": "node-7 has a loud fan", "machine": "node-7"}
    kept_fact = json.loads(node.agent("POST", "/api/memory", node.chat_key(), noise).body)
    node.inside("muster", "backup", "create", timeout=_SECONDS)

    node.inside("rm", "/var/lib/muster/recovery_kit.json")
    node.agent("DELETE", f"/api/memory/{kept_fact['id']}", node.chat_key())
    # What a newer Muster would have added, which refers to what the copy has.
    newer = "CREATE TABLE newer (machine TEXT REFERENCES machines); TRUNCATE machines CASCADE"
    node.inside("runuser", "-u", "musterd", "--", "psql", "-qc", newer, "muster")
    node.inside("muster", "backup", "restore", "/var/backups/muster", "--yes", timeout=_SECONDS)
    wanted = (added["machine_id"], "node-7")
    assert wanted in [(each["id"], each["name"]) for each in node.machines()]
    wait_until(lambda: 200 == node.agent("GET", "/", None).status, what="the agent", timeout=120)
    remembered = json.loads(node.agent("GET", "/api/memory", node.chat_key()).body)
    assert noise["text"] in [each["text"] for each in remembered]


def test_an_update_removes_the_nightly_timer_and_keeps_its_files(node: Node) -> None:
    units, old = node.root / "etc/systemd/system", node.root / "var/backups/muster/keys-old.tar"
    (units / "muster-backup.service").write_text("[Service]\nType=oneshot\nExecStart=false\n")
    timer = "[Timer]\nOnCalendar=03:30\n[Install]\nWantedBy=timers.target\n"
    (units / "muster-backup.timer").write_text(timer)
    old.touch()
    node.inside("systemctl", "enable", "--now", "muster-backup.timer")
    assert 0 != node.attempt("systemctl", "start", "muster-backup.service").returncode
    run = node.play("--tags=backup")
    assert 0 == run.code, run.output
    listing = ("list-units", "--state=loaded,active,failed", "--no-legend", "muster-backup*")
    assert "" == node.inside("systemctl", *listing)
    assert ([], True) == (list(units.rglob("muster-backup*")), old.exists())


def test_a_control_node_is_one_of_its_own_machines(node: Node) -> None:
    assert "ready" == _itself(node)["state"]


def test_root_previews_the_playbook_by_hand(node: Node) -> None:
    """The service's user runs it, and cannot write to root's home."""
    preview = ("playbook.yaml", "--limit", NAME, "--check", "--tags", "packages")
    said = node.inside("env", "HOME=/root", "muster", "ansible", "playbook", *preview)
    assert f"ok: [{NAME}]" in said


@pytest.mark.parametrize(
    ("command", "said"),
    [
        ("package remove nginx --on", "Refused. This removes nginx"),
        ("package remove postgresql --on", "Refused. This removes postgresql"),
        ("service stop muster-dnsmasq --on", "Refused. This stops muster-dnsmasq"),
        ("service restart muster-api --on", "which Muster itself needs"),
        ("machine reboot", "is the control node"),
    ],
)
def test_the_guard_knows_the_control_node(node: Node, command: str, said: str) -> None:
    done = node.attempt("muster", *command.split(), NAME, "--plan")
    assert said in " ".join((done.stdout + done.stderr).split())


def test_a_control_node_checks_health(node: Node) -> None:
    """Its hardened API unit reads the exporter over SSH, and writes PostgreSQL and TODO.md."""

    def health() -> dict:
        return _itself(node)["health"]

    wait_for("readings", lambda: health()["readings"]["load"] is not None, _SECONDS)
    assert "online" == health()["status"]
    address = _itself(node)["address"]
    # While the machine can prove its host key, Muster corrects a wrong address at once.
    node.inside("systemctl", "stop", "ssh.socket", "ssh.service")
    node.inside("muster", "machine", "address", NAME, "10.214.3.250")  # unused in the laboratory
    try:
        wait_for("the entry", lambda: "offline" in node.inside("muster", "todo", "list"), _SECONDS)
        assert 3 == node.attempt("muster", "status").returncode
    finally:
        node.inside("systemctl", "start", "ssh.service")
        node.inside("muster", "machine", "address", NAME, address)
    wait_for("the tick", lambda: "offline" not in node.inside("muster", "todo", "list"), _SECONDS)


def test_its_agent_moves_into_the_cluster_without_a_model(node: Node) -> None:
    """The job serves while systemd's agent waits. A model that cannot be had goes to TODO.md."""
    wait_for("systemd's model", lambda: "local" == node.answering_expert(), _SECONDS)
    for folder in (MODELS_FOLDER, _CACHED_MODELS):
        node.inside("mv", folder, f"{folder}.aside")
    try:
        formed = node.inside("muster", "cluster", "create", "--yes", timeout=2 * _SECONDS)
    finally:
        for folder in (MODELS_FOLDER, _CACHED_MODELS):
            node.inside("sh", "-ec", 'rm -rf "$0"; mv "$0.aside" "$0"', folder)
    assert "The agent runs as the job pipecatapp on control-1." in formed
    assert "The cluster works: 1 server (control-1)." in node.inside("muster", "cluster", "status")
    assert "flock" == node.systemds_agent()
    _check_that_it_answers(node)
    node.allow_sandbox()
    assert sandbox_client.EXPECTED == node.use_sandbox(as_job=True)
    assert ["bootstrap-agent+model"] == _todo(node)
    assert "local" == node.answering_expert()


def test_its_model_moves_into_the_cluster_and_back(node: Node) -> None:
    """The model runs once. A job that the owner stopped stays so, and systemd's takes over."""
    assert "1 machine serves" in node.inside("muster", "cluster", "agent", timeout=_SECONDS)
    assert [] == _todo(node)
    wait_for("the job alone", lambda: ["nobody"] == node.model_servers(), _SECONDS)
    wait_for("the job's answer", lambda: _MODEL_JOB == node.answering_expert(), _SECONDS)

    node.inside("muster", "job", "stop", _MODEL_JOB, timeout=_SECONDS)
    assert "No model job runs." in node.inside("muster", "cluster", "agent", timeout=_SECONDS)
    wait_for("systemd's model alone", lambda: ["musterd"] == node.model_servers(), _SECONDS)
    wait_for("its answer", lambda: "local" == node.answering_expert(), _SECONDS)


def test_systemds_agent_takes_over_when_the_job_ends(node: Node) -> None:
    node.inside("muster", "job", "stop", "pipecatapp", "--force", timeout=_SECONDS)
    wait_for("systemd's agent", lambda: "flock" != node.systemds_agent(), _SECONDS)
    wait_for("an answer", lambda: 0 == node.attempt("curl", "--fail", _HEALTH).returncode, _SECONDS)
    _check_that_it_answers(node)


def _itself(node: Node) -> dict:
    return next(each for each in node.machines() if each["name"] == NAME)


def _todo(node: Node) -> list[str]:
    """The open entries about the bootstrap; a busy host adds health alerts."""
    entries = json.loads(node.inside("muster", "todo", "list", "--json"))
    return [entry["flow"] for entry in entries if entry["flow"].startswith("bootstrap-agent")]


def _check_that_it_answers(node: Node) -> None:
    said = node.agent("POST", "/api/chat", node.chat_key(), {"text": "which machines are there"})
    assert NAME in said.body.decode(), said
