"""The parsers and summaries of facts, and what is done to all rows."""

import json
from datetime import UTC, datetime
from zoneinfo import ZoneInfo

import pytest
from hypothesis import given, seed
from hypothesis import strategies as st

from agent_app.approvals.policy import Policy, Verdict, judge
from agent_app.approvals.rights import VIEWER_TOOLS
from catalogue.entries import facts
from catalogue.fact import Rows
from catalogue.look import MOST_ROWS, answer_from, table
from catalogue.machines import journal, software, system
from catalogue.operation import Risk
from catalogue.parameters import values_in
from fleet.base.messages import LANGUAGES, Text, has_message
from standalone.base.errors import InvalidRequest
from standalone.base.redaction import MASK, Redactor

NAMES = st.from_regex(r"[a-z][a-z0-9+-]{1,12}", fullmatch=True)
NOW = datetime(2026, 3, 2, 0, 30, tzinfo=ZoneInfo("Asia/Tokyo"))


def cleaned(*descriptions: str, secrets: tuple[str, ...] = ()):
    rows = [system.Service("a", "running", "", each) for each in descriptions]
    found = Rows(rows, lambda _, seen: Text("quoted", text=len(seen)))
    return answer_from(system.services, "lab-1", found, Redactor(secrets))


def entry(message: object, source: str = "shop") -> str:
    fields = {"__REALTIME_TIMESTAMP": "1", "SYSLOG_IDENTIFIER": source, "MESSAGE": message}
    return json.dumps(fields, ensure_ascii=False) + "\n"


@pytest.mark.parametrize("fact", facts().values(), ids=facts())
def test_a_fact_has_a_title_and_obeys_the_rules_for_ssh(fact):
    policy = Policy.model_validate({"deny": [{"tool": "ssh", "machine": "db-*"}]})

    def verdict(machine: str) -> Verdict:
        arguments = {"machine": machine}
        return judge(
            policy, tool=fact.tool, risk=Risk.READ, arguments=arguments, tainted=False
        ).verdict

    assert has_message(f"fact-{fact.name}")
    assert Verdict.ALLOW is verdict("lab-1")
    assert (fact.name in {"package", "backup"}) == (verdict("db-1,lab-1") is Verdict.ALLOW)
    assert (fact.name == "package") == (fact.tool in VIEWER_TOOLS)


@seed(1)
@given(st.text(), st.integers(0, 600))
def test_a_cell_is_one_bounded_line_without_any_part_of_a_secret(text, padding):
    [row] = cleaned(
        f"{'x' * padding} ЖЖЖЖ\x00ЖЖЖЖ {text.replace('Ж', '')}", secrets=("Ж" * 8,)
    ).rows

    assert row.description.isprintable()
    assert len(row.description) <= 500
    assert "Ж" not in row.description


def test_the_summary_counts_the_rows_that_are_cut():
    answer = cleaned(*["x"] * (MOST_ROWS + 1))

    assert (MOST_ROWS, True, "“201”") == (len(answer.rows), answer.cut, answer.summary.to("en"))


def test_rows_are_validated_and_shown_side_by_side():
    row = {"pid": 1, "name": "a", "user": "b", "cpu": 1.25, "memory": 1_500_000, "unit": None}

    def answer(machine, **changed):
        return answer_from(system.processes, machine, Rows([row | changed], lambda *_: None), str)

    assert [
        ["machine", "pid", "name", "user", "cpu", "memory", "unit"],
        ["lab-1", "1", "a", "b", "1.2", "1.5 MB", "–"],
        ["lab-2", "7", "a", "b", "1.2", "1.5 MB", "–"],
    ] == table(system.processes, [answer("lab-1"), answer("lab-2", pid=7)], UTC)
    with pytest.raises(ValueError, match="pid"):
        answer("lab-1", pid="$(id)")


@pytest.mark.parametrize(
    ("unit", "state", "is_listed"),
    [
        ("a.service loaded active running static", "running", True),
        ("a.service loaded active exited static", "active", False),
        ("a.service loaded inactive dead enabled", "stopped", True),
        ("a.service masked inactive dead masked", "stopped", False),
        ("a.service not-found inactive dead -", "missing", False),
        ("a.service not-found active running -", "running", True),
        ("a.service loaded activating auto-restart enabled", "restarting", True),
        ("a.socket loaded active running enabled", "active", False),
        ("data.mount loaded failed failed generated", "failed", True),
    ],
)
def test_the_state_of_a_unit(unit, state, is_listed):
    keys = ("Id", "LoadState", "ActiveState", "SubState", "UnitFileState")
    units = system.parse_units("\n".join(map("=".join, zip(keys, unit.split(), strict=True))))

    assert ([state], is_listed) == ([each.state for each in units], bool(system.notable(units)))


