"""Language model status messages for `up`: one line per state change."""

from pathlib import Path

from fleet.base.messages import translate
from fleet.models.local_expert import LocalExpertState, LocalExpertStatus, read_status


class ModelNews:
    """Reports which model is being served and why, once per state."""

    def __init__(self, home: Path) -> None:
        self._home = home
        self._said: str | None = None

    def lines(self) -> list[str]:
        """Return the status lines that are new since the last call."""
        text = news_of(read_status(self._home))
        if text is None or text == self._said:
            return []
        self._said = text
        return [text]


def news_of(status: LocalExpertStatus | None) -> str | None:
    """Describe the model's status for the terminal; None if nothing needs reporting. Pure."""
    if status is None:
        return None
    if status.state is LocalExpertState.SERVING:
        return f"Language model {status.model} answers. {why_and_advice(status)}".rstrip()
    if status.state is LocalExpertState.UNAVAILABLE:
        return f"No language model: {status.reason} {status.remedy or ''}".rstrip()
    return None


def why_and_advice(status: LocalExpertStatus) -> str:
    """Why this model is served, and which one would be better. Pure."""
    better = status.advised
    advice = translate("local-model-advice", "en", **better.model_dump()) if better else None
    return " ".join(filter(None, (status.why, advice)))
