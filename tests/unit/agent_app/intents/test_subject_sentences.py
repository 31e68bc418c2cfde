"""Sentences for the catalogue's entries: typed slots, command words, and mistakes in the files."""

from pathlib import Path
from typing import Annotated, Any, Literal

import pytest

from agent_app.intents import subjects
from agent_app.intents.matcher import Matcher
from agent_app.intents.meaning.binding import Binder
from agent_app.intents.meaning.catalogue import Catalogue
from agent_app.intents.meaning.sentence import Tokenizer
from agent_app.intents.results import Match
from agent_app.intents.selections import Site
from catalogue.entries import operations
from catalogue.operation import operation
from catalogue.parameters import Arg
from standalone.base.errors import SetupFailed
from tests.support.agent_matcher import MATCHER

MACHINES = ("lab-1", "lab-2")
SENTENCES = """
rules: {clock: (clock|watch)}
intents:
  set_clock:
    tool: set_clock
    help: Set the clock (asks first)
    examples: [set the clock of lab-1 to UTC]
    words: {source: {wireless: radio}}
    sentences:
      - "set <clock> of <m> to {zone} [by {source}] [within {seconds} seconds] [saying {note}]"
    label: Set the clock of {machine} to {zone}
    paraphrases: [move lab-1 to xyz time, switch the clock on lab-1 to xyz]
"""
PLAYBOOK = """\
# muster:
#   help: Set the message of the day.
#   parameters:
#     text: {help: The message.}
#     width: {help: Columns., type: number, default: 80}
#     bold: {help: In bold., type: flag}
"""


@operation("clock")
def set_clock(
    shell: object,
    zone: Annotated[str, Arg("A zone.", example="Europe/Berlin", pattern=r"[A-Z]\w+(/\w+)?")],
    source: Annotated[Literal["ntp", "radio"], Arg("A source.")] = "ntp",
    seconds: Annotated[int, Arg("A timeout.", most=5000)] = 5,
    note: Annotated[str, Arg("Any text.")] = "",
) -> Any:
    """Set the clock."""


def load(locales: Path, text: str) -> Matcher:
    (locales / "en").mkdir()
    (locales / "en/clock.sentences.yaml").write_text(text)
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(subjects, "operations", lambda: {"clock": set_clock})
        return Matcher.load(locales=locales)


@pytest.fixture(scope="module")
def locales(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return tmp_path_factory.mktemp("locales")


@pytest.fixture(scope="module")
def matcher(locales: Path) -> Matcher:
    return load(locales, SENTENCES)


def arguments(matcher: Matcher, text: str) -> dict[str, Any] | None:
    found = matcher.match(text, machines=MACHINES) or matcher.put_off(
        text, machines=MACHINES, first="en", about=None
    )
    return found.arguments if isinstance(found, Match) else None


@pytest.mark.parametrize(
    ("rest", "expected"),
    [
        ("America/New_York.", {"zone": "America/New_York"}),
        ("UTC by ntp", {"zone": "UTC", "source": "ntp"}),
        ("UTC by wireless", {"zone": "UTC", "source": "radio"}),
        ("UTC within 1200 seconds", {"zone": "UTC", "seconds": 1200}),
        ("UTC saying 'Back at 3, OK?'", {"zone": "UTC", "note": "Back at 3, OK?"}),
        ("UTC tonight at 3", {"zone": "UTC", "when": "tonight at 3"}),
        ("berlin", None),
        ("UTC by sundial", None),
        ("UTC saying nonsense", None),
    ],
)
def test_slots_follow_from_the_parameters(
    matcher: Matcher, rest: str, expected: dict[str, Any] | None
) -> None:
    found = arguments(matcher, f"set the clock of lab-1 to {rest}")
    assert (expected and {"machine": "lab-1", **expected}) == found


@pytest.mark.parametrize(
    "text",
    [
        "set the watch of all machines except lab-2 to UTC",
        "clock UTC auf allen Rechnern außer lab-2",
    ],
)
def test_a_selection_works_in_sentences_and_in_a_language_without_them(
    matcher: Matcher, text: str
) -> None:
    assert {"machine": "all", "exclude": "lab-2", "zone": "UTC"} == arguments(matcher, text)


def test_the_classifier_fills_typed_slots(matcher: Matcher, locales: Path) -> None:
    catalogue = Catalogue({**MATCHER.actions, **matcher.actions}, locales=locales)
    tokenize, site = Tokenizer(catalogue, [matcher.language("en")]), Site(MACHINES)
    intent = catalogue.intents["set_clock"]
    binder = Binder(catalogue, [(intent.name, tokenize(each, site)) for each in intent.examples])
    text = "switch the clock on lab-2 to Europe/Berlin via radio"

    binding = binder.bind(intent, tokenize(text, site), text, None)

    assert {"machine": "lab-2", "zone": "Europe/Berlin", "source": "radio"} == binding.arguments


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("install htop, Tmux and python3 on lab-1", {"package": "htop,tmux,python3"}),
        ("install python3 on lab-1", {"package": "python3"}),
        ("restart NetworkManager on lab-1", {"service": "NetworkManager"}),
        ("restart Nginx on lab-1", {"service": "nginx"}),
        ("install htop and reboot on lab-1", None),
        ("install htop and lab-2 on lab-1", None),
    ],
)
def test_lists_and_spelling(text: str, expected: dict[str, Any] | None) -> None:
    assert (expected and {"machine": "lab-1", **expected}) == arguments(MATCHER, text)


def test_an_owners_operation_answers_to_its_command_words(matcher: Matcher, tmp_path: Path) -> None:
    (tmp_path / "operations").mkdir()
    (tmp_path / "operations/set-the-motd.yaml").write_text(PLAYBOOK)
    said = {
        "set-the-motd on lab-1": {"machine": "lab-1"},
        "run set the motd 'Hello!' on all machines": {"machine": "all", "text": "Hello!"},
        "führe set-the-motd „Hallo“ auf lab-2 aus": {"machine": "lab-2", "text": "Hallo"},
        'set-the-motd on lab-1 with text "x y" and width 40 and bold': {
            "machine": "lab-1",
            "text": "x y",
            "width": 40,
            "bold": True,
        },
    }

    matcher.set_own([operations(tmp_path)["set-the-motd"]])
    assert said == {text: arguments(matcher, text) for text in said}
    assert "Set the message of the day" in matcher.language("en").help
    matcher.set_own([])
    assert None is arguments(matcher, "set-the-motd on lab-1")


@pytest.mark.parametrize(
    ("right", "wrong", "message"),
    [
        ("tool: set_clock", "tool: clock", "no operation or fact has the tool 'clock'"),
        ("{note}", "{remark}", "has no remark; its parameters are machine, note, seconds"),
        (" to {zone} [", " [", "lacks zone"),
        ("label:", "# label:", "paraphrases need a label"),
    ],
)
def test_a_mistake_is_reported_with_file_and_intent(
    tmp_path: Path, right: str, wrong: str, message: str
) -> None:
    with pytest.raises(SetupFailed, match=f"en/clock.sentences.yaml: set_clock: .*{message}"):
        load(tmp_path, SENTENCES.replace(right, wrong))
