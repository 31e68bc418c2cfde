"""Every table of the registry and of the agent's database, each with its class.

Prefect's tables are all history. `files.py` declares the files.
"""

from dataclasses import dataclass

from fleet.home.state.files import Kind


@dataclass(frozen=True)
class Access:
    """Columns that grant access, so that their newest version wins in a restore or a rollback.

    With a `key`, they are carried into the rows that have the same key. Without one, they are the
    whole table, and its rows are sessions: one that no later state vouches for ends.
    """

    columns: tuple[str, ...]
    key: str | None = None


def _history(names: str) -> dict[str, Kind | Access]:
    return dict.fromkeys(names.split(), Kind.HISTORY)


_SESSIONS = Access(("digest", "requester", "expires_at"))
TABLES: dict[str, dict[str, Kind | Access]] = {
    "registry": {
        "machines": Access(("variables",), key="id"),  # accounts, their keys, sudo, careful mode
        "tokens": Access(("revoked_at",), key="id"),
        "grants": Kind.JOURNAL,  # valid once, so `after_restore` revokes the open ones
        **_history("alembic_version alerts audit disk_samples events health_samples jobs"),
        **_history("limits mutes outboxes watches"),
    },
    "agent": {
        "sign_ins": _SESSIONS,
        "sign_in_links": _SESSIONS,
        "approvals": Kind.JOURNAL,  # valid once, so `void_approvals` closes the open ones
        **_history("messages summaries threads openai_chats tasks tool_calls watched_runs"),
        **_history("memories memory_text memory_words memory_changes embeddings"),
        **_history("reminders list_items list_mentions journal"),
        **_history("letters letter_passages letter_words schema_scripts switches"),
    },
}


def access_tables(database: str) -> dict[str, Access]:
    declared = TABLES.get(database, {})
    return {name: each for name, each in declared.items() if isinstance(each, Access)}
