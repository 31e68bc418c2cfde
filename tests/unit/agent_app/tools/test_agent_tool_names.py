"""Errors reach people as answers, so they never contain a tool's internal name."""

import ast
import re

from standalone.base.product import PRODUCT
from tests.support.agent_matcher import ACTION_TABLE


def test_no_error_names_a_tool():
    names = {each.tool for each in ACTION_TABLE.values() if "_" in (each.tool or "")}
    assert "list_runs" in names
    parts = [
        part
        for path in (PRODUCT / "agent_app").rglob("*.py")
        for node in ast.walk(ast.parse(path.read_bytes()))
        if isinstance(node, ast.Raise)
        for part in ast.walk(node)
    ]
    texts = " ".join(str(part.value) for part in parts if isinstance(part, ast.Constant))
    assert set() == names & set(re.findall(r"\w+", texts))
    inserted = {ast.unparse(part.value) for part in parts if isinstance(part, ast.FormattedValue)}
    assert "tool.name" not in inserted
