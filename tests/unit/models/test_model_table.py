"""The table of PCs in docs/reference/models.md says what Muster chooses for them."""

import re

from fleet.models.placement import place
from standalone.base.product import PRODUCT
from tasks.models.export_embedder import SOURCES
from tasks.models.model_files import read_catalogue
from tests.unit.models.test_model_placement import MODELS, SMALL, machine

_ROW = re.compile(
    r"^\| (?P<pc>[^|]+) \| (?P<cores>\d+) \| x86-64-v(?P<level>\d)(?P<avx>, AVX)? "
    r"\| (?P<memory>\d+) GB \| `(?P<model>[^`]+)` \| (?P<why>[^|]+) \|$",
    re.MULTILINE,
)
# The kernel keeps some for itself.
_USABLE = 0.96


def test_trust_page_names_every_source() -> None:
    """Each account that a model comes from, and each package of llama.cpp."""
    engine = read_catalogue().engine
    names = {each.package for each in (engine, *engine.wheels)}
    names |= {each.repo.split("/")[0] for each in SOURCES.values()}
    names |= {each.weights.repo.split("/")[0] for each in MODELS if each.weights}
    names |= {each.url.split("/")[3] for each in MODELS if each.url}
    page = (PRODUCT / "docs/design/trust.md").read_text()
    assert [] == [name for name in names if f"`{name}`" not in page]


def test_the_table_is_what_muster_chooses() -> None:
    """With published specifications of PCs from 2005 on."""
    rows = list(_ROW.finditer((PRODUCT / "docs/reference/models.md").read_text()))
    assert 6 == len(rows)
    for row in rows:
        size = int(int(row["memory"]) * _USABLE * 2**30)
        pc = machine(
            "pc",
            cores=int(row["cores"]),
            x86_64_level=int(row["level"]),
            cpu_flags="ssse3",
            avx=bool(row["avx"]),
            memory_bytes=size,
        )
        (found,) = place([pc], MODELS, SMALL)
        assert found.model is not None
        cause = "too slow" if "too slow" in found.why else "too little memory"
        seconds = re.search(r"about (\d+ s) to (call a tool|choose a plan)", found.why)
        short = f"{seconds[1]} to {seconds[2]}" if seconds else f"{cause} for a larger one"
        assert (row["model"], row["why"]) == (found.model.name, short), row["pc"]
