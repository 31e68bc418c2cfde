"""Parts of the roles on machines in a bad state, each a folder with a Debian in it."""

import json
import os
import re
import subprocess
import sys
import time
from dataclasses import dataclass
from pathlib import Path

import pytest
import yaml

from clients.cluster.programs import CHANGED_KEY
from fleet.cluster.signing_keys import fingerprints
from fleet.home.settings import Settings
from lab.image import ensure_base
from standalone.base.product import PRODUCT
from tests.support.cluster import digest
from tests.support.hashicorp import fake_binary, fake_repository, repository
from tests.support.laboratory import require_laboratory

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(900)]

# Ansible becomes root by this program, and so gets into the folder: `/bin/sh -c …` is run in it.
ENTER = """#!/bin/sh
while [ "$1" != /bin/sh ]; do shift; done
exec unshare --mount --pid --fork sh -c '
    cd {room}
    mount -t overlay overlay -o lowerdir={base},upperdir=upper,workdir=work root
    mount -t proc proc root/proc
    mkdir -p root{room}/sent
    mount --bind sent root{room}/sent
    SYSTEMD_OFFLINE=1 exec chroot root "$@"' sh "$@"
"""
# dpkg is killed while it configures one package and while it unpacks another; a third was unpacked
# without what it depends on. apt can have what it needs from a repository.
LOSE_POWER = r"""
set -e
mkdir /repository
cd /repository
make() {
    mkdir -p "/tmp/$1/DEBIAN"
    printf '%s\n' "Package: $1" "Depends: $2" 'Version: 1' 'Architecture: all' \
        'Maintainer: a test <root@localhost>' 'Description: fault' > "/tmp/$1/DEBIAN/control"
    printf '%s\n' '#!/bin/sh' "$3" > "/tmp/$1/DEBIAN/${4:-postinst}"
    chmod 755 "/tmp/$1/DEBIAN/${4:-postinst}"
    dpkg-deb --build "/tmp/$1" . > /dev/null
}
make half-way dpkg '[ -e /root/cut ] || { touch /root/cut; kill -9 $PPID; }'
make lacking needed true
make needed dpkg true
make torn dpkg '[ -e /root/torn ] || { touch /root/torn; kill -9 $PPID; }' preinst
echo 'deb [trusted=yes] file:/repository ./' > /etc/apt/sources.list
for file in needed_*.deb torn_*.deb; do
    dpkg-deb --field "$file"; echo "Filename: ./$file"; stat --format 'Size: %s' "$file"
    echo "SHA256: $(sha256sum "$file" | cut -d ' ' -f 1)"; echo
done > Packages
dpkg --unpack lacking_*.deb
dpkg --install torn_*.deb || true
dpkg --install half-way_*.deb || true
"""
PYTHON = "/python-of-the-test"
PLAYBOOK = """
- hosts: localhost
  gather_facts: "{{ with_facts | default(false) }}"
  become: true
  tasks:
    - ansible.builtin.import_role:
        name: "{{ role | default('common') }}"
        tasks_from: "{{ part }}.yml"
"""


