"""Hardware as every reporter describes it, read into one model with fixed units."""

import json
from typing import Any

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from fleet.machines.hardware import Disk, Hardware, read_hardware, x86_64_level

FIRST_BOOT = {
    "cpu_model": "Intel(R) Core(TM)2 Duo CPU",
    "x86_64_level": 1,
    "cores": 2,
    "memory_bytes": 4 * 2**30,
    "disks": [{"name": "sda", "size_bytes": 80_026_361_856, "serial": "WD-1", "rotational": True}],
    "nics": [{"name": "eth0", "mac": "52:54:00:12:34:56", "speed_mbit": 1000, "driver": "e1000e"}],
}


def test_the_first_boots_report_keeps_its_fields() -> None:
    """The released fields come back under their names, in their units."""
    kept = read_hardware(FIRST_BOOT).model_dump(mode="json")
    for name in ("cpu_model", "x86_64_level", "cores", "memory_bytes"):
        assert FIRST_BOOT[name] == kept[name]
    [disk], [nic] = kept["disks"], kept["nics"]
    assert FIRST_BOOT["disks"] == [{name: disk[name] for name in FIRST_BOOT["disks"][0]}]
    assert FIRST_BOOT["nics"] == [{name: nic[name] for name in FIRST_BOOT["nics"][0]}]


@pytest.mark.parametrize(
    ("raw", "expected"),
    [
        (
            {"memory_mb": 3936, "cpu_level": "x86-64-v2"},
            Hardware(memory_bytes=3936 * 2**20, x86_64_level=2),
        ),
        ({"cpu_level": "x86-64"}, Hardware(x86_64_level=1)),
        ({"cpu_level": ""}, Hardware()),
        ({"cpu_flags": "fpu lm"}, Hardware(cpu_flags="fpu lm", x86_64_level=1)),
        ({"memory_bytes": 5, "memory_mb": 1}, Hardware(memory_bytes=5)),
        ({"cores": "many", "memory_bytes": -1, "x86_64_level": 9, "clock": 10**300}, Hardware()),
        ({"cores": True, "disks": {"a": 1}, "nics": ["eth0", None], "gpus": 3}, Hardware()),
        ({"disks": [{"name": ["x"], "health": [], "size_bytes": 2.5}]}, Hardware(disks=(Disk(),))),
        ({"something": {"new": [1]}}, Hardware()),
    ],
)
def test_units_are_converted_and_lies_are_dropped(raw: dict[str, Any], expected: Hardware) -> None:
    """Old fields count in today's units; a value of another form counts as not reported."""
    assert expected == read_hardware(raw)


def test_endless_lists_and_texts_are_cut() -> None:
    """A machine cannot fill the registry."""
    kept = read_hardware({"cpu_model": "x" * 9999, "disks": [{"model": "y" * 9999}] * 9999})
    assert (255, 128, 255) == (
        len(kept.cpu_model or ""),
        len(kept.disks),
        len(kept.disks[0].model or ""),
    )


@pytest.mark.parametrize("raw", [None, 1, "x", [1]])
def test_what_is_no_object_is_refused(raw: object) -> None:
    """The caller learns that it reported nothing of use."""
    with pytest.raises(ValueError, match="object"):
        read_hardware(raw)


@pytest.mark.parametrize(
    ("name", "rotational", "kind"),
    [("nvme0n1", False, "NVMe"), ("sda", False, "SSD"), ("sda", True, "HDD"), ("sda", None, "")],
)
def test_a_disk_has_a_kind(name: str, rotational: bool | None, kind: str) -> None:
    """From its name, and from whether it rotates."""
    assert kind == Disk(name=name, rotational=rotational).kind


def test_levels_without_a_64_bit_cpu() -> None:
    """A CPU of another kind has no level."""
    assert x86_64_level(frozenset({"fpu", "sse2"})) is None


json_values = st.recursive(
    st.none() | st.booleans() | st.integers() | st.floats() | st.text(),
    lambda inner: st.lists(inner, max_size=3) | st.dictionaries(st.text(), inner, max_size=3),
    max_leaves=20,
)


@given(st.dictionaries(st.text() | st.sampled_from(list(Hardware.model_fields)), json_values))
@example({"avx": [], "x86_64_level": 7, "cpu_flags": "lm"})
def test_any_report_becomes_plain_data(raw: dict[str, Any]) -> None:
    """What is kept is strict UTF-8 JSON without control characters, and reads back the same."""
    kept = read_hardware(raw)
    text = json.dumps(kept.model_dump(mode="json"), allow_nan=False, ensure_ascii=False)
    text.encode("utf-8")
    assert "\\u00" not in text
    assert "\x7f" not in text
    assert kept == read_hardware(json.loads(text))
