"""Beside the real SmolLM3 3B, a symptom on a laboratory machine leads to a verified fix."""

import asyncio
from collections.abc import Iterator
from contextlib import closing

import pytest

from tests.e2e.conftest import StartStand
from tests.e2e.owner import Owner
from tests.support import speech
from tests.support.llama_server import model_file
from tests.support.muster_up import Stand, wait_until
from tests.support.voice_client import voice_call

MODEL = "smollm3-3b"
SYMPTOM = "The teachers say that their letters never come out."
SECONDS = 900.0
_FAKE_CUPS = r"[Service]\nExecStart=/bin/sleep infinity\n"

# The first run downloads 6 GB and converts them.
pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(3600)]


@pytest.fixture(scope="module")
def stand(start_stand: StartStand) -> Stand:
    saved = model_file(MODEL).stem
    stand = start_stand(2, agent=True, local_expert_model=MODEL, grace_period=0)
    stand.start()
    stand.wait_until_up()
    folder = stand.settings.cache_dir / "prefixes" / saved
    wait_until(lambda: [*folder.glob("*.bin")][1:], "the saved prefixes", SECONDS, stand.explain)
    stand.on_machine(
        "lab-2", "sh", "-c", f"printf '{_FAKE_CUPS}' >/etc/systemd/system/cups.service"
    )
    return stand


@pytest.fixture
def owner(stand: Stand, request: pytest.FixtureRequest) -> Iterator[Owner]:
    with closing(Owner(stand.settings, request.node.name.replace("_", "-")[:60])) as owner:
        owner.http.timeout = SECONDS
        yield owner


def break_printing(stand: Stand) -> None:
    def has_failed() -> bool:
        return any(e.subject == "cups.service" for e in stand.machine("lab-2").health.problems)

    stand.on_machine("lab-2", "systemctl", "start", "cups")
    wait_until(lambda: not has_failed(), "the last failure to end", SECONDS)
    stand.on_machine("lab-2", "systemctl", "kill", "--signal=KILL", "cups")
    wait_until(has_failed, "the failure to be noticed", SECONDS)


def assert_fixed(stand: Stand, owner: Owner) -> None:
    owner.is_told("It works again", SECONDS)
    messages = owner.http.get(f"/api/conversations/{owner.conversation}/messages").json()
    print(*(f"{each['role']}: {each['text']}" for each in messages), sep="\n")  # noqa: T201
    cause = next(each for each in messages if each["role"] == "assistant")
    assert "troubleshoot" == cause["meta"]["intent"]
    assert "lab-2: cups.service has failed" in cause["text"]
    assert "active" == stand.on_machine("lab-2", "systemctl", "is-active", "cups").strip()


def test_a_typed_symptom_is_fixed(stand: Stand, owner: Owner) -> None:
    break_printing(stand)
    assert "cups" in owner.says(SYMPTOM)["text"]
    approval = owner.asked(owner.says("do that"))
    assert ("restart_service", "open") == (approval["tool"], approval["state"])
    owner.says("yes")
    assert_fixed(stand, owner)


def test_a_spoken_symptom_is_fixed(stand: Stand, owner: Owner) -> None:
    key, url = stand.settings.chat_key_file.read_text().strip(), stand.settings.agent_url
    turns = {SYMPTOM: "has failed", "Do that.": "what you want", "Yes.": "has restarted"}
    spoken = [(speech.synthesize(text), reply) for text, reply in turns.items()]

    async def talk() -> None:
        async with voice_call(url, key=key, conversation=owner.conversation) as call:
            for audio, reply in spoken:
                call.events.clear()
                await call.push_to_talk(audio)
                while reply not in call.captions:
                    await call.until("bot-output")
                await call.until("listening")

    break_printing(stand)
    asyncio.run(talk())
    assert_fixed(stand, owner)


def test_a_follow_up_is_answered_from_the_history(owner: Owner) -> None:
    assert "Canberra" in owner.says("what is the capital of Australia")["text"]
    assert "Paris" in owner.says("and of France?")["text"]
