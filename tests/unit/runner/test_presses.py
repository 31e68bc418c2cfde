"""The check that tests press every button and form of the page."""

from pathlib import Path

from tests.runner import presses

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


def test_the_check_fails_until_every_control_is_pressed(tmp_path: Path) -> None:
    assert not presses.report((), tmp_path)[0]
    (tmp_path / "view.js").write_text(VIEW)
    never, *others = presses.controls(tmp_path)
    is_complete, text = presses.report(others, tmp_path)
    assert not is_complete
    assert text.splitlines() == [
        'view.js:3: button not pressed: action("wake_machine", { text: ")" })',
        "Tests pressed 5 of 6 buttons and forms.",
    ]
    assert presses.report([never, *others], tmp_path)[0]
