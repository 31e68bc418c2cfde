"""The embedding model, exported from its real weights and run by onnxruntime."""

import asyncio
import json
import shutil
from collections.abc import Iterator
from functools import partial
from pathlib import Path
from typing import Any

import numpy as np
import openai
import pytest

from agent_app.errors import NoEmbedder
from agent_app.memory import embedder as embedders
from agent_app.memory.embedder import SWITCH_ON, LazyEmbedder, choose_embedder, verify
from agent_app.memory.reference import TOLERANCE, compare, reference
from clients.model_hub import Offline
from fleet.home.settings import Settings
from fleet.models.embedder_store import changing, find_model
from runtime.up.embeddings import fetch_in_background
from standalone.base.errors import SetupFailed
from tasks.models.export_embedder import export_embedder
from tests.support.agent_memory import memory_in, until
from tests.support.agent_web import web_stage


@pytest.fixture(scope="module")
def cache(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A cache with the model, installed as the first `up` does it."""
    folder = tmp_path_factory.mktemp("cache")
    settings = Settings(home=tmp_path_factory.mktemp("home"), cache_dir=folder)
    download = fetch_in_background(settings)
    assert download is not None
    download.wait(None, timeout=300)
    assert fetch_in_background(settings) is None
    shutil.rmtree(folder / "hub")
    return folder


@pytest.fixture
def copy(cache: Path, tmp_path: Path) -> Path:
    """A cache to be harmed."""
    shutil.copytree(cache, tmp_path / "copy")
    return tmp_path / "copy"


@pytest.fixture
def closing() -> Iterator[list[LazyEmbedder]]:
    opened: list[LazyEmbedder] = []
    yield opened
    for embedder in opened:
        embedder.close()


def embedder_on(
    cache: Path, folder: Path, closing: list[LazyEmbedder], choice: embedders.Choice = "auto"
) -> LazyEmbedder:
    made = LazyEmbedder(choice, cache, folder / "probes")
    closing.append(made)
    return made


def test_vectors_equal_those_recorded_from_sentence_transformers(
    cache: Path, tmp_path: Path, closing: list[LazyEmbedder]
) -> None:
    """Together or one by one, every text gives the vector that sentence-transformers 6.2 on
    torch 2.15 gave.
    """
    texts, expected = reference()
    embedder = embedder_on(cache, tmp_path, closing)

    async def scenario() -> None:
        together = await embedder.embed(texts)
        np.testing.assert_allclose(together, expected, atol=TOLERANCE)
        for text, vector in zip(texts, expected, strict=True):
            np.testing.assert_allclose((await embedder.embed([text]))[0], vector, atol=TOLERANCE)
        assert (np.float32, (0, 384)) == (
            (await embedder.embed([])).dtype,
            (await embedder.embed([])).shape,
        )

    asyncio.run(scenario())
    assert "ready" == embedder.status()["state"]


def test_meaning_is_found_without_a_shared_word(
    cache: Path, tmp_path: Path, closing: list[LazyEmbedder]
) -> None:
    """A question finds the memory that answers it in other words."""

    async def scenario() -> None:
        async with memory_in(tmp_path, embedder_on(cache, tmp_path, closing)) as memory:
            await memory.add("fact", "The power supply of node-3 hums loudly.", "anna", "node-3")
            await memory.add("fact", "Backups are written every night.", "anna")
            await memory.add("episode", "The router was moved to the attic.", "anna")
            (first, *_) = await memory.recall("Which computer makes noise?")
            assert "node-3" == first.machine

    asyncio.run(scenario())


def test_the_loop_is_never_blocked(
    cache: Path, tmp_path: Path, closing: list[LazyEmbedder]
) -> None:
    """While the model loads and works, the agent's loop goes on."""
    embedder = embedder_on(cache, tmp_path, closing)

    async def scenario() -> int:
        turns = 0
        embedding = asyncio.create_task(embedder.embed(["a sentence of some length " * 8] * 64))
        while not embedding.done():
            await asyncio.sleep(0.005)
            turns += 1
        await embedding
        return turns

    assert asyncio.run(scenario()) >= 10


def test_a_model_that_comes_later_is_taken_up(
    cache: Path, tmp_path: Path, closing: list[LazyEmbedder]
) -> None:
    """After the one command a running agent embeds, also what it knew before."""
    late = tmp_path / "late"
    embedder = embedder_on(late, tmp_path, closing)

    async def scenario() -> None:
        async with memory_in(tmp_path, embedder) as memory:
            await memory.add("fact", "node-3 hums", "anna")
            status = memory.status()["embedder"]
            assert ("unavailable", SWITCH_ON) == (status["state"], status["remedy"])
            assert "has not been downloaded" in status["why"]
            with changing(late):
                assert "being downloaded" == memory.status()["embedder"]["why"]
            shutil.copytree(cache, late, dirs_exist_ok=True)
            assert "unavailable" != memory.status()["embedder"]["state"]
            await memory.recall("noise")
            await until("vector", lambda: memory.status()["index"]["vectors"] == 1, 120)
            assert "ready" == memory.status()["embedder"]["state"]

    asyncio.run(scenario())


@pytest.mark.parametrize("name", ["model.onnx", "tokenizer.json"])
def test_a_damaged_model_is_refused(
    copy: Path, tmp_path: Path, closing: list[LazyEmbedder], name: str
) -> None:
    """One flipped bit in a file of the model, and text search stands in."""
    files = find_model(copy)
    assert files is not None
    content = bytearray((files.folder / name).read_bytes())
    content[len(content) // 2] ^= 1
    (files.folder / name).write_bytes(bytes(content))
    embedder = embedder_on(copy, tmp_path, closing)
    with pytest.raises(NoEmbedder, match="is damaged"):
        asyncio.run(embedder.embed(["x"]))
    assert "is damaged" in embedder.status()["why"]


def test_a_pause_unloads_the_model_and_a_changed_file_is_verified_again(
    copy: Path, tmp_path: Path, closing: list[LazyEmbedder], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(embedders, "IDLE_SECONDS", 0)
    embedder = embedder_on(copy, tmp_path, closing)

    async def embed_and_pause() -> Any:
        vectors = await embedder.embed(["x"])
        await until("unloading", lambda: embedder._backend is None)
        return vectors

    assert np.array_equal(asyncio.run(embed_and_pause()), asyncio.run(embed_and_pause()))
    assert "ready" == embedder.status()["state"]
    next(copy.glob("embeddings/*/model.onnx")).write_bytes(b"cut")
    with pytest.raises(NoEmbedder, match="is damaged"):
        asyncio.run(embed_and_pause())
    assert not embedder.is_ready


def test_a_changed_manifest_is_passed_over(copy: Path) -> None:
    """A folder is named after its manifest: another manifest in it is no model."""
    files = find_model(copy)
    assert files is not None
    manifest = json.loads((files.folder / "manifest.json").read_text())
    manifest["files"]["model.onnx"]["sha256"] = "0" * 64
    (files.folder / "manifest.json").write_text(json.dumps(manifest))
    assert None is find_model(copy)


def test_an_export_is_made_once_and_mended(copy: Path) -> None:
    """A whole model is taken as it is; a damaged one is made again, with the same hashes."""
    before = find_model(copy)
    assert before is not None
    offline = Settings(cache_dir=copy, offline=True)
    assert before.folder == export_embedder(copy, offline, check=compare)
    (before.folder / "model.onnx").write_bytes(b"cut")
    assert before.folder == export_embedder(copy, Settings(), check=compare)
    verify(before)


def test_a_failed_check_leaves_nothing(tmp_path: Path) -> None:
    """A model whose vectors are wrong is not put in place."""

    def refuse(folder: Path) -> None:
        assert (folder / "model.onnx").is_file()
        raise SetupFailed("other vectors")

    with pytest.raises(SetupFailed, match="other vectors"):
        export_embedder(tmp_path, Settings(), check=refuse)
    assert [".lock"] == [path.name for path in (tmp_path / "embeddings").iterdir()]


def test_what_a_killed_export_left_goes(tmp_path: Path) -> None:
    """The next export deletes the hundreds of megabytes of one that was killed."""
    (tmp_path / "embeddings" / ".making-old" / "out").mkdir(parents=True)
    with pytest.raises(Offline):
        export_embedder(tmp_path, Settings(cache_dir=tmp_path, offline=True), check=compare)
    assert [".lock"] == [path.name for path in (tmp_path / "embeddings").iterdir()]


def test_embeddings_can_be_switched_off(settings: Settings, closing: list[LazyEmbedder]) -> None:
    """With the setting off no model is looked for."""
    embedder = choose_embedder(settings.model_copy(update={"embedder": "off"}))
    closing.append(embedder)
    with pytest.raises(NoEmbedder):
        asyncio.run(embedder.embed(["x"]))
    assert "off" == embedder.status()["state"]


def test_a_runtime_that_cannot_load_is_told(
    cache: Path, tmp_path: Path, closing: list[LazyEmbedder], monkeypatch: pytest.MonkeyPatch
) -> None:
    """Where onnxruntime kills the interpreter, the agent lives and says why."""
    deadly = embedders.Package(
        distribution="onnxruntime", code="import os, signal; os.kill(os.getpid(), signal.SIGILL)"
    )
    monkeypatch.setattr(embedders, "ONNXRUNTIME", deadly)
    embedder = embedder_on(cache, tmp_path, closing, "onnx")
    with pytest.raises(NoEmbedder, match="dies of SIGILL"):
        asyncio.run(embedder.embed(["x"]))


def test_the_openai_client_gets_embeddings(
    cache: Path, tmp_path: Path, closing: list[LazyEmbedder]
) -> None:
    texts = ["The disk is full.", "There is no space left on the drive.", *["I like cats."] * 10]
    with web_stage(tmp_path / "home") as stage:
        http = openai.DefaultHttpxClient(trust_env=False)
        with openai.OpenAI(
            base_url=f"{stage.url}/v1", api_key=stage.key, http_client=http, max_retries=0
        ) as client:
            create = partial(client.embeddings.create, model="text-embedding-3-small")
            with pytest.raises(openai.InternalServerError, match="switched off"):
                create(input="text")
            stage.memory.embedder = embedder_on(cache, tmp_path, closing)

            packed = create(input=texts)  # the client's default encoding is base64
            single = create(input=texts[0], encoding_format="float")

            invalid: list[dict[str, Any]] = [
                {"input": each} for each in ("", [], [[1, 2]], ["a"] * 2049)
            ]
            for request in (*invalid, {"input": "a", "dimensions": 8}):
                with pytest.raises((openai.BadRequestError, openai.UnprocessableEntityError)):
                    create(**request)
            with pytest.raises(openai.AuthenticationError):
                client.with_options(api_key="wrong").embeddings.create(model="any", input="a")

    vectors = np.array([each.embedding for each in packed.data])
    assert "MiniLM" in packed.model
    assert [*range(12)] == [each.index for each in packed.data]
    assert (12, 384) == vectors.shape
    assert np.allclose(single.data[0].embedding, vectors[0], atol=1e-4)
    assert vectors[0] @ vectors[1] > 0.5 > vectors[0] @ vectors[-1]