@dataclass(frozen=True)
class Debian:
    """A Debian whose files lie in `room`, above those of the laboratory's base. No program runs in
    it but those that are called.
    """

    room: Path

    def run(self, command: str) -> str:
        done = subprocess.run(
            [self.room / "enter", "/bin/sh", "-c", f"exec 2>&1; {command}"],
            capture_output=True,
            text=True,
            check=False,
            timeout=180,
            env={"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL": "C.UTF-8"},
        )
        return done.stdout.strip()

    def play(self, part: str, *arguments: str, **variables: object) -> int:
        """Apply a part of the role; how many of its tasks changed something."""
        command = [str(Path(sys.executable).parent / "ansible-playbook"), "site.yaml"]
        command += ["--extra-vars", json.dumps({"part": part} | variables)]
        done = subprocess.run(
            [*command, "--inventory=localhost,", "--connection=local", *arguments],
            cwd=self.room,
            capture_output=True,
            text=True,
            check=False,
            timeout=400,
            env={
                "PATH": os.environ["PATH"],
                "HOME": str(self.room),
                "LC_ALL": "C.UTF-8",
                "ANSIBLE_ROLES_PATH": str(PRODUCT / "roles"),
                "ANSIBLE_PIPELINING": "1",
                "ANSIBLE_REMOTE_TMP": str(self.room / "sent"),
                "ANSIBLE_BECOME_EXE": str(self.room / "enter"),
                "ANSIBLE_BECOME_ALLOW_SAME_USER": "1",
                # This host has no such program, so nothing can ever be done to its own packages.
                "ANSIBLE_PYTHON_INTERPRETER": PYTHON,
            },
        )
        (self.room / "output").write_text(done.stdout, encoding="utf-8")
        assert 0 == done.returncode, done.stdout + done.stderr
        recap = re.search(r"^localhost .* changed=(\d+)", done.stdout, re.MULTILINE)
        assert recap is not None
        return int(recap[1])

    def output(self) -> str:
        """What the last run said, on one line."""
        return " ".join((self.room / "output").read_text(encoding="utf-8").split())


@pytest.fixture
def debian(tmp_path: Path) -> Debian:
    require_laboratory()
    base = ensure_base(Settings(home=tmp_path))
    for name in ("upper", "work", "root", "sent"):
        (tmp_path / name).mkdir()
    (tmp_path / "enter").write_text(ENTER.format(base=base, room=tmp_path), encoding="utf-8")
    (tmp_path / "enter").chmod(0o700)
    (tmp_path / "site.yaml").write_text(PLAYBOOK, encoding="utf-8")
    (tmp_path / "upper" / PYTHON.lstrip("/")).symlink_to("/usr/bin/python3")
    return Debian(tmp_path)


def test_a_power_cut_during_an_installation_heals(debian: Debian) -> None:
    """dpkg's work is finished, and what it lacked is installed; nothing is done a second time."""
    debian.run(LOSE_POWER)
    assert "dpkg was interrupted" in debian.run("apt-get --yes install needed")
    assert "iHR" == debian.run("dpkg-query -Wf '${db:Status-Abbrev}' torn")
    assert 0 == debian.play("interrupted", "--check", common_install=["needed"])
    assert 2 == debian.play("interrupted", common_install=["needed"])
    assert "" == debian.run("dpkg --audit")
    states = debian.run("dpkg-query -Wf '${db:Status-Abbrev}' half-way lacking needed torn")
    assert "ii ii ii ii" == states
    assert 0 == debian.play("interrupted", common_install=["needed"])


def test_an_upgrade_at_work_holds_nothing_back(debian: Debian) -> None:
    """It looks like an interrupted installation, but only missing packages wait for it."""
    debian.run(LOSE_POWER)
    debian.run("mv /usr/bin/dpkg /usr/bin/dpkg.real")
    locked = "dpkg: error: dpkg frontend lock was locked by another process with pid 7"
    upgrade = f'[ "$3" != --configure ] || {{ echo "{locked}" >&2; exit 2; }}; exec dpkg.real "$@"'
    debian.run(f"cat > /usr/bin/dpkg <<'END'\n#!/bin/sh\n{upgrade}\nEND\nchmod 755 /usr/bin/dpkg")
    assert 0 == debian.play("install", common_install=["openssh-server"])


def test_a_mirror_that_is_away_holds_nothing_back(debian: Debian) -> None:
    """Lists are old and no mirror answers: what needs no package is done all the same."""
    debian.run("echo 'deb http://127.0.0.1:9/debian trixie main' > /etc/apt/sources.list")
    assert 0 == debian.play("install", common_install=["dpkg", "openssh-server"])
    with pytest.raises(AssertionError, match=r"cache: W: .*Unable to connect to 127"):
        debian.play("install", common_install=["hello"])


