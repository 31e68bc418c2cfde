"""Real programs fail, and Muster's error quotes the cause, which is not their last line."""

import subprocess

import pytest

from agent_app.tools.machines.ssh import summary
from clients.ssh.shell import CommandResult
from runtime.terminal.failure import host_error
from standalone.base.errors import SetupFailed
from standalone.base.programs import captured, run_checked
from tasks.machines.ansible.events import EventReader
from tasks.models.local.server import ModelServer

BURIED = ["sh", "-c", "exec >&2; seq 9000; ls /absent; seq 9001 9900; exit 1"]


def test_a_program_of_this_host() -> None:
    with pytest.raises(SetupFailed, match="/absent"):
        run_checked(BURIED, "It failed")


def test_a_program_whose_failure_no_caller_expects() -> None:
    with pytest.raises(subprocess.CalledProcessError) as failed:
        captured(BURIED, check=True)
    assert "/absent" in str(host_error(failed.value))


def test_a_command_in_the_chat() -> None:
    done = captured(["df", "--wrong"])
    assert "--wrong" in summary("a", ["df"], done.stdout, done.stderr, 1).to("en")


def test_a_task_of_ansible() -> None:
    result = {"msg": "non-zero return code", "stderr": captured(BURIED).stderr}
    event = EventReader(str).read({"event": "runner_on_failed", "event_data": {"res": result}})
    assert "/absent" in event.text


def test_a_model_server_whose_output_still_reaches_the_log(capfd) -> None:
    server = ModelServer(["/bin/ls", "/absent"], None)
    server.process.wait()
    assert "/absent" in server.cause()
    assert "/absent" in capfd.readouterr().err


def test_a_command_of_an_operation() -> None:
    assert "/absent" in CommandResult(1, "", captured(BURIED).stderr, cut=False).failure
