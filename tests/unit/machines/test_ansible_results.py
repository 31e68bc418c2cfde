"""What a run's events amount to: which error, whether waiting can cure it, and the recap."""

import pytest

from fleet.machines.ssh_options import connection_error
from standalone.base.errors import (
    DeadlineExceeded,
    HostKeysChanged,
    MirrorUnreachable,
    MusterError,
    PackagesLocked,
    PlaybookFailed,
    Unreachable,
)
from tasks.machines.ansible.causes import TaskFailure, cause_of
from tasks.machines.ansible.events import End, Event
from tasks.machines.ansible.results import (
    HostCounts,
    PlaybookResult,
    error_of,
    merged,
    recap,
    result_of,
    transient_failures,
)
from tests.unit.machines.test_inventory_view import machine


def failure(message: str, *, unreachable: bool = False, host: str = "node-1") -> TaskFailure:
    return TaskFailure(host=host, task="Do it", role=None, message=message, unreachable=unreachable)


def stats(**hosts: dict[str, int]) -> Event:
    return Event(kind="playbook_on_stats", stats={k.replace("_", "-"): v for k, v in hosts.items()})


@pytest.mark.parametrize(
    ("message", "unreachable", "kind"),
    [
        ("Failed to connect to the host via ssh: Connection timed out", True, Unreachable),
        ("Failed to connect to the host via ssh: No route to host", True, Unreachable),
        ("Connection closed by remote host", True, Unreachable),
        (
            "Failed to connect to the host via ssh: Host key verification failed.",
            True,
            HostKeysChanged,
        ),
        ("@@@ WARNING: REMOTE HOST IDENTIFICATION HAS CHANGED! @@@", True, HostKeysChanged),
        (
            "No ED25519 host key is known for x and you have requested strict checking.",
            True,
            HostKeysChanged,
        ),
        ("root@10.0.0.3: Permission denied (publickey).", True, PlaybookFailed),
        (
            "E: Could not get lock /var/lib/dpkg/lock-frontend. It is held by process 123 (apt)",
            False,
            PackagesLocked,
        ),
        (
            "Failed to lock apt for exclusive operation: Failed to lock directory "
            "/var/lib/apt/lists/",
            False,
            PackagesLocked,
        ),
        (
            "E: Unable to acquire the dpkg frontend lock (/var/lib/dpkg/lock-frontend), is another "
            "process using it?",
            False,
            PackagesLocked,
        ),
        (
            "dpkg: error: dpkg frontend lock was locked by another process with pid 7",
            False,
            PackagesLocked,
        ),
        (
            "Failed to create temporary directory. In some cases, you may have been able to "
            "authenticate and did not have permissions on the target directory. mkdir: cannot "
            "create directory '/root/.ansible/tmp': No space left on device",
            True,
            PlaybookFailed,
        ),
        (
            "Failed to create temporary directory. mkdir: Read-only file system",
            True,
            PlaybookFailed,
        ),
        ("Failed to create temporary directory. mkdir: Permission denied", True, PlaybookFailed),
        ("Failed to update apt cache after 5 retries: ", False, MirrorUnreachable),
        (
            "E: Failed to fetch http://deb.lan/x.deb  Could not connect to deb.lan:80 "
            "E: Unable to fetch some archives, maybe run apt-get update or try with --fix-missing?",
            False,
            MirrorUnreachable,
        ),
        (
            "Request failed: <urlopen error [Errno -3] Temporary failure in name resolution>",
            False,
            MirrorUnreachable,
        ),
        ("fatal: unable to access: Could not resolve host: git.lan", False, MirrorUnreachable),
        ("Status code was 503 and not [200]: HTTP Error 503", False, MirrorUnreachable),
        ("Status code was 404 and not [200]: HTTP Error 404", False, PlaybookFailed),
        ("E: Unable to locate package nothing", False, PlaybookFailed),
        ("Failed to lock the door", False, PlaybookFailed),
        ("Permission denied", False, PlaybookFailed),
    ],
)
def test_a_failure_has_its_kind(message: str, unreachable: bool, kind: type[MusterError]) -> None:
    """The message tells what waiting can cure from what a person must mend."""
    error = cause_of(failure(message, unreachable=unreachable))
    assert kind is type(error)
    assert "node-1" in error.detail
    assert error.remedy


@pytest.mark.parametrize(
    ("message", "remedy"),
    [
        ("The module interpreter '/usr/bin/python3' was not found.", "apt-get install python3"),
        ("/bin/sh: 1: /usr/bin/python3: not found", "apt-get install python3"),
        ("Task failed: Missing sudo password", "NOPASSWD"),
        ("sudo: a password is required", "NOPASSWD"),
        ("Attempting to decrypt but no vault secrets found.", "vault_password_file"),
        ("Conditionals must have a boolean result.", "allow_broken_conditionals"),
    ],
)
def test_what_ansible_needs_is_told(message: str, remedy: str) -> None:
    """Machines that run Debian already may lack it, and so may the playbook."""
    assert remedy in cause_of(failure(message)).remedy


