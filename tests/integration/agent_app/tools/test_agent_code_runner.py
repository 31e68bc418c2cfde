"""The tool `code_runner` with real bubblewrap: what it gives back, and when it refuses."""

import asyncio
import os
import shutil
import signal
import subprocess
import sys
import textwrap
import time
from pathlib import Path
from typing import Any

import psutil
import pytest

from agent_app.errors import ToolFailed, ToolRefused
from agent_app.records import Caller, ToolResult
from agent_app.sandbox.workspaces import Workspace
from agent_app.tools.code_runner import make_tools
from catalogue.operation import Risk
from fleet.home.settings import Settings
from standalone.base.errors import SetupFailed
from standalone.base.product import PRODUCT
from tests.support.waiting import wait_for

needs_bwrap = pytest.mark.skipif(shutil.which("bwrap") is None, reason="there is no bubblewrap")
CALLER = Caller(conversation="c-1", turn="t", requester="local")


def run(
    settings: Settings, code: str, *, search_path: str | None = None, **more: Any
) -> ToolResult:
    (tool,) = make_tools(settings, search_path=search_path)
    arguments = {"language": "python", "code": code} | more
    assert Risk.READ == tool.risk(arguments)

    async def call() -> ToolResult:
        return await tool.run(arguments, CALLER)

    return asyncio.run(call())


def sleepers(seconds: str) -> list[psutil.Process]:
    found = []
    for process in psutil.process_iter():
        try:
            if process.cmdline() == ["sleep", seconds]:
                found.append(process)
        except psutil.Error:
            continue
    return found


@needs_bwrap
def test_streams_and_exit_code_stay_apart(tmp_path: Path) -> None:
    """Each is given by itself; escape sequences and control letters are taken out."""
    code = (
        "import sys; print('\\x1b[31mred\\x1b[0m\\x07'); print('bad', file=sys.stderr); sys.exit(3)"
    )
    result = run(Settings(home=tmp_path), code)
    assert not result.ok
    assert (3, "red\n", "bad\n") == tuple(
        result.data[key] for key in ("exit_code", "stdout", "stderr")
    )
    assert not result.untrusted
    assert "exit code 3" in result.text


@needs_bwrap
def test_files_go_in_and_come_out_by_name(tmp_path: Path) -> None:
    """Only the named ones, whole; what read a file is untrusted."""
    settings = Settings(home=tmp_path)
    workspace = Workspace(settings, "c-1")
    content = os.urandom(3_000_000)
    workspace.write("Bild 1.bin", content)
    workspace.write("other", b"unseen")
    result = run(
        settings,
        "import os; print(sorted(os.listdir('.')))\n"
        "open('out.bin', 'wb').write(open('Bild 1.bin', 'rb').read()[::-1]); open('extra', 'w')",
        inputs=["Bild 1.bin"],
        outputs=["out.bin", "absent"],
    )
    assert result.ok
    assert result.untrusted
    assert "['Bild 1.bin']\n" == result.data["stdout"]
    assert content[::-1] == workspace.read("out.bin")
    assert {"absent": "No such file or directory"} == result.data["missing"]
    assert ["Bild 1.bin", "other", "out.bin"] == workspace.names()


@needs_bwrap
def test_conversations_see_their_own_files_alone(tmp_path: Path) -> None:
    """Another conversation's file is not there."""
    settings = Settings(home=tmp_path)
    Workspace(settings, "c-2").write("secret", b"x")
    with pytest.raises(ToolRefused, match="There is no file secret"):
        run(settings, "pass", inputs=["secret"])


@needs_bwrap
def test_runs_leave_nothing_to_each_other(tmp_path: Path) -> None:
    """Every run begins with empty folders."""
    settings = Settings(home=tmp_path)
    run(settings, "open('/tmp/left', 'w'); open('/work/left', 'w'); open('/dev/shm/left', 'w')")
    code = "import os; print(os.listdir('/tmp') + os.listdir('/work') + os.listdir('/dev/shm'))"
    assert "[]\n" == run(settings, code).data["stdout"]


@needs_bwrap
def test_the_shell_has_debians_programs(tmp_path: Path) -> None:
    """Also those that Debian reaches by its alternatives."""
    code = "echo 'a,b' | awk -F, '{print $2}' | sed s/b/c/; seq 3 | sort -r | head -1"
    result = run(Settings(home=tmp_path), code, language="shell")
    assert "c\n3\n" == result.data["stdout"]


@needs_bwrap
def test_a_long_output_is_cut(tmp_path: Path) -> None:
    """Its beginning is kept, and the text says that there was more."""
    result = run(Settings(home=tmp_path, tool_output_limit=1000), "print('x' * 5000)")
    assert result.ok
    assert result.data["cut"]
    assert "x" * 1000 == result.data["stdout"]
    assert "longer" in result.text


