"""Parameters take what the underlying tool takes, and a refusal states the rule."""

import subprocess
from datetime import UTC, datetime

import pytest

from catalogue.entries import facts, operations
from catalogue.machines import journal, users
from standalone.base.errors import InvalidRequest
from standalone.base.product import PRODUCT


def checked(entry, name, value):
    parameters = {**facts(), **operations()}[entry].parameters
    return next(each for each in parameters if each.name == name).checked(value)


@pytest.mark.parametrize(
    ("entry", "name", "values"),
    [
        ("add-user", "user", ["first.last", "3d", "pc$", "a" * 64]),
        ("remove-user", "user", ["First.Last"]),
        (
            "install-packages",
            "packages",
            [["wine32:i386", "jq=1:1.7~RC1-2", "jq/trixie-backports"]],
        ),
        ("remove-packages", "packages", [["wine32:i386"]]),
        ("package", "package", ["libc6:amd64"]),
        ("restart-service", "service", [r"systemd-cryptsetup@my\x2ddisk"]),
        ("journal", "unit", ["muster-*", "getty@tty[12].service"]),
        ("reach", "host", ["büro.lan", "fe80::1%eth0", "_gateway"]),
    ],
)
def test_valid_values_pass_unchanged(entry, name, values):
    assert values == [checked(entry, name, each) for each in values]


def test_other_spellings_are_understood():
    assert "err" == checked("journal", "priority", "3")
    assert "::1" == checked("reach", "host", "[::1]")


@pytest.mark.parametrize(
    ("entry", "name", "values", "rule"),
    [
        ("add-user", "user", ["1000", "..", "-a", "a b", "a/b", "a:b", "a" * 65], "up to 64"),
        ("install-packages", "packages", ["jq*", "jq=1-", "jq:i386-", "./a.deb"], "NAME=VERSION"),
        ("stop-service", "service", ["ssh*", "-.mount"], "without patterns"),
        ("add-to-group", "group", ["1st"], "begin with a letter"),
        ("ports", "port", [70_000], "0 to 65535"),
    ],
)
def test_a_refusal_states_the_rule(entry, name, values, rule):
    for each in values:
        with pytest.raises(InvalidRequest, match=rule):
            checked(entry, name, each)


def test_the_role_takes_the_same_user_names():
    assert rf"'{users.NAME}\Z'" in (PRODUCT / "roles/common/tasks/accounts.yml").read_text()


@pytest.mark.parametrize(
    "said",
    [
        *("now", "tomorrow", "2 hours ago", "-1h30min", "-45s", "-2w", "@1700000000", "8:05"),
        *("2026-01-31 18:00 UTC", "2026-01-31 8:00:30"),
    ],
)
def test_a_time_means_what_it_means_to_systemd(said):
    ours = journal.moment(checked("journal", "since", said), datetime.now(UTC))
    command = ["systemd-analyze", "timestamp", "--", said, ours]
    shown = subprocess.check_output(command, env={"TZ": "UTC"}, text=True).splitlines()
    first, second = (float(line.partition("@")[2]) for line in shown if "UNIX seconds" in line)
    assert first == pytest.approx(second, abs=20)
