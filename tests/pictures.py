"""Makes docs/images/*.png from the page of this clone's running laboratory. It approves nothing.

Usage: .venv/bin/python -m tests.pictures [NAME...]

Without a name, it makes those that need docs/start/tutorial.md up to step 5. `dead-pc` needs step
6. Make `disk-approval` last: it leaves a sample PC in the registry, because the laboratory's own
PCs have nothing on their disks to show.

Three pictures need more than this laboratory, and are cut from the screenshots of
`MUSTER_TEST_SCREENSHOTS=var/shots ./muster test long --fresh --shard NAME`: `data-disk` from the
shard `kernel`, `update` from `update`, and `move` from `move`. Cut off the end of the move's plan,
which can name a path of your computer.
"""

import sys
from contextlib import closing
from io import BytesIO
from uuid import uuid4

from PIL import Image
from playwright.sync_api import Page, expect

from fleet.home.settings import load_settings
from fleet.machines.registry.database import open_registry
from fleet.machines.registry.machines import listing
from standalone.base.product import PRODUCT
from tests.support.browser import browser_page
from tests.support.mission_control import needs_you, press, row, sign_in, visit
from tests.support.sample_fleet import add_new_pc

DOCS = PRODUCT / "docs"
WIDTH = 1100
SAMPLE_PC = "pc-123456"


def save(page: Page, name: str, height: int, only: str = "") -> None:
    """Save the window, or one element of it, with a palette of 256 colours."""
    page.set_viewport_size({"width": WIDTH, "height": height})
    page.mouse.move(0, 0)
    expect(page.locator("main .loading")).to_have_count(0)
    shot = (page.locator(only) if only else page).screenshot(animations="disabled")
    image = Image.open(BytesIO(shot)).convert("RGB").quantize(method=Image.Quantize.MAXCOVERAGE)
    image.save(DOCS / "images" / f"{name}.png", optimize=True)


def say(page: Page, text: str) -> None:
    page.get_by_label("Message", exact=True).fill(text)
    page.keyboard.press("Enter")


def overview(page: Page) -> None:
    visit(page, f"overview?chat={uuid4().hex[:6]}")
    press(page, "Chat")
    say(page, "are all my computers on?")
    expect(page.get_by_label("Messages")).to_contain_text("Yes")
    say(page, "install tree on lab-1")
    expect(page.get_by_role("button", name="Approve", exact=True)).to_be_enabled()
    save(page, "overview", 800)
    save(page, "approval", 800, "[aria-label=Approvals]")
    press(page, "Deny")
    expect(page.get_by_label("Approvals")).to_have_count(0)
    press(page, "Chat")


def machines(page: Page) -> None:
    visit(page, "machines")
    row(page, "lab-1").get_by_role("checkbox").check()
    expect(page.get_by_role("button", name="Install package")).to_be_visible()
    save(page, "machines", 600)


def views(page: Page) -> None:
    for name, view, height in (
        ("applications", "applications", 600),
        ("cluster", "cluster", 760),
        ("health", "machines/lab-1", 760),
    ):
        visit(page, view)
        save(page, name, height)


def compose_form(page: Page) -> None:
    visit(page, "deploy?name=guestbook")
    editor = page.get_by_label("Text of the Compose file")
    editor.fill((DOCS / "examples/guestbook/compose.yaml").read_text("utf-8"))
    editor.evaluate("editor => { editor.blur(); editor.scrollTop = 0 }")
    expect(page.get_by_role("combobox", name="Machine")).to_contain_text("lab-1")
    save(page, "compose-form", 1000)


def files(page: Page) -> None:
    visit(page, "cluster/guestbook/files")
    press(page, "/data/")
    expect(row(page, "entries.txt")).to_be_visible()
    save(page, "files", 700)


def backups(page: Page) -> None:
    visit(page, "backups")
    expect(page.get_by_role("button", name="Restore", exact=True).first).to_be_visible()
    save(page, "backups", 760)


def restore(page: Page) -> None:
    visit(page, "backups")
    press(row(page, "guestbook"), "Restore")
    expect(page.get_by_role("dialog").locator("[name=machine] option")).to_have_count(2)
    save(page, "restore", 800, "dialog[open]")
    page.keyboard.press("Escape")


def models(page: Page) -> None:
    visit(page, "models")
    expect(page.get_by_role("link", name="Choose a model").first).to_be_visible()
    save(page, "models", 950)
    press(page, "Connect a server")
    save(page, "connect-server", 900, "dialog[open]")
    page.keyboard.press("Escape")
    visit(page, "connect-app")
    save(page, "connect-app", 700)


def dead_pc(page: Page) -> None:
    visit(page, "overview")
    expect(needs_you(page, "Replace dead machine").first).to_be_visible()
    save(page, "dead-pc", 600)


def disk_approval(page: Page) -> None:
    with (
        closing(open_registry(load_settings().registry_url)) as registry,
        registry.write() as session,
    ):
        if all(each.name != SAMPLE_PC for each in listing(session)):
            add_new_pc(session, SAMPLE_PC)
    visit(page, "new-pcs")
    page.get_by_role("radio").first.check()
    expect(page.get_by_text("Will be erased")).to_be_visible()
    save(page, "disk-approval", 700)


def main(names: list[str]) -> None:
    usual = (overview, machines, views, compose_form, files, backups, restore, models)
    scenes = {each.__name__.replace("_", "-"): each for each in (*usual, dead_pc, disk_approval)}
    if not scenes.keys() >= {*names}:
        sys.exit(f"{__doc__}\nNames: {', '.join(scenes)}")
    with browser_page(WIDTH) as page:
        page.set_default_timeout(90_000)
        sign_in(page, load_settings())
        if page.get_by_label("Messages").is_visible():
            press(page, "Chat")
        press(page.locator("main section", has_text="First steps"), "Hide")
        for scene in [scenes[name] for name in names] or usual:
            scene(page)


if __name__ == "__main__":
    main(sys.argv[1:])
