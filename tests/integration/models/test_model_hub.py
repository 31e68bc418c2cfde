"""Downloads through huggingface_hub: from the real hub, and from a fake one that injects faults."""

import threading
from collections.abc import Iterator
from hashlib import sha256
from pathlib import Path

import pytest

from clients import model_hub
from clients.errors import NotFound, Refused
from clients.model_hub import Offline
from fleet.base.checksums import sha256_of
from fleet.home.settings import Settings
from fleet.models.description import HubFile
from fleet.models.speed import Host
from runtime.up.embeddings import fetch_in_background
from standalone.base.errors import SetupFailed
from tasks.models import add_model, own_models
from tasks.models.convert import convert
from tasks.models.download_policy import mark_home
from tasks.models.model_files import fetch, find_model, is_fetched, model_path
from tests.support.fake_hub import NEW, OLD, PINNED, REPO, FakeHub
from tests.support.llama_server import model_file

DIGEST = sha256(PINNED).hexdigest()
FILE = HubFile(repo=REPO, file="m.gguf", revision=OLD, sha256=DIGEST)
MODEL = find_model("qwen3-0.6b").model_copy(
    update={"url": "https://huggingface.co/maker/model/resolve/main/m.gguf", "sha256": DIGEST}
)
HOST = Host(memory=8 << 30, cores=4, level="x86-64-v3", avx=True)
TOKEN = "hf_test_token"


@pytest.fixture
def hub(monkeypatch: pytest.MonkeyPatch) -> Iterator[FakeHub]:
    with FakeHub() as server:
        threading.Thread(target=server.serve_forever, args=(0.02,), daemon=True).start()
        monkeypatch.setenv("NO_PROXY", "127.0.0.1")
        monkeypatch.setenv("HF_ENDPOINT", server.url)
        monkeypatch.setenv("HF_TOKEN", TOKEN)
        yield server
        server.shutdown()


@pytest.fixture
def settings(tmp_path: Path) -> Settings:
    return Settings(home=tmp_path, cache_dir=tmp_path / "cache", models_folder=tmp_path / "stick")


def quiet(*_: object) -> None: ...


def test_converted_weights_are_the_pinned_file(tmp_path: Path):
    """The publisher's safetensors give the very file that older caches and clusters hold."""
    model = find_model("smollm2-135m")
    assert model.weights is not None
    files = {each.file: model_hub.download(Settings(), each) for each in model.weights.sources}
    convert(model, files, tmp_path / "m.gguf")
    assert model.sha256 == sha256_of(tmp_path / "m.gguf")
    assert model.download_bytes == sum(path.stat().st_size for path in files.values())


def test_a_model_is_added_by_its_name_with_its_projector(hub: FakeHub, settings: Settings):
    """Both files are pinned, and a lost one is downloaded again."""
    with model_file().open("rb") as file:
        header = file.read(4 << 20)
    hub.files = {"Eye-Q4_K_M.gguf": b"", "Eye-Q4_1.gguf": header, "mmproj-F16.gguf": PINNED}
    hub.files["d-Q4_1.gguf"] = b"a draft head"
    model = add_model.add(settings, "maker/model:q4_1", quiet)
    assert model == find_model("eye", own_models.known_models(settings))
    assert (DIGEST, ("pictures",)) == (model.files[1].sha256, model.domains)
    model_path(settings, model.files[1]).unlink()
    assert not is_fetched(settings, model)
    fetch(settings, model, quiet)
    assert is_fetched(settings, model)


def test_each_refusal_leads_to_the_next_best_model(settings: Settings):
    """When none is left, the first is retried. A refused model is never advised."""
    refused, smallest = dict[str, str](), find_model("smollm2-135m")
    while (name := own_models.wanted(settings, HOST, refused).model.name) not in refused:
        refused[name] = "HTTP 403."
    assert ["smollm3-3b", "qwen3-1.7b", "smollm2-1.7b", "qwen3-0.6b"] == [*refused][:4]
    assert "smollm3-3b" == name
    assert not any(o.is_advised for o in own_models.offers(settings, HOST, smallest, refused))


def test_download_is_cached_and_repaired(hub: FakeHub, settings: Settings):
    """A cached file needs no request; a damaged one is downloaded again."""
    path = model_hub.download(settings, FILE)
    hub.requests.clear()
    assert (path, []) == (model_hub.download(settings, FILE), hub.requests)
    path.write_bytes(b"damaged")
    assert PINNED == model_hub.download(settings, FILE).read_bytes()


def test_wrong_content_is_not_kept(hub: FakeHub, settings: Settings):
    """A mirror cannot substitute another file."""
    hub.commits[OLD] = b"other"
    with pytest.raises(SetupFailed, match="wrong file"):
        model_hub.download(settings, FILE)
    assert model_hub.find(settings, FILE) is None
    with pytest.raises(NotFound, match=DIGEST):
        fetch(settings, MODEL, quiet)


