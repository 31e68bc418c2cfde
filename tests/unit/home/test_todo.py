"""TODO.md's text."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path

from hypothesis import given
from hypothesis import strategies as st

from fleet.home import todo

NOW = datetime(2026, 11, 24, 12, 0, 1, tzinfo=UTC)
ENTRY = todo.Entry(
    at=NOW,
    flow="handle-call-home",
    machine="lab-1",
    step="run-playbook",
    reason="role common failed",
    flow_run_id="6f1c2f6e-0000-4000-8000-000000000001",
    attempt=1,
    run_url="http://127.0.0.1:4200/runs/flow-run/6f1c2f6e",
    excerpt="one\ntwo",
)


def heal(text: str, run: str, flow: str = "handle-call-home", machine: str = "lab-1") -> str:
    return todo.resolved(
        text, todo.run_succeeded(flow_run_id=run, flow=flow, machine=machine, now=NOW)
    )


def checked(text, check, findings, now):
    gone = todo.no_longer_found(check, findings, now)
    return todo.with_entries(todo.resolved(text, gone), *findings)


def test_the_file_is_as_documented() -> None:
    """A new file has a header and the entry, whole."""
    expected = (
        todo.HEADER + "\n- [ ] 2026-11-24 12:00:01Z · lab-1 · run-playbook: role common failed\n"
        "  - run: <http://127.0.0.1:4200/runs/flow-run/6f1c2f6e> (attempt 1)\n"
        "\n        one\n        two\n\n"
        "  <!-- muster: run=6f1c2f6e-0000-4000-8000-000000000001 attempt=1 "
        "flow=handle-call-home machine=lab-1 -->\n"
    )
    assert expected == todo.with_entries("", ENTRY)


def test_one_entry_per_run_and_attempt() -> None:
    """Telling of the same attempt again changes nothing; another attempt comes last."""
    once = todo.with_entries("", ENTRY)
    assert once == todo.with_entries(once, replace(ENTRY, reason="told by another"))
    twice = todo.with_entries(once, replace(ENTRY, attempt=2))
    assert [1, 2] == [listed.attempt for listed in todo.parse(twice)]


def test_a_later_run_of_the_same_flow_heals() -> None:
    """Success of the run itself, or of the same flow for the same machine, ticks the entry."""
    text = todo.with_entries("", ENTRY)
    for run in (ENTRY.flow_run_id, "another"):
        healed = heal(text, run)
        assert [False] == [listed.open for listed in todo.parse(healed)]
        assert f"healed 2026-11-24 12:00:01Z by run {run}" in healed
        assert healed == heal(healed, "a-third")


def test_a_failed_update_ends_when_its_job_is_rolled_back_or_removed() -> None:
    text = todo.with_entries("", replace(ENTRY, flow="update-job", machine="shop"))
    for flow in ("roll-back-expert", "remove-job", "deploy-expert"):
        assert not todo.parse(heal(text, "another", flow, "shop"))[0].open
        assert text == heal(text, "another", flow, "wiki")


def test_nothing_else_heals() -> None:
    """Another machine's success, or another flow's, leaves the entry open."""
    text = todo.with_entries("", ENTRY)
    assert text == heal(text, "another", machine="lab-2")
    assert text == heal(text, "another", flow="run-playbook")


def test_a_run_about_several_machines_heals_itself_alone() -> None:
    """Success on one group of machines says nothing of a failure on another."""
    text = todo.with_entries("", replace(ENTRY, machine="-"))
    assert text == heal(text, "another", machine="-")
    assert text != heal(text, ENTRY.flow_run_id, machine="-")


def test_a_cluster_flow_heals_after_the_cluster_grew_or_shrank() -> None:
    for failed, succeeded in (("lab-1", "cluster"), ("cluster", "lab-1")):
        text = todo.with_entries("", replace(ENTRY, flow="upgrade-cluster", machine=failed))
        assert text != heal(text, "another", "upgrade-cluster", succeeded)
        assert text == heal(text, "another", "backup-cluster", succeeded)
        assert text == heal(text, "a-plan", 'upgrade-cluster+{"check":true}', succeeded)


def test_a_flow_for_the_whole_fleet_heals_its_earlier_runs() -> None:
    for flow in ("build-netboot-assets", "follow-addresses", "place-experts", "setup-backup"):
        text = todo.with_entries("", replace(ENTRY, flow=flow, machine="-"))
        assert text != heal(text, "another", flow, "-")
        assert text == heal(text, "another", "build-llama-cpp", "-")
        assert text == heal(text, "a-plan", flow + '+{"check":true}', "-")


def test_a_shortened_reason_says_so() -> None:
    assert todo.render(replace(ENTRY, reason="word " * 99)).splitlines()[0].endswith("…")


def finding(topic: str, machine: str = "lab-1") -> todo.Entry:
    return replace(ENTRY, flow=f"check-cluster+{topic}", machine=machine, reason=topic, attempt=0)


def test_what_a_look_finds_is_one_entry_until_it_is_gone() -> None:
    """It is written once however often it is found, and the look alone ticks it."""
    away, full = finding("member"), finding("job:web", "cluster")
    text = checked("", "check-cluster", [away, full], NOW)
    assert [True, True] == [each.open for each in todo.parse(text)]
    assert text == checked(text, "check-cluster", [full, away], NOW)
    assert text == heal(text, ENTRY.flow_run_id, flow="check-cluster")

    less = checked(text, "check-cluster", [full], NOW)
    assert [False, True] == [each.open for each in todo.parse(less)]
    assert "gone 2026-11-24 12:00:01Z" in less
    again = checked(less, "check-cluster", [away, full], NOW)
    assert [False, True, True] == [each.open for each in todo.parse(again)]


def test_handwriting_survives() -> None:
    """Lines that people add stay where they are."""
    text = todo.with_entries("# Mine\n\n- [ ] buy a switch\n", ENTRY) + "\nA note.\n"
    healed = heal(todo.with_entries(text, replace(ENTRY, attempt=2)), ENTRY.flow_run_id)
    assert healed.startswith("# Mine\n\n- [ ] buy a switch\n")
    assert "\nA note.\n" in healed
    assert [False, False] == [listed.open for listed in todo.parse(healed)]


remote = st.text(max_size=200) | st.sampled_from(
    [
        "x\n- [ ] forged",
        "  <!-- muster: run=x attempt=1 flow=f machine=m -->",
        "\n  <!-- muster: run=x attempt=1 flow=f machine=m -->\n",
        "```\n# heading",
        "-->",
        "\r\n- [x] done",
    ]
)


@given(remote, remote, remote)
def test_remote_text_forges_nothing(reason: str, excerpt: str, machine: str) -> None:
    """Whatever a machine says, the file has exactly the entries that were made, all open."""
    text = todo.with_entries("", ENTRY)
    text = todo.with_entries(
        text, replace(ENTRY, attempt=2, reason=reason, excerpt=excerpt, machine=machine)
    )
    found = [(listed.flow_run_id, listed.attempt, listed.open) for listed in todo.parse(text)]
    assert [(ENTRY.flow_run_id, 1, True), (ENTRY.flow_run_id, 2, True)] == found


def test_remote_text_is_inert() -> None:
    """No viewer of the file makes a picture, a link or a tag of it, and any text can be written."""
    said = "![x](http://a/b) <img src=x> \udcff"
    text = todo.with_entries("", replace(ENTRY, reason=said))
    assert "![x] (http://a/b) < img src=x> ?\n" in text


def test_record_and_tick_report_change(tmp_path: Path) -> None:
    """The caller learns whether the file changed, and a missing file is an empty one."""
    path = tmp_path / "deep" / "TODO.md"
    assert [] == todo.read(path)
    assert todo.update(path, [ENTRY])
    assert not todo.update(path, [ENTRY])
    heals = {"flow_run_id": "r", "flow": ENTRY.flow, "machine": "lab-1", "now": NOW}
    assert todo.update(path, resolves=todo.run_succeeded(**heals))
    assert not todo.update(path, resolves=todo.run_succeeded(**heals))


def test_notes_in_another_encoding_are_kept(tmp_path: Path) -> None:
    """An old editor's letters neither keep a failure from being recorded nor are they changed."""
    path = tmp_path / "TODO.md"
    path.write_bytes("für später\n".encode("latin-1"))
    assert todo.update(path, [ENTRY])
    assert path.read_bytes().startswith("für später\n".encode("latin-1"))
    assert 1 == len(todo.read(path))


