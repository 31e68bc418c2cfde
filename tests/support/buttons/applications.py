"""How the cases open an application on the page, and look at it on its machine."""

from playwright.sync_api import expect

from tests.support.buttons.owner import Owner
from tests.support.mission_control import press
from tests.support.waiting import wait_for

ENTRY = "Anna was here"


def open_application(owner: Owner, name: str, tab: str = "") -> None:
    owner.visit(f"applications/{name}")
    if tab:
        press(owner.page.locator("main"), tab)


def await_state(owner: Owner, state: str) -> None:
    """Wait until the open application's badge says this."""
    expect(owner.page.get_by_role("heading", level=1)).to_contain_text(state)


def machine_of(owner: Owner, name: str) -> str:
    return owner.get(f"cluster/job?name={name}")["state"]["application"]["machine"]


def served(owner: Owner, machine: str, name: str, path: str = "") -> str:
    """What the machine answers for https://NAME.local."""
    url = f"--resolve {name}.local:443:$(hostname -I | cut -d' ' -f1) https://{name}.local/{path}"
    return owner.sh(machine, f"curl -sk -m 10 --noproxy '*' {url}")


def entries(owner: Owner, machine: str) -> str:
    return served(owner, machine, "guestbook")


def container(owner: Owner, machine: str, name: str) -> str:
    """When the application's container on this machine has started; empty if none runs."""
    running = f"docker ps --quiet --filter name=muster-{name}-web"
    return owner.sh(machine, f"{running} | xargs -r docker inspect -f '{{{{.State.StartedAt}}}}'")


def newest_backup(owner: Owner, volume: str) -> str:
    def listed() -> list[str]:
        backups = owner.get("backups")["listing"]["backups"]
        return [each["id"] for each in backups if f"{each['volume']}".endswith(f"/{volume}")]

    return wait_for(f"a backup of {volume}", listed)[0]


def saved_file(owner: Owner, volume: str, name: str) -> bool:
    """Whether restic finds the file in the volume's newest backup."""
    backup = newest_backup(owner, volume)
    found = owner.get(f"backups/{backup}/files?search={name}&older=true")["entries"]
    return any(each["backup"] == backup for each in found)


def is_member(owner: Owner, machine: str) -> bool:
    """Whether the machine can take jobs."""
    members = owner.get("cluster")["members"]
    return any(x["name"] == machine and x["runs_jobs"] and not x["is_drained"] for x in members)