def test_what_a_person_must_mend_outranks_what_waiting_cures() -> None:
    """With a failed role on one host and another unreachable, the role is the error."""
    result = PlaybookResult(
        failures=(
            failure("timed out", unreachable=True, host="node-1"),
            failure("broken", host="node-2"),
        ),
        end=End.FAILED,
    )
    error = error_of(result, "site.yaml")
    assert isinstance(error, PlaybookFailed)
    assert "node-2" in error.detail
    assert "1 more host failed" in error.detail
    assert ["node-1"] == [f.host for f in transient_failures(result)]


@pytest.mark.parametrize(
    ("result", "kind", "words"),
    [
        (PlaybookResult(hosts={"node-1": HostCounts(ok=1)}), None, ""),
        (PlaybookResult(), PlaybookFailed, "matched none"),
        (PlaybookResult(end=End.TIMEOUT, duration=9), DeadlineExceeded, "after 9 s"),
        (PlaybookResult(end=End.KILLED, note="was killed."), PlaybookFailed, "was killed"),
        (PlaybookResult(end=End.FAILED, note="ERROR! bad\nYAML"), PlaybookFailed, "bad YAML"),
        (PlaybookResult(end=End.FAILED), PlaybookFailed, "no reason"),
    ],
)
def test_an_end_without_a_failed_task_has_its_error(
    result: PlaybookResult, kind: type[MusterError] | None, words: str
) -> None:
    """A run that did nothing, was stopped or never began is no success."""
    error = error_of(result, "site.yaml")
    assert (kind is None) == (error is None)
    if error is not None:
        assert kind is type(error)
        assert words in error.detail


@pytest.mark.parametrize(
    ("line", "remedy"),
    [
        (
            "[ERROR]: the role 'geerlingguy.docker' was not found in /site/roles",
            "muster ansible galaxy role install geerlingguy.docker",
        ),
        (
            "[ERROR]: couldn't resolve module/action 'community.general.ufw'. This often indicates",
            "muster ansible galaxy collection install community.general",
        ),
        (
            "[ERROR]: couldn't resolve module/action 'authorized_key'. This often indicates",
            "muster ansible galaxy collection install ansible.posix",
        ),
        ("[ERROR]: couldn't resolve module/action 'cpoy'. This often", "Correct the cause"),
        ("[ERROR]: Attempting to decrypt but no vault secrets found.", "vault_password_file"),
        ("[ERROR]: conflicting action statements: copy, notfy", "Correct the cause"),
    ],
)
def test_ansibles_own_error_is_the_reason(line: str, remedy: str) -> None:
    """It begins the failure, without the exit status, and what is missing can be installed."""
    output = ["PLAY [all]", line, "Origin: /site/site.yaml:6:7", "", "6     - name: x"]
    reason = line.removeprefix("[ERROR]: ")
    for texts in (output, ["\n".join(output)]):  # an error within a play is one event
        events = [Event(kind="verbose", text=text) for text in texts]
        result = result_of(events, end=End.FAILED, duration=1, note="ended with status 4")
        error = error_of(result, "site.yaml")
        assert error is not None
        told = f"site.yaml ended without a result: {reason} Origin: /site/site.yaml:6:7"
        assert told == error.detail
        assert remedy in error.remedy


def test_events_become_a_result() -> None:
    """Tasks are counted, hosts have their recap, and the failure names its step."""
    result = result_of(
        [
            Event(kind="playbook_on_task_start", task="Do it"),
            Event(kind="runner_on_failed", host="node-1", task="Do it", role="common", text="no"),
            Event(kind="runner_on_ok", host="node-2", task="Do it", changed=True),
            stats(node_1={"failed": 1}, node_2={"ok": 1, "changed": 1}),
        ],
        end=End.FAILED,
        duration=3.21,
    )
    assert 1 == result.tasks
    assert 1 == result.changed
    assert ("common : Do it", "no") == (result.failures[0].step, result.failures[0].message)
    assert "ok 1, changed 1, failed 1 in 3.2 s" == result.summary


def test_a_rescued_failure_is_none() -> None:
    """The recap counts it as rescued, so the host is well."""
    result = result_of(
        [
            Event(kind="runner_on_failed", host="node-1", task="Try", text="no"),
            stats(node_1={"ok": 2, "rescued": 1}),
        ],
        end=End.SUCCESSFUL,
        duration=1,
    )
    assert () == result.failures
    assert error_of(result, "site.yaml") is None


def test_a_killed_run_keeps_the_failures_it_had() -> None:
    """Without a recap, what failed counts."""
    result = result_of(
        [Event(kind="runner_on_failed", host="node-1", task="Try", text="no")],
        end=End.KILLED,
        duration=1,
    )
    assert ["node-1"] == [f.host for f in result.failures]


