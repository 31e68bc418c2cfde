"""A former only server asks a real Consul whether the cluster was rebuilt without it."""

import runpy
import shutil
from datetime import UTC, datetime

from fleet.cluster import credentials
from fleet.home.settings import Settings
from standalone.base.product import PRODUCT
from tests.support.cluster import ready_machine
from tests.support.consul import Consul

is_replaced = runpy.run_path(str(PRODUCT / "roles/consul/files/check_replaced.py"))["is_replaced"]


def test_only_a_later_rebuild_keeps_a_server_from_starting(consul_binary, tmp_path):
    settings, folder = Settings(home=tmp_path / "home"), tmp_path / "etc/consul.d/muster"
    secrets, joining = credentials.folder_of(settings), folder / "joining.json"

    def certify(name):
        machine = ready_machine(name, "127.0.0.1", ())
        machine = machine.model_copy(update={"labels": {"cluster": "server"}})
        credentials.prepare(settings, [machine], datetime.now(UTC))
        return secrets / machine.id

    shutil.copytree(certify("old"), folder)
    shutil.copy(secrets / "ca.crt", folder)
    joining.write_text('{"bootstrap_expect": 1}')
    credentials.count_rebuild(settings)
    new = certify("new")
    files = {"ca": secrets / "ca.crt", "cert": new / "node.crt", "key": new / "node.key"}
    tls = {f"{kind}_file": str(path) for kind, path in files.items()} | {"datacenter": "muster"}
    checks = dict.fromkeys(("verify_incoming", "verify_outgoing", "verify_server_hostname"), True)
    consul = Consul(consul_binary, tmp_path / "consul", settings=tls | checks)

    def is_refused():
        return is_replaced("consul", tmp_path, consul.rpc_port)

    try:
        shutil.copytree(tmp_path / "consul/data/serf", tmp_path / "var/lib/consul/serf")
        assert is_refused()
        shutil.copytree(folder, tmp_path / "before")
        shutil.copytree(certify("old"), folder, dirs_exist_ok=True)
        assert not is_refused()
    finally:
        consul.kill()
    assert not is_refused()
    shutil.copytree(tmp_path / "before", folder, dirs_exist_ok=True)
    assert is_refused()  # it remembers
    joining.write_text("{}")
    assert not is_refused()
