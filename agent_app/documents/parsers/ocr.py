"""Recognises the text of photos and scans with tesseract."""

import io
import re
import subprocess
from functools import partial
from itertools import groupby

from PIL import Image, ImageOps

from agent_app.documents.parsers.pages import Page, Unreadable

LONGEST_SIDE = 3_000
_SMALL_SIDE = 1_600
_MOST_PIXELS = 64_000_000
_FORMATS = ("PNG", "JPEG", "WEBP", "GIF", "BMP", "TIFF", "PPM")
# Sauvola's threshold is local, so that a shadow on a photo does not swallow the text.
_TESSERACT = ("tesseract", "stdin", "stdout", "-l", "deu+eng", "-c", "thresholding_method=2")
# One block keeps an amount on the line of its label. Only the other mode turns a page upright.
_ONE_BLOCK, _ANY_ORIENTATION = "6", "1"
# Without the search path for Python's own shared libraries, which would shadow Debian's.
_ENVIRONMENT = {"PATH": "/usr/bin:/usr/local/bin", "OMP_THREAD_LIMIT": "1"}
# Tesseract's confidence, in percent.
_SURE, _LEGIBLE = 75, 55


def picture_pages(data: bytes) -> list[Page]:
    """A picture's page, or the pages of a TIFF file."""
    image = Image.open(io.BytesIO(data), formats=_FORMATS)
    count = getattr(image, "n_frames", 1) if image.format == "TIFF" else 1
    return [Page(scan=partial(recognise, data, frame)) for frame in range(count)]


def recognise(data: bytes, frame: int = 0) -> str:
    """A picture's text; empty if it has none or is illegible."""
    picture = _prepared(data, frame)
    confidence, text = _read(picture, _ONE_BLOCK)
    if confidence < _SURE:
        confidence, text = max((confidence, text), _read(picture, _ANY_ORIENTATION))
    # Tesseract also finds a few letters in a speck or in a photo of a thing.
    return text if confidence >= _LEGIBLE and re.search(r"\w{4}", text) else ""


def run(command: list[str], data: bytes) -> bytes:
    """The output of tesseract or pdftoppm for this input. Raises Unreadable."""
    try:
        ended = subprocess.run(
            command, input=data, capture_output=True, check=False, env=_ENVIRONMENT
        )
    except FileNotFoundError:
        raise Unreadable("no-ocr") from None
    # Without its German data, tesseract would carry on and misread every umlaut.
    if b"Failed loading language" in ended.stderr:
        raise Unreadable("no-ocr")
    if ended.returncode:
        raise Unreadable("too-complex" if ended.returncode < 0 else "damaged")
    return ended.stdout


def _prepared(data: bytes, frame: int) -> bytes:
    """The picture upright, grey, and in a size that tesseract reads well."""
    image = Image.open(io.BytesIO(data), formats=_FORMATS)
    image.seek(frame)
    image.draft("L", (LONGEST_SIDE, LONGEST_SIDE))
    if image.width * image.height > _MOST_PIXELS:
        raise Unreadable("too-complex")
    image = ImageOps.exif_transpose(image)
    if image.has_transparency_data:
        image = Image.alpha_composite(Image.new("RGBA", image.size, "white"), image.convert("RGBA"))
    image = image.convert("L")
    if max(image.size) < _SMALL_SIDE:
        image = ImageOps.scale(image, 2)
    image.thumbnail((LONGEST_SIDE, LONGEST_SIDE))
    image.save(out := io.BytesIO(), "PPM")
    return out.getvalue()


def _read(picture: bytes, mode: str) -> tuple[float, str]:
    """The mean confidence of the characters, and the text."""
    table = run([*_TESSERACT, "--psm", mode, "tsv"], picture).decode(errors="replace")
    # Columns 2 to 4 number the block, paragraph and line. The last two are confidence and word.
    words = [row for line in table.split("\n")[1:] if (row := line.split("\t"))[-1].strip()]
    lines = (" ".join(row[-1] for row in rows) for _, rows in groupby(words, lambda row: row[2:5]))
    length = sum(len(row[-1]) for row in words) or 1
    return sum(float(row[-2]) * len(row[-1]) for row in words) / length, "\n".join(lines)
