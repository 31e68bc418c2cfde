"""Render the templates of this folder. Missing values raise."""

from pathlib import Path

from netboot.templating import environment_of

_TEMPLATES = Path(__file__).resolve().parent / "templates"


# Shared, because it caches compiled templates.
_ENVIRONMENT = environment_of(_TEMPLATES)


def render(name: str, **values: object) -> str:
    """The text of the template `name`. Raises if a value is missing.

    Templates use the filter `quote` to turn a value into a shell word.
    """
    return _ENVIRONMENT.get_template(f"{name}.j2").render(**values)
