"""Decide whether Muster may download a model from the model hub without being asked."""

from pathlib import Path

from clients.model_hub import is_offline
from fleet.home.configuration import editable_store
from fleet.home.settings import Settings
from tasks.base.pip_download import is_managed

_MIGRATED = "hub-downloads"
_OLD_MARKER = "legacy-downloads"
_SIGNS_OF_USE = (_OLD_MARKER, "expert.json", "prefect/prefect.db")


def why_not_automatic(settings: Settings) -> str:
    """Why models are not downloaded automatically, as a sentence; empty if they are."""
    if is_offline(settings):
        return "Downloads are turned off (the setting `offline`, or HF_HUB_OFFLINE)."
    return ""


def mark_home(settings: Settings) -> None:
    """Store `offline` for a home that predates the setting. Call this before starting any service.

    Such a home never contacted the hub unasked if pip had its own index, proxy or certificate.
    """
    home = settings.home
    if _has_old_rule(home) and settings.offline is None and is_managed():
        editable_store.write(home, editable_store.read(home) | {"offline": True})
    (home / _MIGRATED).touch()
    (home / _OLD_MARKER).unlink(missing_ok=True)


def _has_old_rule(home: Path) -> bool:
    is_used = any((home / name).exists() for name in _SIGNS_OF_USE)
    return is_used and not (home / _MIGRATED).exists()
