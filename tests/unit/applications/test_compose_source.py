"""What Muster decides about a Compose file without Compose."""

from contextlib import suppress
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st

from fleet.applications.compose.application import Application
from fleet.applications.compose.source import Source, on_disk, uploaded
from fleet.applications.job_files import is_compose
from standalone.base.errors import InvalidRequest

LAUGHS = "a0: &a0 [x]\n" + "".join(f"a{n + 1}: &a{n + 1} [*a{n}, *a{n}]\n" for n in range(60))
REFUSED = {
    "large": ("# filler\n" * 100_000, "too large"),
    "brackets": ("a: " + "[" * 400_000, "nested too deeply"),
    "lists": ("- " * 200_000, "nested too deeply"),
    "aliases": (LAUGHS, "expands to too much"),
    "long alias": (f"a: &a {'x' * 100_000}\nb: [{'*a,' * 100}]", "expands to too much"),
    "defaults": ("a: " + "${A:-" * 50_000, "nested too deeply"),
    "loop": ("a: &a {b: *a}", "nested too deeply"),
    "tab": ("services:\n\tweb: {}", "line 2 is indented with a tab"),
    "quotes": ("services:\n  web:\n    image: “web”", "typographic quotes .* line 3"),
    "page": ("<!DOCTYPE html>", "is a web page"),
}


@pytest.mark.parametrize(("text", "cause"), REFUSED.values(), ids=REFUSED)
def test_a_refusal_names_its_cause(text: str, cause: str) -> None:
    with pytest.raises(InvalidRequest, match=cause):
        _ = Source(text, uploaded({})).variables


def test_variables_come_in_the_order_of_the_file() -> None:
    text = """
    services:  # ${COMMENT}
      web:
        image: web:${TAG:-${OLD-1}}
        volumes: ["${DATA:-./data}:/data", "$PWD/x:/x"]
        environment: [TZ, "A=$$ESCAPED ${API_TOKEN:?see the guide} $DB_PASSWORD"]
    """
    found = Source(text, uploaded({".env": b"TZ='UTC'\nDB_PASSWORD=hunter2"})).variables
    defaults = {"TAG": "${OLD-1}", "OLD": "1", "DATA": "./data", "TZ": "UTC"}
    defaults |= {"API_TOKEN": "", "DB_PASSWORD": ""}
    assert list(defaults.items()) == [(each.name, each.default) for each in found]
    assert ["see the guide"] == [each.description for each in found if each.is_required]
    assert ["DB_PASSWORD"] == [each.name for each in found if each.is_kept]


PIECES = [*"[]{}:-?$\"'\n\t\0#=", ": ", "- ", "&a ", "*a", "<<", "${A", "include", "env_file", "b"]


@given(st.lists(st.sampled_from(PIECES), max_size=30).map("".join))
def test_any_text_has_variables_or_is_refused(text: str) -> None:
    with suppress(InvalidRequest):
        files = dict.fromkeys((".env", "b"), text.encode())
        assert all(each.name.isidentifier() for each in Source(text, uploaded(files)).variables)


def test_no_file_outside_the_folder_is_read(tmp_path: Path) -> None:
    (folder := tmp_path / "app").mkdir()
    (outside := tmp_path / "other.env").write_text("A=1")
    (folder / "link.env").symlink_to(outside)
    (folder / "own.env").write_text("A=1")
    names = ("../other.env", str(outside), "own.env")
    assert ["own.env"] == list(filter(Source("", on_disk(folder)).add, names))
    assert ["own.env"] == list(dict(on_disk(folder)(".")))
    with pytest.raises(InvalidRequest, match="is a link to"):
        Source("", on_disk(folder)).add("link.env")


@pytest.mark.parametrize("name", [".env", ".ENV", ".env.txt"])
def test_the_env_file_can_name_the_layers(tmp_path: Path, name: str) -> None:
    files = {name: b"export COMPOSE_FILE=./compose.yaml:gpu.yml", "GPU.yml": b""}
    for path, data in files.items():
        (tmp_path / path).write_bytes(data)
    for folder in on_disk(tmp_path), uploaded(files):
        assert ["compose.yaml", "gpu.yml"] == Source("", folder).layers


@pytest.mark.parametrize(
    "setting",
    [
        "environment: {DBPASS: 'X'}",
        "environment: ['APP_KEY=X']",
        "environment: ['URL=db://${USER:-me}:X@db:${PORT}/a']",
        "environment: {DSN: 'host=db password=X user=$USER'}",
        "command: 'serve --tls-key /key --requirepass X --port $PORT'",
        "command: [serve, --token, 'X', $PORT]",
    ],
)
def test_a_secret_is_known_by_its_place(setting: str) -> None:
    for written, names in {"hunter2": [], "${A:-hunter2}": ["A"]}.items():
        source = Source(f"services: {{web: {{{setting.replace('X', written)}}}}}", uploaded({}))
        assert {"hunter2"} == source.written_secrets
        assert names == [each.name for each in source.variables if each.is_secret]


def test_a_nomad_job_may_hold_a_compose_file() -> None:
    assert is_compose('{"services": {}}')
    assert not is_compose('job "a" {\n  data = <<EOF\nservices:\nEOF\n}')


def binds(*sources: str, read_only: bool = False) -> dict[str, object]:
    return {"volumes": [{"type": "bind", "source": s, "read_only": read_only} for s in sources]}


@pytest.mark.parametrize(
    ("service", "is_root"),
    [
        ({"privileged": True}, True),
        ({"cap_add": ["cap_net_admin"], "security_opt": ["no-new-privileges:true"]}, False),
        ({"cap_add": ["ALL"]}, True),
        ({"security_opt": ["apparmor=unconfined"]}, True),
        ({"a_future_key": "on"}, True),
        ({"use_api_socket": True}, True),
        ({"annotations": {"org.systemd.property.Delegate": "true"}}, True),
        ({"logging": {"driver": "syslog"}}, True),
        ({"logging": {"options": {"max-size": "1m"}}, "oom_score_adj": -5, "user": "0"}, False),
        ({"volumes": [{"type": "volume", "source": "."}]}, True),
        (binds("/vmlinuz"), True),
        ({"pid": "host"}, True),
        ({"network_mode": "host"}, True),
        ({"network_mode": "service:vpn"}, False),
        ({"networks": {"theirs": None}}, True),
        ({"volumes_from": ["container:other"]}, True),
        ({"post_start": [{"privileged": True}]}, True),
        ({"devices": [{"source": "/dev/dri/renderD128"}]}, False),
        ({"devices": [{"source": "/dev/dri/../sda"}]}, True),
        (binds("/run/docker.sock", read_only=True), True),
        (binds("/etc/localtime", read_only=True), False),
        (binds("/etc/localtime"), True),
        (binds("/"), True),
        (binds("/mnt/films", "./data", "./database"), False),
        (binds("./data", "./data/inner"), True),
        ({"volumes": [{"type": "volume", "source": "etc"}]}, True),
        ({"volumes": [{"type": "volume", "source": "disk"}]}, True),
        ({"secrets": [{"source": "shadow"}]}, True),
    ],
)
def test_what_amounts_to_root(service: dict[str, object], is_root: bool) -> None:
    config = {
        "services": {"web": service},
        "networks": {"theirs": {"external": True}},
        "secrets": {"shadow": {"file": "/etc/shadow"}},
        "volumes": {
            "etc": {"driver_opts": {"o": "bind", "device": "/etc"}},
            "disk": {"driver_opts": {"type": "ext4", "device": "/dev/sda1"}},
        },
    }
    assert is_root == Application(name="web", config=config).is_root
