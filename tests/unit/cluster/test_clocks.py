"""Which clock is wrong, and how that is told."""

import pytest

from fleet.cluster import clocks

HOUR = 3600.0


@pytest.mark.parametrize(
    ("ahead", "wrong", "told"),
    [
        pytest.param({"a": 0.4, "b": -59.0}, [], [], id="right"),
        pytest.param({}, [], [], id="nobody-answers"),
        pytest.param(
            {"a": 0.0, "b": HOUR},
            ["b"],
            ["The clock of b is 60 minutes ahead of this host's"],
            id="b",
        ),
        pytest.param({"a": -90.0}, ["a"], ["a is 90 seconds behind this host's"], id="alone"),
        pytest.param(
            {"a": 11 * 365 * 24 * HOUR, "b": 11 * 365 * 24 * HOUR + 1},
            [],
            ["Muster's own host is 4,015 days behind the cluster's"],
            id="ours",
        ),
        pytest.param(
            {"a": -HOUR, "b": -5 * HOUR},
            ["a", "b"],
            ["a is 60 minutes behind", "b is 5 hours behind"],
            id="each-its-own",
        ),
    ],
)
def test_the_wrong_clock_is_named(
    ahead: dict[str, float], wrong: list[str], told: list[str]
) -> None:
    assert clocks.wrong(ahead) == wrong
    findings = clocks.findings(ahead)
    assert len(findings) == len(told)
    assert all(part in finding.text for part, finding in zip(told, findings, strict=True))