@pytest.mark.parametrize(
    "damage",
    [
        pytest.param("truncate --size 0 ", id="empty"),
        pytest.param("truncate --size 40 ", id="cut off"),
        pytest.param("dd if=/dev/zero bs=100 count=1 conv=notrunc of=", id="zeros"),
    ],
)
def test_package_lists_heal(debian: Debian, damage: str) -> None:
    """A power cut left a list that is not whole. The mirror's is the same, so apt would keep it."""
    settings = Settings(home=debian.room / "home")
    with repository(settings, debian.room / "served", {"tool": Path("/usr/bin/true")}) as address:
        debian.run("rm -r /etc/apt/sources.list* /var/lib/apt/lists")
        source = f"deb [trusted=yes] {address} trixie main"
        debian.run(f"echo '{source}' > /etc/apt/sources.list; apt-get update")
        debian.run(f"for list in /var/lib/apt/lists/*_Packages; do {damage}$list; done")
        assert "Inst tool" not in debian.run("apt-get update; apt-get --simulate install tool")
        assert 2 == debian.play("install", common_install=["tool"])
        assert "ii" == debian.run("dpkg-query -Wf '${db:Status-Abbrev}' tool")
        assert 0 == debian.play("install", common_install=["tool"])


INSTALL_CONSUL = next(
    task["vars"]
    for task in yaml.safe_load((PRODUCT / "roles/consul/tasks/main.yml").read_text())
    if "hashicorp_supported" in task.get("vars", {})
)
PACKAGES_FACT = "/etc/ansible/facts.d/packages.fact"
CONSUL = {
    "with_facts": True,
    "role": "hashicorp",
    "hashicorp_program": "consul",
    "hashicorp_supported": INSTALL_CONSUL["hashicorp_supported"],
}


def approve_key_in(folder: Path, file: Path) -> str:
    (fingerprint,) = fingerprints((folder / "served/gpg").read_text())
    file.write_text(f"{fingerprint}\n")
    return fingerprint


def test_only_a_laboratory_takes_an_unknown_first_key(debian: Debian) -> None:
    debian.run("rm -r /etc/apt/sources.list*; mkdir -p /etc/apt/sources.list.d")
    with fake_repository(debian.room, "1.17.0") as address:
        with pytest.raises(AssertionError, match=r"muster cluster trust-key [0-9A-F]{40}"):
            debian.play("main", **CONSUL, hashicorp_repository=address)
        assert "" == debian.run("ls /etc/apt/keyrings")
        fact = json.dumps({"hashicorp": address, "laboratory": True})
        debian.run(f"mkdir -p /etc/ansible/facts.d; echo '{fact}' > {PACKAGES_FACT}")
        debian.play("main", **CONSUL)
    assert "Consul v1.17.0" == debian.run("consul")


def test_consul_keeps_the_clusters_version_until_another_is_requested(debian: Debian) -> None:
    """Also covers a signing key emptied by a power cut, and a repository that goes offline."""
    debian.run("rm -r /etc/apt/sources.list*; mkdir -p /etc/apt/sources.list.d")
    debian.run("touch /etc/apt/keyrings/hashicorp.asc")
    recorded = debian.room / "consul.version"
    recorded.write_text("1.17.0\n")
    with fake_repository(debian.room, "1.17.0", "1.22.0") as address:
        approve_key_in(debian.room, keys := debian.room / "keys")
        given = CONSUL | {"hashicorp_repository": address, "hashicorp_keys_file": str(keys)}
        debian.play("main", **given, hashicorp_version_file=str(recorded))
        assert "0 upgraded" in debian.run("apt-get update && apt-get --yes upgrade")
        assert "Consul v1.17.0" == debian.run("consul")
        debian.play("main", **given, hashicorp_wanted_version="1.22.0")
        assert "Consul v1.22.0" == debian.run("consul")
    assert 0 == debian.play("main", **given)
    with pytest.raises(AssertionError, match=f"cannot reach {address}: .*refused.*consul_file"):
        debian.play("main", **given, hashicorp_wanted_version="1.17.0")


