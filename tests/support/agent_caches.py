"""Lets the agents of one test process share what they compile from the product's data files.

Each would spend seconds on it. None of these objects changes after it is made. An agent in a
process of its own compiles everything itself.
"""

from collections.abc import Callable, Hashable
from typing import Any

from agent_app.conversation import meaning_model
from agent_app.intents import language, matcher
from agent_app.memory import probe, vectors
from fleet.base.messages import LOCALES
from tests.support.agent_matcher import ACTION_TABLE, LANGUAGES


def share_compiled_data() -> None:
    # Each new home would try FAISS in a child process.
    run, once = probe._run, _cached(probe._run, key=lambda package, *_: package)
    probe._run = lambda package, *more: (once if package is vectors.FAISS else run)(package, *more)
    matcher.load = lambda *folders: (
        (ACTION_TABLE, LANGUAGES)
        if folders == (language.FOLDER, LOCALES)
        else language.load(*folders)
    )
    meaning_model.Catalogue = _cached(meaning_model.Catalogue, key=tuple)
    meaning_model.Interpreter = _cached(
        meaning_model.Interpreter,
        key=lambda catalogue, languages: (catalogue, *(each.code for each in languages)),
    )


def _cached(make: Callable[..., Any], key: Callable[..., Hashable]) -> Callable[..., Any]:
    """Like `functools.cache`, for arguments that are not hashable."""
    made = {}

    def get(*arguments: Any) -> Any:
        if (wanted := key(*arguments)) not in made:
            made[wanted] = make(*arguments)
        return made[wanted]

    return get
