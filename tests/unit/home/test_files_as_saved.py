"""Files as editors, Windows and word processors save them: read like a clean one, or refused with
the file, the line and the cause.
"""

import codecs
import json
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
import yaml
from hypothesis import given, seed
from hypothesis import settings as examples
from hypothesis import strategies as st

from agent_app.approvals.policy_parser import read as read_policy
from fleet.base import written
from fleet.cluster.jobs import templates
from fleet.home.ansible_secrets import read_secrets
from fleet.home.configuration import ansible_config
from fleet.home.configuration.site import ansible_variables, inventories
from fleet.home.settings import load_settings
from fleet.machines.ansible import inventory_files
from fleet.machines.ansible.inventory_files import check_file, check_inventories
from standalone.base.errors import InvalidRequest, SetupFailed
from standalone.base.product import PRODUCT
from tasks.models.own_models import known_models

SAVED: dict[str, Callable[[str], bytes]] = {
    "clean": str.encode,
    "byte order mark": lambda text: codecs.BOM_UTF8 + text.encode(),
    "UTF-16": lambda text: text.encode("utf-16"),
    "UTF-16 without mark": lambda text: text.encode("utf-16-le"),
    "Windows line ends": lambda text: text.replace("\n", "\r\n").encode(),
    "old Mac line ends": lambda text: text.replace("\n", "\r").encode(),
    "blanks at the ends": lambda text: text.replace("\n", "  \n").encode(),
    "tabs at the ends": lambda text: text.replace("\n", "\t\n").encode(),
    "non-breaking spaces": lambda text: (
        text.replace(": ", ":\xa0").replace("\n  ", "\n\xa0 ").encode()
    ),
    "Windows-1252 in a comment": lambda text: f"# für uns\n{text}".encode("cp1252"),
    "invisible characters": lambda text: (
        text.replace(":", "\u200b:").replace("\n", "\xad\n").encode()
    ),
    "no line end": lambda text: text.rstrip("\n").encode(),
}
MODEL = {
    "name": "mine",
    "title": "Mine",
    "licence": "MIT",
    "quant": "Q4_K_M",
    "sha256": "0" * 64,
    "size": 5,
    "context": 4096,
    "memory": 9,
    "domains": ["general"],
    "tools": False,
    "url": "https://models.example.org/mine.gguf",
}
MODELS = "models:\n- " + "\n  ".join(f"{name}: {json.dumps(it)}" for name, it in MODEL.items())


@pytest.fixture
def saved(tmp_path: Path) -> Callable[[str, bytes], Path]:
    """Write a file below a temporary folder, readable only by its owner."""

    def save(name: str, data: bytes) -> Path:
        path = tmp_path / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(data)
        path.chmod(0o600)
        return path

    return save


Save = Callable[[str, bytes], Path]


@pytest.mark.parametrize("form", SAVED)
def test_each_file_is_read_like_a_clean_one(saved: Save, tmp_path: Path, form: str) -> None:
    """Models, secrets, policies and templates of jobs."""
    write = SAVED[form]
    saved("models.yaml", write(f"{MODELS}\n"))
    assert "mine" in {model.name for model in known_models(load_settings(home=tmp_path))}
    secrets = saved("secrets.yaml", write("password: hush\nmore:\n  - 1\n"))
    assert {"password": "hush", "more": [1]} == read_secrets(secrets)
    policy = read_policy(saved("policy.yaml", write("deny:\n  - tool: ssh\n")))
    assert "ssh" == policy.policy.deny[0].tool
    saved("nomad/web.nomad.j2", write('job "[[ name ]]" {\n}\n'))
    text = templates.render(tmp_path, "web", {"name": "x"})
    assert 'job "x" {' in text
    assert text[text.index("job") :].isascii()
    assert "\r" not in text


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("models.yaml", f"{MODELS}\n"),
        ("secrets.yaml", "password: “hush”"),
        ("policy.yaml", "deny: [“ssh”]"),
    ],
)
def test_quotes_of_a_word_processor_are_quotes(
    saved: Save, tmp_path: Path, name: str, text: str
) -> None:
    path = saved(name, text.replace(': "', ": “").replace('"\n', "”\n").encode())
    if name == "models.yaml":
        assert "mine" in {model.name for model in known_models(load_settings(home=tmp_path))}
    elif name == "secrets.yaml":
        assert {"password": "hush"} == read_secrets(path)
    else:
        assert "ssh" == read_policy(path).policy.deny[0].tool


