"""How the cluster is told, in both languages."""

import pytest

from fleet.cluster.status import ClusterStatus, Member


def cluster(names: str, *, servers: int, leads: str | None, dead: str = "") -> ClusterStatus:
    """Members with one letter each; the first ones are servers."""
    members = (
        Member(
            name=name,
            is_server=at < servers,
            is_alive=name not in dead,
            votes=at < servers,
            leads=name == leads,
        )
        for at, name in enumerate(names)
    )
    return ClusterStatus(members=tuple(members))


@pytest.mark.parametrize(
    ("status", "healthy", "english", "german"),
    [
        (
            cluster("a", servers=1, leads="a"),
            True,
            ("The cluster works: 1 server (a).", "No server may fail now. More machines"),
            ("Der Cluster arbeitet: 1 Server (a).", "Im Moment darf kein Server ausfallen."),
        ),
        (
            cluster("abcd", servers=3, leads="b"),
            True,
            ("3 servers (a, b, c), and 1 other machine. b leads.", "One of them may fail"),
            ("3 Server (a, b, c) und 1 weiterer Computer. b führt.", "Einer davon darf ausfallen."),
        ),
        (
            cluster("abcde", servers=5, leads="a"),
            True,
            ("2 of them may fail without harm.",),
            ("2 davon dürfen ausfallen.",),
        ),
        (
            cluster("abc", servers=3, leads="b", dead="c"),
            False,
            (
                "2 servers (a, b).",
                "No other server may fail now.",
                "c does not answer. Switch it on, or retire it",
            ),
            ("Im Moment darf kein Server ausfallen.", "c antwortet nicht. Schalte ihn ein"),
        ),
        (
            cluster("abc", servers=3, leads=None),
            False,
            ("has no leader", "Running jobs continue"),
            ("keinen Leader", "Jobs laufen weiter"),
        ),
        (
            ClusterStatus(),
            False,
            ("There is no cluster yet.", "muster cluster create"),
            ("Es gibt noch keinen Cluster.",),
        ),
    ],
)
def test_the_state_is_told_in_sentences(
    status: ClusterStatus, healthy: bool, english: tuple[str, ...], german: tuple[str, ...]
) -> None:
    """Who leads, how many may fail, who is missing, and what to do."""
    assert healthy is status.is_healthy
    for language, wanted in (("en", english), ("de", german)):
        told = " ".join(status.sentences(language))
        assert [] == [words for words in wanted if words not in told], told


def test_what_needs_a_person_is_a_finding() -> None:
    """One for each member that does not do its part, or one for all without a leader."""
    assert [] == cluster("abc", servers=3, leads="a").findings
    away = cluster("abcd", servers=3, leads="a", dead="cd").findings
    assert [("member", "c"), ("member", "d")] == [(each.topic, each.where) for each in away]
    assert "muster machine retire d" in away[1].text
    assert ["leader"] == [each.topic for each in cluster("abc", servers=3, leads=None).findings]


def test_who_was_only_chosen_is_no_server() -> None:
    """A run that ended half-way left it so: nobody may rely on it, and the check repairs it."""
    status = cluster("abc", servers=3, leads="a")
    new = [each.model_copy(update={"votes": each.leads}) for each in status.members]
    half = ClusterStatus(members=tuple(new))
    assert (1, 0) == (status.may_fail, half.may_fail)
    assert "b is not a server yet." in half.findings[0].text
    assert ["b", "c"] == [each.where for each in half.findings]
    (old,) = cluster("a", servers=0, leads="a").members
    assert "is still a server" == old.model_copy(update={"votes": True}).state


def test_a_cluster_whose_nomad_is_down_is_not_healthy():
    member = Member(
        name="a", is_server=True, is_alive=True, votes=True, leads=True, runs_jobs=False
    )
    status = ClusterStatus(members=(member,))
    assert not status.is_healthy
    assert "Nomad runs on no machine" in status.sentences()[0]


def test_a_drain_in_progress_is_not_reported_as_finished():
    [member] = cluster("a", servers=1, leads="a").members
    assert "draining" in member.model_copy(update={"is_drained": True, "is_draining": True}).state


def test_a_member_that_is_off_on_purpose_is_no_problem() -> None:
    sleeper = Member(name="d", is_server=False, is_alive=False, votes=False, is_off=True)
    server = Member(name="a", is_server=True, is_alive=True, votes=True, leads=True)
    status = ClusterStatus(members=(server, sleeper))
    assert (True, []) == (status.is_healthy, status.findings)
    assert "Off on purpose: d." == status.sentences()[-1]


def test_without_a_leader_dead_servers_are_named_and_none_is_to_be_retired() -> None:
    members = cluster("abc", servers=3, leads=None, dead="bc").members
    status = ClusterStatus(
        members=tuple(m.model_copy(update={"has_leader": False}) for m in members)
    )
    assert ["waits for a leader", *["does not answer"] * 2] == [m.state for m in status.members]
    assert "b, c do not answer." == status.sentences()[-1]


def test_servers_that_were_given_up_are_not_to_be_switched_on() -> None:
    members = cluster("abc", servers=1, leads="a", dead="bc").members
    status = ClusterStatus(
        members=tuple(m.model_copy(update={"is_given_up": not m.is_alive}) for m in members)
    )
    said = [status.sentences()[-1], *(finding.text for finding in status.findings)]
    assert ["b, c", "b", "c"] == [text.partition(" must stay off")[0] for text in said]
    assert "Switch" not in " ".join([*status.sentences(), *said])
    assert "b, c müssen aus bleiben" in status.sentences("de")[-1]


def test_a_former_server_that_votes_is_named() -> None:
    server, client = cluster("ab", servers=1, leads="a").members
    status = ClusterStatus(members=(server, client.model_copy(update={"votes": True})))
    assert not status.is_healthy
    assert "b is no server any more, but has a vote" in " ".join(status.sentences())
