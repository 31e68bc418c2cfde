"""The message catalogue: the Fluent files in `fleet/locales/LANGUAGE/`."""

from functools import cache
from pathlib import Path

from fluent.runtime import FluentBundle, FluentResource

LOCALES = Path(__file__).with_name("locales")


def translate(key: str, language: str, /, **values: object) -> str:
    """The message in a language, or in English if it has no translation."""
    bundle = _bundle(language if _bundle(language).has_message(key) else "en")
    pattern = bundle.get_message(key).value
    return str(bundle.format_pattern(pattern, values)[0]) if pattern else key


@cache
def _bundle(language: str) -> FluentBundle:
    # Not FluentResourceLoader, which leaves its files open.
    bundle = FluentBundle([language], use_isolating=False)
    for path in sorted((LOCALES / language).glob("*.ftl")):
        bundle.add_resource(FluentResource(path.read_text(encoding="utf-8-sig")))
    return bundle
