"""Commands work where the locale or the terminal knows no UTF-8."""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

from standalone.base.product import PRODUCT

ASCII = {"LC_ALL": "C", "PYTHONUTF8": "0"}
LATIN = {"PYTHONIOENCODING": "latin-1"}
CLONE, WHEEL = ["-m", "cli"], ["-c", "import muster_product; muster_product.main()"]


@pytest.mark.parametrize(("start", "locale"), [(CLONE, ASCII), (WHEEL, ASCII), (CLONE, LATIN)])
def test_text_and_json_are_printed(tmp_path: Path, start: list[str], locale: dict) -> None:
    def muster(*arguments: str) -> bytes:
        variables = os.environ | locale | {"MUSTER_HOME": str(tmp_path / "Büro")}
        command = [sys.executable, *start, *arguments]
        return subprocess.check_output(command, env=variables, cwd=PRODUCT)

    assert "ö" in str(json.loads(muster("settings", "list", "--json")))
    assert b"ro " in muster("init", str(tmp_path / "Büro ✓"))
    assert (tmp_path / "Büro ✓").is_dir()
