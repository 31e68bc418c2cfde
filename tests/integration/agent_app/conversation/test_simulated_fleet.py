"""The dialogue benchmark's fakes still fit the product; otherwise it would count their errors."""

import asyncio
from pathlib import Path

from bench.conversation.labels import Dialogue
from bench.conversation.player import player
from bench.conversation.report import Played
from bench.understanding import HELD_OUT_DIALOGUES, HELD_OUT_EVERYDAY, HELD_OUT_TALK, read_dialogues

DEVELOPMENT = Path(__file__).parents[3] / "data" / "meaning" / "development-dialogues.yaml"
INSTALL = {"tool": "install_package", "machines": ["lab-1"], "package": "jq"}
APPROVED = {"say": "install jq on lab-1", "asks": [INSTALL], "approve": True}
DIALOGUES = [
    {"turns": [APPROVED, "is jq installed on lab-1"], "answer": {"has": ["1.0"]}},
    {
        "turns": [APPROVED | {"approve": False}, {"say": "yes", "reply": "approved"}, "undo that"],
        "plan": [INSTALL | {"tool": "remove_package"}],
    },
    # The dialogue before has left nothing behind.
    {"turns": ["is jq installed on lab-1"], "answer": {"has": ["jq"], "lacks": ["1.0"]}},
    {"turns": ["install jq on lab-1"], "plan": [INSTALL]},
    {"turns": ["stop the web job"], "plan": [{"tool": "flow_stop_expert", "name": "web"}]},
    {"turns": ["scale web to 3"], "plan": [{"tool": "flow_scale_expert", "count": 3}]},
    {"turns": [APPROVED, "undo that"], "plan": [INSTALL | {"tool": "remove_package"}]},
    {"turns": ["which machine is hottest"], "answer": {"has": ["lab-3", "88"]}},
    {"turns": ["why is lab-2 slow"], "answer": {"has": ["firefox-esr"]}},
    {"turns": ["which services failed on lab-2"], "answer": {"has": ["cups"]}},
    {"turns": ["which updates are pending on lab-3"], "answer": {"has": ["git", "openssl"]}},
    {"turns": ["what fills the disk on nas"], "answer": {"has": ["/srv/media"]}},
    {"turns": ["who is logged in on node-4"], "answer": {"has": ["carla"]}},
    {"turns": ["what runs on the cluster"], "answer": {"has": ["web", "wiki"]}},
]


def test_the_real_tools_answer_from_the_simulated_fleet():
    async def play() -> list[Played]:
        async with player() as owner:
            dialogues = map(Dialogue.model_validate, DIALOGUES)
            return [Played(each, await owner.play(each)) for each in dialogues]

    missed = [each for each in asyncio.run(play()) if each.verdict != "right"]
    assert not missed, "\n".join(line for each in missed for line in each.exchange())


def test_the_labelled_dialogues_are_valid():
    assert 150 == len(read_dialogues(HELD_OUT_DIALOGUES))
    assert 150 <= len(read_dialogues(DEVELOPMENT))
    everyday = read_dialogues(HELD_OUT_EVERYDAY) + read_dialogues(HELD_OUT_TALK)
    everyday += read_dialogues(DEVELOPMENT.with_stem("development-everyday"))
    assert len(everyday) == len({tuple(turn.say for turn in each.turns) for each in everyday})
    assert all(turn.outcomes and turn.reply != "any" for each in everyday for turn in each.turns)
