"""A split model's job with real llama.cpp and stunnel, and a small model of random weights."""

import os
import shutil
from collections.abc import Iterator

import pytest

from bench.random_gguf import shape_of, write
from tests.support.split_job import SplitJob, split_job
from tests.support.waiting import wait_for

# With an empty cache, it first compiles llama.cpp.
pytestmark = [pytest.mark.long, pytest.mark.timeout(3600)]
PROMPT = list(range(300, 340))


@pytest.fixture(scope="module")
def job(tmp_path_factory: pytest.TempPathFactory) -> Iterator[SplitJob]:
    if os.geteuid() != 0 or not all(map(shutil.which, ("luajit", "stunnel4"))):
        pytest.skip("needs root, and the Debian packages luajit and stunnel4")
    folder, cores = tmp_path_factory.mktemp("split"), sorted(os.sched_getaffinity(0))
    write(shape_of("qwen3-4b", layers=3, words=2000, tied=False), folder / "model.gguf")
    with split_job(folder, folder / "model.gguf", (1, 1, 1), (cores * 3)[:3]) as made:
        made.start()
        made.wait()
        yield made


def answer(job: SplitJob) -> list[list[tuple[int, float]]]:
    """The likeliest tokens with their probabilities, which change with any weight."""
    body = {"prompt": PROMPT, "n_predict": 4, "temperature": 0, "n_probs": 3, "cache_prompt": False}
    found = job.call("completion", body | {"id_slot": 0})["completion_probabilities"]
    return [[(each["id"], each["logprob"]) for each in step["top_logprobs"]] for step in found]


def restart(job: SplitJob, *machines: int) -> int:
    """Return the bytes that were sent."""
    job.kill(*machines)
    before = job.sent()
    job.start()
    job.wait()
    return job.sent() - before


def test_damaged_files_are_sent_again_and_the_answer_stays(job: SplitJob) -> None:
    """Only the head restarts, so the workers must verify without a restart of their own."""
    wanted, usual = answer(job), restart(job, 0)
    cut, altered, _ = sorted(job.folder.glob("1/pool/*/rpc/*"))
    whole = {file: file.read_bytes() for file in (cut, altered)}
    os.truncate(cut, len(whole[cut]) // 2)
    altered.write_bytes(bytes(1 << 20) + whole[altered][1 << 20 :])
    assert sum(map(len, whole.values())) == pytest.approx(restart(job, 0) - usual, rel=0.1)
    assert wanted == answer(job)
    assert all(file.read_bytes() == content for file, content in whole.items())


def test_a_head_that_dies_while_it_sends_starts_again(job: SplitJob) -> None:
    wanted = answer(job)
    job.kill(0)
    for file in job.folder.glob("*/pool/*/rpc/*"):
        file.unlink()
    job.start()
    wait_for("the first cached file", lambda: any(job.folder.glob("*/pool/*/rpc/*")))
    restart(job, 0)
    assert wanted == answer(job)


def test_a_saved_prefix_survives_a_restart_of_all_machines(job: SplitJob) -> None:
    job.call("completion", {"prompt": PROMPT, "n_predict": 0, "id_slot": 0})
    saved = job.call("slots/0?action=save", {"filename": "prefix.bin"})["n_saved"]
    restart(job)
    restored = job.call("slots/0?action=restore", {"filename": "prefix.bin"})["n_restored"]
    assert len(PROMPT) == saved == restored


def test_the_head_ends_without_the_link_and_returns_with_it(job: SplitJob) -> None:
    wanted = answer(job)
    job.plug(connected=False)
    wait_for("the head to end", job.head_status)
    assert "has been silent" in job.log(0)
    job.start()
    assert not job.is_healthy()
    job.plug(connected=True)
    job.wait()
    assert wanted == answer(job)
