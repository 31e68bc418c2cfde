"""The household's tools.

They change no machine. Their result is the whole answer, so that no model can misreport it.
"""

import re

from fleet.base.messages import fold, word_pattern

# The keyword with which the talking model hands over a request for these tools.
_SUBJECTS = {
    "TIMER": "set_timer pause_timer resume_timer set_reminder change_reminder skip_reminder "
    "cancel_reminder list_reminders agenda",
    "LIST": "add_to_list replace_on_list tick_off untick remove_from_list clear_list read_list "
    "find_on_list show_lists undo_household confirm_deletion",
    "MEMORY": "remember amend_memory forget",
    "MESSAGE": "tell_person send_list",
    "FILE": "read_attachment keep_letter search_drawer",
    "RUN": "code_runner",
    "NUMBER": "calculate convert_units count_days add_to_date",
}
KEYWORDS = {tool: keyword for keyword, tools in _SUBJECTS.items() for tool in tools.split()}
CONFIRMING = frozenset(
    {tool for tool, keyword in KEYWORDS.items() if keyword in {"TIMER", "LIST", "MEMORY"}}
    - {"list_reminders", "agenda", "read_list", "find_on_list", "show_lists"}
)
"""The tools that store something, so that their answer only repeats the request."""
DISCARDING = CONFIRMING - {"set_timer", "set_reminder", "add_to_list", "remember", "amend_memory"}
"""Those that take away or change what was stored, and so need more evidence."""
CLASSIFIED = frozenset(
    {tool for tool, keyword in KEYWORDS.items() if keyword in {"TIMER", "LIST"}}
    | {"convert_units", "count_days", "add_to_date", "current_time"}
)
"""Those that `agent_app.household` finds in free wording."""


def is_household(tool: object) -> bool:
    return tool in KEYWORDS


def has_word(subject: str, text: str) -> bool:
    """Whether a text has a word of a subject, such as "timer" or "undo".

    A listed word may have an ending, and an asterisk before it marks the end of a compound.
    """
    words = fold(word_pattern(f"talk-words-{subject.lower()}")).replace(r"\*", r"\w*")
    return bool(re.search(rf"\b{words}(?:s|e|n|en|t|st|ed|er|ers|ing)?\b", fold(text)))