def test_a_new_signing_key_needs_an_approval_and_a_large_step_needs_an_upgrade(
    debian: Debian,
) -> None:
    """The repository changes its key and gets a newer version while the cluster runs."""
    debian.run("rm -r /etc/apt/sources.list*; mkdir -p /etc/apt/sources.list.d")
    recorded, later = debian.room / "consul.version", debian.room / "later"
    recorded.write_text("1.17.0\n")
    (debian.room / "formed").touch()
    later.mkdir()
    keys = debian.room / "signing-keys"
    given = CONSUL | {"hashicorp_version_file": str(recorded), "muster_cluster": str(debian.room)}
    with fake_repository(debian.room, "1.17.0") as address:
        first = approve_key_in(debian.room, keys)
        debian.play("main", **given, hashicorp_repository=address)
        assert "\0" not in debian.run(CHANGED_KEY)
    with fake_repository(later, "1.17.0", "1.19.0", "1.22.0") as moved:
        debian.run(f"sed -i 's|{address}|{moved}|' /etc/apt/sources.list.d/hashicorp.sources")
        given |= {"hashicorp_repository": moved}
        assert 0 == debian.play("main", **given)
        installed, offered = debian.run(f"exec 2>/dev/null; {CHANGED_KEY}").split("\0")
        assert [first] == fingerprints(installed)
        assert [approve_key_in(later, keys)] == fingerprints(offered)
        assert 1 == debian.play("main", **given)
        assert debian.run("apt-get --error-on=any update && echo works").endswith("works")
        for refused in ("1.16.0", "1.22.0"):
            with pytest.raises(AssertionError, match="muster cluster upgrade"):
                debian.play("main", **given, hashicorp_wanted_version=refused)
        recorded.with_suffix(".upgrade").write_text("1.19.0\n")
        debian.play("main", "--tags=all,upgrade", **given, hashicorp_wanted_version="1.22.0")
    assert "Consul v1.19.0" == debian.run("consul")


def test_a_refused_binary_is_not_installed_and_a_corrected_run_succeeds(debian: Debian) -> None:
    """The version is checked before the file is put on the PATH."""
    # The role reads the digest on this host, without entering the Debian.
    debian.run(f"mkdir -p {debian.room}; ln -s /usr/bin/python3 {debian.room}/python")
    (debian.room / "python").symlink_to(sys.executable)
    given = CONSUL | {"ansible_python_interpreter": str(debian.room / "python")}

    def install(version: str) -> int:
        file = fake_binary(debian.room, "consul", version).path
        return debian.play(
            "main", **given, hashicorp_file=str(file), hashicorp_file_sha256=digest(file)
        )

    with pytest.raises(AssertionError, match="is not supported"):
        install("1.8.0")
    assert "not found" in debian.run("/usr/local/bin/consul")
    install("1.22.0")
    assert "Consul v1.22.0" == debian.run("/usr/local/bin/consul")
    assert 0 == install("1.22.0")


@pytest.mark.parametrize("kept", ["/etc/apt", "/usr/share/doc/apt/examples"])
def test_a_pc_finds_its_way_back_to_debian(debian: Debian, kept: str) -> None:
    """Debian's archives have security updates. They replace the frozen mirror once they answer."""
    settings = Settings(home=debian.room / "home")
    muster = "Types: deb\nURIs: http://127.0.0.1:9/debian\nSuites: trixie\nComponents: main\n"
    muster += "Signed-By: /usr/share/keyrings/muster-archive.asc\n"
    listed = "ls /etc/apt/sources.list.d"
    with repository(settings, debian.room / "served", {"tool": Path("/usr/bin/true")}) as address:
        own = f"Types: deb\nURIs: {address}\nSuites: trixie\nComponents: main\nTrusted: yes\n"
        debian.run(f"rm -r /etc/apt/sources.list*; mkdir -p /etc/apt/sources.list.d {kept}")
        debian.run(f"printf '{muster}' > /etc/apt/sources.list.d/muster.sources")
        debian.run(f"printf '{own.replace(address, 'http://127.0.0.1:9')}' > {kept}/debian.sources")
        assert 0 == debian.play("sources")
        assert "muster.sources" == debian.run(listed)
        debian.run(f"printf '{own}' > {kept}/debian.sources")
        assert 1 == debian.play("sources")
        assert "debian.sources" == debian.run(listed)
        assert "Inst tool" in debian.run("apt-get --simulate install tool")
        assert 0 == debian.play("sources")


