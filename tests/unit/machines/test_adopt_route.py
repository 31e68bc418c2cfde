"""Whether Muster's own ssh gets as far as the machine, by what OpenSSH prints."""

from contextlib import nullcontext
from types import SimpleNamespace

import pytest

from cli.commands import machine_add
from standalone.base.errors import SetupFailed

BY_THE_MACHINE = "muster@10.9.1.5: Permission denied (publickey,password)."
BY_A_JUMP_HOST = """gate@10.9.0.1: Permission denied (publickey,password).
kex_exchange_identification: Connection closed by remote host
Connection closed by UNKNOWN port 65535"""


@pytest.mark.parametrize(
    ("said", "outcome"),
    [(BY_THE_MACHINE, nullcontext()), (BY_A_JUMP_HOST, pytest.raises(SetupFailed, match="gate@"))],
    ids=["machine", "jump host"],
)
def test_only_the_machines_own_denial_proves_the_route(settings, monkeypatch, said, outcome):
    async def ssh(*_, **__):
        return SimpleNamespace(exit_code=255, stderr=said.encode())

    monkeypatch.setattr(machine_add, "ssh_command", lambda *_: ["ssh"])
    monkeypatch.setattr(machine_add, "run_child", ssh)
    with outcome:
        machine_add._check_route(settings, SimpleNamespace(address="10.9.1.5", ssh_port=22))
