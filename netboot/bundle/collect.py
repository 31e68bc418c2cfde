"""Collect a bundle. Whatever is broken, the other parts are still written."""

import re
from collections.abc import Callable, Iterable, Iterator
from contextlib import closing, contextmanager
from datetime import UTC, datetime

from fleet.backups.contents import refuse_unfinished_restore
from fleet.home.settings import Settings
from fleet.machines.registry.database import Registry, open_registry
from netboot.bundle import parts, private, probe
from netboot.bundle.pseudonyms import Pseudonyms
from netboot.doctor.observe import find_machine, normal_mac
from standalone.base.errors import MusterError, SetupFailed, UnknownMachine

_Filter = Callable[[Pseudonyms, str], str]
_FIELDS, _LOG, _PROSE = Pseudonyms.fields, Pseudonyms.log, Pseudonyms.prose
_PROBED = {"System": _FIELDS, "PCI devices": _FIELDS, "SMART": _FIELDS, "Boot entries": _PROSE}
_HEAD = """# Muster support bundle, {now:%F %T} UTC

Names, addresses and serial numbers are replaced by pseudonyms in angle brackets, which hold
within this file. Muster has sent it nowhere. Read it before you share it.
"""


class _Bundle:
    def __init__(self) -> None:
        self.names = list(private.host_names())
        self.secrets = list[str]()
        self._parts = list[tuple[str, _Filter, str]]()

    @contextmanager
    def attempt(self, title: str) -> Iterator[None]:
        """If the block fails, say why under this title."""
        try:
            yield
        except UnknownMachine:
            raise
        except Exception as error:  # the fault may be what the report is about
            why = f"{type(error).__name__}: {error}".partition("\n")[0]
            why = error.detail if isinstance(error, MusterError) else why
            self._parts.append((title, _PROSE, f"Missing: {why}"))

    def add(self, title: str, shown: _Filter, lines: Iterable[str]) -> None:
        """Add a part. A generator that fails keeps its earlier lines."""
        found, at = list[str](), len(self._parts)
        with self.attempt(title):
            found.extend(lines)
        self._parts.insert(at, (title, shown, "\n".join(found)))

    def text(self) -> str:
        pseudonyms = Pseudonyms(private.own_words(), self.secrets)
        for kind, name in self.names:
            pseudonyms.add(kind, name or "")
        for _, _, text in self._parts:
            pseudonyms.learn(text)
        bodies = {title: "" for title, _, _ in self._parts}
        # Fields come first, because they allow their words in the other parts.
        for title, shown, text in sorted(self._parts, key=lambda part: part[1] is not _FIELDS):
            lines = probe.kept(title, text) if shown is _LOG or title in _PROBED else text
            bodies[title] += shown(pseudonyms, lines) + "\n"
        sections = (
            f"\n## {title}\n\n{x.strip() or 'None found.'}\n" for title, x in bodies.items()
        )
        return _HEAD.format(now=datetime.now(UTC)) + "".join(sections)


def collect(
    load: Callable[[], Settings], pc: str | None, started_at: Callable[[Settings], datetime | None]
) -> str:
    """The bundle of this host, and of the PC with this name, id or MAC. Raises UnknownMachine.

    `started_at` tells when the monitor started; None if it is not running.
    """
    bundle = _Bundle()
    if pc:
        bundle.add("PC", _PROSE, [pc])
    bundle.add("Versions", _FIELDS, parts.versions())
    with bundle.attempt("Settings, and all that needs them"):
        settings, has_names, has_fleet = load(), False, False
        bundle.secrets += private.secrets(settings)
        bundle.add("Versions", _FIELDS, parts.fleet_versions(settings))
        bundle.add("Changed settings", _FIELDS, parts.changed_settings(settings))
        bundle.add("Damaged files", _PROSE, parts.damage(settings))
        with bundle.attempt("Names to replace"):
            bundle.names += private.home_names(settings)
            has_names = True
        with bundle.attempt("Registry, and all about machines"), _open(settings) as registry:
            with registry.read() as session:
                bundle.names += private.fleet_names(session)
                has_fleet = True
                bundle.add("Machines", _PROSE, parts.fleet(session))
                since = started_at(settings)
                bundle.add("Conditions", _PROSE, parts.conditions(session, settings, since))
            bundle.add("Doctor", _PROSE, parts.findings(settings, registry, pc))
            if pc:
                _add_pc(bundle, settings, registry, pc)
        for process in ("api", "worker", "prefect", "agent"):
            # The agent's messages may quote a conversation.
            is_safe = has_names and has_fleet and process != "agent"
            title = f"{'Errors' if is_safe else 'Tracebacks, without messages,'} of {process}"
            bundle.add(title, _PROSE, parts.errors(settings, process, with_messages=is_safe))
    bundle.names.append(("mac" if normal_mac(pc or "") else "machine", pc))
    return bundle.text()


def _open(settings: Settings) -> closing[Registry]:
    refuse_unfinished_restore(settings)
    # Opening it would create it.
    if settings.database_url is None and not (settings.home / "registry.db").exists():
        raise SetupFailed("The home has no registry.")
    return closing(open_registry(settings.registry_url))


def _add_pc(bundle: _Bundle, settings: Settings, registry: Registry, pc: str) -> None:
    with bundle.attempt("From the PC: devices, boot entries, SMART, kernel logs and pstore"):
        with registry.read() as session:
            if not (machine := find_machine(session, pc)):
                raise SetupFailed("No machine has this MAC address.")
            bundle.add("Hardware", _FIELDS, parts.hardware(session, machine))
            bundle.add("Timeline", _PROSE, parts.timeline(session, machine))
            bundle.add("Installer log", _LOG, parts.installer_log(session, settings, machine))
        answers = probe.ask(settings, machine)
        names = answers.pop("names", "")
        bundle.names += re.findall(r"(?m)^(machine|user|domain|mac|serial) (.+)", names)
        for title, text in answers.items():
            bundle.add(title, _PROBED.get(title, _LOG), [text])
