"""Package names, and the summaries of what machines report."""

import pytest

from agent_app.errors import ToolRefused
from agent_app.tools.machines.packages import package_names, plan_text
from agent_app.tools.machines.ssh_reach import awake_text
from fleet.operations.apt import version_in


def test_programs_get_their_debian_names():
    assert ["vlc", "g++", "docker.io", "7zip"] == package_names("VLC, g++,docker,7zip,vlc")


@pytest.mark.parametrize("name", ["vlc-", "-y", "vlc;reboot", "vlc gimp", "$(id)", "a/b", "v*", ""])
def test_options_and_patterns_are_no_packages(name):
    with pytest.raises(ToolRefused, match="Debian package names"):
        package_names(name)


def test_a_removed_package_whose_configuration_stays_is_not_installed():
    assert "3.03" == version_in("install ok installed 3.03\n")
    assert None is version_in("deinstall ok config-files 3.03\n")


@pytest.mark.parametrize(
    ("on", "off", "new", "english", "german"),
    [
        (["a", "b"], [], [], "Yes, all 2 are on.", "Ja, alle 2 sind an."),
        (["a"], [], [], "a is on.", "a ist an."),
        (
            ["a"],
            ["b"],
            [],
            "1 of 2 are on. b does not answer: probably off, or without network.",
            "1 von 2 sind an. b antwortet nicht: wohl aus oder ohne Netz.",
        ),
        (["a"], [], ["n"], "a is on. n has not joined yet.", "a ist an. n ist noch nicht dabei."),
        (
            [],
            [],
            [],
            "There is no computer yet. Say “add my new PC”.",
            "Es gibt noch keinen Computer. Sag „füge meinen neuen PC hinzu“.",
        ),
    ],
)
def test_which_machines_are_on(
    on: list[str], off: list[str], new: list[str], english: str, german: str
) -> None:
    assert english == awake_text(on, off, new)
    assert german == awake_text(on, off, new, "de")


@pytest.mark.parametrize(
    ("output", "told"),
    [
        ("Inst vlc (3.0)\nInst libvlc5 (3.0)\nConf vlc (3.0)\n", "2 packages: vlc, libvlc5."),
        ("Inst sl (5.02-1)\n", "1 package: sl."),
        ("0 upgraded, 0 newly installed\n", "Nothing to do"),
        ("E: Unable to locate package vlc\n", "Its package lists do not have vlc yet."),
        ("Remv a [1]\nRemv b [1]\n", "2 packages would be removed: a, b."),
        ("Remv exim4 [1]\nInst postfix (3)\n", "1 package: postfix. 1 package would be removed"),
        ("E: Unmet dependencies.\n", "This will fail: Unmet dependencies."),
    ],
)
def test_a_preview_says_what_apt_would_do(output: str, told: str) -> None:
    """A machine whose package lists are still empty is no reason to give up."""
    assert plan_text(output).to("en").startswith(told)
    assert plan_text(output).to("de") != plan_text(output).to("en")
