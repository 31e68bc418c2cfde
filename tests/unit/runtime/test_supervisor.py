"""supervisord's configuration, and what `up` says of its programs."""

import configparser
import shlex
import socket
import subprocess
import threading
from importlib.metadata import version
from pathlib import Path

import pytest

from fleet.base.processes.marked import HOME_MARK
from fleet.home.settings import Settings
from runtime.prefect.database import database_note, is_noted, prepare
from runtime.up.control_plane import PROXY, programs
from runtime.up.environment import environment
from runtime.up.session import changes
from runtime.up.supervisor import Program, ProgramState, Supervisor, render_config, tail
from standalone.base.errors import SetupFailed


def parse(text: str) -> configparser.ConfigParser:
    """Read a configuration as supervisord does: `%%` is a percent sign, ` ;` begins a comment."""
    parser = configparser.ConfigParser(inline_comment_prefixes=(";",))
    parser.read_string(text)
    return parser


@pytest.mark.parametrize("folder", ["/srv/home", "/srv/my home", "/srv/100% mine"])
def test_paths_survive_the_configuration(folder: str):
    """Blanks and percent signs in paths reach supervisord as they are."""
    home = Path(folder)
    program = Program("api", ("/opt/my python", "-m", "x%y"), 300)
    read = parse(render_config([program], run_dir=home / "run", logs_dir=home / "logs", root=False))
    assert f"{folder}/run/supervisor.sock" == read["unix_http_server"]["file"]
    assert f"{folder}/logs/api.log" == read["program:api"]["stdout_logfile"]
    assert ["/opt/my python", "-m", "x%y"] == shlex.split(read["program:api"]["command"])


def test_only_its_owner_reaches_the_supervisor():
    """The control socket is closed to all other users."""
    read = parse(render_config([], run_dir=Path("/r"), logs_dir=Path("/l"), root=True))
    assert "0600" == read["unix_http_server"]["chmod"]
    assert "root" == read["supervisord"]["user"]


def test_worker_starts_last_and_stops_first(settings: Settings):
    """The worker has the highest priority, and waits for the deployment of the flows."""
    by_name = {program.name: program for program in (PROXY, *programs(settings))}
    assert ["proxy", "prefect", "api", "engine", "worker"] == sorted(
        by_name, key=lambda name: by_name[name].priority
    )
    assert ["worker"] == [name for name, program in by_name.items() if not program.autostart]


def test_the_local_expert_waits_for_the_start(settings: Settings):
    """Its first build would take the processor from all that `up` waits for."""
    wanted = programs(settings.model_copy(update={"agent": True, "local_expert": True}))
    assert {"worker", "expert"} == {program.name for program in wanted if not program.autostart}


def test_without_laboratory_there_is_no_proxy(settings: Settings):
    """The proxy belongs to the laboratory."""
    names = [program.name for program in programs(settings)]
    assert ["prefect", "api", "engine", "worker"] == names


def test_secrets_travel_in_the_environment_alone(tmp_path: Path):
    """No secret stands in the configuration file, and each process gets what it needs."""
    settings = Settings(home=tmp_path, prefect_auth_string="admin:sesame")  # type: ignore[arg-type]
    text = render_config(programs(settings), run_dir=tmp_path, logs_dir=tmp_path, root=True)
    assert "sesame" not in text
    made = environment(settings, {"PATH": "/usr/bin", "LANG": "C.UTF-8"})
    assert "admin:sesame" == made["MUSTER_PREFECT_AUTH_STRING"]
    assert "C.UTF-8" == made["LANG"]
    assert made["PATH"].endswith(":/usr/bin")


def test_an_agent_that_is_to_be_open_gets_no_key(settings: Settings):
    """The chat's own key would close it; keys that are set keep it closed."""
    opened = settings.model_copy(update={"agent": True, "agent_open_on_loopback": True})
    assert "" == environment(opened, {})["MUSTER_AGENT_KEYS"]
    assert "" != environment(settings.model_copy(update={"agent": True}), {})["MUSTER_AGENT_KEYS"]


