"""tasks.machines.ansible.playbook_runs and tasks.machines.ssh against a real machine over SSH,
without Prefect.
"""

import os
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import psutil
import pytest
from ansible.parsing.vault import VaultLib, VaultSecret

from cli.commands.init import make_site
from clients.ssh import verification
from fleet.base.processes import marked
from fleet.cluster import inventory
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from lab import machine as laboratory
from lab import teardown
from lab.addresses import ssh_proxy_entry
from lab.provision import InjectedFile
from standalone.base.errors import (
    DeadlineExceeded,
    HostKeysChanged,
    PackagesLocked,
    PlaybookFailed,
    SetupFailed,
    Unreachable,
    VerificationFailed,
)
from standalone.base.product import PRODUCT
from tasks.machines import ssh
from tasks.machines.ansible.events import End, Event
from tasks.machines.ansible.playbook_runs import PlaybookRun, environment, private_parent, run
from tasks.machines.ansible.plugins.own_roles import ROLES
from tasks.machines.ansible.results import PlaybookResult, error_of
from tests.support.flows import CANARY, NAME, playbook
from tests.support.laboratory import require_laboratory
from tests.support.waiting import wait_for
from tests.unit.machines.test_inventory_view import KEY, machine

pytestmark = pytest.mark.root
RUN = "run-of-this-test"


@dataclass(frozen=True)
class Bench:
    """A machine of the laboratory, and what the registry would know of it."""

    settings: Settings
    machine: Machine

    def play(self, text: str, **changes: object) -> tuple[PlaybookResult, list[Event]]:
        """Run `text` as a playbook on the machine; its result and its events."""
        self.settings.playbook.write_text(text, encoding="utf-8")
        ssh.pin_host_keys(self.settings, self.machine)
        inventory.refresh(self.settings, lambda: [self.machine])
        request = PlaybookRun(
            playbook=self.settings.playbook,
            limit=(NAME,),
            machine_ids=(self.machine.id,),
            flow_run_id=RUN,
        ).model_copy(update=changes)
        events: list[Event] = []
        result = run(self.settings, request, on_event=events.append)
        see_its_end()
        assert [] == list(private_parent(self.settings).iterdir())
        return result, events

    def inside(self, command: str) -> str:
        done = subprocess.run(
            laboratory.console_command(self.settings, NAME, ("sh", "-c", command)),
            capture_output=True,
            text=True,
            check=True,
            timeout=60,
        )
        return done.stdout.strip()

    def with_settings(self, **changes: object) -> Bench:
        return Bench(self.settings.model_copy(update=changes), self.machine)

    def with_machine(self, **changes: object) -> Bench:
        return Bench(self.settings, self.machine.model_copy(update=changes))


@pytest.fixture(scope="module")
def bench() -> Iterator[Bench]:
    """One machine for all tests of this file."""
    require_laboratory()
    home = Path(tempfile.mkdtemp(prefix="muster-bench-"))
    settings = Settings(
        home=home,
        playbook=home / "site.yaml",
        ssh_proxies=(ssh_proxy_entry(Settings(home=home)),),
        connect_timeout=6,
    )
    try:
        key = ssh.ensure_operator_key(settings)
        public = key.with_name(f"{key.name}.pub").read_bytes()
        injected = InjectedFile("/root/.ssh/authorized_keys", public, 0o600)
        node = laboratory.boot(settings, NAME, inject=[injected])
        made = Bench(settings, machine(NAME, address=node.address))
        keys = made.inside("cat /etc/ssh/ssh_host_*_key.pub").splitlines()
        yield made.with_machine(ssh_host_keys=tuple(" ".join(k.split()[:2]) for k in keys))
    finally:
        teardown.cleanup_leftovers(settings)
        shutil.rmtree(home, ignore_errors=True)


def test_a_site_brings_roles_and_variables(bench: Bench, tmp_path: Path) -> None:
    """They are found although the machine itself comes from the product's inventory."""
    make_site(tmp_path)
    (tmp_path / "inventory" / "static.yaml").write_text("machines: {vars: {house: my own}}")
    tasks = tmp_path / "roles" / "house" / "tasks" / "main.yml"
    tasks.parent.mkdir(parents=True)
    task = "ansible.builtin.copy: {dest: /root/house, content: '{{ house }}', mode: '0600'}"
    tasks.write_text(f"- {task}\n")
    play = "- {hosts: machines, gather_facts: false, roles: [house]}\n"
    result, _ = bench.with_settings(site=tmp_path).play(play)
    assert End.SUCCESSFUL == result.end
    assert "my own" == bench.inside("cat /root/house")


