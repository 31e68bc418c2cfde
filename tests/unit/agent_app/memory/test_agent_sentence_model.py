"""Any model of sentence-transformers as the embedder: found and measured without loading it."""

import json
from pathlib import Path
from typing import Any

import pytest

from agent_app.errors import NoEmbedder
from agent_app.memory.embedder import choose_embedder
from agent_app.memory.sentence_model import find_sentence_model
from fleet.home.settings import Settings

POOLING = {"word_embedding_dimension": 768, "pooling_mode_mean_tokens": True}


def model(folder: Path, **modules: dict[str, Any]) -> Path:
    """A model's folder with these modules and their configurations, but no weights."""
    folder.mkdir(parents=True)
    rows = [{"idx": 0, "path": "", "type": "sentence_transformers.models.Transformer"}]
    for number, (kind, config) in enumerate(modules.items(), 1):
        path = f"{number}_{kind}"
        (folder / path).mkdir()
        (folder / path / "config.json").write_text(json.dumps(config))
        rows.append({"idx": number, "path": path, "type": f"sentence_transformers.models.{kind}"})
    (folder / "modules.json").write_text(json.dumps(rows))
    return folder


@pytest.mark.parametrize(
    ("modules", "dimension"),
    [
        ({"Pooling": POOLING}, 768),
        ({"Pooling": POOLING | {"pooling_mode_cls_token": True}}, 1536),
        ({"Pooling": POOLING, "Dense": {"out_features": 512}}, 512),
    ],
)
def test_the_length_of_its_vectors_is_known_before_it_is_loaded(
    tmp_path: Path, modules: dict[str, dict[str, Any]], dimension: int
) -> None:
    """The memory's index needs it, and loading takes seconds."""
    assert dimension == find_sentence_model(str(model(tmp_path / "m", **modules))).dimension


def test_a_downloaded_model_is_found_by_its_name(tmp_path: Path) -> None:
    """Where `hf download` puts it; one that is not there says how to get it."""
    place = tmp_path / "hub" / "models--intfloat--small"
    model(place / "snapshots" / "abc", Pooling=POOLING)
    (place / "refs").mkdir()
    (place / "refs" / "main").write_text("abc")
    found = find_sentence_model("intfloat/small", {"HF_HOME": str(tmp_path)})
    assert ("intfloat/small", place / "snapshots" / "abc") == (found.name, found.folder)
    with pytest.raises(NoEmbedder) as caught:
        find_sentence_model("other", {"HF_HOME": str(tmp_path)})
    assert "hf download sentence-transformers/other" in caught.value.remedy


def test_another_models_vectors_are_kept_apart(tmp_path: Path) -> None:
    """Name and length are the model's own, so that no vector is compared with MiniLM's."""
    folder = str(model(tmp_path / "m", Pooling=POOLING))
    made = choose_embedder(Settings(home=tmp_path, embedder_model=folder))
    assert (folder, 768) == (made.name, made.dimension)
    plain = choose_embedder(Settings(home=tmp_path))
    assert ("all-MiniLM-L6-v2", 384) == (plain.name, plain.dimension)


def test_a_folder_without_a_model_is_told(tmp_path: Path) -> None:
    """The error names the folder and what is looked for in it."""
    with pytest.raises(NoEmbedder, match=r"does not contain.*modules\.json"):
        find_sentence_model(str(tmp_path))
