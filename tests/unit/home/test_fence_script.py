"""The fence's script and its verdict, with fakes for the programs that need a control node."""

import socket
import subprocess
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from threading import Thread

import pytest
import yaml

from fleet.home import active
from fleet.home.active import Standing, Term
from lab.pxe import render
from monitor import fence
from standalone.base.product import PRODUCT

ROLE = PRODUCT / "roles" / "provisioning_api"
UNITS = [f"{name}.service" for name in ("muster-job-names", "muster-dnsmasq", "nomad", "consul")]
FAKES = """
systemctl() { case $1 in stop | --no-block) echo "$*" ;; esac; }
docker() { :; }
timeout() { shift 5; env -u MUSTER_CONFIG MUSTER_HOME="$PWD" "$@"; }
"""


def run_fence(home: Path, standing: Standing, fakes: str = "") -> list[str]:
    """What the script does, without its closing message."""
    active.write(home, standing)
    variables = yaml.safe_load((ROLE / "vars" / "main.yml").read_text())
    variables |= {"provisioning_api_home": str(home), "provisioning_api_checkout": str(PRODUCT)}
    variables["__provisioning_api_services"] = ["muster-api.service", "muster-agent.service"]
    script = render("fence.sh.j2", variables, ROLE).replace("/etc/muster", str(home))
    script = (
        FAKES
        + fakes
        + script.replace("/run/docker.pid", ".").replace("/usr/local/lib/muster/", "echo ")
    )
    return subprocess.check_output(["sh", "-c", script], cwd=home, text=True).splitlines()[:-1]


def test_a_replaced_control_node_is_fenced_until_it_takes_over(tmp_path: Path) -> None:
    assert [] == run_fence(tmp_path, Standing())
    replaced = Standing(successor=Term(number=1, host=socket.gethostname()))
    assert [*(f"stop {unit}" for unit in UNITS), "stop-tasks now"] == run_fence(tmp_path, replaced)
    assert (tmp_path / "fenced").exists()
    assert [f"--no-block start {unit}" for unit in UNITS] == run_fence(tmp_path, Standing())
    assert not (tmp_path / "fenced").exists()


def test_a_former_control_node_that_is_a_member_stops_muster_but_no_jobs(tmp_path: Path) -> None:
    services = "muster-api.service muster-agent.service"
    member = 'timeout() { case "$*" in *verdict) echo member ;; esac; }\n'
    done = run_fence(tmp_path, Standing(), member)
    assert [f"stop {services}", "--no-block try-restart muster-dnsmasq.service"] == done
    assert (True, False) == ((tmp_path / "superseded").exists(), (tmp_path / "fenced").exists())
    done = run_fence(tmp_path, Standing(), "trap 'echo ended' EXIT\n")
    assert [f"--no-block start {services} muster-dnsmasq.service"] == done
    assert not (tmp_path / "superseded").exists()


def test_a_damaged_term_gives_no_verdict() -> None:
    assert "unknown" == fence.verdict(Standing(is_damaged=True), "attic", Term())


def test_the_owner_is_told_what_did_not_stop(tmp_path: Path) -> None:
    received = []

    class Inbox(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            received.append(self.rfile.read(int(self.headers["Content-Length"])))
            self.send_response(200)
            self.end_headers()

    replaced = Standing(successor=Term(number=1, host=socket.gethostname()))
    with HTTPServer(("127.0.0.1", 0), Inbox) as server:
        Thread(target=server.handle_request, daemon=True).start()
        fakes = f"""export MUSTER_NOTIFY_URLS=json://127.0.0.1:{server.server_port}/
            systemctl() {{ [ "$*" != "stop nomad.service" ]; }}
            docker() {{ echo 4711; }}
        """
        with pytest.raises(subprocess.CalledProcessError) as failure:
            run_fence(tmp_path, replaced, fakes)
    assert "are off" not in failure.value.output
    assert b": nomad.service docker" in received[0]
