"""Validate, preview and store changes of settings. The API and the command line both use this."""

import re
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import Any

from pydantic import SecretStr, ValidationError

from catalogue.home.editable import addresses
from catalogue.home.editable.listing import in_words, label, lines, override, present, words
from fleet.backups.repository import is_configured
from fleet.base import values
from fleet.base.messages import Text, has_message, localized, translations
from fleet.base.names import did_you_mean
from fleet.home import control_node
from fleet.home.configuration import choices, editable_store
from fleet.home.editable import drafts
from fleet.home.editable.views import Change, Difference, Edit, Proposal
from fleet.home.settings import EDITABLE, Settings, validated
from standalone.base import locks
from standalone.base.errors import InvalidRequest, MusterError, StorageFailed

TOOL, REPOSITORY_TOOL = "change_settings", "flow_setup_backup"
REPOSITORY = "backup_repository"
_LOCK_SECONDS = 10.0
_MAX_TARGETS = 20
# Three digits after a comma may be thousands.
_DECIMAL_COMMA = re.compile(r"\d+,\d\d?")


def propose(settings: Settings, edits: Sequence[Edit]) -> Proposal:
    """Check a form's edits, and put those of secrets into a draft. Changes no setting."""
    problems, checked = {}, list[Edit]()
    for edit in edits:
        try:
            checked.append(_pinned(settings, edit))
            _new_values(settings, checked[-1:])
        except InvalidRequest as error:
            problems[edit.name] = translations("setting-plain", value=error)
    if problems:
        return Proposal(problems=problems)
    secret = [each for each in checked if EDITABLE[each.name].is_secret]
    if not (secret or _differences(settings, _new_values(settings, checked))):
        return Proposal()
    plain = {each.name: each.value for each in checked if each not in secret}
    with _writing(settings):
        change = Change(changes=plain, draft=drafts.hold(settings, secret) if secret else None)
    tool = REPOSITORY_TOOL if any(each.name == REPOSITORY for each in edits) else TOOL
    return Proposal(tool=tool, arguments=change.model_dump(exclude_defaults=True))


def preview(settings: Settings, change: Change) -> list[Difference]:
    """What the change would do. Raises InvalidRequest."""
    return _differences(settings, _new_values(settings, _edits_of(settings, change)))


def preview_of_storing(settings: Settings, wanted: Change | Edit) -> list[Difference]:
    """What `apply` or `edit_now` would do. Raises InvalidRequest as they would."""
    edits = [_pinned(settings, wanted)] if isinstance(wanted, Edit) else _edits_of(settings, wanted)
    _refuse_repository(edits)
    return _differences(settings, _new_values(settings, edits))


def apply(settings: Settings, change: Change) -> list[Difference]:
    """Store all of the change or none, and use up its draft. Raises MusterError."""
    made = _store(settings, _edits_of(settings, change))
    if change.draft:
        drafts.discard(settings, change.draft)
    return made


def edit_now(settings: Settings, edit: Edit) -> list[Difference]:
    """Store one edit without a draft. Raises MusterError."""
    return _store(settings, [_pinned(settings, edit)])


def repository_in(settings: Settings, draft: str) -> str:
    """The backup repository's address that a draft holds. Raises InvalidRequest."""
    found = _new_values(settings, drafts.read(settings, draft))
    if REPOSITORY not in found:
        raise localized(InvalidRequest, "setting-draft-gone")
    return found[REPOSITORY].get_secret_value()


def refuse_overridden(settings: Settings, name: str) -> None:
    """Raise InvalidRequest if a stored value would have no effect."""
    if reason := override(settings, name):
        raise localized(InvalidRequest, "setting-overridden", label=label(name), reason=reason)


def _refuse_repository(edits: Sequence[Edit]) -> None:
    if any(each.name == REPOSITORY for each in edits):
        raise localized(InvalidRequest, "setting-repository-needs-setup")


def _store(settings: Settings, edits: Sequence[Edit]) -> list[Difference]:
    _refuse_repository(edits)
    with _writing(settings):
        new, stored = _new_values(settings, edits), editable_store.read(settings.home)
        made = _differences(settings, new)
        for name, value in new.items():
            stored[name] = value.get_secret_value() if isinstance(value, SecretStr) else value
            if value == Settings.model_fields[name].default:
                del stored[name]
        editable_store.write(settings.home, stored)
    return made


@contextmanager
def _writing(settings: Settings) -> Iterator[None]:
    lock = settings.home / "settings.lock"
    try:
        settings.home.mkdir(mode=0o700, parents=True, exist_ok=True)
        with locks.exclusively(lock, what="the settings", timeout=_LOCK_SECONDS):
            yield
    except OSError as error:
        reason = error.strerror
        raise localized(StorageFailed, "setting-unsaved", home=settings.home, why=reason) from None


