"""Runs OCR with Debian's tesseract, in a subprocess or in the sandbox's service."""

import shutil
from pathlib import Path

from agent_app.errors import ToolFailed
from agent_app.sandbox.sandbox import Execution, Limits
from agent_app.sandbox.service import run_in_service
from fleet.base.plain_text import one_line, plain
from fleet.base.processes.children import Ended, run_child
from standalone.base.errors import SetupFailed

_SECONDS = 45.0
# One block of text of one size, as on a console.
_OPTIONS = ("stdout", "-l", "eng+deu", "--psm", "6")
_PAGE = "page.png"
_NOT_FOUND = 127


async def read_text(
    png: bytes, *, limit: int, search_path: str | None = None, socket: Path | None = None
) -> str:
    """The text recognised in a picture, without invisible characters; empty if there is none.

    `limit` is in bytes. `socket` is that of the sandbox's service, if there is one. Raises
    SetupFailed without tesseract, ToolFailed when it fails.
    """
    if socket is None:
        ended = await _run_here(png, limit, search_path)
    else:
        command = ("/usr/bin/env", "OMP_THREAD_LIMIT=1", "tesseract", _PAGE, *_OPTIONS)
        execution = Execution(command=command, program=b"", files={_PAGE: png})
        ended = (
            await run_in_service(socket, execution, Limits(seconds=_SECONDS, output=limit))
        ).ended
    if ended.exit_code == _NOT_FOUND:
        raise _not_installed()
    if ended.stopped is not None or ended.exit_code != 0:
        why = ended.stopped or one_line(plain(ended.stderr), 200)
        raise ToolFailed(f"tesseract could not read the picture: {why}.")
    lines = (line.rstrip() for line in plain(ended.stdout).splitlines())
    return "\n".join(line for line in lines if line)


async def _run_here(png: bytes, limit: int, search_path: str | None) -> Ended:
    program = shutil.which("tesseract", path=search_path)
    if program is None:
        raise _not_installed()
    return await run_child(
        [program, "stdin", *_OPTIONS],
        timeout=_SECONDS,
        limit=limit,
        stdin=png,
        environment={"OMP_THREAD_LIMIT": "1", "LANG": "C.UTF-8"},
    )


def _not_installed() -> SetupFailed:
    return SetupFailed(
        "tesseract is not installed, so text in pictures cannot be read.",
        remedy="Install it: apt-get install tesseract-ocr tesseract-ocr-deu",
    )