def test_last_words_of_ansible_are_kept_when_no_task_failed() -> None:
    """A playbook that cannot be read says why."""
    result = result_of(
        [Event(kind="verbose", text="[ERROR]: no such role")], end=End.FAILED, duration=1, note="x"
    )
    assert "no such role" == result.note


def test_the_reason_is_told_before_the_lines_that_ansible_quotes() -> None:
    """A slip of the pen in a playbook: the reason and its place, however much comes after them."""
    lines = [
        "[WARNING]: something else",
        "[ERROR]: conflicting action statements: copy, notfy",
        "Origin: /site/slip.yaml:6:7",
        "4   gather_facts: false",
        "5   tasks:",
        "^ column 7",
    ]
    result = result_of(
        [Event(kind="verbose", text=line) for line in lines], end=End.FAILED, duration=1.0
    )
    error = error_of(result, "slip.yaml")
    assert error is not None
    assert "copy, notfy Origin: /site/slip.yaml:6:7 " in f"{error.detail} "
    assert "column" not in error.detail


@pytest.mark.parametrize(
    ("message", "words"),
    [
        ("Task failed: [Errno 28] No space left on device", "on Muster's own host"),
        ("could not write content temp file: [Errno 28] No space left", "on Muster's own host"),
        ("[Errno 28] No space left on device: '/etc/x'", "disk of node-1 is full"),
        (
            "Task failed: Module failed: [Errno 28] No space left on device",
            "disk of node-1 is full",
        ),
    ],
)
def test_the_full_disk_is_the_right_one(message: str, words: str) -> None:
    """Ansible's own files lie on Muster's host, and its errors read much like the machine's."""
    assert words in cause_of(failure(message)).detail


def test_a_moved_ssh_server_is_no_matter_of_power() -> None:
    """A machine that refuses the connection is on; by Ansible and by the look after it."""
    said = "ssh: connect to host 10.0.0.3 port 22: Connection refused"
    by_ansible = cause_of(failure(said, unreachable=True))
    for error in (by_ansible, connection_error(machine("node-1"), said)):
        assert isinstance(error, Unreachable)
        assert "ansible_port for node-1" in error.remedy


def test_a_full_disk_is_called_one() -> None:
    """Not a machine that is switched off."""
    full = failure("mkdir: cannot create '/tmp/x': No space left on device", unreachable=True)
    assert "disk of node-1 is full" in cause_of(full).detail


def test_a_second_run_heals_the_hosts_it_ran_on() -> None:
    """Merged, only what still fails is left, and that decides the end."""
    first = PlaybookResult(
        hosts={"a": HostCounts(ok=1), "b": HostCounts(unreachable=1), "c": HostCounts(failed=1)},
        failures=(failure("gone", unreachable=True, host="b"), failure("broken", host="c")),
        end=End.FAILED,
        duration=2,
    )
    second = PlaybookResult(hosts={"b": HostCounts(ok=3)}, end=End.SUCCESSFUL, duration=1)
    both = merged(first, second)
    assert {"a": 1, "b": 3, "c": 0} == {host: counts.ok for host, counts in both.hosts.items()}
    assert ["c"] == [f.host for f in both.failures]
    assert (End.FAILED, 3) == (both.end, both.duration)
    healed = merged(first.model_copy(update={"failures": first.failures[:1]}), second)
    assert End.SUCCESSFUL == healed.end


def test_the_recap_is_a_table_with_the_failures_below() -> None:
    """Markdown in messages stays inert."""
    result = PlaybookResult(
        hosts={"node-1": HostCounts(ok=4, changed=2, failed=1)},
        failures=(failure("line one\n# two"),),
        end=End.FAILED,
        tasks=5,
        duration=1.25,
    )
    expected = """\
| machine | ok | changed | failed | unreachable | skipped |
|---|---:|---:|---:|---:|---:|
| node-1 | 4 | 2 | 1 | 0 | 0 |

failed, 5 tasks in 1.2 s

**node-1** at task **Do it**:

    line one
    # two
"""
    assert expected == recap(result)


@pytest.mark.parametrize(("later", "is_cut"), [(0, True), (1, False)])
def test_a_playbook_that_stopped_at_a_failure_is_cut_short(later: int, is_cut: bool) -> None:
    """Where no task begins after it, hosts that are well may lack what was still to come."""
    begins = Event(kind="playbook_on_task_start")
    failed = Event(kind="runner_on_failed", host="n1", task="Do it", text="no")
    counts = stats(n1={"ok": 0, "failed": 1}, n2={"ok": 1})
    events = [begins, begins, failed, *([begins] * later), counts]
    assert is_cut is result_of(events, end=End.FAILED, duration=1).cut_short
