"""What commands print, as a sentence in English and in German."""

import pytest

from agent_app.tools.machines.ssh import summary


@pytest.mark.parametrize(
    ("command", "output", "english", "german"),
    [
        ("uname -r", "6.12.48\n", "lab-1 answers: 6.12.48", "lab-1 antwortet: 6.12.48"),
        (
            "lsblk",
            "a\nb\nc\n",
            "lab-1 answers:\n```\na\nb\nc\n```",
            "lab-1 antwortet:\n```\na\nb\nc\n```",
        ),
        ("who", "", "“who” printed nothing on lab-1.", "„who“ hat auf lab-1 nichts ausgegeben."),
    ],
)
def test_output_becomes_a_sentence(command: str, output: str, english: str, german: str) -> None:
    """A command's answer is its output."""
    argv = command.split()

    assert english == summary("lab-1", argv, output, "", 0).to("en")
    assert german == summary("lab-1", argv, output, "", 0).to("de")


def test_a_failure_is_told_in_the_commands_last_words() -> None:
    """Whoever reads why it failed needs neither exit codes nor streams."""
    told = summary("lab-1", ["ls", "/x"], "", "ls: cannot access '/x': No such file\n", 2).to("en")

    assert "“ls /x” failed on lab-1: ls: cannot access '/x': No such file" == told
