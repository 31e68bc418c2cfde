"""The runner's own log, in files like those of Nomad's log collector."""

import json
import subprocess
import sys
from pathlib import Path

from fleet.applications.bundle import SOURCES
from fleet.applications.compose.application import Application
from fleet.applications.job import job_of

PROGRAM = """import own_log, pathlib, sys
for number in range(4):
    own_log.keep(pathlib.Path(sys.argv[1]), "muster", most_bytes=1)
    print(number)
sys.exit("the cause")"""


def task_of(job: dict) -> dict:
    return job["TaskGroups"][0]["Tasks"][0]


def job(revision: int, running: object = None) -> dict:
    application = Application(name="a", config={"services": {}})
    return json.loads(job_of(application, revision, running).text)["Job"]


def run(logs: Path, variables: dict[str, str]) -> bytes:
    """Nomad gives a task pipes, also if it discards their content."""
    command = [sys.executable, "-Bu", "-c", PROGRAM, logs]
    return subprocess.run(
        command, cwd=SOURCES, env=variables, capture_output=True, check=False
    ).stdout


def test_the_output_goes_to_the_two_newest_files_of_each_stream(tmp_path: Path) -> None:
    assert b"" == run(tmp_path, task_of(job(1))["Env"])
    expected = {"stdout.2": "2\n", "stdout.3": "3\n", "stderr.0": "the cause\n"}
    assert expected == {x.name.removeprefix("muster."): x.read_text() for x in tmp_path.iterdir()}


def test_a_job_of_an_earlier_release_keeps_nomads_collector(tmp_path: Path) -> None:
    assert (b"0\n1\n2\n3\n", []) == (run(tmp_path, {}), [*tmp_path.iterdir()])


def test_the_collector_goes_only_with_a_change_that_restarts_the_application_anyway() -> None:
    earlier = job(1)
    assert task_of(earlier)["LogConfig"].pop("Disabled")
    del task_of(earlier)["Env"]["MUSTER_WRITES_LOG"]
    assert job(1) == job(1, job(1))
    assert (earlier, job(2)) == (job(1, earlier), job(2, earlier))