@pytest.mark.parametrize(
    ("text", "words"),
    [
        (b"a: 1\nb:\n\tc: hush\n", "line 3 is indented with a tab"),
        (b"a: 1\nb: hush: 2\n", "line 2 has a second colon"),
        (b"a: 1\nb: 'hush\nc: 1\n", "line 2 opens a quote that is never closed"),
        (b"a: 1\nhush\nc: 1\n", "line 2 is not YAML"),
        (b"a: 1\nb: @hush\n", "line 2 begins a value with a tab, @"),
        (b"a: 1\nb: *hush\n", r"line 2 begins a value with \*"),
        (b"a: 1\nb: 2\na: hush\n", "line 3 repeats a name"),
        (b"a: 1\n---\nb: hush\n", "line 2 begins a second document"),
        (b"a: 1\nb: !vault hush\n", "line 2 has a tag that only Ansible understands"),
        (b"$ANSIBLE_VAULT;1.1;AES256\n3133\n", "is encrypted by ansible-vault"),
        (b"a: 1\r\nb: h\xfcsh\r\n", "line 2 has a character in another encoding"),
        ("a: hush".encode("utf-16")[:-1], "cut off or damaged"),
        (b"a: 1\nb: !!int hush\n", "a date or a number"),
        ("a:\n  – hush\n  – hush\n".encode(), "line 2 begins with the dash of a word processor"),
        (b"{\\rtf1\\ansi hush}", "it is a document of a word processor"),
        (b"PK\x03\x04hush", "it is a document of a word processor"),
        (b"\n<!DOCTYPE html>\n<title>hush</title>", "it is a web page"),
    ],
)
def test_a_file_that_is_refused_names_line_and_cause(
    saved: Save, tmp_path: Path, text: bytes, words: str
) -> None:
    """And repeats no value, which may be a secret."""
    path = saved("secrets.yaml", text)
    with pytest.raises(SetupFailed, match=words) as refused:
        read_secrets(path)
    assert str(path) in refused.value.detail
    assert "hush" not in str(refused.value) + str(refused.value.__cause__)


@pytest.mark.parametrize("value", ["0123", "12:30:00", "2024-01-02", "007"])
def test_a_secret_of_digits_is_what_was_written(saved: Save, value: str) -> None:
    """YAML takes 0123 for 83, and 12:30:00 for 45000."""
    assert {"pin": value} == read_secrets(saved("secrets.yaml", f"pin: {value}\n".encode()))


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("models:\n", {}),
        (MODELS.removeprefix("models:\n"), {"name": "mine"}),
        (MODELS.replace('"mine"', "2024.10"), {"name": "2024.10"}),
        (MODELS.partition("  url:")[0] + "  file: ~/m.gguf", {"file": Path.home() / "m.gguf"}),
        (MODELS.replace('"Mine"', "2.50"), {"title": "2.50"}),
        (MODELS.replace(f'"{"0" * 64}"', "1" * 64), {"sha256": "1" * 64}),
        (MODELS.replace("0" * 64, "A" * 64), {"sha256": "a" * 64}),
        (MODELS.replace('["general"]', "General, Coder"), {"domains": ("general", "coder")}),
        (MODELS.replace("false", "no").replace("4096", "'4096'"), {"tools": False}),
    ],
)
def test_a_model_may_have_texts_without_quotes(
    saved: Save, tmp_path: Path, text: str, expected: dict[str, object]
) -> None:
    """Names and hashes of digits are texts; the list may be empty, or all that there is."""
    before = len(known_models(load_settings(home=tmp_path)))
    saved("models.yaml", text.encode())
    models = known_models(load_settings(home=tmp_path))
    assert before + bool(expected) == len(models)
    assert expected.items() <= models[-1].model_dump().items()


