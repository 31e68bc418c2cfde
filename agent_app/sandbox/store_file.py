"""The job of a store's application. From its translation on, it is read like a pasted file."""

from collections.abc import Collection, Mapping
from contextlib import suppress

from agent_app.sandbox.compose import read_compose
from fleet.applications import environment, job_secrets, records
from fleet.applications.compose.portable import ComposeChoices
from fleet.applications.compose.source import Source, refusal, uploaded
from fleet.applications.job_files import JobFile
from fleet.applications.store import entries
from fleet.applications.store.entries import Entry
from fleet.applications.store.listing import Listing
from fleet.applications.store.translation import Translated, text_digest, translate
from fleet.base.messages import Text
from fleet.base.names import near_names
from fleet.base.plain_text import one_line
from fleet.cluster.jobs import variables as job_variables
from fleet.cluster.jobs.variables import Variable
from fleet.home.settings import Settings
from standalone.base.errors import InvalidRequest


def find(listing: Listing, name: str) -> Entry:
    """Raises InvalidRequest."""
    known = listing.entries
    if entry := entries.named(known, name):
        return entry
    if folder := entries.by_folder(listing.broken, name):
        raise InvalidRequest(listing.broken[folder])
    near = ", ".join(near_names(name.lower(), [each.name for each in known]))
    raise refusal("store-unknown", name=one_line(name, 60), near=near or "none")


def read_store(
    settings: Settings,
    entry: Entry,
    values: Mapping[str, str],
    choices: ComposeChoices,
    *,
    marked: Collection[str] = (),
    generate: Collection[str] = (),
    language: str = "en",
) -> JobFile:
    """An update keeps the passwords, values and choices that this call does not change.

    Blocks. Raises MusterError.
    """
    name = choices.name.strip().lower() or entry.name
    before = records.deployed(settings.home, name)
    origin = (
        before.origin if before and before.origin and before.origin.name == entry.name else None
    )
    if before and not (origin or choices.name):
        raise refusal("store-name-taken", name=name)
    made = _translated(settings, entry, before)
    source = Source(made.text, uploaded({}), language=language)
    _, kept = environment.earlier_values(before, job_secrets.read(settings.home, name).values)
    new = (x for x in made.generated if x.name not in kept or x.name in choices.unset)
    given = {each.name: each.random() for each in new} | dict(values)
    marked = {*marked, *(each.name for each in made.generated)}
    choices = choices.model_copy(update={"name": choices.name or name})
    file = read_compose(
        settings, source, given, choices, marked=marked, generate=generate, language=language
    )
    remarks = made.remarks
    if before and (not origin or origin.text_digest != text_digest(before.text)):
        remarks = [Text("store-replaces-edits", name=name), *remarks]
    warnings = (*(one_line(each.to(language), 500) for each in remarks), *file.warnings)
    return file.model_copy(update={"origin": made.origin, "warnings": warnings})


def variables(settings: Settings, entry: Entry, name: str, language: str = "en") -> list[Variable]:
    """The form's fields, with the values of the application `name` if it is deployed."""
    before = records.deployed(settings.home, name)
    made = _translated(settings, entry, before)
    generated = {each.name for each in made.generated}
    source = Source(made.text, uploaded({}), language=language)
    found = environment.with_added(
        source.variables, environment.still_added(before, source.services)
    )
    if before:
        earlier = job_variables.expressions(before.variables), before.secrets().values
        found = [each.set_to(*earlier) for each in found]
    told = {"is_required": False, "description": Text("store-generated").to(language)}
    return [x.model_copy(update=told) if x.name in generated else x for x in found]


def _translated(settings: Settings, entry: Entry, before: JobFile | None) -> Translated:
    deployed = None
    with suppress(InvalidRequest):  # the owner's own file may only include others
        deployed = entries.loaded(before.source, before.text) if before else None
    return translate(entry, settings.zone.key, deployed)
