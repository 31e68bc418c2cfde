"""The script that rewrites a machine's addresses, on files in a folder and with a fake systemd."""

import json

import pytest

from standalone.member import addresses as on_machine

UNIT = "ExecStartPre=-sh -c 'until grep -qwF {} /proc/net/fib_trie; do sleep 1; done'\n"


def files(address, card):
    join = {"retry_interval": "2s", "retry_join": [address]}
    documents = {
        "consul.d/muster/settings": {"bind_addr": address, "server": True},
        "consul.d/muster/joining": join,
        "nomad.d/muster/settings": {
            "advertise": {"http": "127.0.0.1", "rpc": address, "serf": address},
            "bind_addr": address,
            "client": {"network_interface": card},
            "server": {"enabled": True},
        },
        "nomad.d/muster/joining": {part: {"server_join": join} for part in ("client", "server")},
    }
    return {f"etc/{n}.json": json.dumps(d, indent=4) + "\n" for n, d in documents.items()} | {
        "etc/systemd/system/consul.service": UNIT.format(address),
        "etc/muster/first-boot.json": json.dumps({"api_url": f"https://{address}", "ca_file": "x"}),
        "etc/apt/sources.list.d/muster.sources": f"Types: deb\nURIs: http://{address}/debian\n",
        "var/lib/consul/raft/raft.db": "entries",
        "var/lib/nomad/server/raft/raft.db": "entries",
    }


@pytest.fixture
def calls(tmp_path, monkeypatch):
    for name, text in files("10.0.0.1", "eth0").items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
        (tmp_path / name).chmod(0o640)
    made = []
    monkeypatch.setattr(on_machine, "ROOT", tmp_path)
    monkeypatch.setattr(on_machine, "_systemctl", lambda *words, **_: made.append(words))
    monkeypatch.setattr(on_machine, "_status", lambda *_: ["10.0.0.1:8300"])
    monkeypatch.setattr(on_machine, "_interfaces", lambda: {"10.9.0.1": "wlan0"})
    return made


def test_every_copy_is_rewritten_and_an_interruption_stays_visible(tmp_path, calls):
    def unfinished():
        return [agent["is_unfinished"] for agent in on_machine.look()["agents"].values()]

    edit = {"address": "10.9.0.1", "servers": ["10.9.0.1"], "restarts": True}
    urls = {"api": "https://10.9.0.1", "archive": "http://10.9.0.1/debian"}
    on_machine.rewrite({"consul": edit, "nomad": edit}, urls)
    wanted = files("10.9.0.1", "wlan0")
    assert wanted == {name: (tmp_path / name).read_text() for name in wanted}
    assert {0o640} == {(tmp_path / name).stat().st_mode & 0o777 for name in wanted}
    assert [(do, unit) for unit in ("nomad", "consul") for do in ("stop", "reset-failed")] == calls
    assert [True, True] == unfinished()
    on_machine.start()
    assert ["consul", "nomad"] == [words[-1] for words in calls if words[0] == "start"]
    assert [False, False] == unfinished()