def test_a_role_in_the_manner_of_public_ones_works(bench: Bench, tmp_path: Path) -> None:
    """They read facts as variables, choose a file by the distribution."""
    make_site(tmp_path)
    role = tmp_path / "roles" / "someone.greeting"
    files = {
        "tasks/main.yml": """
- ansible.builtin.include_vars: "{{ ansible_os_family }}.yml"
- ansible.builtin.template: {src: greeting.j2, dest: /root/greeting, mode: "0644"}
  become: true
  when: ansible_distribution_major_version is version('11', '>=')
""",
        "vars/Debian.yml": "greeting: on {{ ansible_default_ipv4.address }}",
        "templates/greeting.j2": "{{ hostvars[inventory_hostname].ansible_system }} {{ greeting }}",
    }
    for name, text in files.items():
        (role / name).parent.mkdir(parents=True, exist_ok=True)
        (role / name).write_text(text)
    result, _ = bench.with_settings(site=tmp_path).play(
        "- {hosts: machines, roles: [someone.greeting]}\n"
    )
    assert error_of(result, "site.yaml") is None
    assert f"Linux on {bench.machine.address}" == bench.inside("cat /root/greeting")


def test_a_site_brings_its_ansible_cfg(bench: Bench, tmp_path: Path) -> None:
    """Here with the password of its encrypted variables, beside Muster's own encrypted secrets."""
    make_site(tmp_path)
    (tmp_path / "ansible.cfg").write_text("[defaults]\nvault_password_file = password\n")
    (tmp_path / "password").write_text("open sesame")
    variables = tmp_path / "inventory" / "group_vars" / "machines.yml"
    variables.parent.mkdir()
    vault = VaultLib([("default", VaultSecret(b"open sesame"))])
    variables.write_bytes(vault.encrypt("treasure: gold"))
    secrets = bench.settings.secrets_file
    secrets.touch(mode=0o600)
    secrets.write_text("more: silver")
    task = "ansible.builtin.copy: {dest: /root/hold, content: '{{ treasure }} {{ more }}'}"
    result, _ = bench.with_settings(site=tmp_path).play(
        f"- hosts: machines\n  gather_facts: false\n  tasks:\n  - {task}\n"
    )
    secrets.unlink()
    assert error_of(result, "site.yaml") is None
    assert "gold silver" == bench.inside("cat /root/hold")


def test_events_arrive_while_the_playbook_runs(bench: Bench) -> None:
    """Each result comes when its task is done, not at the end: the playbook waits for somebody who
    has heard that it began.
    """
    seen: list[str] = []
    bench.inside("rm -f /root/heard")
    bench.settings.playbook.write_text(
        playbook("name: Wait\nansible.builtin.wait_for:\n  path: /root/heard\n  timeout: 120"),
        encoding="utf-8",
    )

    def hear(event: Event) -> None:
        if event.kind == "playbook_on_task_start" and event.kind not in seen:
            bench.inside("touch /root/heard")
        seen.append(event.kind)

    ssh.pin_host_keys(bench.settings, bench.machine)
    inventory.refresh(bench.settings, lambda: [bench.machine])
    request = PlaybookRun(playbook=bench.settings.playbook, limit=(NAME,), flow_run_id=RUN)
    result = run(bench.settings, request, on_event=hear)
    assert End.SUCCESSFUL == result.end
    assert 4 == result.tasks
    assert 4 == result.hosts[NAME].ok


def test_nobody_is_waited_for_to_press_a_key(bench: Bench) -> None:
    """As under cron, a question goes unanswered, and the playbook goes on."""
    asks = "name: Ask\nansible.builtin.pause:\n  prompt: Go on?"
    result, _ = bench.play(playbook(asks))
    assert End.SUCCESSFUL == result.end
    assert result.duration < 200


