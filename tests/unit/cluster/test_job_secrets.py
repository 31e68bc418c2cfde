"""Secrets of jobs stay hidden in diffs and definitions, and added volumes reach the role."""

import random
from functools import partial
from types import SimpleNamespace

import pytest

from catalogue.cluster.volumes import add_volume
from clients.cluster.job_diff import diff_lines
from fleet.applications import job_secrets
from fleet.cluster import volumes
from fleet.cluster.credentials import folder_of
from fleet.cluster.jobs import templates, variables
from fleet.cluster.jobs.deployments import is_musters
from fleet.cluster.jobs.secrets import Secrets, differences, masked, unmasked
from standalone.base.errors import InvalidRequest
from standalone.base.product import PRODUCT
from standalone.base.redaction import Redactor

SOURCE = """\
a_token = "first"
a_token = "second"
password = var.password
data = <<EOT
-----BEGIN PRIVATE KEY-----
c2VjcmV0
-----END PRIVATE KEY-----
EOT
url = "db://hunter22@host"
"""
mask = partial(masked, hide=Secrets(texts=("hunter22", "postgres")).hider(), redact=Redactor())


def test_a_definition_hides_secrets_and_gets_them_back() -> None:
    shown = mask(SOURCE)
    assert [] == [word for word in ("first", "second", "c2VjcmV0", "hunter22") if word in shown]
    assert "password = var.password" in shown
    assert f"# new\n{SOURCE}" == unmasked(f"# new\n{shown}", shown, SOURCE)


@pytest.mark.parametrize("seed", range(5))
def test_secrets_follow_their_lines_when_these_are_moved_copied_or_indented(seed) -> None:
    chance = random.Random(seed)
    lines = [f'PASSWORD = "{"".join(chance.choices("ab:= []1", k=8))}"' for _ in range(30)]
    shown, order = mask(source := "\n".join(lines)), chance.choices(range(30), k=30)
    edited, expected = (
        "\n".join(" " * (n % 2) + each[n] for n in order) for each in (shown.split("\n"), lines)
    )
    assert expected == unmasked(edited, shown, source, mask)


@pytest.mark.parametrize(
    ("source", "shown"),
    [
        ('image = "redis:16"', 'image = "redis:16"'),
        ('image = "me:hunter22@hub/app:16"', 'image = "me:[redacted:1]@hub/app:16"'),
        ('url = "postgres://db-16/hunter22"', 'url = "[redacted:1]://db-16/[redacted:1.2]"'),
        ('APP_KEY = "abc" # 16', 'APP_KEY = "[redacted:1]" # 16'),
        ("PASSWORD: ${PASSWORD:?} # 16", "PASSWORD: ${PASSWORD:?} # 16"),
        ('TOKEN: "${X}" # 16', 'TOKEN: "${X}" # 16'),
        ("run: db-16 ${PASSWORD:?}", "run: db-16 ${PASSWORD:?}"),
        ("TOKEN: ${X:-a b} # 16", "TOKEN: [redacted:1] # 16"),
        ("TOKEN: ${X}abc # 16", "TOKEN: [redacted:1] # 16"),
        ("DB_PWD=abc PORT=16", "DB_PWD=[redacted:1] PORT=16"),
    ],
)
def test_the_text_around_a_secret_can_be_edited(source, shown) -> None:
    assert shown == mask(source)
    assert source.replace("16", "17") == unmasked(shown.replace("16", "17"), shown, source, mask)


@pytest.mark.parametrize(
    "line",
    [
        'note = "[redacted:1]"',
        'a_token = "[redacted]"',
        'a_token = "[redacted:99]"',
        'a_token = "${[redacted:1]}"',
    ],
)
def test_an_unknown_mask_or_an_edit_that_reveals_a_secret_is_refused(line) -> None:
    with pytest.raises(InvalidRequest, match="line 2"):
        unmasked(f"\n{line}", mask(SOURCE), SOURCE, mask)


def test_secrets_are_known_by_their_names() -> None:
    secret = ["app_key", "master_key", "db_pwd", "SECRET_KEY_BASE", "apiKey", "private-key"]
    plain = ["ssh_public_key", "sort_key", "key", "monkey", "PWD", "key_file"]
    assert secret == [*filter(variables.is_secret_name, secret + plain)]


