"""The people of the household."""

import shlex

from playwright.sync_api import expect

from tests.support.buttons.cases import case
from tests.support.buttons.owner import Owner
from tests.support.mission_control import press, row
from tests.support.waiting import wait_for

_PORT, _RECEIVED = 38417, "/tmp/phone"
# It ends after one message.
_RECEIVER = f"""import http.server
class Handler(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        print(self.rfile.read(int(self.headers["Content-Length"])).decode(), flush=True)
        self.send_response(200)
        self.end_headers()
server = http.server.HTTPServer(("127.0.0.1", {_PORT}), Handler)
print("listening", flush=True)
server.handle_request()"""


@case("change_phone")
def a_persons_phone(owner: Owner) -> None:
    page, name = owner.page, "mira"

    def printed(text: str) -> bool:
        return text in owner.laptop.shell(f"cat {_RECEIVED}")

    start = f"timeout 600 python3 -c {shlex.quote(_RECEIVER)} >{_RECEIVED} 2>&1 </dev/null &"
    owner.laptop.shell(f": >{_RECEIVED}; {start}")
    wait_for("the receiver", lambda: printed("listening"))
    owner.visit("settings/keys")
    press(page, "New key")
    owner.fill(name=name, role="household")
    expect(page.get_by_role("dialog")).to_contain_text("Copy link")
    press(page.get_by_role("dialog"), "Close")
    with owner.pressing("change_phone", path="api/keys/"):
        press(row(page, name), "Connect phone")
        owner.fill(address=f"json://127.0.0.1:{_PORT}/mira")
    owner.verify("change_phone", lambda: printed("messages for you"))