def test_the_machine_is_verified_as_the_playbook_left_it(bench: Bench) -> None:
    """Name, id and roles are read over SSH; without facts it is refused."""
    ssh.pin_host_keys(bench.settings, bench.machine)
    bench.inside("rm -f /etc/ansible/facts.d/muster.fact")
    with pytest.raises(VerificationFailed, match="has no facts"):
        verification.verify(bench.settings, bench.machine)
    result, _ = bench.play(playbook())
    assert error_of(result, "site.yaml") is None
    seen = verification.verify(bench.settings, bench.machine)
    assert (NAME, bench.machine.id, ("common",)) == (seen.hostname, seen.machine_id, seen.roles)
    bench.inside("hostname other")
    with pytest.raises(VerificationFailed, match="hostname 'other'"):
        verification.verify(bench.settings, bench.machine)
    assert 0 < bench.play(playbook())[0].changed


LOCAL_PLAYS = """
- hosts: {local}
  connection: local
  gather_facts: false
  tasks:
    - {{ansible.builtin.set_fact: {{word: made-here}}}}
    - {{name: Write here, ansible.builtin.copy: {{content: "here\\n", dest: "{file}"}}}}
- hosts: all
  gather_facts: false
  tasks:
    - name: Hand it out
      ansible.builtin.copy: {{content: "{{{{ hostvars['{local}'].word }}}}", dest: /tmp/word}}
"""


@pytest.mark.parametrize(("local", "is_listed"), [("localhost", False), ("127.0.0.1", True)])
def test_a_play_for_localhost_runs_despite_the_limit(bench, tmp_path, local, is_listed):
    """Also if the inventory lists it, which must not give it the plays for `all`."""
    (tmp_path / "inventory").mkdir()
    (tmp_path / "inventory" / "own.yaml").write_text(f"all: {{hosts: {{{local * is_listed}}}}}")
    there = Bench(bench.settings.model_copy(update={"site": tmp_path}), bench.machine)
    text = LOCAL_PLAYS.format(local=local, file=tmp_path / "file")
    _, events = there.play(text, check=True)
    changes = [(each.host, each.task) for each in events if each.changed]
    assert [(local, "Write here"), (NAME, "Hand it out")] == changes
    assert not (tmp_path / "file").exists()
    result, _ = there.play(text)
    assert (End.SUCCESSFUL, "here\n") == (result.end, (tmp_path / "file").read_text())
    assert "made-here" == bench.inside("cat /tmp/word; rm /tmp/word")


def test_only_musters_roles_use_the_module_server(bench: Bench) -> None:
    """A fake dpkg-query prints how its module was started: with `-c` in a fork of the server."""
    assert set(ROLES) == {role.name for role in (PRODUCT / "roles").iterdir()}
    result, _ = bench.play("""
- hosts: machines
  gather_facts: false
  become: true
  environment: {PATH: "/root:/usr/sbin:/usr/bin"}
  vars: {common_install: [dpkg]}
  tasks:
    - copy:
        dest: /root/dpkg-query
        mode: "0700"
        content: "#!/bin/sh\\nps -o args= $(ps -o ppid= $PPID)"
    - import_role: &role {name: common, tasks_from: interrupted.yml}
    - assert: {that: "common_packages_there.stdout is match('/usr/bin/python3 -c')"}
    - {shell: dpkg-query; true, register: own, failed_when: "own.stdout != '/usr/bin/python3'"}
    - {import_role: *role, vars: {ansible_connection: ssh}}
    - assert: {that: "common_packages_there.stdout == '/usr/bin/python3'"}
""")
    assert End.SUCCESSFUL == result.end, result


def test_no_task_in_a_session_affects_the_next(bench: Bench) -> None:
    """Neither by its variables, folder or user, nor by a timeout or the session's end."""
    result, _ = bench.play("""
- hosts: machines
  gather_facts: false
  connection: muster_ssh
  vars: {server: "$(ps -o ppid= $PPID)", odd: "it's $ü = `a`"}
  tasks:
    - {shell: 'echo "$A"; echo {{ server }}', args: {chdir: /etc}, register: a,
       environment: {A: "{{ odd }}"}}
    - {command: id -un, become: true, become_user: nobody, register: user}
    - {copy: {content: "{{ odd * 20000 }}", dest: /root/odd}}
    - {shell: 'echo "$A$PWD"; echo {{ server }}; cat odd; exit 3', register: b, failed_when: false}
    - {command: sleep 3, timeout: 1, ignore_errors: true}
    - {shell: "echo {{ server }}", register: c}
    - {raw: "kill {{ c.stdout }}"}
    - {shell: "find .ansible/tmp -mindepth 1; echo {{ server }}", register: d}
    - assert:
        that:
          - a.stdout_lines[0] == odd and user.stdout == 'nobody'
          - b.stdout_lines == ['/root', a.stdout_lines[1], odd * 20000] and b.rc == 3
          - a.stdout_lines[1] | int < c.stdout | int < d.stdout | int
    - {name: Cut, shell: "echo once >> /root/cut; kill {{ server }}"}
""")
    assert ["Cut"] == [failure.task for failure in result.failures], result
    assert isinstance(error_of(result, "site.yaml"), Unreachable)
    assert "once" == bench.inside("cat /root/cut")