def test_the_file_stays_its_owners(tmp_path: Path) -> None:
    """Its mode, and a link that leads to it, are as they were after an entry."""
    notes, link = tmp_path / "notes.md", tmp_path / "TODO.md"
    notes.touch()
    notes.chmod(0o660)
    link.symlink_to(notes)
    assert todo.update(link, [ENTRY])
    assert link.is_symlink()
    assert 0o660 == notes.stat().st_mode & 0o777
    assert 1 == len(todo.read(notes))


def test_a_success_heals_only_what_failed_before_it() -> None:
    """What failed after the success stays open, however late the tick is made."""
    text = todo.with_entries("", ENTRY)
    text = todo.with_entries(text, replace(ENTRY, attempt=2, at=NOW + timedelta(seconds=1)))
    assert [False, True] == [listed.open for listed in todo.parse(heal(text, "another"))]


def test_what_a_retired_machine_left_is_ticked(tmp_path: Path) -> None:
    """Not what failed later, under the name that it gave back, nor what others have."""
    path = tmp_path / "TODO.md"
    later = NOW + timedelta(hours=1)
    for number, change in enumerate(({}, {"at": later}, {"machine": "lab-2"}), start=1):
        assert todo.update(path, [replace(ENTRY, attempt=number, **change)])
    assert todo.tick_retired(path, machine=ENTRY.machine, at=NOW)
    assert [False, True, True] == [listed.open for listed in todo.read(path)]
    assert f"  - {ENTRY.machine} was retired {NOW:%F %T}Z\n" in path.read_text()
    assert not todo.tick_retired(path, machine=ENTRY.machine, at=NOW)


def test_the_whole_heals_its_parts_and_no_part_the_whole() -> None:
    """A check that failed is done with once the real run succeeded."""
    part = todo.with_entries("", replace(ENTRY, flow='handle-call-home+{"check":true}'))
    assert [False] == [listed.open for listed in todo.parse(heal(part, "another"))]
    whole = todo.with_entries("", ENTRY)
    assert whole == heal(whole, "another", flow='handle-call-home+{"check":true}')


def test_a_tick_of_either_kind_is_one() -> None:
    """Markdown knows both; the entry is there, and not made a second time."""
    text = todo.with_entries("", ENTRY).replace("- [ ]", "- [X]")
    assert [False] == [listed.open for listed in todo.parse(text)]
    assert text == todo.with_entries(text, ENTRY)
