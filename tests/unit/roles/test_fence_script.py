"""The fence's script and its verdict, with fakes for the programs that need a control node."""

import socket
import subprocess
from pathlib import Path

import yaml

from fleet import active
from fleet.active import Standing, Term
from fleet.settings import CHECKOUT
from lab.pxe import render
from monitor import fence

ROLE = CHECKOUT / "roles" / "provisioning_api"
UNITS = [f"{name}.service" for name in ("muster-job-names", "muster-dnsmasq", "nomad", "consul")]
FAKES = """
systemctl() { case $1 in stop | --no-block) echo "$*" ;; esac; }
timeout() { shift 5; env -u MUSTER_CONFIG MUSTER_HOME="$PWD" "$@"; }
"""


def run_fence(home: Path, standing: Standing) -> list[str]:
    """What the script does, without its closing message."""
    active.write(home, standing)
    variables = yaml.safe_load((ROLE / "vars" / "main.yml").read_text())
    variables |= {"provisioning_api_home": str(home), "provisioning_api_checkout": str(CHECKOUT)}
    script = render("fence.sh.j2", variables, ROLE).replace("/etc/muster", str(home))
    script = FAKES + script.replace("/usr/local/lib/muster/", "echo ")
    return subprocess.check_output(["sh", "-c", script], cwd=home, text=True).splitlines()[:-1]


def test_a_replaced_control_node_is_fenced_until_it_takes_over(tmp_path: Path) -> None:
    assert [] == run_fence(tmp_path, Standing())
    replaced = Standing(successor=Term(number=1, host=socket.gethostname()))
    assert [*(f"stop {unit}" for unit in UNITS), "stop-tasks now"] == run_fence(tmp_path, replaced)
    assert (tmp_path / "fenced").exists()
    assert [f"--no-block start {unit}" for unit in UNITS] == run_fence(tmp_path, Standing())
    assert not (tmp_path / "fenced").exists()


def test_a_damaged_term_gives_no_verdict() -> None:
    assert "unknown" == fence.verdict(Standing(is_damaged=True), "attic", Term())
