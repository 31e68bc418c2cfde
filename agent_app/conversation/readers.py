"""The one ordered table of readers. Each gives a candidate or nothing, and changes nothing.

Only a condition, as in "those with updates", makes a reader look at machines.
"""

import asyncio
import re
from collections.abc import Awaitable, Callable
from dataclasses import replace

from agent_app.conversation.attached import READ, Attached
from agent_app.conversation.calls import repeated
from agent_app.conversation.checks import checked, firm_command, meaning_of
from agent_app.conversation.code_requests import code_in
from agent_app.conversation.decision import UNASKED, Candidate, Source
from agent_app.conversation.dialogue.amendments import MARKERS
from agent_app.conversation.dialogue.choices import command_of, label_of
from agent_app.conversation.dialogue.moves import Move
from agent_app.conversation.dialogue.nicknames import is_note
from agent_app.conversation.dialogue.references import HERE
from agent_app.conversation.dialogue.steps import selection_of
from agent_app.conversation.dialogue.undo import UNDO
from agent_app.conversation.dialogue.words import has, is_only
from agent_app.conversation.drawer_reading import asks_to_keep, read_drawer
from agent_app.conversation.household_reading import read_household, read_memory
from agent_app.conversation.parsing import as_variant, variants_of
from agent_app.conversation.people_reading import read_people
from agent_app.conversation.picking import read_choice
from agent_app.conversation.sentence import Sentence, once
from agent_app.conversation.topics import topic_of
from agent_app.intents.meaning.interpreter import SMALL_TALK
from agent_app.intents.results import Ambiguity, Match
from agent_app.intents.subjects import has_text_templates
from agent_app.memory.amendments import takes_back
from agent_app.sandbox.workspaces import Workspace
from agent_app.tools.arithmetic import expression_in
from agent_app.tools.manual.search import manual
from fleet.base.messages import word_pattern
from fleet.cluster.jobs.deployments import is_musters
from fleet.machines.selection import ALL

_ERROR = re.compile(rf"\b{word_pattern('meaning-error-words')}\b", re.IGNORECASE)
_DICTATION = r"^(?!<interjections>)<noting>( \w+)?(?=: [^?]+$)"
# These intents take a turn literally, so a shortened text does not stand for it.
_LITERAL = frozenset({"named", "remember", "forget"})
_TAKING_BACK = frozenset({"forget", UNDO})

Reader = Callable[[Sentence], Awaitable[Candidate | None]]


async def read(sentence: Sentence) -> list[Candidate]:
    """The checked candidates in the order of trust, up to the first without a doubt."""
    found = []
    for reader in READERS.values():
        if candidate := await reader(sentence):
            found.append(await checked(_about_the_subject(candidate, sentence), sentence))
            # A looser reading must not bring back a change that the turn does not order.
            if found[-1].doubt in {"", UNASKED}:
                break
    return found


async def _undoes_at_home(sentence: Sentence) -> bool:
    """Whether a bare "undo" means the last household change, which a model may not know about."""
    is_bare = is_only("<undo>", sentence.text, beside=f"{MARKERS}|<regrets>")
    found = await _dialogue(sentence) if is_bare else None
    return bool(found and found.call and found.call.tool == UNDO)


async def is_exact(sentence: Sentence) -> bool:
    """Whether a turn answers our question, or a template or a parser has every word."""
    text, is_answer = sentence.text, sentence.thread.question.is_for_the_dialogue
    if sentence.typed or is_answer or await read_choice(sentence) or await firm_command(sentence):
        return True
    if expression_in(text, sentence.language) or code_in(text) or sentence.query:
        return True
    if await read_people(sentence):
        return True
    if await read_household(sentence) or await _undoes_at_home(sentence):
        return True
    return bool(await _attached(sentence) or await read_drawer(sentence))


async def _challenge(sentence: Sentence) -> Candidate | None:
    """Read a machine's name that is typed to confirm a destructive request."""
    return Candidate(Source.LITERAL, sentence.command) if sentence.typed else None


async def _code(sentence: Sentence) -> Candidate | None:
    code = code_in(sentence.text)
    return _literally(sentence, "run_code", "code_runner", **code) if code else None


