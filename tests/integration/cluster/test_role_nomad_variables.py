"""The role `nomad` refuses wrong variables before it changes a machine."""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest
import yaml

from standalone.base.product import PRODUCT


def volume(given: object, name: str = "data") -> dict[str, object]:
    return {"nomad_host_volumes": {name: given}}


WRONG = {
    "list": ({"nomad_host_volumes": ["/srv/data"]}, "must map names to paths"),
    "relative": (volume("srv/data"), "nomad_host_volumes.data needs an absolute path"),
    "empty": (volume(None), "needs an absolute path"),
    "no-path": (volume({"read_only": True}), "needs an absolute path"),
    "typo": (volume({"path": "/x", "readonly": True}), "unknown option readonly"),
    "octal": (volume({"path": "/x", "mode": 0o750}), "octal digits in quotes"),
    "maybe": (volume({"path": "/x", "read_only": "maybe"}), "must be true or false"),
    "backup": (volume({"path": "/x", "backup": "daily"}), "backup must be true or false"),
    "owner": (volume({"path": "/x", "owner": "a:b"}), "owner must be a name or a number"),
    "name": (volume("/x", "my data"), "needs a name of letters"),
    "taken": (volume("/x", "experts"), "Muster's own volumes"),
    "datacenters": ({"nomad_datacenter": ["dc1"]}, "nomad_datacenter must be one name"),
    "wildcard": ({"nomad_datacenter": "*"}, "nomad_datacenter must be one name"),
    "negative": ({"nomad_reserved_disk_mb": -1}, "0 or more"),
}
RIGHT = {
    "defaults": {},
    "none": {"nomad_host_volumes": None},
    "short": volume("/srv/my data") | {"nomad_datacenter": "dc1"},
    "long": volume({"path": "/x", "read_only": True, "owner": 1000, "group": "adm", "mode": "750"}),
}


@pytest.fixture(scope="module")
def errors(tmp_path_factory: pytest.TempPathFactory) -> dict[str, str]:
    """Each case's error, or an empty string, from one run with a host per case."""
    folder = tmp_path_factory.mktemp("variables")
    hosts = {name: variables for name, (variables, _) in WRONG.items()} | RIGHT
    (folder / "hosts.yaml").write_text(yaml.safe_dump({"all": {"hosts": hosts}}))
    check = {"ansible.builtin.import_role": {"name": "nomad", "tasks_from": "validate.yml"}}
    play = {"hosts": "all", "connection": "local", "gather_facts": False, "tasks": [check]}
    (folder / "play.yaml").write_text(yaml.safe_dump([play]))
    settings = {
        "ANSIBLE_ROLES_PATH": str(PRODUCT / "roles"),
        "ANSIBLE_CALLBACK_RESULT_FORMAT": "json",
        "LC_ALL": "C.UTF-8",
    }
    output = subprocess.run(
        [Path(sys.executable).with_name("ansible-playbook"), "-i", "hosts.yaml", "play.yaml"],
        cwd=folder,
        env=os.environ | settings,
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
        timeout=120,
    ).stdout
    found = dict[str, str]()
    for name in hosts:
        _, failed, rest = output.partition(f"fatal: [{name}]: FAILED! => ")
        assert failed or f"ok: [{name}]" in output, output
        found[name] = json.JSONDecoder().raw_decode(rest)[0]["msg"] if failed else ""
    return found


@pytest.mark.parametrize("case", WRONG)
def test_a_mistake_is_named_with_its_machine_and_remedy(errors: dict[str, str], case: str) -> None:
    assert errors[case].startswith(f"{case}: ")
    assert WRONG[case][1] in errors[case]
    assert errors[case].endswith("muster cluster create")


@pytest.mark.parametrize("case", RIGHT)
def test_every_documented_form_is_accepted(errors: dict[str, str], case: str) -> None:
    assert "" == errors[case]