def test_apt_installs_its_library_in_a_session_and_restarts_python(bench: Bench) -> None:
    """A new PC lacks python3-apt. Here it is moved away, and a fake apt-get moves it back."""
    result, _ = bench.play("""
- hosts: machines
  gather_facts: false
  connection: muster_ssh
  environment: {PATH: "/root:/usr/sbin:/usr/bin"}
  vars: {apt: /usr/lib/python3/dist-packages/apt}
  tasks:
    - command: mv {{ apt }} {{ apt }}.away
    - copy: {dest: /root/apt-get, mode: "0700", content: "#!/bin/sh\\nmv {{ apt }}.away {{ apt }}"}
    - {apt: {name: dpkg, update_cache: false}, loop: [restarts, imports]}
""")
    assert End.SUCCESSFUL == result.end, result
    bench.inside("python3 -c 'import apt'")


def test_check_mode_changes_nothing(bench: Bench) -> None:
    """What would change is counted, and the machine stays as it is."""
    bench.inside("rm -f /etc/ansible/facts.d/muster.fact")
    result, _ = bench.play(playbook(), check=True)
    assert 1 == result.changed
    assert "no" == bench.inside("test -e /etc/ansible/facts.d/muster.fact && echo yes || echo no")


def test_a_retry_runs_the_handlers_that_a_failed_run_owed(bench: Bench) -> None:
    """The second run finds nothing to change and restarts the service all the same."""
    bench.inside("rm -f /root/tools /root/restarted /etc/demo.conf")
    text = """
- hosts: machines
  gather_facts: false
  tasks:
    - ansible.builtin.copy: {content: x, dest: /etc/demo.conf, mode: "0644"}
      notify: Restart
    - ansible.builtin.command: ls /root/tools
  handlers:
    - name: Restart
      ansible.builtin.command: touch /root/restarted
"""
    assert End.FAILED == bench.play(text)[0].end
    bench.inside("touch /root/tools")
    assert End.SUCCESSFUL == bench.play(text)[0].end
    bench.inside("rm /root/restarted")


def test_tags_choose_tasks(bench: Bench) -> None:
    """Only tasks with the tag run."""
    tagged = "name: Tagged\nansible.builtin.debug:\n  msg: tagged\ntags: [only]"
    result, _ = bench.play(playbook(tagged), tags=("only",))
    assert 1 == result.hosts[NAME].ok


def test_changed_host_keys_are_no_outage(bench: Bench) -> None:
    """Another key than the pinned one is told as that, by Ansible and by the look alike."""
    other = bench.with_machine(ssh_host_keys=(KEY,))
    result, _ = other.play(playbook())
    assert isinstance(error_of(result, "site.yaml"), HostKeysChanged)
    with pytest.raises(HostKeysChanged, match="other SSH host keys"):
        verification.verify(other.settings, other.machine)
    ssh.pin_host_keys(bench.settings, bench.machine)


def test_a_silent_address_is_unreachable(bench: Bench) -> None:
    """Nobody answers there: waiting may cure it."""
    nobody = bench.with_machine(address="10.213.0.2")
    result, _ = nobody.play(playbook())
    assert isinstance(error_of(result, "site.yaml"), Unreachable)
    with pytest.raises(Unreachable):
        verification.verify(nobody.settings, nobody.machine)


LOOK = """
import sys
from pathlib import Path
from fleet.machines.records import Machine
from fleet.home.settings import Settings
from clients.ssh import verification
machine = Machine.model_validate_json(sys.argv[2])
print(verification.verify(Settings(home=Path(sys.argv[1])), machine).hostname)
"""