def test_a_model_that_does_not_fit_is_named_by_its_line(saved: Save, tmp_path: Path) -> None:
    saved("models.yaml", MODELS.replace("4096", '"many"').encode())
    with pytest.raises(SetupFailed, match=r"models\.yaml is invalid: line 8: models\.0\.context"):
        known_models(load_settings(home=tmp_path))


INVENTORY = "machines:\n  vars:\n    own_keys:\n      - ssh-ed25519 AAAA me\n"


@pytest.mark.parametrize(
    ("name", "data", "words"),
    [
        ("static.yaml", SAVED["clean"](INVENTORY), ""),
        ("static.yaml", SAVED["byte order mark"](INVENTORY), ""),
        ("static.yaml", SAVED["Windows line ends"](INVENTORY), ""),
        ("static.yaml", SAVED["tabs at the ends"](INVENTORY), ""),
        ("static.yaml", "machines:\n  vars:\n    motd: „Hallo zusammen“\n".encode(), ""),
        ("host_vars/node-1", b"$ANSIBLE_VAULT;1.1;AES256\n3133\n", ""),
        ("host_vars/node-1.json", b'{\n\t"a": 1\n}\n', ""),
        ("hosts.ini", b"[web]\nnode-1\n", ""),
        ("static.yaml", SAVED["UTF-16"](INVENTORY), "line 1 is not in UTF-8"),
        ("static.yaml", SAVED["Windows-1252 in a comment"](INVENTORY), "line 1 is not in UTF-8"),
        ("static.yaml", SAVED["non-breaking spaces"](INVENTORY), "line 2 has non-breaking spaces"),
        ("static.yaml", SAVED["invisible characters"](INVENTORY), "line 1 has an invisible"),
        ("static.yaml", b"<html>\n<body>404</body>", "is a web page"),
        ("static.yaml", "machines:\n  hosts:\n    • a:\n".encode(), "line 3 begins with the dash"),
        ("static.yaml", "machines:\n  vars:\n    motd: – Hello –\n".encode(), ""),
        ("static.yaml", b"machines:\n\tvars:\n", "line 2 is indented with a tab"),
        ("host_vars/node-1.yml", "a: 1\nb: “x”\n".encode(), "line 2 has quotes from a word"),
        (
            "group_vars/machines/keys.yml",
            "own_keys:\n  - “ssh-ed25519 AAAA me”\n".encode(),
            "line 2 has quotes from a word",
        ),
        ("static.yaml", b"all:\n  hosts: {a: {}}\n  hosts: {b: {}}\n", "line 3 repeats a name"),
        ("static.yaml", b"all:\n  vars: {a: 1, a: 2}\n", ""),
        ("static.yaml", b"", ""),
        ("static.yaml", b"all:\n  hosts: node-1\n  children: {web: , db: }\n", ""),
        ("static.yaml", b"plugin: constructed\ngroups: {a: b}\n", ""),
        ("static.yaml", b"all:\n  hosts:\n    - node-1\n", "line 3 lists hosts"),
        ("static.yaml", b"all:\n  hosts:\n    node-1:\n    on:\n", "line 4 has a name that YAML"),
        ("static.yaml", b"all:\n  children:\n    web:\n      vars: [a]\n", "line 4 lists vars"),
        ("static.yaml", b"hosts:\n  node-1:\n", "line 1 has hosts outside of a group"),
        ("static.yaml", b"- node-1\n", "line 1 does not begin with a group"),
        ("host_vars/node-1.yml", b"a=1\n", "line 1 has no variables"),
        ("hosts", codecs.BOM_UTF8 + b"[web]\r\nnode-1\r\n", "line 1 begins with a byte order"),
        ("static.yaml", INVENTORY.replace("\n      - ", " ").encode(), "line 3 has a string for"),
        ("static.YAML", INVENTORY.encode(), "Rename it to static.yaml"),
        ("static.yaml.txt", INVENTORY.encode(), "Rename it to static.yaml"),
        ("host_vars/node-1.YML", b"a: 1\n", "Rename it to node-1.yml"),
        ("group_vars/web/main.yaml.txt", b"a: 1\n", "Rename it to main.yaml"),
        ("host_vars/README", b"Notes: one: two\n", ""),
        ("host_vars/notes.txt", b"Notes: one: two\n", ""),
    ],
)
def test_what_ansible_would_misread_or_ignore_is_refused(
    saved: Save, tmp_path: Path, name: str, data: bytes, words: str
) -> None:
    """Ansible reads these files itself; what it takes is left alone."""
    saved("inventory/hosts.ini", b"")
    path = saved(f"inventory/{name}", data)
    if not words:
        check_inventories([tmp_path / "inventory"])
        return
    with pytest.raises(SetupFailed, match=words) as refused:
        check_inventories([tmp_path / "inventory"])
    assert str(path) in refused.value.detail


