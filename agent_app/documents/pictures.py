"""Validate, decode and downscale untrusted images. Blocking."""

import base64
import io
from typing import Any

from agent_app.errors import ToolRefused
from fleet.base.frozen import Frozen

SIZE_LIMIT = 20 * 1024 * 1024
PIXEL_LIMIT = 40_000_000
SIDE_LIMIT = 20_000
_FORMATS = ("PNG", "JPEG", "WEBP", "GIF", "BMP")
SUFFIXES = (".jpg", *(f".{name.lower()}" for name in _FORMATS))
_SENT_SIDE = 1280
_READ_SIDE = 4096
_DARK = 110
_SMALL_SIDE = 1600


class Picture(Frozen):
    """An image re-encoded as PNG, with the size of the original."""

    png: bytes
    width: int
    height: int
    format: str

    def data_uri(self) -> str:
        return f"data:image/png;base64,{base64.b64encode(self.png).decode('ascii')}"


def prepare_for_vision(data: bytes) -> Picture:
    """Convert an image for a vision model: RGB, at most 1280 pixels per side.

    Animations give their first frame. Raises ToolRefused for an invalid or oversized image.
    """
    image, name = _open(data)
    width, height = image.size
    image = image.convert("RGB")
    image.thumbnail((_SENT_SIDE, _SENT_SIDE))
    return Picture(png=_encode(image), width=width, height=height, format=name)


def prepare_for_ocr(data: bytes) -> Picture:
    """Convert an image for OCR: greyscale, dark text on light, upscaled if needed.

    Raises ToolRefused as `prepare_for_vision`.
    """
    from PIL import Image, ImageOps, ImageStat  # noqa: PLC0415 (heavy, used here alone)

    image, name = _open(data)
    width, height = image.size
    image = image.convert("L")
    if ImageStat.Stat(image).mean[0] < _DARK:
        image = ImageOps.invert(image)
    if max(image.size) < _SMALL_SIDE:
        image = image.resize((image.width * 2, image.height * 2), Image.Resampling.LANCZOS)
    image.thumbnail((_READ_SIDE, _READ_SIDE))
    image = ImageOps.expand(image, border=20, fill=255)
    return Picture(png=_encode(image), width=width, height=height, format=name)


def _open(data: bytes) -> tuple[Any, str]:
    """Check the image's header, then return its upright first frame and its format."""
    from PIL import Image, ImageOps, UnidentifiedImageError  # noqa: PLC0415 (heavy)

    if len(data) > SIZE_LIMIT:
        raise ToolRefused(
            f"The picture has {len(data)} bytes.", remedy=f"At most {SIZE_LIMIT >> 20} MiB."
        )
    try:
        image = Image.open(io.BytesIO(data), formats=_FORMATS)
        _judge_size(*image.size)
        image.load()
        ImageOps.exif_transpose(image, in_place=True)
    except UnidentifiedImageError:
        raise ToolRefused(
            "This file is not a readable image.", remedy=f"Use one of {', '.join(_FORMATS)}."
        ) from None
    except Image.DecompressionBombError, Image.DecompressionBombWarning:
        raise _too_many_pixels("far too many pixels") from None
    except ToolRefused:
        raise
    # Decoders raise whatever a damaged file leads them to.
    except Exception as error:
        raise ToolRefused(
            f"The picture is damaged: {type(error).__name__}.", remedy="Save it again as PNG."
        ) from None
    return image, image.format or "?"


def _judge_size(width: int, height: int) -> None:
    if width * height > PIXEL_LIMIT or max(width, height) > SIDE_LIMIT or min(width, height) < 1:
        raise _too_many_pixels(f"{width} x {height} pixels")


def _too_many_pixels(words: str) -> ToolRefused:
    return ToolRefused(
        f"The picture has {words}.",
        remedy=f"The limit is {PIXEL_LIMIT // 1000000} million pixels in total and {SIDE_LIMIT} "
        f"pixels per side.",
    )


def _encode(image: Any) -> bytes:
    out = io.BytesIO()
    image.save(out, format="PNG")
    return out.getvalue()
