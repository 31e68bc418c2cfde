"""The manual as a site."""

import re
from pathlib import Path

from tests.support.manual_site import build_manual

REMOTE = re.compile(r"""(?:\bsrc=|<link[^>]*href=|url\(|@import )["']?(?:https?:)?//""")


def test_the_site_has_its_navigation_and_loads_nothing_from_other_hosts(tmp_path: Path) -> None:
    build_manual(tmp_path, "html")
    assert "Guides › Cluster" in (tmp_path / "docs/start/first-pc.html").read_text("utf-8")
    files = [*tmp_path.rglob("*.html"), *tmp_path.rglob("*.css")]
    assert [] == [file for file in files if REMOTE.search(file.read_text("utf-8"))]