@needs_bwrap
def test_the_event_loop_is_not_held(tmp_path: Path) -> None:
    """While code runs, also while it floods, the loop turns."""
    (tool,) = make_tools(Settings(home=tmp_path))
    turns = 0

    async def both() -> None:
        nonlocal turns
        flood = {"language": "shell", "code": "yes"}
        busy = {"language": "python", "code": "import time; time.sleep(1)"}
        runs = asyncio.gather(tool.run(flood, CALLER), tool.run(busy, CALLER))
        while not runs.done():
            await asyncio.sleep(0.01)
            turns += 1
        await runs

    asyncio.run(both())
    assert turns >= 10


@needs_bwrap
def test_a_cancelled_call_ends_the_code(tmp_path: Path) -> None:
    """Nothing of it lives on once the cancellation is through."""
    (tool,) = make_tools(Settings(home=tmp_path))

    async def cancel() -> None:
        call = asyncio.ensure_future(
            tool.run({"language": "shell", "code": "setsid sleep 918273 & sleep 918273"}, CALLER)
        )
        deadline = time.monotonic() + 60
        while len(sleepers("918273")) < 2:
            assert time.monotonic() < deadline, "the code did not start"
            await asyncio.sleep(0.02)
        call.cancel()
        with pytest.raises(asyncio.CancelledError):
            await call

    asyncio.run(cancel())
    wait_for("the end of what it started", lambda: not sleepers("918273"))


@needs_bwrap
def test_killing_the_agent_ends_the_code(tmp_path: Path) -> None:
    """kill -9 of the process that asked takes the sandbox along."""
    program = textwrap.dedent(f"""
        import asyncio, pathlib
        from agent_app.records import Caller
        from agent_app.tools.code_runner import make_tools
        from fleet.home.settings import Settings
        (tool,) = make_tools(Settings(home=pathlib.Path({str(tmp_path)!r})))
        asyncio.run(tool.run(
            {{"language": "shell", "code": "setsid sleep 827364 & sleep 827364", "seconds": 100}},
            Caller(conversation="c", turn="t", requester="local")))
    """)
    agent = subprocess.Popen([sys.executable, "-c", program], cwd=PRODUCT)
    try:
        wait_for("the code starts", lambda: len(sleepers("827364")) == 2)
        os.kill(agent.pid, signal.SIGKILL)
        wait_for("the code ends", lambda: not sleepers("827364"))
    finally:
        agent.kill()
        agent.wait()


def test_without_bubblewrap_nothing_runs(tmp_path: Path) -> None:
    """It says what to install, and the code has not been run."""
    marker = tmp_path / "marker"
    with pytest.raises(SetupFailed, match="apt-get install bubblewrap"):
        run(Settings(home=tmp_path), f"open({str(marker)!r}, 'w')", search_path=str(tmp_path))
    assert not marker.exists()


@needs_bwrap
@pytest.mark.parametrize(
    ("script", "words"),
    [
        (
            "exec unshare -Ur sh -c 'echo 0 > /proc/sys/user/max_user_namespaces; "
            'exec /usr/bin/bwrap "$@"\' sh "$@"',
            "user namespaces",
        ),
        ("exit 1", "exit code 1"),
        ("exit 0", "exit code 0"),
        ("echo 'bwrap: Unknown option --disable-userns' >&2; exit 1", "bubblewrap 0.8"),
    ],
)
def test_without_user_namespaces_nothing_runs(tmp_path: Path, script: str, words: str) -> None:
    """Where bubblewrap cannot do its work the code is refused; it never runs bare."""
    folder = Path("/tmp") / f"muster-bwrap-{os.getpid()}-{abs(hash(script))}"
    folder.mkdir()
    try:
        wrapper = folder / "bwrap"
        wrapper.write_text(f"#!/bin/sh\n{script}\n")
        for path in (folder, wrapper):
            path.chmod(0o755)
        marker = folder / "marker"
        with pytest.raises(SetupFailed, match="nothing was run") as caught:
            run(Settings(home=tmp_path), f"open({str(marker)!r}, 'w')", search_path=str(folder))
        assert words in str(caught.value)
        assert not marker.exists()
    finally:
        shutil.rmtree(folder)


@needs_bwrap
def test_what_does_not_fit_is_not_kept(tmp_path: Path) -> None:
    """A conversation's files are bounded in number; the error says by how much."""
    settings = Settings(home=tmp_path)
    workspace = Workspace(settings, "c-1")
    for number in range(100):
        workspace.write(f"f{number}", b"")
    with pytest.raises(ToolFailed, match="does not fit"):
        run(settings, "open('one-more', 'w')", outputs=["one-more"])
    assert 100 == len(workspace.names())