def test_a_folder_of_variables_has_its_right_name(saved: Save, tmp_path: Path) -> None:
    """Ansible would take what is in it for groups, and the machines lose their variables."""
    saved("inventory/hosts", b"node-1\n")
    saved("inventory/host-vars/node-1.yml", b"a: 1\n")
    with pytest.raises(SetupFailed, match="because of its name") as refused:
        check_inventories([tmp_path / "inventory"])
    assert "Rename it to host_vars." == refused.value.remedy


def test_no_variable_of_a_role_is_a_list_by_accident() -> None:
    """A text in place of a list is refused for each of them: a role would take its letters."""
    for specs in PRODUCT.glob("roles/*/meta/argument_specs.yml"):
        options = yaml.safe_load(specs.read_text())["argument_specs"]["main"]["options"]
        lists = {name for name, option in options.items() if option.get("type") == "list"}
        if specs.parts[-3] in {"common", "pxe_server"}:
            assert lists <= inventory_files._LISTS


def test_the_products_own_files_pass() -> None:
    """Also a copy with `.txt` beside the file that it was made of."""
    check_inventories([PRODUCT / "inventory", PRODUCT / "cli/site/inventory"])
    for path in (*PRODUCT.glob("*.yaml"), *PRODUCT.glob("roles/*/*/*.yml")):
        check_file(path)


@pytest.mark.parametrize("ending", ["policy.YAML", "Policy.yml", "policy.yaml.txt"])
def test_a_file_is_found_under_the_name_that_it_got(
    saved: Save, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, ending: str
) -> None:
    """Rules that were silently left out would allow what the owner forbade."""
    monkeypatch.delenv("MUSTER_CONFIG", raising=False)
    path = saved(ending, b"deny: [ssh]")
    saved("Muster.TOML", b"api_port = 8199")
    settings = load_settings(site=tmp_path)
    assert (path, 8199) == (settings.agent_policy, settings.api_port)
    saved("POLICY.yml", b"deny: []")
    with pytest.raises(SetupFailed, match="has both"):
        load_settings(site=tmp_path)


@pytest.mark.parametrize("is_link", [True, False])
@pytest.mark.parametrize("name", ["policy.yaml", "playbook.yaml", "muster.toml"])
def test_a_link_that_leads_nowhere_and_a_folder_are_refused(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, name: str, *, is_link: bool
) -> None:
    """As if it were absent, its rules would not hold, and another playbook would run."""
    monkeypatch.delenv("MUSTER_CONFIG", raising=False)
    if is_link:
        (tmp_path / name).symlink_to("/media/stick/file")
    else:
        (tmp_path / name).mkdir()
    with pytest.raises(SetupFailed, match="which does not exist" if is_link else "is a folder"):
        load_settings(site=tmp_path)


@pytest.mark.parametrize(
    "name", ["inventory", "inventory/static.yaml", "inventory/host_vars/node-1.yml", "ansible.cfg"]
)
def test_ansible_does_not_run_without_a_file_that_is_away(
    saved: Save, tmp_path: Path, name: str
) -> None:
    """It would ignore the link, and machines would lose their variables."""
    if "/" in name:
        saved("inventory/hosts.ini", b"")
    (tmp_path / name).parent.mkdir(exist_ok=True)
    (tmp_path / name).symlink_to("/media/stick/file")

    def prepare() -> None:
        ansible_variables(tmp_path)
        check_inventories(inventories(tmp_path))

    with pytest.raises(SetupFailed, match="which does not exist"):
        prepare()


