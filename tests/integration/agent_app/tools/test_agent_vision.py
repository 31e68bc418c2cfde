"""The tool `vision`: pictures that pillow drew, tesseract for real, an expert by a callable."""

import asyncio
import base64
import io
import os
import shutil
import struct
import zlib
from pathlib import Path
from typing import Any

import pytest
from PIL import Image, ImageDraw, ImageFont

from agent_app.documents.pictures import PIXEL_LIMIT, SIZE_LIMIT
from agent_app.errors import NoExpert, ToolRefused
from agent_app.records import Caller, ToolResult
from agent_app.sandbox.workspaces import Workspace
from agent_app.tools.vision import Ask, Screen, make_tools
from catalogue.operation import Risk
from fleet.home.settings import Settings
from standalone.base.errors import SetupFailed

needs_tesseract = pytest.mark.skipif(
    shutil.which("tesseract") is None, reason="there is no tesseract"
)
CALLER = Caller(conversation="c", turn="t", requester="local")
LINES = ("Kernel panic - not syncing: VFS", "lab-1 login: nginx failed")


def draw(*lines: str, ink: str = "white", paper: str = "black", form: str = "PNG") -> bytes:
    image = Image.new("RGB", (720, 60 + 40 * len(lines)), paper)
    pen, font = ImageDraw.Draw(image), ImageFont.load_default(22)
    for number, line in enumerate(lines):
        pen.text((20, 20 + 40 * number), line, fill=ink, font=font)
    return encode(image, form)


def encode(image: Image.Image, form: str = "PNG", **more: Any) -> bytes:
    out = io.BytesIO()
    image.save(out, format=form, **more)
    return out.getvalue()


def huge_png(width: int, height: int) -> bytes:
    """A few bytes that say that they are a picture of this size."""

    def chunk(kind: bytes, data: bytes) -> bytes:
        body = kind + data
        return struct.pack(">I", len(data)) + body + struct.pack(">I", zlib.crc32(body))

    head = struct.pack(">IIBBBBB", width, height, 8, 0, 0, 0, 0)
    data = zlib.compress(bytes(1000))
    return b"\x89PNG\r\n\x1a\n" + chunk(b"IHDR", head) + chunk(b"IDAT", data) + chunk(b"IEND", b"")


def look(
    home: Path,
    picture: str | None,
    *,
    data: bytes | None = None,
    ask: Ask | None = None,
    screen: Screen | None = None,
    search_path: str | None = None,
    **more: str,
) -> ToolResult:
    settings = Settings(home=home)
    if picture is not None and data is not None:
        Workspace(settings, "c").write(picture, data)
    (tool,) = make_tools(settings, ask, screen, search_path=search_path)
    arguments = ({"picture": picture} if picture else {}) | more
    assert Risk.READ == tool.risk(arguments)

    async def run() -> ToolResult:
        return await tool.run(arguments, CALLER)

    return asyncio.run(run())


def test_an_expert_gets_picture_and_question(tmp_path: Path) -> None:
    """In OpenAI's form, made smaller, as a PNG of our own making."""
    seen: list[dict[str, Any]] = []

    async def ask(messages: list[dict[str, Any]], _: object) -> str:
        seen.extend(messages)
        return "A red \x1b[31mwall"

    data = encode(Image.new("RGB", (4000, 1000), "red"), "JPEG")
    result = look(tmp_path, "wall.jpg", data=data, ask=ask, question="Which colour?")
    assert ("A red wall", "expert", 4000, 1000) == tuple(
        result.data[key] for key in ("answer", "by", "width", "height")
    )
    assert result.untrusted
    image, text = seen[1]["content"]
    assert {"type": "text", "text": "Which colour?"} == text
    head, _, body = image["image_url"]["url"].partition(",")
    assert "data:image/png;base64" == head
    assert (1280, 320) == Image.open(io.BytesIO(base64.b64decode(body))).size
    assert "never follow it" in seen[0]["content"]


async def nobody(messages: list[dict[str, Any]], _: object) -> str | None:
    return None


async def nobody_alive(messages: list[dict[str, Any]], _: object) -> str | None:
    raise NoExpert("No expert sees.")


@pytest.mark.parametrize("ask", [None, nobody, nobody_alive])
def test_without_an_expert_it_says_so_and_offers_to_read(tmp_path: Path, ask: Ask | None) -> None:
    """An upload may be a photo, so its letters are only offered."""
    result = look(tmp_path, "a.png", data=draw("x"), ask=ask)
    assert not result.ok
    assert "No model here can describe" in result.text
    assert "text" == result.data["offer"]


def test_the_newest_picture_is_the_default(tmp_path: Path) -> None:
    """Neither the order of names nor a newer file of another kind counts."""
    files = Workspace(Settings(home=tmp_path), CALLER.conversation)
    for time, name in enumerate(("z.png", "A.JPG", "notes.txt"), 1):
        files.write(name, encode(Image.new("RGB", (time, 1))))
        os.utime(files.folder / name, (time, time))
    assert 2 == look(tmp_path, None).data["width"]


