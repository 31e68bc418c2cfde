"""docs/reference/catalogue.md is generated from the catalogue and its English sentences."""

import os

from agent_app.intents.subjects import Entry, built_in, command_of
from catalogue.operation import Operation
from catalogue.parameters import Parameter
from standalone.base.product import PRODUCT
from tests.support.agent_matcher import MATCHER

PAGE = PRODUCT / "docs/reference/catalogue.md"
UPDATE = "MUSTER_TEST_UPDATE=1 ./muster test unit -k catalogue_reference"
WANTS_UPDATE = bool(os.environ.get("MUSTER_TEST_UPDATE"))
HEAD = f"""\
# Operations and facts

Generated from the catalogue by `{UPDATE}`.

Each has a command, a tool for models, [MCP clients](agent-api.md) and your policy, and sentences
for chat and voice. [The command line](cli.md) says what each one does, and `GET /api/tools`
describes the parameters. Optional ones are in brackets."""
SECTIONS = {
    "Operations on machines": "These also take `machine`, `exclude` and `when`, and have a form on "
    "the page.",
    "Operations on the cluster": "These also take `when`.",
    "Facts": "These change nothing, and also take `machine` and `exclude`.",
}
FOOT = """\
## Other tools

A policy can also name the agent's own tools. These concern the fleet:

- Status: `query_fleet`, `troubleshoot`, `machines`, `machine`, `awake`, `timeline`, `jobs`, `todo`,
  `shell`, `current_time`, `search_manual`
- Alerts: `dismiss`, `mute`, `unmute`, `list_limits`, `set_limit`, `remove_limit`,
  `test_notifications`
- Runs: `provision`, `ansible`, `flow_…`, `run_plan`, `list_runs`, `explain_run`, `retry_run`,
  `cancel_run`, `list_schedules`, `cancel_schedule`
- Machines: `new_pc`, `add_machine`, `remove_machine`, `rename_machine`, `set_address`,
  `plan_downtime`, `waiting_pcs`, `inspection`, `doctor`, `inspect_machine`, `approve_install`,
  `approve_installs`
- Cluster: `cluster`, `cluster_jobs`, `cluster_logs`, `cluster_capacity`, `consul_health`,
  `application_form`, `flow_deploy_expert`
- Muster: `change_settings`, `set_debug`, `list_keys`, `revoke_key`, `experts`, `language_models`,
  `use_language_model`, `show_standby`

These concern the conversation: `code_runner`, `vision`, `read_attachment`, `keep_letter`,
`search_drawer`, `remove_letter`, `calculate`, `convert_units`, `count_days`, `add_to_date`,
`remember`, `recall`, `where`, `forget`, `list_snapshots`, `save_snapshot`, `load_snapshot` and
`delete_snapshot`."""
COLUMNS = "| command | tool | say |\n|---|---|---|"


def section_of(entry: Entry) -> str:
    if not isinstance(entry, Operation):
        return "Facts"
    return "Operations on the cluster" if entry.on_cluster else "Operations on machines"


def named(parameter: Parameter) -> str:
    return parameter.tool_name if parameter.is_required else f"[{parameter.tool_name}]"


def row(entry: Entry) -> str:
    parameters = ", ".join(named(each) for each in entry.parameters if not each.arg.internal)
    cells = (
        f"`muster {command_of(entry)}`",
        f"`{entry.tool}({parameters})`",
        f"“{MATCHER.wording_of(entry, 'en').examples[0]}”",
    )
    return "| " + " | ".join(cell.replace("|", "\\|") for cell in cells) + " |"


def test_the_reference_matches_the_catalogue():
    parts = [HEAD]
    for title, introduction in SECTIONS.items():
        if rows := sorted(row(each) for each in built_in() if section_of(each) == title):
            parts += [f"## {title}", introduction, "\n".join([COLUMNS, *rows])]
    text = "\n\n".join([*parts, FOOT]) + "\n"
    if WANTS_UPDATE:
        PAGE.write_text(text, encoding="utf-8")
    assert text == PAGE.read_text(encoding="utf-8"), f"Run: {UPDATE}"
