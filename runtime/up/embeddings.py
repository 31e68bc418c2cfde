"""Install the embedding model in the background while `up` starts."""

import sys

from fleet.home.settings import Settings
from runtime.up.background import BackgroundCommand
from tasks.models import export_embedder
from tasks.models.download_policy import why_not_automatic


def fetch_in_background(settings: Settings) -> BackgroundCommand | None:
    """Run `muster memory embeddings` if the model is needed and is cached or downloadable."""
    needed = settings.embedder == "onnx" or (
        settings.embedder == "auto" and not settings.embedder_model
    )
    if not (settings.agent and needed) or export_embedder.installed(settings.cache_dir):
        return None
    if not export_embedder.is_downloaded(settings) and why_not_automatic(settings):
        return None
    command = [sys.executable, "-m", "cli", "memory", "embeddings"]
    return BackgroundCommand(settings, command, name="embeddings")
