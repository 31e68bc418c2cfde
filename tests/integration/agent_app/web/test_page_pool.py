"""The pool and its offer on the Models page. Nomad's part is added on its way to the page."""

import re
from datetime import UTC, datetime
from typing import Any

import pytest
from playwright.sync_api import Locator, Page, expect

from agent_app.web.api.experts import MachineModel, PoolOffer
from clients.cluster.model_jobs import ModelJob
from clients.cluster.served_models import served, stopped_pool
from fleet.models.offer import Holder, Offer
from fleet.models.trials import Share, Trial
from tests.support.mission_control import serious_violations, visit
from tests.support.page_site import edit_documents, sent_by

pytestmark = pytest.mark.timeout(900)
PCS, MODEL = ("attic-1", "attic-2", "office-1"), "qwen3-30b-a3b-2507"
JOB = f"expert-{MODEL}-shared"
OFFER = Offer(
    model=MODEL,
    title="Qwen3 30B-A3B",
    parts=tuple(Holder(machine=name, layers=16, memory=4_900_000_000) for name in PCS),
    quick="SmolLM3 3B",
    talk_seconds=7.6,
    action_seconds=25,
    download_bytes=13_500_000_000,
    compile_seconds=720,
    start_seconds=180,
)


def show(page: Page, documents: dict[str, Any]) -> None:
    edits = {f"/api/models/{k}": lambda _, own=v: own for k, v in documents.items()}
    edit_documents(page, edits)
    visit(page, "models")


def pool(verdict: Any, up: int = 3, placed: int = 3, *, is_stopped: bool = False) -> dict[str, Any]:
    shares = tuple(
        Share(machine=name, first_layer=16 * n + 1, last_layer=16 * n + 16, memory=4_900_000_000)
        for n, name in enumerate(PCS)
    )
    trial = Trial(
        job=JOB,
        model=MODEL,
        sha256="",
        machine=PCS[0],
        parts=shares,
        verdict=verdict,
        reading=None if verdict == "pending" else 12.1,
        writing=None if verdict == "pending" else 4.7,
        right=1,
        asked=6,
        at=datetime.now(UTC),
    )
    job = ModelJob(name=JOB, model=MODEL, machines=frozenset(PCS), up=frozenset(PCS[:up]))
    same = {"model": MODEL, "title": OFFER.title, "choice": "auto", "job": JOB, "is_split": True}
    states = ["serving"] * up + ["starting"] * (placed - up) + ["down"] * (3 - placed)
    rows = [
        MachineModel.model_validate(same | {"machine": name, "state": state, "trial": trial})
        for name, state in zip(PCS, states, strict=True)
    ]
    jobs, waiting = [] if is_stopped else [job], [JOB] if trial.is_adopted else []
    models = served(jobs, [trial], []) + stopped_pool(jobs, [trial], [], waiting, trial.at)
    return {
        "served": [each.model_dump(mode="json") for each in models],
        "machines": [each.model_dump(mode="json") for each in rows],
        "offer": PoolOffer(offer=OFFER, is_declined=False).model_dump(mode="json"),
    }


def card(page: Page, title: str) -> Locator:
    return page.locator("section.card", has=page.get_by_role("heading", name=title))


def test_the_pool_shows_its_state_and_parts(page: Page) -> None:
    states = {
        r"Ready.*Reads12\stokens/sWrites4.7\stokens/s": pool("passed"),
        "Starting.*loading their parts": pool("pending", up=2),
        "Being tested.*only if it passes": pool("pending"),
        "A PC is off.*its part: office-1": pool("passed", up=2, placed=2),
        "Paused.*needs the memory": pool("passed", is_stopped=True),
        "Failed its test.*only 1 of 6 test tasks": pool("failed", is_stopped=True),
    }
    for words, documents in states.items():
        show(page, documents)
        shown = card(page, "shared by 3 PCs")
        expect(shown).to_contain_text(re.compile(rf"{words}.*attic-217–324.9\sGB"))
        expect(card(page, "a better model")).to_have_count(0)
    assert {"pool": True} == sent_by(page, "flow_place_experts", "Plan again")
    assert {"pool": False} == sent_by(page, "flow_place_experts", "Stop sharing")


def test_the_offer_is_honest_and_fits_a_phone(page: Page) -> None:
    page.set_viewport_size({"width": 375, "height": 800})
    show(page, {"offer": PoolOffer(offer=OFFER, is_declined=False).model_dump(mode="json")})
    shown = card(page, "a better model: Qwen3 30B-A3B")
    costs = (
        r"not quicker.*SmolLM3.*about 8\ss.*about 25\ss.*14\sGB.*about 15\smin.*attic-1, attic-2"
    )
    expect(shown).to_contain_text(re.compile(costs))
    assert shown.evaluate("card => card.scrollWidth <= card.clientWidth")
    assert [] == serious_violations(page)
    assert {"pool": True} == sent_by(page, "flow_place_experts", "Set it up")
    assert {"pool": False} == sent_by(page, "flow_place_experts", "No, thanks")


def test_a_declined_pool_can_be_allowed_again(page: Page) -> None:
    show(page, {"offer": PoolOffer(is_declined=True).model_dump(mode="json")})
    assert {"pool": True} == sent_by(page, "flow_place_experts", "Allow sharing")
    expect(page.get_by_label("Longest wait for a model")).to_have_value("60")
