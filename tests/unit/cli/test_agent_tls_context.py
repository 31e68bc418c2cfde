"""Errors for a --ca-file that cannot be used."""

from pathlib import Path

import pytest

from clients.agent_tls import tls_context
from standalone.base.errors import SetupFailed


def test_a_bad_ca_file_names_the_cause(tmp_path):
    wrong = tmp_path / "ca.crt"
    wrong.write_text("-----BEGIN CERTIFICATE-----", encoding="utf-16")
    for file, cause in ((wrong, "not a PEM certificate"), (Path("~no-user/ca"), "No such file")):
        with pytest.raises(SetupFailed, match=cause):
            tls_context(file)