def test_secrets_that_are_away_are_not_none(tmp_path: Path) -> None:
    (tmp_path / "secrets.yaml").symlink_to("/media/stick/file")
    with pytest.raises(SetupFailed, match="which does not exist"):
        read_secrets(tmp_path / "secrets.yaml")


def test_a_template_with_another_ending_is_a_job(saved: Save, tmp_path: Path) -> None:
    saved("nomad/web.nomad.J2", b"[% include 'part.hcl' %]")
    saved("nomad/part.hcl", SAVED["UTF-16"]("it = 1"))
    saved("secret", b"x")
    assert ["web"] == templates.names(tmp_path)
    assert "it = 1" == templates.render(tmp_path, "web", {})
    saved("nomad/bad.nomad.j2", b"[% include '../secret' %]")
    with pytest.raises(InvalidRequest):
        templates.render(tmp_path, "bad", {})


@pytest.mark.parametrize(
    ("text", "words"),
    [
        ("a\n[[ who ]]", "line 2: 'who' is undefined"),
        ("a\nb = [[1], [2]]", "line 2: unexpected"),
        ("a\n[[ 1 / 0 ]]", "line 2: division by zero"),
        ("a\n[[ 'a' + 1 ]]", "line 2: can only concatenate"),
        ("[% include 'web.nomad.j2' %]", "maximum recursion"),
    ],
)
def test_a_mistake_in_a_template_has_its_line(
    saved: Save, tmp_path: Path, text: str, words: str
) -> None:
    saved("nomad/web.nomad.j2", text.encode())
    with pytest.raises(InvalidRequest, match=words):
        templates.render(tmp_path, "web", {})


@pytest.mark.parametrize(
    ("name", "text", "words"),
    [
        ("ansible.cfg", b"\xef\xbb\xbf[defaults]\nforks = 5\n", "begins with a byte order mark"),
        ("ansible.cfg", b"[ssh_connection]\nssh_args = -o 'a\n", "never closed"),
        ("Ansible.cfg.txt", b"[defaults]\nforks = 5\n", "because of its name"),
    ],
)
def test_a_configuration_that_ansible_cannot_read_is_refused(
    saved: Save, tmp_path: Path, name: str, text: bytes, words: str
) -> None:
    """Ansible reads this file itself."""
    saved(name, text)
    with pytest.raises(SetupFailed, match=words):
        ansible_config.ssh_arguments(tmp_path)


# Line ends of other alphabets are line ends in YAML too.
LETTERS = st.characters(codec="utf-8", categories=["L", "N", "P", "S"]) | st.just(" ")
VALUES = st.recursive(
    st.none() | st.booleans() | st.integers() | st.text(LETTERS, max_size=9),
    lambda inner: st.lists(inner, max_size=3) | st.dictionaries(st.text("abc", min_size=1), inner),
    max_leaves=9,
)


@seed(15)
@examples(max_examples=150, deadline=None)
@given(
    VALUES,
    st.sampled_from(
        ["clean", "byte order mark", "UTF-16", "Windows line ends", "tabs at the ends"]
    ),
)
def test_a_value_survives_every_way_to_save_it(value: Any, form: str) -> None:
    """Whatever its texts contain: the encoding and the line ends change nothing."""
    text = json.dumps(value, ensure_ascii=False) + "\n"
    assert value == written.yaml_value(written.decoded(SAVED[form](text)))


@seed(16)
@examples(max_examples=400, deadline=None)
@given(
    st.binary(max_size=60) | st.text("ab:-\t “”'\"{}[]*&!|>#%@\n\xa0", max_size=40).map(str.encode)
)
def test_no_file_ends_in_another_error(data: bytes) -> None:
    """Random bytes are read or refused with a line that exists."""
    line = 0
    try:
        written.yaml_value(written.decoded(data))
    except written.UndecodableText as error:
        line = error.line
    assert 0 <= line <= len(data) + 1