def test_the_look_at_a_machine_goes_the_way_of_ansible(bench: Bench, tmp_path: Path) -> None:
    """A proxy in ssh_config counts for both. Only this look sees the file, its only way out."""
    bench.play(playbook())
    proxy = ssh_proxy_entry(bench.settings).partition("=")[2]
    mine = f"Host {bench.machine.address}\n  ProxyCommand {proxy}\nHost *\n  RemoteCommand false\n"
    (tmp_path / "mine.conf").write_text(mine)
    mounted = 'mount --bind "$0" /etc/ssh/ssh_config.d && exec "$@"'
    look = [sys.executable, "-c", LOOK, str(bench.settings.home), bench.machine.model_dump_json()]
    done = subprocess.run(
        ["unshare", "--mount", "--net", "sh", "-c", mounted, str(tmp_path), *look],
        cwd=PRODUCT,
        capture_output=True,
        text=True,
        check=False,
        timeout=60,
    )
    assert NAME == done.stdout.strip(), done.stderr


def test_a_refused_key_is_told(bench: Bench, tmp_path: Path) -> None:
    """A key that the machine does not know is no matter of waiting."""
    values: dict[str, Any] = bench.settings.model_dump()
    values["ssh_key_path"] = tmp_path / "stranger"
    stranger = Bench(Settings(**values), bench.machine)
    ssh.ensure_operator_key(stranger.settings)
    result, _ = stranger.play(playbook())
    error = error_of(result, "site.yaml")
    assert isinstance(error, PlaybookFailed)
    assert "refuses the operator's key" in error.detail
    with pytest.raises(VerificationFailed, match="refuses the operator's key"):
        verification.verify(stranger.settings, stranger.machine)


def test_a_held_package_database_is_told(bench: Bench) -> None:
    """apt's own words for the lock are recognised."""
    holder = (
        "import fcntl, time; f = open('/var/lib/dpkg/lock-frontend', 'w'); "
        "fcntl.lockf(f, fcntl.LOCK_EX); print('held', flush=True); time.sleep(60)"
    )
    command = laboratory.console_command(bench.settings, NAME, ("python3", "-c", holder))
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as holding:
        assert holding.stdout is not None
        assert "held" == holding.stdout.readline().strip()
        task = (
            "name: Remove what is not there\nansible.builtin.command:\n"
            "  cmd: apt-get -o DPkg::Lock::Timeout=1 -y remove base-files-none"
        )
        result, _ = bench.play(playbook(task.replace("base-files-none", "mawk")))
        bench.inside("pkill -f '[l]ock-frontend' || true")
        holding.kill()
    assert isinstance(error_of(result, "site.yaml"), PackagesLocked)


@pytest.mark.parametrize(
    ("text", "words"),
    [
        ("- hosts: machines\n  roles: [no_such_role]\n", "no_such_role"),
        ("- hosts: control_nodes\n  tasks: []\n", "matched none"),
        ("- {hosts: machines, vars_prompt: [{name: who}], tasks: []}\n", "asks for 'who'"),
        ("[]", "site.yaml"),
        ("hello", "site.yaml"),
    ],
)
def test_a_playbook_that_does_nothing_is_a_failure(bench: Bench, text: str, words: str) -> None:
    """Unreadable, of an unknown role, or for other hosts: never a success."""
    result, _ = bench.play(text)
    error = error_of(result, "site.yaml")
    assert isinstance(error, PlaybookFailed)
    assert words in error.detail


def test_a_play_that_ends_before_its_first_task_is_a_success(bench: Bench) -> None:
    """It had hosts, and its guard found nothing to do."""
    result, _ = bench.play(
        "- hosts: all\n  gather_facts: false\n  tasks: [{ansible.builtin.meta: end_play}]\n"
    )
    assert error_of(result, "site.yaml") is None


def test_a_playbook_that_is_not_yaml_is_refused(bench: Bench) -> None:
    """With its line, before Ansible starts."""
    with pytest.raises(SetupFailed, match=r"site\.yaml cannot be read: line 3"):
        bench.play("- hosts: machines\n  tasks: [\n")


def test_a_run_ends_at_its_deadline(bench: Bench) -> None:
    """What hangs is stopped after the time of the settings."""
    hurried = bench.with_settings(run_timeout=5.0)
    began = time.monotonic()
    # In pieces, as a single task may take only half of that time.
    hangs = 'name: Hang\nansible.builtin.command:\n  cmd: sleep 1\nloop: "{{ range(99) | list }}"'
    result, _ = hurried.play(playbook(hangs))
    assert time.monotonic() - began < 60
    assert isinstance(error_of(result, "site.yaml"), DeadlineExceeded)


