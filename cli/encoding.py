"""Keep commands working in a locale that is not UTF-8."""

import codecs
import io
import os
import sys


def tolerate_locale() -> None:
    """Call this first: in an ASCII locale it restarts the process in Python's UTF-8 mode.

    That mode also covers arguments, file names, files and child processes. Other encodings are
    kept, and characters that they lack are printed as "?", or escaped in JSON.
    """
    if sys.getfilesystemencoding() == "ascii":
        command = [sys.executable, "-X", "utf8", *sys.orig_argv[1:]]
        os.execve(sys.executable, command, os.environ | {"PYTHONUTF8": "1"})  # noqa: S606
    codecs.register_error("json", _escaped)
    for stream in (sys.stdin, sys.stdout):
        if isinstance(stream, io.TextIOWrapper) and stream.encoding != "utf-8":
            is_json = stream is sys.stdout and "--json" in sys.argv
            stream.reconfigure(
                encoding="ascii" if is_json else None, errors="json" if is_json else "replace"
            )


def _escaped(error: UnicodeError) -> tuple[str, int]:
    import json

    if not isinstance(error, UnicodeEncodeError):
        raise error
    return json.dumps(error.object[error.start : error.end])[1:-1], error.end
