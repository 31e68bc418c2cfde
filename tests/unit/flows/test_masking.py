"""An error that is not Muster's own is masked too, before Prefect stores its text."""

import subprocess

import pytest

from flows.runtime.masking import masked_errors


def test_a_foreign_error_is_replaced_only_if_it_quotes_a_secret():
    with (
        pytest.raises(RuntimeError, match=r"^CalledProcessError: .*password=\[redacted\] "),
        masked_errors(),
    ):
        raise subprocess.CalledProcessError(1, "login password=hunter2 now")
    with pytest.raises(KeyError), masked_errors():
        raise KeyError("plain")
