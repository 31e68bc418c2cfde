"""Job files are found and read as people save them, and HCL is scanned without being altered."""

import json

import pytest
from hypothesis import given, seed
from hypothesis import strategies as st

from fleet.applications import job_files
from fleet.cluster.jobs import hcl, variables
from standalone.base.errors import InvalidRequest

JOB = 'variable "n" {}\njob "web" {\n  a = "[[ n ]]"\n}\n'
VALUES = st.recursive(
    st.none() | st.booleans() | st.integers() | st.text('ab"\\${}%#/*<-\n\r ü()'),
    lambda inner: (
        st.lists(inner, max_size=3) | st.dictionaries(st.text('a"=\n'), inner, max_size=3)
    ),
)


@pytest.fixture
def site(tmp_path):
    (tmp_path / "site" / "nomad").mkdir(parents=True)
    return tmp_path / "site"


@pytest.mark.parametrize("ending", [".nomad", ".nomad.hcl", ".hcl", ".job", ".NOMAD", ".nomad.txt"])
@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_a_plain_file_is_found_by_name_and_never_templated(site, ending, encoding):
    (site / "nomad" / f"web{ending}").write_text(JOB, encoding=encoding, newline="\r\n")
    (site / "nomad" / "values.hcl").write_text("n = 1")
    assert ["web"] == job_files.names(site)
    assert JOB == job_files.load([], site, "web", {}).text


def test_only_the_command_line_reads_a_job_outside_of_the_site(site, tmp_path):
    (tmp_path / "web.nomad").write_text(JOB)
    assert JOB == job_files.load([], site, "web.nomad", {}, cwd=tmp_path).text
    for name in ("../../web.nomad", str(tmp_path / "web.nomad"), "a\0b", "x" * 300):
        with pytest.raises(InvalidRequest, match="There is no job"):
            job_files.load([], site, name, {})


def test_two_files_of_one_name_are_not_chosen_silently(site):
    for ending in ("nomad", "nomad.hcl"):
        (site / "nomad" / f"web.{ending}").write_text(JOB)
    with pytest.raises(InvalidRequest, match="several files"):
        job_files.load([], site, "web", {})
    (site / "nomad" / "web.nomad.j2").write_text(JOB)
    found = job_files.load([], site, "web", {"n": "2"})
    assert ('a = "2"' in found.text, 'n = "2"\n') == (True, found.variables)
    assert "Using web.nomad.j2, not web.nomad." in found.warnings


def test_mistyped_names_are_refused_with_the_right_ones(site):
    (site / "nomad" / "web.nomad").write_text(JOB)
    with pytest.raises(InvalidRequest, match=r"Did you mean web\?"):
        job_files.load([], site, "webb", {})
    with pytest.raises(InvalidRequest, match=r"declares no variable 'nn'.*It has: n"):
        job_files.load([], site, "web", {"nn": "1"})


@pytest.mark.parametrize(
    ("text", "cause"),
    [("a: 1\n", "line 1"), ("a = 1\na = 2", "twice"), ("a {\n}", "block"), ('{"a": ', "Expecting")],
)
def test_a_broken_variable_file_is_refused(tmp_path, text, cause):
    (tmp_path / "vars").write_text(text)
    with pytest.raises(InvalidRequest, match=cause):
        variables.assignments({"a": False}, {}, [tmp_path / "vars"])


def test_an_approved_job_is_stored_privately_under_its_digest(tmp_path):
    job = job_files.JobFile(text=JOB, variables='n = "secret"\n')
    job_files.stage(tmp_path, job)
    assert job == job_files.staged(tmp_path, job.digest)
    assert [0o600] == [path.stat().st_mode & 0o777 for path in tmp_path.rglob("*.json")]
    assert job_files.staged(tmp_path, "../" + job.digest) is None
    assert job.digest != job_files.JobFile(text=JOB).digest


def test_calls_are_found_in_code_only():
    text = """# file("a")
    a = "file(b) $${file("} ${file("c")} \\" file(d)" /* file(e) */
    b = <<-EOT
      file(f) ${ file(join("/", ["g", "h"])) } " {
      EOT
    c = my-file("i") // file(j)
    d = file(
      "k"
    )
    """.replace('$${file("}', "$${file(}")
    found = [text[call.opening + 1 : call.closing].strip() for call in hcl.calls(text, ["file"])]
    assert ['"c"', 'join("/", ["g", "h"])', '"k"'] == found
    assert list("abcd") == [item.name for item in hcl.items(text)]


@seed(32)
@given(st.lists(VALUES, max_size=4))
def test_any_value_stays_one_attribute(values):
    written = list(map(hcl.literal, values))
    text = "".join(f"v{n} = {each} # {json.dumps(each)}\n" for n, each in enumerate(written))
    assert written == [item.text for item in hcl.items(text)]
    assert all(json.loads(hcl.literal(each)) == each for each in values if isinstance(each, str))


@seed(32)
@given(st.lists(st.sampled_from([*'"\\${}%#/*\n ()=a', "<<E\n", "\nE\n", "file(", "variable "])))
def test_any_text_is_scanned_without_moving_a_character(parts):
    text = "".join(parts)
    assert len(text) == len(hcl.mask(text))
    assert all(text[call.closing] == ")" for call in hcl.calls(text, ["file"]))
    assert isinstance(variables.declared(text), dict)


@pytest.mark.parametrize(
    "text",
    [
        "docker run -d -p 80:80 nginx",
        "$ sudo docker container run \\\n  --name web nginx",
        "docker volume create data\n  podman run -v data:/data redis",
    ],
)
def test_a_pasted_docker_command_is_explained(text):
    with pytest.raises(InvalidRequest, match="Muster needs a Compose file"):
        job_files.pasted(text)


@pytest.mark.parametrize("start", ['job "a" {', "services:"])
def test_a_job_may_contain_a_docker_command(start):
    assert job_files.pasted(f"{start}\n  docker run nginx\n")
