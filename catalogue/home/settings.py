"""The settings that apply without a restart."""
# ruff: noqa: PLC0415 - the settings are slow to import

from typing import Annotated, Any

from catalogue.disturbance import Disturbance
from catalogue.operation import Change, StateSteps, Values
from catalogue.own_state import LINES, adapted
from catalogue.parameters import FILLED_IN, Arg
from catalogue.state import State
from fleet.base.messages import Text, Worded, has_message, join_and

_VALUES = {"type": "object", "additionalProperties": {"type": "string"}}
_NAMES = Arg(FILLED_IN, internal=True, filled=True, schema=LINES)


def _title_words(given: Values) -> Values:
    from catalogue.home.editable.listing import label
    from fleet.home.settings import EDITABLE

    named = [given["edit"].name] if "edit" in given else given.get("changes", ())
    labels = [label(name) for name in given.get("settings") or named if name in EDITABLE]
    names = Worded(lambda language: join_and([each.to(language) for each in labels], language))
    return {"count": len(labels), "names": names}


@adapted(
    "settings set",
    is_harmless=True,
    asks=lambda exact: "notify_from_member" in (exact.get("settings") or ()),
    needs_registry=False,
    challenge=lambda _: "backups",
    title_words=_title_words,
)
def change_settings(
    state: State,
    changes: Annotated[dict[str, str] | None, Arg("New values by name.", schema=_VALUES)] = None,
    draft: Annotated[str | None, Arg("A draft of secrets.", pattern="[0-9a-f-]{36}")] = None,
    edit: Annotated[Any, Arg("An `Edit`, which may be secret.", internal=True, schema={})] = None,
    settings: Annotated[list[str] | None, _NAMES] = None,  # noqa: ARG001 - for title and policy
) -> StateSteps:
    """Change settings, all or none. Keeping fewer backups is a loss of data."""
    from catalogue.home.editable import editing
    from catalogue.home.editable.listing import label
    from fleet.home.editable import views as models

    wanted = models.Change(changes=changes or {}, draft=draft)
    found = editing.preview_of_storing(state.settings, edit or wanted)
    effects = [key for each in found if has_message(key := f"{label(each.name).key}-effect")]

    def preview(language: str) -> str:
        notes = dict.fromkeys(Text(key).to(language) for key in effects)
        return "\n".join([*(each.words[language] for each in found), *notes])

    actor = yield Change(
        Worded(preview) if found else Text("settings-unchanged"),
        Disturbance(prunes=tuple(each.name for each in found if each.deletes_backups)),
        pins={"settings": sorted(each.name for each in found)},
    )
    actor.value = (
        editing.edit_now(state.settings, edit) if edit else editing.apply(state.settings, wanted)
    )
    return actor.result("Muster", "state-changed")
