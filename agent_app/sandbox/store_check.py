"""How well an application of a store fits Muster, by what `job validate` says about it."""

from agent_app.sandbox.store_file import read_store
from fleet.applications.compose.backup_choices import expected
from fleet.applications.compose.portable import ComposeChoices
from fleet.applications.compose.privileges import machine_bound
from fleet.applications.compose.release import web_port
from fleet.applications.store.entries import Entry
from fleet.base.frozen import Frozen
from fleet.base.messages import Text
from fleet.base.plain_text import one_line
from fleet.home.settings import Settings
from standalone.base.errors import InvalidRequest


class Checked(Frozen):
    """`reasons` has one sentence for each of the first three that is false.

    `is_backed_up` is about its mounts. Only a running container shows what it writes elsewhere.
    """

    name: str
    is_valid: bool = False
    has_address: bool = False
    is_backed_up: bool = False
    is_root: bool = False
    reasons: tuple[str, ...] = ()


def check(settings: Settings, entry: Entry) -> Checked:
    """Blocks. Raises SetupFailed without a sandbox."""
    try:
        app = read_store(settings, entry, {}, ComposeChoices(name=entry.name)).application
    except InvalidRequest as error:
        return Checked(name=entry.name, reasons=(one_line(error.detail, 600),))
    assert app  # noqa: S101 - for the type checker
    outside, has_address = machine_bound(expected(app).config), bool(web_port(app))
    reasons = [] if has_address else [Text("store-no-address", port=entry.port or "none")]
    if outside:
        reasons.append(Text("store-outside", paths=one_line(", ".join(outside))))
    return Checked(
        name=entry.name,
        is_valid=True,
        has_address=has_address,
        is_backed_up=not outside,
        is_root=app.is_root,
        reasons=tuple(each.to("en") for each in reasons),
    )
