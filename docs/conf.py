"""Builds the manual as a site: `.venv/bin/sphinx-build -W -c docs . var/manual`.

The source is the whole checkout, so that links to the changelog and the roles' pages are checked.
"""

import re

from sphinx.application import Sphinx

project = html_title = "Muster"
root_doc = "docs/index"
include_patterns = ["*.md", "docs/**.md", "roles/*/README.md"]
exclude_patterns = [".*", "tests", "var"]

extensions = ["myst_parser"]
myst_heading_anchors = 6
smartquotes = False
highlight_language = "none"
# Examples contain placeholders, which lexers reject.
suppress_warnings = ["misc.highlighting_failure"]

html_theme = "furo"
html_copy_source = html_show_copyright = html_use_index = False

_ENTRY = re.compile(r"^- \[([^]]+)\]\(([^)]+)\.md\)", re.MULTILINE)


def setup(app: Sphinx) -> None:
    app.connect("source-read", _add_navigation)
    app.connect("builder-inited", _add_front_page)


def _add_navigation(_app: Sphinx, page: str, source: list[str]) -> None:
    """Make the sidebar from the lists in index.md. Sphinx reports each page that they lack."""
    if not page.startswith("docs/"):
        source[0] = f"---\norphan: true\n---\n{source[0]}"
    if page != root_doc:
        return
    for part in source[0].split("\n## ")[1:]:
        for group in part.split("\n### "):
            caption = " › ".join(dict.fromkeys(each.partition("\n")[0] for each in (part, group)))
            if entries := "".join(f"{title} <{path}>\n" for title, path in _ENTRY.findall(group)):
                source[0] += f"\n```{{toctree}}\n:hidden:\n:caption: {caption}\n\n{entries}```\n"


def _add_front_page(app: Sphinx) -> None:
    redirect = f'<!doctype html><meta http-equiv="refresh" content="0; url={root_doc}.html">\n'
    (app.outdir / "index.html").write_text(redirect, encoding="utf-8")
