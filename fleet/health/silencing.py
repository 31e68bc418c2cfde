"""Mute conditions, and dismiss failed requests."""

from collections.abc import Collection

from sqlalchemy.orm import Session

from fleet.base.messages import has_message, localized
from fleet.health.alerts import key_of
from fleet.health.conditions import Mute
from fleet.health.current import Snapshot
from fleet.health.rules.requests import failed_requests
from fleet.health.stored import alerts, mutes
from fleet.home import todo
from fleet.home.settings import Settings
from standalone.base.errors import InvalidRequest


def mute(session: Session, found: Snapshot, wanted: Mute) -> None:
    """Store a mute. Raises InvalidRequest unless it names a machine, a kind or a condition."""
    kind, _, rest = wanted.target.partition(":")
    names = {each.name for each in found.fleet}
    is_kind = has_message(f"condition-{kind.replace('_', '-')}-remedy") and "-" not in kind
    is_present = any(map(wanted.covers, found.findings))
    if not (wanted.target in names or is_present or (is_kind and rest in {"", *names})):
        raise localized(InvalidRequest, "mute-unknown", target=repr(wanted.target[:80]))
    mutes.put(session, wanted, found.at)


def named_requests(
    settings: Settings, found: Snapshot, wanted: Collection[str] | None
) -> list[todo.Listed]:
    """The open entries of these failed requests. None means all.

    Each is named by its condition's id, or by the start of its run's id. Raises InvalidRequest.
    """
    entries = [e for e in todo.read(settings.todo_file) if e.open and not e.is_finding]
    findings = {entry: failed_requests([entry])[0] for entry in entries}
    groups = {each.id: {each.id, *each.consequences} for each in found.conditions()}
    chosen = set(entries) if wanted is None else set[todo.Listed]()
    for name in wanted or ():
        ids = groups.get(name, {name})
        named = {e for e in entries if findings[e].id in ids or todo.is_run(name, e)}
        if not named:
            key = "dismiss-condition" if name in groups else "dismiss-unknown"
            raise localized(InvalidRequest, key, name=name[:200])
        chosen |= named
    return [each for each in entries if each in chosen]


def dismiss(
    session: Session, settings: Settings, found: Snapshot, wanted: Collection[str] | None, by: str
) -> list[todo.Listed]:
    """Tick the entries that `named_requests` finds, and return them."""
    chosen = named_requests(settings, found, wanted)
    note = f"dismissed {found.at:%F %T}Z by {by}"
    # An entry from a clock that ran ahead can be dismissed too.
    at = max([found.at, *(each.at for each in chosen if each.at)])
    todo.update(settings.todo_file, resolves=todo.Resolution(chosen.__contains__, at, note))
    keys = {key_of(failed_requests([each])[0]) for each in chosen}
    alerts.forget(session, keys)  # nothing was resolved
    return chosen
