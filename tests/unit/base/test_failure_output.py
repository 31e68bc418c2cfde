"""The cause is found in what a failed program printed."""

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from standalone.base.failure_output import cause_in

NOISE = "".join(f"step {number} of many is done\n" for number in range(200))


@pytest.mark.parametrize(
    ("output", "cause"),
    [
        ("", ""),
        ("one\r\ntwo\r\none", "one two"),
        ("a.c:1: error: no x\nmake[2]: *** [a.o] Error 1", "a.c:1: error: no x"),
        ("make: *** [all] Error 2", "make: *** [all] Error 2"),
        ('Traceback (most recent call last):\n  File "a"\n    b()\nOSError: c\n', "OSError: c"),
        ("Started a.service.\nno tape\na.service: Failed with result 'exit-code'.", "no tape"),
        (
            f"{NOISE}Setting up a (1) ...\nno tape\ndpkg: error processing a:\n status 1\n{NOISE}",
            "no tape dpkg: error processing a: status 1",
        ),
    ],
    ids=range(7),
)
def test_wrappers_are_left_out(output: str, cause: str) -> None:
    assert cause == cause_in(output)


def test_the_end_of_a_private_key_is_not_quoted_without_its_beginning() -> None:
    key = f"-----BEGIN PRIVATE KEY-----\n{NOISE}-----END PRIVATE KEY-----"
    assert "step" not in cause_in(key)


@settings(derandomize=True, deadline=None)
@given(st.lists(st.text()), st.integers(30, 200))
def test_the_first_error_survives_whatever_follows(rest: list[str], longest: int) -> None:
    cause = cause_in("\n".join([NOISE, "fatal: no tape", *rest]), longest)
    assert "fatal: no tape" in cause
    assert [cause[:longest]] == cause.splitlines()
