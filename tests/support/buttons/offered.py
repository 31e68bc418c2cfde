"""Which of the catalogue's operations the page offers, and which need more than a container."""

import re
from dataclasses import dataclass
from functools import cache

from catalogue.entries import all_operations
from standalone.base.product import PRODUCT


@dataclass(frozen=True)
class Elsewhere:
    """Why this entry cannot run an operation, and which one does.

    Unless it `is_pressed` there, that entry does the same work without the page.
    """

    reason: str
    entry: str
    is_pressed: bool = True


_MODEL, _CONTROL_NODE = "It needs llama.cpp and a model.", "It needs a control node."
ELSEWHERE = {
    "flow_serve_model": Elsewhere(_MODEL, "e2e/page"),
    "flow_stop_model": Elsewhere(_MODEL, "e2e/page"),
    "flow_place_experts": Elsewhere(_MODEL, "e2e/cluster/test_cluster_up.py", is_pressed=False),
    "use_language_model": Elsewhere(_MODEL, "integration/models", is_pressed=False),
    "flow_build_cluster": Elsewhere("`up --cluster` has built it.", "e2e/page"),
    "restore_muster": Elsewhere(_CONTROL_NODE, "e2e/household/test_first_pc.py"),
    "move_control_node": Elsewhere(_CONTROL_NODE, "e2e/home/test_move.py"),
    "keep_standby": Elsewhere(_CONTROL_NODE, "integration/page"),
    "remove_standby": Elsewhere(_CONTROL_NODE, "integration/page"),
    "update_muster": Elsewhere(_CONTROL_NODE, "e2e/home/test_self_update.py"),
}
# Any other operation counts as offered, so a new one needs a case or a place in one of these lists.
NOT_ON_THE_PAGE = {
    "add_language_model",
    "approve_enrolment",
    "approve_install",
    "cancel_provisioning",
    "flow_bootstrap_agent",
    "flow_build_llama_cpp",
    "flow_run_playbook",
    "flow_upgrade_cluster",
    "forget_removed_disk",
    "import_assets",
    "issue_certificate",
    "label_machine",
    "pin_assets",
    "prune_backups",
    "remove_volume",
    "rename_machine",
    "retry_provisioning",
    "revoke_grants",
    "roll_back_assets",
    "roll_back_muster",
    "set_kernel_options",
    "take_over",
    "trust_signing_key",
}
# The page's tools that are no operations of the catalogue.
AGENTS_OWN = {"download_recovery_kit", "save_snapshot", "load_snapshot", "delete_snapshot"}
# The page sends these operations through another tool.
SENT_AS = {"flow_provision_machine": "provision"}

# The page's modules, and what chooses the buttons of conditions and of facts.
_SOURCES = (
    "agent_app/ui/[a-u]*/**/*.js",
    "agent_app/ui/views/*.js",
    "agent_app/web/remedies.py",
    "fleet/health/rules/*.py",
)
_CALL = re.compile(r'\b(?:act|action|formAction|callTool|requestTool)\(\s*"(\w+)"')


def every_tool() -> set[str]:
    return {each.tool for each in all_operations().values()} | AGENTS_OWN


@cache
def offered() -> set[str]:
    return every_tool() - NOT_ON_THE_PAGE


def named_by_the_page() -> set[str]:
    """The tools that its source calls or mentions. Its menus have more."""
    files = (file for pattern in _SOURCES for file in PRODUCT.glob(pattern))
    text = "\n".join(file.read_text("utf-8") for file in files)
    return {*_CALL.findall(text)} | ({*re.findall(r'"(\w+)"', text)} & every_tool())