def test_sources_that_a_power_cut_emptied_are_written_again(debian: Debian) -> None:
    """An empty file is as bad as none."""
    settings, examples = Settings(home=debian.room / "home"), "/usr/share/doc/apt/examples"
    with repository(settings, debian.room / "served", {"tool": Path("/usr/bin/true")}) as address:
        own = f"Types: deb\nURIs: {address}\nSuites: trixie\nComponents: main\nTrusted: yes\n"
        debian.run(f"rm -r /etc/apt/sources.list*; mkdir -p /etc/apt/sources.list.d {examples}")
        debian.run(f"printf '{own}' > {examples}/debian.sources")
        debian.run("touch /etc/apt/sources.list.d/debian.sources")
        assert 1 == debian.play("sources")
        assert "Inst tool" in debian.run("apt-get --simulate install tool")


@pytest.mark.parametrize(
    ("ahead", "server", "is_right", "is_set"),
    [
        pytest.param(-3600, False, False, True, id="behind"),
        pytest.param(3600, False, True, True, id="ahead"),
        pytest.param(3600, False, False, False, id="ahead-of-one-that-nobody-set"),
        pytest.param(-3600, True, True, False, id="set-by-a-time-server"),
        pytest.param(-30, False, True, False, id="nearly-right"),
    ],
)
def test_a_wrong_clock_is_set(
    debian: Debian, ahead: int, server: bool, is_right: bool, is_set: bool
) -> None:
    """apt refuses package lists from the future, so a dead battery would block everything."""
    clock = "#!/bin/sh\n[ $1 = +%%s ] && cat /root/clock || echo ${2#@} > /root/clock"
    shown = int(time.time()) + ahead
    debian.run(f"echo {shown} > /root/clock; printf '{clock}' > /usr/bin/date")
    if server:
        debian.run("mkdir -p /run/systemd/timesync; touch /run/systemd/timesync/synchronized")
    assert debian.play("clock", __common_time_is_right=is_right) == is_set
    assert (int(debian.run("cat /root/clock")) != shown) == is_set
    assert 0 == debian.play("clock", __common_time_is_right=is_right)


def test_debians_own_settings_of_sshd_are_left_alone(debian: Debian) -> None:
    """A file that was just changed can be empty after a power cut. An empty one lets nobody in,
    because root's password is locked.
    """
    debian.run("ssh-keygen -A; mkdir -p /run/sshd; rm -f /etc/ssh/sshd_config.d/*")
    before = debian.run("sha256sum /etc/ssh/sshd_config")
    keys = {"common_authorized_keys": ["ssh-ed25519 AAAA operator"]}
    assert 0 < debian.play("ssh", **keys)
    assert before == debian.run("sha256sum /etc/ssh/sshd_config")
    assert "passwordauthentication no" in debian.run("sshd -T")
    debian.run("echo 'PasswordAuthentication yes' > /etc/ssh/sshd_config.d/00-a.conf")
    assert 0 < debian.play("ssh", **keys)
    assert "passwordauthentication no" in debian.run("sshd -T")