def test_a_service_that_stops_during_the_listing_is_listed_once():
    before, after = (system.Service("shop", x, "disabled", "") for x in ("running", "stopped"))

    assert [after] == system.notable([before, after], stopped=True)


@seed(2)
@given(st.lists(st.tuples(NAMES, st.text(st.characters(exclude_characters="\n")))))
def test_a_description_cannot_change_a_unit(units):
    text = "\n\n".join(f"Id={name}.service\nDescription=Id={said}" for name, said in units)

    assert [(name, f"Id={said}") for name, said in units] == [
        (each.name, each.description) for each in system.parse_units(text)
    ]


@seed(3)
@given(st.lists(st.text()), st.data())
def test_a_journal_that_is_cut_anywhere_keeps_its_whole_entries(messages, data):
    text = "".join(map(entry, messages))
    kept = text[: data.draw(st.integers(0, len(text)))]

    found = [each.message for each in journal.parse_entries(kept)]

    assert messages[: len(found)] == found
    assert len(found) >= kept.count("\n")


@pytest.mark.parametrize(
    ("field", "text"), [(None, ""), ([*b"\x1b[31ma\xff"], "a\ufffd"), (["a", [98]], "a b")]
)
def test_the_forms_of_a_journal_field(field, text):
    assert [text] == [each.message for each in journal.parse_entries(entry(field))]


@pytest.mark.parametrize("first", [0, 2])
def test_a_private_key_in_the_journal_is_masked(first):
    key = ["-----BEGIN EC PRIVATE KEY-----", "MHcC", "AQEE", "-----END EC PRIVATE KEY-----"]
    lines = [*map(entry, key[first:3]), entry("other", "cron"), entry(key[3]), entry("after")]

    found = journal.without_keys(journal.parse_entries("".join(lines)))

    assert [*[MASK] * (3 - first), "other", MASK, "after"] == [each.message for each in found]


@pytest.mark.parametrize(
    ("said", "meant"),
    [
        ("today", "2026-03-01 15:00Z"),
        ("yesterday", "2026-02-28 15:00Z"),
        ("2026-01-31 18:00", "2026-01-31 09:00Z"),
        ("0001-01-01", "1970-01-01 00:00Z"),
    ],
)
def test_times_are_in_the_zone_of_the_site(said, meant):
    assert f"@{datetime.fromisoformat(meant).timestamp():.0f}" == journal.moment(said, NOW)


def test_impossible_times_and_options_as_values_are_refused():
    assert "-2h" == journal.moment("2h", NOW) == journal.moment("-2h", NOW)
    with pytest.raises(InvalidRequest, match="no date 2026-02-30"):
        journal.moment("2026-02-30", NOW)
    for bad in ({"unit": "--vacuum-size=1"}, {"unit": "a b"}, {"since": "soon"}, {"lines": 0}):
        with pytest.raises(InvalidRequest):
            values_in(journal.journal.parameters, bad)


@seed(4)
@given(st.dictionaries(NAMES, st.tuples(st.booleans(), st.sampled_from([None, "", ":i386"]))))
def test_updates_keep_their_marks(packages):
    lines = ["Listing..."]
    for name, (security, hold) in packages.items():
        suites = "stable,stable-security" if security else "stable-updates"
        lines += [f"{name}/{suites} 1:2~b i386 [upgradable from: 1.0]"]
        lines += [] if hold is None else [f"held {name}{hold}"]

    found = software.parse_updates("\n".join(lines))

    assert {name: (marks[0], marks[1] is not None) for name, marks in packages.items()} == {
        each.package: (each.security, each.held) for each in found
    }
    assert [each.security for each in found] == sorted((e.security for e in found), reverse=True)


@pytest.mark.parametrize(
    ("text", "summary"),
    [
        ("now 900000", "lab-1 has no package lists, so its updates are unknown."),
        ("now 900000\nfetched 1\nfetched 899000", "lab-1 is up to date."),
        ("now 900000\nfetched 1", "lab-1 is up to date (by package lists that are 10 days old)."),
    ],
)
def test_up_to_date_depends_on_the_package_lists(text, summary):
    said = software.updates_summary(software.days_since_refresh(text), "lab-1", [])

    assert summary == said.to("en")
    assert len(LANGUAGES) == len({said.to(language) for language in LANGUAGES})
