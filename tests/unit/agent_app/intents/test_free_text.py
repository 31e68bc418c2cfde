"""Templates whose slots take the owner's own words."""

from pathlib import Path

import pytest

from agent_app.approvals.tool import Tool
from agent_app.intents.matcher import Matcher
from fleet.home.settings import Settings
from standalone.base.errors import SetupFailed
from tests.support import interfaces

FILE = r"""
texts:
  text:
  when: {pattern: '(tomorrow ?|at [\d:]+ ?)+'}
  code: {verbatim: true}
intents:
  nudge:
    tool: nudge
    help: Nudge
    examples: [nudge me at 5 to go]
    sentences: ["nudge me [{when}] to {text} [{when}]", "evaluate {code}"]
"""


def matcher_of(folder: Path, text: str) -> Matcher:
    (folder / "en").mkdir()
    (folder / "en/nudges.sentences.yaml").write_text(text)
    return Matcher.load(locales=folder)


@pytest.fixture(scope="module")
def matcher(tmp_path_factory: pytest.TempPathFactory) -> Matcher:
    return matcher_of(tmp_path_factory.mktemp("locales"), FILE)


@pytest.mark.parametrize(
    ("text", "arguments"),
    [
        ("Oh, and nudge me to go to Zoë's and pay 5%!", {"text": "go to Zoë's and pay 5%"}),
        ("nudge me to call Jo tomorrow at 10:30", {"text": "call Jo", "when": "tomorrow at 10:30"}),
        ("nudge me tomorrow to reboot at 5", {"text": "reboot", "when": "tomorrow at 5"}),
        ("nudge me to .5 km, or -5", {"text": ".5 km, or -5"}),
        ("nudge me to say thank you", {"text": "say thank you"}),
        ("nudge me to eat please, thank you", {"text": "eat"}),
        ('nudge me to "buy a hat"', {"text": "buy a hat"}),
        ("evaluate: if a:\n    print('the')", {"code": "if a:\n    print('the')"}),
        (f"evaluate [{'1, ' * 200}]", {"code": f"[{'1, ' * 200}]"}),
        (f"nudge me to {'go ' * 200}", None),
        ("nudge me to it", None),
        ("never nudge me to go", None),
    ],
)
def test_a_value_is_cut_from_the_sentence(matcher: Matcher, text: str, arguments: object) -> None:
    found = matcher.match(text, machines=["lab-1"])
    assert arguments == (found and found.arguments)


def test_an_undeclared_slot_is_reported(tmp_path: Path) -> None:
    with pytest.raises(SetupFailed, match=r"nudges\.sentences\.yaml: nudge: .*lacks: who"):
        matcher_of(tmp_path, FILE.replace("{code}", "{who}"))


def test_every_example_calls_its_tool_with_arguments_that_it_takes(settings: Settings) -> None:
    matcher = Matcher.load()
    tools: dict[str, Tool] = {each.name: each for each in interfaces.unconnected_tools(settings)}
    for code in matcher.languages:
        for intent in matcher.language(code).text_intents:
            for example in intent.wording.examples:
                found = matcher.match(example, machines=["lab-1"], first=code)
                assert (intent.tool, code) == (found and (found.tool, found.language)), example
                assert found.arguments.keys() <= tools[intent.tool].parameters["properties"].keys()