async def _attachment(sentence: Sentence) -> Candidate | None:
    name = None if await asks_to_keep(sentence) else await _attached(sentence)
    return _literally(sentence, READ, READ, question=sentence.text, name=name) if name else None


@once
async def _attached(sentence: Sentence) -> str | None:
    """The attached document that the turn asks about."""
    workspace = Workspace(sentence.sources.gate.settings, sentence.turn.conversation)
    if not (attached := await Attached.of(workspace, sentence.thread)).written:
        return None
    found = await firm_command(sentence) or sentence.query
    return await attached.asked_about(sentence.turn, found, lambda: topic_of(sentence))


async def _free_text(sentence: Sentence) -> Candidate | None:
    """Read a template with free text, which no other reader may split or reword."""
    found = sentence.command
    is_worded = found and (has_text_templates(found.tool) or not sentence.is_short)
    # The "it" of "forget it" is no machine.
    is_forgetting = found and found.tool in _TAKING_BACK and takes_back(sentence.text)
    return Candidate(Source.LITERAL, found) if is_worded or is_forgetting else None


async def _arithmetic(sentence: Sentence) -> Candidate | None:
    if sentence.thread.question.steps or not (
        said := expression_in(sentence.text, sentence.language)
    ):
        return None
    return _literally(sentence, "calculate", "calculate", expression=said)


async def _note(sentence: Sentence) -> Candidate | None:
    """Read a dictated note, or a statement of what a machine is called."""
    text = sentence.text
    if not (sentence.turn.by_operator and await _is_freely_worded(sentence)):
        return None
    is_noted = has(_DICTATION, text) or is_note(text, sentence.site.machines)
    return _literally(sentence, "remember", "remember", text=text) if is_noted else None


async def _variants(sentence: Sentence) -> Candidate | None:
    """The first sure reading of a shortened text, which never approves anything."""
    for text in await variants_of(sentence) if await _is_freely_worded(sentence) else ():
        variant = await as_variant(sentence, text)
        readers = (_shortened_command,) if variant.command else (_query, _classifier)
        for reader in (_dialogue, *readers):
            if (candidate := await reader(variant)) and not candidate.doubt:
                return replace(candidate, variant=text)
    return None


async def _is_freely_worded(sentence: Sentence) -> bool:
    is_approving = sentence.waiting and has("^<agreeing>", sentence.text)
    if is_approving or not sentence.is_short:
        return False
    # The templates take "when you can" for a time.
    return not await _command(sentence) or has("<when_free>", sentence.text)


async def _shortened_command(variant: Sentence) -> Candidate | None:
    found = await firm_command(variant)
    if not (isinstance(found, Match) and found.tool) or found.intent in _LITERAL:
        return None
    if has_text_templates(found.tool):
        return None  # the variant lacks some of the owner's words, or their spelling
    replaced = variant.last_approval if variant.instead else None
    return Candidate(Source.TEMPLATE, found, move=Move(withdraws=replaced))


async def _dialogue(sentence: Sentence) -> Candidate | None:
    """Read multiple requests, references, follow-ups, and answers to a question for a value."""
    if not sentence.is_short and not sentence.is_variant:
        return None
    found, thread = await _command(sentence), sentence.thread
    move = await sentence.sources.dialogue.move(
        sentence.turn,
        thread,
        found,
        sentence.site,
        sentence.waiting,
        sentence.nicknames,
        by_meaning=not (found or sentence.is_variant),
    )
    call = move.plan.as_call() if move and move.plan else None
    if call and not found and thread.last.is_change:
        meaning = await meaning_of(sentence)
        if meaning and meaning.sure and meaning.sure.intent.name == "outcome":
            return None  # in "did that work?", "that" is the request, and not its service
    return Candidate(Source.DIALOGUE, call, move=move) if move else None


async def _command(sentence: Sentence) -> Match | Ambiguity | None:
    return await firm_command(sentence) or _new_application(sentence)


async def _template(sentence: Sentence) -> Candidate | None:
    return Candidate(Source.TEMPLATE, sentence.command) if sentence.command else None