def test_what_is_computed_from_a_secret_is_one_too() -> None:
    real, other = ({"Env": ["same", f"one\nkey={text};"]} for text in ("QUJD", "xyz="))
    assert ["QUJD"] == list(differences(real, other))


def test_secrets_of_earlier_versions_stay_hidden_in_output(tmp_path) -> None:
    job_secrets.keep(tmp_path, "web", Secrets(values={"token": '"old-one"'}, texts=("old-one",)))
    job_secrets.keep(tmp_path, "web", Secrets())
    assert {} == job_secrets.read(tmp_path, "web").values
    assert "is [redacted]" == job_secrets.hide_in_output(tmp_path, "is old-one")


def test_a_version_that_is_rolled_back_replaces_no_value(tmp_path) -> None:
    job_secrets.keep(tmp_path, "web", Secrets(values={"token": '"right"'}, texts=("right",)))
    job_secrets.hide(tmp_path, "web", Secrets(values={"token": '"wrong"'}, texts=("wrong",)))
    assert {"token": '"right"'} == job_secrets.read(tmp_path, "web").values
    assert "[redacted] [redacted]" == job_secrets.hide_in_output(tmp_path, "right wrong")


def test_a_diff_shows_lines_and_no_secret() -> None:
    fields = [
        {"Type": "Edited", "Name": "Env[DB_PASSWORD]", "Old": "a", "New": "b"},
        {"Type": "Edited", "Name": "EmbeddedTmpl", "Old": "a\npin 12", "New": "a\npin 12\nb"},
        {"Type": "Added", "Name": "KillTimeout", "Old": "", "New": "5000000000"},
    ]
    diff = {"Type": "Edited", "ID": "web", "Fields": fields}
    assert [
        "  job web",
        "-   Env[DB_PASSWORD]: [redacted]",
        "+   Env[DB_PASSWORD]: [redacted]",
        "    EmbeddedTmpl:",
        "      a",
        "      pin [redacted]",
        "+     b",
        "+   KillTimeout: 5 s",
    ] == diff_lines(diff, Secrets(texts=("12",)).hider())


def test_variables_become_fields() -> None:
    text = """
    variable "api_key" { default = "abc" }
    variable "use_token" { default = true }
    variable "ports" { type = list(number) }
    variables { max_tokens = 5 }
    """
    assert [
        ("api_key", "string", "", False, True),
        ("use_token", "bool", "true", False, False),
        ("ports", "expression", "", True, False),
        ("max_tokens", "number", "5", False, False),
    ] == [
        (v.name, v.kind, v.default, v.is_required, v.is_secret) for v in variables.described(text)
    ]


def test_every_template_of_musters_is_known_as_its_own() -> None:
    assert all(map(is_musters, templates.names(PRODUCT)))
    assert not is_musters("experts-blog")


def test_an_added_volume_reaches_the_inventory_by_the_machines_name(settings) -> None:
    folder_of(settings).mkdir(parents=True)
    volumes.set_added(settings, "a", "data", {"path": "/srv/data"})
    fleet = [SimpleNamespace(name=name, health=SimpleNamespace(status="online")) for name in "ab"]
    found = volumes.read(settings).variables(fleet)
    assert {"a": {"data": {"path": "/srv/data"}}} == {n: v["added"] for n, v in found.items()}
    volumes.set_added(settings, "a", "data", None)
    assert {} == volumes.read(settings).variables(fleet)


@pytest.mark.parametrize(
    ("volume", "machine", "path", "error"),
    [
        ("new", "a", "/etc/ssh", "folder of the system"),
        ("new", "a", "/srv", "folder of the system"),
        ("new", "a", "/srv/data/inner", "overlaps with the volume data"),
        ("data", "b", "", "already, in /srv/data on a"),
    ],
)
def test_a_volume_that_would_do_harm_is_refused(settings, volume, machine, path, error) -> None:
    folder_of(settings).mkdir(parents=True)
    (folder_of(settings) / "a.volumes").write_text('{"data": {"path": "/srv/data"}}')
    cluster = SimpleNamespace(
        settings=settings, machine=lambda n, **_: SimpleNamespace(name=n, data_disk=None)
    )
    with pytest.raises(InvalidRequest, match=error):
        next(add_volume.steps(cluster, volume, machine, path))
