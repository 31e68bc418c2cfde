"""Packages, services, users and runs, on the cluster's server."""

import uuid

from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from playwright.sync_api import expect

from tests.support.buttons.cases import case
from tests.support.buttons.own_packages import offer_package
from tests.support.buttons.owner import TRAY, Owner
from tests.support.mission_control import needs_you, press, row
from tests.support.waiting import wait_for

SERVER = ("server",)
_UNIT = """cat >/etc/systemd/system/{name}.service <<'END'
[Service]
ExecStart=sh -c '{script}'
[Install]
WantedBy=multi-user.target
END
systemctl daemon-reload"""


def new_key(comment: str) -> str:
    forms = serialization.Encoding.OpenSSH, serialization.PublicFormat.OpenSSH
    return f"{Ed25519PrivateKey.generate().public_key().public_bytes(*forms).decode()} {comment}"


@case("install_package", "remove_package", "free_disk_space", uses=SERVER)
def packages(owner: Owner) -> None:
    name = owner.laptop.server
    view = f"machines/{name}"
    assert "hello" in owner.operate("install_package", view, package="hello").preview
    owner.verify("install_package", lambda: owner.sh(name, "hello") == "Hello, world!")
    owner.operate("remove_package", view, package="hello")
    owner.verify("remove_package", lambda: not owner.sh(name, "command -v hello"))

    cached = "/var/cache/apt/archives/old_1_all.deb"
    owner.laptop.shell(f"head -c 3000000 /dev/zero >{cached}", name)
    owner.operate("free_disk_space", view)
    owner.verify("free_disk_space", lambda: not owner.sh(name, f"ls {cached}"))


@case("cancel_run", uses=SERVER)
def a_cancelled_installation_ends_with_what_happened(owner: Owner) -> None:
    name, page = owner.laptop.server, owner.page
    wait = "touch /run/slow-begun; until [ -e /run/slow-go ]; do sleep 0.5; done"
    owner.sh(name, "dpkg --purge slow; rm -r /run/slow-* /srv/own")  # left by an earlier run
    offer_package(owner.laptop, name, "slow", postinst=wait)
    run = owner.operate("install_package", f"machines/{name}", ends=None, package="slow").run
    try:
        wait_for("dpkg", lambda: owner.sh(name, "ls /run/slow-begun"), 300)
        owner.visit(f"runs/{run}")
        with owner.pressing("cancel_run", ends=None) as done:
            press(page.locator("main"), "Cancel run")
        assert "cannot be stopped" in done.preview
    finally:
        owner.sh(name, "touch /run/slow-go")
    owner.wait_for_run(run)
    expect(row(page, name)).to_contain_text("had begun before the cancellation")
    state = "dpkg-query --show --showformat '${Status}' slow"
    owner.verify("cancel_run", lambda: owner.sh(name, state) == "install ok installed")


@case(
    *(f"{verb}_service" for verb in ("start", "restart", "stop", "enable", "disable")), uses=SERVER
)
def services(owner: Owner) -> None:
    name = owner.laptop.server
    owner.laptop.shell(_UNIT.format(name="shop", script="exec sleep infinity"), name)

    def show(what: str) -> str:
        return owner.sh(name, f"systemctl show --value --property {what} shop")

    def use(tool: str) -> None:
        owner.operate(tool, f"machines/{name}", service="shop")

    use("start_service")
    owner.verify("start_service", lambda: show("ActiveState") == "active")
    before = show("MainPID")
    owner.visit(f"machines/{name}/services")
    with owner.pressing("restart_service"):
        press(row(owner.page, "shop"), "Restart")
    owner.verify("restart_service", lambda: show("MainPID") not in {before, "0"})
    use("enable_service")
    owner.verify("enable_service", lambda: show("UnitFileState") == "enabled")
    use("disable_service")
    owner.verify("disable_service", lambda: show("UnitFileState") == "disabled")
    use("stop_service")
    owner.verify("stop_service", lambda: show("ActiveState") == "inactive")


