"""The preseeds and scripts of a seed, whole: a change to one shows as a change of its golden."""

import dataclasses
from pathlib import Path
from typing import Any

import pytest

from netboot.seed.overlay import inspection_files, install_files
from netboot.seed.preseed import render_preseed, render_wipe_answers
from tests.support.seed import CERTIFICATE, INSPECTION, REPORT, seed_values

GOLDEN = Path(__file__).parent / "golden" / "seed"
PRESEEDS: dict[str, dict[str, Any]] = {
    "bios-msdos-plain": {},
    "bios-gpt-plain": {"label": "gpt"},
    "bios-gpt-lvm": {"label": "gpt", "layout": "lvm"},
    "uefi-plain": {"firmware": "uefi", "serial_console": True, "pxe_port": 80},
    "uefi-lvm": {
        "firmware": "uefi",
        "layout": "lvm",
        "kernel": "linux-image-cloud-amd64",
        "packages": ("curl", "python3"),
        "locale": "de_DE.UTF-8",
        "keymap": "de",
        "timezone": "Europe/Berlin",
    },
}
# Those of the first-boot unit have tests of their own; keys are copied as they are.
_BY_HAND = ("/preseed.cfg", "/muster/target/", "/muster/archive-key", "/muster/ca.pem")


def installs() -> dict[str, str]:
    """The text files of an install with a certificate, by path."""
    report = dataclasses.replace(REPORT, ca_certificate=CERTIFICATE)
    values = seed_values(report=report, base_system="5" * 64, disk_signature="5eed0027")
    files = [*install_files(values), *inspection_files(INSPECTION)]
    return {
        file.path: file.content.decode()
        for file in reversed(files)
        if not file.path.startswith(_BY_HAND) and not file.path.endswith(".gpg")
    }


@pytest.mark.parametrize("name", PRESEEDS)
def test_the_preseed_is_the_golden_one(name: str) -> None:
    """Every answer of a silent install, for each way to divide a disk."""
    values = seed_values(**PRESEEDS[name])
    text = render_preseed(values) + render_wipe_answers(values)
    assert (GOLDEN / f"{name}.cfg").read_text(encoding="utf-8") == text


@pytest.mark.parametrize("path", installs())
def test_the_script_is_the_golden_one(path: str) -> None:
    """What runs on a PC is what was looked at."""
    golden = GOLDEN / path[1:].replace("/", "__")
    assert golden.read_text(encoding="utf-8") == installs()[path]


def test_no_golden_is_left_over() -> None:
    """Each belongs to a file that is made."""
    expected = {f"{name}.cfg" for name in PRESEEDS} | {
        path[1:].replace("/", "__") for path in installs()
    }
    assert expected == {path.name for path in GOLDEN.iterdir()}


@pytest.mark.parametrize("name", PRESEEDS)
def test_a_preseed_answers_each_question_once(name: str) -> None:
    """Two answers to one question would leave it to their order."""
    text = render_preseed(seed_values(**PRESEEDS[name]))
    keys = [line.split()[1] for line in text.splitlines() if line and not line.startswith("#")]
    assert sorted(set(keys)) == sorted(keys)