def test_much_and_odd_output_passes(bench: Bench) -> None:
    """A megabyte of output, control characters and emoji do no harm."""
    loud = (
        "name: Shout\nansible.builtin.command:\n"
        "  cmd: python3 -c \"print('x' * 1000000); print(chr(27), chr(0x1F600), chr(0x85))\"\n"
        "changed_when: false"
    )
    said = (
        "name: Say\nansible.builtin.debug:\n"
        '  msg: "\\x1b[31m\\U0001F600 {% raw %}{{ x }}{% endraw %}"'
    )
    result, events = bench.play(playbook(loud, said))
    assert error_of(result, "site.yaml") is None
    assert any("\U0001f600 {{ x }}" in event.text for event in events)


def test_secrets_come_as_a_vault_and_are_masked(bench: Bench) -> None:
    """The playbook has them; the events do not; nothing is left on the disk."""
    path = bench.settings.secrets_file
    path.touch(mode=0o600)
    path.write_text(f"site_secret: {CANARY}\nmultiline: |\n  line-one-{CANARY}\n  line-two\n")
    said = 'name: Say\nansible.builtin.debug:\n  msg: "{{ site_secret }} {{ multiline }}"'
    result, events = bench.play(playbook(said))
    path.unlink()
    assert error_of(result, "site.yaml") is None
    assert any("[redacted] [redacted]" in event.text for event in events)
    assert not any(CANARY in event.model_dump_json() for event in events)


def test_a_short_value_among_the_secrets_keeps_its_type_and_garbles_nothing(bench: Bench) -> None:
    path = bench.settings.secrets_file
    path.touch(mode=0o600)
    path.write_text(f"vlan: 2\npin: '07'\nletter: e\nsite_secret: {CANARY}\n")
    said = 'name: Say\nansible.builtin.debug:\n  msg: "{{ vlan + 20 }} more {{ pin + letter }}"'
    _, events = bench.play(playbook(said))
    path.unlink()
    assert "22 more 07e" in [event.text for event in events]
    assert not any("Warning" in event.text for event in events)


def test_the_texts_of_a_request_stay_texts(bench: Bench) -> None:
    given = {"pin": "07", "word": "yes", "sum": "{{ 6 * 7 }}", "deep": {"in": ["{{ 6 * 7 }}"]}}
    said = 'name: Say\nansible.builtin.debug:\n  msg: "{{ pin + word + sum + deep.in[0] }}"'
    _, events = bench.play(playbook(said), variables=given)
    assert "07yes{{ 6 * 7 }}{{ 6 * 7 }}" in [event.text for event in events]


def test_a_request_may_have_values_that_yaml_reads_otherwise_than_json(bench: Bench) -> None:
    given = {"odd": ["a\x85b", "a\x7fb", 1e22]}
    said = 'name: Say\nansible.builtin.debug:\n  msg: "is {{ odd | to_json }}"'
    _, events = bench.play(playbook(said), variables=given)
    assert r'is ["a\u0085b", "a\u007fb", 1e+22]' in [event.text for event in events]


ORPHAN = """
import sys
from pathlib import Path
from fleet.home.settings import Settings
from tasks.machines.ansible.playbook_runs import PlaybookRun, run
settings = Settings(home=Path(sys.argv[1]), playbook=Path(sys.argv[2]))
request = PlaybookRun(playbook=settings.playbook, limit=("node-1",), flow_run_id="orphaned-run")
run(settings, request, on_event=lambda event: print(event.kind, flush=True))
"""


def test_ansible_does_not_outlive_its_parent(bench: Bench) -> None:
    """kill -9 of the calling process: processes, connections and the folder go by themselves."""
    slow = "name: Wait\nansible.builtin.command:\n  cmd: sleep 99"
    bench.settings.playbook.write_text(playbook(slow), encoding="utf-8")
    ssh.pin_host_keys(bench.settings, bench.machine)
    inventory.refresh(bench.settings, lambda: [bench.machine])
    command = [sys.executable, "-c", ORPHAN, str(bench.settings.home), str(bench.settings.playbook)]
    parent = subprocess.Popen(command, cwd=PRODUCT, stdout=subprocess.PIPE, text=True)
    assert parent.stdout is not None
    while parent.stdout.readline().strip() != "playbook_on_task_start":
        assert parent.poll() is None
    wait_for("ssh", lambda: orphans("ssh"), 60)
    parent.kill()
    parent.communicate(timeout=60)
    wait_for("the end of Ansible", lambda: not orphans(), 60)
    folder = private_parent(bench.settings)
    wait_for("the end of the folder", lambda: not list(folder.iterdir()), 60)


