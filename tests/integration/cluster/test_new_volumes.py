"""Registering a new application's volume with a real Nomad."""

from clients.cluster import new_volumes
from clients.cluster.nomad import Nomad
from tests.support.nomad import dev_nomad


def test_only_musters_own_registration_is_replaced_or_deleted(tmp_path, monkeypatch):
    monkeypatch.setattr(new_volumes, "_LINKS", str(tmp_path / "links"))
    (folder := tmp_path / "links/srv/shop").mkdir(parents=True)
    with dev_nomad(tmp_path / "nomad") as agent:
        nomad = Nomad(agent.url, machine=agent.machine)

        def registered():
            return [each["ID"] for each in agent.api("GET", "volumes?type=host") or ()]

        assert not new_volumes.register(nomad, agent.machine, "shop", "/srv/missing")
        for _ in range(2):
            assert new_volumes.register(nomad, agent.machine, "shop", "/srv/shop")
        assert 1 == len(registered())
        new_volumes.forget(nomad, "shop")
        assert ([], True) == (registered(), folder.is_dir())
        owners = {"Name": "shop", "HostPath": str(tmp_path), "NodeID": nomad.nodes()[0].id}
        made = agent.api("PUT", "volume/host/register", {"Volume": owners})["Volume"]
        assert not new_volumes.register(nomad, agent.machine, "shop", "/srv/shop")
        assert [made["ID"]] == registered()
