"""muster-dns beside a DHCP client that writes the same file."""

import runpy
import subprocess
from functools import partial
from pathlib import Path

import pytest

from standalone.base.product import PRODUCT
from tests.support.waiting import wait_for

SCRIPT = runpy.run_path(str(PRODUCT / "roles/consul/files/muster-dns"))
OWN, ROUTER = b"nameserver 169.254.0.53\n", b"nameserver 192.0.2.1\n"
first = partial(SCRIPT["with_first"], OWN.strip())


@pytest.mark.parametrize("write", ['>"$0"', '>"$0.new"; mv "$0.new" "$0"'])
def test_what_is_written_during_an_edit_survives(tmp_path: Path, write: str) -> None:
    file, clients = tmp_path / "resolv.conf", list["subprocess.Popen[bytes]"]()
    file.write_text("# no lease yet\n")
    reads = list[bytes]()

    def has_written_or_waits() -> bool:
        waiting = [x for x in Path("/proc/locks").read_text().splitlines() if "BREAKER" in x]
        return clients[0].poll() is not None or any(f" {clients[0].pid} " in x for x in waiting)

    def interrupted(text: bytes) -> bytes:
        reads.append(text)
        if reads[1:]:  # the first read only decides whether to edit
            clients.append(subprocess.Popen(["sh", "-c", f'printf "$1" {write}', file, ROUTER]))
            wait_for("the DHCP client", has_written_or_waits)
        return first(text)

    SCRIPT["edit"](file, interrupted)
    assert 0 == clients[0].wait()
    SCRIPT["edit"](file, first)
    assert OWN + ROUTER == file.read_bytes()


def test_other_lines_and_the_tasks_hard_links_are_kept(tmp_path: Path) -> None:
    file, link, text = tmp_path / "resolv.conf", tmp_path / "link", b"# B\xfcro\r\n" + ROUTER
    file.write_bytes(text + OWN)
    link.hardlink_to(file)
    SCRIPT["edit"](file, first)
    assert OWN + text == link.read_bytes()
    SCRIPT["edit"](file, partial(SCRIPT["without"], OWN.strip()))
    assert text == link.read_bytes()
