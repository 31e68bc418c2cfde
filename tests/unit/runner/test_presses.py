"""The check that tests press every button and form of the page."""

from pathlib import Path

import pytest

from tests.runner import presses
from tests.runner.junit import Skip
from tests.runner.stages import Outcome, Stage, has_all_presses

VIEW = """// A comment makes no button(text).
export function button(text) {}
/** Nor does this action(tool). */ const never = false && action("wake_machine", { text: ")" });
const ask = () => dialog.set({ title, onSubmit: save });
const show = () => dialog.set({ title });
h(
  "form",
  { onSubmit },
  h("button", { class: "primary" }),
);
[button(t("more"), more), button(t("more"), more), formAction("mute")];
"""


def test_controls_are_found_where_the_browser_reports_their_calls() -> None:
    found = list(presses.controls_in("view.js", VIEW))
    assert [
        ("button", 3, 59),
        ("form", 4, 26),
        ("form", 6, 1),
        ("button", 11, 2),
        ("button", 11, 27),
        ("form", 11, 52),
    ] == [(each.kind, each.line, each.column) for each in found]
    assert len(found) == len({each.key for each in found})


def test_the_check_fails_until_every_control_is_pressed(tmp_path: Path) -> None:
    page, records = tmp_path / "ui", tmp_path / "records"
    page.mkdir()
    assert not presses.report(page, records)[0]
    (page / "view.js").write_text(VIEW)
    never, *others = presses.controls(page)
    presses.record(others, records)
    is_complete, text = presses.report(page, records)
    assert not is_complete
    assert text.splitlines() == [
        'view.js:3: button not pressed: action("wake_machine", { text: ")" })',
        "Tests pressed 5 of 6 buttons and forms.",
    ]
    presses.record([never], records)
    (page / "view.js").write_text(f"// A new line changes nothing.\n{VIEW}")
    assert presses.report(page, records)[0]
    presses.forget(records)
    assert not presses.report(page, records)[0]


@pytest.mark.parametrize(
    ("name", "passed", "skips", "expected"),
    [
        ("rest", True, (), True),
        ("rest", False, (), False),
        ("rest", True, (Skip("a", "Chromium is not installed"),), False),
        ("integration", True, (), False),
    ],
)
def test_it_runs_only_after_all_fast_browser_tests(name, passed, skips, expected) -> None:
    assert expected == has_all_presses([Outcome(Stage(name, ()), passed, 0.0, skips)])
