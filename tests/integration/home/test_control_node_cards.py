"""`control-node install` must notice a router's DHCP server, or it would start a second one."""

import json
import subprocess
import sys
from pathlib import Path

from standalone.base.product import PRODUCT
from tests.support.laboratory import require_laboratory

# In namespaces of its own: enp2s0 is switched off, has no address, and leads to a router.
_NETWORK = """
ip link add enp2s0 type veth peer name router
ip address add 192.168.77.1/24 dev router
ip link set router up
dnsmasq --conf-file=/dev/null --port=0 --no-ping --pid-file= --dhcp-leasefile="$1/leases" \
    --user=root --dhcp-range=192.168.77.50,192.168.77.60
"$0" -c "$2"
"""
_PROBE = """
import json
from tasks.home.control_node.cards import probe, read_cards
(probed,) = (card for card in probe(["enp2s0"]) if card.name == "enp2s0")
(after,) = (card for card in read_cards() if card.name == "enp2s0")
print(json.dumps([probed.has_cable, probed.dhcp_servers, after.is_up]))
"""


def test_a_router_is_found_on_an_unused_card_which_stays_off(tmp_path: Path) -> None:
    require_laboratory()
    alone = ["unshare", "--net", "--pid", "--fork", "--kill-child"]
    command = [*alone, "sh", "-ec", _NETWORK, sys.executable, str(tmp_path), _PROBE]
    done = subprocess.run(command, capture_output=True, text=True, check=False, cwd=PRODUCT)
    assert 0 == done.returncode, done.stderr
    assert [True, ["192.168.77.1"], False] == json.loads(done.stdout)
    assert "" == (tmp_path / "leases").read_text()
