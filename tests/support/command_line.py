"""Muster's commands, each in a process of its own that is forked from the tests'.

What is imported already need not be imported anew, which is most of a command's time.
"""

import os
import subprocess
import sys
import tempfile
import traceback
from collections.abc import Mapping
from typing import NoReturn

from cli.main import main


def run_muster(*arguments: str, **variables: str) -> subprocess.CompletedProcess[str]:
    """Run `muster` with these arguments and environment variables, from a folder of no site."""
    with tempfile.TemporaryFile("w+") as output, tempfile.TemporaryFile("w+") as errors:
        child = os.fork()
        if child == 0:
            _be_muster(arguments, variables, output.fileno(), errors.fileno())
        _, status = os.waitpid(child, 0)
        output.seek(0)
        errors.seek(0)
        code = os.waitstatus_to_exitcode(status)
        return subprocess.CompletedProcess(arguments, code, output.read(), errors.read())


def _be_muster(
    arguments: tuple[str, ...], variables: Mapping[str, str], output: int, errors: int
) -> NoReturn:
    """Be the command; nothing that the tests would do at their end is done here."""
    code = 1
    try:
        os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
        os.dup2(output, 1)
        os.dup2(errors, 2)
        sys.stdin, sys.stdout, sys.stderr = open(0), open(1, "w"), open(2, "w")  # noqa: SIM115
        os.environ.update(variables)
        os.chdir("/")
        sys.argv = ["muster", *arguments]
        main()
        code = 0
    except SystemExit as end:
        code = end.code if isinstance(end.code, int) else int(end.code is not None)
    except BaseException:
        traceback.print_exc()
    finally:
        sys.stdout.flush()
        sys.stderr.flush()
        os._exit(code)
