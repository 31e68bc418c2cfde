"""Which host volumes the role keeps, although Muster no longer asks for them."""

import json
import os
import subprocess
import sys
from pathlib import Path

from standalone.base.product import PRODUCT

BESIDE_FAKE_TASK = """mkfifo ready
NOMAD_ALLOC_ID=fake unshare --mount sh -c 'mount --bind mounted target; echo >ready; sleep 120' &
read line <ready
"$0" -i hosts.json -e @extra.json play.json"""
RESULT = """{{ {'settings': __nomad_volumes | sort, 'unit': __nomad_offered_volumes,
'placed': __nomad_placed_volumes, 'raw_exec': __nomad_raw_exec_meta} | to_json }}"""


def test_unknown_and_mounted_volumes_stay(tmp_path: Path) -> None:
    recorded = ("wanted", "mounted", "removed", "moved")
    for name in (*recorded, "unknown", "target"):
        (tmp_path / name).mkdir()
    (tmp_path / "unknown/release.json").touch()
    offered = {name: {"path": str(tmp_path / name)} for name in (*recorded, "unknown", "deleted")}
    record = {name: offered[name] | {"backup": False} for name in recorded}
    known = {"added": {"wanted": offered["wanted"]}, "left": ["moved"]}
    tasks = [
        {"ansible.builtin.import_role": {"name": "nomad", "tasks_from": "kept_volumes.yml"}},
        {"ansible.builtin.copy": {"content": RESULT, "dest": "{{ own }}.result"}},
    ]
    files = {
        "old.json": {"client": {"host_volume": offered, "meta": {"raw_exec": "applications"}}},
        "old.volumes": record,
        "hosts.json": {"all": {"hosts": {"old": {"muster_volumes": known}, "new": None}}},
        "play.json": [
            {"hosts": "all", "connection": "local", "gather_facts": False, "tasks": tasks}
        ],
        "extra.json": {
            "ansible_python_interpreter": sys.executable,
            "ansible_remote_tmp": str(tmp_path / "tmp"),
            "nomad_secrets": str(tmp_path),
            "own": "{{ nomad_secrets }}/{{ inventory_hostname }}",
            "__nomad_settings_file": "{{ own }}.json",
        },
    }
    for name, content in files.items():
        (tmp_path / name).write_text(json.dumps(content))
    alone = ["unshare", "--map-root-user", "--pid", "--kill-child", "--mount-proc"]
    program = Path(sys.executable).with_name("ansible-playbook")
    subprocess.run(
        [*alone, "sh", "-ec", BESIDE_FAKE_TASK, program],
        cwd=tmp_path,
        env=os.environ | {"ANSIBLE_ROLES_PATH": str(PRODUCT / "roles"), "LC_ALL": "C.UTF-8"},
        stdin=subprocess.DEVNULL,
        check=True,
        timeout=120,
    )
    old, new = (json.loads((tmp_path / f"{x}.result").read_text()) for x in ("old", "new"))
    assert {
        "settings": ["experts", "mounted", "muster-pool", "unknown", "wanted"],
        "unit": ["mounted", "unknown", "wanted"],
        "placed": {"wanted": offered["wanted"], "mounted": record["mounted"]},
        "raw_exec": {"raw_exec": "applications"},
    } == old
    assert {"settings": ["experts", "muster-pool"], "unit": [], "placed": {}, "raw_exec": {}} == new