def test_every_process_bears_the_mark_of_its_home(settings: Settings):
    """What a crash leaves behind can be told from all other processes."""
    assert str(settings.home) == environment(settings, {})[HOME_MARK]


def state(pid: int, name: str = "RUNNING", started: int = 100, note: str = "") -> ProgramState:
    return ProgramState("api", name, pid, started, note)


@pytest.mark.parametrize(
    ("before", "after", "expected"),
    [
        (None, state(7), ["api      running (process 7, up 20 s)"]),
        (state(7), state(7), []),
        (state(7), state(9), ["api      restarted (process 9, up 20 s)"]),
        (state(7, "STARTING"), state(7), ["api      running (process 7, up 20 s)"]),
        (state(7), state(0, "BACKOFF", note="Exited"), ["api      backoff: Exited"]),
    ],
)
def test_what_changed_is_said_once(
    before: ProgramState | None, after: ProgramState, expected: list[str]
):
    """A program gets a line when its state or its process is another, else none."""
    seen = {} if before is None else {"api": before}
    assert expected == changes(seen, {"api": after}, now=120)


def test_tail_is_the_end_of_a_log(tmp_path: Path):
    """Empty lines do not count, and a log that is not there is empty."""
    log = tmp_path / "x.log"
    log.write_text("one\n\ntwo\nthree\n\n")
    assert "two\nthree" == tail(log, 2)
    assert "" == tail(tmp_path / "none.log", 2)


def test_prefects_database_is_prepared_once_for_each_version(tmp_path: Path):
    """A new file, and one of another Prefect; another database is left to the server."""
    home = {"PREFECT_HOME": str(tmp_path)}
    assert (
        database_note(home | {"PREFECT_SERVER_DATABASE_CONNECTION_URL": "postgresql://h"}) is None
    )
    note = database_note(home)
    assert note is not None
    note.write_text(version("prefect"))
    assert not is_noted(note)
    (tmp_path / "prefect.db").touch()
    assert is_noted(note)
    note.write_text("3.0.0")
    assert not is_noted(note)


def test_a_new_home_gets_the_empty_database_that_the_cache_keeps(tmp_path: Path):
    """It is copied as it is, and noted, so that the server does not run the migrations."""
    kept = tmp_path / "cache" / "prefect" / f"{version('prefect')}-with-blocks.db"
    kept.parent.mkdir(parents=True)
    kept.write_bytes(b"SQLite format 3")
    note = tmp_path / "home" / "prefect" / "prefect.db.version"
    prepare(note, tmp_path / "cache")
    assert b"SQLite format 3" == note.with_suffix("").read_bytes()
    assert is_noted(note)


ANSWER = b"""HTTP/1.1 200 OK\r\nContent-Type: text/xml\r\nContent-Length: 95\r\n\r\n\
<?xml version='1.0'?><methodResponse><params><param><value><array><data></data></array></value>"""


@pytest.mark.parametrize("sent", [0, 8, 60, len(ANSWER) - 9, len(ANSWER)])
def test_half_an_answer_is_none(tmp_path: Path, sent: int):
    """A supervisord that was killed while it answered is told as one that does not answer."""
    with socket.socket(socket.AF_UNIX) as listener, subprocess.Popen(["true"]) as process:
        listener.bind(str(tmp_path / "supervisor.sock"))
        listener.listen()

        def answer() -> None:
            with listener.accept()[0] as connection:
                connection.recv(4096)
                connection.sendall(ANSWER[:sent])

        server = threading.Thread(target=answer)
        server.start()
        with pytest.raises(SetupFailed, match="does not answer"):
            Supervisor(process, run_dir=tmp_path, logs_dir=tmp_path).states()
        server.join(60)
