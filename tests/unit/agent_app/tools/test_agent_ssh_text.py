"""What commands print, as a sentence in English and in German."""

import pytest

from agent_app.tools.machines.ssh_text import sentence

LOG = """\
-- Boot 0123 --
Dec 19 22:01:02 lab-1 sshd[12]: Accepted publickey for root
Dec 19 22:03:04 lab-1 nginx[40]: bind() failed: address in use
"""
FAILED = """\
  UNIT          LOAD   ACTIVE SUB    DESCRIPTION
● nginx.service loaded failed failed A high performance web server
● data.mount    loaded failed failed /data

2 loaded units listed.
"""
UPDATES = """\
Listing...
bash/stable 5.2.37-3 amd64 [upgradable from: 5.2.37-2]
vim-tiny/stable 2:9.1.1230-2 amd64 [upgradable from: 2:9.1.1230-1]
"""
TOP = """\
    PID USER     %CPU %MEM COMMAND
    812 root     45.0  3.1 apt-get
    990 root      2.0  0.1 ps
      1 root      0.1  0.3 systemd
"""


@pytest.mark.parametrize(
    ("command", "output", "english", "german"),
    [
        (
            "journalctl -n 50 --no-pager",
            LOG,
            "Of the last 2 lines in the log of lab-1, one reports an error. The newest:\n"
            "- 22:01 sshd[12]: Accepted publickey for root\n"
            "- 22:03 nginx[40]: bind() failed: address in use",
            "Von den letzten 2 Zeilen im Protokoll von lab-1 meldet eine einen Fehler. "
            "Die neuesten:\n"
            "- 22:01 sshd[12]: Accepted publickey for root\n"
            "- 22:03 nginx[40]: bind() failed: address in use",
        ),
        (
            "systemctl --failed --no-pager",
            FAILED,
            "2 services of lab-1 failed: nginx, data.",
            "2 Dienste von lab-1 sind gescheitert: nginx, data.",
        ),
        (
            "systemctl --failed --no-pager",
            "0 loaded units listed.\n",
            "All services of lab-1 are fine.",
            "Alle Dienste von lab-1 sind in Ordnung.",
        ),
        (
            "apt list --upgradable",
            UPDATES,
            "2 packages of lab-1 can be updated: bash, vim-tiny.",
            "2 Pakete von lab-1 können aktualisiert werden: bash, vim-tiny.",
        ),
        (
            "apt list --upgradable",
            "Listing...\n",
            "lab-1 is up to date.",
            "lab-1 ist auf dem neuesten Stand.",
        ),
        (
            "ps -eo pid,user,pcpu,pmem,comm --sort=-pcpu",
            TOP,
            "Top processes on lab-1: apt-get (45.0 % CPU, 3.1 % RAM), "
            "systemd (0.1 % CPU, 0.3 % RAM).",
            "lab-1 arbeitet vor allem an: apt-get (45.0 % CPU, 3.1 % RAM), "
            "systemd (0.1 % CPU, 0.3 % RAM).",
        ),
        (
            "systemctl is-active ssh",
            "active\n",
            "That service runs on lab-1.",
            "Dieser Dienst läuft auf lab-1.",
        ),
        ("uname -r", "6.12.48\n", "lab-1 answers: 6.12.48", "lab-1 antwortet: 6.12.48"),
        (
            "lsblk",
            "a\nb\nc\n",
            "“lsblk” printed 3 lines on lab-1.",
            "„lsblk“ hat auf lab-1 3 Zeilen ausgegeben.",
        ),
        (
            "ps -eo pid,user,pcpu,pmem,comm",
            "no table\n",
            "lab-1 answers: no table",
            "lab-1 antwortet: no table",
        ),
        ("sync", "", "“sync” is done on lab-1.", "„sync“ ist auf lab-1 erledigt."),
    ],
)
def test_output_becomes_a_sentence(command: str, output: str, english: str, german: str) -> None:
    """What is known is read; of the rest its only line, or how many there are."""
    argv = command.split()

    assert english == sentence("lab-1", argv, output, "", 0, "en")
    assert german == sentence("lab-1", argv, output, "", 0, "de")


def test_a_failure_is_told_in_the_commands_last_words() -> None:
    """Whoever reads why it failed needs neither exit codes nor streams."""
    told = sentence("lab-1", ["ls", "/x"], "", "ls: cannot access '/x': No such file\n", 2, "en")

    assert "“ls /x” failed on lab-1: ls: cannot access '/x': No such file" == told
