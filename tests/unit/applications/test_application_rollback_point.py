"""Which version a rollback returns to. Nomad's report and the backup are fakes."""

import logging
from types import SimpleNamespace as Fake
from unittest.mock import Mock

import pytest

from fleet.applications.compose import left_out
from fleet.applications.job_files import JobFile
from fleet.applications.records import Record, Version, WayBack
from fleet.home.settings import Settings
from flows.steps.applications import deploy
from tests.support.shared_folders import application


@pytest.mark.parametrize(("works", "expected"), [(True, ("v2", "june")), (False, ("v1", "may"))])
def test_a_detached_version_counts_if_it_works_now(tmp_path, monkeypatch, works, expected):
    jobs = Fake(report=lambda _: Fake(containers_work=works))
    monkeypatch.setattr(deploy, "on_jobs", lambda _, work: work(jobs))
    monkeypatch.setattr(deploy, "run_step", lambda _, work: work())
    monkeypatch.setattr(deploy, "is_configured", lambda _: True)
    saved, copied = Fake(backup="june", sentence=str, volume="notes", machine="pc"), []
    monkeypatch.setattr(deploy, "save_volume", save := Mock(return_value=saved))
    monkeypatch.setattr(deploy.second, "copy_volume", lambda _, *which: copied.append(which))
    first, detached = (Version(file=JobFile(text=each), revision=1) for each in ("v1", "v2"))
    record = Record(present=detached, way_back=WayBack(version=first, backup="may", time=""))
    run = Fake(settings=Settings(home=tmp_path))
    new = left_out.with_choices(application("notes", "./cache"), ["./cache"])
    way = deploy.Lifecycle(run, logging.getLogger(), Fake(), "notes")._way_back(record, new)
    assert {"left_out": ("./cache",)} == save.call_args.kwargs
    assert [("notes", "pc")] == copied
    assert way
    assert expected == (way.version.file.text, way.backup)
    assert ("./cache",) * works == way.left_out
