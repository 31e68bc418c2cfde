"""The tools that each role may call. A new tool starts closed to all but operators. Pure."""

from fleet.home.keys import KeyRole

# For all who can chat. Timers and reminders are the key's own.
_PERSONAL = frozenset(
    {
        *("current_time", "convert_units", "count_days", "add_to_date"),
        *("set_timer", "set_reminder", "list_reminders", "change_reminder", "cancel_reminder"),
        *("pause_timer", "resume_timer", "skip_reminder", "agenda"),
        *("undo_household", "confirm_deletion", "search_manual"),
    }
)
# The risk `read` is not enough: it also covers SSH commands, the sandbox and the shared memory.
VIEWER_TOOLS = _PERSONAL | {
    *("machines", "machine", "timeline", "jobs", "todo", "awake", "package_installed"),
    *("new_pc", "waiting_pcs", "inspection", "doctor", "query_fleet"),
    *("cluster", "cluster_jobs", "cluster_logs", "cluster_capacity", "consul_health"),
    *("experts", "language_models", "list_runs", "explain_run", "list_schedules"),
    *("list_limits", "list_rooms", "show_standby"),
}
HOUSEHOLD_TOOLS = _PERSONAL | {
    *("add_to_list", "read_list", "find_on_list", "tick_off", "untick", "remove_from_list"),
    *("replace_on_list", "clear_list", "show_lists", "calculate", "tell_room"),
    *("tell_person", "send_list"),
}
ROOM_TOOLS = VIEWER_TOOLS | HOUSEHOLD_TOOLS | {"vision"}
MEMORY_TOOLS = frozenset({"remember", "recall", "forget", "amend_memory"})


def may_call(role: KeyRole, tool: str, *, in_room: bool = False) -> bool:
    """Whether a role may call a tool. A call that changes the fleet still needs an operator."""
    if role is KeyRole.HOUSEHOLD:
        return tool in HOUSEHOLD_TOOLS
    return role is KeyRole.OPERATOR or tool in (ROOM_TOOLS if in_room else VIEWER_TOOLS)
