"""The matcher's replies, in the language of the sentence. Pure."""

from collections.abc import Sequence

from agent_app.intents.formats import Replies, Wording
from agent_app.intents.language import Language

CHOICES_SHOWN = 6


def question(said: str, choices: Sequence[str], replies: Replies, *, unknown: bool) -> str:
    """The question to ask if it is unclear which machine `said` means."""
    if not choices and not said:
        return replies.nobody
    if not choices:
        return replies.unknown.format(said=said)
    several = not unknown and len(choices) > 1
    reply = replies.which if several else replies.meant
    return reply.format(choices=_either(choices, replies.either), said=said)


def help_text(language: Language) -> str:
    """The help text: a Markdown list of commands with examples, without small talk, in file
    order."""
    lines = [language.replies.help, ""]
    for wording in language.wordings.values():
        if wording.reply is not None:
            continue
        examples = ", ".join(f"“{example}”" for example in wording.examples)
        lines.append(f"- {wording.help}: {examples}")
    return "\n".join(lines)


def small_talk(wording: Wording, machines: Sequence[str], machine: str | None) -> str | None:
    """A fixed reply, with a machine's name filled into its examples."""
    if not machines and wording.reply_at_first:
        return wording.reply_at_first
    if wording.reply is None:
        return None
    example = machine if machine in machines else next(iter(machines), "lab-1")
    return wording.reply.format(machine=example).strip()


def _either(choices: Sequence[str], either: str) -> str:
    shown = [*choices[:CHOICES_SHOWN], *(["…"] if len(choices) > CHOICES_SHOWN else [])]
    if len(shown) == 1:
        return shown[0]
    return f"{', '.join(shown[:-1])} {either} {shown[-1]}"
