"""Settings, alerts, keys and snapshots, which are Muster's own."""

import shlex

from playwright.sync_api import expect

from tests.support.buttons.cases import case
from tests.support.buttons.owner import Owner
from tests.support.health import URL_SECRET
from tests.support.mission_control import press, row
from tests.support.waiting import wait_for

_PORT, _RECEIVED = 38416, "/tmp/notifications"
_RECEIVER = f"""import http.server
class Handler(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        with open("{_RECEIVED}", "ab") as file:
            file.write(self.rfile.read(int(self.headers["Content-Length"])) + b"\\n")
        self.send_response(200)
        self.end_headers()
http.server.HTTPServer(("127.0.0.1", {_PORT}), Handler).serve_forever()"""
_STATUS = """async ([path, key]) =>
    (await fetch(path, { credentials: "omit", headers: { Authorization: `Bearer ${key}` } }))"""


def save(owner: Owner, tab: str, label: str, value: str) -> None:
    owner.visit(f"settings/{tab}")
    owner.page.get_by_label(label, exact=True).fill(value)
    with owner.pressing("change_settings"):
        press(owner.page, "Save")


@case("change_settings", "set_limit", "remove_limit", "mute", "unmute", uses=["settings"])
def an_alert_reaches_a_new_target(owner: Owner) -> None:
    name, page = owner.laptop.server, owner.page

    def received(*words: str) -> list[str]:
        lines = owner.host(f"cat {_RECEIVED}").splitlines()
        return [line for line in lines if all(each in line for each in words)]

    def conditions(kind: str) -> list[object]:
        return [x for x in owner.get("conditions")[kind] if x["kind"] == "disk_full"]

    start = f"timeout 3600 python3 -c {shlex.quote(_RECEIVER)} >/dev/null 2>&1 </dev/null & echo $!"
    receiver = owner.laptop.shell(f"rm -f {_RECEIVED}; {start}")
    try:
        owner.visit("settings/notifications")
        with owner.pressing("change_settings"):
            press(page, "Add a target")
            owner.fill(value=f"json://127.0.0.1:{_PORT}/{URL_SECRET}")
        press(page, "Send a test")
        expect(page.locator("main .badge")).to_have_text("Delivered")
        owner.verify("change_settings", received)

        save(owner, "notifications", "Delay", "1")
        save(owner, "limits", "Grace period", "0")
        with owner.pressing("set_limit"):
            press(page, "Add a limit")
            owner.fill(reading="disk_used", machine=name, value=1)
        owner.verify("set_limit", lambda: received(name, "full"), 400)

        owner.visit(f"machines/{name}")
        full = page.locator("main li").filter(has_text="full").first
        with owner.pressing("mute"):
            press(full, "Mute")
            owner.fill(scope="condition", until="1h")
        owner.verify("mute", lambda: conditions("muted"))
        with owner.pressing("unmute"):
            press(page.locator("main"), "Unmute")
        owner.verify("unmute", lambda: conditions("attention") and not conditions("muted"))

        owner.visit("settings/limits")
        with owner.pressing("remove_limit"):
            press(row(page, name), "Remove")
        owner.verify("remove_limit", lambda: not conditions("attention"), 400)
        save(owner, "limits", "Grace period", "")
        owner.visit("settings/notifications")
        with owner.pressing("change_settings"):
            press(page.locator("main li"), "Remove")
        expect(page.locator("main")).to_contain_text("Nobody is notified")
    finally:
        owner.host(f"kill {receiver}")
    logs = b"".join(each.read_bytes() for each in (owner.laptop.home / "logs").glob("*.log"))
    assert URL_SECRET.encode() not in logs


@case("create_key", "allow_outside", "deny_outside", "revoke_key")
def a_key(owner: Owner) -> None:
    page, name = owner.page, "anna's tablet"
    owner.visit("settings/keys")
    with owner.pressing("create_key", path="api/keys"):
        press(page, "New key")
        owner.fill(name=name, role="viewer")
    key = page.get_by_role("dialog").locator(".copyable code").last.inner_text()
    press(page.get_by_role("dialog"), "Close")

    def status() -> int:
        return page.evaluate(f"{_STATUS}.status", ["api/machines/" + owner.laptop.server, key])

    def may_leave() -> bool:
        return next(each["outside"] for each in owner.get("keys") if each["name"] == name)

    owner.verify("create_key", lambda: status() == 200)
    with owner.pressing("allow_outside", path="api/keys/"):
        press(row(page, name), "Allow")
        press(row(page, name), "Let its requests leave the house?")
    owner.verify("allow_outside", may_leave)
    with owner.pressing("deny_outside", path="api/keys/"):
        press(row(page, name), "Deny")
    owner.verify("deny_outside", lambda: not may_leave())
    with owner.pressing("revoke_key"):
        press(row(page, name), "Revoke")
    owner.verify("revoke_key", lambda: status() == 401)


# Loading a snapshot replaces the conversations, in which the other cases' outcomes appear.
@case("save_snapshot", "load_snapshot", "delete_snapshot", stage=5)
def a_snapshot(owner: Owner) -> None:
    page, name = owner.page, "Größer, besser!"

    def remembers() -> bool:
        return any("blue box" in each["text"] for each in owner.get("memory"))

    def is_listed() -> bool:
        return name in [each["name"] for each in owner.get("state")]

    owner.visit("settings/snapshots")
    with owner.pressing("save_snapshot"):
        press(page, "New snapshot")
        owner.fill(name=name)
    owner.verify("save_snapshot", is_listed)
    page.locator("#text").fill("remember that the spare keys are in the blue box")
    page.locator("#text").press("Enter")
    wait_for("the memory", remembers)
    with owner.pressing("load_snapshot"):
        press(row(page, name).first, "Load")
    owner.verify("load_snapshot", lambda: not remembers())
    with owner.pressing("delete_snapshot"):
        press(row(page, name).first, "Delete")
    owner.verify("delete_snapshot", lambda: not is_listed())
