"""Which files a model's name on the hub stands for."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from clients.hub_gguf import parse, pick
from standalone.base.errors import InvalidRequest

FILES = [f"m-{end}.gguf" for end in ("BF16", "F16", "Q4_0", "Q4_0_4_4", "Q4_K_M", "UD-Q4_K_XL")]
FILES += ["README.md", "Q8_0/m-Q8_0-00001-of-00002.gguf", "mmproj-F32.gguf", "mmproj-F16.gguf"]
WORD = st.from_regex(r"[A-Za-z0-9][A-Za-z0-9_.-]{0,9}", fullmatch=True)


@given(st.sampled_from(["", "hf.co/", "https://huggingface.co/"]), WORD, WORD, WORD)
def test_a_name_is_read_in_every_spelling(prefix: str, owner: str, repo: str, quant: str):
    assert (f"{owner}/{repo}", quant) == parse(f"{prefix}{owner}/{repo}:{quant}")


@pytest.mark.parametrize("name", ["qwen", "/a/b", "../a", "a/..", "a/b/c", "https://example.org/a"])
def test_paths_and_other_addresses_are_no_names(name: str):
    with pytest.raises(InvalidRequest, match="OWNER/REPO"):
        parse(name)


@pytest.mark.parametrize("quant", ["", "f16", "Q4_0", "UD-Q4_K_XL"])
@given(st.permutations(FILES))
def test_the_named_quantisation_comes_with_a_projector(quant: str, files: list[str]):
    assert [f"m-{quant.upper() or 'Q4_K_M'}.gguf", "mmproj-F16.gguf"] == pick("a/b", files, quant)


@pytest.mark.parametrize(
    ("files", "quant", "words"),
    [(FILES, "Q4", "one of BF16, F16"), (FILES, "Q8_0", "parts"), (FILES[-2:], "", "no model")],
)
def test_a_missing_file_is_explained(files: list[str], quant: str, words: str):
    with pytest.raises(InvalidRequest, match=words):
        pick("a/b", files, quant)


@pytest.mark.parametrize(
    ("draft", "size"), [("MTP/mtp-m-Q4_0.gguf", 0), ("dflash-m-Q8_0.gguf", 0), ("d-F16.gguf", 900)]
)
def test_a_draft_head_is_known_by_its_name_or_size(draft: str, size: int):
    sizes = {draft: size, "m-MTP-UD-Q4_K_XL.gguf": 4200}
    assert ["m-MTP-UD-Q4_K_XL.gguf"] == pick("a/b", [*sizes], "", sizes)


@pytest.mark.parametrize("tag", ["IQ1_S", "F32", "tiny"])
def test_a_small_file_may_be_a_whole_model(tag: str):
    sizes = {"m-IQ1_S.gguf": 1600, "m-F32.gguf": 32_000, "m-tiny.gguf": 90}
    assert [f"m-{tag}.gguf"] == pick("a/b", [*sizes], tag, sizes)