@pytest.mark.parametrize("error_code", ["RevisionNotFound", ""])
def test_main_replaces_an_unknown_commit_if_the_hash_fits(
    hub: FakeHub, settings: Settings, error_code: str
):
    hub.commits, hub.error_code = {NEW: b"other"}, error_code
    with pytest.raises(SetupFailed, match="wrong file"):
        model_hub.download(settings, FILE)
    with pytest.raises(NotFound, match=DIGEST):
        model_hub.locate(settings, FILE)
    hub.commits[NEW] = PINNED
    assert NEW in model_hub.locate(settings, FILE).url
    model_hub.download(settings, FILE).write_bytes(b"damaged")
    path = model_hub.download(settings, FILE)
    assert (PINNED, OLD) == (path.read_bytes(), path.parent.name)


def test_a_new_pin_uses_the_cached_file(hub: FakeHub, settings: Settings):
    model_hub.download(settings, FILE)
    hub.requests.clear()
    path = model_hub.download(settings, FILE.model_copy(update={"revision": NEW}))
    assert (PINNED, NEW, []) == (path.read_bytes(), path.parent.name, hub.requests)


def test_replaced_file_comes_from_its_old_commit(hub: FakeHub, settings: Settings):
    """Only the pinned version is downloaded, with the token."""
    assert PINNED == fetch(settings, MODEL, quiet).read_bytes()
    downloads = [each[1:] for each in hub.requests if each[0] == "GET" and "resolve" in each[1]]
    assert [(f"/maker/model/resolve/{OLD}/m.gguf", f"Bearer {TOKEN}")] == downloads


def test_other_servers_get_no_token_and_their_rate_limit_holds(hub: FakeHub, settings: Settings):
    """A URL outside the hub is requested as it is, and again after Retry-After."""
    hub.faults["GET"], steps = [429], list[str]()
    model = MODEL.model_copy(update={"url": f"{hub.url}/maker/model/{OLD}"})
    fetch(settings, model, lambda what, _: steps.append(what))
    assert [None, None] == [token for *_, token in hub.requests]
    assert "waiting 1 s" in steps[0]


def test_rate_limit_is_waited_out(hub: FakeHub, settings: Settings):
    """A 429 from the hub is not a failure."""
    hub.faults["HEAD"] = [429]
    assert PINNED == fetch(settings, MODEL, quiet).read_bytes()


@pytest.mark.parametrize(("status", "hint"), [(401, "HF_TOKEN"), (403, "HF_TOKEN"), (404, "name")])
@pytest.mark.parametrize("call", ["download", "locate"])
def test_refusal_is_final(hub: FakeHub, settings: Settings, call: str, status: int, hint: str):
    """One request, and a remedy that fits the status."""
    hub.faults["HEAD"] = [status]
    revision = "main" if status == 404 else OLD
    with pytest.raises(Refused, match=f"HTTP {status}.*{hint}"):
        getattr(model_hub, call)(settings, FILE.model_copy(update={"revision": revision}))
    assert 1 == len(hub.requests)


@pytest.mark.parametrize("variable", ["MUSTER_OFFLINE", "HF_HUB_OFFLINE"])
def test_offline_uses_only_the_folder(
    hub: FakeHub, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, variable: str
):
    """The error names the path at which the file is then found."""
    monkeypatch.setenv(variable, "1")
    settings = Settings(home=tmp_path, cache_dir=tmp_path / "cache", models_folder=tmp_path)
    path = tmp_path / "maker" / "model" / "m.gguf"
    with pytest.raises(Offline, match=str(path)):
        fetch(settings, MODEL, quiet)
    path.parent.mkdir(parents=True)
    path.write_bytes(PINNED)
    assert path == model_hub.download(settings, FILE)
    assert PINNED == fetch(settings, MODEL, quiet).read_bytes()
    assert "Downloads are turned off" in own_models.wanted(settings, HOST).why
    assert (None, []) == (fetch_in_background(settings), hub.requests)


def test_new_home_ignores_pip_configuration(settings: Settings, monkeypatch: pytest.MonkeyPatch):
    """This also holds at later starts, when the home has been used."""
    monkeypatch.setenv("PIP_NO_INDEX", "1")
    for _ in range(2):
        mark_home(settings)
        (settings.home / "expert.json").touch()
        assert "smollm3-3b" == own_models.wanted(settings, HOST).model.name


@pytest.mark.parametrize("sign_of_use", ["expert.json", "legacy-downloads"])
def test_an_old_home_with_its_own_package_index_becomes_offline(
    hub: FakeHub, settings: Settings, monkeypatch: pytest.MonkeyPatch, sign_of_use: str
):
    """It does not contact the hub until its owner sets `offline = false`."""
    monkeypatch.setenv("PIP_NO_INDEX", "1")
    (settings.home / sign_of_use).touch()
    mark_home(settings)
    assert not (settings.home / "legacy-downloads").exists()
    assert "True" == settings.to_environment()["MUSTER_OFFLINE"]
    with pytest.raises(model_hub.Offline):
        fetch(settings, own_models.wanted(settings, HOST).model, quiet)
    assert (None, []) == (fetch_in_background(settings), hub.requests)
    online = settings.model_copy(update={"offline": False})
    assert "smollm3-3b" == own_models.wanted(online, HOST).model.name