def _edits_of(settings: Settings, change: Change) -> list[Edit]:
    for name in change.changes:
        if _mark(name).is_secret:
            raise localized(InvalidRequest, "setting-is-secret", label=label(name))
    plain = [Edit.model_construct(name=k, value=v) for k, v in change.changes.items()]
    return [*plain, *(drafts.read(settings, change.draft) if change.draft else ())]


def _mark(name: str) -> editable_store.Editable:
    if name not in EDITABLE:
        key = "setting-not-editable" if name in Settings.model_fields else "setting-unknown"
        if name in Settings.model_fields and control_node.addresses():
            key = "setting-of-installer" if control_node.has_installer() else "setting-of-playbook"
        raise localized(InvalidRequest, key, name=name[:63], hint=did_you_mean(name, EDITABLE))
    return EDITABLE[name]


def _pinned(settings: Settings, edit: Edit) -> Edit:
    """Replace an entry's number with its URL, since the list may change before the approval."""
    is_list = _mark(edit.name).kind == "targets"
    if edit.action != "set" and not is_list:
        raise localized(InvalidRequest, "setting-no-list", label=label(edit.name))
    if edit.action != "remove":
        return edit
    urls = {str(n): url for n, url in enumerate(lines(getattr(settings, edit.name)), 1)}
    if edit.value not in urls:
        raise localized(InvalidRequest, "setting-no-entry")
    return edit.model_copy(update={"value": urls[edit.value]})


def _new_values(settings: Settings, edits: Sequence[Edit]) -> dict[str, Any]:
    new: dict[str, Any] = {}
    for edit in edits:
        name, kind, text = edit.name, _mark(edit.name).kind, values.unquoted(edit.value)
        refuse_overridden(settings, name)
        if kind == "targets":
            text = "\n".join(_targets(lines(new.get(name, getattr(settings, name))), edit))
        elif kind == "repository":
            text = addresses.checked_repository(settings, text)
        elif kind == "zone":
            text = choices.zone_named(text) or text
        elif kind == "number" and _DECIMAL_COMMA.fullmatch(text):
            text = text.replace(",", ".")
        try:
            default = Settings.model_fields[name].default
            new[name] = validated({name: text})[name] if text else default
        except ValidationError:
            raise _invalid(name) from None
        if (within := _mark(name).within) and not within[0] <= new[name] <= within[1]:
            raise _invalid(name)
    return new


def _targets(before: Sequence[str], edit: Edit) -> list[str]:
    if edit.action == "remove":
        return [each for each in before if each != edit.value]
    try:
        added = str(values.as_url_lines(edit.value) or "").splitlines()
    except ValueError:
        added = [edit.value]
    for url in added or ([""] if edit.action == "add" else []):
        addresses.check_target(url)
    found = list(dict.fromkeys([*before, *added] if edit.action == "add" else added))
    if edit.action == "add" and len(found) == len(before):
        raise localized(InvalidRequest, "setting-target-exists")
    if len(found) > _MAX_TARGETS:
        raise localized(InvalidRequest, "setting-too-many-targets", most=_MAX_TARGETS)
    return found


def _invalid(name: str) -> MusterError:
    """Say what the setting takes. The rejected value may be a secret, so it is not quoted."""
    mark, field = EDITABLE[name], Settings.model_fields[name]
    bounds = {
        key: getattr(each, key)
        for each in field.metadata
        for key in ("ge", "gt", "le")
        if hasattr(each, key)
    }
    if mark.within:
        bounds = dict(zip(("ge", "le"), mark.within, strict=True))
    ranged = "-".join(["setting-invalid", mark.kind, *sorted(bounds)])
    key = ranged if has_message(ranged) else f"setting-invalid-{mark.kind}"
    whole = "yes" if field.annotation is int else "no"
    allowed = ", ".join(mark.choices)
    return localized(InvalidRequest, key, label=label(name), whole=whole, choices=allowed, **bounds)


def _differences(settings: Settings, new: dict[str, Any]) -> list[Difference]:
    found = []
    for name, value in new.items():
        if value != (old := present(settings, name)):
            among = _all_targets(old, value) if EDITABLE[name].kind == "targets" else ()
            before, after = in_words(name, old, among), in_words(name, value, among)
            text = Text("setting-difference", label=label(name), old=before, new=after)
            deletes = name.startswith("backup_keep_") and value < old and is_configured(settings)
            found.append(
                Difference(name=name, words=words(text), new=words(after), deletes_backups=deletes)
            )
    return found


def _all_targets(old: SecretStr | None, new: SecretStr | None) -> list[str]:
    """Both lists as one, so that a target has the same number before and after."""
    return list(dict.fromkeys([*lines(old), *lines(new)]))