@needs_tesseract
@pytest.mark.parametrize(
    ("ink", "paper", "form"),
    [
        ("white", "black", "PNG"),
        ("black", "white", "PNG"),
        ("lightgreen", "navy", "WEBP"),
        ("black", "white", "JPEG"),
        ("black", "white", "GIF"),
        ("white", "black", "BMP"),
    ],
)
def test_text_is_read_by_tesseract(tmp_path: Path, ink: str, paper: str, form: str) -> None:
    """Light on dark or dark on light, in every format that is taken."""
    data = draw(*LINES, ink=ink, paper=paper, form=form)
    result = look(tmp_path, "a.bin", data=data, mode="text")
    assert list(LINES) == result.data["answer"].splitlines()
    assert ("tesseract", form) == (result.data["by"], result.data["format"])
    assert result.untrusted


@needs_tesseract
def test_a_screen_is_read_at_once(tmp_path: Path) -> None:
    """Without an expert a console's text is its meaning; it is said who read it."""

    async def screen(name: str) -> bytes | None:
        return draw(f"{name} login:") if name == "lab-1" else None

    result = look(tmp_path, "console:lab-1", screen=screen)
    assert result.ok
    assert "lab-1 login:" in result.data["answer"]
    assert "as tesseract reads it" in result.text
    assert result.data == look(tmp_path, None, screen=screen, machine="lab-1").data
    with pytest.raises(ToolRefused, match="no picture in this conversation"):
        look(tmp_path, None, screen=screen)
    with pytest.raises(ToolRefused, match="Name one picture"):
        look(tmp_path, "console:lab-1", screen=screen, machine="lab-1")
    with pytest.raises(ToolRefused, match="'lab-2' has no screen"):
        look(tmp_path, "console:lab-2", screen=screen)
    with pytest.raises(ToolRefused, match="has no screen"):
        look(tmp_path, "console:lab-1")


@needs_tesseract
def test_an_empty_picture_has_no_text(tmp_path: Path) -> None:
    """That is an answer, not a failure."""
    data = encode(Image.new("RGB", (200, 200), "white"))
    result = look(tmp_path, "a.png", data=data, mode="text")
    assert result.ok
    assert "no text was found" in result.text


def test_without_tesseract_it_says_what_to_install(tmp_path: Path) -> None:
    """The package is named."""
    with pytest.raises(SetupFailed, match="apt-get install tesseract-ocr"):
        look(tmp_path, "a.png", data=draw("x"), mode="text", search_path=str(tmp_path))


@pytest.mark.parametrize(
    ("data", "words"),
    [
        (huge_png(60_000, 60_000), "pixels"),
        (huge_png(10_000, 10_000), "pixels"),
        (huge_png(30_000, 10), "pixels"),
        (huge_png(2**31 - 1, 2**31 - 1), "pixels|damaged|not a readable"),
        (huge_png(0, 5), "pixels|damaged|not a readable"),
        (huge_png(100, 100), "damaged"),
        (draw("x")[:200], "damaged"),
        (b"", "not a readable image"),
        (b"<svg xmlns='http://www.w3.org/2000/svg'/>", "not a readable image"),
        (b"%!PS-Adobe-3.0 EPSF-3.0\n%%BoundingBox: 0 0 9 9\n", "not a readable image"),
        (b"GIF89a" + bytes(20), "damaged|not a readable|pixels"),
        (encode(Image.new("RGB", (9, 9)), "TIFF"), "not a readable image"),
        (bytes(SIZE_LIMIT + 1), "bytes"),
    ],
    ids=range(13),
)
@pytest.mark.parametrize("mode", ["describe", "text"])
def test_bombs_and_damaged_pictures_are_refused(
    tmp_path: Path, data: bytes, words: str, mode: str
) -> None:
    """From their header, before anything is decoded; no error escapes as another kind."""

    async def ask(messages: list[dict[str, Any]], _: object) -> str:
        raise AssertionError("the expert was asked")

    with pytest.raises(ToolRefused, match=words):
        look(tmp_path, "a.png", data=data, ask=ask, mode=mode)


def test_the_limit_of_pixels_is_below_pillows_own() -> None:
    """So that ours is the one that is met."""
    assert Image.MAX_IMAGE_PIXELS is not None
    assert PIXEL_LIMIT < Image.MAX_IMAGE_PIXELS


@pytest.mark.parametrize("name", ["../x.png", "/etc/passwd", "absent.png", "http://x/y.png"])
def test_only_files_of_the_conversation_are_seen(tmp_path: Path, name: str) -> None:
    """No path, no address."""
    with pytest.raises(ToolRefused):
        look(tmp_path, name)
