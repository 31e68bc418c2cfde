"""Splits a Markdown page into sections for reading and passages for searching. Pure."""

import re
from collections.abc import Collection, Iterator
from urllib.parse import quote

from markdown_it import MarkdownIt

from fleet.base.frozen import Frozen

_MARKDOWN = MarkdownIt().enable("table").disable("inline")
_LINK = re.compile(r"(?P<image>!?)\[(?P<label>[^\]]*)\]\((?P<target>[^)\s]+)\)")
_PAGE = re.compile(
    r"(?:(?:(?:\.\.|docs|start|guides|reference|design)/)*(?P<name>[\w-]+)\.md)?(?:#(?P<anchor>.*))?"
)
_IMAGE = re.compile(r"(?:(?:\.\.|docs)/)?images/(?P<name>[\w.-]+)")
_COMMENT = re.compile(r"<!--.*?-->", re.DOTALL)
# A sentence that only points to another page answers no question.
_POINTER = re.compile(r"^(?:For the steps, see|See also) [^.]*\.")
_PASSAGE_LENGTH = 600


class Section(Frozen):
    """A heading and the text up to the next one. `anchor` is the same as on GitHub."""

    anchor: str
    title: str
    level: int
    markdown: str


class PageTitle(Frozen):
    """An entry in the manual's table of contents."""

    name: str
    title: str


class Page(PageTitle):
    """A manual page. Links to other pages point to web UI routes, and images to the API."""

    sections: tuple[Section, ...]


def route(page: str, anchor: str | None) -> str:
    """Return the URL fragment that opens a manual section in the web UI."""
    return f"#/manual/{page}" + (f"?section={quote(anchor)}" if anchor else "")


def read_page(name: str, text: str, others: Collection[str]) -> Page:
    """Parse a page. Links to files that are not in `others` become plain text."""

    def relink(link: re.Match[str]) -> str:
        if link["image"]:
            to = _IMAGE.fullmatch(link["target"])
            return f"![{link['label']}](api/manual-images/{to['name']})" if to else ""
        if (to := _PAGE.fullmatch(link["target"])) and (
            page := (to["name"] or name).lower()
        ) in others:
            return f"[{link['label']}]({route(page, to['anchor'])})"
        return link[0] if "://" in link["target"] else link["label"]

    text = _LINK.sub(relink, _COMMENT.sub("", text))
    lines, tokens = text.split("\n"), _MARKDOWN.parse(text)
    headings = [
        (token.map, int(token.tag[1]), tokens[at + 1].content.replace("`", ""))
        for at, token in enumerate(tokens)
        if token.type == "heading_open" and token.map
    ]
    ends = [span[0] for span, _, _ in headings[1:]] + [len(lines)]
    sections, seen = list[Section](), list[str]()
    for (span, level, title), end in zip(headings, ends, strict=False):
        slug = re.sub(r"[^\w -]", "", title.lower()).replace(" ", "-")
        anchor = f"{slug}-{seen.count(slug)}" if slug in seen else slug
        seen.append(slug)
        body = "\n".join(lines[span[1] : end]).strip("\n")
        sections.append(Section(anchor=anchor, title=title, level=level, markdown=body))
    title = sections[0].title if sections else name
    return Page(name=name, title=title, sections=tuple(sections))


def passages_of(section: Section) -> Iterator[tuple[str, str]]:
    """Yield (passage, display text) pairs. Short passages are shown with the next blocks."""
    blocks = [*_blocks(section)]
    for at, (text, is_row) in enumerate(blocks):
        shown = text
        for following, _ in [] if is_row else blocks[at + 1 :]:
            if len(shown) + len(following) > 1.5 * _PASSAGE_LENGTH:
                break
            shown += f"\n\n{following}"
        yield text, shown


def _blocks(section: Section) -> Iterator[tuple[str, bool]]:
    """Split a section into table rows and text chunks, keeping code with its introduction."""
    text = _LINK.sub(lambda link: "" if link["image"] else link["label"], section.markdown)
    text = _POINTER.sub("", text)
    lines, run = text.split("\n"), ""
    for token in _MARKDOWN.parse(text):
        is_block = token.level == (token.type == "list_item_open")
        if not token.map or not is_block or token.type.endswith("list_open"):
            continue
        block, is_table = lines[slice(*token.map)], token.type == "table_open"
        is_attached = token.type in {"fence", "code_block"} or run.endswith(":")
        if run and (
            is_table or (len(run) + sum(map(len, block)) > _PASSAGE_LENGTH and not is_attached)
        ):
            yield run, False
            run = ""
        if is_table:
            yield from ((_row(block[0], row), True) for row in block[2:])
        else:
            run = "\n".join([run, "", *block]).strip("\n")
    if run:
        yield run, False


def _row(header: str, row: str) -> str:
    """A table row as a line that makes sense without its table."""
    names, cells = (
        re.split(r"\s*(?<!\\)\|\s*", line.strip().strip("|").strip()) for line in (header, row)
    )
    if not cells[2:]:
        return ": ".join(cells)
    labelled = zip(names[1:], cells[1:], strict=False)
    return " · ".join([cells[0], *(f"{name}: {cell}" for name, cell in labelled if cell)])
