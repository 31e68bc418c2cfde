"""Around Ansible's process: its environment, its private folder, and the secrets' file."""

import base64
import io
import json
import os
import queue
import tempfile
from pathlib import Path

import pytest
from ansible.utils.encrypt import do_encrypt
from hypothesis import given
from hypothesis import strategies as st

from fleet.base.processes import marked
from fleet.home.ansible_secrets import forms_of, read_secrets
from fleet.home.settings import Settings
from standalone.base.errors import SetupFailed
from standalone.base.product import PRODUCT
from standalone.base.redaction import Redactor
from tasks.machines.ansible import playbook_runs
from tasks.machines.ansible.playbook_runs import PlaybookRun, environment, private_parent, run


def test_nothing_of_ours_but_the_marks_reaches_ansible(tmp_path: Path) -> None:
    """No setting, no Prefect variable, no proxy or agent of whoever started the flow."""
    outer = {
        "HOME": "/root",
        "PATH": "/bin",
        "MUSTER_DATABASE_URL": "postgresql://u:p@h/d",
        "PREFECT_API_AUTH_STRING": "admin:pass",
        "SSH_AUTH_SOCK": "/x",
        "http_proxy": "http://p",
        "PYTHONPATH": "/x",
        "ANSIBLE_CONFIG": "/x",
        "EDITOR": "vi",
    }
    request = PlaybookRun(
        playbook=Path("/p.yaml"), limit=("a",), machine_ids=("m1", "m2"), flow_run_id="run"
    )
    made = environment(Settings(home=tmp_path), request, tmp_path / "private", outer)
    assert "run" == made[marked.RUN_MARK]
    assert "m1,m2" == made[marked.MACHINE_MARK]
    assert str(tmp_path) == made["MUSTER_HOME"]
    kept = {name for name in outer if made.get(name) == outer[name]}
    assert {"HOME"} == kept
    ours = {marked.RUN_MARK, marked.MACHINE_MARK, marked.HOME_MARK, "MUSTER_HOME"}
    ours |= {"MUSTER_PRODUCT", "MUSTER_SITE", "MUSTER_LOCAL_PLAYS", "MUSTER_MODULE_CACHE"}
    ours.add(marked.PLAYBOOK_MARK)
    assert ours == {n for n in made if n.startswith(("MUSTER_", "PREFECT_"))}
    assert made["PATH"].endswith(f"{os.pathsep}/bin")


def test_only_the_users_playbooks_warn_of_a_missing_group(tmp_path: Path) -> None:
    def mismatch(playbook: Path) -> str | None:
        request = PlaybookRun(playbook=playbook, limit=("a",), flow_run_id="run")
        made = environment(Settings(home=tmp_path), request, tmp_path, {})
        return made.get("ANSIBLE_HOST_PATTERN_MISMATCH")

    assert "ignore" == mismatch(PRODUCT / "playbooks" / "cluster.yaml")
    assert mismatch(tmp_path / "playbooks" / "cluster.yaml") is None


def test_a_killed_runs_folder_is_removed_and_a_running_ones_kept(tmp_path: Path) -> None:
    settings = Settings(home=tmp_path)
    with playbook_runs._private_dir(settings) as running:
        (running.parent / "killed").mkdir()
        playbook_runs.remove_leftovers(settings)
        assert [running] == list(running.parent.iterdir())


def test_a_long_home_does_not_make_sockets_too_long(tmp_path: Path) -> None:
    """Private folders lie below the home, or in a short place of its own."""
    short = Settings(home=Path("/var/lib/muster"))
    assert Path("/var/lib/muster/runs") == private_parent(short)
    long = Settings(home=tmp_path / ("x" * 100))
    other = Settings(home=tmp_path / ("y" * 100))
    assert len(str(private_parent(long))) < 34
    assert private_parent(long) != private_parent(other)


@pytest.mark.parametrize("length", [10, 28, 29, 45, 60, 120])
def test_a_socket_fits_wherever_the_home_is(length: int, monkeypatch: pytest.MonkeyPatch) -> None:
    home = Path("/" + "h" * (length - 1))
    monkeypatch.setattr(tempfile, "tempdir", str(home / "tmp"))
    socket = f"tmp12345678/cp/12345678-{'u' * 32}.{'x' * 16}"
    assert len(str(private_parent(Settings(home=home)) / socket)) <= 107


def test_a_short_place_that_others_can_change_is_refused(tmp_path: Path) -> None:
    """Somebody who guessed its name cannot put another playbook there."""
    settings = Settings(home=tmp_path / ("x" * 100))
    request = PlaybookRun(playbook=Path("/p.yaml"), limit=("a",), flow_run_id="run")
    place = private_parent(settings)
    place.mkdir()
    place.chmod(0o777)
    with pytest.raises(SetupFailed, match="open to other users"):
        run(settings, request, on_event=lambda event: None)
    place.rmdir()
    place.symlink_to(tmp_path)
    with pytest.raises(SetupFailed, match="open to other users"):
        run(settings, request, on_event=lambda event: None)
    place.unlink()


def test_secrets_are_read_from_a_private_file(tmp_path: Path) -> None:
    """A mapping of names; no file, no secrets; an empty file, none either."""
    path = tmp_path / "secrets.yaml"
    assert {} == read_secrets(path)
    path.touch(mode=0o600)
    assert {} == read_secrets(path)
    path.write_text("token: abc\nnested: {list: [1, two]}\n")
    assert {"token": "abc", "nested": {"list": [1, "two"]}} == read_secrets(path)
    assert {"abc", "1", "two"} < set(forms_of(read_secrets(path)))


@given(st.text(min_size=4, alphabet=st.characters(codec="utf-8")))
def test_a_secret_is_masked_in_every_form(secret: str) -> None:
    """As it is, as JSON and Python print it, and in base64."""
    redact = Redactor(forms_of({"a": [{"b": secret}]}))
    printed = [json.dumps(secret), json.dumps(secret, ensure_ascii=False), repr(secret)]
    assert {"[redacted]"} == {redact(f"{form[1:-1]}") for form in printed}
    assert "[redacted]" == redact(base64.b64encode(secret.encode()).decode())


@pytest.mark.parametrize(
    ("content", "mode", "words"),
    [
        ("token: hush", 0o640, "read by others"),
        ("token: hush", 0o604, "chmod 600"),
        ("token: [hush", 0o600, "cannot be read"),
        ("- hush", 0o600, "not a mapping"),
        ("1: hush", 0o600, "not a mapping"),
        ("!!python/object:os.system {x: hush}", 0o600, "cannot be read"),
    ],
)
def test_a_damaged_secrets_file_is_named_without_its_content(
    content: str, mode: int, words: str, tmp_path: Path
) -> None:
    """The error says what to do and quotes nothing."""
    path = tmp_path / "secrets.yaml"
    path.write_text(content)
    path.chmod(mode)
    with pytest.raises(SetupFailed, match=words) as caught:
        read_secrets(path)
    assert "hush" not in str(caught.value)
    assert caught.value.__cause__ is None


def test_a_word_that_was_broken_off_is_none() -> None:
    """Ansible's process may be killed while it writes: what it had said whole counts."""
    lines: queue.SimpleQueue[str | None] = queue.SimpleQueue()
    playbook_runs._read(io.StringIO('{"event": 1}\n{"eve'), lines)
    assert ['{"event": 1}\n', None] == [lines.get_nowait(), lines.get_nowait()]


def test_a_playbook_can_hash_a_password() -> None:
    """The filter `password_hash` needs more than Ansible's own package."""
    assert do_encrypt("hush", "sha512_crypt").startswith("$6$")
