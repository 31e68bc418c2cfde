"""The roles' tasks that take over what a machine has already: its settings and its nginx."""

import json
import subprocess
import sys
import tomllib
from pathlib import Path

import pytest
import yaml

from standalone.base.product import PRODUCT
from standalone.updater.control_node import as_extra_vars
from tasks.home.control_node import local_play, owner_settings

_NGINX = """pid /run/nginx.pid; error_log /run/error.log; events {}
http { access_log off; include /run/muster-compose/*.conf; %s }"""
_SWITCH = """
ip link set lo up
mount -t tmpfs none /run
mount -t tmpfs none /var/lib/nginx
mount --bind etc /etc
mkdir /run/muster-compose
echo 'server { listen 443; return 200 "notes "; }' >/run/muster-compose/notes.conf
get() { wget --quiet --no-proxy --output-document=- "$@"; }
/usr/sbin/nginx
get 127.0.0.1:443
sh adopt.sh
/usr/sbin/nginx -c /etc/muster/nginx.conf -s reload
get 127.0.0.1:443
get --tries=10 --retry-connrefused 127.0.0.1:8143
sh adopt.sh
"""


def test_an_update_moves_the_settings_into_the_site(tmp_path: Path) -> None:
    moved = {"connect_timeout": 30, "stt_key": "hush-{{ 4711 }}"}
    (legacy := tmp_path / "moved-settings.json").write_text(json.dumps(moved))
    (site := tmp_path / "site").mkdir(mode=0o700)
    (tmp_path / ".venv").symlink_to(sys.prefix)
    variables = {
        "provisioning_api_checkout": str(tmp_path),
        "provisioning_api_user": "nogroup",
        "__provisioning_api_own_site": str(site),
    }
    tasks = [{"import_tasks": str(PRODUCT / "roles/provisioning_api/tasks/site.yml")}] * 2
    play = {"hosts": "localhost", "gather_facts": False, "tasks": tasks}
    (file := tmp_path / "play.yaml").write_text(yaml.safe_dump([play]))
    (extra := tmp_path / "extra.yaml").write_text(as_extra_vars(variables))
    command = [sys.executable, "-m", "ansible", "playbook", f"--extra-vars=@{extra}", file]
    done = subprocess.run(
        command, cwd=PRODUCT, input="", capture_output=True, text=True, check=False
    )
    assert (0, True) == (done.returncode, "changed=2" in done.stdout), done
    assert (moved, False) == (tomllib.loads((site / "muster.toml").read_text()), legacy.exists())
    found = [(x.stat().st_mode & 0o7777, x.owner(), x.group()) for x in (site, *site.iterdir())]
    assert [(0o750, "root", "nogroup"), (0o640, "root", "nogroup")] == found


@pytest.mark.parametrize("chosen", [{}, {"domain": "home.example", "stt_key": "hush-{{ 4711 }}"}])
def test_a_playbook_run_by_hand_keeps_the_sites_settings(tmp_path: Path, chosen: dict) -> None:
    if chosen:
        owner_settings.add(chosen, tmp_path / "muster.toml")
    content = "{{ [provisioning_api_moved_settings, pxe_server_page_domain] | to_json }}"
    write = {"copy": {"content": content, "dest": str(result := tmp_path / "result")}}
    tasks = [write | {"tags": "always"}]
    play = {"hosts": "control_nodes", "roles": ["provisioning_api"], "tasks": tasks}
    (file := tmp_path / "play.yaml").write_text(yaml.safe_dump([play]))
    urls = {f"provisioning_api_{x}_url": "http://localhost" for x in ("public", "boot", "agent")}
    local_play.write_variables(tmp_path, "localhost", urls | {"ansible_connection": "local"})
    command = [sys.executable, "-m", "ansible", "playbook", "-v", "--tags=always", file]
    command += ["-i", "inventory/control_nodes.yaml", "-i", tmp_path / "inventory"]
    command += ["-e", f"__provisioning_api_own_site={tmp_path}"]
    done = subprocess.run(
        command, cwd=PRODUCT, input="", capture_output=True, text=True, check=False
    )
    assert (0, False) == (done.returncode, "hush-" in done.stdout), done
    assert [chosen, chosen.get("domain", "")] == json.loads(result.read_text())


def test_a_site_may_have_only_variables_beside_the_entry(tmp_path: Path) -> None:
    local_play.write_variables(tmp_path, "attic", {"written": 1})
    (tmp_path / "inventory/group_vars").mkdir()
    (tmp_path / "inventory/group_vars/machines.yaml").write_text("mine: 7\n")
    found = local_play.owners_variables(tmp_path, tmp_path / "home", "attic")
    assert (7, None) == (found["mine"], found.get("written"))


def test_a_running_nginx_gets_musters_configuration_by_a_reload(tmp_path: Path) -> None:
    tasks = yaml.safe_load((PRODUCT / "roles/pxe_server/tasks/nginx.yml").read_bytes())
    (task,) = (each for each in tasks if each.get("register") == "pxe_server_adopted")
    script = task["ansible.builtin.shell"]["cmd"]
    files = {
        "adopt.sh": script.replace("{{ pxe_server_nginx_pid }}", "/run/nginx.pid"),
        "etc/nginx/nginx.conf": _NGINX % "",
        "etc/muster/nginx.conf": _NGINX % 'server { listen 8143; return 200 "muster "; }',
        **{name: Path("/", name).read_text() for name in ("etc/passwd", "etc/group")},
    }
    for name, text in files.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    apart = ["unshare", "--net", "--pid", "--kill-child", "--mount-proc"]
    shown = subprocess.check_output([*apart, "sh", "-ec", _SWITCH], cwd=tmp_path, timeout=120)
    assert b"notes mounted\nadopted\nnotes muster adopted\n" == shown
