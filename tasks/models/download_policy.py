"""Decide whether Muster may download a model from the model hub without being asked.

Older versions contacted only the package index if pip had an index, a proxy or a certificate
configured. A Muster home created by such a version keeps this rule until its owner sets `offline`.
"""

from clients.model_hub import is_offline
from fleet.home.settings import Settings
from tasks.base.pip_download import is_managed

_MARKER = "hub-downloads"
_SIGNS_OF_USE = ("expert.json", "prefect/prefect.db")
_LEGACY_MARKER = "legacy-downloads"


def mark_home(settings: Settings) -> None:
    """Record whether the Muster home is new. Call this before starting any service in it."""
    (settings.home / (_LEGACY_MARKER if _is_legacy(settings) else _MARKER)).touch()


def is_index_only(settings: Settings) -> bool:
    """Whether this Muster home keeps the legacy rule: download only from the package index."""
    return settings.offline is None and _is_legacy(settings) and is_managed()


def why_not_automatic(settings: Settings) -> str:
    """Why models are not downloaded automatically, as a sentence; empty if they are."""
    if is_offline(settings):
        return "Downloads are turned off (the setting `offline`, or HF_HUB_OFFLINE)."
    if is_index_only(settings):
        return "This home downloads models only on request, until you set `offline = false`."
    return ""


def _is_legacy(settings: Settings) -> bool:
    used = any((settings.home / name).exists() for name in (_LEGACY_MARKER, *_SIGNS_OF_USE))
    return used and not (settings.home / _MARKER).exists()
