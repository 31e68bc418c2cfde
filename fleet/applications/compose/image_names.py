"""The parts of an image's name, by the grammar of the Go module distribution/reference. Pure."""

import re
import unicodedata

_LABEL = "[a-zA-Z0-9]+(?:-+[a-zA-Z0-9]+)*"
_PART = "[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*"
_IMAGE = re.compile(
    rf"(?:(?:{_LABEL}(?:\.{_LABEL})*|\[[a-fA-F0-9:]+\])(?::[0-9]+)?/)?{_PART}(?:/{_PART})*"
    r"(?::\w[\w.-]{0,127})?"
    "(?:@(?:sha256:[a-f0-9]{64}|sha384:[a-f0-9]{96}|sha512:[a-f0-9]{128}))?",
    re.ASCII,
)
_LONGEST_REPOSITORY = 255


def repository(image: str) -> str:
    """Without registry, tag and digest. Docker's own images lie in `library/`."""
    *folders, last = image.partition("@")[0].split("/")
    if folders and re.search("[.:]|^localhost$", folders[0]):
        del folders[0]
    return "/".join([*(folders or ["library"]), last.partition(":")[0]])


def tag(image: str) -> str:
    return image.partition("@")[0].rpartition("/")[2].partition(":")[2]


def is_valid(image: str) -> bool:
    return len(repository(image)) <= _LONGEST_REPOSITORY and bool(_IMAGE.fullmatch(image))


def corrected(image: str) -> str:
    """What an invalid name may have meant; empty if that is not obvious."""
    plain = re.sub(r"^https?://|\s", "", unicodedata.normalize("NFKC", image)).strip(".,;/")
    name = plain.removesuffix(suffix := f":{tag(plain)}")
    fixed = name.lower() if name == plain else name.lower() + suffix
    return fixed if is_valid(fixed) else ""
