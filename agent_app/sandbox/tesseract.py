"""Runs OCR with Debian's tesseract in a subprocess."""

import shutil

from agent_app.errors import ToolFailed
from agent_app.plain_text import one_line, plain
from fleet.errors import SetupFailed
from fleet.host.children import run_child

_SECONDS = 45.0
# One block of text of one size, as on a console.
_BLOCK = "6"


async def read_text(png: bytes, *, limit: int, search_path: str | None = None) -> str:
    """The text recognised in a picture, without invisible characters; empty if there is none.

    `limit` is in bytes. Raises SetupFailed without tesseract, ToolFailed when it fails.
    """
    program = shutil.which("tesseract", path=search_path)
    if program is None:
        raise SetupFailed(
            "tesseract is not installed, so text in pictures cannot be read.",
            remedy="Install it: apt-get install tesseract-ocr",
        )
    ended = await run_child(
        [program, "stdin", "stdout", "-l", "eng", "--psm", _BLOCK],
        timeout=_SECONDS,
        limit=limit,
        stdin=png,
        environment={"OMP_THREAD_LIMIT": "1", "LANG": "C.UTF-8"},
    )
    if ended.stopped is not None or ended.exit_code != 0:
        why = ended.stopped or one_line(plain(ended.stderr), 200)
        raise ToolFailed(f"tesseract could not read the picture: {why}.")
    lines = (line.rstrip() for line in plain(ended.stdout).splitlines())
    return "\n".join(line for line in lines if line)
