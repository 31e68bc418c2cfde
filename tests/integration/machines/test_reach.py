"""The probe of `look reach` beside a real name server, in network namespaces with no way out."""

import json
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor

import pytest

from standalone.base.product import PRODUCT
from tests.support import pxe
from tests.support.pxe import SERVER
from tests.support.waiting import wait_for

pytestmark = pytest.mark.root

SILENT, OFF = "10.214.2.50", "10.214.2.51"
# By name server, host and port.
RESULTS = {
    (SERVER, "nas.test", 0): ["reached"],
    (SERVER, "nas", 53): ["reached"],
    (SERVER, "büro.test", 0): ["reached"],
    (SERVER, "nas.test", 1): ["refused"],
    (SERVER, "dual.test", 0): ["reached", "no-route"],
    (SERVER, "nobody.test", 0): ["unknown-name"],
    (SILENT, "nas.test", 0): ["no-dns"],
    (SERVER, SILENT, 0): ["timeout"],
    (SERVER, SILENT, 22): ["timeout"],
    (SERVER, OFF, 22): ["unreachable"],
}


def test_names_and_silent_hosts(tmp_path):
    def reach(case):
        server, host, port = case
        probe = [
            sys.executable,
            "-IS",
            PRODUCT / "standalone/member/probes/reach.py",
            host,
            str(port),
        ]
        script = 'mount --bind "$0" /etc/resolv.conf && exec "$@"'
        command = ["ip", "netns", "exec", wire.client, "sh", "-c", script, tmp_path / server]
        return case, [x["result"] for x in json.loads(subprocess.check_output([*command, *probe]))]

    for server in SERVER, SILENT:
        (tmp_path / server).write_text(f"nameserver {server}\ndomain test\noptions timeout:2\n")
    dns = ["dnsmasq", "--no-daemon", "--conf-file=/dev/null", "--no-resolv", "--local=/#/"]
    dns += [f"--host-record=nas.test,xn--bro-hoa.test,{SERVER}"]
    dns += [f"--host-record=dual.test,{SERVER},2001:db8::1"]
    with pxe.wire(tmp_path) as wire, pxe.running(wire.server, dns, log := tmp_path / "dns.log"):
        nobody = f"neighbour add {SILENT} lladdr 02:00:00:00:00:50 dev wire0"
        subprocess.run(["ip", "-n", wire.client, *nobody.split()], check=True)
        wait_for("dnsmasq", lambda: "started" in log.read_text())
        with ThreadPoolExecutor(len(RESULTS)) as pool:
            assert RESULTS == dict(pool.map(reach, RESULTS))