@case("restart_service", "retry_run", "dismiss", uses=SERVER)
def a_service_that_does_not_stay_up(owner: Owner) -> None:
    name, page = owner.laptop.server, owner.page
    script = "test -e /run/till-repaired && exec sleep infinity; sleep 3; exit 1"
    owner.laptop.shell(_UNIT.format(name="till", script=script), name)

    def restart() -> tuple[str, str]:
        done = owner.operate("restart_service", f"machines/{name}", ends="FAILED", service="till")
        return done.run, done.ended["cause"]

    def is_open(run: str) -> bool:
        return any(each["run"] == run and each["open"] for each in owner.get("todo"))

    run, cause = restart()
    assert "did not help" not in cause
    wait_for("the failure's entry", lambda: is_open(run))
    failure = owner.needs_you(needs_you(page, "").filter(has=page.locator(f'a[href*="{run}"]')))
    with owner.pressing("dismiss"):
        press(failure, "Dismiss")
    expect(failure).to_have_count(0)
    owner.verify("dismiss", lambda: not is_open(run))

    run, cause = restart()
    assert "did not help" in cause
    owner.verify("restart_service", lambda: owner.sh(name, "systemctl is-active till") == "failed")

    owner.laptop.shell("touch /run/till-repaired", name)
    owner.visit(f"runs/{run}")
    with owner.pressing("retry_run"):
        press(page.locator("main"), "Retry")
    owner.wait_for_run(run)
    owner.verify("retry_run", lambda: owner.sh(name, "systemctl is-active till") == "active")
    wait_for("the entry's tick", lambda: not is_open(run))


@case("add_ssh_key", "remove_ssh_key", "add_user", "remove_user_key", "remove_user", uses=SERVER)
def users_and_keys(owner: Owner) -> None:
    name = owner.laptop.server
    laptop = f"Anna's laptop {uuid.uuid4().hex[:4]}"
    view, mine, hers = f"machines/{name}", new_key("me@desk"), new_key(laptop)

    def keys(home: str) -> str:
        return owner.sh(name, f"cat {home}/.ssh/authorized_keys")

    owner.operate("add_ssh_key", view, key=mine)
    owner.verify("add_ssh_key", lambda: mine in keys("/root"))
    owner.operate("add_user", view, user="anna", keys=hers, sudo=True)
    owner.verify("add_user", lambda: hers in keys("/home/anna"))
    assert "root" == owner.sh(name, "runuser -u anna -- sudo -n whoami")

    owner.visit(f"{view}/users")
    with owner.pressing("remove_user_key"):
        press(row(owner.page, laptop), "Remove")
    owner.verify("remove_user_key", lambda: hers not in keys("/home/anna"))
    owner.operate("remove_ssh_key", view, key=mine)
    owner.verify("remove_ssh_key", lambda: mine not in keys("/root"))
    owner.operate("remove_user", view, user="anna", delete_home=True)
    owner.verify("remove_user", lambda: not owner.sh(name, "getent passwd anna; ls -d /home/anna"))


@case("ssh", "cancel_schedule", uses=["schedules"])
def commands_and_schedules(owner: Owner) -> None:
    name, page = owner.laptop.server, owner.page
    view = f"machines/{name}"
    owner.operate("ssh", view, command='touch "/srv/from the page"')
    owner.verify("ssh", lambda: owner.sh(name, "ls '/srv/from the page'"))

    with TRAY:  # no other case's approval may delay the cancellation
        owner.operate("ssh", view, ends=None, command="touch /srv/cancelled", when="in 90 seconds")
        owner.visit("activity/schedules")
        with owner.pressing("cancel_schedule", ends=None):
            press(row(page, "/srv/cancelled"), "Cancel")
    owner.operate("ssh", view, ends=None, command="touch /srv/due", when="in 91 seconds")
    wait_for("the later schedule", lambda: owner.sh(name, "ls /srv/due"), 400)
    owner.verify("cancel_schedule", lambda: not owner.sh(name, "ls /srv/cancelled"))


@case("add_to_group", "remove_from_group")
def groups(owner: Owner) -> None:
    name = owner.laptop.server

    def inventory() -> str:

        return owner.laptop.muster("ansible", "inventory", "--graph")

    owner.operate("add_to_group", f"machines/{name}", group="attic")
    owner.verify("add_to_group", lambda: "@attic" in inventory())
    with owner.pressing("remove_from_group"):
        press(owner.page, "Remove from the group attic")
    owner.verify("remove_from_group", lambda: "@attic" not in inventory())
