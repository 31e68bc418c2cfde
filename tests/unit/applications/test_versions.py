"""An application's versions are its deployments."""

from fleet.applications import records, versions
from fleet.applications.compose.application import Application
from fleet.applications.job_files import JobFile


def version(tag: str, digest: str = "a", revision: int = 0, **web: object) -> records.Version:
    config = {"services": {"web": {"image": f"films:{tag}", **web}}}
    file = JobFile(text="", application=Application(name="films", config=config))
    return records.Version(file=file, images=(f"films@sha256:{tag}{digest}",), revision=revision)


def test_each_change_is_one_version_also_if_its_run_is_repeated(tmp_path):
    first, second = version("1"), version("2", environment={"PASSWORD": "hunter2-secret"})
    third = second.model_copy(update={"images": ("films@sha256:other",)})
    for old, new in (first, first), (first, first), (first, second), (second, second):
        versions.add(tmp_path, old, new)
    versions.add(tmp_path, second, third)
    versions.add(tmp_path, third, second, is_rollback=True)
    found = versions.read(tmp_path, second)
    assert [1, 2, 3, 4] == [each.number for each in found]
    assert "Changed: services.web.image: films:1 → films:2" in found[1].changes["en"]
    assert ("Other images under the same tags: films",) == found[2].changes["en"]
    assert [False, False, False, True] == [each.is_rollback for each in found]
    assert "hunter2" not in (tmp_path / "jobs/versions/films.json").read_text()
    versions.forget(tmp_path, "films")
    assert [] == versions.read(tmp_path, first)


def test_an_application_from_before_the_journal_begins_with_its_present_version(tmp_path):
    old = version("1", revision=1_790_000_000 * 10**9)
    versions.add(tmp_path, old, new := version("2"))
    first, second = versions.read(tmp_path, new)
    assert ("2026-09-21", 2) == (f"{first.at:%F}", second.number)