def see_its_end() -> None:
    """Nothing of the run lives; what was killed a moment ago may still be ending."""
    wait_for("the run's end", lambda: not marked.marked(marked.RUN_MARK, RUN), 30)


def orphans(name: str = "") -> list[psutil.Process]:
    """The living processes of the orphaned run."""
    living: list[psutil.Process] = []
    for process in marked.marked(marked.RUN_MARK, "orphaned-run"):
        with suppress(psutil.NoSuchProcess):
            if name in process.name() and marked.lives(process):
                living.append(process)
    return living


def test_a_signal_to_the_caller_ends_ansible(bench: Bench) -> None:
    """An exception in the caller, as a signal raises one, unwinds everything."""
    slow = "name: Wait\nconnection: muster_ssh\nansible.builtin.command:\n  cmd: sleep 98"
    bench.settings.playbook.write_text(playbook(slow), encoding="utf-8")
    ssh.pin_host_keys(bench.settings, bench.machine)
    inventory.refresh(bench.settings, lambda: [bench.machine])
    request = PlaybookRun(playbook=bench.settings.playbook, limit=(NAME,), flow_run_id=RUN)

    def stop(event: Event) -> None:
        if event.kind == "playbook_on_task_start":
            wait_for("the task", lambda: "sleep 98" in bench.inside("ps -eo args"))
            os.kill(os.getpid(), signal.SIGINT)

    with pytest.raises(KeyboardInterrupt):
        run(bench.settings, request, on_event=stop)
    see_its_end()
    assert not list(private_parent(bench.settings).iterdir())


def test_a_playbooks_end_spares_the_others_of_its_flow_run(settings: Settings) -> None:
    """An operation runs one playbook for each of its machines, side by side."""
    request = PlaybookRun(playbook=settings.home / "absent.yaml", limit=(NAME,), flow_run_id=RUN)
    marks = environment(settings, request, settings.home / "other", {})
    with subprocess.Popen(["cat"], stdin=subprocess.PIPE, env=marks) as other:
        run(settings, request, on_event=lambda _: None)
    assert 0 == other.returncode


def test_folders_of_dead_runs_are_removed(bench: Bench) -> None:
    """A folder that no process holds goes when the next run begins."""
    left = private_parent(bench.settings) / "tmpdead"
    left.mkdir(parents=True)
    (left / "lock").touch()
    bench.play(playbook())
    assert not left.exists()


def run_at(home: Path, bench: Bench, text: str) -> Settings:
    """Run `text` as a playbook for a Muster that lives at `home`, with a secret; its settings."""
    values: dict[str, Any] = bench.settings.model_dump()
    values |= {"home": home, "ssh_key_path": bench.settings.ssh_key_file}
    settings = Settings(**values)
    settings.secrets_file.touch(mode=0o600)
    settings.secrets_file.write_text(f"site_secret: {CANARY}", encoding="utf-8")
    settings.playbook.write_text(text, encoding="utf-8")
    ssh.pin_host_keys(settings, bench.machine)
    inventory.refresh(settings, lambda: [bench.machine])
    request = PlaybookRun(playbook=settings.playbook, limit=(NAME,), flow_run_id=RUN)
    result = run(settings, request, on_event=lambda event: None)
    assert error_of(result, "site.yaml") is None
    return settings


def test_a_home_with_a_long_path_works_and_leaves_nothing(bench: Bench, tmp_path: Path) -> None:
    """ssh's sockets get a short place, which goes with the run."""
    home = tmp_path / ("long" * 20)
    home.mkdir()
    assert not private_parent(run_at(home, bench, playbook())).exists()


def test_a_home_with_a_blank_in_its_path_works(bench: Bench) -> None:
    """Secrets are found there as well."""
    with tempfile.TemporaryDirectory(prefix="muster home ") as home:
        text = "name: Use it\nansible.builtin.assert:\n  that: site_secret is match('canary')"
        assert not private_parent(run_at(Path(home), bench, playbook(text))).exists()