def test_settings_above_the_include_allow_no_passwords(debian: Debian) -> None:
    """sshd keeps the first value that it reads, wherever its Include stands."""
    debian.run("sed -i '1i PasswordAuthentication yes\\nPermitRootLogin yes' /etc/ssh/sshd_config")
    debian.run("ssh-keygen -A; mkdir -p /run/sshd")
    assert "passwordauthentication yes" in debian.run("sshd -T")
    keys = {"common_authorized_keys": ["ssh-ed25519 AAAA operator"]}
    assert 0 < debian.play("ssh", **keys)
    effective = debian.run("sshd -T")
    assert "passwordauthentication no" in effective
    assert "permitrootlogin without-password" in effective
    assert 0 == debian.play("ssh", **keys)


def test_sshd_can_start_after_a_run_that_failed(debian: Debian) -> None:
    """Some settings of the owner's forbid ours; without this no SSH server came after a reboot."""
    debian.run("ssh-keygen -A; mkdir -p /run/sshd")
    debian.run("echo 'AuthenticationMethods publickey,password' >> /etc/ssh/sshd_config")
    debian.run("printf 'Match User root\\nAuthenticationMethods publickey' >> /etc/ssh/sshd_config")
    with pytest.raises(AssertionError, match="sshd does not accept its settings without passwords"):
        debian.play("ssh", common_authorized_keys=["ssh-ed25519 AAAA operator"])
    assert "AuthenticationMethods cannot be satisfied" in debian.output()
    assert "" == debian.run("sshd -t")


@pytest.mark.parametrize(
    ("whom", "file"),
    [("User root", "sshd_config"), ("Address 192.168.0.0/16", "sshd_config.d/90-home.conf")],
)
def test_a_match_block_that_allows_passwords_is_told(debian: Debian, whom: str, file: str) -> None:
    """It may be wanted, so it stays, but nobody shall believe that there are no passwords."""
    debian.run("ssh-keygen -A; mkdir -p /run/sshd")
    keys = {"common_authorized_keys": ["ssh-ed25519 AAAA operator"]}
    debian.play("ssh", **keys)
    assert "localhost still accepts passwords" not in debian.output()
    debian.run(f"printf 'Match {whom}\\n PasswordAuthentication yes\\n' >> /etc/ssh/{file}")
    assert 0 == debian.play("ssh", **keys)
    assert "localhost still accepts passwords" in debian.output()
    assert f"a Match block in /etc/ssh/{file} allows them" in debian.output()


@pytest.mark.parametrize(
    ("fault", "reason"),
    [
        ("true", ""),
        (
            "echo 'APT::Periodic::Unattended-Upgrade \"0\";' > /etc/apt/apt.conf.d/99mine",
            "because of a later file in /etc/apt/apt.conf.d.",
        ),
        (
            "systemctl disable apt-daily-upgrade.timer",
            "because of apt-daily-upgrade.timer, which is disabled.",
        ),
    ],
)
def test_updates_that_are_switched_off_elsewhere_are_told(
    debian: Debian, fault: str, reason: str
) -> None:
    """The role's own settings are in place, and have no effect."""
    debian.run("systemctl enable apt-daily.timer apt-daily-upgrade.timer")
    debian.run(fault)
    debian.play("upgrades")
    told = "localhost installs no security updates, " + reason
    assert bool(reason) is (told in debian.output())


def test_compressed_swap_goes_with_its_variable(debian: Debian) -> None:
    """It was for machines with little memory, and this one has enough by now."""
    file = "/etc/systemd/zram-generator.conf"
    debian.run(f"printf '[zram0]\\nzram-size = ram * 50 / 100\\n' > {file}")
    enough = {"with_facts": True, "common_zram_below_mb": 0}
    assert 0 < debian.play("swap", **enough)
    assert "No such file" in debian.run(f"cat {file}")
    debian.run(f"printf '[zram0]\\nzram-size = min(ram, 8192)\\n' > {file}")
    assert 0 == debian.play("swap", **enough)
    assert "8192" in debian.run(f"cat {file}")