async def _application(sentence: Sentence) -> Candidate | None:
    form = _new_application(sentence)
    return Candidate(Source.LITERAL, form) if form else None


def _new_application(sentence: Sentence) -> Match | None:
    """Read "run NAME" for an unknown job as a request for a new application.

    A sentence about a job file is excluded, because an agent on the cluster cannot see those files.
    """
    found = sentence.command
    if sentence.is_variant or not isinstance(found, Match) or found.intent != "deploy_job":
        return None
    if is_musters(found.arguments["name"]) or re.search(r"(?i)\b(deploy|job\b)", sentence.text):
        return None
    return sentence.call("run_application", "application_form", **found.arguments)


async def _agreement(sentence: Sentence) -> Candidate | None:
    """Read a yes that repeats the waiting request: "yes, restart it"."""
    again, approvals = repeated(sentence, None) if sentence.is_short else (None, ())
    return Candidate(Source.LITERAL, again) if approvals else None


async def _query(sentence: Sentence) -> Candidate | None:
    return Candidate(Source.PARSER, sentence.query) if sentence.query else None


async def _classifier(sentence: Sentence) -> Candidate | None:
    if not (sentence.is_short and (meaning := await meaning_of(sentence))):
        return None
    best, doubt, site = meaning.sure or meaning.ranking[0], "", sentence.site
    call, intent = command_of(sentence.turn, best, site), best.intent
    needs_every_word = intent.name in {*SMALL_TALK, "troubleshoot", "manual"}
    if not meaning.sure:
        doubt = " ".join([meaning.verdict, *meaning.ignored])
    elif best.missing and sentence.is_command:
        doubt = "a value is missing"
    elif sentence.is_variant and (needs_every_word or (intent.is_change and meaning.ignored)):
        doubt = "it needs the whole turn"
    if "machine" in best.missing:
        call = sentence.thread.completed(call, site.machines, is_change=intent.is_change) or call
    is_asking = best.missing == {"machine"} and HERE in call.arguments.values()
    label = label_of(best, call) if intent.is_change and is_asking else ""
    return Candidate(Source.CLASSIFIER, call, doubt, best.score, label=label)


async def _loose_template(sentence: Sentence) -> Candidate | None:
    """Fall back to a doubted template if no other reader is sure: "There is no lab-9"."""
    return Candidate(Source.LOOSE_TEMPLATE, sentence.command) if sentence.command else None


async def _quoted_error(sentence: Sentence) -> Candidate | None:
    """Read a pasted error message that the manual explains."""
    text = sentence.text
    if not _ERROR.search(text):
        return None
    meaning = await sentence.classified() if sentence.is_short else None
    is_likely = meaning is None or "manual" in {each.intent.name for each in meaning.ranking[:2]}
    if is_likely and await asyncio.to_thread(lambda: manual().is_quoted(text)):
        return _literally(sentence, "manual", "search_manual", question=text)
    return None


READERS: dict[str, Reader] = {
    "choice": read_choice,
    "challenge": _challenge,
    "people": read_people,
    "code": _code,
    "attachment": _attachment,
    "drawer": read_drawer,
    "memory": read_memory,
    "household": read_household,
    "free text": _free_text,
    "arithmetic": _arithmetic,
    "note": _note,
    "variants": _variants,
    "dialogue": _dialogue,
    "template": _template,
    "application": _application,
    "agreement": _agreement,
    "query": _query,
    "classifier": _classifier,
    "loose template": _loose_template,
    "quoted error": _quoted_error,
}


def _literally(sentence: Sentence, intent: str, tool: str, /, **arguments: str) -> Candidate:
    return Candidate(Source.LITERAL, sentence.call(intent, tool, **arguments))


def _about_the_subject(candidate: Candidate, sentence: Sentence) -> Candidate:
    """While an application is the subject, a look at "it" is none at all machines."""
    call = candidate.call if candidate.source is not Source.CHOICE else None
    is_it = call and selection_of(call) == [ALL] and has("<things>", sentence.text)
    look = sentence.thread.of_the_job(call) if call and is_it else None
    return replace(candidate, found=look) if look else candidate
