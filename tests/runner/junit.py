"""Read pytest's JUnit report: which tests were skipped, failed or passed, and their times."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from pathlib import Path
from xml.etree import ElementTree as ET

# A property that tests/conftest.py gives to core and property tests, in whichever stage they run.
NO_RETRY = "no-retry"
# A property with the CPU seconds since the last test that has one, which is in the same file.
CPU = "cpu"


@dataclass(frozen=True)
class Skip:
    """A skipped test, or a whole file of them, and the reason it gave."""

    test: str
    reason: str


def read_skips(report: Path) -> tuple[Skip, ...]:
    """The skipped tests of a report; none if pytest wrote no report."""
    return tuple(
        Skip(_name(case), skipped.get("message", ""))
        for case in _cases(report)
        for skipped in case.iter("skipped")
    )


def read_failures(report: Path) -> tuple[str, ...]:
    """Return the tests that failed or had set-up errors; empty if pytest wrote no report."""
    return tuple(
        dict.fromkeys(
            _name(case)
            for case in _cases(report)
            if case.find("failure") is not None or case.find("error") is not None
        )
    )


def read_unretried(report: Path) -> frozenset[str]:
    """The tests of a report that must not be retried."""
    marked = f"properties/property[@name='{NO_RETRY}']"
    return frozenset(_name(case) for case in _cases(report) if case.find(marked) is not None)


def read_passes(report: Path) -> frozenset[str]:
    """The tests of a report that ran and passed; none if pytest wrote no report."""
    ends = ("failure", "error", "skipped")
    return frozenset(
        _name(case) for case in _cases(report) if all(case.find(end) is None for end in ends)
    )


def read_times(report: Path) -> Iterator[tuple[str, float, float]]:
    """Each test's file, CPU seconds and wall seconds, including its set-up and teardown."""
    for case in _cases(report):
        cpu = case.findall(f"properties/property[@name='{CPU}']")
        file = f"{_name(case).partition('::')[0]}.py"
        yield file, sum(float(each.attrib["value"]) for each in cpu), float(case.get("time", 0))


def _cases(report: Path) -> Iterable[ET.Element]:
    if not report.exists():
        return ()
    # Our own pytest has just written this file, so it is no hostile XML.
    return ET.parse(report).getroot().iter("testcase")


def _name(case: ET.Element) -> str:
    module, *classes = re.split(r"\.(?=Test)", case.get("classname", ""))
    file = module.replace(".", "/").removeprefix("tests/")
    return "::".join(filter(None, (file, *classes, case.get("name", ""))))
