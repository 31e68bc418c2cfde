"""Describe the editable settings in words, with their secrets masked."""

from collections import Counter
from collections.abc import Sequence
from contextlib import suppress
from typing import Any

from pydantic import SecretStr

from catalogue.home.editable import addresses
from fleet.backups import repository
from fleet.base.messages import Text, has_message, translations
from fleet.cluster import volumes
from fleet.home import control_node
from fleet.home.configuration.files import read_config
from fleet.home.editable.views import Entry, Option, Setting
from fleet.home.settings import EDITABLE, Settings
from standalone.base.errors import MusterError, SetupFailed


def listing(settings: Settings) -> list[Setting]:
    """All editable settings with their present values."""
    return [_described(settings, name) for name in EDITABLE]


def label(name: str) -> Text:
    return Text(_key(name))


def present(settings: Settings, name: str) -> Any:
    """The value in force. Without the setting, the recovery kit names the backup repository."""
    value = getattr(settings, name)
    if value is None and EDITABLE[name].kind == "repository":
        with suppress(MusterError):
            return SecretStr(repository.repository_of(settings).address)
    return value


def in_words(name: str, value: Any, among: Sequence[str] = ()) -> Text:
    """A value as people read it, such as "30 minutes". Addresses are numbered as in `among`."""
    if value is None or value == ():
        unset = f"{_key(name)}-unset"
        return Text(unset if has_message(unset) else "setting-none")
    if isinstance(value, bool):
        return Text("setting-on" if value else "setting-off")
    if isinstance(value, SecretStr):
        names = _names(name, [*among, *lines(value)])
        value = tuple(names[each] for each in lines(value))
    own = f"{_key(name)}-value"
    shown = ", ".join(value) if isinstance(value, tuple) else value
    shown = int(shown) if isinstance(shown, float) and shown.is_integer() else shown
    return Text(own if has_message(own) else "setting-plain", value=shown)


def override(settings: Settings, name: str) -> Text | None:
    """A sentence that names the variable or file that overrides the setting, if any does."""
    source = settings.override_of(name)
    if source is None:
        return None
    if source.startswith("MUSTER_"):
        return Text("setting-from-variable", variable=source)
    is_generated = source == str(control_node.SETTINGS) and control_node.addresses()
    with suppress(SetupFailed):  # the owner may be editing the file
        if is_generated and name in read_config(control_node.OWNER_SETTINGS):
            return Text("setting-from-site", name=name)
    key = "setting-from-inventory" if is_generated else "setting-from-file"
    return Text(key, name=name, file=source)


def lines(secret: SecretStr | None) -> list[str]:
    return secret.get_secret_value().splitlines() if secret else []


def words(text: Text) -> dict[str, str]:
    return translations(text.key, **text.values)


def _described(settings: Settings, name: str) -> Setting:
    mark, value = EDITABLE[name], present(settings, name)
    default, overridden = Settings.model_fields[name].default, override(settings, name)
    return Setting(
        name=name,
        section=mark.section,
        kind=mark.kind,
        label=words(label(name)),
        help=translations(f"{_key(name)}-help"),
        value="" if mark.is_secret else _as_text(value),
        words=words(in_words(name, value)),
        default=words(in_words(name, default)),
        source="override" if overridden else "default" if value == default else "stored",
        override=words(overridden) if overridden else None,
        options=_options(settings, name),
        entries=_entries(name, value) if mark.is_secret else (),
    )


def _options(settings: Settings, name: str) -> tuple[Option, ...]:
    if EDITABLE[name].kind != "volumes":
        choices = EDITABLE[name].choices
        values = {each: int(each) if each.isdecimal() else each for each in choices}
        return tuple(Option(value=k, label=words(in_words(name, v))) for k, v in values.items())
    known = {each: Text("setting-plain", value=each) for each in getattr(settings, name)}
    with suppress(MusterError):  # the cluster's own conditions report a damaged record
        for each in volumes.read(settings).volumes:
            if each.backup:
                known[each.id] = Text("setting-volume", name=each.name, machine=each.machine)
    return tuple(Option(value=key, label=words(text)) for key, text in sorted(known.items()))


def _entries(name: str, secret: SecretStr | None) -> tuple[Entry, ...]:
    def service(url: str) -> str:
        plugin = addresses.plugin_of(url) if EDITABLE[name].kind == "targets" else None
        return "" if plugin is None else str(plugin.service_name)

    names = _names(name, lines(secret))
    return tuple(
        Entry(number=number, name=names[each], service=service(each))
        for number, each in enumerate(lines(secret), 1)
    )


def _names(name: str, secrets: Sequence[str]) -> dict[str, str]:
    """The masked name of each address. Those that would look alike get their number in the list."""
    is_repository = EDITABLE[name].kind == "repository"
    mask = addresses.masked_repository if is_repository else addresses.masked
    masked = {each: mask(each) for each in secrets}
    counts = Counter(masked.values())
    return {
        each: f"{text} ({secrets.index(each) + 1})" if counts[text] > 1 else text
        for each, text in masked.items()
    }


def _as_text(value: Any) -> str:
    if isinstance(value, tuple):
        return ",".join(value)
    if isinstance(value, bool):
        return str(value).lower()
    return "" if value is None else f"{value:.10g}" if isinstance(value, float) else str(value)


def _key(name: str) -> str:
    return f"setting-{name.replace('_', '-')}"
